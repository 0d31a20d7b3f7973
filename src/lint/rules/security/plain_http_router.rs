//! Detects a Traefik router that serves plain HTTP without TLS.
//!
//! ## Why
//!
//! Anyone between the client and your server can read or modify unencrypted traffic, including passwords and
//! cookies.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: web
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Move the router to your HTTPS entry point, and give it a certificate resolver. Replace `websecure` and `main`
//! with the names from your Traefik configuration:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.routers.shop.tls.certresolver: main
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, routers and TLS.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::traefik::{TraefikProtocol, TraefikSection, labels_of, traefik_routing_table};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "plain-http-router",
    summary: "Traefik router does not use TLS",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(labels) = labels_of(service, stack) else { return };
    for router in labels.of_protocol(TraefikProtocol::Http, TraefikSection::Routers) {
        let Some(list) = router.node.child("entrypoints") else { continue };
        let mut points = traefik_routing_table(stack)
            .proxies()
            .flat_map(|it| it.entry_points_of(router))
            .filter_map(|it| it.options);
        let is_handled = router.may_have("tls")
            || router.may_have("middlewares")
            || points.any(|it| it.has("http.tls") || it.has("http.redirections"));

        if matches!(list.written(), "web" | "http") && !is_handled {
            let message = format!(
                "Traefik does not encrypt requests to the router {}",
                backticked(router.name())
            );
            context
                .report(list.value_at.place, message)
                .help("use the entry point with TLS, such as `websecure`, or redirect to it; check its name in Traefik's options");
        }
    }
}
