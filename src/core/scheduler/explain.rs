//! Explains why tasks are pending, both with Swarm's message and with the details for each node.
//!
//! `SwarmKit`: `manager/scheduler/pipeline.go`.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{ADMITTED, Candidate, DynamicFilters, Filter, UnmetNodeRequirement};
use crate::scheduler::filters;
use crate::scheduler::group::RejectionCounts;
use crate::scheduler::schedule::{Schedule, Scheduled};
use crate::scheduler::state::{Live, State};
use crate::sentence::Sentence;

/// The result of all filters for one node and one task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFit {
    /// The index of the node in the cluster.
    pub node: u32,
    /// Every filter that rejects the node. Swarm's message counts only the first.
    pub refusals: Vec<NodeRejection>,
}

/// The rejection of a node by one filter.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeRejection {
    /// The index of the filter in [`FILTERS`](crate::scheduler::FILTERS).
    pub filter: usize,
    pub lacks: Vec<UnmetNodeRequirement>,
}

/// A node that is eligible to run a service, whether or not it has capacity left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Room {
    /// The index of the node in the cluster.
    pub node: u32,
    /// The number of live tasks of the service on the node.
    pub own_tasks: u32,
    /// Whether the node has capacity for one more task.
    pub is_free: bool,
}

impl NodeRejection {
    /// Returns the name of the filter.
    pub fn name(&self) -> &'static str {
        filters::ALL[self.filter].name
    }
}

impl Schedule<'_> {
    /// Returns the verdict of every node on one more task of `service`.
    pub fn verdicts(&self, service: &Scheduled) -> Vec<NodeFit> {
        let nodes = 0..self.state.nodes.len() as u32;
        nodes.map(|it| self.verdict(service, it)).collect()
    }

    /// Like [`Self::verdicts`], but only for the [candidates](Self::candidates).
    pub fn near<'s>(&'s self, service: &'s Scheduled) -> impl Iterator<Item = NodeFit> + 's {
        self.candidates(service).map(|it| self.verdict(service, it.node))
    }

    /// Returns the nodes that are eligible to run `service`, including those that are full.
    pub fn candidates<'s>(&'s self, service: &'s Scheduled) -> impl Iterator<Item = Room> + 's {
        let demand = &service.demand;
        let filters = DynamicFilters::of(demand);
        let filter_results = self.state.peek_filter_results(demand);
        let nodes = service.live.on_each(0..self.state.nodes.len() as u32);
        let nodes =
            nodes.filter(move |&(node, _)| filter_results.first_failure[node as usize] == ADMITTED);
        nodes.map(move |(node, own_tasks)| {
            let candidate = self.state.candidate(node, own_tasks);
            let is_free = filters.admit(demand, &candidate);
            Room { node, own_tasks, is_free }
        })
    }

    /// Returns the verdict of `node` on one more task of `service`.
    pub fn verdict(&self, service: &Scheduled, node: u32) -> NodeFit {
        self.state.verdict(&service.demand, &service.live, node)
    }
}

impl State<'_> {
    /// Runs all filters for one more task on `node`.
    pub fn verdict(&self, demand: &Demand, live: &Live, node: u32) -> NodeFit {
        let candidate = self.candidate(node, live.on(node));
        let refusal = |(filter, rule): (usize, &Filter)| {
            let lacks =
                if (rule.applies)(demand) { (rule.lacks)(demand, &candidate) } else { Vec::new() };
            (!lacks.is_empty()).then_some(NodeRejection { filter, lacks })
        };
        NodeFit { node, refusals: filters::ALL.iter().enumerate().filter_map(refusal).collect() }
    }

    /// Returns the input of the filters for a node that runs `own_tasks` tasks of the service.
    pub(super) fn candidate(&self, index: u32, own_tasks: u32) -> Candidate<'_, '_> {
        let node = &self.nodes[index as usize];
        Candidate { node, index, own_tasks, volumes: &self.volumes }
    }

    /// Returns the index of the first filter that rejects `node`, in Swarm's order.
    pub(crate) fn first_refusal(&self, demand: &Demand, live: &Live, node: u32) -> Option<usize> {
        let candidate = self.candidate(node, live.on(node));
        filters::ALL.iter().position(|it| (it.applies)(demand) && !(it.admits)(demand, &candidate))
    }
}

/// Returns Swarm's "no suitable node" message for a task that is not bound to a node.
pub(crate) fn no_suitable_node(refused: &RejectionCounts) -> Sentence {
    let explanation = explanation(refused);
    if explanation.is_empty() {
        return "no suitable node".into();
    }
    format!("no suitable node ({explanation})").into()
}

/// Returns Swarm's message for a task that is bound to one node, which `filter` rejects.
pub(super) fn refused_by(filter: usize) -> Sentence {
    (filters::ALL[filter].explain)(1).into()
}

/// Lists the filters by the number of nodes that they rejected, highest first. Ties keep Swarm's
/// order.
fn explanation(refused: &RejectionCounts) -> String {
    let mut counts: Vec<(usize, usize)> = refused.iter().copied().enumerate().collect();
    counts.retain(|&(_, nodes)| nodes > 0);
    counts.sort_by_key(|&(_, nodes)| std::cmp::Reverse(nodes));
    let words = |&(filter, nodes): &(usize, usize)| (filters::ALL[filter].explain)(nodes);
    counts.iter().map(words).collect::<Vec<_>>().join("; ")
}
