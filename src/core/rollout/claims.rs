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

    /// Records a *claim*: the share of the capacity freed by an update that a service would take with its `waiting`
    /// pending tasks. Enough claims prove that nothing is left for later services, which then need no simulation.
    ///
    /// `turn` is the service's position in the scheduling order, and `live` counts its tasks per node.
    pub(super) fn add(&mut self, turn: usize, demand: &'c Demand<'c>, live: &Live, waiting: usize) {
        // A claim assumes that a node with room for a larger task also accepts this one. That is
        // false if the service needs a GPU or a host port, which a node can lack despite its room.
        if !demand.generic.is_empty() || !demand.host_ports.is_empty() {
            return;
        }

        // With `max_replicas_per_node: 3` and at most one live task on each vacated node, each of those nodes can take
        // at least two more tasks. A `max_replicas` of 0 means that there is no limit.
        let live_per_node = self.vacated.nodes.iter().map(|(node, _)| live.on(*node));
        let most_live_on_node = live_per_node.max().unwrap_or_default();
        let tasks_until_limit = demand.max_replicas.saturating_sub(most_live_on_node.into());
        let can_reach_limit = demand.max_replicas > 0 && tasks_until_limit < waiting as u64;

        let per_task = amounts(demand);
        let fraction_taken = |tasks: u64, free: Amounts| {
            [CPU, MEMORY].map(|resource| {
                tasks as f64 * per_task[resource] as f64 / free[resource].max(1) as f64
            })
        };
        // `self.total` is the free capacity of all vacated nodes, and `self.most` is the most that one of them has.
        self.all.push(Claim {
            turn,
            demand,
            is_everywhere: self.vacated.allows(demand),
            of_total: fraction_taken(waiting as u64, self.total),
            of_node: can_reach_limit.then(|| fraction_taken(tasks_until_limit, self.most)),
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

/// Whether the pending services with these `claims` use up the capacity that an update frees, and so leave no room for
/// a later task that is at least as large as theirs.
///
/// The proof is by contradiction. If a node had room for that task, each of the earlier services would have stopped for
/// another reason than room:
///
/// 1. It has placed all its tasks. Those take the fraction `of_total` of all free capacity.
/// 2. It has reached `max_replicas_per_node` on that node. That takes the fraction `of_node` of the node.
///
/// In each of these two groups, the fractions add up to at most 1. Larger sums prove that no node has room.
fn use_all_capacity<'c>(claims: impl Iterator<Item = &'c Claim<'c>>) -> bool {
    let mut unlimited = [0.0; 2];
    let mut limited = [0.0; 2];

    for claim in claims {
        for resource in [CPU, MEMORY] {
            let of_total = claim.of_total[resource];
            match claim.of_node {
                // A service with a limit can be in either group, so it counts with its smaller fraction.
                Some(of_node) => limited[resource] += of_node[resource].min(of_total),
                None => unlimited[resource] += of_total,
            }
            // The services without a limit are all in the first group. Both groups together can hold at most 2.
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
