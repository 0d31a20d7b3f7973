//! Finds the node of a running swarm that each entry of an inventory describes.

use crate::cluster::firewall::Peer;
use crate::cluster::{Cluster, Node};
use crate::source::Named;

/// A reason to take an entry and a live node for the same machine.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Likeness {
    IdAndHostname,
    Id,
    Hostname,
    /// The entry describes the old membership of a machine that has joined again, and another entry has the new one.
    FormerId,
    /// The entry has no ID, and a name that its owner made up.
    Address,
}

impl Likeness {
    const STRONGEST_FIRST: [Self; 5] =
        [Self::IdAndHostname, Self::Id, Self::Hostname, Self::FormerId, Self::Address];

    fn applies(self, entry: &Named<Node>, live: &Cluster, index: usize) -> bool {
        let node = &live.nodes[index];
        let has_id = entry.id.value == node.id.value;
        let has_hostname = entry.hostname.value == node.hostname.value;
        let is_alike = match self {
            Self::IdAndHostname => has_id && has_hostname,
            Self::Id | Self::FormerId => has_id,
            Self::Hostname => has_hostname,
            Self::Address => {
                entry.id.value == entry.name.value
                    && !entry.address.value.is_empty()
                    && entry.address.value == node.address.value
            }
        };
        is_alike && (self == Self::FormerId || live.living_twin(index).is_none())
    }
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
            let found = unpaired.iter().position(|it| likeness.applies(entry, live, *it));
            *pair = found.map(|it| unpaired.remove(it));
        }
    }
    pairs
}

/// Gives the nodes of `live` their firewalls from the inventory `file`. Findings about them then point into that file.
pub fn copy_firewalls(file: &Cluster, live: &mut Cluster) {
    let pairs = pair_nodes(file, live);
    for (entry, index) in file.nodes.iter().zip(&pairs) {
        let (Some(mut firewall), Some(index)) = (entry.firewall.clone(), *index) else { continue };

        // A rule names a node as the file does, which need not be by its hostname.
        for rule in &mut firewall.allow {
            if let Peer::Node(name) = &mut rule.from.value
                && let Some(peer) = file.node(name).and_then(|it| pairs[it])
            {
                name.clone_from(&live.nodes[peer].name.value);
            }
        }

        let node = &mut live.nodes[index];
        node.name.place = entry.name.place;
        node.value.firewall = Some(firewall);
    }
}
