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
//! swarm-plan knows the options up to Traefik 3.7. If your version is newer or can't be determined, an unknown
//! option is info-level, unless it closely resembles a known one.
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
