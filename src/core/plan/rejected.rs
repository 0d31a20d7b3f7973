//! Detects tasks that are scheduled on a node that then refuses to create their container.

use crate::cluster::Cluster;
use crate::plan::service::{Service, is_running};
use crate::scheduler::Fate;
use crate::swarm::node::{Rejection, has_too_few_cpus, rejection};

/// One CPU, in the Engine API's unit of billionths.
const CPU: i64 = 1_000_000_000;

/// Returns the reason if every eligible node would reject the new tasks of a service of the stack.
pub(super) fn of(service: &Service, cluster: &Cluster) -> Option<Rejection> {
    let is_new = |it: &crate::scheduler::Task| it.fate == Fate::Placed;
    if service.key.is_none() || service.is_refused() || !service.tasks.iter().any(is_new) {
        return None;
    }
    rejection(service.spec).or_else(|| cpus(service, cluster))
}

/// Checks whether the CPU limit exceeds the CPUs of every eligible node. The scheduler ignores
/// limits, but it avoids nodes after repeated failures, so one node that is large enough suffices.
fn cpus(service: &Service, cluster: &Cluster) -> Option<Rejection> {
    let used = || service.tasks.iter().filter(|it| is_running(it)).filter_map(|it| it.node);
    let nodes = service.why.as_ref().map(|it| it.candidates.clone());
    let nodes = nodes.unwrap_or_else(|| used().collect());
    let cpus = |it: &u32| cluster.nodes.get(*it as usize)?.nano_cpus.as_ref().map(|it| it.value);
    let cpus: Option<Vec<i64>> = nodes.iter().map(cpus).collect();
    let most = cpus?.into_iter().max()?;
    has_too_few_cpus(most, service.spec).then_some(Rejection::Cpus(most / CPU))
}
