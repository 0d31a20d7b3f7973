//! The JSON output of `ports`. These types and their comments generate `schemas/ports.schema.json`.

use std::collections::BTreeSet;
use std::io;

use serde::Serialize;
use swarm_plan_core::cluster::firewall::Ports;
use termcolor::WriteColor;

use crate::output::ports::{PortFindings, SwarmPorts, words};
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::ports::{Matrix, Purpose, Row};
use swarm_plan_core::value::constraint::Role;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::masking::escape::write_json;

const SCHEMA: &str = "swarm-plan/ports/1";

/// The ports between nodes, and the published ports. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Document<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The name of the stack; null without a stack.
    stack: Option<&'a str>,
    /// The label of each deploy, such as `shop (production)`. Absent if each label is just the name of its stack.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    labels: &'a [&'a str],
    /// Whether the firewalls in the inventory allow all needed ports. If so, the exit code is 0.
    open: bool,
    nodes: Vec<Node<'a>>,
    /// The ports between nodes, then the published ports.
    needs: Vec<Need<'a>>,
    /// Services with a port in host mode whose number Docker chooses when a task starts.
    unforeseen: &'a BTreeSet<&'a str>,
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    #[cfg_attr(test, schemars(with = "schema::findings::GapsSchema"))]
    #[serde(rename = "not_checked")]
    gaps: &'a Gaps,
    /// Whether the nodes are assumed, because there is no inventory.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    assumed_nodes: bool,
    /// If the stacks run on several swarms, or are alternatives, a document like this one for each other.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    other_swarms: &'a [serde_json::Value],
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Node<'a> {
    name: &'a str,
    #[cfg_attr(test, schemars(extend("enum" = ["manager", "worker"])))]
    role: &'static str,
    address: Option<&'a str>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Need<'a> {
    #[cfg_attr(test, schemars(extend("enum" = ["tcp", "udp", "sctp", "esp"])))]
    protocol: &'static str,
    /// The first port; null for a protocol without ports.
    #[cfg_attr(test, schemars(range(min = 1)))]
    first: Option<u16>,
    /// The last port.
    #[cfg_attr(test, schemars(range(min = 1)))]
    last: Option<u16>,
    /// The source of the traffic: every node, or clients.
    from: TrafficSource,
    /// The nodes that must allow the access.
    to: Vec<&'a str>,
    #[cfg_attr(test, schemars(extend("enum" = PURPOSES.each_ref().map(words::word))))]
    purpose: &'static str,
    /// The services that publish the port.
    services: Vec<&'a str>,
    /// The encrypted networks that need it.
    networks: Vec<&'a str>,
    /// The purpose as text.
    text: String,
    /// Whether Docker opens the port before the firewall of the node can block it.
    opened_by_docker: bool,
    /// The nodes that block the port, according to the inventory.
    closed: Vec<Closed<'a>>,
    /// The worst finding of `check` about the port, if it has an error or a warning.
    #[serde(skip_serializing_if = "Option::is_none")]
    finding: Option<PortFinding>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct PortFinding {
    rule: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = ["error", "warning"])))]
    severity: &'static str,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
enum TrafficSource {
    Nodes,
    Clients,
}

#[cfg(test)]
static PURPOSES: [Purpose; 6] = [
    Purpose::Control,
    Purpose::Gossip,
    Purpose::DataPath,
    Purpose::Encryption(BTreeSet::new()),
    Purpose::Ingress(BTreeSet::new()),
    Purpose::Host(BTreeSet::new()),
];

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Closed<'a> {
    node: &'a str,
    /// The blocked nodes; empty for clients.
    from: Vec<&'a str>,
}

/// Writes the nodes and the required ports of one swarm.
pub(super) fn write(ports: &SwarmPorts, out: &mut dyn WriteColor) -> io::Result<()> {
    let matrix = &ports.matrix;
    let nodes = matrix.cluster.nodes.iter().map(|node| Node {
        name: &node.name.value,
        role: if node.role.value == Role::Manager { "manager" } else { "worker" },
        address: Some(node.address.value.as_str()).filter(|address| !address.is_empty()),
    });

    let document = Document {
        schema: SCHEMA,
        version: env!("CARGO_PKG_VERSION"),
        stack: matrix.stack,
        labels: &ports.labels,
        open: matrix.is_open(),
        nodes: nodes.collect(),
        needs: matrix.rows.iter().map(|it| need(matrix, it, &ports.objections)).collect(),
        unforeseen: &matrix.unforeseen,
        gaps: &ports.gaps,
        assumed_nodes: ports.has_assumed_nodes(),
        other_swarms: &[],
    };

    write_json(out, &document)?;
    writeln!(out)
}

/// Converts a required port, or a range of them, to its JSON form.
///
/// A port `is_inner` if only the nodes use it among themselves. Any other is a published one, which Docker opens
/// itself. ESP, the protocol of encrypted overlay networks, has no port numbers. `objections` are the findings about
/// published ports, and `closed` has the nodes whose firewall blocks the port.
fn need<'m>(matrix: &'m Matrix, row: &'m Row, objections: &PortFindings) -> Need<'m> {
    let (first, last) = match &row.ports {
        Ports::Of(_, it) => (Some(*it.start()), Some(*it.end())),
        Ports::Esp | Ports::All => (None, None),
    };
    let names = |set: &BTreeSet<&'m str>| set.iter().copied().collect();
    let (services, networks) = match &row.purpose {
        Purpose::Ingress(services) | Purpose::Host(services) => (names(services), Vec::new()),
        Purpose::Encryption(networks) => (Vec::new(), names(networks)),
        _ => (Vec::new(), Vec::new()),
    };

    Need {
        protocol: words::transport(&row.ports).unwrap_or("esp"),
        first,
        last,
        from: if row.purpose.is_inner() { TrafficSource::Nodes } else { TrafficSource::Clients },
        to: row.to.iter().map(|it| matrix.node(*it)).collect(),
        purpose: words::word(&row.purpose),
        services,
        networks,
        text: words::purpose(&row.purpose),
        finding: objections
            .to(row)
            .map(|it| PortFinding { rule: it.rule, severity: it.severity.word() }),
        opened_by_docker: !row.purpose.is_inner(),
        closed: row
            .closed
            .iter()
            .map(|closed| Closed {
                node: matrix.node(closed.node),
                from: closed.from.iter().map(|it| matrix.node(*it)).collect(),
            })
            .collect(),
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Document>("ports", "swarm-plan ports --format json");
}
