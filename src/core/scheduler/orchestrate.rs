//! Computes which tasks to create and remove so that a service reaches its desired state.
//!
//! `SwarmKit`: `manager/orchestrator/replicated/services.go`.

use crate::cluster::{Availability, Cluster, NodeStatus, TaskState};
use crate::scheduler::demand::Demand;
use crate::scheduler::existing::{ExistingTask, is_restarted};
use crate::scheduler::surplus::{Replica, by_priority};
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;
use std::collections::BTreeMap;

/// The tasks to create and remove for one service.
#[derive(Debug, Default)]
pub(super) struct TaskChanges {
    /// The slots that need a task, in ascending order.
    pub(super) slots: Vec<u64>,
    /// The nodes that need a task of a global service or global job.
    pub(super) nodes: Vec<u32>,
    /// The indexes of the existing tasks to remove.
    pub(super) surplus: Vec<usize>,
    /// The number of tasks omitted because of the limit on the size of a schedule.
    pub(super) beyond: u64,
}

/// Returns the tasks to create and remove so that a service matches its spec, as Swarm's orchestrator for its
/// mode would. `old` has the existing tasks. Creates at most `room` tasks for new slots.
pub(super) fn work(
    spec: &ServiceSpec,
    demand: &Demand,
    old: &[ExistingTask],
    cluster: &Cluster,
    room: u64,
) -> TaskChanges {
    match &spec.mode {
        Mode::Replicated(mode) => replicated(spec, old, mode.replicas.unwrap_or(1), room),
        Mode::ReplicatedJob(mode) => {
            // Without `total_completions`, a job runs as many tasks as it may run at once.
            let at_once = mode.max_concurrent.unwrap_or(1);
            job(old, at_once, mode.total_completions.unwrap_or(at_once), room)
        }
        // A global service also gets a task for a node whose state is unknown or disconnected. A global job gets one
        // only for a node that is ready.
        Mode::Global(_) => TaskChanges {
            nodes: nodes_lacking_task(spec, demand, old, cluster, |node| {
                node.availability.value == Availability::Active
                    && node.state.value != NodeStatus::Down
            }),
            ..TaskChanges::default()
        },
        Mode::GlobalJob(_) => TaskChanges {
            nodes: nodes_lacking_task(spec, demand, old, cluster, crate::cluster::Node::is_ready),
            ..TaskChanges::default()
        },
    }
}

/// A slot that counts as one of the replicas.
#[derive(Debug, Default)]
struct Slot {
    /// The indexes of the slot's live tasks.
    live: Vec<usize>,
    is_running: bool,
    /// Whether the slot's task has ended or lost its node, and will be replaced.
    waits: bool,
}

/// Returns the tasks to remove and the slots to fill so that a service has `replicas` tasks.
/// New replicas that exceed `room`, the limit of the simulation, are only counted.
fn replicated(spec: &ServiceSpec, old: &[ExistingTask], replicas: u64, room: u64) -> TaskChanges {
    let mut slots = occupied_slots(spec, old);
    let mut work = TaskChanges::default();

    let wanted = usize::try_from(replicas).unwrap_or(usize::MAX);
    if slots.len() > wanted {
        for number in surplus(&slots, old, wanted) {
            work.surplus.extend(slots.remove(&number).map_or_default(|it| it.live));
        }
    }

    // A slot that `waits` for a replacement is filled again, unless it has another live task.
    let restarted = slots.iter().filter(|(_, slot)| slot.waits && slot.live.is_empty());
    work.slots = restarted.map(|(&number, _)| number).collect();

    // New replicas take the lowest free slots, which are numbered from 1.
    let missing = replicas.saturating_sub(slots.len() as u64);
    let planned = missing.min(room.saturating_sub(work.slots.len() as u64));
    work.beyond = missing - planned;

    let free = (1..).filter(|number| !slots.contains_key(number));
    work.slots.reserve(planned as usize);
    work.slots.extend(free.take(planned as usize));
    work.slots.sort_unstable();
    work
}

