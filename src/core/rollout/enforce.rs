//! The constraint enforcer, which rejects tasks that no longer fit their node after it changes.
//!
//! `SwarmKit`: `manager/orchestrator/constraintenforcer/constraint_enforcer.go`.

use crate::cluster::{Amount, Availability, Node, TaskState};
use crate::rollout::run::RolloutRun;
use crate::scheduler::Demand;
use std::collections::BTreeMap;

impl RolloutRun<'_> {
    /// Rejects the tasks that no longer belong on `node`, as Swarm's constraint enforcer does after a node changes.
    /// For example, removing a label evicts the tasks whose constraints need it.
    ///
    /// Only constraints and reservations are checked again, not ports, platforms or the limit per node. Tasks use
    /// up the node's resources one by one, and those that no longer fit are rejected. Swarm visits them in random
    /// order, and this model in the order of their creation. A paused or drained node is skipped.
    ///
    /// Tasks that have ended, such as those of a completed job, are ignored. Engines before 29.6 count them.
    pub(super) fn enforce(&mut self, node: u32) {
        let Some(machine) = self.state.node(node) else { return };
        if machine.availability.value != Availability::Active {
            return;
        }

        let mut room = FreeResources::of(machine);
        let mut rejected = Vec::new();
        let on_node = (0..).zip(&self.state.tasks).filter(|(_, record)| record.node == Some(node));
        for (task, record) in on_node {
            let is_live = !record.is_deleted && !record.is_over();
            // States are ordered by a task's life. A desired state after `Complete` means that the task was already
            // told to stop, so it is neither rejected nor counted against the room.
            let is_wanted = (TaskState::Assigned..=TaskState::Complete).contains(&record.desired);
            if !is_live || !is_wanted {
                continue;
            }

            // The constraints are those of the service's current spec, the reservations the task's own.
            let version = self.state.services[record.service as usize].version;
            let demand = &self.state.versions[record.version as usize].demand;
            if !self.allows(Some(node), version) || !room.take(demand) {
                rejected.push(task);
            }
        }

        for task in rejected {
            let error = "assigned node no longer meets constraints";
            self.state.set(task, TaskState::Rejected, error);
        }
    }
}

/// The unreserved resources of a node. An unknown capacity counts as unlimited.
struct FreeResources<'a> {
    cpus: Option<i64>,
    memory: Option<i64>,
    generic: BTreeMap<&'a str, i64>,
}

impl<'a> FreeResources<'a> {
    fn of(node: &'a Node) -> Self {
        let mut generic: BTreeMap<&str, i64> = BTreeMap::new();
        for resource in &node.generic_resources {
            let amount = match &resource.amount {
                Amount::Count(count) => *count,
                Amount::Named(names) => names.len() as i64,
            };
            let sum = generic.entry(&resource.kind).or_default();
            *sum = sum.saturating_add(amount);
        }

        let cpus = node.nano_cpus.as_ref().map(|it| it.value);
        Self { cpus, memory: node.memory_bytes.as_ref().map(|it| it.value), generic }
    }

    /// Reserves the resources for a task. Returns `false` if they are not available.
    fn take(&mut self, demand: &Demand) -> bool {
        let has = |left: Option<i64>, wanted: i64| left.is_none_or(|it| wanted <= it);
        let left = |kind: &str| self.generic.get(kind).copied().unwrap_or_default();
        if !has(self.cpus, demand.nano_cpus)
            || !has(self.memory, demand.memory_bytes)
            || demand.generic.iter().any(|it| it.count.unwrap_or_default() > left(it.kind))
        {
            return false;
        }

        self.cpus = self.cpus.map(|it| it.saturating_sub(demand.nano_cpus));
        self.memory = self.memory.map(|it| it.saturating_sub(demand.memory_bytes));
        for resource in &demand.generic {
            if let Some(left) = self.generic.get_mut(resource.kind) {
                *left = left.saturating_sub(resource.count.unwrap_or_default());
            }
        }
        true
    }
}
