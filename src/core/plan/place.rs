//! Where the tasks are when nothing moves any more: tasks that are removed leave room for others.

use crate::cluster::Cluster;
use crate::cluster::running::{RunningService, Shortfall};
use crate::plan::Request;
use crate::plan::assumptions::Assumptions;
use crate::plan::deploy::{self, Befores, Deploy};
use crate::plan::effort;
use crate::plan::older::Older;
use crate::plan::service::{Change, Down, Service, is_pending};
use crate::plan::settle;
use crate::rollout::{Effect, Timeline};
use crate::scheduler::{self, Bare, Choice, Fate, Options, Schedule};
use crate::swarm::spec::ServiceSpec;
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;

/// The services with their tasks, and the cluster as it is then.
pub(super) struct Placed<'a> {
    pub(super) services: Vec<Service<'a>>,
    pub(super) settled: Cluster,
    /// What ran before of the services that are deployed.
    pub(super) befores: Befores,
    /// How the deploy goes, where it replaces any task.
    pub(super) timeline: Option<Timeline>,
    /// The same in other orders that Swarm may take, as far as they were tried.
    pub(super) others: Vec<Timeline>,
}

impl Placed<'_> {
    /// The specs of all services, in order.
    pub(super) fn specs(&self) -> Vec<&ServiceSpec> {
        self.services.iter().map(|it| it.spec).collect()
    }

    /// How many nodes and tasks there are.
    pub(super) fn size(&self) -> usize {
        effort::size(&self.settled, &self.services)
    }

    /// How many tasks of the service find no node.
    pub(super) fn waiting(&self, name: &str) -> usize {
        self.services.iter().find(|it| it.name == name).map_or(0, Service::waiting)
    }
}

/// Deploys the services of a stack, and gives each its name in the stack file.
pub(super) fn of_stack<'a>(
    request: &Request<'a>,
    wanted: &[&'a ServiceSpec],
    options: &Options,
) -> Placed<'a> {
    let mut placed = place(wanted, request.cluster, options, request.assumptions);
    for (service, key) in placed.services.iter_mut().zip(request.specs.services.keys()) {
        service.key = Some(key);
    }
    placed
}

/// Deploys the services, and lets removed tasks make room for those that wait.
pub(super) fn place<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &Options,
    assumptions: Assumptions,
) -> Placed<'a> {
    place_on(None, wanted, cluster, options, assumptions)
}

/// The same; with the bare nodes of the cluster it is faster, and does not count the ties of tasks.
pub(super) fn place_on<'a>(
    bare: Option<&Bare>,
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &Options,
    assumptions: Assumptions,
) -> Placed<'a> {
    let (wanted, befores) = accepted(wanted, cluster);
    let first = match bare {
        Some(it) => it.schedule(&wanted, options),
        None => scheduler::schedule(&wanted, cluster, options),
    };
    let deploy = Deploy { wanted: &wanted, befores: &befores, cluster, options, assumptions };
    let (services, timeline) = run(&specs(&wanted, cluster), &deploy, &first);
    let old = timeline.as_ref().map(|it| old(it, &befores)).unwrap_or_default();
    let settled = settle::after(&services, cluster, &old);
    Placed { services, settled, befores, timeline, others: Vec::new() }
}

/// How many tasks of one service find no node in that deploy.
pub(super) fn waiting(
    name: &str,
    wanted: &[&ServiceSpec],
    bare: &Bare,
    options: &Options,
    assumptions: Assumptions,
) -> usize {
    let cluster = bare.cluster;
    let (wanted, befores) = accepted(wanted, cluster);
    let first = bare.try_out(&wanted, options, Choice::ByName);
    // In an empty swarm no task is replaced or removed, so nothing changes later.
    if befores.is_empty()
        && cluster.tasks.as_ref().is_none_or(Vec::is_empty)
        && let Some(service) = wanted.iter().position(|it| it.name == name)
    {
        return first.pending(service);
    }
    let first = first.finish();
    let deploy = Deploy { wanted: &wanted, befores: &befores, cluster, options, assumptions };
    let (services, _) = run(&specs(&wanted, cluster), &deploy, &first);
    services.iter().find(|it| it.name == name).map_or(0, Service::waiting)
}

/// The specs that the services have after the deploy, which are the old ones where Swarm refuses it; and
/// what ran before.
fn accepted<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
) -> (Vec<&'a ServiceSpec>, Befores) {
    let befores = deploy::befores(wanted, cluster);
    let kept = |it: &&'a ServiceSpec| {
        let is_refused = befores.get(&it.name).is_some_and(|it| it.refused.is_some());
        let running = if is_refused { cluster.service(&it.name) } else { None };
        running.map_or(*it, |it| &it.value.spec)
    };
    (wanted.iter().map(kept).collect(), befores)
}

