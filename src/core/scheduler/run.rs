//! The main loop of the scheduler. It first places the tasks that are bound to a node, then one
//! group per service, and repeats until no more tasks can be placed.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::cluster::{Cluster, TaskState};
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::demand::Demand;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::existing::{self, ExistingTask, MAX_TASKS};
use crate::scheduler::explain::{no_suitable_node, refused_by};
use crate::scheduler::group::RejectionCounts;
use crate::scheduler::schedule::{Deploy, Options, Schedule, Scheduled, Task, TaskDisposition};
use crate::scheduler::search::SchedulingTrial;
use crate::scheduler::state::{Live, State, TaskAllocation};
use crate::scheduler::{group, orchestrate};
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Places the tasks of `services` on the cluster, and reschedules existing tasks that must move.
/// The result is deterministic.
pub fn schedule<'a>(
    services: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &'a Options,
) -> Schedule<'a> {
    SchedulingTrial::DEFAULT.schedule(services, cluster, options)
}

impl SchedulingTrial {
    /// Like [`schedule`], with the order and the ties of this trial.
    pub(crate) fn schedule<'a>(
        &self,
        services: &[&'a ServiceSpec],
        cluster: &'a Cluster,
        options: &'a Options,
    ) -> Schedule<'a> {
        let run =
            SchedulerRun::new(services, EmptyCluster::new(cluster), options, TieBreaker::ByName);
        run.replay(self, options).finish()
    }
}

/// The largest number of services for which pending tasks are retried after each service, as in
/// Swarm. A retry never places a task, but it consumes random numbers, so skipping it would change
/// the random orders that are tried for small stacks.
const MANY_SERVICES: usize = 50;

/// A simulated deploy in progress.
pub(crate) struct SchedulerRun<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) state: State<'a>,
    pub(super) services: Vec<SchedulerService<'a>>,
    /// The service indexes sorted by name. `ranks` is the inverse permutation.
    by_name: Vec<usize>,
    ranks: Vec<usize>,
    /// The name ranks of the services with pending slots. `waiting_on_nodes` holds those with
    /// pending tasks that are bound to a node.
    waiting: BTreeSet<usize>,
    waiting_on_nodes: BTreeSet<usize>,
    choice: TieBreaker,
    /// Whether to record which nodes were equally good.
    pub(super) counts_ties: bool,
    /// The number of tasks that can still be created before [`MAX_TASKS`] is reached.
    pub(super) room: u64,
}

