//! The restart supervisor, which replaces ended tasks according to the restart policy.
//!
//! `SwarmKit`: `manager/orchestrator/restart/restart.go`.

use crate::cluster::{Availability, NodeStatus, TaskState};
use crate::rollout::clock::{Timer, millis};
use crate::rollout::dead_end::PATIENCE;
use crate::rollout::run::Run;
use crate::rollout::timeline::Place;
use crate::rollout::world::Change;
use crate::swarm::spec::RestartPolicy;
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;

/// The default restart delay, in milliseconds.
const DEFAULT_DELAY: u64 = 5_000;

/// The state of the restart supervisor.
#[derive(Debug, Default)]
pub(super) struct Restarts {
    /// The delayed starts, keyed by the task that will be started.
    pub(super) delays: BTreeMap<u32, Delay>,
    /// Maps a stopping task to the tasks that are waiting for it.
    waiters: BTreeMap<u32, Vec<u32>>,
    history: FxHashMap<(u32, Place), History>,
}

/// The conditions that a task is waiting for before it starts.
#[derive(Debug)]
pub(super) struct Delay {
    turn: u64,
    old: Option<u32>,
    is_delay_over: bool,
    is_old_stopped: bool,
    /// Whether the task ended before it was started, so that it must itself be restarted.
    is_over: bool,
}

/// The restarts of a slot or node since it last got another version of the spec.
#[derive(Debug, Default)]
struct History {
    version: u32,
    /// The times of the restarts in milliseconds, in ascending order.
    at: Vec<u64>,
}

impl History {
    /// Counts the restarts of `version` that are later than `since`, or all of them.
    fn count(&self, version: u32, since: Option<u64>) -> u64 {
        let expired = self.at.partition_point(|&at| Some(at) <= since);
        if self.version == version { (self.at.len() - expired) as u64 } else { 0 }
    }

    fn add(&mut self, version: u32, at: u64) {
        if std::mem::replace(&mut self.version, version) != version {
            self.at.clear();
        }
        self.at.push(at);
    }
}

