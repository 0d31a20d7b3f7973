//! How a service gets through its restart. The rows of `diff` and the lenses of the editor both take it from here.

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach, Stage};
use swarm_plan_core::plan::{Plan, Service, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::scheduler::Fate;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::analysis::requests::Entrances;
use crate::output::changes::ReviewedComparison;
use crate::output::downtime::Downtime;

/// What the callers of a service notice of its restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum RestartImpact {
    Unknown,
    /// Every request gets an answer.
    Seamless,
    /// Some tasks always run, but a new one might get requests before it is ready.
    Rolling,
    /// No task runs before the deploy, so none can be missed.
    AlreadyDown,
    /// The new tasks do not work.
    Fails,
    /// The update waits forever for a new task.
    Stuck,
    Loses(Downtime),
}

impl RestartImpact {
    /// Returns the words for a lens, if callers notice anything.
    pub(super) fn words(&self) -> Option<String> {
        match self {
            Self::Unknown | Self::Seamless | Self::Rolling => None,
            Self::AlreadyDown => Some("not currently running".to_owned()),
            Self::Fails => Some("will fail".to_owned()),
            Self::Stuck => Some("but the update cannot finish".to_owned()),
            Self::Loses(downtime) => Some(downtime.to_string()),
        }
    }
}

impl ReviewedComparison<'_> {
    /// Says how many tasks restart, and how long that takes if it was simulated.
    pub(super) fn pace(&self, change: &diff::Change) -> String {
        let tasks =
            change.replaced().map_or_else(|| "all tasks".to_owned(), |it| count(it, "task"));
        let proceeds = is_update(change) && !self.fails(change);
        match (self.simulation(change), self.spec(change)) {
            (Some((plan, update)), _) if proceeds => {
                simulated_update(plan, update, self.entrances())
            }
            (None, Some(spec)) if proceeds => tasks + &configured_pace(spec, change.replaced()),
            _ => tasks,
        }
    }

    fn entrances(&self) -> &Entrances {
        &self.review.connections.entrances
    }

    /// Returns the sentence that says how the updates of this deploy stop losing requests.
    pub(super) fn remedy(&self) -> Option<String> {
        if self.diff.reach(Stage::Services) != Reach::All {
            return None;
        }

        let losing = self.diff.changes().filter(|it| self.loses_requests(it));
        self.entrances().advice(losing.filter_map(|it| self.spec(it)))
    }

    /// Whether a service needs the [`Self::remedy`].
    fn loses_requests(&self, change: &diff::Change) -> bool {
        if change.outcome != Outcome::Restart || change.replaced() == Some(0) {
            return false;
        }

        match self.simulation(change) {
            Some((plan, update)) => self.entrances().lost_requests(plan, update).is_some(),
            None => self.spec(change).is_some_and(|it| self.entrances().of(it).lag().is_some()),
        }
    }

    pub(in crate::output) fn spec(&self, change: &diff::Change) -> Option<&ServiceSpec> {
        if change.object != Object::Service {
            return None;
        }
        self.diff.specs.services.get(change.key.as_ref()?)
    }

    /// Returns the simulation of a service's update. The plan assumes that all tasks run the service's
    /// current spec, so it counts only if it replaces as many tasks as the diff does.
    pub(super) fn simulation(&self, change: &diff::Change) -> Option<(&Plan<'_>, &Update)> {
        let plan = self.plan?;
        let update = planned_update(plan, &change.name)?;
        let planned = plan.services[update.service].change.as_ref().map(|it| it.replaced as u64);
        (planned.is_none() || planned == change.replaced()).then_some((plan, update))
    }

    /// Returns what the callers of a service notice while its tasks are replaced.
    pub(super) fn restart(&self, change: &diff::Change) -> RestartImpact {
        let Some(spec) = self.spec(change) else { return RestartImpact::Unknown };
        if change.service_notes.contains(&diff::ServiceNote::RemovedFirst) {
            let until = "until the deploy has created the service again";
            return RestartImpact::Loses(Downtime::Whole(until.to_owned()));
        }
        if !is_update(change) {
            return RestartImpact::Unknown;
        }

        // The simulation assumes that the new tasks work.
        if self.fails(change) {
            return RestartImpact::Fails;
        }
        if self.plan.and_then(|it| planned_update(it, &change.name)).is_some_and(Update::never_ends)
        {
            return RestartImpact::Stuck;
        }
        if self.is_already_down(change) {
            return RestartImpact::AlreadyDown;
        }

        let entrances = self.entrances();
        let downtime = match self.simulation(change) {
            Some((plan, update)) => entrances.downtime(plan, update),
            None if change.replaced() == Some(0) => return RestartImpact::Unknown,
            None if stops_all(spec, change) => Some(Downtime::Untimed),
            None => entrances.downtime_without_plan(spec),
        };

        match downtime {
            Some(downtime) => RestartImpact::Loses(downtime),
            // Without nodes, a global service may have only one task.
            None if change.tasks.is_none_or(|it| it == 0) => RestartImpact::Unknown,
            None if entrances.of(spec).has_health_check == Some(true) => RestartImpact::Seamless,
            None => RestartImpact::Rolling,
        }
    }

    /// Whether a finding says that the new tasks of a service get a node, but do not work.
    pub(super) fn fails(&self, change: &diff::Change) -> bool {
        self.review.failing_services().any(|it| Some(it) == change.key.as_deref())
    }

    fn is_already_down(&self, change: &diff::Change) -> bool {
        match self.plan.and_then(|it| planned_update(it, &change.name)) {
            Some(update) => update.course.initial_running == 0,
            None => has_no_running_task(change) || self.planned(change).is_some_and(had_no_node),
        }
    }

    pub(super) fn planned(&self, change: &diff::Change) -> Option<&Service<'_>> {
        let plan = self.plan?;
        plan.services.get(plan.place_of(&self.spec(change)?.name)?)
    }
}

