//! This version of Traefik does not have an option.
//!
//! ## Why
//!
//! Traefik does not start with an option that it does not know. Version 2 finds the services of a
//! swarm with `--providers.docker.swarmMode`, and version 3 with `--providers.swarm`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.docker.swarmMode=true]
//! ```
//!
//! ## Fix
//!
//! Use the option of your version:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   socket:
//!     image: example/socket-proxy:1.0
//! ```
//!
//! ## Details
//!
//! Misspelled options and those of other releases are reported too, also in `TRAEFIK_` variables and in
//! `traefik.yml`. The releases up to 3.7 are known, so a misspelling is milder if the tag can be newer.
//!
//! ## Source
//!
//! Traefik's "v2 to v3 migration" guide, and its reference of install configuration.

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-provider-mismatch",
    summary: "this version of Traefik does not have an option",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::Option, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::STOPS_TASKS };
