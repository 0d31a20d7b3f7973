//! Detects a service that Swarm won't roll back if an update fails.
//!
//! ## Why
//!
//! By default, Swarm pauses a failed update, which leaves some tasks on the new version and others on the old one.
//! The broken tasks restart every few seconds until you deploy again.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       replicas: 3
//!       update_config: {delay: 10s}
//! ```
//!
//! ## Fix
//!
//! Add `failure_action: rollback`, and use `monitor` to set how long Swarm watches each new task for failures:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       replicas: 3
//!       update_config: {delay: 10s, failure_action: rollback, monitor: 30s}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`); moby/moby#36782.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{known_replica_count, may_be_job, update_config_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "update-no-failure-action",
    summary: "failed update is not rolled back",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports an `update_config` without a `failure_action`, because Swarm then only pauses a failed update.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(update) = update_config_of(service).filter(|it| it.failure_action.is_none()) else {
        return;
    };
    // A single replica can't be left half updated, and Swarm refuses a job with any `update_config`.
    if known_replica_count(service).is_none_or(|it| it > 1) && !may_be_job(service) {
        let site = context.editable_entry_at(update.place.span);
        let patch =
            site.and_then(|it| it.insert(&["failure_action"], YamlFragment::text("rollback")));
        let message = format!(
            "Swarm will not roll back a failed update of {}",
            backticked(&service.name.value)
        );
        context
            .report(update.place, message)
            .note("It pauses the update: some tasks run the new version, and others the old one.")
            .help("add `failure_action: rollback`")
            .fix(Patch::risky(patch, "add `failure_action: rollback`"));
    }
}