impl<'a> SchedulerRun<'a> {
    /// Prepares to deploy `services`: the cluster's existing tasks are on their nodes, but no new ones.
    ///
    /// The cluster's other services are included, because their tasks take room too. `empty` has the nodes without
    /// any tasks, and `choice` breaks the ties that Swarm breaks randomly.
    pub(super) fn new(
        services: &[&'a ServiceSpec],
        empty: EmptyCluster<'a>,
        options: &'a Options,
        choice: TieBreaker,
    ) -> Self {
        let cluster = empty.cluster;
        let mut services = all_services(services, &empty, options);
        let unknown_tasks = assign_existing_tasks(&mut services, cluster);

        // `choice` starts from the order by name. `ranks` has the position of each service in that order.
        let mut by_name: Vec<usize> = (0..services.len()).collect();
        by_name.sort_by_key(|&it| services[it].spec.name.as_str());
        let mut ranks = vec![0; services.len()];
        for (rank, &index) in by_name.iter().enumerate() {
            ranks[index] = rank;
        }

        let mut run = Self {
            cluster,
            state: State { has_many_services: services.len() > MANY_SERVICES, ..empty.state },
            services,
            by_name,
            ranks,
            waiting: BTreeSet::new(),
            waiting_on_nodes: BTreeSet::new(),
            choice,
            counts_ties: true,
            room: MAX_TASKS,
        };

        // If the options ask for it, reject the tasks that no longer fit their nodes before reserving room for
        // them.
        run.enforce(options);
        run.add_existing_tasks();
        // Tasks of unknown services have no known reservations, but still add to the load.
        for task in unknown_tasks.iter().filter(|it| it.is_wanted() && it.occupies()) {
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

    /// Reserves the resources of the existing tasks on their nodes.
    fn add_existing_tasks(&mut self) {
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

    /// Creates and places the tasks of all services. `options.deploy` says whether the services of the deploy reach
    /// the scheduler together, or one after another.
    pub(super) fn deploy(mut self, options: &Options) -> Self {
        let deployed = self.services.partition_point(|it| it.is_deployed);
        // The list ends with the other services of the swarm. Their pending tasks were queued before the deploy, so
        // they are placed first. `step` creates the missing tasks of some services, and then tries all pending ones.
        self.step(deployed..self.services.len());
        match options.deploy {
            Deploy::Together => self.step(0..deployed),
            Deploy::Sequential if self.services.len() <= MANY_SERVICES => {
                (0..deployed).for_each(|it| self.step(it..it + 1));
            }
            Deploy::Sequential => {
                // With many services, retrying all pending tasks after each one is too slow, so they are set aside.
                // Nothing is freed here, so they stay pending, and one retry at the end is enough to update their
                // messages.
                let mut aside = Vec::new();
                for index in 0..deployed {
                    aside.extend(std::mem::take(&mut self.waiting));
                    self.waiting_on_nodes.clear();
                    self.step(index..index + 1);
                }
                self.waiting.extend(aside);
                self.place_all();
            }
        }
        self
    }

    /// Places the tasks that were already pending, and queues those of the deployed services.
    pub(super) fn queue_tasks(mut self) -> Self {
        let deployed = self.services.partition_point(|it| it.is_deployed);
        self.step(deployed..self.services.len());
        (0..deployed).for_each(|index| self.reconcile(index));
        self
    }

    /// Like [`Self::deploy`], with the order and the ties of `trial`.
    pub(super) fn replay(self, trial: &SchedulingTrial, options: &Options) -> Self {
        if trial.steps.is_empty() {
            return self.deploy(options);
        }

        let mut run = self.queue_tasks();
        // On a large cluster, counting ties changes how random numbers are used, and so the result.
        let is_small = run.state.nodes.len() <= group::MAX_SHUFFLED_WITH_MANY_SERVICES;
        for (index, ties) in &trial.steps {
            let counts_ties = run.counts_ties && (is_small || matches!(ties, TieBreaker::ByName));
            run.services[*index].place_queued_tasks(&mut run.state, &mut ties.clone(), counts_ties);
        }
        // This updates the messages of the pending tasks.
        run.place_all();
        run
    }

    /// Reconciles the given services and places as many tasks as possible.
    fn step(&mut self, services: std::ops::Range<usize>) {
        for index in services {
            self.reconcile(index);
        }
        self.place_all();
    }

    /// Queues the missing tasks of a service and shuts down its surplus tasks.
    pub(super) fn reconcile(&mut self, index: usize) {
        let service = &mut self.services[index];
        let spec = service.spec;
        let demand = &service.demand;
        let work = orchestrate::work(spec, demand, &service.old, self.cluster, self.room);
        self.room -= work.slots.len() as u64;

        for &index in &work.surplus {
            self.state.retire(service.old[index].node, &mut service.live);
            service.surplus.insert(index);
        }
        service.beyond = work.beyond;
        self.set_pending(index, work.slots, work.nodes);
    }

    /// Replaces the pending tasks of the service with this index, and updates the scheduler's queues. `slots` has the
    /// slots of its replicas in ascending order, and `nodes` has the nodes that lack its task if it is global.
    pub(super) fn set_pending(&mut self, index: usize, mut slots: Vec<u64>, nodes: Vec<u32>) {
        let rank = self.ranks[index];
        // Each kind of task has a queue, which identifies a service by its position in the order by name.
        for (waiting, is_done) in
            [(&mut self.waiting, slots.is_empty()), (&mut self.waiting_on_nodes, nodes.is_empty())]
        {
            if is_done {
                waiting.remove(&rank)
            } else {
                waiting.insert(rank)
            };
        }

        // Slots are popped from the end as tasks are placed, and the lowest must be filled first.
        slots.reverse();
        let service = &mut self.services[index];
        service.slots = slots;
        service.nodes = nodes;
    }

    /// Places pending tasks until no more fit.
    pub(super) fn place_all(&mut self) {
        self.place_on_nodes();
        while self.place_groups() {}
    }

    /// Tries once to place the pending tasks of global services, each of which is bound to one node. Swarm takes them
    /// in random order, which `choice` stands in for. Those that don't fit stay queued.
    fn place_on_nodes(&mut self) {
        // The tasks as `(service index, node)`. A *rank* is a service's position in the order by name.
        let mut order: Vec<(usize, u32)> = Vec::new();
        for rank in std::mem::take(&mut self.waiting_on_nodes) {
            let index = self.by_name[rank];
            let nodes = std::mem::take(&mut self.services[index].nodes);
            order.extend(nodes.into_iter().map(|node| (index, node)));
        }
        self.choice.arrange(&mut order);

        for (index, node) in order {
            if !self.services[index].place_on_node(&mut self.state, node) {
                self.waiting_on_nodes.insert(self.ranks[index]);
            }
        }

        // `place_on_node` has put the refused tasks back in the shuffled order. Restore the order by node.
        for &rank in &self.waiting_on_nodes {
            self.services[self.by_name[rank]].nodes.sort_unstable();
        }
    }

    /// Tries once to place the pending tasks of each service. Returns whether any was placed, in which case the
    /// caller repeats the pass.
    ///
    /// Swarm normally schedules the pending tasks of a service together, as a *group*. Those of a service with
    /// `one_by_one` are placed individually. `slots` has the slots whose tasks are still pending.
    fn place_groups(&mut self) -> bool {
        // `self.waiting` has positions in the order by name, which `by_name` turns into service indexes.
        let waiting = self.waiting.iter().copied().collect();
        let order = self.choice.arrange_some(self.services.len(), waiting);
        let mut order: Vec<usize> = order.into_iter().map(|it| self.by_name[it]).collect();
        // Swarm places individual tasks after the groups.
        order.sort_by_key(|&it| self.services[it].one_by_one);

        let mut has_placed_any = false;
        for index in order {
            while !self.services[index].slots.is_empty() {
                let placed = self.services[index].place_group(
                    &mut self.state,
                    &mut self.choice,
                    self.counts_ties,
                );
                has_placed_any |= placed;
                // A group gets one attempt per pass. Individual tasks continue until one finds no node.
                if !(placed && self.services[index].one_by_one) {
                    break;
                }
            }
            if self.services[index].slots.is_empty() {
                self.waiting.remove(&self.ranks[index]);
            }
        }
        has_placed_any
    }

    /// Returns the number of pending tasks of the service with this index.
    pub(crate) fn pending(&self, service: usize) -> usize {
        self.services[service].pending()
    }

    /// Builds the schedule, which lists every task.
    pub(crate) fn finish(self) -> Schedule<'a> {
        let state = self.state;
        let services = self.services.into_iter().map(|it| it.finish(&state)).collect();
        Schedule { services, state }
    }
}

/// Returns the `deployed` services, followed by the other running services by name. None has tasks yet.
fn all_services<'a>(
    deployed: &[&'a ServiceSpec],
    empty: &EmptyCluster<'a>,
    options: &'a Options,
) -> Vec<SchedulerService<'a>> {
    let running = running_specs(empty.cluster);
    let service = |spec, is_deployed| {
        SchedulerService::new(spec, empty.demand(spec, options), is_deployed, options)
    };

    let mut services = Vec::with_capacity(deployed.len());
    for &spec in deployed {
        let old_demand = running.get(spec.name.as_str()).map(|old| empty.demand(old, options));
        services.push(SchedulerService { old_demand, ..service(spec, true) });
    }

    // Other services can be simulated only if their tasks are known.
    if empty.cluster.tasks.is_some() {
        let names: FxHashSet<&str> = deployed.iter().map(|it| it.name.as_str()).collect();
        let others = running.into_iter().filter(|(name, _)| !names.contains(name));
        services.extend(others.map(|(_, spec)| service(spec, false)));
    }
    services
}

fn running_specs(cluster: &Cluster) -> BTreeMap<&str, &ServiceSpec> {
    let services = cluster.services.iter().flatten();
    services.map(|it| (it.name.value.as_str(), &it.value.spec)).collect()
}

/// Gives each service the tasks that the cluster lists for it. Returns the tasks of unknown services.
fn assign_existing_tasks<'a>(
    services: &mut [SchedulerService<'a>],
    cluster: &Cluster,
) -> Vec<ExistingTask<'a>> {
    if cluster.tasks.is_none() {
        return Vec::new();
    }

    // Reversed, so that the first of several services with the same name wins.
    let specs = services.iter().rev().map(|it| it.spec);
    let jobs: FxHashMap<&str, bool> =
        specs.map(|it| (it.name.as_str(), it.mode.is_job())).collect();
    let mut tasks = existing::tasks(cluster, |name| jobs.get(name).is_some_and(|it| *it));

    for service in services {
        service.old = tasks.remove(&service.spec.name).unwrap_or_default();
    }
    tasks.into_values().flatten().collect()
}

/// A task that the deploy has placed.
#[derive(Clone)]
pub(super) struct NewTask<'a> {
    pub(super) slot: Option<u64>,
    pub(super) held: TaskAllocation<'a>,
    /// The number of equally good nodes that received fewer tasks.
    ties: u32,
}

