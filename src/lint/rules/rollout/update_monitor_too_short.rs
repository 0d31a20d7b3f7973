//! Detects an automatic rollback that only catches crashes in the first 5 seconds.
//!
//! ## Why
//!
//! Swarm only considers an update failed if a new task exits within the `monitor` period, which is 5 seconds by
//! default. Without a health check, a version that takes longer to crash won't be rolled back.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       update_config: {failure_action: rollback}
//! ```
//!
//! ## Fix
//!
//! Add a health check, or set `monitor` to a period that is long enough for a broken version to crash:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       update_config: {failure_action: rollback, monitor: 1m}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`) ignores a crash after `monitor`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{
    has_known_healthcheck, is_official, may_start_first, resolved_image_text, rolls_back,
    update_config_of,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "update-monitor-too-short",
    summary: "Swarm rolls back only if a new version crashes within 5s",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

/// The default of `update_config.monitor`, in nanoseconds.
const MONITOR: i64 = 5_000_000_000;

/// Reports `failure_action: rollback` if Swarm watches a new task for only the default 5 seconds.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !rolls_back(service) {
        return;
    }
    let Some(update) = update_config_of(service) else { return };
    let Some(action) = &update.failure_action else { return };

    // Swarm extends the monitoring period to one second more than `delay`.
    let waits = FieldValue::of(&update.delay).may_be(|it| *it >= MONITOR);
    let may_watch_longer = waits || !service.update_monitor().is_absent();
    // With a health check, Swarm also waits until the task is healthy.
    if may_watch_longer || has_known_healthcheck(service, stack) {
        return;
    }
    if is_asked_for_check(service) {
        return;
    }

    let update = context.editable_entry_at(action.span()).and_then(|it| it.up());
    let patch = update.and_then(|it| it.insert(&["monitor"], YamlFragment::text("1m")));
    context
        .report(action, "Swarm will not roll back if the new version crashes after more than 5s")
        .help("add `monitor: 1m`, or a `healthcheck`")
        .fix(Patch::risky(patch, "add `monitor: 1m`"));
}

/// Whether the service is left to `service-without-healthcheck`, which asks for a check at the same location.
fn is_asked_for_check(service: &Service) -> bool {
    resolved_image_text(service).is_some_and(is_official)
        && service.healthcheck.is_none()
        && !may_start_first(service)
}
