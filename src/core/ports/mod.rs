//! Computes which ports must be open between nodes, and from clients to published services. The
//! `output` module formats the result and generates firewall rules.

use crate::cluster::firewall::{Firewall, FirewallAction, Peer, Ports, Transport};
use crate::cluster::{Cluster, Node};
use crate::scheduler::{Schedule, TaskDisposition};
use crate::source::Named;
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::value::constraint::{Address, Role};
use std::collections::{BTreeMap, BTreeSet};

/// All ports that must be open in a swarm.
#[derive(Clone, Debug)]
pub struct Matrix<'a> {
    /// The name of the stack, or `None` if only the inventory is checked.
    pub stack: Option<&'a str>,
    pub cluster: &'a Cluster,
    /// The ports needed between nodes, followed by those that clients need.
    pub rows: Vec<Row<'a>>,
    /// The services with a host-mode port that Docker chooses when a task starts.
    pub unforeseen: BTreeSet<&'a str>,
}

/// Ports that must be open on some nodes.
#[derive(Clone, Debug)]
pub struct Row<'a> {
    pub ports: Ports,
    pub purpose: Purpose<'a>,
    /// The indexes of the nodes on which the ports must be open, in ascending order.
    pub to: Vec<u32>,
    /// The nodes on which the inventory's firewall blocks these ports.
    pub closed: Vec<Closed>,
}

impl Row<'_> {
    /// Whether firewalls cut off a node or a task. The routing mesh works as long as one node is open.
    pub fn is_blocked(&self) -> bool {
        match self.purpose {
            Purpose::Ingress(_) => self.is_closed_everywhere(),
            _ => !self.closed.is_empty(),
        }
    }

    /// Whether each node that needs the ports blocks them.
    pub fn is_closed_everywhere(&self) -> bool {
        !self.closed.is_empty() && self.closed.len() == self.to.len()
    }
}

/// A node whose firewall blocks required traffic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Closed {
    pub node: u32,
    /// The indexes of the blocked nodes. Empty if the blocked traffic comes from clients.
    pub from: Vec<u32>,
}

/// The reason why ports must be open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Purpose<'a> {
    /// Cluster management, from every node to the managers: joining, tasks, certificates and Raft.
    Control,
    /// Node and service discovery, between all nodes.
    Gossip,
    /// The traffic of overlay networks and the routing mesh, between all nodes.
    DataPath,
    /// The traffic of these encrypted networks, between all nodes.
    Encryption(BTreeSet<&'a str>),
    /// From clients to every node, for these services: the routing mesh.
    Ingress(BTreeSet<&'a str>),
    /// From clients to the nodes with tasks of these services.
    Host(BTreeSet<&'a str>),
}

impl Purpose<'_> {
    /// Names the traffic, without its services or networks.
    pub fn traffic(&self) -> &'static str {
        match self {
            Self::Control => "cluster management",
            Self::Gossip => "node discovery",
            Self::DataPath => "overlay network traffic",
            Self::Encryption(_) => "encrypted networks",
            Self::Ingress(_) | Self::Host(_) => "requests of clients",
        }
    }

    /// Whether only the swarm's nodes need the port, so that it should be closed to everyone else.
    pub fn is_inner(&self) -> bool {
        !matches!(self, Self::Ingress(_) | Self::Host(_))
    }
}

/// The range from which Swarm assigns published ports.
pub const DYNAMIC_PORTS: std::ops::RangeInclusive<u16> = 30_000..=32_767;

/// The maximum number of node pairs that are checked against firewalls. In a larger swarm, each
/// node is checked against only some of the others.
const MAX_NODE_PAIRS: usize = 1_000_000;

/// The ports of one publish mode with their services and nodes, keyed by transport, first port and last port.
type Published<'a> = BTreeMap<(u8, u16, u16), Publishers<'a>>;

/// The services that publish some ports, and the nodes that they run on.
struct Publishers<'a> {
    ports: Ports,
    services: BTreeSet<&'a str>,
    nodes: BTreeSet<u32>,
}

