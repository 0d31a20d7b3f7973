//! Simulates a deploy that replaces running tasks.
//!
//! A single pass of the scheduler is enough for new tasks, but not for replacements. All services
//! are updated concurrently, each with its own `update_config`, so the node that a replacement gets
//! depends on which old tasks still hold their resources at that moment. This module therefore
//! runs the whole deploy through [`rollout`] and reads the final tasks from the timeline.

use crate::cluster::running::activity::is_desired;
use crate::cluster::{self, Cluster, TaskState};
use crate::plan::assumptions::TaskConditions;
use crate::plan::existing::{self, ExistingService};
use crate::plan::service::{PlannedService, is_pending, is_running};
use crate::rollout::{
    self, Containers, EffectOnTasks, Left, RolloutSummary, Scenario, SlotOrNode, Timeline,
};
use crate::scheduler::{Options, Task, TaskDisposition, TieBreaker};
use crate::swarm::facts::{JobRun, SpecFacts};
use crate::swarm::spec::{Mode, ServiceSpec};
use crate::value::constraint;
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::BTreeMap;

/// The maximum number of nodes and tasks for which a rollout is simulated.
const MAX_SIMULATED_SIZE: usize = 20_000;
/// The number of nodes and tasks that all random orders together may visit.
const RANDOM_ORDER_BUDGET: usize = 20_000;
/// The maximum number of random orders to simulate.
const MAX_RANDOM_ORDERS: usize = 12;
/// The time between two services of an ordered deploy, in milliseconds. The scheduler waits 50 ms for
/// further changes, so it handles each service separately.
const SERVICE_INTERVAL: u64 = 100;

/// The deployed services that are already running, by name.
pub(super) type ExistingServices = BTreeMap<String, ExistingService>;

/// Compares each of the `wanted` specs with the running service of the same name.
///
/// The result is empty if the cluster's tasks are unknown, because there is then nothing to replace.
pub(super) fn existing_services(
    wanted: &[&ServiceSpec],
    cluster: &Cluster,
    facts: &SpecFacts,
) -> ExistingServices {
    let mut services = ExistingServices::new();
    if cluster.tasks.is_none() {
        return services;
    }

    let wanted: FxHashMap<&str, &ServiceSpec> =
        wanted.iter().map(|spec| (spec.name.as_str(), *spec)).collect();
    for running in cluster.services.iter().flatten() {
        let Some(new) = wanted.get(running.name.value.as_str()) else { continue };
        let outdated = existing::outdated_tasks(&new.name, cluster, new);
        let compared = ExistingService::new(&running.value, new, facts.of(new));
        let service = ExistingService { outdated, ..compared };
        services.insert(new.name.clone(), service);
    }
    services
}

/// Returns Swarm's error message if it would refuse to update a running service to `wanted`.
pub fn refusal(wanted: &ServiceSpec, cluster: &Cluster) -> Option<&'static str> {
    existing_services(&[wanted], cluster, SpecFacts::NONE).remove(&wanted.name)?.refused
}

/// Returns whether deploying `wanted` replaces every task that the cluster lists for it.
pub fn replaces_all_tasks(wanted: &ServiceSpec, cluster: &Cluster) -> bool {
    let existing = existing_services(&[wanted], cluster, SpecFacts::NONE).remove(&wanted.name);
    existing.is_some_and(|it| it.refused.is_none() && it.effect == EffectOnTasks::Replace)
}

/// Returns how many random orders to simulate for `size` nodes and tasks.
pub(super) fn random_order_count(size: usize) -> usize {
    (RANDOM_ORDER_BUDGET / size.max(1)).min(MAX_RANDOM_ORDERS)
}

