//! Detects a `working_dir` that isn't an absolute path.
//!
//! ## Why
//!
//! `docker stack deploy` accepts a relative path, but the nodes reject the service's tasks, so none
//! of them can start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     working_dir: app
//! ```
//!
//! ## Fix
//!
//! Write the full path, starting with `/`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     working_dir: /app
//! ```
//!
//! ## Source
//!
//! Moby, `daemon/container.go`: `the working directory … is invalid, it needs to be an absolute
//! path`. Reported in docker/cli#2204.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::path::is_windows_absolute;

use crate::behavior::message_format::backticked_snippet;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "working-dir-relative",
    summary: "`working_dir` is not absolute",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a relative `working_dir`, such as `./app`. The deploy succeeds, and the nodes then reject every task.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(directory) = FieldValue::of(&service.working_dir) else {
        return;
    };
    let path = directory.value.as_str();
    if path.is_empty() || path.starts_with('/') || is_windows_absolute(path) {
        return;
    }

    let absolute = format!("/{}", path.trim_start_matches("./"));
    let fix = context.literal_entry_at(directory.span()).and_then(|it| it.replace(&absolute));
    let message = format!(
        "no task of {} can start, because `working_dir` is not absolute",
        backticked_name(service)
    );
    context
        .report(directory, message)
        .help(format!("write {}", backticked_snippet(&absolute)))
        .fix(Patch::risky(fix, "write an absolute path"));
}
