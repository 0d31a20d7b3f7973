//! The node is ready and active.
//!
//! `SwarmKit`: `ReadyFilter` in `manager/scheduler/filter.go`.

use crate::cluster::{Availability, NodeStatus};
use crate::scheduler::filter::{Filter, UnmetNodeRequirement, count};

pub(super) const FILTER: Filter = Filter {
    name: "ready",
    applies: |_| true,
    admits: |_, it| it.node.node.is_ready(),
    lacks: |_, candidate| {
        let state = candidate.node.node.state.value;
        let availability = candidate.node.node.availability.value;
        let state = (state != NodeStatus::Ready)
            .then(|| UnmetNodeRequirement::Ready { state: state.as_str() });
        let active = availability == Availability::Active;
        let availability =
            (!active).then(|| UnmetNodeRequirement::Active { availability: availability.as_str() });
        state.into_iter().chain(availability).collect()
    },
    explain: |nodes| {
        count(nodes, "1 node not available for new tasks", "", " nodes not available for new tasks")
    },
    changes: false,
};