/// The input of a simulated deploy: the new specs, and the swarm that receives them.
///
/// For example, a stack file changes the image of `web` and adds `worker`. Then `wanted` has the specs of both,
/// and `existing` has only `web`, with the effect that its tasks are replaced.
///
/// The main crate's `DeployInputs` is a much earlier stage, with the user's files and variables. This type has
/// no files. It borrows specs that are already converted, so the same deploy can be simulated in many orders.
pub(super) struct DeployInput<'d> {
    /// The specs that the deploy sends.
    pub(super) wanted: &'d [&'d ServiceSpec],
    /// The wanted services that already run, each compared with its new spec.
    pub(super) existing: &'d ExistingServices,
    /// The cluster before the deploy.
    pub(super) cluster: &'d Cluster,
    pub(super) options: &'d Options,
    /// The assumed durations, the facts about the specs, and the order of the services.
    pub(super) conditions: TaskConditions<'d>,
}

impl DeployInput<'_> {
    /// Whether the deploy replaces a task and is small enough to simulate.
    pub(super) fn should_simulate(&self) -> bool {
        self.size() <= MAX_SIMULATED_SIZE && self.wanted.iter().any(|it| self.replaces_tasks(it))
    }

    /// Returns the indexes of the services whose tasks the simulated rollout replaces.
    pub(super) fn simulated_updates(&self) -> Vec<usize> {
        if self.size() > MAX_SIMULATED_SIZE {
            return Vec::new();
        }
        (0..self.wanted.len()).filter(|&index| self.replaces_tasks(self.wanted[index])).collect()
    }

    /// Returns how the planned rollout breaks ties. Its services share one source of random numbers.
    pub(super) fn planned_ties(&self) -> TieBreaker {
        self.conditions.trial.steps.first().map_or_default(|(_, ties)| ties.clone())
    }

    /// Delays the steps of `scenario`, which deploy `specs`, so that they have the planned order.
    fn apply_planned_order(&self, scenario: &mut Scenario, specs: &[&ServiceSpec]) {
        let steps = &self.conditions.trial.steps;
        let names = steps.iter().map(|(index, _)| self.wanted[*index].name.as_str());
        let turns: FxHashMap<&str, u64> = names.zip(0..).collect();

        for (step, spec) in scenario.steps.iter_mut().zip(specs) {
            step.at = turns.get(spec.name.as_str()).map_or(0, |turn| turn * SERVICE_INTERVAL);
        }
        scenario.until = scenario.until.saturating_add(steps.len() as u64 * SERVICE_INTERVAL);
    }

    /// Returns the number of nodes, existing tasks and requested replicas.
    fn size(&self) -> usize {
        let count = |task: &cluster::ListedTask| usize::try_from(task.count).unwrap_or(usize::MAX);
        let tasks = self.cluster.tasks.iter().flatten().map(count);
        let replicas = self.wanted.iter().map(|spec| match &spec.mode {
            Mode::Replicated(mode) => mode.replicas.unwrap_or(1) as usize,
            _ => 0,
        });
        tasks.chain(replicas).fold(self.cluster.nodes.len(), usize::saturating_add)
    }

    /// Whether deploying `spec` replaces at least one task that has not ended.
    fn replaces_tasks(&self, spec: &ServiceSpec) -> bool {
        // A new service has no tasks, and one whose update Swarm refuses keeps them.
        let Some(service) = self.existing.get(&spec.name).filter(|it| it.refused.is_none()) else {
            return false;
        };
        // An unfinished update can have left tasks on an older version, which even an unchanged spec replaces.
        if service.outdated.iter().any(|tasks| tasks.replaced() > 0) {
            return true;
        }

        let mut tasks = (self.cluster.tasks.iter().flatten())
            .filter(|task| task.service.value == spec.name && task.state <= TaskState::Running);
        match service.effect {
            // The plan describes the job as it runs in the swarm, and doesn't deploy it.
            _ if self.conditions.facts.of(spec).job_run == Some(JobRun::Current) => false,
            // Every deploy runs a job again, even if its spec is unchanged.
            _ if spec.mode.is_job() => tasks.next().is_some(),
            EffectOnTasks::Keep => false,
            EffectOnTasks::Replace => tasks.next().is_some(),
            // Only the placement changed, so a task is replaced only if its node no longer matches.
            EffectOnTasks::KeepWhereAllowed => {
                let constraints = constraints_of(spec);
                tasks
                    .filter_map(|task| self.cluster.nodes.get(task.node_index?))
                    .map(|node| node.facts())
                    .any(|facts| !constraints.iter().all(|constraint| constraint.matches(&facts)))
            }
        }
    }

    /// Simulates the deploy in random orders and returns their timelines. `size` is the number of
    /// nodes and tasks.
    ///
    /// Swarm handles services, slots and equally good nodes in random order. Each service that ends
    /// with a different distribution than it has in `services` gets `varies` set. The orders are
    /// only a sample: a set flag is certain, but an unset one proves nothing.
    pub(super) fn simulate_random_orders(
        &self,
        services: &mut [PlannedService],
        size: usize,
    ) -> Vec<Timeline> {
        let containers = self.containers();
        // A larger swarm gets fewer orders, but at least two.
        let timelines: Vec<Timeline> = (0..random_order_count(size).max(2))
            .map(|seed| self.simulate(None, &containers, TieBreaker::random(seed as u64)))
            .collect();

        let planned: Vec<_> = services.iter().map(tasks_per_node).collect();
        let mut alternatives = services.to_vec();
        for timeline in &timelines {
            apply_timeline(&mut alternatives, timeline, self.cluster);
            for (index, service) in services.iter_mut().enumerate() {
                service.varies |= tasks_per_node(&alternatives[index]) != planned[index];
            }
        }
        timelines
    }

    /// Simulates the whole deploy, with all rolling updates running concurrently, and returns what happens to each
    /// task.
    ///
    /// `containers` has the assumed start times and crashes, and `choice` breaks the ties that Swarm breaks
    /// randomly. `substitute` is deployed instead of the wanted spec of the same name, which lets the caller try
    /// out a version that crashes.
    pub(super) fn simulate(
        &self,
        substitute: Option<&ServiceSpec>,
        containers: &Containers,
        choice: TieBreaker,
    ) -> Timeline {
        let targets: BTreeMap<&str, &ServiceSpec> = (self.wanted.iter().copied())
            .map(|spec| substitute.filter(|other| other.name == spec.name).unwrap_or(spec))
            .map(|spec| (spec.name.as_str(), spec))
            .collect();
        // A service whose tasks all stay needs no step in the scenario.
        let created_or_updated: Vec<&ServiceSpec> = (targets.values().copied())
            .filter(|spec| self.existing.get(&spec.name).is_none_or(|it| needs_update(it, spec)))
            .collect();

        let mut scenario = Scenario::of_deploy(
            self.cluster,
            self.initial_specs(&targets, &created_or_updated),
            &created_or_updated,
            &self.options.networks,
            containers.clone(),
        );
        self.apply_planned_order(&mut scenario, &created_or_updated);

        // The tasks that an earlier, unfinished update has left on an old spec.
        let outdated: Vec<_> = (self.existing.values())
            .filter(|service| service.may_replace_tasks())
            .flat_map(|service| &service.outdated)
            .flat_map(|tasks| tasks.in_scenario(&scenario, self.cluster))
            .collect();
        rollout::play_on(&scenario, &outdated, choice)
    }

    /// Returns the specs of the services that run when the simulated deploy of `targets` starts.
    fn initial_specs<'s>(
        &'s self,
        targets: &BTreeMap<&str, &'s ServiceSpec>,
        created_or_updated: &[&'s ServiceSpec],
    ) -> Vec<&'s ServiceSpec> {
        let services = || self.cluster.services.iter().flatten();
        let initial_specs = services().map(|running| {
            let name = running.name.value.as_str();
            match self.existing.get(name).filter(|service| service.refused.is_none()) {
                // The simulation plays this update, so it starts from the old spec.
                Some(service) if needs_update(service, targets[name]) => &service.spec,
                // The change replaces no task, so the new spec can apply from the start.
                Some(_) => targets[name],
                // The deploy doesn't include this service, or Swarm refuses its update.
                None => &running.value.spec,
            }
        });

        // An inventory can list tasks without their service. Assume that they are up to date.
        let described: FxHashSet<&str> = services().map(|it| it.name.value.as_str()).collect();
        let with_tasks: FxHashSet<&str> =
            self.cluster.tasks.iter().flatten().map(|task| task.service.value.as_str()).collect();
        let assumed_specs = created_or_updated.iter().copied().filter(|spec| {
            !described.contains(spec.name.as_str()) && with_tasks.contains(spec.name.as_str())
        });

        initial_specs.chain(assumed_specs).collect()
    }

    /// Returns the assumed timing of each service's containers.
    pub(super) fn containers(&self) -> Containers {
        let timing = |spec: &&ServiceSpec| (spec.name.clone(), self.conditions.usual(spec));
        Containers { services: self.wanted.iter().map(timing).collect(), ..Containers::default() }
    }
}

