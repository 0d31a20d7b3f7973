//! Detects a change to a variable that the application only reads the first time it starts.
//!
//! ## Why
//!
//! Many database images only use their password, user and database name variables to initialize the data directory.
//! If you change the password later, the task restarts, but the database keeps the old one and rejects clients that
//! use the new one.
//!
//! ## Example
//!
//! This change replaces the secret `login_v1`, which holds the database's password, with `login_v2`.
//!
//! ```yaml old.yml
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/login}
//!     secrets: [login]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! secrets:
//!   login: {external: true, name: login_v1}
//! volumes:
//!   data: {}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/login}
//!     secrets: [login]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! secrets:
//!   login: {external: true, name: login_v2}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! To change the password, first set the new one in the running database, for example with PostgreSQL's `ALTER ROLE`,
//! and then deploy with the ignore comment that the report shows. If you didn't mean to change it, go back to the old secret, as shown here.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/login}
//!     secrets: [login]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! secrets:
//!   login: {external: true, name: login_v1}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Source
//!
//! The sections on variables in docker-library/docs, for `postgres`, `mysql`, `mariadb` and `mongo`; Grafana's
//! manual, `admin_password`.

use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::swarm::spec::ContainerSpec;

use crate::models::message_format::backticked;
use crate::models::mounts::data_mount;
use crate::models::revert::Revert;
use crate::models::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::built::known_or_base;

pub(crate) const RULE: Rule = Rule {
    id: "first-start-variable-changed",
    summary: "application reads a changed variable only at its first start",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports a change to a variable such as `POSTGRES_PASSWORD`, which the image only reads to set up an empty data
/// directory.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes().filter(|it| !it.fields.is_empty()) {
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let Some(known) = known_or_base(service, deployment.stack) else { continue };
        let old = diff.running.services.get(&change.name);
        let Some((old, new)) = old.zip(deployment.spec(service)) else { continue };
        let old = &old.spec.task_template.container_spec;
        let new = &new.task_template.container_spec;

        // On another volume, the program starts from nothing.
        let target = data_mount(service, &known).map(|it| text(it.target.as_ref()));
        let data = new.mounts.iter().find(|it| Some(it.target.as_str()) == target);
        let keeps_data =
            data.is_some_and(|data| old.mounts.iter().any(|it| it.source == data.source));
        if !keeps_data {
            continue;
        }

        for name in &known.program().first_start {
            let Some(span) = changed_variable(name, service, change, old, new) else { continue };
            // The data still has the value from before the last deploy.
            let is_source =
                |path: &str| path.contains(&format!(".Env[{name}")) || path.contains(".Secrets[");
            let revert = Revert::of(&service.name.value, diff, deployment.stack);
            if revert.is_some_and(|it| it.restores(is_source)) {
                continue;
            }

            let message = format!(
                "{} will keep the old value of {}, because {} reads it only at its first start",
                backticked_name(service),
                backticked(name),
                known.title()
            );
            let finding = context
                .draft()
                .with_acceptance_keys([acceptance_key(name, new)])
                .report(span, message);
            finding.service = Some(service.name.value.clone());
            finding.help("make the same change in the running application before you deploy");
        }
    }
}

/// Returns what a comment names to accept this change, but no later one: the new secret or the new value. A password must
/// not be written down, so the name of its variable has to do.
fn acceptance_key(name: &str, new: &ContainerSpec) -> String {
    let mut paths =
        ["_FILE", "__FILE"].iter().filter_map(|it| value_of(new, &format!("{name}{it}")));
    let is_plain = |value: &&str| {
        !value.is_empty()
            && value.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it))
            && ["_DB", "_DATABASE", "_USER", "_USERNAME"].iter().any(|it| name.ends_with(it))
    };
    let value = || value_of(new, name).filter(is_plain);
    paths.find_map(|it| secret_at(new, it)).or_else(value).unwrap_or(name).to_owned()
}

/// Returns the variable `name` if its value changes, or its `_FILE` variant if that names another secret.
fn changed_variable(
    name: &str,
    service: &Service,
    change: &Change,
    old: &ContainerSpec,
    new: &ContainerSpec,
) -> Option<Span> {
    let changed =
        service.environment.iter().find(|variable| match variable.name.strip_prefix(name) {
            Some("") => has_new_value(change, name),
            Some("_FILE" | "__FILE") => has_new_secret(old, new, &variable.name),
            _ => false,
        })?;
    Some(changed.name.span())
}

/// Whether a variable has a value before and after a change, and these certainly differ.
fn has_new_value(change: &Change, name: &str) -> bool {
    let end = format!(".Env[{name}]");
    let mut fields = change.fields.iter().filter(|it| it.path.ends_with(&end));
    fields.any(|it| it.outcome == Outcome::Restart && it.old.is_some() && it.new.is_some())
}

/// Whether a variable names the file of one secret before a change, and that of another after it.
fn has_new_secret(old: &ContainerSpec, new: &ContainerSpec, variable: &str) -> bool {
    let Some(path) = value_of(new, variable) else { return false };
    // The variables of a running service can be hidden.
    let before = value_of(old, variable).and_then(|it| secret_at(old, it));
    let secrets = before.or_else(|| secret_at(old, path)).zip(secret_at(new, path));
    secrets.is_some_and(|(old, new)| old != new && !old.contains('$') && !new.contains('$'))
}

fn value_of<'a>(container: &'a ContainerSpec, variable: &str) -> Option<&'a str> {
    container.env.iter().find_map(|it| it.strip_prefix(variable)?.strip_prefix('='))
}

/// Returns the name of the secret whose file has this path.
fn secret_at<'a>(container: &'a ContainerSpec, path: &str) -> Option<&'a str> {
    let is_it = |name: &str| name == path || path.strip_prefix("/run/secrets/") == Some(name);
    let mut secrets = container.secrets.iter();
    secrets
        .find(|secret| secret.file.as_ref().is_some_and(|it| is_it(&it.name)))
        .map(|secret| secret.name.as_str())
}