/// The services with the tasks that they have in the end, from the first schedule on; and how the deploy
/// goes, where it replaces any task.
fn run<'a>(
    specs: &BTreeMap<&str, &'a ServiceSpec>,
    deploy: &Deploy,
    first: &Schedule,
) -> (Vec<Service<'a>>, Option<Timeline>) {
    let Deploy { wanted, befores, cluster, options, .. } = *deploy;
    let mut services: Vec<Service<'a>> =
        first.services.iter().filter_map(|it| Some(Service::of(it, specs.get(it.name)?))).collect();
    for service in &mut services {
        service.change = befores.get(service.name).map(|before| Change {
            fields: before.fields.clone(),
            image: before.spec.task_template.container_spec.image.clone(),
            // As many as are known without playing the deploy through.
            replaced: before.older.iter().map(Older::replaced).sum(),
            is_partly_known: before.is_short
                || before.effect == Effect::Keep && !knows_versions(cluster, service.name),
            refused: before.refused,
        });
    }
    let timeline = deploy::is_played(befores, wanted, cluster).then(|| {
        let timeline = deploy.play(None, &deploy.containers(), Choice::ByName);
        deploy::take_over(&mut services, &timeline, cluster);
        timeline
    });
    for service in &mut services {
        service.down = down(service, cluster);
    }
    let is_freed =
        |it: &Service| it.tasks.iter().any(|it| matches!(it.fate, Fate::Removed | Fate::Leaving));
    if timeline.is_none()
        && services.iter().any(is_freed)
        && services.iter().any(|it| it.waiting() > 0)
    {
        let all: Vec<&ServiceSpec> = services.iter().map(|it| it.spec).collect();
        let settled = settle::after(&services, cluster, &BTreeMap::new());
        let second = scheduler::schedule(&all, &settled, options);
        take_over(&mut services, &second);
    }
    (services, timeline)
}

/// Whether it is known of which version its tasks are.
fn knows_versions(cluster: &Cluster, service: &str) -> bool {
    let running = cluster.running.as_ref().and_then(|it| it.services.get(service));
    running.is_none_or(RunningService::knows_versions)
}

/// That tasks which the deploy leaves alone do not run now. Those that find no node are told of anyway.
fn down(service: &Service, cluster: &Cluster) -> Option<Down> {
    let is_kept = service.change.as_ref().is_some_and(|it| it.replaced == 0);
    let running = cluster.running.as_ref()?.services.get(service.name)?;
    if !is_kept || service.spec.mode.is_job() || service.waiting() > 0 {
        return None;
    }
    let Shortfall { running, desired, error, .. } = running.shortfall(Some(cluster))?;
    (desired > 0).then_some(Down { running, tasks: desired, error })
}

/// Services of which most tasks are what they were, their update having come to a halt.
fn old<'b>(timeline: &Timeline, befores: &'b Befores) -> BTreeMap<&'b str, &'b ServiceSpec> {
    let mut old = BTreeMap::new();
    for course in &timeline.services {
        let current = course.left.iter().filter(|it| it.is_current).count();
        let Some((name, before)) = befores.get_key_value(&course.service) else { continue };
        if before.effect == Effect::Replace && current * 2 < course.left.len() {
            old.insert(name.as_str(), &before.spec);
        }
    }
    old
}

/// Specs by the service's name: those deployed win over those that run.
fn specs<'a>(
    wanted: &[&'a ServiceSpec],
    cluster: &'a Cluster,
) -> BTreeMap<&'a str, &'a ServiceSpec> {
    let running = cluster.services.iter().flatten();
    let running = running.map(|it| (it.name.value.as_str(), &it.value.spec));
    running.chain(wanted.iter().map(|it| (it.name.as_str(), *it))).collect()
}

/// Gives tasks that waited the place that they find in the end.
fn take_over(services: &mut [Service], second: &Schedule) {
    for (service, later) in services.iter_mut().zip(&second.services) {
        let mut found: FxHashMap<_, _> = FxHashMap::default();
        for task in later.tasks.iter().filter(|it| it.fate == Fate::Placed) {
            // Tasks of global services have no slot but a node.
            let node = task.node.filter(|_| task.slot.is_none());
            found.insert((task.slot, node), task);
        }
        for task in service.tasks.iter_mut().filter(|it| is_pending(it)) {
            if let Some(it) = found.remove(&(task.slot, task.node)) {
                task.clone_from(it);
            }
        }
        service.say(later.sentence().cloned());
    }
}

/// Notes which services Swarm may as well place otherwise.
pub(super) fn varies(
    wanted: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
    services: &mut [Service],
) {
    let schedule = Bare::of(cluster).schedule(wanted, options);
    let varies = scheduler::varies(wanted, cluster, options, &schedule);
    for (service, varies) in services.iter_mut().zip(varies) {
        service.varies = varies;
    }
}
