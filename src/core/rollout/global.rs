//! The orchestrator for global services, which keeps one task on every eligible node.
//!
//! `SwarmKit`: `manager/orchestrator/global/global.go`.

use crate::cluster::{Availability, TaskState};
use crate::rollout::replicated::is_lost;
use crate::rollout::run::RolloutRun;
use crate::rollout::timeline::SlotOrNode;
use crate::rollout::updater::UpdateSlot;

/// What a node means for a global service.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Standing {
    /// It is removed, drained or down.
    Lost,
    /// It does not meet the constraints.
    Excluded,
    /// It gets neither new tasks nor updates.
    Paused,
    Eligible,
}

impl RolloutRun<'_> {
    /// Creates, updates and shuts down tasks so that a global service matches its spec.
    ///
    /// Such a service should have one task on each node that meets its constraints. A node is `Lost` if it is
    /// removed, drained or down, and `Excluded` if it fails a constraint.
    pub(super) fn reconcile_global(&mut self, service: u32) {
        let describe =
            |node: u32| (node, self.standing(service, node), self.occupants(service, node));
        let mut nodes: Vec<_> = (0..self.state.nodes.len() as u32).map(describe).collect();
        // Lost nodes come last, so the timeline shows the new tasks of the other nodes before these are shut down.
        nodes.sort_by_key(|(_, standing, _)| *standing == Standing::Lost);

        let mut slots = Vec::new();
        for (node, standing, tasks) in nodes {
            let place = SlotOrNode::Node(node);
            match (standing, tasks.as_slice()) {
                (Standing::Lost | Standing::Excluded, tasks) => self.shut_down(tasks),
                // A paused node keeps its tasks, but gets no new or updated ones.
                (Standing::Paused, _) => {}
                (Standing::Eligible, []) => {
                    self.state.create(service, place, TaskState::Running);
                }
                (Standing::Eligible, tasks) => {
                    // The updater decides whether these tasks are out of date.
                    slots.push(UpdateSlot { place, tasks: self.snapshot(tasks) });
                }
            }
        }

        if !slots.is_empty() {
            // Swarm updates the nodes in no fixed order, so the simulation's tie breaker picks one.
            self.choice.arrange(&mut slots);
            self.update(service, slots);
        }
    }

    /// Reconciles every global service on a node that has changed. This bypasses the updater.
    pub(super) fn reconcile_node(&mut self, node: u32) {
        let services = 0..self.state.services.len() as u32;
        let globals: Vec<u32> = services
            .filter(|&index| {
                let record = &self.state.services[index as usize];
                record.is_global() && !record.is_removed
            })
            .collect();
        for service in globals {
            self.reconcile_on(service, node);
        }
    }

    /// Adjusts a global service on one node that has changed. This leaves one up-to-date task on an eligible node,
    /// and none on a node that is drained or down.
    fn reconcile_on(&mut self, service: u32, node: u32) {
        let version = self.state.services[service as usize].version;
        let mut surplus = self.occupants(service, node);
        match self.standing(service, node) {
            // The node is drained or down, but still in the swarm, so all its tasks are surplus.
            Standing::Lost if self.state.node(node).is_some() => {}
            Standing::Eligible => {
                // Keep one task that is not *dirty*, which means outdated, or create one if all are. The sorting only
                // makes the dirty ones shut down first.
                surplus.sort_by_cached_key(|&it| !self.is_dirty(it, version));
                match surplus.iter().position(|&it| !self.is_dirty(it, version)) {
                    Some(kept) => _ = surplus.remove(kept),
                    None => {
                        _ = self.state.create(service, SlotOrNode::Node(node), TaskState::Running);
                    }
                }
            }
            // A paused node keeps its tasks. Other code handles the remaining cases: the tasks of a removed node are
            // deleted, and the constraint enforcer rejects those that fail a constraint.
            _ => return,
        }
        self.shut_down(&surplus);
    }

    fn standing(&self, service: u32, node: u32) -> Standing {
        let version = self.state.services[service as usize].version;
        match self.state.node(node) {
            it if is_lost(it) => Standing::Lost,
            _ if !self.allows(Some(node), version) => Standing::Excluded,
            Some(it) if it.availability.value == Availability::Pause => Standing::Paused,
            _ => Standing::Eligible,
        }
    }

    /// Returns the tasks of a service that occupy a node.
    fn occupants(&self, service: u32, node: u32) -> Vec<u32> {
        let tasks = self.state.services[service as usize].places.get(&SlotOrNode::Node(node));
        tasks.and_then(|it| self.updatable(service, it)).unwrap_or_default()
    }

    fn shut_down(&mut self, tasks: &[u32]) {
        for &task in tasks {
            if self.state.tasks[task as usize].desired <= TaskState::Running {
                self.state.set_desired_state(task, TaskState::Shutdown);
            }
        }
    }
}
