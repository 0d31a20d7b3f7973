//! Mounts and their options.

use crate::swarm::spec::{Map, is_empty};
use crate::value::keyword::MountType;
use serde::{Deserialize, Serialize};

/// A mount in a container.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct Mount {
    /// `bind`, `volume`, `tmpfs`, `npipe`, `cluster` or `image`.
    #[serde(rename = "Type", skip_serializing_if = "is_empty")]
    pub kind: String,
    /// A path on the node or the name of a volume. Empty for an anonymous volume.
    #[serde(skip_serializing_if = "is_empty")]
    pub source: String,
    /// The path in the container.
    #[serde(skip_serializing_if = "is_empty")]
    pub target: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub read_only: bool,
    #[serde(skip_serializing_if = "is_empty")]
    pub consistency: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub bind_options: Option<BindOptions>,
    #[serde(skip_serializing_if = "is_empty")]
    pub volume_options: Option<VolumeOptions>,
    #[serde(skip_serializing_if = "is_empty")]
    pub image_options: Option<ImageOptions>,
    #[serde(skip_serializing_if = "is_empty")]
    pub tmpfs_options: Option<TmpfsOptions>,
    #[serde(skip_serializing_if = "is_empty")]
    pub cluster_options: Option<ClusterOptions>,
}

impl Mount {
    /// Returns the type, or `None` if it is empty or invalid.
    pub fn mount_type(&self) -> Option<MountType> {
        MountType::parse(&self.kind)
    }

    /// Whether the mount has this type. An empty type matches none.
    pub fn has_type(&self, kind: MountType) -> bool {
        self.mount_type() == Some(kind)
    }
}

/// Options for a bind mount.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct BindOptions {
    #[serde(skip_serializing_if = "is_empty")]
    pub propagation: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub non_recursive: bool,
    #[serde(skip_serializing_if = "is_empty")]
    pub create_mountpoint: bool,
    #[serde(skip_serializing_if = "is_empty")]
    pub read_only_non_recursive: bool,
    #[serde(skip_serializing_if = "is_empty")]
    pub read_only_force_recursive: bool,
}

/// Options for a named volume. Each node creates the volume when a task first needs it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct VolumeOptions {
    #[serde(skip_serializing_if = "is_empty")]
    pub no_copy: bool,
    #[serde(skip_serializing_if = "is_empty")]
    pub labels: Map,
    #[serde(skip_serializing_if = "is_empty")]
    pub subpath: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub driver_config: Option<VolumeDriver>,
}

/// The driver that creates a volume.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct VolumeDriver {
    #[serde(skip_serializing_if = "is_empty")]
    pub name: String,
    #[serde(skip_serializing_if = "is_empty")]
    pub options: Map,
}

/// Options for mounting the files of an image.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct ImageOptions {
    #[serde(skip_serializing_if = "is_empty")]
    pub subpath: String,
}

/// Options for a tmpfs mount.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct TmpfsOptions {
    /// The maximum size, or 0 for no limit.
    #[serde(skip_serializing_if = "is_empty")]
    pub size_bytes: i64,
    #[serde(skip_serializing_if = "is_empty")]
    pub mode: u32,
    #[serde(skip_serializing_if = "is_empty")]
    pub options: Vec<Vec<String>>,
}

/// Options for a cluster volume. The API defines none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterOptions {}
