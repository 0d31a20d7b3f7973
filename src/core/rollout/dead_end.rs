//! Classifies updates that never finish or that have a harmful side effect.

use crate::cluster::TaskState;
use crate::rollout::clock::millis;
use crate::rollout::timeline::{RolloutSummary, Stuck};
use crate::scheduler::FILTERS;
use crate::sentence::Sentence;
use crate::swarm::spec::ServiceSpec;
use std::rc::Rc;

/// How long the manager waits for an old task to stop before it starts the replacement, in
/// milliseconds.
pub const PATIENCE: u64 = 60_000;

/// A problem in an update. A stuck update neither fails nor rolls back: Swarm waits forever.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    pub kind: DeadEndKind,
    /// The task that the update is waiting for, as an index into the timeline's tasks.
    pub task: Option<u32>,
    /// Swarm's message for the task, or an empty string.
    pub message: Rc<str>,
}

impl DeadEnd {
    fn new(kind: DeadEndKind, task: Option<u32>, message: Rc<str>) -> Self {
        Self { kind, task, message }
    }

    /// Returns Swarm's message for the task, which can be empty.
    pub fn sentence(&self) -> Sentence {
        (*self.message).into()
    }
}

/// The cause of a [`DeadEnd`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeadEndKind {
    /// With `start-first`, the old tasks hold the host port that the new ones need.
    StartFirstHostPort,
    /// With `start-first`, every node has already reached `max_replicas_per_node`.
    StartFirstMaxReplicas,
    /// With `start-first`, no node has the resources for a new task in addition to the old ones.
    StartFirstNoRoom,
    /// No node accepts the new task, even after the old one stops.
    Pending,
    /// The new task neither starts running nor fails.
    Silent,
    /// The update finishes, but old and new tasks can overlap because the grace period exceeds a
    /// minute.
    Overlap,
}

/// Returns the problems in the simulated update of a service.
pub fn dead_ends(spec: &ServiceSpec, course: &RolloutSummary) -> Vec<DeadEnd> {
    let start_first = spec.starts_first();
    let mut found: Vec<DeadEnd> = course.stuck.iter().map(|it| classify(it, start_first)).collect();
    let grace = spec.task_template.container_spec.stop_grace_period.map_or(0, millis);
    if grace > PATIENCE && !start_first {
        found.push(DeadEnd::new(DeadEndKind::Overlap, None, Rc::from("")));
    }
    found
}

/// Determines why an update waits forever for a `stuck` task. `start_first` says whether the old task keeps running
/// in the meantime, and so may itself hold the port or the room that the new one needs.
fn classify(stuck: &Stuck, start_first: bool) -> DeadEnd {
    let refused = |name: &str| stuck.refused.iter().any(|&it| FILTERS[it].name == name);
    let kind = match stuck.state {
        TaskState::New | TaskState::Pending if !start_first => DeadEndKind::Pending,
        TaskState::New | TaskState::Pending if refused("host-ports") => {
            DeadEndKind::StartFirstHostPort
        }
        TaskState::New | TaskState::Pending if refused("max-replicas") => {
            DeadEndKind::StartFirstMaxReplicas
        }
        TaskState::New | TaskState::Pending if refused("resources") => {
            DeadEndKind::StartFirstNoRoom
        }
        TaskState::New | TaskState::Pending => DeadEndKind::Pending,
        // The task has a node, but neither starts running nor fails.
        _ => DeadEndKind::Silent,
    };
    DeadEnd::new(kind, Some(stuck.task), stuck.message.clone())
}
