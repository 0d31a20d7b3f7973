//! Service has no health check.
//!
//! ## Why
//!
//! Without a health check, Swarm treats a task as healthy as soon as its process starts. With `start-first` it
//! then stops the old task, even if the new one cannot answer yet. It never rolls back a version that starts but
//! does not work.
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
//! Check what the clients of the service need:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost/"]
//!       interval: 10s
//!     deploy:
//!       update_config: {order: start-first, failure_action: rollback}
//! ```
//!
//! This is info. In the change that adds it, it is a warning if an update relies on the check, and the Dockerfile
//! or the registry shows that your own image has none.
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`): a task with a health check counts
//! as running only when it is healthy. Docker's official images do not define a health check.

mod absent;
mod disabled;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "service-without-healthcheck",
    summary: "service has no health check",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(absent::check), Check::Service(disabled::check)]),
    formerly: &["healthcheck-disabled"],
    covered_by: &[
        super::quorum_update_without_pause::RULE.id,
        super::single_writer_start_first::RULE.id,
        super::update_monitor_too_short::RULE.id,
    ],
    is_of_absence: true,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::STOPS_NOTHING };
