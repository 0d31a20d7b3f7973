//! The cells of a plan's service table, and the warnings below it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use indexmap::IndexMap;
use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Failure, Hit, Lost, Move, Outcome, Plan, Service, is_running};

use crate::output::plan::SwarmPlan;
use crate::output::plan::page::TableCell;
use crate::output::plan::words::address::moved_ports;
use crate::output::plan::words::loss::reason;
use crate::output::plan::words::{FlexibleCell, availability};
use crate::output::reported_finding::DisprovedPart;
use crate::output::status_symbols::Sign;
use crate::output::text::few;

/// Stands for the course of an update that an error disproves.
pub(in crate::output::plan) const SEE_ERROR: &str = "✗ see the error";

/// The row of one service.
pub(in crate::output::plan) struct PlanServiceRow {
    pub(in crate::output::plan) name: String,
    /// The running and the desired number of tasks, such as `2/4`.
    pub(in crate::output::plan) tasks: TableCell,
    /// The nodes with their numbers of tasks, such as `w1 ×2`.
    pub(in crate::output::plan) nodes: Vec<String>,
    /// Whether each of those nodes has exactly one task.
    pub(in crate::output::plan) has_one_task_per_node: bool,
    /// The availability during an update, such as `no downtime`.
    pub(in crate::output::plan) update: FlexibleCell,
    /// The effect of the node failure that is worst for the service, such as `down until w1 returns`.
    pub(in crate::output::plan) failure: FlexibleCell,
    pub(in crate::output::plan) is_bad: bool,
}

/// Returns whether the deploy updates running services. If so, the table shows this update instead
/// of the next one.
pub(in crate::output::plan) fn replaces(plan: &Plan) -> bool {
    plan.updates.iter().any(|it| it.is_deploy) || plan.services.iter().any(Service::is_refused)
}

/// The rows of the stack's services, those with a problem first.
pub(in crate::output::plan) fn rows(planned: &SwarmPlan) -> Vec<PlanServiceRow> {
    let plan = planned.plan;
    let own = (0..plan.services.len()).filter(|it| plan.services[*it].key.is_some());
    let is_deploy = replaces(plan);
    let worst = worst(plan);
    let mut rows: Vec<PlanServiceRow> =
        own.map(|it| row(planned, it, is_deploy, worst[it])).collect();
    rows.sort_by_key(|it| !it.is_bad);
    rows
}

/// Returns the row of the service with the index `at`. `worst` is the node failure that harms it most.
fn row(planned: &SwarmPlan, at: usize, is_deploy: bool, worst: Worst) -> PlanServiceRow {
    let plan = planned.plan;
    let service = &plan.services[at];
    let tasks = task_count(planned, at);
    let update = match update(planned, at, is_deploy) {
        cell if cell.full.status.is_none() && planned.broken.contains_key(service.name) => {
            FlexibleCell::new(TableCell::with_status(SEE_ERROR, Sign::Fails))
        }
        cell => cell,
    };

    // Jobs have no failure cell: they are not meant to keep running, and Swarm does not move their
    // tasks.
    let has_failure_cell = !service.spec.mode.is_job() && !service.is_rejected();
    let failure = match worst {
        Some((failure, hit)) if has_failure_cell => {
            let mut cell = outcome(plan, failure, hit);
            let status = (hit.after == 0 || loses_data(failure, at)).then_some(Sign::Risk);
            cell.full.status = status;
            cell.short.status = status;
            cell
        }
        _ => FlexibleCell::new("-"),
    };
    let nodes = places(plan, nodes_of(service));

    PlanServiceRow {
        name: service.name.to_owned(),
        has_one_task_per_node: nodes.len() == nodes_of(service).count(),
        nodes,
        is_bad: tasks.status.is_some() || update.full.status.is_some(),
        tasks,
        update,
        failure,
    }
}

