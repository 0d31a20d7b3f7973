//! Limits on the size of a plan, and on the number of services for which fixes are tried. Each try places the
//! whole stack again, so trying all would take quadratic time.

use std::collections::BTreeMap;

use crate::cluster::Cluster;
use crate::plan::Plan;
use crate::plan::service::PlannedService;
use crate::swarm::spec::{Mode, ServiceSpec};

/// The number of services up to which a plan is small, so that fixes are tried for every service.
const SMALL_PLAN_SERVICES: usize = 50;
/// The number of nodes plus tasks up to which a plan is small.
const SMALL_PLAN_SIZE: usize = 500;
/// The budget for larger plans: the size of the plan times the number of services to try fixes for.
const FIX_BUDGET: usize = 10_000;
/// The cost of one service, measured in tasks.
const SERVICE_COST: usize = 5;
/// The cost factor for a deploy that replaces tasks and therefore needs a rollout simulation.
const ROLLOUT_FACTOR: usize = 4;
/// The minimum number of services to try fixes for.
const MIN_FIXED_SERVICES: usize = 3;

/// Returns the number of nodes plus the number of tasks.
pub(super) fn size(cluster: &Cluster, services: &[PlannedService]) -> usize {
    cluster.nodes.len() + services.iter().map(|it| it.tasks.len()).sum::<usize>()
}

/// Returns the maximum number of services to try fixes for. The limit applies separately to
/// services with pending tasks and to services with a stuck update.
pub(super) fn max_fixed_services(cluster: &Cluster, services: &[PlannedService]) -> usize {
    let size = size(cluster, services);
    if services.len() <= SMALL_PLAN_SERVICES && size <= SMALL_PLAN_SIZE {
        return services.len();
    }

    let replaces = |service: &PlannedService| {
        service.change.as_ref().is_some_and(|change| change.replaced > 0)
    };
    let times = if services.iter().any(replaces) { ROLLOUT_FACTOR } else { 1 };
    (FIX_BUDGET / ((size + SERVICE_COST * services.len()) * times)).max(MIN_FIXED_SERVICES)
}

impl Plan<'_> {
    /// Returns the number of services per kind of problem for which fixes were tried, or `None` if
    /// no service was skipped.
    pub fn fixes_limited_to(&self) -> Option<usize> {
        let most = max_fixed_services(self.cluster, &self.services);
        let stuck = self.updates.iter().filter(|it| it.never_ends()).count();
        (self.pending.len().max(stuck) > most).then_some(most)
    }
}

/// The largest number of tasks that a command plans. A task takes about 2 KB in the HTML report.
const MAX_TASKS: u64 = 500_000;

/// Returns a message that names the largest service if a plan would have too many tasks to fit in memory.
pub fn too_many_tasks(specs: Vec<&ServiceSpec>, cluster: &Cluster) -> Option<String> {
    let wanted = |spec: &ServiceSpec| match &spec.mode {
        Mode::Replicated(mode) => mode.replicas.unwrap_or(1),
        Mode::ReplicatedJob(mode) => mode.max_concurrent.unwrap_or(1),
        Mode::Global(_) | Mode::GlobalJob(_) => cluster.nodes.len() as u64,
    };
    // This sum counts a task twice if the deploy keeps it, but needs no grouping by service.
    let running = cluster.tasks.iter().flatten().map(|it| it.count);
    if running.chain(specs.iter().copied().map(wanted)).fold(0, u64::saturating_add) <= MAX_TASKS {
        return None;
    }

    // Count again by service. Each needs the larger of its running and its wanted tasks.
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for task in cluster.tasks.iter().flatten() {
        *counts.entry(&task.service.value).or_default() += task.count;
    }

    for spec in specs {
        let count = counts.entry(&spec.name).or_default();
        *count = wanted(spec).max(*count);
    }

    let total = counts.values().fold(0, |sum: u64, count| sum.saturating_add(*count));
    let (name, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    (total > MAX_TASKS).then(|| {
        format!("cannot plan more than {MAX_TASKS} tasks, and service `{name}` has {count}")
    })
}
