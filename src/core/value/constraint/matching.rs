//! Evaluates a constraint against a node.

use std::collections::BTreeMap;
use std::net::IpAddr;

use ipnet::IpNet;

use super::{Constraint, Key, Operator, equal_fold};
use crate::value::cidr;

/// The properties of a node that constraints can test. They are empty if the node has not reported
/// them.
#[derive(Clone, Copy, Debug)]
pub struct NodeFacts<'a> {
    pub id: &'a str,
    pub hostname: &'a str,
    /// The node's address as the manager sees it, such as `10.0.0.5`.
    pub address: &'a str,
    pub role: Role,
    /// The operating system that the Engine reports, such as `linux`.
    pub os: &'a str,
    /// The architecture that the Engine reports, such as `x86_64`.
    pub arch: &'a str,
    pub labels: &'a BTreeMap<String, String>,
    pub engine_labels: &'a BTreeMap<String, String>,
}

/// The role of a node in the swarm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    #[default]
    Worker,
    Manager,
}

/// The value of a `node.ip` constraint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Address {
    Single(IpAddr),
    Network(IpNet),
}

impl Address {
    /// Reads an address, or a network such as `10.0.0.0/24`.
    pub fn read(text: &str) -> Option<Self> {
        text.parse().ok().map(Self::Single).or_else(|| cidr::parse(text).map(Self::Network))
    }

    /// Returns the network. That of a single address has the longest prefix.
    pub fn network(self) -> IpNet {
        match self {
            Self::Single(address) => address.into(),
            Self::Network(network) => network,
        }
    }

    /// Whether it is `0.0.0.0/0` or `::/0`.
    pub fn is_everywhere(self) -> bool {
        self.network().prefix_len() == 0
    }

    /// Whether this address or network matches `node`. IPv4 and IPv6 never match each other, except
    /// for IPv4-mapped addresses such as `::ffff:10.0.0.1`.
    pub fn contains(self, node: IpAddr) -> bool {
        match (self.network(), node.to_canonical()) {
            // With a prefix of less than 96 bits, the first address is not mapped, and the network is IPv6.
            (IpNet::V6(network), IpAddr::V4(node)) => {
                network.network().to_ipv4_mapped().is_some()
                    && network.contains(&node.to_ipv6_mapped())
            }
            (network, node) => network.contains(&node),
        }
    }
}

impl Constraint {
    /// Whether a node meets the constraint (`NodeMatches` in Swarm's source). A missing label counts as empty.
    ///
    /// With an unknown key or an invalid address, no node matches, even for `!=`.
    pub fn matches(&self, node: &NodeFacts) -> bool {
        let label = |labels: &BTreeMap<String, String>, name: &str| {
            self.compare(labels.get(name).map_or("", String::as_str))
        };

        match &self.key {
            Key::Id => self.compare(node.id),
            Key::Hostname => self.compare(node.hostname),
            Key::Role => self.compare(match node.role {
                Role::Worker => "worker",
                Role::Manager => "manager",
            }),
            Key::Os => self.compare(node.os),
            Key::Arch => self.compare(node.arch),
            Key::NodeLabel(name) => label(node.labels, name),
            Key::EngineLabel(name) => label(node.engine_labels, name),
            // The value is an address or a network, as in `node.ip == 10.0.0.0/24`.
            Key::Ip => Address::read(&self.value.text).is_some_and(|value| {
                let inside = node.address.parse().is_ok_and(|it| value.contains(it));
                inside == (self.operator == Operator::Equal)
            }),
            Key::Unknown => false,
        }
    }

    /// Whether no node can ever meet the constraint, because its key is unknown or its IP address
    /// is invalid.
    pub fn is_hopeless(&self) -> bool {
        match self.key {
            Key::Unknown => true,
            Key::Ip => Address::read(&self.value.text).is_none(),
            _ => false,
        }
    }

    fn compare(&self, found: &str) -> bool {
        equal_fold(found, &self.value.text) == (self.operator == Operator::Equal)
    }
}
