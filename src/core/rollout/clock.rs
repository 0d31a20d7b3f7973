//! The virtual clock and its timers.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A scheduled event. Timers that are due at the same time fire in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timer {
    /// The scheduler's debounce interval has passed.
    Schedule {
        turn: u64,
    },
    /// The agent has finished preparing, starting, running or stopping a task.
    Agent {
        task: u32,
        turn: u64,
    },
    /// A node that was down retries a task.
    Wake {
        task: u32,
        turn: u64,
    },
    /// The restart delay has passed.
    RestartDelayOver {
        task: u32,
        turn: u64,
    },
    /// The one-minute wait for the previous task to stop has timed out.
    OldTaskTimeout {
        task: u32,
        turn: u64,
    },
    /// The update delay has passed for one worker.
    Worker {
        service: u32,
        turn: u64,
        worker: usize,
    },
    /// The monitoring period at the end of an update has passed.
    Watched {
        service: u32,
        turn: u64,
    },
    Step {
        step: usize,
    },
    /// The task reaper runs.
    Reap {
        turn: u64,
    },
}

/// The current time in milliseconds, and the pending timers.
#[derive(Debug, Default)]
pub(super) struct SimulationClock {
    pub(super) now: u64,
    timers: BinaryHeap<Reverse<(u64, Timer)>>,
    turns: u64,
}

impl SimulationClock {
    /// Schedules `timer` to fire after `wait` milliseconds.
    pub(super) fn after(&mut self, wait: u64, timer: Timer) {
        self.timers.push(Reverse((self.now.saturating_add(wait), timer)));
    }

    /// Returns a new unique token. A timer is stale if its owner has since stored a newer token.
    pub(super) fn turn(&mut self) -> u64 {
        self.turns += 1;
        self.turns
    }

    /// Advances to the next timer, unless it is after `until`. Appends all timers of that instant
    /// to `due`.
    pub(super) fn advance(&mut self, until: u64, due: &mut Vec<Timer>) {
        let Some(&Reverse((at, _))) = self.timers.peek() else { return };
        if at > until {
            return;
        }

        self.now = at;
        while let Some(&Reverse((next, timer))) = self.timers.peek()
            && next == at
        {
            self.timers.pop();
            due.push(timer);
        }
    }
}

/// Converts nanoseconds to milliseconds, rounding up. Negative values become zero.
pub(super) fn millis(nanoseconds: i64) -> u64 {
    u64::try_from(nanoseconds).unwrap_or_default().div_ceil(1_000_000)
}
