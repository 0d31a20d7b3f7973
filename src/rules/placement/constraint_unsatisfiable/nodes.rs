//! No ready node matches the placement constraints.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::value::constraint::{Key, Operator, Role};

use crate::deploy_tools::command::SwarmSelection;
use crate::models::constraints::{ParsedConstraint, parsed_constraints};
use crate::models::services::may_be_global;
use crate::models::words::{change_to, code, guess, listed, nearest};
use crate::rules::advice::{Workload, label_command, misspelled_label};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{Deployment, Findings};
use crate::rules::placement::placing::{Obstacle, is_blocked_by, ready_nodes};
use crate::rules::shared::amounts::nodes_named;

/// The constraint that leaves no node for a service.
struct Culprit<'a> {
    parsed: &'a ParsedConstraint<'a>,
    /// Whether it matches no node even without the other constraints.
    fails_alone: bool,
    /// The values that the nodes have for its key.
    values: BTreeSet<String>,
    /// The names of the nodes that match all constraints, but do not accept new tasks.
    unavailable: Vec<&'a str>,
}

pub(super) fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    if !is_blocked_by(service, deployment, Obstacle::UnmatchedConstraints) {
        return;
    }

    let constraints = parsed_constraints(service);
    if let Some(culprit) = find_culprit(&constraints, deployment.cluster) {
        report(service, &culprit, deployment, found);
    }
}

fn find_culprit<'a>(
    constraints: &'a [ParsedConstraint<'a>],
    cluster: &'a Cluster,
) -> Option<Culprit<'a>> {
    let leave_no_node =
        |some: &[ParsedConstraint]| !ready_nodes(cluster).any(|node| matches_all(node, some));
    let alone = constraints.chunks(1).position(leave_no_node);
    // If each constraint matches some node, blame the first one that leaves no node together with
    // the earlier ones.
    let together = || (0..constraints.len()).find(|&last| leave_no_node(&constraints[..=last]));
    let parsed = &constraints[alone.or_else(together)?];

    let unavailable = cluster
        .nodes
        .iter()
        .filter(|node| !node.is_ready() && matches_all(node, constraints))
        .map(|node| node.name.as_str())
        .collect();
    Some(Culprit {
        parsed,
        fails_alone: alone.is_some(),
        values: values(parsed, cluster),
        unavailable,
    })
}

fn matches_all(node: &Node, constraints: &[ParsedConstraint]) -> bool {
    constraints.iter().all(|parsed| parsed.constraint.matches(&node.facts()))
}

fn report(
    service: &Named<Service>,
    culprit: &Culprit,
    deployment: &Deployment,
    found: &mut Findings,
) {
    let correction = correction(culprit.parsed, &culprit.values, deployment.cluster);
    let meant = correction.map(|(_, meant)| meant);
    let patch = correction.and_then(|(written, meant)| patch(culprit, written, meant, found));
    let swarm = found.swarm();

    let finding = found
        .draft()
        .milder_if(may_be_global(service), Severity::Warning)
        .report(culprit.parsed.text.place, message(culprit));
    add_notes(finding, service, culprit);

    if let Some(node) = culprit.unavailable.first() {
        let name = code(node);
        finding.help(format!("make {name} available again\nor correct the constraint"));
    } else if let Some(spelling) = meant {
        finding.help(guess(spelling)).fix(Patch::risky(patch, change_to(meant)));
    } else {
        finding.help(advice(&swarm, culprit, &Workload::of(service, deployment.stack)));
    }
}

fn message(culprit: &Culprit) -> String {
    let text = code(&culprit.parsed.text.value);
    if culprit.fails_alone {
        format!("no available node matches {text}")
    } else {
        format!("no available node matches {text} and the constraints before it")
    }
}

/// Says what happens to the tasks, and what the nodes have instead.
fn add_notes(finding: &mut Finding, service: &Service, culprit: &Culprit) {
    if may_be_global(service) {
        finding.note("A global service then has no tasks.");
    } else {
        finding.note("The deploy will succeed, but the tasks will stay pending.");
    }

    if !culprit.unavailable.is_empty() {
        let names = nodes_named(culprit.unavailable.iter().copied());
        finding.note(if culprit.unavailable.len() == 1 {
            format!("The constraints match {names}, but it does not accept new tasks.")
        } else {
            format!("The constraints match {names}, but they do not accept new tasks.")
        });
    }

    if culprit.fails_alone {
        let key = code(&culprit.parsed.constraint.key_part.text);
        let all = || listed(culprit.values.iter().map(String::as_str));
        finding.note(match culprit.values.len() {
            0 => format!("No node has {key}."),
            1 => format!("The only value of {key} on the nodes is {}.", all()),
            _ => format!("The values of {key} on the nodes are {}.", all()),
        });
    }
}

/// Replaces the misspelled label or value `written` with `meant`.
fn patch(culprit: &Culprit, written: &str, meant: &str, found: &Findings) -> Option<Patch> {
    let span = culprit.parsed.text.span();
    // The name of a label is only the end of a word.
    let key = &culprit.parsed.constraint.key_part.text;
    match key.strip_suffix(written) {
        Some(start) if culprit.values.is_empty() => {
            found.corrected(span, key, &format!("{start}{meant}"))
        }
        _ => found.corrected(span, written, meant),
    }
}

/// Returns the misspelled value or label of a constraint, and the one that is meant. The nodes have `values` for its key.
fn correction<'a>(
    parsed: &ParsedConstraint<'a>,
    values: &'a BTreeSet<String>,
    cluster: &'a Cluster,
) -> Option<(&'a str, &'a str)> {
    let value = parsed.constraint.value.text.as_str();
    match &parsed.constraint.key {
        _ if parsed.constraint.operator != Operator::Equal => None,
        Key::NodeLabel(name) => {
            let (meant_name, meant_value) = misspelled_label(name, value, cluster)?;
            Some(if meant_name == name { (value, meant_value) } else { (name, meant_name) })
        }
        // Another check reports a misspelled role.
        Key::Role => None,
        _ => Some((value, nearest(value, values.iter().map(String::as_str))?)),
    }
}

fn advice(swarm: &SwarmSelection, culprit: &Culprit, service: &Workload) -> String {
    let parsed = culprit.parsed;
    match (&parsed.constraint.key, parsed.constraint.operator) {
        (Key::NodeLabel(name), Operator::Equal) => {
            let update =
                label_command(swarm, &[(name.clone(), parsed.constraint.value.text.clone())]);
            let node = service.node_with_data().map(|it| format!(" for {it}")).unwrap_or_default();
            // If the label is in use, the command can overwrite a value that other services rely on.
            if culprit.values.is_empty() {
                format!("run `{update} NODE`{node}\nor correct the constraint")
            } else {
                format!("correct the constraint\nor run `{update} NODE`{node}")
            }
        }
        _ => "correct the constraint\nor add a node that matches it".to_owned(),
    }
}

/// Returns the values that the nodes have for the key of a constraint.
fn values(parsed: &ParsedConstraint, cluster: &Cluster) -> BTreeSet<String> {
    let value = |node: &Named<Node>| {
        let facts = node.facts();
        let text = match &parsed.constraint.key {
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
