//! Decides which ended tasks are failures, and records them.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::TaskState;
use crate::cluster::running::crashes;
use crate::watch::{Answers, Cause, Context, History, Kind, Restart, Service, Slot, Task};

/// Returns the slot of a task. Swarm counts restart attempts for each slot.
pub(super) fn slot(service: &Service, task: &Task) -> Slot {
    match service.kind {
        Kind::Replicated(_) | Kind::Job(_) => (task.slot, String::new()),
        Kind::Global | Kind::GlobalJob => (0, task.node.clone()),
    }
}

/// Returns the name of a task: `shop_web.1`, or `shop_web` if it has no slot number.
pub(super) fn name(service: &Service, task: &Task) -> String {
    match task.slot {
        0 => service.name.clone(),
        slot => format!("{}.{slot}", service.name),
    }
}

/// Whether a task ended although it should have kept running or completed.
pub(super) fn is_failure(service: &Service, task: &Task) -> bool {
    let must_keep_running = !service.is_job() && matches!(service.restart, Restart::Always(_));
    crashes::is_failure(task.state, &task.error, must_keep_running)
}

/// Whether a node could not pull the image.
pub(super) fn lacks_image(task: &Task) -> bool {
    let errors = ["No such image", "pull access denied", "manifest unknown", "failed to resolve"];
    task.state == TaskState::Rejected && errors.iter().any(|it| task.error.contains(it))
}

/// Whether a node still has another network with the same subnet, as just after the removal of a stack.
pub(super) fn awaits_subnet(task: &Task) -> bool {
    task.error.contains("Pool overlaps")
}

/// Returns how many tasks Swarm starts in one slot before it gives up, or `None` if there is no limit.
pub(super) fn max_tasks(service: &Service) -> Option<u64> {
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

impl History {
    /// Records the failures that say nothing about this deploy. `tasks` are those of the service.
    fn record_earlier_failures(
        &mut self,
        service: &Service,
        tasks: &[&Task],
        answers: &Answers,
        context: &Context,
    ) {
        let is_current = |task: &Task| answers.is_up_to_date(service, task);
        let failed = || tasks.iter().copied().filter(|it| is_failure(service, it));
        let at_start =
            self.failed_at_start.get_or_insert_with(|| failed().map(|it| it.id.clone()).collect());

        let retried = tasks.iter().filter(|it| it.is_wanted() || it.state == TaskState::Complete);
        let retried: BTreeSet<Slot> =
            retried.filter(|it| !is_failure(service, it)).map(|it| slot(service, it)).collect();

        // If Swarm has given up on a slot, its last failure is still the reason why no task runs.
        let is_earlier = |task: &&Task| {
            let is_over = at_start.contains(&task.id) && retried.contains(&slot(service, task));
            context.predates_deploy(task) && (is_over || !is_current(task))
        };
        self.earlier_failures.extend(failed().filter(is_earlier).map(|it| it.id.clone()));
    }

    /// Records the failures of this deploy. `tasks` are those of the service.
    pub(super) fn record_failures(
        &mut self,
        service: &Service,
        tasks: &[&Task],
        answers: &Answers,
        context: &Context,
        now: u64,
    ) {
        self.record_earlier_failures(service, tasks, answers, context);

        let is_current = |task: &Task| answers.is_up_to_date(service, task);
        let failed = tasks.iter().copied().filter(|it| is_failure(service, it));
        let (earlier, of_deploy): (Vec<&Task>, Vec<&Task>) =
            failed.partition(|it| self.earlier_failures.contains(&it.id));

        for task in of_deploy.iter().filter(|it| is_current(it)) {
            self.failed.entry(task.id.clone()).or_insert_with(|| (slot(service, task), now));
        }

        // The cause is the task that Swarm blames, or else the newest one that failed.
        if !service.culprit.is_empty() {
            self.culprit.clone_from(&service.culprit);
        }
        let culprit = tasks.iter().copied().find(|it| it.id == self.culprit);
        if let Some(task) = culprit.or_else(|| of_deploy.into_iter().max_by_key(|it| &it.created)) {
            self.failed_task = Some(task.clone());
            self.cause = Some(self.cause_of(service, task));
        }

        let last = earlier.into_iter().filter(|it| is_current(it)).max_by_key(|it| &it.created);
        self.earlier_cause = last.map(|it| self.cause_of(service, it));
    }

    fn cause_of(&self, service: &Service, task: &Task) -> Cause {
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
    pub(super) fn failure_counts(&self) -> BTreeMap<&Slot, FailureCount> {
        let mut counts: BTreeMap<&Slot, FailureCount> = BTreeMap::new();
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
    pub(super) fn is_up_to_date(&self, service: &Service, task: &Task) -> bool {
        self.current.contains(&task.id)
            && (!service.is_job() || task.iteration == service.iteration)
    }
}
