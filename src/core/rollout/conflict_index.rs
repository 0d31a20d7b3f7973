//! An index for finding the services that may conflict with a spec.

use crate::swarm::spec::ServiceSpec;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;

/// Service indexes by lowercase name and by published port.
#[derive(Debug, Default)]
pub(super) struct ConflictIndex {
    by_name: FxHashMap<String, Vec<u32>>,
    by_port: FxHashMap<u32, Vec<u32>>,
}

impl ConflictIndex {
    /// Indexes a new service, or a new spec of an existing one.
    pub(super) fn add(&mut self, service: u32, spec: &ServiceSpec) {
        self.by_name.entry(spec.name.to_lowercase()).or_default().push(service);
        for port in ports(spec) {
            self.by_port.entry(port).or_default().push(service);
        }
    }

    /// Returns the services that share a name or a port with `spec`, which can include its own
    /// service.
    pub(super) fn of(&self, spec: &ServiceSpec) -> BTreeSet<u32> {
        let same_port = ports(spec).filter_map(|it| self.by_port.get(&it));
        let same_port = same_port.flatten().copied();
        self.named(&spec.name).iter().copied().chain(same_port).collect()
    }

    /// Returns the services called `name`, ignoring case.
    pub(super) fn named(&self, name: &str) -> &[u32] {
        self.by_name.get(&name.to_lowercase()).map_or(&[], Vec::as_slice)
    }
}

/// The ports that a service publishes.
fn ports(spec: &ServiceSpec) -> impl Iterator<Item = u32> {
    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    ports.map(|it| it.published_port).filter(|it| *it != 0)
}
