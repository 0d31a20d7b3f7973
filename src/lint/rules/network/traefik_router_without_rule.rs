//! Detects a Traefik router that has no `rule` label.
//!
//! ## Why
//!
//! A router's rule says which requests it handles. Without one, an HTTP router only matches requests whose hostname is
//! the Swarm service's name, and a TCP router isn't created at all. The router's other settings, such as TLS, therefore
//! never apply to your site. This usually happens when labels that were meant for one router use two different names.
//!
//! ## Example
//!
//! These labels define two routers, `shop` and `shop-tls`, and only the first has a rule:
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
//! Use the same router name in both labels:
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

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-router-without-rule",
    summary: "Traefik has a router without a rule",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::NoRule, stack, context)),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};
