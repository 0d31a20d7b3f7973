//! Decides which of the environments of a stack a running swarm has, and finds those that share an inventory.
//!
//! The user chooses the manager. The deploy commands only say which environment is compared with it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_lint::deploy_tools::wrong_swarm::WrongSwarm;

use crate::deploy::{InventoryChoice, StackDeploy, full_path};
use crate::remote::engine::{ClientOptions, Target};
use crate::repository::discovery::Destination;

/// The manager that a command is connected to.
#[derive(Clone, Debug)]
pub struct Connection {
    /// `None` for the local Docker Engine, which matches no environment.
    manager: Option<Destination>,
    /// It finds the addresses of contexts.
    client: ClientOptions,
}

impl Connection {
    /// Describes the connection of a `client` to a `target`.
    pub fn new(target: &Target, client: ClientOptions) -> Self {
        Self { manager: Destination::of_address(&target.to_string()), client }
    }

    /// Whether a deploy is known to go to this manager.
    pub fn is_destination_of(&self, deploy: &StackDeploy) -> bool {
        self.matching_destination(deploy).is_some()
    }

    /// Returns the `chosen` deploys that should be compared with the swarm of this manager. `others` are the deploys
    /// that the user has not chosen.
    ///
    /// For example, the staging environment of `shop` goes to this manager, and production to another one. If both are
    /// chosen, production is left out, because staging is its *rival*. If only production is chosen, it stays, but is
    /// marked as being on the wrong swarm.
    pub fn narrow(&self, chosen: &[StackDeploy], others: &[StackDeploy]) -> Vec<StackDeploy> {
        let connected_chosen = ConnectedDeploys::among(chosen, self);
        let connected_others = ConnectedDeploys::among(others, self);

        let mut kept = Vec::new();
        for deploy in chosen.iter().filter(|it| connected_chosen.rival_of(it).is_none()) {
            let mut deploy = deploy.clone();
            if let Some(connected) = connected_others.rival_of(&deploy) {
                deploy.swarm.wrong_swarm = wrong_swarm(&deploy, connected).map(Arc::new);
                deploy.swarm.other_environments.push(Arc::clone(&connected.source));
            }
            kept.push(deploy);
        }
        self.link_undecided(&mut kept);
        kept
    }

    /// Gives each environment that isn't known to go to this manager the others among `deploys` with its stack name.
    ///
    /// If staging and production are both called `shop`, the running `shop` might be either. A value that the other
    /// environment explains must then not be reported as a manual change.
    fn link_undecided(&self, deploys: &mut [StackDeploy]) {
        let mut by_name: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, deploy) in deploys.iter().enumerate() {
            if deploy.environment_name().is_some() {
                by_name.entry(deploy.stack_name()).or_default().push(index);
            }
        }

        for namesakes in by_name.values() {
            for &own in namesakes {
                if !self.is_destination_of(&deploys[own]) {
                    let others = namesakes.iter().filter(|it| **it != own);
                    let others: Vec<_> =
                        others.map(|it| Arc::clone(&deploys[*it].source)).collect();
                    deploys[own].swarm.other_environments.extend(others);
                }
            }
        }
    }

    fn matching_destination<'d>(&self, deploy: &'d StackDeploy) -> Option<&'d Destination> {
        let mut destinations = deploy.source.environment.destinations.iter();
        destinations.find(|it| self.manager.is_some() && self.host_of(it) == self.manager)
    }

    /// Returns the host behind a destination, unless it is a context that this machine lacks.
    fn host_of(&self, destination: &Destination) -> Option<Destination> {
        let Destination::Context(name) = destination else { return Some(destination.clone()) };
        Destination::of_address(&self.client.target(None, Some(name)).ok()?.to_string())
    }

    /// Whether a deploy is known to go only to other swarms than this one, which a command names as `own`.
    fn excludes(&self, deploy: &StackDeploy, own: &Destination) -> bool {
        let destinations = &deploy.source.environment.destinations;
        let is_other = |it: &Destination| match self.host_of(it) {
            None => it.differs_from(own),
            host => host != self.manager,
        };
        !destinations.is_empty() && destinations.iter().all(is_other)
    }
}

/// What the environments of one stack have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum StackIdentity {
    Name(String),
    /// It also joins `shop-staging` and `shop-production`.
    FirstFile(PathBuf),
}

impl StackIdentity {
    fn all_of(deploy: &StackDeploy) -> impl Iterator<Item = Self> {
        let first_file = deploy.source.files.first().map(|it| Self::FirstFile(full_path(it)));
        [Self::Name(deploy.stack_name())].into_iter().chain(first_file)
    }
}

/// The deploys that go to the connected manager, each with the destination that says so.
struct ConnectedDeploys<'a> {
    connection: &'a Connection,
    by_stack: BTreeMap<StackIdentity, (&'a StackDeploy, &'a Destination)>,
}