/// Groups the existing tasks of a replicated service by slot, such as the 2 of `web.2`. Returns only the slots that
/// count toward `replicas`.
///
/// A slot can also count without a *live* task, when its task has ended or lost its node. It then `waits` for a
/// replacement, or stays empty if the restart policy forbids one.
fn occupied_slots(spec: &ServiceSpec, old: &[ExistingTask]) -> BTreeMap<u64, Slot> {
    let mut slots: BTreeMap<u64, Slot> = BTreeMap::new();
    for (index, task) in old.iter().enumerate() {
        let restarts = is_restarted(spec, task.state);
        // A task that was told to stop frees its slot. If it is not restarted, as with `condition: none`, it keeps the
        // slot until it is marked for removal, because filling the slot would be a restart.
        let frees_slot = task.desired == TaskState::Remove || (!task.is_wanted() && restarts);
        if frees_slot {
            continue;
        }

        let slot = slots.entry(task.slot).or_default();
        if task.live {
            slot.live.push(index);
            slot.is_running |= task.state == TaskState::Running;
        } else {
            slot.waits |= restarts;
        }
    }

    slots
}

/// Returns the numbers of the slots to remove, so that `wanted` remain.
fn surplus(slots: &BTreeMap<u64, Slot>, old: &[ExistingTask], wanted: usize) -> Vec<u64> {
    let order = by_priority(slots.iter().collect(), |(_, slot)| Replica {
        node: if let [only] = slot.live[..] { Some(old[only].node) } else { None },
        is_running: slot.is_running,
    });
    order.into_iter().skip(wanted).map(|(&number, _)| number).collect()
}

/// Returns the slots in which a replicated job starts tasks now, so that up to `at_once` run until `total` have
/// completed. `old` has its existing tasks. New ones that exceed `room`, the limit of the simulation, are only
/// counted.
fn job(old: &[ExistingTask], at_once: u64, total: u64, room: u64) -> TaskChanges {
    // A completed task stops counting toward the total if it is marked for shutdown or removal.
    let done = old.iter().filter(|it| it.state == TaskState::Complete && it.is_wanted());
    let running = old.iter().filter(|it| it.live).count() as u64;
    let todo = total.saturating_sub(done.count() as u64).saturating_sub(running);
    let wanted = at_once.saturating_sub(running).min(todo);

    let is_taken = |it: &&ExistingTask| it.live || it.state == TaskState::Complete;
    let taken: FxHashSet<u64> = old.iter().filter(is_taken).map(|it| it.slot).collect();
    // Unlike those of a service, the slots of a job are numbered from 0.
    let free = (0..).filter(|it| !taken.contains(it));
    let planned = wanted.min(room);
    TaskChanges {
        slots: free.take(planned as usize).collect(),
        beyond: wanted - planned,
        ..TaskChanges::default()
    }
}

/// Returns the nodes that should run a task of a global service or job but do not.
///
/// Of the scheduler's filters, only the constraints apply here. A node without enough memory still gets a task, which
/// stays pending.
///
/// `old` has the existing tasks. `is_candidate` says whether a node's state and availability allow a new task, which
/// differs between a service and a job.
fn nodes_lacking_task(
    spec: &ServiceSpec,
    demand: &Demand,
    old: &[ExistingTask],
    cluster: &Cluster,
    is_candidate: impl Fn(&crate::cluster::Node) -> bool,
) -> Vec<u32> {
    // A node needs no new task if it has a *live* one, which still counts as a replica. Nor does it if its task has
    // ended and is not restarted, as with `condition: none`, unless that task is being removed.
    let is_done = |it: &ExistingTask| !it.occupies() && !is_restarted(spec, it.state);
    let covers_node =
        |it: &&ExistingTask| it.live || (is_done(it) && it.desired != TaskState::Remove);
    let covered: FxHashSet<u32> = old.iter().filter(covers_node).map(|it| it.node).collect();

    // A paused node gets no new task, but keeps one that was already pending for it. The result includes that node, so
    // that the task shows as pending again.
    let is_pending = |it: &&ExistingTask| it.state <= TaskState::Pending && it.is_wanted();
    let waiting: FxHashSet<u32> = old.iter().filter(is_pending).map(|it| it.node).collect();
    let keeps_pending_task = |index: &u32, node: &crate::cluster::Node| {
        node.availability.value == Availability::Pause && waiting.contains(index)
    };

    let needs_task = |index: &u32| {
        let node = &cluster.nodes[*index as usize];
        let facts = node.facts();
        !covered.contains(index)
            && (is_candidate(node) || keeps_pending_task(index, node))
            && demand.constraints.iter().all(|it| it.matches(&facts))
    };
    (0..cluster.nodes.len() as u32).filter(needs_task).collect()
}
