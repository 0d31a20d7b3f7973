//! The managers' state: services, specs, tasks and nodes, and every operation that changes it.

use crate::cluster::{Cluster, Node, TaskState, UpdateState};
use crate::rollout::agent::AgentState;
use crate::rollout::clock::SimulationClock;
use crate::rollout::conflict_index::ConflictIndex;
use crate::rollout::scenario::{Action, Older, Scenario, Start};
use crate::rollout::settled::{Settled, SettledService};
use crate::rollout::task::{RolloutService, RolloutTask, SpecVersion};
use crate::rollout::timeline::{
    Event, RolloutEventKind, RolloutSummary, SlotOrNode, Status, TaskName,
};
use crate::scheduler::{Demand, Live, NetworkDrivers, State, TieBreaker};
use crate::source::Named;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

/// A change to the [`RolloutState`] that the simulated components have not seen yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Notification {
    Created(u32),
    Task(u32),
    Deleted(u32),
    /// The delayed start of a task is no longer waiting.
    Started(u32),
    Service(u32),
    Removed(u32),
    Node(u32),
    NodeGone(u32),
}

/// The state of the simulated swarm.
#[derive(Debug)]
pub(super) struct RolloutState<'a> {
    pub(super) clock: SimulationClock,
    /// The current cluster, followed by the cluster after each future change to a node.
    clusters: &'a [Cluster],
    pub(super) nodes: Vec<NodeHandle<'a>>,
    networks: &'a NetworkDrivers,
    others: &'a [u32],
    pub(super) state: State<'a>,
    pub(super) services: Vec<RolloutService<'a>>,
    pub(super) conflicts: ConflictIndex,
    pub(super) versions: Vec<SpecVersion<'a>>,
    pub(super) tasks: Vec<RolloutTask<'a>>,
    pub(super) changes: VecDeque<Notification>,
    pub(super) events: Vec<Event>,
    pub(super) names: Vec<TaskName>,
    /// The node and state of each initial task.
    pub(super) starts: Vec<(u32, TaskState)>,
    /// The times of task failures, by version and then by node.
    pub(super) failures: BTreeMap<u32, BTreeMap<u32, VecDeque<u64>>>,
    /// The settled cluster that holds the services that are not simulated.
    pub(super) settled: Option<&'a Settled<'a>>,
    /// The count of random numbers to skip for the omitted services after the last simulated one.
    pub(super) skipped_draws: usize,
}

/// A node with a stable ID, which stays valid after the node is removed.
#[derive(Debug)]
pub(super) struct NodeHandle<'a> {
    pub(super) name: &'a str,
    /// The node's index in the current cluster, or `None` if it was removed.
    pub(super) at: Option<u32>,
}

