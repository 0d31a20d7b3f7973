//! A running swarm that replaces the inventory. It is read once and shared by all stacks.

use std::collections::BTreeMap;
use std::sync::Arc;

use swarm_plan_core::cluster::pairing::copy_firewalls;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::cluster::{Cluster, Reachability, Service, export, inventory};
use swarm_plan_core::source::{Named, SourceId, Sources};
use swarm_plan_core::value::constraint::Role;
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::deploy::parse_cache::{ParseCache, ParsedNodes};
use crate::deploy::swarm_context::FirewallFile;
use crate::deploy_tools::command::SwarmSelection;

/// The state of a running swarm.
#[derive(Debug)]
pub(crate) struct LiveSwarm {
    /// The address of the manager.
    name: String,
    /// The options with which the user has selected it.
    pub selection: Arc<SwarmSelection>,
    /// The text that findings about the nodes point into.
    text: String,
    /// The complete services, which an inventory only summarizes.
    services: Vec<Named<Service>>,
    /// The reachability of each manager whose state contradicts it, by its id. An inventory does not say that.
    reachability: BTreeMap<String, Reachability>,
    /// The state that a deploy is compared with, unless the text has it.
    running: Option<Box<DeployedState>>,
    parsed: ParseCache,
}

impl LiveSwarm {
    /// A swarm whose findings quote the inventory that `nodes export` would write.
    pub(crate) fn as_inventory(
        cluster: Cluster,
        source: &str,
        selection: Arc<SwarmSelection>,
    ) -> Self {
        let managers = cluster.nodes.iter().filter(|it| it.role.value == Role::Manager);
        Self {
            name: source.to_owned(),
            selection,
            text: export::inventory(&cluster, source),
            reachability: managers
                .filter_map(|it| Some((it.id.value.clone(), it.reachability()?)))
                .collect(),
            services: cluster.services.unwrap_or_default(),
            running: cluster.running,
            parsed: ParseCache::default(),
        }
    }

    /// A swarm that is read like a saved snapshot. Its nodes may be unknown.
    pub(crate) fn as_snapshot(snapshot: &Snapshot, selection: Arc<SwarmSelection>) -> Self {
        // A snapshot holds JSON values, which always serialize.
        let text = serde_json::to_string(snapshot).unwrap_or_default();
        Self {
            name: snapshot.source.clone(),
            selection,
            text,
            services: Vec::new(),
            reachability: BTreeMap::new(),
            running: None,
            parsed: ParseCache::default(),
        }
    }

    /// The swarm as a cluster. Adds its text to the sources.
    pub(crate) fn cluster(&self, sources: &mut Sources) -> Arc<Cluster> {
        Arc::clone(&self.nodes(sources, None).cluster)
    }

    /// Like [`Self::cluster`], with the problems of its description, and with the `firewalls` of an inventory.
    pub(super) fn nodes(
        &self,
        sources: &mut Sources,
        firewalls: Option<&FirewallFile>,
    ) -> Arc<ParsedNodes> {
        let source = sources.add(&self.name, self.text.as_str());
        let Some(FirewallFile { name, text }) = firewalls else {
            return self.parsed.nodes("", source, "", || self.parse(source));
        };

        // Nodes that are read without a stack are later used with each stack's sources, of which only the first is sure
        // to exist.
        let is_alone = source == SourceId::default();
        let file = if is_alone { source } else { sources.add(name, text.as_str()) };
        self.parsed.nodes(name, source, text, || {
            let (listed, _) = inventory::read(file, text);
            let mut nodes = self.parse(source);
            copy_firewalls(&listed, Arc::make_mut(&mut nodes.cluster));
            nodes
        })
    }

    fn parse(&self, source: SourceId) -> ParsedNodes {
        let (mut cluster, problems) = inventory::read(source, &self.text);
        for service in cluster.services.iter_mut().flatten() {
            let found = self.services.iter().find(|it| it.name.value == service.name.value);
            if let Some(found) = found {
                service.value = found.value.clone();
            }
        }

        for node in &mut cluster.nodes {
            if let Some(reachability) = self.reachability.get(&node.id.value) {
                node.value.set_reachability(*reachability);
            }
        }

        if self.running.is_some() {
            cluster.running.clone_from(&self.running);
        }
        ParsedNodes { cluster: Arc::new(cluster), problems, shared_paths: SharedPaths::default() }
    }
}
