//! The tasks of a running service, and the template that each was created from.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cluster::running::activity::{self, TaskActivity};
use crate::cluster::running::crashes::{BETWEEN_CRASHES_MARK, INTERRUPTED_MARK};
use crate::cluster::running::database_outage::MISSED_DATABASE_MARK;
use crate::cluster::running::expectation::{is_crash, is_failed_pull};
use crate::cluster::{TaskError, TaskState};
use crate::swarm::spec::TaskSpec;

/// The tasks of one service, including the ended tasks that Swarm still lists.
#[derive(Clone, Debug, Default)]
pub struct Tasks {
    pub all: Vec<RunningTask>,
    /// Whether the template of each task is known.
    pub has_templates: bool,
}

/// A task in any state.
#[derive(Clone, Debug)]
pub struct RunningTask {
    /// `None` for the tasks of global services, and for slot 0 of a job.
    pub slot: Option<u64>,
    /// The id of its node. Empty until the task is scheduled.
    pub node: String,
    /// A task on a node that is down is `Orphaned` here. Swarm sets that state only after 24 hours.
    pub state: TaskState,
    pub desired: TaskState,
    /// Why the task is pending or has failed.
    pub error: TaskError,
    /// The template that the task was created from, if it differs from the service's current one.
    pub template: Option<Box<TaskSpec>>,
}

/// A slot, or the id of a node for a task without a slot.
pub(super) type TaskPosition<'a> = (Option<u64>, &'a str);

impl RunningTask {
    /// Returns its error, for asking what kind it is.
    #[doc(hidden)]
    pub fn error(&self) -> TaskError<&str> {
        self.error.borrowed()
    }

    /// Whether the task is running or expected to start.
    pub fn is_wanted(&self) -> bool {
        self.activity().is_active()
    }

    /// Whether the task is running and has not been asked to stop.
    pub fn is_up(&self) -> bool {
        self.activity() == TaskActivity::Running
    }

    /// Whether the task is up, and is not merely between two crashes.
    #[doc(hidden)]
    pub fn serves(&self) -> bool {
        self.is_up() && !self.is_between_crashes()
    }

    /// Whether the tasks before it have crashed, and it has not outlived them.
    pub(crate) fn is_between_crashes(&self) -> bool {
        self.error() == TaskError::BetweenCrashes
    }

    /// Whether a node may have started its container.
    pub(super) fn has_started(&self) -> bool {
        // Swarm also rejects a running task, if its node loses the label that it needs.
        let was_turned_away = self.state == TaskState::Rejected && !self.error().is_reassignment();
        self.state >= TaskState::Running && !was_turned_away && !self.node.is_empty()
    }

    /// Whether it worked, as far as is known, until Swarm stopped it or lost its node.
    pub(crate) fn was_stopped(&self) -> bool {
        let has_exited = self.state == TaskState::Complete || is_crash(self.state, self.error());
        self.has_started() && !self.is_wanted() && !has_exited && !self.is_between_crashes()
    }

    /// Whether its node could not pull the image.
    #[doc(hidden)]
    pub fn lacks_image(&self) -> bool {
        is_failed_pull(self.state, self.error())
    }

    /// Returns the name of the database that was down when this task crashed, if that is running again.
    #[doc(hidden)]
    pub fn missed_database(&self) -> Option<&str> {
        match self.error() {
            TaskError::Reported { missed_database, .. } => missed_database,
            _ => None,
        }
    }

    /// Whether the scheduler has found no node for the task.
    #[doc(hidden)]
    pub fn lacks_node(&self) -> bool {
        self.state == TaskState::Pending && self.is_wanted() && self.error() != TaskError::None
    }

    /// Whether the task may stay pending even if a node can take it. A forced update replaces it.
    #[doc(hidden)]
    pub fn may_be_forgotten(&self) -> bool {
        self.error() == TaskError::Forgotten
    }

    /// Whether Swarm still counts on the task. This includes a task that was rejected while it waited
    /// for its restart delay.
    pub(crate) fn is_desired(&self) -> bool {
        activity::is_desired(self.desired)
    }

