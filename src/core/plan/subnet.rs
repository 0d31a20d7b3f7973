//! Computes the number of assignable addresses in a subnet.

use crate::swarm::spec::{IpamConfig, NetworkSpec};
use crate::value::cidr;
use std::net::Ipv4Addr;

/// The addresses that an IPv4 subnet has for tasks and services.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SubnetCapacity {
    /// The subnet as the user wrote it.
    pub(super) text: String,
    /// The number of assignable addresses, or `None` if the subnet is invalid.
    pub(super) size: Option<u64>,
}

impl SubnetCapacity {
    pub(super) fn of(text: &str) -> Option<Self> {
        if text.contains(':') {
            return None;
        }
        let size = range(text).and_then(|(_, _, prefix)| addresses(prefix));
        Some(Self { text: text.to_owned(), size })
    }
}

/// Returns the number of assignable addresses in a subnet such as `10.5.0.0/24`, or `None` if it is not valid IPv4.
pub fn subnet_size(subnet: &str) -> Option<u64> {
    SubnetCapacity::of(subnet)?.size
}

/// Returns the configured IPv4 subnets of a network. IPv6 subnets are too large to run out.
pub(super) fn of_network(network: &NetworkSpec) -> Vec<SubnetCapacity> {
    let ipam = network.ipam.as_ref().and_then(|it| it.config.as_ref());
    ipam.into_iter().flatten().filter_map(of_config).collect()
}

/// Returns the capacity of one entry of `ipam.config`, or `None` if its subnet is absent or IPv6. An `ip_range` limits
/// the addresses that Docker assigns to a part of the subnet.
fn of_config(config: &IpamConfig) -> Option<SubnetCapacity> {
    if config.subnet.is_empty() {
        return None;
    }

    let subnet = SubnetCapacity::of(&config.subnet)?;
    let (Some((low, high, _)), Some((first, last, _))) =
        (range(&config.ip_range), range(&config.subnet))
    else {
        // Without a valid `ip_range`, the whole subnet is available.
        return Some(subnet);
    };

    // The subnet's first and last addresses are reserved.
    let low = if low == first { low + 1 } else { low };
    let high = if high == last { high.saturating_sub(1) } else { high };
    // The gateway takes the first address of the range, unless the user sets one, which can be outside it.
    let gateway: Option<Ipv4Addr> = config.gateway.parse().ok();
    let gateway = gateway.map_or(low, |it| u64::from(it.to_bits()));
    let in_range = (high + 1).saturating_sub(low);
    let size = in_range.saturating_sub(u64::from((low..=high).contains(&gateway)));
    Some(SubnetCapacity { size: Some(size), ..subnet })
}

/// Returns the number of assignable addresses for a prefix length: all except the first, the last
/// and the gateway.
pub(super) fn addresses(prefix: u32) -> Option<u64> {
    let bits = 32_u32.checked_sub(prefix)?;
    Some((1_u64 << bits).saturating_sub(3))
}

/// Parses CIDR notation into the first address, the last address and the prefix length.
fn range(text: &str) -> Option<(u64, u64, u32)> {
    let ipnet::IpNet::V4(block) = cidr::parse_strictly(text)? else { return None };
    let [first, last] = [block.network(), block.broadcast()].map(|it| it.to_bits().into());
    Some((first, last, block.prefix_len().into()))
}

#[cfg(test)]
mod tests {
    use super::{SubnetCapacity, of_config};
    use crate::swarm::spec::IpamConfig;

    #[test]
    fn subnet_reserves_three_addresses() {
        let size = |text| SubnetCapacity::of(text).and_then(|it| it.size);
        assert_eq!(size("10.0.3.0/24"), Some(253));
        assert_eq!(size("10.0.0.0/22"), Some(1021));
        assert_eq!(size("10.0.0.0/30"), Some(1));
        assert_eq!(size("10.0.0.0/32"), Some(0));
        assert_eq!(size("0.0.0.0/0"), Some((1 << 32) - 3));
        assert_eq!(size("10.0.0.0"), None);
        assert_eq!(SubnetCapacity::of("fd00::/64"), None);
    }

    #[test]
    fn ip_range_limits_the_assignable_addresses() {
        let size = |range: &str, gateway: &str| {
            let config = IpamConfig {
                subnet: "10.1.0.0/16".to_owned(),
                ip_range: range.to_owned(),
                gateway: gateway.to_owned(),
                ..IpamConfig::default()
            };
            of_config(&config).and_then(|it| it.size)
        };
        assert_eq!(size("10.1.5.0/24", ""), Some(255));
        assert_eq!(size("10.1.5.0/24", "10.1.0.1"), Some(256));
        assert_eq!(size("10.1.0.0/24", ""), Some(254));
        assert_eq!(size("10.1.255.0/24", "10.1.0.1"), Some(255));
        assert_eq!(size("", ""), Some(65533));
    }
}
