//! 2 services have the same name on a network.
//!
//! ## Why
//!
//! Docker looks up names and aliases together. If 2 services have the same name on a network,
//! clients sometimes connect to one and sometimes to the other.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: example/db:4.2
//!     networks: [inner]
//!   replica:
//!     image: example/db:4.2
//!     networks:
//!       inner: {aliases: [db]}
//! networks:
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Use a different name for each service:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: example/db:4.2
//!     networks: [inner]
//!   replica:
//!     image: example/db:4.2
//!     networks:
//!       inner: {aliases: [db-replica]}
//! networks:
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! Docker's name server returns the addresses of all services that have the name.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::services::networks;
use crate::rules::words::code;
use crate::source::{Named, Span};
use crate::stack::Service;
use crate::stack::Stack;
use crate::stack::neighbors::{Neighbor, Tie, names};
use rustc_hash::FxHashMap;

pub(crate) const RULE: Rule = Rule {
    id: "alias-conflict",
    summary: "2 services have the same name on a network",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Stack(check), Check::Service(elsewhere)]),
    ..Rule::USUAL
};

fn check(stack: &Stack, found: &mut Findings) {
    let mut names: FxHashMap<(&str, &str), (&Named<Service>, Span, bool)> = FxHashMap::default();
    for service in &stack.services {
        for network in networks(service) {
            let own = (service, service.name.span(), false);
            names.insert((network, service.name.value.as_str()), own);
        }
    }
    for service in &stack.services {
        for network in &service.networks {
            let aliases = network.value.iter().flat_map(|it| &it.aliases);
            for alias in aliases.filter(|it| !it.place.is_unset()) {
                let key = (network.name.value.as_str(), alias.value.as_str());
                let Some((other, span, is_alias)) = names.get(&key) else {
                    names.insert(key, (service, alias.span(), true));
                    continue;
                };
                if other.name.value == service.name.value {
                    continue;
                }
                let finding = found.report(
                    alias,
                    format!(
                        "{} and {} are both called {} on this network",
                        code(&other.name.value),
                        code(&service.name.value),
                        code(&alias.value)
                    ),
                );
                finding
                    .related(*span, "the other name")
                    .help("use a different name for each service");
                // Services can share an alias on purpose, to migrate clients from one to the other.
                if *is_alias {
                    finding.at_most(Severity::Info);
                }
            }
        }
    }
}

/// Reports names that a service of another stack also has on the same network.
fn elsewhere(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    if stack.neighbors.0.is_empty() {
        return;
    }
    for (network, name) in names(service, stack).into_iter().filter(|it| !it.0.is_empty()) {
        let key = (network, name.to_owned());
        let has_name = |it: &&Neighbor| it.stack.services.iter().any(|it| it.names.contains(&key));
        let Some(other) = stack.neighbors.0.iter().find(has_name) else { continue };
        let aliases = service.networks.iter().filter_map(|it| it.value.as_ref());
        let alias = aliases.flat_map(|it| &it.aliases).find(|it| it.value == name);
        let at = alias.filter(|_| name != service.name.value).unwrap_or(&service.name);
        let other_stack =
            if other.stack.name.is_empty() { &other.stack.file } else { &other.stack.name };
        // Most shared networks only connect services to a proxy, which does not resolve them by
        // name.
        let is_client = |client: &Named<Service>| {
            names(client, stack).iter().any(|(network, _)| *network == key.0)
                && found.calls_of(client).iter().any(|it| it.host == name)
        };
        let is_called = stack.services.iter().any(is_client);
        let finding = found.report(
            at,
            format!(
                "a service of {} also has the name {} on this network",
                code(other_stack),
                code(name)
            ),
        );
        finding
            .note(format!("Requests on {} reach one of the 2 services.", code(&key.0)))
            .help("give the service another name, or a separate network");
        if other.tie < Tie::Nodes && !is_called {
            finding.at_most(Severity::Info);
        }
    }
}
