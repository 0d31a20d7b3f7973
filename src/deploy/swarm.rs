//! A running swarm that replaces the inventory. It is read once and shared by all stacks.

use crate::cluster::running::Running;
use crate::cluster::snapshot::Snapshot;
use crate::cluster::{Cluster, Problem, Service, export, inventory};
use crate::source::{Named, Sources};

/// The state of a running swarm.
#[derive(Clone, Debug)]
pub(crate) struct LiveSwarm {
    /// The address of the manager.
    name: String,
    /// The text that findings about the nodes point into.
    text: String,
    /// The complete services, which an inventory only summarizes.
    services: Vec<Named<Service>>,
    /// The state that a deploy is compared with, unless the text has it.
    running: Option<Box<Running>>,
}

impl LiveSwarm {
    /// A swarm whose findings quote the inventory that `nodes export` would write.
    pub(crate) fn as_inventory(cluster: Cluster, source: &str) -> Self {
        Self {
            name: source.to_owned(),
            text: export::inventory(&cluster, source),
            services: cluster.services.unwrap_or_default(),
            running: cluster.running,
        }
    }

    /// A swarm that is read like a saved snapshot. Its nodes may be unknown.
    pub(crate) fn as_snapshot(snapshot: &Snapshot) -> Self {
        // A snapshot holds JSON values, which always serialize.
        let text = serde_json::to_string(snapshot).unwrap_or_default();
        Self { name: snapshot.source.clone(), text, services: Vec::new(), running: None }
    }

    /// The swarm as a cluster, and the problems of its description. Adds its text to the sources.
    pub(crate) fn cluster(&self, sources: &mut Sources) -> (Cluster, Vec<Problem>) {
        let source = sources.add(&self.name, self.text.as_str());
        let (mut cluster, problems) = inventory::read(source, &self.text);
        for service in cluster.services.iter_mut().flatten() {
            let found = self.services.iter().find(|it| it.name.value == service.name.value);
            if let Some(found) = found {
                service.value = found.value.clone();
            }
        }
        if self.running.is_some() {
            cluster.running.clone_from(&self.running);
        }
        (cluster, problems)
    }
}
