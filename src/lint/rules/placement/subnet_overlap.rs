//! Detects a subnet that overlaps another network's subnet or contains a node's address.
//!
//! ## Why
//!
//! Two overlay networks can't use the same addresses. Swarm won't set up the second network, so the tasks that use
//! it never start.
//!
//! If a subnet contains a node's address, containers on that network can't connect to the node.
//!
//! ## Example
//!
//! The inventory lists an existing network, `proxy`, whose addresses are part of the subnet of `back`.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//! networks:
//!   proxy: {subnet: 10.5.0.0/24}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   back:
//!     ipam:
//!       config: [{subnet: 10.5.0.0/16}]
//! ```
//!
//! ## Fix
//!
//! Choose a subnet that doesn't overlap that of `proxy`, or remove the `ipam` section and let Swarm choose one:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   back: {}
//! ```
//!
//! ## Details
//!
//! A `--subnet` in your deploy script counts too. Without an inventory, only `swarm-plan diff` detects overlaps.
//!
//! ## Source
//!
//! [Manage swarm service networks](https://docs.docker.com/engine/swarm/networking/). Reported in
//! moby/moby#50011.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::subnet::{Subnet, overlaps};
use swarm_plan_core::image::build::ScriptedNetwork;
use swarm_plan_core::source::{Span, ValueLocation};
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::NeighborStack;
use swarm_plan_core::stack::neighbors::SameSwarmEvidence;

use crate::behavior::message_format::backticked;
use crate::behavior::scripted_networks::scripted_networks;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::{NodeAddresses, real_name};

pub(crate) const RULE: Rule = Rule {
    id: "subnet-overlap",
    summary: "subnet is already in use",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

const HELP: &str = "use a different subnet, or remove it and let Swarm choose one";

/// A subnet, its location in a file, and the network that it belongs to.
struct DeclaredSubnet {
    subnet: Subnet,
    place: ValueLocation,
    network: String,
    is_new: bool,
    /// The command that creates the network, if it is external.
    command: Option<ScriptedNetwork>,
}

impl DeclaredSubnet {
    fn help(&self) -> Help {
        SuggestedAction::EditNetwork.help_with_caveats(match &self.command {
            Some(command) => format!("in {}, {HELP}", command.location),
            None => HELP.to_owned(),
        })
    }
}

/// The networks that each subnet overlaps, by its index. Each has a span if it is in one of the sources.
type Conflicts = BTreeMap<usize, Vec<(String, Option<Span>)>>;

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let all = subnets(deployment);
    report_conflicts(&all, conflicts(deployment, &all), context);
    check_node_addresses(deployment, &all, context);
}

/// Returns the networks that each subnet overlaps, by its index in `all`. Only subnets that the deploy creates get an
/// entry.
///
/// An overlap within `all` is listed at one of its two subnets. If both are new, that is the one that a script creates,
/// or else the one that is written later.
fn conflicts(deployment: &StackOnCluster, all: &[DeclaredSubnet]) -> Conflicts {
    let subnets: Vec<Subnet> = all.iter().map(|it| it.subnet).collect();
    let mut conflicts = with_other_stacks(deployment, all);
    for (one, other) in overlaps(&subnets) {
        let rank = |it: usize| (all[it].is_new, all[it].command.is_some(), all[it].place.span);
        let (at, with) =
            if rank(one) > rank(other) { (one, &all[other]) } else { (other, &all[one]) };
        // Only overlaps between different networks count. If both exist already, the deploy cannot change them.
        if all[at].network != with.network && all[at].is_new {
            conflicts
                .entry(at)
                .or_default()
                .push((backticked(&with.network), Some(with.place.span)));
        }
    }
    conflicts
}

/// Reports each subnet that overlaps other networks. `conflicts` has their names and locations, by its index in `all`.
fn report_conflicts(all: &[DeclaredSubnet], conflicts: Conflicts, context: &mut RuleContext) {
    for (at, others) in conflicts {
        let Some((first, span)) = others.first() else { continue };
        let which = match others.len() {
            1 => format!("the subnet of {first}"),
            count => format!("the subnets of {first} and {} more", count - 1),
        };
        let message = format!("the subnet of {} overlaps {which}", backticked(&all[at].network));
        // If a script's `docker network create` is allowed to fail, the network may exist with another subnet.
        let may_not_be_created = all[at].command.as_ref().is_some_and(|it| !it.is_certain);
        let finding = context
            .draft()
            .assuming_if(may_not_be_created, Assumption::Likely)
            .report(all[at].place, message)
            .help(all[at].help());
        if let Some(span) = span {
            finding.related(*span, "the other subnet");
        }
    }
}

