//! The updater, which replaces the tasks of a service slot by slot and reacts to failures.
//!
//! `SwarmKit`: `manager/orchestrator/update/updater.go`.

use crate::cluster::{TaskState, UpdateState};
use crate::rollout::clock::{Timer, millis};
use crate::rollout::run::RolloutRun;
use crate::rollout::task::RolloutService;
use crate::rollout::timeline::{SlotOrNode, Status};
use crate::swarm::spec::{ServiceSpec, UpdateConfig};
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The default time for which new tasks are monitored, in milliseconds.
const DEFAULT_MONITOR: u64 = 5_000;
/// If the update delay is at least the monitoring period, monitoring lasts this many milliseconds
/// longer than the delay.
const MONITOR_MARGIN: u64 = 1_000;

/// A slot or node of a service, with a snapshot of its tasks from the start of the update.
#[derive(Clone, Debug)]
pub(super) struct UpdateSlot {
    pub(super) place: SlotOrNode,
    pub(super) tasks: Vec<TaskSnapshot>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct TaskSnapshot {
    pub(super) id: u32,
    pub(super) desired: TaskState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpdatePhase {
    /// Slots are handed to workers.
    Dispatching,
    /// All workers are finishing their slots. Failures are handled afterwards.
    Finishing,
    Watching,
    Over,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FailureAction {
    Pause,
    Continue,
    Rollback,
}

/// The way in which an updater ends its work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpdateEnd {
    Completed,
    Paused,
    /// A rollback has failed, and its own failure action is `rollback`.
    RollbackFailed,
    RolledBack,
}

impl UpdateEnd {
    /// Returns the next state of a service, and the start of Swarm's message.
    fn status(self, is_rolling_back: bool) -> (UpdateState, &'static str) {
        match (self, is_rolling_back) {
            (Self::Completed, false) => (UpdateState::Completed, "update completed"),
            (Self::Completed, true) => (UpdateState::RollbackCompleted, "rollback completed"),
            (Self::Paused, false) => (UpdateState::Paused, "update paused"),
            (Self::Paused, true) => (UpdateState::RollbackPaused, "update paused"),
            (Self::RollbackFailed, false) => (UpdateState::Paused, "rollback paused"),
            (Self::RollbackFailed, true) => (UpdateState::RollbackPaused, "rollback paused"),
            (Self::RolledBack, _) => (UpdateState::RollbackStarted, "update rolled back"),
        }
    }
}

#[derive(Debug)]
pub(super) struct Updater<'a> {
    pub(super) service: u32,
    pub(super) version: u32,
    spec: &'a ServiceSpec,
    pub(super) is_rollback: bool,
    pub(super) delay: u64,
    pub(super) is_start_first: bool,
    pub(super) action: FailureAction,
    pub(super) monitor: u64,
    pub(super) ratio: f32,
    turn: u64,
    phase: UpdatePhase,
    pub(super) is_stopped: bool,
    pub(super) slots: Vec<UpdateSlot>,
    next: usize,
    pub(super) idle: BTreeSet<usize>,
    pub(super) worker_states: Vec<Option<WorkerState>>,
    /// Maps a task to the worker that is waiting for it.
    pub(super) awaited: BTreeMap<u32, usize>,
    pub(super) ready: VecDeque<usize>,
    /// The tasks that this updater created, each with the time at which it started running.
    pub(super) created_tasks: FxHashMap<u32, Option<u64>>,
    failures: VecDeque<u32>,
    pub(super) failed: FxHashSet<u32>,
}

impl RolloutRun<'_> {
    pub(super) fn snapshot(&self, tasks: &[u32]) -> Vec<TaskSnapshot> {
        let desired = |id: u32| self.state.tasks[id as usize].desired;
        tasks.iter().map(|&id| TaskSnapshot { id, desired: desired(id) }).collect()
    }

