//! The deploys of all stacks of one swarm, as one deploy that can be planned.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::{self, DeploySign};
use crate::analysis::{self, Prepared, Scope, clearance};
use crate::cluster::Cluster;
use crate::deploy::compare::Refused;
use crate::deploy::{Error, Inputs, StackDeploy};
use crate::output::views::{concerns, connections};
use crate::output::{Connections, ShownConcern};
use crate::plan::{self, Plan, Policy};
use crate::scheduler::{self, Options};
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::Specs;
use crate::swarm::unknown::Unknowns;

/// A stack that Docker accepts.
#[derive(Debug)]
pub(crate) struct Member {
    pub inputs: Inputs,
    /// The specs as the manager stores them.
    pub specs: Specs,
    /// The sign of the deploy by itself, without its placement.
    pub sign: DeploySign,
    pub concerns: Vec<ShownConcern>,
    not_checked: NotChecked,
}

/// A stack that Docker or the manager refuses.
#[derive(Debug)]
pub(crate) struct Rejected {
    pub inputs: Inputs,
    pub refused: Refused,
}

/// The stacks of one swarm, in the order of their deploys.
#[derive(Debug)]
pub(crate) struct Together {
    pub members: Vec<Member>,
    pub rejected: Vec<Rejected>,
    /// The swarm without the services that the deploys remove first.
    pub cluster: Cluster,
    /// The specs of all members. With several members, the keys of the services only give the order.
    pub specs: Specs,
    pub facts: SpecFacts,
    pub connections: Connections,
}

impl Together {
    /// Prepares and judges deploys, which are sorted in the order in which they run.
    ///
    /// # Errors
    ///
    /// If a file cannot be read.
    pub(crate) fn judge(
        deploys: Vec<StackDeploy>,
        cluster: &Cluster,
        show_secrets: bool,
    ) -> Result<Self, Error> {
        let (mut members, mut rejected) = (Vec::new(), Vec::new());
        let (mut facts, mut removed) = (SpecFacts::default(), BTreeSet::new());
        let (mut jobs, mut connections) = (BTreeSet::new(), Connections::default());
        let names: Vec<String> = deploys.iter().map(StackDeploy::stack_name).collect();
        for deploy in deploys {
            let inputs = deploy.read_for(cluster)?;
            let mut sources = inputs.sources.clone();
            let prepared = analysis::prepare(&mut sources, inputs.context_on(cluster));
            if let Prepared { stack, verdict: Some(verdict), .. } = prepared {
                rejected.push(Rejected { inputs, refused: Refused { sources, stack, verdict } });
                continue;
            }
            let scope = Scope { is_verdict_only: true, simulation: None };
            let judged = analysis::judge(&prepared, &sources, scope);
            let signs = judged.concerns().into_iter().map(|it| it.sign);
            let sign = outcome::sign(judged.diff.as_ref(), None, signs);
            let hidden = (!show_secrets).then(|| inputs.secrets(&sources, &prepared.stack));
            let concerns = concerns::describe(&judged, &sources, hidden.as_ref(), &inputs);
            connections.extend(connections::describe(
                &prepared,
                &sources,
                hidden.as_ref(),
                &inputs,
                &names,
            ));
            let not_checked = inputs.not_checked(&prepared.stack, &sources, true);
            let specs = prepared.stored_specs().clone();
            facts.extend(&prepared.facts);
            removed.extend(prepared.removed.iter().cloned());
            jobs.extend(clearance::started_jobs(&specs, &prepared.context));
            members.push(Member { inputs, specs, sign, concerns, not_checked });
        }
        let cluster = clearance::without(cluster, &removed, &jobs).into_owned();
        Ok(Self { specs: merge(&members), members, rejected, cluster, facts, connections })
    }

    /// The names of the stacks.
    pub(crate) fn names(&self) -> Vec<&str> {
        self.members.iter().map(|it| it.inputs.name.as_str()).collect()
    }

    /// Returns the checks that could not be made for any of the stacks.
    pub(crate) fn not_checked(&self) -> NotChecked {
        self.members.iter().map(|it| &it.not_checked).collect()
    }

