//! A model of SwarmKit's scheduler and orchestrators. Given service specs and nodes, it computes
//! where each task is placed and why pending tasks do not fit. It does no I/O.
//!
//! If Swarm's choice depends on the iteration order of a Go map, this model chooses by name. The
//! result is deterministic and is one that Swarm can produce. [`varies`] reports which services
//! could be placed differently.
//!
//! [`varies`]: crate::scheduler::varies
//!
//! # Terms
//!
//! - A *node index* is a position in the cluster's list of nodes. A *name rank* is a position in
//!   the same list sorted by name.
//! - A *live* task counts as a replica. A task that is shutting down is not live, but still holds
//!   its reservations and ports.
//! - A *static* filter, such as a constraint, does not depend on the tasks on a node. A *dynamic*
//!   filter, such as free memory, does. A node that passes the static filters is *eligible*.
//!
//! # Structure
//!
//! `run` drives a deploy. It gets the missing tasks of each service from `orchestrate` and passes
//! them to `group`, which applies the `filters`, divides the tasks among the branches of the
//! preference `tree`, and assigns them to nodes in `leaf`. `state` tracks the reservations.
//! `search` tries other orders and ties to find out whether all tasks can run.
//!
//! `filter_cache`, `rejection_cache`, `node_kind`, `load_index`, `round_robin` and `single_task`
//! exist only for speed.

mod choice;
mod demand;
mod empty_cluster;
mod existing;
mod explain;
mod filter;
mod filter_cache;
mod filters;
mod generic;
mod group;
mod leaf;
mod load_index;
mod node_kind;
mod node_loss;
mod node_set;
mod node_state;
mod orchestrate;
mod preference;
mod rejection_cache;
mod round_robin;
mod run;
mod schedule;
mod search;
mod sensitivity;
mod single_task;
mod state;
mod surplus;
#[cfg(test)]
mod tests;
mod tree;
mod vacated;
mod volumes;

pub use choice::TieBreaker;
pub use demand::{Demand, GenericDemand, HostPort, NetworkDrivers};
pub(crate) use empty_cluster::EmptyCluster;
pub(crate) use existing::is_restarted;
pub(crate) use existing::take_free_slot;
pub(crate) use explain::no_suitable_node;
pub use explain::{NodeFit, NodeRejection, Room};
pub use filter::{Candidate, Filter, UnmetNodeRequirement};
pub use filters::ALL as FILTERS;
pub use generic::{Left, Named, Pool};
pub use group::Pass;
#[cfg(test)]
pub(crate) use group::groups_so_far;
pub(crate) use group::{GroupResult, RejectionCounts, place};
pub use node_loss::{Next, NodeLossSimulator};
pub use node_loss::{PendingCause, Waiting};
pub use node_state::NodeState;
pub use preference::Preference;
pub use run::schedule;
pub use schedule::{
    Deploy, Failure, Options, Schedule, Scheduled, Task, TaskDisposition, network_drivers,
};
pub use search::OrderMatters;
pub(crate) use search::{DeployPosition, SchedulingTrial, SearchSpace};
pub use search::{OrderCoverage, PlacementSearch, UnluckyDeploy};
pub use sensitivity::{by_lot, varies};
pub use state::{Live, Own, State, TaskAllocation};
pub(crate) use surplus::{Replica, by_priority};
pub(crate) use vacated::VacatedNodes;
pub use volumes::VolumeUse;
