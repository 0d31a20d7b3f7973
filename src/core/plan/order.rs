//! Explains why the order of deploying services matters, and finds changes that make it irrelevant.

use crate::cluster::Cluster;
use crate::plan::fix::{CPU_STEP, Fix, MEMORY_STEP, Remedy, largest_fitting};
use crate::plan::pending::{Reason, grouped};
use crate::scheduler::{self, DeployPosition, Options, OrderMatters, SearchSpace};
use crate::sentence::Sentence;
use crate::swarm::local_data::node_local_storage;
use crate::swarm::spec::{Reservations, ServiceSpec};
use crate::value::shared_paths::SharedPaths;

/// The maximum number of nodes and tasks for which fixes are tried.
const MAX_SIZE: usize = 2_000;
/// The maximum number of nodes to try keeping another service off.
const MAX_NODES: usize = 3;

/// The reason that a task stays pending in the worse order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waits {
    /// Swarm's message, which counts all nodes.
    pub message: String,
    /// The reasons for which the eligible nodes reject the task.
    pub near: Vec<Reason>,
}

impl Waits {
    fn new(message: &Sentence, near: Vec<Reason>) -> Self {
        Self { message: message.into(), near }
    }

    /// Returns Swarm's message, which counts all nodes.
    pub fn message(&self) -> &Sentence {
        Sentence::of(&self.message)
    }
}

/// Explains why a task stays pending if Docker creates the `wanted` services in an unlucky order. `matters` has that
/// order in `worse`, and the services with pending tasks in `waiting`. Only the first of them is explained.
pub(super) fn waits(
    wanted: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
    matters: &OrderMatters,
) -> Option<Waits> {
    // If the result also depends on Swarm's random choice among equal nodes, the order alone may not reproduce it.
    if matters.is_luck {
        return None;
    }
    let &(affected, _) = matters.waiting.first()?;

    let options = Options { deploy: scheduler::Deploy::Sequential, ..options.clone() };
    let ordered: Vec<&ServiceSpec> = matters.worse.iter().map(|it| wanted[*it]).collect();
    let schedule = scheduler::schedule(&ordered, cluster, &options);
    let service = schedule.service(&wanted[affected].name)?;
    // `near` says why each eligible node refuses the task.
    let near = grouped(schedule.near(service));
    Some(Waits::new(service.sentence()?, near))
}

/// Tries fixes by checking the orders again with each of them.
struct OrderFixes<'b> {
    wanted: &'b [&'b ServiceSpec],
    positions: &'b [DeployPosition],
    cluster: &'b Cluster,
    options: &'b Options,
    shared_paths: &'b SharedPaths,
}

/// A reservable resource, with the step in which to lower its reservation.
struct Reservable {
    step: i64,
    get: fn(&Reservations) -> i64,
    set: fn(&mut Reservations, i64),
}

/// Returns the changes to the stack with which no order leaves a task pending, starting with the
/// least invasive.
///
/// For example, if small tasks are spread over all nodes first, no node has room for a large one. Deploying the
/// large one first helps, and so can a smaller reservation. `matters` is the result of the search that found
/// such an order.
///
/// `wanted` has the specs of the deploy, and `positions` says where each belongs in the sequence of deployed
/// stacks.
pub(super) fn remedies(
    wanted: &[&ServiceSpec],
    positions: &[DeployPosition],
    cluster: &Cluster,
    options: &Options,
    matters: &OrderMatters,
    shared_paths: &SharedPaths,
) -> Vec<Remedy> {
    let fixes = OrderFixes { wanted, positions, cluster, options, shared_paths };
    let schedule = scheduler::schedule(wanted, cluster, options);
    let size =
        cluster.nodes.len() + schedule.services.iter().map(|it| it.tasks.len()).sum::<usize>();

    // Only the simple case is searched: one service waits, and a better order places every task.
    let &[(service, _)] = matters.waiting.as_slice() else { return Vec::new() };
    if matters.better_pending != 0 {
        return Vec::new();
    }
    // Each remedy repeats the search of orders, which is too slow in a large swarm.
    if size > MAX_SIZE {
        return Vec::new();
    }

    // Try a constraint that keeps another service off a node that the waiting one needs.
    let keep_off = fixes.keep_off(service, &schedule);

    // Try smaller reservations. `reserve` returns the current amount, and the largest that fits in all tried orders.
    let cpus =
        Reservable { step: CPU_STEP, get: |it| it.nano_cpus, set: |it, to| it.nano_cpus = to };
    let memory = Reservable {
        step: MEMORY_STEP,
        get: |it| it.memory_bytes,
        set: |it, to| it.memory_bytes = to,
    };
    let fewer_cpus =
        fixes.reserve(service, &cpus).map(|(now, most)| Fix::CpusOf { service, now, most });
    let less_memory =
        fixes.reserve(service, &memory).map(|(now, most)| Fix::MemoryOf { service, now, most });

    // Try deploying the waiting service on its own, before the others.
    let deploy_first = fixes.is_safe_first(service).then_some(Fix::DeployFirst { service });

    // A fix is only found if all tasks fit with it, so each `leaves` none pending.
    let found = [keep_off, fewer_cpus, less_memory, deploy_first].into_iter().flatten();
    found.map(|fix| Remedy { fix, leaves: 0 }).collect()
}

