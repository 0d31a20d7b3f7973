//! Detects a service that has Traefik labels but doesn't tell Traefik which port to use.
//!
//! ## Why
//!
//! In a swarm, Traefik can't detect a service's port. Without a port label, it logs "port is missing" and ignores
//! the service. It also drops any middlewares that the service defines, which disables every router that uses them.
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
//! ```
//!
//! ## Fix
//!
//! Add a label with the port that the application listens on inside its container:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! The label is required even if the router uses `api@internal`. In that case, any port number works.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, "Port Detection"; traefik/traefik#5732.

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-missing-port",
    summary: "Traefik does not know the port of the service",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::NoPort, stack, context)),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};