    /// Starts a rolling update of `slots` to the service's current spec, unless one to that spec is already in
    /// progress.
    ///
    /// The orchestrators call this whenever they reconcile a service, with all the slots that it keeps. Often no
    /// task is out of date, or *dirty*, and no update starts.
    pub(super) fn update(&mut self, service: u32, mut slots: Vec<UpdateSlot>) {
        let RolloutService { spec, version, .. } = self.state.services[service as usize];
        if self.updaters.get(&service).is_some_and(|it| it.spec == spec) {
            return;
        }

        // A different spec cancels the update in progress.
        self.updaters.remove(&service);
        // A slot needs no work if it has a single task that is up to date.
        slots.retain(|slot| match slot.tasks[..] {
            [only] => self.is_dirty(only.id, version),
            _ => true,
        });

        let state = self.update_state(service);
        // No slot needs work, so an update or a rollback that was in progress is complete.
        if slots.is_empty() {
            if matches!(state, UpdateState::Updating | UpdateState::RollbackStarted) {
                self.conclude(service, UpdateEnd::Completed, None);
            }
            return;
        }
        // A paused update stays paused until the service is updated again, which clears its status.
        if state.is_paused() {
            return;
        }

        // Any other status stays, such as that of a rollback that has started.
        if state == UpdateState::None {
            let status = Status::new(UpdateState::Updating, "update in progress", None);
            self.state.report(service, Some(status));
        }

        let is_rollback = state == UpdateState::RollbackStarted;
        // Timers carry this token, so that those of a cancelled updater are ignored.
        let turn = self.state.clock.turn();
        let updater = Updater::new(service, version, spec, is_rollback, slots, turn);
        self.updaters.insert(service, Box::new(updater));
        self.due.insert(service);
    }

    /// Returns the state of a service's update, which is `None` if it has no status.
    pub(super) fn update_state(&self, service: u32) -> UpdateState {
        let status = self.state.services[service as usize].status.as_ref();
        status.map_or(UpdateState::None, |it| it.state)
    }

    /// Notifies the updater of a task's service that the task has changed.
    pub(super) fn notify_updater(&mut self, task: u32) {
        let record = &self.state.tasks[task as usize];
        let Some(updater) = self.updaters.get_mut(&record.service) else { return };
        self.due.insert(record.service);

        // A worker is one of the updater's `parallelism` concurrent jobs. Wake the one that waits for this task.
        if let Some(&worker) = updater.awaited.get(&task) {
            updater.ready.push_back(worker);
        }
        // A task that this update has created can count as a failure if it ends, whatever its exit code is. With
        // `failure_action: continue`, failures have no effect.
        if record.is_over()
            && updater.action != FailureAction::Continue
            && updater.created_tasks.contains_key(&task)
        {
            updater.failures.push_back(task);
        }
    }

    /// Runs one step of a service's updater. Returns whether there was anything to do.
    pub(super) fn proceed(&mut self, service: u32) -> bool {
        let Some(mut updater) = self.updaters.remove(&service) else { return false };
        let has_progressed = self.step(&mut updater);
        if updater.phase != UpdatePhase::Over {
            self.updaters.insert(service, updater);
        }
        has_progressed
    }

    /// Does the next piece of work of a rolling update. Returns `false` if it has to wait for a task or a timer.
    ///
    /// The updater hands each slot to a *worker*, which is one of its `parallelism` concurrent jobs. When all slots
    /// are done, it watches the new tasks for the `monitor` period.
    fn step(&mut self, updater: &mut Updater) -> bool {
        // While the workers finish their last slots, failures stay queued for the `monitor` period, if one follows.
        if updater.phase != UpdatePhase::Finishing
            && let Some(task) = updater.failures.pop_front()
        {
            self.handle_failure(updater, task);
            return true;
        }

        // This worker has just begun to wait for a task, or that task has changed.
        if let Some(worker) = updater.ready.pop_front() {
            self.work(updater, worker);
            return true;
        }

        let are_all_idle = updater.idle.len() == updater.worker_states.len();
        match updater.phase {
            UpdatePhase::Dispatching => self.dispatch(updater),
            UpdatePhase::Finishing if are_all_idle => {
                self.start_watching(updater);
                true
            }
            _ => false,
        }
    }

    /// Counts a failed task, and applies the failure action if there are too many.
    fn handle_failure(&mut self, updater: &mut Updater, task: u32) {
        let Some(outcome) = updater.count_failure(task, self.state.clock.now) else { return };

        // After a failed rollback, Swarm goes on and reports the update as completed.
        updater.is_stopped |= outcome != UpdateEnd::RollbackFailed;
        self.conclude(updater.service, outcome, Some(task));

        if updater.phase == UpdatePhase::Watching {
            self.end(updater);
        } else {
            updater.phase = UpdatePhase::Finishing;
        }
    }

