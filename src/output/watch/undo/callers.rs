//! Finds the callers that a deploy has changed together with a service that failed.
//!
//! If both got a new password, and only the server crashed, rolling back the server alone locks its caller out.

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::swarm::lifetime::calls;
use swarm_plan_core::watch::Progress;

use crate::output::diagnosis::WatchDetails;
use crate::output::watch::undo::Undo;

/// A service that works with its new version, and calls one that is to be undone.
pub(in crate::output::watch) struct ChangedCaller<'a> {
    pub name: &'a str,
    /// The service that it calls.
    pub callee: &'a str,
    /// Its own way back. `None` if either service only got another image, which is rarely tied to the other.
    pub undo: Option<Undo>,
}

impl WatchDetails {
    /// Returns the callers of the services with an undo command that the same deploy changed, and that have none.
    pub(in crate::output::watch) fn changed_callers(&self) -> Vec<ChangedCaller<'_>> {
        let undone =
            self.progress.iter().filter(|it| matches!(self.undo(it), Some(Undo::Run { .. })));
        let undone: Vec<_> =
            undone.filter_map(|it| self.state.running.service(&it.service)).collect();
        if undone.is_empty() {
            return Vec::new();
        }
        self.progress.iter().filter_map(|it| self.as_changed_caller(it, &undone)).collect()
    }

    /// Returns the service of `progress` if it keeps its new version, and calls one of the `undone` services, which
    /// failed and have an undo command. If both got a new password, undoing only the server would lock this caller out.
    fn as_changed_caller<'a>(
        &'a self,
        progress: &'a Progress,
        undone: &[&'a RunningService],
    ) -> Option<ChangedCaller<'a>> {
        let details = self.details.get(&progress.service)?;
        let caller = self.state.running.service(&progress.service)?;
        // This deploy must have changed it. A one-shot, such as a migration, does not keep running, and a service that
        // is rolling back or has its own undo is dealt with already.
        let keeps_new_version = self.is_deployed(progress, details)
            && self.is_changed(progress)
            && !details.is_one_shot
            && !details.is_rolling_back
            && self.undo(progress).is_none();
        // `target` is the version to which the caller could go back.
        let target = self.target(caller).ok().filter(|_| keeps_new_version)?;

        let has_other_settings = |service: &RunningService| {
            self.target(service).is_ok_and(|it| !it.other_keys().is_empty())
        };
        // Either version of the caller can make the call. Prefer a server that got more than a new image.
        let callees = undone
            .iter()
            .filter(|it| calls(&caller.spec, &it.spec) || calls(&target.spec, &it.spec));
        let server = callees.max_by_key(|it| has_other_settings(it))?;

        // A new image alone is rarely tied to the other service, so the caller only gets an undo command if the
        // settings of both have changed.
        let may_belong_together = has_other_settings(server) && !target.other_keys().is_empty();
        let undo = may_belong_together.then(|| self.restore(&target, progress, details));
        Some(ChangedCaller { name: &progress.service, callee: &server.spec.name, undo })
    }
}
