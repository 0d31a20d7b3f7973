//! Traefik routers or certificates conflict.
//!
//! ## Why
//!
//! Traefik has one set of names for the whole swarm. If 2 services define a router or a middleware with any
//! difference, Traefik discards both.
//!
//! - If they define the same Traefik service, it sends requests to both in turn.
//! - A router gets no requests if another one matches all of them first.
//!
//! Several instances of Traefik do not share certificates, and Let's Encrypt sometimes reaches the
//! wrong instance.
//!
//! ## Example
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
//! Use a different name for each router:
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
//! Run 1 instance, on the node that has its certificates:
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

use crate::models::traefik::Topic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-router-conflict",
    summary: "Traefik routers or certificates conflict",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Stack(|stack, found| report(Topic::Conflict, stack, found)),
        Check::Service(certificates::check),
    ]),
    formerly: &["traefik-acme-replicas"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;
