//! Detects an option that your version of Traefik doesn't support.
//!
//! ## Why
//!
//! Traefik fails to start if it is given an unknown option. This often happens after an upgrade, because Traefik 2
//! enables Swarm support with `--providers.docker.swarmMode`, while Traefik 3 uses `--providers.swarm`.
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
//! Replace the Traefik 2 option with `--providers.swarm`. Traefik also needs access to the Docker API, so this example
//! sets the provider's `endpoint` to a socket proxy, a separate service that forwards requests to the Docker socket.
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
//! The rule reports misspelled options as well as options from other releases. It checks command-line flags,
//! `TRAEFIK_` variables and `traefik.yml`.
//!
//! swarm-plan knows the options up to Traefik 3.8. If your image might be newer than that, an unknown option could be
//! valid, so the finding has a lower severity, unless the option is one letter away from a known one.
//!
//! ## Source
//!
//! Traefik's "v2 to v3 migration" guide, and its reference of install configuration.

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-provider-mismatch",
    summary: "this version of Traefik does not have an option",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Stack(|stack, context| report(FaultTopic::Option, stack, context)),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
