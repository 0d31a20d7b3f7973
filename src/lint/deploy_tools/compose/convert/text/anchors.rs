//! Moves translations into the `x-` sections that services share, so that their aliases can stay.

use std::collections::BTreeMap;

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Entry, Node, Value};

use crate::deploy_tools::tree;

/// For each key and each collection of the first file, what it has become in the objects that use it.
#[derive(Default)]
struct Outcomes<'n> {
    keys: BTreeMap<Span, Vec<Option<&'n Node>>>,
    values: BTreeMap<Span, Vec<Option<&'n Node>>>,
    /// The objects that have a key through a merge key.
    users: BTreeMap<Span, Vec<&'n Node>>,
}

/// Applies the translations of services and other objects to the `x-` sections that they share through YAML aliases, so
/// that the aliases can stay. `old` is the first Compose file, and `new` the translated tree.
///
/// For example, if all services with `<<: *defaults` have turned its `mem_limit` into the same `deploy`, then
/// `x-defaults` gets that `deploy` too.
pub(super) fn translate_extensions(old: &Node, new: &mut Node) {
    let translated = new.clone();
    let mut outcomes = Outcomes::default();
    for section in tree::entries(old).iter().filter(|it| !it.key.text.starts_with("x-")) {
        for object in tree::entries(&section.node) {
            if let Some(now) =
                translated.get(&section.key.text).and_then(|it| it.get(&object.key.text))
            {
                outcomes.collect(&object.node, now);
            }
        }
    }

    for section in tree::entries_mut(new).iter_mut().filter(|it| it.key.text.starts_with("x-")) {
        outcomes.apply(&mut section.node);
    }
}

impl<'n> Outcomes<'n> {
    /// Records how each part of a Compose service or other object, `old`, was translated in `new`. An `x-` section that
    /// several objects share can then get the translations on which they agree.
    ///
    /// Parts are identified by their spans, so all uses of one shared part end up in the same list.
    fn collect(&mut self, old: &Node, new: &'n Node) {
        // The whole value comes through an alias or a merge key, as in `logging: *logging`.
        if old.place.via.is_some() {
            self.values.entry(old.span()).or_default().push(Some(new));
        }
        if new.as_map().is_none() {
            return;
        }

        for entry in tree::entries(old) {
            // This is `None` if the translation has removed the key.
            let now = new.get(&entry.key.text);
            self.keys.entry(entry.key.span).or_default().push(now);
            // The key is inherited, as through `<<: *defaults`.
            if entry.key.via.is_some() {
                self.users.entry(entry.key.span).or_default().push(new);
            }
            if let Some(now) = now {
                self.collect(&entry.node, now);
            }
        }
    }

    /// Rewrites a `node` of an `x-` section with the translations on which all objects that use it agree, so that their
    /// aliases can stay in the stack file. `agreed` returns their common result as its only item, if there is one.
    fn apply(&self, node: &mut Node) {
        // The node is used as a whole, as in `logging: *logging`.
        if let [Some(value)] = agreed(self.values.get(&node.span())) {
            *node = (*value).clone();
            return;
        }

        // The translation can also add keys, such as `deploy` for `mem_limit`.
        let derived = self.derived(node);
        tree::retain(node, |entry| {
            match agreed(self.keys.get(&entry.key.span)) {
                // The translation has removed this key from every object that uses it.
                [None] => return false,
                [Some(value)] => entry.node = (*value).clone(),
                // The objects disagree or there are none, but they may agree on a part of the value.
                _ => self.apply(&mut entry.node),
            }
            true
        });

        if let Value::Map(map) = &mut node.value {
            map.entries.extend(derived);
        }
    }

    /// Returns the new entries that belong in a shared `mapping`, such as `x-defaults`, instead of in each of its
    /// `users`, the objects that merge it with `<<`.
    ///
    /// For example, if `x-defaults` has `mem_limit`, and that has become the same `deploy` in all users, this returns
    /// that `deploy`.
    fn derived(&self, mapping: &Node) -> Vec<Entry> {
        let users = tree::entries(mapping).iter().filter_map(|it| self.users.get(&it.key.span));
        let users: Vec<&Node> = users.flatten().copied().collect();
        // A new entry has the span of the text that it was made from, which shows whether that is in this mapping.
        let is_shared = |entry: &&Entry| {
            mapping.span().contains(entry.key.span)
                && mapping.get(&entry.key.text).is_none()
                && users.iter().all(|it| it.get(&entry.key.text) == Some(&entry.node))
        };
        // All users must have the entry, so the first one supplies the candidates.
        users
            .first()
            .into_iter()
            .flat_map(|it| tree::entries(it))
            .filter(is_shared)
            .cloned()
            .collect()
    }
}

/// Returns the outcome as the only item if all are the same, and no item otherwise.
fn agreed<'o, 'n>(outcomes: Option<&'o Vec<Option<&'n Node>>>) -> &'o [Option<&'n Node>] {
    let same = outcomes.filter(|all| all.iter().all(|it| *it == all[0]));
    same.and_then(|it| it.get(..1)).unwrap_or_default()
}
