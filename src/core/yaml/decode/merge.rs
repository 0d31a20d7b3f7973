//! The pass that reads merge keys (`<<`). It finds the bases of each mapping, and looks at no other value.

use std::collections::BTreeMap;

use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NONE, NodeGraph, RawNode};
use crate::yaml::piece::ScalarStyle;
use crate::yaml::resolve;

/// The merge key of a mapping.
pub(super) struct MergeKey {
    pub(super) key: GraphNodeId,
    /// The nodes that it lists, in the order of their precedence.
    pub(super) bases: Vec<(GraphNodeId, MergeSource)>,
}

/// What a node that a merge key lists is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MergeSource {
    /// A mapping, or an alias of one.
    Mapping,
    /// An alias without an anchor, which has an error already.
    Unknown,
    Invalid,
}

/// Returns the merge key of each mapping that has one.
///
/// Docker rejects several, but the file is still checked and compared. They are read as one list in which the later
/// key wins, so that no inherited entry seems to be missing.
pub(super) fn merges(graph: &NodeGraph) -> BTreeMap<GraphNodeId, MergeKey> {
    let mappings = (0..)
        .zip(&graph.nodes)
        .filter(|(_, node)| matches!(node.shape, GraphNodeShape::Map { .. }));
    let merge = |(id, _)| {
        let written: Vec<_> =
            graph.pairs(id).filter(|&(key, _)| is_merge_key(graph.node(key))).collect();
        let &(key, _) = written.last()?;
        let bases = written.iter().rev().flat_map(|&(_, value)| bases(graph, value)).collect();
        Some((id, MergeKey { key, bases }))
    };
    mappings.filter_map(merge).collect()
}

/// Whether a key is an unquoted `<<`, or one that is tagged `!!merge`.
pub(super) fn is_merge_key(key: &RawNode) -> bool {
    matches!(&key.shape, GraphNodeShape::Scalar { text, style, .. } if text == "<<"
        && key.tag.as_deref().map_or(*style == ScalarStyle::Plain, |it| it == resolve::MERGE))
}

/// Returns the nodes that the `value` of a merge key lists, such as `*a` and `*b` in `<<: [*a, *b]`, in the order of
/// their precedence. Each comes with whether it is a mapping, an alias without an anchor, or invalid.
pub(super) fn bases(graph: &NodeGraph, value: GraphNodeId) -> Vec<(GraphNodeId, MergeSource)> {
    let base = |id| match graph.resolved(id) {
        NONE => (id, MergeSource::Unknown),
        it if matches!(graph.node(it).shape, GraphNodeShape::Map { .. }) => {
            (id, MergeSource::Mapping)
        }
        _ => (id, MergeSource::Invalid),
    };
    let mut bases: Vec<_> = match graph.node(value).shape {
        GraphNodeShape::List { .. } => graph.children(value).map(base).collect(),
        _ => vec![base(value)],
    };

    // Docker stops at the first one that is no mapping. Keep that one, so that it is reported.
    if let Some(invalid) = bases.iter().position(|&(_, base)| base == MergeSource::Invalid) {
        bases.truncate(invalid + 1);
    }
    bases
}
