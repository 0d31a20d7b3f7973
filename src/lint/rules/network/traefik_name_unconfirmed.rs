//! Detects a change that starts using a Traefik entry point or middleware that might not exist.
//!
//! ## Why
//!
//! Traefik disables a router whose entry point or middleware doesn't exist, so requests for that route return 404.
//!
//! swarm-plan normally checks these names against Traefik's configuration. If it can't read that configuration, it
//! looks for likely typos instead: a name that none of your labels used before, and that replaces or resembles one that
//! they did.
//!
//! ## Example
//!
//! This change accidentally turns `websecure` into `wbsecure`.
//!
//! ```yaml old.yml
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: wbsecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Correct `wbsecure` to `websecure`. If a new name is intentional, make sure that Traefik defines it before you
//! deploy:
//!
//! ```yaml good
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Details
//!
//! The finding only appears for the change that introduces the name.
//!
//! ## Source
//!
//! Measured with Traefik 2.11.2 and 3.7.1.

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::unconfirmed::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-name-unconfirmed",
    summary: "Traefik might not have a name that the change starts to use",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(|diff, deployment, context| report(diff, deployment.stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
