//! The wording of a plan's problems, with their reasons and fixes.

use swarm_plan_core::amount::{cpus_named, memory_next_to};
use swarm_plan_core::plan::{
    Addresses, Cause, Fix, Pending, Plan, Problem, Reason, Service, Update, is_pending,
};
use swarm_plan_core::plural::count;
use swarm_plan_core::rollout::DeadEndKind;
use swarm_plan_core::scheduler::Lack;

use crate::deployers::command::{Command, SwarmSelection};
use crate::models::words::tried_orders;
use crate::output::plan::PlanExtras;
use crate::output::plan::words::{Advice, advice, breaches, example, lacks, near, nodes, order};
use crate::output::text::{few, listed};
use crate::rules::advice::Action;

/// The text of one problem.
#[derive(Default)]
pub(in crate::output::plan) struct ProblemText {
    /// The sentences that state the problem. They end with a colon if `rows` follow.
    pub(in crate::output::plan) lead: String,
    /// Details in two columns, such as nodes and the reasons why they are unsuitable.
    pub(in crate::output::plan) rows: Vec<(String, String)>,
    /// A closing sentence about the consequence. Can be empty.
    pub(in crate::output::plan) end: String,
    /// The suggested fixes, best first.
    pub(in crate::output::plan) fixes: Vec<Advice>,
    waiting: Option<Waiting>,
}

/// Describes what only the `plan` command knows, to follow the [`problems`].
pub(in crate::output::plan) fn extra_problems(extras: Option<PlanExtras>) -> Vec<ProblemText> {
    let coverage = extras.and_then(|it| it.order_coverage);
    let orders =
        coverage.map(|it| ProblemText { lead: tried_orders(it), ..ProblemText::default() });
    orders.into_iter().chain(closed_ports(extras)).collect()
}

/// Describes the ports that the firewalls of the inventory block, in the words of `ports`.
fn closed_ports(extras: Option<PlanExtras>) -> Vec<ProblemText> {
    let Some(closed) = extras.and_then(|it| it.closed_ports) else { return Vec::new() };

    let problems = closed.details.iter().map(|blocked| ProblemText {
        lead: format!("{}. {}", blocked.what.join("; "), blocked.symptom),
        fixes: vec![Advice { text: blocked.fix.clone(), commands: Vec::new() }],
        ..ProblemText::default()
    });
    problems.collect()
}

/// Tasks that are pending for the same reasons.
struct Waiting {
    names: Vec<String>,
    tasks: usize,
    /// Whether each task is bound to one node, as in a global service.
    has_node: bool,
}

/// The maximum number of groups of nodes that get their own row.
const GROUPS: usize = 8;

/// Describes all problems, except those of `--down` and `--drain`, which have their own section.
/// Pending tasks with the same reasons and fixes are merged.
pub(in crate::output::plan) fn problems(plan: &Plan, swarm: &SwarmSelection) -> Vec<ProblemText> {
    let mut all: Vec<ProblemText> = Vec::new();
    for mut description in plan.problems().iter().filter_map(|it| problem(plan, swarm, it)) {
        let alike = all.iter_mut().find(|it| are_pending_alike(it, &description));
        if let Some(same) = alike.and_then(|it| it.waiting.as_mut())
            && let Some(more) = description.waiting.take()
        {
            same.tasks += more.tasks;
            same.names.extend(more.names);
        } else {
            all.push(description);
        }
    }

    for description in &mut all {
        if let Some(waiting) = &description.waiting {
            description.lead = lead(waiting);
        }
    }
    all
}

/// Whether both are about pending tasks of one kind, with the same reasons and fixes.
fn are_pending_alike(one: &ProblemText, other: &ProblemText) -> bool {
    let has_node = |text: &ProblemText| text.waiting.as_ref().map(|it| it.has_node);
    one.waiting.is_some()
        && has_node(one) == has_node(other)
        && one.rows == other.rows
        && one.fixes == other.fixes
}

fn lead(waiting: &Waiting) -> String {
    let verb = if waiting.tasks == 1 { "is" } else { "are" };
    let why = match (waiting.has_node, waiting.tasks) {
        (true, 1) => "its node is not suitable",
        (true, _) => "their nodes are not suitable",
        (false, _) => "no node is suitable",
    };
    format!("{} {verb} pending, because {why}:", few(&waiting.names))
}

