//! Builds a mapping from layers: its own entries, and below them those of its bases and of their bases.
//! The topmost layer that has a key decides its value. Hidden values are never decoded.

use std::collections::HashSet;

use super::YamlDecoder;
use super::merge::{MergeSource, is_merge_key};
use super::route::AliasPath;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NONE};
use crate::yaml::node::{Entry, Key, Map, Value};
use crate::yaml::{resolve, syntax};

impl YamlDecoder<'_, '_> {
    /// Decodes the mapping `id`, which has `size` entries of its own.
    ///
    /// It also inherits the entries of its *bases*, which a merge key such as `<<: [*a, *b]` names. The first
    /// entry with a key wins: the mapping's own, then that of `a`, then that of `b`. `route` records the
    /// aliases through which the mapping was reached.
    pub(super) fn mapping(&mut self, id: GraphNodeId, size: usize, route: AliasPath) -> Map {
        let mut entries = Vec::with_capacity(size);
        let as_text = self.has_only_text_keys(id);
        // The closure says which keys to add. All of the mapping's own keys count.
        let route = self.add_written_entries(id, route, as_text, &mut entries, |_| true);

        let Some(merge) = self.merges.get(&id) else { return Map { entries } };

        // Toward Docker's limit on aliases, the keys of a mapping with bases count twice.
        self.graph.keys(id).for_each(|it| self.charge_key(it, route));
        let identity = |key: &Key| (key.is_text, key.text.clone());
        let mut seen_keys: HashSet<_> = entries.iter().map(|it| identity(&it.key)).collect();

        // Visit the bases in the order of precedence, so that `seen_keys` can reject a key that is already set. That is
        // depth first: in `<<: [*a, *b]`, what `a` itself inherits wins over `b`. Each item of `pending` has the
        // remaining bases of one merge key, and the route to them.
        let mut pending = vec![(merge.bases.iter(), route.through(self.span(merge.key)))];
        while let Some((bases, route)) = pending.last_mut() {
            let Some(&(id, base)) = bases.next() else {
                pending.pop();
                continue;
            };

            let Some((id, route)) = self.reach_base(id, base, *route) else { continue };
            let is_new = |key: &Key| seen_keys.insert(identity(key));
            let route = self.add_written_entries(id, route, as_text, &mut entries, is_new);
            if let Some(nested) = self.merges.get(&id) {
                pending.push((nested.bases.iter(), route));
            }
        }
        Map { entries }
    }

    /// Whether all of a mapping's own keys are strings. Docker then turns inherited keys into strings too.
    pub(super) fn has_only_text_keys(&self, id: GraphNodeId) -> bool {
        self.graph.keys(id).all(|it| is_text(self.tag(it)))
    }

    /// Adds the entries that are written in the mapping `id` itself, without those that it inherits through `<<`.
    /// `is_visible` rejects a key that is already set, and `as_text` turns keys such as `80` into strings.
    ///
    /// `route` has the aliases that lead to the mapping. Returns the route to use for the mapping's content.
    fn add_written_entries(
        &mut self,
        id: GraphNodeId,
        route: AliasPath,
        as_text: bool,
        entries: &mut Vec<Entry>,
        mut is_visible: impl FnMut(&Key) -> bool,
    ) -> AliasPath {
        let graph = self.graph;
        let repeated = self.find_duplicates(id, route);
        // Docker doesn't decode the content of a mapping with duplicate keys, so it reports no errors of decoding
        // there.
        let route = AliasPath { is_muted: route.is_muted || !repeated.is_empty(), ..route };

        let start = entries.len();
        // The caller follows the merge key. A repeated key is joined to its first occurrence below.
        let is_entry = |key: GraphNodeId| {
            !is_merge_key(graph.node(key)) && repeated.binary_search(&key).is_err()
        };
        for (key, value) in graph.pairs(id).filter(|&(key, _)| is_entry(key)) {
            if let Some(key) = self.key(key, as_text, route).filter(&mut is_visible) {
                entries.push(Entry { key, node: self.node(value, route.deeper()) });
            }
        }
        if !repeated.is_empty() {
            self.join_repeats(id, &repeated, route, &mut entries[start..]);
        }
        route
    }

