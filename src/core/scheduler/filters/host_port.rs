//! The task's host-mode ports are free on the node. Swarm does not consider ports that are used by
//! the routing mesh or by other programs.
//!
//! `SwarmKit`: `HostPortFilter` in `manager/scheduler/filter.go`.

use crate::scheduler::filter::{Filter, UnmetNodeRequirement, count};

/// The words with which Swarm's message names this filter.
const PORT_IN_USE: &str = "host-mode port already in use";

pub(super) const FILTER: Filter = Filter {
    name: "host-ports",
    applies: |it| !it.host_ports.is_empty(),
    admits: |demand, it| demand.host_ports.iter().all(|port| !it.node.ports.contains(port)),
    lacks: |demand, candidate| {
        let taken = demand.host_ports.iter().filter(|port| candidate.node.ports.contains(port));
        taken.map(|it| UnmetNodeRequirement::HostPort(*it)).collect()
    },
    explain: |nodes| {
        let start = format!("{PORT_IN_USE} on ");
        count(nodes, &format!("{start}1 node"), &start, " nodes")
    },
    changes: true,
};
