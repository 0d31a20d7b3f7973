//! Detects a service whose `restart` contradicts its `deploy.restart_policy`.
//!
//! ## Why
//!
//! When a service has both keys, Docker ignores `restart`. This misleads anyone who reads the file:
//! the service below says `restart: "no"`, but Swarm will always restart it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     restart: "no"
//!     deploy:
//!       restart_policy:
//!         condition: any
//! ```
//!
//! ## Fix
//!
//! Remove `restart`, and check that `condition` has the value that you want:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       restart_policy:
//!         condition: any
//! ```
//!
//! ## Details
//!
//! `check` reports this finding as info-level. `diff` and the Git hook warn about a change that introduces the problem.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/service.go`: `convertRestartPolicy`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "restart-conflict",
    summary: "`restart` and `deploy.restart_policy` are different",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports a `restart` that disagrees with `deploy.restart_policy`, which is the one that Docker uses.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let (Some(restart), Some(key)) = (&service.restart, service.key("restart")) else { return };
    let policy = service.deploy.as_ref().and_then(|it| it.restart_policy.as_ref());
    let Some(policy) = policy else { return };
    if FieldValue::of(restart).is_unknown() {
        return;
    }

    // A policy without a `condition` has Swarm's default, `any`.
    let condition = match text(policy.condition.as_ref()) {
        "" => "any",
        it => it,
    };
    // Translate `restart` into the condition that means the same. In `on-failure:3`, the number of attempts is not
    // compared.
    let condition_of_restart = match restart.value.split(':').next().unwrap_or_default() {
        "always" | "unless-stopped" => "any",
        "no" => "none",
        it => it,
    };
    if condition_of_restart == condition || FieldValue::of(&policy.condition).is_unknown() {
        return;
    }

    // With `restart: "no"` and the condition `any`, Swarm restarts a service that may be meant to end. Removing
    // `restart` would only hide that, so there is no fix for this condition.
    let patch = if condition == "any" {
        None
    } else {
        context.editable_entry_at(key.span).and_then(|it| it.remove())
    };
    let ignored = backticked(&format!("restart: {}", restart.value));
    let used = backticked(&format!("condition: {condition}"));
    let message = format!("Docker ignores {ignored}, because `deploy.restart_policy` has {used}");
    context
        .draft()
        .mild_unless_added()
        .report(key, message)
        .related(policy.place.span, "Docker uses this policy")
        .help(if condition == "any" {
            Help::from("remove `restart`").or("set `condition` if the service is meant to end")
        } else {
            "remove `restart`".into()
        })
        .fix(Patch::safe(patch, "remove `restart`").map(Fix::without_effect));
}
