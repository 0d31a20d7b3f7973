//! Tracks which tasks use which cluster volumes.
//!
//! `SwarmKit`: `manager/scheduler/volumes.go`.

use crate::cluster::{Cluster, Node, Sharing, Volume, VolumeAvailability};
use std::collections::BTreeMap;

/// A cluster volume that a task mounts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VolumeUse<'a> {
    /// A volume's name, or `group:NAME` for any volume of a group.
    pub source: &'a str,
    pub read_only: bool,
}

/// All cluster volumes.
#[derive(Clone, Debug, Default)]
pub struct Volumes<'a> {
    /// Whether the cluster volumes are known. If not, every requested volume is assumed to be
    /// available.
    known: bool,
    all: Vec<VolumeState<'a>>,
    by_source: BTreeMap<String, Vec<usize>>,
}

/// A volume and the tasks that use it.
#[derive(Clone, Debug)]
struct VolumeState<'a> {
    volume: &'a Volume,
    users: Vec<User>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct User {
    node: u32,
    read_only: bool,
}

/// A volume that is attached to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct AttachedVolume {
    volume: usize,
    user: User,
}

impl<'a> Volumes<'a> {
    pub(super) fn of(cluster: &'a Cluster) -> Self {
        let mut volumes = Self { known: cluster.volumes.is_some(), ..Self::default() };
        for (index, volume) in cluster.volumes.iter().flatten().enumerate() {
            volumes.all.push(VolumeState { volume: &volume.value, users: Vec::new() });
            volumes.by_source.entry(volume.name.value.clone()).or_default().push(index);
            if !volume.group.is_empty() {
                volumes.by_source.entry(format!("group:{}", volume.group)).or_default().push(index);
            }
        }
        volumes
    }

    /// Whether a volume that matches `wanted` is available on the node.
    pub(super) fn can_use(&self, wanted: &VolumeUse, index: u32, node: &Node) -> bool {
        !self.known || self.find(wanted, index, node).is_some()
    }

    fn find(&self, wanted: &VolumeUse, index: u32, node: &Node) -> Option<usize> {
        let candidates = self.by_source.get(wanted.source)?;
        candidates.iter().copied().find(|&it| self.all[it].admits(wanted, index, node))
    }

    /// Records that a task on the `node` with this `index` uses the `wanted` cluster volumes, and returns them. As in
    /// Swarm, it gets none of them if one is not available there.
    pub(super) fn attach(
        &mut self,
        wanted: &[VolumeUse],
        index: u32,
        node: &Node,
    ) -> Vec<AttachedVolume> {
        let attached = |request: &VolumeUse| {
            let user = User { node: index, read_only: request.read_only };
            Some(AttachedVolume { volume: self.find(request, index, node)?, user })
        };
        let found: Option<Vec<_>> = wanted.iter().map(attached).collect();
        let found = found.unwrap_or_default();
        for attachment in &found {
            self.all[attachment.volume].users.push(attachment.user);
        }
        found
    }

    pub(super) fn detach(&mut self, attached: &[AttachedVolume]) {
        for attachment in attached {
            let users = &mut self.all[attachment.volume].users;
            if let Some(at) = users.iter().position(|user| *user == attachment.user) {
                users.swap_remove(at);
            }
        }
    }
}

impl VolumeState<'_> {
    fn admits(&self, wanted: &VolumeUse, index: u32, node: &Node) -> bool {
        let Volume { availability, multi_node, sharing, .. } = self.volume;
        let excludes = |user: &User| {
            let both_write = !user.read_only && !wanted.read_only;
            *sharing == Sharing::None
                || (*sharing == Sharing::OneWriter && both_write)
                || (!multi_node && user.node != index)
        };

        let is_active = *availability == VolumeAvailability::Active;
        let allows_access = wanted.read_only || *sharing != Sharing::ReadOnly;
        is_active && allows_access && self.is_reachable(node) && !self.users.iter().any(excludes)
    }

    fn is_reachable(&self, node: &Node) -> bool {
        let driver = node.csi.iter().find(|it| it.plugin == self.volume.driver);
        let is_here = |place: &BTreeMap<String, String>| {
            let has = |(key, value)| driver.is_some_and(|it| it.topology.get(key) == Some(value));
            place.iter().all(has)
        };
        self.volume.topology.is_empty() || self.volume.topology.iter().any(is_here)
    }
}
