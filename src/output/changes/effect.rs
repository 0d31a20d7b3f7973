//! The wording of what a deploy does to the tasks of one service.

use swarm_plan_core::amount::time;
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{self, Object, Outcome, Reach, Stage};
use swarm_plan_core::plan::{Plan, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec, UpdateConfig};

use crate::analysis::requests::{Entrances, Way};
use crate::output::changes::headline::Downtime;
use crate::output::changes::{Reviewed, words};
use crate::rules::framework::rule::Stops;

impl Reviewed<'_> {
    /// Returns the text next to an object's name, such as `4 tasks, 1 at a time`.
    pub(super) fn effect(&self, change: &diff::Change) -> String {
        if change.outcome == Outcome::Unknown
            && let Some(dependency) = words::dependency(change)
        {
            let start = if words::may_restart(change) { "" } else { "no restart; " };
            return format!("{start}whether it changes {dependency}");
        }
        let text = words::outcome(self.diff, change);
        if change.service_notes.contains(&diff::ServiceNote::RemovedFirst) {
            return format!("{text}, down until the deploy has created the service again");
        }
        if change.outcome != Outcome::Restart || change.remarks.contains(&diff::Remark::RunsAgain) {
            return text;
        }
        // The simulation assumes that the new tasks work.
        let mut stopping =
            self.review.concerns.iter().filter(|it| it.breaks && it.stops == Stops::Tasks);
        if stopping.any(|it| it.service == change.key && !it.is_of_placement) {
            return format!("{text}, and the update fails");
        }
        if let Some((plan, update)) = self.simulation(change) {
            return simulated_update(plan, update, self.entrances());
        }
        let spec = self.spec(change).filter(|_| change.replaced() != Some(0));
        let pace = spec.map(|it| configured_update(it, change.replaced())).unwrap_or_default();
        match spec.and_then(|it| self.entrances().lost_without_plan(it)) {
            Some(lost) if !pace.ends_with(DOWNTIME) => format!("{text}{pace}; {lost}"),
            Some(_) => format!("{text}{pace}, longer behind Traefik"),
            None => format!("{text}{pace}"),
        }
    }

    fn entrances(&self) -> &Entrances {
        &self.review.connections.entrances
    }

    /// Returns the sentence that says how the updates of this deploy stop losing requests.
    pub(super) fn remedy(&self) -> Option<String> {
        let losing = self.diff.changes().filter(|it| self.loses_requests(it));
        let is_reached = self.diff.reach(Stage::Services) == Reach::All;
        self.entrances().advice(losing.filter_map(|it| self.spec(it))).filter(|_| is_reached)
    }

    /// Whether a service needs the [`Self::remedy`].
    fn loses_requests(&self, change: &diff::Change) -> bool {
        let lost = || match self.simulation(change) {
            Some((plan, update)) => self.entrances().lost_requests(plan, update),
            None => self.entrances().lost_without_plan(self.spec(change)?),
        };
        change.outcome == Outcome::Restart && change.replaced() != Some(0) && lost().is_some()
    }

    pub(super) fn spec(&self, change: &diff::Change) -> Option<&ServiceSpec> {
        let key = change.key.as_ref().filter(|_| change.object == Object::Service)?;
        self.diff.specs.services.get(key)
    }

    /// Returns the simulation of a service's update. The plan assumes that all tasks run the service's
    /// current spec, so it counts only if it replaces as many tasks as the diff does.
    fn simulation(&self, change: &diff::Change) -> Option<(&Plan<'_>, &Update)> {
        let plan = self.plan?;
        let update = planned_update(plan, &change.name)?;
        let planned = plan.services[update.service].change.as_ref().map(|it| it.replaced as u64);
        (planned.is_none() || planned == change.replaced()).then_some((plan, update))
    }

    /// Returns what the callers of a service notice while its tasks are replaced.
    pub(super) fn downtime(&self, change: &diff::Change) -> Downtime {
        let Some(spec) = self.spec(change) else { return Downtime::Unknown };
        let (entrance, simulation) = (self.entrances().of(spec), self.simulation(change));
        let outage =
            simulation.and_then(|(plan, update)| entrance.outage(update, plan.assumptions));
        let about = |millis| format!("for about {}", time(millis));
        if self.is_down(change) {
            let without_tasks = simulation.and_then(|(_, update)| update.below(1));
            let lasts = outage.map(|it| it.all).filter(|it| *it > 0).or(without_tasks);
            let lasts = lasts.map_or_else(|| "meanwhile".to_owned(), about);
            let is_proxy = has_role(&spec.task_template.container_spec.image, Role::Traefik);
            return if is_proxy { Downtime::OfProxy(lasts) } else { Downtime::Whole(lasts) };
        }
        let is_ready = entrance.has_health_check == Some(true);
        match outage {
            Some(outage) if outage.some > 0 => {
                Downtime::Partial(format!("for up to {}", time(outage.some)))
            }
            None if entrance.lag().is_some() || entrance.way == Way::HostPort => {
                Downtime::Partial("meanwhile".to_owned())
            }
            // Without nodes, a global service may have only one task.
            _ if change.tasks.is_none_or(|it| it == 0) => Downtime::Unknown,
            _ if is_ready => Downtime::None,
            _ => Downtime::Rolling,
        }
    }

    /// Whether a service runs no task for some time during or after the deploy.
    pub(super) fn is_down(&self, change: &diff::Change) -> bool {
        let Some(spec) = self.spec(change).filter(|it| !it.mode.is_job()) else { return false };
        let is_stopped = matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0));
        let is_not_running =
            |it: &diff::Remark| matches!(it, diff::Remark::NotRunning { running: 0, .. });
        match (change.outcome, self.simulation(change)) {
            _ if change.service_notes.contains(&diff::ServiceNote::RemovedFirst) => true,
            _ if change.remarks.iter().any(is_not_running) => true,
            (Outcome::Scale | Outcome::Restart, _) if is_stopped => true,
            (Outcome::Restart, Some((plan, update))) => self.entrances().is_down(plan, update),
            (Outcome::Restart, None) => {
                change.replaced() != Some(0)
                    && configured_update(spec, change.replaced()).ends_with(DOWNTIME)
            }
            _ => false,
        }
    }
}

