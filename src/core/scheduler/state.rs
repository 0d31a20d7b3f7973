//! All nodes, and what the tasks on them have taken.
//!
//! `SwarmKit`: `manager/scheduler/nodeset.go`.

use crate::cluster::{Cluster, Node};
use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::generic::Named;
use crate::scheduler::kind::{Kinds, Sorter};
use crate::scheduler::levels::Levels;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::scarce::Scarce;
use crate::scheduler::screen::Known;
use crate::scheduler::volumes::{Attached, Volumes};
use crate::source;
use std::sync::Arc;

/// The cluster as the scheduler sees it at one moment.
#[derive(Clone, Debug)]
pub struct State<'a> {
    /// In the order of the cluster's nodes.
    pub nodes: Vec<NodeState<'a>>,
    pub(super) volumes: Volumes<'a>,
    /// The nodes by name.
    pub(super) by_name: Arc<[u32]>,
    /// For each node its place by name.
    pub(super) ranks: Arc<[u32]>,
    pub(super) kinds: Kinds,
    /// What they said before.
    pub(super) known: Known<'a>,
    /// What they say to tasks that wait. Each change of a node must call [`Scarce::touch`].
    pub(super) scarce: Scarce<'a>,
    pub(super) levels: Levels,
    /// Whether so many services are placed that shuffling all nodes for each would take long.
    pub(super) has_many_services: bool,
    /// For each node whether it is lost for a while; empty where none is.
    pub(super) lost: Vec<bool>,
}

/// The live tasks of one service on each node that has any, by the nodes' places.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Live(Vec<(u32, u32)>);

/// A task on a node.
#[derive(Clone, Debug)]
pub struct Held<'a> {
    pub node: u32,
    /// What it was given by name; most tasks are not.
    pub own: Option<Box<Own<'a>>>,
}

/// Named resources and cluster volumes of one task.
#[derive(Clone, Debug, Default)]
pub struct Own<'a> {
    pub names: Vec<Named<'a>>,
    pub(super) volumes: Vec<Attached>,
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
        self.0.binary_search_by_key(&node, |it| it.0)
    }

    /// Gives a node as many tasks as it has elsewhere.
    pub(super) fn restore(&mut self, node: u32, from: &Self) {
        match (self.find(node), from.on(node)) {
            (Ok(at), 0) => _ = self.0.remove(at),
            (Ok(at), count) => self.0[at].1 = count,
            (Err(_), 0) => {}
            (Err(at), count) => self.0.insert(at, (node, count)),
        }
    }

    /// The tasks of a node count no more.
    pub(super) fn forget(&mut self, node: u32) {
        if let Ok(at) = self.find(node) {
            self.0.remove(at);
        }
    }

    /// Takes over how many tasks each node has after some were placed.
    pub(super) fn update(&mut self, placed: &[Held], counts: &[u32]) {
        // Few are added one by one: the rest need not be looked at.
        if placed.len() * 8 < counts.len() {
            for it in placed {
                self.add(it.node);
            }
        } else if !placed.is_empty() {
            self.0 = (0..).zip(counts.iter().copied()).filter(|it| it.1 > 0).collect();
        }
    }

    /// How many of so many nodes have no task.
    pub(super) fn without(&self, nodes: u32) -> usize {
        (nodes as usize).saturating_sub(self.0.len())
    }

    /// These nodes, found without a look at the others.
    pub(super) fn each_without(&self, nodes: u32, look: &mut dyn FnMut(u32)) {
        // Parts of the list, and the nodes that it would have if none were missing.
        let mut parts = vec![(0..self.0.len(), 0..nodes)];
        while let Some((part, nodes)) = parts.pop() {
            if part.is_empty() {
                nodes.for_each(&mut *look);
            } else if part.len() < nodes.len() {
                let middle = part.start + part.len() / 2;
                let node = self.0[middle].0;
                parts.push((middle + 1..part.end, node + 1..nodes.end));
                parts.push((part.start..middle, nodes.start..node));
            }
        }
    }

    /// These nodes with their tasks, those without any among them. The nodes are given in their order.
    pub(super) fn on_each(
        &self,
        nodes: impl Iterator<Item = u32>,
    ) -> impl Iterator<Item = (u32, u32)> {
        let mut live = self.0.iter().peekable();
        nodes.map(move |node| {
            while live.next_if(|it| it.0 < node).is_some() {}
            (node, live.next_if(|it| it.0 == node).map_or(0, |it| it.1))
        })
    }

    /// Nodes with their tasks, by the nodes' place in the list.
    pub fn all(&self) -> impl Iterator<Item = (u32, u32)> {
        self.0.iter().copied()
    }
}

