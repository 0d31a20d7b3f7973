//! Groups nodes into kinds, so that static filters and preferences run once per kind. Even a large
//! cluster has few kinds.

use crate::cluster::Node;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::ADMITTED;
use crate::scheduler::state::{Live, State};
use crate::value::constraint::{Constraint, Key};
use rustc_hash::FxHashMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A partition of the nodes. Nodes of one kind are indistinguishable to preferences and static
/// filters, except for constraints on the ID, hostname or address.
#[derive(Clone, Debug)]
pub(super) struct NodeKinds {
    /// The kind of each node.
    of: Arc<[u32]>,
    /// The first node of each kind.
    pub(super) first: Arc<[u32]>,
}

impl NodeKinds {
    /// Expands one value per kind into one value per node.
    pub(super) fn expand<T: Copy>(&self, values: &[T]) -> Arc<[T]> {
        self.of.iter().map(|&kind| values[kind as usize]).collect()
    }
}

impl<'a> State<'a> {
    /// Returns a representative node for each kind, with the number of `live` tasks on the members
    /// of `nodes` that have this kind. The number is `None` if there is no such member. `nodes`
    /// must be sorted.
    pub(crate) fn tasks_by_kind(
        &self,
        live: &Live,
        nodes: &[u32],
    ) -> Vec<(&'a Node, Option<usize>)> {
        let firsts = self.kinds.first.iter();
        let mut kinds: Vec<_> = firsts.map(|&it| (self.nodes[it as usize].node, None)).collect();
        for (node, tasks) in live.on_each(nodes.iter().copied()) {
            let (_, sum) = &mut kinds[self.kinds.of[node as usize] as usize];
            *sum.get_or_insert(0) += tasks as usize;
        }
        kinds
    }

    /// Groups the nodes that fail a static filter, so that all nodes of a group fail for the same
    /// reasons. Returns the first node and the size of each group.
    ///
    /// A static filter, such as a constraint, doesn't depend on a node's tasks. With the groups, a plan can explain
    /// each reason once instead of once for each node. Nodes of one *kind* agree in role, labels and the like, so
    /// only a constraint such as `node.hostname == db1` can tell them apart.
    pub(crate) fn excluded(&self, demand: &Demand) -> Vec<(u32, usize)> {
        // Nodes of one kind differ only for constraints that select individual nodes.
        let facts = |node: u32| self.nodes[node as usize].node.facts();
        let identity_constraints: Vec<_> =
            demand.constraints.iter().filter(|it| is_identity_constraint(it)).collect();
        let are_alike = |a, b| {
            identity_constraints.iter().all(|it| it.matches(&facts(a)) == it.matches(&facts(b)))
        };

        let mut groups: Vec<(u32, usize)> = Vec::new();
        // The index of the most recent group of each kind, which is out of range until there is one. A node is compared
        // with that group alone, so two groups can have the same reasons.
        let mut newest = vec![usize::MAX; self.kinds.first.len()];
        for (node, &failure) in (0..).zip(&*self.peek_filter_results(demand).first_failure) {
            if failure == ADMITTED {
                continue;
            }

            let newest = &mut newest[self.kinds.of[node as usize] as usize];
            if let Some((first, size)) = groups.get_mut(*newest)
                && are_alike(*first, node)
            {
                *size += 1;
            } else {
                *newest = groups.len();
                groups.push((node, 1));
            }
        }
        groups
    }
}

/// Builds [`NodeKinds`] from one node at a time.
#[derive(Default)]
pub(super) struct KindsBuilder<'a> {
    known: FxHashMap<KindKey<'a>, u32>,
    of: Vec<u32>,
    first: Vec<u32>,
}

impl<'a> KindsBuilder<'a> {
    pub(super) fn add(&mut self, node: &'a Node) {
        let kind = *self.known.entry(KindKey(node)).or_insert_with(|| {
            self.first.push(self.of.len() as u32);
            self.first.len() as u32 - 1
        });
        self.of.push(kind);
    }

    pub(super) fn finish(self) -> NodeKinds {
        NodeKinds { of: self.of.into(), first: self.first.into() }
    }
}

/// A node that is compared only by the properties that define its kind.
struct KindKey<'a>(&'a Node);

impl PartialEq for KindKey<'_> {
    fn eq(&self, other: &Self) -> bool {
        let node = self.0;
        let other = other.0;
        node.state.value == other.state.value
            && node.availability.value == other.availability.value
            && node.role.value == other.role.value
            && node.labels == other.labels
            && node.engine_labels == other.engine_labels
            && node.platform == other.platform
            && node.plugins == other.plugins
    }
}

impl Eq for KindKey<'_> {}

impl Hash for KindKey<'_> {
    /// Hashes only the label values, which are the most likely to differ. Hashing dominates the
    /// setup time for large clusters.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        for value in self.0.labels.values() {
            hasher.write(value.as_bytes());
        }
    }
}

/// Whether any constraint refers to a node's ID, hostname or address.
pub(super) fn has_identity_constraint(demand: &Demand) -> bool {
    demand.constraints.iter().any(is_identity_constraint)
}

fn is_identity_constraint(constraint: &Constraint) -> bool {
    matches!(constraint.key, Key::Id | Key::Hostname | Key::Ip)
}
