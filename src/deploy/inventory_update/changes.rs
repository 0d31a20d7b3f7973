//! Describes what an update has changed in an inventory. It names keys but not values, since a label can be a secret.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::yaml::Node;

use crate::deploy::inventory_update::{Comparison, differing_keys, entries, items};

/// Returns one line for each difference between the file `before` and `after` its update.
pub(super) fn between(before: &Comparison, after: &Comparison) -> Vec<String> {
    let mut lines = of_nodes(before, after);
    let old = &before.old.root;
    let new = &after.old.root;
    for kind in ["secret", "config", "network", "service"] {
        let section = format!("{kind}s");
        lines.extend(of_objects(kind, old.get(&section), new.get(&section)));
    }

    let others = ["cluster", "tasks"].into_iter().filter(|it| old.get(it) != new.get(it));
    lines
        .extend(others.map(|it| format!("{} {it}", if old.get(it).is_some() { '~' } else { '+' })));
    lines
}

fn of_nodes(before: &Comparison, after: &Comparison) -> Vec<String> {
    let mut lines = Vec::new();
    for (index, node) in before.file.nodes.iter().enumerate() {
        let name = &node.name.value;
        let Some(kept) = after.pairs.iter().position(|it| *it == before.pairs[index]) else {
            let loss = if node.firewall.is_some() { ", with its firewall" } else { "" };
            lines.push(format!("- node {name}{loss}"));
            continue;
        };

        let mut keys =
            differing_keys(&before.old.nodes()[index].node, &after.old.nodes()[kept].node);
        if keys.contains(&"memory") {
            keys.retain(|it| *it != "memory_bytes");
        }
        if node.engine.as_deref() != after.file.nodes[kept].engine.as_deref() {
            keys.push("engine");
        }
        if !keys.is_empty() {
            lines.push(format!("~ node {name}: {}", keys.join(", ")));
        }
    }

    lines.extend(
        before.added_nodes().map(|it| format!("+ node {}", after.live.nodes[it].name.value)),
    );
    lines
}

fn of_objects(kind: &str, old: Option<&Node>, new: Option<&Node>) -> Vec<String> {
    let old = by_name(old);
    let new = by_name(new);
    let names: BTreeSet<_> = old.keys().chain(new.keys()).collect();
    let line = |name: &&str| match (old.get(name), new.get(name)) {
        (None, _) => Some(format!("+ {kind} {name}")),
        (_, None) => Some(format!("- {kind} {name}")),
        (Some(old), Some(new)) => (old != new)
            .then(|| format!("~ {kind} {name}: {}", differing_keys(old, new).join(", "))),
    };
    names.into_iter().filter_map(line).collect()
}

/// Indexes a section that is a mapping, or a list of names.
fn by_name(section: Option<&Node>) -> BTreeMap<&str, &Node> {
    let mapped = entries(section).iter().map(|it| (it.key.text.as_str(), &it.node));
    mapped.chain(items(section).iter().filter_map(|it| Some((it.as_text()?, it)))).collect()
}