/// For each item of an order its place there.
fn places(order: &[u32]) -> Vec<u32> {
    let mut places = vec![0; order.len()];
    for (&it, at) in order.iter().zip(0..) {
        places[it as usize] = at;
    }
    places
}

impl<'a> State<'a> {
    /// An empty cluster.
    pub fn new(cluster: &'a Cluster) -> Self {
        let mut by_name: Vec<u32> = (0..cluster.nodes.len() as u32).collect();
        let (mut kinds, mut is_sorted, mut last) = (Sorter::default(), true, "");
        // Each node is looked at once: many of them do not fit into the caches.
        let look = |it: &'a source::Named<Node>| {
            is_sorted &= last <= it.name.value.as_str();
            last = &it.name.value;
            kinds.add(&it.value);
            NodeState::new(&it.value)
        };
        let nodes = cluster.nodes.iter().map(look).collect();
        if !is_sorted {
            by_name.sort_by_key(|&it| cluster.nodes[it as usize].name.value.as_str());
        }
        let by_name: Arc<[u32]> = by_name.into();
        let ranks = if is_sorted { by_name.clone() } else { places(&by_name).into() };
        Self {
            nodes,
            volumes: Volumes::of(cluster),
            by_name,
            ranks,
            kinds: kinds.finish(),
            known: Known::default(),
            scarce: Scarce::default(),
            levels: Levels::default(),
            has_many_services: false,
            lost: Vec::new(),
        }
    }

    /// All nodes, in this order.
    pub(super) fn in_order(&self, choice: &mut Choice) -> Vec<u32> {
        let mut nodes = self.by_name.to_vec();
        choice.arrange(&mut nodes);
        nodes
    }

    pub(super) fn is_lost(&self, node: u32) -> bool {
        self.lost.get(node as usize).is_some_and(|it| *it)
    }

    /// A task takes its place on a node; `live` is told unless the task is about to go.
    pub fn put(&mut self, node: u32, demand: &Demand, live: Option<&mut Live>) -> Held<'a> {
        if let Some(live) = live {
            live.add(node);
            self.nodes[node as usize].tasks += 1;
        }
        self.take(node, demand)
    }

    pub(super) fn take(&mut self, node: u32, demand: &Demand) -> Held<'a> {
        let state = &mut self.nodes[node as usize];
        self.scarce.touch(node);
        self.levels.touch(node);
        let names = state.take(demand);
        let volumes = if demand.volumes.is_empty() {
            Vec::new()
        } else {
            self.volumes.attach(&demand.volumes, node, state.node)
        };
        let has_own = !names.is_empty() || !volumes.is_empty();
        Held { node, own: has_own.then(|| Box::new(Own { names, volumes })) }
    }

    /// A live task is told to go: it counts no more, but keeps what it has taken.
    pub fn retire(&mut self, node: u32, live: &mut Live) {
        live.remove(node);
        self.levels.touch(node);
        let state = &mut self.nodes[node as usize];
        state.tasks = state.tasks.saturating_sub(1);
    }

    /// A task that was told to go is gone.
    pub fn release(&mut self, held: &Held<'a>, demand: &Demand<'a>) {
        self.scarce.touch(held.node);
        let own = held.own.as_deref();
        self.nodes[held.node as usize].give(demand, own.map_or(&[], |it| &it.names));
        self.volumes.detach(own.map_or(&[], |it| &it.volumes));
    }
}
