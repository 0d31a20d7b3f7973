//! The settings, networks, volumes, services and tasks of a swarm.

use crate::source::Spanned;
use crate::swarm::spec::ServiceSpec;
use std::collections::BTreeMap;

/// Swarm-wide settings. An absent value means Docker's default.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The UDP port for overlay traffic. The default is 4789.
    pub data_path_port: Option<Spanned<u16>>,
    /// The address pools for overlay subnets. The default is 10.0.0.0/8.
    pub default_addr_pool: Vec<Spanned<String>>,
    /// The prefix length of overlay subnets. The default is 24.
    pub subnet_size: Option<Spanned<u8>>,
}

/// Default values for nodes that do not set their own.
#[derive(Clone, Debug, Default)]
pub struct Defaults {
    /// The default is `linux`.
    pub os: Option<Spanned<String>>,
    /// The default is `x86_64`.
    pub arch: Option<Spanned<String>>,
    pub mtu: Option<Spanned<u32>>,
}

/// A network that exists.
#[derive(Clone, Debug, Default)]
pub struct Network {
    /// The default is `overlay`.
    pub driver: Spanned<String>,
    /// The default is `swarm` for overlay networks, and otherwise `local`.
    pub scope: Spanned<String>,
    pub attachable: bool,
    /// Whether the traffic between nodes is encrypted.
    pub encrypted: bool,
    pub subnet: Option<Spanned<String>>,
}

/// A cluster volume that exists.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Volume {
    pub driver: String,
    /// The volume group, or an empty string.
    pub group: String,
    pub availability: VolumeAvailability,
    /// Whether several nodes can use the volume at the same time.
    pub multi_node: bool,
    pub sharing: Sharing,
    /// The topologies from which the volume is accessible. If empty, it is accessible everywhere.
    pub topology: Vec<BTreeMap<String, String>>,
}

/// The availability that the operator has set for a cluster volume.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum VolumeAvailability {
    #[default]
    Active,
    Pause,
    Drain,
}

/// The way in which tasks can share a cluster volume.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sharing {
    /// Only one task can use it.
    #[default]
    None,
    /// Any number of tasks can read it.
    ReadOnly,
    /// Any number of tasks can read it, and one of them can write.
    OneWriter,
    All,
}

/// A service that is already running.
#[derive(Clone, Debug, Default)]
pub struct ListedService {
    pub spec: ServiceSpec,
    /// The service ID, or an empty string if it is unknown.
    pub id: String,
    /// Whether the inventory only has the short form, so that most of the spec is not known.
    pub is_short: bool,
}

/// Tasks of one service on one node.
#[derive(Clone, Debug)]
pub struct ListedTask {
    pub service: Spanned<String>,
    /// The node's name, ID or hostname, as written.
    pub node: Spanned<String>,
    /// The index of the node in the cluster, or `None` if there is no such node.
    pub node_index: Option<usize>,
    /// The slot of a replicated task. If it is absent, the tasks get consecutive slots.
    pub slot: Option<u64>,
    /// The number of tasks that this entry represents.
    pub count: u64,
    pub state: TaskState,
    pub desired: TaskState,
}

/// The state of a task. The variants are in Swarm's lifecycle order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskState {
    New,
    Pending,
    Assigned,
    Accepted,
    Preparing,
    Ready,
    Starting,
    Running,
    Complete,
    Shutdown,
    Failed,
    Rejected,
    Remove,
    Orphaned,
}

impl TaskState {
    /// Swarm's names for the variants, in declaration order.
    pub const WORDS: [&str; 14] = [
        "new",
        "pending",
        "assigned",
        "accepted",
        "preparing",
        "ready",
        "starting",
        "running",
        "complete",
        "shutdown",
        "failed",
        "rejected",
        "remove",
        "orphaned",
    ];

    const ALL: [Self; 14] = [
        Self::New,
        Self::Pending,
        Self::Assigned,
        Self::Accepted,
        Self::Preparing,
        Self::Ready,
        Self::Starting,
        Self::Running,
        Self::Complete,
        Self::Shutdown,
        Self::Failed,
        Self::Rejected,
        Self::Remove,
        Self::Orphaned,
    ];

    pub fn read(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.as_str() == word)
    }

    pub fn as_str(self) -> &'static str {
        Self::WORDS[self as usize]
    }
}
