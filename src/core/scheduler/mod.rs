//! Where each task goes, and why not elsewhere: `SwarmKit`'s scheduler and what makes tasks for it,
//! reproduced. A function of specs and nodes; it knows no files.
//!
//! Where Swarm takes what comes first in a map without order, the name decides here, so that the
//! outcome is one of Swarm's own and always the same. [`varies`] says which services that concerns.

mod ample;
mod bare;
mod choice;
mod demand;
mod existing;
mod explain;
mod few;
mod filter;
mod filters;
mod generic;
mod group;
mod kind;
mod leaf;
mod levels;
mod loss;
mod node_set;
mod node_state;
mod one;
mod orchestrate;
mod pass;
mod preference;
mod run;
mod scarce;
mod schedule;
mod screen;
mod sensitivity;
mod service;
mod shape;
mod spread;
mod state;
#[cfg(test)]
mod tests;
mod tree;
mod vacated;
mod volumes;

pub(crate) use bare::Bare;
pub use choice::Choice;
pub use demand::{Demand, GenericDemand, HostPort, NetworkDrivers};
pub(crate) use explain::unsuitable;
pub use explain::{Refusal, Room, Verdict};
pub use filter::{Candidate, Filter, Lack};
pub use filters::ALL as FILTERS;
pub use generic::{Left, Named, Pool};
#[cfg(test)]
pub(crate) use group::groups_so_far;
pub(crate) use group::{Outcome, Refused, place};
pub use loss::{Next, Standing};
pub use node_state::NodeState;
pub use pass::Pass;
pub use preference::Preference;
pub use run::schedule;
pub use schedule::{Deploy, Failure, Fate, Options, Schedule, Scheduled, Task, network_drivers};
pub use sensitivity::{OrderMatters, by_lot, order_matters, varies};
pub use state::{Held, Live, Own, State};
pub(crate) use vacated::Vacated;
pub use volumes::VolumeUse;
