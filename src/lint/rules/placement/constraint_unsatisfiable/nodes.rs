//! No ready node matches the placement constraints.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::{Cluster, Node, NodeStatus};
use swarm_plan_core::plan::{Fix, Shortage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::constraint::{Key, Operator, Role};
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::behavior::constraints::{ParsedConstraint, parsed_constraints, with_spaces};
use crate::behavior::message_format::{
    backticked, backticked_short_list, backticked_sorted_list, closest_spelling, did_you_mean_help,
    spelling_fix_title,
};
use crate::behavior::services::may_be_global;
use crate::rules::advice::{RemedyWriter, Workload, label_command, misspelled_label};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::{Finding, FindingFact, Help, Stated};
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::framework::shared_cause::SharedCause;
use crate::rules::placement::placing::{Obstacle, is_blocked_by, ready_nodes};
use crate::rules::shared::amounts::format_node_list;

/// The constraint that leaves no node for a service.
struct Culprit<'a> {
    parsed: &'a ParsedConstraint<'a>,
    /// Whether it matches no node even without the other constraints.
    fails_alone: bool,
    /// The values that the nodes have for its key.
    values: BTreeSet<String>,
    /// The names of the nodes that match all constraints, but do not accept new tasks.
    unavailable: Vec<&'a str>,
    /// Whether those nodes are all down, instead of drained or paused.
    are_down: bool,
}

pub(super) fn check(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    if !is_blocked_by(service, deployment, Obstacle::UnmatchedConstraints) {
        return;
    }

    let constraints = parsed_constraints(service);
    if let Some(culprit) = find_culprit(&constraints, deployment.cluster) {
        report(service, &culprit, deployment, context);
    }
}

/// Picks the constraint to blame if no ready node matches all `constraints`, and collects the facts for its finding.
/// That is the first one that no ready node matches even alone, if there is one.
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

    let mut unavailable =
        cluster.nodes.iter().filter(|node| !node.is_ready() && matches_all(node, constraints));
    Some(Culprit {
        parsed,
        fails_alone: alone.is_some(),
        values: values(parsed, cluster),
        unavailable: unavailable.clone().map(|node| node.name.as_str()).collect(),
        are_down: unavailable.all(|node| node.state.value == NodeStatus::Down),
    })
}

fn matches_all(node: &Node, constraints: &[ParsedConstraint]) -> bool {
    constraints.iter().all(|parsed| parsed.constraint.matches(&node.facts()))
}

/// Reports the constraint that leaves a service without a node, with a fix if it looks like a typo.
///
/// For example, a service needs `node.labels.disk == sdd`, but the nodes have `disk=ssd`. `culprit` has that
/// constraint, and its `unavailable` are the nodes that match all constraints but accept no tasks, such as drained
/// ones.
fn report(
    service: &Named<Service>,
    culprit: &Culprit,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let correction = correction(culprit.parsed, &culprit.values, deployment.cluster);
    let meant = correction.map(|(_, meant)| meant);
    let patch = correction.and_then(|(written, meant)| patch(culprit, written, meant, context));
    let help = advice(culprit, service, deployment, context);

    let mut draft = context.draft();
    if culprit.fails_alone {
        // One missing label is one mistake, however many services need it.
        let constraint = with_spaces(&culprit.parsed.text.value);
        draft = draft.caused_by(SharedCause {
            key: constraint.clone(),
            affected: constraint,
            message: no_node_matches,
        });
    }
    // A global service just gets no tasks, whereas those of a replicated one stay pending.
    let finding = draft
        .downgrade_if(may_be_global(service), Severity::Warning)
        .report(culprit.parsed.text.place, message(culprit));
    finding.add_facts(may_be_global(service).then_some(FindingFact::LeavesNoNode));
    add_notes(finding, service, culprit);

    // If an unavailable node matches, the constraint is spelled correctly.
    if let Some(spelling) = meant.filter(|_| culprit.unavailable.is_empty()) {
        finding
            .help(did_you_mean_help(spelling))
            .fix(Patch::risky(patch, spelling_fix_title(meant)));
    } else {
        finding.help(help);
    }
    // For an unavailable node, `advice` has already warned about the data.
    if culprit.unavailable.is_empty()
        && let Some(caveat) = stranded_data(service, culprit, deployment)
    {
        finding.essential_note(caveat);
    }
}

