//! Detects a firewall that blocks a port that Swarm or one of your services needs.
//!
//! ## Why
//!
//! If a firewall blocks traffic between nodes, nodes can be marked as down, service names can fail to resolve, and
//! connections can hang. Every node needs to reach these ports:
//!
//! - 2377/tcp on the managers, for cluster management.
//! - 7946/tcp and 7946/udp on every other node, for discovery.
//! - 4789/udp (or your custom data path port) on every other node, for overlay networks.
//!
//! Encrypted overlay networks also need the IP protocol ESP.
//!
//! ## Example
//!
//! The firewall on `m3` allows port 7946 over TCP, but not over UDP:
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
//! Open the port in the node's firewall, then record the change in your inventory:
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
//! ## Details
//!
//! swarm-plan checks the firewall rules that you describe in your inventory. It assumes that a node without a
//! `firewall` accepts all traffic.
//!
//! The rule also reports a published port that the firewall doesn't open to clients outside the swarm. An entry with
//! `from: cluster`, or from a single node, isn't enough for those clients. This is a warning if the port is open on other nodes.
//!
//! ## Source
//!
//! [Open protocols and ports between the
//! hosts](https://docs.docker.com/engine/swarm/swarm-tutorial/).

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::firewall::{Ports, Transport};
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::ports::{self, Row, lets_clients_in};
use swarm_plan_core::scheduler::TaskDisposition;
use swarm_plan_core::source::{Named, Span, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::PortConfig;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::amounts::format_node_list;
use crate::rules::shared::inventory_facts::published_places;

pub const RULE: Rule = Rule {
    id: "required-port-closed",
    summary: "firewall blocks a port that the swarm needs",
    group: Group::Inventory,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Cluster(check),
    in_table: Some("a firewall blocks a required port"),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    if deployment.cluster.nodes.iter().all(|it| it.firewall.is_none()) {
        return;
    }

    check_between_nodes(deployment, context);
    for service in &deployment.stack.services {
        check_published(service, deployment, context);
    }
}

/// Reports each node that blocks others, once for all ports that it closes to the same nodes.
fn check_between_nodes(deployment: &StackOnCluster, context: &mut RuleContext) {
    let rows = ports::between_nodes(deployment.specs, deployment.cluster);

    let mut blocked: BTreeMap<(u32, &[u32]), Vec<&Row>> = BTreeMap::new();
    for row in &rows {
        for closed in &row.closed {
            blocked.entry((closed.node, &closed.from)).or_default().push(row);
        }
    }

    for ((node, from), rows) in blocked {
        report_between_nodes(node, from, &rows, deployment.cluster, context);
    }
}

/// Reports that the firewall of `node` blocks traffic that Swarm needs from the nodes in `from`, such as 7946/tcp.
///
/// Nodes are indexes into `cluster.nodes`. Each of the `rows` has some blocked ports with their purpose, and becomes a
/// note.
fn report_between_nodes(
    node: u32,
    from: &[u32],
    rows: &[&Row],
    cluster: &Cluster,
    context: &mut RuleContext,
) {
    let nodes = &cluster.nodes;
    let name = &nodes[node as usize].name;
    let ports: Vec<_> = rows.iter().map(|it| it.ports.to_string()).collect();
    // Instead of listing all other nodes, say "the other nodes". A single one is always named.
    let others = if from.len() > 1 && from.len() + 1 == nodes.len() {
        "the other nodes".to_owned()
    } else {
        format_node_list(from.iter().map(|it| nodes[*it as usize].name.value.as_str()))
    };

    let message = format!(
        "the firewall of {} blocks {} from {others}",
        backticked(&name.value),
        ports.join(", ")
    );
    let finding = context.report(name, message);
    for row in rows {
        finding.note(format!("{}: {}", row.ports, row.purpose.traffic()));
    }
    let help = Help::in_steps(
        "let the nodes reach each other",
        [
            format!(
                "open {} to the other nodes in the firewall of {}; {LISTING_HINT}",
                ports.join(", "),
                backticked(&name.value)
            ),
            "allow the same in the inventory, with `from: cluster`".to_owned(),
        ],
    );
    // Findings about the same ports can share one block in the report, although their helps name different nodes.
    finding.help(help.of_kind(ports.join(", ")));
}

/// The same in every report, because the rule applies to all stacks on a swarm.
const LISTING_HINT: &str = "`swarm-plan ports` lists all ports";

/// A published port that clients cannot reach on some nodes.
struct ClosedPort<'a> {
    ports: Ports,
    /// The nodes that listen on the port, and whose firewall blocks it.
    nodes: Vec<&'a Named<Node>>,
    /// Whether no other node listens on it.
    is_everywhere: bool,
}

