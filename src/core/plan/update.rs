//! The result of a simulated rolling update: its steps, duration, lowest availability and dead
//! ends.

use crate::plan::crash::Crash;
use crate::plan::fix::Remedy;
use crate::plan::pending::Reason;
use crate::plan::timeline_index::TimelineIndex;
use crate::rollout::{self, DeadEnd, DeadEndKind, RolloutSummary, SlotOrNode};
use crate::swarm::local_data::node_local_storage;
use crate::swarm::spec::ServiceSpec;
use crate::value::shared_paths::SharedPaths;

/// The rolling update of one service.
#[derive(Clone, Debug)]
pub struct Update {
    /// An index into the plan's services.
    pub service: usize,
    pub start_first: bool,
    /// Whether this deploy makes the update. If not, it is a hypothetical future update.
    pub is_deploy: bool,
    /// The number of tasks that are replaced concurrently.
    pub at_once: u64,
    /// The task counts and times of the simulated update.
    pub course: RolloutSummary,
    pub dead_ends: Vec<DeadEnd>,
    /// The events of the tasks, in chronological order.
    pub steps: Vec<TaskEvent>,
    /// The intervals in which tasks ran, for each slot or node.
    pub tracks: Vec<Track>,
    /// The result if the new version crashes after one second.
    pub crash: Crash,
    /// If the update is stuck, the reasons for which nodes reject its task. Nodes that are only
    /// full come first.
    pub reasons: Vec<Reason>,
    /// If the update is stuck, the fixes that let it finish.
    pub remedies: Vec<Remedy>,
    /// Whether the update waits for resources, and a smaller reservation in the new version would
    /// not help.
    pub less_is_no_help: bool,
    /// The volumes and directories that an old task and its replacement can write to concurrently.
    pub shared: Vec<String>,
}

impl Update {
    /// Extracts a service's update from a timeline, or returns `None` if no update started.
    ///
    /// `service` is its index in the plan, and `crash` is the separately simulated result of a version that
    /// crashes. The caller sets `is_deploy`, and the reasons and remedies if the update is stuck.
    pub(super) fn of(
        service: usize,
        spec: &ServiceSpec,
        timeline: &TimelineIndex,
        crash: Crash,
    ) -> Option<Self> {
        let course = timeline.course(&spec.name)?.clone();
        // The service can be in the timeline without an update, as when it is only scaled.
        course.update.as_ref()?;

        let config = spec.update_config.as_ref();
        let tasks = course.initial_running;
        let parallelism = config.map_or(1, |it| it.parallelism);
        // These are the reasons why the update waits forever, plus `Overlap`: it finishes, but a new task can
        // start while the old one is still stopping. `shared` then has the data that both can write to.
        let dead_ends = rollout::dead_ends(spec, &course);
        let overlaps = dead_ends.iter().any(|it| it.kind == DeadEndKind::Overlap);

        Some(Self {
            service,
            start_first: spec.starts_first(),
            is_deploy: false,
            // A parallelism of 0 updates all tasks at once.
            at_once: if parallelism == 0 { tasks } else { parallelism.min(tasks) },
            steps: timeline.steps(&spec.name, tasks),
            tracks: timeline.tracks(&spec.name),
            shared: if overlaps {
                // Overlapping tasks also collide in a directory that all nodes share, so exclude none.
                node_local_storage(spec, &SharedPaths::NONE)
            } else {
                Vec::new()
            },
            course,
            dead_ends,
            crash,
            reasons: Vec::new(),
            remedies: Vec::new(),
            less_is_no_help: false,
        })
    }

    /// Returns the milliseconds during which fewer than `wanted` tasks run, or `None` if the
    /// service does not recover.
    pub fn below(&self, wanted: u64) -> Option<u64> {
        let mut running = self.course.initial_running;
        let mut since = 0;
        let mut below = 0;
        for it in &self.steps {
            below += if running < wanted { it.at - since } else { 0 };
            running = it.running;
            since = it.at;
        }
        (running >= wanted).then_some(below)
    }

    /// Whether the update waits forever.
    pub fn never_ends(&self) -> bool {
        self.dead_ends.iter().any(|it| it.kind != DeadEndKind::Overlap)
    }
}

/// An event of one task during an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskEvent {
    /// Milliseconds from the start.
    pub at: u64,
    pub place: SlotOrNode,
    pub what: Happens,
    /// The number of running tasks of the service after this step.
    pub running: u64,
}

/// The kind of a [`TaskEvent`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Happens {
    /// The old task is asked to stop.
    Stops,
    /// The old task has stopped.
    Stopped,
    /// The new task is created, and its image is pulled.
    Made,
    /// The new task is running.
    Runs,
    Fails,
}

/// The intervals in which tasks ran in one slot, or on one node for a global service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Track {
    pub place: SlotOrNode,
    /// The start and end of each interval in milliseconds, and whether the task was a new one.
    pub runs: Vec<(u64, u64, bool)>,
}
