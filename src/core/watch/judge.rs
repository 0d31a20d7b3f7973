//! Derives the state of each service from its tasks and their history. Times are in milliseconds.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};

use rustc_hash::{FxHashMap, FxHasher};

use crate::cluster::running::TaskActivity;
use crate::cluster::running::activity::NO_NODE;
use crate::cluster::running::expectation::{
    STARTUP, TaskExpectation, has_recovered, is_failed_pull,
};
use crate::cluster::{TaskError, TaskState, UpdateState};
use crate::swarm::lifetime::Lifetime;
use crate::watch::failure::{FailureCount, awaits_subnet, is_distant_run, max_tasks, name, slot};
use crate::watch::{
    Answers, AwaitedTask, Cause, EndedServer, Kind, PreviousSpecState, Progress, ProgressDetails,
    Restart, ServiceObservations, Stall, State, Watch, WatchContext, WatchedService, WatchedSlot,
    WatchedTask,
};

/// The minimum time for which new tasks are monitored.
const MIN_MONITOR: u64 = 5_000;

/// How long a task may wait for a node.
const MAX_PENDING: u64 = 3_000;

/// How long a task may wait for its network. A node can take 30 seconds to leave two networks.
const MAX_BLOCKED: u64 = 60_000;

/// How long a task may take to stop after its grace period. After that, its node is presumably down.
const STOP_MARGIN: u64 = 40_000;

/// How long a failed task may be without a successor. Swarm creates one immediately or never.
const MAX_ABANDONED: u64 = 10_000;

/// After this time without a change, a service is reported as stalled.
const STALL_NOTICE: u64 = 30_000;

/// The time allowed for pulling an image, in addition to the delays of the service.
const STALL_LIMIT: u64 = 15 * 60_000;

/// The number of failures in one slot that make a crash loop. All but one must happen after the other
/// services have started.
const CRASH_LOOP: u64 = 3;

/// The number of failures in one slot that make a crash loop while other services are still starting.
const CERTAIN_CRASH_LOOP: u64 = 8;

/// Adds the swarm's latest answers to the history of each watched service, and returns their
/// reports, sorted by name.
///
/// This runs once for each poll of the swarm. A *view* is a service with its tasks at this moment, and its history
/// has what one poll can't show, such as how long a task has been pending. A service without a view has been
/// removed.
pub(super) fn observe(
    watch: &mut Watch,
    now: u64,
    answers: &Answers,
    context: &WatchContext,
) -> Vec<(Progress, ProgressDetails)> {
    let views = views_by_id(answers, context);

    // A pending task may only be waiting for the port or memory of a task that is still stopping.
    let may_free_room = track_stopping(&mut watch.stopping, views.values(), now);
    for (id, history) in &mut watch.services {
        let Some(view) = views.get(id.as_str()) else { continue };
        let is_checked = context.program(view.service).has_health_check;
        history.lives.record(&view.tasks, context.delays(view.service), is_checked);
        history.record_failures(view.service, &view.tasks, answers, context, now);
        view.update_timers(history, may_free_room, now);
    }

    // A service is *busy* while it is still starting or updating normally: its tasks are not all ready yet, none has
    // failed, and none waits for a node. One that fails or waits may never get ready, so it doesn't count.
    let is_busy = |history: &ServiceObservations| {
        history.settled.is_none() && history.failed.is_empty() && history.pending.is_none()
    };
    let busy: Vec<String> = (watch.services.iter())
        .filter(|(id, history)| views.contains_key(id.as_str()) && is_busy(history))
        .map(|(id, _)| id.clone())
        .collect();

    let mut reports = Vec::new();
    for (id, history) in &mut watch.services {
        // An app may crash only because its database is still starting. `alone` records since when no other service has
        // been busy, and `is_crash_loop` needs fewer failures after that time.
        let are_others_done = busy.iter().all(|busy_id| busy_id == id);
        track(&mut history.alone, are_others_done, now);
        reports.push(match views.get(id.as_str()) {
            Some(view) => view.report(history, now),
            None => report_of_removed(history),
        });
    }

    reports.sort_by(|(a, _), (b, _)| a.service.cmp(&b.service));
    reports
}

/// Joins each service with its tasks.
fn views_by_id<'a>(
    answers: &'a Answers,
    context: &'a WatchContext,
) -> BTreeMap<&'a str, ServiceView<'a>> {
    let mut tasks: FxHashMap<&str, Vec<&WatchedTask>> = FxHashMap::default();
    for task in &answers.tasks {
        tasks.entry(&task.service).or_default().push(task);
    }

    let mut views = BTreeMap::new();
    for service in &answers.services {
        let own = tasks.remove(service.id.as_str()).unwrap_or_default();
        views.insert(service.id.as_str(), ServiceView::new(service, own, answers, context));
    }
    views
}

