//! Detects an overlay network whose packets are too large for the network between your nodes.
//!
//! ## Why
//!
//! Every network has a maximum packet size, called its MTU. Overlay networks assume that the network between your nodes
//! has an MTU of 1500 bytes, but many cloud networks and VPNs allow less. Small packets then arrive while large ones
//! are lost, so connections open and then hang.
//!
//! ## Example
//!
//! The inventory says that `m1` has an MTU of 1450, but the network `back` uses the default of 1500.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, mtu: 1450}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   back: {}
//! ```
//!
//! ## Fix
//!
//! Set `com.docker.network.driver.mtu` to the MTU of the network between your nodes, which is 1450 in this example. An
//! overlay network adds 50 bytes to each packet, and Docker subtracts these for you. If the network is already
//! deployed, also give it a new name, because Docker doesn't update an existing network.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   back:
//!     driver_opts:
//!       com.docker.network.driver.mtu: "1450"
//! ```
//!
//! ## Source
//!
//! [docker network create](https://docs.docker.com/reference/cli/docker/network/create/), and moby
//! issue 36689.

use swarm_plan_core::source::Spanned;
use swarm_plan_core::stack::model::Network;
use swarm_plan_core::value::namespace::Namespace;

use crate::models::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::real_name;

pub(crate) const RULE: Rule = Rule {
    id: "mtu-too-large",
    summary: "network sends larger packets than the nodes accept",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

/// The driver option for the MTU. It specifies the MTU of the nodes' network, not of the overlay.
const MTU_OPTION: &str = "com.docker.network.driver.mtu";
/// The MTU that Docker assumes for the nodes' network by default.
const DEFAULT_MTU: u32 = 1500;

/// Reports each overlay network that the deploy creates with an MTU above the smallest one in the inventory.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let cluster = deployment.cluster;
    let nodes_with_mtu = cluster.nodes.iter().filter_map(|it| Some((it, it.mtu.as_ref()?)));
    let Some((node, smallest_mtu)) = nodes_with_mtu.min_by_key(|(_, mtu)| mtu.value) else {
        return;
    };
    let node = backticked(&node.name.value);
    // A deploy does not change an existing network.
    let exists = |name: &str| cluster.networks.iter().flatten().any(|it| it.name.value == name);
    let overlays = || deployment.stack.networks.iter().filter(|it| is_own_overlay(it));

    for network in overlays().filter(|it| !exists(&real_name(it, deployment))) {
        let option = network.driver_opts.iter().find(|it| it.name.value == MTU_OPTION);
        let Ok(network_mtu) = option.map_or(Ok(DEFAULT_MTU), |it| it.value.value.parse()) else {
            continue;
        };
        if network_mtu > smallest_mtu.value {
            let place = option.map_or(network.name.place, |it| it.value.place);
            let finding = context
                .report(place, message(&network.name, network_mtu, &node, smallest_mtu.value));
            add_advice(finding, smallest_mtu);
        }
    }

    // The deploy can also create a default network that the file does not declare.
    let name = Namespace(deployment.name).qualify("default");
    let is_implicit = overlays().all(|it| it.name.value != "default")
        && deployment.specs.networks.contains_key(&name);
    if is_implicit && !exists(&name) && smallest_mtu.value < DEFAULT_MTU {
        add_advice(
            context.report(smallest_mtu, message(&name, DEFAULT_MTU, &node, smallest_mtu.value)),
            smallest_mtu,
        );
    }
}

fn is_own_overlay(network: &Network) -> bool {
    network.external.is_none() && network.driver.as_ref().is_none_or(|it| it.value == "overlay")
}

fn message(network: &str, sent: u32, node: &str, accepted: u32) -> String {
    format!(
        "network {} sends packets of up to {sent} bytes, but node {node} accepts only {accepted}",
        backticked(network)
    )
}

fn add_advice(finding: &mut Finding, least: &Spanned<u32>) {
    let overlay = least.value.saturating_sub(50);
    let encrypted = overlay.saturating_sub(26) / 4 * 4;
    finding
        .note(format!(
            "Containers then use an MTU of {overlay}, or {encrypted} if the network is encrypted."
        ))
        .help(SuggestedAction::EditNetwork.help_with_caveats(format!(
            "set `driver_opts: {{{MTU_OPTION}: \"{}\"}}` for the network",
            least.value
        )));
}
