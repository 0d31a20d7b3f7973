//! Detects an `extra_hosts` entry that doesn't have a valid IP address.
//!
//! ## Why
//!
//! An `extra_hosts` entry maps a hostname to an IP address, and can't point to another hostname. If
//! the address is invalid, every node rejects the service's tasks.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   billing:
//!     image: example/billing:7.0
//!     extra_hosts: ["printer:printer.example.com"]
//! ```
//!
//! ## Fix
//!
//! Replace the part after the colon with the host's IP address:
//!
//! ```yaml good
//! services:
//!   billing:
//!     image: example/billing:7.0
//!     extra_hosts: ["printer:10.20.0.30"]
//! ```
//!
//! ## Source
//!
//! Moby, `opts/hosts.go`: "invalid IP address in add-host".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::node::{HOST_GATEWAY, is_address};
use swarm_plan_core::value::extra_host::from_item;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "extra-host-invalid",
    summary: "extra host has no valid address",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports an item of `extra_hosts` whose address is neither an IP address nor `host-gateway`, such as
/// `printer:printer.example.com`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for written in &service.extra_hosts {
        // Docker drops an item without a separator, so it can't stop a task.
        let Some(host) = from_item(&written.value) else { continue };
        let address = host.address.trim();
        // An unknown variable can supply the address, as in `db:${IP}`. It can also supply the name together with the
        // start of an IPv6 address, so a rest with `:` proves nothing.
        let may_be_address =
            written.place.is_unset() && (address.contains(['$', ':']) || address.is_empty());
        if is_address(address) || may_be_address {
            continue;
        }

        let message =
            format!("nodes will reject the task: {} is not an IP address", backticked(address));
        context.report(context.known_part(written.place, address), message).help(format!(
            "write the IP address of {}, or `{HOST_GATEWAY}` for the node",
            backticked(&host.name)
        ));
    }
}
