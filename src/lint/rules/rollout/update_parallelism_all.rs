//! Detects update settings that stop all of a service's replicas at the same time.
//!
//! ## Why
//!
//! With the default `order: stop-first`, `parallelism` is the number of tasks that Swarm stops together. If it is
//! 0, or at least the number of replicas, Swarm stops them all, and the service is down until the new tasks are
//! running.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       replicas: 3
//!       update_config: {parallelism: 3}
//! ```
//!
//! ## Fix
//!
//! Lower `parallelism` so that some replicas keep running, or use `order: start-first`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       replicas: 3
//!       update_config: {parallelism: 1}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`): with parallelism 0 it updates all
//! tasks at the same time.

use swarm_plan_core::plan::diff::{Diff, Outcome};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{known_replica_count, may_start_first};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "update-parallelism-all",
    summary: "update stops all replicas at the same time",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[Check::Service(check), Check::Change(check_update)]),
    in_change: ChangeRole::Intentional,
    in_table: Some("all tasks are replaced at once"),
    ..Rule::DEFAULT
};

/// Reports the services that this deploy takes down in that way.
fn check_update(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let restarted =
        diff.changes().filter(|it| it.outcome == Outcome::Restart && it.replaced() == it.tasks);
    for service in restarted.filter_map(|it| deployment.stack.service(it.key.as_ref()?)) {
        check(service, deployment.stack, context);
    }
}

/// Reports a service with several replicas whose `parallelism` makes an update stop them all together.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(count) = known_replica_count(service).filter(|it| *it > 1) else { return };
    let FieldValue::Known(at_once) = service.update_parallelism() else { return };
    // With `order: start-first`, the old tasks keep running until the new ones have started.
    if !may_start_first(service) && (at_once.value == 0 || at_once.value >= count) {
        let name = backticked(&service.name.value);
        let message =
            format!("an update will take all {count} replicas of {name} down at the same time");
        let patch = context.editable_entry_at(at_once.span()).and_then(|it| it.write("1"));
        let finding = context.report(at_once, message);
        finding.service = Some(service.name.value.clone());
        finding.help("use `parallelism: 1`, or `order: start-first`");
        finding.fix(Patch::risky(patch, "use `parallelism: 1`"));
        if at_once.value == 0 {
            finding.note("`parallelism: 0` means all replicas.");
        }
    }
}