/// Returns the number of tasks that run after the deploy.
fn running(service: &Service) -> usize {
    let down = service.down.as_ref().map_or(0, |it| it.tasks.saturating_sub(it.running) as usize);
    if service.is_rejected() { 0 } else { service.running().saturating_sub(down) }
}

/// Returns the running and the desired number of tasks, such as `2/4`, or `?/4` if an error keeps them from
/// working.
pub(in crate::output::plan) fn task_count(planned: &SwarmPlan, at: usize) -> TableCell {
    let plan = planned.plan;
    let service = &plan.services[at];
    let count = format!("{}/{}", running(service), service.wanted());
    let waits = plan.job_of(at).is_some_and(|it| it.done_at.is_some());
    if (service.missing() > 0 || service.is_rejected()) && !waits {
        let fault = planned.fault();
        TableCell::with_status(&format!("{count} {}", fault.sign()), fault)
    } else if service.wanted() > 0
        && planned.broken.get(service.name) == Some(&DisprovedPart::Tasks)
    {
        TableCell::from(format!("?/{}", service.wanted()))
    } else {
        TableCell::from(count)
    }
}

/// The row of one service in the table for `--down` and `--drain`.
pub(in crate::output::plan) struct RowAfter {
    pub(in crate::output::plan) name: String,
    pub(in crate::output::plan) before: TableCell,
    /// The running and the desired number of tasks when Swarm has replaced all that it can.
    pub(in crate::output::plan) after: TableCell,
    /// The nodes of those tasks, such as `w1 ×2`.
    pub(in crate::output::plan) nodes: Vec<String>,
}

/// The rows of the stack's services after a failure, those with a problem first.
pub(in crate::output::plan) fn rows_after(planned: &SwarmPlan, failure: &Failure) -> Vec<RowAfter> {
    let plan = planned.plan;
    let fault = planned.fault();
    let mut rows = Vec::new();
    for (at, service) in
        plan.services.iter().enumerate().filter(|(_, service)| service.key.is_some())
    {
        let before = task_count(planned, at);
        let after = match failure.hit_of(at) {
            Some(hit) => task_count_after(service, failure, hit, fault),
            None => before.clone(),
        };

        let moves = if service.is_rejected() { &[] } else { failure.moves_of(at) };
        let kept = nodes_of(service).filter(|node| !moves.iter().any(|it| it.from == *node));
        let nodes = places(plan, kept.chain(targets(moves)));
        rows.push(RowAfter { name: service.name.to_owned(), before, after, nodes });
    }

    rows.sort_by_key(|it| it.after.status.is_none());
    rows
}

/// Like [`task_count`], after the recovery from a failure. Missing tasks and lost data get the status `fault`.
fn task_count_after(service: &Service, failure: &Failure, hit: &Hit, fault: Sign) -> TableCell {
    // A global service needs no task on a node that is gone.
    let gone = failure.moves_of(hit.service).iter().filter(|it| it.outcome == Outcome::Gone);
    let wanted = service.wanted().saturating_sub(gone.count() as u64).max(1);
    let left = hit.after.min(running(service)) as u64;

    if left < wanted {
        TableCell::with_status(&format!("{left}/{wanted} {}", fault.sign()), fault)
    } else if loses_data(failure, hit.service) {
        TableCell::with_status(&format!("{left}/{wanted} {} without data", fault.sign()), fault)
    } else {
        TableCell::from(format!("{left}/{wanted}"))
    }
}

/// Returns the new node of each task that is replaced.
fn targets(moves: &[Move]) -> impl Iterator<Item = u32> {
    moves.iter().filter_map(|task| match task.outcome {
        Outcome::To(node) => Some(node),
        _ => None,
    })
}

/// Says where the lost tasks of a service start again, if any does.
pub(in crate::output::plan) fn new_nodes(plan: &Plan, moves: &[Move]) -> Option<String> {
    let nodes = places(plan, targets(moves));
    (!nodes.is_empty()).then(|| format!("Will move to {}.", few(&nodes)))
}

