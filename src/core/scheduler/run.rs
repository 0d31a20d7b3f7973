//! The passes: tasks that have their node already come first, then group after group, until
//! nothing moves.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::cluster::Cluster;
use crate::scheduler::bare::Bare;
use crate::scheduler::choice::Choice;
use crate::scheduler::existing::{self, MOST_TASKS};
use crate::scheduler::group;
use crate::scheduler::orchestrate;
use crate::scheduler::schedule::{Deploy, Options, Schedule};
use crate::scheduler::service::Service;
use crate::scheduler::state::State;
use crate::swarm::spec::ServiceSpec;
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::{BTreeMap, BTreeSet};

/// Says where the tasks of the services go, and where those go that run already. Pure: the same
/// input gives the same output.
pub fn schedule<'a>(
    services: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &'a Options,
) -> Schedule<'a> {
    Run::new(services, Bare::of(cluster), options, Choice::ByName).deploy(options).finish()
}

/// With so many services or fewer, tasks that wait are looked at again after each of them, as in Swarm.
/// That places no task, but it uses random numbers: without it, small stacks would get other random orders.
const FEW: usize = 50;

/// A deploy while its tasks are placed.
pub(crate) struct Run<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) state: State<'a>,
    pub(super) services: Vec<Service<'a>>,
    /// The services' places by name, and which of these places each service has.
    by_name: Vec<usize>,
    ranks: Vec<usize>,
    /// Services with slots that wait, and services with nodes whose task waits, by name.
    waiting: BTreeSet<usize>,
    waiting_on_nodes: BTreeSet<usize>,
    choice: Choice,
    /// Whether anybody wants to know of nodes that were as good.
    pub(super) tells_ties: bool,
    /// How many tasks can still be made.
    pub(super) room: u64,
}