fn report_of_removed(history: &ServiceObservations) -> (Progress, ProgressDetails) {
    let service = history.name.clone();
    let progress = Progress { service, state: State::Removed, done: 0, tasks: 0, cause: None };
    (progress, ProgressDetails::default())
}

/// Updates `stopping`, which maps the ID of each stopping task to the time when it was first seen stopping.
///
/// Returns whether one of them may still release its ports and memory, for which a pending task may be waiting.
fn track_stopping<'a>(
    stopping: &mut BTreeMap<String, u64>,
    views: impl Iterator<Item = &'a ServiceView<'a>>,
    now: u64,
) -> bool {
    let known = std::mem::take(stopping);
    let mut may_free_room = false;
    for view in views {
        // If a task takes much longer than its grace period, its node is presumably down.
        let limit = view.context.delays(view.service).stop_grace_period + STOP_MARGIN;
        for task in view.stopping() {
            let since = known.get(&task.id).copied().unwrap_or(now);
            stopping.insert(task.id.clone(), since);
            may_free_room |= now.saturating_sub(since) < limit;
        }
    }
    may_free_room
}

/// Keeps the time since which a condition has held.
fn track(since: &mut Option<u64>, holds: bool, now: u64) {
    *since = if holds { since.or(Some(now)) } else { None };
}

fn has_lasted(since: Option<u64>, duration: u64, now: u64) -> bool {
    since.is_some_and(|since| now.saturating_sub(since) >= duration)
}

/// A service and its tasks at one moment.
struct ServiceView<'a> {
    service: &'a WatchedService,
    context: &'a WatchContext,
    answers: &'a Answers,
    expectation: TaskExpectation,
    tasks: Vec<&'a WatchedTask>,
    /// The starting and running tasks of the current version.
    fresh: Vec<&'a WatchedTask>,
    /// The starting and running tasks of other versions.
    old: Vec<&'a WatchedTask>,
    /// Like `old`, for the tasks of a global service on paused nodes. No update waits for them.
    skipped: Vec<&'a WatchedTask>,
    /// The slots whose task has completed and needs no successor.
    completed: BTreeSet<WatchedSlot>,
    /// The tasks of a server that have completed, and get no successor although they need one.
    ended: Vec<&'a WatchedTask>,
    /// The slots with a task of the current version that runs or has completed, or with a worker between two runs.
    filled: BTreeSet<WatchedSlot>,
    /// The slots with a task that Swarm has not replaced or given up on.
    claimed: BTreeSet<WatchedSlot>,
}

/// Whether the last failure is an overlapping subnet, which the node may yet release.
fn may_still_get_subnet(history: &ServiceObservations, now: u64) -> bool {
    let first_failure = history.failed.values().map(|(_, seen_at)| *seen_at).min();
    history.failed_task.as_ref().is_some_and(awaits_subnet)
        && !has_lasted(first_failure, MAX_BLOCKED, now)
}

/// Whether a slot has failed too often to blame other services that were still starting.
fn is_crash_loop(failures: FailureCount) -> bool {
    let fails_alone = failures.total >= CRASH_LOOP && failures.alone >= CRASH_LOOP - 1;
    fails_alone || failures.total >= CERTAIN_CRASH_LOOP
}

