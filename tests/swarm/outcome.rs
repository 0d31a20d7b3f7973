//! Compares the real placement of tasks with the placements that the scheduler considers possible.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::scheduler::{self, Deploy, Options, Schedule, TaskDisposition};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::swarm::docker::{self, TURNED_AWAY};

/// The placement of one service.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outcome {
    /// The number of tasks on each node.
    pub nodes: BTreeMap<String, u64>,
    /// The number of unassigned tasks for each error message.
    pub pending: BTreeMap<String, u64>,
    /// The error messages of tasks that are pending on a specific node, by node.
    pub pending_on: BTreeMap<String, String>,
}

/// The placement of each service, by name.
pub type Outcomes = BTreeMap<String, Outcome>;

/// Returns the placement of the real tasks.
pub fn real<'a>(services: impl IntoIterator<Item = &'a str>, tasks: &[docker::Task]) -> Outcomes {
    let mut found: Outcomes =
        services.into_iter().map(|it| (it.to_owned(), Outcome::default())).collect();
    for task in tasks.iter().filter(|it| it.counts()) {
        let outcome = found.entry(task.service.clone()).or_default();
        match (&task.node, task.state == "pending" || task.is_turned_away()) {
            (Some(node), false) => *outcome.nodes.entry(node.clone()).or_default() += 1,
            (Some(node), true) => {
                _ = outcome.pending_on.insert(node.clone(), task.error.clone());
            }
            (None, _) => *outcome.pending.entry(task.error.clone()).or_default() += 1,
        }
    }
    found
}

/// Returns the placement that the schedule predicts.
pub fn planned(schedule: &Schedule, cluster: &Cluster) -> Outcomes {
    let mut found = Outcomes::new();
    for service in &schedule.services {
        let outcome = found.entry(service.name.to_owned()).or_default();
        for task in &service.tasks {
            let node = task.node.map(|it| cluster.nodes[it as usize].hostname.value.clone());
            match (&task.fate, node) {
                (TaskDisposition::Placed | TaskDisposition::Kept, Some(node)) => {
                    *outcome.nodes.entry(node).or_default() += 1;
                }
                (TaskDisposition::Pending(_), node) => {
                    let message = service.sentence_of(task).unwrap().to_string();
                    match node {
                        Some(node) => _ = outcome.pending_on.insert(node, message),
                        None => *outcome.pending.entry(message).or_default() += 1,
                    }
                }
                _ => {}
            }
        }
    }
    found
}

/// The number of random seeds to try when searching for a placement.
const SEEDS: u64 = 6_000;

/// Searches for an order of services and tie-breaks that produces `wanted`. If there is none, the
/// error has up to five placements that were found instead.
pub fn may_be(
    wanted: &Outcomes,
    services: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
) -> Result<(), Vec<Outcomes>> {
    let orders = permutations(services.len(), 24);
    let mut others = BTreeSet::new();
    for seed in 0..SEEDS {
        let order = &orders[(seed / 2) as usize % orders.len()];
        let services: Vec<_> = order.iter().map(|&it| services[it]).collect();
        let deploy = if seed % 2 == 0 { Deploy::Together } else { Deploy::Sequential };
        let options = Options { deploy, ..options.clone() };
        let schedule = scheduler::by_lot(&services, cluster, &options, seed);
        let mut found = planned(&schedule, cluster);
        turn_away(&mut found, wanted);
        if found == *wanted {
            return Ok(());
        }
        if others.len() < 5 {
            others.insert(found);
        }
    }
    Err(others.into_iter().collect())
}

/// Replaces the predicted "insufficient resources" with `TURNED_AWAY` for tasks that really have
/// that error. The manager rejects such a pending task when the node is next updated, for example
/// when it joins an overlay network.
pub fn turn_away(outcomes: &mut Outcomes, real: &Outcomes) {
    for (service, outcome) in outcomes {
        for (node, message) in &mut outcome.pending_on {
            let seen = real.get(service).and_then(|it| it.pending_on.get(node));
            let is_turned_away = seen.is_some_and(|it| it == TURNED_AWAY);
            if is_turned_away && message == "insufficient resources on 1 node" {
                TURNED_AWAY.clone_into(message);
            }
        }
    }
}

/// Returns up to `limit` permutations of `0..count`.
fn permutations(count: usize, limit: usize) -> Vec<Vec<usize>> {
    let mut found = vec![Vec::new()];
    for next in 0..count {
        let longer = found.iter().flat_map(|shorter: &Vec<usize>| {
            (0..=shorter.len()).map(move |at| {
                let mut order = shorter.clone();
                order.insert(at, next);
                order
            })
        });
        found = longer.collect();
        found.truncate(limit);
    }
    found
}
