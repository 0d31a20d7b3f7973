//! Detects a task that no node can run.
//!
//! ## Why
//!
//! `docker stack deploy` succeeds, but the task stays pending until a suitable node has room for it.
//! Docker's error only gives the first reason why each node was ruled out, while swarm-plan lists
//! all of them.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, memory: 2GiB}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       resources:
//!         reservations: {memory: 1G}
//! ```
//!
//! ## Fix
//!
//! In this example, three replicas reserve 3 GiB in total, but the only node has 2 GiB. Reserve less, run fewer
//! replicas, or add a suitable node:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       resources:
//!         reservations: {memory: 512M}
//! ```
//!
//! If the task is waiting for a host port instead, free that port.
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`.

use swarm_plan_core::amount::{format_cpus_with_unit, memory_next_to};
use swarm_plan_core::plan::{Cause, Reason, Shortage, grouped};
use swarm_plan_core::scheduler::{
    NodeRejection, Schedule, Scheduled, TaskDisposition, UnmetNodeRequirement,
};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::{Port, Resource};

use crate::behavior::message_format::{backticked, backticked_sorted_list, tried_orders};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{
    CapacityRole, Check, Group, Rule, RuleContext, RuleImpact, SimulationView, StackOnCluster,
};
use crate::rules::placement::placing::first_obstacle;
use crate::rules::placement::port_holders::{
    PortHolder, help_with_leftover, port_holders, used_by,
};
use crate::rules::placement::tried_help::tried_help;
use crate::rules::placement::unknown::{
    disturbs_others, has_unknown_count, has_unknown_generic_resource, has_unknown_placement,
};
use crate::rules::shared::amounts::{format_count, format_node_list};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const RULE: Rule = Rule {
    id: "unplaceable-task",
    summary: "no node can run a task",
    group: Group::Placement,
    severity: Severity::of(Cause::Pending),
    impact: RuleImpact::StopsTasks,
    check: Check::Placement(check),
    covered_by: &[super::reservation_exceeds_node::RULE.id],
    can_be_info: true,
    capacity: CapacityRole::PendingTasks,
    in_table: Some("pending if it is deployed last"),
    ..Rule::DEFAULT
};

/// The maximum number of distinct reasons that a finding lists.
const MOST_REASONS: usize = 8;

/// Reports a service whose tasks stay pending in the simulation, unless that could be due to an unknown value.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(schedule) = deployment.schedule else { return };
    let Some(scheduled) = deployment.scheduled(service) else { return };

    if scheduled.pending() == 0 {
        return;
    }

    let has_unknown_needs = has_unknown_count(service)
        || has_unknown_generic_resource(service)
        || has_unknown_amount(service, deployment);
    // An obstacle, such as a constraint that no node meets, is left to the more specific rules.
    if has_unknown_needs || first_obstacle(service, deployment).is_some() {
        return;
    }

    let mut others =
        deployment.stack.services.iter().filter(|it| it.name.value != service.name.value);
    if !others.any(|it| disturbs_others(it)) {
        return report(service, schedule, scheduled, deployment, context);
    }

    // Another service takes an unknown amount of room, as with `replicas: ${COUNT}` and a reservation, so `schedule`
    // rests on a guess. `certain_schedule` leaves such services out. A task that is pending even there is reported.
    let Some(schedule) = context.simulation.and_then(SimulationView::certain_schedule) else {
        return;
    };
    if let Some(scheduled) =
        schedule.service(scheduled.name).filter(|it| it.is_deployed && it.pending() > 0)
    {
        report(service, schedule, scheduled, deployment, context);
    }
}

/// Reports the tasks of a service that stay pending in the simulated `schedule`, with the reasons why the nodes reject
/// them and the error that Docker shows.
///
/// The finding points at the setting that is to blame, such as a memory reservation. Its help comes from the
/// simulation, if that has found a change which makes the tasks fit.
fn report(
    service: &Named<Service>,
    schedule: &Schedule,
    scheduled: &Scheduled,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let verdicts = rejections_by_nodes(schedule, scheduled);
    let blame = setting_to_blame(service, &verdicts);
    let tasks = pending_tasks(service, scheduled);
    let holders = port_holders(schedule, scheduled, &verdicts);
    let common_reason =
        common_shortage(&verdicts, &holders).map_or(String::new(), |it| format!(": {it}"));

    // The tasks of a job end and free their room, so if one has a node, the others get their turn.
    let has_placed_task = scheduled
        .tasks
        .iter()
        .any(|it| matches!(it.fate, TaskDisposition::Placed | TaskDisposition::Kept));
    let only_waits = scheduled.spec.mode.is_job() && has_placed_task;
    // Docker deploys services in a random order, so a note says whether the simulation has tried all orders.
    let coverage = context.simulation.and_then(|it| it.search().coverage());
    let is_old_shortage = had_shortage_before(deployment, context);
    // If the only other holder of the host ports has left the stack files, the best help is to remove it.
    let help = help_with_leftover(&holders, deployment, context).unwrap_or_else(|| {
        tried_help(Shortage::Now, service, deployment, context).unwrap_or_else(|| blame.help.into())
    });
    let finding = context
        .draft()
        // A change is not blamed for a shortage that the stack already had, so the finding doesn't count as new.
        .of_every_restart_if(is_old_shortage)
        .downgrade_if(only_waits, Severity::Info)
        .with_caveat(coverage.filter(|_| !only_waits).map(tried_orders))
        .report(blame.place, format!("{tasks}{common_reason}"));
    if only_waits {
        finding.note("They can start when other tasks of the job have ended.");
    }
    if has_unknown_placement(service) {
        finding.essential_note(
            "Its placement depends on a variable. The reasons below are for one possible value."
                .to_owned(),
        );
    }
    note_reasons(finding, &verdicts, &holders, deployment);

    let docker_error = scheduled.tasks.iter().find_map(|it| scheduled.sentence_of(it));
    let docker_error = docker_error.unwrap_or_else(|| "no suitable node".into());
    finding.help(help);
    context.quote_docker(docker_error);
}

/// Whether the earlier stack files already left tasks pending, and the change doesn't add to their number.
///
/// Suppose that only one of `web` and `api` fits, both before and after the change. The two simulations may leave
/// different services pending, which would look like a new problem. So the total for the stack decides. A real swarm
/// as the old side shows which tasks run, and doesn't need this.
fn had_shortage_before(deployment: &StackOnCluster, context: &RuleContext) -> bool {
    let is_compared_with_files =
        deployment.cluster.running.as_ref().is_some_and(|it| !it.is_real_swarm());
    is_compared_with_files && context.simulation.is_some_and(SimulationView::keeps_pending_count)
}

/// Says how many tasks of a service are pending.
fn pending_tasks(service: &Named<Service>, scheduled: &Scheduled) -> String {
    let pending = scheduled.pending();
    let is_wanted = |it: &TaskDisposition| {
        matches!(it, TaskDisposition::Kept | TaskDisposition::Placed | TaskDisposition::Pending(..))
    };
    let all = scheduled.tasks.iter().filter(|it| is_wanted(&it.fate)).count();

    let name = backticked(&service.name.value);
    match (pending, all) {
        (_, 1) => format!("the task of {name} will stay pending"),
        (1, _) => format!("1 of {all} tasks of {name} will stay pending"),
        _ => format!("{pending} of {all} tasks of {name} will stay pending"),
    }
}

/// Adds a note for each group of nodes that reject the tasks for the same reasons.
fn note_reasons(
    finding: &mut Finding<Stated>,
    verdicts: &[Reason],
    holders: &[PortHolder],
    deployment: &StackOnCluster,
) {
    let mut reasons: BTreeMap<String, Vec<u32>> = BTreeMap::new();
    for verdict in verdicts {
        let words: Vec<_> = verdict
            .refusals
            .iter()
            .flat_map(|it| &it.lacks)
            .map(|it| describe_lack(it, &verdict.nodes, holders))
            .collect();
        reasons.entry(words.join("; ")).or_default().extend(&verdict.nodes);
    }

    let more = reasons.len().saturating_sub(MOST_REASONS);
    for (reason, mut nodes) in
        reasons.into_iter().filter(|(reason, _)| !reason.is_empty()).take(MOST_REASONS)
    {
        nodes.sort_unstable();
        let name = |it: &u32| deployment.cluster.nodes[*it as usize].name.value.as_str();
        finding.essential_note(format!("{}: {reason}", format_node_list(nodes.iter().map(name))));
    }
    if more > 0 {
        finding.note(format!("and {}", format_count(more as u64, "other reason")));
    }
}

/// Returns why the candidate nodes reject the pending tasks, grouping nodes that have the same
/// reasons.
fn rejections_by_nodes(schedule: &Schedule, scheduled: &Scheduled) -> Vec<Reason> {
    let bound = scheduled.tasks.iter().filter(|it| matches!(it.fate, TaskDisposition::Pending(..)));
    let bound: BTreeSet<u32> = bound.filter_map(|it| it.node).collect();
    if bound.is_empty() {
        return grouped(schedule.verdicts(scheduled));
    }
    grouped(bound.into_iter().map(|it| schedule.verdict(scheduled, it)))
}

/// The filters whose result does not depend on the other tasks on a node.
const FIXED: [&str; 4] = ["ready", "plugins", "constraints", "platform"];

struct Blame {
    place: ValueLocation,
    help: &'static str,
}

/// Chooses where to report the pending tasks of a service, and the general advice for them.
///
/// Each of the `verdicts` has the scheduler's filters that a group of nodes fails. Nodes that fail a `FIXED` one, such
/// as a constraint, could never run the task and are ignored. If the others all fail the same single filter, such as
/// `resources`, the location is the setting that it checks. Otherwise, it is the service's name.
fn setting_to_blame(service: &Named<Service>, verdicts: &[Reason]) -> Blame {
    let mut filters = BTreeSet::new();
    for verdict in verdicts {
        let failed: Vec<_> = verdict.refusals.iter().map(NodeRejection::name).collect();
        let is_suitable = !failed.iter().any(|it| FIXED.contains(it));
        if is_suitable {
            filters.extend(failed);
        }
    }

    let blame_at = |place: Option<ValueLocation>, help| Blame {
        place: place.unwrap_or(service.name.place),
        help,
    };
    let only_filter = if filters.len() == 1 { filters.first().copied() } else { None };
    let deploy = service.deploy.as_ref();
    match only_filter {
        Some("host-ports") => {
            let is_host = |port: &&Port| {
                port.mode.as_ref().is_some_and(|it| it.value.eq_ignore_ascii_case("host"))
            };
            let port = service.ports.iter().find(is_host).map(|it| it.place);
            blame_at(port, "publish a different port, or run fewer replicas")
        }
        Some("max-replicas") => {
            let limit = deploy.and_then(|it| it.placement.max_replicas_per_node.as_ref());
            blame_at(
                limit.map(|it| it.place),
                "increase `max_replicas_per_node`, or run fewer replicas",
            )
        }
        Some("resources") => {
            let reserved = deploy.and_then(|it| it.resources.reservations.as_ref());
            blame_at(
                reserved.map(first_reservation),
                "reserve less for the services on its nodes, or give those nodes more resources",
            )
        }
        _ => blame_at(None, "change what the service requires, or make room on its nodes"),
    }
}

fn first_reservation(reserved: &Resource) -> ValueLocation {
    let memory = known_items(&reserved.memory).map(|it| it.place);
    known_items(&reserved.cpus).map(|it| it.place).chain(memory).next().unwrap_or(reserved.place)
}

/// Describes the missing resource if it is the same on every suitable node.
fn common_shortage(verdicts: &[Reason], holders: &[PortHolder]) -> Option<String> {
    let is_fixed = |it: &NodeRejection| FIXED.contains(&it.name());
    let able: Vec<_> = verdicts.iter().filter(|it| !it.refusals.iter().any(is_fixed)).collect();
    let node = if able.len() == verdicts.len() { "no node" } else { "no suitable node" };

    let first = only_lack(able.first()?, node, holders)?;
    able.iter().all(|it| only_lack(it, node, holders).as_ref() == Some(&first)).then_some(first)
}

/// Describes why the group of nodes in `verdict` rejects a task, if they lack only CPUs, only memory or only one port.
///
/// `node` is "no node" or "no suitable node", as in "no node has 2 CPUs free". `holders` are the tasks of other
/// services that have the host ports.
fn only_lack(verdict: &Reason, node: &str, holders: &[PortHolder]) -> Option<String> {
    let lacks: Vec<_> = verdict.refusals.iter().flat_map(|it| &it.lacks).collect();
    match lacks[..] {
        [UnmetNodeRequirement::Cpus { wanted, .. }] => {
            Some(format!("{node} has {} free", format_cpus_with_unit(*wanted)))
        }
        [UnmetNodeRequirement::Memory { wanted, free }] => {
            Some(format!("{node} has {} of free memory", memory_next_to(*wanted, *free)))
        }
        [UnmetNodeRequirement::HostPort(it)] => {
            let users = used_by(holders.iter().filter(|holder| holder.port == *it));
            Some(format!(
                "port {} is in use{users} on every {}",
                it.port,
                node.trim_start_matches("no ")
            ))
        }
        _ => None,
    }
}

/// Returns a short description of why some `nodes` reject a task.
fn describe_lack(lack: &UnmetNodeRequirement, nodes: &[u32], holders: &[PortHolder]) -> String {
    match lack {
        UnmetNodeRequirement::Ready { state } => (*state).to_owned(),
        UnmetNodeRequirement::Active { availability: "drain" } => "drained".to_owned(),
        UnmetNodeRequirement::Active { .. } => "paused".to_owned(),
        UnmetNodeRequirement::Cpus { wanted, free } => {
            format!(
                "{} free, {} needed",
                format_cpus_with_unit(*free),
                format_cpus_with_unit(*wanted)
            )
        }
        UnmetNodeRequirement::Memory { wanted, free } => {
            format!(
                "{} free, {} needed",
                memory_next_to(*free, *wanted),
                memory_next_to(*wanted, *free)
            )
        }
        UnmetNodeRequirement::Generic { kind, wanted: Some(wanted), free } => {
            format!("{free} {} free, {wanted} needed", backticked(kind))
        }
        UnmetNodeRequirement::Generic { kind, wanted: None, .. } => {
            format!("{} cannot be reserved by name", backticked(kind))
        }
        UnmetNodeRequirement::Plugin { kind, name } => {
            format!("no {} plugin {}", kind.to_lowercase(), backticked(name))
        }
        UnmetNodeRequirement::Constraint { text } => format!("does not match {}", backticked(text)),
        UnmetNodeRequirement::Platform { os, arch } => {
            format!("the image does not support {}", backticked(&format!("{os}/{arch}")))
        }
        UnmetNodeRequirement::HostPort(it) => {
            let here =
                holders.iter().filter(|holder| holder.port == *it && nodes.contains(&holder.node));
            format!("port {}/{} is in use{}", it.port, it.transport, used_by(here))
        }
        UnmetNodeRequirement::MaxReplicas { limit } => {
            format!("already runs the maximum of {}", format_count(*limit, "replica"))
        }
        UnmetNodeRequirement::Volumes { sources } => {
            format!(
                "cannot use the volume {}",
                backticked_sorted_list(sources.iter().map(String::as_str))
            )
        }
    }
}

/// Whether the amount of a generic resource has an unknown variable. Docker does not convert it to a
/// number, so the model lacks it.
fn has_unknown_amount(service: &Named<Service>, deployment: &StackOnCluster) -> bool {
    deployment.stack.unknown_uses().any(|variable| {
        variable.path.get(1) == Some(&service.name.value)
            && variable.path.iter().any(|it| it == "generic_resources")
    })
}
