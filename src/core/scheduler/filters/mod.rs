//! The filters, in the order in which Swarm runs them. The first failure rejects the node.
//!
//! `SwarmKit`: `manager/scheduler/filter.go`.

mod constraint;
mod host_port;
mod max_replicas;
mod platform;
mod plugin;
mod ready;
mod resource;
mod volume;

pub(crate) use host_port::PORT_IN_USE;
pub(crate) use resource::INSUFFICIENT_RESOURCES;

use crate::scheduler::filter::Filter;

/// The index of the `max_replicas_per_node` filter. Only the volume filter runs after it.
pub(super) const MAX_REPLICAS: usize = 6;

pub static ALL: [Filter; 8] = [
    ready::FILTER,
    resource::FILTER,
    plugin::FILTER,
    constraint::FILTER,
    platform::FILTER,
    host_port::FILTER,
    max_replicas::FILTER,
    volume::FILTER,
];
