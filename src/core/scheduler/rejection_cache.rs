//! Caches why nodes reject the tasks that are pending.
//!
//! In a full cluster, most of the scheduler's time would go into retrying these tasks. The result
//! of a filter depends only on the demand and on the node, so a retry needs to evaluate only the
//! nodes that have changed. There are two exceptions:
//!
//! - A cluster volume that is attached on one node affects all others. Such demands are not cached.
//! - `max_replicas_per_node` depends on the service, and services with equal demands share an
//!   entry. Entries assume that the service has no tasks, and [`State::rejection_counts`] applies the limit.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{ADMITTED, DynamicFilters};
use crate::scheduler::filter_cache::FilterResults;
use crate::scheduler::filters;
use crate::scheduler::group::{READY, RejectionCounts};
use crate::scheduler::state::{Live, State};
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The filter results of all nodes, for each demand that could not be placed at some point.
#[derive(Clone, Debug, Default)]
pub(super) struct RejectionCache<'a> {
    /// Keyed by [`Demand::fingerprint`]. Clones of a state share an entry until they update it.
    entries: FxHashMap<u64, Arc<Rejections<'a>>>,
    /// A log of the nodes that have changed since the first entry was added.
    changed: Vec<u32>,
}

/// The filter results for one demand, assuming that its service has no tasks.
#[derive(Clone, Debug)]
struct Rejections<'a> {
    demand: Demand<'a>,
    filter_results: Arc<FilterResults>,
    /// For each node, the index of the first filter that rejects it, or [`ADMITTED`].
    first_failure: Vec<u8>,
    /// The number of nodes that each filter rejects.
    refused: RejectionCounts,
    /// The nodes that pass all filters.
    admitted: BTreeSet<u32>,
    /// The length of the prefix of [`RejectionCache::changed`] that this entry reflects.
    applied_changes: usize,
}

impl RejectionCache<'_> {
    /// Records that the filter results of `node` may have changed.
    pub(super) fn touch(&mut self, node: u32) {
        if !self.entries.is_empty() {
            self.changed.push(node);
        }
    }
}

impl<'a> State<'a> {
    /// Starts caching which filter rejects each node for tasks with this `demand`, so that retrying a pending task only
    /// has to check the nodes that have changed. Does nothing if the demand has cluster volumes, or its fingerprint is
    /// already cached.
    pub(crate) fn cache_rejections(&mut self, demand: &Demand<'a>) {
        let key = demand.fingerprint();
        // Attaching a cluster volume on one node can affect the others, so such results can't be cached by node.
        if !demand.volumes.is_empty() || self.rejection_cache.entries.contains_key(&key) {
            return;
        }

        let mut entry = Rejections {
            demand: demand.clone(),
            filter_results: self.filter_results(demand),
            first_failure: vec![READY; self.nodes.len()],
            refused: RejectionCounts::default(),
            admitted: BTreeSet::new(),
            applied_changes: 0,
        };
        // Start with every node counted as not ready, and let `refresh` correct the counts.
        entry.refused[READY as usize] = self.nodes.len();
        entry.refresh(&self.by_name, self);
        self.rejection_cache.entries.insert(key, Arc::new(entry));
    }

    /// Returns the number of nodes that each filter rejects, if `demand` is cached and no node can
    /// accept a task. Otherwise returns `None`.
    pub(crate) fn rejection_counts(
        &mut self,
        demand: &Demand,
        live: &Live,
    ) -> Option<RejectionCounts> {
        let entry = self.cached_rejections(demand)?;
        let limit = demand.max_replicas;
        let is_limited = |node: &u32| limit > 0 && u64::from(live.on(*node)) >= limit;
        entry.admitted.iter().all(is_limited).then(|| {
            let mut refused = entry.refused;
            refused[filters::MAX_REPLICAS] = entry.admitted.len();
            refused
        })
    }

    /// Returns the only nodes that might accept a task, if `demand` is cached and there are at most
    /// `most` of them.
    pub(super) fn admitted_nodes(&mut self, demand: &Demand, most: usize) -> Option<Vec<u32>> {
        let entry = self.cached_rejections(demand)?;
        (entry.admitted.len() <= most).then(|| entry.admitted.iter().copied().collect())
    }

    /// Returns the cache entry for `demand`, if there is one, after bringing it up to date.
    fn cached_rejections(&mut self, demand: &Demand) -> Option<Arc<Rejections<'a>>> {
        if self.rejection_cache.entries.is_empty() {
            return None;
        }

        // The key is only a hash, so the entry can belong to another demand.
        let key = demand.fingerprint();
        let entry = self
            .rejection_cache
            .entries
            .get(&key)
            .filter(|it| it.demand.has_same_requirements(demand))?;
        let changed = &self.rejection_cache.changed[entry.applied_changes..];
        if changed.is_empty() {
            return Some(entry.clone());
        }

        let mut entry = self.rejection_cache.entries.remove(&key)?;
        // If the log is longer than the list of nodes, evaluating every node once is cheaper.
        let nodes = if changed.len() < self.nodes.len() { changed } else { &self.by_name };
        Arc::make_mut(&mut entry).refresh(nodes, self);
        self.rejection_cache.entries.insert(key, entry.clone());
        Some(entry)
    }
}

impl Rejections<'_> {
    /// Updates the cached answer to which filter rejects each node for this demand. `nodes` must include every node
    /// that has changed since the last refresh.
    ///
    /// A pending task is retried often, and this spares checking all nodes each time. Each result is the index of
    /// the first filter that fails, or `ADMITTED`, which is larger than any index. A lost node fails the `READY`
    /// filter. The counts in `refused` become Swarm's `no suitable node` message.
    fn refresh(&mut self, nodes: &[u32], state: &State) {
        let demand = &self.demand;
        let filters = DynamicFilters::of(demand);
        for &node in nodes {
            let static_failure = if state.is_lost(node) {
                READY
            } else {
                self.filter_results.first_failure[node as usize]
            };
            // Filters are numbered in the order in which they run, so the lower one fails first.
            let now =
                static_failure.min(filters.first_rejection(demand, &state.candidate(node, 0)));

            // Move the node from the tally of its previous result to that of the new one.
            let before = std::mem::replace(&mut self.first_failure[node as usize], now);
            if before == now {
                continue;
            }
            match before {
                ADMITTED => _ = self.admitted.remove(&node),
                _ => self.refused[before as usize] -= 1,
            }
            match now {
                ADMITTED => _ = self.admitted.insert(node),
                _ => self.refused[now as usize] += 1,
            }
        }

        // The next refresh needs only the changes that are logged after this point.
        self.applied_changes = state.rejection_cache.changed.len();
    }
}
