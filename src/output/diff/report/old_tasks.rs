//! Tells whether an update has running tasks to stop. If it has none, or keeps them, no caller notices it.

use swarm_plan_core::plan::diff::{Change, Outcome, Remark, RetryKind};
use swarm_plan_core::plan::unhealthy_release;
use swarm_plan_core::swarm::lifetime::has_health_check;
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_lint::rules::RuleTopic;

use crate::output::diff::words::scaling;
use crate::review::comparison::ReviewedComparison;
use crate::review::restart::parallelism;

impl ReviewedComparison<'_> {
    /// Whether a server gets new tasks, and the swarm shows that none of its tasks is running.
    pub(super) fn starts_from_nothing(&self, change: &Change) -> bool {
        let gets_new_nodes = |it: &Remark| matches!(it, Remark::GlobalTasks { started: 1.., .. });
        (change.outcome == Outcome::Restart || change.remarks.iter().any(gets_new_nodes))
            && self.is_down_already(change)
            && !change.remarks.contains(&Remark::RunsAgain)
    }

    /// Whether the swarm shows that no task of a service works, so that its callers have nothing to lose.
    pub(super) fn is_down_already(&self, change: &Change) -> bool {
        let running = self.diff.running.service(&change.name);
        running.is_some_and(|it| it.tasks.is_some() && it.is_down())
    }

    /// Whether Swarm stops all running tasks of a replicated service before it starts any new one.
    pub(super) fn stops_all_tasks_first(&self, change: &Change) -> bool {
        let Some((spec, tasks)) = self.spec(change).zip(change.tasks) else { return false };
        let at_once = parallelism(spec);
        let adds_tasks = scaling(change).is_some_and(|(old, new)| new > old);
        !spec.starts_first() && !adds_tasks && tasks > 0 && (at_once == 0 || at_once >= tasks)
    }

    /// Whether the old tasks outlast an update whose new tasks fail. With `start-first`, Swarm stops an old task only
    /// once its successor counts as running, or the update has completed.
    pub(super) fn keeps_old_tasks(&self, change: &Change) -> bool {
        let Some(spec) = self.spec(change) else { return false };
        let mut findings =
            self.review.status_findings().iter().filter(|it| it.service == change.key);
        let never_runs = has_health_check(spec)
            || findings.any(|it| RuleTopic::of(it.rule) == RuleTopic::MissingImage);
        let resumes_update =
            matches!(change.retry(), Some(RetryKind::StopsServing | RetryKind::MayStopServing));
        let tasks = if let Mode::Replicated(mode) = &spec.mode { mode.replicas } else { None };
        spec.starts_first()
            && never_runs
            && !resumes_update
            && unhealthy_release(spec, tasks.unwrap_or(1)).min_running > 0
    }
}
