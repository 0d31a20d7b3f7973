//! Describes what an update has changed in an inventory. Values that might be secrets are masked.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::yaml::{Node, Value};
use swarm_plan_lint::deploy_tools::tree::scalar_text;

use crate::deploy::inventory_update::nodes::omitted_value;
use crate::deploy::inventory_update::{Comparison, differing_keys, entries, items};

/// Returns one line for each difference between the inventory `before` and `after` its update, such as
/// `+ secret api_key`. `-` marks a removal, and `~` an edit.
pub(super) fn between(before: &Comparison, after: &Comparison) -> Vec<String> {
    let mut lines = of_nodes(before, after);
    // In a comparison, `old` is the file and `new` is the swarm. Here, the two versions of the file are compared.
    let old = &before.old.root;
    let new = &after.old.root;
    for kind in ["secret", "config", "network", "service"] {
        let section = format!("{kind}s");
        lines.extend(of_objects(kind, old.get(&section), new.get(&section)));
    }

    let others = ["cluster", "tasks"].into_iter().filter(|it| old.get(it) != new.get(it));
    lines.extend(others.map(|key| match (old.get(key), new.get(key)) {
        (Some(old), Some(new)) if old.as_map().is_some() => {
            format!("~ {key}: {}", edits("", old, new).join(", "))
        }
        (Some(_), _) => format!("~ {key}"),
        (None, _) => format!("+ {key}"),
    }));
    lines
}

/// Returns the line for a node that stays in the file although the swarm lacks it.
pub(super) fn of_kept_node(name: &str) -> String {
    format!(
        "! node {name} is not in the swarm, but is kept because the last commit doesn't have it"
    )
}

/// Describes each node that an update of the inventory removes (`-`), edits (`~`) or adds (`+`).
fn of_nodes(before: &Comparison, after: &Comparison) -> Vec<String> {
    let mut lines = Vec::new();
    for (index, node) in before.file.nodes.iter().enumerate() {
        let name = &node.name.value;
        // `pairs` has each node's index in the swarm, which identifies it in both versions of the file.
        let Some(kept) = after.pairs.iter().position(|it| *it == before.pairs[index]) else {
            lines.push(format!("- node {name}"));
            // Also show the keys that only the user knows, such as `firewall`, because no export can restore them.
            let keys = before.lost_keys[index].iter().map(|it| (&it.key.text, &it.node));
            lines.extend(
                keys.map(|(key, value)| format!("- {key} of {name}: {}", shown(key, value))),
            );
            continue;
        };

        let mut keys = edits("", &before.old.nodes()[index].node, &after.old.nodes()[kept].node);
        // The comparison above uses exports, which omit the version of the Engine.
        if let (Some(old), Some(new)) =
            (node.engine.as_deref(), after.file.nodes[kept].engine.as_deref())
            && old != new
        {
            keys.push(format!("engine {old} → {new}"));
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
        (Some(old), Some(new)) => {
            (old != new).then(|| format!("~ {kind} {name}: {}", edits("", old, new).join(", ")))
        }
    };
    names.into_iter().filter_map(line).collect()
}

/// Indexes a section that is a mapping, or a list of names.
fn by_name(section: Option<&Node>) -> BTreeMap<&str, &Node> {
    let mapped = entries(section).iter().map(|it| (it.key.text.as_str(), &it.node));
    mapped.chain(items(section).iter().filter_map(|it| Some((it.as_text()?, it)))).collect()
}

/// Describes each value that differs between two mappings, as in `labels.disk hdd → ssd`. `prefix` is the path of the
/// mappings, such as `labels.`.
fn edits(prefix: &str, old: &Node, new: &Node) -> Vec<String> {
    let absent = Node::default();
    let mut found = Vec::new();
    for key in differing_keys(old, new) {
        let [old, new] = [old, new].map(|it| it.get(key).unwrap_or(&absent));
        // Nested mappings are compared by key, and an absent one counts as empty.
        if [old, new].iter().all(|it| it.is_null() || it.as_map().is_some()) {
            found.extend(edits(&format!("{prefix}{key}."), old, new));
        } else {
            let path = format!("{prefix}{key}");
            let [old, new] = [old, new].map(|it| {
                // An export omits a default value such as `availability: active`, so show that instead.
                if it.is_null() {
                    omitted_value(&path).unwrap_or("unset").to_owned()
                } else {
                    shown(key, it)
                }
            });
            found.push(format!("{path} {old} → {new}"));
        }
    }
    found
}

/// Formats the `value` of a `key` in the inventory on one line, with `***` in place of what looks like a secret.
fn shown(key: &str, value: &Node) -> String {
    let has_secret = |value| {
        !secret::in_deployed(&Text { name: Some(key), value, context: Context::Label }).is_empty()
    };
    match &value.value {
        Value::Map(map) => {
            let pairs = map.entries.iter().map(|it| (&it.key.text, shown(&it.key.text, &it.node)));
            let pairs: Vec<_> = pairs.map(|(key, value)| format!("{key}: {value}")).collect();
            format!("{{{}}}", pairs.join(", "))
        }
        Value::List(items) => {
            format!("[{}]", items.iter().map(|it| shown(key, it)).collect::<Vec<_>>().join(", "))
        }
        _ if secret::is_secret_name(key) || value.as_text().is_some_and(has_secret) => {
            "***".to_owned()
        }
        _ => scalar_text(value).unwrap_or_default(),
    }
}
