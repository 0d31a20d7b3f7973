//! Validates networks and their address ranges.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::stack::Object;
use crate::swarm::spec::{IpamConfig, NetworkSpec};
use crate::swarm::validate::name;
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use crate::value::cidr;

/// The default name of the routing mesh's network.
const INGRESS: &str = "ingress";

/// Whether `name` is the default name of the ingress network.
pub fn is_ingress(name: &str) -> bool {
    name == INGRESS
}

/// Formats a subnet as Go's `netip` does. Returns `None` if it is not valid CIDR notation.
pub fn subnet(text: &str) -> Option<String> {
    cidr::parse_strictly(text).map(|it| it.to_string())
}

/// Returns Docker's reasons to refuse a network, such as an invalid subnet or name, without a look at the swarm.
pub fn network(spec: &NetworkSpec) -> Vec<SpecRefusal> {
    let ranges = spec.ipam.iter().flat_map(|it| it.config.iter().flatten());
    let ranges: Vec<_> = ranges.enumerate().map(|(index, it)| IpamRange::new(index, it)).collect();
    let has_ipv6 = spec.enable_ipv6 == Some(true);
    let mut refusals: Vec<_> = ranges.iter().filter_map(|it| it.subnet(has_ipv6)).collect();

    refusals.extend(name::dns(&spec.name, |fault| Refused::ObjectName(Object::Network, fault)));
    // Assume that the swarm has its default routing mesh, called `ingress`, so an ordinary network can't take that
    // name.
    if is_ingress(&spec.name) && !spec.ingress {
        let reason = Refused::IngressExists { name: INGRESS.to_owned() };
        refusals.push(SpecRefusal::new(Field::of("Name"), reason));
    }
    if spec.ingress && spec.attachable {
        refusals.push(SpecRefusal::new(Field::of("Attachable"), Refused::IngressAttachable));
    }

    // The IP range and the gateway must be inside their subnet.
    refusals.extend(ranges.iter().flat_map(IpamRange::contents));
    refusals
}

struct IpamRange<'a> {
    index: usize,
    config: &'a IpamConfig,
    block: Option<IpNet>,
}

impl<'a> IpamRange<'a> {
    fn new(index: usize, config: &'a IpamConfig) -> Self {
        Self { index, config, block: cidr::parse_strictly(&config.subnet) }
    }

    /// Validates the subnet, which the Engine does before the manager. The host bits of an IPv6
    /// subnet are checked only if IPv6 is enabled.
    fn subnet(&self, has_ipv6: bool) -> Option<SpecRefusal> {
        let block = match self.block {
            None => None,
            Some(it) if it.trunc() == it || (it.addr().is_ipv6() && !has_ipv6) => {
                return None;
            }
            Some(it) => Some(it.trunc().to_string()),
        };
        let field = Field::item("IPAM.Config[].Subnet", self.index);
        let subnet = self.config.subnet.clone();
        Some(SpecRefusal::new(field, Refused::Subnet { subnet, block }))
    }

    /// Checks that the IP range and the gateway are valid and inside the subnet.
    fn contents(&self) -> Vec<SpecRefusal> {
        let IpamConfig { ip_range, gateway, .. } = self.config;
        let range_start = cidr::parse_strictly(ip_range).map(|it| it.addr());
        let range = self.check_address("IPAM.Config[].IPRange", "range", ip_range, range_start);
        let gateway =
            self.check_address("IPAM.Config[].Gateway", "gateway", gateway, gateway.parse().ok());
        range.into_iter().chain(gateway).collect()
    }

    /// Refuses the optional address `text` if it could not be `parsed`, or is outside a valid subnet.
    ///
    /// `what` names the address in the message, and `path` is its field in the spec.
    fn check_address(
        &self,
        path: &'static str,
        what: &'static str,
        text: &str,
        parsed: Option<IpAddr>,
    ) -> Option<SpecRefusal> {
        if text.is_empty() {
            return None;
        }
        // With an invalid subnet there is nothing to compare with, so the `?` accepts the address.
        if let Some(address) = parsed
            && self.block?.contains(&address)
        {
            return None;
        }

        let subnet = self.config.subnet.clone();
        let reason = Refused::Address {
            subnet,
            what,
            address: text.to_owned(),
            is_outside: parsed.is_some(),
        };
        Some(SpecRefusal::new(Field::item(path, self.index), reason))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::swarm::spec::Ipam;

    fn messages(subnet: &str, range: &str, gateway: &str) -> Vec<String> {
        let config = IpamConfig {
            subnet: subnet.to_owned(),
            ip_range: range.to_owned(),
            gateway: gateway.to_owned(),
            ..IpamConfig::default()
        };
        let ipam = Ipam { config: Some(vec![config]), ..Ipam::default() };
        let spec = NetworkSpec { name: "n".to_owned(), ipam: Some(ipam), ..NetworkSpec::default() };
        network(&spec).into_iter().map(|it| it.reason.to_string()).collect()
    }

    #[test]
    fn a_subnet_must_be_valid_cidr_without_host_bits() {
        for (subnet, why) in [
            ("10.1.0.0/24", None),
            ("0.0.0.0/0", None),
            ("10.1.0.5/32", None),
            ("fd00::1/64", None),
            ("10.1.0.5/24", Some("it should be 10.1.0.0/24")),
            ("", Some("invalid CIDR block notation")),
            ("10.1.0.0", Some("invalid CIDR block notation")),
            ("10.1.0/24", Some("invalid CIDR block notation")),
            ("10.1.0.0/33", Some("invalid CIDR block notation")),
            ("10.1.0.0/024", Some("invalid CIDR block notation")),
            ("10.1.0.0/+4", Some("invalid CIDR block notation")),
        ] {
            let message =
                why.map(|it| format!("invalid network config:\ninvalid subnet {subnet}: {it}"));
            assert_eq!(messages(subnet, "", ""), Vec::from_iter(message), "{subnet}");
        }
    }

    #[test]
    fn range_and_gateway_must_be_in_the_subnet() {
        assert_eq!(messages("10.1.0.0/16", "10.1.2.0/24", "10.1.0.1"), [] as [String; 0]);
        assert_eq!(
            messages("10.1.0.0/16", "10.2.0.0/24", "x"),
            [
                "ipam configuration: subnet 10.1.0.0/16 does not contain range 10.2.0.0/24",
                "ipam configuration: invalid gateway x",
            ]
        );
    }
}
