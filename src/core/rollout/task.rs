//! The managers' records of tasks and services.

use crate::cluster::TaskState;
use crate::rollout::agent::AgentState;
use crate::rollout::timeline::{RolloutSummary, SlotOrNode, Status};
use crate::scheduler::{Demand, Live, TaskAllocation};
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

#[derive(Debug)]
pub(super) struct RolloutTask<'a> {
    pub(super) service: u32,
    pub(super) place: SlotOrNode,
    /// The index of the version from which the task was created.
    pub(super) version: u32,
    /// The assigned node. A task of a global service has one from the start.
    pub(super) node: Option<u32>,
    pub(super) state: TaskState,
    pub(super) desired: TaskState,
    /// The reason why the task is pending.
    pub(super) message: Rc<str>,
    pub(super) created: u64,
    /// The resources that the task holds on its node.
    pub(super) held: Option<TaskAllocation<'a>>,
    pub(super) agent: AgentState,
    pub(super) is_deleted: bool,
}

impl RolloutTask<'_> {
    /// Whether the desired state is at most `Running`, or `Complete` for a job.
    pub(super) fn is_wanted(&self) -> bool {
        self.desired <= TaskState::Complete
    }

    pub(super) fn occupies(&self) -> bool {
        (TaskState::Assigned..=TaskState::Running).contains(&self.state)
    }

    pub(super) fn is_over(&self) -> bool {
        self.state > TaskState::Running
    }
}

/// One spec of a service, with the values derived from it.
#[derive(Debug)]
pub(super) struct SpecVersion<'a> {
    pub(super) spec: &'a ServiceSpec,
    pub(super) demand: Arc<Demand<'a>>,
    pub(super) image: Rc<str>,
}

#[derive(Debug)]
pub(super) struct RolloutService<'a> {
    pub(super) spec: &'a ServiceSpec,
    /// The index of the current version. Newer versions have higher indexes.
    pub(super) version: u32,
    pub(super) previous: Option<u32>,
    pub(super) status: Option<Status>,
    pub(super) is_removed: bool,
    pub(super) live: Live,
    /// The tasks of each slot or node, oldest first.
    pub(super) places: BTreeMap<SlotOrNode, Vec<u32>>,
    /// The number of tasks ever created for each slot or node.
    pub(super) numbers: FxHashMap<SlotOrNode, u32>,
    pub(super) course: RolloutSummary,
    pub(super) running: u64,
    pub(super) alive: u64,
    /// The time at which the number of running tasks last changed.
    pub(super) changed_at: u64,
    /// The count of random numbers to skip for the omitted services before this one.
    pub(super) skipped_draws: usize,
}

impl RolloutService<'_> {
    pub(super) fn is_global(&self) -> bool {
        matches!(self.spec.mode, Mode::Global(_))
    }

    /// Whether the tasks are identified by node and not by slot.
    pub(super) fn is_on_nodes(&self) -> bool {
        self.spec.mode.is_per_node()
    }

    /// Adds the time since the last change to the time spent below the initial number of tasks.
    pub(super) fn count_time(&mut self, now: u64) {
        if self.running < self.course.initial_running {
            self.course.below_initial += now - self.changed_at;
        }
        self.changed_at = now;
    }

    pub(super) fn count_running(&mut self, now: u64, more: bool) {
        self.count_time(now);
        self.running = if more { self.running + 1 } else { self.running.saturating_sub(1) };
        self.course.min_running = self.course.min_running.min(self.running);
        self.course.max_running = self.course.max_running.max(self.running);
    }

    pub(super) fn count_alive(&mut self, more: bool) {
        self.alive = if more { self.alive + 1 } else { self.alive.saturating_sub(1) };
        self.course.max_alive = self.course.max_alive.max(self.alive);
    }
}
