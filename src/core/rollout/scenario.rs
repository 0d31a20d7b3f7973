//! The input of a simulation: a cluster, its services, and timed actions.

use crate::cluster::running::TaskActivity;
use crate::cluster::{Cluster, Node, NodeStatus, TaskState};
use crate::rollout::clock::millis;
use crate::rollout::container::Containers;
use crate::rollout::dead_end::PATIENCE;
use crate::rollout::run::MOST_TASKS;
use crate::scheduler::{NetworkDrivers, Schedule, TaskDisposition, take_free_slot};
use crate::source::Named;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::BTreeMap;

/// An upper bound on the managers' overhead per slot, in milliseconds.
const SLOT_OVERHEAD: u64 = 2_000;
/// How long to keep simulating after an update should have finished: ten minutes.
const OBSERVATION_TIME: u64 = 600_000;

/// All inputs of a simulated rollout. Times are in milliseconds from the start.
#[derive(Clone, Debug)]
pub struct Scenario<'a> {
    pub cluster: &'a Cluster,
    /// The services that exist at the start.
    pub services: Vec<&'a ServiceSpec>,
    /// The tasks that exist at the start.
    pub tasks: Vec<Start<'a>>,
    /// The node of each task whose service is unknown. These tasks only add to the node's load.
    pub others: Vec<u32>,
    /// The driver of each network.
    pub networks: &'a NetworkDrivers,
    /// The assumed timing and failures of containers.
    pub containers: Containers,
    pub steps: Vec<ScenarioAction<'a>>,
    /// The time at which the simulation ends.
    pub until: u64,
}

impl<'a> Scenario<'a> {
    /// Creates a scenario that updates one service and changes nothing else.
    ///
    /// `schedule` gives the initial placement. The scenario lasts long enough for a successful
    /// update.
    pub fn of_update(
        cluster: &'a Cluster,
        schedule: &'a Schedule<'a>,
        networks: &'a NetworkDrivers,
        containers: Containers,
        service: &'a str,
        spec: &'a ServiceSpec,
    ) -> Self {
        let tasks = running(schedule);
        let own = tasks.iter().filter(|it| it.service == service).count() as u64;
        let until = horizon(spec, own, &containers);
        Self {
            cluster,
            services: schedule.services.iter().map(|it| it.spec).collect(),
            tasks,
            others: Vec::new(),
            networks,
            containers,
            steps: vec![ScenarioAction { at: 0, action: Action::Update(service, spec) }],
            until,
        }
    }

    /// Creates a scenario that creates or updates all `wanted` services at the same time.
    ///
    /// `running` holds the specs of the existing services, whose tasks are listed in `cluster`.
    pub fn of_deploy(
        cluster: &'a Cluster,
        running: Vec<&'a ServiceSpec>,
        wanted: &[&'a ServiceSpec],
        networks: &'a NetworkDrivers,
        containers: Containers,
    ) -> Self {
        // This has an entry for each running service, so it also tells which services exist.
        let is_job_by_name: FxHashMap<&str, bool> =
            running.iter().map(|it| (it.name.as_str(), it.mode.is_job())).collect();
        let is_job = |name: &str| is_job_by_name.get(name) == Some(&true);
        let (mut tasks, others): (Vec<_>, Vec<_>) = listed_as(cluster, is_job)
            .into_iter()
            .partition(|it| is_job_by_name.contains_key(it.service));
        mark_ended_tasks(&mut tasks, cluster);

        // Tasks of services without a known spec are not simulated, but add to the load of their nodes.
        let others = others.iter().filter(|it| is_live(it)).map(|it| it.node).collect();
        // The simulated time at which to stop if the deploy has not come to rest by then.
        let until = longest_horizon(wanted, &tasks, &containers);

        let step = |spec: &&'a ServiceSpec| {
            let is_running = is_job_by_name.contains_key(spec.name.as_str());
            let action =
                if is_running { Action::Update(&spec.name, spec) } else { Action::Create(spec) };
            ScenarioAction { at: 0, action }
        };
        let steps = wanted.iter().map(step).collect();
        Self { cluster, services: running, tasks, others, networks, containers, steps, until }
    }
}

/// Corrects the state of tasks that have ended. A node that is down never reports that they have stopped.
fn mark_ended_tasks(tasks: &mut [Start], cluster: &Cluster) {
    for task in tasks.iter_mut().filter(|it| it.state <= TaskState::Running) {
        let node = cluster.nodes.get(task.node as usize);
        let is_node_down = node.is_some_and(|it| it.state.value == NodeStatus::Down);
        if TaskActivity::new(task.state, task.desired, is_node_down) == TaskActivity::Ended {
            task.state = TaskState::Shutdown;
        }
    }
}

/// Whether a task occupies its node and is not shutting down.
fn is_live(task: &Start) -> bool {
    task.desired <= TaskState::Complete
        && (TaskState::Assigned..=TaskState::Running).contains(&task.state)
}

/// Returns the [`horizon`] of the slowest of the `wanted` services.
fn longest_horizon(wanted: &[&ServiceSpec], tasks: &[Start], containers: &Containers) -> u64 {
    let mut counts: FxHashMap<&str, u64> = FxHashMap::default();
    for task in tasks {
        *counts.entry(task.service).or_default() += 1;
    }

    let horizons = wanted.iter().map(|spec| {
        let own = counts.get(spec.name.as_str()).copied().unwrap_or_default();
        horizon(spec, own, containers)
    });
    horizons.max().unwrap_or_default()
}

