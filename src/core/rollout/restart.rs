//! The restart supervisor, which replaces ended tasks according to the restart policy.
//!
//! `SwarmKit`: `manager/orchestrator/restart/restart.go`.

use crate::cluster::{Availability, NodeStatus, TaskState};
use crate::rollout::clock::{Timer, millis};
use crate::rollout::dead_end::PATIENCE;
use crate::rollout::run::RolloutRun;
use crate::rollout::state::Notification;
use crate::rollout::task::RolloutTask;
use crate::rollout::timeline::SlotOrNode;
use crate::swarm::spec::RestartPolicy;
use crate::swarm::task_history::attempt_limit;
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;

/// The default restart delay, in milliseconds.
const DEFAULT_DELAY: u64 = 5_000;

/// The state of the restart supervisor.
#[derive(Debug, Default)]
pub(super) struct RestartSupervisor {
    /// The delayed starts, keyed by the task that will be started.
    pub(super) delays: BTreeMap<u32, Delay>,
    /// Maps a stopping task to the tasks that are waiting for it.
    waiters: BTreeMap<u32, Vec<u32>>,
    /// The restarts that count toward `max_attempts`, by service and place.
    charges: FxHashMap<(u32, SlotOrNode), Charges>,
}

/// The restarts of one place. Only the version that was restarted last has any.
#[derive(Debug, Default)]
struct Charges {
    version: u32,
    /// The times at which the replacements were created, in milliseconds and in ascending order.
    times: Vec<u64>,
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

impl RolloutRun<'_> {
    /// Shuts down a task, and creates its replacement if the restart policy allows it.
    pub(super) fn restart(&mut self, task: u32) {
        // The task is still waiting for its own delayed start, so the restart is left to `start_if_due`.
        if let Some(delay) = self.restarts.delays.get_mut(&task) {
            delay.is_over = true;
            return;
        }

        let old = &self.state.tasks[task as usize];
        let service = old.service;
        let place = old.place;
        // A task that is gone or was already told to stop needs no replacement, and neither does a removed service.
        if old.is_deleted || !old.is_wanted() || self.state.services[service as usize].is_removed {
            return;
        }

        self.state.set_desired_state(task, TaskState::Shutdown);
        if self.may_restart(task) {
            // With the desired state `Ready`, the replacement is placed and prepared, but starts only after the
            // delay.
            let new = self.state.create(service, place, TaskState::Ready);
            self.count_attempt(new);
            let (wait, waits_for_old) = self.handover(task);
            self.delay(Some(task), new, wait, waits_for_old);
        }
    }

    /// Returns the milliseconds for which the replacement of `old` is delayed, and whether it also
    /// waits if `old` has not stopped by then.
    fn handover(&self, old: u32) -> (u64, bool) {
        let node = self.state.tasks[old as usize].node.and_then(|it| self.state.node(it));
        let is_drained = node.is_some_and(|it| it.availability.value == Availability::Drain);
        let is_down = node.is_some_and(|it| it.state.value == NodeStatus::Down);
        let delay = self.policy(old).and_then(|it| it.delay).map_or(DEFAULT_DELAY, millis);
        (if is_drained { 0 } else { delay }, !is_down)
    }

    /// Counts the creation of `task` as a restart, if its policy limits them.
    fn count_attempt(&mut self, task: u32) {
        if self.policy(task).and_then(attempt_limit).is_none() {
            return;
        }
        let RolloutTask { service, place, version, created, .. } = self.state.tasks[task as usize];
        let charges = self.restarts.charges.entry((service, place)).or_default();
        if charges.version != version {
            *charges = Charges { version, times: Vec::new() };
        }
        charges.times.push(created);
    }

    /// Returns the number of restarts that count against `task`. If `window` is above 0, a restart
    /// counts for only that many milliseconds.
    fn attempts(&self, task: u32, window: u64) -> usize {
        let RolloutTask { service, place, version, .. } = self.state.tasks[task as usize];
        let charges = self.restarts.charges.get(&(service, place));
        let Some(Charges { times, .. }) = charges.filter(|it| it.version == version) else {
            return 0;
        };
        let is_expired = |at: &u64| window > 0 && self.state.clock.now - at >= window;
        times.len() - times.partition_point(is_expired)
    }

    /// Returns the restart policy of the spec from which `task` was created.
    fn policy(&self, task: u32) -> Option<&RestartPolicy> {
        self.state.spec_of(task).task_template.restart_policy.as_ref()
    }

    /// Whether the restart policy allows `task` to be replaced.
    pub(super) fn may_restart(&self, task: u32) -> bool {
        let Some(policy) = self.policy(task) else { return true };
        match (policy.condition.as_str(), self.state.tasks[task as usize].state) {
            ("none", _) | ("on-failure", TaskState::Complete) => false,
            _ => attempt_limit(policy)
                .is_none_or(|limit| self.attempts(task, policy.window.map_or(0, millis)) < limit),
        }
    }

    /// Starts `task` after `delay` milliseconds. If `waits` is set, it also waits for the `old` task to stop, but for
    /// at most a minute, as Swarm does.
    pub(super) fn delay(&mut self, old: Option<u32>, task: u32, delay: u64, waits: bool) {
        let earlier_delay = self.restarts.delays.remove(&task);
        let runs = |old: &u32| !self.state.tasks[*old as usize].is_over();
        let old = old.filter(|it| waits && runs(it));

        // The timers carry this token, so that those of an earlier delay are ignored.
        let turn = self.state.clock.turn();
        if let Some(old) = old {
            self.restarts.waiters.entry(old).or_default().push(task);
            self.state.clock.after(PATIENCE, Timer::OldTaskTimeout { task, turn });
        }
        if delay > 0 {
            self.state.clock.after(delay, Timer::RestartDelayOver { task, turn });
        }

        let is_delay_over = delay == 0;
        let is_old_stopped = old.is_none();
        // If the task ended during an earlier delay, it must still be restarted after this one.
        let is_over = earlier_delay.is_some_and(|it| it.is_over);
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
        let tasks = &self.state.tasks;
        let waiters = self.restarts.waiters.keys();
        let on_it = waiters.filter(|&&it| tasks[it as usize].node == Some(node));
        for old in on_it.copied().collect::<Vec<_>>() {
            self.stopped(old);
        }
    }

    pub(super) fn forget(&mut self, task: u32) {
        if self.restarts.delays.remove(&task).is_some() {
            self.state.changes.push_back(Notification::Started(task));
        }
    }

    pub(super) fn forget_service(&mut self, service: u32) {
        self.restarts.charges.retain(|(owner, _), _| *owner != service);
    }

    /// Starts a task that was held back, once its restart delay has passed and it has stopped waiting for the old
    /// task.
    fn start_if_due(&mut self, task: u32) {
        let delay = self.restarts.delays.get(&task);
        let Some(delay) = delay.filter(|it| it.is_delay_over && it.is_old_stopped) else { return };
        let has_ended_while_waiting = delay.is_over;
        self.restarts.delays.remove(&task);
        self.state.changes.push_back(Notification::Started(task));

        let record = &self.state.tasks[task as usize];
        let is_job = self.state.services[record.service as usize].spec.mode.is_job();
        let wanted = if is_job { TaskState::Complete } else { TaskState::Running };
        // States are ordered by a task's life. A later desired state, such as `Shutdown`, must not be undone.
        if record.desired < TaskState::Running {
            self.state.set_desired_state(task, wanted);
        }
        // Carry out the restart that was postponed, unless the task has been told to stop since.
        if has_ended_while_waiting && self.state.tasks[task as usize].desired <= wanted {
            self.restart(task);
        }
    }
}