impl<'a> RolloutState<'a> {
    /// Creates the state at the start of `scenario`, with its services and their initial tasks.
    ///
    /// `older` has the tasks that an unfinished update has left on an earlier spec. `clusters` has the nodes at
    /// the start, and after each step that changes one.
    pub(super) fn new(
        scenario: &'a Scenario,
        older: &[Older<'a>],
        clusters: &'a [Cluster],
    ) -> Self {
        let state = State::new(&clusters[0]);
        let mut world = Self::empty(clusters, scenario.networks, &scenario.others, state);
        world.count_others();
        for &spec in &scenario.services {
            world.add_service(spec);
        }

        // Reversed, so that the first of several services with the same name wins.
        let services = scenario.services.iter().enumerate().rev();
        let service_indexes: FxHashMap<&str, u32> =
            services.map(|(at, it)| (it.name.as_str(), at as u32)).collect();
        let older: FxHashMap<usize, &ServiceSpec> =
            older.iter().map(|it| (it.task, it.spec)).collect();
        for (task, start) in scenario.tasks.iter().enumerate() {
            if let Some(&service) = service_indexes.get(start.service) {
                world.add_initial_task(service, start, older.get(&task).copied());
            }
        }

        world.record_initial_counts();
        world
    }

    /// Creates the state for simulating one service, the one with the index `subject`, in a swarm whose tasks
    /// already run.
    ///
    /// For speed, only that service and those that it can affect get tasks here. The others remain as reservations
    /// in `settled.state`. `skipped_draws` counts the random numbers that they would have used, so that ties are
    /// broken as in a full simulation. If the first step creates the service, it is left out until then.
    pub(super) fn from_settled(
        scenario: &Scenario,
        settled: &'a Settled<'a>,
        subject: usize,
        choice: &TieBreaker,
    ) -> Self {
        let clusters = std::slice::from_ref(settled.cluster);
        let mut world = Self::empty(clusters, settled.networks, &[], settled.state.clone());
        let (simulated, skipped_draws) = settled.simulated(subject, choice);
        world.settled = Some(settled);
        world.skipped_draws = skipped_draws;

        let is_new =
            scenario.steps.first().is_some_and(|it| matches!(it.action, Action::Create(_)));
        world.services.reserve(simulated.len());
        for selected in simulated {
            let source = &settled.services[selected.service];
            if is_new && selected.service == subject {
                // The settled state already holds its reservations, which would otherwise count twice.
                world.release_tasks_of(source);
                continue;
            }

            let service = world.add_settled_service(source, selected.skipped_draws);
            // The steps refer only to this service, so the others need no index entry.
            if selected.service == subject {
                world.conflicts.add(service, source.spec);
            }
        }

        world.record_initial_counts();
        world
    }

    /// Frees the resources that a settled service holds.
    fn release_tasks_of(&mut self, source: &SettledService<'a>) {
        let mut live = source.live.clone();
        for (_, held) in &source.tasks {
            self.state.retire(held.node, &mut live);
            self.state.release(held, &source.demand);
        }
    }

    /// Adds a service with its running tasks, whose resources are already reserved. Returns its index.
    fn add_settled_service(&mut self, source: &SettledService<'a>, skipped_draws: usize) -> u32 {
        let version = self.add_version_with(source.spec, source.demand.clone());
        let service = self.add_service_with_version(version);
        for (slot, held) in &source.tasks {
            let task = self.add_running(service, *slot, held.node, TaskState::Running);
            self.tasks[task as usize].held = Some(held.clone());
        }

        let record = &mut self.services[service as usize];
        record.skipped_draws = skipped_draws;
        record.live.clone_from(&source.live);
        service
    }

    /// Creates a state that has nodes, but no services or tasks yet.
    ///
    /// `clusters` has the nodes at the start, and after each step that changes one. `others` has the node of each
    /// task whose service is not simulated, and `state` is the scheduler's view of the nodes.
    fn empty(
        clusters: &'a [Cluster],
        networks: &'a NetworkDrivers,
        others: &'a [u32],
        state: State<'a>,
    ) -> Self {
        // A handle keeps a node's ID stable when removing another node shifts the indexes.
        let handle = |(node, index): (&'a Named<Node>, u32)| NodeHandle {
            name: &node.name,
            at: Some(index),
        };
        Self {
            clock: SimulationClock::default(),
            clusters,
            nodes: clusters[0].nodes.iter().zip(0..).map(handle).collect(),
            networks,
            others,
            state,
            services: Vec::new(),
            conflicts: ConflictIndex::default(),
            versions: Vec::new(),
            tasks: Vec::new(),
            changes: VecDeque::new(),
            events: Vec::new(),
            names: Vec::new(),
            starts: Vec::new(),
            failures: BTreeMap::new(),
            settled: None,
            skipped_draws: 0,
        }
    }

    fn record_initial_counts(&mut self) {
        for service in &mut self.services {
            let course = &mut service.course;
            course.initial_running = service.running;
            course.min_running = service.running;
        }
    }

    fn add_initial_task(&mut self, service: u32, start: &Start, older: Option<&'a ServiceSpec>) {
        if start.node as usize >= self.nodes.len() {
            return;
        }

        let task = self.add_running(service, start.slot, start.node, start.state);
        if let Some(spec) = older {
            self.set_older_spec(task, spec);
        }
        self.tasks[task as usize].desired = start.desired;
        if self.tasks[task as usize].occupies() {
            self.occupy(task);
        }
    }

    /// Marks a task as created from an older spec than the current one of its service.
    fn set_older_spec(&mut self, task: u32, spec: &'a ServiceSpec) {
        let known = self.versions.iter().rposition(|it| std::ptr::eq(it.spec, spec));
        let version = known.map_or_else(|| self.add_version(spec), |at| at as u32);
        self.names[task as usize].image = self.versions[version as usize].image.clone();
        let record = &mut self.tasks[task as usize];
        record.version = version;
        // A paused update does nothing until the service is updated again.
        let status = Status::new(UpdateState::Paused, "", None);
        self.services[record.service as usize].status.get_or_insert(status);
    }

    /// Adds a task that exists at the start of the simulation, and returns its index. Its desired state is `Running`,
    /// and its actual one is `state`. `slot` is ignored for a global service, whose tasks are identified by their
    /// nodes.
    fn add_running(&mut self, service: u32, slot: u64, node: u32, state: TaskState) -> u32 {
        let is_on_nodes = self.services[service as usize].is_on_nodes();
        let place = if is_on_nodes { SlotOrNode::Node(node) } else { SlotOrNode::Slot(slot) };
        let task = self.add_task(service, place, Some(node), TaskState::Running);
        self.tasks[task as usize].state = state;
        self.starts.push((node, state));

        let owner = &mut self.services[service as usize];
        // Add the task to the service's counts at time 0. It is *alive* from `Assigned` through `Running`, so also
        // while it is still starting.
        if self.tasks[task as usize].occupies() {
            owner.count_alive(true);
        }
        if state == TaskState::Running {
            owner.count_running(0, true);
        }
        task
    }

    fn count_others(&mut self) {
        for &node in self.others {
            let at = self.nodes.get(node as usize).and_then(|it| it.at);
            if let Some(state) = at.and_then(|at| self.state.nodes.get_mut(at as usize)) {
                state.tasks += 1;
            }
        }
    }

    /// Registers `spec` as a new version and returns its index.
    pub(super) fn add_version(&mut self, spec: &'a ServiceSpec) -> u32 {
        self.add_version_with(spec, Arc::new(Demand::of(spec, self.networks)))
    }

    fn add_version_with(&mut self, spec: &'a ServiceSpec, demand: Arc<Demand<'a>>) -> u32 {
        let image = Rc::from(spec.task_template.container_spec.image.as_str());
        self.versions.push(SpecVersion { spec, demand, image });
        self.versions.len() as u32 - 1
    }

    pub(super) fn add_service(&mut self, spec: &'a ServiceSpec) -> u32 {
        let version = self.add_version(spec);
        let service = self.add_service_with_version(version);
        self.conflicts.add(service, spec);
        service
    }

    /// Adds a service without tasks, whose spec is the one with the index `version`, and returns the service's index.
    /// The orchestrator is notified, so that it creates the missing tasks.
    ///
    /// Unlike `add_service`, this does not record its name and ports for the check of conflicts with later specs.
    fn add_service_with_version(&mut self, version: u32) -> u32 {
        let spec = self.versions[version as usize].spec;
        self.services.push(RolloutService {
            spec,
            version,
            previous: None,
            status: None,
            is_removed: false,
            live: Live::default(),
            places: BTreeMap::new(),
            numbers: FxHashMap::default(),
            course: RolloutSummary { service: spec.name.clone(), ..RolloutSummary::default() },
            running: 0,
            alive: 0,
            changed_at: self.clock.now,
            skipped_draws: 0,
        });

        let service = self.services.len() as u32 - 1;
        self.changes.push_back(Notification::Service(service));
        service
    }

    /// Returns the index of the service called `name`, unless it was removed.
    pub(super) fn service(&self, name: &str) -> Option<u32> {
        let is = |it: &RolloutService| !it.is_removed && it.spec.name == name;
        let mut same = self.conflicts.named(name).iter().copied();
        same.find(|it| is(&self.services[*it as usize]))
    }

    /// Returns the spec from which a task was created.
    pub(super) fn spec_of(&self, task: u32) -> &'a ServiceSpec {
        self.versions[self.tasks[task as usize].version as usize].spec
    }

