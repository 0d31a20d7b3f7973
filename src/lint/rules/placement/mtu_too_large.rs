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
//! Set `com.docker.network.driver.mtu` to the MTU of the network between your nodes. An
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
//! If a script creates the network, pass the option to `docker network create` with `--opt`.
//!
//! ## Source
//!
//! [docker network create](https://docs.docker.com/reference/cli/docker/network/create/), and moby
//! issue 36689.

use swarm_plan_core::image::build::ScriptedMtu;
use swarm_plan_core::source::Spanned;
use swarm_plan_core::stack::model::{Network, is_true};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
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

const MTU_OPTION: &str = ScriptedMtu::OPTION;
const DEFAULT_MTU: u32 = ScriptedMtu::DEFAULT;

/// Reports each overlay network that the stack or a script creates with an MTU above the smallest one in the inventory.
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

    check_scripted(deployment, &node, smallest_mtu, context);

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

/// Reports each external network of a service that scripts create with an MTU above the `least` one, that of `node`.
fn check_scripted(
    deployment: &StackOnCluster,
    node: &str,
    least: &Spanned<u32>,
    context: &mut RuleContext,
) {
    let stack = deployment.stack;
    let is_used = |key: &str| stack.services.iter().any(|it| it.is_on_network(key));
    for network in stack.networks.iter().filter(|it| is_true(&it.external)) {
        let name = real_name(network, deployment);
        // If several commands create it, any of them may be the one for this swarm.
        let commands = stack.context.builds.network_mtus.iter().filter(|it| it.network == name);
        let smallest = commands.min_by_key(|it| it.mtu).filter(|_| is_used(&network.name));
        let Some(ScriptedMtu { mtu: Some(mtu), location, .. }) = smallest else { continue };
        if *mtu <= least.value {
            continue;
        }

        let verb = if *mtu == DEFAULT_MTU { "add" } else { "use" };
        let option = format!("`--opt {MTU_OPTION}={}`", least.value);
        let help = format!("{verb} {option} in the `docker network create` at {location}");
        context
            .report(&network.name, message(&name, *mtu, node, least.value))
            .note(container_mtu(least))
            .help(SuggestedAction::EditNetwork.help_with_caveats(help));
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

fn container_mtu(least: &Spanned<u32>) -> String {
    let overlay = least.value.saturating_sub(50);
    let encrypted = overlay.saturating_sub(26) / 4 * 4;
    format!("Containers then use an MTU of {overlay}, or {encrypted} if the network is encrypted.")
}

fn add_advice(finding: &mut Finding<Stated>, least: &Spanned<u32>) {
    finding.note(container_mtu(least)).help(SuggestedAction::EditNetwork.help_with_caveats(
        format!("set `driver_opts: {{{MTU_OPTION}: \"{}\"}}` for the network", least.value),
    ));
}
