//! Predicts whether `docker service update --force` spreads the tasks of a service again.
//!
//! With `order: start-first`, Swarm still counts an old task when it places the new one. Two tasks on one node can
//! therefore both move to the other node.

use std::cmp::Reverse;

use crate::cluster::Cluster;
use crate::cluster::running::shortfall::{constraints, takes_global_task};
use crate::plan::{PlannedService, is_pending, is_running};
use crate::scheduler::{self, Options};
use crate::swarm::spec::{Mode, ReplicatedMode, ServiceSpec};

/// The number of nodes that the prediction for one service may visit.
const MAX_WORK: usize = 1_000_000;

/// A service whose tasks a forced update may leave on too few nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnevenUpdate {
    /// The index of the service.
    pub service: usize,
    /// The number of replicas to which it can be scaled, and from which scaling back spreads it. `None` if the extra
    /// tasks do not fit, or if placement preferences decide, which scaling down ignores.
    pub scale_up_to: Option<u64>,
}

/// The tasks on a node that can run the service.
#[derive(Clone, Copy, Debug, Default)]
struct NodeLoad {
    old: usize,
    new: usize,
    /// The tasks of other services.
    foreign: usize,
}

/// Finds the services whose tasks `docker service update --force` may fail to spread evenly over the nodes.
///
/// The alternative is to scale up, which fills the emptier nodes, and back down, which removes tasks from the crowded
/// ones. Each result has the number of replicas to scale up to, if that works.
///
/// `forced` has the indexes of the services to check. `settled` has the nodes with the tasks of all `services`.
pub(super) fn uneven_updates(
    forced: &[usize],
    services: &[PlannedService],
    settled: &Cluster,
    options: &Options,
) -> Vec<UnevenUpdate> {
    let totals = tasks_per_node(services.iter(), settled);
    let mut scaled: Vec<(usize, ServiceSpec)> = Vec::new();
    // Only `start-first` is checked: Swarm then still counts the old tasks when it chooses a node for a new one.
    for &index in forced.iter().filter(|it| counts_old_tasks(&services[**it])) {
        let service = &services[index];
        let own = tasks_per_node(std::iter::once(service), settled);
        let nodes = settled.nodes.iter().zip(own.iter().zip(&totals));
        // The nodes that count are active and meet the constraints, just like those that would get a global task.
        let loads: Vec<NodeLoad> = nodes
            .filter(|(node, _)| takes_global_task(node, constraints(service.spec)))
            .map(|(_, (&old, total))| NodeLoad { old, new: 0, foreign: total - old })
            .collect();

        let tasks_to_move = misplaced(loads.iter().map(|it| it.old));
        let parallelism = service.spec.update_config.as_ref().map_or(1, |it| it.parallelism);
        if tasks_to_move > 0 && may_stay_uneven(loads, parallelism) {
            let replicas = Some(service.wanted() + tasks_to_move as u64);
            let mode = Mode::Replicated(ReplicatedMode { replicas });
            scaled.push((index, ServiceSpec { mode, ..service.spec.clone() }));
        }
    }
    check_scaling(&scaled, services, settled, options)
}

/// Whether the old tasks of a service still run while Swarm places their replacements, and it has several.
pub(super) fn counts_old_tasks(service: &PlannedService) -> bool {
    service.spec.starts_first()
        && matches!(service.spec.mode, Mode::Replicated(_))
        && service.wanted() > 1
}

fn tasks_per_node<'a>(
    services: impl Iterator<Item = &'a PlannedService<'a>>,
    cluster: &Cluster,
) -> Vec<usize> {
    let mut counts = vec![0; cluster.nodes.len()];
    let running = services.flat_map(|it| &it.tasks).filter(|it| is_running(it));
    running.filter_map(|it| it.node).for_each(|it| counts[it as usize] += 1);
    counts
}

/// Returns the number of tasks that have to move, so that the `counts` of two nodes differ by at most one.
fn misplaced(counts: impl ExactSizeIterator<Item = usize> + Clone) -> usize {
    let (tasks, nodes): (usize, usize) = (counts.clone().sum(), counts.len().max(1));
    let too_many: usize = counts.clone().map(|it| it.saturating_sub(tasks.div_ceil(nodes))).sum();
    let too_few: usize = counts.map(|it| (tasks / nodes).saturating_sub(it)).sum();
    too_many.max(too_few)
}

