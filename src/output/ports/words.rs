//! The wording of the required ports and their nodes.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::firewall::{Ports, Transport};
use swarm_plan_core::ports::{DYNAMIC_PORTS, Matrix, Purpose, Row};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::verdict::severity_of_blocked_port;
use swarm_plan_lint::behavior::constraints::with_spaces;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::finding::FindingBlock;
use crate::output::ports::{PortsNodes, SwarmPorts};
use crate::output::table::{ColumnTable, TableCell};
use crate::review::text::{comma_list_at_most, join_abbreviated, join_with_and};

/// The most nodes that a comment names.
const NAMED: usize = 8;

/// Stands for an empty table.
pub(super) const NO_PORTS: &str = "No published port is known.";

/// Required ports that differ only in their protocol.
pub(super) struct Group<'m> {
    pub(super) purpose: &'m Purpose<'m>,
    /// The indexes of the nodes on which the ports must be open.
    pub(super) to: &'m [u32],
    /// The ports and protocols, such as `7946/tcp+udp`.
    pub(super) ports: String,
    rows: Vec<&'m Row<'m>>,
}

impl Group<'_> {
    fn is_blocked(&self) -> bool {
        self.rows.iter().any(|it| it.is_blocked())
    }
}

/// Whether a `row` differs from the `first` of a group only in its transport, as 7946/udp does from 7946/tcp.
fn differs_only_in_transport(first: &Row, row: &Row) -> bool {
    numbers(&first.ports, "-") == numbers(&row.ports, "-")
        && transport(&row.ports).is_some()
        && first.purpose == row.purpose
        && first.to == row.to
}

/// Groups the rows of the matrix that differ only in their transport, keeping their order.
pub(super) fn groups<'m>(matrix: &'m Matrix) -> Vec<Group<'m>> {
    let mut groups: Vec<Group> = Vec::new();
    for row in &matrix.rows {
        match groups.iter_mut().find(|group| differs_only_in_transport(group.rows[0], row)) {
            Some(same) => same.rows.push(row),
            None => groups.push(Group {
                purpose: &row.purpose,
                to: &row.to,
                ports: String::new(),
                rows: vec![row],
            }),
        }
    }

    for group in &mut groups {
        group.ports = together(&group.rows.iter().map(|it| &it.ports).collect::<Vec<_>>());
    }
    groups
}

/// Whether the swarm has one node, which needs no port for the swarm itself.
fn has_one_node(matrix: &Matrix) -> bool {
    matrix.cluster.nodes.len() == 1
}

/// Returns the table of `ports`, with a row for each group of ports that must be open: from whom, on which nodes, and
/// for what.
///
/// A single node needs no ports between nodes. Only the published ones are then listed, and the columns FROM and TO are
/// dropped if they go without saying.
pub(super) fn table(ports: &SwarmPorts) -> ColumnTable {
    let matrix = &ports.matrix;
    let mut groups = groups(matrix);
    groups.retain(|it| !(has_one_node(matrix) && it.purpose.is_inner()));
    let is_brief = has_one_node(matrix) && groups.iter().all(|it| place(ports, it) == ALL_NODES);

    // A brief table starts at PORT.
    let first_column = if is_brief { 2 } else { 0 };
    let mut table = ColumnTable::new(&["FROM", "TO", "PORT", "USED FOR"][first_column..], &[]);
    let mut add = |cells: [&str; 4]| {
        table.rows.push(cells[first_column..].iter().copied().map(TableCell::from).collect());
    };

    for group in &groups {
        let from = if group.purpose.is_inner() { "nodes" } else { "anyone" };
        let findings = group.rows.iter().filter_map(|it| ports.objections.to(it));
        let remark = match findings.max_by_key(|it| it.severity) {
            Some(finding) => format!(" (security risk: {})", finding.rule),
            None => String::new(),
        };
        let is_dynamic =
            |row: &&Row| matches!(&row.ports, Ports::Of(_, range) if *range == DYNAMIC_PORTS);
        let choice =
            if group.rows.iter().any(is_dynamic) { ", on a port that Swarm picks" } else { "" };
        add([
            from,
            &place(ports, group),
            &group.ports,
            &(purpose(group.purpose) + choice + &remark),
        ]);
    }

    // These services publish a port in host mode without a number, so no firewall rule can name it.
    if !matrix.unforeseen.is_empty() {
        let names: Vec<&str> = matrix.unforeseen.iter().copied().collect();
        add([
            "anyone",
            "its node",
            "random",
            &format!("{}, in host mode", join_abbreviated(&names)),
        ]);
    }
    let on_host_network = ports.on_host_network();
    if !on_host_network.is_empty() {
        let services = join_abbreviated(&on_host_network);
        add(["anyone", "its node", "unknown", &format!("{services}, on the host network")]);
    }
    table
}

