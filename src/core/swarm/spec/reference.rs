//! References from a container to secrets and configs.

use crate::swarm::spec::is_empty;
use serde::{Deserialize, Serialize};

/// A secret that a container can read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SecretReference {
    #[serde(rename = "File")]
    pub file: Option<FileTarget>,
    #[serde(rename = "SecretID")]
    pub id: String,
    /// The name of the secret in the swarm.
    #[serde(rename = "SecretName")]
    pub name: String,
}

/// A config that a container can read, or that its runtime reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ConfigReference {
    #[serde(rename = "File", skip_serializing_if = "is_empty")]
    pub file: Option<FileTarget>,
    #[serde(rename = "Runtime", skip_serializing_if = "is_empty")]
    pub runtime: Option<RuntimeTarget>,
    #[serde(rename = "ConfigID")]
    pub id: String,
    /// The name of the config in the swarm.
    #[serde(rename = "ConfigName")]
    pub name: String,
}

/// The file in the container. The name is relative to `/run/secrets` for a secret, and to `/` for a
/// config.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct FileTarget {
    pub name: String,
    #[serde(rename = "UID")]
    pub uid: String,
    #[serde(rename = "GID")]
    pub gid: String,
    /// Permission bits.
    pub mode: u32,
}

/// Marks a config that the runtime reads, such as a credential spec. It has no options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuntimeTarget {}
