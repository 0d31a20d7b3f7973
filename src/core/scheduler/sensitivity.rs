//! Finds results that depend on Swarm's random tie-breaking or on the order of the services.

use crate::cluster::Cluster;
use crate::scheduler::choice::Choice;
use crate::scheduler::contention::is_contention_free;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::run::{Run, Service};
use crate::scheduler::schedule::{Deploy, Options, Schedule};
use crate::swarm::spec::ServiceSpec;

/// The number of random orders to try.
const RANDOM_ORDERS: u64 = 24;
/// The largest number of services for which every permutation is tried.
const MAX_PERMUTED_SERVICES: usize = 4;

/// Returns, for each service in `schedule`, whether Swarm could also put different numbers of tasks
/// on the nodes or leave a different number pending.
///
/// This samples other ways to break ties. `true` is therefore certain, while `false` can miss a
/// rare outcome.
pub fn varies(
    services: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
    schedule: &Schedule,
) -> Vec<bool> {
    let mut varies = vec![false; schedule.services.len()];
    let empty = EmptyCluster::for_services(cluster, services, options);
    let orders = (0..RANDOM_ORDERS).map(Choice::random);

    for choice in std::iter::once(Choice::Reverse).chain(orders) {
        let other = empty.try_out(services, options, choice);
        for (index, service) in schedule.services.iter().enumerate() {
            let other = &other.services[index];
            varies[index] =
                varies[index] || service.live != other.live || service.pending() != other.pending();
        }
        if varies.iter().all(|it| *it) {
            break;
        }
    }
    varies
}

/// Like [`schedule`](crate::scheduler::schedule()), but breaks ties randomly with the seed `lot`.
pub fn by_lot<'a>(
    services: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &'a Options,
    seed: u64,
) -> Schedule<'a> {
    Run::new(services, EmptyCluster::new(cluster), options, Choice::random(seed))
        .deploy(options)
        .finish()
}

/// Two deploy orders that leave different numbers of tasks pending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderMatters {
    /// The better order, as indexes into the given list of services.
    pub better: Vec<usize>,
    /// The number of tasks that the better order leaves pending.
    pub better_pending: usize,
    pub worse: Vec<usize>,
    pub worse_pending: usize,
    /// The pending tasks of the worse order, as `(service index, number of tasks)`.
    pub waiting: Vec<(usize, usize)>,
    /// The number of orders that were tried. For a small stack these are all permutations.
    pub tried: usize,
    /// The number of tried orders that leave more tasks pending than the better order.
    pub failing: usize,
    /// Whether ties between nodes were also broken randomly. If so, the worse order fails only some
    /// of the time.
    pub is_luck: bool,
}

/// Checks whether the number of pending tasks depends on the order in which the services are
/// deployed, which is random in Docker. Also finds orders that fail only with unlucky tie-breaking.
/// Returns `None` if all tried orders give the same number.
pub fn order_matters(
    services: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
) -> Option<OrderMatters> {
    if is_contention_free(services, cluster, options) {
        return None;
    }

    let options = Options { deploy: Deploy::Sequential, ..options.clone() };
    let empty = &EmptyCluster::for_services(cluster, services, &options);
    let tried: Vec<Trial> = orders(services)
        .into_iter()
        .map(|order| Trial::of(order, services, empty, &options, Choice::ByName))
        .collect();
    matters(&tried).or_else(|| compare_random_trials(services, empty, &options))
}

/// Returns the deploy orders to try, starting with the order by name: all permutations for a small
/// stack, and otherwise a sample without duplicates.
fn orders(services: &[&ServiceSpec]) -> Vec<Vec<usize>> {
    let mut by_name: Vec<usize> = (0..services.len()).collect();
    by_name.sort_by_key(|&it| services[it].name.as_str());
    if services.len() <= MAX_PERMUTED_SERVICES {
        return permutations(&by_name);
    }

    let random = (0..RANDOM_ORDERS).map(Choice::random);
    let mut found: Vec<Vec<usize>> = Vec::new();
    for mut choice in [Choice::ByName, Choice::Reverse].into_iter().chain(random) {
        let mut order = by_name.clone();
        choice.arrange(&mut order);
        if !found.contains(&order) {
            found.push(order);
        }
    }
    found
}

