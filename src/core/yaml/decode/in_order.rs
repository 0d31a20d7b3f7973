//! Builds a mapping as go-yaml 2 does, which Docker used before version 28. Entries and merge keys apply from top to
//! bottom, and each replaces what is above it. An anchor therefore wins over a key that precedes the `<<`.

use rustc_hash::FxHashSet;

use super::YamlDecoder;
use super::merge::{bases, is_merge_key};
use super::route::AliasPath;
use crate::yaml::RepeatedKeys;
use crate::yaml::graph::GraphNodeId;
use crate::yaml::node::{Entry, Map};

impl YamlDecoder<'_, '_> {
    /// Decodes the mapping `id`. `route` has the aliases that lead to it.
    pub(super) fn mapping_in_order(&mut self, id: GraphNodeId, route: AliasPath) -> Map {
        let mut entries = Vec::new();
        self.append_entries(id, route, self.has_only_text_keys(id), &mut entries);

        if self.repeated_keys == RepeatedKeys::LastWins {
            let mut seen_keys = FxHashSet::default();
            entries.reverse();
            entries.retain(|it| seen_keys.insert((it.key.is_text, it.key.text.clone())));
            entries.reverse();
        }
        // As in every other tree, the mapping's own entries precede those that it inherits.
        entries.sort_by_key(|it| it.key.via.is_some());
        Map { entries }
    }

    /// Appends the entries of the mapping `id` and those that it inherits through `<<`, from top to bottom, as Docker
    /// reads them before version 28. Of several entries with one key, the last takes precedence.
    ///
    /// `route` has the aliases that lead to the mapping. `as_text` turns keys such as `80` into strings.
    fn append_entries(
        &mut self,
        id: GraphNodeId,
        route: AliasPath,
        as_text: bool,
        entries: &mut Vec<Entry>,
    ) {
        // Duplicate keys are allowed here, but are still recorded.
        self.find_duplicates(id, route);

        let graph = self.graph;
        for (key, value) in graph.pairs(id) {
            if is_merge_key(graph.node(key)) {
                let route = route.through(self.span(key));
                // In `<<: [*a, *b]`, `a` wins, so it comes last.
                for (base, source) in bases(graph, value).into_iter().rev() {
                    if let Some((base, route)) = self.reach_base(base, source, route) {
                        self.append_entries(base, route, as_text, entries);
                    }
                }
            } else if let Some(key) = self.key(key, as_text, route) {
                entries.push(Entry { key, node: self.node(value, route.deeper()) });
            }
        }
    }
}
