//! Finds the services whose recovery from `--down` or `--drain` depends on Swarm's random order.
//!
//! Swarm schedules the tasks of different services in random order. If the remaining nodes do not have
//! room for all of them, that order decides which tasks stay pending.

use std::collections::{BTreeMap, BTreeSet};

use crate::plan::{Failure, Outcome, Plan, Share, budget};
use crate::scheduler::{Demand, NetworkDrivers, Next, NodeLossSimulator, Options, TieBreaker};
use crate::swarm::spec::{ServiceSpec, Specs};

/// The maximum number of random orders to simulate.
const MAX_ORDERS: usize = 32;

/// Fewer random orders than this are not worth setting up the simulation for each failure.
const LEAST_ORDERS: usize = 16;

/// The number of nodes and tasks that all orders together may visit.
const MAX_WORK: usize = 2_000_000;

impl Plan<'_> {
    /// Returns the indices of the services that recover more tasks in one order than in another, after
    /// the loss in [`Plan::what_if`].
    ///
    /// If `web` and `worker` each lose a task and only one fits elsewhere, the service that Swarm schedules
    /// first gets the room. The orders are only sampled, so the result can miss a service.
    #[doc(hidden)]
    pub fn left_to_chance(&self) -> Vec<usize> {
        self.what_if.as_ref().map_or_default(|it| self.left_to_chance_after(it, MAX_WORK))
    }

    /// Returns the same for each of [`Plan::failures`]. Those in which services compete share the work, so a large and
    /// full swarm gets fewer samples, or none.
    #[doc(hidden)]
    pub fn left_to_chance_by_failure(&self) -> Vec<Vec<usize>> {
        let contested = self.failures.iter().filter(|it| self.can_order_matter(it, &displaced(it)));
        let work = MAX_WORK / contested.count().max(1);
        if work / budget::size(self.cluster, &self.services).max(1) < LEAST_ORDERS {
            return vec![Vec::new(); self.failures.len()];
        }
        self.failures.iter().map(|it| self.left_to_chance_after(it, work)).collect()
    }

    /// Returns the indices of the services that recover more tasks from a `failure` in one order than in another.
    ///
    /// Swarm schedules the replacements in random order. If there is room for only some, that order decides which stay
    /// pending. This samples orders, which together may visit about `max_work` nodes and tasks.
    fn left_to_chance_after(&self, failure: &Failure, max_work: usize) -> Vec<usize> {
        let competing = displaced(failure);
        if !self.can_order_matter(failure, &competing) {
            return Vec::new();
        }

        let settled = self.settled_cluster();
        let specs: Vec<&ServiceSpec> = self.services.iter().map(|it| it.spec).collect();
        let options = Options::of(&Specs::default(), self.cluster);
        let mut lost = failure.nodes.clone();
        lost.sort_unstable();
        lost.dedup();

        let size = budget::size(&settled, &self.services);
        let random_orders = (max_work / size.max(1)).min(MAX_ORDERS);
        // Each has its number of rounds. A fixed order needs one, while the random one differs in every round.
        let orders = [
            (TieBreaker::ByName, 1),
            (TieBreaker::Reverse, 1),
            (TieBreaker::random(1), random_orders),
        ];

        // The fewest and the most tasks of each service that find a new node.
        let mut ranges: BTreeMap<usize, (usize, usize)> = BTreeMap::new();
        for (choice, rounds) in orders {
            let mut standing = NodeLossSimulator::in_order(&specs, &settled, &options, choice);
            for _ in 0..rounds {
                widen_ranges(&mut ranges, &competing, &standing.lose(&lost));
            }
        }

        ranges.into_iter().filter(|(_, (min, max))| min < max).map(|(service, _)| service).collect()
    }

    /// Whether at least two of the `displaced` services need room on a new node, and there might not be enough for all.
    ///
    /// This cheap estimate spares most failures the simulation of many orders. It takes every task to be as large as
    /// the largest. If the nodes of a service can hold all tasks even then, the others cannot crowd it out.
    fn can_order_matter(&self, failure: &Failure, displaced: &BTreeSet<usize>) -> bool {
        let networks = NetworkDrivers::new();
        let demands =
            displaced.iter().map(|it| (*it, Demand::of(self.services[*it].spec, &networks)));
        // Only reservations, host ports and cluster volumes can keep another service's task off a node.
        let rivals: Vec<_> = demands.filter(|(_, it)| it.can_compete()).collect();
        if rivals.len() < 2 {
            return false;
        }

        let tasks: usize = rivals.iter().map(|(it, _)| failure.moves_of(*it).len()).sum();
        let cpus = rivals.iter().map(|(_, it)| it.nano_cpus).max().unwrap_or_default();
        let memory = rivals.iter().map(|(_, it)| it.memory_bytes).max().unwrap_or_default();
        let tasks_that_fit =
            |share: Share, size: i64| match share.free().and_then(|it| it.checked_div(size)) {
                Some(count) => usize::try_from(count).unwrap_or_default().min(tasks),
                // The node's size is unknown, or no task reserves this resource, so it is no limit.
                None => tasks,
            };
        let room_on_node = |node: &u32| {
            let load = &self.loads[*node as usize];
            tasks_that_fit(load.cpus, cpus).min(tasks_that_fit(load.memory, memory))
        };

        let always_fits = |(service, demand): &(usize, Demand)| {
            // The estimate covers only CPUs and memory. The other ways for a node to be full need the simulation.
            let needs_only_room = demand.generic.is_empty()
                && demand.host_ports.is_empty()
                && demand.volumes.is_empty()
                && demand.max_replicas == 0;
            let candidates = self.services[*service].why.iter().flat_map(|it| &it.candidates);
            let remaining = candidates.filter(|it| !failure.nodes.contains(it));
            needs_only_room && remaining.map(room_on_node).sum::<usize>() >= tasks
        };
        !rivals.iter().all(always_fits)
    }
}

/// Returns the services that need a new node after a `failure`.
fn displaced(failure: &Failure) -> BTreeSet<usize> {
    let moves = failure.moves.iter();
    let homeless = moves.filter(|it| matches!(it.outcome, Outcome::To(_) | Outcome::Pending(..)));
    homeless.map(|it| it.service).collect()
}

/// Widens the range of each of `services` to include how many of its `successors` have a node.
fn widen_ranges(
    ranges: &mut BTreeMap<usize, (usize, usize)>,
    services: &BTreeSet<usize>,
    successors: &BTreeMap<(usize, u64), Next>,
) {
    for &service in services {
        let slots = successors.range((service, 0)..=(service, u64::MAX));
        let moved = slots.filter(|(_, next)| matches!(next, Next::On(_))).count();

        let (min, max) = ranges.entry(service).or_insert((moved, moved));
        *min = moved.min(*min);
        *max = moved.max(*max);
    }
}
