//! Detects labels that are set on a service's containers, although the tool that needs them reads service labels.
//!
//! ## Why
//!
//! Docker applies `labels` to a service's containers, and `deploy.labels` to the service itself. In a swarm,
//! Traefik, swarm-cronjob, Shepherd and Docker Flow Proxy only read `deploy.labels`.
//!
//! ## Example
//!
//! Traefik ignores these labels, so requests for the site return `404 page not found`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     labels:
//!       traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!       traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! swarm-cronjob ignores these labels, so the backup never runs:
//!
//! ```yaml bad
//! services:
//!   backup:
//!     image: example/backup:2.3
//!     labels:
//!       swarm.cronjob.enable: "true"
//!       swarm.cronjob.schedule: "0 3 * * *"
//!     deploy:
//!       replicas: 0
//! ```
//!
//! ## Fix
//!
//! In both examples, move the labels to `deploy.labels`. For `web`, the change looks like this:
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
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider: Traefik reads the labels of the service, not of the
//! container. The manuals of crazy-max/swarm-cronjob, containrrr/shepherd and Docker Flow Proxy.

mod caddy;
mod programs;
mod traefik;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "service-labels-wrong-level",
    summary: "labels of the service are in the wrong place",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Service(caddy::check),
        Check::Service(programs::check),
        Check::Service(traefik::check),
    ]),
    formerly: &["traefik-labels-wrong-level"],
    can_be_info: true,
    can_rise_to: Some(Severity::Error),
    ..Rule::DEFAULT
};
