//! No ready node matches the placement constraints.

use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::value::constraint::{Key, Operator, Role};

use crate::deployers::command::SwarmSelection;
use crate::models::constraints::{ParsedConstraint, parsed_constraints};
use crate::models::services::may_be_global;
use crate::models::words::{change_to, code, guess, listed, nearest};
use crate::rules::advice::{Workload, label_command, misspelled_label};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Deployment, Findings};
use crate::rules::placement::placing::{Obstacle, is_blocked_by, ready_nodes};
use crate::rules::shared::amounts::nodes_named;
use std::collections::BTreeSet;

pub(super) fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    if !is_blocked_by(service, deployment, Obstacle::UnmatchedConstraints) {
        return;
    }
    let cluster = deployment.cluster;
    let all = parsed_constraints(service);
    let meets = |it: &ParsedConstraint, node: &Node| it.constraint.matches(&node.facts());
    let alone = all.iter().find(|it| !ready_nodes(cluster).any(|node| meets(it, node)));
    // If each constraint matches some node, blame the first one that leaves no node together with
    // the earlier ones.
    let together = (1..=all.len()).find(|&count| {
        !ready_nodes(cluster).any(|node| all[..count].iter().all(|it| meets(it, node)))
    });
    let Some(blamed) = alone.or_else(|| all.get(together? - 1)) else { return };
    let text = code(&blamed.text.value);
    let message = if alone.is_some() {
        format!("no available node matches {text}")
    } else {
        format!("no available node matches {text} and the constraints before it")
    };
    let values = values(blamed, cluster);
    let correction = correction(blamed, &values, cluster);
    let meant = correction.map(|(_, meant)| meant);
    let swarm = found.swarm();
    let patch = correction.and_then(|(written, meant)| {
        // The name of a label is only the end of a word.
        let key = &blamed.constraint.key_part.text;
        match key.strip_suffix(written) {
            Some(start) if values.is_empty() => {
                found.corrected(blamed.text.span(), key, &format!("{start}{meant}"))
            }
            _ => found.corrected(blamed.text.span(), written, meant),
        }
    });
    let finding = found
        .draft()
        .milder_if(may_be_global(service), Severity::Warning)
        .report(blamed.text.place, message);
    if may_be_global(service) {
        finding.note("A global service then has no tasks.");
    } else {
        finding.note("The deploy succeeds, but the tasks stay pending.");
    }
    let lost = cluster.nodes.iter().filter(|it| !it.is_ready());
    let lost: Vec<_> = lost.filter(|node| all.iter().all(|it| meets(it, node))).collect();
    if !lost.is_empty() {
        let names = nodes_named(lost.iter().map(|it| it.name.value.as_str()));
        finding.note(if let [_] = lost[..] {
            format!("The constraints match {names}, but it does not accept new tasks.")
        } else {
            format!("The constraints match {names}, but they do not accept new tasks.")
        });
    }
    let key = code(&blamed.constraint.key_part.text);
    if alone.is_some() && values.is_empty() {
        finding.note(format!("No node has {key}."));
    } else if alone.is_some() {
        let all = listed(values.iter().map(String::as_str));
        finding.note(match values.len() {
            1 => format!("The only value of {key} on the nodes is {all}."),
            _ => format!("The values of {key} on the nodes are {all}."),
        });
    }
    if let Some(node) = lost.first() {
        let name = code(&node.name.value);
        finding.help(format!("make {name} available again, or correct the constraint"));
        return;
    }
    finding.help(meant.map_or_else(
        || advice(&swarm, blamed, &Workload::of(service, deployment.stack)).into(),
        guess,
    ));
    finding.fix(Patch::risky(patch, change_to(meant)));
}

/// Returns the misspelled value or label of a constraint, and the one that is meant. The nodes have `values` for its key.
fn correction<'a>(
    it: &ParsedConstraint<'a>,
    values: &'a BTreeSet<String>,
    cluster: &'a Cluster,
) -> Option<(&'a str, &'a str)> {
    let value = it.constraint.value.text.as_str();
    match &it.constraint.key {
        _ if it.constraint.operator != Operator::Equal => None,
        Key::NodeLabel(name) => {
            let (meant_name, meant_value) = misspelled_label(name, value, cluster)?;
            Some(if meant_name == name { (value, meant_value) } else { (name, meant_name) })
        }
        // Another check reports a misspelled role.
        Key::Role => None,
        _ => Some((value, nearest(value, values.iter().map(String::as_str))?)),
    }
}

fn advice(swarm: &SwarmSelection, it: &ParsedConstraint, service: &Workload) -> String {
    match (&it.constraint.key, it.constraint.operator) {
        (Key::NodeLabel(name), Operator::Equal) => {
            let update = label_command(swarm, &[(name.clone(), it.constraint.value.text.clone())]);
            let node = service.node_with_data().map(|it| format!(" for {it}")).unwrap_or_default();
            format!("run `{update} NODE`{node}, or correct the constraint")
        }
        _ => "correct the constraint, or add a node that matches it".to_owned(),
    }
}

/// Returns the values that the nodes have for the key of a constraint.
fn values(it: &ParsedConstraint, cluster: &Cluster) -> BTreeSet<String> {
    let value = |node: &Named<Node>| {
        let facts = node.facts();
        let text = match &it.constraint.key {
            Key::Id => facts.id,
            Key::Hostname => facts.hostname,
            Key::Ip => facts.address,
            Key::Os => facts.os,
            Key::Arch => facts.arch,
            Key::NodeLabel(name) => facts.labels.get(name).map_or("", String::as_str),
            Key::EngineLabel(name) => facts.engine_labels.get(name).map_or("", String::as_str),
            Key::Role if facts.role == Role::Manager => "manager",
            Key::Role => "worker",
            Key::Unknown => "",
        };
        Some(text.to_owned()).filter(|it| !it.is_empty())
    };
    cluster.nodes.iter().filter_map(value).collect()
}
