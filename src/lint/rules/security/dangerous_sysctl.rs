//! Detects a sysctl that weakens a service's network security.
//!
//! ## Why
//!
//! Some sysctls make the kernel forward packets, accept new routes from other machines, or accept packets with a
//! forged source address. Only a service that acts as a router needs these settings.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     sysctls: {net.ipv4.conf.all.accept_redirects: 1}
//! ```
//!
//! ## Fix
//!
//! Remove the `accept_redirects` setting. Other sysctls, such as `net.core.somaxconn`, are fine to
//! use.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Source
//!
//! The kernel's documentation, `networking/ip-sysctl`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "dangerous-sysctl",
    summary: "sysctl makes the network of a service less secure",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for sysctl in &service.sysctls {
        let name = sysctl.name.value.as_str();
        let effect = match sysctl.value.value.as_str() {
            "1" if name.ends_with(".accept_redirects") => "accepts new routes from other machines",
            "1" if name.ends_with(".accept_source_route") => {
                "lets senders choose the route of packets"
            }
            "1" if name.ends_with("_forward") => "forwards packets between its networks",
            "0" if name.ends_with(".rp_filter") => "accepts packets with a forged sender",
            _ => continue,
        };

        let service = backticked_name(service);
        context
            .report(sysctl.name.place, format!("with {}, {service} {effect}", backticked(name)))
            .help(
                Help::from(format!("remove {}, unless {service} is a router", backticked(name)))
                    .of_kind("remove"),
            );
    }
}
