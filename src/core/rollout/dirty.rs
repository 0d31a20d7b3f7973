//! Decides which tasks an update replaces. SwarmKit calls them dirty.
//!
//! `SwarmKit`: `manager/orchestrator/task.go`.

use crate::rollout::run::RolloutRun;
use crate::swarm::spec::ServiceSpec;
use crate::value::constraint::{self, Constraint};

/// The effect of a new spec on the tasks of an older one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EffectOnTasks {
    /// All tasks keep running.
    Keep,
    /// A task keeps running if its node meets the new constraints. Swarm then ignores changes to
    /// published ports, preferences, platforms and the limit per node.
    KeepWhereAllowed,
    Replace,
}

/// Returns the effect of an update on running tasks. Changing only the replicas, the service labels
/// or the update config replaces no task.
pub fn effect(old: &ServiceSpec, new: &ServiceSpec) -> EffectOnTasks {
    let mut before = old.task_template.clone();
    let after = &new.task_template;
    // If only the placement differs in the template, Swarm keeps each task whose node meets the new constraints. It
    // then ignores changes to the published ports too.
    if before.placement != after.placement {
        before.placement.clone_from(&after.placement);
        if before == *after {
            return EffectOnTasks::KeepWhereAllowed;
        }
        return EffectOnTasks::Replace;
    }

    if before != *after || old.endpoint_spec != new.endpoint_spec {
        return EffectOnTasks::Replace;
    }
    EffectOnTasks::Keep
}

impl RolloutRun<'_> {
    /// Whether `task` must be replaced to reach `version` of its service.
    pub(super) fn is_dirty(&mut self, task: u32, version: u32) -> bool {
        let record = &self.state.tasks[task as usize];
        let old = record.version;
        let node = record.node;
        if old == version {
            return false;
        }

        let versions = &self.state.versions;
        let compare = || effect(versions[old as usize].spec, versions[version as usize].spec);
        match *self.effects.entry((old, version)).or_insert_with(compare) {
            EffectOnTasks::Keep => false,
            EffectOnTasks::KeepWhereAllowed => !self.allows(node, version),
            EffectOnTasks::Replace => true,
        }
    }

    /// Whether a node meets a version's constraints.
    pub(super) fn allows(&self, node: Option<u32>, version: u32) -> bool {
        let Some(node) = node.and_then(|it| self.state.node(it)) else { return false };
        let placement = self.state.versions[version as usize].spec.task_template.placement.as_ref();
        let texts = placement.map_or(&[][..], |it| &it.constraints);
        let parsed: Result<Vec<Constraint>, _> =
            texts.iter().map(|it| constraint::read(it)).collect();
        let facts = node.facts();
        // One invalid constraint disables all of them.
        parsed.unwrap_or_default().iter().all(|it| it.matches(&facts))
    }
}
