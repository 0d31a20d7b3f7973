//! Detects a service that uses `start-first` for updates, but not for rollbacks.
//!
//! ## Why
//!
//! `rollback_config` doesn't inherit its settings from `update_config`. By default, a rollback stops each task
//! before it starts the replacement, which can cause the downtime that `start-first` was meant to avoid.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck: {test: [CMD, /health]}
//!     deploy:
//!       update_config: {order: start-first, failure_action: rollback}
//! ```
//!
//! ## Fix
//!
//! Set `order: start-first` in `rollback_config` too:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck: {test: [CMD, /health]}
//!     deploy:
//!       update_config: {order: start-first, failure_action: rollback}
//!       rollback_config: {order: start-first}
//! ```
//!
//! ## Source
//!
//! SwarmKit's defaults (`api/defaults/service.go`).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::UpdateOrder;

use crate::behavior::message_format::backticked;
use crate::behavior::services::{rolls_back, start_first_setting};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "rollback-config-missing",
    summary: "rollback does not use the order of the update",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a service that updates with `start-first` and rolls back on failure, but sets no `order` for the rollback.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(order) = start_first_setting(service) else { return };
    let rollback_config = service.deploy.as_ref().and_then(|it| it.rollback_config.as_ref());
    if rolls_back(service) && rollback_config.is_none_or(|it| it.order.is_none()) {
        // `order` is at `deploy.update_config.order`.
        let deploy = context.editable_entry_at(order.span()).and_then(|it| it.up()?.up());
        let new_key = ["rollback_config", "order"];
        let patch = deploy.and_then(|it| {
            it.insert(&new_key, YamlFragment::text(UpdateOrder::StartFirst.as_str()))
        });
        let message =
            format!("a rollback of {} will not use `start-first`", backticked(&service.name.value));
        context
            .report(order, message)
            .note(
                "`rollback_config` does not inherit from `update_config`, and its default is \
                 `stop-first`.",
            )
            .help("set `deploy.rollback_config.order` to `start-first`")
            .fix(Patch::risky(patch, "use `start-first` for rollbacks also"));
    }
}