    /// Hands the next slot to a worker, or ends the phase. Returns `false` if all workers are busy.
    fn dispatch(&mut self, updater: &mut Updater) -> bool {
        if updater.next == updater.slots.len() {
            updater.phase = UpdatePhase::Finishing;
            return true;
        }

        let Some(worker) = updater.idle.pop_first() else { return false };
        let slot = updater.slots[updater.next].clone();
        updater.next += 1;
        self.assign_slot(updater, worker, slot);
        true
    }

    /// Starts the final monitoring period, unless the update was stopped.
    fn start_watching(&mut self, updater: &mut Updater) {
        if updater.is_stopped {
            updater.phase = UpdatePhase::Over;
            return;
        }

        updater.phase = UpdatePhase::Watching;
        let timer = Timer::Watched { service: updater.service, turn: updater.turn };
        self.state.clock.after(updater.monitor, timer);
    }

    pub(super) fn watched(&mut self, service: u32, turn: u64) {
        let is_it = |it: &Updater| it.turn == turn && it.phase == UpdatePhase::Watching;
        if self.updaters.get(&service).is_some_and(|it| is_it(it))
            && let Some(mut updater) = self.updaters.remove(&service)
        {
            self.end(&mut updater);
        }
    }

    pub(super) fn paused(&mut self, service: u32, turn: u64, worker: usize) {
        let updater = self.updaters.get_mut(&service);
        if let Some(updater) = updater.filter(|it| it.turn == turn) {
            updater.worker_states[worker] = None;
            updater.idle.insert(worker);
            self.due.insert(service);
        }
    }

    fn end(&mut self, updater: &mut Updater) {
        updater.phase = UpdatePhase::Over;
        if !updater.is_stopped {
            self.conclude(updater.service, UpdateEnd::Completed, None);
        }
    }
}

impl<'a> Updater<'a> {
    /// Creates an updater for `slots`, with the service's `update_config` or `rollback_config`.
    ///
    /// It has one *worker* for each slot that it updates concurrently, as `parallelism` allows. `service` and
    /// `version` are indexes into the simulation's state. `turn` is a token that its timers carry, to tell them
    /// from those of an earlier updater. All times are in milliseconds.
    fn new(
        service: u32,
        version: u32,
        spec: &'a ServiceSpec,
        is_rollback: bool,
        slots: Vec<UpdateSlot>,
        turn: u64,
    ) -> Self {
        let config = if is_rollback { &spec.rollback_config } else { &spec.update_config };
        let default_config = UpdateConfig { parallelism: 1, ..UpdateConfig::default() };
        let config = config.as_ref().unwrap_or(&default_config);

        let delay = millis(config.delay);
        let monitor = if config.monitor == 0 { DEFAULT_MONITOR } else { millis(config.monitor) };
        let workers = match usize::try_from(config.parallelism) {
            // A parallelism of 0 updates all slots at once.
            Ok(0) | Err(_) => slots.len(),
            Ok(parallelism) => parallelism.min(slots.len()),
        };

        Self {
            service,
            version,
            spec,
            is_rollback,
            delay,
            is_start_first: config.starts_first(),
            action: match config.failure_action.as_str() {
                "continue" => FailureAction::Continue,
                "rollback" => FailureAction::Rollback,
                _ => FailureAction::Pause,
            },
            // As in SwarmKit, a task is monitored for longer than the delay, so that its failure counts until
            // the next slot is updated.
            monitor: if delay >= monitor { delay.saturating_add(MONITOR_MARGIN) } else { monitor },
            ratio: config.max_failure_ratio,
            turn,
            phase: UpdatePhase::Dispatching,
            is_stopped: false,
            slots,
            next: 0,
            idle: (0..workers).collect(),
            worker_states: (0..workers).map(|_| None).collect(),
            awaited: BTreeMap::new(),
            ready: VecDeque::new(),
            created_tasks: FxHashMap::default(),
            failures: VecDeque::new(),
            failed: FxHashSet::default(),
        }
    }

    pub(super) fn turn(&self) -> u64 {
        self.turn
    }