/// Returns a note that says where the data of a service stays, if it is already deployed with the constraint that no
/// node matches. Its node has then probably left the swarm or lost a label, and any other constraint would start it
/// without its data.
///
/// Returns `None` if the service has no local data, or if there is no real swarm to ask, as in a
/// comparison with earlier files.
fn stranded_data(
    service: &Named<Service>,
    culprit: &Culprit,
    deployment: &StackOnCluster,
) -> Option<String> {
    Workload::of(service, deployment.stack).node_with_data()?;
    let cluster = deployment.cluster;
    let swarm = cluster.running.as_ref().filter(|it| it.is_real_swarm())?;
    let running = swarm.services.get(&deployment.spec(service)?.name)?;

    let constraint = with_spaces(&culprit.parsed.text.value);
    let mut deployed = running.spec.task_template.placement.iter().flat_map(|it| &it.constraints);
    if !deployed.any(|it| with_spaces(it) == constraint) {
        return None;
    }

    let homes = running.versions().last_nodes().into_iter().filter_map(|id| cluster.node(id));
    let names: Vec<&str> = homes.map(|it| cluster.nodes[it].name.as_str()).collect();
    Some(if names.is_empty() {
        "If it has run before, its data stays on that node, and it would start empty on another."
            .to_owned()
    } else {
        let names = backticked_sorted_list(names);
        format!("Its data is on {names}, so it would start empty on another node.")
    })
}

fn no_node_matches(constraint: &str) -> String {
    format!("no available node matches {constraint}")
}

fn message(culprit: &Culprit) -> String {
    let text = backticked(&culprit.parsed.text.value);
    if culprit.fails_alone {
        no_node_matches(&text)
    } else {
        format!("no available node matches {text} and the constraints before it")
    }
}

/// Adds the notes to a finding about a constraint that no ready node matches. They say what happens to the tasks, which
/// matching nodes are down, drained or paused, and which values the nodes have instead.
fn add_notes(finding: &mut Finding<Stated>, service: &Service, culprit: &Culprit) {
    if may_be_global(service) {
        finding.note("A global service then has no tasks.");
    } else {
        finding.note("The deploy will succeed, but the tasks will stay pending.");
    }

    if !culprit.unavailable.is_empty() {
        let names = format_node_list(culprit.unavailable.iter().copied());
        let obstacle = match (culprit.unavailable.len(), culprit.are_down) {
            (1, true) => "it is down",
            (_, true) => "they are down",
            (1, false) => "it does not accept new tasks",
            (_, false) => "they do not accept new tasks",
        };
        let note = format!("The constraints match {names}, but {obstacle}.");
        // A node that is down is the real cause of the pending tasks, so even compact reports name it.
        if culprit.are_down {
            finding.essential_note(note);
        } else {
            finding.note(note);
        }
    }

    // The nodes' values only explain the problem if this constraint matches no node even without the others.
    if culprit.fails_alone {
        let key = backticked(&culprit.parsed.constraint.key_part.text);
        let all = || backticked_sorted_list(culprit.values.iter().map(String::as_str));
        finding.essential_note(match culprit.values.len() {
            0 => format!("No node has {key}."),
            1 => format!("The only value of {key} on the nodes is {}.", all()),
            _ => format!("The values of {key} on the nodes are {}.", all()),
        });
    }
}

/// Replaces the misspelled label or value `written` with `meant`.
fn patch(culprit: &Culprit, written: &str, meant: &str, context: &RuleContext) -> Option<Patch> {
    let span = culprit.parsed.text.span();
    // The name of a label is only the end of a word.
    let key = &culprit.parsed.constraint.key_part.text;
    match key.strip_suffix(written) {
        Some(start) if culprit.values.is_empty() => {
            context.corrected(span, key, &format!("{start}{meant}"))
        }
        _ => context.corrected(span, written, meant),
    }
}

/// Looks for a typo in a constraint that no node matches. Returns the misspelled value or label name, and the one that
/// is meant, such as `("sssd", "ssd")` for `node.labels.disk == sssd`.
///
/// `values` are those that the nodes have for the constraint's key.
fn correction<'a>(
    parsed: &ParsedConstraint<'a>,
    values: &'a BTreeSet<String>,
    cluster: &'a Cluster,
) -> Option<(&'a str, &'a str)> {
    let value = parsed.constraint.value.text.as_str();
    match &parsed.constraint.key {
        // A typo after `!=` would exclude no node, so it can't be the cause.
        _ if parsed.constraint.operator != Operator::Equal => None,
        Key::NodeLabel(name) => {
            let (meant_name, meant_value) = misspelled_label(name, value, cluster)?;
            Some(if meant_name == name { (value, meant_value) } else { (name, meant_name) })
        }
        // Another check reports a misspelled role.
        Key::Role => None,
        _ => Some((value, closest_spelling(value, values.iter().map(String::as_str))?)),
    }
}