impl<'a> ConnectedDeploys<'a> {
    fn among(deploys: &'a [StackDeploy], connection: &'a Connection) -> Self {
        let mut by_stack = BTreeMap::new();
        for deploy in deploys {
            if let Some(destination) = connection.matching_destination(deploy) {
                by_stack
                    .extend(StackIdentity::all_of(deploy).map(|it| (it, (deploy, destination))));
            }
        }
        Self { connection, by_stack }
    }

    /// Returns the environment of the same stack that the manager has instead of that of `deploy`.
    fn rival_of(&self, deploy: &StackDeploy) -> Option<&'a StackDeploy> {
        let (connected, destination) =
            StackIdentity::all_of(deploy).find_map(|it| self.by_stack.get(&it))?;
        self.connection.excludes(deploy, destination).then_some(*connected)
    }
}

/// Describes the mistake of selecting one environment while being connected to the swarm of another, with the
/// `--context` or `--host` that reaches the right swarm. Returns `None` if `selected` has no known destination.
fn wrong_swarm(selected: &StackDeploy, connected: &StackDeploy) -> Option<WrongSwarm> {
    let option = match selected.source.environment.destinations.first()? {
        Destination::Context(name) => ("--context", name.clone()),
        Destination::Host(host) => {
            // Prefer an address from the deploy script, which can have a user and a port: that of the Docker client,
            // unless it is partly unknown, or else that of an `ssh` login.
            let of_client =
                selected.source.method.swarm.as_ref().filter(|it| !it.has_placeholder());
            let of_login = || selected.source.routes.iter().find_map(|it| it.ssh_address.clone());
            let address = of_client.and_then(|it| it.host.clone()).or_else(of_login);
            ("--host", address.unwrap_or_else(|| format!("ssh://{host}")))
        }
    };
    // With `-c`, the label is only the stack's name, which both have. The file tells them apart.
    let label = match selected.source.files.last() {
        Some(file) if selected.label() == connected.stack_name() => file.display().to_string(),
        _ => selected.label(),
    };
    Some(WrongSwarm { selected: label, connected: connected.label(), option })
}

/// Marks the `chosen` deploys whose inventory may describe another swarm, because it is the nearest one for deploys to
/// several contexts or hosts. For example, staging and production both find the same `nodes.yml`.
pub(super) fn mark_shared_inventories(chosen: &mut [StackDeploy], others: &[StackDeploy]) {
    // An inventory that the user names is no guess, and with `--live` the nodes come from the swarm. A deploy without a
    // known destination says nothing about the number of swarms.
    let nearest_inventory = |deploy: &StackDeploy| {
        let is_nearest = deploy.swarm.inventory_choice == InventoryChoice::Nearest;
        let has_destination = !deploy.source.environment.destinations.is_empty();
        (is_nearest && has_destination && deploy.swarm.live.is_none())
            .then(|| deploy.swarm.nodes.clone())?
    };

    let mut destinations: BTreeMap<PathBuf, BTreeSet<Destination>> = BTreeMap::new();
    for deploy in chosen.iter().chain(others) {
        if let Some(inventory) = nearest_inventory(deploy) {
            destinations
                .entry(inventory)
                .or_default()
                .extend(deploy.source.environment.destinations.iter().cloned());
        }
    }
    // Keep the inventories with two different contexts or two different hosts. A context can stand for any host. The
    // set sorts each kind together, so comparing neighbors is enough.
    destinations.retain(|_, all| {
        all.iter().zip(all.iter().skip(1)).any(|(one, next)| one.differs_from(next))
    });

    for deploy in chosen {
        if let Some(inventory) =
            nearest_inventory(deploy).filter(|it| destinations.contains_key(it))
        {
            deploy.swarm.inventory_choice = InventoryChoice::SharedBySwarms(inventory);
        }
    }
}

impl StackDeploy {
    /// Returns what tells it from the other environments of its stack, such as `staging`, if there are any.
    pub fn environment_name(&self) -> Option<&str> {
        self.source.qualifier.as_ref().filter(|it| !it.names_command).map(|it| it.text.as_str())
    }

    /// Forgets the values of its environment, for a comparison with a swarm that might have another.
    pub fn for_any_environment(mut self) -> Self {
        let source = self.own_source();
        source.sourced_env_files.clear();
        source.method.loaded_env_files = Arc::default();
        source.exports.clear();
        source.method.variables.clear();
        self.with_unknown_variables()
    }

    /// Returns the deploys of the other environments that its running swarm might have.
    pub(crate) fn other_environments(&self) -> impl Iterator<Item = Self> {
        self.swarm.other_environments.iter().map(|source| {
            let mut other = Self { source: Arc::clone(source), ..self.clone() };
            other.swarm.other_environments.clear();
            other
        })
    }
}
