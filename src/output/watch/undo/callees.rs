//! Finds the outages that can make a good release crash.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::{DeployedState, RunningService};
use swarm_plan_core::cluster::{TaskState, UpdateState};
use swarm_plan_core::swarm::lifetime::calls;

/// Returns the names of the services that are down, and that a crashing service calls, also through others. The most
/// distant one comes first, as it is the likeliest cause.
pub(super) fn down<'a>(service: &'a RunningService, swarm: &'a DeployedState) -> Vec<&'a str> {
    let versions = service.versions();
    // After a rollback, the current spec is the old one, so the failed task belongs to another version.
    let tasks = if service.update == UpdateState::RollbackCompleted {
        Vec::from_iter(versions.last_failure())
    } else {
        versions.tasks_of(&service.spec.task_template)
    };
    // No other service is to blame for a rejected task, whose program never started.
    if !tasks.iter().any(|it| versions.has_failed(it) && it.state != TaskState::Rejected) {
        return Vec::new();
    }

    // Search breadth-first, so that `reached` is ordered by distance and starts with the service itself.
    let mut seen = BTreeSet::from([&service.spec.name]);
    let mut reached = vec![service];
    let mut next = 0;
    while let Some(&caller) = reached.get(next) {
        let callees =
            swarm.services.values().map(|it| &**it).filter(|it| calls(&caller.spec, &it.spec));
        reached.extend(callees.filter(|it| seen.insert(&it.spec.name)));
        next += 1;
    }

    let callees = reached.into_iter().skip(1).rev();
    callees.filter(|it| it.is_down()).map(|it| it.spec.name.as_str()).collect()
}
