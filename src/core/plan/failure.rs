//! Simulates the loss of nodes: which tasks move, which stay pending, and which data they leave
//! behind.
//!
//! Without a quorum, no task moves. Tasks do not move back when a node returns.

use crate::cluster::{Cluster, NodeStatus};
use crate::plan::OneShot;
use crate::plan::assumptions::TaskConditions;
use crate::plan::service::{PlannedService, is_running};
use crate::plan::{Plan, Policy, Quorum, load};
use crate::scheduler::{Next, NodeLossSimulator, Options, PendingCause, Waiting};
use crate::sentence::Sentence;
use crate::swarm::facts::{JobRun, SpecFacts};
use crate::swarm::local_data::{is_named_volume, node_local_storage};
use crate::swarm::spec::{Mode, ServiceSpec};
use std::collections::{BTreeMap, BTreeSet};

/// The loss of one or more nodes, and its consequences.
#[derive(Clone, Debug)]
pub struct Failure {
    pub lost: Lost,
    /// The indices of the lost nodes.
    pub nodes: Vec<u32>,
    /// The number of managers that are still reachable.
    pub managers: usize,
    /// Whether the remaining managers have a quorum.
    pub has_quorum: bool,
    /// The tasks that ran on the lost nodes.
    pub moves: Vec<DisplacedTask>,
    /// The services that had tasks on the lost nodes.
    pub hits: Vec<Hit>,
}

/// The nodes that are lost in a failure.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lost {
    Node(u32),
    Zone(String),
    /// A physical host that runs several nodes.
    Host(String),
    /// Two managers.
    Managers(u32, u32),
    /// The nodes that the user asked to take down or drain.
    Asked {
        down: Vec<u32>,
        drain: Vec<u32>,
    },
}

/// A task on a lost node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplacedTask {
    /// An index into the plan's services.
    pub service: usize,
    pub slot: Option<u64>,
    pub from: u32,
    pub outcome: Outcome,
    /// Whether the task stays pending because other nodes have reached `max_replicas_per_node`.
    pub is_limited: bool,
    /// The volumes and directories whose data stays on the lost node.
    pub left_behind: Vec<String>,
}

/// The fate of a task whose node is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    To(u32),
    /// No node accepts the task.
    Pending(Waiting),
    /// The task is not rescheduled because the managers have no quorum.
    NoQuorum,
    /// The task belongs to a job, and Swarm waits until its node returns or a day has passed.
    NotMoved,
    /// The restart policy does not allow a replacement.
    NotRestarted,
    /// The task belongs to a global service, so it has no replacement on another node.
    Gone,
}

/// How a node is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LossKind {
    Down,
    /// The leader of the managers is among the nodes that go down.
    LeaderDown,
    Drained,
}

impl DisplacedTask {
    /// Returns why the task stays pending, if it does.
    pub fn pending_cause(&self) -> Option<PendingCause> {
        let Outcome::Pending(waiting) = &self.outcome else { return None };
        Some(waiting.cause)
    }
}

impl Outcome {
    /// Whether some node turns the task away because of its reservations, although it has an eligible node.
    #[doc(hidden)]
    pub fn lacks_resources(&self) -> bool {
        matches!(self, Self::Pending(waiting) if waiting.lacks_resources)
    }

    /// Returns Swarm's message if the task stays pending.
    pub fn message(&self) -> Option<&Sentence> {
        match self {
            Self::Pending(waiting) => Some(&waiting.message),
            _ => None,
        }
    }
}

/// The number of running tasks of one service before, during and after a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hit {
    /// An index into the plan's services.
    pub service: usize,
    pub before: usize,
    /// The number immediately after the loss, before Swarm detects it about 15 seconds later.
    pub at_once: usize,
    /// The number after all possible replacements have started.
    pub after: usize,
    /// The milliseconds from the loss until the replacements run, or `None` if there are none.
    pub back_after: Option<u64>,
}

/// The time until Swarm marks an unresponsive node as down, in milliseconds: three heartbeats of
/// five seconds.
const DETECTION_DELAY: u64 = 15_000;
/// The same if the leader is lost: an election of about 15 seconds, after which the new leader waits six heartbeats.
const LEADER_DETECTION_DELAY: u64 = 45_000;
/// The default `restart_policy.delay`, in milliseconds.
const DEFAULT_RESTART_DELAY: u64 = 5_000;