fn problem(plan: &Plan, swarm: &SwarmSelection, issue: &Problem) -> Option<ProblemText> {
    Some(match issue.cause {
        Cause::NoQuorum => no_quorum(plan),
        Cause::Refused => refused(plan, swarm, issue.at),
        Cause::Rejected => rejected(swarm, &plan.services[issue.at])?,
        Cause::Pending | Cause::OthersPending => pending(plan, swarm, plan.pending_of(issue.at)?),
        Cause::UpdateStuck | Cause::NextUpdateStuck => stuck(plan, swarm, &plan.updates[issue.at]),
        Cause::NoAddresses | Cause::AddressesInUpdate => addresses(&plan.addresses[issue.at]),
        Cause::Policy => ProblemText {
            lead: "Broken rules, from `[plan]` in the settings:".to_owned(),
            rows: breaches(plan),
            ..ProblemText::default()
        },
        Cause::NotSurvived | Cause::NotRunning => return None,
        Cause::OrderMatters => self::order_matters(plan, swarm)?,
    })
}

fn text(text: String) -> Advice {
    Advice { text, commands: Vec::new() }
}

fn no_quorum(plan: &Plan) -> ProblemText {
    let quorum = &plan.quorum;
    let all = quorum.managers.len();
    let here = quorum.reachable.len();
    let away = quorum.managers.iter().filter(|it| !quorum.reachable.contains(it));
    let away: Vec<&str> = away.map(|it| plan.node(*it)).collect();
    let missing = quorum.needed() - here;
    let verb = if here == 1 { "is" } else { "are" };

    ProblemText {
        lead: format!(
            "Only {here} of {} {verb} reachable, and the quorum is {}. Swarm refuses every change \
             until {missing} more can be reached.",
            count(all, "manager"),
            quorum.needed()
        ),
        fixes: vec![text(format!("start {missing} of these managers: {}", few(&away)))],
        ..ProblemText::default()
    }
}

fn refused(plan: &Plan, swarm: &SwarmSelection, at: usize) -> ProblemText {
    let service = &plan.services[at];
    let message = service.change.as_ref().and_then(|it| it.refused).unwrap_or_default();
    let name = service.name;
    ProblemText {
        lead: format!(
            "Swarm refuses the change of {name}, and the deploy stops there. Docker's error: {message}"
        ),
        fixes: vec![Advice {
            text: Action::Recreate(service.spec).advise("remove the service first"),
            commands: vec![Command::remove_service(swarm, name, None).into()],
        }],
        ..ProblemText::default()
    }
}

/// Describes a service whose tasks the nodes reject. Returns `None` for any other.
fn rejected(swarm: &SwarmSelection, service: &Service) -> Option<ProblemText> {
    if service.lacks_image() {
        let name = service.name;
        return Some(ProblemText {
            lead: format!(
                "The nodes reject each new task of {name}, because the registry does not have its image."
            ),
            fixes: vec![text("correct the tag, or push the image before the deploy".to_owned())],
            ..ProblemText::default()
        });
    }

    let reason = service.rejected.as_ref()?;
    Some(ProblemText {
        lead: format!(
            "The nodes reject each task of {}, and Swarm tries again forever. Docker's error: {reason}",
            service.name
        ),
        fixes: vec![text(format!(
            "correct the value; `{}` shows its line",
            Command::swarm_plan(swarm, "check").with_same_stacks()
        ))],
        ..ProblemText::default()
    })
}

fn pending(plan: &Plan, swarm: &SwarmSelection, pending: &Pending) -> ProblemText {
    let (names, tasks) = waiting(plan, pending);
    let mut own = plan.services[pending.service].tasks.iter().filter(|it| is_pending(it));
    let has_node = own.next().is_some_and(|it| it.node.is_some());

    ProblemText {
        rows: reasons(plan, &pending.reasons, lacks),
        fixes: fixes_for_pending(plan, swarm, pending),
        waiting: Some(Waiting { names, tasks, has_node }),
        ..ProblemText::default()
    }
}

