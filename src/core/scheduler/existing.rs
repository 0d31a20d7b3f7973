//! Tasks that exist before the deploy.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::cluster::{Availability, Cluster, TaskState};
use crate::scheduler::demand::Demand;
use crate::scheduler::generic;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::state::TaskAllocation;
use crate::swarm::spec::{Mode, ServiceSpec};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of tasks in one schedule. Additional tasks are not simulated.
pub(super) const MAX_TASKS: u64 = 1_000_000;

/// A task that exists before the deploy.
#[derive(Clone, Debug)]
pub(super) struct ExistingTask<'a> {
    pub(super) node: u32,
    pub(super) slot: u64,
    pub(super) state: TaskState,
    pub(super) desired: TaskState,
    /// Whether the task counts as a replica: it is not shutting down and may stay on its node.
    pub(super) live: bool,
    /// The resources that the task holds on its node, if any.
    pub(super) held: Option<TaskAllocation<'a>>,
}

impl ExistingTask<'_> {
    /// Whether the task holds its reservations and ports. It does so even while it shuts down.
    pub(super) fn occupies(&self) -> bool {
        (TaskState::Assigned..=TaskState::Running).contains(&self.state)
    }

    /// Whether the desired state is at most `Running`, or `Complete` for a job.
    pub(super) fn is_wanted(&self) -> bool {
        self.desired <= TaskState::Complete
    }
}

/// Groups the tasks of the cluster by service name, up to [`MAX_TASKS`] in total. Tasks without a
/// slot get the lowest free one, and tasks without a node are skipped.
///
/// An inventory's entry with `count: 3` becomes three tasks. They hold no resources yet, and are not marked as
/// `live`: the scheduler does both when it puts them on their nodes.
pub(super) fn tasks<'a>(
    cluster: &Cluster,
    is_job: impl Fn(&str) -> bool,
) -> BTreeMap<String, Vec<ExistingTask<'a>>> {
    let entries = || cluster.tasks.iter().flatten();
    // Collect the explicit slots first, so that an entry without one can't take the slot of a later entry.
    let mut taken: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    for entry in entries() {
        let slots = taken.entry(&entry.service.value).or_default();
        slots.extend(entry.slot);
    }

    let mut tasks: BTreeMap<String, Vec<ExistingTask>> = BTreeMap::new();
    let mut next_slots: BTreeMap<&str, u64> = BTreeMap::new();
    let mut task_budget = MAX_TASKS;
    for entry in entries() {
        let Some(node) = entry.node_index else { continue };
        let count = entry.count.min(task_budget);
        task_budget -= count;

        let name = entry.service.value.as_str();
        // The slots of a job start at 0, and those of other services at 1.
        let next_slot = next_slots.entry(name).or_insert_with(|| u64::from(!is_job(name)));
        let taken = taken.get(name);
        let is_taken = |slot| taken.is_some_and(|slots| slots.contains(&slot));

        let service_tasks = tasks.entry(name.to_owned()).or_default();
        for _ in 0..count {
            service_tasks.push(ExistingTask {
                node: node as u32,
                slot: entry.slot.unwrap_or_else(|| take_free_slot(next_slot, is_taken)),
                state: entry.state,
                desired: entry.desired,
                live: false,
                held: None,
            });
        }
    }
    tasks
}

/// Whether Swarm replaces a task that has ended in `state` or has lost its node.
pub(crate) fn is_restarted(spec: &ServiceSpec, state: TaskState) -> bool {
    let policy = spec.task_template.restart_policy.as_ref();
    match policy.map_or("", |it| it.condition.as_str()) {
        "none" => false,
        "on-failure" => state != TaskState::Complete,
        // A job does not restart a task that has completed.
        _ => !spec.mode.is_job() || state != TaskState::Complete,
    }
}

/// Whether the orchestrator leaves an existing task of the service on `node`.
pub(super) fn may_stay(cluster: &Cluster, spec: &ServiceSpec, demand: &Demand, node: u32) -> bool {
    let node = &cluster.nodes[node as usize];
    // The orchestrator for replicated jobs does not watch node events.
    if matches!(spec.mode, Mode::ReplicatedJob(_)) {
        return true;
    }
    if node.is_lost() {
        return false;
    }

    // Only the global orchestrator checks constraints again.
    let is_global = matches!(spec.mode, Mode::Global(_));
    let facts = node.facts();
    !is_global || demand.constraints.iter().all(|it| it.matches(&facts))
}

/// Returns the lowest slot from `next` on that is not taken, and advances `next` past it.
pub(crate) fn take_free_slot(next: &mut u64, is_taken: impl Fn(u64) -> bool) -> u64 {
    let mut slot = *next;
    while is_taken(slot) {
        slot += 1;
    }
    *next = slot + 1;
    slot
}

/// Rejects the tasks whose node fails their constraints or lacks room for their reservations, like Swarm's constraint
/// enforcer. `services` has what each service needs from a node, and its tasks.
///
/// Swarm visits the tasks of a node in random order, and this model in the given order.
pub(super) fn enforce(cluster: &Cluster, services: &mut [(&Demand, &mut Vec<ExistingTask>)]) {
    // The tasks that hold resources on each node and were not told to stop, as `(service index, task index)`.
    let mut by_node: Vec<Vec<(usize, usize)>> = vec![Vec::new(); cluster.nodes.len()];
    for (service, (_, tasks)) in services.iter().enumerate() {
        for (task, existing) in tasks.iter().enumerate() {
            if existing.occupies() && existing.is_wanted() {
                by_node[existing.node as usize].push((service, task));
            }
        }
    }

    for (node, tasks) in cluster.nodes.iter().zip(by_node) {
        // A paused node keeps its tasks, and those of a drained one are left to the orchestrator.
        if node.availability.value != Availability::Active {
            continue;
        }
        // Refill the node from empty. Tasks that fit stay, and use up the room for the later ones.
        let mut free = NodeState::new(node);
        for (service, task) in tasks {
            let (demand, service_tasks) = &mut services[service];
            if fits(demand, &free) {
                free.take(demand);
            } else {
                service_tasks[task].state = TaskState::Rejected;
            }
        }
    }
}

/// Whether the enforcer keeps a task on its node. It does not check ports, platforms or plugins.
fn fits(demand: &Demand, free: &NodeState) -> bool {
    let facts = free.node.facts();
    demand.constraints.iter().all(|it| it.matches(&facts))
        && free.nano_cpus.is_none_or(|it| demand.nano_cpus <= it)
        && free.memory_bytes.is_none_or(|it| demand.memory_bytes <= it)
        && demand.generic.iter().all(|it| generic::has(&free.generic, it))
}
