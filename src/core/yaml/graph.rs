//! The nodes of a document as written. Aliases are linked to anchors, but scalars have no types
//! yet.

use std::borrow::Cow;
use std::collections::HashMap;

use crate::yaml::cursor::InputPosition;
use crate::yaml::piece::{CommentRange, ScalarStyle};

/// An index into [`NodeGraph::nodes`].
pub(super) type GraphNodeId = u32;

/// The ID that means "no node".
pub(super) const NONE: GraphNodeId = u32::MAX;

/// The maximum number of nodes in a document, and of comments. A tree of this size needs about 150 MB.
pub(super) const MAX_NODES: usize = 1_000_000;

/// The most nodes for which room is made in advance. A large text may be a single value.
pub(super) const MANY_NODES: usize = MAX_NODES / 8;

/// The maximum number of aliases with an unknown anchor that are recorded.
const MAX_UNKNOWN: usize = 1000;

/// A node as written, before aliases and types are resolved.
#[derive(Debug)]
pub(super) struct RawNode<'t> {
    pub(super) shape: GraphNodeShape<'t>,
    /// The explicit tag in its short form, such as `!!str`.
    pub(super) tag: Option<Box<str>>,
    /// The byte offset of the content, after any anchor or tag.
    pub(super) start: u32,
    pub(super) end: u32,
    /// The 1-based line at which go-yaml reports the node. The column is 1-based too.
    pub(super) line: u32,
    pub(super) column: u32,
    /// Whether the node has an anchor or a tag.
    pub(super) has_properties: bool,
    /// The next sibling. In a mapping, keys and values alternate.
    pub(super) next: GraphNodeId,
}

#[derive(Debug)]
pub(super) enum GraphNodeShape<'t> {
    Scalar { text: Cow<'t, str>, style: ScalarStyle, verbatim: Option<u32> },
    List { flow: bool, first: GraphNodeId, len: u32 },
    Map { flow: bool, first: GraphNodeId, len: u32 },
    Alias { name: &'t str, target: GraphNodeId },
}

/// An anchor with its node and the locations of its aliases.
#[derive(Debug)]
pub(super) struct RawAnchor<'t> {
    pub(super) name: &'t str,
    pub(super) start: u32,
    pub(super) end: u32,
    pub(super) target: GraphNodeId,
    pub(super) uses: Vec<(u32, u32)>,
}

/// An alias of an anchor that does not exist.
#[derive(Debug)]
pub(super) struct UnknownAlias<'t> {
    pub(super) name: &'t str,
    pub(super) start: u32,
    pub(super) end: u32,
}

/// The nodes of one YAML document.
#[derive(Debug, Default)]
pub(super) struct NodeGraph<'t> {
    pub(super) nodes: Vec<RawNode<'t>>,
    pub(super) root: Option<GraphNodeId>,
    pub(super) anchors: Vec<RawAnchor<'t>>,
    pub(super) unknown: Vec<UnknownAlias<'t>>,
    /// The number of unknown aliases beyond [`MAX_UNKNOWN`], and the location of the first of them.
    pub(super) more_unknown: (usize, (u32, u32)),
    pub(super) comments: Vec<CommentRange>,
    /// The byte offset at which the document ends.
    pub(super) end: u32,
    /// The location of the first node or comment beyond [`MAX_NODES`], if any.
    pub(super) beyond: Option<(u32, u32)>,
    names: HashMap<&'t str, usize>,
}

/// The children that a list or mapping has so far.
pub(super) struct Children {
    id: GraphNodeId,
    /// The most recently added child.
    last: GraphNodeId,
    len: u32,
}

impl Children {
    /// Starts the children of the node `id`.
    pub(super) fn of(id: GraphNodeId) -> Self {
        Self { id, last: NONE, len: 0 }
    }
}

