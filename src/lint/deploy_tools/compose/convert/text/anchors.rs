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
    /// Records what each part of the node `old` has become in its translation `new`. The parts are identified by their
    /// spans, which for a shared part lie in its `x-` section.
    ///
    /// `via` marks a value that comes through an alias, or a key that comes through `<<`.
    fn collect(&mut self, old: &Node, new: &'n Node) {
        if old.place.via.is_some() {
            self.values.entry(old.span()).or_default().push(Some(new));
        }
        if new.as_map().is_none() {
            return;
        }

        for entry in tree::entries(old) {
            let now = new.get(&entry.key.text);
            self.keys.entry(entry.key.span).or_default().push(now);
            if entry.key.via.is_some() {
                self.users.entry(entry.key.span).or_default().push(new);
            }
            if let Some(now) = now {
                self.collect(&entry.node, now);
            }
        }
    }

    /// Rewrites a `node` of an `x-` section with the translations on which all objects that use it agree.
    fn apply(&self, node: &mut Node) {
        // The node is used as a whole, as in `logging: *logging`.
        if let [Some(value)] = agreed(self.values.get(&node.span())) {
            *node = (*value).clone();
            return;
        }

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

    /// Returns the entries to add to a shared `mapping`, because all objects that merge it with `<<` got them from its
    /// keys. An example is the `deploy` that `mem_limit` becomes.
    fn derived(&self, mapping: &Node) -> Vec<Entry> {
        let users = tree::entries(mapping).iter().filter_map(|it| self.users.get(&it.key.span));
        let users: Vec<&Node> = users.flatten().copied().collect();
        // A new entry has the span of the key that it was made from, which shows whether that is in this mapping.
        let is_shared = |entry: &&Entry| {
            mapping.span().contains(entry.key.span)
                && mapping.get(&entry.key.text).is_none()
                && users.iter().all(|it| it.get(&entry.key.text) == Some(&entry.node))
        };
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
