//! Caches the results of the static filters, and the preference trees.
//!
//! Both depend only on the properties of the nodes, and not on the tasks that run there. They stay
//! valid for a whole simulation, so all services and all clones of a [`State`] can share them.

use crate::cluster::{Cluster, Node};
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::ADMITTED;
use crate::scheduler::filters;
use crate::scheduler::node_kind::has_identity_constraint;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::preference::Preference;
use crate::scheduler::state::State;
use crate::scheduler::tree::TreeShape;
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// The results of the static filters for one demand.
#[derive(Debug)]
pub(super) struct FilterResults {
    /// For each node, the index of the first static filter that rejects it, or [`ADMITTED`].
    pub(super) first_failure: Arc<[u8]>,
    /// The nodes that pass all static filters.
    pub(super) allowed: NodeSet,
}

/// The maximum number of cached preference trees. Stacks use few distinct preferences, and the
/// trees of a large cluster need a lot of memory.
const MAX_SHAPES: usize = 32;
/// The approximate size limit of the cached filter results, in bytes. Without it, pinning each
/// service to its own node would need memory proportional to services times nodes.
const MAX_RESULT_BYTES: usize = 32 << 20;

/// Filter results with the demand that produced them, which is kept to detect hash collisions.
type CachedResults<'a> = (Arc<Demand<'a>>, Arc<FilterResults>);

/// Filter results and preference trees. Valid as long as the properties of the nodes do not change.
#[derive(Clone, Debug, Default)]
pub(super) struct FilterCache<'a> {
    /// Keyed by [`Demand::nodes_fingerprint`].
    results: Arc<FxHashMap<u64, CachedResults<'a>>>,
    shapes: Vec<(Vec<Preference<'a>>, Arc<TreeShape>)>,
}

impl<'a> State<'a> {
    /// Returns a state without tasks that keeps the filter cache. `cluster` must have the same
    /// nodes.
    pub(crate) fn without_tasks(&self, cluster: &'a Cluster) -> Self {
        Self { filter_cache: self.filter_cache.clone(), ..Self::new(cluster) }
    }

    /// Fills the cache for `demand` if there is space, so that clones of the state inherit the
    /// results.
    pub(crate) fn prepare(&mut self, demand: &Demand<'a>) {
        if self.has_cache_space() {
            self.filter_results(demand);
        }
        if !demand.preferences.is_empty() && self.filter_cache.shapes.len() < MAX_SHAPES {
            self.shape(&demand.preferences);
        }
    }

    /// Returns the results of the static filters for `demand`, and caches them. A full cache is
    /// cleared first.
    pub(super) fn filter_results(&mut self, demand: &Demand<'a>) -> Arc<FilterResults> {
        if let Some(cached) = self.cached_filter_results(demand) {
            return cached;
        }

        let results = self.run_static_filters(demand);
        if !self.has_cache_space() {
            self.filter_cache.results = Arc::default();
        }
        let entry = (Arc::new(demand.clone()), results.clone());
        Arc::make_mut(&mut self.filter_cache.results).insert(demand.nodes_fingerprint(), entry);
        results
    }

    /// Whether the cache has space for more filter results.
    fn has_cache_space(&self) -> bool {
        self.filter_cache.results.len() * self.nodes.len() < MAX_RESULT_BYTES
    }

    /// Like [`Self::filter_results`], but does not update the cache.
    pub(super) fn peek_filter_results(&self, demand: &Demand) -> Arc<FilterResults> {
        self.cached_filter_results(demand).unwrap_or_else(|| self.run_static_filters(demand))
    }

    fn cached_filter_results(&self, demand: &Demand) -> Option<Arc<FilterResults>> {
        let (cached_demand, results) =
            self.filter_cache.results.get(&demand.nodes_fingerprint())?;
        cached_demand.allows_the_same_nodes(demand).then(|| results.clone())
    }

    /// Finds the nodes that could take a task with this `demand` if they were empty.
    ///
    /// It runs only the *static* filters, such as constraints and platforms. Unlike free memory, they don't change
    /// with the placed tasks, so the result can be cached. For each node, it has the index of the first filter that
    /// fails, or `ADMITTED`. Nodes of one *kind* agree in role, labels and the like.
    fn run_static_filters(&self, demand: &Demand) -> Arc<FilterResults> {
        let filters = filters::ALL.iter().enumerate();
        let filters: Vec<_> =
            filters.filter(|(_, it)| !it.changes && (it.applies)(demand)).collect();
        let evaluate = |node: u32| {
            let candidate = self.candidate(node, 0);
            let failed = filters.iter().find(|(_, it)| !(it.admits)(demand, &candidate));
            failed.map_or(ADMITTED, |&(index, _)| index as u8)
        };

        // Nodes of one kind get the same result, unless a constraint selects individual nodes.
        let first_failure: Arc<[u8]> = if has_identity_constraint(demand) {
            (0..self.nodes.len() as u32).map(evaluate).collect()
        } else {
            let by_kind: Vec<u8> = self.kinds.first.iter().copied().map(evaluate).collect();
            self.kinds.expand(&by_kind)
        };

        // A `NodeSet` holds positions in the order by name, not node indexes.
        let mut allowed = NodeSet::default();
        for (&node, rank) in self.by_name.iter().zip(0..) {
            if first_failure[node as usize] == ADMITTED {
                allowed.insert(rank);
            }
        }
        Arc::new(FilterResults { first_failure, allowed })
    }

    /// Returns the tree into which placement `preferences` sort the nodes, such as one branch per zone for
    /// `spread: node.labels.zone`. The result is cached, and a full cache drops its oldest tree.
    pub(super) fn shape(&mut self, preferences: &[Preference<'a>]) -> Arc<TreeShape> {
        let shapes = &mut self.filter_cache.shapes;
        if let Some((_, shape)) = shapes.iter().find(|(key, _)| key == preferences) {
            return shape.clone();
        }

        // Nodes of one *kind* have the same labels, so the first can stand for the others.
        let nodes = self.kinds.first.iter().map(|&it| self.nodes[it as usize].node);
        let nodes: Vec<&Node> = nodes.collect();
        let shape = Arc::new(TreeShape::new(preferences, &nodes, &self.kinds, &self.by_name));
        if shapes.len() == MAX_SHAPES {
            shapes.remove(0);
        }
        shapes.push((preferences.to_vec(), shape.clone()));
        shape
    }
}