/// Whether Swarm accepts `spec` and starts an update or, for a job, another run.
fn needs_update(service: &ExistingService, spec: &ServiceSpec) -> bool {
    service.refused.is_none() && (service.may_replace_tasks() || spec.mode.is_job())
}

/// Counts the running tasks of a service on each node, and its pending tasks under `None`.
///
/// Slots are interchangeable, so two placements with the same counts are equivalent.
fn tasks_per_node(service: &PlannedService) -> BTreeMap<Option<u32>, usize> {
    let mut counts: BTreeMap<Option<u32>, usize> = BTreeMap::new();
    for task in service.tasks.iter().filter(|task| is_running(task) || is_pending(task)) {
        let node = if is_running(task) { task.node } else { None };
        *counts.entry(node).or_default() += 1;
    }
    counts
}

/// Sets the tasks of each service from `timeline`, the simulated rollout: those that exist at its end, and the initial
/// ones that are gone. Also updates the service's message and count of replaced tasks. `cluster` is the swarm before
/// the deploy.
pub(super) fn apply_timeline(
    services: &mut [PlannedService],
    timeline: &Timeline,
    cluster: &Cluster,
) {
    let initial_tasks = initial_tasks(timeline);
    // The tasks that Swarm had already told to stop must not count as replaced by the deploy.
    let mut discarded: FxHashMap<&str, Vec<&cluster::ListedTask>> = FxHashMap::default();
    for task in cluster.tasks.iter().flatten().filter(|it| !is_desired(it.desired)) {
        discarded.entry(&task.service.value).or_default().push(task);
    }
    // Reversed, so that the first of several services with the same name wins.
    let summaries: FxHashMap<&str, (u32, &RolloutSummary)> =
        (timeline.services.iter().enumerate().rev())
            .map(|(index, summary)| (summary.service.as_str(), (index as u32, summary)))
            .collect();

    for service in services {
        let Some((index, summary)) = summaries.get(service.name) else { continue };
        let initial = initial_tasks.get(index).map_or(&[][..], Vec::as_slice);
        let discarded = discarded.remove(service.name).unwrap_or_default();
        service.tasks = final_tasks(summary, timeline, initial, discarded, cluster);
        // Pending tasks share the message of their service, unless they are bound to a node, as global ones are.
        let unbound = summary.left.iter().find(|task| is_unassigned(task) && task.node.is_none());
        service.set_message(unbound.map(Left::sentence));
        if let Some(change) = &mut service.change {
            change.replaced =
                service.tasks.iter().filter(|it| it.fate == TaskDisposition::Replaced).count();
        }
    }
}

