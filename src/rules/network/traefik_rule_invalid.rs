//! Detects a Traefik router rule that is invalid or can never match a request.
//!
//! ## Why
//!
//! Traefik doesn't create a router if it can't parse the rule, and a rule that never matches leaves the route just
//! as unreachable. These mistakes are common:
//!
//! - A TCP router matches a hostname without using TLS. Traefik only learns the hostname from the TLS handshake.
//! - A rule uses Traefik 2 syntax with Traefik 3, where each matcher takes one value and `{name:pattern}` has no
//!   special meaning.
//! - A hostname includes a scheme, port or path, so it never matches a request's host.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   ledger:
//!     image: example/ledger:3.1
//!     deploy:
//!       labels:
//!         traefik.tcp.routers.ledger.rule: HostSNI(`ledger.example.com`)
//!         traefik.tcp.services.ledger.loadbalancer.server.port: "5432"
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   tenants:
//!     image: example/tenants:9.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.tenants.rule: "HostRegexp(`{tenant:[a-z]+}.example.com`)"
//!         traefik.http.services.tenants.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! For the TCP router, match every host with `*`, or enable TLS:
//!
//! ```yaml good
//! services:
//!   ledger:
//!     image: example/ledger:3.1
//!     deploy:
//!       labels:
//!         traefik.tcp.routers.ledger.rule: HostSNI(`ledger.example.com`)
//!         traefik.tcp.routers.ledger.tls: "true"
//!         traefik.tcp.services.ledger.loadbalancer.server.port: "5432"
//! ```
//!
//! For the HTTP router, set its `rulesyntax` option to `v2`, or rewrite the pattern as a regular expression for
//! Traefik 3:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   tenants:
//!     image: example/tenants:9.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.tenants.rule: "HostRegexp(`^[a-z]+\\.example\\.com$$`)"
//!         traefik.http.services.tenants.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, "v2 to v3 migration", router rule matchers, and TCP routers, `HostSNI`.

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-rule-invalid",
    summary: "Traefik cannot use the rule of a router",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::Rule, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::BREAKS };
