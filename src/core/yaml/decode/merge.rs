//! Merge keys (`<<`), which copy the entries of other mappings.

use std::collections::HashSet;

use super::{Decoder, TargetMap};
use crate::source::Span;
use crate::yaml::graph::{Id, NONE, Shape};
use crate::yaml::node::Map;
use crate::yaml::piece::Style;
use crate::yaml::resolve;

/// The keys that a mapping already has, as `(is a string, text)`.
pub(super) type SeenKeys = HashSet<(bool, String)>;

impl Decoder<'_, '_> {
    /// Whether the node is an unquoted `<<`, or one that is tagged `!!merge`.
    pub(super) fn is_merge(&self, id: Id) -> bool {
        let node = self.graph.node(id);
        let Shape::Scalar { text, style, .. } = &node.shape else { return false };
        let plain = node.tag.is_none() && *style == Style::Plain;
        text == "<<" && (plain || node.tag.as_deref() == Some(resolve::MERGE))
    }

    /// Returns the mapping's own keys, which override merged ones. go-yaml decodes them a second
    /// time, which counts toward its alias limit.
    pub(super) fn own_keys(&mut self, id: Id, map: &Map) -> SeenKeys {
        for key in self.graph.keys(id) {
            self.count_key(key);
        }
        map.entries.iter().map(|it| (it.key.is_text, it.key.text.clone())).collect()
    }

    /// Merges the value of a merge key, which is a mapping or a list of mappings, into `target`.
    pub(super) fn merge(
        &mut self,
        key: Id,
        value: Id,
        target: &mut TargetMap,
        seen: &mut SeenKeys,
        via: Option<Span>,
        depth: u32,
    ) {
        let via = via.or(Some(self.span(key)));
        if !matches!(self.graph.node(value).shape, Shape::List { .. }) {
            self.merge_one(value, target, seen, via, depth);
            return;
        }
        let mut next = self.graph.children(value).next().unwrap_or(NONE);
        while next != NONE {
            if !self.merge_one(next, target, seen, via, depth) {
                return;
            }
            next = self.graph.node(next).next;
        }
    }

    /// Merges one mapping. Returns `false` if the node is not a mapping or is nested too deeply.
    fn merge_one(
        &mut self,
        id: Id,
        target: &mut TargetMap,
        seen: &mut SeenKeys,
        via: Option<Span>,
        depth: u32,
    ) -> bool {
        let graph = self.graph;
        let is_map = |id: Id| matches!(graph.node(id).shape, Shape::Map { .. });
        if depth > self.deepest {
            self.report_depth(id);
            return false;
        }
        match graph.node(id).shape {
            Shape::Alias { target: NONE, .. } => {}
            Shape::Alias { target: named, .. } if is_map(named) => {
                self.count(id);
                if self.enter(id) != NONE {
                    self.count(named);
                    // Attribute the entries to the alias, which is more specific than the merge
                    // key.
                    let alias = if self.followed.len() > 1 { via } else { Some(self.span(id)) };
                    self.fill(named, target, Some(seen), alias, depth + 1);
                    self.followed.pop();
                }
            }
            Shape::Map { .. } => {
                self.count(id);
                self.fill(id, target, Some(seen), via, depth + 1);
            }
            _ => {
                let message = "a merge key needs a mapping, or a list of mappings";
                let problem = "map merge requires map or sequence of maps as the value";
                self.report_as(
                    id,
                    message,
                    problem.to_owned(),
                    "write `<<: *name` or `<<: [*a, *b]`",
                );
                return false;
            }
        }
        true
    }
}
