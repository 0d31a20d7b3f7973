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
    /// Returns how long requests to a service fail during an `update` that finishes, in milliseconds. Returns `None` if
    /// the outage does not end with the update.
    pub fn outage(&self, update: &Update, assumptions: Assumptions) -> Option<Outage> {
        // Without a health check, a new task gets requests while its program is still starting.
        let unready = if self.has_health_check == Some(false) { assumptions.start } else { 0 };
        match self.way {
            // No way from the outside is known, so assume that only other services call it. They lose the last task
            // when Swarm withdraws its address, which is before it has stopped.
            RequestPath::None if update.course.min_running == 0 => {
                Some(sweep(&lives(update, unready, 0), |at| at))
            }
            RequestPath::None => Some(Outage::default()),
            // The proxy keeps the addresses of the old tasks until it restarts.
            RequestPath::ResolvedOnce(_) => None,
            // The old task still holds the port, so the new one needs another node, and the port moves for good.
            RequestPath::HostPort if update.start_first => None,
            RequestPath::HostPort => Some(of_host_ports(update)),
            // The virtual IP follows each change at once, so it never uses a task that is closing.
            RequestPath::VirtualAddress => Some(sweep(&lives(update, unready, 0), |at| at)),
            // Traefik only notices a change at its next poll, and can use an old task until then. A period of 0 would
            // divide by zero.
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

/// Returns for each old and new task of an update when Swarm lists it for requests, and when its program answers them.
/// Times are in milliseconds.
///
/// A new task is listed for the time `unready` before it answers, and an old one stops answering at the time `closing`
/// before its exit.
fn lives(update: &Update, unready: u64, closing: u64) -> Vec<Life> {
    // The time of the first such event in each slot, or on each node. In reverse order, it overwrites the later ones.
    let first_times = |what: Happens| -> BTreeMap<_, _> {
        update.steps.iter().rev().filter(|it| it.what == what).map(|it| (it.place, it.at)).collect()
    };
    let told_to_stop = first_times(Happens::Stops);
    let exited = first_times(Happens::Stopped);

    // Each event is moved 1 ms later, so that the time 0 stands for the state before the update.
    let mut tasks = Vec::new();
    for track in &update.tracks {
        for &(start, _, is_new) in &track.runs {
            if is_new {
                // With `stop-first`, `start` is when the task is ready, so it is listed `unready` earlier. With
                // `start-first`, it is when the old task is told to stop, which happens once the new one is listed.
                let listed =
                    1 + if update.start_first { start } else { start.saturating_sub(unready) };
                tasks.push(Life {
                    listed: listed..NEVER,
                    answers: listed.saturating_add(unready)..NEVER,
                });
            } else {
                // Swarm withdraws an old task when it tells it to stop, but the task answers until it closes.
                let closed =
                    exited.get(&track.place).map_or(NEVER, |it| it.saturating_sub(closing) + 1);
                let withdrawn = told_to_stop.get(&track.place).map_or(closed, |it| it + 1);
                tasks.push(Life { listed: 0..withdrawn, answers: 0..closed });
            }
        }
    }
    tasks
}

/// Returns the worst outage behind a proxy that polls for the list of tasks once in each `period`.
///
/// The outage depends on the *phase*, which is the moment within the period at which the proxy polls. It is worst if a
/// poll just misses a change of the list, so the phases of up to `MAX_PHASES` of those changes are tried.
fn with_polling(lives: &[Life], period: u64) -> Outage {
    // 0 and `NEVER` stand for before and after the update, and are no changes to notice.
    let is_event = |at: &u64| !matches!(*at, 0 | NEVER);
    let events = lives.iter().flat_map(|it| [it.listed.start, it.listed.end]).filter(is_event);
    let phases: BTreeSet<u64> = events.take(MAX_PHASES).map(|it| it % period).collect();

    let outages = phases.into_iter().map(|phase| {
        sweep(lives, |at| {
            if is_event(&at) {
                // The proxy notices it at the next poll. A poll at the same moment misses it.
                let since_last_poll = (at % period + period - phase) % period;
                at.saturating_add(period - since_last_poll)
            } else {
                at
            }
        })
    });

    outages
        .fold(Outage::default(), |a, b| Outage { all: a.all.max(b.all), some: a.some.max(b.some) })
}

/// Adds up the times in which all requests fail, and in which at least some do, given the `lives` of the tasks in an
/// update. `noticed` returns when the load balancer learns of an event that happens at a given time.
fn sweep(lives: &[Life], noticed: impl Fn(u64) -> u64) -> Outage {
    let changes = count_changes(lives, noticed);

    let mut outage = Outage::default();
    // `used` counts the tasks that get requests, and `working` those among them that answer. Both stay the same from
    // one change until the next.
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

/// Returns, for each moment from 0 on, the change in the number of tasks that get requests (`used`), and in the number
/// of those that also answer (`working`). `noticed` returns when the load balancer learns that Swarm has listed or
/// withdrawn a task.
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

    // `NEVER` only marks the intervals that outlast the update, and is not a moment to count up to.
    changes.remove(&NEVER);
    changes
}
