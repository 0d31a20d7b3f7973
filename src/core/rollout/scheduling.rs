//! Queues pending tasks and decides when the scheduler runs.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::cluster::TaskState;
use crate::rollout::clock::Timer;
use crate::rollout::run::RolloutRun;
use crate::rollout::state::RolloutState;
use crate::scheduler::{
    FILTERS, GroupResult, RejectionCounts, TaskAllocation, no_suitable_node, place,
};
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How long the scheduler waits for further changes before it runs, in milliseconds.
const DEBOUNCE: u64 = 50;
/// The maximum time for which further changes can postpone a run, in milliseconds.
const MAX_LATENCY: u64 = 1_000;
/// How long a task failure counts against its node, in milliseconds.
const FAILURE_WINDOW: u64 = 300_000;

/// The tasks that are waiting to be scheduled.
#[derive(Debug, Default)]
pub(super) struct SchedulerQueue {
    /// The non-empty groups, keyed by `(service, version)`.
    groups: BTreeMap<(u32, u32), Group>,
    /// The pending tasks that are bound to a node.
    pub(super) on_nodes: BTreeSet<u32>,
    /// Whether a change since the last run could let a group be placed.
    pub(super) is_due: bool,
    /// The start of the current debounce period, and the token of its latest timer.
    debounce: Option<(u64, u64)>,
    /// Caches Swarm's message for each set of rejection counts.
    messages: FxHashMap<RejectionCounts, Rc<str>>,
}

/// Tasks that are placed together.
#[derive(Debug, Default)]
struct Group {
    tasks: BTreeSet<u32>,
    /// The rejection counts behind the message that all these tasks currently have.
    reported: Option<RejectionCounts>,
}

