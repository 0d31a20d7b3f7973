//! Firewall blocks a port that the swarm needs.
//!
//! ## Why
//!
//! Every node must reach the managers at 2377/tcp, and every other node at 7946/tcp, 7946/udp and
//! the data path port (4789/udp). If a port is blocked, or the protocol ESP of encrypted networks,
//! nodes go down, names do not resolve, or connections hang.
//!
//! A node without `firewall` in the inventory counts as open. A rule with `from: cluster`, or from a
//! node, opens no published port to clients.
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
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::ports::{self, Row, lets_clients_in};
use swarm_plan_core::scheduler::Fate;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::PortConfig;

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::shared::amounts::nodes_named;
use crate::rules::shared::inventory_facts::published_places;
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

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::BREAKS };

fn check(deployment: &Deployment, found: &mut Findings) {
    if deployment.cluster.nodes.iter().all(|it| it.firewall.is_none()) {
        return;
    }

    between_nodes(deployment, found);
    for service in &deployment.stack.services {
        published(service, deployment, found);
    }
}

/// Reports each node that blocks others, once for all ports that it closes to the same nodes.
fn between_nodes(deployment: &Deployment, found: &mut Findings) {
    let nodes = &deployment.cluster.nodes;
    let rows = ports::between_nodes(deployment.specs, deployment.cluster);

    let mut blocked: BTreeMap<(u32, &[u32]), Vec<&Row>> = BTreeMap::new();
    for row in &rows {
        for closed in &row.closed {
            blocked.entry((closed.node, &closed.from)).or_default().push(row);
        }
    }

    for ((node, from), rows) in blocked {
        let name = &nodes[node as usize].name;
        let ports: Vec<_> = rows.iter().map(|it| it.ports.to_string()).collect();
        let others = if from.len() > 1 && from.len() + 1 == nodes.len() {
            "the other nodes".to_owned()
        } else {
            nodes_named(from.iter().map(|it| nodes[*it as usize].name.value.as_str()))
        };

        let message = format!(
            "the firewall of {} blocks {} from {others}",
            code(&name.value),
            ports.join(", ")
        );
        let finding = found.report(name, message);
        for row in rows {
            finding.note(format!("{}: {}", row.ports, row.purpose.traffic()));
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
        let is_shut = |node: &&&Named<Node>| {
            node.firewall
                .as_ref()
                .is_some_and(|it| !lets_clients_in(it, &ports, deployment.cluster))
        };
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
        finding.help("open the port to only the clients that need it, or do not publish it");
        if nodes.iter().filter(is_shut).flat_map(|it| &it.firewall).any(|it| it.opens(&ports)) {
            finding.note("The port is open only to nodes of the swarm.");
        }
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