/// Formats one port with several protocols, such as `7946/tcp+udp`.
fn together(them: &[&Ports]) -> String {
    let transports: Vec<&str> = them.iter().filter_map(|it| transport(it)).collect();
    match them {
        [] => String::new(),
        [one] => one.to_string(),
        [first, ..] => format!("{}/{}", numbers(first, "-"), transports.join("+")),
    }
}

/// Describes the purpose of a port.
pub(super) fn purpose(purpose: &Purpose) -> String {
    let names = |them: &std::collections::BTreeSet<&str>| {
        them.iter().copied().collect::<Vec<_>>().join(", ")
    };
    match purpose {
        Purpose::Control | Purpose::Gossip | Purpose::DataPath => purpose.traffic().to_owned(),
        Purpose::Encryption(them) => format!("{}: {}", purpose.traffic(), names(them)),
        Purpose::Ingress(them) => names(them),
        Purpose::Host(them) => format!("{}, in host mode", names(them)),
    }
}

/// Describes what users notice if the port is blocked.
fn symptom(group: &Group) -> &'static str {
    match group.purpose {
        Purpose::Control => "A node cannot join the swarm, or the managers report it as down.",
        Purpose::Gossip => "Containers will not resolve the names of services on other nodes.",
        Purpose::DataPath => "Service names will resolve, but connections between nodes will hang.",
        Purpose::Encryption(_) => "Connections in encrypted networks will hang.",
        Purpose::Ingress(_) if group.is_blocked() => "Clients cannot reach the service.",
        Purpose::Ingress(_) => "Clients can use the published port only on some nodes.",
        Purpose::Host(_) => "Clients cannot reach the task.",
    }
}

/// Returns the value of `purpose` in JSON.
pub(super) fn word(purpose: &Purpose) -> &'static str {
    match purpose {
        Purpose::Control => "control",
        Purpose::Gossip => "gossip",
        Purpose::DataPath => "data-path",
        Purpose::Encryption(_) => "encryption",
        Purpose::Ingress(_) => "ingress",
        Purpose::Host(_) => "host",
    }
}

const ALL_NODES: &str = "nodes";

/// Returns the cell of the `TO` column: `managers`, `nodes`, or a list of names.
fn place(ports: &SwarmPorts, group: &Group) -> String {
    let matrix = &ports.matrix;
    match (group.purpose, group.to.len()) {
        (Purpose::Host(names), _) if ports.has_assumed_nodes() => {
            let services = ports.services.iter().filter(|it| names.contains(it.name.as_str()));
            let places: BTreeSet<_> = services.map(|it| suitable_nodes(it)).collect();
            join_with_and(&Vec::from_iter(places))
        }
        (_, 0) => "no node".to_owned(),
        (Purpose::Control, _) => "managers".to_owned(),
        (_, all) if all == matrix.cluster.nodes.len() => ALL_NODES.to_owned(),
        _ => named(matrix, group.to),
    }
}

/// Describes the nodes that can run a service by its constraints, such as ``the workers with `edge == true` ``.
fn suitable_nodes(spec: &ServiceSpec) -> String {
    let mut nodes = ALL_NODES;
    let mut conditions = Vec::new();
    for text in spec.task_template.placement.iter().flat_map(|it| &it.constraints) {
        let text = with_spaces(text);
        if let Some(hostname) = text.strip_prefix("node.hostname == ") {
            return hostname.to_owned();
        }
        match text.as_str() {
            "node.role == manager" | "node.role != worker" => nodes = "managers",
            "node.role == worker" | "node.role != manager" => nodes = "workers",
            other => conditions.push(format!("`{}`", other.trim_start_matches("node.labels."))),
        }
    }

    if conditions.is_empty() {
        nodes.to_owned()
    } else {
        format!("the {nodes} with {}", join_with_and(&conditions))
    }
}

/// Names the nodes on which a port must be open, for comments in firewall rules.
pub(super) fn to(matrix: &Matrix, row: &Row) -> String {
    let all = &matrix.cluster.nodes;
    if row.to.is_empty() {
        return "no node".to_owned();
    }
    if row.to.len() == all.len() {
        return "every node".to_owned();
    }
    if row.purpose == Purpose::Control && row.to.len() > NAMED {
        return "every manager".to_owned();
    }
    comma_list_at_most(&row.to.iter().map(|it| matrix.node(*it)).collect::<Vec<_>>(), NAMED)
}

/// Returns a shortened list of node names.
fn named(matrix: &Matrix, nodes: &[u32]) -> String {
    join_abbreviated(&nodes.iter().map(|it| matrix.node(*it)).collect::<Vec<_>>())
}