fn fixes_for_pending(plan: &Plan, swarm: &SwarmSelection, pending: &Pending) -> Vec<Advice> {
    let placement = plan.services[pending.service].spec.task_template.placement.as_ref();
    let is_pinned = placement.is_some_and(|it| !it.constraints.is_empty());

    // A node that only its state rules out is the right one. The data of the service may be there.
    let away = nodes_away(plan, pending);
    if is_pinned && !away.is_empty() {
        let activations =
            pending.remedies.iter().filter(|it| matches!(it.fix, Fix::Activate { .. }));
        let mut fixes: Vec<_> = activations.map(|it| advice(plan, swarm, it)).collect();
        if fixes.is_empty() {
            fixes.push(text(format!("bring {} back", few(&away))));
        }
        return fixes;
    }

    let mut lacks = pending.reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
    if pending.remedies.is_empty() && lacks.any(|it| matches!(it, Lack::Constraint { .. })) {
        return vec![text("correct the placement constraint".to_owned())];
    }
    pending.remedies.iter().map(|it| advice(plan, swarm, it)).collect()
}

/// Names the nodes that only their state rules out, unless they have joined again.
fn nodes_away<'a>(plan: &'a Plan, pending: &Pending) -> Vec<&'a str> {
    let is_away = |reason: &&Reason| {
        let mut lacks = reason.refusals.iter().flat_map(|it| &it.lacks).peekable();
        lacks.peek().is_some()
            && lacks.all(|it| matches!(it, Lack::Ready { .. } | Lack::Active { .. }))
    };

    let away = pending.reasons.iter().filter(is_away).flat_map(|it| &it.nodes);
    away.filter(|it| plan.cluster.living_twin(**it as usize).is_none())
        .map(|it| plan.node(*it))
        .collect()
}

/// Names and counts the pending tasks of a service: `shop_api.3` and `shop_api.4`, or
/// `5 tasks of shop_api`.
pub(in crate::output::plan) fn waiting(plan: &Plan, pending: &Pending) -> (Vec<String>, usize) {
    let service = &plan.services[pending.service];
    let waiting: Vec<_> = service.tasks.iter().filter(|it| is_pending(it)).collect();
    if waiting.len() > 3 {
        return (vec![format!("{} tasks of {}", waiting.len(), service.name)], waiting.len());
    }

    let name = |slot: Option<u64>, node: Option<u32>| match (slot, node) {
        (Some(slot), _) => format!("{}.{slot}", service.name),
        (None, Some(node)) => format!("{} on {}", service.name, plan.node(node)),
        (None, None) => service.name.to_owned(),
    };
    (waiting.iter().map(|it| name(it.slot, it.node)).collect(), waiting.len())
}

/// Returns a row for each group of unsuitable nodes, beginning with those that lack the least.
fn reasons(
    plan: &Plan,
    them: &[Reason],
    words: fn(&Plan, &Reason) -> String,
) -> Vec<(String, String)> {
    let shown = &them[..them.len().min(GROUPS)];
    let mut rows: Vec<_> =
        shown.iter().map(|it| (nodes(plan, &it.nodes), words(plan, it))).collect();
    let rest: usize = them[shown.len()..].iter().map(|it| it.nodes.len()).sum();
    if rest > 0 {
        rows.push((count(rest, "more node"), "not suitable for other reasons".to_owned()));
    }
    rows
}

/// Describes an update that cannot finish, and its fixes.
fn stuck(plan: &Plan, swarm: &SwarmSelection, update: &Update) -> ProblemText {
    let kind = update.dead_ends.iter().map(|it| it.kind).find(|it| *it != DeadEndKind::Overlap);
    let lead = why_stuck(&plan.services[update.service], update, kind);
    let rows = match kind {
        Some(DeadEndKind::StartFirstNoRoom) => reasons(plan, &update.reasons, free),
        Some(
            DeadEndKind::StartFirstHostPort
            | DeadEndKind::StartFirstMaxReplicas
            | DeadEndKind::Silent,
        ) => Vec::new(),
        _ => reasons(plan, &update.reasons, lacks),
    };

    let next = if update.is_deploy { "Swarm" } else { "In the next update, Swarm" };
    ProblemText {
        lead,
        rows,
        end: format!("{next} waits forever and does not roll back."),
        fixes: update.remedies.iter().map(|it| advice(plan, swarm, it)).collect(),
        ..ProblemText::default()
    }
}

