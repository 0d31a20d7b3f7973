//! Decides from a manager's responses whether a deploy has converged. This module has no I/O and no
//! clock, so the same responses at the same times give the same verdicts.
//!
//! Start with `Watch`, which keeps the history between polls. `api_types` and `context` read the responses,
//! `failure` and `health` record what has gone wrong, and `judge` derives the state of each service. `log` and
//! `generated` make the log of a task safe to print.

mod api_types;
mod context;
mod failure;
mod generated;
mod health;
mod judge;
mod log;
mod rollback;

pub use api_types::{Kind, Restart, WatchedService, WatchedTask};
pub use context::WatchContext;
pub use health::HealthFailure;
pub use log::{LogSecrets, TaskLogTail, unreadable_driver};
pub use rollback::RollbackEffect;

use crate::swarm::spec::ServiceSpec;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

/// The services and tasks that a manager reported at one moment.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    pub services: Vec<WatchedService>,
    pub tasks: Vec<WatchedTask>,
    /// The ids of the tasks that have the current spec of their service.
    pub current: BTreeSet<String>,
}

/// The progress of one service during a deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub service: String,
    pub state: State,
    /// The number of running tasks of the new version, or of completed tasks for a job.
    pub done: u64,
    /// The desired number of tasks.
    pub tasks: u64,
    /// The most recent failure, even if the service has recovered from it.
    pub cause: Option<Cause>,
}

/// The state of a service during a deploy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// The first tasks of a new service are starting.
    Starting,
    /// Swarm is replacing tasks.
    Updating,
    /// Tasks failed, and Swarm is starting new ones.
    Restarting,
    RollingBack,
    /// All tasks run, but the monitoring period has not ended.
    Watched,
    /// All tasks have run for the whole monitoring period, or for a job, have completed.
    Converged,
    /// Swarm stopped the update.
    Paused,
    RolledBack,
    /// Swarm stopped the rollback.
    RollbackPaused,
    /// No node is suitable for a task.
    Pending,
    /// Tasks fail repeatedly.
    Crashing,
    /// A task failed, and Swarm does not restart it.
    Failed,
    /// The image cannot be pulled.
    NoImage,
    /// A task waits for its network.
    NoNetwork,
    Removed,
}

impl State {
    /// Returns whether the deploy of the service has ended.
    pub fn is_final(self) -> bool {
        self >= Self::Converged
    }

    /// Returns whether the deploy of the service has failed.
    pub fn is_bad(self) -> bool {
        self > Self::Converged
    }
}

/// A task that failed or cannot start.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// The name of the task, such as `shop_web.1`.
    pub task: String,
    /// The id of its node. Empty if it has not been scheduled.
    pub node: String,
    pub exit_code: Option<i64>,
    /// Swarm's error message.
    pub error: String,
    /// The number of failed tasks in the same slot.
    pub failures: usize,
}

/// Facts about a service that [`Progress`] has no field for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProgressDetails {
    /// The current spec.
    pub spec: Arc<ServiceSpec>,
    /// The number of running tasks that were not created from the service's current spec.
    pub old_tasks: u64,
    /// The ids of the paused nodes on which a global service keeps a task of an older version.
    pub skipped_nodes: BTreeSet<String>,
    /// Set if the service is not ready and none of its tasks has changed for a while.
    pub stall: Option<Stall>,
    /// The id of the task that failed last, or made Swarm stop the update.
    pub failed_task: Option<String>,
    /// Set if that task failed its health check.
    pub health: Option<HealthFailure>,
    /// Whether that task has a health check and exited with 0. Swarm records no error for a server that
    /// stops gracefully after a failed check.
    pub may_be_unhealthy: bool,
    /// Whether a task was pending when the service was deployed again, so that Swarm may not try it any more.
    pub may_be_forgotten: bool,
    /// The number of running tasks with each image.
    pub images: BTreeMap<String, u64>,
    pub earlier: PreviousSpecState,
    pub rollback: RollbackEffect,
    /// Whether the last update is a rollback, whatever the state of its tasks.
    pub is_rolling_back: bool,
    /// Whether an update is under way, has stopped, or was completed a few minutes ago.
    pub has_recent_update: bool,
    /// The image of the current spec.
    pub image: String,
    /// Whether its tasks are meant to end, so that each update runs them again.
    pub is_one_shot: bool,
    /// Whether its restart policy runs it at intervals, and a task is waiting for the next run.
    pub has_next_run: bool,
    /// Set if a task of a server has exited with 0, and Swarm does not replace it.
    pub ended: Option<EndedServer>,
    /// The number of tasks that count as done because they have exited with 0.
    pub completed: u64,
    /// The longest life of such a task in milliseconds, unless the program is known to be a one-shot.
    pub completed_after: Option<u64>,
    /// The last failure of the same spec before this deploy. It does not affect the state.
    pub earlier_failure: Option<Cause>,
}