/// Ports of one purpose that firewalls of the inventory block.
#[derive(Debug)]
pub(in crate::output) struct Blocked {
    /// One sentence per group of nodes, such as `w2 blocks 4789/udp from m1, m2 and w1`.
    pub what: Vec<String>,
    /// The problem that users notice.
    pub symptom: &'static str,
    pub fix: String,
}

impl Blocked {
    pub(in crate::output) fn finding(&self, severity: Severity) -> FindingBlock {
        let mut finding = FindingBlock::new(severity, self.what.join("; "));
        finding.notes.push(self.symptom.to_owned());
        finding.help.push(self.fix.as_str().into());
        finding
    }
}

/// Returns a finding for each group of blocked ports.
pub(super) fn blocked_findings(matrix: &Matrix) -> Vec<FindingBlock> {
    let groups = groups(matrix);
    let findings = groups.iter().filter_map(|group| {
        let severity = severity_of_blocked_port(group.purpose);
        Some(blocked(matrix, group)?.finding(severity))
    });
    findings.collect()
}

/// Returns the phrase after "Not checked" about the firewall, if the inventory describes none.
pub(super) fn unknown_firewall(ports: &SwarmPorts) -> Option<String> {
    let reason = match &ports.nodes {
        _ if ports.matrix.cluster.nodes.iter().any(|it| it.firewall.is_some()) => return None,
        PortsNodes::Known(source) => format!("{source} does not describe it"),
        PortsNodes::Assumed => "your nodes are not known (use `swarm-plan init`)".to_owned(),
    };
    Some(format!("your firewall, because {reason}"))
}

/// Names the ports between nodes, if the table leaves them out because one node is enough.
pub(super) fn cluster_ports(ports: &SwarmPorts) -> Option<String> {
    if !has_one_node(&ports.matrix) {
        return None;
    }
    let groups = groups(&ports.matrix);
    let inner = groups.iter().filter(|it| it.purpose.is_inner());
    let inner = join_with_and(&inner.map(|it| &it.ports).collect::<Vec<_>>());
    Some(if ports.has_assumed_nodes() {
        format!("If your swarm has several nodes, allow {inner} only between them.")
    } else {
        format!("With one node, keep {inner} closed. Swarm only uses them between nodes.")
    })
}

/// Nodes that block the same ports from the same sources.
struct Blockers<'a> {
    nodes: Vec<u32>,
    ports: String,
    /// The nodes that they block. Empty for clients, and for all other nodes.
    from: &'a [u32],
}

/// Returns the nodes whose firewalls block a `group` of ports. Those that block the same ports from the same sources
/// are merged, so that they share a sentence such as `w1 and w2 block 7946/tcp+udp from m1`.
fn blockers<'a>(matrix: &Matrix, group: &'a Group) -> Vec<Blockers<'a>> {
    let mut ports: BTreeMap<(&[u32], u32), Vec<&Ports>> = BTreeMap::new();
    for row in &group.rows {
        for blocker in &row.closed {
            // An empty `from` is worded as "the other nodes", so nodes that block all others can share a sentence. A
            // single other node is better named.
            let blocks_all =
                blocker.from.len() > 1 && blocker.from.len() + 1 == matrix.cluster.nodes.len();
            let from = if blocks_all { &[][..] } else { &blocker.from };
            ports.entry((from, blocker.node)).or_default().push(&row.ports);
        }
    }

    let mut all: Vec<Blockers> = Vec::new();
    for ((from, node), ports) in ports {
        let ports = together(&ports);
        match all.iter_mut().find(|it| it.from == from && it.ports == ports) {
            Some(same) => same.nodes.push(node),
            None => all.push(Blockers { nodes: vec![node], ports, from }),
        }
    }
    all
}

/// Describes how the inventory's firewalls block a group of ports, or returns `None` if they do
/// not.
pub(super) fn blocked(matrix: &Matrix, group: &Group) -> Option<Blocked> {
    let blockers = blockers(matrix, group);
    if blockers.is_empty() {
        return None;
    }

    let mut what = Vec::new();
    for Blockers { nodes, ports, from } in &blockers {
        let verb = if nodes.len() == 1 { "blocks" } else { "block" };
        // Clients use the published ports. For a port between nodes, an empty `from` stands for all other nodes.
        let whom = if !group.purpose.is_inner() {
            "clients".to_owned()
        } else if from.is_empty() {
            "the other nodes".to_owned()
        } else {
            named(matrix, from)
        };
        what.push(format!("{} {verb} {ports} from {whom}", named(matrix, nodes)));
    }

    Some(Blocked { what, symptom: symptom(group), fix: how_to_open(matrix, group, &blockers) })
}

