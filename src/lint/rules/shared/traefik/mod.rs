//! What the rules about Traefik make of its routing table.

mod faults;
mod newly_affected_routers;
pub(crate) mod other_nodes;
pub(crate) mod outage;
pub(crate) mod unconfirmed;

pub(crate) use faults::report;
pub(crate) use newly_affected_routers::report_further_routers;