impl OrderFixes<'_> {
    /// Whether all tasks are placed in every order that is tried.
    fn fits_in_every_order(
        &self,
        wanted: &[&ServiceSpec],
        positions: &[DeployPosition],
        options: &Options,
    ) -> bool {
        let schedule = scheduler::schedule(wanted, self.cluster, options);
        schedule.services.iter().all(|it| it.pending() == 0)
            && !SearchSpace::new(wanted, positions, self.cluster, options)
                .search()
                .has_worse_trial()
    }

    /// Whether all tasks are placed in every order if the service at index `at` has this spec.
    fn fits_with(&self, at: usize, spec: &ServiceSpec) -> bool {
        let mut all: Vec<&ServiceSpec> = self.wanted.to_vec();
        all[at] = spec;
        self.fits_in_every_order(&all, self.positions, self.options)
    }

    /// Suggests a constraint that keeps another service off a node, so that all tasks fit in every tried order.
    /// `affected` is the index of the service that stays pending in an unlucky order.
    fn keep_off(&self, affected: usize, schedule: &scheduler::Schedule) -> Option<Fix> {
        let own = schedule.services.get(affected)?;
        // A service with data on its node would leave that data behind.
        let can_move = |spec: &ServiceSpec| node_local_storage(spec, self.shared_paths).is_empty();
        // Each attempt searches the orders again, so try only the first nodes that the affected service can use.
        for node in schedule.near(own).map(|it| it.node).take(MAX_NODES) {
            let name = &self.cluster.nodes[node as usize].hostname.value;
            let others =
                (0..self.wanted.len()).filter(|it| *it != affected && can_move(self.wanted[*it]));
            for other in others {
                let mut spec = self.wanted[other].clone();
                let placement = spec.task_template.placement.get_or_insert_default();
                placement.constraints.push(format!("node.hostname!={name}"));
                if self.fits_with(other, &spec) {
                    return Some(Fix::KeepOff { service: other, node });
                }
            }
        }
        None
    }

    /// Returns the current reservation and the largest one with which the order does not matter.
    fn reserve(&self, affected: usize, amount: &Reservable) -> Option<(i64, i64)> {
        let resources = self.wanted[affected].task_template.resources.as_ref()?;
        let now = (amount.get)(resources.reservations.as_ref()?);

        let fits = |reserved: i64| {
            let mut spec = self.wanted[affected].clone();
            let resources = spec.task_template.resources.as_mut();
            if let Some(it) = resources.and_then(|it| it.reservations.as_mut()) {
                (amount.set)(it, reserved);
            }
            self.fits_with(affected, &spec)
        };
        Some((now, largest_fitting(now, amount.step, fits)?))
    }

    /// Whether all tasks are placed if this service is deployed before the others.
    fn is_safe_first(&self, affected: usize) -> bool {
        let mut wanted = self.wanted.to_vec();
        wanted[..=affected].rotate_right(1);

        // The service becomes a stack of its own, which precedes all others.
        let one_later = |it: &DeployPosition| DeployPosition { stack: it.stack + 1, sequence: 0 };
        let mut positions: Vec<_> = self.positions.iter().map(one_later).collect();
        positions[affected].stack = 0;
        positions[..=affected].rotate_right(1);

        let options = Options { deploy: scheduler::Deploy::Sequential, ..self.options.clone() };
        self.fits_in_every_order(&wanted, &positions, &options)
    }
}
