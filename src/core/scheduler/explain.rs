//! Why tasks wait: Swarm's sentence, and the whole truth beside it.
//!
//! `SwarmKit`: `manager/scheduler/pipeline.go`.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Changing, Filter, Lack};
use crate::scheduler::filters;
use crate::scheduler::group::Refused;
use crate::scheduler::schedule::{Schedule, Scheduled};
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::state::{Live, State};
use crate::sentence::Sentence;

/// What one node says to a task of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The node's place in the list of nodes.
    pub node: u32,
    /// Every filter that does not admit the node; Swarm counts the first only.
    pub refusals: Vec<Refusal>,
}

/// One filter that does not admit a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Refusal {
    /// Its place in Swarm's order.
    pub filter: usize,
    pub lacks: Vec<Lack>,
}

/// A node that may run a task of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Room {
    /// The node's place in the list of nodes.
    pub node: u32,
    /// Live tasks of the service there.
    pub own_tasks: u32,
    /// Whether it has room for one more.
    pub is_free: bool,
}

impl Refusal {
    /// The filter's name.
    pub fn name(&self) -> &'static str {
        filters::ALL[self.filter].name
    }
}

impl Schedule<'_> {
    /// What every node says to one more task of a service.
    pub fn verdicts(&self, service: &Scheduled) -> Vec<Verdict> {
        let nodes = 0..self.state.nodes.len() as u32;
        nodes.map(|it| self.verdict(service, it)).collect()
    }

    /// The same of the nodes that may run it, though they may have no room.
    pub fn near<'s>(&'s self, service: &'s Scheduled) -> impl Iterator<Item = Verdict> + 's {
        self.candidates(service).map(|it| self.verdict(service, it.node))
    }

    /// The nodes that may run the tasks of a service, whether they have room or not.
    pub fn candidates<'s>(&'s self, service: &'s Scheduled) -> impl Iterator<Item = Room> + 's {
        let demand = &service.demand;
        let filters = Changing::of(demand);
        let screen = self.state.screen_of(demand);
        let nodes = service.live.on_each(0..self.state.nodes.len() as u32);
        let nodes = nodes.filter(move |it| screen.said[it.0 as usize] == ADMITTED);
        nodes.map(move |(node, own_tasks)| {
            let candidate = self.state.candidate(node, own_tasks);
            let is_free = filters.admit(demand, &candidate);
            Room { node, own_tasks, is_free }
        })
    }

    /// What one node says to one more task of a service.
    pub fn verdict(&self, service: &Scheduled, node: u32) -> Verdict {
        self.state.verdict(&service.demand, &service.live, node)
    }
}

impl State<'_> {
    /// What one node says to one more task.
    pub fn verdict(&self, demand: &Demand, live: &Live, node: u32) -> Verdict {
        let candidate = self.candidate(node, live.on(node));
        let refusal = |(filter, it): (usize, &Filter)| {
            let lacks =
                if (it.applies)(demand) { (it.lacks)(demand, &candidate) } else { Vec::new() };
            (!lacks.is_empty()).then_some(Refusal { filter, lacks })
        };
        Verdict { node, refusals: filters::ALL.iter().enumerate().filter_map(refusal).collect() }
    }

    /// A node with so many tasks of a service, as filters see it.
    pub(super) fn candidate(&self, index: u32, own_tasks: u32) -> Candidate<'_, '_> {
        let node = &self.nodes[index as usize];
        Candidate { node, index, own_tasks, volumes: &self.volumes }
    }

    /// The first filter that does not admit a node, in Swarm's order.
    pub fn first_refusal(&self, demand: &Demand, live: &Live, node: u32) -> Option<usize> {
        let candidate = self.candidate(node, live.on(node));
        filters::ALL.iter().position(|it| (it.applies)(demand) && !(it.admits)(demand, &candidate))
    }
}

/// Swarm's sentence for a task that may go to any node.
pub(crate) fn unsuitable(refused: &Refused) -> Sentence {
    let explanation = explanation(refused);
    if explanation.is_empty() {
        return "no suitable node".into();
    }
    format!("no suitable node ({explanation})").into()
}

/// Swarm's sentence for a task that may go to one node only.
pub(super) fn refused_by(filter: usize) -> Sentence {
    (filters::ALL[filter].explain)(1).into()
}

/// The filters that turned most nodes away come first, equals in Swarm's order.
fn explanation(refused: &Refused) -> String {
    let mut counts: Vec<(usize, usize)> = refused.iter().copied().enumerate().collect();
    counts.retain(|it| it.1 > 0);
    counts.sort_by_key(|it| std::cmp::Reverse(it.1));
    let words = |&(filter, nodes): &(usize, usize)| (filters::ALL[filter].explain)(nodes);
    counts.iter().map(words).collect::<Vec<_>>().join("; ")
}