/// The state of one service during a simulated deploy.
#[derive(Clone)]
pub(super) struct SchedulerService<'a> {
    pub(super) spec: &'a ServiceSpec,
    pub(super) demand: Arc<Demand<'a>>,
    /// The demand of the running spec that the deploy replaces. The existing tasks were created
    /// from it.
    pub(super) old_demand: Option<Arc<Demand<'a>>>,
    pub(super) is_deployed: bool,
    pub(super) old: Vec<ExistingTask<'a>>,
    pub(super) surplus: BTreeSet<usize>,
    pub(super) live: Live,
    pub(super) failures: BTreeMap<u32, u32>,
    /// The slots with a pending task, in descending order.
    pub(super) slots: Vec<u64>,
    /// The nodes with a pending task that is bound to them.
    pub(super) nodes: Vec<u32>,
    pub(super) placed: Vec<NewTask<'a>>,
    pub(super) refused: RejectionCounts,
    pub(super) one_by_one: bool,
    pub(super) beyond: u64,
}

impl<'a> SchedulerService<'a> {
    /// Creates the scheduler's record of a service, without any tasks yet.
    ///
    /// `demand` is what each task needs from a node. `is_deployed` is `false` for a service that only runs on the
    /// same swarm, and is not part of the deploy.
    pub(super) fn new(
        spec: &'a ServiceSpec,
        demand: Arc<Demand<'a>>,
        is_deployed: bool,
        options: &'a Options,
    ) -> Self {
        // Sum the service's recent failures for each node. Swarm avoids the nodes that have many.
        let mut failures = BTreeMap::new();
        for failure in options.failures.iter().filter(|it| it.service == spec.name) {
            let count: &mut u32 = failures.entry(failure.node as u32).or_default();
            *count = count.saturating_add(failure.count);
        }

        Self {
            spec,
            demand,
            old_demand: None,
            is_deployed,
            old: Vec::new(),
            surplus: BTreeSet::new(),
            live: Live::default(),
            failures,
            slots: Vec::new(),
            nodes: Vec::new(),
            placed: Vec::new(),
            refused: RejectionCounts::default(),
            one_by_one: options.one_by_one.contains(&spec.name),
            beyond: 0,
        }
    }

