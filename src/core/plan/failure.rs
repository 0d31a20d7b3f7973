//! What happens when nodes are lost: which tasks move where, which stay pending, what data they
//! leave behind. Without a quorum nothing moves at all; and what moved never moves back.

use crate::cluster::{Cluster, NodeStatus};
use crate::plan::assumptions::{self, Assumptions};
use crate::plan::data::left_behind;
use crate::plan::service::{Service, is_running};
use crate::plan::{Policy, Quorum};
use crate::scheduler::{Next, Options, Standing};
use crate::sentence::Sentence;
use crate::swarm::spec::{Mode, ServiceSpec};
use std::collections::{BTreeMap, BTreeSet};

/// The loss of some nodes and what follows from it.
#[derive(Clone, Debug)]
pub struct Failure {
    pub lost: Lost,
    /// The nodes' places in the list of nodes.
    pub nodes: Vec<u32>,
    /// Managers that still hear each other.
    pub managers: usize,
    /// Whether the swarm can still decide anything.
    pub has_quorum: bool,
    /// The tasks that ran on the lost nodes.
    pub moves: Vec<Move>,
    /// The services that had tasks there.
    pub hits: Vec<Hit>,
}

/// What is lost.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lost {
    Node(u32),
    Zone(String),
    /// A machine with several nodes on it.
    Host(String),
    /// Two managers.
    Managers(u32, u32),
    /// What the user asked for: nodes that go down, nodes that are drained.
    Asked {
        down: Vec<u32>,
        drain: Vec<u32>,
    },
}

/// A task on a lost node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The service's place in the plan's list.
    pub service: usize,
    pub slot: Option<u64>,
    pub from: u32,
    pub outcome: Outcome,
    /// Whether it finds no node as others have as many tasks of the service as they may.
    pub is_limited: bool,
    /// Volumes and directories that stay on the lost node, with what was written there.
    pub left_behind: Vec<String>,
}

/// What becomes of a task whose node is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    To(u32),
    /// It finds no node; with Swarm's words, and whether there are nodes that may run it but have no
    /// room.
    Pending(#[deprecated(note = "see `Outcome::message`")] String, bool),
    /// Nobody decides where it goes.
    NoQuorum,
    /// A job's task: nobody looks for it before its node is back, or a day has passed.
    NotMoved,
    /// The restart policy makes no other.
    NotRestarted,
    /// It belonged to that node.
    Gone,
}

#[expect(deprecated, reason = "the text is kept as programs know it")]
impl Outcome {
    /// Swarm's words for a task that finds no node.
    pub fn message(&self) -> Option<&Sentence> {
        match self {
            Self::Pending(message, _) => Some(Sentence::of(message)),
            _ => None,
        }
    }
}

/// How many tasks of a service run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    /// The service's place in the plan's list.
    pub service: usize,
    pub before: usize,
    /// Before anything is replaced: Swarm notices after about a quarter of a minute.
    pub at_once: usize,
    /// When everything is replaced that can be.
    pub after: usize,
    /// When that is, in milliseconds from the loss; none where nothing is replaced.
    pub back_after: Option<u64>,
}

/// Until Swarm takes a node for lost that says nothing any more, in milliseconds: three times the
/// five seconds between its signs of life.
const NOTICED: u64 = 15_000;
/// Between the loss and the next task's start where the restart policy does not say.
const DELAY: u64 = 5_000;

impl Failure {
    /// Whether everything runs again, with its data.
    pub fn is_survived(&self) -> bool {
        let stays = |it: &Move| match it.outcome {
            Outcome::To(_) => it.left_behind.is_empty(),
            Outcome::Gone => true,
            _ => false,
        };
        self.has_quorum && self.moves.iter().all(stays)
    }
}

/// The swarm in which the stack runs, to be tried out.
pub(super) struct Trial<'t, 'a> {
    settled: &'t Cluster,
    services: &'t [Service<'a>],
    quorum: &'t Quorum,
    assumptions: Assumptions,
    standing: Standing<'t>,
    /// For each node the running tasks there, by the places of the services and the tasks.
    tasks: Vec<Vec<(usize, usize)>>,
    /// What the loss of nodes has in common for each service.
    facts: Vec<Facts>,
}