    /// Returns the sorted names that `select` finds among the unknown values of the services.
    pub(crate) fn unknown(&self, select: impl Fn(&Unknowns) -> Vec<String>) -> Vec<String> {
        let facts = self.specs.services.values().map(|it| self.facts.of(it));
        let names = facts.filter_map(|it| it.as_written()).flat_map(select);
        names.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns the specs with all ports whose published number is known, and the names of the unknown
    /// values that decide which other ports are open, or on which nodes.
    pub(crate) fn published(&self) -> (Specs, Vec<String>) {
        let (mut specs, mut names) = (self.specs.clone(), BTreeSet::new());
        for spec in specs.services.values_mut() {
            let Some(unknown) = self.facts.of(spec).unknown.as_ref() else { continue };
            let (known, open) = unknown.ports();
            let ports = &mut spec.endpoint_spec.get_or_insert_default().ports;
            ports.extend(known);
            names.extend(open);
            if ports.iter().any(|it| !it.is_ingress()) {
                names.extend(unknown.names_of_placement());
            }
        }
        (specs, names.into_iter().collect())
    }

    /// The ports of the routing mesh that a stack cannot publish because an earlier one does. Each
    /// comes with the service that holds it, and the one that Swarm refuses.
    pub(crate) fn port_conflicts(&self) -> Vec<(u32, &str, &str)> {
        let mut holders = BTreeMap::new();
        let mut conflicts = Vec::new();
        for spec in self.specs.services.values() {
            let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
            for port in ports.filter(|it| it.is_ingress() && it.published_port != 0) {
                let key = (port.published_port, port.transport());
                let holder = *holders.entry(key).or_insert(spec.name.as_str());
                if holder != spec.name {
                    conflicts.push((port.published_port, holder, spec.name.as_str()));
                }
            }
        }
        conflicts
    }

    /// Translates the `min-available` settings of all members to the names of services in the swarm.
    pub(crate) fn min_available(&self) -> BTreeMap<String, u64> {
        let mut all = BTreeMap::new();
        for Member { inputs, specs, .. } in &self.members {
            for (key, count) in &inputs.deploy.levels.policy().min_available {
                let name = specs.services.get(key).map_or(key, |spec| &spec.name);
                all.insert(name.clone(), *count);
            }
        }
        all
    }

    /// How the services reach the scheduler. An earlier stack takes its room before a later one.
    pub(crate) fn timing(&self) -> scheduler::Deploy {
        if self.members.len() > 1 {
            scheduler::Deploy::Sequential
        } else {
            scheduler::Deploy::Together
        }
    }

    /// The request that plans all members.
    pub(crate) fn request<'a>(
        &'a self,
        title: &'a str,
        policy: &'a Policy,
        what_if: &'a plan::WhatIf,
        assumptions: plan::Assumptions,
    ) -> plan::Request<'a> {
        let Self { specs, cluster, .. } = self;
        plan::Request { stack: title, specs, cluster, policy, what_if, assumptions }
    }

    /// Corrects a plan of several stacks: services get back their names in the stack files, and
    /// the order of the stacks is not left to chance.
    pub(crate) fn restore<'a>(&'a self, plan: &mut Plan<'a>) {
        if self.members.len() < 2 {
            return;
        }
        let keys = self.members.iter().flat_map(|it| it.specs.services.keys());
        for (service, key) in plan.services.iter_mut().zip(keys) {
            service.key = Some(key);
        }
        if plan.order.is_some() && self.has_known_order() && !self.order_matters_in_a_stack() {
            (plan.order, plan.order_waits) = (None, None);
            plan.order_remedies.clear();
        }
    }

    /// Whether one script deploys all members.
    fn has_known_order(&self) -> bool {
        let mut scripts = self.members.iter().map(|it| it.inputs.deploy.script());
        let first = scripts.next().flatten();
        first.is_some() && scripts.all(|it| it == first)
    }

    /// Whether the random order of the services within one stack decides which tasks run.
    fn order_matters_in_a_stack(&self) -> bool {
        let mut cluster = self.cluster.clone();
        for Member { specs, .. } in &self.members {
            let services: Vec<_> = specs.services.values().collect();
            if scheduler::order_matters(&services, &cluster, &Options::of(specs, &cluster))
                .is_some()
            {
                return true;
            }
            cluster = plan::deployed(specs, cluster);
        }
        false
    }
}

fn merge(members: &[Member]) -> Specs {
    if let [only] = members {
        return only.specs.clone();
    }
    let mut all = Specs::default();
    for (index, Member { specs, .. }) in members.iter().enumerate() {
        // The planner deploys services in the order of their keys.
        let services = specs.services.iter();
        all.services
            .extend(services.map(|(key, spec)| (format!("{index:06} {key}"), spec.clone())));
        for (name, network) in &specs.networks {
            all.networks.entry(name.clone()).or_insert_with(|| network.clone());
        }
        all.external_networks.extend(specs.external_networks.iter().cloned());
    }
    all.external_networks.retain(|name| !all.networks.contains_key(name));
    all.external_networks.sort();
    all.external_networks.dedup();
    all
}