    fn cluster(&self) -> &'a Cluster {
        &self.clusters[0]
    }

    /// Returns the node with this ID, unless it was removed.
    pub(super) fn node(&self, node: u32) -> Option<&'a Node> {
        let at = self.nodes[node as usize].at?;
        Some(&self.cluster().nodes.get(at as usize)?.value)
    }

    /// Switches to the cluster after the next node change, and updates the node indexes.
    pub(super) fn next_cluster(&mut self) {
        self.clusters = self.clusters.get(1..).filter(|it| !it.is_empty()).unwrap_or(self.clusters);
        let cluster = self.cluster();
        let found: FxHashMap<&str, u32> =
            cluster.nodes.iter().zip(0..).map(|(it, at)| (it.name.value.as_str(), at)).collect();
        for node in &mut self.nodes {
            node.at = found.get(node.name).copied();
        }
        self.recount();
    }

    /// Rebuilds the scheduler state from the tasks.
    pub(super) fn recount(&mut self) {
        self.state = State::new(self.cluster());
        self.count_others();
        for service in &mut self.services {
            service.live = Live::default();
        }
        for task in 0..self.tasks.len() as u32 {
            if self.tasks[task as usize].held.take().is_some() {
                self.occupy(task);
            }
        }
    }

    /// Returns the stable ID of the node called `name`, allocating one if necessary.
    pub(super) fn node_id(&mut self, name: &'a str) -> u32 {
        let found = self.nodes.iter().position(|it| it.name == name);
        found.unwrap_or_else(|| {
            self.nodes.push(NodeHandle { name, at: None });
            self.nodes.len() - 1
        }) as u32
    }

    /// Returns the stable ID of the node with index `at` in the current cluster.
    pub(super) fn node_id_at(&self, at: u32) -> Option<u32> {
        let is_it = |it: &NodeHandle| it.at == Some(at);
        // IDs and indexes are equal until a node is removed.
        if self.nodes.get(at as usize).is_some_and(is_it) {
            return Some(at);
        }
        self.nodes.iter().position(is_it).map(|it| it as u32)
    }

    /// Returns the indexes of the filters that reject at least one node for a pending task.
    pub(super) fn refusals(&self, task: u32) -> Vec<usize> {
        let record = &self.tasks[task as usize];
        if record.state != TaskState::Pending {
            return Vec::new();
        }

        let own = record.node.and_then(|node| self.nodes[node as usize].at);
        let nodes = own.map_or(0..self.state.nodes.len() as u32, |at| at..at + 1);
        let demand = &self.versions[record.version as usize].demand;
        let live = &self.services[record.service as usize].live;
        let refused = nodes.filter_map(|at| self.state.first_refusal(demand, live, at));
        refused.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Returns the desired number of tasks of a replicated service, or 0 in other modes.
    pub(super) fn replicas(&self, service: u32) -> u64 {
        match &self.services[service as usize].spec.mode {
            Mode::Replicated(it) => it.replicas.unwrap_or(1),
            _ => 0,
        }
    }
}

