//! The swarm that a stack is deployed to.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::value::inventory_facts::InventoryFacts;
use swarm_plan_lint::analysis::swarm::StackInSwarm;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::deploy_tools::wrong_swarm::WrongSwarm;

use crate::deploy::footprint::CreatedObjects;
use crate::deploy::swarm::ReplacedInventory;
use crate::deploy::{DeploySource, LiveSwarm};
use crate::repository::discovery::SkippedInventory;

/// The nodes of a stack, and the other stacks that run on them.
///
/// It starts empty, and is filled in stages:
///
/// - Selecting the stack sets `nodes`, as for a `nodes.yml` next to `stack.yml`, or `live` for `--live`.
/// - The search for neighbors sets `neighbors`, `created_earlier` and `in_swarm`. If `infra` is deployed first and
///   creates the network `proxy`, that name is in the `created_earlier` of `shop`.
/// - Only the analysis of a change sets `has_disputed_port` and `later_images`.
#[derive(Clone, Debug, Default)]
pub struct SwarmContext {
    /// The inventory, or a snapshot.
    pub nodes: Option<PathBuf>,
    pub inventory_choice: InventoryChoice,
    /// The `nodes.yml` that was skipped, if the search found no inventory.
    pub skipped_nodes: Option<SkippedInventory>,
    /// The running swarm, which replaces the inventory.
    pub live: Option<Arc<LiveSwarm>>,
    /// Set if the running swarm is that of another environment.
    pub wrong_swarm: Option<Arc<WrongSwarm>>,
    /// The other environments of the stack that the running swarm might have.
    pub other_environments: Vec<Arc<DeploySource>>,
    /// What [`Self::without_nodes`] has removed. The version of the managers still decides how the files are read.
    pub omitted_nodes: Option<NodeSource>,
    /// The inventory that a live swarm or a snapshot replaces, if it has something that Docker does not know.
    pub replaced_inventory: Option<Arc<ReplacedInventory>>,
    /// The options that select the swarm, if the command has read it without setting `live`.
    pub selection: Option<Arc<SwarmSelection>>,
    /// The facts that come with the nodes, once those have been read.
    pub inventory: InventoryFacts,
    /// The other stacks of the swarm, as far as they are known.
    pub neighbors: Neighborhood,
    /// What the deploys of those stacks create before this one runs.
    pub created_earlier: Arc<CreatedObjects>,
    /// Its place among them, if they share an inventory.
    pub in_swarm: Option<StackInSwarm>,
    /// Whether a change gives it the port of a stack that it was planned with, or gives its port to one.
    pub has_disputed_port: bool,
    /// In the base of a change, the image that each service has after it.
    pub later_images: BTreeMap<String, String>,
}

/// Why a stack has its inventory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum InventoryChoice {
    /// An option, a setting or the name of the file says that it is for this stack.
    #[default]
    Deliberate,
    /// It is the nearest.
    Nearest,
    /// The inventory at this path is the nearest for deploys to different contexts or hosts, and can't describe them all.
    SharedBySwarms(PathBuf),
}

/// Where the nodes of a swarm can be read.
#[derive(Clone, Debug)]
pub enum NodeSource {
    File(PathBuf),
    Live(Arc<LiveSwarm>),
}

impl SwarmContext {
    /// Returns the context for a caller that only needs the stack.
    pub(super) fn without_nodes(self) -> Self {
        Self { omitted_nodes: self.node_source(), nodes: None, live: None, in_swarm: None, ..self }
    }

    /// Takes the facts of nodes that were read for several stacks. Those of its own replaced inventory stay.
    pub fn adopt_facts(&mut self, facts: &InventoryFacts) {
        if self.replaced_inventory.is_some() {
            self.inventory.reported.clone_from(&facts.reported);
        } else {
            self.inventory.clone_from(facts);
        }
    }

    /// Returns where the nodes can be read, even if they are omitted.
    pub(super) fn node_source(&self) -> Option<NodeSource> {
        match (&self.live, &self.nodes) {
            (Some(swarm), _) => Some(NodeSource::Live(Arc::clone(swarm))),
            (None, Some(path)) => Some(NodeSource::File(path.clone())),
            (None, None) => self.omitted_nodes.clone(),
        }
    }

    /// Makes the paths of the inventories relative to the current directory.
    pub fn make_paths_relative(&mut self) {
        self.nodes = self.nodes.take().map(super::relativize_path);
        self.skipped_nodes = self.skipped_nodes.take().map(|it| it.map(super::relativize_path));
    }
}