/// Whether a forced `start-first` update can leave the tasks unevenly spread. This replaces them in batches of
/// `parallelism`, and makes the unlucky choice wherever Swarm chooses randomly.
fn may_stay_uneven(mut loads: Vec<NodeLoad>, parallelism: u64) -> bool {
    let mut remaining: usize = loads.iter().map(|it| it.old).sum();
    // Assume the worst if the simulation would take too long.
    if remaining.saturating_mul(loads.len()) > MAX_WORK {
        return true;
    }

    // `parallelism: 0` updates all tasks at once.
    let at_once = usize::try_from(parallelism).ok().filter(|it| *it > 0).unwrap_or(usize::MAX);
    while remaining > 0 {
        let batch = at_once.min(remaining);
        for _ in 0..batch {
            // Swarm prefers few tasks of the service, and then few tasks of any service. Among equal nodes, the
            // unlucky choice is the one that already has the most new tasks.
            let best =
                loads.iter_mut().min_by_key(|it| (it.old + it.new, it.foreign, Reverse(it.new)));
            if let Some(node) = best {
                node.new += 1;
            }
        }
        for _ in 0..batch {
            // Assume that it is worst to stop the old tasks of a crowded node last: it is then passed over the longest.
            let first = loads.iter_mut().filter(|it| it.old > 0).min_by_key(|it| it.old);
            if let Some(node) = first {
                node.old -= 1;
            }
        }
        remaining -= batch;
    }
    misplaced(loads.iter().map(|it| it.new)) > 0
}

/// Checks for each of the `scaled` services whether scaling it up and back down would spread its tasks. Each entry
/// has the index of a service, and its spec with more replicas. They are scheduled together, because they share the
/// nodes.
fn check_scaling(
    scaled: &[(usize, ServiceSpec)],
    services: &[PlannedService],
    settled: &Cluster,
    options: &Options,
) -> Vec<UnevenUpdate> {
    if scaled.is_empty() {
        return Vec::new();
    }

    let mut specs: Vec<&ServiceSpec> = services.iter().map(|it| it.spec).collect();
    for (index, spec) in scaled {
        specs[*index] = spec;
    }
    let schedule = scheduler::schedule(&specs, settled, options);

    let describe = |(index, spec): &(usize, ServiceSpec)| {
        let tasks = &schedule.services[*index].tasks;
        let has_preferences =
            spec.task_template.placement.iter().any(|it| !it.preferences.is_empty());
        // Scaling down ignores placement preferences, and an extra task that stays pending spreads nothing.
        let works = !has_preferences && !tasks.iter().any(is_pending);
        let replicas = tasks.iter().filter(|it| is_running(it)).count() as u64;
        UnevenUpdate { service: *index, scale_up_to: works.then_some(replicas) }
    };
    scaled.iter().map(describe).collect()
}

#[cfg(test)]
mod tests {
    use super::{NodeLoad, may_stay_uneven, misplaced};

    fn nodes(old: &[usize], foreign: &[usize]) -> Vec<NodeLoad> {
        old.iter().zip(foreign).map(|(&old, &foreign)| NodeLoad { old, new: 0, foreign }).collect()
    }

    #[test]
    fn two_tasks_can_both_move_to_the_emptier_node() {
        assert!(may_stay_uneven(nodes(&[2, 0], &[3, 0]), 1));
        assert!(may_stay_uneven(nodes(&[2, 0], &[0, 0]), 1));
        assert!(!may_stay_uneven(nodes(&[2, 0], &[0, 3]), 1));
        assert!(!may_stay_uneven(nodes(&[2, 0, 0], &[3, 0, 0]), 1));
    }

    #[test]
    fn only_the_surplus_has_to_move() {
        for (counts, expected) in [(&[2, 0][..], 1), (&[4, 0], 2), (&[2, 2, 0], 1), (&[2, 1], 0)] {
            assert_eq!(misplaced(counts.iter().copied()), expected, "{counts:?}");
        }
    }
}
