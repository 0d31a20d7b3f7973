//! Detects a Traefik router that has no `rule` label.
//!
//! ## Why
//!
//! An HTTP router without a rule gets Traefik's default rule, which only matches the Swarm service's name as the
//! hostname. A TCP router without a rule isn't created at all. The usual cause is that the labels for one router
//! use two different router names.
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

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-router-without-rule",
    summary: "Traefik has a router without a rule",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::NoRule, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };
