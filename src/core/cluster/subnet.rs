//! IP subnets and their overlaps.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::value::cidr;

/// An IPv4 or IPv6 subnet, without host bits. Subnets are sorted by their first address, and then the widest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Subnet(IpNet);

impl Subnet {
    /// Parses a subnet such as `10.1.0.0/24`. Host bits are ignored.
    ///
    /// Returns `None` for one such as `0.0.0.0/22`, which since Engine 29.0 asks for any free subnet of that size.
    pub fn read(text: &str) -> Option<Self> {
        let network = cidr::parse(text)?;
        let asks_for_any = network.addr().is_unspecified() && network.prefix_len() > 0;
        (!asks_for_any).then(|| Self(network.trunc()))
    }

    pub fn contains(self, address: IpAddr) -> bool {
        self.0.contains(&address)
    }

    /// Returns this subnet, and all that contain it.
    pub fn enclosing(self) -> impl Iterator<Item = Self> {
        std::iter::successors(Some(self.0), IpNet::supernet).map(Self)
    }

    pub fn overlaps(self, other: Self) -> bool {
        self.0.contains(&other.0) || other.0.contains(&self.0)
    }
}

/// Returns a pair of indexes for each subnet that is contained in another: the subnet, and one that
/// contains it.
pub fn overlaps(subnets: &[Subnet]) -> Vec<(usize, usize)> {
    let mut order: Vec<usize> = (0..subnets.len()).collect();
    order.sort_by_key(|&it| subnets[it]);
    let mut found = Vec::new();
    let mut widest: Option<usize> = None;
    for index in order {
        match widest {
            Some(other) if subnets[other].overlaps(subnets[index]) => found.push((index, other)),
            _ => widest = Some(index),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subnets_overlap_if_one_contains_the_other() {
        let texts =
            ["10.1.0.0/16", "10.2.0.0/24", "10.1.7.9/24", "fd00::/8", "10.1.7.0/24", "::/0"];
        let subnets: Vec<_> = texts.iter().filter_map(|it| Subnet::read(it)).collect();
        assert_eq!(overlaps(&subnets), [(2, 0), (4, 0), (3, 5)]);
        assert_eq!(Subnet::read("10.1.0.0"), None);
        let address = |text: &str| text.parse().unwrap_or(IpAddr::from([0, 0, 0, 0]));
        assert!(subnets[0].contains(address("10.1.255.255")));
        assert!(!subnets[0].contains(address("10.2.0.0")));
        assert!(!subnets[0].contains(address("fd00::1")));
    }
}
