//! The input of rules that check a stack against an inventory.

use crate::cluster::Cluster;
use crate::plan::Policy;
use crate::plan::diff::Diff;
use crate::scheduler::{NetworkDrivers, Schedule, Scheduled};
use crate::source::Named;
use crate::stack::{Service, Stack};
use crate::swarm::spec::{ServiceSpec, Specs};

/// A stack and the swarm that it is deployed to.
#[derive(Clone, Copy, Debug)]
pub struct Deployment<'a> {
    pub cluster: &'a Cluster,
    pub stack: &'a Stack,
    /// The stack name, which prefixes the names of the objects that the deploy creates.
    pub name: &'a str,
    /// The specs that the deploy sends, without services that Docker refuses or that have unknown
    /// values.
    pub specs: &'a Specs,
    /// Like `specs`, but with all services.
    pub all: &'a Specs,
    pub networks: &'a NetworkDrivers,
    /// The availability requirements from the settings.
    pub policy: &'a Policy,
    /// The simulated placement of the tasks, or `None` if the inventory has no nodes.
    pub schedule: Option<&'a Schedule<'a>>,
    /// The changes to the running stack. Set only while [`Check::Change`](super::Check::Change)
    /// runs.
    pub diff: Option<&'a Diff<'a>>,
}

impl<'a> Deployment<'a> {
    /// Returns the spec that the deploy sends for a service.
    pub fn spec(&self, service: &Named<Service>) -> Option<&'a ServiceSpec> {
        self.all.services.get(&service.name.value)
    }

    /// Returns the simulated placement of a service's tasks, or `None` if it was not scheduled.
    pub fn scheduled(&self, service: &Named<Service>) -> Option<&'a Scheduled<'a>> {
        let name = self.spec(service)?.name.as_str();
        // The schedule lists the services of this stack first, sorted by name.
        let services = &self.schedule?.services;
        let deployed = services.get(..self.specs.services.len())?;
        deployed.binary_search_by(|it| it.name.cmp(name)).ok().and_then(|at| deployed.get(at))
    }
}