impl Failure {
    /// Whether the quorum holds and every lost task, except global ones, runs again with its data. A global
    /// service must keep a task on another node.
    pub fn is_survived(&self) -> bool {
        let stays = |it: &DisplacedTask| match it.outcome {
            Outcome::To(_) => it.left_behind.is_empty(),
            Outcome::Gone => true,
            _ => false,
        };
        self.has_quorum && self.moves.iter().all(stays) && self.hits.iter().all(|it| it.after > 0)
    }
}

impl Plan<'_> {
    /// Returns the plan with the tasks and the loads that the nodes have once Swarm has recovered from a failure.
    #[doc(hidden)]
    pub fn after(&self, failure: &Failure) -> Self {
        let lost: BTreeSet<_> = failure.nodes.iter().collect();
        let mut after = self.clone();
        for (index, service) in after.services.iter_mut().enumerate() {
            let outcomes: BTreeMap<_, _> = failure
                .moves_of(index)
                .iter()
                .map(|it| ((it.slot, Some(it.from)), &it.outcome))
                .collect();
            // Move each task that found a new node, and drop those that are left on a lost one.
            service.tasks.retain_mut(|task| {
                if let Some(Outcome::To(node)) = outcomes.get(&(task.slot, task.node)) {
                    task.node = Some(*node);
                }
                task.node.is_none_or(|it| !lost.contains(&it))
            });
        }
        after.loads = load::loads(self.cluster, &after.services, &Options::default());
        after
    }

    /// Returns the ports in host mode that leave the address of a node with this task. Tasks do not move back, so
    /// nothing answers there when the node returns.
    #[doc(hidden)]
    pub fn moved_ports(&self, task: &DisplacedTask) -> BTreeSet<u32> {
        let ports = self.services[task.service].spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        let moved = ports.filter(|it| !it.is_ingress() && matches!(task.outcome, Outcome::To(_)));
        moved.map(|it| it.published_port).filter(|it| *it > 0).collect()
    }

    /// Whether a task is replaced on a node that lacks one of its named volumes. Bind mounts do not count, because the
    /// nodes can mount a network file system at that path.
    #[doc(hidden)]
    pub fn starts_with_empty_volume(&self, task: &DisplacedTask) -> bool {
        let spec = self.services[task.service].spec;
        task.leaves_data() && task.left_behind.iter().any(|it| is_named_volume(it, spec))
    }

    /// Whether the tasks of a service have ended before any failure, so that they are on no node.
    #[doc(hidden)]
    pub fn has_finished(&self, service: &PlannedService) -> bool {
        service.running() > 0 && has_finished(service, &self.services, self.facts)
    }

    /// Returns the first task that takes a port in host mode to another node in [`Plan::what_if`].
    #[doc(hidden)]
    pub fn first_moved_port(&self) -> Option<&DisplacedTask> {
        self.what_if.as_ref()?.moves.iter().find(|it| !self.moved_ports(it).is_empty())
    }
}

/// Simulates node losses on the cluster as it is after the deploy.
pub(super) struct FailureSimulator<'t, 'a> {
    settled: &'t Cluster,
    services: &'t [PlannedService<'a>],
    quorum: &'t Quorum,
    conditions: TaskConditions<'t>,
    standing: NodeLossSimulator<'t>,
    /// The running tasks of each node, as pairs of service index and task index.
    tasks: Vec<Vec<(usize, usize)>>,
    /// The number of running tasks of each service.
    running: Vec<usize>,
    facts: &'t [LossFacts],
}

/// The facts about a service that are the same for every loss, wherever its tasks run.
pub(super) struct LossFacts {
    /// Whether its tasks have ended before a node fails, as those of a migration have.
    has_finished: bool,
    left_behind: Vec<String>,
}

