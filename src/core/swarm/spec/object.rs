//! Secrets and configs to create.

use crate::swarm::spec::{Data, Driver, Map, is_empty, nullable};
use serde::{Deserialize, Serialize};

/// The request body for creating a secret.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct SecretSpec {
    /// The name in the swarm, which is `STACK_SECRET` by default.
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    #[serde(deserialize_with = "nullable")]
    pub labels: Map,
    #[serde(skip_serializing_if = "is_empty")]
    pub data: Data,
    /// The plugin that provides the content instead of `data`.
    #[serde(skip_serializing_if = "is_empty")]
    pub driver: Option<Driver>,
    #[serde(skip_serializing_if = "is_empty")]
    pub templating: Option<Driver>,
}

/// The request body for creating a config.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct ConfigSpec {
    /// The name in the swarm, which is `STACK_CONFIG` by default.
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    #[serde(deserialize_with = "nullable")]
    pub labels: Map,
    #[serde(skip_serializing_if = "is_empty")]
    pub data: Data,
    #[serde(skip_serializing_if = "is_empty")]
    pub templating: Option<Driver>,
}