/// Returns the simulated update of a service, if this deploy causes it.
fn planned_update<'p>(plan: &'p Plan, service: &str) -> Option<&'p Update> {
    plan.update_of(plan.place_of(service)?).filter(|it| it.is_deploy)
}

/// Describes a simulated update, such as `4 tasks, 1 at a time, no downtime, takes ~2m45s`.
fn simulated_update(plan: &Plan, update: &Update, entrances: &Entrances) -> String {
    let service = &plan.services[update.service];
    let before = update.course.initial_running;
    let replaced = service.change.as_ref().map_or(before, |it| it.replaced as u64);
    let wanted = before.min(service.wanted());
    let of = if replaced < wanted { format!("{replaced} of ") } else { String::new() };
    let tasks = count(replaced.max(wanted), "task");
    let tasks = format!("{of}{tasks}{}", at_once(update.at_once, Some(replaced)));
    let Some(done) = update.course.done_at.filter(|_| !update.never_ends()) else {
        return format!("{tasks}, but the update cannot finish");
    };
    if let Some(lost) = entrances.lost_requests(plan, update) {
        return format!("{tasks}, {lost}, takes ~{} in total", time(done));
    }
    let least = update.course.min_running;
    if least >= wanted {
        return format!("{tasks}, {}, takes ~{}", entrances.no_downtime(service.spec), time(done));
    }
    let lasts = update.below(wanted).map(|it| format!(" for {}", time(it))).unwrap_or_default();
    let fewer = match least {
        0 => format!("down{lasts}"),
        some => format!("{some} of {wanted} run{lasts}"),
    };
    format!("{tasks}, {fewer}, takes ~{} in total", time(done))
}

/// Describes an update from its `update_config` alone, for a diff without a plan.
fn configured_update(spec: &ServiceSpec, tasks: Option<u64>) -> String {
    let config = spec.update_config.as_ref();
    let parallelism =
        config.map_or(UpdateConfig { parallelism: 1, ..Default::default() }, Clone::clone);
    let text = at_once(parallelism.parallelism, tasks);
    let is_all_at_once = tasks == Some(1) || text == ALL;
    match (parallelism.order == "start-first", is_all_at_once) {
        (true, true) => format!("{text}, the new one starts first"),
        (true, false) => format!("{text}, new ones start first"),
        (false, true) => format!("{text}{DOWNTIME}"),
        (false, false) => text,
    }
}

const DOWNTIME: &str = ", with downtime";
const ALL: &str = ", all at the same time";

fn at_once(parallelism: u64, tasks: Option<u64>) -> String {
    match parallelism {
        _ if tasks == Some(1) => String::new(),
        0 => ALL.to_owned(),
        it if tasks.is_some_and(|tasks| it >= tasks) => ALL.to_owned(),
        it => format!(", {it} at a time"),
    }
}
