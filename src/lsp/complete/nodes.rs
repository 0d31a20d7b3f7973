//! Completes placement constraints and preferences from the nodes in the inventory.

use std::collections::{BTreeMap, BTreeSet};

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::cluster::{Cluster, Node};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::hover;

pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if context.is_at("services.*.deploy.placement.constraints.*") {
        // Keep the operator that the user has started to type.
        let sign = if context.typed().contains('!') { "!=" } else { "==" };
        constraints(context.cluster, sign)
    } else if context.is_at("services.*.deploy.placement.preferences.*.spread") {
        preferences(context.cluster)
    } else if context.is_at("services.*.deploy.placement.preferences.*") {
        let found = preferences(context.cluster).into_iter();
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

/// Offers placement constraints such as `node.role == manager`, with `sign` as their operator, `==` or `!=`.
///
/// Labels, host names and platforms come from the nodes of the `cluster`, so only values that exist are offered.
fn constraints(cluster: Option<&Cluster>, sign: &str) -> Vec<CompletionCandidate> {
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

    // Without known nodes, offer forms to fill in.
    if nodes.is_empty() {
        let label = CompletionCandidate::word(&format!("node.labels.NAME {sign} VALUE"));
        found.push(label.snippet(format!("node.labels.${{1:zone}} {sign} ${{2:a}}")));
        let host = CompletionCandidate::word(&format!("node.hostname {sign} NAME"));
        found.push(host.snippet(format!("node.hostname {sign} ${{1:name}}")));
    }
    found
}

/// Creates the item for a constraint, with the matching nodes as its detail.
fn condition(cluster: Option<&Cluster>, key: &str, sign: &str, value: &str) -> CompletionCandidate {
    let text = format!("{key} {sign} {value}");
    let item = CompletionCandidate::word(&text).of_kind(CompletionItemKind::Value);
    let Some(cluster) = cluster.filter(|it| !it.nodes.is_empty()) else { return item };
    match hover::nodes_that_meet(&text, cluster) {
        Some(nodes) => item.detail(nodes),
        None => item,
    }
}

fn preferences(cluster: Option<&Cluster>) -> Vec<CompletionCandidate> {
    let labels = labels(cluster, |it| &it.labels);
    let mut found: Vec<CompletionCandidate> = labels
        .iter()
        .map(|(name, values)| {
            let values: Vec<&str> = values.iter().map(String::as_str).collect();
            CompletionCandidate::word(&format!("node.labels.{name}"))
                .of_kind(CompletionItemKind::Value)
                .detail(values.join(", "))
        })
        .collect();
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