/// Returns the help for a constraint that no ready node matches, and that is not misspelled.
///
/// If a matching node is down, drained or paused, the help is to bring it back. For `node.labels.NAME == VALUE`, it has
/// the command that adds the label. Any other constraint gets general advice.
fn advice(
    culprit: &Culprit,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Help {
    let constraint = culprit.parsed.constraint;
    if let Some(node) = culprit.unavailable.first() {
        let activation =
            activation(service, deployment, context).map_or_default(|it| format!(" with `{it}`"));
        let help = Help::from(format!("make {} available again{activation}", backticked(node)));
        // A service with local data would start empty on another node. It therefore gets a warning about that, instead
        // of the alternative to change its constraint.
        let has_data = Workload::of(service, deployment.stack).node_with_data().is_some();
        return match (has_data, culprit.unavailable.len()) {
            (false, _) => help.or("correct the constraint"),
            (true, 1) => help.with_caveat(format!(
                "Its data is on {}, so it would start empty on another node.",
                backticked(node)
            )),
            // The command for one of several nodes would guess where the data is.
            (true, _) => {
                let nodes = format_node_list(culprit.unavailable.iter().copied());
                Help::from(format!("of {nodes}, make the node that has its data available again"))
                    .with_caveat("It would start empty on a node that does not have its data.")
            }
        };
    }

    let (Key::NodeLabel(name), Operator::Equal) = (&constraint.key, constraint.operator) else {
        return Help::from("correct the constraint").or("add a node that matches it");
    };
    let labeling =
        labeling(&(name.clone(), constraint.value.text.clone()), culprit, deployment, context);
    // The likelier repair comes first. If no node has a label of this name (`values` is empty), that is to add it.
    // Otherwise, it is to correct the constraint, since the command can overwrite a value that others rely on.
    if culprit.values.is_empty() {
        labeling.or("correct the constraint")
    } else {
        Help::from("correct the constraint").or(labeling)
    }
}

/// Returns the `docker node update` command that makes the drained or paused nodes of a service active. Returns `None`
/// unless the simulation has found that as a remedy for the service's pending tasks.
fn activation(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Option<String> {
    let plan = &context.simulation?.remedies(Shortage::Now)?;
    let index = plan.place_of(&deployment.spec(service)?.name)?;
    let remedy = plan
        .pending_of(index)?
        .remedies
        .iter()
        .find(|it| matches!(it.fix, Fix::Activate { .. }))?;
    RemedyWriter {
        plan,
        swarm: &context.swarm_selection(),
        shared_paths: &deployment.stack.context.inventory.shared_paths,
        service: &plan.services[index],
    }
    .command(&remedy.fix)
}

/// Returns the help that adds a `label`, given as a name and a value, to a node. It is the same for all services of the
/// swarm that need the label, so that they share one block in a report.
///
/// The command names the nodes that the simulation has found, or else has the placeholder `NODE`. It also has the
/// placeholder if one of the services has local data, since the wrong node would start it empty.
fn labeling(
    label: &(String, String),
    culprit: &Culprit,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Help {
    let constraint = with_spaces(&culprit.parsed.text.value);
    let needs_label = |spec: &&ServiceSpec| {
        let mut constraints = spec.task_template.placement.iter().flat_map(|it| &it.constraints);
        constraints.any(|it| with_spaces(it) == constraint)
    };
    let specs = deployment
        .schedule
        .iter()
        .flat_map(|it| &it.services)
        .map(|it| it.spec)
        .filter(needs_label);
    let shared_paths = &deployment.stack.context.inventory.shared_paths;
    let with_data: Vec<_> =
        specs.filter(|it| Workload::of_spec(it, shared_paths).node_with_data().is_some()).collect();

    let general = format!(
        "run `{} NODE`",
        label_command(&context.swarm_selection(), std::slice::from_ref(label))
    );
    // Only the owner knows which node has the data.
    if !with_data.is_empty() && deployment.cluster.nodes.len() > 1 {
        let services = backticked_short_list(with_data.iter().map(|it| it.name.as_str()));
        return format!(
            "{general} for the node that has the data of {services}, if there is any yet"
        )
        .into();
    }
    tried_labeling(label, shared_paths, context).unwrap_or(general).into()
}

/// Returns the help that adds a `label` to specific nodes, which the simulation has found to work. If several services
/// need the label, it takes the remedy with the most nodes.
fn tried_labeling(
    label: &(String, String),
    shared_paths: &SharedPaths,
    context: &RuleContext,
) -> Option<String> {
    let plan = &context.simulation?.remedies(Shortage::Now)?;
    let remedies = plan
        .pending
        .iter()
        .flat_map(|pending| pending.remedies.iter().map(|it| (pending.service, it)));
    // `leaves` is the number of tasks that would still be pending, so only complete remedies count.
    let labelings = remedies.filter_map(|(service, remedy)| match &remedy.fix {
        Fix::Label { nodes, labels } if remedy.leaves == 0 && labels.contains(label) => {
            Some((nodes.len(), service, &remedy.fix))
        }
        _ => None,
    });
    let (_, service, fix) = labelings.max_by_key(|(nodes, ..)| *nodes)?;
    RemedyWriter {
        plan,
        swarm: &context.swarm_selection(),
        shared_paths,
        service: &plan.services[service],
    }
    .instruction(fix)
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
