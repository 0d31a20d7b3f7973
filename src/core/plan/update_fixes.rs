//! Finds changes that let a stuck update finish, and verifies them by simulation.

use crate::cluster::Cluster;
use crate::plan::deploy::DeployInput;
use crate::plan::fix::{self, Fix, Remedy};
use crate::plan::pending::Reason;
use crate::plan::service::Service;
use crate::plan::update::Update;
use crate::plan::{place, update_simulation};
use crate::rollout::DeadEndKind;
use crate::scheduler::{EmptyCluster, Lack};
use crate::swarm::spec::{Mode, Reservations, ServiceSpec, UpdateConfig};

/// The maximum number of other services to try scaling down.
const MAX_OTHER_SERVICES: usize = 6;

/// The fixes for a stuck update, and whether a smaller reservation was tried without success.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UpdateRemedies {
    pub(super) remedies: Vec<Remedy>,
    pub(super) less_is_no_help: bool,
}

/// Returns the changes that let the update of a service finish, starting with the least invasive.
pub(super) fn remedies(service: &Service, stuck: &Update, deploy: &DeployInput) -> UpdateRemedies {
    let changed_spec = |change: &dyn Fn(&mut ServiceSpec)| {
        let mut spec = service.spec.clone();
        change(&mut spec);
        spec
    };
    let empty = EmptyCluster::for_services(deploy.cluster, deploy.wanted, deploy.options);
    let fixes = UpdateFixes { service, deploy, empty };
    let mut remedies = Vec::new();
    let mut offer = |fix: Option<Fix>| {
        remedies.extend(fix.map(|fix| Remedy { fix, leaves: 0 }));
    };
    let all = stuck.course.initial_running;
    if stuck.start_first {
        let spec = changed_spec(&|it| "stop-first".clone_into(&mut config(it).order));
        let least = fixes.min_running_if_finished(&[&spec], None);
        offer(least.map(|least| Fix::StopFirst { least, of: all }));
    }
    if stuck.at_once > 1 {
        let spec = changed_spec(&|it| config(it).parallelism = 1);
        offer(fixes.min_running_if_finished(&[&spec], None).map(|_| Fix::OneAtATime));
    }
    let lacks_resources = stuck.dead_ends.iter().any(|it| it.kind == DeadEndKind::StartFirstNoRoom);
    let less = if lacks_resources { fixes.smaller_reservation(&stuck.reasons) } else { None };
    let less_is_no_help = lacks_resources && less.is_none();
    offer(less);
    let is_full = stuck.dead_ends.iter().any(|it| it.kind == DeadEndKind::StartFirstMaxReplicas);
    if let Some(now) = max_replicas(service.spec).filter(|_| is_full) {
        let spec = changed_spec(&|it| {
            it.task_template.placement.get_or_insert_default().max_replicas = now + 1;
        });
        let min_running = fixes.min_running_if_finished(&[&spec], None);
        offer(min_running.map(|_| Fix::MaxReplicas { now, least: now + 1 }));
    }
    if let Some(fewer) = with_one_replica_fewer(service.spec) {
        let min_running = fixes.min_running_if_finished(&[&fewer], None);
        offer(
            min_running
                .map(|_| Fix::Replicas { now: service.wanted(), most: service.wanted() - 1 }),
        );
    }
    let others = deploy.wanted.iter().enumerate().filter(|(_, it)| it.name != service.name);
    let others = others.filter(|(_, it)| reserves(it)).take(MAX_OTHER_SERVICES);
    for (index, other) in others {
        let Some(spec) = with_one_replica_fewer(other) else { continue };
        let min_running = fixes.min_running_if_finished(&[&spec], None);
        let now = replicas(other).unwrap_or_default();
        offer(min_running.map(|_| Fix::OtherReplicas { service: index, now, most: now - 1 }));
    }
    if let Some(like) = fixes.largest_node() {
        let mut cluster = deploy.cluster.clone();
        cluster.nodes.push(fix::copy_of_node(&deploy.cluster.nodes[like as usize], 1));
        let min_running = fixes.min_running_if_finished(&[], Some(&cluster));
        offer(min_running.map(|_| Fix::Nodes { count: 1, like }));
    }
    UpdateRemedies { remedies, less_is_no_help }
}

/// Tries fixes for a stuck update by simulating it again with each of them.
struct UpdateFixes<'b, 'a> {
    service: &'b Service<'a>,
    deploy: &'b DeployInput<'b>,
    empty: EmptyCluster<'b>,
}

