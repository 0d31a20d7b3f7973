//! Simulates draining, rebooting and restoring each node in turn.
//!
//! Tasks do not move back when a node returns, so each step starts from the result of the last.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::{Availability, Cluster, NodeStatus};
use crate::plan::assumptions::TaskConditions;
use crate::plan::failure::{FailureSimulator, LossFacts};
use crate::plan::spreading::{self, UnevenUpdate};
use crate::plan::{
    DisplacedTask, Failure, Lost, Outcome, Plan, PlannedService, Quorum, budget, is_running, place,
};
use crate::scheduler::{self, Options, TaskDisposition};
use crate::swarm::spec::{Mode, ServiceSpec, Specs};
use crate::value::constraint::Role;

/// The number of nodes and tasks that all steps together may visit.
const MAX_WORK: usize = 10_000_000;

/// The number of running tasks of a service on each node, by the index of the node.
pub type TasksPerNode = BTreeMap<u32, usize>;

/// The maintenance of all nodes. Services are indices into those of the plan.
#[derive(Clone, Debug)]
pub struct Maintenance {
    /// One step for each node that is ready: those that are drained and needed, the workers, the managers,
    /// and the leader.
    pub steps: Vec<MaintenanceStep>,
    /// The placement of each service before the first step, and after the last.
    pub before: Vec<TasksPerNode>,
    pub after: Vec<TasksPerNode>,
    /// The services that end on fewer nodes.
    pub uneven: Vec<usize>,
    /// Those of them that a forced update may not spread.
    pub uneven_updates: Vec<UnevenUpdate>,
    /// The services that move, and use one of their `max_attempts` each time.
    pub limited: BTreeSet<usize>,
    /// Whether a task has no node after the last step.
    pub has_pending: bool,
}

/// The maintenance of one node.
#[derive(Clone, Debug)]
pub struct MaintenanceStep {
    pub node: u32,
    /// The services that must be spread before the drain, because all their tasks are here.
    pub spread_first: Vec<usize>,
    /// Those of them that a forced update may not spread.
    pub uneven_updates: Vec<UnevenUpdate>,
    /// The effect of draining it on all services but one-shots and scheduled scripts, which run to completion.
    pub drain: Failure,
    /// The number of running tasks after the node is active again, for each of the drain's hits.
    pub restored: Vec<usize>,
    /// If the node is drained already, the services that wait for it, each with its number of running tasks
    /// after the node is active again.
    pub awaited_by: Vec<(usize, usize)>,
}

