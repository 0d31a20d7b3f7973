//! Plans for several stacks on one swarm: the order of their deploys, and the part that concerns some.

use rustc_hash::FxHashSet;

use crate::cluster::Cluster;
use crate::plan::{Breach, INGRESS, Plan, PlannedService, is_pending};
use crate::scheduler::{self, Demand, DeployPosition, NetworkDrivers, Options};
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::{ServiceSpec, Specs};

/// The services that are deployed to a swarm.
#[derive(Clone, Debug, Default)]
pub struct DeployedStacks<'a> {
    /// The services of each stack with their keys. An earlier stack takes its room before a later one.
    pub services: Vec<Vec<(&'a str, &'a ServiceSpec)>>,
    /// A number for each stack. Only stacks with the same number are known to be deployed in this order.
    pub sequences: Vec<usize>,
}

impl<'a> DeployedStacks<'a> {
    /// The services of one stack.
    pub fn one(specs: &'a Specs) -> Self {
        let services = specs.services.iter().map(|(key, spec)| (key.as_str(), spec));
        Self { services: vec![services.collect()], sequences: vec![0] }
    }

    /// The specs of all services, in order.
    pub fn specs(&self) -> Vec<&'a ServiceSpec> {
        self.services.iter().flatten().map(|(_, spec)| *spec).collect()
    }

    /// The options of the scheduler. `specs` has the networks of all stacks.
    pub fn options(&self, specs: &Specs, cluster: &Cluster) -> Options {
        let is_one = self.services.len() < 2;
        let deploy =
            if is_one { scheduler::Deploy::Together } else { scheduler::Deploy::Sequential };
        Options { deploy, ..Options::of(specs, cluster) }
    }

    /// Returns when each of the [`Self::specs`] is deployed, so that the search only tries orders that can happen.
    ///
    /// A position has the index of the service's stack, and a *sequence*. Stacks with the same sequence are known to be
    /// deployed in the order of their indexes, as when one script deploys them.
    pub(super) fn positions(&self, facts: &SpecFacts) -> Vec<DeployPosition> {
        let mut positions = Vec::new();
        for (stack, (services, &sequence)) in self.services.iter().zip(&self.sequences).enumerate()
        {
            positions.extend(services.iter().map(|(_, spec)| {
                // A service that `--scale` enlarges gets only the room that the others leave, so it counts as one
                // more stack after all of them.
                if facts.of(spec).is_scaled_up {
                    DeployPosition {
                        stack: self.services.len(),
                        sequence: DeployPosition::AFTER_ALL,
                    }
                } else {
                    DeployPosition { stack, sequence }
                }
            }));
        }
        positions
    }
}

impl Plan<'_> {
    /// Narrows the plan to the deployed services that have these full names, such as `shop_web`.
    ///
    /// Stacks that share a swarm are planned together, but a report may be about only one of them. The other
    /// deployed services are hidden, but still take their room. `FailureModel::select` narrows the failures.
    #[doc(hidden)]
    pub fn keep(&mut self, names: &FxHashSet<&str>) {
        // Only the services of the deploy have a key in a stack file.
        let is_hidden = |it: &PlannedService| it.key.is_some() && !names.contains(it.name);
        let hidden: Vec<bool> = self.services.iter().map(is_hidden).collect();
        if !hidden.contains(&true) {
            return;
        }

        // The other results refer to services by index, so hidden ones stay in the list.
        for service in self.services.iter_mut().filter(|it| is_hidden(it)) {
            clear_results(service);
        }

        self.pending.retain(|it| !hidden[it.service]);
        self.updates.retain(|it| !hidden[it.service]);
        self.jobs.retain(|it| !hidden[it.service]);
        self.capacities.retain(|it| !hidden[it.service]);

        self.breaches.retain(|it| match it {
            Breach::Failure { .. } => true,
            Breach::Available { service, .. } | Breach::Update { service, .. } => !hidden[*service],
        });

        self.drop_unused_networks();

        // Drop the warning about the order of the deploy if it only puts hidden services at risk.
        if let Some(order) = &self.order
            && order.waiting.iter().all(|(service, _)| hidden[*service])
        {
            self.order = None;
            self.order_waits = None;
            self.order_remedies.clear();
        }
    }

    /// Drops the address counts of the networks that no deployed service uses, except for ingress.
    fn drop_unused_networks(&mut self) {
        let deployed = self.services.iter().filter(|service| service.key.is_some());
        let used: FxHashSet<&str> = deployed
            .flat_map(|service| &service.spec.task_template.networks)
            .map(|network| network.target.as_str())
            .collect();
        self.addresses.retain(|it| it.name == INGRESS || used.contains(it.name.as_str()));
    }
}

/// Turns a deployed service into one that only takes room.
fn clear_results(service: &mut PlannedService) {
    service.tasks.retain(|it| !is_pending(it));
    service.key = None;
    service.message = None;
    service.change = None;
    service.down = None;
    service.why = None;
    service.rejected = None;
}

/// Whether the tasks of a service reserve CPUs, memory or other resources.
pub fn reserves(spec: &ServiceSpec) -> bool {
    spec.task_template.resources.as_ref().is_some_and(|it| it.reservations.is_some())
}

/// Whether the tasks of a service hold resources, host ports or cluster volumes that others might need.
pub fn can_compete(spec: &ServiceSpec) -> bool {
    Demand::of(spec, &NetworkDrivers::new()).can_compete()
}
