//! Computes the final placement of all tasks, after removed tasks have released their resources.

use crate::cluster::running::Shortfall;
use crate::cluster::{Cluster, ListedService, ListedTask, TaskState};
use crate::plan::DeployedStacks;
use crate::plan::assumptions::TaskConditions;
use crate::plan::budget;
use crate::plan::deploy::{self, DeployInput, ExistingServices};
use crate::plan::existing::OutdatedTasks;
use crate::plan::service::{Down, PlannedService, ServiceChange, is_pending, is_running};
use crate::rollout::{EffectOnTasks, Timeline};
use crate::scheduler::{self, EmptyCluster, Options, Schedule, TaskDisposition};
use crate::source::{Named, Spanned, ValueLocation};
use crate::swarm::spec::ServiceSpec;
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::BTreeMap;

/// The services with their final tasks, and the resulting cluster.
pub(super) struct PlacedServices<'a> {
    pub(super) services: Vec<PlannedService<'a>>,
    pub(super) settled: Cluster,
    /// The deployed services that were already running.
    pub(super) existing: ExistingServices,
    /// The simulated rollout, if the deploy replaces any task.
    pub(super) timeline: Option<Timeline>,
    /// The rollout in random orders, if any were simulated.
    pub(super) random_timelines: Vec<Timeline>,
}

impl PlacedServices<'_> {
    /// Returns the specs of all services, in order.
    pub(super) fn specs(&self) -> Vec<&ServiceSpec> {
        self.services.iter().map(|it| it.spec).collect()
    }

    /// Returns the number of nodes plus the number of tasks.
    pub(super) fn size(&self) -> usize {
        budget::size(&self.settled, &self.services)
    }

    /// Returns the number of pending tasks of a service.
    pub(super) fn waiting(&self, name: &str) -> usize {
        self.services.iter().find(|it| it.name == name).map_or(0, PlannedService::waiting)
    }
}

/// Places the services of the stacks and sets the stack file key of each.
pub(super) fn of_stacks<'a>(
    stacks: &DeployedStacks<'a>,
    cluster: &'a Cluster,
    wanted: &[&'a ServiceSpec],
    options: &Options,
    conditions: TaskConditions,
) -> PlacedServices<'a> {
    let mut placed = place(wanted, cluster, options, conditions);
    for (service, (key, _)) in placed.services.iter_mut().zip(stacks.services.iter().flatten()) {
        service.key = Some(key);
    }
    placed
}

/// Places the services. Pending tasks can use the resources that removed tasks release.
pub(super) fn place<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &Options,
    conditions: TaskConditions,
) -> PlacedServices<'a> {
    let (wanted, existing) = accepted_specs(wanted, cluster, conditions);
    let first = conditions.trial.schedule(&wanted, cluster, options);
    settle(&wanted, existing, &first, cluster, options, conditions)
}

/// Places the tasks of a `deploy` in which the `changed` specs replace those of the same name, to try out a fix. It
/// takes less time than [`place`], and doesn't count ties between nodes.
///
/// `empty` has the cluster before the deploy, and a scheduler state without tasks. A fix can have given it other nodes.
pub(super) fn place_variant<'a>(
    deploy: &DeployInput<'a>,
    changed: &[&'a ServiceSpec],
    empty: &EmptyCluster<'a>,
) -> PlacedServices<'a> {
    let DeployInput { options, conditions, .. } = *deploy;
    let mut existing = deploy.existing.clone();
    existing.extend(deploy::existing_services(changed, empty.cluster, conditions.facts));

    let changed_spec_for =
        |spec: &ServiceSpec| changed.iter().copied().find(|it| it.name == spec.name);
    let wanted = deploy.wanted.iter().map(|it| changed_spec_for(it).unwrap_or(it));
    // A service keeps its running spec if Swarm rejects the update.
    let wanted: Vec<_> = wanted.map(|it| accepted_spec(it, &existing, empty.cluster)).collect();

    // This schedule only adds and removes tasks. `settle` continues with the rolling updates.
    let first = empty.replay(&wanted, options, conditions.trial).finish();
    settle(&wanted, existing, &first, empty.cluster, options, conditions)
}

