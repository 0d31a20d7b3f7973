//! Finds changes that let a stuck update finish, and verifies them by simulation.

use crate::cluster::Cluster;
use crate::plan::deploy::DeployInput;
use crate::plan::fix::{self, CPU_STEP, Fix, MEMORY_STEP, Remedy};
use crate::plan::pending::Reason;
use crate::plan::service::PlannedService;
use crate::plan::update::Update;
use crate::plan::{place, update_simulation};
use crate::rollout::DeadEndKind;
use crate::scheduler::{EmptyCluster, UnmetNodeRequirement};
use crate::swarm::spec::{Mode, Reservations, ServiceSpec, UpdateConfig};
use crate::value::keyword::UpdateOrder;

/// The maximum number of other services to try scaling down.
const MAX_OTHER_SERVICES: usize = 6;

/// The fixes for a stuck update, and whether a smaller reservation was tried without success.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UpdateRemedies {
    pub(super) remedies: Vec<Remedy>,
    pub(super) less_is_no_help: bool,
}

/// Returns the changes that let the update of a service finish, starting with the least invasive.
///
/// For example, a `start-first` update waits forever if no node has room for the extra task. Stopping the old
/// task first, reserving less or adding a node can each resolve that.
pub(super) fn remedies(
    service: &PlannedService,
    stuck: &Update,
    deploy: &DeployInput,
) -> UpdateRemedies {
    let empty = EmptyCluster::for_services(deploy.cluster, deploy.wanted, deploy.options);
    let fixes = UpdateFixes { service, deploy, empty };
    let is_stuck_on = |kind| stuck.dead_ends.iter().any(|it| it.kind == kind);

    let mut found = Vec::new();
    if stuck.start_first {
        found.extend(fixes.stop_first(stuck.course.initial_running));
    }
    if stuck.at_once > 1 {
        found.extend(fixes.one_at_a_time());
    }

    // This records that a smaller reservation was tried in vain, as opposed to not tried.
    let mut less_is_no_help = false;
    if is_stuck_on(DeadEndKind::StartFirstNoRoom) {
        let smaller_reservation = fixes.smaller_reservation(&stuck.reasons);
        less_is_no_help = smaller_reservation.is_none();
        found.extend(smaller_reservation);
    }
    if is_stuck_on(DeadEndKind::StartFirstMaxReplicas) {
        found.extend(fixes.higher_max_replicas());
    }

    found.extend(fixes.fewer_replicas());
    found.extend(fixes.fewer_replicas_of_others());
    found.extend(fixes.another_node());

    // `leaves` is the number of tasks that stay pending with the remedy.
    let remedies = found.into_iter().map(|fix| Remedy { fix, leaves: 0 }).collect();
    UpdateRemedies { remedies, less_is_no_help }
}

/// Tries fixes for a stuck update by simulating it again with each of them.
struct UpdateFixes<'b, 'a> {
    service: &'b PlannedService<'a>,
    deploy: &'b DeployInput<'b>,
    empty: EmptyCluster<'b>,
}

impl UpdateFixes<'_, '_> {
    fn stop_first(&self, tasks: u64) -> Option<Fix> {
        let mut spec = self.service.spec.clone();
        UpdateOrder::StopFirst.as_str().clone_into(&mut config(&mut spec).order);
        let least = self.min_running_if_finished(&[&spec], None)?;
        Some(Fix::StopFirst { least, of: tasks })
    }

    fn one_at_a_time(&self) -> Option<Fix> {
        let mut spec = self.service.spec.clone();
        config(&mut spec).parallelism = 1;
        self.finishes_with(&spec).then_some(Fix::OneAtATime)
    }

    fn higher_max_replicas(&self) -> Option<Fix> {
        let now = max_replicas(self.service.spec)?;
        let least = now + 1;
        let mut spec = self.service.spec.clone();
        spec.task_template.placement.get_or_insert_default().max_replicas = least;
        self.finishes_with(&spec).then_some(Fix::MaxReplicas { now, least })
    }

    fn fewer_replicas(&self) -> Option<Fix> {
        let spec = with_one_replica_fewer(self.service.spec)?;
        let now = self.service.wanted();
        self.finishes_with(&spec).then(|| Fix::Replicas { now, most: now - 1 })
    }

