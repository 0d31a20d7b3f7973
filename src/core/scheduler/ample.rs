//! Whether there is so much of everything that no task ever waits for what another one took.

use crate::cluster::Cluster;
use crate::scheduler::demand::Demand;
use crate::scheduler::schedule::Options;
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::state::State;
use crate::swarm::spec::{Mode, ServiceSpec};

/// Whether no task can take anything away from one of another service: nothing is asked for that runs
/// out, or the nodes can never all be full. Then no order of the services does better than another.
pub(super) fn is_ample(services: &[&ServiceSpec], cluster: &Cluster, options: &Options) -> bool {
    let demands: Vec<Demand> =
        services.iter().map(|it| Demand::of(it, &options.networks)).collect();
    let mut asked = Amounts::default();
    for (&service, demand) in services.iter().zip(&demands) {
        if !demand.host_ports.is_empty() || !demand.generic.is_empty() || !demand.volumes.is_empty()
        {
            return false;
        }
        let count = match &service.mode {
            Mode::Replicated(mode) => mode.replicas.unwrap_or(1),
            Mode::Global(_) => cluster.nodes.len() as u64,
            // How many run at once depends on how many are done.
            _ if demand.reserves() => return false,
            _ => 0,
        };
        asked.add(demand, i64::try_from(count).unwrap_or(i64::MAX));
    }
    if asked.cpus == 0 && asked.memory == 0 {
        return true;
    }
    if !cluster.tasks.as_ref().is_none_or(Vec::is_empty) {
        return false;
    }
    let mut state = State::new(cluster);
    let holds_all = state.nodes.iter().all(|node| {
        node.nano_cpus.is_none_or(|free| free >= asked.cpus)
            && node.memory_bytes.is_none_or(|free| free >= asked.memory)
    });
    holds_all
        || services.iter().zip(&demands).all(|(it, demand)| asked.leave(it, demand, &mut state))
}

/// What all tasks reserve together.
#[derive(Clone, Copy, Default)]
struct Amounts {
    /// Billionths of a processor.
    cpus: i64,
    /// Bytes.
    memory: i64,
}

impl Amounts {
    fn add(&mut self, demand: &Demand, count: i64) {
        self.cpus = self.cpus.saturating_add(demand.nano_cpus.saturating_mul(count));
        self.memory = self.memory.saturating_add(demand.memory_bytes.saturating_mul(count));
    }

    /// Whether a node for one more task of a service is left however the tasks lie: to fill all nodes
    /// that may run it takes more than all tasks reserve.
    fn leave<'a>(self, service: &ServiceSpec, demand: &Demand<'a>, state: &mut State<'a>) -> bool {
        if !demand.reserves() {
            return true;
        }
        // Others want certain nodes. Preferences do not: what a full branch leaves goes to the rest.
        let Mode::Replicated(mode) = &service.mode else { return false };
        let others = mode.replicas.unwrap_or(1).saturating_sub(1);
        let limited = others.checked_div(demand.max_replicas).unwrap_or_default();
        let screen = state.screen(demand);
        let (mut nodes, mut cpus, mut memory) = (0_u32, i64::MAX, i64::MAX);
        for (node, _) in state.nodes.iter().zip(screen.said.iter()).filter(|it| *it.1 == ADMITTED) {
            // What must be taken of a node until it refuses the next task.
            let spare = |has: Option<i64>, wants: i64| has.map_or(i64::MAX, |has| has - wants);
            let spares = (
                spare(node.nano_cpus, demand.nano_cpus),
                spare(node.memory_bytes, demand.memory_bytes),
            );
            if spares.0 >= 0 && spares.1 >= 0 {
                nodes += 1;
                (cpus, memory) = (cpus.min(spares.0), memory.min(spares.1));
            }
        }
        let filled = |asked: i64, spare: i64| asked as f64 / spare as f64;
        filled(self.cpus, cpus) + filled(self.memory, memory) + (limited as f64) < f64::from(nodes)
    }
}