/// Follows a deploy from its `first` schedule to its end.
fn settle<'a>(
    wanted: &[&'a ServiceSpec],
    existing: ExistingServices,
    first: &Schedule,
    cluster: &'a Cluster,
    options: &Options,
    conditions: TaskConditions,
) -> PlacedServices<'a> {
    let deploy = DeployInput { wanted, existing: &existing, cluster, options, conditions };
    let (services, timeline) = final_tasks(&specs_by_name(wanted, cluster), &deploy, first);
    let old = timeline.as_ref().map_or_default(|it| stalled_specs(it, &existing));
    let settled = settled_cluster(&services, cluster, &old);
    PlacedServices { services, settled, existing, timeline, random_timelines: Vec::new() }
}

/// Simulates a deploy of the `wanted` specs, and returns the numbers of pending tasks of service `name` and of all
/// other services. `empty` has the cluster before the deploy, and a scheduler state without tasks.
pub(super) fn waiting(
    name: &str,
    wanted: &[&ServiceSpec],
    empty: &EmptyCluster,
    options: &Options,
    conditions: TaskConditions,
) -> (usize, usize) {
    let cluster = empty.cluster;
    let (wanted, existing) = accepted_specs(wanted, cluster, conditions);
    let first = empty.replay(&wanted, options, conditions.trial);
    // In a swarm without tasks, none is replaced or removed, so this first schedule is final.
    if existing.is_empty()
        && !cluster.has_tasks()
        && let Some(service) = wanted.iter().position(|it| it.name == name)
    {
        let others = (0..wanted.len()).filter(|it| *it != service);
        return (first.pending(service), others.map(|it| first.pending(it)).sum());
    }

    let first = first.finish();
    let deploy = DeployInput { wanted: &wanted, existing: &existing, cluster, options, conditions };
    let (services, _) = final_tasks(&specs_by_name(&wanted, cluster), &deploy, &first);
    let (own, others): (Vec<_>, Vec<_>) = services.into_iter().partition(|it| it.name == name);
    (
        own.iter().map(PlannedService::waiting).sum(),
        others.iter().map(PlannedService::waiting).sum(),
    )
}

/// Simulates a deploy, and returns the index of each service whose tasks stay pending, with their
/// number. The tasks of a job that has started only wait for its other tasks to end.
pub(super) fn blocked_tasks(deploy: &DeployInput) -> Vec<(usize, usize)> {
    let DeployInput { wanted, cluster, options, conditions, .. } = *deploy;
    let first = conditions.trial.schedule(wanted, cluster, options);
    let (services, _) = final_tasks(&specs_by_name(wanted, cluster), deploy, &first);

    let blocked = |it: &PlannedService| {
        if it.spec.mode.is_job() && it.running() > 0 { 0 } else { it.waiting() }
    };
    let counts = services.iter().take(wanted.len()).map(blocked);
    counts.enumerate().filter(|&(_, tasks)| tasks > 0).collect()
}

/// Returns the specs that are in effect after the deploy, and the services that were already
/// running. A service keeps its old spec if Swarm rejects the update.
pub(super) fn accepted_specs<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    conditions: TaskConditions,
) -> (Vec<&'a ServiceSpec>, ExistingServices) {
    let existing = deploy::existing_services(wanted, cluster, conditions.facts);
    (wanted.iter().map(|it| accepted_spec(it, &existing, cluster)).collect(), existing)
}

/// Returns the `wanted` spec, or the running one if Swarm rejects the update.
fn accepted_spec<'a>(
    wanted: &'a ServiceSpec,
    existing: &ExistingServices,
    cluster: &'a Cluster,
) -> &'a ServiceSpec {
    let is_refused = existing.get(&wanted.name).is_some_and(|service| service.refused.is_some());
    let running = if is_refused { cluster.service(&wanted.name) } else { None };
    running.map_or(wanted, |service| &service.value.spec)
}

