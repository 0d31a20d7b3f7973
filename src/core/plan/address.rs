//! Counts the IP addresses that overlay networks need.
//!
//! Each task takes one address, each service takes one as its virtual IP, and each node that runs a
//! task takes one for its load balancer. During an update, an old task and its replacement briefly
//! hold one each.

use crate::cluster::BUILT_IN_NETWORKS;
use crate::cluster::{Cluster, Network};
use crate::plan::service::{PlannedService, is_running};
use crate::plan::subnet::{self, SubnetCapacity};
use crate::scheduler::Schedule;
use crate::source::Named;
use crate::swarm::spec::{PortConfig, ServiceSpec, Specs};
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::{BTreeMap, BTreeSet};

/// The name of the routing mesh's network.
pub(crate) const INGRESS: &str = "ingress";

/// The address usage of one overlay network.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Addresses {
    /// The network's full name in the swarm.
    pub name: String,
    /// The attached services, as indices into the plan's services.
    pub services: Vec<usize>,
    /// The configured subnet, such as `10.5.0.0/24`, or `None` if Swarm chooses it.
    pub subnet: Option<String>,
    /// The number of assignable addresses. It is `None` if the subnet is invalid, or if an external network has an
    /// unknown subnet and needs more than the default size.
    pub size: Option<u64>,
    /// The addresses used by tasks, including pending ones.
    pub tasks: u64,
    /// The addresses used as virtual IPs of services.
    pub services_with_address: u64,
    /// The addresses used by load balancers: one for each node that runs a task on this network.
    pub nodes: u64,
    /// The extra addresses needed while all services of the stack are updated concurrently.
    pub surge: u64,
}

impl Addresses {
    /// Returns the number of addresses in use outside of an update.
    pub fn used(&self) -> u64 {
        self.tasks + self.services_with_address + self.nodes
    }

    /// Returns the number of free addresses outside of an update, or `None` if the size is unknown.
    pub fn free(&self) -> Option<u64> {
        Some(self.size?.saturating_sub(self.used()))
    }

    /// Whether the network has too few addresses. Tasks without one stay in the `New` state, with
    /// no error message.
    pub fn is_exhausted(&self) -> bool {
        self.size.is_some_and(|it| self.used() > it)
    }

    /// Whether neither the cluster nor the deploy of `specs` decides the subnet.
    pub fn has_unknown_subnet(&self, specs: &Specs) -> bool {
        self.subnet.is_none() && self.name != INGRESS && !specs.networks.contains_key(&self.name)
    }

    /// Whether an update would have to wait for free addresses.
    pub fn is_short_in_update(&self) -> bool {
        self.size.is_some_and(|it| self.used() + self.surge > it)
    }
}

/// The addresses that the services of a swarm use on each network.
#[derive(Debug, Default)]
pub struct AddressUsage {
    /// By the name of the network. Only the services, the tasks, the virtual IPs and the nodes are set.
    networks: FxHashMap<String, Addresses>,
    /// The number of tasks of each service that is deployed, by its full name.
    deployed: FxHashMap<String, u64>,
}

impl AddressUsage {
    /// Counts the addresses in a schedule.
    pub fn of(schedule: &Schedule) -> Self {
        let services = schedule.services.iter().map(|it| PlannedService {
            key: it.is_deployed.then_some(it.name),
            ..PlannedService::of(it, it.spec)
        });
        Self::of_services(&services.collect::<Vec<_>>())
    }

    /// Counts the tasks, virtual IPs and nodes that `services` put on each network.
    ///
    /// Each of those takes an address from the network's subnet, a node for its load balancer. Three replicas on
    /// two nodes therefore need six addresses, or five with `endpoint_mode: dnsrr`, which has no virtual IP.
    fn of_services(services: &[PlannedService]) -> Self {
        let mut by_network: FxHashMap<&str, (Addresses, FxHashSet<u32>)> = FxHashMap::default();
        let mut deployed = FxHashMap::default();

        for (index, service) in services.iter().enumerate() {
            let tasks = (service.running() + service.waiting()) as u64;
            // Only the services of the deploy have a key in a stack file. `around` needs their task counts.
            if service.key.is_some() {
                deployed.insert(service.spec.name.clone(), tasks);
            }

            let has_virtual_ip =
                service.spec.endpoint_spec.as_ref().is_none_or(|it| it.mode != "dnsrr");
            for name in networks(service.spec) {
                let (usage, nodes) = by_network.entry(name).or_default();
                usage.services.push(index);
                usage.tasks += tasks;
                usage.services_with_address += u64::from(has_virtual_ip);

                let running = service.tasks.iter().filter(|task| is_running(task));
                nodes.extend(running.filter_map(|task| task.node));
                usage.nodes = nodes.len() as u64;
            }
        }

        let networks =
            by_network.into_iter().map(|(name, (usage, _))| (name.to_owned(), usage)).collect();
        Self { networks, deployed }
    }

