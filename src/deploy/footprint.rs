//! Loads a stack once: for the other stacks of its swarm, and for its own check.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use swarm_plan_core::source::{Named, Sources};
use swarm_plan_core::stack::derived::Derived;
use swarm_plan_core::stack::model::{Text, is_true, text};
use swarm_plan_core::stack::neighbors::{NeighborStack, of_stack};
use swarm_plan_core::stack::{FileObject, Stack};
use swarm_plan_core::swarm::convert::Existing;

use crate::analysis::Depth;
use crate::analysis::swarm::Member;
use crate::analysis::{Context, prepare};
use crate::deploy::{Inputs, StackDeploy, Workspace, is_stdin};
use crate::models::traefik;
use crate::repository::disk::is_handed_over;

/// The size of the largest stack that is kept in memory after it was loaded for its neighbors.
pub(super) const MAX_KEPT_BYTES: usize = 32 << 10;

/// The names of the objects that deploys create.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Created {
    pub(super) networks: BTreeSet<String>,
    pub(super) secrets: BTreeSet<String>,
    pub(super) configs: BTreeSet<String>,
}

impl Created {
    /// Returns the objects that a deploy of the stack called `name` creates.
    fn by_stack(stack: &Stack, name: &str) -> Self {
        Self::of(stack, name, false)
    }

    /// Returns the external objects of the stack called `name`, which something else must create.
    fn needed_by(stack: &Stack, name: &str) -> Self {
        Self::of(stack, name, true)
    }

    /// Returns either the `external` objects of a stack called `name`, or all its other objects.
    fn of(stack: &Stack, name: &str, external: bool) -> Self {
        let name_in_swarm = |key: &str, explicit: Option<&Text>| match text(explicit) {
            "" => format!("{name}_{key}"),
            explicit => explicit.to_owned(),
        };
        let objects = |declared: &[Named<FileObject>]| {
            let wanted = declared.iter().filter(|it| is_true(&it.external) == external);
            wanted.map(|it| name_in_swarm(&it.name, it.value.name.as_ref())).collect()
        };

        // Docker creates only the networks that services use.
        let attached = stack.services.iter().flat_map(|it| &it.networks);
        let mut used: BTreeSet<&str> = attached.map(|it| it.name.as_str()).collect();
        if stack.services.iter().any(|it| it.networks.is_empty()) {
            used.insert("default");
        }
        let networks = used.into_iter().filter_map(|key| {
            let declared =
                stack.networks.iter().find(|it| it.name.value == key).map(|it| &it.value);
            let is_wanted = declared.is_some_and(|it| is_true(&it.external)) == external;
            is_wanted.then(|| name_in_swarm(key, declared.and_then(|it| it.name.as_ref())))
        });

        Self {
            networks: networks.collect(),
            secrets: objects(&stack.secrets),
            configs: objects(&stack.configs),
        }
    }

    pub(super) fn lists(&self) -> [&BTreeSet<String>; 3] {
        [&self.networks, &self.secrets, &self.configs]
    }

    /// Adds the objects to the lists of a swarm. An unknown list stays unknown.
    pub(crate) fn add_to(&self, existing: &mut Existing) {
        if let Some(networks) = &mut existing.networks {
            for name in &self.networks {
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
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.lists().iter().any(|it| it.contains(name))
    }
}

/// The facts that other deploys need about one. The default is that of a stack that cannot be read.
#[derive(Default)]
pub(crate) struct Footprint {
    pub stack: Arc<NeighborStack>,
    /// Its proxies with their files.
    pub routing: Derived,
    pub created: Created,
    pub needed: Created,
    /// Its part in the simulation of its swarm, if it was loaded for [`Purpose::Simulation`].
    pub member: Option<Arc<Member>>,
}

/// The use of a stack after its neighbors know it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    None,
    /// It takes room on the nodes of its inventory.
    Simulation,
    /// It is judged itself.
    Check,
}

/// A stack as its deploy loads it.
#[derive(Clone)]
pub(crate) struct Loaded {
    pub inputs: Inputs,
    /// The sources of `inputs`, followed by the env files of the services.
    pub sources: Sources,
    pub stack: Stack,
}

impl Loaded {
    /// Reads and loads a deploy.
    ///
    /// # Errors
    ///
    /// As [`StackDeploy::read`].
    pub(crate) fn read(deploy: StackDeploy, workspace: &Workspace) -> Result<Self, super::Error> {
        let inputs = deploy.read_from(workspace)?;
        let (sources, stack) = workspace.memory.load(&inputs);
        Ok(Self { inputs, sources, stack })
    }