/// Computes the tasks that each service has once the deploy has ended. Also returns the rollout, if one was
/// simulated.
///
/// The `first` schedule only adds and removes tasks. If the deploy also replaces some, as for a new image, their
/// nodes depend on the timing of the rolling updates, so a simulation overrides that schedule. `specs` has all
/// services by name, including those of other stacks.
fn final_tasks<'a>(
    specs: &BTreeMap<&str, &'a ServiceSpec>,
    deploy: &DeployInput,
    first: &Schedule,
) -> (Vec<PlannedService<'a>>, Option<Timeline>) {
    let DeployInput { existing, cluster, options, .. } = *deploy;
    let mut services: Vec<PlannedService<'a>> = first
        .services
        .iter()
        .filter_map(|it| Some(PlannedService::of(it, specs.get(it.name)?)))
        .collect();

    for service in &mut services {
        // For a service that already runs, record what the deploy changes in it.
        service.change = expected_change(service.name, existing, cluster);
    }

    let timeline = deploy.should_simulate().then(|| {
        let timeline = deploy.simulate(None, &deploy.containers(), deploy.planned_ties());
        deploy::apply_timeline(&mut services, &timeline, cluster);
        timeline
    });

    for service in &mut services {
        // Record the services that lack tasks now and that the deploy won't repair, because it replaces none of their
        // tasks. The simulation sets that number, so this must follow it.
        service.down = current_shortfall(service, cluster);
    }

    // In the `first` schedule, a removed task still holds its room. A simulation lets it stop, and retries the pending
    // tasks. Without one, schedule once more to the same effect.
    if timeline.is_none() && may_free_room_for_pending(&services) {
        let specs: Vec<&ServiceSpec> = services.iter().map(|it| it.spec).collect();
        let settled = settled_cluster(&services, cluster, &BTreeMap::new());
        let second = deploy.conditions.trial.schedule(&specs, &settled, options);
        apply_second_schedule(&mut services, &second);
    }
    (services, timeline)
}

/// Returns what the deploy changes in the service `name`, or `None` if it does not update it.
fn expected_change(
    name: &str,
    existing: &ExistingServices,
    cluster: &Cluster,
) -> Option<ServiceChange> {
    let before = existing.get(name)?;
    // Even an unchanged spec replaces the tasks that an unfinished update has left on an older version. If the swarm
    // doesn't show their versions, it is unknown whether there are any.
    let may_resume = || before.effect == EffectOnTasks::Keep && !knows_versions(cluster, name);

    Some(ServiceChange {
        fields: before.fields.clone(),
        image: before.spec.task_template.container_spec.image.clone(),
        // A lower bound. The rollout simulation sets the exact number.
        replaced: before.outdated.iter().map(OutdatedTasks::replaced).sum(),
        // The short form of an inventory omits most fields, which may change too.
        is_partly_known: before.is_short || may_resume(),
        refused: before.refused,
    })
}

/// Whether some task leaves its node while another is pending.
fn may_free_room_for_pending(services: &[PlannedService]) -> bool {
    let mut tasks = services.iter().flat_map(|service| &service.tasks);
    tasks.any(|task| matches!(task.fate, TaskDisposition::Removed | TaskDisposition::Leaving))
        && services.iter().any(|service| service.waiting() > 0)
}

/// Whether the version of each task of the service is known.
fn knows_versions(cluster: &Cluster, service: &str) -> bool {
    let running = cluster.running.as_ref().and_then(|it| it.services.get(service));
    running.is_none_or(|it| it.knows_versions())
}

/// Returns the shortfall of a service that the deploy leaves alone but that is not fully running.
/// Services with pending tasks are skipped, because they are reported separately.
fn current_shortfall(service: &PlannedService, cluster: &Cluster) -> Option<Down> {
    let is_kept = service.change.as_ref().is_some_and(|it| it.replaced == 0);
    let running = cluster.running.as_ref()?.service(service.name)?;
    if !is_kept || service.spec.mode.is_job() || service.waiting() > 0 {
        return None;
    }
    let Shortfall { running, desired, error, .. } = running.shortfall(Some(cluster))?;
    (desired > 0).then_some(Down { running, tasks: desired, error })
}

/// Returns the old specs of the services whose simulated update stalled with most tasks on the old version.
///
/// Later simulations have one spec for each service, and should use the reservations that most of its tasks hold.
fn stalled_specs<'b>(
    timeline: &Timeline,
    existing: &'b ExistingServices,
) -> BTreeMap<&'b str, &'b ServiceSpec> {
    let mut old = BTreeMap::new();
    for course in &timeline.services {
        // `left` has the tasks at the end of the rollout. Skip the pending ones, which reserve nothing.
        let assigned = || course.left.iter().filter(|it| it.state >= TaskState::Assigned);
        let updated = assigned().filter(|it| it.is_current).count();
        let Some((name, before)) = existing.get_key_value(&course.service) else { continue };
        let is_mostly_old = updated * 2 < assigned().count();
        // A new reservation replaces all tasks, so with any other effect both specs reserve the same.
        if before.effect == EffectOnTasks::Replace && is_mostly_old {
            old.insert(name.as_str(), &before.spec);
        }
    }
    old
}

