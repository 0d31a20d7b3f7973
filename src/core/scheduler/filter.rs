//! What a filter is: a reason for which a node does not get a task.
//!
//! `SwarmKit`: `manager/scheduler/pipeline.go`.

use crate::scheduler::demand::{Demand, HostPort};
use crate::scheduler::filters::ALL;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::volumes::Volumes;

/// One of Swarm's filters.
pub struct Filter {
    pub name: &'static str,
    /// Whether the task asks for anything that the filter looks at.
    pub applies: fn(&Demand) -> bool,
    pub admits: fn(&Demand, &Candidate) -> bool,
    /// What the node lacks: empty exactly where it is admitted.
    pub lacks: fn(&Demand, &Candidate) -> Vec<Lack>,
    /// Swarm's words for so many nodes.
    pub explain: fn(usize) -> String,
    /// Whether the answer changes when tasks are placed. One that never does looks at nothing of a
    /// node but what all of its kind have, and constraints at names and addresses.
    pub changes: bool,
}

/// A node that may get the task.
#[derive(Clone, Copy)]
pub struct Candidate<'s, 'a> {
    pub node: &'s NodeState<'a>,
    /// Its place in the list of nodes.
    pub index: u32,
    /// Live tasks of the same service there.
    pub own_tasks: u32,
    pub volumes: &'s Volumes<'a>,
}

/// The filters that apply to a demand and whose answer changes when tasks are placed: a bit for each place in
/// Swarm's order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Changing(u16);

impl Changing {
    pub(super) fn of(demand: &Demand) -> Self {
        let all = (0..).zip(&ALL).filter(|(_, it)| it.changes && (it.applies)(demand));
        Self(all.fold(0, |bits, (at, _)| bits | 1 << at))
    }

    /// The place of the first one that turns a node away, or [`ADMITTED`].
    #[inline]
    pub(super) fn refusing(self, demand: &Demand, node: &Candidate) -> u8 {
        for (at, it) in ALL.iter().enumerate() {
            // `changes` is a constant: the compiler leaves the other filters out, and inlines these.
            if it.changes && self.0 & 1 << at != 0 && !(it.admits)(demand, node) {
                return at as u8;
            }
        }
        ADMITTED
    }

    /// Whether none turns a node away.
    #[inline]
    pub(super) fn admit(self, demand: &Demand, node: &Candidate) -> bool {
        self.refusing(demand, node) == ADMITTED
    }
}

/// One thing that a node lacks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Lack {
    /// The managers do not hear from it.
    Ready {
        state: &'static str,
    },
    /// Its operator wants no tasks there.
    Active {
        availability: &'static str,
    },
    /// Billionths of a processor.
    Cpus {
        wanted: i64,
        free: i64,
    },
    /// Bytes.
    Memory {
        wanted: i64,
        free: i64,
    },
    /// Counted or named resources; none wanted stands for a resource asked for by its name.
    Generic {
        kind: String,
        wanted: Option<i64>,
        free: i64,
    },
    /// A plugin by its type, such as `Volume`, and its name.
    Plugin {
        kind: &'static str,
        name: String,
    },
    /// A condition that it does not meet.
    Constraint {
        text: String,
    },
    /// It is this, and the image was built for others.
    Platform {
        os: String,
        arch: String,
    },
    HostPort(HostPort),
    /// It runs as many tasks of the service as it may.
    MaxReplicas {
        limit: u64,
    },
    /// None of these volumes can be used there.
    Volumes {
        sources: Vec<String>,
    },
}

/// Words for one node or several.
pub(super) fn count(nodes: usize, one: &str, before: &str, after: &str) -> String {
    if nodes == 1 { one.to_owned() } else { format!("{before}{nodes}{after}") }
}
