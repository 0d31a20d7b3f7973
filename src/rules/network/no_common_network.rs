//! Service cannot reach a service on a different network.
//!
//! ## Why
//!
//! Services find each other by name only on a network that both are on. Otherwise the name is
//! unknown, or it belongs to something else.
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
//! Add both services to the same network:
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
//! ## Source
//!
//! Docker manual, "Manage swarm service networks".

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::services::{has_unknown_network, networks};
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::field::{Field, could_start_with};
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "no-common-network",
    summary: "service cannot reach a service on a different network",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::USUAL };

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let own = networks(service);
    if own.contains(&"host") || has_unknown_network(service) {
        return;
    }
    for variable in service.environment.iter().filter(|it| !it.from_shell) {
        let Field::Known(value) = Field::of(&variable.value) else {
            continue;
        };
        let Some(name) = host(&value.value) else { continue };
        let Some(other) = stack.service(name).filter(|it| it.name.value != service.name.value)
        else {
            continue;
        };
        let theirs = networks(other);
        if own.iter().any(|it| theirs.contains(it)) || has_unknown_network(other) {
            continue;
        }
        // Another service on a shared network may have the name as an alias.
        let is_alias = stack.services.iter().flat_map(|it| &it.networks).any(|it| {
            let aliases = it.value.iter().flat_map(|it| &it.aliases);
            own.contains(&it.name.value.as_str())
                && aliases.into_iter().any(|it| it.value == name || could_start_with(it, name))
        });
        if is_alias {
            continue;
        }
        let finding = found
            .report(
                value,
                format!(
                    "{} cannot connect to {}, because they do not share a network",
                    code(&service.name.value),
                    code(name)
                ),
            )
            .related(other.name.span(), "the other service")
            .help("add both services to the same network");
        if stack.tool.adds_networks {
            finding
                .note("The deploy tool can add a network, for example to a service with a domain.")
                .at_most(Severity::Info);
        }
    }
}

/// Returns the host of a URL, without credentials, or of `host:port`.
pub(crate) fn host(value: &str) -> Option<&str> {
    let rest = if let Some((_, rest)) = value.split_once("://") {
        rest.split(['/', '?', ',']).next()?.rsplit('@').next()?
    } else {
        value.split_once(':')?.1.parse::<u16>().ok()?;
        value
    };
    rest.split(':').next().filter(|it| !it.is_empty())
}
