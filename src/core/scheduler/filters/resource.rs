//! The node has enough unreserved resources for the task's reservations. Limits are ignored.
//!
//! `SwarmKit`: `ResourceFilter` in `manager/scheduler/filter.go`.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Filter, UnmetNodeRequirement, count};
use crate::scheduler::generic;

/// The words with which Swarm's message for a pending task names this filter.
const INSUFFICIENT_RESOURCES: &str = "insufficient resources";

pub(super) const FILTER: Filter = Filter {
    name: "resources",
    applies: |it| it.reserves(),
    // As in Swarm, a node with overcommitted CPU also rejects a task that reserves only memory.
    admits: |demand, candidate| {
        candidate.node.nano_cpus.is_none_or(|free| demand.nano_cpus <= free)
            && candidate.node.memory_bytes.is_none_or(|free| demand.memory_bytes <= free)
            && demand.generic.iter().all(|want| generic::has(&candidate.node.generic, want))
    },
    lacks,
    explain: |nodes| {
        let start = format!("{INSUFFICIENT_RESOURCES} on ");
        count(nodes, &format!("{start}1 node"), &start, " nodes")
    },
    changes: true,
};

/// Lists each resource of which a node has less free than a task reserves, to explain why the filter rejects it. A
/// node whose CPUs or memory are unknown never lacks them.
fn lacks(demand: &Demand, candidate: &Candidate) -> Vec<UnmetNodeRequirement> {
    let mut lacks = Vec::new();
    if let Some(free) = candidate.node.nano_cpus.filter(|free| demand.nano_cpus > *free) {
        lacks.push(UnmetNodeRequirement::Cpus { wanted: demand.nano_cpus, free });
    }
    if let Some(free) = candidate.node.memory_bytes.filter(|free| demand.memory_bytes > *free) {
        lacks.push(UnmetNodeRequirement::Memory { wanted: demand.memory_bytes, free });
    }

    for want in demand.generic.iter().filter(|want| !generic::has(&candidate.node.generic, want)) {
        let pool = candidate.node.generic.iter().find(|it| it.kind == want.kind);
        let kind = want.kind.to_owned();
        let free = pool.map_or(0, |it| it.left.count());
        lacks.push(UnmetNodeRequirement::Generic { kind, wanted: want.count, free });
    }
    lacks
}