impl<'a> ServiceView<'a> {
    /// Sorts the `tasks` of a service by what they mean for the deploy: which have the current version, and
    /// which slots need no further task.
    ///
    /// Active tasks are `fresh` if they have the current version, and else `old`. A slot is `filled` if its task
    /// works or has `completed` as it should, and `claimed` if Swarm still wants a current task in it. `ended` has
    /// the tasks that exited although the service should keep running.
    fn new(
        service: &'a WatchedService,
        tasks: Vec<&'a WatchedTask>,
        answers: &'a Answers,
        context: &'a WatchContext,
    ) -> Self {
        let active = tasks.iter().copied().filter(|it| context.activity(it).is_active());
        let (fresh, old): (Vec<&WatchedTask>, Vec<&WatchedTask>) =
            active.partition(|it| answers.is_up_to_date(service, it));
        // No update waits for the task of a global service on a paused node, so it doesn't count as `old`.
        let (skipped, old): (Vec<&WatchedTask>, Vec<&WatchedTask>) = old
            .into_iter()
            .partition(|it| service.kind == Kind::Global && context.is_paused(&it.node));

        let expectation = context.expectation(service);
        let mut ended = completed_tasks(service, &tasks, expectation);
        let mut completed = BTreeSet::new();
        // Exiting with 0 is a success for a migration, but leaves a server without one of its tasks.
        if expectation.lifetime == Lifetime::Server {
            // No task is missing if its slot was scaled down, or its node is down or drained.
            let is_missing =
                |it: &&WatchedTask| it.desired != TaskState::Remove && !context.is_lost(&it.node);
            ended.retain(|it| is_missing(it) && answers.is_up_to_date(service, it));
        } else {
            completed.extend(ended.drain(..).map(|it| slot(service, it)));
        }

        let running = fresh.iter().copied().filter(|it| it.state == TaskState::Running);
        // A worker that exits in order to be restarted still fills its slot between two runs.
        let mut recycled = recycled_tasks(service, &tasks, expectation);
        recycled.retain(|it| answers.is_up_to_date(service, it) && !context.is_lost(&it.node));
        let working = running.chain(recycled).map(|it| slot(service, it));
        let filled = working.chain(completed.iter().cloned()).collect();

        let is_claim =
            |task: &&&WatchedTask| task.is_wanted() && answers.is_up_to_date(service, task);
        let claimed = tasks.iter().filter(is_claim).map(|it| slot(service, it)).collect();
        Self {
            service,
            context,
            answers,
            expectation,
            tasks,
            fresh,
            old,
            skipped,
            completed,
            ended,
            filled,
            claimed,
        }
    }

    fn is_global(&self) -> bool {
        matches!(self.service.kind, Kind::Global | Kind::GlobalJob)
    }

    /// Whether only the end of its tasks shows success, as for a job or a migration.
    fn must_complete(&self) -> bool {
        self.service.is_job()
            || (self.expectation.lifetime == Lifetime::OneShot
                && !matches!(self.service.restart, Restart::Always(_)))
    }

    /// Whether Swarm has paused the update of a one-shot only because its single task succeeded quickly.
    fn has_succeeded(&self, history: &ServiceObservations) -> bool {
        let is_culprit =
            |it: &&WatchedTask| it.id == self.service.culprit && it.state == TaskState::Complete;
        let is_meant_to_exit = self.must_complete() || self.expectation.is_scheduled();
        let is_single_run = is_meant_to_exit && self.desired(history) == 1;
        is_single_run && history.settled.is_some() && self.tasks.iter().any(is_culprit)
    }

    /// The number of tasks of the current version that run, or for a job, that have completed.
    fn done(&self) -> u64 {
        if self.must_complete() { self.completed.len() as u64 } else { self.filled.len() as u64 }
    }

    /// The number of tasks that the service should have.
    fn desired(&self, history: &ServiceObservations) -> u64 {
        if let Kind::Replicated(count) | Kind::Job(count) = self.service.kind {
            return count;
        }

        let old: Vec<WatchedSlot> =
            self.old.iter().chain(&self.ended).map(|it| slot(self.service, it)).collect();
        let failing = self.failing_slots(history).into_iter().map(|(slot, _)| slot);
        let slots = self.claimed.iter().chain(&self.completed).chain(&old).chain(failing);
        slots.filter(|(_, node)| !self.context.is_lost(node)).collect::<BTreeSet<_>>().len() as u64
    }

