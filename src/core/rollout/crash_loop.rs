//! Detects when an update to a crashing version has settled into a restart loop, so that the
//! simulation can stop early.

use crate::cluster::{TaskState, UpdateState};
use crate::rollout::run::RolloutRun;

/// Watches one service. Assumes that only its newest version fails, and that nodes and specs do not
/// change.
pub(super) struct CrashLoop {
    service: u32,
    /// The number of calls to `is_outcome_final` that found the update paused or completed, and its updater gone.
    moments: u32,
}

impl CrashLoop {
    /// `service` is an index into the simulated services.
    pub(super) fn new(service: u32) -> Self {
        Self { service, moments: 0 }
    }

    /// Whether the outcome of an update to a crashing version is final: its state, the surviving old tasks and the
    /// minimum number of running tasks can no longer change.
    ///
    /// Such a version can be restarted forever, so this lets the simulation stop early. Call it once per simulated
    /// instant, which `moments` counts. It may return `false` for a while after the outcome is final.
    pub(super) fn is_outcome_final(&mut self, run: &RolloutRun) -> bool {
        let service = &run.state.services[self.service as usize];
        let state = service.status.as_ref().map(|it| it.state);
        // While an updater is at work, it can still replace old tasks or roll the service back.
        let has_update_ended = matches!(state, Some(UpdateState::Paused | UpdateState::Completed));
        if !has_update_ended || run.updaters.contains_key(&self.service) {
            return false;
        }

        self.moments += 1;
        // Scanning all tasks at every instant would cost more than stopping early saves, so double the interval.
        if !self.moments.is_power_of_two() {
            return false;
        }

        // Count the old tasks. Each must be running and stay so, or the outcome can still change.
        let mut surviving_old_tasks = 0;
        for task in service.places.values().flatten().map(|&it| &run.state.tasks[it as usize]) {
            if task.version == service.version || task.is_over() {
                continue;
            }
            if (task.state, task.desired) != (TaskState::Running, TaskState::Running) {
                return false;
            }
            surviving_old_tasks += 1;
        }
        // The old tasks keep running, so later crashes can't take the count below their number.
        service.course.min_running <= surviving_old_tasks
    }
}
