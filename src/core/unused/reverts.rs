//! Finds the objects that the revert of a failing service might need.
//!
//! Any deploy overwrites the previous spec of a service, and a crash loop erases its last good task within a minute.
//! After that, nothing in the swarm says which objects the working version had.

use serde_json::Value;

use crate::cluster::running::{DeployedState, RunningService};
use crate::cluster::snapshot::Snapshot;
use crate::stack::Object;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::TaskSpec;
use crate::unused::{Swarm, Unused};

/// A service whose tasks fail or cannot start.
#[derive(Debug)]
pub(super) struct FailingService {
    pub(super) name: String,
    stack: Option<String>,
    /// The version that served last, if Swarm still knows it.
    last_good: Option<TaskSpec>,
}

impl FailingService {
    /// Returns the failing services of a swarm, sorted by name.
    pub(super) fn all(swarm: &Swarm, nodes: &[Value], now: u64) -> Vec<Self> {
        let mut snapshot = Snapshot {
            nodes: Some(nodes.to_vec()),
            services: Some(swarm.services.clone()),
            tasks: Some(swarm.tasks.clone()),
            ..Snapshot::default()
        };
        snapshot.reduce_tasks(now);

        let running = DeployedState::of_snapshot(&snapshot);
        running.services.values().filter(|it| it.is_failing()).map(|it| Self::of(it)).collect()
    }

    fn of(service: &RunningService) -> Self {
        Self {
            name: service.spec.name.clone(),
            stack: service.spec.labels.get(NAMESPACE_LABEL).cloned(),
            last_good: service.versions().last_good().cloned(),
        }
    }

    /// Whether going back to a working version might need the object.
    pub(super) fn may_need(&self, object: &Unused) -> bool {
        let Some(good) = &self.last_good else {
            // Nobody can read a secret back to create it again, so even those of other stacks stay.
            return object.object == Object::Secret
                || object.stack.is_none()
                || object.stack == self.stack;
        };

        let container = &good.container_spec;
        container.secrets.iter().any(|it| it.id == object.id)
            || container.configs.iter().any(|it| it.id == object.id)
            || good.networks.iter().any(|it| it.target == object.id)
    }
}
