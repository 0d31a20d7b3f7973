//! Explains the placement of a service: which nodes are excluded and why, which labels its tasks
//! are spread over, and which eligible nodes are full.

use crate::cluster::Node;
use crate::plan::pending::{self, Reason};
use crate::plan::service::{PlannedService, is_running};
use crate::scheduler::TaskDisposition;
use crate::scheduler::{FILTERS, Preference, Room, Schedule, Scheduled, UnmetNodeRequirement};
use crate::swarm::spec::Mode;
use std::collections::{BTreeMap, BTreeSet};

/// The factors that determined the placement of a service's tasks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Why {
    /// The eligible nodes, including those that are full.
    pub candidates: Vec<u32>,
    /// The number of nodes that are excluded only because they are drained, paused or not ready.
    pub closed: usize,
    /// Each constraint that excludes nodes, with the number of nodes.
    pub constraints: Vec<(String, usize)>,
    /// Each other permanent reason for exclusion, such as a missing plugin, with the number of
    /// nodes.
    pub lacks: Vec<(UnmetNodeRequirement, usize)>,
    pub spread: Vec<Spread>,
    /// The eligible nodes that have fewer of the service's tasks than others because they are full.
    pub full: Vec<Reason>,
    /// Whether all tasks are already running and stay on their nodes.
    pub stays: bool,
}

/// The distribution of tasks for one `spread` preference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spread {
    /// The label, such as `node.labels.zone`.
    pub label: String,
    /// The number of tasks for each label value of the eligible nodes. A missing label is an empty
    /// string.
    pub values: BTreeMap<String, usize>,
    /// The values that only ineligible nodes have. Swarm assigns them a share of the tasks too, and
    /// redistributes that share unevenly.
    pub idle: Vec<String>,
}

/// Explains the placement of the service at index `place`. Returns `None` if it is not part of the
/// stack or its update is rejected.
pub(super) fn of(place: usize, service: &PlannedService, schedule: &Schedule) -> Option<Why> {
    if service.key.is_none() || service.is_refused() {
        return None;
    }

    let scheduled = schedule.service_at(place, service.name)?;
    Some(why(service, schedule, scheduled))
}

/// Explains the placement of a service: which nodes are excluded or full, and how its tasks spread.
fn why(service: &PlannedService, schedule: &Schedule, scheduled: &Scheduled) -> Why {
    let mut why = exclusions(schedule, scheduled);

    let mut full: Vec<Room> = Vec::new();
    let mut most_tasks = 0;
    for room in schedule.candidates(scheduled) {
        why.candidates.push(room.node);
        most_tasks = most_tasks.max(room.own_tasks);
        if !room.is_free {
            full.push(room);
        }
    }
    why.spread = spread(service, schedule, scheduled, &why.candidates);

    // Only replicas are distributed among the nodes. A global service has one task for each.
    if matches!(service.spec.mode, Mode::Replicated(_) | Mode::ReplicatedJob(_)) {
        // Mention a full node only if it explains an uneven spread: it has no task while another has, or is at least
        // two behind. Being one behind is normal when the replicas don't divide evenly.
        let has_less = |room: &Room| room.own_tasks == 0 || room.own_tasks + 1 < most_tasks;
        full.retain(|room| most_tasks > 0 && has_less(room));
        why.full = pending::grouped(full.iter().map(|it| schedule.verdict(scheduled, it.node)));
    }

    // If no task that runs after the deploy is new, they are simply where they were before it.
    let mut running = service.tasks.iter().filter(|it| is_running(it)).peekable();
    why.stays = running.peek().is_some() && running.all(|it| it.fate == TaskDisposition::Kept);
    why
}

/// Counts the nodes that can never take a task of the service, by reason, such as two nodes that fail
/// `node.role == manager`.
///
/// It sets `closed` (drained, paused or not ready), `constraints` and `lacks` (other reasons, such as a missing
/// plugin). The caller fills in the other fields. A node with several reasons counts for each.
fn exclusions(schedule: &Schedule, scheduled: &Scheduled) -> Why {
    let mut why = Why::default();
    let mut constraints: BTreeMap<String, usize> = BTreeMap::new();
    // Each `node` stands for `count` nodes that are excluded for the same reasons.
    for (node, count) in schedule.state.excluded(&scheduled.demand) {
        let verdict = schedule.verdict(scheduled, node);
        // A filter that `changes`, such as free memory, depends on the node's tasks, and excludes it only for now.
        let static_refusals = verdict.refusals.iter().filter(|it| !FILTERS[it.filter].changes);
        // If a drained node also fails another filter, report that filter instead.
        if static_refusals.clone().all(|it| it.name() == "ready") {
            why.closed += count;
        }

        for lack in static_refusals.flat_map(|it| &it.lacks) {
            match lack {
                UnmetNodeRequirement::Ready { .. } | UnmetNodeRequirement::Active { .. } => {}
                UnmetNodeRequirement::Constraint { text } => {
                    *constraints.entry(text.clone()).or_default() += count;
                }
                other => count_lack(&mut why.lacks, other, count),
            }
        }
    }

    // Keep the order of the stack file.
    let written = scheduled.demand.constraints.iter().map(ToString::to_string);
    why.constraints = written.filter_map(|it| constraints.remove_entry(&it)).collect();

    why
}

/// Adds `count` to the number of nodes that have this lack.
fn count_lack(
    lacks: &mut Vec<(UnmetNodeRequirement, usize)>,
    lack: &UnmetNodeRequirement,
    count: usize,
) {
    match lacks.iter_mut().find(|(known, _)| known == lack) {
        Some((_, nodes)) => *nodes += count,
        None => lacks.push((lack.clone(), count)),
    }
}

/// Returns how the tasks of a service spread over each of its placement preferences.
fn spread(
    service: &PlannedService,
    schedule: &Schedule,
    scheduled: &Scheduled,
    candidates: &[u32],
) -> Vec<Spread> {
    let has_slots = matches!(service.spec.mode, Mode::Replicated(_) | Mode::ReplicatedJob(_));
    if !has_slots || scheduled.demand.preferences.is_empty() {
        return Vec::new();
    }

    let kinds = schedule.state.tasks_by_kind(&scheduled.live, candidates);
    scheduled.demand.preferences.iter().map(|it| spread_over(it, &kinds)).collect()
}

/// Counts the tasks for each value of the label in a preference such as `spread: node.labels.zone`.
///
/// Nodes with the same labels and other properties are of one kind. `kinds` has one node of each, with the number of
/// tasks on the eligible ones, or `None` if none of them is eligible.
fn spread_over(preference: &Preference, kinds: &[(&Node, Option<usize>)]) -> Spread {
    let mut values: BTreeMap<String, usize> = BTreeMap::new();
    let mut idle = BTreeSet::new();
    for &(node, tasks) in kinds {
        let value = preference.value_of(node);
        match (tasks, values.get_mut(value)) {
            (Some(tasks), Some(sum)) => *sum += tasks,
            (Some(tasks), None) => _ = values.insert(value.to_owned(), tasks),
            (None, _) => _ = idle.insert(value),
        }
    }

    // A value is idle if only ineligible nodes have it. Swarm still assigns it a share, which skews the spread.
    let idle = idle.into_iter().filter(|it| !values.contains_key(*it));
    let idle = idle.map(str::to_owned).collect();
    Spread { label: preference.to_string(), values, idle }
}