    /// Counts a new task that has failed at the time `now`. If the failures then exceed `max_failure_ratio`, returns
    /// how the `failure_action` ends the update.
    fn count_failure(&mut self, task: u32, now: u64) -> Option<UpdateEnd> {
        // Only tasks of this update count. One that has no start time yet is taken to have started just now.
        let started = self.created_tasks.get(&task)?.unwrap_or(now);
        // A task counts only once, and only if it fails within the `monitor` period after its start.
        let counts = now - started <= self.monitor && self.failed.insert(task);
        let is_tolerated = self.failed.len() as f32 / self.slots.len() as f32 <= self.ratio;
        if !counts || is_tolerated {
            return None;
        }

        match (self.action, self.is_rollback) {
            (FailureAction::Continue, _) => None,
            (FailureAction::Pause, _) => Some(UpdateEnd::Paused),
            (FailureAction::Rollback, false) => Some(UpdateEnd::RolledBack),
            // A rollback is never rolled back itself.
            (FailureAction::Rollback, true) => Some(UpdateEnd::RollbackFailed),
        }
    }
}

impl RolloutRun<'_> {
    /// Sets the status with which an update ends, such as `update paused`. `failed` is the task that caused that, if
    /// any. The outcome `RolledBack` also restores the previous spec.
    fn conclude(&mut self, service: u32, outcome: UpdateEnd, failed: Option<u32>) {
        let record = &mut self.state.services[service as usize];
        let restored = if outcome == UpdateEnd::RolledBack {
            // Without a previous spec, there is no rollback, and the status stays as it is.
            let Some(previous) = record.previous.take() else { return };
            Some(previous)
        } else {
            None
        };

        // A new spec clears the status, which leaves no update to conclude.
        let Some(before) = &record.status else { return };
        let (state, words) = outcome.status(before.state == UpdateState::RollbackStarted);
        if let Some(version) = restored {
            record.version = version;
            record.spec = self.state.versions[version as usize].spec;
        }

        // The name of the task is appended when the status is displayed.
        let cause =
            if failed.is_some() { " due to failure or early termination of task " } else { "" };
        self.state.report(service, Some(Status::new(state, [words, cause].concat(), failed)));
    }
}

/// The event that a worker is waiting for.
#[derive(Debug)]
pub(super) enum WorkerState {
    /// The new task is allowed to start.
    Start { task: u32, slot: UpdateSlot },
    /// The new task is running or has failed.
    Running { task: u32, slot: UpdateSlot },
    /// An existing, up-to-date task is allowed to start.
    Adopt { task: u32 },
    /// The update delay has passed.
    Pause,
}

