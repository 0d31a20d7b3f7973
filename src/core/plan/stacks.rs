//! Plans for several stacks on one swarm: the order of their deploys, and the part that concerns some.

use rustc_hash::FxHashSet;

use crate::cluster::Cluster;
use crate::plan::assumptions::Conditions;
use crate::plan::{Breach, Failure, Move, Plan, is_pending, place};
use crate::scheduler::{self, Options};
use crate::swarm::spec::{ServiceSpec, Specs};

/// The services that are deployed to a swarm.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Stacks<'a> {
    /// The services of each stack with their keys. An earlier stack takes its room before a later one.
    pub services: Vec<Vec<(&'a str, &'a ServiceSpec)>>,
    /// Whether the stacks are known to be deployed in this order.
    pub is_ordered: bool,
}

impl<'a> Stacks<'a> {
    /// The services of one stack.
    pub fn one(specs: &'a Specs) -> Self {
        let services = specs.services.iter().map(|(key, spec)| (key.as_str(), spec));
        Self { services: vec![services.collect()], is_ordered: true }
    }

    /// The specs of all services, in order.
    pub fn specs(&self) -> Vec<&'a ServiceSpec> {
        self.services.iter().flatten().map(|it| it.1).collect()
    }

    /// The options of the scheduler. `specs` has the networks of all stacks.
    pub fn options(&self, specs: &Specs, cluster: &Cluster) -> Options {
        let is_one = self.services.len() < 2;
        let deploy =
            if is_one { scheduler::Deploy::Together } else { scheduler::Deploy::Sequential };
        Options { deploy, ..Options::of(specs, cluster) }
    }

    /// Whether chance can order the services in a way that decides which tasks run, given that some order
    /// of all services does.
    pub(super) fn leave_order_to_chance(
        &self,
        cluster: &Cluster,
        options: &Options,
        conditions: Conditions,
    ) -> bool {
        if !self.is_ordered || self.services.len() < 2 {
            return true;
        }
        let options = Options { deploy: scheduler::Deploy::Together, ..options.clone() };
        let mut cluster = cluster.clone();
        self.services.iter().any(|stack| {
            let specs: Vec<_> = stack.iter().map(|it| it.1).collect();
            let matters = scheduler::order_matters(&specs, &cluster, &options).is_some();
            let settled = place::place(&specs, &cluster, &options, conditions).settled;
            (cluster.services, cluster.tasks) = (settled.services, settled.tasks);
            matters
        })
    }
}

impl Plan<'_> {
    /// Keeps the results of the deployed services that have these full names. The others still take their
    /// room. A failure that leaves no room for one of them concerns every service that reserves some.
    #[doc(hidden)]
    pub fn keep(&mut self, names: &FxHashSet<&str>) {
        let is_hidden = |it: &crate::plan::Service| it.key.is_some() && !names.contains(it.name);
        let hidden: Vec<bool> = self.services.iter().map(is_hidden).collect();
        if !hidden.contains(&true) {
            return;
        }
        for service in self.services.iter_mut().filter(|it| is_hidden(it)) {
            service.tasks.retain(|it| !is_pending(it));
            (service.key, service.message, service.change) = (None, None, None);
            (service.down, service.why, service.rejected) = (None, None, None);
        }
        let competes = self.services.iter().any(|it| it.key.is_some() && reserves(it.spec));
        let filter = |failure: &mut Failure| {
            let lacks_room = |it: &Move| {
                competes
                    && it
                        .outcome
                        .message()
                        .is_some_and(|it| it.to_string().contains("insufficient resources"))
            };
            let crowded: FxHashSet<usize> =
                failure.moves.iter().filter(|it| lacks_room(it)).map(|it| it.service).collect();
            failure.moves.retain(|it| !hidden[it.service] || crowded.contains(&it.service));
            failure.hits.retain(|it| !hidden[it.service] || crowded.contains(&it.service));
        };
        self.failures.iter_mut().chain(&mut self.what_if).for_each(filter);
        self.pending.retain(|it| !hidden[it.service]);
        self.updates.retain(|it| !hidden[it.service]);
        self.jobs.retain(|it| !hidden[it.service]);
        self.capacities.retain(|it| !hidden[it.service]);
        let failures = &self.failures;
        self.breaches.retain(|it| match it {
            Breach::Failure { failure, .. } => !failures[*failure].is_survived(),
            Breach::Available { service, .. } | Breach::Update { service, .. } => !hidden[*service],
        });
        let own = self.services.iter().filter(|it| it.key.is_some());
        let networks: FxHashSet<&str> = own
            .flat_map(|it| &it.spec.task_template.networks)
            .map(|it| it.target.as_str())
            .collect();
        self.addresses
            .retain(|it| it.name == crate::plan::INGRESS || networks.contains(it.name.as_str()));
        if self.order.as_ref().is_some_and(|it| it.waiting.iter().all(|it| hidden[it.0])) {
            (self.order, self.order_waits) = (None, None);
            self.order_remedies.clear();
        }
    }
}

/// Whether the tasks of a service reserve CPUs, memory or other resources.
#[doc(hidden)]
pub fn reserves(spec: &ServiceSpec) -> bool {
    spec.task_template.resources.as_ref().is_some_and(|it| it.reservations.is_some())
}