    /// Returns the number of pending tasks.
    pub(super) fn pending(&self) -> usize {
        self.slots.len() + self.nodes.len()
    }

    /// Returns the number of tasks that stay pending. Those of a job that has started only wait for
    /// its other tasks to end.
    pub(super) fn blocked(&self) -> usize {
        if self.spec.mode.is_job() && !self.placed.is_empty() { 0 } else { self.pending() }
    }

    /// Whether new tasks need the same from a node as the running ones.
    pub(super) fn keeps_requirements(&self) -> bool {
        self.old_demand.as_ref().is_some_and(|old| old.has_same_requirements(&self.demand))
    }

    /// Places as many of the pending tasks as possible.
    pub(super) fn place_queued_tasks(
        &mut self,
        state: &mut State<'a>,
        choice: &mut TieBreaker,
        counts_ties: bool,
    ) {
        for node in std::mem::take(&mut self.nodes) {
            self.place_on_node(state, node);
        }
        while !self.slots.is_empty() && self.place_group(state, choice, counts_ties) {}
    }

    /// Places a task that is bound to `node`, or queues it again. Returns whether it was placed.
    fn place_on_node(&mut self, state: &mut State<'a>, node: u32) -> bool {
        let fits = state.first_refusal(&self.demand, &self.live, node).is_none();
        if fits {
            let held = state.put(node, &self.demand, Some(&mut self.live));
            self.placed.push(NewTask { slot: None, held, ties: 0 });
        } else {
            self.nodes.push(node);
        }
        fits
    }