impl Run<'_> {
    /// Shuts down a task, and creates its replacement if the restart policy allows it.
    pub(super) fn restart(&mut self, task: u32) {
        if let Some(delay) = self.restarts.delays.get_mut(&task) {
            delay.is_over = true;
            return;
        }
        let record = &self.world.tasks[task as usize];
        let service = &self.world.services[record.service as usize];
        if record.is_deleted || !record.is_wanted() || service.is_removed {
            return;
        }
        let (place, owner, was_over) = (record.place, record.service, record.is_over());
        let node = record.node.and_then(|node| self.world.node(node));
        let is_drained = node.is_some_and(|it| it.availability.value == Availability::Drain);
        let is_down = node.is_some_and(|it| it.state.value == NodeStatus::Down);
        self.world.want(task, TaskState::Shutdown);
        if !self.may_restart(task) {
            return;
        }
        let next = self.world.create(owner, place, TaskState::Ready);
        self.record_restart(next);
        let policy = self.world.spec_of(task).task_template.restart_policy.as_ref();
        let delay = policy.and_then(|it| it.delay).map_or(DEFAULT_DELAY, millis);
        let delay = if is_drained { 0 } else { delay };
        self.delay(Some(task), next, delay, !is_down && !was_over);
    }

    /// Whether the restart policy allows `task` to be replaced.
    pub(super) fn may_restart(&self, task: u32) -> bool {
        let Some(policy) = &self.world.spec_of(task).task_template.restart_policy else {
            return true;
        };
        let record = &self.world.tasks[task as usize];
        let is_covered = match policy.condition.as_str() {
            "on-failure" => record.state != TaskState::Complete,
            condition => condition != "none",
        };
        let since = window(policy).and_then(|it| self.world.clock.now.checked_sub(it));
        let history = self.restarts.history.get(&(record.service, record.place));
        let used = history.map_or(0, |it| it.count(record.version, since));
        is_covered && attempts(policy).is_none_or(|most| used < most)
    }

    fn record_restart(&mut self, task: u32) {
        let policy = self.world.spec_of(task).task_template.restart_policy.as_ref();
        if policy.and_then(attempts).is_some() {
            let record = &self.world.tasks[task as usize];
            let history = self.restarts.history.entry((record.service, record.place));
            history.or_default().add(record.version, record.created);
        }
    }

    /// Starts `task` after `delay` milliseconds. If `waits` is set, also waits for `old` to stop.
    pub(super) fn delay(&mut self, old: Option<u32>, task: u32, delay: u64, waits: bool) {
        let before = self.restarts.delays.remove(&task);
        let runs = |old: &u32| !self.world.tasks[*old as usize].is_over();
        let old = old.filter(|it| waits && runs(it));
        let turn = self.world.clock.turn();
        if let Some(old) = old {
            self.restarts.waiters.entry(old).or_default().push(task);
            self.world.clock.after(PATIENCE, Timer::OldTaskTimeout { task, turn });
        }
        if delay > 0 {
            self.world.clock.after(delay, Timer::RestartDelayOver { task, turn });
        }
        let (is_delay_over, is_old_stopped) = (delay == 0, old.is_none());
        let is_over = before.is_some_and(|it| it.is_over);
        self.restarts
            .delays
            .insert(task, Delay { turn, old, is_delay_over, is_old_stopped, is_over });
        self.start_if_due(task);
    }

    pub(super) fn restart_delay_over(&mut self, task: u32, turn: u64) {
        if let Some(delay) = self.restarts.delays.get_mut(&task).filter(|it| it.turn == turn) {
            delay.is_delay_over = true;
            self.start_if_due(task);
        }
    }

    /// Stops waiting for the previous task, because the timeout has passed.
    pub(super) fn old_task_timeout(&mut self, task: u32, turn: u64) {
        if let Some(delay) = self.restarts.delays.get_mut(&task).filter(|it| it.turn == turn) {
            delay.is_old_stopped = true;
            self.start_if_due(task);
        }
    }

    /// Releases the tasks that are waiting for `old`, which has stopped or lost its node.
    pub(super) fn stopped(&mut self, old: u32) {
        for task in self.restarts.waiters.remove(&old).unwrap_or_default() {
            if let Some(delay) =
                self.restarts.delays.get_mut(&task).filter(|it| it.old == Some(old))
            {
                delay.is_old_stopped = true;
                self.start_if_due(task);
            }
        }
    }

    pub(super) fn lost_node(&mut self, node: u32) {
        let tasks = &self.world.tasks;
        let waiters = self.restarts.waiters.keys();
        let on_it = waiters.filter(|&&it| tasks[it as usize].node == Some(node));
        for old in on_it.copied().collect::<Vec<_>>() {
            self.stopped(old);
        }
    }

    pub(super) fn forget(&mut self, task: u32) {
        if self.restarts.delays.remove(&task).is_some() {
            self.world.changes.push_back(Change::Started(task));
        }
    }

    pub(super) fn forget_service(&mut self, service: u32) {
        self.restarts.history.retain(|it, _| it.0 != service);
    }

    fn start_if_due(&mut self, task: u32) {
        let delay = self.restarts.delays.get(&task);
        let Some(delay) = delay.filter(|it| it.is_delay_over && it.is_old_stopped) else { return };
        let is_over = delay.is_over;
        self.restarts.delays.remove(&task);
        self.world.changes.push_back(Change::Started(task));
        let record = &self.world.tasks[task as usize];
        let is_job = self.world.services[record.service as usize].spec.mode.is_job();
        let wanted = if is_job { TaskState::Complete } else { TaskState::Running };
        if record.desired < TaskState::Running {
            self.world.want(task, wanted);
        }
        if is_over && self.world.tasks[task as usize].desired <= wanted {
            self.restart(task);
        }
    }
}

/// Returns the most restarts that the policy allows, or `None` if there is no limit.
fn attempts(policy: &RestartPolicy) -> Option<u64> {
    policy.max_attempts.filter(|it| *it > 0)
}

fn window(policy: &RestartPolicy) -> Option<u64> {
    policy.window.map(millis).filter(|it| *it > 0)
}