/// Returns all specs by service name. A deployed spec overrides the running one.
fn specs_by_name<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
) -> BTreeMap<&'a str, &'a ServiceSpec> {
    let running = cluster.services.iter().flatten();
    let running = running.map(|it| (it.name.value.as_str(), &it.value.spec));
    running.chain(wanted.iter().map(|it| (it.name.as_str(), *it))).collect()
}

/// Assigns pending tasks to the nodes that they get in the `second` schedule, which ran after the tasks that the deploy
/// removes had released their resources.
fn apply_second_schedule(services: &mut [PlannedService], second: &Schedule) {
    for (service, later) in services.iter_mut().zip(&second.services) {
        let mut found: FxHashMap<_, _> = FxHashMap::default();
        for task in later.tasks.iter().filter(|it| it.fate == TaskDisposition::Placed) {
            // A task of a global service is identified by its node instead of a slot.
            let node = if task.slot.is_none() { task.node } else { None };
            found.insert((task.slot, node), task);
        }

        for task in service.tasks.iter_mut().filter(|it| is_pending(it)) {
            if let Some(it) = found.remove(&(task.slot, task.node)) {
                task.clone_from(it);
            }
        }
        service.set_message(later.sentence().cloned());
    }
}

/// Sets `varies` on each service that Swarm could place differently.
pub(super) fn varies(
    wanted: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
    conditions: TaskConditions,
    services: &mut [PlannedService],
) {
    let schedule = EmptyCluster::new(cluster).replay(wanted, options, conditions.trial).finish();
    let varies = scheduler::varies(wanted, cluster, options, &schedule);
    for (service, varies) in services.iter_mut().zip(varies) {
        service.varies = varies;
    }
}

/// Returns the cluster in which `services` run as planned.
///
/// `old` overrides the specs of services whose tasks are still on the previous version.
pub(super) fn settled_cluster(
    services: &[PlannedService],
    cluster: &Cluster,
    old: &BTreeMap<&str, &ServiceSpec>,
) -> Cluster {
    let running = |service: &PlannedService| {
        let spec = old.get(service.name).copied().unwrap_or(service.spec).clone();
        Named {
            name: unspanned(service.name),
            value: ListedService { spec, ..ListedService::default() },
        }
    };

    Cluster {
        nodes: cluster.nodes.clone(),
        volumes: cluster.volumes.clone(),
        networks: cluster.networks.clone(),
        services: Some(services.iter().map(running).collect()),
        tasks: Some(settled_tasks(services, cluster).into()),
        facts: cluster.facts.clone(),
        ..Cluster::default()
    }
}

/// Returns the tasks that the cluster lists once `services` run as planned.
///
/// Later simulations, such as the loss of a node, start from these. Pending tasks are left out, because scheduling
/// the services again recreates them.
pub(super) fn settled_tasks(services: &[PlannedService], cluster: &Cluster) -> Vec<ListedTask> {
    let names: FxHashSet<&str> = services.iter().map(|it| it.name).collect();
    let mut tasks: Vec<ListedTask> = Vec::new();
    for task in cluster.tasks.iter().flatten() {
        // Ended tasks determine whether a slot is restarted, and tasks of unknown services still
        // add to the load of their node.
        let is_known = names.contains(task.service.value.as_str());
        let has_ended = task.state > TaskState::Running;
        if !is_known || has_ended {
            tasks.push(task.clone());
        }
    }

    for service in services {
        for task in &service.tasks {
            let Some(node) = task.node else { continue };
            let state = match task.fate {
                _ if is_running(task) => TaskState::Running,
                // Record it as shut down, so that its slot does not look unused.
                TaskDisposition::Leaving => TaskState::Shutdown,
                // Removed and replaced tasks are gone, and the ended ones were copied above.
                _ => continue,
            };
            tasks.push(ListedTask {
                service: unspanned(service.name),
                node: Spanned::default(),
                node_index: Some(node as usize),
                slot: task.slot,
                count: 1,
                state,
                desired: state,
            });
        }
    }

    tasks
}

fn unspanned(text: &str) -> Spanned<String> {
    Spanned::new(text.to_owned(), ValueLocation::default())
}