impl Plan<'_> {
    /// Simulates draining and restoring each node in turn, as for a reboot, in the swarm as it is after the deploy.
    ///
    /// Each step starts from the result of the one before. Returns `None` if the swarm is too large.
    ///
    /// `can_spread` says whether a forced update does no harm to a service, given the tasks that the drain would move.
    #[doc(hidden)]
    pub fn maintenance(
        &self,
        can_spread: &dyn Fn(&PlannedService, &[DisplacedTask]) -> bool,
    ) -> Option<Maintenance> {
        // Each node is one step, and each step visits all nodes and tasks.
        let size = budget::size(self.cluster, &self.services);
        if size.saturating_mul(self.cluster.nodes.len()) > MAX_WORK {
            return None;
        }

        let loss_facts = LossFacts::of_all(&self.services, self.facts, self.cluster);
        let mut swarm = Swarm::of(self, &loss_facts);
        let conditions = TaskConditions::new(self.assumptions, self.facts);

        // An interrupted maintenance continues with the node that it has drained. `activated` is `Some` for a drained
        // node that a service waits for, so such nodes come first.
        let mut nodes = order(self.cluster, self.cluster.facts.reported.leader);
        nodes.sort_by_cached_key(|node| swarm.activated(*node).is_none());

        let mut steps = Vec::new();
        // `limited` collects the services for which a move uses one of their `max_attempts`. `without_data` collects
        // the slots that have moved away from their local data, so that a later move doesn't report that loss again.
        let mut limited = BTreeSet::new();
        let mut without_data = BTreeSet::new();
        for node in nodes {
            let mut drain = swarm.simulate_drain(node, &self.quorum, conditions);
            // If a service has several replicas and all are on this node, the drain would leave none running
            // (`at_once`). Spreading them beforehand avoids that downtime, and changes what the drain does.
            let piled_up = drain.hits.iter().filter(|it| it.at_once == 0 && it.after > 1);
            let piled_up = piled_up
                .map(|it| it.service)
                .filter(|it| can_spread(&self.services[*it], drain.moves_of(*it)));
            let spread_first = swarm.able_to_spread(piled_up.collect());
            let uneven_updates = swarm.uneven_updates(&spread_first);
            if !spread_first.is_empty() {
                swarm.spread(&spread_first);
                drain = swarm.simulate_drain(node, &self.quorum, conditions);
            }

            limited.extend(swarm.count_restarts(&mut drain));
            forget_abandoned_data(&mut drain, &mut without_data);
            steps.push(MaintenanceStep {
                spread_first,
                uneven_updates,
                ..swarm.apply_step(node, drain)
            });
        }

        // Swarm does not move tasks back, so a replicated service can end up crowded on fewer nodes. `crowding` grows
        // when that happens.
        let before: Vec<TasksPerNode> = self.services.iter().map(placement).collect();
        let after: Vec<TasksPerNode> = swarm.services.iter().map(placement).collect();
        let is_uneven = |index: &usize| {
            let spec = self.services[*index].spec;
            matches!(spec.mode, Mode::Replicated(_))
                && crowding(&after[*index]) > crowding(&before[*index])
        };
        let uneven: Vec<_> = (0..self.services.len()).filter(is_uneven).collect();
        let uneven_updates = swarm.uneven_updates(&uneven);
        let has_pending = swarm.services.iter().any(|it| it.waiting() > 0);
        Some(Maintenance { steps, before, after, uneven, uneven_updates, limited, has_pending })
    }

    /// Returns those of the `forced` services that a forced update may not spread, once the nodes of a `failure` are
    /// back.
    #[doc(hidden)]
    pub fn uneven_updates_after(&self, failure: &Failure, forced: &[usize]) -> Vec<UnevenUpdate> {
        let may_be_uneven = |it: &DisplacedTask| {
            forced.contains(&it.service) && spreading::counts_old_tasks(&self.services[it.service])
        };
        if !failure.moves.iter().any(may_be_uneven) {
            return Vec::new();
        }

        let mut swarm = Swarm::of(self, &[]);
        swarm.drain_and_restore(&failure.moves);
        swarm.uneven_updates(forced)
    }
}

/// Returns the nodes that are ready. The leader is last, so that the managers elect a new one only once.
fn order(cluster: &Cluster, leader: Option<u32>) -> Vec<u32> {
    let ready = (0..).zip(&cluster.nodes).filter(|(_, it)| it.state.value == NodeStatus::Ready);
    let mut nodes: Vec<_> = ready.collect();
    nodes.sort_by_key(|(index, it)| (it.role.value == Role::Manager, Some(*index) == leader));
    nodes.into_iter().map(|(index, _)| index).collect()
}

/// Removes the data from the moves of the slots that an earlier step has left `without_data`, and adds the slots that
/// this `drain` does. Their data is on their first node, so the advice must not pin them to a later one.
fn forget_abandoned_data(drain: &mut Failure, without_data: &mut BTreeSet<Slot>) {
    for task in drain.moves.iter_mut().filter(|it| !it.left_behind.is_empty()) {
        let slot = (task.service, task.slot);
        if without_data.contains(&slot) {
            task.left_behind.clear();
        } else if matches!(task.outcome, Outcome::To(_)) {
            without_data.insert(slot);
        }
    }
}

fn placement(service: &PlannedService) -> TasksPerNode {
    let mut counts = TasksPerNode::new();
    for node in service.tasks.iter().filter(|it| is_running(it)).filter_map(|it| it.node) {
        *counts.entry(node).or_default() += 1;
    }
    counts
}

/// Returns a number that grows when the same tasks run on fewer nodes.
fn crowding(placement: &TasksPerNode) -> usize {
    placement.values().map(|it| it * it).sum()
}

