//! Detects a user name or database name that is accidentally set to a password.
//!
//! ## Why
//!
//! This usually happens when you copy a line and only edit half of it. The application then creates a user or
//! database that is named after the password. Clients can't log in, and the password appears in the logs.
//!
//! ## Example
//!
//! `DB_USER` gets its value from the variable `DB_PASSWORD`.
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: example/db:17
//!     environment:
//!       DB_USER: ${DB_PASSWORD:-shop}
//! ```
//!
//! ## Fix
//!
//! Use the variable that holds the name, which is `DB_USER` in this example:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: example/db:17
//!     environment:
//!       DB_USER: ${DB_USER:-shop}
//! ```
//!
//! ## Source
//!
//! The variables of the images [postgres](https://hub.docker.com/_/postgres) and
//! [mariadb](https://hub.docker.com/_/mariadb).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "password-as-name",
    summary: "name of a user or database comes from a password",
    group: Group::Secrets,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Suffixes of variables that hold the name of a user or a database.
const NAMES: &[&str] = &["_DATABASE", "_DB", "_DB_NAME", "_USER", "_USERNAME"];

/// The last words of the names of passwords.
const PASSWORDS: &[&str] = &["PASS", "PASSWD", "PASSWORD"];

/// Reports a variable for the name of a user or a database that gets a password, as in `DB_USER: ${DB_PASSWORD}` or
/// `DB_USER_FILE: /run/secrets/db_password`.
///
/// Variables from an `env_file` aren't checked.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for variable in service.environment.iter().filter(|it| it.env_file.is_none()) {
        let name = variable.name.value.as_str();
        let without_file_suffix = name.trim_suffix("_FILE");
        // A variable with `PASS` in its own name is meant to get a password, whatever it ends with.
        let holds_name = NAMES.iter().any(|it| without_file_suffix.ends_with(it))
            && !without_file_suffix.contains("PASS");
        if !holds_name {
            continue;
        }
        let Some(value) = &variable.value else { continue };

        // `origin` is the name of the interpolated variable or, for a `_FILE` variable, of the secret.
        let origin = if without_file_suffix == name {
            only_variable(context.text(value.span()), name)
        } else {
            value.value.strip_prefix("/run/secrets/")
        };

        if let Some(origin) = origin
            && is_password(origin)
        {
            let name = backticked(name);
            let origin = backticked(origin);
            context
                .report(&variable.name, format!("{name} is a name, but gets the password {origin}"))
                .help("use the variable or the secret that contains the name");
        }
    }
}

/// Whether the name of a variable or a secret says that it holds a password.
fn is_password(name: &str) -> bool {
    let last = name.rsplit(['_', '-']).next().unwrap_or_default();
    PASSWORDS.iter().any(|it| it.eq_ignore_ascii_case(last))
}

/// Returns the name of the interpolated variable at the start of the value of `name`.
fn only_variable<'a>(written: &'a str, name: &str) -> Option<&'a str> {
    let written = written.trim_matches(['"', '\'']);
    let value = written.strip_prefix(name).and_then(|it| it.strip_prefix('=')).unwrap_or(written);
    let variable = value.strip_prefix('$')?.trim_start_matches('{');
    variable.split(|it: char| !it.is_ascii_alphanumeric() && it != '_').next()
}
