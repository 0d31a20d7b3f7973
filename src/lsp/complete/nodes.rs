//! Completes placement constraints and preferences from the nodes in the inventory, or else from other services.

use std::collections::{BTreeMap, BTreeSet};

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::value::constraint;

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::hover;

/// The path of a placement constraint.
pub(super) const CONSTRAINT: &str = "services.*.deploy.placement.constraints.*";

const IN_USE: &str = "used in this repository";

/// The values of each property of a node, such as `node.labels.disk`.
type PropertyValues = BTreeMap<String, BTreeSet<String>>;

/// Offers values for a service's `placement`: constraints, and the labels over which a preference can spread tasks.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if context.is_at(CONSTRAINT) {
        constraints(context, &operator(context.typed()))
    } else if context.is_at("services.*.deploy.placement.preferences.*.spread") {
        preferences(context)
    } else if context.is_at("services.*.deploy.placement.preferences.*") {
        // The item has no `spread` key yet, so the completion brings it.
        let found = preferences(context).into_iter();
        found
            .map(|it| CompletionCandidate {
                label: format!("spread: {}", it.label),
                insert: format!("spread: {}", it.insert),
                ..it
            })
            .collect()
    } else {
        Vec::new()
    }
}

/// Returns the operator that the user has started to type, with the same spaces around it. Many editors drop a
/// completion that does not start with the typed text.
fn operator(typed: &str) -> String {
    let Some(start) = typed.find(['=', '!']) else { return " == ".to_owned() };
    let (key, rest) = typed.split_at(start);
    let sign = if rest.starts_with('!') { "!=" } else { "==" };
    let value = rest.trim_start_matches(['=', '!']);

    let before = &key[key.trim_end().len()..];
    let after =
        if value.is_empty() { before } else { &value[..value.len() - value.trim_start().len()] };
    format!("{before}{sign}{after}")
}

/// Returns the labels and host names that the placement of the project's services uses, as in
/// `node.labels.disk == ssd`.
///
/// If an inventory lists nodes, it returns none, because a value that no node has would keep a service from running.
fn properties_in_use(context: &CompletionInputs) -> PropertyValues {
    let mut found = PropertyValues::new();
    if context.cluster.is_some_and(|it| !it.nodes.is_empty()) {
        return found;
    }

    for text in context.used_in_services(&["deploy", "placement", "constraints"]) {
        if let Ok(it) = constraint::read(&text) {
            found.entry(it.key_part.text).or_default().insert(it.value.text);
        }
    }
    for text in context.used_in_services(&["deploy", "placement", "preferences"]) {
        if let Some(label) = text.strip_prefix("spread=") {
            found.entry(label.to_owned()).or_default();
        }
    }
    // These are the names that each swarm chooses itself. `node.role` is offered anyway.
    found.retain(|key, _| is_label(key) || key == "node.hostname");
    found
}

fn is_label(property: &str) -> bool {
    property.starts_with("node.labels.") || property.starts_with("engine.labels.")
}

/// Offers placement constraints such as `node.role == manager`, with `sign` as their operator and its spaces.
///
/// Labels, host names and platforms come from the nodes of the inventory, so only values that exist are offered.
fn constraints(context: &CompletionInputs, sign: &str) -> Vec<CompletionCandidate> {
    let cluster = context.cluster;
    let condition = |key: &str, value: &str| condition(cluster, key, sign, value);
    let mut found = vec![condition("node.role", "manager"), condition("node.role", "worker")];
    for (name, values) in labels(cluster, |it| &it.labels) {
        let key = format!("node.labels.{name}");
        found.extend(values.iter().map(|it| condition(&key, it)));
    }

    let nodes = cluster.map_or(&[][..], |it| &it.nodes);
    let platforms = || nodes.iter().filter_map(|node| node.value.platform.as_ref());
    let hostnames = nodes.iter().map(|it| ("node.hostname", &it.hostname.value));
    let systems: BTreeSet<_> = platforms().map(|it| ("node.platform.os", &it.os)).collect();
    let architectures: BTreeSet<_> =
        platforms().map(|it| ("node.platform.arch", &it.arch)).collect();
    for (key, value) in hostnames.chain(systems).chain(architectures) {
        if !value.is_empty() {
            found.push(condition(key, value));
        }
    }

    for (name, values) in labels(cluster, |it| &it.engine_labels) {
        let key = format!("engine.labels.{name}");
        found.extend(values.iter().map(|it| condition(&key, it)));
    }

    // If no nodes are known, offer what the project's services use.
    let in_use = properties_in_use(context);
    for (key, values) in &in_use {
        found.extend(values.iter().map(|it| condition(key, it).detail(IN_USE)));
        // A label that only `spread` uses has no known value.
        if values.is_empty() {
            found.push(condition(key, "").detail(IN_USE));
        }
    }

    // Where no name is known, offer forms to fill in.
    if nodes.is_empty() && !in_use.keys().any(|it| is_label(it)) {
        let label = CompletionCandidate::word(&format!("node.labels.NAME{sign}VALUE"));
        found.push(label.snippet(format!("node.labels.${{1:zone}}{sign}${{2:a}}")));
    }
    if nodes.is_empty() && !in_use.contains_key("node.hostname") {
        let host = CompletionCandidate::word(&format!("node.hostname{sign}NAME"));
        found.push(host.snippet(format!("node.hostname{sign}${{1:name}}")));
    }
    found
}

/// Creates the item for a constraint, with the matching nodes as its detail.
fn condition(cluster: Option<&Cluster>, key: &str, sign: &str, value: &str) -> CompletionCandidate {
    let text = format!("{key}{sign}{value}");
    let item = CompletionCandidate::word(&text).of_kind(CompletionItemKind::Value);
    let Some(cluster) = cluster.filter(|it| !it.nodes.is_empty()) else { return item };
    match hover::nodes_that_meet(&text, cluster) {
        Some(nodes) => item.detail(nodes),
        None => item,
    }
}

/// Offers the node labels over which `spread` can distribute tasks: those of the inventory's nodes, or if no nodes are
/// known, those that the project's services use. If there are none, it offers a placeholder.
fn preferences(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    let labels = labels(context.cluster, |it| &it.labels);
    let mut found: Vec<CompletionCandidate> = labels
        .iter()
        .map(|(name, values)| {
            let values: Vec<&str> = values.iter().map(String::as_str).collect();
            CompletionCandidate::word(&format!("node.labels.{name}"))
                .of_kind(CompletionItemKind::Value)
                .detail(values.join(", "))
        })
        .collect();
    let in_use = properties_in_use(context).into_keys().filter(|it| is_label(it));
    found.extend(in_use.map(|it| CompletionCandidate::word(&it).detail(IN_USE)));
    if found.is_empty() {
        found.push(CompletionCandidate::word("node.labels.NAME").snippet("node.labels.${1:zone}"));
    }
    found
}

/// Returns each label of the nodes with the set of its values.
fn labels(
    cluster: Option<&Cluster>,
    of: fn(&Node) -> &BTreeMap<String, String>,
) -> BTreeMap<String, BTreeSet<String>> {
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for node in cluster.iter().flat_map(|it| &it.nodes) {
        for (name, value) in of(&node.value) {
            found.entry(name.clone()).or_default().insert(value.clone());
        }
    }
    found
}
