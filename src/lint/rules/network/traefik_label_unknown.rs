//! Detects a Traefik label that Traefik doesn't recognize.
//!
//! ## Why
//!
//! A single unknown option makes Traefik ignore all of the service's labels. Traefik logs "field not found", and
//! requests for the service's routes return 404. Traefik 2 and 3 also ignore labels from version 1, such as
//! `traefik.frontend.rule`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoint: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Correct the label's name. Here, `entrypoint` should be `entrypoints`:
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
//! swarm-plan knows the options up to Traefik 3.8. A label that is one letter away from a known one is an error with any
//! version. Another unknown label is a warning or info-level if your tag can mean a
//! [later release](../limits.md#known-releases), or if the version can't be determined.
//!
//! ## Source
//!
//! Traefik's manual, FAQ: "What does the 'field not found' error mean?"

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-label-unknown",
    summary: "Traefik does not know a label of the service",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(|stack, context| report(FaultTopic::Label, stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