impl RolloutRun<'_> {
    /// Assigns a slot to a worker, which leaves one up-to-date task in it. That is a new task, unless
    /// the slot already has one.
    ///
    /// A worker is one of the updater's `parallelism` concurrent jobs, not a worker node. With `stop-first`,
    /// the old tasks stop here. With `start-first`, `work` stops them once the new task runs.
    pub(super) fn assign_slot(&mut self, updater: &mut Updater, worker: usize, slot: UpdateSlot) {
        let up_to_date = self.current_task(updater, &slot);
        let is_old = |task: &TaskSnapshot| up_to_date.is_none_or(|it| it.id != task.id);
        // `start-first` only applies to a new task. If the slot already has an up-to-date one, the rest stop at once.
        let stops_first = up_to_date.is_some() || !updater.is_start_first;
        // The tasks that must stop before the up-to-date one starts.
        let blockers: Vec<_> =
            slot.tasks.iter().copied().filter(|it| stops_first && is_old(it)).collect();

        let is_removed = self.state.services[updater.service as usize].is_removed;
        let cannot_get_task = up_to_date.is_none() && is_removed;
        // Give up on the slot if its service is gone, or if something else has stopped its tasks since the update
        // began. `pause_worker` frees the worker for the next slot, after `update_config.delay`.
        if cannot_get_task || self.are_stopped_by_others(&blockers) {
            return self.pause_worker(updater, worker);
        }

        // The task whose start the worker must wait for. There is none if the up-to-date task was already told to run.
        // One that is still held back, as by a restart delay, is *adopted* instead of creating another.
        let awaited = match up_to_date {
            Some(task) if task.desired == TaskState::Running => None,
            Some(task) => Some((task.id, WorkerState::Adopt { task: task.id })),
            None => {
                // With the desired state `Ready`, the task is placed and prepared, but not yet started.
                let task = self.state.create(updater.service, slot.place, TaskState::Ready);
                // The updater watches its own tasks for failures. `None` says that this one has not started yet.
                updater.created_tasks.insert(task, None);
                Some((task, WorkerState::Start { task, slot }))
            }
        };

        let last_stopped = self.stop_all(&blockers);
        let Some((task, state)) = awaited else { return self.pause_worker(updater, worker) };
        // Start the task without a restart delay. With `stops_first`, it waits up to a minute for the old one to stop.
        self.delay(last_stopped, task, 0, stops_first);
        updater.wait_for(worker, task, state);
    }

    /// Finds an up-to-date task in the slot, preferring one whose desired state is `Running`.
    fn current_task(&mut self, updater: &Updater, slot: &UpdateSlot) -> Option<TaskSnapshot> {
        let mut tasks = slot.tasks.clone();
        tasks.retain(|it| {
            it.desired <= TaskState::Running && !self.is_dirty(it.id, updater.version)
        });
        tasks.iter().find(|it| it.desired == TaskState::Running).or(tasks.last()).copied()
    }

    /// Advances a worker after the task that it is waiting for has changed.
    ///
    /// A worker is one of the updater's `parallelism` concurrent jobs, not a node. It waits until its task may
    /// start, and then until it runs. `pause_worker` then frees it for the next slot, after `update_config.delay`.
    pub(super) fn work(&mut self, updater: &mut Updater, worker: usize) {
        // The restart supervisor holds a task back, as with `stop-first` until the old one has stopped.
        let is_delayed = |task: &u32| self.restarts.delays.contains_key(task);
        match updater.worker_states[worker].take() {
            // The new task was told to start. Now wait until it runs.
            Some(WorkerState::Start { task, slot }) if !is_delayed(&task) => {
                updater.worker_states[worker] = Some(WorkerState::Running { task, slot });
                self.work(updater, worker);
            }
            // A task that already existed is not followed any further.
            Some(WorkerState::Adopt { task }) if !is_delayed(&task) => {
                updater.awaited.remove(&task);
                self.pause_worker(updater, worker);
            }
            Some(WorkerState::Running { task, slot }) => {
                let state = self.state.tasks[task as usize].state;
                if state < TaskState::Running {
                    updater.worker_states[worker] = Some(WorkerState::Running { task, slot });
                    return;
                }

                // The task runs or has ended. With start-first, the old ones stop only if it runs.
                updater.created_tasks.insert(task, Some(self.state.clock.now));
                updater.awaited.remove(&task);
                if updater.is_start_first && state == TaskState::Running {
                    self.stop_all(&slot.tasks);
                }
                self.pause_worker(updater, worker);
            }
            other => updater.worker_states[worker] = other,
        }
    }

    fn pause_worker(&mut self, updater: &mut Updater, worker: usize) {
        if updater.delay == 0 {
            updater.worker_states[worker] = None;
            updater.idle.insert(worker);
            return;
        }
        updater.worker_states[worker] = Some(WorkerState::Pause);
        let service = updater.service;
        let turn = updater.turn();
        self.state.clock.after(updater.delay, Timer::Worker { service, turn, worker });
    }

    /// Whether some of `tasks` were live when the update started, and none of those still is.
    fn are_stopped_by_others(&self, tasks: &[TaskSnapshot]) -> bool {
        let mut live = tasks.iter().filter(|it| it.desired <= TaskState::Running).peekable();
        live.peek().is_some() && !live.any(|it| self.is_removable(it.id))
    }

    fn is_removable(&self, task: u32) -> bool {
        let record = &self.state.tasks[task as usize];
        !record.is_deleted && record.desired <= TaskState::Running
    }

    /// Shuts down those of `tasks` that are still live, and returns the last of them.
    fn stop_all(&mut self, tasks: &[TaskSnapshot]) -> Option<u32> {
        let was_live = tasks.iter().filter(|it| it.desired <= TaskState::Running);
        let live: Vec<u32> = was_live.map(|it| it.id).filter(|&it| self.is_removable(it)).collect();
        for &task in &live {
            self.state.set_desired_state(task, TaskState::Shutdown);
        }
        live.last().copied()
    }
}

impl Updater<'_> {
    /// Makes a worker wait for `task`.
    fn wait_for(&mut self, worker: usize, task: u32, job: WorkerState) {
        self.worker_states[worker] = Some(job);
        self.awaited.insert(task, worker);
        self.ready.push_back(worker);
    }
}
