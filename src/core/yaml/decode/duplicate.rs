//! Detects duplicate keys in a mapping, and joins the sections that they split.

use rustc_hash::FxHashMap;

use super::YamlDecoder;
use super::route::AliasPath;
use crate::value::quote::go_quote;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape};
use crate::yaml::node::{Entry, Node, Value};
use crate::yaml::{Duplicate, RepeatedKeys};

/// The maximum number of lines kept of go-yaml's error about duplicates.
const MAX_REFUSALS: usize = 1000;

/// The largest mapping whose keys are compared pairwise.
const MAX_PAIRWISE_KEYS: usize = 8;

/// The most repeated keys of one mapping whose values are read.
const MAX_JOINED: usize = 8;

impl YamlDecoder<'_, '_> {
    /// Records the duplicate keys of the mapping `id`, such as two services called `web`. Returns the sorted IDs of
    /// the keys that repeat an earlier one.
    ///
    /// There are two records: `found.duplicates` for our findings, and the lines of Docker's error. `route` has the
    /// aliases through which the mapping was reached.
    pub(super) fn find_duplicates(
        &mut self,
        id: GraphNodeId,
        route: AliasPath,
    ) -> Vec<GraphNodeId> {
        // A shortcut for the usual small mapping, which avoids building the groups.
        if self.are_few_and_distinct(id) {
            return Vec::new();
        }

        // In each group, the first key is the original, and the others repeat it.
        let groups = self.equal_keys(id);
        let mut repeated: Vec<GraphNodeId> =
            groups.iter().flat_map(|it| it[1..].iter().copied()).collect();
        if repeated.is_empty() {
            return repeated;
        }
        repeated.sort_unstable();

        // A mapping reached through an alias was already reported at its anchor.
        if !route.is_copy() {
            for group in &groups {
                for &again in &group[1..] {
                    let duplicate = self.duplicate(group[0], again);
                    self.found.duplicates.push(duplicate);
                }
            }
        }

        // Docker's message omits duplicates inside a mapping that has duplicates itself.
        if !route.is_muted && self.repeated_keys == RepeatedKeys::Rejected {
            self.add_docker_error_lines(&groups);
        }
        repeated
    }

    /// Merges the value of each duplicate key of the mapping `id` into the first entry with that key. With two
    /// `networks` sections, the networks of the second would otherwise be reported as undeclared.
    ///
    /// `repeated` has the sorted IDs of the duplicates, of which only the first few are read. `route` has the aliases
    /// that lead to the mapping.
    pub(super) fn join_repeats(
        &mut self,
        id: GraphNodeId,
        repeated: &[GraphNodeId],
        route: AliasPath,
        entries: &mut [Entry],
    ) {
        let graph = self.graph;
        let repeats = graph.pairs(id).filter(|(key, _)| repeated.binary_search(key).is_ok());
        for (key, value) in repeats.take(MAX_JOINED) {
            let (_, text) = self.identity(key);
            if let Some(first) = entries.iter_mut().find(|it| it.key.text == text) {
                join(&mut first.node, self.node(value, route.deeper()));
            }
        }
    }

    /// Fast path for the common case, which needs no allocation.
    fn are_few_and_distinct(&self, id: GraphNodeId) -> bool {
        let mut before = [(0, ""); MAX_PAIRWISE_KEYS];
        for (at, key) in self.graph.keys(id).enumerate() {
            let key = self.identity(key);
            if at == MAX_PAIRWISE_KEYS || before[..at].contains(&key) {
                return false;
            }
            before[at] = key;
        }
        true
    }

    /// Returns the groups of two or more keys that go-yaml considers equal: same node kind and same
    /// string.
    fn equal_keys(&self, id: GraphNodeId) -> Vec<Vec<GraphNodeId>> {
        let keys = self.graph.keys(id);
        let mut sorted: Vec<_> = keys.map(|key| (self.identity(key), key)).collect();
        sorted.sort_unstable();
        sorted
            .chunk_by(|(one, _), (other, _)| one == other)
            .filter(|group| group.len() > 1)
            .map(|group| group.iter().map(|&(_, key)| key).collect())
            .collect()
    }

    fn identity(&self, id: GraphNodeId) -> (u8, &str) {
        match &self.graph.node(id).shape {
            GraphNodeShape::Scalar { text, .. } => (0, text),
            GraphNodeShape::Alias { name, .. } => (1, name),
            GraphNodeShape::List { .. } => (2, ""),
            GraphNodeShape::Map { .. } => (3, ""),
        }
    }

    fn duplicate(&self, first: GraphNodeId, again: GraphNodeId) -> Duplicate {
        let line = |id: GraphNodeId| self.graph.node(id).line as usize;
        let (_, key) = self.identity(again);
        Duplicate {
            key: key.to_owned(),
            first: self.span(first),
            again: self.span(again),
            lines: (line(again), line(first)),
        }
    }

    /// Adds the lines of Docker's error about duplicate keys to `found.refusals`. Each of the `groups` has the
    /// occurrences of one key.
    ///
    /// Docker prints a line for every pair, sorted by the earlier key. Their number grows quadratically, so only
    /// `MAX_REFUSALS` are kept for a file.
    fn add_docker_error_lines(&mut self, groups: &[Vec<GraphNodeId>]) {
        let mut pairs: Vec<(GraphNodeId, GraphNodeId)> = groups
            .iter()
            .flat_map(|same| {
                let pairs =
                    move |at: usize| same[at + 1..].iter().map(move |&again| (same[at], again));
                (0..same.len()).flat_map(pairs)
            })
            .take(MAX_REFUSALS.saturating_sub(self.found.refusals.len()))
            .collect();
        pairs.sort_unstable();

        for (first, again) in pairs {
            let Duplicate { key, lines: (line, before), .. } = self.duplicate(first, again);
            self.found.refusals.push(format!(
                "line {line}: mapping key {} already defined at line {before}",
                go_quote(&key)
            ));
        }
    }
}

/// Guesses what a duplicate key was meant to hold, by adding to its `first` value the entries that only its `repeat`
/// has. If `first` is null, `repeat` replaces it.
///
/// Nothing is added if the two contradict each other, as two services of one name do in their `image`.
fn join(first: &mut Node, repeat: Node) {
    if first.is_null() && !repeat.is_null() {
        *first = repeat;
    } else if let (Value::Map(own), Value::Map(mut added)) = (&mut first.value, repeat.value) {
        let known: FxHashMap<_, _> =
            own.entries.iter().map(|it| (&it.key.text, &it.node)).collect();
        let contradicts = |entry: &Entry| {
            // An empty value or a mapping declares something, such as a network. Two sections may both declare it.
            let is_declaration = entry.node.is_null() || entry.node.as_map().is_some();
            !is_declaration && known.get(&entry.key.text).is_some_and(|it| **it != entry.node)
        };
        if !added.entries.iter().any(contradicts) {
            added.entries.retain(|it| !known.contains_key(&it.key.text));
            own.entries.append(&mut added.entries);
        }
    }
}
