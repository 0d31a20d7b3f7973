//! Detects a password, token or key that is written in plain text in an environment variable.
//!
//! ## Why
//!
//! Anyone who can read the stack file or run `docker service inspect` can see the value, and so can every process
//! in the container. A Docker secret is safer, because Swarm delivers it as a file, and only to the services that
//! use it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD: Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Create a Docker secret with `docker secret create shop_db_postgres_password FILE`. Many images can
//! read the secret from a path that you pass in a `_FILE` variable:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD_FILE: /run/secrets/shop_db_postgres_password
//!     secrets: [shop_db_postgres_password]
//! secrets:
//!   shop_db_postgres_password:
//!     external: true
//! ```
//!
//! If you use a different image that has no `_FILE` variable, start the container with a shell that reads the secret
//! into the variable, and then runs `command`. Setting `entrypoint` overrides both the image's `Entrypoint` and its
//! `Cmd`, so look them up with `docker image inspect` and repeat them in `command`.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: example/db:4.2
//!     entrypoint:
//!       - sh
//!       - -c
//!       - export PASSWORD="$$(cat /run/secrets/password)"; exec "$$0" "$$@"
//!     command: [docker-entrypoint.sh, serve]
//!     secrets: [password]
//! secrets:
//!   password:
//!     external: true
//! ```
//!
//! A stack file has `$$` for each `$` of a value, but the secret needs a single `$`. Give a client and the account that it
//! logs in to the same secret.
//!
//! If you have committed the password, change it as well, because it remains in your Git history.
//!
//! ## Details
//!
//! The severity depends on the value:
//!
//! - A literal password is an error, even if it is easy to guess.
//! - A placeholder such as `<password>` is a warning, unless the entrypoint or command overwrites its variable.
//! - A sample default such as `${PASSWORD:-changeme}` is a warning, or info-level if your deployment might set
//!   `PASSWORD`.
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).

use swarm_plan_core::source::{Named, SourceId};
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::report;
use crate::rules::secrets::names::PasswordNames;
use crate::rules::secrets::variable_help::{other_readers, variable_help};
use crate::rules::shared::fixes::declare;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-environment",
    summary: "environment variable contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::Alike,
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if !matches!(exposure.section, Section::Environment | Section::Extension) {
        return;
    }

    let patch = as_secret(exposure, stack, context);
    let help = variable_help(exposure, stack, context);
    if let Some(finding) = report(exposure, stack, help, context) {
        finding.fix(Patch::risky(patch, "move the value into a Docker secret"));
    }
}

/// Returns the fix that replaces a variable with its `_FILE` variable and an external secret, which the user creates
/// before the deploy.
///
/// If a client and its database in the same file share the secret, the fix moves both where it can. After moving only
/// one, nothing would show that they have the same password.
fn as_secret(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Option<Patch> {
    let PasswordNames { secret, shares_secret, .. } = PasswordNames::of(exposure, stack, context);
    let file = exposure.span.source;
    let mut patch = read_from_secret(exposure, &secret, stack, context)?;

    let mut edited_services = vec![&exposure.service];
    let in_same_file = stack.exposures.iter().filter(|it| shares_secret && it.span.source == file);
    for other in in_same_file.filter(|it| it.section == Section::Environment) {
        // Skip a password that the rule's `allow` option accepts. A service must list the secret only once.
        let is_allowed = other.leak.name.as_ref().is_some_and(|it| context.allows(it));
        if is_allowed
            || edited_services.contains(&&other.service)
            || PasswordNames::of(other, stack, context).secret != secret
        {
            continue;
        }
        if let Some(edit) = read_from_secret(other, &secret, stack, context) {
            patch = patch.and(edit)?;
            edited_services.push(&other.service);
        }
    }
    patch.and(declare(context, file, "secrets", &secret)?)
}

/// Returns the edit that makes a service read an exposed password from a `secret`, as with `POSTGRES_PASSWORD_FILE` in
/// place of `POSTGRES_PASSWORD`. Returns `None` unless the image is known to take a plain secret for it.
fn read_from_secret(
    exposure: &Exposure,
    secret: &str,
    stack: &Stack,
    context: &RuleContext,
) -> Option<Patch> {
    // A password that is already in a `_FILE` variable has no variable to move to.
    let name = exposure.leak.name.as_ref().filter(|it| !it.ends_with("_FILE"))?;
    let service = stack.service(exposure.service.as_ref()?)?;
    // A health check or a command that reads the variable would lose its value.
    if !other_readers(service, name).is_empty() {
        return None;
    }

    let reader = file_support(service, name)
        .reader()
        .filter(|it| it.is_verified && it.takes_plain_secret())?;
    // The service already sets the `_FILE` variable, and the edit would repeat it.
    if service.environment.iter().any(|it| it.name.value == reader.variable) {
        return None;
    }

    let variable = literal_variable(service, name, exposure)?;
    replace_variable(variable, &reader.variable, &reader.reference(secret), context)?
        .and(list_secret(service, secret, exposure.span.source, context)?)
}

/// Returns the variable `name`, if the stack file sets it to the exposed secret and nothing else.
fn literal_variable<'a>(
    service: &'a Service,
    name: &str,
    exposure: &Exposure,
) -> Option<&'a Variable> {
    let variable =
        service.environment.iter().find(|it| it.name.value == name && it.env_file.is_none())?;
    let value = variable.value.as_ref()?;

    let is_only_secret =
        value.chars().count() == exposure.leak.length && !value.place.is_interpolated();
    // The exposed value can be one that another file overrides.
    (is_only_secret && value.span().source == exposure.span.source).then_some(variable)
}

/// Gives a variable a new name and value, in a mapping or in a list.
fn replace_variable(
    variable: &Variable,
    name: &str,
    value: &str,
    context: &RuleContext,
) -> Option<Patch> {
    let site = context.editable_entry_at(variable.place.span)?;
    match site.key() {
        Some(_) => site.rename(name)?.and(site.replace(value)?),
        None => site.replace(&format!("{name}={value}")),
    }
}

/// Adds a secret to the `secrets` of a service, in the `file` that has the password. Other stacks can share its base.
fn list_secret(
    service: &Named<Service>,
    secret: &str,
    file: SourceId,
    context: &RuleContext,
) -> Option<Patch> {
    let site = context.top(file)?.child("services")?.child(&service.name)?;
    match site.child("secrets") {
        Some(list) => list.append(YamlFragment::text(secret)),
        None => site.insert(&["secrets"], YamlFragment::List(vec![YamlFragment::text(secret)])),
    }
}
