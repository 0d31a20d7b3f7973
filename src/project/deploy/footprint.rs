//! Loads the *footprint* of a stack: what its neighbors, the other stacks of its swarm, need to know about it.
//!
//! Parsing is expensive, so the same load also serves the simulation or the stack's own check where it can.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::source::{Named, Sources};
use swarm_plan_core::stack::model::{Text, is_true, text};
use swarm_plan_core::stack::neighbors::{self, NeighborStack};
use swarm_plan_core::stack::{FileObject, Stack};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::swarm::SwarmMember;
use swarm_plan_lint::analysis::{DeployContext, prepare};
use swarm_plan_lint::behavior::traefik;

use crate::deploy::{DeployInputs, StackDeploy, Workspace};

/// The size of the largest stack that is kept in memory after it was loaded for its neighbors.
const MAX_KEPT_BYTES: usize = 32 << 10;

/// The names of networks, secrets and configs that a deploy creates, or expects others to have created.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CreatedObjects {
    pub(super) networks: BTreeSet<String>,
    pub(super) secrets: BTreeSet<String>,
    pub(super) configs: BTreeSet<String>,
}

impl CreatedObjects {
    /// Returns the objects that a deploy of the stack called `name` creates.
    fn by_stack(stack: &Stack, name: &str) -> Self {
        Self::of(stack, name, false)
    }

    /// Returns the external objects of the stack called `name`, which something else must create.
    fn needed_by(stack: &Stack, name: &str) -> Self {
        Self::of(stack, name, true)
    }

    /// Returns the names that the networks, secrets and configs of a stack have in the swarm. With `wants_external`,
    /// these are the objects with `external: true`, and otherwise those that the deploy creates.
    fn of(stack: &Stack, stack_name: &str, wants_external: bool) -> Self {
        // Docker prefixes the key with the name of the stack, unless the object has a name of its own. An
        // external object always has one, because parsing defaults it to the key.
        let name_in_swarm = |key: &str, own_name: Option<&Text>| match text(own_name) {
            "" => Namespace(stack_name).qualify(key),
            own_name => own_name.to_owned(),
        };
        let wanted_names = |declared: &[Named<FileObject>]| {
            let wanted =
                declared.iter().filter(|object| is_true(&object.external) == wants_external);
            wanted
                .map(|Named { name: key, value }| name_in_swarm(key, value.name.as_ref()))
                .collect()
        };

        // Docker creates only the networks that services use.
        let used_keys: BTreeSet<&str> =
            stack.services.iter().flat_map(|it| it.network_keys()).collect();
        let networks = used_keys.into_iter().filter_map(|key| {
            // `default` needs no declaration.
            let declared = stack.networks.iter().find(|network| network.name.value == key);
            let is_external = declared.is_some_and(|network| is_true(&network.value.external));
            let own_name = declared.and_then(|network| network.value.name.as_ref());
            (is_external == wants_external).then(|| name_in_swarm(key, own_name))
        });

        Self {
            networks: networks.collect(),
            secrets: wanted_names(&stack.secrets),
            configs: wanted_names(&stack.configs),
        }
    }

    pub(super) fn lists(&self) -> [&BTreeSet<String>; 3] {
        [&self.networks, &self.secrets, &self.configs]
    }

    /// Adds these networks, secrets and configs to the `existing` ones of a swarm. A list that is `None` is unknown,
    /// and stays so.
    pub fn add_to(&self, existing: &mut Existing) {
        if let Some(networks) = &mut existing.networks {
            for name in &self.networks {
                // The value is the scope of the network.
                networks.entry(name.clone()).or_insert_with(|| "swarm".to_owned());
            }
        }

        let lists =
            [(&mut existing.secrets, &self.secrets), (&mut existing.configs, &self.configs)];
        for (list, created) in lists {
            if let Some(list) = list {
                let missing: Vec<_> = created.iter().filter(|it| !list.contains(it)).collect();
                list.extend(missing.into_iter().cloned());
            }
        }
    }

    /// Whether a deploy creates a network, secret or config of this name.
    pub fn contains(&self, name: &str) -> bool {
        self.lists().iter().any(|it| it.contains(name))
    }
}

/// The facts that other deploys need about one. The default is that of a stack that cannot be read.
#[derive(Default)]
pub struct Footprint {
    pub stack: Arc<NeighborStack>,
    pub created: CreatedObjects,
    pub needed: CreatedObjects,
    /// Its part in the simulation of its swarm, if it was loaded for [`LoadPurpose::Simulation`].
    pub member: Option<Arc<SwarmMember>>,
}

/// What the caller will do with a stack after its footprint is loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LoadPurpose {
    /// Only its footprint is needed.
    FootprintOnly,
    /// It takes room on the nodes of its inventory.
    Simulation,
    /// It is judged itself.
    Check,
}

/// A parsed and merged [`Stack`], together with the inputs that it came from and the texts that its spans point into.
///
/// It is the stage between [`DeployInputs`] and a `PreparedDeploy`, and has no specs yet. It saves parsing twice:
/// `shop` is loaded so that its neighbors learn its ports and networks, and the same value then serves its own check.
#[derive(Clone)]
pub struct LoadedStack {
    pub inputs: DeployInputs,
    /// The sources of `inputs`, followed by the env files of the services.
    pub sources: Sources,
    pub stack: Stack,
}

