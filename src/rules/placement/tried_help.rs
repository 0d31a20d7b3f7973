//! Gets the help of a placement finding from the simulation, so that following it is known to work.

use swarm_plan_core::plan::Shortage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::rules::advice::RemedyWriter;
use crate::rules::framework::rule::{Deployment, Findings};

/// Returns up to three changes that each end the `shortage` of a service, or `None` if the simulation has found none.
pub(super) fn tried_help(
    shortage: Shortage,
    service: &Named<Service>,
    deployment: &Deployment,
    found: &Findings,
) -> Option<String> {
    let plan = &found.simulation?.remedies(shortage)?;
    let index = plan.place_of(&deployment.spec(service)?.name)?;
    let remedies = match shortage {
        Shortage::Now => &plan.pending_of(index)?.remedies,
        Shortage::InUpdate => &plan.update_of(index)?.remedies,
        Shortage::InSomeOrders => &plan.order_remedies,
    };
    RemedyWriter { plan, swarm: &found.swarm(), service: &plan.services[index] }.help(remedies)
}