impl LossFacts {
    /// Returns the facts about each service.
    pub(super) fn of_all(
        services: &[PlannedService],
        facts: &SpecFacts,
        cluster: &Cluster,
    ) -> Vec<Self> {
        let of = |service: &PlannedService| Self {
            has_finished: has_finished(service, services, facts),
            left_behind: node_local_storage(service.spec, &cluster.facts.shared_paths),
        };
        services.iter().map(of).collect()
    }
}

/// Whether the tasks of a `service` have ended before a node fails, as those of a migration have.
fn has_finished(service: &PlannedService, services: &[PlannedService], facts: &SpecFacts) -> bool {
    match service.one_shot(services) {
        // The swarm can have a job that really runs.
        Some(OneShot::Job) => facts.of(service.spec).job_run == Some(JobRun::OfDeploy),
        other => other.is_some(),
    }
}

/// The budget for all failures together: their number times the number of nodes and tasks.
const FAILURE_BUDGET: usize = 50_000_000;

/// The maximum number of managers for which every pair is tried. Real swarms rarely exceed seven.
const MAX_PAIRED_MANAGERS: usize = 30;

/// Returns the losses to simulate, of zones, physical hosts, single nodes and pairs of managers. Also returns how many
/// were skipped. `size` is the number of nodes and tasks.
///
/// If there are too many losses, those of single workers are skipped first. A loss that the user's `policy` requires
/// the stack to survive is kept even if it exceeds the budget.
pub(super) fn candidates(cluster: &Cluster, size: usize, policy: &Policy) -> (Vec<Lost>, usize) {
    let mut losses = zone_and_host_losses(cluster, policy);

    let managers = Quorum::of(cluster).reachable;
    losses.extend(managers.iter().map(|it| Lost::Node(*it)));
    // The number of pairs grows quadratically, so only the first managers are paired.
    let paired = &managers[..managers.len().min(MAX_PAIRED_MANAGERS)];
    for (at, one) in paired.iter().enumerate() {
        losses.extend(paired[at + 1..].iter().map(|other| Lost::Managers(*one, *other)));
    }

    // Add the other nodes, except those that are already down.
    for (index, node) in (0..).zip(&cluster.nodes) {
        if node.state.value != NodeStatus::Down && managers.binary_search(&index).is_err() {
            losses.push(Lost::Node(index));
        }
    }

    // Each loss costs about `size`. The workers were added last, so they are the first to exceed the budget.
    let affordable = FAILURE_BUDGET / size.max(1);
    let over_budget = affordable.min(losses.len())..;
    let left_out =
        losses.extract_if(over_budget, |it| policy.covering(it, cluster).is_none()).count();
    losses.sort();
    (losses, left_out)
}

/// Returns the loss of each zone, and of each host that runs several nodes. The only zone is lost only if the policy
/// asks for that.
fn zone_and_host_losses(cluster: &Cluster, policy: &Policy) -> Vec<Lost> {
    let zones: BTreeSet<&str> =
        cluster.nodes.iter().filter_map(|it| Some(it.zone.as_ref()?.value.as_str())).collect();
    let mut losses: Vec<_> = zones.iter().map(|it| Lost::Zone((*it).to_owned())).collect();
    losses.retain(|it| zones.len() > 1 || policy.covering(it, cluster).is_some());

    let mut hosts: BTreeMap<&str, usize> = BTreeMap::new();
    for host in cluster.nodes.iter().filter_map(|it| it.host.as_ref()) {
        *hosts.entry(&host.value).or_default() += 1;
    }
    let shared = hosts.into_iter().filter(|(_, nodes)| *nodes > 1);
    losses.extend(shared.map(|(name, _)| Lost::Host(name.to_owned())));
    losses
}

/// Returns the fate of a task whose node is down or drained, or `None` if it keeps running. `next` is
/// the replacement in its slot. If a replica has none despite a quorum, its restart policy is taken to be the cause.
fn outcome(mode: &Mode, has_quorum: bool, kind: LossKind, next: Option<&Next>) -> Option<Outcome> {
    if !has_quorum {
        return Some(Outcome::NoQuorum);
    }

    match mode {
        // Swarm doesn't move the task of a replicated job. It waits for a node that is down, and lets the task finish
        // on a drained one.
        Mode::ReplicatedJob(_) => (kind == LossKind::Down).then_some(Outcome::NotMoved),
        // A global task belongs to its node, and has no replacement on another.
        Mode::Global(_) | Mode::GlobalJob(_) => Some(Outcome::Gone),
        Mode::Replicated(_) => Some(match next {
            Some(Next::On(node)) => Outcome::To(*node),
            Some(Next::Waits(waiting)) => Outcome::Pending(waiting.clone()),
            None => Outcome::NotRestarted,
        }),
    }
}

