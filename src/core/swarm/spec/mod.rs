//! The specs that `docker stack deploy` sends to the Engine. They round-trip through the JSON of
//! the Engine API, and omit the same empty fields as Go does.
//!
//! Durations are in nanoseconds and sizes are in bytes. Values that the Engine does not validate,
//! such as the mode of a port, are kept as strings. Unknown fields are ignored, so the `Spec` in
//! the output of `docker service inspect` can be read too.

mod container;
mod data;
mod mount;
mod network;
mod object;
mod privileges;
mod reference;
mod resources;
mod service;
mod task;
mod update;

#[cfg(test)]
mod tests;

pub use container::{ContainerSpec, DnsConfig, HealthConfig, Ulimit};
pub use data::Data;
pub use mount::{
    BindOptions, ClusterOptions, ImageOptions, Mount, TmpfsOptions, VolumeDriver, VolumeOptions,
};
pub use network::{ConfigFrom, Ipam, IpamConfig, NetworkSpec};
pub use object::{ConfigSpec, SecretSpec};
pub use privileges::{AppArmor, CredentialSpec, Privileges, SeLinuxContext, Seccomp};
pub use reference::{ConfigReference, FileTarget, RuntimeTarget, SecretReference};
pub use resources::{
    DiscreteResource, GenericResource, Limit, NamedResource, Reservations, Resources,
};
pub use service::{
    EndpointSpec, GlobalMode, JobMode, Mode, PortConfig, ReplicatedMode, ServiceSpec,
};
pub use task::{
    Driver, NetworkAttachment, Placement, Platform, Preference, RestartPolicy, SpreadOver, TaskSpec,
};
pub use update::UpdateConfig;

use crate::swarm::facts::SpecFacts;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;

/// A string map, used for labels, options and sysctls.
pub type Map = BTreeMap<String, String>;

/// All specs that one deploy of a stack sends.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Specs {
    /// The services, keyed by their name in the stack file.
    #[serde(deserialize_with = "nullable")]
    pub services: BTreeMap<String, ServiceSpec>,
    /// The networks to create if they are missing, keyed by their name in the swarm.
    #[serde(deserialize_with = "nullable")]
    pub networks: BTreeMap<String, NetworkSpec>,
    /// The sorted names of the networks that must already exist in the swarm.
    #[serde(deserialize_with = "nullable")]
    pub external_networks: Vec<String>,
    /// Secrets to create or update, sorted by name.
    #[serde(deserialize_with = "nullable")]
    pub secrets: Vec<SecretSpec>,
    /// Configs to create or update, sorted by name.
    #[serde(deserialize_with = "nullable")]
    pub configs: Vec<ConfigSpec>,
    /// What else is known about the deploy, such as which values are unknown.
    #[serde(skip)]
    pub facts: SpecFacts,
}

impl Specs {
    /// Returns the specs of these `services` alone.
    pub fn of_services(services: BTreeMap<String, ServiceSpec>) -> Self {
        Self { services, ..Self::default() }
    }

    /// Returns the same specs with other `facts`.
    #[doc(hidden)]
    pub fn with_facts(self, facts: SpecFacts) -> Self {
        Self { facts, ..self }
    }
}

impl PartialEq for Specs {
    /// Compares only what is sent, because that decides whether a fix is safe.
    fn eq(&self, other: &Self) -> bool {
        let Self { services, networks, external_networks, secrets, configs, facts: _ } = self;
        *services == other.services
            && *networks == other.networks
            && *external_networks == other.external_networks
            && *secrets == other.secrets
            && *configs == other.configs
    }
}

/// Whether Go's `omitempty` would leave the value out.
fn is_empty<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Deserializes `null`, which Go writes for nil maps and slices, as an empty value.
fn nullable<'de, D: Deserializer<'de>, T: Default + Deserialize<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}
