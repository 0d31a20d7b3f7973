//! How a service gets through its restart. The rows of `diff` and the lenses of the editor both take it from here.

use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach, Stage};
use swarm_plan_core::plan::{OneShot, Plan, PlannedService, Update};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::scheduler::TaskDisposition;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::behavior::listening::switches_routed_port;

use crate::review::comparison::ReviewedComparison;
use crate::review::forecast::{
    Downtime, UpdateEffect, UpdateForecast, UpdatedTasks, outage_advice,
};

/// What the callers of a service notice of its restart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RestartImpact {
    Unknown,
    /// The deploy removes the stack, and then creates the service again.
    RemovedFirst,
    /// No task runs before the deploy, so none can be missed.
    AlreadyDown,
    /// The new tasks do not work.
    Fails,
    /// The update waits forever for a new task.
    Stuck,
    /// Like `Stuck`, after it has stopped the last running task.
    GoesDown,
    Proceeds(UpdateForecast),
}

impl RestartImpact {
    /// Returns the words for a lens, if callers notice anything.
    pub(crate) fn words(&self) -> Option<String> {
        match self {
            Self::Unknown | Self::RemovedFirst => None,
            Self::AlreadyDown => Some("not currently running".to_owned()),
            Self::Fails => Some("will fail".to_owned()),
            Self::Stuck => Some("but the update cannot finish".to_owned()),
            Self::GoesDown => Some("will go down in an update that cannot finish".to_owned()),
            Self::Proceeds(forecast) => forecast.downtime().map(ToString::to_string),
        }
    }
}

