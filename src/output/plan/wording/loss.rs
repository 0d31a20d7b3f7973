//! The wording of what happens to tasks when nodes fail.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::plan::failure_effect::host_ports;
use swarm_plan_core::plan::{
    DisplacedTask, Failure, Lost, Outcome, PendingCause, Plan, PlannedService,
};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::behavior::constraints::with_spaces;

use crate::output::plan::wording::address::moved_ports;
use crate::output::plan::wording::effect::port_list;
use crate::output::plan::wording::needs;
use crate::review::text::join_with_and;

/// Returns whether a failure is worth listing. A worker without tasks is not.
pub(in crate::output::plan) fn is_worth_listing(plan: &Plan, failure: &Failure) -> bool {
    let is_single_worker =
        matches!(failure.lost, Lost::Node(_)) && failure.managers == plan.quorum.reachable.len();
    let is_pair = matches!(failure.lost, Lost::Managers(..));
    // A pair of managers is listed only if losing it breaks the quorum or a service.
    let is_quiet = failure.moves.is_empty() && is_single_worker;
    let is_harmless = is_pair && failure.has_quorum && failure.is_survived();
    !is_quiet && !is_harmless
}

/// Returns whether the task is replaced with its data, or is a global task that needs no
/// replacement.
pub(in crate::output::plan) fn is_harmless(task: &DisplacedTask) -> bool {
    match task.outcome {
        Outcome::To(_) => task.left_behind.is_empty(),
        Outcome::Gone => true,
        _ => false,
    }
}

/// Explains why a task does not fully recover, such as `its data is on w1, and no other node
/// matches …`. Returns `None` if it recovers, or if the quorum is lost.
pub(in crate::output::plan) fn reason(plan: &Plan, task: &DisplacedTask) -> Option<String> {
    let from = plan.node(task.from);
    let home = plan.node(node_with_data(plan, task));
    let volumes: Vec<String> = task.left_behind.iter().map(|name| format!("`{name}`")).collect();

    match &task.outcome {
        Outcome::To(_) if volumes.is_empty() => None,
        // Only the directories of bind mounts stay behind, and those can be on a network file system.
        Outcome::To(_) if !plan.starts_with_empty_volume(task) => Some(format!(
            "the data in {} is only on {home}, unless the nodes share it",
            join_with_and(&volumes)
        )),
        Outcome::To(_) => Some(format!("{} stays on {home}", join_with_and(&volumes))),
        Outcome::Pending(..) => {
            let others = why_pending(plan, task)?;
            let data = if volumes.is_empty() {
                String::new()
            } else {
                format!("its data is on {home}, and ")
            };
            Some(format!("{data}{others}"))
        }
        Outcome::NotMoved => Some(format!(
            "Swarm does not move the tasks of a job, so it waits until {from} returns"
        )),
        Outcome::NotRestarted => Some("its restart policy does not start a new task".to_owned()),
        Outcome::NoQuorum | Outcome::Gone => None,
    }
}

/// Returns the node that has the data of a task. That is not its own if the deploy moves it.
fn node_with_data(plan: &Plan, task: &DisplacedTask) -> u32 {
    if task.left_behind.is_empty() {
        return task.from;
    }

    let name = plan.services[task.service].name;
    let running = plan.cluster.tasks.iter().flatten().filter(|it| it.state == TaskState::Running);
    let mut own = running.filter(|it| it.service.value == name);
    if own.clone().any(|it| it.node_index == Some(task.from as usize)) {
        return task.from;
    }
    let earlier = own.find(|it| it.slot.is_none() || it.slot == task.slot);
    earlier.and_then(|it| it.node_index).map_or(task.from, |it| it as u32)
}

/// Explains why no other node can run a task, if it stays pending.
pub(in crate::output::plan) fn why_pending(plan: &Plan, task: &DisplacedTask) -> Option<String> {
    let service = &plan.services[task.service];
    // Other nodes can lack resources, so a port or a limit may only explain those that have room.
    let with_room = if task.outcome.lacks_resources() { " with enough room" } else { "" };
    Some(match task.pending_cause()? {
        PendingCause::NoEligibleNode => no_eligible_node(service),
        PendingCause::HostPort => {
            format!("no other node{with_room} has {} free", port_list(&host_ports(service)))
        }
        PendingCause::ReplicaLimit => {
            format!("the other nodes{with_room} have reached its `max_replicas_per_node`")
        }
        PendingCause::Resources => match needs(service.spec) {
            Some(amounts) => format!("no other node has {amounts} free"),
            None => "no other node has room for it".to_owned(),
        },
        PendingCause::Volume => "no other node can use its volume".to_owned(),
    })
}

