//! IP subnets and their overlaps.

use crate::value::cidr::{CidrBlock, number};
use crate::value::constraint::Address;
use std::net::IpAddr;

/// The range of IPv4 or IPv6 addresses in a subnet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Subnet {
    is_v6: bool,
    first: u128,
    last: u128,
}

impl Subnet {
    /// Parses a subnet such as `10.1.0.0/24`. Host bits are ignored.
    ///
    /// Returns `None` for one such as `0.0.0.0/22`, which since Engine 29.0 asks for any free subnet of that size.
    pub fn read(text: &str) -> Option<Self> {
        let Address::Network(address, length) = Address::read(text)? else { return None };
        if address.is_unspecified() && length > 0 {
            return None;
        }
        let (first, last) = CidrBlock { address, bits: length }.bounds();
        Some(Self { is_v6: address.is_ipv6(), first, last })
    }

    pub fn contains(self, address: IpAddr) -> bool {
        address.is_ipv6() == self.is_v6 && (self.first..=self.last).contains(&number(address))
    }

    /// Returns this subnet, and all that contain it.
    pub fn enclosing(self) -> impl Iterator<Item = Self> {
        std::iter::successors(Some(self), |it| {
            let hosts = it.last - it.first;
            let most = if it.is_v6 { u128::MAX } else { u32::MAX.into() };
            if hosts >= most {
                return None;
            }

            let wider = hosts << 1 | 1;
            Some(Self { first: it.first & !wider, last: it.last | wider, ..*it })
        })
    }

    pub fn overlaps(self, other: Self) -> bool {
        self.is_v6 == other.is_v6 && self.first <= other.last && other.first <= self.last
    }
}

/// Returns a pair of indexes for each subnet that is contained in another: the subnet, and one that
/// contains it.
pub fn overlaps(subnets: &[Subnet]) -> Vec<(usize, usize)> {
    let mut order: Vec<usize> = (0..subnets.len()).collect();
    order.sort_by_key(|&it| (subnets[it].is_v6, subnets[it].first, !subnets[it].last, it));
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
