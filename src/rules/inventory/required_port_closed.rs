//! Firewall blocks a port that the swarm needs.
//!
//! ## Why
//!
//! Every node must reach the managers at 2377/tcp, and every other node at 7946/tcp, 7946/udp and
//! the data path port (4789/udp). If a port is blocked, or the protocol ESP of encrypted networks,
//! nodes go down, names do not resolve, or connections hang.
//!
//! A node without `firewall` in the inventory counts as open.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3:
//!     role: manager
//!     firewall:
//!       allow:
//!         - {from: cluster, ports: [2377/tcp, 7946/tcp, 4789/udp]}
//! ```
//!
//! ## Fix
//!
//! Open the port to the nodes with `from: cluster`, and a published port to its clients:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3:
//!     role: manager
//!     firewall:
//!       allow:
//!         - {from: cluster, ports: [2377/tcp, 7946/tcp, 7946/udp, 4789/udp]}
//! ```
//!
//! ## Source
//!
//! [Open protocols and ports between the
//! hosts](https://docs.docker.com/engine/swarm/swarm-tutorial/).

use swarm_plan_core::cluster::firewall::{Ports, Transport};
use swarm_plan_core::cluster::{Cluster, Firewall, Node};
use swarm_plan_core::ports::lets_in;
use swarm_plan_core::scheduler::Fate;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::{NetworkSpec, PortConfig};
use swarm_plan_core::value::constraint::Role;

use crate::rules::amounts::nodes_named;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::inventory_facts::{data_path_port, published_places};
use crate::rules::words::code;
use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const RULE: Rule = Rule {
    id: "required-port-closed",
    summary: "firewall blocks a port that the swarm needs",
    group: Group::Inventory,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

/// The maximum number of node pairs to check. In larger swarms, each node is checked against only
/// some of the others.
const MOST_PAIRS: usize = 1_000_000;

fn check(deployment: &Deployment, found: &mut Findings) {
    let cluster = deployment.cluster;
    let needs_esp = is_encrypted(deployment);
    for node in &cluster.nodes {
        if let Some(firewall) = &node.firewall {
            between_nodes(node, firewall, cluster, needs_esp, found);
        }
    }
    for service in &deployment.stack.services {
        published(service, deployment, found);
    }
}

/// Returns whether the stack or the swarm has an encrypted network.
fn is_encrypted(deployment: &Deployment) -> bool {
    let mut made = deployment.specs.networks.values();
    made.any(NetworkSpec::is_encrypted)
        || deployment.cluster.networks.iter().flatten().any(|it| it.encrypted)
}

/// Returns the ports that a node must accept from the other nodes, each with its purpose.
fn needed(node: &Node, cluster: &Cluster, needs_esp: bool) -> Vec<(Ports, &'static str)> {
    let port = |transport, it: u16| Ports::Of(transport, it..=it);
    let mut ports = vec![
        (port(Transport::Tcp, 7946), "node discovery"),
        (port(Transport::Udp, 7946), "node discovery"),
        (port(Transport::Udp, data_path_port(cluster)), "overlay network traffic"),
    ];
    if node.role.value == Role::Manager {
        ports.insert(0, (port(Transport::Tcp, 2377), "cluster management"));
    }
    if needs_esp {
        ports.push((Ports::Esp, "encrypted networks"));
    }
    ports
}

fn between_nodes(
    node: &Named<Node>,
    firewall: &Firewall,
    cluster: &Cluster,
    needs_esp: bool,
    found: &mut Findings,
) {
    let mut closed: BTreeMap<Vec<&str>, Vec<(Ports, &str)>> = BTreeMap::new();
    let looked_at = (MOST_PAIRS / cluster.nodes.len().max(1)).max(1);
    for (ports, what) in needed(node, cluster, needs_esp) {
        let others = cluster.nodes.iter().filter(|it| it.name.value != node.name.value);
        let others = others.take(looked_at).filter(|it| !lets_in(firewall, it, &ports));
        let others: Vec<_> = others.map(|it| it.name.value.as_str()).collect();
        if !others.is_empty() {
            closed.entry(others).or_default().push((ports, what));
        }
    }
    for (others, ports) in closed {
        let list: Vec<_> = ports.iter().map(|it| it.0.to_string()).collect();
        let name = code(&node.name.value);
        let message = format!(
            "the firewall of {name} blocks {} from {}",
            list.join(", "),
            nodes_named(others)
        );
        let finding = found.report(&node.name, message);
        for (ports, what) in ports {
            finding.note(format!("{ports}: {what}"));
        }
        finding.help("allow these ports with `from: cluster`");
    }
}

/// Reports published ports of a service that a firewall blocks.
fn published(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    let spec = deployment.spec(service);
    let endpoint = spec.and_then(|it| it.endpoint_spec.as_ref());
    let places = published_places(service);
    let mut reported: FxHashSet<Span> = FxHashSet::default();
    for port in endpoint.iter().flat_map(|it| &it.ports) {
        let Ok(number @ 1..) = u16::try_from(port.published_port) else { continue };
        let transport = match port.transport() {
            "udp" => Transport::Udp,
            "sctp" => Transport::Sctp,
            _ => Transport::Tcp,
        };
        let ports = Ports::Of(transport, number..=number);
        let nodes = reached(service, port, deployment);
        let is_shut = |it: &&&Named<Node>| it.firewall.as_ref().is_some_and(|it| !it.opens(&ports));
        let closed: Vec<_> =
            nodes.iter().filter(is_shut).map(|it| it.name.value.as_str()).collect();
        let key = (port.published_port, port.transport());
        let at = places.get(&key).copied().unwrap_or(service.name.place);
        if closed.is_empty() || !reported.insert(at.span) {
            continue;
        }
        let is_everywhere = closed.len() == nodes.len();
        let message = format!(
            "port {ports} is published, but the firewall blocks it on {}",
            nodes_named(closed)
        );
        // Clients may be configured to use only the nodes on which the port is open.
        let severity = if port.is_ingress() { Severity::Info } else { Severity::Warning };
        let finding = found.draft().milder_if(!is_everywhere, severity).report(at, message);
        finding.service = Some(service.name.value.clone());
        finding.help("open the port to its clients, or do not publish it");
        if !is_everywhere {
            finding.note("Clients must use a different node.");
        }
    }
}

/// Returns the nodes that listen on a published port: all nodes in ingress mode, and those with a
/// task in host mode.
fn reached<'a>(
    service: &Named<Service>,
    port: &PortConfig,
    deployment: &Deployment<'a>,
) -> Vec<&'a Named<Node>> {
    let cluster: &'a Cluster = deployment.cluster;
    if port.is_ingress() {
        return cluster.nodes.iter().collect();
    }
    let tasks = deployment.scheduled(service).map_or(&[][..], |it| &it.tasks);
    let running = tasks.iter().filter(|it| matches!(it.fate, Fate::Kept | Fate::Placed));
    let nodes: BTreeSet<u32> = running.filter_map(|it| it.node).collect();
    nodes.into_iter().filter_map(|it| cluster.nodes.get(it as usize)).collect()
}
