//! Detects Traefik routers, middlewares or services that conflict with each other, and Traefik replicas that each
//! request their own certificates.
//!
//! ## Why
//!
//! The names in Traefik labels are shared by the whole swarm. Copying labels from one service to another can
//! therefore cause several problems:
//!
//! - If two services define a router or middleware with the same name but different settings, Traefik discards
//!   both.
//! - If two services define the same Traefik service, Traefik balances requests between them.
//! - If a router with higher priority matches all of another router's requests, the second router is never used.
//! - If that second router has a login or an IP address filter, and the first leads to the same server without one, the
//!   protected pages are public. Without a `priority`, adding a host name to the open router's rule is enough for this.
//!   A middleware whose definition wasn't found counts only if its whole name says what it is, as `authelia@file` does.
//!
//! Running several Traefik replicas causes a different conflict. The replicas don't share certificates, and a Let's
//! Encrypt challenge might reach the wrong replica.
//!
//! ## Example
//!
//! Both of these services define a router named `web`:
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.web.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//!   blog:
//!     image: example/blog:1.9
//!     deploy:
//!       labels:
//!         traefik.http.routers.web.rule: Host(`blog.example.com`)
//!         traefik.http.services.blog.loadbalancer.server.port: "8080"
//! ```
//!
//! Each of these three replicas requests its own certificates:
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --certificatesresolvers.le.acme.tlschallenge=true
//!     deploy:
//!       replicas: 3
//! ```
//!
//! ## Fix
//!
//! For the first example, give each router a unique name.
//!
//! ```yaml good
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//!   blog:
//!     image: example/blog:1.9
//!     deploy:
//!       labels:
//!         traefik.http.routers.blog.rule: Host(`blog.example.com`)
//!         traefik.http.services.blog.loadbalancer.server.port: "8080"
//! ```
//!
//! For the second example, run a single replica. Store its certificates in a volume, and keep it on the node that has
//! that volume.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --certificatesresolvers.le.acme.tlschallenge=true
//!       - --certificatesresolvers.le.acme.storage=/data/acme.json
//!     volumes: [certificates:/data]
//!     deploy:
//!       placement:
//!         constraints: [node.labels.certificates == true]
//! volumes:
//!   certificates: {}
//! ```
//!
//! ## Source
//!
//! Traefik logs "Router defined multiple times with different configurations"
//! (`pkg/provider/configuration.go`). Its manual, on Let's Encrypt, rules out several instances, since a
//! challenge can arrive at any of them. Reported in traefik/traefik#7738.

mod certificates;

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-router-conflict",
    summary: "Traefik routers or certificates conflict",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Stack(|stack, context| report(FaultTopic::Conflict, stack, context)),
        Check::Service(certificates::check),
    ]),
    formerly: &["traefik-acme-replicas"],
    ..Rule::DEFAULT
};
