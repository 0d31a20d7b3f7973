//! Resource limits and reservations.

use crate::swarm::spec::is_empty;
use serde::{Deserialize, Serialize};

/// Limits and reservations of one task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Resources {
    #[serde(skip_serializing_if = "is_empty")]
    pub limits: Option<Limit>,
    #[serde(skip_serializing_if = "is_empty")]
    pub reservations: Option<Reservations>,
    /// The swap limit, since API 1.52. A stack file cannot set it, so a deploy removes it.
    #[serde(skip_serializing_if = "is_empty")]
    pub swap_bytes: Option<i64>,
    /// The swappiness, from 0 to 100. A deploy removes it, like `swap_bytes`.
    #[serde(skip_serializing_if = "is_empty")]
    pub memory_swappiness: Option<i64>,
}

/// The resource limits of a task. A value of 0 means no limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Limit {
    /// In billionths of a CPU.
    #[serde(rename = "NanoCPUs", skip_serializing_if = "is_empty")]
    pub nano_cpus: i64,
    #[serde(skip_serializing_if = "is_empty")]
    pub memory_bytes: i64,
    #[serde(skip_serializing_if = "is_empty")]
    pub pids: i64,
}

/// The resources that a node must have available to accept a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Reservations {
    /// In billionths of a CPU.
    #[serde(rename = "NanoCPUs", skip_serializing_if = "is_empty")]
    pub nano_cpus: i64,
    #[serde(skip_serializing_if = "is_empty")]
    pub memory_bytes: i64,
    #[serde(skip_serializing_if = "is_empty")]
    pub generic_resources: Vec<GenericResource>,
}

/// A user-defined resource, such as a GPU. It is either counted or named.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct GenericResource {
    #[serde(skip_serializing_if = "is_empty")]
    pub named_resource_spec: Option<NamedResource>,
    #[serde(skip_serializing_if = "is_empty")]
    pub discrete_resource_spec: Option<DiscreteResource>,
}

/// A generic resource that is identified by name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct NamedResource {
    #[serde(skip_serializing_if = "is_empty")]
    pub kind: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub value: String,
}

/// A number of units of a generic resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct DiscreteResource {
    #[serde(skip_serializing_if = "is_empty")]
    pub kind: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub value: i64,
}
