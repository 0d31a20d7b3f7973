//! Records the failed tasks of a service, and tells which of them belong to this deploy.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::TaskState;
use crate::cluster::running::expectation::{ReplacedTask, TaskExpectation};
use crate::cluster::running::times::between;
use crate::watch::{
    Answers, Cause, Kind, Restart, ServiceObservations, WatchContext, WatchedService, WatchedSlot,
    WatchedTask,
};

/// The longest restart delay that `watch` waits for after a script has failed, in milliseconds.
const MAX_AWAITED_DELAY: u64 = 2 * 60_000;

/// Returns the slot of a task. Swarm counts restart attempts for each slot.
pub(super) fn slot(service: &WatchedService, task: &WatchedTask) -> WatchedSlot {
    match service.kind {
        Kind::Replicated(_) | Kind::Job(_) => (task.slot, String::new()),
        Kind::Global | Kind::GlobalJob => (0, task.node.clone()),
    }
}

/// Returns the name of a task: `shop_web.1`, or `shop_web` if it has no slot number.
pub(super) fn name(service: &WatchedService, task: &WatchedTask) -> String {
    match task.slot {
        0 => service.name.clone(),
        slot => format!("{}.{slot}", service.name),
    }
}

/// Returns the failed ones among the `tasks` of a service.
///
/// Two kinds of ended tasks say nothing against their version, and are left out: a worker that exits with 0 to
/// be restarted, and a task that worked until something like a reboot ended it.
pub(super) fn failed_tasks<'a>(
    service: &WatchedService,
    tasks: &[&'a WatchedTask],
    expectation: TaskExpectation,
) -> Vec<&'a WatchedTask> {
    let was_interrupted = |task: &WatchedTask| {
        let own_slot = slot(service, task);
        let later =
            tasks.iter().filter(|it| it.created > task.created && slot(service, it) == own_slot);
        // The time until the next task of the slot was created.
        let replaced_after = later.filter_map(|it| between(&task.created, &it.created)).min();
        replaced_after.is_some_and(|replaced_after| {
            let replaced = ReplacedTask {
                state: task.state,
                error: task.error(),
                life: task.age,
                replaced_after,
            };
            expectation.was_interrupted(replaced)
        })
    };

    let failed = tasks.iter().copied().filter(|it| expectation.is_failure(it.state, it.error()));
    failed
        .filter(|it| !expectation.was_recycled(it.state, it.age) && !was_interrupted(it))
        .collect()
}

/// Returns the slots with a task that makes up for an earlier failure, such as one that Swarm wants to run and that has
/// not failed itself. A slot is a replica, or a node of a global service.
fn retried_slots(
    service: &WatchedService,
    tasks: &[&WatchedTask],
    expectation: TaskExpectation,
) -> BTreeSet<WatchedSlot> {
    let is_retry = |task: &WatchedTask| {
        if expectation.is_failure(task.state, task.error()) {
            return false;
        }
        // A *scheduled* script repeats by a long `restart_policy.delay`. A completed run may be older than the failure,
        // so a run counts only if it is under way, or soon enough to wait for.
        if expectation.is_scheduled() {
            return task.is_wanted() && !is_distant_run(task, expectation);
        }
        task.is_wanted() || task.state == TaskState::Complete
    };
    tasks.iter().filter(|it| is_retry(it)).map(|it| slot(service, it)).collect()
}

/// Whether a task is the next run of a scheduled script, and is too far off to wait for.
pub(super) fn is_distant_run(task: &WatchedTask, expectation: TaskExpectation) -> bool {
    task.desired == TaskState::Ready
        && expectation.is_scheduled()
        && expectation.restart_delay > MAX_AWAITED_DELAY
}

/// Whether a node still has another network with the same subnet, as just after the removal of a stack.
pub(super) fn awaits_subnet(task: &WatchedTask) -> bool {
    task.error().is_subnet_overlap()
}

/// Returns how many tasks Swarm starts in one slot before it gives up, or `None` if there is no limit.
pub(super) fn max_tasks(service: &WatchedService) -> Option<u64> {
    match service.restart {
        Restart::Never => Some(1),
        Restart::OnFailure(0) | Restart::Always(0) => None,
        Restart::OnFailure(max) | Restart::Always(max) => Some(max.saturating_add(1)),
    }
}

/// The number of failed tasks in one slot.
#[derive(Clone, Copy, Default)]
pub(super) struct FailureCount {
    pub(super) total: u64,
    /// The failures since the other services stopped changing.
    pub(super) alone: u64,
}

