//! Detects a change to a variable that the application only reads the first time it starts.
//!
//! ## Why
//!
//! Many databases only use their password, user and name variables to initialize their data.
//! If you change the password later, the task restarts, but the database keeps the old one and rejects clients that
//! use the new one. It also keeps a wrong or default password after you correct the variable.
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
//! and then deploy the new secret with the ignore comment that the report shows:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     # swarm-plan: ignore[first-start-variable-changed: login_v2] Set with ALTER ROLE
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
//! ## Source
//!
//! The sections on variables in docker-library/docs, for `postgres`, `mysql`, `mariadb` and `mongo`; Grafana's
//! manual, `admin_password`.

use std::path::Path;

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::swarm::spec::ContainerSpec;

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::built::known_or_base;
use crate::rules::shared::first_start::FirstValues;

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
    let facts = context.change_facts();
    for change in diff.changes().filter(|it| !it.fields.is_empty()) {
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let Some(known) = known_or_base(service, deployment.stack) else { continue };
        let old = diff.running.service(&change.name);
        let Some((old, new)) = old.zip(deployment.spec(service)) else { continue };
        // A serving task in a real swarm is taken as proof that the program has started before.
        let is_running = diff.running.is_real_swarm() && old.versions().serving().next().is_some();
        let old = &old.spec.task_template.container_spec;
        let new = &new.task_template.container_spec;

        // The old values only remain if the program stores them, and the change keeps that volume or database.
        let Some(store) = FirstValues::of(service, &known).filter(|it| stays(it, change, old, new))
        else {
            continue;
        };
        let target = match store {
            FirstValues::OnMount(mount) => Some(text(mount.target.as_ref())),
            FirstValues::InDatabase(_) => None,
        };

        let has_unseen_variables = may_have_had_unseen_variables(service, change, old);
        // Adding a variable can correct a default password, but only a complete list of the old variables shows that.
        // Programs with a `first_start_store`, such as Keycloak, have no default password to correct.
        let can_be_corrected = !has_unseen_variables && known.program().first_start_store.is_none();
        let may_have_started = is_running || has_unseen_variables || could_start(&known, old);
        for name in &known.program().first_start {
            // A database that never started has no password to keep.
            if is_password(name) && !may_have_started {
                continue;
            }
            let changed = changed_variable(name, service, change, old, new);
            let corrected = || {
                corrected_variable(name, service, &known, change, old).filter(|_| can_be_corrected)
            };
            let Some(span) = changed.or_else(corrected) else { continue };
            // Assume that undoing the last update brings back the value that the data still has.
            let revert = facts.running.reverts.of(&service.name.value);
            if revert.is_some_and(|it| it.restores(|path| affects_first_value(path, name, target)))
            {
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

/// Whether the field of a spec at this `path` is a variable that starts with `name`, a secret, or a setting that
/// locates the data with the first value: `PGDATA`, or the mount at `target`.
fn affects_first_value(path: &str, name: &str, target: Option<&str>) -> bool {
    let variable = format!(".Env[{name}");
    let mount = format!(".Mounts[{}]", target.unwrap_or_default());
    let parts = [variable.as_str(), ".Secrets[", mount.as_str(), ".Env[PGDATA"];
    parts.iter().any(|it| path.contains(it))
}

/// Whether a change keeps the `store` of the first values. With another one, the program starts from nothing.
fn stays(store: &FirstValues, change: &Change, old: &ContainerSpec, new: &ContainerSpec) -> bool {
    match store {
        FirstValues::OnMount(mount) => {
            let data = new.mounts.iter().find(|it| it.target == text(mount.target.as_ref()));
            data.is_some_and(|data| old.mounts.iter().any(|it| it.source == data.source))
        }
        FirstValues::InDatabase(prefix) => {
            let address = format!(".Env[{prefix}");
            !change.fields.iter().any(|it| it.path.contains(&address))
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

/// Returns the place of a variable that a change adds to correct the setting `name`, which comes too late for data that
/// exists already.
///
/// The old value counts as wrong in two cases. The program took the path of a secret for the value, as in
/// `POSTGRES_PASSWORD: /run/secrets/login`. Or it used its default password, because the variable was absent or had a
/// name that it ignores. Any other old value may be the same as that in the new secret.
fn corrected_variable(
    name: &str,
    service: &Service,
    known: &RecognizedImage,
    change: &Change,
    old: &ContainerSpec,
) -> Option<Span> {
    let file_variable = file_support(service, name).reader().map(|it| it.variable);
    let mut variables = service.environment.iter();
    let added = variables.find(|it| {
        (it.name.value == name || Some(&it.name.value) == file_variable.as_ref())
            && is_added(change, &it.name)
    })?;

    // MariaDB reads `MYSQL_PASSWORD` and `MARIADB_PASSWORD` as the same setting.
    let without_prefix = |it: &'_ str| it.split_once('_').map(|(_, rest)| rest.to_owned());
    let aliases = known.program().first_start.iter();
    let aliases: Vec<_> = aliases.filter(|it| without_prefix(it) == without_prefix(name)).collect();
    // A value that came from a file or as a hash can't be compared, so it may have been right.
    let had_file = aliases.iter().any(|alias| {
        let file = file_support(service, alias).reader().map(|it| it.variable);
        // Some images take the path in the plain variable, which then doesn't show that a file was used.
        let mut others =
            file.into_iter().filter(|it| it != *alias).chain([format!("{alias}_HASH")]);
        others.any(|it| value_of(old, &it).is_some())
    });

    let was_wrong = match aliases.iter().find_map(|it| value_of(old, it)) {
        _ if had_file => false,
        // The plain variable held the path of a secret, and the change adds the `_FILE` variant in its place.
        Some(value) if !value.is_empty() => {
            added.name.value != name
                && (value.starts_with("/run/secrets/")
                    || (value.starts_with('/') && secret_at(old, value).is_some()))
        }
        // Without a value, assume that the program took a default password, unless a script or a config file may have
        // set one.
        _ => is_password(name) && !may_set_elsewhere(name, known, old),
    };
    was_wrong.then(|| added.name.span())
}

/// Whether the `old` container may have got values that its spec doesn't show, from an env file or from the shell.
fn may_have_had_unseen_variables(service: &Service, change: &Change, old: &ContainerSpec) -> bool {
    !service.env_file.is_empty()
        || change.fields.iter().any(|it| it.name == "env_file")
        || old.env.iter().any(|it| is_password(it) && !it.contains('='))
}

fn is_password(name: &str) -> bool {
    name.contains("_PASS")
}

/// Whether a program can have created its data in a `container`, because it needs no password or has one.
///
/// For example, `postgres` exits unless it has `POSTGRES_PASSWORD` or `POSTGRES_HOST_AUTH_METHOD=trust`. Each pattern
/// in `needed.enough` is either a part of a variable's name, or such a whole `NAME=value`.
fn could_start(known: &RecognizedImage, container: &ContainerSpec) -> bool {
    let program = known.program();
    let Some(needed) = &program.needs_password else { return true };

    let first_word = |name: &'_ str| name.split('_').next().map(str::to_owned);
    let is_enough = |variable: &String, pattern: &String| {
        let (name, value) = variable.split_once('=').unwrap_or((variable, ""));
        // A password can also be given in a file or as a hash.
        let name = name.strip_suffix("_FILE").or(name.strip_suffix("_HASH")).unwrap_or(name);
        // `DB_ROOT_PASSWORD` matches the pattern `ROOT_PASSWORD` too, so require the program's own prefix, as in
        // `MYSQL_`.
        let is_read = name.ends_with("PASSWORD")
            && program.first_start.iter().any(|it| first_word(it) == first_word(name));
        variable == pattern || (is_read && name.contains(pattern) && !value.is_empty())
    };
    // A custom entrypoint, or a command that mentions a password, may set one itself.
    let has_own_start = !container.command.is_empty() || mentions(container, "PASSWORD");
    has_own_start
        || container.env.iter().any(|it| needed.enough.iter().any(|pattern| is_enough(it, pattern)))
}

/// Whether a start script or a config file of a `container` might set a password in place of the variable `name`.
fn may_set_elsewhere(name: &str, known: &RecognizedImage, container: &ContainerSpec) -> bool {
    let configs = container.configs.iter().filter_map(|it| Some(it.file.as_ref()?.name.as_str()));
    let secrets = container.secrets.iter().filter_map(|it| Some(it.file.as_ref()?.name.as_str()));
    let mut targets =
        container.mounts.iter().map(|it| it.target.as_str()).chain(configs).chain(secrets);
    let config_files = known.program().config.iter().filter(|it| it.suffixes.is_empty());
    let has_config_file = targets
        .any(|target| config_files.clone().any(|it| Path::new(&it.path).starts_with(target)));
    has_config_file || !container.command.is_empty() || mentions(container, name)
}

fn mentions(container: &ContainerSpec, text: &str) -> bool {
    container.args.iter().any(|it| it.contains(text))
}

/// Whether a change certainly adds a variable.
fn is_added(change: &Change, name: &str) -> bool {
    let end = format!(".Env[{name}]");
    let mut fields = change.fields.iter().filter(|it| it.path.ends_with(&end));
    // The variable can have moved out of an `env_file` that only the deploy has.
    let has_unread_file =
        change.fields.iter().any(|it| it.path.ends_with(".Env") && it.outcome == Outcome::Unknown);
    !has_unread_file
        && fields.any(|it| it.outcome == Outcome::Restart && it.old.is_none() && it.new.is_some())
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