/// What is asked of a service at each loss.
struct Facts {
    running: usize,
    left_behind: Vec<String>,
}

/// The most nodes and tasks that all failures together look at.
const MOST_WORK: usize = 50_000_000;

/// The most managers of which pairs are lost: Swarm is run with seven at most.
const PAIRED: usize = 30;

/// What would be lost one after the other, and how many failures are left out: those of single
/// workers, where there are too many. What the policy wants survived is never left out. `size` counts nodes
/// and tasks.
pub(super) fn candidates(cluster: &Cluster, size: usize, policy: &Policy) -> (Vec<Lost>, usize) {
    let room = MOST_WORK / size.max(1);
    let zones: BTreeSet<&str> =
        cluster.nodes.iter().filter_map(|it| Some(it.zone.as_ref()?.value.as_str())).collect();
    let mut found = Vec::new();
    if zones.len() > 1 {
        found.extend(zones.into_iter().map(|it| Lost::Zone(it.to_owned())));
    }
    let mut hosts: BTreeMap<&str, usize> = BTreeMap::new();
    for it in cluster.nodes.iter().filter_map(|it| it.host.as_ref()) {
        *hosts.entry(&it.value).or_default() += 1;
    }
    let hosts = hosts.into_iter().filter(|it| it.1 > 1);
    found.extend(hosts.map(|it| Lost::Host(it.0.to_owned())));
    let managers = Quorum::of(cluster).reachable;
    found.extend(managers.iter().map(|it| Lost::Node(*it)));
    let paired = &managers[..managers.len().min(PAIRED)];
    for (at, one) in paired.iter().enumerate() {
        found.extend(paired[at + 1..].iter().map(|other| Lost::Managers(*one, *other)));
    }
    let is_left = |it: &u32| {
        let is_there = cluster.nodes[*it as usize].state.value != NodeStatus::Down;
        is_there && managers.binary_search(it).is_err()
    };
    found.extend((0..cluster.nodes.len() as u32).filter(is_left).map(Lost::Node));
    let rest = room.min(found.len())..;
    let left_out = found.extract_if(rest, |it| policy.covering(it, cluster).is_none()).count();
    found.sort();
    (found, left_out)
}

