//! Tells whether an update has running tasks to stop. If it has none, or keeps them, no caller notices it.

use swarm_plan_core::plan::diff::{Change, Remark, RetryKind};
use swarm_plan_core::swarm::lifetime::has_health_check;

use crate::output::diff::ReviewedComparison;
use crate::rules;

impl ReviewedComparison<'_> {
    /// Whether a server gets new tasks, and the swarm shows that none of its tasks is running.
    pub(super) fn starts_from_nothing(&self, change: &Change) -> bool {
        let running = self.diff.running.services.get(&change.name);
        running.is_some_and(|it| it.tasks.is_some() && it.is_down())
            && !change.remarks.contains(&Remark::RunsAgain)
    }

    /// Whether the old tasks outlast an update whose new tasks fail. With `start-first`, Swarm stops an old task only
    /// once its successor counts as running.
    pub(super) fn keeps_old_tasks(&self, change: &Change) -> bool {
        let Some(spec) = self.spec(change) else { return false };
        let mut findings = self.review.status_findings.iter().filter(|it| it.service == change.key);
        let never_runs =
            has_health_check(spec) || findings.any(|it| it.rule == rules::id::IMAGE_NOT_FOUND);
        let resumes_update =
            matches!(change.retry(), Some(RetryKind::StopsServing | RetryKind::MayStopServing));
        spec.starts_first() && never_runs && !resumes_update
    }
}
