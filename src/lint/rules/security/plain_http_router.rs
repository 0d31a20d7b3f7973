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

/// Reports each Traefik router that listens only on the plain HTTP entry point, with neither TLS nor a redirect.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(labels) = labels_of(service, stack) else { return };
    for router in labels.of_protocol(TraefikProtocol::Http, TraefikSection::Routers) {
        let Some(entry_points) = router.node.child("entrypoints") else { continue };
        let mut entry_point_options = traefik_routing_table(stack)
            .proxies()
            .flat_map(|it| it.entry_points_of(router))
            .filter_map(|it| it.options);
        // Assume that any middleware redirects to HTTPS. Traefik's options can also give the entry point TLS or a
        // redirect.
        let may_be_encrypted = router.may_have("tls")
            || router.may_have("middlewares")
            || entry_point_options.any(|it| it.has("http.tls") || it.has("http.redirections"));

        // `web` and `http` are the customary names of the entry point without TLS.
        if matches!(entry_points.written(), "web" | "http") && !may_be_encrypted {
            let message = format!(
                "Traefik does not encrypt requests to the router {}",
                backticked(router.name())
            );
            context
                .report(entry_points.value_at.place, message)
                .help("use the entry point with TLS, such as `websecure`, or redirect to it; check its name in Traefik's options");
        }
    }
}
