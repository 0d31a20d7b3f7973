//! Decides from a manager's responses whether a deploy has converged. This module has no I/O and no
//! clock, so the same responses at the same times give the same verdicts.

mod answer;
mod context;
mod failure;
mod judge;

pub use answer::{Kind, Restart, Service, Task};
#[doc(hidden)]
pub use context::Context;

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

/// What a manager answered at one moment.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    pub services: Vec<Service>,
    pub tasks: Vec<Task>,
    /// The ids of the tasks that were made from what their services are now.
    pub current: BTreeSet<String>,
}

/// How a service stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    pub service: String,
    pub state: State,
    /// How many tasks of the new version run, or have ended as those of a job do.
    pub done: u64,
    /// How many there are to be.
    pub tasks: u64,
    /// What went wrong last, whether or not it matters in the end.
    pub cause: Option<Cause>,
}

/// Where a service is on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// Its first tasks start.
    Starting,
    /// Tasks are replaced.
    Updating,
    /// Tasks failed, and Swarm starts others.
    Restarting,
    RollingBack,
    /// All tasks run, and are watched for some time.
    Watched,
    /// All tasks have run for as long as they are watched; those of a job have ended.
    Converged,
    /// Swarm stopped the update.
    Paused,
    RolledBack,
    /// Swarm stopped the rollback.
    RollbackPaused,
    /// No node is suitable for a task.
    Pending,
    /// Tasks fail again and again.
    Crashing,
    /// A task failed, and Swarm starts no other.
    Failed,
    /// No node can get the image.
    NoImage,
    /// A task waits for its network.
    NoNetwork,
    Removed,
}

impl State {
    /// Whether the deploy has come to its end here.
    pub fn is_final(self) -> bool {
        self >= Self::Converged
    }

    /// Whether that end is a bad one.
    pub fn is_bad(self) -> bool {
        self > Self::Converged
    }
}

/// A task that did not do what it was to do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// As people call it: `shop_web.1`.
    pub task: String,
    /// The id of its node; empty where it has none.
    pub node: String,
    pub exit_code: Option<i64>,
    /// In Swarm's words.
    pub error: String,
    /// How many tasks failed in its place.
    pub failures: usize,
}

/// Facts about a service that [`Progress`] has no field for.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The number of running tasks that were not created from the service's current spec.
    pub old_tasks: u64,
    /// Set if the service is not ready and none of its tasks has changed for a while.
    pub stall: Option<Stall>,
}

/// A period without progress.
#[doc(hidden)]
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
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AwaitedTask {
    /// Such as `shop_web.1`.
    pub name: String,
    /// The id of its node. Empty until the task is scheduled.
    pub node: String,
    /// Its state, or `stopping`.
    pub state: &'static str,
}

/// The state of a followed deploy.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// By service id.
    services: BTreeMap<String, History>,
    /// When each stopping task was first seen, by task id.
    stopping: BTreeMap<String, u64>,
}

/// The observations of one service. Times are milliseconds since the first response.
#[derive(Clone, Debug, Default)]
struct History {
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
    /// A hash of the states of the tasks, and when it last changed.
    last_change: (u64, u64),
    /// The slot of each failed task and when it was first seen, by task id. Swarm keeps only the last few.
    failed: BTreeMap<String, (Slot, u64)>,
    /// The id of the task that made Swarm stop the update.
    culprit: String,
    cause: Option<Cause>,
}

/// The number of a task, or the id of its node if the service is global.
type Slot = (u64, String);

impl Watch {
    /// Follows these services.
    pub fn new<'a>(services: impl IntoIterator<Item = &'a Service>) -> Self {
        let entry = |service: &Service| {
            (service.id.clone(), History { name: service.name.clone(), ..History::default() })
        };
        Self { services: services.into_iter().map(entry).collect(), stopping: BTreeMap::new() }
    }

    /// Judges the responses received at `now`, in milliseconds. The result is sorted by service name.
    pub fn see(&mut self, now: u64, answers: &Answers) -> Vec<Progress> {
        let reports = self.observe(now, answers, &Context::default());
        reports.into_iter().map(|(progress, _)| progress).collect()
    }

    /// Like [`Watch::see`], but also uses the status of nodes and the delays of services.
    #[doc(hidden)]
    pub fn observe(
        &mut self,
        now: u64,
        answers: &Answers,
        context: &Context,
    ) -> Vec<(Progress, Details)> {
        judge::observe(self, now, answers, context)
    }
}

#[cfg(test)]
mod tests;
