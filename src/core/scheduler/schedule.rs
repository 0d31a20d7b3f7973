//! The options and results of the scheduler.

use crate::cluster::Cluster;
use crate::scheduler::demand::{Demand, NetworkDrivers};
use crate::scheduler::state::{Live, State};
use crate::sentence::Sentence;
use crate::swarm::spec::{ServiceSpec, Specs};
use std::collections::BTreeSet;

/// Options for a simulated deploy.
#[derive(Clone, Debug, Default)]
pub struct Options {
    pub deploy: Deploy,
    /// The drivers of the networks that services can join.
    pub networks: NetworkDrivers,
    /// Tasks that failed within the last five minutes.
    pub failures: Vec<Failure>,
    /// The names of the services whose tasks reach the scheduler one at a time, as in a rolling
    /// update.
    pub one_by_one: BTreeSet<String>,
    /// Whether to check running tasks against constraints and resources first, as Swarm does when a
    /// node is updated.
    pub enforce: bool,
}

impl Options {
    /// Returns the default options, with the networks of the stack and of the cluster.
    pub fn of(specs: &Specs, cluster: &Cluster) -> Self {
        Self { networks: network_drivers(specs, cluster), ..Self::default() }
    }
}

/// The timing with which services reach the scheduler.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Deploy {
    /// All services arrive together, and Swarm handles them in random order.
    #[default]
    Together,
    /// Each service arrives after the previous one in the list has been scheduled.
    Sequential,
}

/// Recent failures of a service on a node. Five or more make the node the service's last choice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    pub service: String,
    /// The index of the node in the cluster.
    pub node: usize,
    pub count: u32,
}

/// The placement of all tasks after a deploy.
#[derive(Clone, Debug)]
pub struct Schedule<'a> {
    /// The deployed services in the given order, followed by the other running services by name.
    pub services: Vec<Scheduled<'a>>,
    /// The state of the nodes after all tasks have been placed.
    pub state: State<'a>,
}

/// One service and its tasks.
#[derive(Clone, Debug)]
pub struct Scheduled<'a> {
    pub name: &'a str,
    pub spec: &'a ServiceSpec,
    pub demand: Demand<'a>,
    /// Whether the service is part of the deploy. If not, it was already running.
    pub is_deployed: bool,
    /// The tasks, sorted by slot and then by node.
    pub tasks: Vec<Task>,
    pub live: Live,
    /// Swarm's message for the pending tasks that are not bound to a node.
    pub message: Option<String>,
    /// The number of replicas that are omitted from `tasks` because the schedule is too large.
    pub beyond: u64,
}

/// A task in a schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The slot number, counted from 1 for replicated services and from 0 for replicated jobs.
    /// `None` in the global modes.
    pub slot: Option<u64>,
    /// The index of the node in the cluster. A task of a global service has a node even while it is
    /// pending.
    pub node: Option<u32>,
    pub fate: TaskDisposition,
    /// For a newly placed task, the number of equally good nodes that received fewer tasks.
    pub ties: u32,
    /// The kind and name of each named resource that is assigned to the task.
    pub resources: Box<[(String, String)]>,
}

/// The effect of the deploy on a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskDisposition {
    /// The task is already running and stays.
    Kept,
    /// The task is new and has a node.
    Placed,
    /// No node accepts the task. Holds Swarm's message if the task is bound to one node.
    Pending(Option<Box<str>>),
    /// The task is shut down because its node is lost or no longer meets the constraints.
    Leaving,
    /// The task is removed because the service is scaled down.
    Removed,
    /// The task is replaced by one with a newer spec.
    Replaced,
    /// The task had already ended.
    Ended,
}

impl TaskDisposition {
    /// Returns Swarm's message for a pending task, falling back to that of its service.
    pub(crate) fn message<'a>(&'a self, of_service: Option<&'a str>) -> Option<&'a str> {
        match self {
            Self::Pending(Some(own)) => Some(own),
            Self::Pending(None) => of_service,
            _ => None,
        }
    }
}

impl Scheduled<'_> {
    /// Returns Swarm's message for the pending tasks that are not bound to a node.
    pub fn sentence(&self) -> Option<&Sentence> {
        self.message.as_ref().map(Sentence::of)
    }

    /// Returns Swarm's message for `task`, or `None` if it is not pending.
    pub fn sentence_of(&self, task: &Task) -> Option<Sentence> {
        task.fate.message(self.message.as_deref()).map(Sentence::from)
    }

    /// Returns the number of pending tasks.
    pub fn pending(&self) -> usize {
        self.tasks.iter().filter(|it| matches!(it.fate, TaskDisposition::Pending(_))).count()
    }
}

impl Schedule<'_> {
    /// Finds a service by name, trying the index `place` first to avoid a linear search.
    pub(crate) fn service_at(&self, place: usize, name: &str) -> Option<&Scheduled<'_>> {
        let there = self.services.get(place).filter(|it| it.name == name);
        there.or_else(|| self.service(name))
    }

    pub fn service(&self, name: &str) -> Option<&Scheduled<'_>> {
        self.services.iter().find(|it| it.name == name)
    }
}

/// Returns the drivers of the cluster's networks and of those that the stack creates.
pub fn network_drivers(specs: &Specs, cluster: &Cluster) -> NetworkDrivers {
    let found = cluster.networks.iter().flatten();
    let found = found.map(|it| (it.name.value.clone(), it.value.driver.value.clone()));
    let made = specs.networks.iter().map(|(name, it)| (name.clone(), it.driver.clone()));
    found.chain(made).collect()
}
