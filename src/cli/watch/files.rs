//! Uses the stack files of a watched deploy to estimate its duration and to verify its result.

use std::collections::BTreeMap;

use crate::cli::args::Global;
use crate::cli::declared::{Declared, Differences};
use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::refusal;
use crate::cli::swarm_args::Engine;
use crate::cluster::Cluster;
use crate::deploy::Deploy;
use crate::plan::{self, Assumptions, Policy, WhatIf};

/// The services that the stack files declare, and the current state of the swarm.
pub(super) struct DeclaredState {
    declared: Declared,
    cluster: Cluster,
}

impl DeclaredState {
    /// Reads the stack files and queries the swarm. Returns `None` if the files or the swarm's
    /// inventory are invalid.
    pub(super) fn read(
        deploy: &Deploy,
        engine: &Engine,
        global: &Global,
    ) -> Result<Option<Self>, Error> {
        let live = live::asked_for(true, engine, global)?;
        // The deploy may have had variables that are not set here. Treat their values as unknown,
        // so that they do not count as differences.
        let inputs = Deploy { live, ..deploy.without_nodes().with_unknown_variables() }.read()?;
        let cluster = inputs.cluster.clone().filter(|_| refusal::check_inventory(&inputs));
        let Some(cluster) = cluster else { return Ok(None) };
        let running = cluster.running.clone().unwrap_or_default();
        let declared = Declared::read(inputs, &running);
        Ok(declared.map(|declared| Self { declared, cluster }))
    }

    /// Returns the estimated duration of each service's update, in milliseconds.
    pub(super) fn expected_durations(&self) -> BTreeMap<String, u64> {
        let (policy, what_if) = (Policy::default(), WhatIf::default());
        let plan = plan::plan(&plan::Request {
            stack: &self.declared.name,
            specs: &self.declared.specs,
            cluster: &self.cluster,
            policy: &policy,
            what_if: &what_if,
            assumptions: Assumptions::default(),
        });
        let updates = plan.updates.iter().filter_map(|update| {
            let service = plan.services.get(update.service)?;
            Some((service.name.to_owned(), update.course.done_at?))
        });
        updates.collect()
    }

    /// Returns the differences between the running services and the stack files.
    pub(super) fn differences(&self) -> Differences {
        let running = self.cluster.running.as_ref();
        running.map(|it| self.declared.differences(it)).unwrap_or_default()
    }

    /// Whether the manager allows listing networks. If not, the networks of services are not
    /// compared.
    pub(super) fn sees_networks(&self) -> bool {
        self.cluster.running.as_ref().is_some_and(|it| !it.unseen.networks)
    }
}
