//! What the managers know: services, their specs, tasks, nodes.

use crate::cluster::{Cluster, Node, TaskState};
use crate::rollout::clock::Clock;
use crate::rollout::rivals::Rivals;
use crate::rollout::scenario::{Action, Older, Scenario, Start};
use crate::rollout::settled::Settled;
use crate::rollout::task::{Service, Task, Version};
use crate::rollout::timeline::{Course, Event, Place, Status, TaskName, UpdateState};
use crate::scheduler::{Choice, Demand, Live, NetworkDrivers, State};
use crate::source::Named;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

/// What others are told of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Created(u32),
    Task(u32),
    Deleted(u32),
    /// The wait before a task's start is over.
    Started(u32),
    Service(u32),
    Removed(u32),
    Node(u32),
    NodeGone(u32),
}

/// Services, tasks, nodes.
#[derive(Debug)]
pub(super) struct World<'a> {
    pub(super) clock: Clock,
    /// As it is now, and as it will be after each change of a node.
    clusters: &'a [Cluster],
    pub(super) nodes: Vec<Machine<'a>>,
    networks: &'a NetworkDrivers,
    others: &'a [u32],
    pub(super) state: State<'a>,
    pub(super) services: Vec<Service<'a>>,
    pub(super) rivals: Rivals,
    pub(super) versions: Vec<Version<'a>>,
    pub(super) tasks: Vec<Task<'a>>,
    pub(super) changes: VecDeque<Change>,
    pub(super) events: Vec<Event>,
    pub(super) names: Vec<TaskName>,
    /// The tasks at the start: their nodes and what they did.
    pub(super) starts: Vec<(u32, TaskState)>,
    /// When tasks of a version failed, by node.
    pub(super) failures: BTreeMap<u32, BTreeMap<u32, VecDeque<u64>>>,
    /// What else runs, and is not played.
    pub(super) beside: Option<&'a Settled<'a>>,
    /// How many lots are drawn for services that are not played, after all others.
    pub(super) drawn: usize,
}

/// A node, there or not.
#[derive(Debug)]
pub(super) struct Machine<'a> {
    pub(super) name: &'a str,
    /// Its place in the list of nodes as it is now.
    pub(super) at: Option<u32>,
}

