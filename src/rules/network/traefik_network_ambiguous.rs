//! Traefik can choose the wrong network.
//!
//! ## Why
//!
//! If a service is on several networks, Traefik chooses one of them, unless a label or an option
//! names it. If Traefik is not on this network itself, requests fail with `504 Gateway Timeout`.
//! The choice can change with each deploy.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!     networks: [public]
//!   web:
//!     image: example/shop:4.2
//!     networks: [public, inner]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {name: public}
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Name the network with a label, or for all services with `--providers.swarm.network`:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375", --providers.swarm.network=public]
//!     networks: [public]
//!   web:
//!     image: example/shop:4.2
//!     networks: [public, inner]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {name: public}
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, option `network`.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::reach::Proxy;
use crate::rules::services::networks;
use crate::rules::traefik::{could_have_option, has_open_label, of_service, options, router};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-ambiguous",
    summary: "Traefik can choose the wrong network",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

/// The options that set a default network, or may do so.
const DEFAULTS: &[&str] = &["providers.swarm.network", "providers.docker.network", "configfile"];

fn check(stack: &Stack, found: &mut Findings) {
    let all = Proxy::Traefik.around(stack);
    let has = |wanted: fn(&str) -> bool| all.iter().any(|it| options(it).any(|it| wanted(&it.0)));
    let could_have_default =
        DEFAULTS.iter().any(|name| all.iter().any(|it| could_have_option(it, name)));
    if could_have_default || has(is_default) {
        return;
    }
    // Without provider options, Traefik's configuration may be in another stack or in a file.
    let is_sure = has(|it| it.starts_with("providers."));
    for service in &stack.services {
        let labels = of_service(service);
        let names_network =
            labels.iter().any(|it| it.name.value.to_ascii_lowercase().ends_with(".network"));
        let Some(first) = labels.iter().find(|it| router(&it.name.value).is_some()) else {
            continue;
        };
        if names_network || has_open_label(service) || networks(service).len() < 2 {
            continue;
        }
        let finding = found.draft().assuming_if(!is_sure, Assumption::Possible).report(
            first.name.place,
            format!("Traefik does not know which network of {} to use", code(&service.name.value)),
        );
        finding.service = Some(service.name.value.clone());
        finding.note(
            "If it chooses a network that it is not on itself, requests fail with `504 Gateway \
             Timeout`.",
        );
        finding.help(
            "add the label `traefik.swarm.network=NETWORK` (Traefik 2: \
             `traefik.docker.network=NETWORK`)",
        );
    }
}

/// Returns whether an option sets the default network, or loads a file that might set it.
fn is_default(option: &str) -> bool {
    DEFAULTS.iter().any(|it| option.starts_with(it))
}
