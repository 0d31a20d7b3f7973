//! HTTP router leads to a port that does not speak HTTP.
//!
//! ## Why
//!
//! An HTTP router accepts only HTTP. Clients of a database or a message broker cannot connect through it,
//! and browsers get `502 Bad Gateway`.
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
//! Remove the labels if only other services use the server. Otherwise set a password, and use a TCP
//! router with its own entry point:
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

use swarm_plan_core::image::serving;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::routing::definitions;
use crate::rules::services::{known, named};
use crate::rules::traefik::first_router;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-protocol-mismatch",
    summary: "HTTP router leads to a port that does not speak HTTP",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

/// The protocols of known servers that are not based on HTTP.
const NOT_HTTP: &[&str] = &[
    "AMQP",
    "Cassandra",
    "Kafka",
    "LDAP",
    "MongoDB",
    "MySQL",
    "PostgreSQL",
    "Redis",
    "SQL Server",
    "ZooKeeper",
    "memcached",
];

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    if first_router(service).is_none() {
        return;
    }
    let all = definitions(service);
    if !all.iter().any(|it| it.is("http", "routers")) {
        return;
    }
    let services = all.iter().filter(|it| it.is("http", "services"));
    for port in services.filter_map(|it| it.value("loadbalancer.server.port")) {
        let Ok(number) = port.value.parse() else { continue };
        let product = known(service).map(|it| it.product).or_else(|| serving(number));
        if let Some(product) =
            product.filter(|it| it.ports.contains(&number) && NOT_HTTP.contains(&it.speaks))
        {
            found
                .report(
                    port,
                    format!(
                        "Traefik sends HTTP to port {number} of {}, which speaks {}",
                        named(service),
                        product.speaks
                    ),
                )
                .help("remove the router, or use a TCP router: `traefik.tcp.routers.NAME`");
        }
    }
}
