//! Detects a Traefik router that refers to something undefined, such as a service or middleware.
//!
//! ## Why
//!
//! Traefik disables a router whose service or middleware doesn't exist. The deployment succeeds, but requests for
//! that route return 404.
//!
//! ## Example
//!
//! This router refers to the Traefik service `photos`, but the labels define `photos-web`:
//!
//! ```yaml bad
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Fix
//!
//! Correct the name, or add the missing definition:
//!
//! ```yaml good
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos-web
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Details
//!
//! A service or middleware is also undefined if Traefik skips the labels that define it. Traefik does so for a Swarm
//! service with `traefik.enable=false`. With `exposedByDefault=false`, it also skips those without
//! `traefik.enable=true`.
//!
//! The finding is an error if the name is certainly undefined, such as a `NAME@file` that appears in none of
//! Traefik's dynamic configuration files. It is a warning if a stack in another repository could define the name.
//!
//! ## Source
//!
//! Traefik's manual, HTTP routers, `service` and `middlewares`, and "Provider namespace". Its log shows
//! "the service … does not exist", "middleware … does not exist" or "cannot be linked automatically with
//! multiple Services".

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-reference-unknown",
    summary: "router uses what Traefik does not have",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::Reference, stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    absence: Absence::Specific,
    can_rise_to: Some(Severity::Error),
    ..Rule::DEFAULT
};
