//! Detects a connection to a hostname that doesn't match any service.
//!
//! ## Why
//!
//! A hostname without a domain usually refers to another service. If no service has that name, Docker forwards the
//! lookup to the node's DNS servers, where it will probably fail.
//!
//! ## Example
//!
//! `web` connects to `catalog`, but the only other service is named `store`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {STOCK_URL: "http://catalog:8000"}
//!   store:
//!     image: example/store:4.2
//! ```
//!
//! ## Fix
//!
//! Use the name of an existing service. For a machine outside the swarm, use its fully qualified domain name:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment: {STOCK_URL: "http://store:8000"}
//!   store:
//!     image: example/store:4.2
//! ```
//!
//! ## Details
//!
//! `check` reports this finding as info-level. `diff` and the Git hook warn about a change that introduces the
//! hostname, unless it could belong to a stack outside your repository.
//!
//! Such a hostname might still work, for example through a custom `dns` server or another stack on an external network.
//!
//! ## Source
//!
//! Docker's manual, "Networking overview", on DNS services.

use swarm_plan_core::stack::Stack;

use crate::behavior::calls::{HostResolution, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact,
};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-host",
    summary: "no service has the name of a host",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    covered_by: &[
        super::called_service_removed::RULE.id,
        super::misspelt_host::RULE.id,
        super::nginx_upstream_unresolved::RULE.id,
    ],
    absence: Absence::Common,
    can_be_info: true,
    grouping: Grouping::OncePerSubject,
    ..Rule::DEFAULT
};

/// Reports a call to a host without a dot, such as `db`, that no known service answers to.
///
/// The finding has the severity info, except in the change that adds the name. It stays info even then if a stack or a
/// node that we don't see may have that name (`Unseen`).
fn check(stack: &Stack, context: &mut RuleContext) {
    // The service might be in the part of the stack that we don't have.
    if stack.unknown.partial.is_some() {
        return;
    }

    for call in context.calls().iter().filter(|it| it.is_connection()) {
        let is_unresolved =
            matches!(call.resolution, HostResolution::Missing | HostResolution::Unseen);
        // A name with a dot can be a machine outside the swarm. `is_certainly_host` drops words that only look like a
        // host, as in `--character-set-server=utf8mb4`.
        let lacks_service =
            is_unresolved && !call.host.contains('.') && is_certainly_host(call, context);
        if !lacks_service {
            continue;
        }

        let message = format!(
            "{} calls {}, but no known service has that name",
            backticked(&call.caller.service),
            backticked(&call.host)
        );
        context
            .draft()
            .with_subject(FindingSubject::named(&call.host))
            .mild_unless_added()
            .assuming_if(call.resolution == HostResolution::Unseen, Assumption::Possible)
            .report_call(call, message)
            .help(with_file_edit_caveat(
                call,
                stack,
                "use a service name or a fully qualified hostname, or remove the hostname if \
                 it is not needed",
            ));
    }
}

/// Whether a word that names no service is still a host, unlike that of `--character-set-server=utf8mb4`.
fn is_certainly_host(call: &ServiceCall, context: &RuleContext) -> bool {
    if call.port.is_some() || call.file.is_some() {
        return true;
    }
    if call.scheme.is_empty() {
        let setting = call.setting.to_ascii_uppercase().replace('-', "_");
        return setting.ends_with("_HOST") || setting == "PGHOST";
    }
    // A password with special characters can make the user of a URL look like its host.
    !context.text(call.place.span).contains(&format!("//{}:", call.host))
}