    pub(super) fn position(&self) -> TaskPosition<'_> {
        (self.slot, if self.slot.is_none() { &self.node } else { "" })
    }

    fn activity(&self) -> TaskActivity {
        // `read` has applied the status of the node to `state`.
        TaskActivity::new(self.state, self.desired, false)
    }
}

impl Tasks {
    /// The tasks that are running or expected to start.
    pub fn wanted(&self) -> impl Iterator<Item = &RunningTask> {
        self.all.iter().filter(|it| it.is_wanted())
    }

    /// Returns the number of slots with a running task, and the number in which Swarm wants one. For a
    /// global service, it counts nodes.
    pub fn up(&self) -> (u64, u64) {
        let count = |test: fn(&RunningTask) -> bool| self.positions(test).len() as u64;
        (count(RunningTask::is_up), count(|it| it.is_desired() && it.state != TaskState::Complete))
    }

    fn positions(&self, test: fn(&RunningTask) -> bool) -> BTreeSet<TaskPosition<'_>> {
        self.all.iter().filter(|it| test(it)).map(RunningTask::position).collect()
    }
}

/// Returns the error that most of the tasks have, or `None` if none has an error. It names a missed database if
/// that is the most common form of the error.
pub(super) fn most_common_error<'a>(
    tasks: impl Iterator<Item = &'a RunningTask>,
) -> Option<String> {
    let mut counts_by_message: BTreeMap<&str, BTreeMap<_, usize>> = BTreeMap::new();
    for task in tasks.filter(|it| it.error().explains_absence()) {
        let forms = counts_by_message.entry(task.error().message()).or_default();
        *forms.entry(task.error()).or_default() += 1;
    }

    let forms = counts_by_message.into_values().max_by_key(|it| it.values().sum::<usize>())?;
    forms.into_iter().max_by_key(|(_, count)| *count).map(|(error, _)| error.to_string())
}

/// Reads a task of the Engine API, and corrects a state that would mislead. `down_nodes` has the IDs of the nodes
/// that are down, and `template` reads the task's `Spec`.
///
/// A task is *interrupted* if it worked until something like a reboot ended it, which says nothing against its
/// version. One that is *between crashes* runs now, but has not yet outlived the tasks that crashed before it.
pub(super) fn read(
    value: &Value,
    down_nodes: &BTreeSet<String>,
    template: impl Fn(&Value) -> Option<TaskSpec>,
) -> RunningTask {
    let text = |path: &str| value.pointer(path).and_then(Value::as_str).unwrap_or_default();
    let read_state = |path: &str| TaskState::read(text(path)).unwrap_or(TaskState::New);
    let reported = read_state("/Status/State");
    let desired = read_state("/DesiredState");
    let missed_database = value["Status"][MISSED_DATABASE_MARK].as_str();

    // The reported state can mislead: a task on a node that is down keeps its last one, such as `running`. The
    // marks are not Docker's. We add them to a snapshot, for what only the times of its tasks show.
    let (state, error) =
        match TaskActivity::new(reported, desired, down_nodes.contains(text("/NodeID"))) {
            // Swarm still wants this task, but its node is down.
            TaskActivity::Stranded => (TaskState::Orphaned, TaskError::NodeDown),
            // This one was asked to stop, and its node is down, so it can't report the end.
            TaskActivity::Ended if reported <= TaskState::Running => {
                (TaskState::Orphaned, TaskError::None)
            }
            _ if value["Status"][INTERRUPTED_MARK] == true => {
                (TaskState::Shutdown, TaskError::None)
            }
            _ if value["Status"][BETWEEN_CRASHES_MARK] == true => {
                (reported, TaskError::BetweenCrashes)
            }
            _ => (reported, TaskError::reported(text("/Status/Err"), missed_database)),
        };

    RunningTask {
        // The task of a global service has no slot. A slot of 0 is treated like an absent one.
        slot: value.get("Slot").and_then(Value::as_u64).filter(|it| *it > 0),
        node: text("/NodeID").to_owned(),
        state,
        desired,
        error: error.map(|it| (*it).to_owned()),
        template: value.get("Spec").and_then(template).map(Box::new),
    }
}
