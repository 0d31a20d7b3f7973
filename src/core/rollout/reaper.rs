//! The task reaper, which deletes removed tasks and trims the history of each slot.
//!
//! `SwarmKit`: `manager/orchestrator/taskreaper/task_reaper.go`.

use crate::cluster::TaskState;
use crate::rollout::clock::Timer;
use crate::rollout::run::Run;
use crate::rollout::timeline::Place;
use std::collections::BTreeSet;

/// The number of tasks kept per slot, which is Swarm's default task history limit.
const HISTORY_LIMIT: usize = 5;
/// How long the reaper waits for further events before it runs, in milliseconds.
const DEBOUNCE: u64 = 250;

/// The slots and tasks that the next run of the reaper has to examine.
#[derive(Debug, Default)]
pub(super) struct Reaper {
    places: BTreeSet<(u32, Place)>,
    tasks: BTreeSet<u32>,
    turn: u64,
}

impl Run<'_> {
    /// Queues the slot or node of a newly created task.
    pub(super) fn reap_place(&mut self, task: u32) {
        let record = &self.world.tasks[task as usize];
        self.reaper.places.insert((record.service, record.place));
        self.reap_later();
    }

    /// Queues a changed task for deletion if it is marked for removal and has stopped.
    pub(super) fn reap_task(&mut self, task: u32) {
        let record = &self.world.tasks[task as usize];
        if record.desired == TaskState::Remove && !record.is_deleted && !record.occupies() {
            self.reaper.tasks.insert(task);
            self.reap_later();
        }
    }

    fn reap_later(&mut self) {
        self.reaper.turn = self.world.clock.turn();
        self.world.clock.after(DEBOUNCE, Timer::Reap { turn: self.reaper.turn });
    }

    pub(super) fn reap(&mut self, turn: u64) {
        if self.reaper.turn != turn {
            return;
        }
        for task in std::mem::take(&mut self.reaper.tasks) {
            self.world.delete(task);
        }
        for (service, place) in self.reaper.places.clone() {
            self.reap_history(service, place);
        }
    }

    fn reap_history(&mut self, service: u32, place: Place) {
        let owner = &self.world.services[service as usize];
        let policy = owner.spec.task_template.restart_policy.as_ref();
        let attempts = policy.and_then(|it| it.max_attempts).unwrap_or_default();
        let kept = if attempts > 0 { (attempts as usize).saturating_add(1) } else { HISTORY_LIMIT };
        let tasks = owner.places.get(&place).cloned().unwrap_or_default();
        if owner.is_removed || tasks.len() <= kept {
            self.reaper.places.remove(&(service, place));
            return;
        }
        let record = |task: u32| &self.world.tasks[task as usize];
        let is_live =
            |task: u32| !record(task).is_over() && record(task).desired <= TaskState::Running;
        // A task that is still shutting down is kept.
        let is_spent =
            |&task: &u32| record(task).is_over() || !(is_live(task) || record(task).occupies());
        let surplus = tasks.len() - kept;
        let oldest: Vec<u32> = tasks.iter().copied().filter(is_spent).take(surplus).collect();
        // The slot stays queued if several live tasks are older than the history that is left.
        let older = tasks.iter().take_while(|it| Some(*it) != oldest.get(surplus - 1));
        if older.filter(|&&it| is_live(it)).count() <= 1 {
            self.reaper.places.remove(&(service, place));
        }
        for task in oldest {
            self.world.delete(task);
        }
    }
}
