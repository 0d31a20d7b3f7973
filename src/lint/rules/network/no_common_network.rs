//! Detects a service that connects to another service without sharing a network with it.
//!
//! ## Why
//!
//! A service can only resolve another service's name if both are on the same network. Otherwise, the lookup fails
//! or finds an unrelated host. Similarly, an alias only works on the network where it is defined.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//!     environment: {CACHE_URL: "http://cache:8080"}
//!   cache:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   front: {}
//!   back: {}
//! ```
//!
//! ## Fix
//!
//! Add `web` to the `back` network, so that it can reach `cache`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front, back]
//!     environment: {CACHE_URL: "http://cache:8080"}
//!   cache:
//!     image: nginx:1.27
//!     networks: [back]
//! networks:
//!   front: {}
//!   back: {}
//! ```
//!
//! If `back` were the network of a proxy, you would add `cache` to `front` instead, to keep `web` private.
//!
//! ## Source
//!
//! Docker manual, "Manage swarm service networks".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::networks::attached_network_keys;
use crate::behavior::calls::{CallTarget, NameKind, ServiceCall};
use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::proxy_networks::is_proxy_network;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{CostRole, Help};
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::references::{called_service_removed, nginx_upstream_unresolved};

pub(crate) const RULE: Rule = Rule {
    id: "no-common-network",
    summary: "service cannot reach a service on a different network",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    covered_by: &[called_service_removed::RULE.id, nginx_upstream_unresolved::RULE.id],
    can_be_info: true,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service).iter().filter(|it| it.is_connection()) {
        if let Some(target) = call.target().filter(|it| it.shares_network == Some(false)) {
            report(service, call, target, stack, context);
        }
    }
}

/// Reports that `service` calls another one without sharing a network with it, as with `DB_HOST=db` if only `db` is on
/// `backend`. Docker only resolves a name on the caller's own networks.
///
/// `target` is the service that the `call` means. The finding is only info if the deploy tool can attach networks that
/// the files don't show.
fn report(
    service: &Named<Service>,
    call: &ServiceCall,
    target: &CallTarget,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let name = backticked(&service.name.value);
    let host = backticked(&call.host);
    let reason = if target.name == NameKind::Alias {
        "that is an alias on another network"
    } else {
        "they do not share a network"
    };
    let finding = context
        .draft()
        .assuming_if(stack.tool.adds_networks, Assumption::Possible)
        .report_call(call, format!("{name} cannot connect to {host}, because {reason}"));
    if !target.is_in_other_stack
        && let Some(other) = stack.service(&target.service.service)
    {
        finding.related(other.name.span(), "the other service");
    }

    finding.help(help(service, call, target, stack));
    if stack.tool.adds_networks {
        finding.note("The deploy tool can add a network, for example to a service with a domain.");
    }
}

/// Returns the help that puts the calling `service` and its `target` on one network. The network of a proxy comes
/// last, because the services of other stacks can reach whatever is on it.
fn help(service: &Named<Service>, call: &ServiceCall, target: &CallTarget, stack: &Stack) -> Help {
    // The help can only name networks of a service in this stack. `choices` are those on which it has the called name.
    let called = stack.service(&target.service.service).filter(|_| !target.is_in_other_stack);
    let choices = called.map_or_default(|it| networks_with_name(it, call, target));
    let Some(called) = called.filter(|_| !choices.is_empty()) else {
        return help_without_network(service, call, target, stack);
    };

    let (of_proxy, private): (Vec<_>, Vec<_>) =
        choices.into_iter().partition(|it| is_proxy_network(it, stack));
    if !private.is_empty() {
        return join(service, private, stack);
    }
    // The called service only has the name on a proxy's networks. An alias exists nowhere else, so the caller must join
    // one of them.
    if target.name == NameKind::Alias {
        return join(service, of_proxy, stack);
    }

    // A service's own name works on any network, so prefer a private one of the caller, or a new one. Names don't
    // resolve on `host`.
    let mut of_caller = attached_network_keys(service);
    of_caller.retain(|it| *it != "host" && !is_proxy_network(it, stack));
    let first = if of_caller.is_empty() {
        SuggestedAction::JoinNetwork { service, call: Some(call), stack }.help_with_caveats(
            "declare a new network, and add it to the `networks` of both services",
        )
    } else {
        join(called, of_caller, stack)
    };
    let cost = "all services on the network of the proxy can then reach it";
    first.or(join(service, of_proxy, stack).with_cost(CostRole::Consequence, cost))
}

/// Returns the help that adds one of the networks with these `keys` to a service.
fn join(service: &Named<Service>, keys: Vec<&str>, stack: &Stack) -> Help {
    let which = if keys.len() == 1 { "" } else { "one of " };
    let name = backticked(&service.name.value);
    let keys = backticked_sorted_list(keys);
    let help = Help::naming(&name, |it| format!("add {which}{keys} to the `networks` of {it}"));
    SuggestedAction::JoinNetwork { service, call: None, stack }.help_with_caveats(help)
}

/// Returns the help for a `target` whose networks this stack does not show.
fn help_without_network(
    service: &Named<Service>,
    call: &ServiceCall,
    target: &CallTarget,
    stack: &Stack,
) -> Help {
    let name = backticked(&service.name.value);
    let help = if target.name == NameKind::Alias {
        format!("add {name} to the network that has this alias")
    } else {
        "add both services to the same network".to_owned()
    };
    let external = if target.is_in_other_stack {
        ", with `external: true` in the stack that does not create it"
    } else {
        ""
    };
    SuggestedAction::JoinNetwork { service, call: Some(call), stack }
        .help_with_caveats(help + external)
}

/// Returns the keys of the networks on which the `called` service has the name that is called.
fn networks_with_name<'a>(
    called: &'a Service,
    call: &ServiceCall,
    target: &CallTarget,
) -> Vec<&'a str> {
    if target.name != NameKind::Alias {
        return attached_network_keys(called);
    }

    let alias = call.host.trim_start_matches("tasks.");
    let with_alias = called.networks.iter().filter(|network| {
        network.value.iter().flat_map(|it| &it.aliases).any(|it| it.eq_ignore_ascii_case(alias))
    });
    with_alias.map(|it| it.name.value.as_str()).collect()
}
