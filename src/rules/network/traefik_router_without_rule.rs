//! Traefik has a router without a rule.
//!
//! ## Why
//!
//! An HTTP router without a rule gets the default rule, which only matches the name of the service in the
//! swarm. Traefik does not create a TCP router without a rule. The usual cause is that the labels of one
//! router have 2 different names.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop-tls.tls.certresolver: le
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.tls.certresolver: le
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, option `defaultRule`, and TCP routers, `rule`.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::routing::of_stack;
use crate::rules::traefik::{options, readers_around};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-router-without-rule",
    summary: "Traefik has a router without a rule",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

fn check(stack: &Stack, found: &mut Findings) {
    let (read, _) = of_stack(stack);
    let has_default =
        readers_around(stack).any(|it| options(it.0).any(|it| it.0.contains(".defaultrule=")));
    for router in read.iter().filter(|it| it.section == "routers" && !it.may_have("rule")) {
        let of_kind = || read.iter().filter(|it| it.is(router.protocol, "routers"));
        // The labels of another service can have the rule.
        if of_kind().any(|it| it.name == router.name && it.may_have("rule")) {
            continue;
        }
        let own = &router.owner.name.value;
        let other = of_kind().find(|it| it.owner.name.value == *own && it.has("rule"));
        let is_meant = match router.protocol {
            // If the service has another router with a rule, it probably does not rely on the
            // default rule.
            "http" => other.is_some() && !has_default,
            "tcp" => true,
            _ => false,
        };
        if !is_meant {
            continue;
        }
        let finding =
            found.report(router.place(), format!("router {} has no rule", code(&router.name)));
        finding.service = Some(own.clone());
        match other {
            Some(other) => finding
                .related(other.place().span, "this router has a rule")
                .help(format!("add a `rule`, or use the name {} here also", code(&other.name))),
            None => finding.help("add a `rule`"),
        };
    }
}
