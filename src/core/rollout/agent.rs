//! The agent on each node, which prepares, starts and stops containers.
//!
//! `SwarmKit`: `agent/exec/controller.go`.

use crate::cluster::{NodeStatus, TaskState};
use crate::rollout::clock::Timer;
use crate::rollout::container::{Behaviour, FaultKind};
use crate::rollout::run::RolloutRun;
use crate::rollout::task::RolloutTask;

/// The interval at which the agent of a node that is down retries a task, in milliseconds.
const POLL_INTERVAL: u64 = 100;

/// The agent's state for one task.
#[derive(Debug, Default)]
pub(super) struct AgentState {
    /// The token of the current timer. Timers with another token are stale.
    turn: u64,
    is_stopping: bool,
    fault: Option<(FaultKind, u64)>,
    /// Set while the node is down and work is pending: the time at which the wait began, and
    /// whether a timer has fired since then.
    blocked: Option<(u64, bool)>,
}

/// Whether a task still exists and holds its place on a node.
fn is_with_agent(task: &RolloutTask) -> bool {
    !task.is_deleted && task.occupies()
}

impl RolloutRun<'_> {
    /// Starts the next step for a task, after the task or its node has changed.
    ///
    /// The agent prepares, starts or stops the container. It sets a timer for the assumed duration, after which
    /// `finish_agent_step` records the result.
    pub(super) fn drive_task(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        if !is_with_agent(record) || record.agent.is_stopping {
            return;
        }

        // States are ordered by a task's life, so those after `Complete` include `Shutdown` and `Remove`.
        let should_stop = record.desired > TaskState::Complete;
        let should_start = record.state == TaskState::Ready && record.desired >= TaskState::Running;
        let should_prepare = record.state == TaskState::Assigned;
        if !(should_stop || should_start || should_prepare) {
            return;
        }
        if !self.is_reachable(task) {
            // The node can't be reached, so the task waits for it. `is_due` is false because no step has started yet.
            let is_due = false;
            self.block(task, is_due);
            return;
        }

        let behaviour = self.behaviour(task);
        if should_stop {
            self.state.tasks[task as usize].agent.is_stopping = true;
            self.wait(task, behaviour.stop);
        } else if should_start {
            self.state.set(task, TaskState::Starting, "");
            let fault = self.state.tasks[task as usize].agent.fault;
            // A container that hangs gets no timer, and so stays in `Starting`.
            if !matches!(fault, Some((FaultKind::Hang, _))) {
                self.wait(task, behaviour.start);
            }
        } else {
            // Decide now whether this task will fail, since a rejection already happens while it is prepared.
            self.assign_fault(task);
            self.state.set(task, TaskState::Preparing, "");
            self.wait(task, behaviour.prepare);
        }
    }

    fn behaviour(&self, task: u32) -> Behaviour {
        let service = self.state.tasks[task as usize].service as usize;
        let image = &self.state.names[task as usize].image;
        self.scenario.containers.of(&self.state.services[service].spec.name, image)
    }

    /// Decides whether a new task gets the fault that is configured for its image.
    fn assign_fault(&mut self, task: u32) {
        let image = self.state.names[task as usize].image.clone();
        let Some(fault) = self.behaviour(task).fault else { return };
        let count = self.fault_counts.entry(image).or_default();
        *count += 1;
        if fault.first.is_none_or(|it| *count <= it) {
            self.state.tasks[task as usize].agent.fault = Some((fault.kind, fault.after));
        }
    }

    /// Completes the agent's current step for a task when its timer fires.
    ///
    /// `turn` identifies the timer. It is stale if the agent has set another since, as when a task is told to
    /// stop while it starts. The task's assumed fault decides whether the step succeeds.
    pub(super) fn finish_agent_step(&mut self, task: u32, turn: u64) {
        let record = &self.state.tasks[task as usize];
        let is_timer_stale = record.agent.turn != turn;
        if !is_with_agent(record) || is_timer_stale {
            return;
        }
        if !self.is_reachable(task) {
            // The node can't report the result now. `is_due` records that the step is over, for when it is back.
            let is_due = true;
            self.block(task, is_due);
            return;
        }

        let record = &self.state.tasks[task as usize];
        let exit_error = "task: non-zero exit (1)";
        let (state, error) = match (record.state, record.agent.fault) {
            _ if record.agent.is_stopping => (TaskState::Shutdown, ""),
            (TaskState::Preparing, Some((FaultKind::Reject, _))) => {
                (TaskState::Rejected, "No such image")
            }
            (TaskState::Preparing, _) => (TaskState::Ready, ""),
            (TaskState::Starting, Some((FaultKind::Start, _))) => (TaskState::Failed, exit_error),
            (TaskState::Starting, fault) => {
                // A container that will exit needs one more timer.
                if let Some((FaultKind::Crash | FaultKind::Complete, after)) = fault {
                    self.wait(task, after);
                }
                (TaskState::Running, "")
            }
            (TaskState::Running, Some((FaultKind::Complete, _))) => (TaskState::Complete, ""),
            (TaskState::Running, Some(_)) => (TaskState::Failed, exit_error),
            _ => return,
        };
        self.state.set(task, state, error);
    }

    fn wait(&mut self, task: u32, wait: u64) {
        let turn = self.state.clock.turn();
        self.state.tasks[task as usize].agent.turn = turn;
        self.state.clock.after(wait, Timer::Agent { task, turn });
    }

    /// Whether the task's node exists and is not down.
    fn is_reachable(&self, task: u32) -> bool {
        let node = self.state.tasks[task as usize].node;
        let node = node.and_then(|it| self.state.node(it));
        node.is_some_and(|it| it.state.value != NodeStatus::Down)
    }

    fn block(&mut self, task: u32, is_due: bool) {
        let now = self.state.clock.now;
        let blocked = &mut self.state.tasks[task as usize].agent.blocked;
        let (since, was_due) = blocked.unwrap_or((now, false));
        *blocked = Some((since, was_due || is_due));
    }

    /// Schedules a retry for each blocked task of a node that is reachable again.
    pub(super) fn unblock(&mut self, node: u32) {
        for task in 0..self.state.tasks.len() as u32 {
            let record = &mut self.state.tasks[task as usize];
            if record.node != Some(node) || record.is_deleted {
                continue;
            }
            if let Some((since, _)) = record.agent.blocked {
                let wait = POLL_INTERVAL - (self.state.clock.now - since) % POLL_INTERVAL;
                let turn = self.state.clock.turn();
                self.state.clock.after(wait, Timer::Wake { task, turn });
            }
        }
    }

    /// Resumes a task that was blocked while its node was down.
    pub(super) fn wake(&mut self, task: u32) {
        let record = &mut self.state.tasks[task as usize];
        let Some((_, is_due)) = record.agent.blocked.take() else { return };
        let turn = record.agent.turn;
        if is_due {
            self.finish_agent_step(task, turn);
        }
        self.drive_task(task);
    }
}