/// Reports each subnet that contains the address of a node.
fn check_node_addresses(
    deployment: &StackOnCluster,
    all: &[DeclaredSubnet],
    context: &mut RuleContext,
) {
    let addresses = NodeAddresses::of(deployment.cluster);
    for declared in all {
        let Some(node) = addresses.node_in(declared.subnet) else { continue };
        let message = format!(
            "the subnet of {} contains the address of node {}",
            backticked(&declared.network),
            backticked(&node.name.value)
        );
        context
            .draft()
            .downgrade_to(Severity::Warning)
            .report(declared.place, message)
            .related(node.address.place.span, "the address of the node")
            .help(declared.help());
    }
}

/// A subnet by which the stacks that create it are found.
#[derive(PartialEq, Eq, Hash)]
enum Created {
    Exactly(Subnet),
    /// The stack creates this subnet, or a part of it.
    Within(Subnet),
}

impl NeighborKey for Created {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        let subnets = stack.subnets.iter().filter_map(|(_, subnet)| Subnet::read(subnet));
        subnets.flat_map(|it| it.enclosing().map(Self::Within).chain([Self::Exactly(it)])).collect()
    }
}

/// Returns the overlaps with the subnets of other stacks on the same nodes.
fn with_other_stacks(deployment: &StackOnCluster, declared: &[DeclaredSubnet]) -> Conflicts {
    let mut conflicts = Conflicts::new();
    for (index, new) in declared.iter().enumerate().filter(|(_, subnet)| subnet.is_new) {
        for name in overlapping_networks(new.subnet, declared, deployment) {
            conflicts.entry(index).or_default().push((name, None));
        }
    }
    conflicts
}

/// Names the networks of other stacks on the same nodes that overlap `subnet`. It leaves out the `declared` networks,
/// which `conflicts` compares with each other.
fn overlapping_networks(
    subnet: Subnet,
    declared: &[DeclaredSubnet],
    deployment: &StackOnCluster,
) -> Vec<String> {
    // Two subnets overlap only if one encloses the other. So look up the stacks that create an enclosing subnet, or a
    // part of this one.
    let keys = subnet.enclosing().map(Created::Exactly).chain([Created::Within(subnet)]);
    let stacks = keys.flat_map(|it| deployment.stack.neighborhood().stacks(it));

    let mut seen = BTreeSet::new();
    let mut names = Vec::new();
    for (stack, tie) in stacks {
        // Skip a stack that isn't certain to share the nodes, and one that an earlier key has found.
        if tie != SameSwarmEvidence::Nodes || !seen.insert(&raw const *stack) {
            continue;
        }
        for (network, other) in &stack.subnets {
            let overlaps = Subnet::read(other).is_some_and(|it| it.overlaps(subnet));
            if overlaps && declared.iter().all(|it| it.network != *network) {
                names.push(format!("{} of {}", backticked(network), backticked(&stack.file)));
            }
        }
    }
    names
}

/// Returns the subnets that the swarm's overlay networks will have after the deploy, so that the caller can look for
/// overlaps. Those of the inventory come first, followed by those that the deploy creates (`is_new`).
fn subnets(deployment: &StackOnCluster) -> Vec<DeclaredSubnet> {
    let mut all = Vec::new();
    let existing = || deployment.cluster.networks.iter().flatten();
    for network in existing().filter(|it| it.scope.value == "swarm") {
        let Some(text) = &network.subnet else { continue };
        let Some(subnet) = Subnet::read(&text.value) else { continue };
        let network = network.name.value.clone();
        all.push(DeclaredSubnet {
            subnet,
            place: text.place,
            network,
            is_new: false,
            command: None,
        });
    }

    for network in &deployment.stack.networks {
        let name = real_name(network, deployment);
        let is_overlay = network.driver.as_ref().is_none_or(|it| it.value == "overlay");
        let exists = existing().any(|it| it.name.value == name);
        // A deploy changes neither an existing network nor an external one, so their subnets in the file don't apply.
        if exists || !is_overlay || network.external.is_some() {
            continue;
        }
        for text in known_items(network.subnets.iter().flatten()) {
            let Some(subnet) = Subnet::read(&text.value) else { continue };
            all.push(DeclaredSubnet {
                subnet,
                place: text.place,
                network: name.clone(),
                is_new: true,
                command: None,
            });
        }
    }

    for (network, command) in scripted_networks(deployment.stack) {
        if existing().all(|it| it.name.value != command.name) {
            let subnets = command.subnets.iter().filter_map(|it| Subnet::read(it));
            all.extend(subnets.map(|subnet| DeclaredSubnet {
                subnet,
                place: network.name.place,
                network: command.name.clone(),
                is_new: true,
                command: Some(command.clone()),
            }));
        }
    }
    all
}
