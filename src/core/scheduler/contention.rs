//! Proves that services cannot compete for resources, so that the search for a bad deploy order can
//! be skipped.

use crate::cluster::Cluster;
use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::filter::ADMITTED;
use crate::scheduler::run::Run;
use crate::scheduler::schedule::Options;
use crate::scheduler::state::State;
use crate::swarm::spec::{Mode, ServiceSpec};

/// Returns `true` if no task can keep a task of another service from being placed. In that case
/// every deploy order leaves the same number of tasks pending.
///
/// The test is conservative: `false` only means that no proof was found. Host ports, generic
/// resources and cluster volumes are not analyzed.
pub(super) fn is_contention_free(
    services: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
) -> bool {
    let demands: Vec<Demand> =
        services.iter().map(|it| Demand::of(it, &options.networks)).collect();
    let Some(total) = TotalReservations::of(services, &demands, cluster) else { return false };
    if total.cpus == 0 && total.memory == 0 {
        return true;
    }

    let has_tasks = cluster.tasks.as_ref().is_some_and(|tasks| !tasks.is_empty());
    if has_tasks {
        // The tasks that exist or wait come first in every order.
        let before = Run::new(&[], EmptyCluster::new(cluster), options, Choice::ByName);
        return total.fit_on_each_node(&before.deploy(options).state);
    }

    let mut state = State::new(cluster);
    if total.fit_on_each_node(&state) {
        return true;
    }
    services
        .iter()
        .zip(&demands)
        .all(|(service, demand)| total.always_leave_room(service, demand, &mut state))
}

/// The sum of the reservations of all tasks.
#[derive(Clone, Copy, Default)]
struct TotalReservations {
    /// In billionths of a CPU.
    cpus: i64,
    /// In bytes.
    memory: i64,
}

impl TotalReservations {
    /// Sums the reservations of all tasks. Returns `None` if a service cannot be analyzed.
    fn of(services: &[&ServiceSpec], demands: &[Demand], cluster: &Cluster) -> Option<Self> {
        let mut total = Self::default();
        for (&service, demand) in services.iter().zip(demands) {
            let needs_only_cpus_and_memory = demand.host_ports.is_empty()
                && demand.generic.is_empty()
                && demand.volumes.is_empty();
            if !needs_only_cpus_and_memory {
                return None;
            }

            let count = match &service.mode {
                Mode::Replicated(mode) => mode.replicas.unwrap_or(1),
                Mode::Global(_) => cluster.nodes.len() as u64,
                // The number of running tasks of a job depends on how many have completed.
                _ if demand.reserves() => return None,
                _ => 0,
            };
            total.add(demand, i64::try_from(count).unwrap_or(i64::MAX));
        }
        Some(total)
    }

    /// Whether every single node has room for all tasks together.
    fn fit_on_each_node(self, state: &State) -> bool {
        state.nodes.iter().all(|node| {
            node.nano_cpus.is_none_or(|free| free >= self.cpus)
                && node.memory_bytes.is_none_or(|free| free >= self.memory)
        })
    }

    fn add(&mut self, demand: &Demand, count: i64) {
        self.cpus = self.cpus.saturating_add(demand.nano_cpus.saturating_mul(count));
        self.memory = self.memory.saturating_add(demand.memory_bytes.saturating_mul(count));
    }

    /// Returns `true` if every task of `service` finds a node, wherever the other tasks are placed.
    ///
    /// Consider the nodes that accept the task while they are empty. Such a node rejects it later
    /// for one of three reasons, and each reason can apply to a limited number of nodes:
    ///
    /// - Other tasks reserve more than the node's spare CPU, which is its capacity minus this
    ///   task's reservation. That is possible on at most `total CPU / smallest spare CPU` nodes.
    /// - Other tasks reserve more than its spare memory, with the corresponding limit.
    /// - It runs `max_replicas` tasks of the service. That is possible on at most
    ///   `(replicas - 1) / max_replicas` nodes.
    ///
    /// If the sum of the three limits is less than the number of nodes, one node always remains.
    fn always_leave_room<'a>(
        self,
        service: &ServiceSpec,
        demand: &Demand<'a>,
        state: &mut State<'a>,
    ) -> bool {
        if !demand.reserves() {
            return true;
        }

        // A global task needs one particular node, so the argument does not apply. Placement
        // preferences do not affect it: tasks that do not fit in one branch go to the others.
        let Mode::Replicated(mode) = &service.mode else { return false };
        let other_replicas = mode.replicas.unwrap_or(1).saturating_sub(1);
        let at_replica_limit = other_replicas.checked_div(demand.max_replicas).unwrap_or_default();

        let results = state.filter_results(demand);
        let mut usable_nodes = 0_u32;
        let mut min_spare_cpus = i64::MAX;
        let mut min_spare_memory = i64::MAX;
        // A node whose capacity is unknown never runs out.
        let spare = |free: Option<i64>, needed: i64| free.map_or(i64::MAX, |it| it - needed);
        for (node, &failure) in state.nodes.iter().zip(results.first_failure.iter()) {
            if failure != ADMITTED {
                continue;
            }
            let spare_cpus = spare(node.nano_cpus, demand.nano_cpus);
            let spare_memory = spare(node.memory_bytes, demand.memory_bytes);
            if spare_cpus >= 0 && spare_memory >= 0 {
                usable_nodes += 1;
                min_spare_cpus = min_spare_cpus.min(spare_cpus);
                min_spare_memory = min_spare_memory.min(spare_memory);
            }
        }

        // A spare amount of zero gives infinity or NaN. Both fail the comparison, which is safe.
        let out_of_cpus = self.cpus as f64 / min_spare_cpus as f64;
        let out_of_memory = self.memory as f64 / min_spare_memory as f64;
        out_of_cpus + out_of_memory + (at_replica_limit as f64) < f64::from(usable_nodes)
    }
}
