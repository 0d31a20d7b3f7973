//! Detects Traefik options that have no effect because of where they are set.
//!
//! ## Why
//!
//! Traefik reads its static configuration from only one source. It uses `traefik.yml` if that file exists,
//! otherwise its command-line flags, and otherwise environment variables. Options in the other sources are silently
//! ignored.
//!
//! ## Example
//!
//! Traefik has a command-line flag, so it ignores the variable that defines the entry point `websecure`.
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
//! Keep all options in one source. Here, replace the environment variable with a command-line flag:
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
//! ## Details
//!
//! The rule also reports options under `providers.docker` in Traefik 3, where they only apply to standalone containers.
//! To apply them to Swarm services, set them under `providers.swarm`.
//!
//! ## Source
//!
//! Traefik's manual, "Configuration Introduction": the 3 ways to define static configuration "are mutually
//! exclusive".

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-options-ignored",
    summary: "Traefik ignores some of its options",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(|stack, context| report(FaultTopic::IgnoredOptions, stack, context)),
    ..Rule::DEFAULT
};
