//! Finds the single points of failure of a swarm.

use swarm_plan_core::plan::Lost;

use crate::review::simulation::SwarmPlan;

/// The nodes whose failure loses the quorum, or leaves down a service that has clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct SinglePoints {
    pub certain: Vec<u32>,
    /// The nodes that count only for a service that might run on another one.
    pub assumed: Vec<u32>,
}

impl SinglePoints {
    pub(crate) fn count(&self) -> usize {
        self.certain.len() + self.assumed.len()
    }
}

/// Finds the single points of failure: the nodes whose failure loses the quorum, or leaves down a service that has
/// clients.
///
/// Returns `None` if the question has no useful answer: for one node, for assumed nodes, and without a quorum.
pub(crate) fn of(planned: &SwarmPlan) -> Option<SinglePoints> {
    let SwarmPlan { plan, failures, assumed_nodes, .. } = *planned;
    if plan.cluster.nodes.len() < 2 || assumed_nodes.is_some() || !plan.quorum.is_kept() {
        return None;
    }

    let routes = planned.dependents().routes;
    // Clients come through a public route, a proxy, a published port, or another service that keeps running.
    let has_clients = |index: usize| {
        let service = &plan.services[index];
        routes.contains_key(service.name)
            || !failures.proxies_of(index).is_empty()
            || service.spec.endpoint_spec.iter().any(|it| !it.ports.is_empty())
            || failures.callers_of(index).any(|it| planned.keeps_running(it))
    };
    // A service that Swarm would not replace, as with `condition: none`, `stays_down` on whichever node it runs. If the
    // plan has just `guessed` that node among several, the node is only an `assumed` single point.
    let is_surely_here = |index: &usize| failures.guessed(*index).is_none_or(|it| !it.stays_down);

    let mut points = SinglePoints::default();
    for failure in &plan.failures {
        let Lost::Node(node) = failure.lost else { continue };
        let effect = failures.effect(plan, failure);
        let down = effect.staying_down();
        // Assume that nobody misses one member of a replicated store, such as `etcd1`, while most of its peers run.
        let is_missed = |service: &usize| {
            (effect.stopped_proxies.contains(service) || has_clients(*service))
                && !is_covered_by_peers(*service, &down, planned)
        };
        let missed: Vec<_> = down.iter().copied().filter(is_missed).collect();

        if !failure.has_quorum || missed.iter().any(is_surely_here) {
            points.certain.push(node);
        } else if !missed.is_empty() {
            points.assumed.push(node);
        }
    }
    points.certain.sort_unstable();
    points.assumed.sort_unstable();
    Some(points)
}

/// Whether a service is a member of a replicated store, such as `etcd1`, of which at most half is `down`.
fn is_covered_by_peers(service: usize, down: &[usize], planned: &SwarmPlan) -> bool {
    let services = &planned.plan.services;
    let dependencies = &planned.connections.dependencies;
    let name = services[service].name;
    if !dependencies.is_member(name) {
        return false;
    }

    let peers = (0..services.len()).filter(|it| dependencies.are_peers(name, services[*it].name));
    let (lost, running): (Vec<_>, Vec<_>) =
        peers.partition(|it| down.contains(it) || services[*it].running() == 0);
    running.len() > lost.len()
}
