//! The orchestrator for replicated services, which adds and removes slots to match `replicas`.
//!
//! `SwarmKit`: `manager/orchestrator/replicated/services.go`.

use crate::cluster::{Availability, Node, NodeStatus, TaskState};
use crate::rollout::run::{MOST_TASKS, Run};
use crate::rollout::timeline::{Place, UpdateState};
use crate::rollout::updater::Slot;
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;

/// Whether a node is removed, drained or down.
pub(super) fn is_lost(node: Option<&Node>) -> bool {
    node.is_none_or(|node| {
        node.availability.value == Availability::Drain || node.state.value == NodeStatus::Down
    })
}

impl Run<'_> {
    /// Creates, updates and removes tasks so that a replicated service matches its spec.
    pub(super) fn reconcile_replicated(&mut self, service: u32) {
        let mut slots: Vec<Slot> = Vec::new();
        let mut dead: BTreeMap<Place, Vec<u32>> = BTreeMap::new();
        let places = self.world.services[service as usize].places.clone();
        for (place, tasks) in places {
            match self.updatable(service, &tasks) {
                Some(tasks) => slots.push(Slot { place, tasks: self.snapshot(&tasks) }),
                None => _ = dead.insert(place, tasks),
            }
        }
        let wanted = self.world.replicas(service);
        let have = slots.len() as u64;
        if wanted < have {
            let surplus = self.surplus(&mut slots, wanted as usize);
            self.update(service, slots);
            self.delete_tasks(dead);
            for task in surplus.iter().flat_map(|it| &it.tasks) {
                self.world.want(task.id, TaskState::Remove);
            }
            return;
        }
        let taken: Vec<Place> = slots.iter().map(|it| it.place).collect();
        self.choice.arrange(&mut slots);
        self.update(service, slots);
        let mut missing = wanted - have;
        let mut number = 0;
        while missing > 0 && self.world.tasks.len() < MOST_TASKS {
            number += 1;
            let place = Place::Slot(number);
            if taken.binary_search(&place).is_err() {
                dead.remove(&place);
                self.world.create(service, place, TaskState::Running);
                missing -= 1;
            }
        }
        self.is_cut |= missing > 0;
        self.delete_tasks(dead);
    }

    /// Returns the tasks that occupy a slot or node, out of all its `tasks`. Returns `None` if it
    /// is free.
    pub(super) fn updatable(&self, service: u32, tasks: &[u32]) -> Option<Vec<u32>> {
        let state = |it: &u32| &self.world.tasks[*it as usize];
        let wanted = |it: &&u32| state(it).desired <= TaskState::Running;
        let live: Vec<u32> = tasks.iter().filter(wanted).copied().collect();
        if !live.is_empty() {
            return Some(live);
        }
        let status = self.world.services[service as usize].status.as_ref();
        if status.is_some_and(|it| it.state == UpdateState::RollbackStarted) {
            return None;
        }
        // A task that will not be restarted keeps its slot.
        let newest = tasks.last()?;
        (!self.may_restart(*newest)).then(|| vec![*newest])
    }

    fn delete_tasks(&mut self, places: BTreeMap<Place, Vec<u32>>) {
        for task in places.into_values().flatten() {
            self.world.delete(task);
        }
    }

    /// Removes the surplus slots from `slots` and returns them. Swarm first removes additional
    /// replicas on the same node, then slots that are not running, then the highest slot numbers.
    /// With 13 or more slots, Swarm may choose others among those that are equally crowded.
    fn surplus(&self, slots: &mut Vec<Slot>, wanted: usize) -> Vec<Slot> {
        let task = |id: u32| &self.world.tasks[id as usize];
        let runs = |it: &Slot| it.tasks.iter().any(|it| task(it.id).state == TaskState::Running);
        slots.sort_by_key(|it| (!runs(it), it.place));
        let mut copies: FxHashMap<u32, u32> = FxHashMap::default();
        let mut count = |slot: &Slot| {
            let [one] = slot.tasks.as_slice() else { return None };
            let copy = copies.entry(task(one.id).node?).or_default();
            *copy += 1;
            Some(*copy)
        };
        let mut ranked: Vec<_> =
            std::mem::take(slots).into_iter().map(|it| (count(&it), it)).collect();
        ranked.sort_by_key(|it| it.0.unwrap_or(u32::MAX));
        slots.extend(ranked.into_iter().map(|it| it.1));
        slots.split_off(wanted.min(slots.len()))
    }
}
