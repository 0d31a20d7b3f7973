//! Detects a Celery scheduler that runs with more than one replica.
//!
//! ## Why
//!
//! Each `celery beat` process sends every scheduled task, so with two replicas, every task runs twice. The same
//! applies to workers that use the `--beat` option.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   scheduler:
//!     image: example/shop:4.2
//!     command: celery -A shop beat
//!     deploy: {replicas: 2}
//! ```
//!
//! ## Fix
//!
//! Run the scheduler as its own service, with a single replica:
//!
//! ```yaml good
//! services:
//!   scheduler:
//!     image: example/shop:4.2
//!     command: celery -A shop beat
//!     deploy: {replicas: 1}
//! ```
//!
//! ## Source
//!
//! [Periodic tasks](https://docs.celeryq.dev/en/stable/userguide/periodic-tasks.html) in the manual of Celery.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution;
use crate::behavior::services::{backticked_name, known_replica_count};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "scheduler-many-replicas",
    summary: "several replicas of a scheduler repeat each job",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports `celery beat` with several replicas, each of which sends every scheduled task.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(count) = service.replicas() else { return };
    // This count is `None` for a service that isn't replicated, whatever its `replicas` says.
    if known_replica_count(service).is_none_or(|it| it < 2) {
        return;
    }

    let words = execution::command_words(service);
    let mut arguments = words.iter().skip_while(|it| it.rsplit('/').next() != Some("celery"));
    // RedBeat takes a lock, so only one of its processes sends tasks.
    let has_lock = words.iter().any(|it| it.to_ascii_lowercase().contains("redbeat"));
    if !has_lock && arguments.any(|it| matches!(it.as_str(), "beat" | "--beat" | "-B")) {
        let message = format!(
            "{} will send each scheduled task {} times",
            backticked_name(service),
            count.value
        );
        context
            .report(count, message)
            .help("run `celery beat` as a separate service with 1 replica");
    }
}
