//! Simulates draining, rebooting and restoring each node in turn.
//!
//! Tasks do not move back when a node returns, so each step starts from the result of the last.

use std::collections::BTreeMap;

use crate::cluster::{Cluster, NodeStatus};
use crate::plan::assumptions::Conditions;
use crate::plan::failure::FailureSimulator;
use crate::plan::local_data::left_behind;
use crate::plan::{Failure, Lost, Move, Outcome, Plan, Service, budget, is_running, place};
use crate::scheduler::{self, Fate, Options};
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::{Mode, ServiceSpec, Specs};
use crate::value::constraint::Role;

/// The number of nodes and tasks that all steps together may visit.
const MAX_WORK: usize = 10_000_000;

/// The number of running tasks of a service on each node, by the index of the node.
pub type Placement = BTreeMap<u32, usize>;

/// The maintenance of all nodes. Services are indices into those of the plan.
#[derive(Clone, Debug)]
pub struct Maintenance {
    /// One step for each node that is ready: the workers, the managers, and the leader.
    pub steps: Vec<Step>,
    /// The placement of each service before the first step, and after the last.
    pub before: Vec<Placement>,
    pub after: Vec<Placement>,
    /// The services that end on fewer nodes, and that a forced update spreads without leaving data behind.
    pub uneven: Vec<usize>,
}

/// The maintenance of one node.
#[derive(Clone, Debug)]
pub struct Step {
    pub node: u32,
    /// The effect of draining it on all services but jobs, which run to completion.
    pub drain: Failure,
    /// The number of running tasks after the node is active again, for each of the drain's hits.
    pub restored: Vec<usize>,
}

impl Plan<'_> {
    /// Simulates the maintenance of the swarm as it is after the deploy. `leader` is the index of the
    /// leading manager, if that is known. Returns `None` if the swarm is too large.
    #[doc(hidden)]
    pub fn maintenance(&self, facts: &SpecFacts, leader: Option<u32>) -> Option<Maintenance> {
        let size = budget::size(self.cluster, &self.services);
        if size.saturating_mul(self.cluster.nodes.len()) > MAX_WORK {
            return None;
        }
        let mut swarm = Swarm {
            services: self.services.clone(),
            settled: place::settled_cluster(&self.services, self.cluster, &BTreeMap::new()),
            options: Options::of(&Specs::default(), self.cluster),
        };
        let conditions = Conditions { assumptions: self.assumptions, facts };
        let mut steps = Vec::new();
        for node in order(self.cluster, leader) {
            let Swarm { services, settled, options } = &swarm;
            let mut drain =
                FailureSimulator::new(settled, services, options, &self.quorum, conditions)
                    .lose(Lost::Asked { down: Vec::new(), drain: vec![node] });
            drain.moves.retain(|it| !services[it.service].spec.mode.is_job());
            drain.hits.retain(|it| !services[it.service].spec.mode.is_job());
            swarm.drain_and_restore(&drain.moves);
            let restored =
                drain.hits.iter().map(|it| swarm.services[it.service].running()).collect();
            steps.push(Step { node, drain, restored });
        }
        let [before, after]: [Vec<Placement>; 2] =
            [&self.services, &swarm.services].map(|all| all.iter().map(placement).collect());
        let is_uneven = |index: &usize| {
            let spec = self.services[*index].spec;
            matches!(spec.mode, Mode::Replicated(_))
                && crowding(&after[*index]) > crowding(&before[*index])
                && left_behind(spec, &facts.shared_paths).is_empty()
        };
        let uneven = (0..self.services.len()).filter(is_uneven).collect();
        Some(Maintenance { steps, before, after, uneven })
    }
}

/// Returns the nodes that are ready. The leader is last, so that the managers elect a new one only once.
fn order(cluster: &Cluster, leader: Option<u32>) -> Vec<u32> {
    let ready = (0..).zip(&cluster.nodes).filter(|(_, it)| it.state.value == NodeStatus::Ready);
    let mut nodes: Vec<_> = ready.collect();
    nodes.sort_by_key(|(index, it)| (it.role.value == Role::Manager, Some(*index) == leader));
    nodes.into_iter().map(|(index, _)| index).collect()
}

fn placement(service: &Service) -> Placement {
    let mut counts = Placement::new();
    for node in service.tasks.iter().filter(|it| is_running(it)).filter_map(|it| it.node) {
        *counts.entry(node).or_default() += 1;
    }
    counts
}

/// Returns a number that grows when the same tasks run on fewer nodes.
fn crowding(placement: &Placement) -> usize {
    placement.values().map(|it| it * it).sum()
}

/// The swarm between two steps.
struct Swarm<'a> {
    services: Vec<Service<'a>>,
    /// The nodes with the tasks of `services`.
    settled: Cluster,
    options: Options,
}

impl Swarm<'_> {
    /// Applies the moves of a drain, and then schedules the tasks that waited for the node.
    fn drain_and_restore(&mut self, moves: &[Move]) {
        for moves in moves.chunk_by(|a, b| a.service == b.service) {
            let outcomes: BTreeMap<_, _> =
                moves.iter().map(|it| ((it.slot, Some(it.from)), &it.outcome)).collect();
            for task in self.services[moves[0].service].tasks.iter_mut().filter(|it| is_running(it))
            {
                match outcomes.get(&(task.slot, task.node)) {
                    Some(Outcome::To(node)) => task.node = Some(*node),
                    Some(Outcome::Pending(..)) => {
                        (task.node, task.fate) = (None, Fate::Pending(None));
                    }
                    Some(Outcome::Gone | Outcome::NotRestarted) => task.fate = Fate::Leaving,
                    Some(Outcome::NoQuorum | Outcome::NotMoved) | None => {}
                }
            }
        }
        let drained = place::settled_cluster(&self.services, &self.settled, &BTreeMap::new());
        let specs: Vec<&ServiceSpec> = self.services.iter().map(|it| it.spec).collect();
        let schedule = scheduler::schedule(&specs, &drained, &self.options);
        for (service, scheduled) in self.services.iter_mut().zip(schedule.services) {
            service.tasks = scheduled.tasks;
        }
        self.settled = place::settled_cluster(&self.services, &drained, &BTreeMap::new());
    }
}
