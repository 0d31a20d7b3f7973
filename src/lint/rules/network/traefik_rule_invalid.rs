//! Detects a Traefik router rule that is invalid or can never match a request.
//!
//! ## Why
//!
//! A router's rule says which requests it handles. If Traefik can't parse the rule, or the rule never matches, the
//! route is unreachable even though the deployment succeeds.
//!
//! ## Example
//!
//! This TCP router matches a hostname, but doesn't use TLS. Traefik can only learn the hostname of a TCP connection
//! from the TLS handshake.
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
//! This HTTP router uses Traefik 2's `{name:pattern}` syntax, which has no special meaning in Traefik 3.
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
//! For the TCP router, enable TLS, as shown here. If its clients don't use TLS, replace the hostname with `*` to match
//! every connection.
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
//! For the HTTP router, rewrite the pattern as a plain regular expression, as shown here. Alternatively, keep the old
//! syntax by setting the router's `rulesyntax` option to `v2`.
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
//! ## Details
//!
//! The rule also reports a hostname that includes a scheme, port or path, and a Traefik 3 matcher that has more than
//! one value.
//!
//! ## Source
//!
//! Traefik's manual, "v2 to v3 migration", router rule matchers, and TCP routers, `HostSNI`.

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-rule-invalid",
    summary: "Traefik cannot use the rule of a router",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::Rule, stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