fn no_eligible_node(service: &PlannedService) -> String {
    let constraints = service.why.iter().flat_map(|it| &it.constraints);
    let constraints: Vec<String> =
        constraints.map(|(text, _)| format!("`{}`", with_spaces(text))).collect();
    if constraints.is_empty() {
        return "no other node is suitable".to_owned();
    }
    format!("no other node matches {}", join_with_and(&constraints))
}

/// With more failures than this, those that are survived are not described service by service.
const MANY: usize = 24;

/// Sums up a simulated failure of nodes in one line: whether the quorum is lost, what happens to the tasks, which ports
/// in host mode stop answering, and how many managers remain.
pub(in crate::output::plan) fn summary(plan: &Plan, failure: &Failure) -> String {
    let mut parts = Vec::new();
    if !failure.has_quorum {
        let all = plan.quorum.managers.len();
        parts.push(format!(
            "no quorum ({} of {all} managers), so Swarm replaces no task",
            failure.managers
        ));
    }

    // Among many simulated failures, one that is survived gets no details, unless the user asked for it.
    let is_brief = plan.failures.len() > MANY && !matches!(failure.lost, Lost::Asked { .. });
    if is_brief && failure.is_survived() && !failure.moves.is_empty() {
        parts.push("all tasks are replaced on other nodes".to_owned());
    } else {
        parts.extend(fates(plan, failure));
    }

    let services =
        failure.hits.iter().filter_map(|it| moved_ports(plan, failure.moves_of(it.service)));
    parts
        .extend(services.map(|(ports, nodes)| format!("{nodes} will no longer answer on {ports}")));
    if parts.is_empty() {
        parts.push("no task is affected".to_owned());
    }

    if failure.has_quorum && failure.managers < plan.quorum.reachable.len() {
        parts.push(format!(
            "{} of {} managers remain",
            failure.managers,
            plan.quorum.managers.len()
        ));
    }
    parts.join("; ")
}

/// Groups the affected tasks by outcome, worst first, such as
/// `replaced on other nodes: api ×2, web`.
fn fates(plan: &Plan, failure: &Failure) -> Vec<String> {
    let mut fates: BTreeMap<(u8, &str), BTreeMap<usize, usize>> = BTreeMap::new();
    for step in &failure.moves {
        *fates.entry(fate(step)).or_default().entry(step.service).or_default() += 1;
    }

    let name = |(service, tasks): (&usize, &usize)| {
        // In the plan of one stack, `shop_web` is shortened to `web`. With several stacks, the prefix has to stay.
        let name = Namespace(plan.stack).strip(plan.shown_name(*service));
        if *tasks == 1 { name.to_owned() } else { format!("{name} ×{tasks}") }
    };
    let line = |((_, word), services): (&(u8, &str), &BTreeMap<usize, usize>)| {
        format!("{word}: {}", services.iter().map(name).collect::<Vec<_>>().join(", "))
    };
    fates.iter().map(line).collect()
}

/// Describes what becomes of a task on a lost node, for the summary of a failure. The number is its rank in that
/// summary, where 0 is the worst and comes first. `left_behind` is empty unless the task has data on that node.
fn fate(task: &DisplacedTask) -> (u8, &'static str) {
    match (&task.outcome, task.left_behind.is_empty()) {
        (Outcome::To(_), true) => (7, "replaced on other nodes"),
        (Outcome::To(_), false) => (6, "replaced on other nodes without the data"),
        (Outcome::Pending(..), true) => match task.pending_cause() {
            Some(PendingCause::Resources) => (0, "pending, because the other nodes are full"),
            Some(PendingCause::HostPort) => (0, "pending, because a host port is in use"),
            Some(PendingCause::ReplicaLimit) => (0, "pending, because of `max_replicas_per_node`"),
            _ => (1, "pending, because no other node is suitable"),
        },
        (Outcome::Pending(..), false) => (2, "down until the node with the data returns"),
        (Outcome::NoQuorum, _) => (3, "not replaced"),
        (Outcome::NotMoved, _) => {
            (4, "not replaced until the node returns, because jobs do not move")
        }
        (Outcome::NotRestarted, _) => (5, "not replaced because of the restart policy"),
        (Outcome::Gone, _) => (8, "stopped with the node"),
    }
}
