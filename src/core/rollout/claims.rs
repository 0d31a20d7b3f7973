//! Proves that a pending service gets none of the capacity that an update frees.
//!
//! Freed capacity goes to the first tasks that fit. If the smaller tasks ahead of a service are
//! enough to use all of it, that service does not have to be simulated.

use crate::scheduler::{Demand, Live, VacatedNodes};

/// CPU in billionths, and memory in bytes.
type Amounts = [i64; 2];

/// The index of the CPU in [`Amounts`].
const CPU: usize = 0;
/// The index of the memory in [`Amounts`].
const MEMORY: usize = 1;

/// The pending services selected so far, with the share of the freed capacity that each one takes
/// before a later service gets any.
pub(super) struct CapacityClaims<'c> {
    vacated: &'c VacatedNodes<'c>,
    /// The free capacity of all vacated nodes together. `most` is the maximum on a single node.
    total: Amounts,
    most: Amounts,
    all: Vec<Claim<'c>>,
}

struct Claim<'c> {
    /// The position in the scheduling order.
    turn: usize,
    demand: &'c Demand<'c>,
    /// Whether the service is eligible for every vacated node.
    is_everywhere: bool,
    /// The fraction of the total free CPU and memory that all its pending tasks would take.
    of_total: [f64; 2],
    /// A lower bound on the fraction of one node's free capacity that the service takes before it
    /// reaches `max_replicas_per_node`. `None` if the limit cannot be reached.
    of_node: Option<[f64; 2]>,
}

impl<'c> CapacityClaims<'c> {
    pub(super) fn new(vacated: &'c VacatedNodes<'c>) -> Self {
        let mut total = [0_i64; 2];
        let mut most = [0; 2];
        for (_, node) in &vacated.nodes {
            for (at, free) in [node.nano_cpus, node.memory_bytes].into_iter().enumerate() {
                let free = free.unwrap_or(i64::MAX).max(0);
                total[at] = total[at].saturating_add(free);
                most[at] = most[at].max(free);
            }
        }
        Self { vacated, total, most, all: Vec::new() }
    }

    /// Records a simulated service that has `waiting` pending tasks.
    pub(super) fn add(&mut self, turn: usize, demand: &'c Demand<'c>, live: &Live, waiting: usize) {
        // Such a task can be rejected by a node that accepts a larger one, so it proves nothing.
        if !demand.generic.is_empty() || !demand.host_ports.is_empty() {
            return;
        }

        let own =
            self.vacated.nodes.iter().map(|(node, _)| live.on(*node)).max().unwrap_or_default();
        let part = |tasks: u64, of: Amounts| {
            [CPU, MEMORY].map(|at| tasks as f64 * amounts(demand)[at] as f64 / of[at].max(1) as f64)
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

    /// Whether a service that is scheduled at `turn` or later is certain to get no task placed.
    pub(super) fn exclude(&self, turn: usize, demand: &Demand) -> bool {
        let wanted = amounts(demand);
        if !is_within(wanted, self.most) {
            return true;
        }

        let smaller_ahead = self
            .all
            .iter()
            .filter(|claim| claim.turn < turn && is_within(amounts(claim.demand), wanted))
            .filter(|claim| claim.is_everywhere || claim.demand.allows_the_same_nodes(demand));
        use_all_capacity(smaller_ahead)
    }
}

/// Whether these claims leave no room for a later task that is at least as large as theirs.
///
/// If a node accepts that task, it would also have accepted the smaller tasks ahead of it. So each
/// of those services has either placed all its tasks or reached its limit on that node. The former
/// fit in the total capacity, and the latter in the capacity of that node. Each group's fractions
/// therefore add up to at most 1.
fn use_all_capacity<'c>(claims: impl Iterator<Item = &'c Claim<'c>>) -> bool {
    let mut unlimited = [0.0; 2];
    let mut limited = [0.0; 2];

    for claim in claims {
        for resource in [CPU, MEMORY] {
            let of_total = claim.of_total[resource];
            match claim.of_node {
                Some(of_node) => limited[resource] += of_node[resource].min(of_total),
                None => unlimited[resource] += of_total,
            }
            if unlimited[resource] > 1.0 || unlimited[resource] + limited[resource] > 2.0 {
                return true;
            }
        }
    }
    false
}

fn amounts(demand: &Demand) -> Amounts {
    [demand.nano_cpus, demand.memory_bytes]
}

fn is_within(one: Amounts, other: Amounts) -> bool {
    one[CPU] <= other[CPU] && one[MEMORY] <= other[MEMORY]
}
