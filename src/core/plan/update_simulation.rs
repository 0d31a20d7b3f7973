//! Simulates the rolling update of each service of a stack.
//!
//! If the deploy does not update a service, its next update is simulated instead. Each update runs
//! in several orders, of which the worst is reported, and again with a new version that crashes.

use crate::cluster::Cluster;
use crate::plan::budget::max_fixed_services;
use crate::plan::crash::{Crash, crash, crashing};
use crate::plan::deploy::{DeployInput, random_order_count};
use crate::plan::existing::ExistingService;
use crate::plan::pending;
use crate::plan::place::PlacedServices;
use crate::plan::service::PlannedService;
use crate::plan::timeline_index::TimelineIndex;
use crate::plan::update::Update;
use crate::plan::update_fixes::{self, UpdateRemedies};
use crate::plan::{PlanningStage, Progress};
use crate::rollout::{Containers, EffectOnTasks, RolloutSummary, Settled, Timeline};
use crate::scheduler::{Schedule, TieBreaker};
use crate::swarm::spec::ServiceSpec;

/// The maximum number of tasks of a service for which an update is simulated.
const MAX_TASKS: usize = 2_000;

/// The maximum of tasks times services for which each crash is simulated within the whole deploy.
/// Above it, each service crashes in isolation while the others stay unchanged.
const CRASH_BUDGET: usize = 2_000;

/// A placeholder for the image of the next version.
const NEXT_IMAGE: &str = "next-version";

/// Returns an update for each service of the stack except jobs: the one that the deploy makes, or
/// else the next one.
///
/// For a service that the deploy leaves alone, this simulates a new image. That reveals in advance that, for
/// example, `start-first` has no room for the extra task. A stuck update also gets its reasons and remedies.
///
/// `schedule` and `settled` describe the swarm after the deploy. `is_shown` selects services by their full name,
/// and `watch` receives the progress.
pub(super) fn updates(
    placed: &PlacedServices,
    deploy: &DeployInput,
    schedule: &Schedule,
    settled: &Settled,
    is_shown: &dyn Fn(&str) -> bool,
    watch: &dyn Fn(Progress),
) -> Vec<Update> {
    let timelines =
        placed.timeline.iter().chain(&placed.random_timelines).map(TimelineIndex::new).collect();
    let size = placed.size();
    let simulator = UpdateSimulator { placed, deploy, size, settled, timelines };
    let mut searches_left = max_fixed_services(deploy.cluster, &placed.services);
    let mut updates = Vec::new();

    for (index, service) in placed.services.iter().enumerate() {
        watch(Progress { stage: PlanningStage::Updates, done: index, of: placed.services.len() });
        // Only the services of the deploy have a key in a stack file.
        let is_deployed = service.key.is_some() && !service.is_refused();
        let can_be_updated = is_deployed && !service.spec.mode.is_job();
        if !can_be_updated || !is_shown(service.name) {
            continue;
        }

        let update = simulator
            .deployed_update(index, service)
            .or_else(|| simulator.future_update(index, service));
        let Some(mut update) = update else { continue };

        if update.never_ends() {
            update.reasons = pending::of_next(schedule, service);
            // The search for remedies simulates the update many times, so it has a budget.
            if size <= MAX_TASKS && searches_left > 0 {
                searches_left -= 1;
                let UpdateRemedies { remedies, less_is_no_help } =
                    update_fixes::remedies(service, &update, deploy);
                update.remedies = remedies;
                update.less_is_no_help = less_is_no_help;
            }
        }
        updates.push(update);
    }

    updates
}

/// Returns the updates that the deploy makes, in the default order and without crash simulations.
pub(super) fn of_deploy(placed: &PlacedServices) -> Vec<Update> {
    let Some(usual) = placed.timeline.as_ref().map(TimelineIndex::new) else { return Vec::new() };
    let is_updated = |it: &PlannedService| {
        let is_running = placed.existing.contains_key(it.name) && !it.is_refused();
        it.key.is_some() && is_running && !it.spec.mode.is_job()
    };
    let services = placed.services.iter().enumerate().filter(|(_, service)| is_updated(service));
    let made = services.filter_map(|(index, it)| {
        let update = Update::of(index, it.spec, &usual, Crash::default())?;
        Some(Update { is_deploy: true, ..update })
    });
    made.collect()
}

/// The shared input for simulating the update of each service.
struct UpdateSimulator<'p> {
    placed: &'p PlacedServices<'p>,
    deploy: &'p DeployInput<'p>,
    /// The number of nodes and tasks.
    size: usize,
    /// The swarm after the deploy.
    settled: &'p Settled<'p>,
    /// The deploy's rollout in the default order, then in random orders. Empty if no task is
    /// replaced.
    timelines: Vec<TimelineIndex<'p>>,
}