    /// Suggests each other service that frees enough resources if it loses one replica.
    fn fewer_replicas_of_others(&self) -> Vec<Fix> {
        let all = self.deploy.wanted.iter().enumerate();
        let others = all.filter(|(_, it)| it.name != self.service.name && reserves(it));

        let mut found = Vec::new();
        for (service, other) in others.take(MAX_OTHER_SERVICES) {
            if with_one_replica_fewer(other).is_some_and(|spec| self.finishes_with(&spec)) {
                let now = replicas(other).unwrap_or_default();
                found.push(Fix::OtherReplicas { service, now, most: now - 1 });
            }
        }
        found
    }

    /// Suggests adding a copy of the largest node that runs the service.
    fn another_node(&self) -> Option<Fix> {
        let like = self.largest_node()?;
        // The simulation below does not see every obstacle, such as a CPU limit that exceeds the size of the node.
        if !fix::can_use_copy_of(
            &self.deploy.cluster.nodes[like as usize],
            self.service.spec,
            self.deploy.conditions,
        ) {
            return None;
        }

        let mut cluster = self.deploy.cluster.clone();
        cluster.nodes.push(fix::copy_of_node(&self.deploy.cluster.nodes[like as usize], 1));

        let finishes = self.min_running_if_finished(&[], Some(&cluster)).is_some();
        finishes.then_some(Fix::Nodes { count: 1, like })
    }

    /// Whether the update finishes if one service of the deploy has this spec.
    fn finishes_with(&self, spec: &ServiceSpec) -> bool {
        self.min_running_if_finished(&[spec], None).is_some()
    }

    /// Suggests the largest CPU or memory reservation for the new version that lets the update finish. `reasons` say
    /// why the nodes refuse the new task, and only a resource that some node lacks is tried.
    fn smaller_reservation(&self, reasons: &[Reason]) -> Option<Fix> {
        let resources = self.service.spec.task_template.resources.as_ref()?;
        let reserved = resources.reservations.as_ref()?;
        let lacks = || reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);

        if lacks().any(|it| matches!(it, UnmetNodeRequirement::Cpus { .. })) {
            let set = |it: &mut Reservations, most| it.nano_cpus = most;
            if let Some(most) = self.largest_reservation(reserved.nano_cpus, CPU_STEP, set) {
                return Some(Fix::Cpus { now: reserved.nano_cpus, most });
            }
        }

        if lacks().any(|it| matches!(it, UnmetNodeRequirement::Memory { .. })) {
            let set = |it: &mut Reservations, most| it.memory_bytes = most;
            if let Some(most) = self.largest_reservation(reserved.memory_bytes, MEMORY_STEP, set) {
                return Some(Fix::Memory { now: reserved.memory_bytes, most });
            }
        }
        None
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
            self.finishes_with(&spec)
        })
    }

    /// Simulates the update with changed specs or a changed cluster. Returns the lowest number of
    /// running tasks, or `None` if the update still does not finish.
    ///
    /// This tests a remedy for a stuck update, such as a smaller reservation or another node. `changed_specs`
    /// replace the deploy's specs of the same name, and `cluster`, if given, replaces its nodes.
    fn min_running_if_finished(
        &self,
        changed_specs: &[&ServiceSpec],
        cluster: Option<&Cluster>,
    ) -> Option<u64> {
        let name = self.service.name;
        let empty = cluster.map_or_else(|| self.empty.clone(), |it| self.empty.with_nodes_of(it));
        let placed = place::place_variant(self.deploy, changed_specs, &empty);
        // A change is no remedy if tasks of the service stay pending with it.
        if placed.waiting(name) > 0 {
            return None;
        }

        // If the deploy itself updates the service, that update decides. A *course* is the summary of one service in a
        // simulation, and its `done_at` is `None` if the update never ends.
        let course = placed.timeline.as_ref().and_then(|it| it.course(name));
        if let Some(course) = course.filter(|it| it.update.is_some()) {
            return course.done_at.map(|_| course.min_running);
        }

        // The deploy does not update the service, so its next update decides.
        let specs = placed.specs();
        let schedule = empty.with_tasks_of(&placed.settled).schedule(&specs, self.deploy.options);
        let mut wanted = changed_specs.iter().chain(self.deploy.wanted);
        let next = update_simulation::with_next_image(wanted.find(|it| it.name == name)?);
        let timeline =
            update_simulation::simulate_next_update(&placed.settled, &schedule, self.deploy, &next);
        let course = timeline.course(name)?;
        course.done_at.map(|_| course.min_running)
    }

    /// Returns the largest node that runs the service.
    fn largest_node(&self) -> Option<u32> {
        let cluster = self.deploy.cluster;
        let runs = self.service.tasks.iter().filter_map(|it| it.node);
        fix::largest_node(cluster, runs.filter(|it| (*it as usize) < cluster.nodes.len()))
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