/// Returns the node of each running task.
fn nodes_of(service: &Service) -> impl Iterator<Item = u32> {
    let running = service.tasks.iter().filter(|it| is_running(it) && !service.is_rejected());
    running.filter_map(|it| it.node)
}

/// Counts the tasks on each node, such as `w1 ×2`. A node that has all tasks needs no count.
fn places(plan: &Plan, nodes: impl Iterator<Item = u32>) -> Vec<String> {
    let mut counts: BTreeMap<u32, usize> = BTreeMap::new();
    for node in nodes {
        *counts.entry(node).or_default() += 1;
    }
    let is_one_node = counts.len() == 1;
    let place = |(node, count): (u32, usize)| match count {
        _ if count == 1 || is_one_node => plan.node(node).to_owned(),
        // The no-break space keeps the count on the same line as the name.
        more => format!("{}\u{a0}×{more}", plan.node(node)),
    };
    counts.into_iter().map(place).collect()
}

/// Returns the cell about the update of the service with the index `at`. With `is_deploy`, the column is about this
/// deploy, and otherwise about a later update.
fn update(planned: &SwarmPlan, at: usize, is_deploy: bool) -> FlexibleCell {
    let plan = planned.plan;
    let fault = planned.fault();
    let service = &plan.services[at];
    let failed = |text: &str| {
        FlexibleCell::new(TableCell::with_status(&format!("{} {text}", fault.sign()), fault))
    };

    if service.is_refused() {
        return failed("rejected");
    }
    if let Some(simulated) = plan.job_of(at) {
        return match simulated.done_at {
            Some(_) => FlexibleCell::new("runs as a job"),
            None => FlexibleCell::new(format!(
                "job: only {} of {} can finish",
                simulated.completed, simulated.total
            ))
            .or_short("job cannot finish"),
        };
    }
    if service.missing() > 0 || service.is_rejected() {
        return FlexibleCell::new("-");
    }

    let Some(update) = plan.update_of(at) else {
        return FlexibleCell::new("-");
    };
    if update.never_ends() {
        return failed(if update.is_deploy == is_deploy {
            "cannot finish"
        } else {
            "next cannot finish"
        });
    }
    if is_deploy && !update.is_deploy {
        return FlexibleCell::new(if service.change.is_none() { "new" } else { "-" });
    }

    if service.runs_once(&plan.services) {
        return FlexibleCell::new("runs once");
    }
    availability(planned, update)
}

/// The node failure that is worst for a service, and its effect on that service.
type Worst<'p> = Option<(&'p Failure, &'p Hit)>;

/// Returns the worst node failure for each service. The first one wins a tie.
fn worst<'p>(plan: &'p Plan) -> Vec<Worst<'p>> {
    let weigh = |(it, hit): (&Failure, &Hit)| {
        let keeps_data = !loses_data(it, hit.service);
        (keeps_data, hit.after, hit.at_once, Reverse(hit.back_after))
    };

    let mut all: Vec<Worst> = vec![None; plan.services.len()];
    for failure in plan.failures.iter().filter(|it| matches!(it.lost, Lost::Node(_))) {
        for hit in &failure.hits {
            if all[hit.service].is_none_or(|worst| weigh((failure, hit)) < weigh(worst)) {
                all[hit.service] = Some((failure, hit));
            }
        }
    }
    all
}

/// Returns whether tasks of service `at` restart on a node that lacks their data.
pub(super) fn loses_data(failure: &Failure, at: usize) -> bool {
    let is_empty = |it: &Move| matches!(it.outcome, Outcome::To(_)) && !it.left_behind.is_empty();
    failure.moves_of(at).iter().any(is_empty)
}

fn name(plan: &Plan, failure: &Failure) -> String {
    failure.nodes.first().map(|it| plan.node(*it).to_owned()).unwrap_or_default()
}

