//! Traefik ignores some of its options.
//!
//! ## Why
//!
//! Traefik reads its options from one place: from its file `traefik.yml`, else from the command, else from
//! variables. It ignores the other places and prints no warning.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!     environment:
//!       TRAEFIK_ENTRYPOINTS_WEBSECURE_ADDRESS: ":443"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://socket:2375
//!       - --entrypoints.websecure.address=:443
//! ```
//!
//! In Traefik 3, the options under `providers.docker` apply to containers only. Services need the same
//! options under `providers.swarm`.
//!
//! ## Source
//!
//! Traefik's manual, "Configuration Introduction": the 3 ways to define static configuration "are mutually
//! exclusive".

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-options-ignored",
    summary: "Traefik ignores some of its options",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::IgnoredOptions, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;
