//! The stack files of a deploy that is followed: how long it is to take, and whether in the end that runs
//! which they say.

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

/// A stack as its files say it, and the swarm as it is.
pub(super) struct Files {
    declared: Declared,
    cluster: Cluster,
}

impl Files {
    /// Reads both. None where the files cannot be used.
    pub(super) fn read(
        job: &Deploy,
        engine: &Engine,
        global: &Global,
    ) -> Result<Option<Self>, Error> {
        let live = live::asked_for(true, engine, global)?;
        // What only the deploy was given is no reason to differ.
        let inputs = Deploy { live, ..job.without_nodes().with_unknown_variables() }.read()?;
        let cluster = inputs.cluster.clone().filter(|_| refusal::check_inventory(&inputs));
        let Some(cluster) = cluster else { return Ok(None) };
        let running = cluster.running.clone().unwrap_or_default();
        let declared = Declared::read(inputs, &running);
        Ok(declared.map(|declared| Self { declared, cluster }))
    }

    /// For how long the update of each service is to take, in milliseconds.
    pub(super) fn expected(&self) -> BTreeMap<String, u64> {
        let (policy, what_if) = (Policy::default(), WhatIf::default());
        let plan = plan::plan(&plan::Request {
            stack: &self.declared.name,
            specs: &self.declared.specs,
            cluster: &self.cluster,
            policy: &policy,
            what_if: &what_if,
            assumptions: Assumptions::default(),
        });
        let updates = plan.updates.iter().filter_map(|it| {
            let service = plan.services.get(it.service)?;
            Some((service.name.to_owned(), it.course.done_at?))
        });
        updates.collect()
    }

    /// The services that are not what the files say.
    pub(super) fn differences(&self) -> Differences {
        let running = self.cluster.running.as_ref();
        running.map(|it| self.declared.differences(it)).unwrap_or_default()
    }

    /// Whether the manager shows the networks, without which those of a service are not compared.
    pub(super) fn sees_networks(&self) -> bool {
        self.cluster.running.as_ref().is_some_and(|it| !it.unseen.networks)
    }
}
