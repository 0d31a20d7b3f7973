//! The orchestrator for global services, which keeps one task on every eligible node.
//!
//! `SwarmKit`: `manager/orchestrator/global/global.go`.

use crate::cluster::{Availability, TaskState};
use crate::rollout::replicated::is_lost;
use crate::rollout::run::Run;
use crate::rollout::timeline::Place;
use crate::rollout::updater::Slot;
use std::collections::BTreeMap;

impl Run<'_> {
    /// Creates, updates and shuts down tasks so that a global service matches its spec.
    pub(super) fn reconcile_global(&mut self, service: u32) {
        let version = self.world.services[service as usize].version;
        let mut present: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
        for (place, tasks) in self.world.services[service as usize].places.clone() {
            let Place::Node(node) = place else { continue };
            if let Some(tasks) = self.updatable(service, &tasks) {
                present.insert(node, tasks);
            }
        }
        let mut slots = Vec::new();
        for node in 0..self.world.nodes.len() as u32 {
            let Some(properties) = self.world.node(node).filter(|it| !is_lost(Some(it))) else {
                continue;
            };
            let tasks = present.remove(&node);
            if !self.allows(Some(node), version) {
                self.shut_down(&tasks.unwrap_or_default());
            } else if properties.availability.value == Availability::Pause {
                // A paused node gets neither new tasks nor updates.
            } else if let Some(tasks) = tasks {
                slots.push(Slot { place: Place::Node(node), tasks: self.snapshot(&tasks) });
            } else {
                self.world.create(service, Place::Node(node), TaskState::Running);
            }
        }
        // The remaining tasks are on lost nodes.
        for tasks in present.into_values() {
            self.shut_down(&tasks);
        }
        if !slots.is_empty() {
            self.choice.arrange(&mut slots);
            self.update(service, slots);
        }
    }

    /// Reconciles every global service on a node that has changed. This bypasses the updater.
    pub(super) fn reconcile_node(&mut self, node: u32) {
        let services = 0..self.world.services.len() as u32;
        let globals: Vec<u32> = services
            .filter(|&index| {
                let record = &self.world.services[index as usize];
                record.is_global() && !record.is_removed
            })
            .collect();
        for service in globals {
            self.reconcile_on(service, node);
        }
    }

    fn reconcile_on(&mut self, service: u32, node: u32) {
        let place = Place::Node(node);
        let record = &self.world.services[service as usize];
        let version = record.version;
        let tasks = record.places.get(&place).cloned().unwrap_or_default();
        let Some(machine) = self.world.node(node) else { return };
        if is_lost(Some(machine)) {
            self.shut_down(&tasks);
            return;
        }
        if machine.availability.value == Availability::Pause || !self.allows(Some(node), version) {
            return;
        }
        let Some(tasks) = self.updatable(service, &tasks) else {
            self.world.create(service, place, TaskState::Running);
            return;
        };
        let (mut dirty, clean): (Vec<u32>, Vec<u32>) =
            tasks.into_iter().partition(|it| self.is_dirty(*it, version));
        dirty.extend(clean.iter().skip(1));
        if clean.is_empty() {
            self.world.create(service, place, TaskState::Running);
        }
        self.shut_down(&dirty);
    }

    fn shut_down(&mut self, tasks: &[u32]) {
        for &task in tasks {
            if self.world.tasks[task as usize].desired <= TaskState::Running {
                self.world.want(task, TaskState::Shutdown);
            }
        }
    }
}
