//! Detects an unquoted number or date that Docker will reformat.
//!
//! ## Why
//!
//! Labels, environment variables and options are strings, but YAML parses some unquoted values as numbers or dates.
//! Docker converts them back to strings in its own format, so `1.10` becomes `1.1`, `0027` becomes `23`, and
//! `2024-11-20` becomes `2024-11-20 00:00:00 +0000 UTC`. Since version 29.8, the client rejects such a date instead,
//! which `wrong-type` reports.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       API_VERSION: 1.10
//! ```
//!
//! ## Fix
//!
//! Put the value in quotes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       API_VERSION: "1.10"
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2: `docker stack config` prints what is sent. Reported in greenbone/docs#549.

use swarm_plan_core::secret::in_variable;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Labels, Text, Variable};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "yaml-value-changed",
    summary: "Docker changes a number or date that is not in quotes",
    group: Group::Yaml,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports unquoted numbers and dates that Docker reformats, such as `1.10`, in a service's environment, labels,
/// sysctls and logging options.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A value from the shell or from an env file is not parsed as YAML.
    let written = |it: &&Variable| !it.from_shell && it.env_file.is_none();
    for variable in service.environment.iter().filter(written) {
        if let Some(text) = &variable.value {
            check_value(&variable.name.value, text, stack, context);
        }
    }

    let labels = service.deploy.iter().flat_map(|it| &it.labels);
    let logging = service.logging.iter().flat_map(|it| &it.options);
    let all = labels.chain(&service.labels).chain(&service.sysctls);
    for entry in all.chain(logging.flat_map(|it: &Labels| it)) {
        check_value(&entry.name.value, &entry.value, stack, context);
    }
}

/// Reports the value of the variable, label or option `name` if it is an unquoted number or date that Docker reformats,
/// as it turns `1.10` into `1.1`.
fn check_value(name: &str, text: &Text, stack: &Stack, context: &mut RuleContext) {
    let written = context.text(text.span());
    let looks_numeric = written.starts_with(|c: char| c.is_ascii_digit() || "+-.".contains(c))
        && written.contains(|c: char| c.is_ascii_digit());
    // A string can differ from its text too, through folded lines or variables, as in `1.${MINOR}`.
    let is_string = written.contains(['\n', '\r', '"', '\'', '$']) || text.place.is_interpolated();
    let is_changed = written != text.value && !text.value.is_empty();
    if !looks_numeric || is_string || !is_changed {
        return;
    }

    // A value that Docker rejects, as a newer client does a date, already has an error.
    if stack.problems.iter().any(|it| it.span == text.span() && it.refusal.is_some()) {
        return;
    }

    let site = context.editable_entry_at(text.span());
    let quoted = site.and_then(|it| it.write(&format!("\"{written}\"")));
    // The message must not show a secret. A made-up password tests whether the name alone would have its value masked.
    let can_show_value = in_variable(name, "Kx9-vTq27LmW").is_empty();
    let message = if can_show_value {
        format!("Docker changes {} to {}", backticked(written), backticked(&text.value))
    } else {
        format!("Docker changes the value of {}, because it is not in quotes", backticked(name))
    };
    let finding = context.report(text, message);
    finding.help("put the value in quotes").fix(Patch::risky(quoted, "put the value in quotes"));
    // Of all such values, only a date has a time.
    if text.value.contains(':') {
        finding.note("Since version 29.8, the Docker client rejects a date without quotes.");
    }
}