/// Returns the running tasks of each node, as pairs of service index and task index. A task that runs once has
/// ended before a node fails.
fn running_tasks_by_node(
    services: &[PlannedService],
    facts: &[LossFacts],
    nodes: usize,
) -> Vec<Vec<(usize, usize)>> {
    let mut by_node = vec![Vec::new(); nodes];
    let lasting = services.iter().enumerate().filter(|(index, _)| !facts[*index].has_finished);
    for (service_index, service) in lasting {
        for (task_index, task) in service.tasks.iter().enumerate() {
            if is_running(task)
                && let Some(node) = task.node
            {
                by_node[node as usize].push((service_index, task_index));
            }
        }
    }
    by_node
}

impl<'t, 'a> FailureSimulator<'t, 'a> {
    /// Prepares to simulate the loss of nodes in `settled`, the cluster as it is after the deploy. `facts` has an item
    /// for each of the `services`.
    pub(super) fn new(
        settled: &'t Cluster,
        services: &'t [PlannedService<'a>],
        facts: &'t [LossFacts],
        options: &'t Options,
        quorum: &'t Quorum,
        conditions: TaskConditions<'t>,
    ) -> Self {
        let specs: Vec<&ServiceSpec> = services.iter().map(|it| it.spec).collect();
        let tasks = running_tasks_by_node(services, facts, settled.nodes.len());

        Self {
            settled,
            services,
            quorum,
            conditions,
            // This scheduler places the replacements of the lost tasks.
            standing: NodeLossSimulator::new(&specs, settled, options),
            tasks,
            running: services.iter().map(PlannedService::running).collect(),
            facts,
        }
    }

    /// Simulates that some nodes go down or are drained, and returns what becomes of their tasks.
    ///
    /// In the result, `moves` has the fate of each task on those nodes, and `hits` has each affected service's
    /// number of running tasks before and after. Every call starts from the same cluster, so losses don't add up.
    pub(super) fn lose(&mut self, lost: Lost) -> Failure {
        let (down, drain) = self.nodes(&lost);
        let nodes: Vec<u32> = down.iter().chain(&drain).copied().collect();
        // A drained manager still votes, so only the nodes that are down count against the quorum.
        let has_quorum = self.quorum.survives(&down);
        let managers = self.quorum.without(&down);
        let gone: BTreeSet<u32> = nodes.iter().copied().collect();
        let mut failure =
            Failure { lost, nodes, managers, has_quorum, moves: Vec::new(), hits: Vec::new() };

        let mut lost_tasks: Vec<(usize, usize)> =
            gone.iter().flat_map(|node| &self.tasks[*node as usize]).copied().collect();
        if lost_tasks.is_empty() {
            return failure;
        }
        // The pairs are (service, task), so sorting groups them by service for `chunk_by`.
        lost_tasks.sort_unstable();

        // Without a quorum, Swarm schedules nothing.
        let gone: Vec<u32> = gone.into_iter().collect();
        let successors = if has_quorum { self.standing.lose(&gone) } else { BTreeMap::new() };

        let down: BTreeSet<u32> = down.into_iter().collect();
        for tasks in lost_tasks.chunk_by(|(service, _), (next, _)| service == next) {
            self.record_moves(tasks, &down, &successors, &mut failure);
        }
        failure
    }

    /// Adds the outcomes of one service's lost tasks to `failure`.
    ///
    /// `tasks` has pairs of service index and task index. `down` has the lost nodes that failed instead of
    /// being drained, and `successors` the scheduler's replacement for each service index and slot.
    ///
    /// Each task gets an entry in `failure.moves`, and the service one in `failure.hits`, with its numbers of
    /// running tasks.
    fn record_moves(
        &self,
        tasks: &[(usize, usize)],
        down: &BTreeSet<u32>,
        successors: &BTreeMap<(usize, u64), Next>,
        failure: &mut Failure,
    ) {
        let Some(&(index, _)) = tasks.first() else { return };
        let service = &self.services[index];
        let (before, left_behind) = (&self.running[index], &self.facts[index].left_behind);
        let mut moved_count = 0;
        let mut lost_count = 0;

        for task in tasks.iter().map(|(_, at)| &service.tasks[*at]) {
            let Some(from) = task.node else { continue };
            let successor = task.slot.and_then(|slot| successors.get(&(index, slot)));
            let kind = if down.contains(&from) { LossKind::Down } else { LossKind::Drained };
            // `None` means that the task keeps running, as that of a replicated job does on a drained node.
            let Some(outcome) = outcome(&service.spec.mode, failure.has_quorum, kind, successor)
            else {
                continue;
            };
            // The task is pending because of `max_replicas_per_node`.
            let is_limited = matches!(&outcome, Outcome::Pending(waiting) if waiting.is_limited);

            lost_count += 1;
            moved_count += usize::from(matches!(outcome, Outcome::To(_)));

            // The task of a global service has no replacement that could miss its data.
            let left_behind =
                if outcome == Outcome::Gone { Vec::new() } else { left_behind.clone() };
            let slot = task.slot;
            failure.moves.push(DisplacedTask {
                service: index,
                slot,
                from,
                outcome,
                is_limited,
                left_behind,
            });
        }

        // A global job is meant to end, so losing all of its tasks must not count as an outage.
        let is_finished = matches!(service.spec.mode, Mode::GlobalJob(_)) && lost_count == *before;
        if lost_count > 0 && !is_finished {
            // `at_once` tasks run right after the loss, and `after` once the others have moved.
            let at_once = before - lost_count;
            // The time until then depends on when Swarm notices the loss: immediately for a drain, and latest if the
            // managers must first elect a new leader.
            let slowest = match self.settled.facts.reported.leader {
                Some(leader) if down.contains(&leader) => LossKind::LeaderDown,
                _ if down.is_empty() => LossKind::Drained,
                _ => LossKind::Down,
            };
            let back_after = (moved_count > 0).then(|| self.back_after(service.spec, slowest));
            let after = at_once + moved_count;
            failure.hits.push(Hit { service: index, before: *before, at_once, after, back_after });
        }
    }

    /// Returns the milliseconds until a replacement task runs. Swarm prepares it during the restart
    /// delay or, on a drained node, while the old task stops.
    fn back_after(&self, spec: &ServiceSpec, kind: LossKind) -> u64 {
        let usual = self.conditions.usual(spec);
        let delay = spec.task_template.restart_policy.as_ref().and_then(|it| it.delay);
        let delay = delay
            .map_or(DEFAULT_RESTART_DELAY, |it| u64::try_from(it).unwrap_or_default() / 1_000_000);
        let (noticed, delay) = match kind {
            LossKind::Down => (DETECTION_DELAY, delay),
            LossKind::LeaderDown => (LEADER_DETECTION_DELAY, delay),
            LossKind::Drained => (0, usual.stop),
        };
        noticed.saturating_add(delay.max(usual.prepare)).saturating_add(usual.start)
    }

    /// Returns the nodes that go down in a loss, and those that are drained.
    fn nodes(&self, lost: &Lost) -> (Vec<u32>, Vec<u32>) {
        let nodes = &self.settled.nodes;
        match lost {
            Lost::Node(it) => (vec![*it], Vec::new()),
            Lost::Managers(one, other) => (vec![*one, *other], Vec::new()),
            Lost::Zone(name) | Lost::Host(name) => {
                let is_zone = matches!(lost, Lost::Zone(_));
                let is_in = |index: &u32| {
                    let node = &nodes[*index as usize];
                    let own = if is_zone { &node.zone } else { &node.host };
                    own.as_ref().is_some_and(|it| it.value == *name)
                };
                ((0..nodes.len() as u32).filter(is_in).collect(), Vec::new())
            }
            Lost::Asked { down, drain } => (down.clone(), drain.clone()),
        }
    }
}
