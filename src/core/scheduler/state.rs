//! The scheduler's view of all nodes and of the resources that their tasks hold.
//!
//! `SwarmKit`: `manager/scheduler/nodeset.go`.

use crate::cluster::{Cluster, Node};
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter_cache::FilterCache;
use crate::scheduler::generic::Named;
use crate::scheduler::load_index::LoadIndex;
use crate::scheduler::node_kind::{KindsBuilder, NodeKinds};
use crate::scheduler::node_state::NodeState;
use crate::scheduler::rejection_cache::RejectionCache;
use crate::scheduler::volumes::{AttachedVolume, Volumes};
use crate::source;
use std::sync::Arc;

/// The cluster as the scheduler sees it at one moment.
#[derive(Clone, Debug)]
pub struct State<'a> {
    /// The state of each node, in the same order as in the cluster.
    pub nodes: Vec<NodeState<'a>>,
    pub(super) volumes: Volumes<'a>,
    /// The node indexes, sorted by node name.
    pub(super) by_name: Arc<[u32]>,
    /// The name rank of each node. This is the inverse of `by_name`.
    pub(super) ranks: Arc<[u32]>,
    pub(super) kinds: NodeKinds,
    pub(super) filter_cache: FilterCache<'a>,
    /// Every change to a node must be reported with [`RejectionCache::touch`].
    pub(super) rejection_cache: RejectionCache<'a>,
    pub(super) load_index: LoadIndex,
    /// Whether there are enough services to make shuffling all nodes for each of them too slow.
    pub(super) has_many_services: bool,
    /// Whether each node is lost in the current simulation. Empty if no losses are simulated.
    pub(super) lost: Vec<bool>,
}

/// The number of live tasks of one service per node. Stored as `(node index, count)`, sorted by
/// node and without zero counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Live(Vec<(u32, u32)>);

/// A task that holds resources on a node.
#[derive(Clone, Debug)]
pub struct TaskAllocation<'a> {
    pub node: u32,
    /// The named resources and cluster volumes of the task. `None` for most tasks.
    pub own: Option<Box<Own<'a>>>,
}

/// Named resources and cluster volumes of one task.
#[derive(Clone, Debug, Default)]
pub struct Own<'a> {
    pub names: Vec<Named<'a>>,
    pub(super) volumes: Vec<AttachedVolume>,
}

impl Live {
    pub fn on(&self, node: u32) -> u32 {
        self.find(node).map_or(0, |at| self.0[at].1)
    }

    pub fn add(&mut self, node: u32) {
        match self.find(node) {
            Ok(at) => self.0[at].1 += 1,
            Err(at) => self.0.insert(at, (node, 1)),
        }
    }

    pub fn remove(&mut self, node: u32) {
        if let Ok(at) = self.find(node) {
            self.0[at].1 -= 1;
            if self.0[at].1 == 0 {
                self.0.remove(at);
            }
        }
    }

    fn find(&self, node: u32) -> Result<usize, usize> {
        self.0.binary_search_by_key(&node, |&(node, _)| node)
    }

    /// Resets the count of `node` to its value in `from`.
    pub(super) fn restore(&mut self, node: u32, from: &Self) {
        match (self.find(node), from.on(node)) {
            (Ok(at), 0) => _ = self.0.remove(at),
            (Ok(at), count) => self.0[at].1 = count,
            (Err(_), 0) => {}
            (Err(at), count) => self.0.insert(at, (node, count)),
        }
    }

    /// Sets the count of `node` to zero.
    pub(super) fn forget(&mut self, node: u32) {
        if let Ok(at) = self.find(node) {
            self.0.remove(at);
        }
    }

    /// Adds the newly `placed` tasks. `counts` must hold the resulting count of every node.
    pub(super) fn update(&mut self, placed: &[TaskAllocation], counts: &[u32]) {
        // For a few tasks, individual updates are cheaper than rebuilding the list.
        if placed.len() * 8 < counts.len() {
            for task in placed {
                self.add(task.node);
            }
        } else if !placed.is_empty() {
            self.0 = (0..).zip(counts.iter().copied()).filter(|&(_, count)| count > 0).collect();
        }
    }

    /// Returns the number of nodes without a task, in a cluster of `nodes` nodes.
    pub(super) fn without(&self, nodes: u32) -> usize {
        (nodes as usize).saturating_sub(self.0.len())
    }

    /// Calls `visit` for each node without a task. Bisects the list, so that long runs of nodes
    /// with tasks are skipped.
    pub(super) fn each_without(&self, nodes: u32, visit: &mut dyn FnMut(u32)) {
        // Each item is a range of the list and the range of nodes that it covers. If both have the
        // same length, no node is missing.
        let mut parts = vec![(0..self.0.len(), 0..nodes)];
        while let Some((part, nodes)) = parts.pop() {
            if part.is_empty() {
                nodes.for_each(&mut *visit);
            } else if part.len() < nodes.len() {
                let middle = part.start + part.len() / 2;
                let (node, _) = self.0[middle];
                parts.push((middle + 1..part.end, node + 1..nodes.end));
                parts.push((part.start..middle, nodes.start..node));
            }
        }
    }

