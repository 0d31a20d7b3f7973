//! Detects a reference to a Traefik entry point that isn't defined.
//!
//! ## Why
//!
//! If a router's entry point doesn't exist, Traefik logs an error and ignores the router, so requests for that
//! route return 404. If a certificate challenge needs the missing entry point, the certificate is never issued.
//!
//! ## Example
//!
//! This router uses the entry point `web`, but Traefik only defines `http`:
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm, "--entrypoints.http.address=:80"]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example`)
//!         traefik.http.routers.shop.entrypoints: web
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Change the label to the name that Traefik's options define:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm, "--entrypoints.http.address=:80"]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example`)
//!         traefik.http.routers.shop.entrypoints: http
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Details
//!
//! Entry point names are case-sensitive. Each missing entry point is reported once, even if several routers use it.
//!
//! ## Source
//!
//! [EntryPoints](https://doc.traefik.io/traefik/routing/entrypoints/)

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, ChangeRole, Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::{report, report_further_routers};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-entrypoint-unknown",
    summary: "Traefik does not have the entry point",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Stack(|stack, context| report(FaultTopic::EntryPoint, stack, context)),
        Check::Change(report_further_routers),
    ]),
    in_change: ChangeRole::Repository,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};
