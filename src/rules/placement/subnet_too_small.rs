//! Detects a network whose subnet doesn't have enough addresses for its services.
//!
//! ## Why
//!
//! A network needs an address for each task, each service, and each node that runs one of the tasks. An update
//! needs two more for the tasks that it replaces. When the addresses run out, tasks stay in the `New` state, and
//! the reason only appears in the manager's log.
//!
//! ## Example
//!
//! A `/28` subnet has 13 usable addresses, but 12 tasks, their service and one node need 14.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, memory: 2GiB}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//!     deploy: {replicas: 12}
//! networks:
//!   front:
//!     ipam:
//!       config:
//!         - subnet: 10.5.0.0/28
//! ```
//!
//! ## Fix
//!
//! Use a larger subnet, such as a `/24`, or split the services across several networks. Docker can't change an
//! existing network, so remove it first if it is already deployed:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//!     deploy: {replicas: 12}
//! networks:
//!   front:
//!     ipam:
//!       config:
//!         - subnet: 10.5.0.0/24
//! ```
//!
//! ## Details
//!
//! A service with `endpoint_mode: dnsrr` only needs addresses for its tasks.
//!
//! Without an inventory, the rule only reports a subnet that would be too small even on a single node.
//!
//! ## Source
//!
//! SwarmKit, `manager/allocator/network.go`; moby/moby#37338.

use swarm_plan_core::plan::{Addresses, Cause, subnet_size};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::message_format::backticked;
use crate::models::services::{known_replica_count, may_skip_virtual_ip};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::SimulationView;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::amounts::format_count;
use crate::rules::shared::inventory_facts::real_name;

pub(crate) const RULE: Rule = Rule {
    id: "subnet-too-small",
    summary: "network does not have enough addresses",
    group: Group::Placement,
    severity: Severity::of(Cause::NoAddresses),
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Stack(check_on_any_swarm), Check::Cluster(check)]),
    ..Rule::DEFAULT
};

/// Reports the subnets that are too small for the fewest addresses that their services can need.
fn check_on_any_swarm(stack: &Stack, context: &mut RuleContext) {
    if matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        return;
    }

    for network in &stack.networks {
        let is_overlay = matches!(text(network.driver.as_ref()), "" | "overlay");
        let subnets = network.subnets.iter().flatten().filter(|it| !it.contains(':'));
        let Some(first) = subnets.clone().next() else { continue };
        let Some(size) = subnets.map(|it| subnet_size(it)).sum::<Option<u64>>() else { continue };

        let needs = fewest_addresses(&network.name, stack);
        if is_overlay && !is_true(&network.external) && needs.used() > size {
            let message = format!(
                "network {} has {}, but needs at least {}",
                backticked(&network.name),
                addresses(size),
                needs.used()
            );
            explain(context.report(first.place, message), &needs);
        }
    }
}

/// Counts the addresses on the network with this key if all tasks run on one node.
fn fewest_addresses(network: &str, stack: &Stack) -> Addresses {
    let joins = |service: &&Named<Service>| {
        service.networks.iter().any(|it| it.name.value == network)
            || network == "default" && service.networks.is_empty()
    };

    let mut needs = Addresses::default();
    for service in stack.services.iter().filter(joins) {
        let tasks = known_replica_count(service).unwrap_or(u64::from(service.is_global()));
        needs.tasks += tasks.min(u32::MAX.into());
        needs.services_with_address += u64::from(!may_skip_virtual_ip(service));
    }
    needs.nodes = needs.tasks.min(1);
    needs
}

/// Reports the networks whose subnet has too few IP addresses for their tasks, services and nodes. A task without an
/// address never starts.
///
/// A network `is_exhausted` if it is too small even without an update. It is milder if only the `surge` doesn't fit:
/// the extra addresses that are needed while the stack is updated.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(usage) = context.simulation.map(SimulationView::addresses) else { return };
    let StackOnCluster { specs, cluster, .. } = *deployment;
    let networks = usage.around(specs.services.values(), specs, cluster);

    // This includes the exhausted networks.
    for network in networks.iter().filter(|it| it.is_short_in_update()) {
        let Some(size) = network.size else { continue };
        let Some(place) = place(&network.name, deployment) else { continue };
        let (wanted, when) = if network.is_exhausted() {
            (network.used(), "")
        } else {
            (network.used() + network.surge, " during an update")
        };

        let message = format!(
            "network {} has {}, but needs {wanted}{when}",
            backticked(&network.name),
            addresses(size)
        );
        let finding = context
            .draft()
            .downgrade_if(!network.is_exhausted(), Severity::of(Cause::AddressesInUpdate))
            .report(place, message);
        explain(finding, network);
    }
}

fn addresses(size: u64) -> String {
    format!("{size} {}", if size == 1 { "address" } else { "addresses" })
}

/// Adds what the addresses are needed for, and the help.
fn explain(finding: &mut Finding, needs: &Addresses) {
    finding.note(format!(
        "It needs 1 IP address for each of {}, {} and {}.",
        format_count(needs.tasks, "task"),
        format_count(needs.services_with_address, "service"),
        format_count(needs.nodes, "node")
    ));
    finding.help(SuggestedAction::EditNetwork.help_with_caveats("use a larger subnet"));
}

/// Returns the location of the network's subnet or declaration, or else of the first service that
/// uses it.
fn place(name: &str, deployment: &StackOnCluster) -> Option<ValueLocation> {
    let stack = deployment.stack;
    let network = stack.networks.iter().find(|it| real_name(it, deployment) == name);
    let subnet = network.and_then(|it| it.subnets.iter().flatten().next().map(|it| it.place));

    let joins = |key: &str| {
        let spec = deployment.specs.services.get(key);
        spec.is_some_and(|it| it.task_template.networks.iter().any(|it| it.target == name))
    };
    let service = stack.services.iter().find(|it| joins(&it.name.value));
    let service = service.or_else(|| stack.services.iter().find(|it| !it.ports.is_empty()));
    subnet.or_else(|| network.map(|it| it.name.place)).or_else(|| service.map(|it| it.name.place))
}
