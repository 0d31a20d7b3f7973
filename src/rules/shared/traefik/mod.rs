//! What the rules about Traefik make of its routing table.

mod faults;
mod further;
pub(crate) mod outage;
pub(crate) mod unconfirmed;

pub(crate) use faults::report;
pub(crate) use further::report_further_routers;
