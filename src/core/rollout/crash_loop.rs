//! The end of an update whose new version crashes: from some moment on its tasks only start and fail, again
//! and again, and nothing is learned by playing on.

use crate::cluster::TaskState;
use crate::rollout::run::Run;
use crate::rollout::timeline::UpdateState;

/// Watches one service, of which only the newest version fails, while nodes and specs stay as they are.
pub(super) struct CrashLoop {
    service: u32,
    /// How many moments have passed since its update paused or completed.
    moments: u32,
}

impl CrashLoop {
    /// `service` is its place among those that are played.
    pub(super) fn new(service: u32) -> Self {
        Self { service, moments: 0 }
    }

    /// Whether the state of the update, the old tasks that run and the fewest tasks that ever run are final.
    /// To be asked once for each moment.
    pub(super) fn has_begun(&mut self, run: &Run) -> bool {
        let service = &run.world.services[self.service as usize];
        let state = service.status.as_ref().map(|it| it.state);
        if !matches!(state, Some(UpdateState::Paused | UpdateState::Completed))
            || run.updaters.contains_key(&self.service)
        {
            return false;
        }
        self.moments += 1;
        // A look at all tasks at each moment would cost more than it saves.
        if !self.moments.is_power_of_two() {
            return false;
        }
        let mut staying = 0;
        for it in service.places.values().flatten().map(|&it| &run.world.tasks[it as usize]) {
            if it.version == service.version || it.is_over() {
                continue;
            }
            if (it.state, it.desired) != (TaskState::Running, TaskState::Running) {
                return false;
            }
            staying += 1;
        }
        service.course.min_running <= staying
    }
}