/// A task that existed before the deploy.
struct InitialTask {
    /// An index into [`Timeline::tasks`].
    index: u32,
    node: u32,
    state: TaskState,
}

impl InitialTask {
    /// Whether an entry of the cluster's task list can describe this task, which has the given `place`.
    fn is_listed_as(&self, listed: &cluster::ListedTask, place: SlotOrNode) -> bool {
        let has_same_slot = match place {
            SlotOrNode::Slot(slot) => listed.slot.is_none_or(|it| it == slot),
            SlotOrNode::Node(_) => true,
        };
        has_same_slot && listed.state == self.state && listed.node_index == Some(self.node as usize)
    }
}

/// Returns the tasks that existed before the deploy, by index into [`Timeline::services`].
fn initial_tasks(timeline: &Timeline) -> BTreeMap<u32, Vec<InitialTask>> {
    let mut by_service: BTreeMap<u32, Vec<InitialTask>> = BTreeMap::new();
    for (index, (name, &(node, state))) in (0..).zip(timeline.tasks.iter().zip(&timeline.starts)) {
        by_service.entry(name.service).or_default().push(InitialTask { index, node, state });
    }
    by_service
}

fn is_unassigned(task: &Left) -> bool {
    task.state < TaskState::Assigned
}

/// Returns the placement constraints of a service, or none if one of them is invalid.
fn constraints_of(spec: &ServiceSpec) -> Vec<constraint::Constraint> {
    let expressions = spec.task_template.placement.iter().flat_map(|it| &it.constraints);
    let constraints: Result<Vec<_>, _> = expressions.map(|text| constraint::read(text)).collect();
    constraints.unwrap_or_default()
}