    /// Tries once to place the pending replicas of the service, and returns whether any found a node.
    ///
    /// If they arrive `one_by_one`, only the next one is tried. Otherwise they are placed together, and `counts_ties`
    /// records for each task how many equally good nodes received fewer tasks.
    fn place_group(
        &mut self,
        state: &mut State<'a>,
        choice: &mut TieBreaker,
        counts_ties: bool,
    ) -> bool {
        let count = if self.one_by_one { 1 } else { self.slots.len() as u64 };
        let Self { demand, live, failures, .. } = self;
        let mut outcome = group::place(state, demand, live, failures, count, choice, counts_ties);

        self.refused = outcome.refused;
        self.placed.reserve(outcome.placed.len());
        let has_placed_any = !outcome.placed.is_empty();
        for held in std::mem::take(&mut outcome.placed) {
            // If tasks arrive one by one, the next task can even out a tie.
            let ties = if self.one_by_one { 0 } else { outcome.ties(held.node) };
            self.placed.push(NewTask { slot: self.slots.pop(), held, ties });
        }
        has_placed_any
    }

    /// Builds the result for this service, which lists its existing, new and pending tasks, each with its fate.
    ///
    /// An existing task is `Removed` if the service is scaled down, and `Kept` if it is *live*: it still counts as
    /// a replica. It is `Leaving` if it no longer counts but still holds its resources, as on a drained node.
    pub(super) fn finish(self, state: &State<'a>) -> Scheduled<'a> {
        let has_slots = matches!(self.spec.mode, Mode::Replicated(_) | Mode::ReplicatedJob(_));
        let mut tasks = Vec::with_capacity(self.old.len() + self.placed.len() + self.pending());
        for (index, old) in self.old.iter().enumerate() {
            let fate = if self.surplus.contains(&index) {
                TaskDisposition::Removed
            } else if old.live {
                TaskDisposition::Kept
            } else if old.occupies() && old.state <= TaskState::Running {
                TaskDisposition::Leaving
            } else {
                TaskDisposition::Ended
            };
            let slot = has_slots.then_some(old.slot);
            tasks.push(Task::of(slot, old.held.as_ref(), Some(old.node), fate));
        }

        for NewTask { slot, held, ties } in &self.placed {
            let task = Task::of(*slot, Some(held), Some(held.node), TaskDisposition::Placed);
            tasks.push(Task { ties: *ties, ..task });
        }

        // A pending task that is bound to a node has its own message. Pending slots share one.
        for &node in &self.nodes {
            let filter = state.first_refusal(&self.demand, &self.live, node).unwrap_or_default();
            let fate = TaskDisposition::Pending(Some(String::from(refused_by(filter)).into()));
            tasks.push(Task::of(None, None, Some(node), fate));
        }
        let waiting = self.slots.iter().rev();
        tasks.extend(
            waiting.map(|&it| Task::of(Some(it), None, None, TaskDisposition::Pending(None))),
        );

        tasks.sort_by_key(|it| (it.slot, it.node));
        Scheduled {
            name: &self.spec.name,
            spec: self.spec,
            message: (!self.slots.is_empty()).then(|| no_suitable_node(&self.refused).into()),
            demand: Arc::unwrap_or_clone(self.demand),
            is_deployed: self.is_deployed,
            tasks,
            live: self.live,
            beyond: self.beyond,
        }
    }
}

impl Task {
    fn of(
        slot: Option<u64>,
        held: Option<&TaskAllocation>,
        node: Option<u32>,
        fate: TaskDisposition,
    ) -> Self {
        let names = held.and_then(|it| it.own.as_deref()).map_or(&[][..], |it| &it.names);
        let resources = names.iter().map(|it| (it.kind.to_owned(), it.name.to_owned())).collect();
        Self { slot, node, fate, ties: 0, resources }
    }
}