/// Says why the new task of an update does not start. The text ends with a colon if the reasons of the nodes follow.
fn why_stuck(service: &Service, update: &Update, kind: Option<DeadEndKind>) -> String {
    let name = service.name;
    let order = format!(
        "{name} uses `order: start-first`, so Swarm starts a new task before it stops an old one."
    );

    match kind {
        Some(DeadEndKind::StartFirstNoRoom) => {
            let needs = missing(&update.reasons).unwrap_or_else(|| "more resources".to_owned());
            format!("{order} The new task needs {needs}, and no node has it:")
        }
        Some(DeadEndKind::StartFirstHostPort) => {
            let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
            let ports = ports.filter(|it| it.publish_mode == "host");
            let ports: Vec<String> =
                ports.map(|it| format!("{}/{}", it.published_port, it.transport())).collect();
            format!(
                "{order} Both need port {} of the node, and only 1 task can use it.",
                few(&ports)
            )
        }
        Some(DeadEndKind::StartFirstMaxReplicas) => {
            let placement = service.spec.task_template.placement.as_ref();
            let most = placement.map_or(0, |it| it.max_replicas);
            format!(
                "{order} `max_replicas_per_node: {most}` does not allow 1 more task on any node."
            )
        }
        Some(DeadEndKind::Silent) => format!("The new task of {name} neither starts nor fails."),
        _ if update.start_first => format!("{order} No node is suitable for the new task:"),
        _ => format!("No node is suitable for the new task of {name}:"),
    }
}

/// Describes the CPUs and memory that the new task needs and a node lacks, such as
/// `1 CPU and 512 MiB of memory`.
fn missing(reasons: &[Reason]) -> Option<String> {
    let lacks = || reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
    let cpus = lacks().find_map(|it| match it {
        Lack::Cpus { wanted, .. } => Some(cpus_named(*wanted)),
        _ => None,
    });
    let amounts = lacks().filter_map(|it| match it {
        Lack::Memory { wanted, free } => Some((*free, *wanted)),
        _ => None,
    });
    let memory =
        amounts.max().map(|(free, wanted)| format!("{} of memory", memory_next_to(wanted, free)));

    let parts: Vec<String> = cpus.into_iter().chain(memory).collect();
    (!parts.is_empty()).then(|| listed(&parts))
}

/// Returns the free amounts, such as `0.5 CPUs free`, if the nodes lack only resources. Otherwise
/// returns all reasons.
fn free(plan: &Plan, reason: &Reason) -> String {
    let lacks = reason.refusals.iter().flat_map(|it| &it.lacks);
    let part = |it: &Lack| match it {
        Lack::Cpus { free, .. } => Some(format!("{} free", cpus_named(*free))),
        Lack::Memory { free, wanted } => {
            Some(format!("{} of memory free", memory_next_to(*free, *wanted)))
        }
        _ => None,
    };
    let parts: Option<Vec<String>> = lacks.map(part).collect();
    parts.filter(|it| !it.is_empty()).map_or_else(|| self::lacks(plan, reason), |it| it.join(", "))
}

fn addresses(network: &Addresses) -> ProblemText {
    let name = &network.name;
    let size = network.size.unwrap_or_default();
    let used = network.used();
    let lead = if network.is_exhausted() {
        format!(
            "Network {name} has {size} addresses and needs {used}. Tasks without an address stay in \
             the state `New`, and Swarm reports no error."
        )
    } else {
        format!(
            "Network {name} has {size} addresses and uses {used}. An update of all services needs {} \
             more, so it waits for free addresses.",
            network.surge
        )
    };

    let subnet = larger(network).map(|it| format!(", such as a `/{it}`")).unwrap_or_default();
    let fixes = vec![text(format!("create the network with a larger subnet{subnet}"))];
    ProblemText { lead, fixes, ..ProblemText::default() }
}

/// Returns the prefix length of the smallest subnet with twice the needed addresses, to leave room
/// for growth.
fn larger(network: &Addresses) -> Option<u32> {
    let needed = (network.used() + network.surge) * 2;
    (16..=28).rev().find(|prefix| (1 << (32 - prefix)) - 3 >= needed)
}

fn order_matters(plan: &Plan, swarm: &SwarmSelection) -> Option<ProblemText> {
    let matters = plan.order.as_ref()?;
    let rows: Vec<_> = plan.order_waits.iter().flat_map(|it| near(plan, it)).collect();
    let example = example(plan, matters).map(|it| match rows.as_slice() {
        [] => format!(" This can happen if {it}."),
        _ => format!(" If {it}:"),
    });
    Some(ProblemText {
        lead: format!("{}{}", order(plan, matters), example.unwrap_or_default()),
        rows,
        fixes: plan.order_remedies.iter().map(|it| advice(plan, swarm, it)).collect(),
        ..ProblemText::default()
    })
}
