//! Builds the swarm of a deploy: from an inventory, or from a live swarm or a snapshot that the inventory completes.

use std::sync::Arc;
use std::time::SystemTime;

use swarm_plan_core::cluster::pairing::copy_manual_settings;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::cluster::{Cluster, Problem, export, inventory};
use swarm_plan_core::source::{Source, SourceId, Sources};
use swarm_plan_core::value::inventory_facts::InventoryFacts;
use swarm_plan_lint::behavior::traefik::polling::RunningProxies;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::deploy::parse_cache::ParseCache;

/// A parsed inventory, snapshot or live swarm.
#[derive(Debug)]
pub struct ParsedNodes {
    pub cluster: Arc<Cluster>,
    pub problems: Vec<Problem>,
    /// The results of [`Self::completed_by`].
    completed: ParseCache,
}

/// An inventory whose nodes a live swarm or a snapshot has replaced. It still supplies what Docker does not know.
#[derive(Debug, PartialEq, Eq)]
pub struct ReplacedInventory {
    /// Its path, as the user sees it.
    pub name: String,
    pub text: String,
}

impl ParsedNodes {
    /// Parses a description of a swarm in any format.
    #[expect(clippy::disallowed_methods, reason = "only a recent update can be undone")]
    pub fn read(source: SourceId, text: &str) -> Self {
        let (mut cluster, problems) = inventory::read(source, text);
        let reported = &mut cluster.facts.reported;
        if !reported.updated_at.is_empty() {
            reported.read_at = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).ok();
        }
        Self { cluster: Arc::new(cluster), problems, completed: ParseCache::default() }
    }

    /// Returns these nodes, which come from a running swarm or a snapshot, with the keys that only an inventory `file`
    /// has, such as zones and firewalls. The file is added to the `sources`, and the result is cached.
    pub(super) fn completed_by(
        &self,
        file: &ReplacedInventory,
        sources: &mut Sources,
    ) -> Arc<Self> {
        let source = sources.add(&file.name, file.text.as_str());
        self.completed.nodes(&file.name, source, &file.text, || {
            let listed = Self::read(source, &file.text);
            let mut cluster = Cluster::clone(&self.cluster);
            copy_manual_settings(&listed.cluster, &mut cluster);
            // What the swarm has reported, such as its leader, stays. The other facts come from the file.
            let reported = cluster.facts.reported;
            cluster.facts = InventoryFacts { reported, ..listed.cluster.facts.clone() };
            // Keep only the problems about text that was not understood, since a misspelled `firewall` would silently
            // turn a check off. Those about a task's node, for example, concern data that the swarm replaces.
            let mistakes = listed.problems.into_iter().filter(|it| it.kind.loses_value());
            Self {
                cluster: Arc::new(cluster),
                problems: self.problems.iter().cloned().chain(mistakes).collect(),
                completed: ParseCache::default(),
            }
        })
    }
}

/// The state of a running swarm. It is read once, and shared by all stacks.
#[derive(Debug)]
pub struct LiveSwarm {
    /// The options with which the user has selected it.
    pub selection: Arc<SwarmSelection>,
    /// The text that findings about the nodes point into. Its name is the address of the manager.
    description: Arc<Source>,
    /// All that the Engine has reported, unless the text has it.
    reported: Option<ParsedNodes>,
    parsed: ParseCache,
    /// How often its Traefik services read the tasks.
    pub proxies: RunningProxies,
}

impl LiveSwarm {
    /// Creates a live swarm from the nodes that the manager at the address `source` has `reported`.
    ///
    /// A finding about a node needs a text to quote, so the nodes are rendered as the inventory that `nodes export`
    /// would write.
    pub fn as_inventory(
        reported: ParsedNodes,
        source: &str,
        selection: Arc<SwarmSelection>,
    ) -> Self {
        Self {
            selection,
            description: Arc::new(Source::new(
                source,
                export::inventory(&reported.cluster, source),
            )),
            reported: Some(reported),
            parsed: ParseCache::default(),
            proxies: RunningProxies::default(),
        }
    }

    /// A swarm that is read like a saved snapshot. Its nodes may be unknown.
    pub fn as_snapshot(snapshot: &Snapshot, selection: Arc<SwarmSelection>) -> Self {
        // A snapshot holds JSON values, which always serialize.
        let text = serde_json::to_string(snapshot).unwrap_or_default();
        Self {
            selection,
            description: Arc::new(Source::new(&snapshot.source, text)),
            reported: None,
            parsed: ParseCache::default(),
            proxies: RunningProxies::default(),
        }
    }

    /// Adds what was read of its Traefik services.
    pub fn with_proxies(self, proxies: RunningProxies) -> Self {
        Self { proxies, ..self }
    }

    /// The swarm as a cluster. Adds its text to the sources.
    pub fn cluster(&self, sources: &mut Sources) -> Arc<Cluster> {
        Arc::clone(&self.nodes(sources).cluster)
    }

    /// Like [`Self::cluster`], with the problems of its description.
    pub(super) fn nodes(&self, sources: &mut Sources) -> Arc<ParsedNodes> {
        let source = sources.add_shared(Arc::clone(&self.description));
        self.parsed.nodes("", source, "", || {
            let mut nodes = ParsedNodes::read(source, &self.description.text);
            if let Some(reported) = &self.reported {
                let cluster = Arc::make_mut(&mut nodes.cluster);
                export::restore_omitted(cluster, &reported.cluster);
                cluster.facts.clone_from(&reported.cluster.facts);
            }
            nodes
        })
    }
}
