//! What follows when nodes are lost: everything else stays where it is, and only the tasks of these
//! nodes look for another.

use crate::cluster::{Cluster, TaskState};
use crate::scheduler::bare::Bare;
use crate::scheduler::choice::Choice;
use crate::scheduler::existing::{MOST_TASKS, Old, is_restarted};
use crate::scheduler::explain::unsuitable;
use crate::scheduler::filters;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::orchestrate;
use crate::scheduler::run::Run;
use crate::scheduler::schedule::Options;
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::service::Service;
use crate::scheduler::state::Live;
use crate::scheduler::volumes::Volumes;
use crate::sentence::Sentence;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};

/// Services that run, from which nodes are taken away: one loss after the other, each as if there had
/// been no other.
pub struct Standing<'a> {
    run: Run<'a>,
    /// What the nodes have left, and where the tasks are, before a loss.
    nodes: Vec<NodeState<'a>>,
    volumes: Volumes<'a>,
    live: Vec<Live>,
    /// For each node the services that have tasks there, and the places of these tasks in their list.
    tasks: Vec<Vec<(usize, usize)>>,
    /// Services of which tasks are placed or removed, whether a node is lost or not.
    restless: BTreeSet<usize>,
}

/// What follows a task whose node is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// Another one on this node.
    On(u32),
    /// One that finds no node.
    Waits {
        /// Swarm's words.
        message: Sentence,
        /// Whether there are nodes that may run it but have no room.
        is_full: bool,
        /// Whether nodes have as many tasks of the service as they may.
        is_limited: bool,
    },
}

impl<'a> Standing<'a> {
    /// The cluster lists the tasks of all services.
    pub fn new(services: &[&'a ServiceSpec], cluster: &'a Cluster, options: &'a Options) -> Self {
        let mut run = Run::new(services, Bare::of(cluster), options, Choice::ByName);
        let mut tasks = vec![Vec::new(); cluster.nodes.len()];
        for (service, it) in run.services.iter().enumerate() {
            for (task, old) in it.old.iter().enumerate().filter(|(_, old)| old.live) {
                tasks[old.node as usize].push((service, task));
            }
        }
        let restless = (0..run.services.len()).filter(|&it| is_restless(&mut run, it)).collect();
        run.tells_ties = false;
        run.state.lost = vec![false; cluster.nodes.len()];
        Self {
            nodes: run.state.nodes.clone(),
            volumes: run.state.volumes.clone(),
            live: run.services.iter().map(|it| it.live.clone()).collect(),
            run,
            tasks,
            restless,
        }
    }

    /// What follows the tasks of these nodes, by the service's place and the slot. Tasks that no other
    /// follows are left out.
    pub fn lose(&mut self, lost: &[u32]) -> BTreeMap<(usize, u64), Next> {
        let hit = self.take_away(lost);
        for &service in hit.keys().chain(&self.restless).collect::<BTreeSet<_>>() {
            if self.restless.contains(&service) {
                self.run.make(service);
                let nodes = &mut self.run.services[service].nodes;
                nodes.retain(|it| !self.run.state.lost[*it as usize]);
            } else {
                self.run.wait(service, self.slots(service, &hit[&service]), Vec::new());
            }
        }
        self.run.place_all();
        self.run.room = MOST_TASKS;
        let mut next = BTreeMap::new();
        for &service in hit.keys() {
            self.follow(service, &mut next);
        }
        self.give_back(lost, &hit);
        next
    }

    /// Takes the tasks of nodes away, and says which they are.
    fn take_away(&mut self, lost: &[u32]) -> BTreeMap<usize, Vec<usize>> {
        let mut hit: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for &node in lost {
            self.run.state.lost[node as usize] = true;
            self.run.state.scarce.touch(node);
            for &(service, task) in &self.tasks[node as usize] {
                let it = &mut self.run.services[service];
                // Who looks after jobs is not told of nodes.
                if !matches!(it.spec.mode, Mode::ReplicatedJob(_)) {
                    it.old[task].live = false;
                    it.live.forget(node);
                    hit.entry(service).or_default().push(task);
                }
            }
        }
        hit
    }

    /// The slots of lost tasks that others follow.
    fn slots(&self, service: usize, tasks: &[usize]) -> Vec<u64> {
        let it = &self.run.services[service];
        let is_followed = matches!(it.spec.mode, Mode::Replicated(_))
            && is_restarted(it.spec, TaskState::Running);
        let slots = tasks.iter().filter(|_| is_followed).map(|&task| it.old[task].slot);
        let mut slots: Vec<u64> = slots.collect();
        slots.sort_unstable();
        slots
    }

    fn follow(&mut self, service: usize, next: &mut BTreeMap<(usize, u64), Next>) {
        let it = &self.run.services[service];
        for (slot, held, _) in &it.placed {
            next.extend(slot.map(|slot| ((service, slot), Next::On(held.node))));
        }
        if it.slots.is_empty() {
            return;
        }
        let screen = self.run.state.screen(&it.demand);
        let mut nodes = screen.said.iter().zip(&self.run.state.lost);
        let is_full = nodes.any(|(screened, is_lost)| *screened == ADMITTED && !is_lost);
        let is_limited = it.refused[filters::MAX_REPLICAS] > 0;
        let waits = Next::Waits { message: unsuitable(&it.refused), is_full, is_limited };
        next.extend(it.slots.iter().map(|&slot| ((service, slot), waits.clone())));
    }

    /// Makes everything as it was.
    fn give_back(&mut self, lost: &[u32], hit: &BTreeMap<usize, Vec<usize>>) {
        for &node in lost {
            self.run.state.lost[node as usize] = false;
            self.run.state.scarce.touch(node);
        }
        for (&service, tasks) in hit {
            for &task in tasks {
                let it = &mut self.run.services[service];
                let old = &mut it.old[task];
                old.live = true;
                it.live.restore(old.node, &self.live[service]);
            }
        }
        for service in hit.keys().chain(&self.restless.clone()) {
            self.reset(*service);
        }
    }

    fn reset(&mut self, service: usize) {
        let Service { live, placed, old, surplus, .. } = &mut self.run.services[service];
        let placed = std::mem::take(placed);
        let surplus = std::mem::take(surplus);
        let changed =
            placed.iter().map(|it| it.1.node).chain(surplus.iter().map(|it| old[*it].node));
        for node in changed {
            live.restore(node, &self.live[service]);
            self.run.state.scarce.touch(node);
            self.run.state.levels.touch(node);
            self.run.state.nodes[node as usize].clone_from(&self.nodes[node as usize]);
        }
        if placed.iter().any(|it| it.1.own.is_some()) {
            self.run.state.volumes.clone_from(&self.volumes);
        }
        self.run.wait(service, Vec::new(), Vec::new());
    }
}

/// Whether something may be done for a service that loses no task. A loss frees nothing, so tasks that no
/// node takes go on waiting.
fn is_restless(run: &mut Run, index: usize) -> bool {
    let Service { spec, demand, old, live, .. } = &run.services[index];
    let work = orchestrate::work(spec, demand, old, run.cluster, MOST_TASKS);
    if !work.slots.is_empty() {
        run.state.remember(demand);
        if run.state.refuses(demand, live).is_none() {
            return true;
        }
    }
    let has_slots = !matches!(spec.mode, Mode::Global(_) | Mode::GlobalJob(_));
    let mut taken = FxHashSet::default();
    let is_double = |it: &Old| it.live && !taken.insert(it.slot);
    !work.surplus.is_empty()
        || work.nodes.iter().any(|&it| run.state.first_refusal(demand, live, it).is_none())
        || has_slots && old.iter().any(is_double)
}
