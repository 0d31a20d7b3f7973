//! Detects a `dns` entry that isn't an IP address.
//!
//! ## Why
//!
//! A DNS server must be specified by its IP address. Docker 29 silently ignores any other entry.
//! Docker 28 passes it on, but the container can't use it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     dns: [dns.example.com]
//! ```
//!
//! ## Fix
//!
//! Replace the hostname with the DNS server's IP address:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     dns: [192.0.2.53]
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2 sends any string. Version 29 ignores all that is not an address. Reported in
//! moby/moby#28887.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use std::net::IpAddr;

pub(crate) const RULE: Rule = Rule {
    id: "invalid-dns-address",
    summary: "`dns` is not an IP address",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for server in known_items(service.dns.iter().flatten()) {
        // An IPv6 address can end in `%` and an interface name.
        let address = server.value.split('%').next().unwrap_or_default();
        if address.parse::<IpAddr>().is_err() {
            let message =
                format!("the DNS server {} is not an IP address", backticked(&server.value));
            context.report(server, message).help(if server.starts_with('-') {
                "add a space after the dash"
            } else {
                "use the IP address of the server"
            });
        }
    }
}
