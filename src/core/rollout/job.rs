//! The orchestrator for replicated and global jobs, whose tasks run to completion.
//!
//! `SwarmKit`: `manager/orchestrator/jobs/orchestrator.go`.

use crate::cluster::TaskState;
use crate::rollout::run::{MOST_TASKS, RolloutRun};
use crate::rollout::timeline::SlotOrNode;
use crate::swarm::spec::{JobMode, Mode};
use rustc_hash::FxHashSet;

impl RolloutRun<'_> {
    /// Creates, restarts and removes the tasks of a job. Each update of the service starts a new
    /// run.
    ///
    /// A task belongs to the `current` run if it has the service's current version. A replicated job gets new tasks
    /// in slots, and a global one on nodes. Failed tasks are restarted as the restart policy allows.
    pub(super) fn reconcile_job(&mut self, service: u32) {
        let record = &self.state.services[service as usize];
        let spec = record.spec;
        let version = record.version;
        let task = |id: &u32| &self.state.tasks[*id as usize];
        let (current, mut earlier): (Vec<u32>, Vec<u32>) =
            record.places.values().flatten().partition(|&it| task(it).version == version);

        // The states after `Complete` are the other ways to end, such as `Failed` and `Rejected`.
        let has_failed = |id: &u32| task(id).is_wanted() && task(id).state > TaskState::Complete;
        let failed: Vec<u32> = current.iter().copied().filter(has_failed).collect();

        // Only a replicated job removes the unfinished tasks of its earlier runs. From here on, `earlier` has the tasks
        // to remove.
        let is_replicated = matches!(spec.mode, Mode::ReplicatedJob(_));
        let is_unfinished = |id: &u32| {
            task(id).state <= TaskState::Running && task(id).desired != TaskState::Remove
        };
        earlier.retain(|id| is_replicated && is_unfinished(id));

        let places = match &spec.mode {
            Mode::ReplicatedJob(mode) => self.slots_to_run(mode, &current),
            Mode::GlobalJob(_) => self.nodes_to_run(version, &current),
            _ => return,
        };

        for place in places {
            // `Complete` is the desired state: a job's task is meant to run to its end.
            self.state.create(service, place, TaskState::Complete);
        }
        for task in failed {
            self.restart(task);
        }
        for task in earlier {
            self.state.set_desired_state(task, TaskState::Remove);
        }
    }

    /// Returns the slots of a replicated job that get a task now, so that up to `max_concurrent` tasks run until
    /// `total_completions` have begun. `current` has the tasks of the job's current version.
    fn slots_to_run(&mut self, mode: &JobMode, current: &[u32]) -> Vec<SlotOrNode> {
        let at_once = mode.max_concurrent.unwrap_or(1);
        let total = mode.total_completions.unwrap_or(at_once);
        let tasks = current.iter().map(|&it| &self.state.tasks[it as usize]);
        // A task that was told to stop before it completed does not count, and frees its slot.
        let counted = tasks.filter(|it| it.state == TaskState::Complete || it.is_wanted());
        let begun = counted.clone().count() as u64;
        let unfinished = counted.clone().filter(|it| it.state != TaskState::Complete).count();
        let taken: FxHashSet<SlotOrNode> = counted.map(|it| it.place).collect();

        let missing = at_once.saturating_sub(unfinished as u64).min(total.saturating_sub(begun));
        // The simulation has a limit on its total number of tasks, and is marked as cut off if it needs more.
        let room = MOST_TASKS.saturating_sub(self.state.tasks.len()) as u64;
        self.is_cut |= missing > room;

        let free = (0..total).map(SlotOrNode::Slot).filter(|it| !taken.contains(it));
        free.take(missing.min(room) as usize).collect()
    }

    /// Returns the nodes that get a task of a global job now. `current` are the tasks of this run.
    fn nodes_to_run(&self, version: u32, current: &[u32]) -> Vec<SlotOrNode> {
        let tasks = current.iter().map(|&it| &self.state.tasks[it as usize]);
        let taken: FxHashSet<SlotOrNode> =
            tasks.filter(|it| it.is_wanted()).map(|it| it.place).collect();
        let is_due = |&node: &u32| {
            self.state.node(node).is_some_and(crate::cluster::Node::is_ready)
                && !taken.contains(&SlotOrNode::Node(node))
                && self.allows(Some(node), version)
        };
        (0..self.state.nodes.len() as u32).filter(is_due).map(SlotOrNode::Node).collect()
    }
}
