//! Gets the help of a placement finding from the simulation, so that following it is known to work.

use swarm_plan_core::plan::{Fix, Shortage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::constraints::has_unknown_constraint;
use crate::rules::advice::RemedyWriter;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};

/// Returns up to three changes that each end the `shortage` of a service, or `None` if the simulation has found none.
pub(super) fn tried_help(
    shortage: Shortage,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Option<Help> {
    let plan = &context.simulation?.remedies(shortage)?;
    let index = plan.place_of(&deployment.spec(service)?.name)?;
    let remedies = match shortage {
        Shortage::Now => &plan.pending_of(index)?.remedies,
        Shortage::InUpdate => &plan.update_of(index)?.remedies,
        Shortage::InSomeOrders => &plan.order_remedies,
    };

    // The simulation ignores a constraint with an unknown value, which a node with a new label might not meet.
    let mut remedies = remedies.clone();
    if has_unknown_constraint(service) {
        remedies.retain(|it| !matches!(it.fix, Fix::Label { .. }));
    }
    RemedyWriter {
        plan,
        swarm: &context.swarm_selection(),
        shared_paths: &deployment.stack.context.inventory.shared_paths,
        service: &plan.services[index],
    }
    .help(&remedies)
}