    /// Pairs each of `nodes` with its count, which may be zero. `nodes` must be sorted.
    pub(super) fn on_each(
        &self,
        nodes: impl Iterator<Item = u32>,
    ) -> impl Iterator<Item = (u32, u32)> {
        let mut live = self.0.iter().peekable();
        nodes.map(move |node| {
            while live.next_if(|(other, _)| *other < node).is_some() {}
            (node, live.next_if(|(other, _)| *other == node).map_or(0, |&(_, count)| count))
        })
    }

    /// Returns `(node index, count)` for each node with a task, sorted by node.
    pub fn all(&self) -> impl Iterator<Item = (u32, u32)> {
        self.0.iter().copied()
    }
}

/// Returns the inverse of a permutation.
fn invert(order: &[u32]) -> Vec<u32> {
    let mut invert = vec![0; order.len()];
    for (&item, at) in order.iter().zip(0..) {
        invert[item as usize] = at;
    }
    invert
}

impl<'a> State<'a> {
    /// Creates the state of `cluster` without any tasks.
    ///
    /// It also builds two indexes. `by_name` has the nodes in the default order for breaking ties, and `ranks` is
    /// its inverse. `kinds` groups the nodes that agree in role, labels and the like, so that a constraint is
    /// evaluated once for each group.
    pub fn new(cluster: &'a Cluster) -> Self {
        let mut by_name: Vec<u32> = (0..cluster.nodes.len() as u32).collect();
        let mut kinds = KindsBuilder::default();
        let mut is_sorted = true;
        let mut previous_name = "";

        // Do everything in one pass, because a large cluster does not fit in the CPU cache.
        let visit = |node: &'a source::Named<Node>| {
            is_sorted &= previous_name <= node.name.value.as_str();
            previous_name = &node.name.value;
            kinds.add(&node.value);
            NodeState::new(&node.value)
        };
        let nodes = cluster.nodes.iter().map(visit).collect();

        if !is_sorted {
            by_name.sort_by_key(|&it| cluster.nodes[it as usize].name.value.as_str());
        }
        let by_name: Arc<[u32]> = by_name.into();
        // For sorted nodes, both lists are 0, 1, 2 and so on, and can be shared.
        let ranks = if is_sorted { by_name.clone() } else { invert(&by_name).into() };

        Self {
            nodes,
            volumes: Volumes::of(cluster),
            by_name,
            ranks,
            kinds: kinds.finish(),
            filter_cache: FilterCache::default(),
            rejection_cache: RejectionCache::default(),
            load_index: LoadIndex::default(),
            has_many_services: false,
            lost: Vec::new(),
        }
    }

    /// Returns all node indexes in the order given by `choice`.
    pub(super) fn in_order(&self, choice: &mut TieBreaker) -> Vec<u32> {
        let mut nodes = self.by_name.to_vec();
        // Each leaf arranges its nodes again, so this order only affects Swarm's message.
        if !choice.is_enumerated() {
            choice.arrange(&mut nodes);
        }
        nodes
    }

    pub(super) fn is_lost(&self, node: u32) -> bool {
        self.lost.get(node as usize).is_some_and(|it| *it)
    }

    /// Adds a task to `node` and reserves its resources. Pass `None` as `live` for a task that is
    /// shutting down.
    pub fn put(
        &mut self,
        node: u32,
        demand: &Demand,
        live: Option<&mut Live>,
    ) -> TaskAllocation<'a> {
        if let Some(live) = live {
            live.add(node);
            self.nodes[node as usize].tasks += 1;
        }
        self.take(node, demand)
    }

    pub(super) fn take(&mut self, node: u32, demand: &Demand) -> TaskAllocation<'a> {
        let state = &mut self.nodes[node as usize];
        self.rejection_cache.touch(node);
        self.load_index.touch(node);
        let names = state.take(demand);
        let volumes = if demand.volumes.is_empty() {
            Vec::new()
        } else {
            self.volumes.attach(&demand.volumes, node, state.node)
        };
        let has_own = !names.is_empty() || !volumes.is_empty();
        TaskAllocation { node, own: has_own.then(|| Box::new(Own { names, volumes })) }
    }

    /// Starts to shut down a live task. It stops counting as a replica but keeps its resources.
    pub(crate) fn retire(&mut self, node: u32, live: &mut Live) {
        live.remove(node);
        self.load_index.touch(node);
        let state = &mut self.nodes[node as usize];
        state.tasks = state.tasks.saturating_sub(1);
    }

    /// Releases the resources of a task that has finished shutting down.
    pub fn release(&mut self, held: &TaskAllocation<'a>, demand: &Demand<'a>) {
        self.rejection_cache.touch(held.node);
        let own = held.own.as_deref();
        self.nodes[held.node as usize].give(demand, own.map_or(&[], |it| &it.names));
        self.volumes.detach(own.map_or(&[], |it| &it.volumes));
    }
}