/// The ports that clients need.
#[derive(Default)]
struct ClientPorts<'a> {
    ingress: Published<'a>,
    host: Published<'a>,
    /// See [`Matrix::unforeseen`].
    unforeseen: BTreeSet<&'a str>,
}

impl<'a> ClientPorts<'a> {
    /// Adds the published ports of a service that runs on `nodes`.
    fn add(&mut self, name: &'a str, spec: &ServiceSpec, nodes: &BTreeSet<u32>) {
        for (ports, is_ingress) in published(spec) {
            let Some(ports) = ports else {
                // No firewall rule can be given for a port that is only chosen when a task starts.
                self.unforeseen.insert(name);
                continue;
            };
            // The other variants only describe firewall rules and encrypted networks, and are never published.
            let Ports::Of(transport, range) = &ports else { continue };

            let of_mode = if is_ingress { &mut self.ingress } else { &mut self.host };
            // Services that publish the same port share an entry. The key sorts them by transport, and then by port.
            let key = (*transport as u8, *range.start(), *range.end());
            let entry = of_mode.entry(key).or_insert_with(|| Publishers {
                ports,
                services: BTreeSet::new(),
                nodes: BTreeSet::new(),
            });
            entry.services.insert(name);
            entry.nodes.extend(nodes);
        }
    }
}

/// Lists the ports that a firewall must open on each node, both between nodes and for clients, and where the
/// inventory's firewall blocks them.
///
/// The `schedules` are alternative deploys on the same nodes. They show where a port in host mode is needed. The
/// `services` replace the scheduled ones of their names, and one that no schedule has may run on any node. In the
/// result, `unforeseen` has the services whose host port Docker chooses when a task starts.
pub fn matrix_of<'a>(
    stack: Option<&'a str>,
    specs: &'a Specs,
    cluster: &'a Cluster,
    services: &[&'a ServiceSpec],
    schedules: &[&Schedule<'a>],
) -> Matrix<'a> {
    let all: BTreeSet<u32> = (0..cluster.nodes.len() as u32).collect();
    let ClientPorts { ingress, host, unforeseen } = client_ports(services, schedules, &all);

    let mut rows = node_ports(specs, cluster);
    // The routing mesh listens on every node, wherever the tasks run.
    for Publishers { ports, services, .. } in ingress.into_values() {
        let to = all.iter().copied().collect();
        rows.push(Row { ports, purpose: Purpose::Ingress(services), to, closed: Vec::new() });
    }
    // A port with `mode: host` is needed only on the nodes that may run the service.
    for Publishers { ports, services, nodes } in host.into_values() {
        let to = nodes.into_iter().collect();
        rows.push(Row { ports, purpose: Purpose::Host(services), to, closed: Vec::new() });
    }

    for row in &mut rows {
        row.closed = closed(row, cluster);
    }
    Matrix { stack, cluster, rows, unforeseen }
}

/// Collects the published ports that clients must reach, each with its services and the nodes that run them.
///
/// The `schedules` are alternative deploys on the same nodes. A spec in `services` takes precedence over the
/// scheduled one of the same name.
fn client_ports<'a>(
    services: &[&'a ServiceSpec],
    schedules: &[&Schedule<'a>],
    all_nodes: &BTreeSet<u32>,
) -> ClientPorts<'a> {
    let placed = || schedules.iter().flat_map(|it| &it.services);
    let mut nodes_of: BTreeMap<&str, BTreeSet<u32>> = BTreeMap::new();
    for service in placed() {
        let running = service
            .tasks
            .iter()
            .filter(|it| matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Placed));
        nodes_of.entry(service.name).or_default().extend(running.filter_map(|it| it.node));
    }

    let replaced: BTreeSet<&str> = services.iter().map(|it| it.name.as_str()).collect();
    let others = placed().filter(|it| !replaced.contains(it.name)).map(|it| (it.name, it.spec));

    let mut ports = ClientPorts::default();
    for (name, spec) in services.iter().map(|it| (it.name.as_str(), *it)).chain(others) {
        // A service that no schedule has may run on any node.
        ports.add(name, spec, nodes_of.get(name).unwrap_or(all_nodes));
    }
    ports
}