    /// Takes over what `deploy`, from which it was loaded, has since learned about the other stacks.
    pub(super) fn update_neighbors(&mut self, deploy: &StackDeploy) {
        let own = &mut self.inputs.deploy;
        own.neighbors = deploy.neighbors.clone();
        own.created_earlier = Arc::clone(&deploy.created_earlier);
        self.inputs.existing = own.existing_in(self.inputs.cluster.as_deref());
    }

    /// Prepares a copy of the stack, and returns what it brings to its swarm.
    pub(crate) fn member(&self) -> Member {
        member(&self.inputs, self.sources.clone(), self.stack.clone())
    }
}

impl StackDeploy {
    /// Whether its inventory can be read twice, and loading it asks no registry or swarm.
    pub(crate) fn can_load_ahead(&self) -> bool {
        let is_stream = self.nodes.as_ref().is_some_and(|it| is_stdin(it) || is_handed_over(it));
        !is_stream && self.lookups.are_off()
    }
}

fn member(inputs: &Inputs, mut sources: Sources, stack: Stack) -> Member {
    let stack = Mutex::new(Some(stack));
    let prepared = prepare(
        &mut sources,
        Context { loaded: Some(&stack), depth: Depth::Specs, ..inputs.context() },
    );
    Member::of(&prepared, &sources)
}

impl Footprint {
    /// Loads a stack, unless it comes from a pipe, which can be read only once. For [`Purpose::Check`], also
    /// returns the stack if its check would load the same.
    pub(crate) fn load(
        deploy: &StackDeploy,
        purpose: Purpose,
        workspace: &Workspace,
    ) -> (Self, Option<Loaded>) {
        // Stacks can share their first file, so the last one stands for the stack.
        let Some(last_file) = deploy.files.last() else { return Default::default() };
        if !deploy.is_repeatable() {
            return Default::default();
        }

        // If the inventory cannot be read here, the neighbors still get the stack without it.
        let wants_nodes = purpose != Purpose::None && deploy.can_load_ahead();
        let with_nodes =
            if wants_nodes { Loaded::read(deploy.clone(), workspace).ok() } else { None };
        let purpose = if with_nodes.is_some() { purpose } else { Purpose::None };
        let without_nodes = || Loaded::read(deploy.without_nodes(), workspace).ok();
        let Some(loaded) = with_nodes.or_else(without_nodes) else {
            return Default::default();
        };

        let Loaded { inputs, stack, .. } = &loaded;
        // An editor has absolute paths, which are too long for a message.
        let file = match last_file.file_name() {
            Some(name) if inputs.in_editor => name,
            _ => last_file.as_os_str(),
        };

        let created = Created::by_stack(stack, &inputs.name);
        let needed = Created::needed_by(stack, &inputs.name);
        let routing = traefik::read(stack, &inputs.deploy.method.builds, inputs.tree());
        let is_small = inputs.size() < MAX_KEPT_BYTES;
        let stack = Arc::new(of_stack(stack, &inputs.name, &file.to_string_lossy()));
        let footprint = Self { stack, routing, created, needed, member: None };

        match purpose {
            Purpose::Simulation => {
                let member = member(&loaded.inputs, loaded.sources, loaded.stack);
                (Self { member: Some(Arc::new(member)), ..footprint }, None)
            }
            Purpose::Check if is_small => (footprint, Some(loaded)),
            Purpose::Check | Purpose::None => (footprint, None),
        }
    }
}