impl RolloutState<'_> {
    /// Creates a task from the current spec of `service`. A global task is bound to its node.
    pub(super) fn create(&mut self, service: u32, place: SlotOrNode, desired: TaskState) -> u32 {
        let node = match place {
            SlotOrNode::Node(node) => Some(node),
            SlotOrNode::Slot(_) => None,
        };
        let task = self.add_task(service, place, node, desired);
        self.services[service as usize].course.tasks_created += 1;
        self.record(Some(service), Some(task), RolloutEventKind::Created(desired));
        self.changes.push_back(Notification::Created(task));
        task
    }

    /// Stores a pending task of the service's current version, and returns its index.
    ///
    /// `place` is the slot that it fills, or its node for a global service. `node` is `None` if the scheduler has
    /// yet to choose one. Unlike `create`, this records no event and notifies no component, so it also serves for
    /// the tasks that exist at the start.
    pub(super) fn add_task(
        &mut self,
        service: u32,
        place: SlotOrNode,
        node: Option<u32>,
        desired: TaskState,
    ) -> u32 {
        let task = self.tasks.len() as u32;
        let record = &mut self.services[service as usize];
        record.places.entry(place).or_default().push(task);

        // Successive tasks of one place are numbered from 1. `names` and `tasks` share their indexes.
        let number = record.numbers.entry(place).or_default();
        *number += 1;
        let image = self.versions[record.version as usize].image.clone();
        self.names.push(TaskName { service, place, number: *number, image });

        self.tasks.push(RolloutTask {
            service,
            place,
            version: record.version,
            node,
            state: TaskState::Pending,
            desired,
            message: Rc::default(),
            created: self.clock.now,
            held: None,
            agent: AgentState::default(),
            is_deleted: false,
        });
        task
    }

    /// Sets the state that the managers want a task to reach, such as `Shutdown`, unless the task is deleted. Records
    /// and announces the change, if it is one.
    pub(super) fn set_desired_state(&mut self, task: u32, desired: TaskState) {
        let record = &mut self.tasks[task as usize];
        if record.desired == desired || record.is_deleted {
            return;
        }

        let before = record.desired;
        let service = record.service;
        record.desired = desired;
        // States are ordered by a task's life, so those after `Complete` include `Shutdown` and `Remove`.
        let is_told_to_stop = before <= TaskState::Complete && desired > TaskState::Complete;
        // The scheduler stops counting such a task on its node at once, but it keeps its resources until it has ended.
        if is_told_to_stop && let Some(held) = &record.held {
            self.state.retire(held.node, &mut self.services[service as usize].live);
        }

        self.record(Some(service), Some(task), RolloutEventKind::Wanted(before, desired));
        self.changes.push_back(Notification::Task(task));
    }

    /// Moves a task to `state`, updates the counts of its service, and announces the change.
    ///
    /// A task *occupies* its node, and so holds its reservations and ports, from `Assigned` through `Running`. It
    /// releases them here when it ends. `error` is Docker's message, and is empty if there is none.
    pub(super) fn set(&mut self, task: u32, state: TaskState, error: &'static str) {
        let record = &mut self.tasks[task as usize];
        let before = record.state;
        let service = record.service as usize;
        let node = record.node;
        let occupied_node_before = record.occupies();
        record.state = state;
        let occupies_node = record.occupies();

        let was_running = before == TaskState::Running;
        let is_running = state == TaskState::Running;
        if was_running != is_running {
            self.services[service].count_running(self.clock.now, is_running);
        }
        if occupied_node_before != occupies_node {
            self.services[service].count_alive(occupies_node);
        }
        if occupied_node_before && !occupies_node {
            self.vacate(task);
        }

        // The scheduler avoids a node on which a service fails repeatedly.
        if matches!(state, TaskState::Failed | TaskState::Rejected) {
            self.note_failure_on_node(task);
        }

        let what = RolloutEventKind::State(before, state, node, error);
        self.record(Some(service as u32), Some(task), what);
        self.changes.push_back(Notification::Task(task));
    }

    /// Sets the message that explains why a task is pending.
    pub(super) fn explain(&mut self, task: u32, message: &Rc<str>) {
        let record = &mut self.tasks[task as usize];
        if record.message == *message {
            return;
        }
        record.message = message.clone();
        let service = record.service;
        self.record(Some(service), Some(task), RolloutEventKind::Waits(message.clone()));
        self.changes.push_back(Notification::Task(task));
    }

    /// Records when a task failed on the node that the scheduler chose, so that it can avoid that node.
    fn note_failure_on_node(&mut self, task: u32) {
        let record = &self.tasks[task as usize];
        if let (SlotOrNode::Slot(_), Some(node)) = (record.place, record.node) {
            let failures = self.failures.entry(record.version).or_default();
            failures.entry(node).or_default().push_back(self.clock.now);
        }
    }

    /// Deletes a task, releases what it holds on its node, and announces the change.
    ///
    /// The record stays in `tasks` and is only marked, because tasks are identified by their index. A task that was
    /// running stops counting at once. An *alive* task is one that occupies a node, even if it is still starting.
    pub(super) fn delete(&mut self, task: u32) {
        let record = &self.tasks[task as usize];
        if record.is_deleted {
            return;
        }

        let service = record.service;
        let place = record.place;
        let runs = record.state == TaskState::Running;
        let occupies = record.occupies();
        if runs {
            self.services[service as usize].count_running(self.clock.now, false);
        }
        if occupies {
            self.services[service as usize].count_alive(false);
            self.vacate(task);
        }

        self.tasks[task as usize].is_deleted = true;
        let places = &mut self.services[service as usize].places;
        if let Some(tasks) = places.get_mut(&place) {
            tasks.retain(|it| *it != task);
            if tasks.is_empty() {
                places.remove(&place);
            }
        }

        self.record(Some(service), Some(task), RolloutEventKind::Deleted);
        self.changes.push_back(Notification::Deleted(task));
    }

    /// Reserves the resources of a task on its node.
    pub(super) fn occupy(&mut self, task: u32) {
        let record = &mut self.tasks[task as usize];
        let Some(at) = record.node.and_then(|node| self.nodes[node as usize].at) else { return };
        let live = &mut self.services[record.service as usize].live;
        let live = record.is_wanted().then_some(live);
        record.held =
            Some(self.state.put(at, &self.versions[record.version as usize].demand, live));
    }

    fn vacate(&mut self, task: u32) {
        let record = &mut self.tasks[task as usize];
        let Some(held) = record.held.take() else { return };
        if record.is_wanted() {
            self.state.retire(held.node, &mut self.services[record.service as usize].live);
        }
        self.state.release(&held, &self.versions[record.version as usize].demand);
    }

    /// Sets or clears the update status of a service.
    pub(super) fn report(&mut self, service: u32, status: Option<Status>) {
        let record = &mut self.services[service as usize];
        let is_over = status.as_ref().is_some_and(|it| it.state.is_over());
        record.course.done_at = is_over.then_some(self.clock.now);
        let before = std::mem::replace(&mut record.status, status.clone());
        if before.is_some() || status.is_some() {
            self.record(Some(service), None, RolloutEventKind::Update(status.unwrap_or_default()));
        }
        self.changes.push_back(Notification::Service(service));
    }

    pub(super) fn record(
        &mut self,
        service: Option<u32>,
        task: Option<u32>,
        what: RolloutEventKind,
    ) {
        self.events.push(Event { at: self.clock.now, service, task, what });
    }
}
