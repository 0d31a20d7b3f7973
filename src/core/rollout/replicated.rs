//! The orchestrator for replicated services, which adds and removes slots to match `replicas`.
//!
//! `SwarmKit`: `manager/orchestrator/replicated/services.go`.

use crate::cluster::{Availability, Node, NodeStatus, TaskState, UpdateState};
use crate::rollout::run::{MOST_TASKS, RolloutRun};
use crate::rollout::timeline::SlotOrNode;
use crate::rollout::updater::UpdateSlot;
use crate::scheduler::{Replica, by_priority};

/// Whether a node is removed, drained or down.
pub(super) fn is_lost(node: Option<&Node>) -> bool {
    node.is_none_or(|node| {
        node.availability.value == Availability::Drain || node.state.value == NodeStatus::Down
    })
}

/// The changes that bring a service to its number of replicas.
struct Scaling {
    /// The occupied slots that remain.
    kept: Vec<UpdateSlot>,
    /// The occupied slots that are too many.
    surplus: Vec<UpdateSlot>,
    /// The free slots that get a task, which are those with the lowest numbers.
    added: Vec<SlotOrNode>,
    /// The tasks of the slots that remain free. They were told to stop, but may still be running.
    leftovers: Vec<u32>,
}

impl RolloutRun<'_> {
    /// Creates, updates and removes tasks so that a replicated service matches its spec.
    pub(super) fn reconcile_replicated(&mut self, service: u32) {
        let Scaling { mut kept, surplus, added, leftovers } = self.scaling(service);
        // Slots are only missing if the simulation has reached its limit on tasks, which cuts it off.
        self.is_cut |= ((kept.len() + added.len()) as u64) < self.state.replicas(service);

        // Swarm updates the slots in random order, except when it scales down, which has sorted them by priority.
        if surplus.is_empty() {
            self.choice.arrange(&mut kept);
        }
        self.update(service, kept);

        for place in added {
            self.state.create(service, place, TaskState::Running);
        }
        // These tasks were told to stop, and their slots stay empty.
        for task in leftovers {
            self.state.delete(task);
        }
        for task in surplus.iter().flat_map(|it| &it.tasks) {
            self.state.set_desired_state(task.id, TaskState::Remove);
        }
    }

    /// Decides which slots a service keeps, gives up and adds to reach its number of replicas.
    ///
    /// A slot is the number in a task's name, such as the 2 of `web.2`. With tasks in slots 1 and 3, `replicas: 3`
    /// keeps both and adds slot 2. `leftovers` are the tasks of slots that stay free, which the caller deletes.
    fn scaling(&self, service: u32) -> Scaling {
        let places = &self.state.services[service as usize].places;
        let as_occupied_slot = |(&place, tasks): (&SlotOrNode, &Vec<u32>)| {
            Some(UpdateSlot { place, tasks: self.snapshot(&self.updatable(service, tasks)?) })
        };
        let mut kept: Vec<UpdateSlot> = places.iter().filter_map(as_occupied_slot).collect();
        let is_free = |place: &SlotOrNode| kept.binary_search_by_key(place, |it| it.place).is_err();

        // Scaling up takes the lowest free slots.
        let wanted = usize::try_from(self.state.replicas(service)).unwrap_or(usize::MAX);
        // The simulation has a limit on its total number of tasks.
        let room = MOST_TASKS.saturating_sub(self.state.tasks.len());
        let missing = wanted.saturating_sub(kept.len()).min(room);
        let added: Vec<SlotOrNode> =
            (1..).map(SlotOrNode::Slot).filter(is_free).take(missing).collect();

        let unused = places
            .iter()
            .filter(|(place, _)| is_free(place) && added.binary_search(place).is_err());
        let leftovers = unused.flat_map(|(_, tasks)| tasks).copied().collect();

        // Scaling down gives up the slots with the lowest priority.
        if wanted < kept.len() {
            kept = by_priority(kept, |it| self.replica(it));
        }
        let surplus = kept.split_off(wanted.min(kept.len()));
        Scaling { kept, surplus, added, leftovers }
    }

    fn replica(&self, slot: &UpdateSlot) -> Replica {
        let task = |id: u32| &self.state.tasks[id as usize];
        Replica {
            node: if let [only] = slot.tasks[..] { task(only.id).node } else { None },
            is_running: slot.tasks.iter().any(|it| task(it.id).state == TaskState::Running),
        }
    }

    /// Returns the tasks that occupy a slot or node, out of all its `tasks`. Returns `None` if it
    /// is free.
    pub(super) fn updatable(&self, service: u32, tasks: &[u32]) -> Option<Vec<u32>> {
        let mut occupants = tasks.to_vec();
        occupants.retain(|&it| self.state.tasks[it as usize].desired <= TaskState::Running);
        if !occupants.is_empty() {
            return Some(occupants);
        }
        // A task that may not be restarted keeps its place, or a new task would undo the policy.
        let newest = *tasks.last()?;
        let is_rolling_back = self.update_state(service) == UpdateState::RollbackStarted;
        (!is_rolling_back && !self.may_restart(newest)).then(|| vec![newest])
    }
}
