//! The resources that other stacks of a swarm reserve before a deploy.

use std::sync::{Arc, OnceLock};

use crate::cluster::Cluster;
use crate::plan;
use crate::scheduler::{self, Options};
use crate::swarm::spec::{ServiceSpec, Specs, TaskSpec};

/// The services of one stack that reserve resources, with only what decides where they run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Claims(Vec<ServiceSpec>);

impl Claims {
    pub(crate) fn of(specs: &Specs) -> Self {
        let reserves = |it: &&ServiceSpec| {
            let reserved =
                it.task_template.resources.as_ref().and_then(|it| it.reservations.as_ref());
            !it.mode.is_job() && reserved.is_some()
        };
        let claim = |it: &ServiceSpec| ServiceSpec {
            name: it.name.clone(),
            mode: it.mode.clone(),
            task_template: TaskSpec {
                resources: it.task_template.resources.clone(),
                placement: it.task_template.placement.clone(),
                ..TaskSpec::default()
            },
            ..ServiceSpec::default()
        };
        Self(specs.services.values().filter(reserves).map(claim).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// The claims of all stacks on one inventory, and which of them precede a deploy.
#[derive(Clone, Debug)]
pub(crate) struct Reserved {
    /// In the order of the deploys.
    all: Arc<[Claims]>,
    /// Whether all of them fit together. One schedule then answers for every deploy.
    all_fit: Arc<OnceLock<bool>>,
    /// Indexes into `all`.
    earlier: Vec<usize>,
}

impl Reserved {
    /// Takes the claims in the order of their deploys.
    pub(crate) fn new(all: Vec<Claims>) -> Self {
        Self { all: all.into(), all_fit: Arc::default(), earlier: Vec::new() }
    }

    /// Returns the reservations for a deploy that follows the claims with these indexes.
    pub(crate) fn of(&self, earlier: Vec<usize>) -> Self {
        Self { earlier, ..self.clone() }
    }

    /// Returns the swarm after the earlier deploys, or `None` if they take no room that is needed.
    pub(super) fn crowd(&self, cluster: &Cluster) -> Option<Cluster> {
        let all_fit = || {
            let services: Vec<_> = self.all.iter().flat_map(|it| &it.0).collect();
            let options = Options { deploy: scheduler::Deploy::Sequential, ..Options::default() };
            scheduler::schedule(&services, cluster, &options)
                .services
                .iter()
                .all(|it| it.pending() == 0)
        };
        if self.earlier.is_empty() || *self.all_fit.get_or_init(all_fit) {
            return None;
        }
        // The planner deploys services in the order of their keys.
        let services = self.earlier.iter().flat_map(|at| &self.all[*at].0).enumerate();
        let services = services.map(|(at, it)| (format!("{at:06}"), it.clone())).collect();
        Some(plan::deployed(&Specs { services, ..Specs::default() }, cluster.clone()))
    }
}