/// Returns the rows of a [`Matrix`] for the traffic between nodes.
pub fn between_nodes<'a>(specs: &'a Specs, cluster: &'a Cluster) -> Vec<Row<'a>> {
    let mut rows = node_ports(specs, cluster);
    for row in &mut rows {
        row.closed = closed(row, cluster);
    }
    rows
}

/// The port for the VXLAN traffic of overlay networks, unless the swarm sets another.
const DEFAULT_DATA_PATH_PORT: u16 = 4789;

/// Returns the ports that nodes need to reach each other.
///
/// Swarm needs 2377/tcp on the managers, 7946 for gossip between all nodes, and a UDP port for overlay traffic,
/// which is 4789 by default. An encrypted overlay network also needs the ESP protocol. The caller fills in
/// `closed`.
fn node_ports<'a>(specs: &'a Specs, cluster: &'a Cluster) -> Vec<Row<'a>> {
    let all: &[u32] = &(0..cluster.nodes.len() as u32).collect::<Vec<_>>();
    let port = |transport, it: u16| Ports::Of(transport, it..=it);
    let row =
        |ports, purpose, to: &[u32]| Row { ports, purpose, to: to.to_vec(), closed: Vec::new() };

    let is_manager = |index: &&u32| {
        cluster.nodes.get(**index as usize).is_some_and(|it| it.role.value == Role::Manager)
    };
    let managers: Vec<u32> = all.iter().filter(is_manager).copied().collect();
    let data_path =
        cluster.settings.data_path_port.as_ref().map_or(DEFAULT_DATA_PATH_PORT, |it| it.value);

    let mut rows = vec![
        row(port(Transport::Tcp, 2377), Purpose::Control, &managers),
        row(port(Transport::Tcp, 7946), Purpose::Gossip, all),
        row(port(Transport::Udp, 7946), Purpose::Gossip, all),
        row(port(Transport::Udp, data_path), Purpose::DataPath, all),
    ];

    let encrypted = encrypted(specs, cluster);
    if !encrypted.is_empty() {
        rows.push(row(Ports::Esp, Purpose::Encryption(encrypted), all));
    }
    rows
}

/// Returns the names of the encrypted overlay networks.
fn encrypted<'a>(specs: &'a Specs, cluster: &'a Cluster) -> BTreeSet<&'a str> {
    let made = specs.networks.values().filter(|it| it.is_encrypted()).map(|it| it.name.as_str());
    let there = cluster.networks.iter().flatten().filter(|it| it.encrypted);
    made.chain(there.map(|it| it.name.value.as_str())).collect()
}

/// Returns the published ports of a service, each with whether it is in the routing mesh. A port is
/// `None` if it cannot be predicted.
fn published(spec: &ServiceSpec) -> Vec<(Option<Ports>, bool)> {
    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    let port = |config: &crate::swarm::spec::PortConfig| {
        let transport = match config.transport() {
            "udp" => Transport::Udp,
            "sctp" => Transport::Sctp,
            _ => Transport::Tcp,
        };
        let range = match u16::try_from(config.published_port) {
            // The user gave no published port, as in `ports: ["80"]`. Swarm picks one from a known range for the
            // routing mesh. In host mode, Docker picks one whenever a task starts.
            Ok(0) => config.is_ingress().then_some(DYNAMIC_PORTS),
            Ok(port) => Some(port..=port),
            // Swarm refuses ports above 65535.
            Err(_) => None,
        };

        (range.map(|it| Ports::Of(transport, it)), config.is_ingress())
    };
    ports.map(port).collect()
}