impl LoadedStack {
    /// Reads and loads a deploy.
    ///
    /// # Errors
    ///
    /// As [`StackDeploy::read`].
    pub fn read(deploy: StackDeploy, workspace: &Workspace) -> Result<Self, super::InputError> {
        let inputs = deploy.read_from(workspace)?;
        let (sources, stack) = workspace.parse_cache.load(&inputs);
        Ok(Self { inputs, sources, stack })
    }

    /// Takes over what `deploy`, from which it was loaded, has since learned about the other stacks.
    pub(super) fn update_neighbors(&mut self, deploy: &StackDeploy) {
        let own = &mut self.inputs.deploy;
        own.swarm.neighbors = deploy.swarm.neighbors.clone();
        own.swarm.created_earlier = Arc::clone(&deploy.swarm.created_earlier);
        self.inputs.existing = own.existing_in(self.inputs.cluster.as_deref());
    }

    /// Prepares a copy of the stack, and returns what it brings to its swarm.
    pub fn member(&self) -> SwarmMember {
        member(&self.inputs, self.sources.clone(), self.stack.clone())
    }
}

impl StackDeploy {
    /// Whether its inventory can be read twice, and loading it asks no registry or swarm.
    pub(crate) fn can_load_ahead(&self) -> bool {
        !self.has_piped_inventory() && self.options.lookups.are_off()
    }
}

fn member(inputs: &DeployInputs, mut sources: Sources, stack: Stack) -> SwarmMember {
    let stack = Mutex::new(Some(stack));
    let prepared = prepare(
        &mut sources,
        DeployContext { loaded: Some(&stack), ..inputs.context().for_simulation() },
    );
    SwarmMember::of(&prepared, &sources)
}

/// Reads a stack with its node inventory, as a simulation or check needs it.
///
/// Returns `None` if a file cannot be read, if the inventory is a pipe, or if loading would look up images.
fn read_with_nodes(deploy: &StackDeploy, workspace: &Workspace) -> Option<DeployInputs> {
    if !deploy.can_load_ahead() {
        return None;
    }
    deploy
        .clone()
        .read_from(workspace)
        .inspect_err(|error| error.log("retrying a stack without its nodes"))
        .ok()
}

/// Reads enough of a stack for its footprint, even if its inventory is unreadable. Logs why if that fails.
fn read_without_nodes(deploy: &StackDeploy, workspace: &Workspace) -> Option<DeployInputs> {
    deploy
        .without_nodes()
        .read_from(workspace)
        .inspect_err(|error| error.log("a stack is unknown to its neighbors"))
        .ok()
}

impl Footprint {
    /// Loads the *footprint* of a deploy: what other stacks on its swarm need to know about it, such as its services,
    /// its Traefik routes and the networks that it creates. It is empty if the stack cannot be read.
    ///
    /// `purpose` says what the caller wants in addition, to avoid parsing the stack again:
    ///
    /// - `FootprintOnly`: nothing.
    /// - `Simulation`: the service specs, in the footprint's `member`.
    /// - `Check`: the parsed stack, as the second result.
    ///
    /// The addition is optional. If it is missing, the caller loads the stack again when it needs it.
    pub fn load(
        deploy: &StackDeploy,
        purpose: LoadPurpose,
        workspace: &Workspace,
    ) -> (Self, Option<LoadedStack>) {
        // Stacks can share their first file, so messages identify a stack by its last one.
        let Some(last_file) = deploy.source.files.last() else { return Default::default() };
        // A stack file from a pipe can be read only once, so it is left for the stack's own check.
        if !deploy.is_repeatable() {
            return Default::default();
        }

        // Both additions need the nodes. If those cannot be read now, as from a pipe, the footprint is made without
        // them.
        let with_nodes = match purpose {
            LoadPurpose::FootprintOnly => None,
            LoadPurpose::Simulation | LoadPurpose::Check => read_with_nodes(deploy, workspace),
        };
        let has_nodes = with_nodes.is_some();
        let Some(inputs) = with_nodes.or_else(|| read_without_nodes(deploy, workspace)) else {
            return Default::default();
        };

        let parsed = workspace.parse_cache.load_shared(&inputs);
        let (_, stack) = &*parsed;
        // An editor has absolute paths, which are too long for a message.
        let shown = |path: &PathBuf| {
            let relative = path.strip_prefix(&deploy.source.root).ok().filter(|_| inputs.in_editor);
            relative.unwrap_or(path).to_string_lossy().into_owned()
        };
        let files =
            inputs.files.iter().copied().zip(deploy.source.files.iter().map(shown)).collect();

        let created = CreatedObjects::by_stack(stack, &inputs.name);
        let needed = CreatedObjects::needed_by(stack, &inputs.name);
        let routing = traefik::read(stack, &inputs.deploy.source.method.builds, inputs.tree());
        let summary = neighbors::of_stack(stack, &inputs.name, &shown(last_file));
        let summary = NeighborStack { routing, files, ..summary };
        let footprint = Self { stack: Arc::new(summary), created, needed, member: None };

        // The caller holds all returned stacks at once, so large ones would take too much memory.
        let is_small = inputs.size() < MAX_KEPT_BYTES;
        match purpose {
            LoadPurpose::Simulation if has_nodes => {
                let (sources, stack) = Arc::unwrap_or_clone(parsed);
                let member = member(&inputs, sources, stack);
                (Self { member: Some(Arc::new(member)), ..footprint }, None)
            }
            LoadPurpose::Check if has_nodes && is_small => {
                let (sources, stack) = Arc::unwrap_or_clone(parsed);
                (footprint, Some(LoadedStack { inputs, sources, stack }))
            }
            _ => (footprint, None),
        }
    }
}
