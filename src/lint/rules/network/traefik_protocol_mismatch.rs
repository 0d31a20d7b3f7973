//! Detects a Traefik HTTP router that forwards requests to a port which expects a different protocol.
//!
//! ## Why
//!
//! An HTTP router only handles HTTP. Clients of a database or message broker can't connect through it, and browsers
//! get `502 Bad Gateway`.
//!
//! A similar problem occurs if the port requires TLS, as Portainer's port 9443 does. Traefik sends plain HTTP
//! unless you set the `loadbalancer.server.scheme` label to `https`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:8.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.cache.rule: Host(`cache.example.org`)
//!         traefik.http.services.cache.loadbalancer.server.port: "6379"
//! ```
//!
//! ## Fix
//!
//! If only other services use Redis, remove the labels. Otherwise, use a TCP router as shown here. Before you
//! deploy it, also set a Redis password and give the router its own entry point:
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:8.2
//!     deploy:
//!       labels:
//!         traefik.tcp.routers.cache.rule: HostSNI(`*`)
//!         traefik.tcp.services.cache.loadbalancer.server.port: "6379"
//! ```
//!
//! ## Source
//!
//! [TCP routers](https://doc.traefik.io/traefik/reference/routing-configuration/tcp/routing/router/).

use swarm_plan_core::image::program::{Program, Protocol};
use swarm_plan_core::image::{program_for_image, serving};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::listening::may_name_port;
use crate::behavior::services::backticked_name;
use crate::behavior::traefik::{self, TraefikSection, labels_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::known_or_base;
use crate::rules::shared::listening::may_use_tls;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-protocol-mismatch",
    summary: "HTTP router leads to a port that does not speak HTTP",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports an HTTP router whose backend port speaks another protocol, such as `loadbalancer.server.port=5432` for
/// `postgres`, or plain HTTP to a port that needs TLS.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(labels) = labels_of(service, stack) else { return };
    let objects = |section| labels.of_protocol(traefik::TraefikProtocol::Http, section);
    if objects(TraefikSection::Routers).next().is_none() {
        return;
    }

    let known = known_or_base(service, stack);
    for balancer in objects(TraefikSection::Services) {
        let Some(port) = balancer.node.get("loadbalancer.server.port") else { continue };
        let Ok(number) = port.written().parse() else { continue };
        // For an unknown image, the port suggests the program, as 5432 does PostgreSQL.
        let guess_by_port = || program_for_image(serving(number)?.names.first()?);
        let Some(server) = known.map(|it| it.program()).or_else(guess_by_port) else { continue };

        let target = format!("port {number} of {}", backticked_name(service));
        let scheme = balancer.node.text_at("loadbalancer.server.scheme");
        let sends_plain_http =
            scheme == Some("http") || !balancer.may_have("loadbalancer.server.scheme");
        // TLS can be configured, so trust the table of programs only for the original image, and only if the
        // service's own settings don't mention the port.
        let has_default_setup =
            known.is_some_and(|it| !it.is_copy()) && !may_name_port(service, number);
        let label = format!("traefik.http.services.{}.loadbalancer.server.scheme", balancer.name());

        let speaks_only_http = || has_default_setup && !may_use_tls(service, server);
        // `Native` is a protocol other than HTTP, which no `scheme` can repair. The other two cases depend on whether
        // the port uses TLS, so they need the default setup.
        let (message, help): (_, Help) = match server.protocol(number) {
            Some(Protocol::Native) => (
                format!("Traefik sends HTTP to {target}, which speaks {}", server.speaks),
                Help::from("remove the router").or("use a TCP router: `traefik.tcp.routers.NAME`"),
            ),
            Some(Protocol::Https) if sends_plain_http && has_default_setup => (
                format!("Traefik sends plain HTTP to {target}, which speaks only TLS"),
                tls_help(server, &label).into(),
            ),
            Some(Protocol::Http) if scheme == Some("https") && speaks_only_http() => (
                format!("Traefik uses TLS for {target}, which speaks plain HTTP"),
                format!("remove the label `{label}`").into(),
            ),
            _ => continue,
        };
        context.report(port.value_at.place, message).help(help);
    }
}

/// Says how to reach a program whose port speaks only TLS. `label` is the one for the scheme.
fn tls_help(program: &Program, label: &str) -> String {
    match program.ports.iter().find(|it| it.speaks == Protocol::Http) {
        Some(plain) if program.other_ports.is_some() => {
            format!("use port {}, which speaks HTTP", plain.number)
        }
        _ => format!("add the label `{label}=https`, and let Traefik trust the certificate"),
    }
}
