//! What is known about the services of a deploy, but is not sent to the manager.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::stack::Stack;
use crate::swarm::env_files::EnvFilePath;
use crate::swarm::spec::{HealthConfig, ServiceSpec};
use crate::swarm::unknown::ServiceUnknowns;

/// The facts about the services of one or more deploys.
#[derive(Clone, Debug, Default)]
pub struct SpecFacts {
    /// The facts about each service, by its name in the swarm.
    services: BTreeMap<String, ServiceFacts>,
    /// Whether `docker stack rm` runs before the deploy.
    pub removes_stack: bool,
    /// Whether the services are deployed in the steps of a safe order, and pruned last.
    pub is_in_steps: bool,
    /// For the earlier side of a comparison, its stack with the contents of its configuration files.
    pub stack: Option<Arc<Stack>>,
}

/// The facts about one service. With the default, its spec says everything.
#[derive(Clone, Debug, Default)]
pub struct ServiceFacts {
    /// The health check that the Engine runs, if the image makes it differ from that of the spec.
    pub health_check: Option<HealthConfig>,
    /// Whether the deploy certainly sends the image without a digest. Otherwise a tag is assumed to
    /// keep the digest that it has in the swarm.
    pub drops_digest: bool,
    /// Whether the nodes cannot pull the image, because the registry does not have it.
    pub lacks_image: bool,
    /// Whether Docker refuses the default of one of its variables. The deploy may set another value.
    pub has_refused_default: bool,
    /// What is unknown about the service. `None` if its stack has no unknown values.
    pub unknown: Option<ServiceUnknowns>,
    /// The service as written, if the spec assumes that unknown values are the same as those that run.
    pub written: Option<Box<(ServiceSpec, ServiceUnknowns)>>,
    /// The constraints that a simulation has added to the spec, in place of those with unknown values.
    pub assumed_constraints: Vec<String>,
    /// Whether its spec omits a label that a node must have, because the labels of the nodes are not known.
    pub needs_unknown_label: bool,
    /// For a job, whether the deploy runs it. `None` if the caller has not said so.
    pub job_run: Option<JobRun>,
    /// Whether `--scale` gives it more replicas. It then gets only the room that the other services leave.
    pub is_scaled_up: bool,
    /// Its env files, if it comes from a stack file.
    pub env_files: Option<Vec<EnvFilePath>>,
    /// Its full name with the placeholders that its key has in the file: `shop_web-{{ zone }}` for `shop_web-ZONE`.
    pub written_name: Option<String>,
}

/// Which run of a job a plan is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobRun {
    /// The deploy starts it, and it has finished by the time that a node fails.
    OfDeploy,
    /// Nothing is deployed, so the tasks in the swarm stay as they are.
    Current,
}

static NO_FACTS: ServiceFacts = ServiceFacts {
    health_check: None,
    drops_digest: false,
    has_refused_default: false,
    lacks_image: false,
    unknown: None,
    written: None,
    needs_unknown_label: false,
    job_run: None,
    is_scaled_up: false,
    env_files: None,
    written_name: None,
    assumed_constraints: Vec::new(),
};

impl ServiceFacts {
    /// What is unknown about the service before any value is assumed.
    pub fn as_written(&self) -> Option<&ServiceUnknowns> {
        self.written.as_deref().map(|(_, unknowns)| unknowns).or(self.unknown.as_ref())
    }

    /// Whether other values than those in the `assumed` spec can replace the tasks.
    pub fn may_restart(&self, assumed: &ServiceSpec) -> bool {
        self.written.as_deref().is_some_and(|(written, unknowns)| {
            let has_part = unknowns.parts.iter().any(|it| it.pointer.starts_with("/TaskTemplate"));
            let [written, assumed] = [written, assumed]
                .map(|it| serde_json::to_string(&it.task_template).unwrap_or_default());
            has_part || (unknowns.names.occur_in(&written) && written != assumed)
        })
    }
}

impl SpecFacts {
    /// No facts about any service.
    pub const NONE: &Self =
        &Self { services: BTreeMap::new(), removes_stack: false, is_in_steps: false, stack: None };

    /// Returns the facts about a service.
    pub fn of(&self, spec: &ServiceSpec) -> &ServiceFacts {
        self.services.get(&spec.name).unwrap_or(&NO_FACTS)
    }

    /// Returns the form in which a report prints the service with this full name. Only `name` identifies it.
    pub fn shown_name<'a>(&'a self, name: &'a str) -> &'a str {
        self.services.get(name).and_then(|it| it.written_name.as_deref()).unwrap_or(name)
    }

    /// Like [`Self::shown_name`], for the `key` with which that name ends.
    pub fn shown_key<'a>(&'a self, name: &'a str, key: &'a str) -> &'a str {
        let prefix = name.strip_suffix(key);
        prefix.and_then(|it| self.shown_name(name).strip_prefix(it)).unwrap_or(key)
    }

    /// Returns the facts about a service, to add to them.
    pub fn entry(&mut self, spec: &ServiceSpec) -> &mut ServiceFacts {
        self.services.entry(spec.name.clone()).or_default()
    }

    /// Adds the facts about the services of another deploy.
    pub fn extend(&mut self, other: &Self) {
        self.services
            .extend(other.services.iter().map(|(name, facts)| (name.clone(), facts.clone())));
    }
}
