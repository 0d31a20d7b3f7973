//! Chooses the orders of services that a search tries.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::scheduler::choice::TieBreaker;
use crate::scheduler::search::{SchedulingTrial, SearchSpace, contention};

/// The largest number of services for which every permutation is tried.
const MAX_PERMUTED_SERVICES: usize = 4;
/// One in this many random trials keeps the most promising order, and varies only the ties.
const PROMISING_ORDER_INTERVAL: u64 = 4;

impl SearchSpace<'_> {
    /// Returns up to `count` different orders with ties broken by name, the default order first.
    pub(super) fn trials_by_name(&self, count: usize) -> impl Iterator<Item = SchedulingTrial> {
        let is_few = self.active.len() <= MAX_PERMUTED_SERVICES;
        let mut orders = if is_few { permutations(&self.active) } else { Vec::new() };
        if !is_few || orders.len() > count {
            let promising = self.most_constrained_first();
            let reversed = promising.iter().rev().copied().collect();
            orders = vec![self.active.clone(), promising.clone(), reversed];
            orders.extend((orders.len()..count).map(|seed| shuffled(&promising, seed as u64)));
        }

        let mut seen = BTreeSet::new();
        let orders = orders.into_iter().map(|order| self.grouped_by_stack(order));
        orders.filter(move |order| seen.insert(order.clone())).map(with_ties_by_name)
    }

    /// Returns the order that is most likely to fit if `should_fit`, and otherwise the least likely.
    pub(super) fn extreme_trial(&self, should_fit: bool) -> SchedulingTrial {
        let mut order = self.most_constrained_first();
        if !should_fit {
            order.reverse();
        }
        with_ties_by_name(self.grouped_by_stack(order))
    }

    /// Returns `count` trials with random ties. They shuffle the most promising order instead of the
    /// alphabetical one, so that renaming a service does not change the sample.
    pub(super) fn random_trials(&self, count: usize) -> impl Iterator<Item = SchedulingTrial> {
        let promising = self.most_constrained_first();
        (0..count as u64).map(move |number| {
            let seed = number << u32::BITS;
            let keeps_order = number % PROMISING_ORDER_INTERVAL == 0;
            let order = if keeps_order { promising.clone() } else { shuffled(&promising, seed) };
            let ties = (seed + 1..).map(TieBreaker::random);
            SchedulingTrial { steps: self.grouped_by_stack(order).into_iter().zip(ties).collect() }
        })
    }

    /// Returns the order that is most likely to fit: global services, then those with the fewest
    /// suitable nodes, then those with the largest tasks.
    fn most_constrained_first(&self) -> Vec<usize> {
        let mut state = self.state.clone();
        let mut order = self.active.clone();
        order.sort_by_cached_key(|&index| {
            let service = &self.services[index];
            let demand = &service.demand;
            let can_choose_node = service.nodes.is_empty();
            let suitable_nodes = contention::spare_resources(&mut state, demand).len();
            let size = (demand.memory_bytes, demand.nano_cpus, service.pending());
            (!demand.can_compete(), can_choose_node, suitable_nodes, Reverse(size))
        });
        order
    }

    /// Rearranges an `order` of service indexes into one that can really happen, in which each stack is deployed as a
    /// whole.
    ///
    /// A *sequence* is a set of stacks whose order is known, as when one script deploys them. Those keep their order,
    /// but stacks of different sequences can be interleaved in any way.
    fn grouped_by_stack(&self, mut order: Vec<usize>) -> Vec<usize> {
        // If one script deploys all stacks, their order is fixed.
        if self.positions.windows(2).all(|pair| pair[0].sequence == pair[1].sequence) {
            order.sort_by_key(|&index| self.positions[index].stack);
            return order;
        }

        let mut sequences: BTreeMap<usize, BTreeSet<usize>> = BTreeMap::new();
        // Each stack earns its sequence one turn, at the position of its first service in `order`.
        let mut turns = Vec::new();
        for position in order.iter().map(|&index| self.positions[index]) {
            if sequences.entry(position.sequence).or_default().insert(position.stack) {
                turns.push(position.sequence);
            }
        }

        // Each turn goes to the earliest stack of its sequence that has had none.
        let stacks = turns.iter().filter_map(|sequence| sequences.get_mut(sequence)?.pop_first());
        let turn_of_stack: BTreeMap<usize, usize> = stacks.zip(0..).collect();
        order.sort_by_cached_key(|&index| {
            let position = self.positions[index];
            // Services that are scaled up after all deploys come last.
            (position.is_after_all(), turn_of_stack[&position.stack])
        });
        order
    }

    /// Returns the services that Docker can create next, after those in `trial`.
    pub(super) fn next_services(&self, trial: &SchedulingTrial) -> Vec<usize> {
        let mut remaining = self.active.clone();
        remaining.retain(|index| trial.steps.iter().all(|(done, _)| done != index));

        let current_stack = trial.steps.last().map(|(index, _)| self.positions[*index].stack);
        let must_wait = |own: usize, other: usize| {
            let own = self.positions[own];
            let other = self.positions[other];
            let is_in_progress = Some(other.stack) == current_stack && other.stack != own.stack;
            is_in_progress || own.follows(other)
        };
        let is_next = |&own: &usize| !remaining.iter().any(|&other| must_wait(own, other));
        remaining.iter().copied().filter(is_next).collect()
    }
}

fn with_ties_by_name(order: Vec<usize>) -> SchedulingTrial {
    SchedulingTrial { steps: order.into_iter().map(|index| (index, TieBreaker::ByName)).collect() }
}

fn shuffled(order: &[usize], seed: u64) -> Vec<usize> {
    let mut order = order.to_vec();
    TieBreaker::random(seed).arrange(&mut order);
    order
}

/// Returns all orders of `items`, starting with the given one.
fn permutations(items: &[usize]) -> Vec<Vec<usize>> {
    let mut found = vec![Vec::new()];
    for &next in items {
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