    /// Returns the usage of each overlay network that one of `services` is attached to, if they are updated
    /// together. `specs` has the networks that their deploy creates.
    pub fn around<'a>(
        &self,
        services: impl Iterator<Item = &'a ServiceSpec>,
        specs: &Specs,
        cluster: &Cluster,
    ) -> Vec<Addresses> {
        // An old task and its replacement briefly hold one address each, so `parallelism: 2` needs two extra
        // addresses on each of the service's networks. A parallelism of 0 replaces all tasks at once.
        let mut surges: BTreeMap<&str, u64> = BTreeMap::new();
        for spec in services {
            let Some(&tasks) = self.deployed.get(&spec.name) else { continue };
            let surge = match spec.update_config.as_ref().map_or(1, |it| it.parallelism) {
                // A job has no rolling update.
                _ if spec.mode.is_job() => 0,
                0 => tasks,
                at_once => at_once.min(tasks),
            };
            for name in networks(spec) {
                *surges.entry(name).or_default() += surge;
            }
        }

        let usage_with_surge = |(name, surge): (&str, u64)| {
            let (subnet, size) = subnet_of(name, specs, cluster)?;
            let usage = self.networks.get(name)?.clone();
            // The routing mesh is on every node.
            let nodes = if name == INGRESS { cluster.nodes.len() as u64 } else { usage.nodes };
            Some(Addresses { name: name.to_owned(), subnet, size, nodes, surge, ..usage })
        };
        surges.into_iter().filter_map(usage_with_surge).collect()
    }
}

/// Returns the address usage of each overlay network that a service of the stack is attached to.
pub(super) fn addresses(
    services: &[PlannedService],
    specs: &Specs,
    cluster: &Cluster,
) -> Vec<Addresses> {
    let stack = services.iter().filter(|it| it.key.is_some()).map(|it| it.spec);
    let mut networks = AddressUsage::of_services(services).around(stack, specs, cluster);

    // An external network whose subnet is unknown is assumed to have the default size. If that is too small, make the
    // size unknown, so that the plan doesn't fail because of a guess.
    for network in &mut networks {
        if network.has_unknown_subnet(specs) && network.is_short_in_update() {
            network.size = None;
        }
    }
    networks
}

/// Returns the networks of a service, including `ingress` if it publishes through the routing mesh.
fn networks(spec: &ServiceSpec) -> BTreeSet<&str> {
    let attached = spec.task_template.networks.iter().map(|it| it.target.as_str());
    let endpoint = spec.endpoint_spec.as_ref().filter(|it| it.mode != "dnsrr");
    let is_published = endpoint.is_some_and(|it| it.ports.iter().any(PortConfig::is_ingress));
    attached.chain(is_published.then_some(INGRESS)).collect()
}

/// The prefix length of the subnet that Swarm gives a network by default.
const DEFAULT_PREFIX: u32 = 24;

/// Returns the first configured subnet of the overlay network `name`, and the number of addresses in all of its
/// subnets.
///
/// The result is `None` for another driver, such as `bridge`. The subnet is `None` if Swarm chooses it, and the
/// number is `None` if a subnet is invalid. A network that neither the cluster nor the specs describe counts as an
/// overlay network of the default size.
fn subnet_of(
    name: &str,
    specs: &Specs,
    cluster: &Cluster,
) -> Option<(Option<String>, Option<u64>)> {
    let existing: Option<&Named<Network>> =
        cluster.networks.iter().flatten().find(|it| it.name.value == name);
    let declared = specs.networks.get(name);

    // A deploy never changes an existing network, so the cluster's settings take precedence.
    let driver = match (existing, declared) {
        (Some(network), _) => network.driver.value.as_str(),
        (None, Some(spec)) => spec.driver.as_str(),
        (None, None) if BUILT_IN_NETWORKS.contains(&name) => name,
        (None, None) => "overlay",
    };
    if !matches!(driver, "" | "overlay") {
        return None;
    }

    let subnets = match (existing, declared) {
        (Some(network), _) => {
            network.subnet.iter().filter_map(|it| SubnetCapacity::of(&it.value)).collect()
        }
        (None, Some(spec)) => subnet::of_network(spec),
        (None, None) => Vec::new(),
    };

    let size = if subnets.is_empty() {
        let prefix = cluster.settings.subnet_size.as_ref();
        subnet::addresses(prefix.map_or(DEFAULT_PREFIX, |it| u32::from(it.value)))
    } else {
        subnets.iter().map(|it| it.size).sum()
    };
    Some((subnets.first().map(|it| it.text.clone()), size))
}
