//! Proves that a swarm has room in every order of the services, or in none, so that the search can
//! be skipped.

use std::cell::LazyCell;

use rustc_hash::FxHashSet;

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::ADMITTED;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::run::SchedulerService;
use crate::scheduler::state::State;

/// The tasks of a service that need room in addition to the running ones.
#[derive(Clone, Copy)]
pub(super) enum TaskScope {
    Missing,
    /// Also a replacement for each running task.
    All,
}

/// An amount of CPU, in billionths, and of memory, in bytes.
#[derive(Clone, Copy, Default)]
pub(super) struct CpusAndMemory {
    cpus: i128,
    memory: i128,
}

impl CpusAndMemory {
    /// A node whose capacity is unknown never runs out.
    fn free_on(node: &NodeState) -> Self {
        let amount = |free: Option<i64>| i128::from(free.unwrap_or(i64::MAX));
        Self { cpus: amount(node.nano_cpus), memory: amount(node.memory_bytes) }
    }

    fn reserved_by(demand: &Demand, tasks: u64) -> Self {
        let amount = |each: i64| i128::from(each) * i128::from(tasks);
        Self { cpus: amount(demand.nano_cpus), memory: amount(demand.memory_bytes) }
    }

    fn plus(self, other: Self) -> Self {
        Self { cpus: self.cpus + other.cpus, memory: self.memory + other.memory }
    }

    fn sum(amounts: impl Iterator<Item = Self>) -> Self {
        amounts.fold(Self::default(), Self::plus)
    }

    fn fits_in(self, free: Self) -> bool {
        self.cpus <= free.cpus && self.memory <= free.memory
    }
}

/// The new tasks of a service that can compete with other services.
struct Competitor<'s, 'a> {
    demand: &'s Demand<'a>,
    tasks: u64,
    is_global: bool,
    /// The largest number of nodes that `max_replicas_per_node` can rule out for a task.
    nodes_at_limit: u64,
}

/// Returns `true` if no task can keep a task of another service from being placed. In that case
/// every deploy order leaves the same number of tasks pending.
///
/// The test is conservative: `false` only means that no proof was found.
///
/// This spares the slow search of orders on a swarm with plenty of room. `scope` says whether only the missing
/// tasks count, or all of them, as for an update. A *competitor* is a service that needs something that can run
/// out, such as memory or a port in host mode.
pub(super) fn has_room<'s, 'a: 's>(
    state: &State<'a>,
    services: impl Iterator<Item = &'s SchedulerService<'a>>,
    scope: TaskScope,
) -> bool {
    let services = services.filter(|service| service.demand.can_compete());
    let competitors: Vec<_> = services.map(|service| Competitor::new(service, scope)).collect();
    if competitors.len() < 2 {
        return true;
    }
    // The proofs below only cover CPU and memory. Give up if two services may need the same host port, generic resource
    // or cluster volume.
    if may_share_exclusive_resource(&competitors) {
        return false;
    }

    // The cheap proof: each node could hold the tasks of all services at once.
    let reservations = competitors.iter().map(|it| CpusAndMemory::reserved_by(it.demand, it.tasks));
    let total = CpusAndMemory::sum(reservations);
    if state.nodes.iter().all(|node| total.fits_in(CpusAndMemory::free_on(node))) {
        return true;
    }

    // The finer proof looks at each service that reserves something. A `crowded` node is one that can fill up.
    let crowded = LazyCell::new(|| nodes_that_can_fill_up(&mut state.clone(), &competitors));
    let mut state = state.clone();
    // Services need only one proof if they agree in all that it depends on: their requirements, whether any node with
    // room will do, and how many nodes their limit per node can rule out.
    let mut seen = FxHashSet::default();
    let reserving = competitors.iter().filter(|it| it.demand.reserves());
    let mut distinct = reserving.filter(|it| {
        seen.insert((it.demand.fingerprint(), it.can_use_any_node(), it.nodes_at_limit))
    });
    distinct.all(|competitor| {
        let filters = state.filter_results(competitor.demand);
        let is_ineligible = |&node: &usize| filters.first_failure[node] != ADMITTED;
        // The service is safe if the new tasks can't fill all its nodes, or if it can't run on a crowded node anyway.
        competitor.always_finds_node(total, &mut state) || crowded.iter().all(is_ineligible)
    })
}

/// Whether the missing tasks reserve more CPU or memory than all nodes together have free. Jobs do
/// not count, because they can wait. Neither do services that fit on no node, because they take no
/// room from the others.
pub(super) fn exceeds_capacity<'s, 'a: 's>(
    state: &State<'a>,
    services: impl Iterator<Item = &'s SchedulerService<'a>>,
) -> bool {
    let free = || state.nodes.iter().map(CpusAndMemory::free_on);
    let fits_somewhere =
        |demand: &Demand| free().any(|node| CpusAndMemory::reserved_by(demand, 1).fits_in(node));

    let counted = services.filter(|it| !it.spec.mode.is_job() && fits_somewhere(&it.demand));
    let needed = counted.map(|it| CpusAndMemory::reserved_by(&it.demand, it.pending() as u64));
    let usable = free().filter(|node| node.cpus >= 0 && node.memory >= 0);
    !CpusAndMemory::sum(needed).fits_in(CpusAndMemory::sum(usable))
}

