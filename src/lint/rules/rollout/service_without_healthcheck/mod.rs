//! Detects a service that has no health check.
//!
//! ## Why
//!
//! Without a health check, Swarm considers a task healthy as soon as its process starts. During a `start-first`
//! update, Swarm will stop the old task even if the new task isn't ready for requests.
//!
//! Swarm also can't detect a release that starts but doesn't work, so it won't roll that release back.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       update_config: {order: start-first}
//! ```
//!
//! Disabling the image's own health check has the same effect:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck: {disable: true}
//!     deploy:
//!       update_config: {order: start-first}
//! ```
//!
//! ## Fix
//!
//! Add a health check that succeeds only when the service can handle requests.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost/"]
//!       interval: 10s
//!     deploy:
//!       update_config: {order: start-first}
//! ```
//!
//! ## Details
//!
//! `diff` and the Git hook warn about a change that leaves a service relying on a health check that it doesn't have.
//! They only do so if the image's Dockerfile or registry confirms that it has none. In all other cases, the finding is
//! info-level, because the image might have its own health check.
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`): a task with a health check counts
//! as running only when it is healthy. Docker's official images do not define a health check.

mod absent;
mod disabled;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "service-without-healthcheck",
    summary: "service has no health check",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[Check::Service(absent::check), Check::Service(disabled::check)]),
    formerly: &["healthcheck-disabled"],
    covered_by: &[
        super::quorum_update_without_pause::RULE.id,
        super::single_writer_start_first::RULE.id,
        super::update_monitor_too_short::RULE.id,
    ],
    absence: Absence::Common,
    can_be_info: true,
    ..Rule::DEFAULT
};