impl RolloutRun<'_> {
    /// Adds a task that has become pending to the scheduler's queues, or removes one that has ended or was deleted.
    ///
    /// A task of a global service waits for its own node. Any other task joins a *group*, which has the pending tasks
    /// of one version of a service, and is placed as a whole.
    pub(super) fn queue(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        let key = (record.service, record.version);
        if record.is_deleted || record.is_over() {
            let group = self.waiting.groups.get_mut(&key);
            if group.is_some_and(|it| it.tasks.remove(&task) && it.tasks.is_empty()) {
                self.waiting.groups.remove(&key);
            }
            self.waiting.on_nodes.remove(&task);
            // The task may have freed room for a pending one, so the scheduler must try again.
            self.waiting.is_due = true;
        } else if record.state == TaskState::Pending {
            if record.node.is_some() {
                self.waiting.on_nodes.insert(task);
            } else {
                let group = self.waiting.groups.entry(key).or_default();
                if group.tasks.insert(task) {
                    // The new task has no `no suitable node` message yet, so the next failure must write it again.
                    group.reported = None;
                }
                self.waiting.is_due = true;
            }
        }
    }

    /// Postpones the next run of the scheduler after a change, to batch it with further changes.
    pub(super) fn debounce(&mut self) {
        let now = self.state.clock.now;
        let since = self.waiting.debounce.map_or(now, |(since, _)| since);
        if now - since > MAX_LATENCY {
            self.waiting.debounce = None;
            self.schedule();
            return;
        }

        let turn = self.state.clock.turn();
        self.waiting.debounce = Some((since, turn));
        self.state.clock.after(DEBOUNCE, Timer::Schedule { turn });
    }

    pub(super) fn debounced(&mut self, turn: u64) {
        if self.waiting.debounce.is_some_and(|(_, latest)| latest == turn) {
            self.waiting.debounce = None;
            self.schedule();
        }
    }

    /// Runs one pass of Swarm's scheduler. It first tries the tasks that are bound to a node, and then each *group*,
    /// which has the other pending tasks of one version of a service. Swarm's order is random in both steps, so
    /// `choice` picks it.
    fn schedule(&mut self) {
        let mut on_nodes: Vec<u32> = self.waiting.on_nodes.iter().copied().collect();
        self.choice.arrange(&mut on_nodes);
        for task in on_nodes {
            self.place_on_node(task);
        }

        // The groups are only tried again after a change that could let them fit.
        if std::mem::take(&mut self.waiting.is_due) {
            let mut groups: Vec<_> = self.waiting.groups.keys().copied().collect();
            self.choice.arrange(&mut groups);
            for (service, version) in groups {
                self.place_group(service, version);
            }
            self.waiting.groups.retain(|_, it| !it.tasks.is_empty());
        }
    }

    /// Assigns a pending task of a global service to its node, if the scheduler's filters accept that node.
    /// Otherwise, the task stays queued, and gets Swarm's message about the filter that refuses it.
    fn place_on_node(&mut self, task: u32) {
        let world = &mut self.state;
        let record = &world.tasks[task as usize];
        // `at` is the node's current index, which a removed node lacks.
        let Some(at) = record.node.and_then(|node| world.nodes[node as usize].at) else { return };
        let demand = &world.versions[record.version as usize].demand;
        let live = &world.services[record.service as usize].live;
        if let Some(filter) = world.state.first_refusal(demand, live, at) {
            // The filter's `explain` takes the number of refusing nodes, as in `insufficient resources on 1 node`.
            world.explain(task, &(FILTERS[filter].explain)(1).into());
            return;
        }

        self.waiting.on_nodes.remove(&task);
        world.occupy(task);
        world.set(task, TaskState::Assigned, "");
    }

    /// Places the pending tasks of one version of a service, and explains those that find no node.
    ///
    /// Swarm schedules such tasks together, as a group. Those that stay pending get its `no suitable node` message.
    /// `refused` counts the nodes that each filter rejected, and `reported` has the counts behind the tasks'
    /// current message, so that it is only rewritten if they change.
    fn place_group(&mut self, service: u32, version: u32) {
        let Some(Group { tasks, reported }) = self.waiting.groups.get_mut(&(service, version))
        else {
            return;
        };
        let world = &mut self.state;
        let owner = &mut world.services[service as usize];
        if owner.is_removed {
            tasks.clear();
            return;
        }

        let failures = failures(&world.failures, version, &world.nodes, world.clock.now);
        let demand = &world.versions[version as usize].demand;
        let count = tasks.len() as u64;
        let state = &mut world.state;
        let choice = &mut self.choice;
        let counts_ties = false;
        let GroupResult { placed, refused, .. } =
            place(state, demand, &mut owner.live, &failures, count, choice, counts_ties);
        let has_newer_spec = owner.version > version;
        // `settled` is set if only one service's update is simulated. A *bystander* is then a service without an
        // update, which takes part only because it competes for room.
        let is_bystander = world.settled.is_some() && owner.status.is_none();

        for held in placed {
            let Some(task) = tasks.pop_first() else { break };
            assign(world, task, held);
        }

        if has_newer_spec {
            // Swarm does not retry the outdated tasks that found no node. They leave the queue, and those that are no
            // longer wanted are shut down.
            shut_down_unwanted(world, std::mem::take(tasks));
        } else if !tasks.is_empty() && *reported != Some(refused) {
            *reported = Some(refused);
            let build_message = || String::from(no_suitable_node(&refused)).into();
            let message = self.waiting.messages.entry(refused).or_insert_with(build_message);

            // No report shows a bystander's messages, so to save time, only one of its tasks gets one. That one is
            // needed because a new message makes the scheduler run again.
            if is_bystander && let Some(&last) = tasks.last() {
                world.explain(last, message);
            } else {
                for &task in &*tasks {
                    world.explain(task, message);
                }
            }
        }
    }
}

/// Shuts down those of the pending `tasks` that should no longer run.
fn shut_down_unwanted(world: &mut RolloutState, tasks: BTreeSet<u32>) {
    for task in tasks {
        if !world.tasks[task as usize].is_wanted() {
            world.set(task, TaskState::Shutdown, "");
        }
    }
}

/// Gives a task the node and the resources that the scheduler has reserved.
fn assign<'a>(world: &mut RolloutState<'a>, task: u32, held: TaskAllocation<'a>) {
    let node = world.node_id_at(held.node);
    let record = &mut world.tasks[task as usize];
    if !record.is_wanted() {
        world.state.retire(held.node, &mut world.services[record.service as usize].live);
    }

    record.node = node;
    record.held = Some(held);
    world.set(task, TaskState::Assigned, "");
}

/// Returns the number of recent failures of `version`, keyed by node index.
fn failures(
    all: &BTreeMap<u32, BTreeMap<u32, std::collections::VecDeque<u64>>>,
    version: u32,
    nodes: &[crate::rollout::state::NodeHandle<'_>],
    now: u64,
) -> BTreeMap<u32, u32> {
    let nodes = all.get(&version).into_iter().flatten().filter_map(|(&node, times)| {
        let old = times.partition_point(|it| now - it > FAILURE_WINDOW);
        Some((nodes[node as usize].at?, (times.len() - old) as u32))
    });
    nodes.collect()
}
