//! Detects a Traefik configuration file that Traefik can't load.
//!
//! ## Why
//!
//! Traefik fails to start if its `traefik.yml` has a syntax error, has a duplicate key, or sets no options. If a
//! dynamic configuration file has such a mistake or an unknown key, Traefik loads none of the files in that
//! directory.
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
//! Correct the line that the finding points to. Here, `websecure` needs the same indentation as `web`:
//!
//! ```yaml traefik.yml good
//! entryPoints:
//!   web:
//!     address: ":80"
//!   websecure:
//!     address: ":443"
//! ```
//!
//! ## Details
//!
//! Traefik treats dynamic configuration files as Go templates, so template syntax counts even inside comments.
//!
//! The finding is at most a warning if a script or the container could rewrite the file before Traefik reads it.
//!
//! ## Source
//!
//! Measured with Traefik 2.11.2 and 3.7.1.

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