    /// Resolves one value of a merge key, such as the `*defaults` in `<<: *defaults`. `id` is that value, `base` says
    /// whether it can be merged, and `route` has the aliases that lead here.
    ///
    /// Returns the mapping to merge and the route to it. Returns `None` if the anchor is unknown, which is reported
    /// elsewhere, if the value is no mapping, or if a limit is exceeded.
    pub(super) fn reach_base(
        &mut self,
        id: GraphNodeId,
        base: MergeSource,
        route: AliasPath,
    ) -> Option<(GraphNodeId, AliasPath)> {
        if self.is_too_deep(id, route) || base == MergeSource::Unknown {
            return None;
        }
        if base == MergeSource::Invalid {
            let message = "a merge key needs a mapping, or a list of mappings";
            let problem = "map merge requires map or sequence of maps as the value".to_owned();
            self.report_as(id, route, message, problem, "write `<<: *name` or `<<: [*a, *b]`");
            return None;
        }

        // Both an alias and its target count toward Docker's limit on aliases.
        self.charge_node(route);
        // The mapping is written in place, as in `<<: {a: b}`.
        if self.graph.resolved(id) == id {
            return Some((id, route.deeper()));
        }
        // `via` is where findings say that an entry was copied in. For `<<: *a`, that should be `*a` and not `<<`, so
        // clear it for `jump` to fill. If the route has already passed an alias (`is_copy`), it stays as it is.
        let via = if route.is_copy() { route.via } else { None };
        let (target, route) = self.jump(id, AliasPath { via, ..route })?;
        self.charge_node(route);
        Some((target, route))
    }

    /// Decodes a key. Returns `None` if it is not a scalar, or if it is null and is wanted `as_text`.
    ///
    /// `as_text` is set if the mapping that receives the key has only string keys of its own. Docker then
    /// converts inherited keys, such as `80`, to strings too.
    ///
    /// `route` has the aliases that lead here. In the result, `via` is the alias through which the key was copied,
    /// and `span` is where it is written.
    pub(super) fn key(&mut self, id: GraphNodeId, as_text: bool, route: AliasPath) -> Option<Key> {
        // The key may be an alias, as in `*name : value`. `NONE` means that its anchor is unknown, which is reported
        // elsewhere.
        let resolved_id = self.graph.resolved(id);
        if resolved_id == NONE {
            return None;
        }

        let node = self.graph.node(resolved_id);
        let GraphNodeShape::Scalar { text, .. } = &node.shape else {
            let kind =
                if matches!(node.shape, GraphNodeShape::List { .. }) { "list" } else { "mapping" };
            self.refuse_key(id, kind, route);
            return None;
        };

        // Aliases can expand exponentially, so each copy of a key counts toward the limits.
        self.charge_key(id, route);
        self.charge_text(text, route);
        let tag = self.tag(resolved_id);
        // An inherited null key, such as `~`, is left out instead of becoming a string.
        if as_text && tag == resolve::NULL {
            return None;
        }

        let is_text = as_text || is_text(tag);
        // An explicit tag such as `!!binary` can change the text.
        let text = match node.tag.is_some().then(|| self.scalar(resolved_id, route)) {
            Some(Value::Text(converted)) => converted,
            _ => text.to_string(),
        };
        // A key that is itself an alias is attributed to that alias, unless the route has already passed an alias or a
        // merge key.
        let via = if resolved_id == id { route.via } else { route.through(self.span(id)).via };
        Some(Key { text, is_text, span: self.span(resolved_id), via })
    }

    /// Reports a key that is a collection, after the errors inside it.
    fn refuse_key(&mut self, id: GraphNodeId, kind: &str, route: AliasPath) {
        let problem =
            format!("invalid map key: {}", syntax::of(&self.node(id, route.deeper()).value));
        let help = "braces and brackets begin mappings and lists: put a template such as \
                    `{{.Node.Hostname}}` in quotes, and write a variable as `${NAME}`";
        self.report_as(id, route, &format!("a {kind} cannot be a key"), problem, help);
    }
}

/// Whether a key with this tag is a string.
fn is_text(tag: &str) -> bool {
    matches!(tag, resolve::TEXT | resolve::MERGE)
}
