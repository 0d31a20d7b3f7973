//! Detects a Swarm address pool that contains a node's address or overlaps another pool.
//!
//! ## Why
//!
//! Swarm allocates the subnets of overlay networks from its address pools, without checking whether those addresses
//! are already in use. If a subnet contains a node's address, containers on that network can't connect to the node.
//!
//! ## Example
//!
//! This inventory describes a swarm whose pool, `10.20.0.0/16`, contains the address of the node `m1`.
//!
//! ```yaml nodes.yml bad
//! cluster:
//!   default_addr_pool: [10.20.0.0/16]
//! nodes:
//!   m1: {role: manager, address: 10.20.0.11}
//! ```
//!
//! ## Fix
//!
//! Choose a pool that nothing else uses, and record it in your inventory. You can only set the pool when you create
//! the swarm, with `docker swarm init --default-addr-pool`, so an existing swarm has to be recreated:
//!
//! ```yaml nodes.yml good
//! cluster:
//!   default_addr_pool: [10.200.0.0/16]
//! nodes:
//!   m1: {role: manager, address: 10.20.0.11}
//! ```
//!
//! ## Details
//!
//! The default pool is `10.0.0.0/8`. The ingress network gets `10.0.0.0/24`, and each additional network gets the
//! next 256 addresses. If a node's address is in one of these subnets, connections to its published ports time out.
//!
//! ## Source
//!
//! [Run Docker Engine in swarm mode](https://docs.docker.com/engine/swarm/swarm-mode/).

use swarm_plan_core::cluster::subnet::{Subnet, overlaps};

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::NodeAddresses;

pub(crate) const RULE: Rule = Rule {
    id: "address-pools-overlap",
    summary: "address pool is already in use",
    group: Group::Inventory,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

/// The default address pool of a swarm. It contains most private networks, so overlaps with it are
/// checked separately.
const DEFAULT_POOL: &str = "10.0.0.0/8";

/// Reports address pools for overlay networks that overlap each other, or that contain the address of a node.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let pools = &deployment.cluster.settings.default_addr_pool;
    let parsed_pools: Vec<_> =
        pools.iter().filter_map(|it| Some((it, Subnet::read(&it.value)?))).collect();
    let subnets: Vec<Subnet> = parsed_pools.iter().map(|(_, subnet)| *subnet).collect();
    let help = "use address pools that only the swarm uses";

    for (one, other) in overlaps(&subnets) {
        let (later, _) = parsed_pools[one.max(other)];
        let (earlier, _) = parsed_pools[one.min(other)];
        let message = format!(
            "address pool {} overlaps {}",
            backticked(&later.value),
            backticked(&earlier.value)
        );
        context.report(later, message).related(earlier.place.span, "the other pool").help(help);
    }

    // The default pool, `10.0.0.0/8`, contains the nodes of many private networks, so it gets a narrower check of the
    // subnets that Swarm will really use. That check needs it to be the only pool, which an empty list means too. Any
    // other pool is reported if it contains a node at all.
    if pools.iter().all(|it| it.value == DEFAULT_POOL) {
        check_default_pool(deployment, context);
    }
    let addresses = NodeAddresses::of(deployment.cluster);
    for (pool, subnet) in parsed_pools.iter().filter(|(pool, _)| pool.value != DEFAULT_POOL) {
        let Some(node) = addresses.node_in(*subnet) else { continue };
        let message = format!(
            "address pool {} contains the address of node {}",
            backticked(&pool.value),
            backticked(&node.name.value)
        );
        context
            .report(*pool, message)
            .related(node.address.place.span, "the address of the node")
            .help(help);
    }
}

/// Reports a node whose address is in a subnet that Swarm will give to an overlay network, such as `10.0.1.5`.
/// Containers on that network can't reach the node.
///
/// Swarm assigns `/24` subnets from its default pool in order, so only the first few matter. Just the first such node
/// is reported.
fn check_default_pool(deployment: &StackOnCluster, context: &mut RuleContext) {
    let cluster = deployment.cluster;
    // The ranges below only hold for the default size of a subnet.
    if cluster.settings.subnet_size.as_ref().is_some_and(|it| it.value != 24) {
        return;
    }

    // Swarm gives `10.0.0.0/24` to the ingress network, and the next subnets to the overlay networks, one each. So
    // assume that it uses `10.0.N.0/24` for each N in `first..=last`.
    let ingress = cluster.networks.iter().flatten().find(|it| it.name.value == "ingress");
    // If the inventory has the ingress network's real subnet, there is no need to guess that it has N = 0.
    let first = usize::from(ingress.is_some_and(|it| it.subnet.is_some()));
    // A network with a subnet of its own takes none from the pool.
    let with_own_subnet =
        deployment.stack.networks.iter().filter(|it| !it.subnets.is_empty()).count();
    let last = deployment.all.networks.len().saturating_sub(with_own_subnet);

    let addresses = NodeAddresses::of(cluster);
    for index in first..=last.min(255) {
        let range = format!("10.0.{index}.0/24");
        let Some(node) = Subnet::read(&range).and_then(|it| addresses.node_in(it)) else {
            continue;
        };
        let network = if index == 0 { "the ingress network" } else { "an overlay network" };
        let name = backticked(&node.name.value);
        context
            .report(&node.address, format!("node {name} is in `{range}`, which Swarm gives to {network} by default"))
            .note("Containers on that network cannot connect to the node, and published ports time out.")
            .help(
                SuggestedAction::RecreateSwarm.help_with_caveats("create the swarm with another `--default-addr-pool`, and write that pool as \
                 `cluster.default_addr_pool` in the inventory"),
            );
        return;
    }
}
