//! Detects a Traefik configuration file that Traefik can't load.
//!
//! ## Why
//!
//! Docker doesn't look inside a config, so the deployment succeeds even if Traefik can't read the file. If
//! `traefik.yml` has a syntax error or a duplicate key, or sets no options, Traefik won't start.
//!
//! A mistake in a dynamic configuration file, which defines routers and middlewares, doesn't stop Traefik. Instead,
//! Traefik ignores every file in that directory, and their routes don't work.
//!
//! ## Example
//!
//! In this `traefik.yml`, `websecure` is indented incorrectly.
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
//! In a dynamic configuration file, an unknown key is also a mistake. So is invalid Go template syntax, even inside a
//! comment, because Traefik reads these files as templates.
//!
//! The finding is at most a warning if a script or the container could rewrite the file before Traefik reads it.
//!
//! ## Source
//!
//! Measured with Traefik 2.11.2 and 3.7.1.

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-file-invalid",
    summary: "Traefik cannot read one of its files",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Stack(|stack, context| report(FaultTopic::File, stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