fn permutations(things: &[usize]) -> Vec<Vec<usize>> {
    let mut found = vec![Vec::new()];
    for &next in things {
        let longer = found.iter().flat_map(|order: &Vec<usize>| {
            (0..=order.len()).rev().map(move |at| {
                let mut longer = order.clone();
                longer.insert(at, next);
                longer
            })
        });
        found = longer.collect();
    }
    found
}

/// The result of deploying the services in one order.
struct Trial {
    order: Vec<usize>,
    /// The total number of pending tasks.
    pending: usize,
    /// The pending tasks, as `(service index, number of tasks)`.
    waiting: Vec<(usize, usize)>,
    tasks: usize,
}

impl Trial {
    fn of(
        order: Vec<usize>,
        services: &[&ServiceSpec],
        empty: &EmptyCluster,
        options: &Options,
        choice: Choice,
    ) -> Self {
        let ordered: Vec<_> = order.iter().map(|&it| services[it]).collect();
        let schedule = empty.try_out(&ordered, options, choice);
        let waits = order.iter().zip(&schedule.services).map(|(at, it)| (*at, it.pending()));
        let mut waiting: Vec<_> = waits.filter(|&(_, tasks)| tasks > 0).collect();
        waiting.sort_unstable();

        let pending: usize = schedule.services.iter().map(Service::pending).sum();
        let tasks = pending
            + schedule.services.iter().map(|it| it.old.len() + it.placed.len()).sum::<usize>();
        Self { order, pending, waiting, tasks }
    }
}

/// Returns the first best and the first worst trial, or `None` if all trials are equally good.
fn matters(tried: &[Trial]) -> Option<OrderMatters> {
    let better = tried.iter().min_by_key(|it| it.pending)?;
    let worse = tried.iter().rev().max_by_key(|it| it.pending)?;
    (better.pending < worse.pending).then(|| OrderMatters {
        better: better.order.clone(),
        better_pending: better.pending,
        worse: worse.order.clone(),
        worse_pending: worse.pending,
        waiting: worse.waiting.clone(),
        tried: tried.len(),
        failing: tried.iter().filter(|it| it.pending > better.pending).count(),
        is_luck: false,
    })
}

/// The maximum number of trials with random tie-breaking. Large clusters get fewer.
const MAX_RANDOM_TRIALS: usize = 240;
/// The number of seeds with which an order must succeed to be considered safe.
const CONFIRMATIONS: u64 = 16;

/// The number of tasks and nodes up to which all random trials run. Larger swarms get fewer.
const FULL_TRIAL_SIZE: usize = 100;

/// Searches for an order that leaves more tasks pending with unlucky tie-breaking, and for another
/// order that does well with every tried seed.
fn compare_random_trials(
    services: &[&ServiceSpec],
    empty: &EmptyCluster,
    options: &Options,
) -> Option<OrderMatters> {
    let run_trial = |order: &[usize], seed: u64| {
        Trial::of(order.to_vec(), services, empty, options, Choice::random(seed))
    };

    let mut tried: Vec<Trial> = Vec::new();
    let mut trial_count = if services.len() > 1 { MAX_RANDOM_TRIALS } else { 0 };
    while tried.len() < trial_count {
        let seed = RANDOM_ORDERS + tried.len() as u64;
        let mut order: Vec<usize> = (0..services.len()).collect();
        Choice::random(seed).arrange(&mut order);
        let trial = run_trial(&order, seed);

        let size = trial.tasks + empty.cluster.nodes.len();
        let affordable = MAX_RANDOM_TRIALS * FULL_TRIAL_SIZE / size.max(FULL_TRIAL_SIZE);
        trial_count = trial_count.min(affordable);
        tried.push(trial);
    }

    let mut found = matters(&tried)?;
    let worst =
        |order: &[usize]| (0..CONFIRMATIONS).map(|seed| run_trial(order, seed).pending).max();
    // The best trial may owe its result to the seed and not to the order, so confirm it.
    let better = tried.iter().filter(|it| it.pending == found.better_pending).map(|it| &it.order);
    let safe =
        better.take(CONFIRMATIONS as usize).find(|it| worst(it) == Some(found.better_pending))?;

    found.better.clone_from(safe);
    found.is_luck = true;
    Some(found)
}