/// Says which blocked ports to allow on which nodes, as in `allow 4789/udp from the other nodes on w2`.
fn how_to_open(matrix: &Matrix, group: &Group, blockers: &[Blockers]) -> String {
    let mut closed: BTreeMap<&str, BTreeSet<u32>> = BTreeMap::new();
    for Blockers { nodes, ports, .. } in blockers {
        closed.entry(ports).or_default().extend(nodes);
    }

    let allowed = match group.ports.split('/').next() {
        _ if group.purpose.is_inner() => " from the other nodes",
        // A web server is meant to be public.
        Some("80" | "443") => " from clients",
        // Any other port can be that of a database, which only the firewall protects.
        _ => " from only the clients that need it,",
    };
    let fix = |(ports, at): (&str, BTreeSet<u32>)| {
        format!("allow {ports}{allowed} on {}", named(matrix, &Vec::from_iter(at)))
    };
    let fixes: Vec<String> = closed.into_iter().map(fix).collect();
    join_with_and(&fixes)
}

/// Returns the text of `--show notes`: firewall advice on overlay networks, published ports and outgoing connections. A
/// single node gets none on overlay networks, whose traffic only flows between nodes.
pub(super) fn notes(matrix: &Matrix) -> Vec<String> {
    let data_path = matrix.rows.iter().find(|it| it.purpose == Purpose::DataPath);
    let data_path = data_path.filter(|_| !has_one_node(matrix)).map(|row| {
        format!("Allow {} only between nodes, because it has no authentication.", row.ports)
    });

    let mut notes = Vec::from_iter(data_path.as_deref());
    let has = |is: fn(&Purpose) -> bool| matrix.rows.iter().any(|it| is(&it.purpose));
    if has(|it| !it.is_inner()) {
        notes.push(
            "A firewall in front of the nodes has to allow the published ports. On the nodes themselves, Docker \
             opens them, so they bypass your ufw and firewalld rules.",
        );
        notes.push(
            "To block a published port, use the chain `DOCKER-USER` or a firewall outside the node. \
             For IPv6 connections to networks without IPv6, use the chain `INPUT`.",
        );
    }

    if has(|it| matches!(it, Purpose::Ingress(_))) {
        notes.push(
            "The routing mesh accepts connections on every node, also on drained nodes and on nodes \
             without a task. Since Docker 29.8, it also answers over IPv6.",
        );
    }

    if has(|it| matches!(it, Purpose::Host(_))) {
        notes.push(
            "Ports in host mode are open only on nodes with a task. Swarm can start the next task on \
             another node.",
        );
    }

    if !has_one_node(matrix) {
        notes.push(
            "If a node has a `--data-path-addr`, overlay network traffic and ESP come from that address. \
             The inventory does not contain it.",
        );
    }

    notes.push(
        "Nodes also need outgoing connections: 443/tcp to registries, 53/tcp+udp to DNS servers, \
         123/udp to time servers, and ICMP \"fragmentation needed\" between nodes.",
    );
    notes.into_iter().map(str::to_owned).collect()
}

/// Returns `tcp`, `udp` or `sctp`, or `None` for traffic without ports.
pub(super) fn transport(ports: &Ports) -> Option<&'static str> {
    match ports {
        Ports::Of(Transport::Tcp, _) => Some("tcp"),
        Ports::Of(Transport::Udp, _) => Some("udp"),
        Ports::Of(Transport::Sctp, _) => Some("sctp"),
        Ports::Esp | Ports::All => None,
    }
}

/// Formats a port number, or a range with the separator `between`.
pub(super) fn numbers(ports: &Ports, between: &str) -> String {
    match ports {
        Ports::Of(_, it) if it.start() == it.end() => it.start().to_string(),
        Ports::Of(_, it) => format!("{}{between}{}", it.start(), it.end()),
        Ports::Esp | Ports::All => String::new(),
    }
}

/// Returns a description of at most 60 characters that is safe in the syntax of every firewall.
pub(super) fn plain(purpose: &Purpose) -> String {
    let text = match purpose {
        Purpose::Control => "swarm control".to_owned(),
        Purpose::Gossip => "swarm gossip".to_owned(),
        Purpose::DataPath => "swarm data path".to_owned(),
        Purpose::Encryption(_) => "swarm encrypted networks".to_owned(),
        Purpose::Ingress(them) | Purpose::Host(them) => {
            them.iter().copied().collect::<Vec<_>>().join(" ")
        }
    };

    let fits = |c: char| c.is_ascii_alphanumeric() || "-_ .".contains(c);
    text.chars().take(60).map(|c| if fits(c) { c } else { '-' }).collect()
}