/// Reports published ports of a service that a firewall blocks.
fn check_published(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let spec = deployment.spec(service);
    let endpoint = spec.and_then(|it| it.endpoint_spec.as_ref());
    let places = published_places(service);

    // The ports of a range have one place, and get one finding.
    let mut reported: FxHashSet<Span> = FxHashSet::default();
    for port in endpoint.iter().flat_map(|it| &it.ports) {
        let Some(closed) = closed_port(service, port, deployment, context) else { continue };

        let key = (port.published_port, port.transport());
        let at = places.get(&key).copied().unwrap_or(service.name.place);
        if reported.insert(at.span) {
            report_published(service, &closed, at, context);
        }
    }
}

/// Finds the nodes that listen on a published `port` of a service, but whose firewall keeps clients out. In ingress
/// mode, all nodes listen, and in host mode only those with a task.
///
/// Returns `None` if no node blocks it, or if `published_port` is 0, which lets Swarm choose the number.
fn closed_port<'a>(
    service: &Named<Service>,
    port: &PortConfig,
    deployment: &StackOnCluster<'a>,
    context: &RuleContext,
) -> Option<ClosedPort<'a>> {
    let Ok(number @ 1..) = u16::try_from(port.published_port) else { return None };
    let transport = match port.transport() {
        "udp" => Transport::Udp,
        "sctp" => Transport::Sctp,
        _ => Transport::Tcp,
    };
    let ports = Ports::Of(transport, number..=number);

    let listening = listening_nodes(service, port, deployment, context);
    let blocks_clients = |node: &&Named<Node>| {
        node.firewall
            .as_ref()
            .is_some_and(|firewall| !lets_clients_in(firewall, &ports, deployment.cluster))
    };
    let nodes: Vec<_> = listening.iter().copied().filter(blocks_clients).collect();
    if nodes.is_empty() {
        return None;
    }

    let is_everywhere = nodes.len() == listening.len();
    Some(ClosedPort { ports, nodes, is_everywhere })
}

/// Reports a published port that firewalls close to clients. That is an error if they do so on all nodes that listen on
/// it (`is_everywhere`).
fn report_published(
    service: &Named<Service>,
    closed: &ClosedPort,
    at: ValueLocation,
    context: &mut RuleContext,
) {
    let ports = &closed.ports;
    let names = format_node_list(closed.nodes.iter().map(|node| node.name.as_str()));
    let message = format!("port {ports} is published, but the firewall blocks it on {names}");

    // Clients may be configured to use only the nodes on which the port is open.
    let finding =
        context.draft().downgrade_if(!closed.is_everywhere, Severity::Warning).report(at, message);
    finding.service = Some(service.name.value.clone());
    let alternative = if closed.is_everywhere {
        Help::from("do not publish it")
    } else {
        Help::from(format!("add `# swarm-plan: ignore[{}] REASON` to this line", RULE.id))
            .provided("clients use only the other nodes")
    };
    let open = format!(
        "open {ports} to only the clients that need it, in the firewall and in the inventory; {LISTING_HINT}"
    );
    finding.help(Help::from(open).or(alternative));

    // These firewalls keep clients out, so any rule that opens the port is one for nodes, such as `from: cluster`.
    if closed.nodes.iter().flat_map(|node| &node.firewall).any(|firewall| firewall.opens(ports)) {
        finding.note("The port is open only to nodes of the swarm.");
    }
    if !closed.is_everywhere {
        finding.note("Clients must use a different node.");
    }
}

/// Returns the nodes that listen on a published port: all nodes in ingress mode, and those with a
/// task in host mode.
fn listening_nodes<'a>(
    service: &Named<Service>,
    port: &PortConfig,
    deployment: &StackOnCluster<'a>,
    context: &RuleContext,
) -> Vec<&'a Named<Node>> {
    let cluster: &'a Cluster = deployment.cluster;
    if port.is_ingress() {
        return cluster.nodes.iter().collect();
    }

    let scheduled =
        || context.simulation?.final_schedule().service(&deployment.spec(service)?.name);
    let tasks = scheduled().map_or(&[][..], |it| &it.tasks);
    let running = tasks
        .iter()
        .filter(|it| matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Placed));
    let nodes: BTreeSet<u32> = running.filter_map(|it| it.node).collect();
    nodes.into_iter().filter_map(|it| cluster.nodes.get(it as usize)).collect()
}
