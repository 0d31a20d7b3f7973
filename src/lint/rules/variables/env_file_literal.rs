//! Detects quotes, variables and comments in an `env_file` that will become part of a value.
//!
//! ## Why
//!
//! `docker compose` removes quotes and trailing comments from the values in an `env_file`, and
//! substitutes variables such as `${NAME}`. `docker stack deploy` does none of this, so the
//! application receives the text exactly as you wrote it.
//!
//! Similarly, if a shell sources a file with Windows line endings, each value ends in a carriage
//! return.
//!
//! ## Example
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/web:3.0
//!     env_file: web.env
//! ```
//!
//! ```env web.env bad
//! HOST=shop.example.com
//! BASE_URL=https://${HOST}/api
//! TITLE="Corner Shop"
//! ```
//!
//! ## Fix
//!
//! Write each value exactly as the application should receive it. In this example, replace
//! `${HOST}` with the hostname, and remove the quotes:
//!
//! ```env web.env good
//! HOST=shop.example.com
//! BASE_URL=https://shop.example.com/api
//! TITLE=Corner Shop
//! ```
//!
//! ## Source
//!
//! `docker stack config` 28.2.2 shows the values.

use std::collections::BTreeSet;

use swarm_plan_core::source::{Named, SourceMapping};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::compose::quotes_in_value::{inside, is_for_shell};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "env-file-literal",
    summary: "`env_file` keeps quotes, variables and comments in values",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    check_carriage_returns(service, context);
    check_env_files(service, context);
}

/// Reports the values that the deploy fills in with the end of a Windows line.
fn check_carriage_returns(service: &Service, context: &mut RuleContext) {
    for variable in &service.environment {
        let Some(value) = &variable.value else { continue };
        let is_filled_in = variable.from_shell
            || matches!(value.place.written, SourceMapping::Interpolated { .. });
        if is_filled_in && value.value.contains('\r') && !value.value.contains('\n') {
            let name = backticked(&variable.name.value);
            context
                .report(value, format!("a carriage return is part of the value of {name}"))
                .help("save the env file that the deploy sources with LF line endings");
        }
    }
}

/// Reports the variables, quotes and comments that stay in values from `env_file`.
///
/// Compose would expand `URL=${HOST}/api`, and remove the quotes of `MODE="fast"` or a trailing comment.
/// `docker stack deploy` passes each value on as it is written.
fn check_env_files(service: &Service, context: &mut RuleContext) {
    let names: BTreeSet<_> = service.environment.iter().map(|it| it.name.value.as_str()).collect();
    for variable in service.environment.iter().filter(|it| it.env_file.is_some()) {
        let name = variable.name.value.as_str();
        let Some(value) = &variable.value else { continue };
        // A bare `NAME` takes its value from the deploy's shell instead of the file. In a variable such as `JAVA_OPTS`
        // (`is_for_shell`), a shell or the JVM probably parses the value later.
        if variable.from_shell || is_for_shell(name) || FieldValue::of(value).is_unknown() {
            continue;
        }

        if let Some(used) = first_variable_reference(&value.value, &names) {
            context
                .report(
                    value,
                    format!("Docker does not replace {} in {}", backticked(used), backticked(name)),
                )
                .help(
                    Help::from("write the value itself").or("set the variable under `environment`"),
                );
        } else if inside(&value.value).is_some_and(|it| !it.is_empty()) {
            context
                .report(value, format!("the quotes are part of the value of {}", backticked(name)))
                .help("remove the quotes");
        } else if has_comment(&value.value) {
            context
                .report(value, format!("the comment is part of the value of {}", backticked(name)))
                .help("move the comment to a separate line");
        }
    }
}

/// Whether a value ends with a comment. In `Room #5` and `red #ff0000`, `#` belongs to the value.
fn has_comment(value: &str) -> bool {
    value.match_indices('#').any(|(at, _)| {
        let before = &value[..at];
        let after = &value[at + 1..];
        let word = after.split_whitespace().next().unwrap_or_default();
        let is_prose = !before.trim().contains(' ')
            && after.contains(' ')
            && !word.bytes().all(|it| it.is_ascii_hexdigit());
        let follows_whitespace = before.ends_with([' ', '\t']);
        let is_set_apart =
            after.starts_with(' ') || before.ends_with("  ") || before.ends_with('\t');
        follows_whitespace && (is_set_apart || is_prose)
    })
}

/// Returns the first variable reference in a value. Without braces, only names in the container's
/// environment count.
fn first_variable_reference<'a>(value: &'a str, names: &BTreeSet<&str>) -> Option<&'a str> {
    value.match_indices('$').find_map(|(at, _)| {
        let rest = &value[at + 1..];
        let braces = rest.strip_prefix('{');
        let name = braces.unwrap_or(rest);
        let end = name.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(name.len());

        let begins = name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
        let is_whole = braces.is_some() && name[end..].starts_with(['}', ':', '-']);
        let is_used = begins && (is_whole || (braces.is_none() && names.contains(&name[..end])));
        let length = if braces.is_some() { name.find('}')? + 2 } else { end };
        is_used.then(|| &value[at..at + 1 + length])
    })
}