/// Returns the tasks of one service with their fates, sorted by slot and then by node.
///
/// Only the two ends of the timeline matter: a task that was both created and stopped during the
/// deploy is omitted.
///
/// `summary` is the service's part of the timeline, whose `left` has the tasks that remain at the end. `initial`
/// has its tasks from before the deploy. The states of a task are ordered by its life, so one after `Running` means
/// that it has ended. `discarded` has the tasks that Swarm had already told to stop, which the deploy does not replace.
fn final_tasks(
    summary: &RolloutSummary,
    timeline: &Timeline,
    initial: &[InitialTask],
    mut discarded: Vec<&cluster::ListedTask>,
    cluster: &Cluster,
) -> Vec<Task> {
    let new_task = |place, node, fate| {
        let slot = match place {
            SlotOrNode::Slot(slot) => Some(slot),
            SlotOrNode::Node(_) => None,
        };
        Task { slot, node, fate, ties: 0, resources: Box::default() }
    };

    // First the tasks that exist after the deploy.
    let mut tasks = Vec::new();
    let mut occupied_places = FxHashSet::default();
    let mut kept_tasks = FxHashSet::default();
    for task in summary.left.iter().filter(|task| task.state <= TaskState::Running) {
        occupied_places.insert(task.place);
        let fate = if is_unassigned(task) {
            // Tasks that are not bound to a node share the message of their service.
            TaskDisposition::Pending(task.node.map(|_| String::from(task.sentence()).into()))
        } else if (task.task as usize) < timeline.starts.len() {
            // The timeline lists the initial tasks first, so this is one of them.
            kept_tasks.insert(task.task);
            TaskDisposition::Kept
        } else {
            TaskDisposition::Placed
        };
        tasks.push(new_task(task.place, task.node, fate));
    }

    // Then those that existed before it, and no longer do.
    for task in initial.iter().filter(|task| !kept_tasks.contains(&task.index)) {
        let place = timeline.tasks[task.index as usize].place;
        let fate = if task.state > TaskState::Running {
            TaskDisposition::Ended
        } else if cluster.nodes[task.node as usize].is_lost() {
            TaskDisposition::Leaving
        } else if let Some(at) = discarded.iter().position(|it| task.is_listed_as(it, place)) {
            discarded.swap_remove(at);
            TaskDisposition::Ended
        } else if occupied_places.contains(&place) {
            TaskDisposition::Replaced
        } else {
            TaskDisposition::Removed
        };
        tasks.push(new_task(place, Some(task.node), fate));
    }

    tasks.sort_by_key(|task| (task.slot, task.node));
    tasks
}
