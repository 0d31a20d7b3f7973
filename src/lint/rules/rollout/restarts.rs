//! The services that a deploy restarts, for the rules about the order across services.

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{may_be_job, may_start_first};

/// The last line in the help of these rules. A report that shows the steps leaves it out.
pub const SEE_STEPS: &str = "add `--show steps` to your `diff` command to see how";

/// A service whose tasks the deploy replaces.
pub(super) struct RestartedService<'a> {
    pub service: &'a Named<Service>,
    pub change: &'a Change,
}

impl<'a> RestartedService<'a> {
    /// Returns all restarts, also those that happen only once another fault is repaired.
    ///
    /// A service that the script removes first is left out: no order helps it, and the removal has its own finding.
    pub(super) fn all(diff: &'a Diff, stack: &'a Stack) -> Vec<Self> {
        let changes = diff
            .changes()
            .filter(|it| it.object == Object::Service && it.outcome == Outcome::Restart)
            .filter(|it| !it.remarks.contains(&Remark::RemovedFirst));
        changes
            .filter_map(|change| {
                Some(Self { service: stack.service(change.key.as_ref()?)?, change })
            })
            .collect()
    }

    /// The number of its tasks. A global service with constraints is taken to have one node.
    pub(super) fn tasks(&self) -> Option<u64> {
        if self.service.replicas().is_unknown() {
            return None;
        }
        self.change.tasks.or((!self.service.constraints().is_empty()).then_some(1))
    }

    /// Whether one round of the update replaces all tasks.
    pub(super) fn has_one_round(&self) -> bool {
        let tasks = self.tasks();
        tasks == Some(1)
            || self
                .service
                .update_parallelism()
                .is(|at_once| *at_once == 0 || tasks.is_some_and(|it| it <= *at_once))
    }

    /// Whether no task runs for a while.
    pub(super) fn is_outage(&self) -> bool {
        self.has_one_round()
            && self.change.replaced() == self.change.tasks
            && !may_start_first(self.service)
            && !may_be_job(self.service)
    }
}
