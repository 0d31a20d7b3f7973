//! A node as Swarm knows it, plus the properties that only the inventory provides.

use crate::cluster::{Firewall, Reachability};
use crate::source::{Named, Spanned};
use crate::value::constraint::{NodeFacts, Role};
use std::collections::BTreeMap;

/// One machine of the swarm.
#[derive(Clone, Debug, Default)]
pub struct Node {
    pub id: Spanned<String>,
    /// Empty if the node has not reported its description.
    pub hostname: Spanned<String>,
    pub role: Spanned<Role>,
    pub availability: Spanned<Availability>,
    pub state: Spanned<NodeStatus>,
    /// The address as the managers see it. Empty if unknown.
    pub address: Spanned<String>,
    /// The address with which Swarm compares `node.ip`, if that is `0.0.0.0` instead of the real one.
    pub status_address: Option<String>,
    /// The reachability of a manager, if it contradicts the `state`. That is unknown for some seconds after an election.
    pub reachability: Option<Reachability>,
    /// `None` if the node has not reported its description.
    pub platform: Option<Platform>,
    /// The version of its Docker Engine, such as `28.2.2`.
    pub engine: Option<Spanned<String>>,
    /// The CPU capacity in billionths. If it is unknown, it counts as unlimited.
    pub nano_cpus: Option<Spanned<i64>>,
    /// The memory capacity. If it is unknown, it counts as unlimited.
    pub memory_bytes: Option<Spanned<i64>>,
    pub labels: BTreeMap<String, String>,
    pub engine_labels: BTreeMap<String, String>,
    /// The labels with their source locations, node labels first.
    pub label_places: Vec<Named<Spanned<String>>>,
    /// The generic resources in the node's order. The first entry of a kind decides whether it is
    /// counted or named.
    pub generic_resources: Vec<Generic>,
    /// The installed plugins. If they are unknown, the node is assumed to have all of them.
    pub plugins: Option<Vec<Plugin>>,
    /// Drivers of cluster volumes.
    pub csi: Vec<Csi>,
    /// The failure domain, such as a rack or a room. Swarm does not know it.
    pub zone: Option<Spanned<String>>,
    /// The physical host of a virtual machine. Swarm does not know it.
    pub host: Option<Spanned<String>>,
    /// The CPU needed by the system and by workloads outside Swarm. Swarm does not know it.
    pub reserved_nano_cpus: Option<Spanned<i64>>,
    pub reserved_memory_bytes: Option<Spanned<i64>>,
    pub firewall: Option<Firewall>,
    /// The MTU of the network between the nodes.
    pub mtu: Option<Spanned<u32>>,
}

impl Node {
    /// Whether Swarm can assign new tasks to the node.
    pub fn is_ready(&self) -> bool {
        self.state.value == NodeStatus::Ready && self.availability.value == Availability::Active
    }

    /// Whether Swarm moves tasks off the node, because it is down or drained.
    pub fn is_lost(&self) -> bool {
        self.state.value == NodeStatus::Down || self.availability.value == Availability::Drain
    }

    /// Whether the managers can reach the node. A manager counts for the quorum only if they can.
    pub fn is_reachable(&self) -> bool {
        match self.reachability {
            Some(Reachability::Reachable) => true,
            Some(Reachability::Unreachable) => false,
            None => self.state.value == NodeStatus::Ready,
        }
    }

    /// Returns the properties that constraints can test.
    pub fn facts(&self) -> NodeFacts<'_> {
        NodeFacts {
            id: &self.id.value,
            hostname: &self.hostname.value,
            address: self.status_address.as_deref().unwrap_or(&self.address.value),
            role: self.role.value,
            os: self.platform.as_ref().map_or("", |it| it.os.as_str()),
            arch: self.platform.as_ref().map_or("", |it| it.arch.as_str()),
            labels: &self.labels,
            engine_labels: &self.engine_labels,
        }
    }
}

/// The scheduling availability that the operator has set for a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Availability {
    #[default]
    Active,
    /// The node keeps its tasks but gets no new ones.
    Pause,
    /// The node runs no tasks.
    Drain,
}

impl Availability {
    /// The names of the variants in an inventory, in declaration order.
    pub const WORDS: [&str; 3] = ["active", "pause", "drain"];

    pub fn read(word: &str) -> Option<Self> {
        let all = [Self::Active, Self::Pause, Self::Drain];
        all.into_iter().find(|it| it.as_str() == word)
    }

    pub fn as_str(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}

/// The connection state of a node, as the managers see it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeStatus {
    #[default]
    Ready,
    Down,
    Disconnected,
    Unknown,
}

impl NodeStatus {
    /// The names of the variants in an inventory, in declaration order.
    pub const WORDS: [&str; 4] = ["ready", "down", "disconnected", "unknown"];

    pub fn read(word: &str) -> Option<Self> {
        let all = [Self::Ready, Self::Down, Self::Disconnected, Self::Unknown];
        all.into_iter().find(|it| it.as_str() == word)
    }

    pub fn as_str(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}

/// The operating system and architecture that the Engine reports, such as `linux` and `x86_64`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Platform {
    pub os: String,
    pub arch: String,
}

/// A generic resource of a node, such as `GPU`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Generic {
    pub kind: String,
    pub amount: Amount,
}

/// The amount of a generic resource, as a count or a list of names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Amount {
    Count(i64),
    Named(Vec<String>),
}

/// An Engine plugin. `kind` is its type, such as `Volume`, `Network` or `Log`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plugin {
    pub kind: String,
    pub name: String,
}

/// A CSI driver for cluster volumes, with the node's position in its topology.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Csi {
    pub plugin: String,
    pub topology: BTreeMap<String, String>,
}