/// The swarm between two steps.
#[derive(Clone)]
struct Swarm<'a> {
    services: Vec<PlannedService<'a>>,
    loss_facts: &'a [LossFacts],
    /// The nodes with the tasks of `services`.
    settled: Cluster,
    options: Options,
    /// The number of restarts in each slot whose restarts are limited.
    restarts: BTreeMap<Slot, u64>,
    /// The slots that have used all their attempts.
    given_up: BTreeSet<Slot>,
}

/// The index of a service, and the slot of one of its tasks.
type Slot = (usize, Option<u64>);

impl<'a> Swarm<'a> {
    /// Returns the swarm as it is after the deploy.
    fn of<'p: 'a>(plan: &Plan<'p>, loss_facts: &'a [LossFacts]) -> Self {
        Self {
            loss_facts,
            services: plan.services.clone(),
            settled: plan.settled_cluster(),
            options: Options::of(&Specs::default(), plan.cluster),
            restarts: BTreeMap::new(),
            given_up: BTreeSet::new(),
        }
    }

    /// Returns those of the `services` that end on several nodes when they are spread.
    fn able_to_spread(&self, mut services: Vec<usize>) -> Vec<usize> {
        if !services.is_empty() {
            let mut spread = self.clone();
            spread.spread(&services);
            services.retain(|it| placement(&spread.services[*it]).len() > 1);
        }
        services
    }

    /// Returns those of the `forced` services that a forced update may not spread.
    fn uneven_updates(&self, forced: &[usize]) -> Vec<UnevenUpdate> {
        spreading::uneven_updates(forced, &self.services, &self.settled, &self.options)
    }

    /// Schedules all tasks of these services again, as the commands that spread them do.
    fn spread(&mut self, services: &[usize]) {
        for service in services {
            self.services[*service].tasks.clear();
        }
        // The new version starts with all its restart attempts.
        self.restarts.retain(|(service, _), _| !services.contains(service));
        self.drain_and_restore(&[]);
    }

    /// Returns the effect of draining a node on the services that keep running.
    fn simulate_drain(&self, node: u32, quorum: &Quorum, conditions: TaskConditions) -> Failure {
        let Self { services, settled, options, .. } = self;
        let mut simulator =
            FailureSimulator::new(settled, services, self.loss_facts, options, quorum, conditions);
        let mut drain = simulator.lose(Lost::Asked { down: Vec::new(), drain: vec![node] });

        // The simulator has left out the other one-shots.
        drain.moves.retain(|it| !services[it.service].spec.mode.is_job());
        drain.hits.retain(|it| !services[it.service].spec.mode.is_job());
        drain
    }

    /// Advances the swarm by the maintenance of one node, which is drained and made active again. `drain` is the
    /// simulated effect of draining it. The caller fills in the services that have to be spread first.
    fn apply_step(&mut self, node: u32, drain: Failure) -> MaintenanceStep {
        self.drain_and_restore(&drain.moves);

        // A node that was drained before the maintenance began is made active only if services wait for it.
        let mut awaited_by = Vec::new();
        if let Some((active, waiting)) = self.activated(node) {
            *self = active;
            awaited_by = waiting;
        }

        // For each service that had tasks on the node, count those that run after this step.
        let restored = drain.hits.iter().map(|it| self.services[it.service].running()).collect();
        MaintenanceStep {
            node,
            spread_first: Vec::new(),
            uneven_updates: Vec::new(),
            drain,
            restored,
            awaited_by,
        }
    }

    /// Returns the swarm after a drained node is made active, and the services that wait for that, each with its
    /// new number of running tasks. Returns `None` if the node is not drained, or no service waits for it.
    fn activated(&self, node: u32) -> Option<(Self, Vec<(usize, usize)>)> {
        if self.settled.nodes[node as usize].availability.value != Availability::Drain {
            return None;
        }

        let mut active = self.clone();
        active.settled.nodes[node as usize].value.availability.value = Availability::Active;
        active.drain_and_restore(&[]);

        // A service waits if it has a pending task or no running one. Gaining a task is not enough, as a global service
        // does that on any suitable node. A service that is meant to end, such as a migration, doesn't count.
        let waits = |it: &PlannedService| {
            (it.waiting() > 0 || it.running() == 0) && it.one_shot(&self.services).is_none()
        };
        let pairs = self.services.iter().zip(&active.services).enumerate();
        let gaining = pairs.filter(|(_, (now, then))| waits(now) && then.running() > now.running());
        let gaining: Vec<_> = gaining.map(|(at, (_, then))| (at, then.running())).collect();
        (!gaining.is_empty()).then_some((active, gaining))
    }

