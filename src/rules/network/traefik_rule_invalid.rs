//! Traefik cannot use the rule of a router.
//!
//! ## Why
//!
//! Traefik does not create a router with a rule that it cannot read, or the rule matches no request. Version 3
//! changed the rules: each matcher has one value, and `{name:pattern}` has no meaning. The name of a host in
//! a TCP rule is only known with TLS.
//!
//! - No request has a host with a scheme, a port or a path.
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
//! Use TLS for the router, or match every host:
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
//! Write the rule as version 3 reads it, or add the option `rulesyntax` with the value `v2`:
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
