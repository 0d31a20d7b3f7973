//! Computes how many more replicas of a service fit, and which resource runs out first.

use crate::plan::Addresses;
use crate::plan::service::PlannedService;
use crate::scheduler::{Demand, NodeState, Room, Schedule, Scheduled};
use crate::swarm::spec::Mode;

/// The capacity for scaling a service up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Capacity {
    /// An index into the plan's services.
    pub service: usize,
    /// The number of additional replicas that fit, or `None` if there is no limit.
    pub more: Option<u64>,
    /// Each limit with the number of nodes that reach it first, sorted by descending count.
    pub limits: Vec<(Bottleneck, usize)>,
}

/// A resource or setting that limits the number of replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Bottleneck {
    Cpus,
    Memory,
    /// A generic resource, such as `GPU`.
    Generic(String),
    /// A port that is published in host mode.
    HostPort(u32),
    MaxReplicas,
    /// A cluster volume that only one task or node can use.
    Volume,
    /// The addresses of the named network.
    Addresses(String),
    /// No node is eligible for the service.
    NoNode,
}

/// Returns the capacity of each replicated service of the stack.
pub(super) fn capacities(
    services: &[PlannedService],
    schedule: &Schedule,
    addresses: &[Addresses],
) -> Vec<Capacity> {
    let mut found = Vec::new();
    for (index, service) in services.iter().enumerate() {
        let is_replicated = matches!(service.spec.mode, Mode::Replicated(_));
        if is_replicated && service.key.is_some() {
            found.extend(capacity(index, service, schedule, addresses));
        }
    }
    found
}

/// Computes how many more replicas of a service fit, given the room on the nodes and the free addresses of its
/// networks. `index` is its position in the plan.
fn capacity(
    index: usize,
    service: &PlannedService,
    schedule: &Schedule,
    addresses: &[Addresses],
) -> Option<Capacity> {
    let scheduled = schedule.service_at(index, service.name)?;
    let mut capacity = capacity_of_nodes(index, scheduled, schedule);

    // A network can run out of addresses before the nodes are full.
    for network in addresses.iter().filter(|it| it.services.binary_search(&index).is_ok()) {
        let Some(free) = network.free() else { continue };
        if capacity.more.is_none_or(|more| free < more) {
            capacity.more = Some(free);
            // The number counts the nodes that reach a limit, and this one belongs to no node.
            capacity.limits = vec![(Bottleneck::Addresses(network.name.clone()), 0)];
        }
    }

    // The limit that the most nodes reach comes first.
    capacity.limits.sort_by(|(one, a), (other, b)| b.cmp(a).then_with(|| one.cmp(other)));
    Some(capacity)
}

/// Computes how many more replicas of a service fit on its eligible nodes, and what stops each node from taking
/// more.
///
/// For example, if two nodes have memory for one more task each, `more` is 2 and `limits` is `[(Memory, 2)]`.
/// `index` is the position of the service in the plan, and is only copied to the result.
fn capacity_of_nodes(index: usize, scheduled: &Scheduled, schedule: &Schedule) -> Capacity {
    // `None` as soon as one node has no limit.
    let mut more: Option<u64> = Some(0);
    let mut limits: Vec<(Bottleneck, usize)> = Vec::new();

    for candidate in schedule.candidates(scheduled) {
        let node = &schedule.state.nodes[candidate.node as usize];
        let Some((room, limit)) = room_on_node(&scheduled.demand, node, candidate) else {
            more = None;
            continue;
        };

        more = more.map(|sum| sum.saturating_add(room));
        match limits.iter_mut().find(|(known, _)| *known == limit) {
            Some((_, nodes)) => *nodes += 1,
            None => limits.push((limit, 1)),
        }
    }

    // With one unlimited node, the limits of the others don't matter. Without any limit counted, no node is
    // eligible.
    if more.is_none() {
        limits.clear();
    } else if limits.is_empty() {
        limits.push((Bottleneck::NoNode, schedule.state.nodes.len()));
    }

    Capacity { service: index, more, limits }
}

/// Like [`tightest_limit`], but also considers cluster volumes, for which the scheduler only tells
/// whether one more task fits.
fn room_on_node(demand: &Demand, node: &NodeState, candidate: Room) -> Option<(u64, Bottleneck)> {
    match tightest_limit(demand, node, candidate.own_tasks.into()) {
        Some((room, limit)) if candidate.is_free => Some((room, limit)),
        Some((_, limit)) => Some((0, limit)),
        None if !candidate.is_free => Some((0, Bottleneck::Volume)),
        None if !demand.volumes.is_empty() => Some((1, Bottleneck::Volume)),
        None => None,
    }
}

/// Returns how many more tasks fit on a node that runs `own_tasks` of them, and the limit that they reach
/// first. Returns `None` if there is no limit.
///
/// For example, a task reserves 1 CPU and 2 GiB, and 4 CPUs and 5 GiB are free. Two more fit, limited by
/// memory.
fn tightest_limit(demand: &Demand, node: &NodeState, own_tasks: u64) -> Option<(u64, Bottleneck)> {
    let mut tightest: Option<(u64, Bottleneck)> = None;
    let mut keep_if_tighter = |room: u64, limit: Bottleneck| {
        let candidate = (room, limit);
        if tightest.as_ref().is_none_or(|tightest| candidate < *tightest) {
            tightest = Some(candidate);
        }
    };
    let room = |wanted: i64, free: i64| (free.max(0) / wanted) as u64;

    if demand.nano_cpus > 0
        && let Some(free) = node.nano_cpus
    {
        keep_if_tighter(room(demand.nano_cpus, free), Bottleneck::Cpus);
    }
    if demand.memory_bytes > 0
        && let Some(free) = node.memory_bytes
    {
        keep_if_tighter(room(demand.memory_bytes, free), Bottleneck::Memory);
    }
    for resource in &demand.generic {
        let pool = node.generic.iter().find(|pool| pool.kind == resource.kind);
        let free = pool.map_or(0, |pool| pool.left.count());
        // A request by name has no count, and no node satisfies it. The huge count leaves room for no task.
        let wanted = resource.count.unwrap_or(i64::MAX);
        if wanted > 0 {
            keep_if_tighter(room(wanted, free), Bottleneck::Generic(resource.kind.to_owned()));
        }
    }

    if demand.max_replicas > 0 {
        keep_if_tighter(demand.max_replicas.saturating_sub(own_tasks), Bottleneck::MaxReplicas);
    }
    for port in &demand.host_ports {
        // A free host port serves exactly one task.
        keep_if_tighter(u64::from(!node.ports.contains(port)), Bottleneck::HostPort(port.port));
    }

    tightest
}
