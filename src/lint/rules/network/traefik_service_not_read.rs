//! Detects a service whose labels Traefik is configured to skip.
//!
//! ## Why
//!
//! With `exposedByDefault=false`, Traefik only reads services that have the label `traefik.enable=true`. Similarly, its
//! `constraints` option limits it to services with certain labels. Traefik silently skips all other services, so
//! requests for their routes return 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://docker.example.org:2375
//!       - --providers.swarm.exposedByDefault=false
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.web.rule: Host(`web.example.org`)
//!         traefik.http.services.web.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Add the label that Traefik requires, which is `traefik.enable=true` in this example:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://docker.example.org:2375
//!       - --providers.swarm.exposedByDefault=false
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.web.rule: Host(`web.example.org`)
//!         traefik.http.services.web.loadbalancer.server.port: "8080"
//! ```
//!
//! If you don't want Traefik to expose the service, set `traefik.enable=false` instead.
//!
//! ## Source
//!
//! [Traefik and Docker Swarm](https://doc.traefik.io/traefik/reference/install-configuration/providers/swarm/).

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-service-not-read",
    summary: "Traefik does not read the labels of the service",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::NotRead, stack, context)),
    absence: Absence::Common,
    ..Rule::DEFAULT
};
