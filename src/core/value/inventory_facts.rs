//! What a description of a swarm says besides its nodes and objects.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::value::constraint::Key;
use crate::value::shared_paths::SharedPaths;

/// The facts that are read together with the nodes. They are a part of the `Cluster`. Rules get them in
/// `stack.context`, because some run without nodes.
///
/// A new top-level key of `nodes.yml` needs only a field here. It then also applies to a live swarm and to a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InventoryFacts {
    /// The directories that all nodes mount.
    pub shared_paths: SharedPaths,
    pub reported: ReportedFacts,
}

/// The facts that come with the list of nodes. A live swarm or a snapshot replaces those of the inventory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReportedFacts {
    /// The index of the manager that leads the swarm, if that is known.
    pub leader: Option<u32>,
    /// Whether the nodes come from the table of `docker node ls`, which has no labels or platforms.
    pub is_node_table: bool,
    /// When each service was last updated, as the time since 1970, by its name.
    pub updated_at: BTreeMap<String, Duration>,
    /// When the swarm was read, as the time since 1970. The caller sets it if there are services.
    pub read_at: Option<Duration>,
}

impl ReportedFacts {
    /// Returns how long ago the service with this name was last updated, if that is known.
    pub fn time_since_update(&self, service: &str) -> Option<Duration> {
        Some(self.read_at?.saturating_sub(*self.updated_at.get(service)?))
    }
}

impl InventoryFacts {
    /// The facts without an inventory.
    pub const NONE: Self = Self {
        shared_paths: SharedPaths::NONE,
        reported: ReportedFacts {
            leader: None,
            is_node_table: false,
            updated_at: BTreeMap::new(),
            read_at: None,
        },
    };

    /// Adds the facts that another stack of the same swarm was read with.
    pub fn extend(&mut self, other: &Self) {
        // The stacks of a swarm have one inventory, but a stack that could not be read has no facts.
        if *self == Self::NONE {
            self.clone_from(other);
        }
        // Stacks with different inventories can still be deployed to one live swarm.
        self.shared_paths.extend(&other.shared_paths);
    }

    /// Whether the nodes can have any value for this key of a constraint, because their description omits it.
    pub fn omits(&self, key: &Key) -> bool {
        self.reported.is_node_table
            && matches!(key, Key::NodeLabel(_) | Key::EngineLabel(_) | Key::Os | Key::Arch)
    }
}
