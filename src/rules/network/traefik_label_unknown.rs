//! Traefik does not know a label of the service.
//!
//! ## Why
//!
//! One unknown option makes Traefik ignore all labels of the service, so its addresses answer 404. The
//! log of Traefik shows "field not found". Traefik 2 and 3 also ignore labels of version 1, such as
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
//! The options up to Traefik 3.7 are known. If Traefik is newer, or its version is not known, an unknown
//! option is only an info, unless it nearly matches a known one.
//!
//! ## Source
//!
//! Traefik's manual, FAQ: "What does the 'field not found' error mean?"

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-label-unknown",
    summary: "Traefik does not know a label of the service",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::Label, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::BREAKS };