impl<'t> NodeGraph<'t> {
    pub(super) fn node(&self, id: GraphNodeId) -> &RawNode<'t> {
        &self.nodes[id as usize]
    }

    /// Returns the IDs of the children of a list or mapping.
    pub(super) fn children(&self, id: GraphNodeId) -> impl Iterator<Item = GraphNodeId> {
        let first = match self.node(id).shape {
            GraphNodeShape::List { first, .. } | GraphNodeShape::Map { first, .. } => first,
            _ => NONE,
        };
        let some = |id: GraphNodeId| (id != NONE).then_some(id);
        std::iter::successors(some(first), move |&id| some(self.node(id).next))
    }

    /// Returns the IDs of the keys of a mapping.
    pub(super) fn keys(&self, id: GraphNodeId) -> impl Iterator<Item = GraphNodeId> {
        let mut next = self.children(id).next().unwrap_or(NONE);
        std::iter::from_fn(move || {
            if next == NONE {
                return None;
            }
            let key = next;
            let value = self.node(key).next;
            next = if value == NONE { NONE } else { self.node(value).next };
            Some(key)
        })
    }

    /// Returns the IDs of each key of a mapping and its value. After an error, the last key may have no value,
    /// and is then left out.
    pub(super) fn pairs(
        &self,
        id: GraphNodeId,
    ) -> impl Iterator<Item = (GraphNodeId, GraphNodeId)> {
        self.keys(id).map(|key| (key, self.node(key).next)).filter(|&(_, value)| value != NONE)
    }

    /// Returns the target of an alias, which may be [`NONE`], or else `id` itself.
    pub(super) fn resolved(&self, id: GraphNodeId) -> GraphNodeId {
        if let GraphNodeShape::Alias { target, .. } = self.node(id).shape { target } else { id }
    }

    /// Clears `verbatim` for scalars that do not appear byte for byte in `source`, as can happen
    /// after a repair.
    pub(super) fn verify(&mut self, source: &str) {
        for node in &mut self.nodes {
            if let GraphNodeShape::Scalar { text, verbatim, .. } = &mut node.shape
                && let Some(at) = *verbatim
                && !source.get(at as usize..).is_some_and(|it| it.starts_with(&**text))
            {
                *verbatim = None;
            }
        }
    }

    /// Maps every byte offset in the graph through `place`.
    ///
    /// A graph that was parsed from repaired text needs this to point into the user's file.
    ///
    /// Any new field with an offset must be added here.
    pub(super) fn relocate(&mut self, place: impl Fn(u32) -> u32) {
        let shift = |at: &mut u32| *at = place(*at);
        for node in &mut self.nodes {
            shift(&mut node.start);
            shift(&mut node.end);
            if let GraphNodeShape::Scalar { verbatim: Some(at), .. } = &mut node.shape {
                shift(at);
            }
        }

        for anchor in &mut self.anchors {
            shift(&mut anchor.start);
            shift(&mut anchor.end);
            for (start, end) in &mut anchor.uses {
                shift(start);
                shift(end);
            }
        }

        for alias in &mut self.unknown {
            shift(&mut alias.start);
            shift(&mut alias.end);
        }
        for comment in &mut self.comments {
            shift(&mut comment.start);
            shift(&mut comment.end);
        }

        // These locate the first unknown alias and the first node that exceeded their limits.
        let (_, first_unlisted) = &mut self.more_unknown;
        for (start, end) in self.beyond.iter_mut().chain([first_unlisted]) {
            shift(start);
            shift(end);
        }
        shift(&mut self.end);
    }

    /// Adds a node, not yet linked to a parent, and returns its ID. Returns `None` if the graph already has
    /// `MAX_NODES`.
    ///
    /// `start` and `end` are the byte offsets of its content. `mark` is the position that Docker's errors give for
    /// it, whose line and column are stored counting from 1.
    #[inline]
    pub(super) fn add(
        &mut self,
        shape: GraphNodeShape<'t>,
        mark: InputPosition,
        start: u32,
        end: u32,
    ) -> Option<GraphNodeId> {
        let id = self.nodes.len();
        // A large graph gets all its room at once. Growing by steps could need up to twice the memory.
        if id == MANY_NODES {
            self.nodes.reserve_exact(MAX_NODES - MANY_NODES);
        }
        if id >= MAX_NODES {
            return None;
        }

        self.nodes.push(RawNode {
            shape,
            tag: None,
            start,
            end,
            line: mark.line + 1,
            column: mark.column + 1,
            has_properties: false,
            next: NONE,
        });
        Some(id as GraphNodeId)
    }

    /// Gives a node its anchor, as a name with a byte range, and its tag.
    pub(super) fn set_properties(
        &mut self,
        id: GraphNodeId,
        anchor: Option<(&'t str, u32, u32)>,
        tag: Option<String>,
    ) {
        let node = &mut self.nodes[id as usize];
        // go-yaml treats a lone `!` as no tag.
        node.tag = tag.filter(|it| it != "!").map(Into::into);
        node.has_properties = node.tag.is_some() || anchor.is_some();
        if let Some((name, start, end)) = anchor {
            self.names.insert(name, self.anchors.len());
            self.anchors.push(RawAnchor { name, start, end, target: id, uses: Vec::new() });
        }
    }

    /// Resolves the alias `*name` at the bytes `start..end` to the node of its anchor, and records the use.
    ///
    /// If no anchor has that name, the target is `NONE`, and the alias is recorded for an error. Beyond `MAX_UNKNOWN`
    /// such aliases, only their number and the location of the first are kept.
    pub(super) fn alias(&mut self, name: &'t str, start: u32, end: u32) -> GraphNodeShape<'t> {
        let Some(&at) = self.names.get(name) else {
            if self.unknown.len() < MAX_UNKNOWN {
                self.unknown.push(UnknownAlias { name, start, end });
            } else {
                let (count, first) = &mut self.more_unknown;
                if *count == 0 {
                    *first = (start, end);
                }
                *count += 1;
            }
            return GraphNodeShape::Alias { name, target: NONE };
        };

        let anchor = &mut self.anchors[at];
        anchor.uses.push((start, end));
        GraphNodeShape::Alias { name, target: anchor.target }
    }

    /// Makes the node `id` the next child of `parent`.
    #[inline]
    pub(super) fn link(&mut self, parent: &mut Children, id: GraphNodeId) {
        if parent.last == NONE {
            if let GraphNodeShape::List { first, .. } | GraphNodeShape::Map { first, .. } =
                &mut self.nodes[parent.id as usize].shape
            {
                *first = id;
            }
        } else {
            self.nodes[parent.last as usize].next = id;
        }
        parent.last = id;
        parent.len += 1;
    }

    /// Finishes a collection. It ends at its closing bracket, or else with its last child.
    pub(super) fn close(&mut self, open: &Children, flow_end: Option<u32>) {
        let &Children { id, last, len } = open;
        let inner = if last == NONE { 0 } else { self.nodes[last as usize].end };
        let node = &mut self.nodes[id as usize];
        node.end = flow_end.unwrap_or_else(|| inner.max(node.end));
        if let GraphNodeShape::List { len: it, .. } | GraphNodeShape::Map { len: it, .. } =
            &mut node.shape
        {
            *it = len;
        }
    }
}