    /// Returns the slots in which tasks have failed and none works now, with their numbers of failures. A slot is a
    /// replica, or a node of a global service. Slots that the service doesn't need any more are left out.
    fn failing_slots<'h>(
        &self,
        history: &'h ServiceObservations,
    ) -> Vec<(&'h WatchedSlot, FailureCount)> {
        let needs_no_more = match self.service.kind {
            Kind::Replicated(count) | Kind::Job(count) => self.done() >= count,
            // A global service has no fixed number of tasks, so one that works is enough. That holds only if restarts
            // are unlimited: otherwise, Swarm may have given up on a slot that is still needed.
            Kind::Global | Kind::GlobalJob => max_tasks(self.service).is_none() && self.done() > 0,
        };
        let is_gone = |slot: &WatchedSlot| {
            let (_, node) = slot;
            let has_successor = self.claimed.contains(slot);
            // A *lost* node is down or drained. If the service has the tasks that it needs, assume that a slot without
            // a successor was scaled down, or that its node has stopped matching the constraints.
            self.context.is_lost(node) || (needs_no_more && !has_successor)
        };
        let counts = history.failure_counts().into_iter();
        counts.filter(|(slot, _)| !self.filled.contains(slot) && !is_gone(slot)).collect()
    }

    /// A task of a server that has ended for good, if the service lacks tasks.
    fn ended_task(&self, history: &ServiceObservations) -> Option<&'a WatchedTask> {
        let task = *self.ended.first()?;
        (self.done() < self.desired(history)).then_some(task)
    }

    /// The tasks that hold their ports and reservations until they stop, even if they never ran.
    fn stopping(&self) -> impl Iterator<Item = &'a WatchedTask> {
        let assigned = self.tasks.iter().copied().filter(|it| it.state >= TaskState::Assigned);
        assigned.filter(|it| self.context.activity(it) == TaskActivity::Stopping)
    }

    /// A job's task on a node that is down. Swarm does not replace it.
    fn stranded(&self) -> Option<&'a WatchedTask> {
        if !matches!(self.service.kind, Kind::Job(_)) {
            return None;
        }
        self.tasks
            .iter()
            .copied()
            .find(|task| self.context.activity(task) == TaskActivity::Stranded)
    }

    /// A task of the current update whose node went down before it ran. Swarm replaces it, but the update keeps waiting.
    fn lost_while_starting(&self) -> Option<&'a WatchedTask> {
        if !matches!(self.service.update, UpdateState::Updating | UpdateState::RollbackStarted) {
            return None;
        }
        self.tasks.iter().copied().find(|it| {
            it.state < TaskState::Running
                && self.context.is_down(&it.node)
                && !self.context.predates_deploy(it)
        })
    }

    /// A task that the scheduler has found no node for.
    fn unschedulable(&self) -> Option<&'a WatchedTask> {
        self.fresh
            .iter()
            .copied()
            .find(|it| it.state == TaskState::Pending && it.error() != TaskError::None)
    }

    /// Records in `history` since when each condition of the service has held, and when it last changed. One poll can't
    /// show that, and most verdicts depend on it.
    ///
    /// `may_free_room` says whether a stopping task may still release its ports and memory.
    fn update_timers(&self, history: &mut ServiceObservations, may_free_room: bool, now: u64) {
        let desired = self.desired(history);
        // A global service that no node matches has no tasks. It is waiting, not finished.
        let has_no_node = self.is_global() && desired == 0;
        let is_settled = self.done() >= desired && self.old.is_empty() && !has_no_node;
        // A *stranded* task belongs to a job and is on a node that is down. A task for which the scheduler finds no
        // node doesn't count while it may only be waiting for another one to stop.
        let is_pending = has_no_node
            || self.stranded().is_some()
            || (self.unschedulable().is_some() && !may_free_room);
        // A slot is *abandoned* if its task has failed and Swarm has created no successor.
        let is_abandoned =
            self.failing_slots(history).iter().any(|(slot, _)| !self.claimed.contains(slot));
        // A task stays `New` until Swarm has allocated its networks.
        let awaits_network = self.fresh.iter().any(|it| it.state == TaskState::New);

        track(&mut history.settled, is_settled, now);
        track(&mut history.pending, is_pending, now);
        track(&mut history.blocked, awaits_network, now);
        track(&mut history.abandoned, is_abandoned, now);

        let fingerprint = self.fingerprint();
        if history.fingerprint != fingerprint {
            history.fingerprint = fingerprint;
            history.changed_at = now;
        }
    }

    /// Hashes the states of the update and of the tasks, regardless of their order.
    fn fingerprint(&self) -> u64 {
        let hash = |name: &str, states: [u8; 2]| {
            let mut hasher = FxHasher::default();
            (name, states).hash(&mut hasher);
            hasher.finish()
        };
        let tasks = self.tasks.iter().map(|it| hash(&it.id, [it.state as u8, it.desired as u8]));
        tasks.fold(hash("", [self.service.update as u8, 0]), u64::wrapping_add)
    }

    /// Returns the state of the service in this poll of a deploy, and the details that explain it.
    fn report(&self, history: &ServiceObservations, now: u64) -> (Progress, ProgressDetails) {
        let state = self.state(history, now);
        let progress = Progress {
            service: self.service.name.clone(),
            state,
            done: self.done(),
            tasks: self.desired(history),
            cause: self.cause(history, state),
        };

        let mut details = self.details(history);
        // In `Watched`, the tasks are ready and only being monitored, so a lack of changes is no stall. The exception
        // is an update that keeps waiting for a task whose node went down before it ran.
        if !state.is_final() && (state != State::Watched || self.lost_while_starting().is_some()) {
            details.stall = self.stall(history, now);
        }
        // The cause of these states is a task that waits, and not one that has failed.
        if !matches!(state, State::Pending | State::NoNetwork) {
            self.describe_failure(history, &mut details);
        }
        (progress, details)
    }

    /// Collects the facts that a report uses to explain a service's state, such as the images that run and what a
    /// rollback would restore. The caller adds those about a failure or a stall.
    fn details(&self, history: &ServiceObservations) -> ProgressDetails {
        let Self { service, context, .. } = *self;
        let lifetime = self.expectation.lifetime;
        // A program that exits with 0 after a long life may be a server, which deserves a note. That doubt arises only
        // if it is unknown whether the service is meant to exit, and it is no scheduled script.
        let completed_after = if lifetime == Lifetime::Unknown && !self.expectation.is_scheduled() {
            self.completed_after()
        } else {
            None
        };

        let earlier = context.earlier(service);
        ProgressDetails {
            old_tasks: self.old.iter().filter(|it| it.state == TaskState::Running).count() as u64,
            skipped_nodes: self.skipped.iter().map(|it| it.node.clone()).collect(),
            may_be_forgotten: self.may_be_forgotten(&earlier),
            images: self.images(),
            earlier,
            rollback: context.rollback(service),
            spec: context.spec(service),
            is_rolling_back: service.update.is_rollback(),
            has_recent_update: context.has_recent_update(service),
            image: service.image.clone(),
            is_one_shot: lifetime == Lifetime::OneShot || !self.completed.is_empty(),
            completed: self.completed.len() as u64,
            completed_after,
            has_next_run: self.fresh.iter().any(|it| is_distant_run(it, self.expectation)),
            earlier_failure: history.earlier_cause.clone(),
            ..ProgressDetails::default()
        }
    }

    /// Whether the message of a task that finds no node may be stale. After a new deploy, the scheduler tries an
    /// already pending task only once more, and then forgets it.
    fn may_be_forgotten(&self, previous_spec: &PreviousSpecState) -> bool {
        // There is no previous spec if the service was never deployed again, or if Swarm has rolled it back.
        let was_deployed_again = *previous_spec != PreviousSpecState::Absent;
        // The scheduler keeps trying a task that is bound to a node.
        let was_pending =
            |task: &WatchedTask| task.node.is_empty() && self.context.predates_deploy(task);
        was_deployed_again && self.unschedulable().is_some_and(was_pending)
    }

    /// Adds to `details` which task is to blame, and whether its health check may be the reason.
    ///
    /// That is the failed task in `history`, unless a server lacks a task because one has exited with 0 for good.
    fn describe_failure(&self, history: &ServiceObservations, details: &mut ProgressDetails) {
        let program = self.context.program(self.service);

        if let Some(task) = &history.failed_task {
            details.failed_task = Some(task.id.clone());
            details.health = history.lives.failure(task, self.context.delays(self.service));
            // An exit with 0 can be a graceful stop after a failed health check, but is normal for a one-shot such as a
            // migration.
            details.may_be_unhealthy = self.expectation.lifetime != Lifetime::OneShot
                && history.lives.may_be_unhealthy(task, program.has_health_check);
        }

        if let Some(task) = self.ended_task(history) {
            // Swarm reports a task as running only after it has passed its health check.
            let is_unhealthy = program.has_health_check && !history.lives.has_run(task);
            details.failed_task = Some(task.id.clone());
            details.ended =
                Some(if is_unhealthy { EndedServer::Unhealthy } else { EndedServer::Stopped });
        }
    }

    /// Returns the longest life of a task that has completed, and is not replaced.
    fn completed_after(&self) -> Option<u64> {
        completed_tasks(self.service, &self.tasks, self.expectation).iter().map(|it| it.age).max()
    }

    /// Counts the running tasks of each image.
    fn images(&self) -> BTreeMap<String, u64> {
        let running =
            self.fresh.iter().chain(&self.old).filter(|it| it.state == TaskState::Running);
        let mut images = BTreeMap::new();
        for image in running.filter_map(|it| self.context.image(it)) {
            *images.entry(image.clone()).or_default() += 1;
        }
        images
    }

    /// Returns the state of the service. Swarm's own verdict on an update comes first, then failures,
    /// then tasks that have waited too long, and then the progress so far.
    ///
    /// The timers in `history` say since when a condition has held: `pending` for a task without a node, `blocked`
    /// for one without a network, and `settled` for all tasks running in the new version. `Watched` means that they
    /// run, but not yet for long enough.
    fn state(&self, history: &ServiceObservations, now: u64) -> State {
        let is_pending = has_lasted(history.pending, MAX_PENDING, now);
        match self.service.update {
            // Swarm also pauses an update if a task that is meant to exit, such as a migration, succeeds quickly.
            UpdateState::Paused if self.has_succeeded(history) => return State::Converged,
            UpdateState::Paused => return State::Paused,
            UpdateState::RollbackCompleted => return State::RolledBack,
            UpdateState::RollbackPaused => return State::RollbackPaused,
            // A rollback whose task finds no node can wait forever, so report the wait instead.
            UpdateState::RollbackStarted if is_pending => return State::Pending,
            UpdateState::RollbackStarted => return State::RollingBack,
            _ => {}
        }

        let is_updating = self.service.update == UpdateState::Updating;
        if let Some(state) = self.failure(history, is_updating, now) {
            return state;
        }
        if is_pending {
            return State::Pending;
        }
        if has_lasted(history.blocked, MAX_BLOCKED, now) {
            return State::NoNetwork;
        }

        // A task can crash soon after it has started, so the service must stay settled for the monitoring period. A
        // task that follows crashes must also outlive them, or it may just be the next one of a crash loop.
        if history.settled.is_some() {
            let is_over = !is_updating
                && has_lasted(history.settled, self.monitor(), now)
                && self.fresh.iter().all(|it| self.has_recovered(it, history, now));
            return if is_over { State::Converged } else { State::Watched };
        }
        // Tasks have failed, but `failure` has reached no verdict yet, so the next ones may still work.
        if !history.failed.is_empty() {
            return State::Restarting;
        }

        // A new or scaled-up service only gains tasks. A job starts a new run instead of a rolling update.
        let replaces = is_updating || !self.old.is_empty() || self.stopping().next().is_some();
        if !replaces || self.service.is_job() { State::Starting } else { State::Updating }
    }

    /// Returns the final state if the tasks of a slot cannot be expected to run.
    ///
    /// That is so if a server has exited for good, the image can't be pulled, a scheduled script has failed,
    /// Swarm has stopped restarting, or the tasks keep crashing. `None` means that there is no such verdict
    /// yet.
    fn failure(&self, history: &ServiceObservations, is_updating: bool, now: u64) -> Option<State> {
        // Unless `failure_action` is `continue`, Swarm may pause or roll back an update whose task fails, and `state`
        // reports that. The next three verdicts need only one ended task, so they wait for this decision.
        let swarm_decides = is_updating && self.service.reacts;
        if !swarm_decides && self.ended_task(history).is_some() {
            return Some(State::Failed);
        }

        let failing = self.failing_slots(history);
        let lacks_image = |task: &&WatchedTask| {
            is_failed_pull(task.state, task.error()) && history.failed.contains_key(&task.id)
        };
        if !swarm_decides && self.tasks.iter().any(lacks_image) {
            // Without a failing slot, a later task has succeeded or the slot is no longer needed. The checks below
            // concern failing slots too, so they would find nothing.
            return (!failing.is_empty()).then_some(State::NoImage);
        }

        // A script that repeats by a long `restart_policy.delay` has failed, and its next run is too far off to
        // await.
        let mut distant_runs = self.fresh.iter().filter(|it| is_distant_run(it, self.expectation));
        let is_failing = |own: WatchedSlot| failing.iter().any(|(slot, _)| **slot == own);
        if !swarm_decides && distant_runs.any(|it| is_failing(slot(self.service, it))) {
            return Some(State::Failed);
        }

        // The remaining verdicts don't wait for Swarm: an update goes on if its failures come after the monitoring
        // period, or stay within `max_failure_ratio`.
        if self.has_used_up_attempts(&failing, history, now) {
            return Some(State::Failed);
        }

        // Just after `docker stack rm`, tasks can fail until the node has released the old network.
        if may_still_get_subnet(history, now) {
            return None;
        }
        failing.iter().any(|(_, count)| is_crash_loop(*count)).then_some(State::Crashing)
    }

    /// Whether Swarm has stopped restarting the task of one of the `failing` slots, as after `max_attempts`. A slot is
    /// a replica, or a node of a global service.
    fn has_used_up_attempts(
        &self,
        failing: &[(&WatchedSlot, FailureCount)],
        history: &ServiceObservations,
        now: u64,
    ) -> bool {
        // Without a limit in the restart policy, Swarm never gives up.
        let Some(max) = max_tasks(self.service) else { return false };
        // A successor shows that Swarm is still trying, for example because of `window`.
        let has_successor =
            |own: &WatchedSlot| self.fresh.iter().any(|it| slot(self.service, it) == *own);
        let is_used_up =
            failing.iter().any(|(slot, count)| count.total >= max && !has_successor(slot));
        // Swarm lists only the last few tasks of a slot, so the count can be too low. A slot that has long been without
        // a successor, or *abandoned*, therefore counts as used up too.
        is_used_up || has_lasted(history.abandoned, MAX_ABANDONED, now)
    }

    /// Returns how long all tasks have to run.
    fn monitor(&self) -> u64 {
        if self.service.is_job() {
            return 0;
        }
        let was_monitored = self.service.update == UpdateState::Completed && self.service.reacts;
        if was_monitored { MIN_MONITOR } else { self.service.monitor.max(MIN_MONITOR) }
    }

    /// Whether `task` has outlived the crash loop of its version directly before it in its slot, or follows none. Until
    /// then, it may just be the next task of that loop.
    fn has_recovered(&self, task: &WatchedTask, history: &ServiceObservations, now: u64) -> bool {
        let has_crashed = |it: &WatchedTask| {
            let is_recorded =
                history.failed.contains_key(&it.id) || history.earlier_failures.contains(&it.id);
            is_recorded && self.answers.is_up_to_date(self.service, it)
        };
        // Skip the search if no task has failed, either in this deploy or before it.
        if history.failed.is_empty() && history.earlier_failures.is_empty() {
            return true;
        }

        let own_slot = slot(self.service, task);
        let mut earlier = self.tasks.clone();
        earlier.retain(|it| it.created < task.created && slot(self.service, it) == own_slot);
        earlier.sort_by_key(|it| &it.created);
        // How long each task of the unbroken series of crashes lived, the latest first.
        let lives: Vec<u64> =
            earlier.iter().rev().take_while(|it| has_crashed(it)).map(|it| it.age).collect();

        // It takes two crashes to make a loop. If the latest was during startup, one is enough, because it is worth a
        // short wait to see whether it repeats.
        let min_crashes = if lives.first().is_some_and(|it| *it < STARTUP) { 1 } else { 2 };
        // `task.age` ends when the task reached its current state. Add the time since then by the manager's clock,
        // which may be unknown, or the time for which all tasks have been seen running, whichever is longer.
        let watched = history.settled.map_or(0, |since| now.saturating_sub(since));
        let age = task.age.saturating_add(self.context.time_in_state(task).max(watched));
        has_recovered(age, &lives, min_crashes)
    }

    /// Returns the task, node and error that explain why a service is in this `state`, or `None` if no task waits
    /// or has failed.
    ///
    /// For a waiting service, that is the task that waits. A *stranded* one belongs to a job and is on a node that
    /// is down. In all other states, it is the failure that `history` has recorded.
    fn cause(&self, history: &ServiceObservations, state: State) -> Option<Cause> {
        let cause_from_task = |task: &WatchedTask, error: TaskError<&str>| Cause {
            task: name(self.service, task),
            node: task.node.clone(),
            error: error.to_string(),
            ..Cause::default()
        };

        match state {
            State::Pending => Some(match (self.stranded(), self.unschedulable()) {
                (Some(task), _) => cause_from_task(task, TaskError::NodeDown),
                (None, Some(task)) => cause_from_task(task, task.error()),
                // There is no task to name, so the cause names the service.
                (None, None) => {
                    let task = self.service.name.clone();
                    let error = NO_NODE.to_owned();
                    Cause { task, error, ..Cause::default() }
                }
            }),
            State::NoNetwork => {
                let task = self.fresh.iter().find(|it| it.state == TaskState::New)?;
                Some(cause_from_task(task, task.error()))
            }
            // A server that exited with 0 and is not restarted takes precedence over the recorded failures.
            _ => match self.ended_task(history) {
                Some(task) => {
                    Some(Cause { exit_code: Some(0), ..cause_from_task(task, task.error()) })
                }
                None => history.cause.clone(),
            },
        }
    }

    /// If neither the update nor any task has changed for a while, returns for how long, and which task the deploy is
    /// waiting for. The stall is *hopeless* once it lasts longer than an image pull and the service's own delays
    /// explain, unless a task that must complete is still running.
    fn stall(&self, history: &ServiceObservations, now: u64) -> Option<Stall> {
        let duration = now.saturating_sub(history.changed_at);
        if duration < STALL_NOTICE {
            return None;
        }

        let awaited = |task: &WatchedTask, state| AwaitedTask {
            name: name(self.service, task),
            node: task.node.clone(),
            state,
        };
        // The deploy waits for a job or a migration to complete, and for other tasks only to run.
        let is_awaited =
            |task: &&&WatchedTask| self.must_complete() || task.state < TaskState::Running;
        let unfinished = self.fresh.iter().filter(is_awaited).max_by_key(|it| it.state);

        // A job can run for any length of time.
        let is_working = unfinished.is_some_and(|it| it.state == TaskState::Running);
        let limit = STALL_LIMIT.saturating_add(self.context.delays(self.service).total);

        // Name the task that holds up the others: one whose node went down before it ran, then one that is still
        // stopping, and otherwise the unfinished one that has got furthest.
        let stopping = self.stopping().next().map(|it| awaited(it, "stopping"));
        let lost = self.lost_while_starting().map(|it| awaited(it, "lost"));
        let task =
            lost.or(stopping).or_else(|| unfinished.map(|it| awaited(it, it.state.as_str())));
        Some(Stall { duration, is_hopeless: duration >= limit && !is_working, task })
    }
}

