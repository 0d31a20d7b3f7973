//! Detects tasks that are scheduled on a node that then refuses to create their container.

use crate::cluster::Cluster;
use crate::plan::service::{PlannedService, is_running};
use crate::scheduler::TaskDisposition;
use crate::swarm::facts::SpecFacts;
use crate::swarm::node::{Rejection, has_too_few_cpus, rejection};

/// One CPU, in the Engine API's unit of billionths.
const CPU: i64 = 1_000_000_000;

/// Swarm's message for a task whose image the node cannot pull.
const NO_SUCH_IMAGE: &str = "No such image";

/// Records the reason if every eligible node would reject the new tasks of a service of the stack.
pub(super) fn record(service: &mut PlannedService, cluster: &Cluster, facts: &SpecFacts) {
    if !starts_tasks(service) {
        return;
    }

    let unknown = facts.of(service.spec).unknown.as_ref();
    let is_certain =
        |it: &Rejection| unknown.is_none_or(|unknown| !unknown.names.occur_in(&it.to_string()));
    service.rejected =
        rejection(service.spec).filter(is_certain).or_else(|| cpus(service, cluster));
    // `Plan::problems` gets no facts, so it needs this message. Pending tasks keep theirs, and are a problem anyway.
    if facts.of(service.spec).lacks_image {
        service.message.get_or_insert_with(|| NO_SUCH_IMAGE.to_owned());
    }
}

/// Checks whether the CPU limit exceeds the CPUs of every eligible node. The scheduler ignores
/// limits, but it avoids nodes after repeated failures, so one node that is large enough suffices.
fn cpus(service: &PlannedService, cluster: &Cluster) -> Option<Rejection> {
    let used = || service.tasks.iter().filter(|it| is_running(it)).filter_map(|it| it.node);
    let nodes = service.why.as_ref().map(|it| it.candidates.clone());
    let nodes = nodes.unwrap_or_else(|| used().collect());
    let cpus = |index: &u32| {
        cluster.nodes.get(*index as usize)?.nano_cpus.as_ref().map(|nano_cpus| nano_cpus.value)
    };
    let cpus: Option<Vec<i64>> = nodes.iter().map(cpus).collect();
    let most = cpus?.into_iter().max()?;
    has_too_few_cpus(most, service.spec).then_some(Rejection::Cpus(most / CPU))
}

/// Returns whether the deploy gives new tasks of the service to nodes.
fn starts_tasks(service: &PlannedService) -> bool {
    let has_new_task = service.tasks.iter().any(|it| it.fate == TaskDisposition::Placed);
    service.key.is_some() && !service.is_refused() && has_new_task
}

impl PlannedService<'_> {
    /// Returns whether the new tasks need an image that the registry does not have.
    pub fn lacks_image(&self, facts: &SpecFacts) -> bool {
        let is_recorded = self.message.as_deref() == Some(NO_SUCH_IMAGE);
        is_recorded || (starts_tasks(self) && facts.of(self.spec).lacks_image)
    }

    /// Returns whether the nodes reject every new task, because of its spec or its image.
    pub fn is_rejected(&self, facts: &SpecFacts) -> bool {
        self.rejected.is_some() || self.lacks_image(facts)
    }

    /// Returns the error with which the nodes reject the new tasks, if they do.
    pub fn rejection_message(&self, facts: &SpecFacts) -> Option<String> {
        let of_spec = self.rejected.as_ref().map(ToString::to_string);
        of_spec.or_else(|| self.lacks_image(facts).then(|| NO_SUCH_IMAGE.to_owned()))
    }
}