/// Returns how many milliseconds to simulate, so that a successful update of a service with `tasks` tasks can finish.
/// This assumes the slowest case, in which the tasks are replaced one after another.
pub(super) fn horizon(spec: &ServiceSpec, tasks: u64, containers: &Containers) -> u64 {
    let image = containers.of(&spec.name, &spec.task_template.container_spec.image);
    let config = spec.update_config.as_ref();
    let delay = config.map_or(0, |it| millis(it.delay));
    let monitor = config.map_or(0, |it| millis(it.monitor));
    // The time for which a container runs before it crashes or, as in a job, completes.
    let lifetime = image.fault.map_or(0, |it| it.after);
    // Swarm waits only for a limited time for an old task to stop.
    let stop = image.stop.min(PATIENCE);
    let times = [image.prepare, image.start, stop, delay, lifetime, SLOT_OVERHEAD];
    let per_task = times.into_iter().fold(0, u64::saturating_add);

    // A replicated job runs all its tasks again, however many it has at the start.
    let tasks = match &spec.mode {
        Mode::ReplicatedJob(it) => it.total_completions.or(it.max_concurrent).unwrap_or(1),
        _ => tasks,
    };
    // Allow the time of one more task as a margin.
    per_task
        .saturating_mul(tasks.saturating_add(1))
        .saturating_add(monitor)
        .saturating_add(OBSERVATION_TIME)
}

/// A task that exists at the start of a scenario.
#[derive(Clone, Debug)]
pub struct Start<'a> {
    pub service: &'a str,
    /// The slot number. Ignored in the global modes.
    pub slot: u64,
    /// The index of the node in the cluster.
    pub node: u32,
    pub state: TaskState,
    pub desired: TaskState,
}

/// An initial task that still has an older spec, because an earlier update did not finish.
#[derive(Clone, Copy, Debug)]
pub struct Older<'a> {
    /// The index of the task in [`Scenario::tasks`].
    pub task: usize,
    /// The spec from which the task was created.
    pub spec: &'a ServiceSpec,
}

/// One action of a scenario, and the simulated time at which it happens.
#[derive(Clone, Debug)]
pub struct ScenarioAction<'a> {
    pub at: u64,
    pub action: Action<'a>,
}

/// A command from the operator, or a change to a node.
#[derive(Clone, Debug)]
pub enum Action<'a> {
    Create(&'a ServiceSpec),
    /// Updates the named service to a new spec.
    Update(&'a str, &'a ServiceSpec),
    /// Rolls the named service back to its previous spec.
    Rollback(&'a str),
    Remove(&'a str),
    /// Adds a node or replaces its properties, for example to drain it or change its labels.
    Node(Box<Named<Node>>),
    RemoveNode(&'a str),
}

impl Action<'_> {
    pub(super) fn word(&self) -> &'static str {
        match self {
            Self::Create(_) => "create",
            Self::Update(..) => "update",
            Self::Rollback(_) => "rollback",
            Self::Remove(_) => "remove",
            Self::Node(_) => "node",
            Self::RemoveNode(_) => "remove-node",
        }
    }
}

/// Returns the tasks that an inventory lists. Tasks without a slot get the lowest free one.
pub fn listed(cluster: &Cluster) -> Vec<Start<'_>> {
    listed_as(cluster, |_| false)
}

/// Returns the tasks that the cluster lists, as the initial tasks of a simulation. Unlike [`listed`], it takes
/// `is_job`, because the slots of a job start at 0, and those of other services at 1.
///
/// An entry with `count: 3` becomes three tasks. Those without a slot get the lowest free one, and those without a
/// node are skipped. The result has at most `MOST_TASKS`.
fn listed_as(cluster: &Cluster, is_job: impl Fn(&str) -> bool) -> Vec<Start<'_>> {
    let entries = || cluster.tasks.iter().flatten();
    // Collect the explicit slots first, so that an entry without one can't take the slot of a later entry.
    let mut taken: FxHashMap<&str, FxHashSet<u64>> = FxHashMap::default();
    for entry in entries() {
        taken.entry(&entry.service.value).or_default().extend(entry.slot);
    }

    let mut next_slots: BTreeMap<&str, u64> = BTreeMap::new();
    let mut tasks = Vec::new();
    for entry in entries() {
        let Some(node) = entry.node_index else { continue };
        let service = entry.service.value.as_str();
        let is_taken = |slot| taken.get(service).is_some_and(|slots| slots.contains(&slot));
        let task_budget = (MOST_TASKS - tasks.len()) as u64;

        for _ in 0..entry.count.min(task_budget) {
            let slot = entry.slot.unwrap_or_else(|| {
                let first_slot = u64::from(!is_job(service));
                take_free_slot(next_slots.entry(service).or_insert(first_slot), is_taken)
            });

            let node = node as u32;
            let state = entry.state;
            let desired = entry.desired;
            tasks.push(Start { service, slot, node, state, desired });
        }
    }
    tasks
}

/// Returns the kept and newly placed tasks of a schedule, in the running state.
pub fn running<'s>(schedule: &'s Schedule) -> Vec<Start<'s>> {
    let mut tasks = Vec::new();
    for service in &schedule.services {
        for task in &service.tasks {
            let (Some(node), TaskDisposition::Kept | TaskDisposition::Placed) =
                (task.node, &task.fate)
            else {
                continue;
            };
            // A simulation has a limit on its number of tasks, and leaves out the rest.
            if tasks.len() == MOST_TASKS {
                return tasks;
            }
            let slot = task.slot.unwrap_or_default();
            let state = TaskState::Running;
            let desired = TaskState::Running;
            tasks.push(Start { service: service.name, slot, node, state, desired });
        }
    }
    tasks
}