impl<'t, 'a> Trial<'t, 'a> {
    pub(super) fn new(
        settled: &'t Cluster,
        services: &'t [Service<'a>],
        options: &'t Options,
        quorum: &'t Quorum,
        assumptions: Assumptions,
    ) -> Self {
        let specs: Vec<&ServiceSpec> = services.iter().map(|it| it.spec).collect();
        let mut tasks = vec![Vec::new(); settled.nodes.len()];
        for (index, service) in services.iter().enumerate() {
            for (at, task) in service.tasks.iter().enumerate().filter(|it| is_running(it.1)) {
                if let Some(node) = task.node {
                    tasks[node as usize].push((index, at));
                }
            }
        }
        let facts =
            |it: &Service| Facts { running: it.running(), left_behind: left_behind(it.spec) };
        Self {
            settled,
            services,
            quorum,
            assumptions,
            standing: Standing::new(&specs, settled, options),
            tasks,
            facts: services.iter().map(facts).collect(),
        }
    }

    /// Plays one loss through.
    pub(super) fn lose(&mut self, lost: Lost) -> Failure {
        let (down, drain) = self.nodes(&lost);
        let nodes: Vec<u32> = down.iter().chain(&drain).copied().collect();
        let has_quorum = self.quorum.survives(&down);
        let managers = self.quorum.without(&down);
        let gone: BTreeSet<u32> = nodes.iter().copied().collect();
        let mut failure =
            Failure { lost, nodes, managers, has_quorum, moves: Vec::new(), hits: Vec::new() };
        let hit = gone.iter().flat_map(|it| &self.tasks[*it as usize]).copied();
        let mut hit: Vec<(usize, usize)> = hit.collect();
        if hit.is_empty() {
            return failure;
        }
        hit.sort_unstable();
        let gone: Vec<u32> = gone.into_iter().collect();
        let follows = if has_quorum { self.standing.lose(&gone) } else { BTreeMap::new() };
        let down: BTreeSet<u32> = down.into_iter().collect();
        for tasks in hit.chunk_by(|a, b| a.0 == b.0) {
            self.note(tasks, &down, &follows, &mut failure);
        }
        failure
    }

    /// Notes what becomes of the lost tasks of one service.
    fn note(
        &self,
        tasks: &[(usize, usize)],
        down: &BTreeSet<u32>,
        follows: &BTreeMap<(usize, u64), Next>,
        failure: &mut Failure,
    ) {
        let Some(&(index, _)) = tasks.first() else { return };
        let service = &self.services[index];
        let Facts { running: before, left_behind } = &self.facts[index];
        let (mut moved, mut hit) = (0, 0);
        for task in tasks.iter().map(|it| &service.tasks[it.1]) {
            let Some(from) = task.node else { continue };
            let mut is_limited = false;
            let outcome = match &service.spec.mode {
                _ if !failure.has_quorum => Outcome::NoQuorum,
                Mode::ReplicatedJob(_) if down.contains(&from) => Outcome::NotMoved,
                // It goes on to its end there.
                Mode::ReplicatedJob(_) => continue,
                Mode::Global(_) | Mode::GlobalJob(_) => Outcome::Gone,
                Mode::Replicated(_) => match task.slot.and_then(|it| follows.get(&(index, it))) {
                    Some(Next::On(node)) => Outcome::To(*node),
                    Some(Next::Waits { message, is_full, is_limited: limited }) => {
                        is_limited = *limited;
                        Outcome::Pending(message.into(), *is_full)
                    }
                    None => Outcome::NotRestarted,
                },
            };
            hit += 1;
            moved += usize::from(matches!(outcome, Outcome::To(_)));
            let left_behind =
                if outcome == Outcome::Gone { Vec::new() } else { left_behind.clone() };
            let slot = task.slot;
            failure.moves.push(Move {
                service: index,
                slot,
                from,
                outcome,
                is_limited,
                left_behind,
            });
        }
        if hit > 0 {
            let at_once = before - hit;
            let back_after = (moved > 0).then(|| self.back_after(service.spec, !down.is_empty()));
            let after = at_once + moved;
            failure.hits.push(Hit { service: index, before: *before, at_once, after, back_after });
        }
    }

    /// How long it takes until another task runs. It is made ready while the delay passes, or while
    /// the one on a drained node stops.
    fn back_after(&self, spec: &ServiceSpec, is_down: bool) -> u64 {
        let usual = assumptions::usual(spec, self.assumptions);
        let delay = spec.task_template.restart_policy.as_ref().and_then(|it| it.delay);
        let delay = delay.map_or(DELAY, |it| u64::try_from(it).unwrap_or_default() / 1_000_000);
        let (noticed, delay) = if is_down { (NOTICED, delay) } else { (0, usual.stop) };
        noticed.saturating_add(delay.max(usual.prepare)).saturating_add(usual.start)
    }

    fn nodes(&self, lost: &Lost) -> (Vec<u32>, Vec<u32>) {
        let nodes = &self.settled.nodes;
        match lost {
            Lost::Node(it) => (vec![*it], Vec::new()),
            Lost::Managers(one, other) => (vec![*one, *other], Vec::new()),
            Lost::Zone(name) | Lost::Host(name) => {
                let is_zone = matches!(lost, Lost::Zone(_));
                let is_in = |it: &u32| {
                    let node = &nodes[*it as usize];
                    let own = if is_zone { &node.zone } else { &node.host };
                    own.as_ref().is_some_and(|it| it.value == *name)
                };
                ((0..nodes.len() as u32).filter(is_in).collect(), Vec::new())
            }
            Lost::Asked { down, drain } => (down.clone(), drain.clone()),
        }
    }
}