/// Describes how many tasks run until Swarm has replaced the lost ones, or permanently if it
/// cannot.
fn outcome(plan: &Plan, failure: &Failure, hit: &Hit) -> FlexibleCell {
    let Hit { before, at_once, after, back_after, .. } = *hit;
    let node = name(plan, failure);
    let moves = failure.moves_of(hit.service);
    if loses_data(failure, hit.service) {
        return FlexibleCell::new("starts without its data").or_short("data left behind");
    }
    if let Some((ports, _)) = moved_ports(plan, moves) {
        return FlexibleCell::new(format!("{ports} will move away from {node}"))
            .or_short("port will move");
    }

    let wanted = plan.services[hit.service].wanted().max(before as u64);
    if let Some(duration) = back_after.filter(|_| after == before).map(time) {
        return match at_once {
            0 => FlexibleCell::new(format!("down for {duration}")),
            _ => FlexibleCell::new(format!("{at_once} of {wanted} running for {duration}"))
                .or_short(format!("{at_once} of {wanted} for {duration}")),
        };
    }

    let has_outcome = |outcome: Outcome| moves.iter().any(|it| it.outcome == outcome);
    let running = format!("{after} of {wanted} running");
    let (full, short) = match after {
        0 if has_outcome(Outcome::NotRestarted) => {
            (format!("stays down if {node} fails"), "stays down")
        }
        0 => (format!("down until {node} returns"), "stays down"),
        _ if has_outcome(Outcome::Gone) || has_outcome(Outcome::NotRestarted) => {
            (running.clone(), running.as_str())
        }
        _ => (format!("{running} until {node} returns"), running.as_str()),
    };
    if has_outcome(Outcome::NoQuorum) {
        let reason =
            format!("If {node} fails, the swarm will have no quorum and cannot replace tasks.");
        return FlexibleCell::new(format!("{full} (no quorum)"))
            .or_short(short)
            .with_footnote(reason);
    }
    FlexibleCell::new(full).or_short(short)
}

/// Returns warnings for services that stay down or lose their data if one node fails. Equal
/// warnings are merged. Failures that break the quorum are reported separately. Services that only one
/// node may run are left out, unless `with_pinned` is set.
pub(in crate::output::plan) fn unrecovered(plan: &Plan, with_pinned: bool) -> Vec<String> {
    let mut found: IndexMap<_, (&Move, Vec<&str>)> = IndexMap::new();
    let worst = worst(plan);
    let of_stack = plan.services.iter().enumerate().filter(|(_, service)| service.key.is_some());
    for (index, service) in of_stack {
        let Some((failure, hit)) = worst[index] else { continue };
        let is_data_lost = loses_data(failure, index);
        let recovers = hit.after > 0 && !is_data_lost;
        if recovers || !failure.has_quorum || service.spec.mode.is_job() {
            continue;
        }

        let mut moves = failure.moves_of(index).iter();
        let Some((task, why)) = moves.find_map(|task| Some((task, reason(plan, task, 1)?))) else {
            continue;
        };
        let is_pinned = matches!(task.outcome, Outcome::Pending(_, is_full) if !is_full);
        if is_pinned && !with_pinned {
            continue;
        }

        let key = (is_data_lost, name(plan, failure), why);
        let (_, names) = found.entry(key).or_insert((task, Vec::new()));
        names.push(service.name);
    }

    let mut warnings = Vec::new();
    for ((is_data_lost, node, _), (task, names)) in found {
        // The reason is worded again, for the number of services that share it.
        let Some(why) = reason(plan, task, names.len()) else { continue };
        let verb = unrecovered_verb(is_data_lost, names.len());
        warnings.push(format!("{} {verb} if {node} fails: {why}.", few(&names)));
    }
    warnings
}

fn unrecovered_verb(is_data_lost: bool, services: usize) -> &'static str {
    match services {
        1 if is_data_lost => "will start without its data",
        _ if is_data_lost => "will start without their data",
        _ => "will not recover",
    }
}
