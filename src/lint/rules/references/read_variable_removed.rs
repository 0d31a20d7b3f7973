//! Detects a change that removes an environment variable which the service's health check or command still reads.
//!
//! ## Why
//!
//! A shell replaces a missing variable with an empty string. A health check that logs in with it then fails, so the new
//! tasks never become healthy. A command gets an empty argument, and can start a server without its password.
//!
//! ## Example
//!
//! The password moves into a secret, but the health check still expects it in `ADMIN_PASSWORD`.
//!
//! ```yaml old.yml
//! services:
//!   search:
//!     image: example/search:3.2
//!     environment: {ADMIN_PASSWORD: Kx9-vTq27LmW}
//!     healthcheck:
//!       test: curl -fsS -u "admin:$$ADMIN_PASSWORD" http://127.0.0.1:9200/
//! ```
//!
//! ```yaml bad
//! services:
//!   search:
//!     image: example/search:3.2
//!     secrets: [admin]
//!     healthcheck:
//!       test: curl -fsS -u "admin:$$ADMIN_PASSWORD" http://127.0.0.1:9200/
//! secrets:
//!   admin: {external: true}
//! ```
//!
//! ## Fix
//!
//! Read the value from its new place, or keep the variable.
//!
//! ```yaml good
//! services:
//!   search:
//!     image: example/search:3.2
//!     secrets: [admin]
//!     healthcheck:
//!       test: curl -fsS -u "admin:$$(cat /run/secrets/admin)" http://127.0.0.1:9200/
//! secrets:
//!   admin: {external: true}
//! ```
//!
//! ## Details
//!
//! A script that sets the variable, tests it or gives it a default isn't reported. Neither is a command behind an
//! entrypoint of your own, which might set it, or a variable for extra arguments, such as `JAVA_OPTS`. If `NAME_FILE`
//! replaces the variable of a health check, `healthcheck-misread` reports that.
//!
//! ## Source
//!
//! POSIX, "Shell Command Language", section "Parameter Expansion".

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{commands, shell_script};
use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::health::HealthCommand;
use crate::rules::shared::variables::{may_be_set, needs_variable, replaced_variable};

pub(crate) const RULE: Rule = Rule {
    id: "read-variable-removed",
    summary: "change removes a variable that a command still reads",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// The variables that the Engine or a shell sets in every container.
const ALWAYS_SET: [&str; 4] = ["HOME", "HOSTNAME", "PATH", "PWD"];

/// The endings of the variables that add arguments to a command, which usually also runs without any.
const EXTRA_ARGUMENTS: [&str; 4] = ["_ARGS", "_FLAGS", "_OPTIONS", "_OPTS"];

/// Reports the environment variables that a change removes from a service, if its health check or its command still
/// reads them.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    for change in diff.changes().filter(|it| !it.fields.is_empty()) {
        let Some(service) = change.key.as_ref().and_then(|it| stack.service(it)) else { continue };
        let Some(old) = diff.running.service(&change.name) else { continue };

        let variables =
            old.spec.task_template.container_spec.env.iter().filter_map(|it| it.split_once('='));
        for (name, value) in variables {
            let is_kept = service.environment.iter().any(|it| it.name.value == name);
            // A shell expands a missing variable like an empty one, and a command usually also runs without extra
            // arguments such as `$JAVA_OPTS`.
            let is_dispensable =
                value.is_empty() || EXTRA_ARGUMENTS.iter().any(|it| name.ends_with(it));
            if is_kept || is_dispensable {
                continue;
            }
            // The Engine, the shell, the image or an unknown setting may still supply the variable. Docker may also
            // fill it in during the deploy.
            if ALWAYS_SET.contains(&name) || may_be_set(name, service, stack) {
                continue;
            }
            if let Some(place) = read_in_health_check(name, service, stack) {
                report("health check", place, name, service, context);
            }
            if let Some(place) = read_in_command(name, service) {
                report("command", place, name, service, context);
            }
        }
    }
}

fn read_in_health_check(
    name: &str,
    service: &Named<Service>,
    stack: &Stack,
) -> Option<ValueLocation> {
    // An image can have defaults for the variables of its own check.
    let check = HealthCommand::for_service(service, stack).filter(|it| !it.is_inherited())?;
    let has_file_variable =
        service.environment.iter().any(|it| replaced_variable(&it.name) == Some(name));
    let can_do_without =
        check.has_fallback() || check.passes_without(name) || is_optional(name, &check.line);
    let is_needed = check.needs_variable(name) && !can_do_without;
    (is_needed && !has_file_variable).then(|| check.place_of(name))
}

fn read_in_command(name: &str, service: &Service) -> Option<ValueLocation> {
    let script = shell_script(service).filter(|it| it.is_first || service.entrypoint.is_none())?;
    // The entrypoint of the image can set the variable from its file.
    let reader = file_support(service, name).reader();
    let is_loaded = reader.is_some_and(|reader| {
        service.environment.iter().any(|it| it.name.value == reader.variable)
    });
    let is_needed =
        needs_variable(&commands(service), script.text, name) && !is_optional(name, script.text);
    (is_needed && !is_loaded).then_some(script.text.place)
}

/// Whether a script asks if a variable is empty, as `[ -n "$TOKEN" ]` does, or only falls back on it, as `${A:-$TOKEN}` does.
fn is_optional(name: &str, script: &str) -> bool {
    let words: Vec<_> = script.split_whitespace().collect();
    let is_tested = words.windows(2).any(|pair| {
        matches!(pair[0], "-n" | "-z" | "[" | "[[")
            && pair[1].trim_matches(['"', '$', '{', '}', ';']) == name
    });
    let fallbacks = [format!(":-${name}}}"), format!(":-${{{name}}}")];
    is_tested || fallbacks.iter().any(|it| script.contains(it))
}

/// Reports that a `part` of a service, its health check or its command, reads the removed variable `name`.
fn report(
    part: &str,
    place: ValueLocation,
    name: &str,
    service: &Named<Service>,
    context: &mut RuleContext,
) {
    let variable = backticked(name);
    let message = format!(
        "the {part} of {} still reads {variable}, which this change removes",
        backticked_name(service)
    );
    let subject = FindingSubject::named(&format!("{} {part} {name}", service.name.value));
    // The image might have a default.
    let draft = context.draft().assuming(Assumption::Likely).with_subject(subject);
    let finding = draft.report_known_part(place, message);
    finding.service = Some(service.name.value.clone());
    finding.help(
        Help::naming(&variable, |it| {
            format!("replace {it} there, for example with `$$(cat /run/secrets/NAME)` for a secret")
        })
        .or("keep the variable"),
    );
}
