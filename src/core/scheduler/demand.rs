//! The requirements that a task places on its node.

use crate::scheduler::preference::Preference;
use crate::scheduler::volumes::VolumeUse;
use crate::swarm::spec::{PortConfig, Reservations, ServiceSpec, TaskSpec};
use crate::value::constraint::{self, Constraint, Operator};
use crate::value::keyword::MountType;
use rustc_hash::FxHasher;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// Maps the name or ID of a network to its driver.
pub type NetworkDrivers = BTreeMap<String, String>;

/// The scheduling requirements of one task, extracted from the spec of its service.
#[derive(Clone, Debug, Default)]
pub struct Demand<'a> {
    /// The CPU reservation, in billionths of a CPU.
    pub nano_cpus: i64,
    pub memory_bytes: i64,
    pub generic: Vec<GenericDemand<'a>>,
    pub volume_drivers: Vec<&'a str>,
    pub network_drivers: Vec<&'a str>,
    pub log_driver: Option<&'a str>,
    /// Empty if any constraint is invalid. The manager refuses such a service anyway.
    pub constraints: Vec<Constraint>,
    pub platforms: Vec<(&'a str, &'a str)>,
    pub host_ports: Vec<HostPort>,
    /// The maximum number of tasks per node, or 0 for no limit.
    pub max_replicas: u64,
    pub preferences: Vec<Preference<'a>>,
    pub volumes: Vec<VolumeUse<'a>>,
}

/// A reservation of a generic resource, such as two GPUs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct GenericDemand<'a> {
    pub kind: &'a str,
    /// `None` if the resource is requested by name. No node satisfies such a request.
    pub count: Option<i64>,
}

/// A port that is published in host mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HostPort {
    /// `tcp`, `udp`, `sctp`.
    pub transport: &'static str,
    pub port: u32,
}

impl<'a> Demand<'a> {
    /// Extracts from `spec` everything that decides which nodes can take its tasks, such as reservations,
    /// constraints, plugins and ports in host mode. The scheduler's filters read these requirements instead of the
    /// spec.
    ///
    /// `networks` has the driver of each network. One that is missing is assumed to be an overlay network, unless
    /// it is `host`, `bridge` or `none`.
    pub fn of(spec: &'a ServiceSpec, networks: &'a NetworkDrivers) -> Self {
        let task = &spec.task_template;
        let reserved = task.resources.as_ref().and_then(|it| it.reservations.as_ref());
        let placement = task.placement.as_ref();
        let constraints = placement.map_or(&[][..], |it| &it.constraints);
        // As in Swarm, one invalid constraint disables all of them.
        let constraints: Result<Vec<_>, _> =
            constraints.iter().map(|it| constraint::read(it)).collect();
        let platforms = placement.map_or(&[][..], |it| &it.platforms);
        let preferences = placement.map_or(&[][..], |it| &it.preferences);
        let ports = spec.endpoint_spec.as_ref().map_or(&[][..], |it| &it.ports);

        Self {
            nano_cpus: reserved.map_or(0, |it| it.nano_cpus),
            memory_bytes: reserved.map_or(0, |it| it.memory_bytes),
            generic: reserved.map_or_default(generic),
            volume_drivers: volume_drivers(task),
            network_drivers: network_drivers(spec, networks),
            // The default driver and `none` need no plugin on the node.
            log_driver: task
                .log_driver
                .as_ref()
                .map(|it| it.name.as_str())
                .filter(|it| !it.is_empty() && *it != "none"),
            constraints: constraints.unwrap_or_default(),
            platforms: platforms
                .iter()
                .map(|it| (it.os.as_str(), it.architecture.as_str()))
                .collect(),
            host_ports: ports.iter().filter_map(host_port).collect(),
            max_replicas: placement.map_or(0, |it| it.max_replicas),
            preferences: preferences
                .iter()
                .filter_map(|it| Preference::read(&it.spread.as_ref()?.spread_descriptor))
                .collect(),
            volumes: volumes(task),
        }
    }

    /// Whether a task reserves CPU, memory or generic resources.
    pub fn reserves(&self) -> bool {
        self.nano_cpus != 0 || self.memory_bytes != 0 || !self.generic.is_empty()
    }

    /// Whether a task holds something that a task of another service might need.
    pub(crate) fn can_compete(&self) -> bool {
        self.reserves() || !self.host_ports.is_empty() || !self.volumes.is_empty()
    }

    /// Whether the static filters give the same results for both demands.
    pub(crate) fn allows_the_same_nodes(&self, other: &Demand) -> bool {
        self.volume_drivers == other.volume_drivers
            && self.network_drivers == other.network_drivers
            && self.log_driver == other.log_driver
            && self
                .constraints
                .iter()
                .map(constraint_parts)
                .eq(other.constraints.iter().map(constraint_parts))
            && self.platforms == other.platforms
    }