impl ServiceObservations {
    /// Records the failures that say nothing about this deploy. `tasks` are those of the service.
    ///
    /// Swarm keeps ended tasks, so yesterday's crash is still listed among the `failed` ones. A task that was created
    /// before the deploy is excused in two cases: it has another version, or it had failed by the first poll and Swarm
    /// has since retried its slot. Without a retry, as after `max_attempts`, that failure is still the reason why no
    /// task runs, so it counts.
    fn record_earlier_failures(
        &mut self,
        service: &WatchedService,
        tasks: &[&WatchedTask],
        failed: &[&WatchedTask],
        answers: &Answers,
        context: &WatchContext,
    ) {
        let is_current = |task: &WatchedTask| answers.is_up_to_date(service, task);
        let failed = || failed.iter().copied();
        // This runs at each poll, but only the first one fills `failed_at_start`.
        let at_start =
            self.failed_at_start.get_or_insert_with(|| failed().map(|it| it.id.clone()).collect());
        let retried = retried_slots(service, tasks, context.expectation(service));

        let is_earlier = |task: &&WatchedTask| {
            let is_superseded =
                at_start.contains(&task.id) && retried.contains(&slot(service, task));
            context.predates_deploy(task) && (is_superseded || !is_current(task))
        };
        self.earlier_failures.extend(failed().filter(is_earlier).map(|it| it.id.clone()));
    }

    /// Updates what is known about a service's failed `tasks` after one poll of the swarm, at the time `now`.
    ///
    /// Swarm also lists failures from before the deploy. Those don't count against it, and only supply
    /// `earlier_cause`. The others go to `failed` if they have the current version, and one of them becomes the
    /// `cause` that reports show.
    pub(super) fn record_failures(
        &mut self,
        service: &WatchedService,
        tasks: &[&WatchedTask],
        answers: &Answers,
        context: &WatchContext,
        now: u64,
    ) {
        let failed = failed_tasks(service, tasks, context.expectation(service));
        self.record_earlier_failures(service, tasks, &failed, answers, context);

        let is_current = |task: &WatchedTask| answers.is_up_to_date(service, task);
        let (earlier, of_deploy): (Vec<&WatchedTask>, Vec<&WatchedTask>) =
            failed.into_iter().partition(|it| self.earlier_failures.contains(&it.id));

        // Failures are remembered across polls, because Swarm lists only the last few tasks of a slot.
        for task in of_deploy.iter().filter(|it| is_current(it)) {
            self.failed.entry(task.id.clone()).or_insert_with(|| (slot(service, task), now));
        }

        // The cause is the task that Swarm blames, or else the newest one that failed. The ID is remembered, because it
        // comes from the message of the update, which a later one replaces.
        if !service.culprit.is_empty() {
            self.culprit.clone_from(&service.culprit);
        }
        let culprit = tasks.iter().copied().find(|it| it.id == self.culprit);
        if let Some(task) = culprit.or_else(|| of_deploy.into_iter().max_by_key(|it| &it.created)) {
            self.failed_task = Some(task.clone());
            self.cause = Some(self.cause_of(service, task));
        }

        let newest_earlier =
            earlier.into_iter().filter(|it| is_current(it)).max_by_key(|it| &it.created);
        self.earlier_cause = newest_earlier.map(|it| self.cause_of(service, it));
    }

    fn cause_of(&self, service: &WatchedService, task: &WatchedTask) -> Cause {
        let own_slot = slot(service, task);
        Cause {
            task: name(service, task),
            node: task.node.clone(),
            exit_code: if task.state == TaskState::Rejected { None } else { task.exit_code },
            error: task.error.clone(),
            failures: self.failed.values().filter(|(slot, _)| *slot == own_slot).count(),
        }
    }

    /// Counts the failures of each slot.
    pub(super) fn failure_counts(&self) -> BTreeMap<&WatchedSlot, FailureCount> {
        let mut counts: BTreeMap<&WatchedSlot, FailureCount> = BTreeMap::new();
        for (slot, seen_at) in self.failed.values() {
            let count = counts.entry(slot).or_default();
            count.total += 1;
            count.alone += u64::from(self.alone.is_some_and(|since| *seen_at >= since));
        }
        counts
    }
}

impl Answers {
    /// Whether a task was created from the service's current spec and, for a job, in its current run.
    pub(super) fn is_up_to_date(&self, service: &WatchedService, task: &WatchedTask) -> bool {
        self.current.contains(&task.id)
            && (!service.is_job() || task.iteration == service.iteration)
    }
}