impl ProgressDetails {
    /// Whether a person has asked for the rollback. Swarm forgets the previous spec in one of its own.
    pub fn is_manual_rollback(&self) -> bool {
        self.is_rolling_back && matches!(self.earlier, PreviousSpecState::Other(_))
    }
}

/// The reason why a server has probably exited with 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EndedServer {
    /// It has a health check, and was never seen to pass it.
    Unhealthy,
    /// It was stopped, or has ended by itself.
    Stopped,
}

/// The spec that a service had before its last update.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum PreviousSpecState {
    /// Swarm has none: the service is new, or Swarm has rolled it back.
    #[default]
    Absent,
    /// The update changed nothing, or ended long before the deploy.
    Same,
    /// Another spec with this image, which `docker service rollback` restores.
    Other(String),
}

/// A period without progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    /// Milliseconds since a task last changed.
    pub duration: u64,
    /// Whether it has lasted far longer than the service's own delays and health check explain.
    pub is_hopeless: bool,
    /// The task that the deploy is waiting for, if there is one.
    pub task: Option<AwaitedTask>,
}

/// A task that has to start, stop or complete before a deploy can continue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AwaitedTask {
    /// The name of the task, such as `shop_web.1`.
    pub name: String,
    /// The id of its node. Empty until the task is scheduled.
    pub node: String,
    /// Its state, or `stopping`.
    pub state: &'static str,
}

/// The state of a followed deploy.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// The history of each service, by its id.
    services: BTreeMap<String, ServiceObservations>,
    /// When each stopping task was first seen, by task id.
    stopping: BTreeMap<String, u64>,
}

/// The observations of one service. Times are milliseconds since the first response.
#[derive(Clone, Debug, Default)]
struct ServiceObservations {
    name: String,
    /// Since when all tasks have been in their desired state.
    settled: Option<u64>,
    /// Since when a task has been waiting for a node, with no other task about to free one.
    pending: Option<u64>,
    /// Since when a task has been waiting for its network.
    blocked: Option<u64>,
    /// Since when the other services have stopped changing.
    alone: Option<u64>,
    /// Since when a slot with failures has had no successor task.
    abandoned: Option<u64>,
    /// A hash of the states of the tasks.
    fingerprint: u64,
    /// When the fingerprint last changed.
    changed_at: u64,
    /// The slot of each failed task and when it was first seen, by task id. Swarm keeps only the last few.
    failed: BTreeMap<String, (WatchedSlot, u64)>,
    /// The id of the task that made Swarm stop the update.
    culprit: String,
    cause: Option<Cause>,
    /// The task that `cause` describes.
    failed_task: Option<WatchedTask>,
    lives: health::TaskLives,
    /// The ids of the tasks that had failed at the first response.
    failed_at_start: Option<BTreeSet<String>>,
    /// The ids of the failed tasks that say nothing about this deploy.
    earlier_failures: BTreeSet<String>,
    /// The last of those that has the current spec.
    earlier_cause: Option<Cause>,
}

/// The position of a task: its slot number, or the id of its node if the service is global.
type WatchedSlot = (u64, String);

impl Watch {
    /// Follows these services.
    pub fn new<'a>(services: impl IntoIterator<Item = &'a WatchedService>) -> Self {
        let entry = |service: &WatchedService| {
            (
                service.id.clone(),
                ServiceObservations {
                    name: service.name.clone(),
                    ..ServiceObservations::default()
                },
            )
        };
        Self { services: services.into_iter().map(entry).collect(), stopping: BTreeMap::new() }
    }

    /// Judges the responses received at `now`, in milliseconds. The `context` has the status of nodes and the delays
    /// of services. The result is sorted by service name.
    pub fn observe(
        &mut self,
        now: u64,
        answers: &Answers,
        context: &WatchContext,
    ) -> Vec<(Progress, ProgressDetails)> {
        judge::observe(self, now, answers, context)
    }
}

#[cfg(test)]
mod tests;
