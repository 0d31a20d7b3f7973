//! The existing state of a swarm: nodes, networks, secrets, configs, services and tasks. It is read
//! from an inventory or from Docker's JSON output.
//!
//! Start with `Cluster`, whose parts are in `node` and `object`. `inventory` reads it from a file, with
//! `inspect` for Docker's JSON. `export` writes it back, and `drift` compares a file with the live swarm.
//! `snapshot` holds the Engine's responses, from which `hide` removes secrets, and whose `free_text` can be private.
//! `running` has the more detailed state that a diff needs.

pub mod drift;
pub mod export;
pub mod firewall;
mod free_text;
pub mod hide;
pub mod inspect;
pub mod inventory;
mod manager_status;
pub mod name_variables;
mod node;
mod object;
pub mod pairing;
mod problem;
pub mod quorum;
pub mod running;
pub mod snapshot;
pub mod subnet;
mod task_error;
pub(crate) mod update_state;

pub use firewall::Firewall;
pub use free_text::served_hosts;
pub use manager_status::Reachability;
pub use node::{Amount, Availability, Csi, Generic, Node, NodeStatus, Platform, Plugin};
pub use object::{
    Defaults, ListedService, ListedTask, Network, Settings, Sharing, TaskState, Volume,
    VolumeAvailability,
};
pub use problem::{Kind, Problem, Twice};
pub use task_error::TaskError;
pub use update_state::UpdateState;

use crate::cluster::running::DeployedState;
use crate::shared::Shared;
use crate::source::{Named, Spanned};
use crate::swarm::convert::Existing;
use crate::value::client::DockerClient;
use crate::value::constraint::Role;
use crate::value::inventory_facts::InventoryFacts;
use crate::value::release::{Release, Version};

/// The networks that exist on every Docker host.
pub const BUILT_IN_NETWORKS: [&str; 3] = ["bridge", "host", "none"];

/// The state of a swarm before a deploy.
///
/// A list is `None` if it is unknown, and empty if the swarm is known to have no such objects.
///
/// It comes from an inventory such as `nodes.yml`, from a snapshot, or from the Engine. The planner also builds
/// one for the state after a deploy. An inventory with only `nodes` leaves `secrets` as `None`, so an external
/// secret is assumed to exist. With `secrets: []`, it is known to be missing.
///
/// `services` and `tasks` tell the scheduler what occupies the nodes, and can be as brief as `{image: nginx,
/// replicas: 2}`. `running` is for comparing versions: it can also have each service's previous spec and the
/// versions of its tasks. A handwritten inventory doesn't supply it.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cluster {
    pub settings: Settings,
    pub defaults: Defaults,
    /// The nodes in source order. The name is the inventory's key, or the hostname in Docker's
    /// JSON.
    pub nodes: Vec<Named<Node>>,
    pub secrets: Option<Vec<Spanned<String>>>,
    pub configs: Option<Vec<Spanned<String>>>,
    /// Cluster volumes.
    pub volumes: Option<Vec<Named<Volume>>>,
    pub networks: Option<Shared<Vec<Named<Network>>>>,
    pub services: Option<Shared<Vec<Named<ListedService>>>>,
    pub tasks: Option<Shared<Vec<ListedTask>>>,
    /// The complete running state that a deploy is compared with, if it is available.
    pub running: Option<Box<DeployedState>>,
    /// Further facts about the swarm, such as the directories that all nodes mount.
    pub facts: InventoryFacts,
}

impl Cluster {
    /// Returns a swarm of which only the `nodes` are known.
    pub fn of_nodes(nodes: Vec<Named<Node>>) -> Self {
        Self { nodes, ..Self::default() }
    }

    /// Returns the same swarm with another state to compare a deploy with.
    pub fn with_running(self, running: Option<DeployedState>) -> Self {
        Self { running: running.map(Box::new), ..self }
    }

    /// Whether it is known to have tasks.
    #[doc(hidden)]
    pub fn has_tasks(&self) -> bool {
        self.tasks.as_ref().is_some_and(|it| !it.is_empty())
    }

    /// Infers the Docker client release from the Engine versions of the managers. Uses the newest,
    /// because clients are updated first.
    pub fn release(&self) -> Option<Release> {
        self.client().map(DockerClient::release)
    }

    /// Like [`Self::release`], but also tells the versions before 28 apart.
    #[doc(hidden)]
    pub fn client(&self) -> Option<DockerClient> {
        let managers = self.nodes.iter().filter(|it| it.role.value == Role::Manager);
        let versions = managers.filter_map(|it| Version::read(&it.engine.as_ref()?.value));
        versions.max().map(DockerClient::of_manager)
    }

    /// Returns the names of the existing objects that a deploy looks up.
    pub fn existing(&self) -> Existing {
        let names = |them: &Option<Vec<Spanned<String>>>| {
            them.as_ref().map(|them| them.iter().map(|it| it.value.clone()).collect())
        };
        let network = |it: &Named<Network>| (it.name.value.clone(), it.value.scope.value.clone());
        Existing {
            secrets: names(&self.secrets),
            configs: names(&self.configs),
            networks: self.networks.as_ref().map(|them| them.iter().map(network).collect()),
            volumes: self
                .volumes
                .as_ref()
                .map(|them| them.iter().map(|it| it.name.value.clone()).collect()),
            ..Existing::default()
        }
    }

    /// Returns the index of the node that matches `name` by name, else by ID, else by hostname. The name of
    /// a machine that has joined again means the node that runs.
    pub fn node(&self, name: &str) -> Option<usize> {
        let position = |is: &dyn Fn(&Named<Node>) -> bool| self.nodes.iter().position(is);
        let found = position(&|it| it.name.value == name)
            .or_else(|| position(&|it| it.id.value == name))
            .or_else(|| position(&|it| it.hostname.value == name))?;
        let is_hostname = self.nodes[found].hostname.value == name;
        let twin = if is_hostname { self.living_twin(found) } else { None };
        Some(twin.unwrap_or(found))
    }

    /// Returns the index of the node under which the machine of a dead node has joined again.
    #[doc(hidden)]
    pub fn living_twin(&self, index: usize) -> Option<usize> {
        let dead = self.nodes.get(index).filter(|it| it.state.value != NodeStatus::Ready)?;
        let mut nodes = self.nodes.iter();
        nodes.position(|it| {
            it.state.value == NodeStatus::Ready && it.hostname.value == dead.hostname.value
        })
    }

    /// Returns the indexes of the nodes that are down or unreachable, without the dead twins of those that run.
    #[doc(hidden)]
    pub fn down_nodes(&self) -> impl Iterator<Item = usize> {
        let is_down = |at: &usize| {
            self.nodes[*at].state.value != NodeStatus::Ready || !self.nodes[*at].is_reachable()
        };
        (0..self.nodes.len()).filter(is_down).filter(|at| self.living_twin(*at).is_none())
    }

    /// Returns the running service called `name`.
    pub fn service(&self, name: &str) -> Option<&Named<ListedService>> {
        self.services.iter().flatten().find(|it| it.name.value == name)
    }
}
