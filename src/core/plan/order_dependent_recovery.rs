//! Finds the services whose recovery from `--down` or `--drain` depends on Swarm's random order.
//!
//! Swarm schedules the tasks of different services in random order. If the remaining nodes do not have
//! room for all of them, that order decides which tasks stay pending.

use std::collections::{BTreeMap, BTreeSet};

use crate::plan::{Outcome, Plan, budget};
use crate::scheduler::{Next, NodeLossSimulator, Options, TieBreaker};
use crate::swarm::spec::{ServiceSpec, Specs};

/// The maximum number of random orders to simulate.
const MAX_ORDERS: usize = 32;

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
        let Some(failure) = &self.what_if else { return Vec::new() };
        let competing: BTreeSet<usize> = (failure.moves.iter())
            .filter(|it| matches!(it.outcome, Outcome::To(_) | Outcome::Pending(..)))
            .map(|it| it.service)
            .collect();
        // The order of the services only matters if at least two of them need a new node.
        if competing.len() < 2 {
            return Vec::new();
        }

        let settled = self.settled_cluster();
        let specs: Vec<&ServiceSpec> = self.services.iter().map(|it| it.spec).collect();
        let options = Options::of(&Specs::default(), self.cluster);
        let mut lost = failure.nodes.clone();
        lost.sort_unstable();
        lost.dedup();

        let size = budget::size(&settled, &self.services);
        let random_orders = (MAX_WORK / size.max(1)).min(MAX_ORDERS);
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
