//! Detects a `stop_signal` that isn't a valid signal.
//!
//! ## Why
//!
//! `docker stack deploy` doesn't validate the signal. The deployment succeeds, but the nodes reject
//! the service's tasks, so none of them can start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     stop_signal: SIGQIUT
//! ```
//!
//! ## Fix
//!
//! Correct the signal's name, or use its number:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     stop_signal: SIGQUIT
//! ```
//!
//! ## Source
//!
//! Moby, `daemon/container.go`: `validateContainerConfig`; moby/sys, `signal/signal_linux.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::signal::{KNOWN, is_known};

use crate::behavior::message_format::{
    backticked, closest_spelling, did_you_mean_help, spelling_fix_title,
};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-stop-signal",
    summary: "stop signal does not exist",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// Reports a `stop_signal` that doesn't exist, such as `SIGTREM`. The deploy doesn't validate it, so it succeeds, and
/// the nodes then reject every task.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(signal) = FieldValue::of(&service.stop_signal) else {
        return;
    };
    if is_known(&signal.value) {
        return;
    }

    let upper = signal.value.to_uppercase();
    let name = upper.trim_prefix("SIG");
    // Compare without the `SIG` prefix, which would make all names look similar.
    let meant = closest_spelling(name, KNOWN.iter().filter_map(|it| it.strip_prefix("SIG")));
    let meant = meant.map(|it| format!("SIG{it}"));
    let patch =
        meant.as_ref().and_then(|meant| context.editable_entry_at(signal.span())?.replace(meant));
    let message = format!(
        "no task of {} can start: unknown signal {}",
        backticked_name(service),
        backticked(&signal.value)
    );
    context
        .draft()
        .of_typo_if(patch.is_some())
        .report(signal, message)
        .help(
            meant
                .as_deref()
                .map_or_else(|| "use a signal such as `SIGTERM`".into(), did_you_mean_help),
        )
        .fix(Patch::risky(patch, spelling_fix_title(meant.as_deref())));
}
