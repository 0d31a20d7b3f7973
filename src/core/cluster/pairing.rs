//! Finds the node of a running swarm that each entry of an inventory describes.

use crate::cluster::firewall::Peer;
use crate::cluster::{Cluster, Node};
use crate::source::Named;

/// The keys of a node that only its owner knows.
pub const MANUAL_KEYS: [&str; 5] = ["zone", "host", "reserved", "mtu", "firewall"];

/// The values of the [`MANUAL_KEYS`] of a node, without their locations.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ManualSettings<'a> {
    zone: Option<&'a String>,
    host: Option<&'a String>,
    reserved: [Option<&'a i64>; 2],
    mtu: Option<&'a u32>,
    has_firewall: bool,
}

impl<'a> ManualSettings<'a> {
    /// Returns the settings of a node. The default value means that it has none.
    pub fn of(node: &'a Node) -> Self {
        Self {
            zone: node.zone.as_deref(),
            host: node.host.as_deref(),
            reserved: [node.reserved_nano_cpus.as_deref(), node.reserved_memory_bytes.as_deref()],
            mtu: node.mtu.as_deref(),
            has_firewall: node.firewall.is_some(),
        }
    }
}

/// A reason to take an entry and a live node for the same machine.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Likeness {
    IdAndHostname,
    Id,
    Hostname,
    /// The entry describes the old membership of a machine that has joined again, and another entry has the new one.
    FormerId,
    /// One has the hostname `birch`, and the other `Birch` or `birch.example.org`.
    ShortName,
    /// The entry has no ID, and a name that its owner made up.
    Address,
}

impl Likeness {
    const STRONGEST_FIRST: [Self; 6] = [
        Self::IdAndHostname,
        Self::Id,
        Self::Hostname,
        Self::FormerId,
        Self::ShortName,
        Self::Address,
    ];

    /// Whether an `entry` of the inventory `file` and the node at `index` in the `live` swarm are the same machine by
    /// this criterion, such as their ID or their hostname.
    fn applies(self, entry: &Named<Node>, file: &Cluster, live: &Cluster, index: usize) -> bool {
        let node = &live.nodes[index];
        let has_id = entry.id.value == node.id.value;
        let has_hostname = entry.hostname.value == node.hostname.value;
        let is_alike = match self {
            Self::IdAndHostname => has_id && has_hostname,
            Self::Id | Self::FormerId => has_id,
            Self::Hostname => has_hostname,
            // `birch` matches `birch.example.org`, but only if neither side has a second candidate.
            Self::ShortName => {
                may_be_same_host(entry, node)
                    && count_namesakes(entry, live) == 1
                    && count_namesakes(node, file) == 1
            }
            // An entry is matched by its address only if its ID is its name, which is the default without an `id`.
            Self::Address => {
                entry.id.value == entry.name.value
                    && !entry.address.value.is_empty()
                    && entry.address.value == node.address.value
            }
        };
        // A machine that has rejoined the swarm also has an old node, which is down and has a `living_twin`. An entry
        // should match the new node instead, so only `FormerId`, a later criterion, accepts the old one.
        is_alike && (self == Self::FormerId || live.living_twin(index).is_none())
    }
}

/// Whether two hostnames differ at most in their letter case, or in that only one has a domain.
fn may_be_same_host(one: &Node, other: &Node) -> bool {
    let [(name, domain), (other_name, other_domain)] =
        [one, other].map(|it| it.hostname.split_once('.').unwrap_or((&it.hostname, "")));
    let has_two_domains = !domain.is_empty() && !other_domain.is_empty();
    name.eq_ignore_ascii_case(other_name)
        && (!has_two_domains || domain.eq_ignore_ascii_case(other_domain))
}

/// Counts the machines of a `cluster` that might have the hostname of `node`.
fn count_namesakes(node: &Node, cluster: &Cluster) -> usize {
    let namesakes = cluster.nodes.iter().enumerate().filter(|(_, it)| may_be_same_host(node, it));
    namesakes.filter(|(index, _)| cluster.living_twin(*index).is_none()).count()
}

/// Returns, for each node of the inventory `file`, the index of the same machine in `live`.
pub fn pair_nodes(file: &Cluster, live: &Cluster) -> Vec<Option<usize>> {
    let mut pairs = vec![None; file.nodes.len()];
    let mut unpaired: Vec<usize> = (0..live.nodes.len()).collect();
    for likeness in Likeness::STRONGEST_FIRST {
        // Different swarms often have the same private addresses, so those alone prove nothing.
        if likeness == Likeness::Address && pairs.iter().all(Option::is_none) {
            break;
        }
        for (entry, pair) in file.nodes.iter().zip(&mut pairs).filter(|(_, it)| it.is_none()) {
            let found = unpaired.iter().position(|it| likeness.applies(entry, file, live, *it));
            *pair = found.map(|it| unpaired.remove(it));
        }
    }
    pairs
}

/// Gives the nodes of the inventory `file` the IDs by which the tasks of `live` refer to them.
pub fn copy_ids(live: &Cluster, file: &mut Cluster) {
    let pairs = pair_nodes(file, live);
    for (entry, index) in file.nodes.iter_mut().zip(pairs) {
        if let Some(index) = index {
            entry.value.id.value.clone_from(&live.nodes[index].id.value);
        }
    }
}

/// Copies the settings that Docker does not know, such as a node's `zone` or `firewall` (see [`MANUAL_KEYS`]), from the
/// inventory `file` to the matching nodes of the `live` swarm. They keep their locations in that file.
pub fn copy_manual_settings(file: &Cluster, live: &mut Cluster) {
    let pairs = pair_nodes(file, live);
    for (entry, index) in file.nodes.iter().zip(&pairs) {
        let Some(index) = *index else { continue };
        let node = &mut live.nodes[index].value;
        node.zone.clone_from(&entry.zone);
        node.host.clone_from(&entry.host);
        node.reserved_nano_cpus.clone_from(&entry.reserved_nano_cpus);
        node.reserved_memory_bytes.clone_from(&entry.reserved_memory_bytes);
        node.mtu.clone_from(&entry.mtu);

        let Some(mut firewall) = entry.firewall.clone() else { continue };

        // A rule names a node as the file does, which need not be by its hostname.
        for rule in &mut firewall.allow {
            if let Peer::Node(name) = &mut rule.from.value
                && let Some(peer) = file.node(name).and_then(|it| pairs[it])
            {
                name.clone_from(&live.nodes[peer].name.value);
            }
        }

        let node = &mut live.nodes[index];
        // A finding about a port that is blocked between nodes points at the name of the node.
        node.name.place = entry.name.place;
        node.value.firewall = Some(firewall);
    }
}
