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
//! The size of an external network comes from the inventory, from the stack that creates it, or from
//! `docker network create --subnet` in your scripts. Otherwise, the rule assumes the default size and gives a warning.
//!
//! ## Source
//!
//! SwarmKit, `manager/allocator/network.go`; moby/moby#37338.

use swarm_plan_core::plan::{Addresses, Cause, subnet_size};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::NeighborStack;
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Network, Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{known_replica_count, may_skip_virtual_ip};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, SimulationView, StackOnCluster,
};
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

/// Reports the subnets that would have too few IP addresses for their services even on a single node.
fn check_on_any_swarm(stack: &Stack, context: &mut RuleContext) {
    // With known nodes, `check` counts the addresses in the simulation instead.
    if matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        return;
    }

    for network in &stack.networks {
        let Some((place, size)) = stated_size(network, stack) else { continue };
        let needs = fewest_addresses(&network.name, stack);
        if needs.used() > size {
            let message = format!(
                "network {} has {}, but needs at least {}",
                backticked(&network.name),
                addresses(size),
                needs.used()
            );
            explain(context.report(place, message), &needs);
        }
    }
}

/// Returns the location and the size of an overlay network whose subnets are in the stack file or in a script.
fn stated_size(network: &Named<Network>, stack: &Stack) -> Option<(ValueLocation, u64)> {
    if is_true(&network.external) {
        let name = network.value.name.as_ref().unwrap_or(&network.name);
        return Some((network.name.place, size_in_scripts(name, stack)?));
    }

    let is_overlay = matches!(text(network.driver.as_ref()), "" | "overlay");
    let subnets = network.subnets.iter().flatten().filter(|it| !it.contains(':'));
    let first = subnets.clone().next().filter(|_| is_overlay)?;
    Some((first.place, subnets.map(|it| subnet_size(it)).sum::<Option<u64>>()?))
}

/// Returns the largest size with which a script creates a network, if all such commands state one.
fn size_in_scripts(name: &str, stack: &Stack) -> Option<u64> {
    let commands = stack.context.builds.network_sizes.iter().filter(|(it, _)| it == name);
    let sizes: Option<Vec<u64>> = commands.map(|(_, size)| *size).collect();
    sizes?.into_iter().max()
}

/// The name of a network that a stack creates.
#[derive(PartialEq, Eq, Hash)]
struct CreatedNetwork(String);

impl NeighborKey for CreatedNetwork {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        let used = stack.services.iter().flat_map(|it| &it.names).map(|(network, _)| network);
        used.filter(|it| stack.creates(it)).cloned().map(Self).collect()
    }
}

/// Returns the size of a network if another stack creates it. `network` has the default size so far.
fn size_in_neighbor(network: &Addresses, stack: &Stack) -> Option<u64> {
    let (creator, _) = stack.neighborhood().stacks(CreatedNetwork(network.name.clone())).next()?;
    let subnets = creator.subnets.iter().filter(|(name, _)| *name == network.name);
    let sizes = subnets.filter_map(|(_, subnet)| subnet_size(subnet));
    sizes.reduce(u64::saturating_add).or(network.size)
}

/// Counts the addresses on the network with this key if all tasks run on one node.
fn fewest_addresses(network: &str, stack: &Stack) -> Addresses {
    let joins = |service: &&Named<Service>| service.is_on_network(network);

    let mut needs = Addresses::default();
    for service in stack.services.iter().filter(joins) {
        let tasks = known_replica_count(service).unwrap_or(u64::from(service.is_global()));
        needs.tasks += tasks.min(u32::MAX.into());
        needs.services_with_address += u64::from(!may_skip_virtual_ip(service));
    }
    needs.nodes = needs.tasks.min(1);
    needs
}

/// Reports the networks whose subnet has too few IP addresses for their tasks, services and nodes, or for the extra
/// tasks of an update. A task without an address never starts.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(usage) = context.simulation.map(SimulationView::addresses) else { return };
    let StackOnCluster { stack, specs, cluster, .. } = *deployment;

    for mut network in usage.around(specs.services.values(), specs, cluster) {
        // The size of an external network can come from the script or the other stack that creates it. If neither is
        // known, `network.size` stays the swarm's default, and the finding says that it assumes so.
        let known_size = if network.has_unknown_subnet(specs) {
            size_in_scripts(&network.name, stack).or_else(|| size_in_neighbor(&network, stack))
        } else {
            network.size
        };
        network.size = known_size.or(network.size);

        // A network that is too small even without an update is short in an update too.
        if network.is_short_in_update()
            && let Some(place) = report_location(&network.name, deployment)
        {
            report_shortage(&network, known_size.is_none(), place, context);
        }
    }
}

/// Reports a network with too few IP addresses. `is_assumed` says that its size is only the swarm's default.
///
/// A network `is_exhausted` if it is too small even without an update. The finding is milder if only the `surge`
/// doesn't fit, which is the number of extra addresses that an update needs.
fn report_shortage(
    network: &Addresses,
    is_assumed: bool,
    place: ValueLocation,
    context: &mut RuleContext,
) {
    let Some(size) = network.size else { return };
    let (wanted, when) = if network.is_exhausted() {
        (network.used(), "")
    } else {
        (network.used() + network.surge, " during an update")
    };

    let has = if is_assumed { "might have only" } else { "has" };
    let message = format!(
        "network {} {has} {}, but needs {wanted}{when}",
        backticked(&network.name),
        addresses(size)
    );
    let caveat = "This assumes the default size. If the network is larger, add its `subnet` to the inventory.";
    let finding = context
        .draft()
        .downgrade_if(!network.is_exhausted(), Severity::of(Cause::AddressesInUpdate))
        .assuming_if(is_assumed, Assumption::Likely)
        .with_caveat(is_assumed.then(|| caveat.to_owned()))
        .report(place, message);
    explain(finding, network);
}

fn addresses(size: u64) -> String {
    format!("{size} {}", if size == 1 { "address" } else { "addresses" })
}

/// Adds what the addresses are needed for, and the help.
fn explain(finding: &mut Finding<Stated>, needs: &Addresses) {
    finding.note(format!(
        "It needs 1 IP address for each of {}, {} and {}.",
        format_count(needs.tasks, "task"),
        format_count(needs.services_with_address, "service"),
        format_count(needs.nodes, "node")
    ));
    finding.help(SuggestedAction::EditNetwork.help_with_caveats("use a larger subnet"));
}

/// Returns where to report the network that has this `name` in the swarm: at its subnet, its declaration, or else the
/// first service that uses it.
fn report_location(name: &str, deployment: &StackOnCluster) -> Option<ValueLocation> {
    let stack = deployment.stack;
    let network = stack.networks.iter().find(|it| real_name(it, deployment) == name);
    let subnet = network
        .and_then(|network| network.subnets.iter().flatten().next().map(|subnet| subnet.place));

    let joins = |key: &str| {
        let spec = deployment.specs.services.get(key);
        spec.is_some_and(|spec| {
            spec.task_template.networks.iter().any(|attachment| attachment.target == name)
        })
    };
    let service = stack.services.iter().find(|it| joins(&it.name.value));
    // A service joins the network `ingress` by publishing a port, without naming it.
    let service = service.or_else(|| stack.services.iter().find(|it| !it.ports.is_empty()));
    subnet.or_else(|| network.map(|it| it.name.place)).or_else(|| service.map(|it| it.name.place))
}
