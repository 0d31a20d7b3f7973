//! Limits on the size of a plan, and on the number of services for which fixes are tried. Each try places the
//! whole stack again, so trying all would take quadratic time.

use std::collections::BTreeMap;

use crate::cluster::Cluster;
use crate::plan::Plan;
use crate::plan::service::Service;
use crate::swarm::spec::{Mode, Specs};

/// Up to so many services, and so many nodes and tasks, they are tried for all.
const SMALL: (usize, usize) = (50, 500);
/// Above that, how many nodes and tasks are placed in all, counted once for each service whose fixes are tried.
const WORK: usize = 10_000;
/// As how many tasks a service counts.
const SERVICE: usize = 5;
/// How many times as much a deploy counts that replaces tasks: it is played through.
const PLAYED: usize = 4;
/// For so many services they are tried in any case.
const LEAST: usize = 3;

/// How many nodes and tasks there are.
pub(super) fn size(cluster: &Cluster, services: &[Service]) -> usize {
    cluster.nodes.len() + services.iter().map(|it| it.tasks.len()).sum::<usize>()
}

/// The most services with pending tasks, and the most with an update that cannot finish, for which fixes
/// are tried out.
pub(super) fn most_fixed(cluster: &Cluster, services: &[Service]) -> usize {
    let size = size(cluster, services);
    if services.len() <= SMALL.0 && size <= SMALL.1 {
        return services.len();
    }
    let replaces = |it: &Service| it.change.as_ref().is_some_and(|it| it.replaced > 0);
    let times = if services.iter().any(replaces) { PLAYED } else { 1 };
    (WORK / ((size + SERVICE * services.len()) * times)).max(LEAST)
}

impl Plan<'_> {
    /// For how many services with the same kind of problem fixes are tried out; none where that leaves out
    /// no service.
    pub fn fixes_limited_to(&self) -> Option<usize> {
        let most = most_fixed(self.cluster, &self.services);
        let stuck = self.updates.iter().filter(|it| it.never_ends()).count();
        (self.pending.len().max(stuck) > most).then_some(most)
    }
}

/// The largest number of tasks that a command plans. A task takes about 2 KB in the HTML report.
const MAX_TASKS: u64 = 500_000;

/// Returns a message that names the largest service if a plan would have too many tasks to fit in memory.
#[doc(hidden)]
pub fn too_many_tasks(specs: &Specs, cluster: &Cluster) -> Option<String> {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for task in cluster.tasks.iter().flatten() {
        *counts.entry(&task.service.value).or_default() += task.count;
    }
    for spec in specs.services.values() {
        let wanted = match &spec.mode {
            Mode::Replicated(mode) => mode.replicas.unwrap_or(1),
            Mode::ReplicatedJob(mode) => mode.max_concurrent.unwrap_or(1),
            Mode::Global(_) | Mode::GlobalJob(_) => cluster.nodes.len() as u64,
        };
        let count = counts.entry(&spec.name).or_default();
        *count = wanted.max(*count);
    }
    let total = counts.values().fold(0, |sum: u64, count| sum.saturating_add(*count));
    let (name, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    (total > MAX_TASKS).then(|| {
        format!("cannot plan more than {MAX_TASKS} tasks, and service `{name}` has {count}")
    })
}
