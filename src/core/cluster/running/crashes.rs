//! Tells which tasks have failed, and which only seem to work because they have not crashed yet.

use std::collections::BTreeMap;

use rustc_hash::FxHashSet;
use serde_json::Value;

use crate::cluster::TaskState;
use crate::cluster::running::times::unix_millis;
use crate::cluster::snapshot::{Snapshot, is_same, text};

/// The error of a task that Swarm takes off its node before it runs. Another task follows.
const REASSIGNED: &str = "assigned node no longer meets constraints";

/// The error of a task that stopped normally but could not leave its network.
const NETWORK_CLEANUP: &str = "error while removing network";

/// The field in the status of a task with which a snapshot marks it as between two crashes.
pub(super) const MARK: &str = "BetweenCrashes";

/// The error shown for such a task. Swarm itself records none.
pub(super) const BETWEEN_CRASHES: &str = "each task crashes soon after its start";

/// A task that lived for more milliseconds than this before it failed is not in a crash loop.
const MAX_LIFE: u64 = 10 * 60_000;

/// The milliseconds by which a task has to outlive those before it, at least. This covers the default restart delay.
const MIN_MARGIN: u64 = 10_000;

/// Whether a task in this state, and with this error, has failed.
pub(crate) fn is_failure(state: TaskState, error: &str, must_keep_running: bool) -> bool {
    match state {
        TaskState::Failed | TaskState::Rejected => {
            !error.contains(REASSIGNED) && !error.contains(NETWORK_CLEANUP)
        }
        TaskState::Complete => must_keep_running,
        _ => false,
    }
}

/// Marks each task that follows crashes of its version, and has not outlived them. It may still run, or may have been
/// replaced. `now` is the time of the manager, in milliseconds since 1970.
pub(crate) fn mark_crash_loops(snapshot: &mut Snapshot, now: u64) {
    let services = snapshot.services.iter().flatten();
    let paused = services.filter(|it| text(it, "/UpdateStatus/State").ends_with("paused"));
    let paused: FxHashSet<String> = paused.map(|it| text(it, "/ID")).collect();

    let mut slots: BTreeMap<_, Vec<&mut Value>> = BTreeMap::new();
    for task in snapshot.tasks.iter_mut().flatten() {
        let slot = task["Slot"].as_u64().map_or_else(|| text(task, "/NodeID"), |it| it.to_string());
        slots.entry((text(task, "/ServiceID"), slot)).or_default().push(task);
    }

    for ((service, _), mut tasks) in slots {
        tasks.sort_by_cached_key(|it| text(it, "/CreatedAt"));
        for at in 1..tasks.len() {
            if is_between_crashes(tasks[at], &tasks[..at], paused.contains(&service), now) {
                tasks[at]["Status"][MARK] = Value::Bool(true);
            }
        }
    }
}

/// Judges a task by the `earlier` ones of its slot.
fn is_between_crashes(task: &Value, earlier: &[&mut Value], is_paused: bool, now: u64) -> bool {
    let (age, min_crashes) = match state(task) {
        // A single crash is no loop, unless it has stopped the update.
        TaskState::Running => (age_at(task, now), if is_paused { 1 } else { 2 }),
        TaskState::Shutdown => (life(task), 1),
        _ => return false,
    };

    let life_until_crash = |other: &Value| {
        let has_crashed = is_failure(state(other), &text(other, "/Status/Err"), false);
        if has_crashed && is_same(&other["Spec"], &task["Spec"]) { life(other) } else { None }
    };
    let lives = earlier.iter().rev().map_while(|it| life_until_crash(it));
    let lives: Vec<u64> = lives.take_while(|it| *it <= MAX_LIFE).collect();

    let longest = lives.iter().copied().max().unwrap_or_default();
    let proven_after = longest + MIN_MARGIN.max(longest / 2);
    lives.len() >= min_crashes && age.is_some_and(|it| it <= proven_after)
}

fn state(task: &Value) -> TaskState {
    TaskState::read(&text(task, "/Status/State")).unwrap_or(TaskState::New)
}

/// Returns the milliseconds from the creation of a task to its last state.
fn life(task: &Value) -> Option<u64> {
    age_at(task, unix_millis(&text(task, "/Status/Timestamp"))?)
}

fn age_at(task: &Value, time: u64) -> Option<u64> {
    Some(time.saturating_sub(unix_millis(&text(task, "/CreatedAt"))?))
}
