//! The spec of a service, with its mode and endpoints.

use crate::swarm::spec::{Map, TaskSpec, UpdateConfig, is_empty, nullable};
use crate::value::keyword::ServiceMode;
use serde::{Deserialize, Serialize};

/// The request body for creating or updating a service.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct ServiceSpec {
    /// The name in the swarm, which is `STACK_SERVICE`.
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    /// Labels of the service itself; its containers have their own.
    #[serde(deserialize_with = "nullable")]
    pub labels: Map,
    pub task_template: TaskSpec,
    pub mode: Mode,
    #[serde(skip_serializing_if = "is_empty")]
    pub update_config: Option<UpdateConfig>,
    #[serde(skip_serializing_if = "is_empty")]
    pub rollback_config: Option<UpdateConfig>,
    #[serde(skip_serializing_if = "is_empty")]
    pub endpoint_spec: Option<EndpointSpec>,
}

impl ServiceSpec {
    /// Whether an update starts each new task before it stops the old one.
    pub fn starts_first(&self) -> bool {
        self.update_config.as_ref().is_some_and(UpdateConfig::starts_first)
    }
}

/// The scheduling mode of a service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mode {
    Replicated(ReplicatedMode),
    Global(GlobalMode),
    ReplicatedJob(JobMode),
    GlobalJob(GlobalMode),
}

impl Default for Mode {
    fn default() -> Self {
        Self::Replicated(ReplicatedMode::default())
    }
}

impl Mode {
    /// Whether the tasks run to completion.
    pub fn is_job(&self) -> bool {
        matches!(self, Self::ReplicatedJob(_) | Self::GlobalJob(_))
    }

    /// Whether each eligible node gets one task, as in a global service or a global job.
    pub fn is_per_node(&self) -> bool {
        matches!(self, Self::Global(_) | Self::GlobalJob(_))
    }

    /// Returns the mode without its number of tasks.
    pub fn kind(&self) -> ServiceMode {
        match self {
            Self::Replicated(_) => ServiceMode::Replicated,
            Self::Global(_) => ServiceMode::Global,
            Self::ReplicatedJob(_) => ServiceMode::ReplicatedJob,
            Self::GlobalJob(_) => ServiceMode::GlobalJob,
        }
    }

    /// Converts the keys `mode` and `replicas`. The global modes ignore `replicas`.
    pub(crate) fn new(kind: ServiceMode, replicas: Option<u64>) -> Self {
        match kind {
            ServiceMode::Replicated => Self::Replicated(ReplicatedMode { replicas }),
            ServiceMode::Global => Self::Global(GlobalMode {}),
            ServiceMode::ReplicatedJob => Self::ReplicatedJob(JobMode {
                max_concurrent: replicas,
                total_completions: replicas,
            }),
            ServiceMode::GlobalJob => Self::GlobalJob(GlobalMode {}),
        }
    }
}

/// Runs a fixed number of tasks on any suitable nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct ReplicatedMode {
    /// The number of tasks. The Engine defaults to 1.
    #[serde(skip_serializing_if = "is_empty")]
    pub replicas: Option<u64>,
}

/// Runs one task on each eligible node. It has no options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GlobalMode {}

/// Runs a fixed number of tasks to completion.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct JobMode {
    #[serde(skip_serializing_if = "is_empty")]
    pub max_concurrent: Option<u64>,
    #[serde(skip_serializing_if = "is_empty")]
    pub total_completions: Option<u64>,
}

/// The service discovery mode and published ports of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct EndpointSpec {
    /// `vip` or `dnsrr`. Empty means `vip`.
    #[serde(skip_serializing_if = "is_empty")]
    pub mode: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub ports: Vec<PortConfig>,
}

/// One published port.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct PortConfig {
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    /// `tcp`, `udp` or `sctp`. The Engine treats any other value as `tcp`.
    #[serde(skip_serializing_if = "is_empty")]
    pub protocol: String,
    /// The port inside the container.
    #[serde(skip_serializing_if = "is_empty")]
    pub target_port: u32,
    /// The published port. If it is 0, Swarm chooses one.
    #[serde(skip_serializing_if = "is_empty")]
    pub published_port: u32,
    /// `ingress` or `host`. The Engine treats any other value as `ingress`.
    #[serde(skip_serializing_if = "is_empty")]
    pub publish_mode: String,
}

impl PortConfig {
    /// Whether the port is published in the routing mesh, which is the case for any mode except
    /// `host`.
    pub fn is_ingress(&self) -> bool {
        !self.publish_mode.eq_ignore_ascii_case("host")
    }

    /// Returns the effective protocol. Unknown values mean `tcp`.
    pub fn transport(&self) -> &'static str {
        let known = ["udp", "sctp"].into_iter().find(|it| it.eq_ignore_ascii_case(&self.protocol));
        known.unwrap_or("tcp")
    }
}
