//! The task template of a service: container, placement and restart policy.

use crate::swarm::spec::{ContainerSpec, Map, Resources, is_empty};
use serde::{Deserialize, Serialize};

/// The template that all tasks of a service are made from.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct TaskSpec {
    pub container_spec: ContainerSpec,
    #[serde(skip_serializing_if = "is_empty")]
    pub resources: Option<Resources>,
    #[serde(skip_serializing_if = "is_empty")]
    pub restart_policy: Option<RestartPolicy>,
    #[serde(skip_serializing_if = "is_empty")]
    pub placement: Option<Placement>,
    #[serde(skip_serializing_if = "is_empty")]
    pub networks: Vec<NetworkAttachment>,
    #[serde(skip_serializing_if = "is_empty")]
    pub log_driver: Option<Driver>,
    /// A counter. Changing it replaces all tasks.
    pub force_update: u64,
    /// The runtime of the task. Empty means `container`.
    #[serde(skip_serializing_if = "is_empty")]
    pub runtime: String,
}

/// The policy for restarting tasks that have ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct RestartPolicy {
    /// `none`, `on-failure` or `any`; empty is `any`.
    #[serde(skip_serializing_if = "is_empty")]
    pub condition: String,
    /// The delay before a restart, in nanoseconds. The default is five seconds.
    #[serde(skip_serializing_if = "is_empty")]
    pub delay: Option<i64>,
    #[serde(skip_serializing_if = "is_empty")]
    pub max_attempts: Option<u64>,
    #[serde(skip_serializing_if = "is_empty")]
    pub window: Option<i64>,
}

/// The settings that select the nodes for a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Placement {
    #[serde(skip_serializing_if = "is_empty")]
    pub constraints: Vec<String>,
    #[serde(skip_serializing_if = "is_empty")]
    pub preferences: Vec<Preference>,
    /// The maximum number of tasks per node, or 0 for no limit.
    #[serde(skip_serializing_if = "is_empty")]
    pub max_replicas: u64,
    /// The platforms that the image supports, if the client resolved it in a registry.
    #[serde(skip_serializing_if = "is_empty")]
    pub platforms: Vec<Platform>,
}

/// A placement preference.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Preference {
    pub spread: Option<SpreadOver>,
}

/// Spread evenly over the values of one property of nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct SpreadOver {
    /// The label to spread over, such as `node.labels.zone`.
    pub spread_descriptor: String,
}

/// An architecture and operating system. An empty string matches any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Platform {
    #[serde(skip_serializing_if = "is_empty")]
    pub architecture: String,
    #[serde(rename = "OS", skip_serializing_if = "is_empty")]
    pub os: String,
}

impl Platform {
    /// Whether a node with this system and architecture can run an image of this platform.
    pub fn admits(&self, os: &str, architecture: &str) -> bool {
        // Swarm knows an alias for two architectures.
        let normal = |it| match it {
            "x86_64" => "amd64",
            "aarch64" => "arm64",
            other => other,
        };
        (self.os.is_empty() || self.os == os)
            && (self.architecture.is_empty()
                || normal(self.architecture.as_str()) == normal(architecture))
    }
}

/// A network that every task joins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct NetworkAttachment {
    /// The network's name in a request, and its ID in the output of `inspect`.
    #[serde(skip_serializing_if = "is_empty")]
    pub target: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub aliases: Vec<String>,
    #[serde(skip_serializing_if = "is_empty")]
    pub driver_opts: Map,
}

/// A logging, secret or template driver with its options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Driver {
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub options: Map,
}