impl UpdateSimulator<'_> {
    /// Returns the update that the deploy makes to a service, or `None` if it replaces no task.
    fn deployed_update(&self, index: usize, service: &PlannedService) -> Option<Update> {
        let existing = self.placed.existing.get(service.name)?;
        let (usual, others) = self.timelines.split_first()?;
        let worse = worst_order(usual.course(service.name)?, others, |it| it.course(service.name));
        let crash = self.crash_in_deploy(service, existing, usual.timeline.tasks.len());
        let update = Update::of(index, service.spec, worse.unwrap_or(usual), crash)?;
        Some(Update { is_deploy: true, ..update })
    }

    /// Simulates a future update that replaces all tasks of a service. `index` is its position in the plan.
    ///
    /// Swarm replaces the tasks in random order. If that may matter, this tries several orders, and returns the one
    /// with the lowest availability.
    fn future_update(&self, index: usize, service: &PlannedService) -> Option<Update> {
        // Without running tasks there is nothing to replace, and with too many the simulation would be slow.
        if !(1..=MAX_TASKS).contains(&service.running()) {
            return None;
        }

        let spec = with_next_image(service.spec);
        let containers = self.containers(service);
        let simulate = |choice| self.settled.update(&spec, containers.clone(), choice);
        let usual = simulate(TieBreaker::ByName);

        // The budget for random orders is shared among all services.
        let orders = random_order_count(self.size * self.placed.services.len());
        let random = (0..orders).map(|it| TieBreaker::random(it as u64));
        let others = [TieBreaker::Reverse].into_iter().chain(random).map(simulate);
        // A *course* is the summary of one service in a simulation. `worse` is `None` if no worse order is found.
        let worse = worst_order(usual.course(service.name)?, others, |it| it.course(service.name));

        let timeline = TimelineIndex::new(worse.as_ref().unwrap_or(&usual));
        Update::of(index, &spec, &timeline, self.crash_alone(service))
    }

    /// Simulates the deploy with a version of `service` that crashes, to show what a bad release would do under its
    /// `update_config`. Returns `Crash::default()` if nothing is simulated.
    ///
    /// `existing` is the running service. Its `outdated` tasks are those that an unfinished update has left on another
    /// spec. `tasks` counts the tasks in the deploy's timeline.
    fn crash_in_deploy(
        &self,
        service: &PlannedService,
        existing: &ExistingService,
        tasks: usize,
    ) -> Crash {
        if tasks > MAX_TASKS {
            return Crash::default();
        }
        // If the deploy returns to the version of an outdated task, assume that this version works.
        if existing.outdated.iter().any(|it| it.effect == EffectOnTasks::Keep) {
            return Crash::default();
        }

        let outdated = existing.outdated.iter().map(|it| &it.spec);
        // A deploy that brings no new version may still resume the unfinished update.
        if existing.effect != EffectOnTasks::Replace {
            return self.crash_in_resumed_update(service, outdated.collect());
        }
        // This runs for each service. If replaying the whole deploy that often is too slow, update only this one.
        if tasks * self.placed.services.len() > CRASH_BUDGET {
            return self.crash_alone(service);
        }

        // The simulator makes containers crash by their image. The deploy may change only a variable, so give the new
        // version a placeholder image that no old task has.
        let spec = with_next_image(service.spec);
        let containers = crashing(self.deploy.containers(), service.name, NEXT_IMAGE);
        let old_specs: Vec<&ServiceSpec> = outdated.chain([&existing.spec]).collect();
        crash(&old_specs, service, |choice| self.deploy.simulate(Some(&spec), &containers, choice))
    }

    /// Simulates a deploy that resumes an unfinished update of `service`, if its image crashes. `old_specs` are the
    /// versions of the tasks that the update has not replaced yet.
    fn crash_in_resumed_update(
        &self,
        service: &PlannedService,
        mut old_specs: Vec<&ServiceSpec>,
    ) -> Crash {
        // The simulator makes containers crash by their image, so only a version with another one can survive.
        let image = &service.spec.task_template.container_spec.image;
        old_specs.retain(|it| it.task_template.container_spec.image != *image);
        if old_specs.is_empty() {
            return Crash::default();
        }

        let containers = crashing(self.deploy.containers(), service.name, image);
        crash(&old_specs, service, |choice| self.deploy.simulate(None, &containers, choice))
    }

    /// Simulates a future update whose version crashes, while all other services stay unchanged.
    fn crash_alone(&self, service: &PlannedService) -> Crash {
        let spec = with_next_image(service.spec);
        let containers = crashing(self.containers(service), service.name, NEXT_IMAGE);
        let simulate = |choice| self.settled.crash(&spec, containers.clone(), choice);
        crash(&[service.spec], service, simulate)
    }

    fn containers(&self, service: &PlannedService) -> Containers {
        let usual = self.deploy.conditions.usual(service.spec);
        Containers { usual, ..Containers::default() }
    }
}

/// Returns the rollout in `others` with the lowest availability, if that is lower than in `usual`.
///
/// Swarm updates slots in any order. The order matters only if the slots differ, because some have
/// no running task or their replacement gets no node.
fn worst_order<T>(
    usual: &RolloutSummary,
    others: impl IntoIterator<Item = T>,
    course: impl Fn(&T) -> Option<&RolloutSummary>,
) -> Option<T> {
    let is_even = usual.done_at.is_some() && usual.initial_running == usual.end_running;
    if is_even || usual.min_running == 0 {
        return None;
    }
    let lowest = |order: &T| course(order).map(|summary| summary.min_running);
    let worst = others.into_iter().min_by_key(&lowest)?;
    (lowest(&worst) < Some(usual.min_running)).then_some(worst)
}

/// Simulates an update to `spec` on the cluster as it is after the deploy.
pub(super) fn simulate_next_update(
    settled: &Cluster,
    schedule: &Schedule,
    deploy: &DeployInput,
    spec: &ServiceSpec,
) -> Timeline {
    let containers = Containers { usual: deploy.conditions.usual(spec), ..Default::default() };
    let settled = Settled::new(settled, schedule, &deploy.options.networks);
    settled.update(spec, containers, TieBreaker::ByName)
}

/// Returns the spec with a placeholder image, so that an update to it replaces every task.
pub(super) fn with_next_image(spec: &ServiceSpec) -> ServiceSpec {
    let mut spec = spec.clone();
    NEXT_IMAGE.clone_into(&mut spec.task_template.container_spec.image);
    spec
}
