//! The result of a simulation: all events, and a summary for each service.

use crate::cluster::{TaskState, UpdateState};
use crate::sentence::Sentence;
use std::rc::Rc;

/// The record of a simulated rollout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The events in chronological order.
    pub events: Vec<Event>,
    /// The initial services, followed by those that were created.
    pub services: Vec<RolloutSummary>,
    /// Every task that existed at any time.
    pub tasks: Vec<TaskName>,
    /// The node and state of each initial task. These are the first entries of `tasks`.
    pub starts: Vec<(u32, TaskState)>,
    /// The name of every node that existed at any time.
    pub nodes: Vec<String>,
    /// Whether the simulation stopped early because it reached the limit on tasks or events.
    pub is_cut: bool,
}

/// An entry in a timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Milliseconds from the start.
    pub at: u64,
    /// An index into [`Timeline::services`].
    pub service: Option<u32>,
    /// An index into [`Timeline::tasks`].
    pub task: Option<u32>,
    pub what: RolloutEventKind,
}

/// The content of an [`Event`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RolloutEventKind {
    /// A step of the scenario was applied, such as `update` or `node`.
    Step(&'static str),
    /// The manager refused the step with this message.
    Refused(String),
    Update(Status),
    Created(TaskState),
    /// The desired state of the task changed from the first value to the second.
    Wanted(TaskState, TaskState),
    /// The state of the task changed. Holds the old state, the new state, the node and the error.
    State(TaskState, TaskState, Option<u32>, &'static str),
    /// The task is pending with this message.
    Waits(Rc<str>),
    /// The task was deleted.
    Deleted,
}

/// Identifies a task by its service, its slot or node, and a sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskName {
    pub service: u32,
    pub place: SlotOrNode,
    /// The 1-based sequence number among the tasks of this slot or node.
    pub number: u32,
    pub image: Rc<str>,
}

/// The position in a service that successive tasks fill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SlotOrNode {
    /// A slot of a replicated service.
    Slot(u64),
    /// A node of a global service, as an index into [`Timeline::nodes`].
    Node(u32),
}

/// The update status of a service, as Swarm reports it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    pub state: UpdateState,
    /// Swarm's message, without the name of the task. [`Timeline::sentence`] completes it.
    pub message: String,
    /// The task that caused this status. Its name completes the message.
    pub task: Option<u32>,
}

/// The summary of a rollout for one service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RolloutSummary {
    pub service: String,
    /// The final status of the last update.
    pub update: Option<Status>,
    /// The time at which the last update ended, or `None` if it did not.
    pub done_at: Option<u64>,
    /// The number of running tasks at the start. As in Swarm, this includes tasks on lost nodes.
    pub initial_running: u64,
    /// The lowest number of running tasks at any time.
    pub min_running: u64,
    pub max_running: u64,
    pub end_running: u64,
    /// The highest number of old and new tasks that held resources at the same time.
    pub max_alive: u64,
    pub tasks_created: u64,
    /// The total time for which fewer tasks ran than at the start, in milliseconds.
    pub below_initial: u64,
    /// The state and image of each task that should be running at the end, sorted by slot.
    pub last: Vec<(TaskState, Rc<str>)>,
    /// The placed and pending tasks at the end, sorted by slot.
    pub left: Vec<Left>,
    /// The tasks that the update is still waiting for at the end.
    pub stuck: Vec<Stuck>,
}

/// A task that remains at the end of a simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Left {
    /// An index into [`Timeline::tasks`].
    pub task: u32,
    pub place: SlotOrNode,
    pub node: Option<u32>,
    pub state: TaskState,
    pub desired: TaskState,
    /// Swarm's message for a pending task. Empty for other tasks.
    pub message: Rc<str>,
    /// Whether the task was created from the final spec of its service.
    pub is_current: bool,
}

/// A task that blocks an update. Swarm waits forever and does not apply the failure action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stuck {
    /// An index into [`Timeline::tasks`].
    pub task: u32,
    pub state: TaskState,
    /// Swarm's message for a pending task. Empty for other tasks.
    pub message: Rc<str>,
    /// The indexes of the filters that reject at least one node.
    pub refused: Vec<usize>,
}

impl Status {
    /// If `task` is given, its name is appended to `message` when the status is displayed.
    pub(super) fn new(state: UpdateState, message: impl Into<String>, task: Option<u32>) -> Self {
        Self { state, message: message.into(), task }
    }
}

impl Left {
    /// Returns Swarm's message for a pending task. It is empty for other tasks.
    pub fn sentence(&self) -> Sentence {
        (*self.message).into()
    }
}

impl Timeline {
    pub fn course(&self, service: &str) -> Option<&RolloutSummary> {
        self.services.iter().find(|it| it.service == service)
    }

    /// Returns the time and status with which the first update of `service` ended.
    ///
    /// The final status can be misleading: after a rollback, Swarm can clean up a slot and then
    /// report the update as completed.
    pub fn outcome(&self, service: &str) -> Option<(u64, &Status)> {
        let index = self.services.iter().position(|it| it.service == service)? as u32;
        self.events.iter().filter(|it| it.service == Some(index)).find_map(|event| {
            match &event.what {
                RolloutEventKind::Update(status) if status.state.is_over() => {
                    Some((event.at, status))
                }
                _ => None,
            }
        })
    }

    /// Returns the name of a task, such as `web.2#1` for the first task of slot 2.
    pub fn name(&self, task: u32) -> String {
        let Some(name) = self.tasks.get(task as usize) else { return String::new() };
        let service = self.services.get(name.service as usize).map_or("", |it| &it.service);
        match name.place {
            SlotOrNode::Slot(slot) => format!("{service}.{slot}#{}", name.number),
            SlotOrNode::Node(node) => {
                let node = self.nodes.get(node as usize).map_or("", String::as_str);
                format!("{service}.{node}#{}", name.number)
            }
        }
    }

    /// Returns the message of an update status, including the name of the task that caused it.
    pub fn sentence(&self, status: &Status) -> Sentence {
        let task = status.task.map_or_default(|it| self.name(it));
        format!("{}{task}", status.message).into()
    }
}
