//! Records how long a task lived before it failed its health check.

use std::collections::BTreeMap;

use crate::cluster::TaskState;
use crate::watch::WatchedTask;
use crate::watch::context::AllowedDelays;

/// The life of a task that failed its health check. Times are in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HealthFailure {
    /// The time from its start to its end, including the time that it took to stop.
    pub lifetime: u64,
    /// Whether its start was seen. If not, `lifetime` counts from its creation.
    pub is_exact: bool,
    /// Whether it passed the check at first. A longer `start_period` then changes nothing.
    pub was_healthy: bool,
    /// The `start_period` of its service at the time, or 0.
    pub start_period: u64,
}

/// What was seen of a task before it ended.
#[derive(Clone, Copy, Debug)]
struct Life {
    /// Its age when it began to start.
    started_at: Option<u64>,
    /// Swarm reports a task as running only after it has passed its health check.
    has_run: bool,
    /// The delays of its own version, which a rollback replaces.
    delays: AllowedDelays,
    /// Whether that version has a health check.
    is_checked: bool,
}

/// The lives of the tasks of one service, by task id.
#[derive(Clone, Debug, Default)]
pub(super) struct TaskLives(BTreeMap<String, Life>);

impl TaskLives {
    /// Remembers when each of the `tasks` began to start and whether it ran, because an ended task shows neither.
    ///
    /// `delays` and `is_checked`, which says whether there is a health check, describe the service at this poll. A task
    /// keeps those of the poll that first saw it, because a rollback replaces them.
    pub(super) fn record(
        &mut self,
        tasks: &[&WatchedTask],
        delays: AllowedDelays,
        is_checked: bool,
    ) {
        for task in tasks.iter().filter(|it| !it.has_ended()) {
            let life = Life { started_at: None, has_run: false, delays, is_checked };
            let life = self.0.entry(task.id.clone()).or_insert(life);
            life.has_run |= task.state == TaskState::Running;
            // `age` is the time from the task's creation to its current state.
            if task.state == TaskState::Starting {
                life.started_at.get_or_insert(task.age);
            }
        }
    }

    /// Whether a task was seen to run, which it does only after it has passed its health check.
    pub(super) fn has_run(&self, task: &WatchedTask) -> bool {
        self.0.get(&task.id).is_some_and(|it| it.has_run)
    }

    /// Whether a task has a health check and exited with 0. `is_checked` is about the current version.
    pub(super) fn may_be_unhealthy(&self, task: &WatchedTask, is_checked: bool) -> bool {
        task.state == TaskState::Complete
            && self.0.get(&task.id).map_or(is_checked, |it| it.is_checked)
    }

    /// Describes how long a task lived before it failed its health check, or returns `None` if nothing shows that it
    /// did. `delays` are the current timeouts of its service, and apply if no poll saw the task before it ended.
    pub(super) fn failure(
        &self,
        task: &WatchedTask,
        delays: AllowedDelays,
    ) -> Option<HealthFailure> {
        // Swarm records no error if an unhealthy server stops gracefully. Assume that this happened if a task with a
        // health check exited with 0 and was never seen running. A task that no poll saw before its end may have run
        // unseen.
        let is_checked_if_unseen = false;
        let has_never_passed =
            self.may_be_unhealthy(task, is_checked_if_unseen) && !self.has_run(task);
        if !task.error().is_unhealthy() && !has_never_passed {
            return None;
        }

        let life = self.0.get(&task.id);
        let started_at = life.and_then(|it| it.started_at);
        let delays = life.map_or(delays, |it| it.delays);
        Some(HealthFailure {
            lifetime: task.age.saturating_sub(started_at.unwrap_or(0)),
            is_exact: started_at.is_some(),
            // Without an observation, go by its age. Assume that a task that is never healthy ends within its delays
            // plus the time to pull its image.
            was_healthy: life.map_or(task.age > delays.total.saturating_add(PULL), |it| it.has_run),
            start_period: delays.start_period,
        })
    }
}

/// The time that pulling an image can add to the age of a task.
const PULL: u64 = 120_000;
