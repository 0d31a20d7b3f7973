//! Detects a service that has both `traefik.docker` and `traefik.swarm` labels.
//!
//! ## Why
//!
//! Traefik ignores a service that has labels for both providers. It logs "both Docker and Swarm labels are
//! defined", and requests for the service's routes return 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.docker.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Fix
//!
//! Use the same prefix for both labels. Here, rename `traefik.docker.network` to `traefik.swarm.network`:
//!
//! ```yaml good
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.swarm.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Source
//!
//! Traefik 3.7.9, `pkg/provider/docker/shared_labels.go`. Traefik 2 does not know `traefik.swarm`.

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-labels-mixed",
    summary: "service has labels for both providers of Traefik",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::MixedLabels, stack, context)),
    ..Rule::DEFAULT
};
