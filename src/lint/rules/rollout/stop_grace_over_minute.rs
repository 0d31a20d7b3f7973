//! Detects a `stop_grace_period` that is longer than Swarm will wait for the old task.
//!
//! ## Why
//!
//! During a `stop-first` update, or when you drain a node, Swarm waits at most one minute for the old task to stop.
//! With a longer grace period, the new task can start while the old one is still shutting down, and both might
//! write to the same volume.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     stop_grace_period: 2m
//!     volumes: ["data:/var/lib/postgresql/data"]
//! volumes: {data: {}}
//! ```
//!
//! ## Fix
//!
//! Reduce `stop_grace_period` to one minute or less, unless two tasks can safely run at the same time:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     stop_grace_period: 1m
//!     volumes: ["data:/var/lib/postgresql/data"]
//! volumes: {data: {}}
//! ```
//!
//! ## Details
//!
//! `check` reports this finding as info-level. `diff` and the Git hook warn about a change that introduces the problem.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/restart/restart.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Mount;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::is_writable;
use crate::behavior::services::may_start_first;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "stop-grace-over-minute",
    summary: "new task can start while the old one is still stopping",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    can_be_info: true,
    in_table: Some("old and new tasks can overlap"),
    ..Rule::DEFAULT
};

/// The longest time that Swarm waits for an old task before it starts the new one, in nanoseconds.
const MAX_WAIT: i64 = 60_000_000_000;

fn check(service: &Named<Service>, _stack: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(grace) = service.stop_grace_period() else { return };
    if grace.value <= MAX_WAIT {
        return;
    }

    let name = backticked(&service.name.value);
    let message = format!(
        "Swarm will start a new task of {name} after 1m, even if the old one is still stopping"
    );
    let writes = service.volumes.iter().any(writes_data);

    // Overlapping tasks are harmless if they write no shared data, and intended with `start-first`.
    let is_harmless = !writes || may_start_first(service);
    let finding = context
        .draft()
        .mild_unless_added()
        .downgrade_if(is_harmless, Severity::Info)
        .report(grace, message);
    finding.help("make sure that 2 tasks can run at the same time, or use `1m`, after which the old one is killed");
}

fn writes_data(mount: &Mount) -> bool {
    let has_source = mount.source.as_ref().is_some_and(|it| !it.value.is_empty());
    // A socket holds no data.
    let is_socket =
        mount.source.as_ref().is_some_and(|it| it.value.rsplit('.').next() == Some("sock"));
    has_source && is_writable(mount) && !is_socket
}
