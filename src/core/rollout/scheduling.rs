//! When the scheduler looks, and at what.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::cluster::TaskState;
use crate::rollout::clock::Timer;
use crate::rollout::run::Run;
use crate::scheduler::{FILTERS, Outcome, Refused, place, unsuitable};
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How long it waits for more to come.
const GAP: u64 = 50;
/// How long it waits at most.
const LATENCY: u64 = 1_000;
/// For how long failures of a node count.
const MEMORY: u64 = 300_000;

/// What waits for a place.
#[derive(Debug, Default)]
pub(super) struct Waiting {
    /// By service and version; none is empty.
    groups: BTreeMap<(u32, u32), Group>,
    /// Those that have their node already.
    pub(super) on_nodes: BTreeSet<u32>,
    /// Whether a change makes it worth while to look.
    pub(super) is_due: bool,
    /// Since when it waits for more, and which timer matters.
    debounce: Option<(u64, u64)>,
    /// Swarm's words for each count of refusals so far.
    messages: FxHashMap<Refused, Rc<str>>,
}

/// Tasks that are placed together.
#[derive(Debug, Default)]
struct Group {
    tasks: BTreeSet<u32>,
    /// What the message of all of them says.
    told: Option<Refused>,
}

impl Run<'_> {
    /// A task that may wait for a place has changed.
    pub(super) fn queue(&mut self, task: u32) {
        let it = &self.world.tasks[task as usize];
        let key = (it.service, it.version);
        if it.is_deleted || it.is_over() {
            let group = self.waiting.groups.get_mut(&key);
            if group.is_some_and(|it| it.tasks.remove(&task) && it.tasks.is_empty()) {
                self.waiting.groups.remove(&key);
            }
            self.waiting.on_nodes.remove(&task);
            self.waiting.is_due = true;
        } else if it.state == TaskState::Pending {
            if it.node.is_some() {
                self.waiting.on_nodes.insert(task);
            } else {
                let group = self.waiting.groups.entry(key).or_default();
                if group.tasks.insert(task) {
                    group.told = None;
                }
                self.waiting.is_due = true;
            }
        }
    }

    /// Something was stored: the scheduler waits for more to come.
    pub(super) fn debounce(&mut self) {
        let now = self.world.clock.now;
        let since = self.waiting.debounce.map_or(now, |it| it.0);
        if now - since > LATENCY {
            self.waiting.debounce = None;
            self.schedule();
            return;
        }
        let turn = self.world.clock.turn();
        self.waiting.debounce = Some((since, turn));
        self.world.clock.after(GAP, Timer::Schedule { turn });
    }

    pub(super) fn debounced(&mut self, turn: u64) {
        if self.waiting.debounce.is_some_and(|it| it.1 == turn) {
            self.waiting.debounce = None;
            self.schedule();
        }
    }

    fn schedule(&mut self) {
        let mut on_nodes: Vec<u32> = self.waiting.on_nodes.iter().copied().collect();
        self.choice.arrange(&mut on_nodes);
        for task in on_nodes {
            self.place_on_node(task);
        }
        if std::mem::take(&mut self.waiting.is_due) {
            let mut groups: Vec<_> = self.waiting.groups.keys().copied().collect();
            self.choice.arrange(&mut groups);
            for (service, version) in groups {
                self.place_group(service, version);
            }
            self.waiting.groups.retain(|_, it| !it.tasks.is_empty());
        }
    }

    fn place_on_node(&mut self, task: u32) {
        let world = &mut self.world;
        let it = &world.tasks[task as usize];
        let Some(at) = it.node.and_then(|node| world.nodes[node as usize].at) else { return };
        let demand = &world.versions[it.version as usize].demand;
        let live = &world.services[it.service as usize].live;
        if let Some(filter) = world.state.first_refusal(demand, live, at) {
            world.explain(task, &(FILTERS[filter].explain)(1).into());
            return;
        }
        self.waiting.on_nodes.remove(&task);
        world.occupy(task);
        world.set(task, TaskState::Assigned, "");
    }

    fn place_group(&mut self, service: u32, version: u32) {
        let Some(Group { tasks, told }) = self.waiting.groups.get_mut(&(service, version)) else {
            return;
        };
        let world = &mut self.world;
        let owner = &mut world.services[service as usize];
        if owner.is_removed {
            tasks.clear();
            return;
        }
        let failures = failures(&world.failures, version, &world.nodes, world.clock.now);
        let demand = &world.versions[version as usize].demand;
        let count = tasks.len() as u64;
        let (state, choice) = (&mut world.state, &mut self.choice);
        let Outcome { placed, refused, .. } =
            place(state, demand, &mut owner.live, &failures, count, choice, false);
        let is_old = owner.version > version;
        let is_bystander = world.beside.is_some() && owner.status.is_none();
        for (held, task) in placed.into_iter().zip(std::iter::from_fn(|| tasks.pop_first())) {
            let node = world.machine_at(held.node);
            let it = &mut world.tasks[task as usize];
            if !it.is_wanted() {
                world.state.retire(held.node, &mut world.services[service as usize].live);
            }
            it.node = node;
            it.held = Some(held);
            world.set(task, TaskState::Assigned, "");
        }
        if is_old {
            // Of a service that was updated: nobody looks again.
            for task in std::mem::take(tasks) {
                if !world.tasks[task as usize].is_wanted() {
                    world.set(task, TaskState::Shutdown, "");
                }
            }
        } else if !tasks.is_empty() && told.replace(refused) != Some(refused) {
            let words = || String::from(unsuitable(&refused)).into();
            let message = self.waiting.messages.entry(refused).or_insert_with(words);
            // Nobody reads what those beside an update are told: one of them wakes the scheduler as all do.
            let first = tasks.last().copied().filter(|_| is_bystander).unwrap_or_default();
            for &task in tasks.range(first..) {
                world.explain(task, message);
            }
        }
    }
}

/// The recent failures of a version by the nodes' places.
fn failures(
    all: &BTreeMap<u32, BTreeMap<u32, std::collections::VecDeque<u64>>>,
    version: u32,
    nodes: &[crate::rollout::world::Machine<'_>],
    now: u64,
) -> BTreeMap<u32, u32> {
    let nodes = all.get(&version).into_iter().flatten().filter_map(|(&node, times)| {
        let old = times.partition_point(|it| now - it > MEMORY);
        Some((nodes[node as usize].at?, (times.len() - old) as u32))
    });
    nodes.collect()
}
