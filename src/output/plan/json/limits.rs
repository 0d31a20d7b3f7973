//! The quorum, network addresses and spare capacity in the JSON output of `plan`.

use serde::Serialize;
use swarm_plan_core::plan::{self, Plan};

use crate::output::plan::wording;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct QuorumJson<'a> {
    /// The names of the managers in the inventory.
    managers: Vec<&'a str>,
    reachable: usize,
    needed: usize,
    /// The number of further failures that the managers tolerate.
    spare: usize,
    kept: bool,
    /// Zones whose failure ends the quorum.
    deciding_zones: Vec<&'a str>,
    /// Physical machines with several managers.
    shared_hosts: Vec<SharedHost<'a>>,
    /// Warnings about managers that share a zone or a machine.
    warnings: Vec<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct SharedHost<'a> {
    host: &'a str,
    managers: Vec<&'a str>,
    /// Whether its failure ends the quorum.
    decides: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct AddressesJson<'a> {
    network: &'a str,
    /// Null if Swarm chooses it.
    subnet: Option<&'a str>,
    /// The number of available addresses; null if unknown.
    size: Option<u64>,
    used: u64,
    /// The number of used addresses while all services of the stack are updated at the same time.
    used_in_update: u64,
    tasks: u64,
    services: u64,
    nodes: u64,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct CapacityJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The number of further replicas that can run; null if there is no limit.
    more: Option<u64>,
    limits: Vec<Limit>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Limit {
    /// The resource that runs out, as text.
    what: String,
    nodes: usize,
}

/// Converts the quorum of the managers to JSON: how many are needed and can be spared, and which zones or shared hosts
/// would take the quorum with them if they failed.
pub(super) fn quorum<'p>(plan: &'p Plan) -> QuorumJson<'p> {
    let quorum = &plan.quorum;
    let shared_hosts = quorum.shared_hosts().map(|(host, managers)| SharedHost {
        host,
        managers: managers.iter().map(|it| plan.node(*it)).collect(),
        decides: quorum.decide(managers),
    });

    QuorumJson {
        managers: quorum.managers.iter().map(|it| plan.node(*it)).collect(),
        reachable: quorum.reachable.len(),
        needed: quorum.needed(),
        spare: quorum.spare(),
        kept: quorum.is_kept(),
        deciding_zones: quorum.deciding_zones().collect(),
        shared_hosts: shared_hosts.collect(),
        warnings: wording::shared(plan).into_iter().map(|(_, text)| text).collect(),
    }
}

pub(super) fn addresses(it: &plan::Addresses) -> AddressesJson<'_> {
    AddressesJson {
        network: &it.name,
        subnet: it.subnet.as_deref(),
        size: it.size,
        used: it.used(),
        used_in_update: it.used() + it.surge,
        tasks: it.tasks,
        services: it.services_with_address,
        nodes: it.nodes,
    }
}

pub(super) fn capacity<'p>(plan: &'p Plan, it: &plan::Capacity) -> CapacityJson<'p> {
    let limit = |limit @ &(_, nodes)| Limit { what: wording::limit(limit), nodes };
    CapacityJson {
        service: plan.services[it.service].name,
        more: it.more,
        limits: it.limits.iter().map(limit).collect(),
    }
}