/// Returns what each eligible node with room for a task would have left after taking it.
pub(super) fn spare_resources<'a>(
    state: &mut State<'a>,
    demand: &Demand<'a>,
) -> Vec<CpusAndMemory> {
    let filters = state.filter_results(demand);
    let needed = CpusAndMemory::reserved_by(demand, 1);

    let mut spare = Vec::new();
    for (node, &failure) in state.nodes.iter().zip(filters.first_failure.iter()) {
        let free = CpusAndMemory::free_on(node);
        if failure == ADMITTED && needed.fits_in(free) {
            let cpus = free.cpus - needed.cpus;
            spare.push(CpusAndMemory { cpus, memory: free.memory - needed.memory });
        }
    }
    spare
}

/// Whether two services might need the same host port, generic resource or cluster volume.
fn may_share_exclusive_resource(competitors: &[Competitor]) -> bool {
    let demands = || competitors.iter().map(|it| it.demand);
    let mut ports = FxHashSet::default();
    let mut kinds = FxHashSet::default();

    demands().flat_map(|it| &it.host_ports).any(|port| !ports.insert(port))
        || demands().flat_map(|it| &it.generic).any(|resource| !kinds.insert(resource.kind))
        || demands().filter(|it| !it.volumes.is_empty()).count() > 1
}

/// Returns the indexes of the nodes that lack the room for all tasks that are allowed on them.
fn nodes_that_can_fill_up<'a>(
    state: &mut State<'a>,
    competitors: &[Competitor<'_, 'a>],
) -> Vec<usize> {
    let mut loads = vec![CpusAndMemory::default(); state.nodes.len()];
    for competitor in competitors {
        let most = CpusAndMemory::reserved_by(competitor.demand, competitor.max_tasks_per_node());
        let filters = state.filter_results(competitor.demand);
        for (load, &failure) in loads.iter_mut().zip(filters.first_failure.iter()) {
            if failure == ADMITTED {
                *load = load.plus(most);
            }
        }
    }

    let can_fill_up =
        |&node: &usize| !loads[node].fits_in(CpusAndMemory::free_on(&state.nodes[node]));
    (0..loads.len()).filter(can_fill_up).collect()
}

impl<'s, 'a> Competitor<'s, 'a> {
    /// Describes the tasks with which a service competes for room. `scope` says whether only its missing tasks count,
    /// or also a replacement for each running one.
    fn new(service: &'s SchedulerService<'a>, scope: TaskScope) -> Self {
        let missing = service.pending() as u64;
        let all = missing + service.live.all().map(|(_, count)| u64::from(count)).sum::<u64>();
        let other_tasks = all.saturating_sub(1);
        Self {
            demand: &service.demand,
            tasks: match scope {
                TaskScope::Missing => missing,
                TaskScope::All => all,
            },
            is_global: service.spec.mode.is_per_node(),
            // With `max_replicas_per_node: 2`, five other tasks can close at most two nodes to a task. A limit of 0
            // means that there is none.
            nodes_at_limit: other_tasks
                .checked_div(service.demand.max_replicas)
                .unwrap_or_default(),
        }
    }

    fn max_tasks_per_node(&self) -> u64 {
        match self.demand.max_replicas {
            _ if self.is_global || !self.demand.host_ports.is_empty() => 1,
            0 => self.tasks,
            limit => limit.min(self.tasks),
        }
    }

    /// Whether any eligible node with enough CPU and memory will do. Placement preferences do not
    /// matter here, because tasks that do not fit in one branch go to the others.
    fn can_use_any_node(&self) -> bool {
        let Demand { host_ports, generic, volumes, .. } = self.demand;
        !self.is_global && host_ports.is_empty() && generic.is_empty() && volumes.is_empty()
    }

    /// Returns `true` if tasks that reserve `total` cannot block all nodes for this service.
    ///
    /// To block a node, they must use more than its spare CPU or its spare memory. Both are measured
    /// as shares of the spare amount of all nodes, so that they can be added. Blocking a node then
    /// costs at least the smaller of its two shares.
    fn always_finds_node(&self, total: CpusAndMemory, state: &mut State<'a>) -> bool {
        if !self.can_use_any_node() {
            return false;
        }

        let spare = spare_resources(state, self.demand);
        let all_spare = CpusAndMemory::sum(spare.iter().copied());
        let cpu_share = |it: &CpusAndMemory| it.cpus as f64 / all_spare.cpus.max(1) as f64;
        let memory_share = |it: &CpusAndMemory| it.memory as f64 / all_spare.memory.max(1) as f64;

        let costs = spare.iter().map(|node| cpu_share(node).min(memory_share(node)));
        let blocked_for_free = self.nodes_at_limit as f64 * costs.clone().fold(0.0, f64::max);
        cpu_share(&total) + memory_share(&total) + blocked_for_free < costs.sum::<f64>()
    }
}