    /// Whether both demands are certain to get the same filter results on a node that runs neither
    /// service.
    pub(crate) fn has_same_requirements(&self, other: &Demand) -> bool {
        (self.nano_cpus, self.memory_bytes) == (other.nano_cpus, other.memory_bytes)
            && self.generic == other.generic
            && self.allows_the_same_nodes(other)
            && self.host_ports == other.host_ports
            && self.volumes.is_empty()
            && other.volumes.is_empty()
    }

    /// Returns a hash that is consistent with [`Self::has_same_requirements`].
    pub(crate) fn fingerprint(&self) -> u64 {
        let mut hasher = FxHasher::default();
        (self.nano_cpus, self.memory_bytes, &self.generic, &self.host_ports).hash(&mut hasher);
        self.nodes_fingerprint().hash(&mut hasher);
        hasher.finish()
    }

    /// Returns a hash that is consistent with [`Self::allows_the_same_nodes`].
    pub(super) fn nodes_fingerprint(&self) -> u64 {
        let mut hasher = FxHasher::default();
        (&self.volume_drivers, &self.network_drivers, self.log_driver).hash(&mut hasher);
        self.platforms.hash(&mut hasher);
        for constraint in &self.constraints {
            constraint_parts(constraint).hash(&mut hasher);
        }
        hasher.finish()
    }
}

/// Returns the parts of a constraint, so that comparisons ignore spacing.
fn constraint_parts(constraint: &Constraint) -> (&str, bool, &str) {
    (&constraint.key_part.text, constraint.operator == Operator::Equal, &constraint.value.text)
}

fn generic(reserved: &Reservations) -> Vec<GenericDemand<'_>> {
    let asked = reserved.generic_resources.iter();
    asked
        .filter_map(|resource| {
            match (&resource.named_resource_spec, &resource.discrete_resource_spec) {
                (Some(resource), _) => Some(GenericDemand { kind: &resource.kind, count: None }),
                (None, Some(resource)) => {
                    Some(GenericDemand { kind: &resource.kind, count: Some(resource.value) })
                }
                (None, None) => None,
            }
        })
        .collect()
}

fn volume_drivers(task: &TaskSpec) -> Vec<&str> {
    let mounts = task.container_spec.mounts.iter();
    mounts
        .filter(|it| it.has_type(MountType::Volume))
        .filter_map(|it| it.volume_options.as_ref()?.driver_config.as_ref())
        .map(|it| it.name.as_str())
        .filter(|it| !matches!(*it, "" | "local"))
        .collect()
}

/// Returns the sorted drivers of the networks that a task joins, which its node must have as plugins. `networks` has
/// the known drivers. Any other network is one of Docker's predefined ones, or is assumed to be an overlay network.
fn network_drivers<'a>(spec: &'a ServiceSpec, networks: &'a NetworkDrivers) -> Vec<&'a str> {
    let driver = |name: &str| match (networks.get(name), name) {
        (Some(driver), _) => driver.as_str(),
        (None, "host") => "host",
        (None, "bridge") => "bridge",
        (None, "none") => "null",
        (None, _) => "overlay",
    };

    let attached = spec.task_template.networks.iter().map(|it| driver(&it.target));
    let endpoint = spec.endpoint_spec.as_ref();
    let has_ports = endpoint.is_some_and(|it| it.ports.iter().any(PortConfig::is_ingress));
    // A port in the routing mesh attaches the task to the ingress network, which is an overlay network.
    // `endpoint_mode: dnsrr` can't use the mesh.
    let ingress = has_ports && endpoint.is_some_and(|it| it.mode != "dnsrr");

    let mut drivers: Vec<_> = attached.chain(ingress.then_some("overlay")).collect();
    // A network that names no driver requires no plugin.
    drivers.retain(|it| !it.is_empty());
    drivers.sort_unstable();
    drivers.dedup();
    drivers
}

fn host_port(port: &PortConfig) -> Option<HostPort> {
    let is_fixed = !port.is_ingress() && port.published_port != 0;
    is_fixed.then(|| HostPort { transport: port.transport(), port: port.published_port })
}

fn volumes(task: &TaskSpec) -> Vec<VolumeUse<'_>> {
    let mounts = task.container_spec.mounts.iter();
    let mounts = mounts.filter(|it| it.has_type(MountType::Cluster));
    mounts.map(|it| VolumeUse { source: &it.source, read_only: it.read_only }).collect()
}
