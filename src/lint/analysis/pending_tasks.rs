//! Explains the tasks that are pending in a running swarm, without a deploy.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::{self, Assumptions, Plan, Policy, Reason, WhatIf};
use swarm_plan_core::scheduler::{self, Options, Schedule, TaskDisposition};
use swarm_plan_core::swarm::spec::Specs;

/// Explains why tasks are pending in a running swarm, for the report of `watch`. For each of the named `services`, it
/// finds why the nodes refuse another task, and returns what `describe` makes of those reasons.
///
/// A service is left out if our scheduler finds a node for it, because the swarm then knows something that we do not.
/// The result is empty if the tasks are unknown or too many to simulate.
pub fn explain<T>(
    cluster: &Cluster,
    services: &[&str],
    describe: impl Fn(&Plan, &[Reason]) -> T,
) -> BTreeMap<String, T> {
    // Nothing is deployed, so the plan has empty specs, and only schedules what the swarm already has.
    let specs = &Specs::default();
    let policy = &Policy::default();
    let what_if = &WhatIf::default();
    if cluster.tasks.is_none() || plan::too_many_tasks(Vec::new(), cluster).is_some() {
        return BTreeMap::new();
    }

    let assumptions = Assumptions::default();
    let request = &plan::Request { stack: "", specs, cluster, policy, what_if, assumptions };
    let stacks = plan::DeployedStacks::one(specs);
    let plan = plan::brief(request, &stacks, &stacks.search(specs, cluster));

    let options = Options::of(specs, cluster);
    let schedule = scheduler::schedule(&[], cluster, &options);

    let explain_service = |name: &&str| {
        let reasons = match plan.place_of(name).and_then(|it| plan.pending_of(it)) {
            Some(pending) => pending.reasons.clone(),
            // No replica is missing, so the waiting task is an extra one, as during a `start-first` update.
            None => of_extra_task(&schedule, name)?,
        };
        Some(((*name).to_owned(), describe(&plan, &reasons)))
    };
    services.iter().filter_map(explain_service).collect()
}

/// Returns the reasons for a task that no slot lacks: that of a `start-first` update, or the first of a
/// global service that matches no node.
fn of_extra_task(schedule: &Schedule, name: &str) -> Option<Vec<Reason>> {
    let service = schedule.service(name)?;
    let verdicts = schedule.verdicts(service);
    let has_room = service.tasks.iter().any(|it| it.fate == TaskDisposition::Placed)
        || verdicts.iter().any(|it| it.refusals.is_empty());
    (!has_room).then(|| plan::grouped(verdicts))
}
