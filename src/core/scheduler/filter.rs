//! The interface of the filters that decide whether a node can run a task.
//!
//! `SwarmKit`: `manager/scheduler/pipeline.go`.

use crate::scheduler::demand::{Demand, HostPort};
use crate::scheduler::filters::ALL;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::volumes::Volumes;

/// The result for a node that no filter rejects. It is greater than every filter index, so the
/// minimum of two results is the first failure.
pub(super) const ADMITTED: u8 = u8::MAX;

/// One of Swarm's filters.
pub struct Filter {
    pub name: &'static str,
    /// Whether the task has any requirement that this filter checks.
    pub applies: fn(&Demand) -> bool,
    pub admits: fn(&Demand, &Candidate) -> bool,
    /// Lists the requirements that the node does not meet. Empty if and only if `admits` is true.
    pub lacks: fn(&Demand, &Candidate) -> Vec<UnmetNodeRequirement>,
    /// Returns Swarm's message for the given number of rejected nodes.
    pub explain: fn(usize) -> String,
    /// Whether the filter is dynamic: its result can change when tasks are placed.
    ///
    /// The results of static filters are cached per kind of node. A static filter must therefore
    /// read only the properties that define a kind. The constraint filter can also read the ID,
    /// hostname and address, which the cache treats as a special case.
    pub changes: bool,
}

/// A node that is being considered for a task.
#[derive(Clone, Copy)]
pub struct Candidate<'s, 'a> {
    pub node: &'s NodeState<'a>,
    /// The index of the node in the cluster.
    pub index: u32,
    /// The number of live tasks of the same service on the node.
    pub own_tasks: u32,
    pub volumes: &'s Volumes<'a>,
}

/// The dynamic filters that apply to a demand, as a bit set of indexes into [`ALL`].
#[derive(Clone, Copy, Debug)]
pub(super) struct DynamicFilters(u16);

impl DynamicFilters {
    pub(super) fn of(demand: &Demand) -> Self {
        let all = (0..).zip(&ALL).filter(|(_, it)| it.changes && (it.applies)(demand));
        Self(all.fold(0, |bits, (at, _)| bits | 1 << at))
    }

    /// Returns the index of the first filter that rejects `node`, or [`ADMITTED`].
    #[inline]
    pub(super) fn first_rejection(self, demand: &Demand, node: &Candidate) -> u8 {
        for (at, filter) in ALL.iter().enumerate() {
            // `changes` is constant, so the compiler drops the static filters and inlines the rest.
            if filter.changes && self.0 & 1 << at != 0 && !(filter.admits)(demand, node) {
                return at as u8;
            }
        }
        ADMITTED
    }

    /// Whether all filters accept `node`.
    #[inline]
    pub(super) fn admit(self, demand: &Demand, node: &Candidate) -> bool {
        self.first_rejection(demand, node) == ADMITTED
    }
}

/// A requirement that a node does not meet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum UnmetNodeRequirement {
    /// The node's state is not `ready`.
    Ready {
        state: &'static str,
    },
    /// The node is paused or drained.
    Active {
        availability: &'static str,
    },
    /// Not enough unreserved CPU, in billionths of a CPU.
    Cpus {
        wanted: i64,
        free: i64,
    },
    /// Not enough unreserved memory, in bytes.
    Memory {
        wanted: i64,
        free: i64,
    },
    /// Not enough of a generic resource. `wanted` is `None` if it was requested by name.
    Generic {
        kind: String,
        wanted: Option<i64>,
        free: i64,
    },
    /// A plugin is missing. `kind` is its type, such as `Volume`.
    Plugin {
        kind: &'static str,
        name: String,
    },
    /// A placement constraint does not match.
    Constraint {
        text: String,
    },
    /// The image does not support the node's platform, which is given here.
    Platform {
        os: String,
        arch: String,
    },
    HostPort(HostPort),
    /// The node already runs `max_replicas_per_node` tasks of the service.
    MaxReplicas {
        limit: u64,
    },
    /// None of these cluster volumes can be used on the node.
    Volumes {
        sources: Vec<String>,
    },
}

/// Returns `one` for a single node, and otherwise the count between `before` and `after`.
pub(super) fn count(nodes: usize, one: &str, before: &str, after: &str) -> String {
    if nodes == 1 { one.to_owned() } else { format!("{before}{nodes}{after}") }
}
