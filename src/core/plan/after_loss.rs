//! Plans the swarm that is left after `--down` or `--drain`.

use crate::cluster::Availability;
use crate::plan::planner::Planner;
use crate::plan::{DeployedStacks, Plan, Request};
use crate::scheduler::PlacementSearch;

/// Plans the swarm that remains without the nodes that the user named with `--down` or `--drain`. The result has the
/// capacities and the updates that the remaining nodes allow.
///
/// `plan` has that loss in [`Plan::what_if`]. `request` and `stacks` describe the same deploy. `is_shown` takes the
/// full name of a service, and says whether to simulate its update.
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
    // `settled_cluster` omits the swarm's settings, but counting free addresses needs its default subnet size.
    cluster.settings.clone_from(&plan.cluster.settings);
    // Draining the lost nodes keeps the scheduler from using them.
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