    /// Counts each move of a drain as a restart, as Swarm does, and cancels those beyond `max_attempts`. Returns
    /// the services that have such a limit. Whether moves fall into one `window` is not known.
    ///
    /// For example, with `max_attempts: 1`, a task moves from the first drained node to the second. When that
    /// one is drained too, Swarm does not replace it.
    fn count_restarts(&mut self, drain: &mut Failure) -> Vec<usize> {
        let mut limited = Vec::new();
        let is_restart =
            |it: &&mut DisplacedTask| matches!(it.outcome, Outcome::To(_) | Outcome::Pending(..));
        for task in drain.moves.iter_mut().filter(is_restart) {
            let policy = self.services[task.service].spec.task_template.restart_policy.as_ref();
            let Some(attempt_limit) = policy.and_then(|it| it.max_attempts).filter(|it| *it > 0)
            else {
                continue;
            };
            limited.push(task.service);

            let restarts = self.restarts.entry((task.service, task.slot)).or_default();
            *restarts += 1;
            let has_window = policy.and_then(|it| it.window).is_some_and(|window| window > 0);
            // With a `window`, earlier attempts may have expired, so the move is assumed to succeed.
            if *restarts <= attempt_limit || has_window {
                continue;
            }

            // The task no longer counts among those of its service that come back. If none does, `after` has fallen to
            // `at_once`, the number right after the drain, and there is no time of recovery.
            if matches!(task.outcome, Outcome::To(_))
                && let Some(hit) = drain.hits.iter_mut().find(|it| it.service == task.service)
            {
                hit.after -= 1;
                if hit.after <= hit.at_once {
                    hit.back_after = None;
                }
            }
            task.outcome = Outcome::NotRestarted;
            self.given_up.insert((task.service, task.slot));
        }
        limited
    }

    /// Applies the `moves` of the tasks on a drained node. Then runs the scheduler without marking that node as
    /// drained, so that pending tasks can use it as they do after its maintenance.
    fn drain_and_restore(&mut self, moves: &[DisplacedTask]) {
        for moves in moves.chunk_by(|a, b| a.service == b.service) {
            apply_moves(&mut self.services[moves[0].service], moves);
        }

        // The scheduler reads the tasks from the cluster `settled`, so that is kept in step with `services`.
        self.settled.tasks = Some(place::settled_tasks(&self.services, &self.settled).into());
        let specs: Vec<&ServiceSpec> = self.services.iter().map(|it| it.spec).collect();
        let schedule = scheduler::schedule(&specs, &self.settled, &self.options);

        for (index, (service, scheduled)) in
            self.services.iter_mut().zip(schedule.services).enumerate()
        {
            service.tasks = scheduled.tasks;
            // Swarm doesn't refill a slot that has used up its `max_attempts`.
            service.tasks.retain(|task| !self.given_up.contains(&(index, task.slot)));
        }
        // The scheduler's state borrows the cluster.
        drop(schedule.state);
        self.settled.tasks = Some(place::settled_tasks(&self.services, &self.settled).into());
    }
}

/// Gives the running tasks of a service the nodes and fates that `moves` has for them.
fn apply_moves(service: &mut PlannedService, moves: &[DisplacedTask]) {
    let outcomes: BTreeMap<_, _> =
        moves.iter().map(|it| ((it.slot, Some(it.from)), &it.outcome)).collect();

    for task in service.tasks.iter_mut().filter(|it| is_running(it)) {
        match outcomes.get(&(task.slot, task.node)) {
            Some(Outcome::To(node)) => task.node = Some(*node),
            Some(Outcome::Pending(..)) => {
                task.node = None;
                task.fate = TaskDisposition::Pending(None);
            }
            // The task stops without a successor: it is global, or its restart policy allows none.
            Some(Outcome::Gone | Outcome::NotRestarted) => task.fate = TaskDisposition::Leaving,
            // Swarm leaves the task where it is: the managers have no quorum, it is a job's, or its node is not lost.
            Some(Outcome::NoQuorum | Outcome::NotMoved) | None => {}
        }
    }
}
