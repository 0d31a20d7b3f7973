//! Records in a snapshot what only the times of its tasks show: which tasks have not crashed yet, and which ended
//! through no fault of their version.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use serde_json::Value;

use crate::cluster::running::expectation::{
    ReplacedTask, TaskExpectation, has_recovered, is_crash,
};
use crate::cluster::running::times::unix_millis;
use crate::cluster::running::without_nulls;
use crate::cluster::snapshot::{Snapshot, is_same, text};
use crate::cluster::{TaskError, TaskState, UpdateState};
use crate::swarm::lifetime::Lifetime;

/// The field in the status of a task with which a snapshot marks it as between two crashes.
pub(super) const BETWEEN_CRASHES_MARK: &str = "BetweenCrashes";

/// The field that marks a task which [was interrupted](TaskExpectation::was_interrupted).
pub(super) const INTERRUPTED_MARK: &str = "Interrupted";

/// Records in the status of a snapshot's tasks what only their times show. A task is *interrupted* if it worked until
/// something like a reboot ended it. It is *between crashes* if it follows a crash loop and has not yet lived clearly
/// longer than the crashed tasks.
///
/// `now` is the time of the manager, in milliseconds since 1970.
pub(crate) fn mark_tasks(snapshot: &mut Snapshot, now: u64) {
    let services: FxHashMap<String, &Value> =
        snapshot.services.iter().flatten().map(|it| (text(it, "/ID"), it)).collect();

    let mut slots: BTreeMap<_, Vec<&mut Value>> = BTreeMap::new();
    for task in snapshot.tasks.iter_mut().flatten() {
        // The tasks of a global service have no slot, and replace each other on their node.
        let slot = task["Slot"].as_u64().map_or_else(|| text(task, "/NodeID"), |it| it.to_string());
        slots.entry((text(task, "/ServiceID"), slot)).or_default().push(task);
    }

    for ((id, _), mut tasks) in slots {
        let Some(service) = services.get(&id) else { continue };
        tasks.sort_by_cached_key(|it| text(it, "/CreatedAt"));

        for at in 1..tasks.len() {
            if was_interrupted(tasks[at - 1], tasks[at], service) {
                tasks[at - 1]["Status"][INTERRUPTED_MARK] = Value::Bool(true);
            } else if is_between_crashes(tasks[at], &tasks[..at], service, now) {
                tasks[at]["Status"][BETWEEN_CRASHES_MARK] = Value::Bool(true);
            }
        }
    }
}

fn was_interrupted(task: &Value, successor: &Value, service: &Value) -> bool {
    let state = state(task);
    if !matches!(state, TaskState::Failed | TaskState::Complete) {
        return false;
    }

    let replaced_after =
        unix_millis(&text(successor, "/CreatedAt")).and_then(|it| age_at(task, it));
    let Some((life, replaced_after)) = life(task).zip(replaced_after) else { return false };
    let error = error(task);
    expectation(task, service).was_interrupted(ReplacedTask { state, error, life, replaced_after })
}

/// Whether a `task` that has not crashed is probably just the next round of a crash loop: the tasks directly before it
/// crashed with the same spec, and it has not lived clearly longer than they did.
///
/// `earlier` has the previous tasks of its slot, the oldest first.
fn is_between_crashes(task: &Value, earlier: &[&mut Value], service: &Value, now: u64) -> bool {
    let update = UpdateState::read(&text(service, "/UpdateStatus/State"));
    let is_paused = update.is_paused();
    let (age, min_crashes) = match state(task) {
        // A single crash is no loop, unless it has stopped the update.
        TaskState::Running => (age_at(task, now), if is_paused { 1 } else { 2 }),
        // A task that Swarm has stopped would count as proof that its version worked. One earlier crash is enough to
        // doubt that.
        TaskState::Shutdown => (life(task), 1),
        _ => return false,
    };

    let crashed = earlier.iter().rev();
    let crashed =
        crashed.take_while(|it| has_crashed(it, service) && is_same(&it["Spec"], &task["Spec"]));
    let lives: Vec<u64> = crashed.map_while(|it| life(it)).collect();
    age.is_some_and(|it| !has_recovered(it, &lives, min_crashes))
}

fn has_crashed(task: &Value, service: &Value) -> bool {
    match state(task) {
        _ if task["Status"][INTERRUPTED_MARK] == true => false,
        // A server exits with 0 when Swarm stops it after a failed health check.
        TaskState::Complete => expectation(task, service).lifetime == Lifetime::Server,
        state => is_crash(state, error(task)),
    }
}

/// Returns the expectation for the version that a task was created from.
fn expectation(task: &Value, service: &Value) -> TaskExpectation {
    let mut spec = without_nulls(&service["Spec"]);
    if let Some((template, own)) = spec.get_mut("TaskTemplate").zip(task.get("Spec")) {
        *template = without_nulls(own);
    }
    TaskExpectation::of_spec(&serde_json::from_value(spec).unwrap_or_default())
}

fn state(task: &Value) -> TaskState {
    TaskState::read(&text(task, "/Status/State")).unwrap_or(TaskState::New)
}

fn error(task: &Value) -> TaskError<&str> {
    TaskError::reported(task["Status"]["Err"].as_str().unwrap_or_default(), None)
}

/// Returns the milliseconds from the creation of a task to its last state.
fn life(task: &Value) -> Option<u64> {
    age_at(task, unix_millis(&text(task, "/Status/Timestamp"))?)
}

fn age_at(task: &Value, time: u64) -> Option<u64> {
    Some(time.saturating_sub(unix_millis(&text(task, "/CreatedAt"))?))
}
