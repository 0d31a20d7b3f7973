//! Plans the swarm that is left after `--down` or `--drain`.

use crate::cluster::Availability;
use crate::plan::planner::Planner;
use crate::plan::{DeployedStacks, Plan, Request};
use crate::scheduler::PlacementSearch;

/// Returns a `plan` as it is after the loss in [`Plan::what_if`], with the capacities and the updates that the remaining
/// nodes allow. The other arguments are those with which [`full`](super::full) has made it.
///
/// Returns `None` if no node is lost, or if the managers lose their quorum and accept no change.
pub fn after_loss<'a>(
    plan: &Plan<'a>,
    request: &Request,
    stacks: &DeployedStacks,
    is_shown: &dyn Fn(&str) -> bool,
) -> Option<Plan<'a>> {
    let failure = plan.what_if.as_ref().filter(|it| it.has_quorum)?;
    let mut after = plan.after(failure);
    let mut cluster = after.settled_cluster();
    cluster.settings.clone_from(&plan.cluster.settings);
    for node in &failure.nodes {
        cluster.nodes[*node as usize].value.availability.value = Availability::Drain;
    }

    // The tasks already have their nodes, so no order of the services has to be found.
    let search = PlacementSearch::default();
    let request = Request { cluster: &cluster, ..*request };
    let planner = Planner::new(&request, stacks, &search);
    let mut placed = planner.place();
    planner.analyze_placement(&mut placed, &mut after, is_shown, &|_| {});
    for (service, remaining) in after.services.iter_mut().zip(placed.services) {
        service.tasks = remaining.tasks;
        service.message = remaining.message;
        // The deploy has ended before the nodes are lost.
        service.change = None;
    }
    Some(after)
}
