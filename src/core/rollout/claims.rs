//! What an update frees goes to the first tasks that fit. Where smaller tasks come first and are enough to take
//! all of it, a service gets nothing.

use crate::scheduler::{Demand, Live, Vacated};

/// Billionths of a processor, and bytes.
type Amounts = [i64; 2];

/// The waiting services that are played so far, and how much of the freed room each takes before a later one
/// gets any.
pub(super) struct Claims<'c> {
    vacated: &'c Vacated<'c>,
    /// What is free on all vacated nodes together, and on the emptiest one.
    total: Amounts,
    most: Amounts,
    all: Vec<Claim<'c>>,
}

struct Claim<'c> {
    /// Lower turns are scheduled earlier.
    turn: usize,
    demand: &'c Demand<'c>,
    /// Whether it may run on each of the nodes.
    is_everywhere: bool,
    /// For each amount, the part of the total that all its waiting tasks take.
    of_total: [f64; 2],
    /// The least part of one node's room that it takes before it reaches its limit there; none without a limit.
    of_node: Option<[f64; 2]>,
}

impl<'c> Claims<'c> {
    pub(super) fn new(vacated: &'c Vacated<'c>) -> Self {
        let (mut total, mut most) = ([0_i64; 2], [0; 2]);
        for (_, node) in &vacated.nodes {
            for (at, free) in [node.nano_cpus, node.memory_bytes].into_iter().enumerate() {
                let free = free.unwrap_or(i64::MAX).max(0);
                (total[at], most[at]) = (total[at].saturating_add(free), most[at].max(free));
            }
        }
        Self { vacated, total, most, all: Vec::new() }
    }

    /// Notes a service that is played. `waiting` of its tasks have no node.
    pub(super) fn add(&mut self, turn: usize, demand: &'c Demand<'c>, live: &Live, waiting: usize) {
        // It may be refused where a larger task is not.
        if !demand.generic.is_empty() || !demand.host_ports.is_empty() {
            return;
        }
        let own = self.vacated.nodes.iter().map(|it| live.on(it.0)).max().unwrap_or_default();
        let part = |tasks: u64, of: Amounts| {
            [0, 1].map(|at| tasks as f64 * amounts(demand)[at] as f64 / of[at].max(1) as f64)
        };
        let on_one = demand.max_replicas.saturating_sub(own.into());
        let is_limited = demand.max_replicas > 0 && on_one < waiting as u64;
        self.all.push(Claim {
            turn,
            demand,
            is_everywhere: self.vacated.allows(demand),
            of_total: part(waiting as u64, self.total),
            of_node: is_limited.then(|| part(on_one, self.most)),
        });
    }

    /// Whether a service that comes at this turn, or later, certainly gets no task.
    pub(super) fn exclude(&self, turn: usize, demand: &Demand) -> bool {
        let wanted = amounts(demand);
        let mut ahead = self.all.iter().filter(|it| {
            it.turn < turn
                && is_within(amounts(it.demand), wanted)
                && (it.is_everywhere || it.demand.allows_the_same_nodes(demand))
        });
        // For it to get a node, each one ahead must have placed all its tasks, or reached its limit there. The
        // former share the total, the latter that node's room: together no more than two wholes.
        let (mut unlimited, mut limited) = ([0.0; 2], [0.0; 2]);
        let is_too_much = |it: &Claim| {
            (0..2).any(|at| {
                match it.of_node {
                    Some(of_node) => limited[at] += of_node[at].min(it.of_total[at]),
                    None => unlimited[at] += it.of_total[at],
                }
                unlimited[at] > 1.0 || unlimited[at] + limited[at] > 2.0
            })
        };
        !is_within(wanted, self.most) || ahead.any(is_too_much)
    }
}

fn amounts(demand: &Demand) -> Amounts {
    [demand.nano_cpus, demand.memory_bytes]
}

fn is_within(one: Amounts, other: Amounts) -> bool {
    one[0] <= other[0] && one[1] <= other[1]
}
