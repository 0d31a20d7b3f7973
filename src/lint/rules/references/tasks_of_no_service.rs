//! Detects a `tasks.NAME` hostname that doesn't match any service.
//!
//! ## Why
//!
//! Swarm resolves `tasks.NAME` to the addresses of a service's tasks, where `NAME` is the service's
//! short name, full name or alias. No other DNS server knows these hostnames, so the lookup fails
//! if there is no such service, for example after a rename.
//!
//! ## Example
//!
//! `CLUSTER_ADDR` refers to `tasks.agent`, but the service is named `node-agent`.
//!
//! ```yaml bad
//! services:
//!   node-agent:
//!     image: example/agent:1.2
//!     environment: {CLUSTER_ADDR: tasks.agent}
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Put the service's current name after `tasks.`:
//!
//! ```yaml good
//! services:
//!   node-agent:
//!     image: example/agent:1.2
//!     environment: {CLUSTER_ADDR: tasks.node-agent}
//!     deploy: {mode: global}
//! ```
//!
//! ## Details
//!
//! The rule doesn't report clients on an external or attachable network, because the service might
//! belong to another stack.
//!
//! ## Source
//!
//! Docker manual, "Manage swarm service networks". Reported in portainer/portainer#1891.

use swarm_plan_core::stack::Stack;

use crate::behavior::calls::{AddressRole, HostResolution, TASKS};
use crate::behavior::message_format::{backticked, closest_spelling, did_you_mean_help};
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Rule, RuleContext, RuleImpact, RuleTag,
};

pub(crate) const RULE: Rule = Rule {
    id: "tasks-of-no-service",
    summary: "name with `tasks.` belongs to no service",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    covered_by: &[
        super::called_service_removed::RULE.id,
        super::nginx_upstream_unresolved::RULE.id,
    ],
    tags: &[RuleTag::SuggestsSpelling],
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn help() -> Help {
    Help::from("deploy that service with this stack")
        .or("use the name of another service")
        .or("remove the hostname if it is not needed")
}

/// Reports a host name such as `tasks.agent` if there is no service `agent`.
fn check(stack: &Stack, context: &mut RuleContext) {
    for call in context.calls().iter().filter(|it| it.resolution == HostResolution::Missing) {
        // A text that only looks like a host (`is_guess`) needs a port, because `tasks.email` can also be a Python
        // module. A `Public` name, such as one for a browser, is not looked up by the service.
        let is_address =
            (!call.is_guess || call.port.is_some()) && call.role != AddressRole::Public;
        if !is_address {
            continue;
        }
        let Some(name) = call.host.strip_prefix(TASKS) else { continue };

        let keys = || stack.services.iter().map(|it| it.name.as_str());
        let meant = closest_spelling(name, keys()).or_else(|| keys().find(|it| it.contains(name)));
        let message = format!(
            "{} does not resolve, because there is no service {}",
            backticked(&call.host),
            backticked(name)
        );
        let help = match meant {
            Some(key) => did_you_mean_help(&format!("{TASKS}{key}")).into(),
            None => help(),
        };
        context.report_call(call, message).help(with_file_edit_caveat(call, stack, help));
    }
}
