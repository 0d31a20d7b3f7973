//! Traefik cannot read one of its files.
//!
//! ## Why
//!
//! Traefik does not start if its `traefik.yml` has a syntax error, a repeated key or no option. With one such
//! mistake or an unknown key in a file of routes, it loads no file of that directory.
//!
//! - A file of routes is a Go template, also in its comments.
//! - If a script or the container can rewrite the file, this is at most a warning.
//!
//! ## Example
//!
//! ```yaml traefik.yml
//! entryPoints:
//!   web:
//!     address: ":80"
//!  websecure:
//!     address: ":443"
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     configs: [{source: options_v1, target: /etc/traefik/traefik.yml}]
//! configs:
//!   options_v1: {file: ./traefik.yml}
//! ```
//!
//! ## Fix
//!
//! Correct the line that the finding names:
//!
//! ```yaml traefik.yml good
//! entryPoints:
//!   web:
//!     address: ":80"
//!   websecure:
//!     address: ":443"
//! ```
//!
//! ## Source
//!
//! The recorded answers of Traefik 2.11.2 and 3.7.1.

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-file-invalid",
    summary: "Traefik cannot read one of its files",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::File, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::STOPS_TASKS };
