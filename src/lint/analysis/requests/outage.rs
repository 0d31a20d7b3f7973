//! Computes from the timeline of an update when requests fail. Times are in milliseconds.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use swarm_plan_core::plan::{Assumptions, Happens, Update};

use crate::analysis::requests::{Entrance, RequestPath};

/// The end of an interval that outlasts the update.
const NEVER: u64 = u64::MAX;

/// The time before its exit at which a server stops accepting connections.
const CLOSING: u64 = 1_000;

/// The number of events of an update just before which a proxy is assumed to read the tasks.
const MAX_PHASES: usize = 32;

/// The time in which requests fail during one update, in the worst case.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outage {
    /// The total time in which every request to an address fails.
    pub all: u64,
    /// The total time in which at least some requests fail.
    pub some: u64,
}

/// The life of one task.
struct Life {
    /// When Swarm offers it for requests.
    listed: Range<u64>,
    /// When its program accepts them.
    answers: Range<u64>,
}

impl Entrance {
    /// Returns the outage during an update that finishes, or `None` if it does not end with the update.
    pub fn outage(&self, update: &Update, assumptions: Assumptions) -> Option<Outage> {
        let unready = if self.has_health_check == Some(false) { assumptions.start } else { 0 };
        match self.way {
            // Other services lose the last task when Swarm withdraws its address, which is before it has stopped.
            RequestPath::None if update.course.min_running == 0 => {
                Some(sweep(&lives(update, unready, 0), |at| at))
            }
            RequestPath::None => Some(Outage::default()),
            RequestPath::ResolvedOnce(_) => None,
            // The new task needs another node.
            RequestPath::HostPort if update.start_first => None,
            RequestPath::HostPort => Some(of_host_ports(update)),
            RequestPath::VirtualAddress => Some(sweep(&lives(update, unready, 0), |at| at)),
            RequestPath::Traefik { refresh, .. } => {
                let lives = lives(update, unready, CLOSING.min(assumptions.stop));
                Some(with_polling(&lives, refresh.max(1)))
            }
        }
    }
}

/// Returns the outage of ports in host mode. Each is closed from the end of one task to the start of the next.
fn of_host_ports(update: &Update) -> Outage {
    let pairs = update.tracks.iter().flat_map(|it| it.runs.iter().zip(it.runs.iter().skip(1)));
    let gaps: Vec<_> = pairs.map(|(&(_, end, _), &(start, ..))| end..start).collect();
    let all = gaps.iter().map(|it| it.end.saturating_sub(it.start)).max().unwrap_or(0);

    // Next to a task that always answers, only the gaps count as failures.
    let closed = gaps.into_iter().map(|listed| Life { listed, answers: 0..0 });
    let lives: Vec<_> = closed.chain([Life { listed: 0..NEVER, answers: 0..NEVER }]).collect();
    Outage { all, ..sweep(&lives, |at| at) }
}

/// Returns the lives of the old and new tasks. A new one is listed `unready` before it answers, and an old one stops
/// answering `closing` before its exit.
fn lives(update: &Update, unready: u64, closing: u64) -> Vec<Life> {
    let first = |what: Happens| -> BTreeMap<_, _> {
        update.steps.iter().rev().filter(|it| it.what == what).map(|it| (it.place, it.at)).collect()
    };
    let stops = first(Happens::Stops);
    let stopped = first(Happens::Stopped);

    let runs =
        update.tracks.iter().flat_map(|track| track.runs.iter().map(|it| (track.place, *it)));
    // All times are shifted, so that a proxy can read the tasks before the first event.
    let life = |(place, (start, _, is_new)): (_, (u64, u64, bool))| {
        if !is_new {
            let end = stopped.get(&place).map_or(NEVER, |it| it.saturating_sub(closing) + 1);
            return Life { listed: 0..stops.get(&place).map_or(end, |it| it + 1), answers: 0..end };
        }

        // With `start-first`, the old task stops as soon as the new one is listed.
        let listed = 1 + if update.start_first { start } else { start.saturating_sub(unready) };
        Life { listed: listed..NEVER, answers: listed.saturating_add(unready)..NEVER }
    };
    runs.map(life).collect()
}

/// Returns the worst outage behind a proxy that reads the tasks once in each `period`.
fn with_polling(lives: &[Life], period: u64) -> Outage {
    let is_event = |at: &u64| !matches!(*at, 0 | NEVER);
    let events = lives.iter().flat_map(|it| [it.listed.start, it.listed.end]).filter(is_event);
    let phases: BTreeSet<u64> = events.take(MAX_PHASES).map(|it| it % period).collect();

    // A reading misses an event that happens at the same moment.
    let outages = phases.into_iter().map(|phase| {
        sweep(lives, |at| {
            if is_event(&at) {
                at.saturating_add(period - (at % period + period - phase) % period)
            } else {
                at
            }
        })
    });

    outages
        .fold(Outage::default(), |a, b| Outage { all: a.all.max(b.all), some: a.some.max(b.some) })
}

/// Adds up the times in which requests go to no task, or to one that does not answer. `noticed` returns when the
/// balancer learns of an event.
fn sweep(lives: &[Life], noticed: impl Fn(u64) -> u64) -> Outage {
    let changes = count_changes(lives, noticed);

    let mut outage = Outage::default();
    let mut used = 0;
    let mut working = 0;
    for ((from, change), until) in changes.iter().zip(changes.keys().skip(1)) {
        used += change.used;
        working += change.working;

        if working == 0 {
            outage.all += until - from;
        }
        if working == 0 || working < used {
            outage.some += until - from;
        }
    }
    outage
}

/// How the numbers of tasks change at one moment.
#[derive(Default)]
struct CountChange {
    /// The tasks that get requests.
    used: i64,
    /// Those among them that answer.
    working: i64,
}

/// Returns the changes in the numbers of tasks by their time, starting at 0.
fn count_changes(lives: &[Life], noticed: impl Fn(u64) -> u64) -> BTreeMap<u64, CountChange> {
    let mut changes = BTreeMap::from([(0, CountChange::default())]);
    for Life { listed, answers } in lives {
        let used = noticed(listed.start)..noticed(listed.end);
        if !used.is_empty() {
            changes.entry(used.start).or_default().used += 1;
            changes.entry(used.end).or_default().used -= 1;
        }

        let working = used.start.max(answers.start)..used.end.min(answers.end);
        if !working.is_empty() {
            changes.entry(working.start).or_default().working += 1;
            changes.entry(working.end).or_default().working -= 1;
        }
    }

    changes.remove(&NEVER);
    changes
}
