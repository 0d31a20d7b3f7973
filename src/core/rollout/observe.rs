//! Delivers state changes to the simulated components and runs the orchestrators.

use crate::cluster::{Availability, NodeStatus, TaskState};
use crate::rollout::replicated::is_lost;
use crate::rollout::run::RolloutRun;
use crate::rollout::state::Notification;
use crate::rollout::timeline::SlotOrNode;
use crate::swarm::spec::Mode;

impl RolloutRun<'_> {
    /// Passes a `change` to the simulated parts of Swarm that react to it.
    ///
    /// The *reaper* deletes tasks: those that are marked for removal, and the oldest of a slot whose history is full.
    /// `changed` has the services that the orchestrators must reconcile.
    pub(super) fn observe(&mut self, change: Notification) {
        match change {
            Notification::Created(task) => {
                // A new task makes the history of its slot longer.
                self.reap_place(task);
                self.observe_task(task);
            }
            Notification::Task(task) => {
                self.reap_task(task);
                self.observe_task(task);
            }
            Notification::Deleted(task) => self.observe_deleted_task(task),
            // The task is no longer held back, as by a restart delay. It can also have been deleted.
            Notification::Started(task) => self.notify_updater(task),
            Notification::Service(service) => _ = self.changed.insert(service),
            Notification::Removed(service) => _ = self.changed.remove(&service),
            Notification::Node(node) => self.observe_node(node),
            Notification::NodeGone(node) => self.observe_removed_node(node),
        }
    }

    /// Forgets a deleted task. If it was a replica that should run, its service is reconciled.
    fn observe_deleted_task(&mut self, task: u32) {
        self.queue(task);
        self.forget(task);

        let record = &self.state.tasks[task as usize];
        if record.desired <= TaskState::Running && matches!(record.place, SlotOrNode::Slot(_)) {
            self.changed.insert(record.service);
        }
    }

    /// Ends the tasks of a removed node, and deletes those that are bound to it.
    fn observe_removed_node(&mut self, node: u32) {
        self.lost_node(node);
        self.end_tasks(node);

        for task in 0..self.state.tasks.len() as u32 {
            if self.state.tasks[task as usize].place == SlotOrNode::Node(node) {
                self.state.delete(task);
            }
        }
    }

    /// Lets the scheduler, the updater, the restart supervisor, the orchestrators and the node's agent react to a
    /// task that was created or has changed.
    fn observe_task(&mut self, task: u32) {
        self.queue(task);
        self.notify_updater(task);

        let record = &self.state.tasks[task as usize];
        if record.is_over() {
            // Its replacement may be waiting for it to stop.
            self.stopped(task);
        }

        let record = &self.state.tasks[task as usize];
        let is_replica = matches!(record.place, SlotOrNode::Slot(_));
        let lost = |node: u32| is_lost(self.state.node(node));
        let is_job = self.state.services[record.service as usize].spec.mode.is_job();
        let should_run = record.desired <= TaskState::Running && !is_job && !record.is_deleted;
        // Queue the task for replacement if it has ended, or if its node is drained, down or removed. In the second
        // case, only a replica can move: a task of a global service is bound to its node.
        if should_run && (record.is_over() || (is_replica && record.node.is_some_and(lost))) {
            self.ended.insert(task);
        }
        // The orchestrator of a job decides whether to retry the task, or to start the next one.
        if record.is_over() && is_job {
            self.changed.insert(record.service);
        }

        self.drive_task(task);
    }

    /// Lets the components react to a node that was added or has changed, as when it is drained, goes down or gets a
    /// label.
    fn observe_node(&mut self, node: u32) {
        // The node may be able to take a pending task, so the scheduler must try again.
        self.waiting.is_due = true;
        // A node that has been removed in the meantime is left to `observe_removed_node`.
        let Some(machine) = self.state.node(node) else { return };

        if machine.state.value == NodeStatus::Down {
            // It can't report that its tasks have stopped, so their replacements stop waiting for that.
            self.lost_node(node);
        } else {
            // Its agent resumes the work that was blocked while it was down.
            self.unblock(node);
        }
        if is_lost(Some(machine)) {
            self.end_tasks(node);
        }

        // Evict the tasks that the node has become unsuitable for, and then adjust the global services on it.
        self.enforce(node);
        self.reconcile_node(node);
    }

    /// Queues the tasks of a lost node for replacement.
    fn end_tasks(&mut self, node: u32) {
        for (task, record) in (0..).zip(&self.state.tasks) {
            // The job orchestrator does not watch node events.
            let is_job = self.state.services[record.service as usize].spec.mode.is_job();
            let is_slot = matches!(record.place, SlotOrNode::Slot(_)) && !is_job;
            if record.node == Some(node)
                && is_slot
                && !record.is_deleted
                && record.desired <= TaskState::Running
            {
                self.ended.insert(task);
            }
        }
    }

    /// Does the work of Swarm's orchestrators: it handles the tasks that have ended or lost their node, and reconciles
    /// the services that have changed. Returns whether there were any.
    pub(super) fn orchestrate(&mut self) -> bool {
        if self.ended.is_empty() && self.changed.is_empty() {
            return false;
        }

        for task in std::mem::take(&mut self.ended) {
            let record = &self.state.tasks[task as usize];
            // The task may have been shut down or deleted since it was queued.
            if record.desired <= TaskState::Running && !record.is_deleted {
                self.replace_ended_task(task);
            }
        }

        // For speed, a simulation can leave out the services that don't change. Skip the random numbers that they
        // would have drawn before each service and after the last one, so that ties are broken as in a full
        // simulation.
        for service in std::mem::take(&mut self.changed) {
            let skipped_draws =
                std::mem::take(&mut self.state.services[service as usize].skipped_draws);
            self.skip_draws(skipped_draws);
            self.reconcile_service(service);
        }

        let skipped_draws = std::mem::take(&mut self.state.skipped_draws);
        self.skip_draws(skipped_draws);
        true
    }

    /// Skips the random numbers that services outside this simulation would have drawn.
    fn skip_draws(&mut self, draws: usize) {
        // A shuffle draws one number less than it has items.
        self.choice.pass(draws + 1);
    }

    /// Runs the orchestrator for the mode of a service, unless the service was removed.
    fn reconcile_service(&mut self, service: u32) {
        let record = &self.state.services[service as usize];
        if record.is_removed {
            return;
        }

        match record.spec.mode {
            Mode::Global(_) => self.reconcile_global(service),
            Mode::Replicated(_) => self.reconcile_replicated(service),
            Mode::ReplicatedJob(_) | Mode::GlobalJob(_) => self.reconcile_job(service),
        }
    }

    /// Replaces a task that has ended or lost its node, if its restart policy allows it.
    fn replace_ended_task(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        let version = self.state.services[record.service as usize].version;
        // A task of a global service can only be replaced on its own node.
        if let SlotOrNode::Node(node) = record.place {
            // If that is drained, down or removed, the task is shut down or deleted elsewhere, as by
            // `reconcile_global`.
            let Some(machine) = self.state.node(node).filter(|it| !is_lost(Some(it))) else {
                return;
            };
            // A node that is paused or fails the constraints gets no new task.
            let is_paused = machine.availability.value == Availability::Pause;
            if is_paused || !self.allows(Some(node), version) {
                self.state.set_desired_state(task, TaskState::Shutdown);
                return;
            }
        }

        self.restart(task);
    }
}
