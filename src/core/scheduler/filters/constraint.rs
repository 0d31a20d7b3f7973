//! The node meets every constraint.
//!
//! `SwarmKit`: `ConstraintFilter` in `manager/scheduler/filter.go`.

use crate::scheduler::filter::{Filter, UnmetNodeRequirement, count};

pub(super) const FILTER: Filter = Filter {
    name: "constraints",
    applies: |it| !it.constraints.is_empty(),
    admits: |demand, candidate| {
        let facts = candidate.node.node.facts();
        demand.constraints.iter().all(|it| it.matches(&facts))
    },
    lacks: |demand, candidate| {
        let facts = candidate.node.node.facts();
        let unmet = demand.constraints.iter().filter(|it| !it.matches(&facts));
        unmet.map(|it| UnmetNodeRequirement::Constraint { text: it.to_string() }).collect()
    },
    explain: |nodes| {
        let one = "scheduling constraints not satisfied on 1 node";
        let before = "scheduling constraints not satisfied on ";
        count(nodes, one, before, " nodes")
    },
    changes: false,
};
