//! Compares the time of a service's last update with those of commits.

use std::time::Duration;

use swarm_plan_lint::behavior::running_commit::CommitLabel;

use crate::change::history::head::HeadCommit;
use crate::deploy::StackDeploy;

/// When a service was last updated, and when `HEAD` was committed, as the times since 1970.
#[derive(Clone, Copy)]
pub(super) struct UpdateDates {
    /// `None` if it was never updated, or the swarm doesn't say.
    update: Option<Duration>,
    /// `None` outside any repository, where files count as newer than the swarm.
    head: Option<Duration>,
}

impl UpdateDates {
    /// Takes the service with this `name` in the swarm that a `deploy` has read.
    pub(super) fn of(name: &str, deploy: &StackDeploy, head: Option<&HeadCommit>) -> Self {
        let update = deploy.swarm.inventory.reported.updated_at.get(name).copied();
        Self { update, head: head.and_then(HeadCommit::time) }
    }

    /// Whether the update certainly came after a `commit`.
    pub(super) fn follows(self, commit: &CommitLabel) -> bool {
        self.update.is_some_and(|it| commit.time <= it)
    }

    /// Whether the update certainly came before a `commit`, and so cannot have deployed it.
    pub(super) fn precedes(self, commit: &CommitLabel) -> bool {
        self.update.is_some_and(|it| it < commit.time)
    }

    /// Whether the update certainly came after `HEAD`.
    pub(super) fn follows_head(self) -> bool {
        // Git keeps only whole seconds.
        self.update.zip(self.head).is_some_and(|(update, head)| head.as_secs() < update.as_secs())
    }
}
