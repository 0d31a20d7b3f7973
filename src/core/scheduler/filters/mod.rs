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

use crate::scheduler::filter::Filter;

/// The index of the filter for reservations.
pub(super) const RESOURCES: usize = 1;

/// The index of the filter for ports in host mode.
pub(super) const HOST_PORT: usize = 5;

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
