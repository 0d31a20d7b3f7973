//! The other stacks of the same swarm, as far as they matter to a stack: which ports and subnets they use, which
//! names they have on a shared network, and which Traefik reads its labels.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::source::{Named, SourceId, ValueLocation};
use crate::stack::derived::DerivedCache;
use crate::stack::model::{FileObject, Text, is_true, text};
use crate::stack::neighborhood::NeighborKey;
use crate::stack::{Network, Service, Stack};
use crate::value::namespace::Namespace;

/// The other stacks of the swarm.
#[derive(Clone, Debug, Default)]
pub struct Neighbors(pub Vec<Neighbor>);

impl Neighbors {
    /// Returns the services of all other stacks.
    pub fn services(&self) -> impl Iterator<Item = &NeighborService> {
        // Collecting gives callers a simple iterator type, which reduces the generated code.
        let all: Vec<_> = self.0.iter().flat_map(|it| &it.stack.services).collect();
        all.into_iter()
    }
}

impl Stack {
    /// Whether another stack may be deployed from one of its files: it is merged with other files too, or a
    /// neighbor has the same services.
    #[doc(hidden)]
    pub fn may_share_files(&self) -> bool {
        let names = ServiceNames(self.services.iter().map(|it| it.name.value.clone()).collect());
        self.unknown.shared || self.neighborhood().stacks(names).next().is_some()
    }
}

/// The keys of all services of a stack, in order.
#[derive(PartialEq, Eq, Hash)]
struct ServiceNames(Vec<String>);

impl NeighborKey for ServiceNames {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        vec![Self(stack.services.iter().map(|it| it.service.name.value.clone()).collect())]
    }
}

/// Another stack, and how sure it is that it runs in the same swarm.
#[derive(Clone, Debug)]
pub struct Neighbor {
    pub stack: Arc<NeighborStack>,
    pub tie: SameSwarmEvidence,
}

/// The evidence that two stacks run in the same swarm, ordered from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SameSwarmEvidence {
    /// They probably do: they share an external network, or one file or command names both.
    Named,
    /// One run of a script, job or Make target deploys both.
    Deployed,
    /// Both are checked with the same nodes.
    Nodes,
}

/// The parts of a stack that other stacks are checked against. Its spans are not valid in their
/// sources.
#[derive(Debug, Default)]
pub struct NeighborStack {
    pub name: String,
    /// A file that declares it.
    pub file: String,
    pub services: Vec<NeighborService>,
    /// The networks that the stack creates with an explicit `name`.
    pub networks: BTreeSet<String>,
    /// The subnets of the networks that its deploy creates, each with the network's name in the swarm.
    pub subnets: Vec<(String, String)>,
    /// The names in the swarm of the secrets that it declares.
    pub secrets: Vec<String>,
    /// Whether its deploy can attach services to further networks, through a file that was not read or a tool.
    pub may_have_unseen_networks: bool,
    /// Its proxies with their files.
    pub routing: DerivedCache,
    /// The paths of its stack files for messages, by the sources that its spans refer to.
    pub files: Vec<(SourceId, String)>,
}

impl NeighborStack {
    /// Whether the deploy of this stack creates a network that one of its services is on.
    pub fn creates(&self, network: &str) -> bool {
        let key = Namespace(&self.name).key_of(network);
        let mut attached = self.services.iter().flat_map(|it| &it.service.networks);
        self.networks.contains(network) || attached.any(|it| Some(it.name.as_str()) == key)
    }

    /// Returns the stack with only the keys and DNS names of its services.
    ///
    /// This is used for a neighbor that is a copy of the checked stack with other variables. Only its names are
    /// certain, because its ports and labels usually come from those variables.
    #[must_use]
    pub(crate) fn names_only(&self) -> Self {
        let services = self.services.iter().map(|it| NeighborService {
            service: Named { name: it.service.name.clone(), value: Service::default() },
            names: it.names.clone(),
        });
        let name = self.name.clone();
        let file = self.file.clone();
        Self {
            name,
            file,
            services: services.collect(),
            may_have_unseen_networks: self.may_have_unseen_networks,
            ..Self::default()
        }
    }
}

/// A service of another stack.
#[derive(Debug)]
pub struct NeighborService {
    /// Its volumes have the names that they get in the swarm.
    pub service: Named<Service>,
    /// The names on networks that other stacks can use, each with the network's name in the swarm.
    /// The name of a network is empty if it depends on an unset variable.
    pub names: BTreeSet<(String, String)>,
}

/// Extracts the parts of a stack that the other stacks of its swarm are checked against, such as its ports and subnets.
/// `name` is the name of the stack, and `file` is a file that declares it.
pub fn of_stack(stack: &Stack, name: &str, file: &str) -> NeighborStack {
    // Collect the subnets of the stack's own overlay networks. One with an unset variable is not known.
    let is_created_overlay = |network: &&Named<Network>| {
        network.external.is_none() && network.driver.as_ref().is_none_or(|it| it.value == "overlay")
    };
    let subnets = stack.networks.iter().filter(is_created_overlay).flat_map(|network| {
        let name = network.real_name(name);
        let written = network.subnets.iter().flatten().filter(|it| !it.place.is_unset());
        written.map(move |it| (name.clone(), it.value.clone()))
    });

    // In the swarm, a secret without a `name` goes by its key, with the stack's prefix unless it is external.
    let secret_name = |secret: &Named<FileObject>| match text(secret.value.name.as_ref()) {
        "" if is_true(&secret.external) => secret.name.value.clone(),
        "" => Namespace(name).qualify(&secret.name.value),
        own => own.to_owned(),
    };

    NeighborStack {
        name: name.to_owned(),
        file: file.to_owned(),
        services: stack.services.iter().map(|service| of_service(service, stack, name)).collect(),
        networks: created(stack).map(|it| it.value.clone()).collect(),
        subnets: subnets.collect(),
        secrets: stack.secrets.iter().map(secret_name).collect(),
        // A stack file that was not read, or a tool such as Dokploy, can attach services to further networks.
        may_have_unseen_networks: stack.unknown.partial.is_some() || stack.tool.adds_networks,
        ..NeighborStack::default()
    }
}

