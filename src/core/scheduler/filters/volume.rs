//! One of the cluster volumes that the task mounts can be used on the node.
//!
//! `SwarmKit`: `VolumesFilter` in `manager/scheduler/filter.go`.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Filter, UnmetNodeRequirement, count};

pub(super) const FILTER: Filter = Filter {
    name: "volumes",
    applies: |it| !it.volumes.is_empty(),
    admits,
    lacks: |demand, candidate| {
        let sources = || demand.volumes.iter().map(|it| it.source.to_owned()).collect();
        let lack = || UnmetNodeRequirement::Volumes { sources: sources() };
        (!admits(demand, candidate)).then(lack).into_iter().collect()
    },
    explain: |nodes| {
        let one = "cannot fulfill requested CSI volume mounts on 1 node";
        let before = "cannot fulfill requested CSI volume mounts on ";
        count(nodes, one, before, " nodes")
    },
    changes: true,
};

fn admits(demand: &Demand, candidate: &Candidate) -> bool {
    demand
        .volumes
        .iter()
        .any(|wanted| candidate.volumes.can_use(wanted, candidate.index, candidate.node.node))
}
