//! The addresses of nodes and clients, normalized for firewall rules.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::value::constraint::Address;

/// The addresses of all nodes, sorted and without duplicates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Peers {
    pub v4: Vec<Ipv4Addr>,
    pub v6: Vec<Ipv6Addr>,
}

impl Peers {
    /// Collects the addresses of the nodes, to which firewall rules open the ports of the swarm. If some nodes have no
    /// valid address, returns their names as the error.
    pub(crate) fn of(cluster: &Cluster) -> Result<Self, Vec<&str>> {
        let mut peers = Self::default();
        let mut without = Vec::new();
        for node in &cluster.nodes {
            // `to_canonical` reads `::ffff:10.0.0.1` as IPv4. Docker can report `0.0.0.0` for a manager, and rules with
            // that address would lock it out.
            match node.address.value.parse::<IpAddr>().map(|it| it.to_canonical()) {
                Ok(IpAddr::V4(it)) if !it.is_unspecified() => peers.v4.push(it),
                Ok(IpAddr::V6(it)) if !it.is_unspecified() => peers.v6.push(it),
                _ => without.push(node.name.value.as_str()),
            }
        }

        peers.v4.sort_unstable();
        peers.v4.dedup();
        peers.v6.sort_unstable();
        peers.v6.dedup();
        if without.is_empty() { Ok(peers) } else { Err(without) }
    }

    /// Returns all addresses, IPv4 first.
    pub(crate) fn all(&self) -> impl Iterator<Item = IpAddr> {
        let v4 = self.v4.iter().map(|it| IpAddr::V4(*it));
        v4.chain(self.v6.iter().map(|it| IpAddr::V6(*it)))
    }
}

/// The networks that may use published ports. If both lists are empty, everyone may.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Clients {
    pub v4: Vec<String>,
    pub v6: Vec<String>,
}

impl Clients {
    /// Parses addresses and CIDR networks. Returns the first invalid entry as the error.
    pub(crate) fn read(texts: &[String]) -> Result<Self, &str> {
        let mut clients = Self::default();
        for text in texts {
            clients.add(&Address::read(text).ok_or(text.as_str())?);
        }
        Ok(clients)
    }

    /// Adds an address or a network, unless it is listed.
    pub(crate) fn add(&mut self, source: &Address) {
        // Some firewalls reject a network that has host bits.
        let network = source.network().trunc();
        let of = if network.addr().is_ipv4() { &mut self.v4 } else { &mut self.v6 };
        let network = network.to_string();
        if !of.contains(&network) {
            of.push(network);
        }
    }

    /// Returns all networks, IPv4 first.
    pub(crate) fn all(&self) -> impl Iterator<Item = String> {
        self.v4.iter().chain(&self.v6).cloned()
    }

    /// Returns whether access is unrestricted.
    pub(crate) fn is_everybody(&self) -> bool {
        self.v4.is_empty() && self.v6.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::Clients;

    #[test]
    fn clients_are_normalized_to_networks() {
        let read = |texts: &[&str]| {
            let texts: Vec<String> = texts.iter().map(|it| (*it).to_owned()).collect();
            Clients::read(&texts).map_err(str::to_owned)
        };
        let clients = read(&["10.1.2.3/8", "10.0.0.0/8", "1.2.3.4", "fd00::1/64", "::/0"]);
        let clients = clients.unwrap_or_default();
        assert_eq!(clients.v4, ["10.0.0.0/8", "1.2.3.4/32"]);
        assert_eq!(clients.v6, ["fd00::/64", "::/0"]);
        assert_eq!(read(&["10.0.0.0/33"]), Err("10.0.0.0/33".to_owned()));
        assert_eq!(read(&["1.1.1.1; reboot"]), Err("1.1.1.1; reboot".to_owned()));
    }
}