impl<'a> Run<'a> {
    pub(super) fn new(
        services: &[&'a ServiceSpec],
        bare: Bare<'a>,
        options: &'a Options,
        choice: Choice,
    ) -> Self {
        let cluster = bare.cluster;
        // Names are looked up only for what is there already.
        let sought =
            if cluster.services.is_some() || cluster.tasks.is_some() { services } else { &[] };
        let names: FxHashSet<&str> = sought.iter().map(|it| it.name.as_str()).collect();
        let running: BTreeMap<&str, &ServiceSpec> = cluster
            .services
            .iter()
            .flatten()
            .map(|it| (it.name.value.as_str(), &it.value.spec))
            .collect();
        // Where the tasks are not known, nothing can be said of what else runs.
        let others = running.iter().filter(|(name, _)| !names.contains(*name));
        let others: Vec<_> = others.filter(|_| cluster.tasks.is_some()).map(|it| *it.1).collect();
        let all = services.iter().chain(&others).enumerate();
        // Those deployed win over those that run.
        let jobs: FxHashMap<&str, bool> = running
            .values()
            .chain(sought.iter().rev())
            .map(|it| (it.name.as_str(), it.mode.is_job()))
            .collect();
        let mut old = existing::tasks(cluster, |name| jobs.get(name).is_some_and(|it| *it));
        let services = all.map(|(index, &spec)| {
            let before = running.get(spec.name.as_str()).filter(|_| index < services.len());
            Service {
                old: old.remove(&spec.name).unwrap_or_default(),
                one_by_one: options.one_by_one.contains(&spec.name),
                old_demand: before.map(|it| bare.demand(it, options)),
                ..Service::new(spec, bare.demand(spec, options), index < services.len(), options)
            }
        });
        let services: Vec<Service> = services.collect();
        let mut by_name: Vec<usize> = (0..services.len()).collect();
        by_name.sort_by_key(|&it| services[it].spec.name.as_str());
        let mut ranks = vec![0; services.len()];
        for (rank, &index) in by_name.iter().enumerate() {
            ranks[index] = rank;
        }
        let mut run = Self {
            cluster,
            state: State { has_many_services: services.len() > FEW, ..bare.state },
            services,
            by_name,
            ranks,
            waiting: BTreeSet::new(),
            waiting_on_nodes: BTreeSet::new(),
            choice,
            tells_ties: true,
            room: MOST_TASKS,
        };
        run.enforce(options);
        run.take_in();
        // Tasks of services that nobody knows count at least.
        for task in old.into_values().flatten().filter(|it| it.is_wanted() && it.occupies()) {
            run.state.nodes[task.node as usize].tasks += 1;
        }
        run
    }

    fn enforce(&mut self, options: &Options) {
        if !options.enforce {
            return;
        }
        let services = self.services.iter_mut();
        let mut them: Vec<_> = services.map(|it| (&*it.demand, &mut it.old)).collect();
        existing::enforce(self.cluster, &mut them);
    }

    /// Puts the old tasks where they are.
    fn take_in(&mut self) {
        for service in &mut self.services {
            let demand = service.old_demand.as_ref().unwrap_or(&service.demand);
            for task in service.old.iter_mut().filter(|it| it.occupies()) {
                let stays =
                    existing::may_stay(self.cluster, service.spec, &service.demand, task.node);
                task.live = task.is_wanted() && stays;
                let live = task.live.then_some(&mut service.live);
                task.held = Some(self.state.put(task.node, demand, live));
            }
        }
    }

    /// Makes and places the tasks of all services.
    pub(super) fn deploy(mut self, options: &Options) -> Self {
        let deployed = self.services.partition_point(|it| it.is_deployed);
        // What is there already has waited before.
        self.step(deployed..self.services.len());
        match options.deploy {
            Deploy::Together => self.step(0..deployed),
            Deploy::Sequential if self.services.len() <= FEW => {
                (0..deployed).for_each(|it| self.step(it..it + 1));
            }
            Deploy::Sequential => {
                // Nothing is freed here, so what waits goes on waiting. Only Swarm's words for it change.
                let mut aside = Vec::new();
                for it in 0..deployed {
                    aside.extend(std::mem::take(&mut self.waiting));
                    self.waiting_on_nodes.clear();
                    self.step(it..it + 1);
                }
                self.waiting.extend(aside);
                self.place_all();
            }
        }
        self
    }

    /// Makes the tasks of some services and places whatever can be placed.
    fn step(&mut self, services: std::ops::Range<usize>) {
        for index in services {
            self.make(index);
        }
        self.place_all();
    }

    /// Finds out which tasks a service is to have, and ends those that are too many.
    pub(super) fn make(&mut self, index: usize) {
        let service = &mut self.services[index];
        let (spec, demand) = (service.spec, &service.demand);
        let work = orchestrate::work(spec, demand, &service.old, self.cluster, self.room);
        self.room -= work.slots.len() as u64;
        for &index in &work.surplus {
            self.state.retire(service.old[index].node, &mut service.live);
            service.surplus.insert(index);
        }
        service.beyond = work.beyond;
        self.wait(index, work.slots, work.nodes);
    }

    /// Notes which slots of a service want a task, and which nodes want one of it.
    pub(super) fn wait(&mut self, index: usize, mut slots: Vec<u64>, nodes: Vec<u32>) {
        let rank = self.ranks[index];
        for (waiting, is_done) in
            [(&mut self.waiting, slots.is_empty()), (&mut self.waiting_on_nodes, nodes.is_empty())]
        {
            if is_done {
                waiting.remove(&rank)
            } else {
                waiting.insert(rank)
            };
        }
        slots.reverse();
        let service = &mut self.services[index];
        (service.slots, service.nodes) = (slots, nodes);
    }

    /// Places whatever can be placed.
    pub(super) fn place_all(&mut self) {
        self.place_on_nodes();
        while self.place_groups() {}
    }

    /// Tasks that have their node, of all services in any order.
    fn place_on_nodes(&mut self) {
        let mut order: Vec<(usize, u32)> = Vec::new();
        for rank in std::mem::take(&mut self.waiting_on_nodes) {
            let index = self.by_name[rank];
            let nodes = std::mem::take(&mut self.services[index].nodes);
            order.extend(nodes.into_iter().map(|node| (index, node)));
        }
        self.choice.arrange(&mut order);
        for (index, node) in order {
            let Service { demand, live, placed, nodes, .. } = &mut self.services[index];
            if self.state.first_refusal(demand, live, node).is_none() {
                placed.push((None, self.state.put(node, demand, Some(live)), 0));
            } else {
                nodes.push(node);
                self.waiting_on_nodes.insert(self.ranks[index]);
            }
        }
        for &rank in &self.waiting_on_nodes {
            self.services[self.by_name[rank]].nodes.sort_unstable();
        }
    }

    /// One pass over all groups. Whether anything was placed.
    fn place_groups(&mut self) -> bool {
        let waiting = self.waiting.iter().copied().collect();
        let order = self.choice.arrange_some(self.services.len(), waiting);
        let mut order: Vec<usize> = order.into_iter().map(|it| self.by_name[it]).collect();
        // Tasks that come alone come after the groups.
        order.sort_by_key(|&it| self.services[it].one_by_one);
        let mut moved = false;
        for index in order {
            while !self.services[index].slots.is_empty() {
                let placed = self.place_group(index);
                moved |= placed;
                if !(placed && self.services[index].one_by_one) {
                    break;
                }
            }
            if self.services[index].slots.is_empty() {
                self.waiting.remove(&self.ranks[index]);
            }
        }
        moved
    }

    fn place_group(&mut self, index: usize) -> bool {
        let it = &mut self.services[index];
        let count = if it.one_by_one { 1 } else { it.slots.len() as u64 };
        let (state, choice, tells_ties) = (&mut self.state, &mut self.choice, self.tells_ties);
        let mut outcome =
            group::place(state, &it.demand, &mut it.live, &it.failures, count, choice, tells_ties);
        it.refused = outcome.refused;
        it.placed.reserve(outcome.placed.len());
        let moved = !outcome.placed.is_empty();
        for held in std::mem::take(&mut outcome.placed) {
            let ties = outcome.ties(held.node);
            // Of tasks that come alone, the next one may make good for it.
            let ties = if it.one_by_one { 0 } else { ties };
            it.placed.push((it.slots.pop(), held, ties));
        }
        moved
    }

    /// How many tasks of a service wait, by its place in the list.
    pub(crate) fn pending(&self, service: usize) -> usize {
        self.services[service].pending()
    }

    /// Lists every task.
    pub(crate) fn finish(self) -> Schedule<'a> {
        let state = self.state;
        let services = self.services.into_iter().map(|it| it.finish(&state)).collect();
        Schedule { services, state }
    }
}