/// Extracts the parts of a service that other stacks are checked against.
fn of_service(service: &Named<Service>, stack: &Stack, stack_name: &str) -> NeighborService {
    let names = names(service, stack).into_iter().map(|(network, name)| (network, name.to_owned()));

    // `names` covers external and explicitly named networks. But another stack can also join one of the other declared
    // networks under its prefixed name, such as `shop_backend`.
    let is_prefixed = |network: &&Named<Network>| {
        network.external.is_none()
            && text(network.value.name.as_ref()).is_empty()
            && service.is_on_network(&network.name)
    };
    let prefixed = stack.networks.iter().filter(is_prefixed);
    let prefixed =
        prefixed.map(|network| (network.real_name(stack_name), service.name.value.clone()));

    // Other stacks know neither this stack's variables nor its volumes. So mark the ports and labels whose variables
    // are certain as written out, and give the volumes their names in the swarm.
    let mut copy = settled(service, stack);
    name_volumes(&mut copy.value, stack, stack_name);
    NeighborService { service: copy, names: names.chain(prefixed).collect() }
}

/// Whether a value is written out, or all of its variables have known values. A default is not certain,
/// because the deploy may set the variable.
pub fn is_certain(place: ValueLocation, stack: &Stack) -> bool {
    let mut uses = stack.variables.iter().filter(|it| it.place.span == place.span).peekable();
    !place.is_interpolated()
        || (!place.is_unset() && uses.peek().is_some() && uses.all(|it| it.is_set))
}

/// Replaces the keys of a service's volumes with their names in the swarm.
fn name_volumes(service: &mut Service, stack: &Stack, stack_name: &str) {
    for source in service.volumes.iter_mut().filter_map(|it| it.source.as_mut()) {
        let Some(volume) = stack.volumes.iter().find(|it| it.name.value == source.value) else {
            continue;
        };
        match text(volume.value.name.as_ref()) {
            "" if is_true(&volume.external) => {}
            "" => source.value = Namespace(stack_name).qualify(&source.value),
            own => own.clone_into(&mut source.value),
        }
    }
}

/// Returns a copy of a service in which the certain ports and labels count as written out.
fn settled(service: &Named<Service>, stack: &Stack) -> Named<Service> {
    let mut service = service.clone();
    let Service { ports, deploy, .. } = &mut service.value;
    let ports = ports.iter_mut().flat_map(|it| &mut it.published).map(|it| &mut it.place);
    let labels = deploy.iter_mut().flat_map(|it| &mut it.labels);
    let labels = labels.flat_map(|it| [&mut it.name.place, &mut it.value.place]);
    for place in ports.chain(labels).filter(|it| it.is_interpolated() && is_certain(**it, stack)) {
        *place = ValueLocation::at(place.span);
    }
    service
}

/// Returns the names of the networks that a deploy creates with an explicit `name`.
pub fn created(stack: &Stack) -> impl Iterator<Item = &Text> {
    let used =
        |network: &&Named<Network>| stack.services.iter().any(|it| it.is_on_network(&network.name));
    let created = stack.networks.iter().filter(|it| it.external.is_none()).filter(used);
    let names = created.filter_map(|it| it.value.name.as_ref());
    names.filter(|it| !it.value.is_empty() && !it.place.is_unset())
}

/// Returns the DNS names of a service on the networks that are meant to be shared with other stacks: those that are
/// external or have a `name`. Each pair has the network's name in the swarm, and the service's key or an alias.
pub fn names<'a>(service: &'a Named<Service>, stack: &Stack) -> Vec<(String, &'a str)> {
    let mut found = Vec::new();
    for key in service.network_keys() {
        let network = stack.networks.iter().find(|it| it.name.value == key);
        let Some(network) = network else { continue };

        let own = text(network.value.name.as_ref());
        let name = match own {
            // An empty name stands for one that depends on an unset variable, as in `name: ${NETWORK}`.
            _ if network.value.name.as_ref().is_some_and(|it| it.place.is_unset()) => "",
            "" if is_true(&network.external) => network.name.value.as_str(),
            // The network gets the stack's prefix, as in `shop_backend`.
            "" => continue,
            own => own,
        };

        let attached = service.networks.iter().filter(|it| it.name.value == key);
        let aliases = attached.flat_map(|it| &it.value).flat_map(|it| &it.aliases);
        // An alias with an unset variable is not the real name.
        let aliases = aliases.filter(|it| !it.place.is_unset()).map(|it| it.value.as_str());
        let all = std::iter::once(service.name.value.as_str()).chain(aliases);
        found.extend(all.map(|it| (name.to_owned(), it)));
    }
    found
}