impl ReviewedComparison<'_> {
    /// Says how many tasks restart, and how long that takes if it was simulated.
    pub(crate) fn pace(&self, change: &diff::Change) -> String {
        let tasks =
            change.replaced().map_or_else(|| "all tasks".to_owned(), |it| format_count(it, "task"));
        match self.restart(change) {
            RestartImpact::Proceeds(forecast) => format!("{tasks}, {}", forecast.method()),
            _ => tasks,
        }
    }

    /// Returns the course of the update of a service, unless it fails or replaces no running task.
    pub(crate) fn forecast(&self, change: &diff::Change) -> Option<UpdateForecast> {
        if let RestartImpact::Proceeds(forecast) = self.restart(change) {
            Some(forecast)
        } else {
            None
        }
    }

    fn entrances(&self) -> &InboundRoutes {
        &self.review.connections().entrances
    }

    /// Returns advice on how the updates of this deploy stop losing requests, such as by adding a health check.
    pub(crate) fn remedy(&self) -> Vec<String> {
        // Docker rejects the deploy before it has updated all services, so the updates may not happen at all.
        if self.diff.reach(Stage::Services) != Reach::All {
            return Vec::new();
        }

        // No setting of the update helps if the address changes.
        let is_avoidable = |forecast: UpdateForecast| {
            forecast.downtime().is_some_and(|downtime| {
                !matches!(downtime, Downtime::RoutedPortChanges | Downtime::OldAddress(_))
            })
        };
        let losing = self.diff.changes().filter(|it| self.forecast(it).is_some_and(is_avoidable));
        outage_advice(
            self.entrances(),
            losing.filter_map(|it| self.spec(it)),
            &self.diff.specs.facts,
        )
    }

    pub(crate) fn spec(&self, change: &diff::Change) -> Option<&ServiceSpec> {
        if change.object != Object::Service {
            return None;
        }
        self.diff.specs.services.get(change.key.as_ref()?)
    }

    /// Returns the simulation of a service's update. The plan assumes that all tasks run the service's
    /// current spec, so it counts only if it replaces as many tasks as the diff does.
    pub(crate) fn simulation(&self, change: &diff::Change) -> Option<(&Plan<'_>, &Update)> {
        let plan = self.plan?;
        let update = planned_update(plan, &change.name)?;
        let planned = plan.services[update.service].change.as_ref().map(|it| it.replaced as u64);
        (planned.is_none() || planned == change.replaced()).then_some((plan, update))
    }

    /// Returns what the callers of a service notice while its tasks are replaced. The result is `Unknown` if there is
    /// no rolling update to describe, as for an object that is no service.
    ///
    /// A forecast assumes that working tasks are replaced with other working ones. The early returns are the cases in
    /// which that is not so.
    pub(crate) fn restart(&self, change: &diff::Change) -> RestartImpact {
        let Some(spec) = self.spec(change) else { return RestartImpact::Unknown };
        // The deploy removes the stack first, so the service is down whatever its `update_config` says.
        if change.remarks.contains(&diff::Remark::RemovedFirst) {
            return RestartImpact::RemovedFirst;
        }
        // Only a rolling update can be forecast, and not a job that runs again or a change that replaces no task.
        if !is_update(change) {
            return RestartImpact::Unknown;
        }

        // A finding says that the new tasks get a node but do not work, which the simulation cannot see.
        if self.fails(change) {
            return RestartImpact::Fails;
        }
        let update = self.plan.and_then(|it| planned_update(it, &change.name));
        if let Some(stuck) = update.filter(|it| it.never_ends()) {
            // `below(1)` is the time without a running task. It is `None` if the update ends up with none.
            let goes_down = stuck.course.initial_running > 0 && stuck.below(1).is_none();
            return if goes_down { RestartImpact::GoesDown } else { RestartImpact::Stuck };
        }
        // A service that is meant to exit, such as a migration, is not down just because no task runs.
        let one_shot = OneShot::of(spec, self.diff.specs.services.values());
        if one_shot.is_none() && self.is_already_down(change) {
            return RestartImpact::AlreadyDown;
        }

        // If the deploy also lowers `replicas`, Swarm removes the surplus tasks at once. They serve no requests while
        // the others are replaced, so don't count them.
        let remaining = match &spec.mode {
            Mode::Replicated(mode) => change.tasks.map(|it| it.min(mode.replicas.unwrap_or(it))),
            _ => change.tasks,
        };
        let tasks = UpdatedTasks { replaced: change.replaced(), all: remaining };
        // Without a simulation, the forecast comes from the service's own settings.
        let mut forecast = match self.simulation(change) {
            Some((plan, update)) => UpdateForecast::simulated(plan, update, self.entrances()),
            // No task is replaced, so there is no update to forecast.
            None if tasks.replaced == Some(0) => return RestartImpact::Unknown,
            None => UpdateForecast::configured(spec, tasks, one_shot, self.entrances()),
        };

        // Traefik reads the port from the service's labels, so it uses a new port for the old tasks too. That spoils an
        // update which would otherwise lose no requests.
        let old = self.diff.running.service(&change.name);
        if matches!(forecast.effect, UpdateEffect::Seamless | UpdateEffect::Rolling)
            && old.is_some_and(|it| switches_routed_port(&it.spec, spec))
        {
            forecast.effect = UpdateEffect::Loses(Downtime::RoutedPortChanges);
        }
        // A call is *stale* if old tasks still use an address that the deploy changes. No health check helps against
        // that, so this cause also replaces `Unready`, which blames a missing one.
        let stale = self
            .review
            .stale_calls()
            .iter()
            .find(|it| change.key.as_ref().is_some_and(|key| it.concerns(key)));
        let has_no_worse_cause = matches!(
            forecast.effect,
            UpdateEffect::Seamless | UpdateEffect::Rolling | UpdateEffect::Loses(Downtime::Unready)
        );
        if has_no_worse_cause && let Some(call) = stale {
            forecast.effect = UpdateEffect::Loses(Downtime::OldAddress(call.clone()));
        }
        RestartImpact::Proceeds(forecast)
    }

    /// Whether a finding says that the new tasks of a service get a node, but do not work.
    pub(crate) fn fails(&self, change: &diff::Change) -> bool {
        self.review.failing_services().any(|it| Some(it) == change.key.as_deref())
    }

    fn is_already_down(&self, change: &diff::Change) -> bool {
        match self.plan.and_then(|it| planned_update(it, &change.name)) {
            Some(update) => update.course.initial_running == 0,
            None => has_no_running_task(change) || self.planned(change).is_some_and(had_no_node),
        }
    }

    pub(crate) fn planned(&self, change: &diff::Change) -> Option<&PlannedService<'_>> {
        let plan = self.plan?;
        plan.services.get(plan.place_of(&self.spec(change)?.name)?)
    }
}

/// Whether Swarm replaces the tasks of a service as its `update_config` says.
fn is_update(change: &diff::Change) -> bool {
    change.outcome == Outcome::Restart
        && !change.remarks.contains(&diff::Remark::RunsAgain)
        && !change.remarks.contains(&diff::Remark::RemovedFirst)
}

/// Whether a service exists, but only the deploy gets any of its tasks placed.
fn had_no_node(service: &PlannedService) -> bool {
    let replaces_none = service.change.as_ref().is_some_and(|it| it.replaced == 0);
    let has_old_task = service.tasks.iter().any(|it| {
        matches!(
            it.fate,
            TaskDisposition::Kept | TaskDisposition::Leaving | TaskDisposition::Replaced
        )
    });
    replaces_none && !has_old_task && service.running() > 0
}

fn has_no_running_task(change: &diff::Change) -> bool {
    change.remarks.iter().any(|it| matches!(it, diff::Remark::NotRunning { running: 0, .. }))
}

/// Returns the simulated update of a service, if this deploy causes it.
fn planned_update<'p>(plan: &'p Plan, service: &str) -> Option<&'p Update> {
    plan.update_of(plan.place_of(service)?).filter(|it| it.is_deploy)
}

pub(crate) fn parallelism(spec: &ServiceSpec) -> u64 {
    spec.update_config.as_ref().map_or(1, |it| it.parallelism)
}