impl<'a> World<'a> {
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
        let services = scenario.services.iter().enumerate().rev();
        let places: FxHashMap<&str, u32> =
            services.map(|(at, it)| (it.name.as_str(), at as u32)).collect();
        let older: FxHashMap<usize, &ServiceSpec> =
            older.iter().map(|it| (it.task, it.spec)).collect();
        for (task, start) in scenario.tasks.iter().enumerate() {
            if let Some(&service) = places.get(start.service) {
                world.take_in(service, start, older.get(&task).copied());
            }
        }
        world.count_first();
        world
    }

    /// One service of a settled swarm, and those that something may happen to meanwhile. Where the
    /// first step creates it, it is not there yet.
    pub(super) fn beside(
        scenario: &Scenario,
        settled: &'a Settled<'a>,
        own: usize,
        choice: &Choice,
    ) -> Self {
        let clusters = std::slice::from_ref(settled.cluster);
        let mut world = Self::empty(clusters, settled.networks, &[], settled.state.clone());
        let (played, drawn) = settled.played(own, choice);
        (world.beside, world.drawn) = (Some(settled), drawn);
        let is_new =
            scenario.steps.first().is_some_and(|it| matches!(it.action, Action::Create(_)));
        world.services.reserve(played.len());
        for it in played {
            let beside = &settled.services[it.service];
            if is_new && it.service == own {
                let mut live = beside.live.clone();
                for (_, held) in &beside.tasks {
                    world.state.retire(held.node, &mut live);
                    world.state.release(held, &beside.demand);
                }
                continue;
            }
            let version = world.add_version_with(beside.spec, beside.demand.clone());
            let service = world.add_service_of(version);
            // No step names the others.
            if it.service == own {
                world.rivals.add(service, beside.spec);
            }
            for (slot, held) in &beside.tasks {
                let task = world.add_running(service, *slot, held.node, TaskState::Running);
                world.tasks[task as usize].held = Some(held.clone());
            }
            let service = &mut world.services[service as usize];
            service.drawn = it.drawn;
            service.live.clone_from(&beside.live);
        }
        world.count_first();
        world
    }

    fn empty(
        clusters: &'a [Cluster],
        networks: &'a NetworkDrivers,
        others: &'a [u32],
        state: State<'a>,
    ) -> Self {
        let machine = |(it, at): (&'a Named<Node>, u32)| Machine { name: &it.name, at: Some(at) };
        Self {
            clock: Clock::default(),
            clusters,
            nodes: clusters[0].nodes.iter().zip(0..).map(machine).collect(),
            networks,
            others,
            state,
            services: Vec::new(),
            rivals: Rivals::default(),
            versions: Vec::new(),
            tasks: Vec::new(),
            changes: VecDeque::new(),
            events: Vec::new(),
            names: Vec::new(),
            starts: Vec::new(),
            failures: BTreeMap::new(),
            beside: None,
            drawn: 0,
        }
    }

    fn count_first(&mut self) {
        for service in &mut self.services {
            let course = &mut service.course;
            course.initial_running = service.running;
            course.min_running = service.running;
        }
    }

    fn take_in(&mut self, service: u32, start: &Start, older: Option<&'a ServiceSpec>) {
        if start.node as usize >= self.nodes.len() {
            return;
        }
        let task = self.add_running(service, start.slot, start.node, start.state);
        if let Some(spec) = older {
            self.age(task, spec);
        }
        self.tasks[task as usize].desired = start.desired;
        if self.tasks[task as usize].occupies() {
            self.occupy(task);
        }
    }

    /// Says that a task was made from another spec than its service has.
    fn age(&mut self, task: u32, spec: &'a ServiceSpec) {
        let known = self.versions.iter().rposition(|it| std::ptr::eq(it.spec, spec));
        let version = known.map_or_else(|| self.add_version(spec), |at| at as u32);
        self.names[task as usize].image = self.versions[version as usize].image.clone();
        let it = &mut self.tasks[task as usize];
        it.version = version;
        // Nothing more is done until the service is updated again.
        let status = Status::new(UpdateState::Paused, "", None);
        self.services[it.service as usize].status.get_or_insert(status);
    }

    /// A task that is there at the start.
    fn add_running(&mut self, service: u32, slot: u64, node: u32, state: TaskState) -> u32 {
        let is_on_nodes = self.services[service as usize].is_on_nodes();
        let place = if is_on_nodes { Place::Node(node) } else { Place::Slot(slot) };
        let task = self.add_task(service, place, Some(node), TaskState::Running);
        self.tasks[task as usize].state = state;
        self.starts.push((node, state));
        let owner = &mut self.services[service as usize];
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

    /// A spec that nobody had before.
    pub(super) fn add_version(&mut self, spec: &'a ServiceSpec) -> u32 {
        self.add_version_with(spec, Arc::new(Demand::of(spec, self.networks)))
    }

    fn add_version_with(&mut self, spec: &'a ServiceSpec, demand: Arc<Demand<'a>>) -> u32 {
        let image = Rc::from(spec.task_template.container_spec.image.as_str());
        self.versions.push(Version { spec, demand, image });
        self.versions.len() as u32 - 1
    }

    pub(super) fn add_service(&mut self, spec: &'a ServiceSpec) -> u32 {
        let version = self.add_version(spec);
        let service = self.add_service_of(version);
        self.rivals.add(service, spec);
        service
    }

    /// A service that cannot be found by its name.
    fn add_service_of(&mut self, version: u32) -> u32 {
        let spec = self.versions[version as usize].spec;
        self.services.push(Service {
            spec,
            version,
            previous: None,
            status: None,
            is_removed: false,
            live: Live::default(),
            places: BTreeMap::new(),
            numbers: FxHashMap::default(),
            course: Course { service: spec.name.clone(), ..Course::default() },
            running: 0,
            alive: 0,
            changed_at: self.clock.now,
            drawn: 0,
        });
        let service = self.services.len() as u32 - 1;
        self.changes.push_back(Change::Service(service));
        service
    }

    /// The place in the list of a service that is there.
    pub(super) fn service(&self, name: &str) -> Option<u32> {
        let is = |it: &Service| !it.is_removed && it.spec.name == name;
        let mut same = self.rivals.named(name).iter().copied();
        same.find(|it| is(&self.services[*it as usize]))
    }

    /// The spec that a task was made from.
    pub(super) fn spec_of(&self, task: u32) -> &'a ServiceSpec {
        self.versions[self.tasks[task as usize].version as usize].spec
    }

    fn cluster(&self) -> &'a Cluster {
        &self.clusters[0]
    }

    /// A node that is there.
    pub(super) fn node(&self, node: u32) -> Option<&'a Node> {
        let at = self.nodes[node as usize].at?;
        Some(&self.cluster().nodes.get(at as usize)?.value)
    }

    /// Goes on to the cluster with the next change of a node, and finds every node in it.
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

    /// Finds out anew what tasks have taken of their nodes.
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

    /// The number of a node by its name; a new one where there is none.
    pub(super) fn machine(&mut self, name: &'a str) -> u32 {
        let found = self.nodes.iter().position(|it| it.name == name);
        found.unwrap_or_else(|| {
            self.nodes.push(Machine { name, at: None });
            self.nodes.len() - 1
        }) as u32
    }

    /// The number of the node that has this place in the list of nodes.
    pub(super) fn machine_at(&self, at: u32) -> Option<u32> {
        let is_it = |it: &Machine| it.at == Some(at);
        // Until a node goes, both are the same.
        if self.nodes.get(at as usize).is_some_and(is_it) {
            return Some(at);
        }
        self.nodes.iter().position(is_it).map(|it| it as u32)
    }

    /// The filters that turn nodes away from a task that waits for one.
    pub(super) fn refusals(&self, task: u32) -> Vec<usize> {
        let it = &self.tasks[task as usize];
        if it.state != TaskState::Pending {
            return Vec::new();
        }
        let own = it.node.and_then(|node| self.nodes[node as usize].at);
        let nodes = own.map_or(0..self.state.nodes.len() as u32, |at| at..at + 1);
        let demand = &self.versions[it.version as usize].demand;
        let live = &self.services[it.service as usize].live;
        let refused = nodes.filter_map(|at| self.state.first_refusal(demand, live, at));
        refused.collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// How many tasks a replicated service is to have.
    pub(super) fn replicas(&self, service: u32) -> u64 {
        match &self.services[service as usize].spec.mode {
            Mode::Replicated(it) => it.replicas.unwrap_or(1),
            _ => 0,
        }
    }
}
