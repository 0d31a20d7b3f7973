//! Detects a static IP address on a service, which Swarm ignores.
//!
//! ## Why
//!
//! `docker stack deploy` silently ignores `ipv4_address` and `ipv6_address`, and Swarm gives each task the next
//! free address on the network. Clients that use the static address might reach a different task, or nothing at
//! all.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: example/shop:4.2
//!     networks:
//!       back: {ipv4_address: 10.20.0.5}
//! networks:
//!   back:
//!     ipam: {config: [{subnet: 10.20.0.0/24}]}
//! ```
//!
//! ## Fix
//!
//! Remove the address, and have clients connect to the service's name or to an alias:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: example/shop:4.2
//!     networks:
//!       back: {aliases: [database]}
//! networks:
//!   back:
//!     ipam: {config: [{subnet: 10.20.0.0/24}]}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/service.go`: only aliases and driver options are sent.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "static-address-ignored",
    summary: "task does not get a fixed address",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for network in &service.networks {
        let Some(attachment) = &network.value else { continue };
        let addresses = [&attachment.ipv4_address, &attachment.ipv6_address];
        for address in addresses.into_iter().flatten().filter(|it| !it.value.is_empty()) {
            context
                .report_known_part(
                    address,
                    format!("Docker ignores the address {}", backticked(&address.value)),
                )
                .note("Swarm gives each task the next free address of the network.")
                .help("remove the address, and use the name of the service");
        }
    }
}