/// Returns the tasks that have exited with 0 and that Swarm doesn't replace right away, as for a job or with
/// `restart_policy: {condition: on-failure}`. For a scheduled script, a waiting task can stand in for one.
fn completed_tasks<'a>(
    service: &WatchedService,
    tasks: &[&'a WatchedTask],
    expectation: TaskExpectation,
) -> Vec<&'a WatchedTask> {
    let is_complete = |task: &&WatchedTask| task.state == TaskState::Complete;
    if service.is_job() {
        // Swarm also lists the tasks of a job's earlier runs.
        let current = tasks.iter().copied().filter(|it| it.iteration == service.iteration);
        return current.filter(is_complete).collect();
    }
    // Swarm restarts the tasks of this service whatever their exit code.
    if !expectation.allows_completion() {
        return Vec::new();
    }

    if expectation.is_scheduled() {
        // A *scheduled* script repeats by a long `restart_policy.delay`, so between runs its newest task is the next
        // run.
        return scheduled_runs(service, tasks, expectation);
    }

    let newest = newest_by_slot(service, tasks.iter().copied());
    newest.into_values().filter(is_complete).collect()
}

/// Returns a task for each slot of a scheduled script that is between two runs, unless its last run failed. Such a
/// script repeats by a long `restart_policy.delay`, during which its next task waits with the desired state `Ready`.
fn scheduled_runs<'a>(
    service: &WatchedService,
    tasks: &[&'a WatchedTask],
    expectation: TaskExpectation,
) -> Vec<&'a WatchedTask> {
    // A task counts as a run if it has completed, has failed, or is under way. A waiting task doesn't, even if Swarm
    // has stopped and replaced it, as after a restart of the manager.
    let is_run = |task: &&WatchedTask| {
        task.state == TaskState::Complete
            || expectation.is_failure(task.state, task.error())
            || (task.is_wanted() && task.desired != TaskState::Ready)
    };
    let mut last_runs = newest_by_slot(service, tasks.iter().copied().filter(is_run));

    // Enough stopped tasks push the last run out of Swarm's history. A task that waits for a distant run then stands in
    // for it.
    let mut waiting: Vec<&WatchedTask> = tasks.to_vec();
    waiting.retain(|it| {
        is_distant_run(it, expectation) && !last_runs.contains_key(&slot(service, it))
    });

    // The last run must have succeeded. `Remove` means that its slot was scaled down.
    last_runs.retain(|_, it| it.state == TaskState::Complete && it.desired != TaskState::Remove);
    last_runs.into_values().chain(waiting).collect()
}

/// Returns the last task of each slot in which a worker has exited as usual, and Swarm is starting it again.
fn recycled_tasks<'a>(
    service: &WatchedService,
    tasks: &[&'a WatchedTask],
    expectation: TaskExpectation,
) -> Vec<&'a WatchedTask> {
    let ended = tasks.iter().copied().filter(|it| it.has_ended());
    let was_recycled = |task: &&WatchedTask| {
        task.desired != TaskState::Remove && expectation.was_recycled(task.state, task.age)
    };
    newest_by_slot(service, ended).into_values().filter(was_recycled).collect()
}

fn newest_by_slot<'a>(
    service: &WatchedService,
    tasks: impl Iterator<Item = &'a WatchedTask>,
) -> BTreeMap<WatchedSlot, &'a WatchedTask> {
    let mut newest: BTreeMap<WatchedSlot, &WatchedTask> = BTreeMap::new();
    for task in tasks {
        let known = newest.entry(slot(service, task)).or_insert(task);
        if task.created > known.created {
            *known = task;
        }
    }
    newest
}