impl UpdateFixes<'_, '_> {
    /// Suggests the largest CPU or memory reservation for the new version that lets the update
    /// finish.
    fn smaller_reservation(&self, reasons: &[Reason]) -> Option<Fix> {
        let resources = self.service.spec.task_template.resources.as_ref()?;
        let reserved = resources.reservations.as_ref()?;
        let lacks = || reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
        let cpus = || {
            let set = |it: &mut Reservations, most| it.nano_cpus = most;
            let most = self.largest_reservation(reserved.nano_cpus, 10_000_000, set)?;
            Some(Fix::Cpus { now: reserved.nano_cpus, most })
        };
        let memory = || {
            let set = |it: &mut Reservations, most| it.memory_bytes = most;
            let most = self.largest_reservation(reserved.memory_bytes, 16 << 20, set)?;
            Some(Fix::Memory { now: reserved.memory_bytes, most })
        };
        let lacks_cpus = lacks().any(|it| matches!(it, Lack::Cpus { .. }));
        let lacks_memory = lacks().any(|it| matches!(it, Lack::Memory { .. }));
        lacks_cpus.then(cpus).flatten().or_else(|| lacks_memory.then(memory).flatten())
    }

    /// Returns the largest multiple of `step` that can be reserved so that the update finishes.
    fn largest_reservation(
        &self,
        now: i64,
        step: i64,
        set: impl Fn(&mut Reservations, i64),
    ) -> Option<i64> {
        fix::largest_fitting(now, step, |most| {
            let mut spec = self.service.spec.clone();
            let resources = spec.task_template.resources.as_mut();
            if let Some(it) = resources.and_then(|it| it.reservations.as_mut()) {
                set(it, most);
            }
            self.min_running_if_finished(&[&spec], None).is_some()
        })
    }

    /// Simulates the update with changed specs or a changed cluster. Returns the lowest number of
    /// running tasks, or `None` if the update still does not finish.
    fn min_running_if_finished(
        &self,
        others: &[&ServiceSpec],
        cluster: Option<&Cluster>,
    ) -> Option<u64> {
        let name = self.service.name;
        let empty = cluster.map_or_else(|| self.empty.clone(), |it| self.empty.with_nodes_of(it));
        let changed = |it: &ServiceSpec| others.iter().copied().find(|other| other.name == it.name);
        let wanted: Vec<&ServiceSpec> =
            self.deploy.wanted.iter().map(|it| changed(it).unwrap_or(it)).collect();
        let DeployInput { options, conditions, .. } = *self.deploy;
        let placed = place::place_on(Some(&empty), &wanted, empty.cluster, options, conditions);
        if placed.waiting(name) > 0 {
            return None;
        }
        let course = placed.timeline.as_ref().and_then(|it| it.course(name));
        if let Some(it) = course.filter(|it| it.update.is_some()) {
            return it.done_at.map(|_| it.min_running);
        }
        let specs = placed.specs();
        let schedule = empty.with_tasks_of(&placed.settled).schedule(&specs, options);
        let next = update_simulation::with_next_image(wanted.iter().find(|it| it.name == name)?);
        let timeline =
            update_simulation::simulate_next_update(&placed.settled, &schedule, self.deploy, &next);
        let course = timeline.course(name)?;
        course.done_at.map(|_| course.min_running)
    }

    /// Returns the largest node that runs the service.
    fn largest_node(&self) -> Option<u32> {
        let nodes = &self.deploy.cluster.nodes;
        let runs = self.service.tasks.iter().filter_map(|it| it.node);
        runs.filter(|it| (*it as usize) < nodes.len()).max_by_key(|&it| {
            let node = &nodes[it as usize];
            let amount = |it: &Option<crate::source::Spanned<i64>>| {
                it.as_ref().map_or(i64::MAX, |it| it.value)
            };
            (amount(&node.memory_bytes), amount(&node.nano_cpus), std::cmp::Reverse(it))
        })
    }
}

fn config(spec: &mut ServiceSpec) -> &mut UpdateConfig {
    let usual = UpdateConfig { parallelism: 1, ..UpdateConfig::default() };
    spec.update_config.get_or_insert(usual)
}

fn max_replicas(spec: &ServiceSpec) -> Option<u64> {
    Some(spec.task_template.placement.as_ref()?.max_replicas).filter(|it| *it > 0)
}

fn reserves(spec: &ServiceSpec) -> bool {
    let reserved = spec.task_template.resources.as_ref().and_then(|it| it.reservations.as_ref());
    reserved.is_some_and(|it| it.nano_cpus > 0 || it.memory_bytes > 0)
}

fn replicas(spec: &ServiceSpec) -> Option<u64> {
    match &spec.mode {
        Mode::Replicated(it) => Some(it.replicas.unwrap_or(1)),
        _ => None,
    }
}

/// Returns the spec with one replica fewer, or `None` unless it has at least two.
fn with_one_replica_fewer(spec: &ServiceSpec) -> Option<ServiceSpec> {
    let now = replicas(spec).filter(|it| *it > 1)?;
    let mut spec = spec.clone();
    if let Mode::Replicated(it) = &mut spec.mode {
        it.replicas = Some(now - 1);
    }
    Some(spec)
}