/// Returns the nodes whose firewalls block the ports of a `row`. For traffic between nodes, each result also lists
/// the nodes that are locked out.
fn closed(row: &Row, cluster: &Cluster) -> Vec<Closed> {
    let mut found = Vec::new();
    // Checking all pairs of nodes would be too slow in a very large swarm.
    let max_peers = (MAX_NODE_PAIRS / cluster.nodes.len().max(1)).max(1);
    for &node in &row.to {
        let Some(target) = cluster.nodes.get(node as usize) else { continue };
        // Nothing is known to be blocked if the inventory describes no firewall for the node.
        let Some(firewall) = &target.firewall else { continue };
        let is_for_clients = !row.purpose.is_inner();
        if is_for_clients {
            if !lets_clients_in(firewall, &row.ports, cluster) {
                found.push(Closed { node, from: Vec::new() });
            }
            continue;
        }

        let others = (0_u32..).zip(&cluster.nodes).filter(|(other, _)| *other != node);
        let others = others.take(max_peers).filter(|(_, it)| !lets_in(firewall, it, &row.ports));
        let from: Vec<u32> = others.map(|(other, _)| other).collect();
        if !from.is_empty() {
            found.push(Closed { node, from });
        }
    }
    found
}

/// Whether `firewall` opens `ports` to a source that is not a node of the swarm.
pub fn lets_clients_in(firewall: &Firewall, ports: &Ports, cluster: &Cluster) -> bool {
    if firewall.default.value == FirewallAction::Allow {
        return true;
    }

    let mut rules =
        firewall.allow.iter().filter(|rule| rule.ports.iter().any(|it| it.covers(ports)));
    rules.any(|rule| !has_only_nodes(&rule.from.value, cluster))
}

/// Whether all traffic from `peer` comes from nodes. A subnet can have other machines too.
fn has_only_nodes(peer: &Peer, cluster: &Cluster) -> bool {
    let mut nodes = cluster.nodes.iter();
    match peer {
        Peer::Cluster => true,
        Peer::Node(name) => nodes.any(|it| it.name.value == *name),
        Peer::Network(Address::Single(address)) => {
            nodes.any(|it| it.address.value.parse() == Ok(*address))
        }
        Peer::Network(Address::Network(_)) | Peer::Any => false,
    }
}

/// Whether `firewall` allows traffic from the node `from`. If the node's address is unknown, any
/// rule for an address range is assumed to match.
fn lets_in(firewall: &Firewall, from: &Named<Node>, ports: &Ports) -> bool {
    let address = from.address.value.as_str();
    let by_address = |rule: &crate::cluster::firewall::Allow| {
        matches!(rule.from.value, Peer::Network(_)) && rule.ports.iter().any(|it| it.covers(ports))
    };
    firewall.lets_in(Some((&from.name.value, address)), ports)
        || (address.is_empty() && firewall.allow.iter().any(by_address))
}

impl Matrix<'_> {
    /// Joins the rows of consecutive published ports into one, such as `8080-8082/tcp`.
    ///
    /// The rows must agree in their services, their nodes and the firewalls that block them. With `key`, the caller can
    /// keep further rows apart.
    pub fn join_ranges<K: PartialEq>(&mut self, key: impl Fn(&Row) -> K) {
        self.rows.dedup_by(|next, last| {
            let is_published = !last.purpose.is_inner();
            let is_alike = is_published
                && (&last.purpose, &last.to, &last.closed)
                    == (&next.purpose, &next.to, &next.closed)
                && key(last) == key(next);
            let (Ports::Of(transport, range), Ports::Of(other, more)) =
                (&mut last.ports, &next.ports)
            else {
                return false;
            };

            let follows = transport == other && range.end().checked_add(1) == Some(*more.start());
            // The range from which Swarm picks a port keeps its own row, because reports recognize it by its bounds.
            let joins = is_alike && follows && *range != DYNAMIC_PORTS && *more != DYNAMIC_PORTS;
            if joins {
                *range = *range.start()..=*more.end();
            }
            joins
        });
    }

    /// Whether the inventory's firewalls allow all required traffic between nodes.
    pub fn is_open(&self) -> bool {
        self.rows.iter().all(|it| it.closed.is_empty() || !it.purpose.is_inner())
    }

    /// Returns the name of the node with this index.
    pub fn node(&self, index: u32) -> &str {
        self.cluster.nodes.get(index as usize).map_or("", |it| it.name.value.as_str())
    }
}
