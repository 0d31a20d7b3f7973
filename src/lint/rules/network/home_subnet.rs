//! Detects a network whose subnet is also common in homes and offices.
//!
//! ## Why
//!
//! Most home and office routers use `192.168.0.0/24` or `192.168.1.0/24`. If an overlay network uses the same
//! addresses as your local network, its containers can't reach local devices such as printers or file servers.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   scans:
//!     image: example/scans:1.9
//!     networks: [desk]
//! networks:
//!   desk: {ipam: {config: [{subnet: 192.168.1.0/24}]}}
//! ```
//!
//! ## Fix
//!
//! Remove the subnet so that Swarm assigns one, or choose a less common range:
//!
//! ```yaml good
//! services:
//!   scans:
//!     image: example/scans:1.9
//!     networks: [desk]
//! networks:
//!   desk: {ipam: {config: [{subnet: 10.213.7.0/24}]}}
//! ```
//!
//! ## Source
//!
//! RFC 1918; Docker's manual, `docker network create`: subnets must not overlap.

use swarm_plan_core::cluster::subnet::Subnet;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::field::FieldValue;

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "home-subnet",
    summary: "network has the usual subnet of homes and offices",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// The factory default subnets of home and office routers.
const HOME_SUBNETS: &[&str] =
    &["192.168.0.0/24", "192.168.1.0/24", "192.168.2.0/24", "192.168.100.0/24", "192.168.178.0/24"];

/// Reports a network whose subnet overlaps the default of common routers, such as `192.168.1.0/24`. Its containers
/// can't reach the devices in a home or an office that have the same addresses.
fn check(stack: &Stack, context: &mut RuleContext) {
    let networks = stack.networks.iter();
    for subnet in networks.flat_map(|it| it.subnets.iter().flatten()) {
        if FieldValue::of(subnet).is_unknown() {
            continue;
        }
        let Some(declared) = Subnet::read(&subnet.value) else { continue };

        let mut home_subnets = HOME_SUBNETS.iter().filter_map(|it| Subnet::read(it));
        if home_subnets.any(|it| it.overlaps(declared)) {
            let message = format!(
                "many offices and homes use the addresses in {}",
                backticked(&subnet.value)
            );
            context
                .report(subnet, message)
                .note("Containers on this network cannot reach devices with the same addresses.")
                .help(
                    SuggestedAction::EditNetwork.help_with_caveats(
                        "remove the subnet, or choose one such as `10.213.7.0/24`",
                    ),
                );
        }
    }
}
