//! The task reaper, which deletes removed tasks and trims the history of each slot.
//!
//! `SwarmKit`: `manager/orchestrator/taskreaper/task_reaper.go`.

use crate::cluster::TaskState;
use crate::rollout::clock::Timer;
use crate::rollout::run::RolloutRun;
use crate::rollout::task::RolloutTask;
use crate::rollout::timeline::SlotOrNode;
use crate::swarm::task_history::history_limit;
use std::collections::BTreeSet;

/// How long the reaper waits for further events before it runs, in milliseconds.
const DEBOUNCE: u64 = 250;

/// The slots and tasks that the next run of the reaper has to examine.
#[derive(Debug, Default)]
pub(super) struct Reaper {
    places: BTreeSet<(u32, SlotOrNode)>,
    tasks: BTreeSet<u32>,
    turn: u64,
}

/// How far a task is on its way into the history of its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// It is meant to run, and has not ended.
    Live,
    /// It is meant to end, but still occupies its node.
    Stopping,
    /// It is only history, and can be deleted.
    Spent,
}

impl Stage {
    fn of(task: &RolloutTask) -> Self {
        match task.desired {
            it if it <= TaskState::Running && !task.is_over() => Self::Live,
            _ if task.occupies() => Self::Stopping,
            _ => Self::Spent,
        }
    }
}

impl RolloutRun<'_> {
    /// Queues the slot or node of a newly created task.
    pub(super) fn reap_place(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        self.reaper.places.insert((record.service, record.place));
        self.reap_later();
    }

    /// Queues a changed task for deletion if it is marked for removal and has stopped.
    pub(super) fn reap_task(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        if record.desired == TaskState::Remove && !record.is_deleted && !record.occupies() {
            self.reaper.tasks.insert(task);
            self.reap_later();
        }
    }

    fn reap_later(&mut self) {
        self.reaper.turn = self.state.clock.turn();
        self.state.clock.after(DEBOUNCE, Timer::Reap { turn: self.reaper.turn });
    }

    pub(super) fn reap(&mut self, turn: u64) {
        if self.reaper.turn != turn {
            return;
        }
        for task in std::mem::take(&mut self.reaper.tasks) {
            self.state.delete(task);
        }
        for (service, place) in self.reaper.places.clone() {
            self.reap_history(service, place);
        }
    }

    /// Trims the task history of one `place`, which is a slot of a replicated service or a node of a global one. If
    /// it has more tasks than Swarm keeps, this deletes the oldest *spent* ones, which have ended or will never
    /// start.
    fn reap_history(&mut self, service: u32, place: SlotOrNode) {
        let record = &self.state.services[service as usize];
        let tasks = record.places.get(&place).map_or(&[][..], Vec::as_slice);
        let limit = history_limit(&record.spec.task_template);
        // All tasks of a removed service are deleted anyway, once they have stopped.
        let excess = if record.is_removed { 0 } else { tasks.len().saturating_sub(limit) };

        let all = |stage| {
            let records = &self.state.tasks;
            tasks.iter().copied().filter(move |&it| Stage::of(&records[it as usize]) == stage)
        };
        let spent: Vec<u32> = all(Stage::Spent).take(excess).collect();
        // Swarm examines the place again in the next run if it has seen several live tasks, as during a `start-first`
        // update, because one of them may soon end. It goes through the tasks from the oldest, and sees none after it
        // has found enough spent ones.
        let last_seen = if spent.len() == excess { spent.last() } else { None };
        let seen_live = all(Stage::Live).filter(|it| last_seen.is_none_or(|last| it < last));
        let stays_queued = excess > 0 && seen_live.count() > 1;
        if !stays_queued {
            self.reaper.places.remove(&(service, place));
        }

        for task in spent {
            self.state.delete(task);
        }
    }
}