/// Whether Swarm replaces the tasks of a service as its `update_config` says.
fn is_update(change: &diff::Change) -> bool {
    change.outcome == Outcome::Restart
        && !change.remarks.contains(&diff::Remark::RunsAgain)
        && !change.service_notes.contains(&diff::ServiceNote::RemovedFirst)
}

/// Whether a service exists, but only the deploy gets any of its tasks placed.
fn had_no_node(service: &Service) -> bool {
    let replaces_none = service.change.as_ref().is_some_and(|it| it.replaced == 0);
    let has_old_task = service
        .tasks
        .iter()
        .any(|it| matches!(it.fate, Fate::Kept | Fate::Leaving | Fate::Replaced));
    replaces_none && !has_old_task && service.running() > 0
}

fn has_no_running_task(change: &diff::Change) -> bool {
    change.remarks.iter().any(|it| matches!(it, diff::Remark::NotRunning { running: 0, .. }))
}

/// Returns the simulated update of a service, if this deploy causes it.
fn planned_update<'p>(plan: &'p Plan, service: &str) -> Option<&'p Update> {
    plan.update_of(plan.place_of(service)?).filter(|it| it.is_deploy)
}

/// Describes a simulated update, such as `4 tasks, 1 at a time, no downtime, takes about 2m45s`.
fn simulated_update(plan: &Plan, update: &Update, entrances: &Entrances) -> String {
    let service = &plan.services[update.service];
    let running_before = update.course.initial_running;
    let replaced = service.change.as_ref().map_or(running_before, |it| it.replaced as u64);
    // Tasks that the deploy adds or removes do not count.
    let wanted = running_before.min(service.wanted());

    let share = if replaced < wanted { format!("{replaced} of ") } else { String::new() };
    let total = count(replaced.max(wanted), "task");
    let tasks = format!("{share}{total}{}", at_once(update.at_once, Some(replaced)));

    let done = match update.course.done_at {
        Some(done) if !update.never_ends() => done,
        _ => return format!("{tasks}, but the update cannot finish"),
    };

    if let Some(lost) = entrances.downtime(plan, update) {
        return format!("{tasks}, {lost}, takes about {} in total", time(done));
    }

    let least = update.course.min_running;
    if least >= wanted {
        return format!(
            "{tasks}, {}, takes about {}",
            entrances.no_downtime(service.spec),
            time(done)
        );
    }
    let lasts = update.below(wanted).map(|it| format!(" for {}", time(it))).unwrap_or_default();
    format!("{tasks}, {least} of {wanted} running{lasts}, takes about {} in total", time(done))
}

/// Describes an update from its `update_config` alone, for a diff without a plan.
fn configured_pace(spec: &ServiceSpec, tasks: Option<u64>) -> String {
    let text = at_once(parallelism(spec), tasks);
    if spec.starts_first() { format!("{text}, start-first") } else { text }
}

/// Whether the `update_config` stops all tasks before a new one starts.
fn stops_all(spec: &ServiceSpec, change: &diff::Change) -> bool {
    let keeps_some = change.replaced().zip(change.tasks).is_some_and(|(some, all)| some < all);
    !spec.starts_first() && !keeps_some && is_one_batch(parallelism(spec), change.replaced())
}

pub(super) fn parallelism(spec: &ServiceSpec) -> u64 {
    spec.update_config.as_ref().map_or(1, |it| it.parallelism)
}

fn is_one_batch(parallelism: u64, tasks: Option<u64>) -> bool {
    parallelism == 0 || tasks.is_some_and(|it| parallelism >= it)
}

fn at_once(parallelism: u64, tasks: Option<u64>) -> String {
    if tasks == Some(1) {
        String::new()
    } else if is_one_batch(parallelism, tasks) {
        ", all at the same time".to_owned()
    } else {
        format!(", {parallelism} at a time")
    }
}
