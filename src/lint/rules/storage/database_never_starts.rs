//! Detects a database that won't start because it has no administrator password.
//!
//! ## Why
//!
//! The official PostgreSQL, MySQL and MariaDB images need an administrator password to initialize a new data
//! directory. Without one, the container exits, and Swarm keeps restarting it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Fix
//!
//! Store the password in a Docker secret, and point `POSTGRES_PASSWORD_FILE` at it:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
//!     secrets: [postgres_password]
//! secrets:
//!   postgres_password:
//!     external: true
//! ```
//!
//! ## Details
//!
//! The rule also reports a Docker registry with variables such as `REGISTRY_STORAGE_S3_BUCKET`, but without
//! `REGISTRY_STORAGE=s3`. It then has two kinds of storage, and exits.
//!
//! ## Source
//!
//! The images' pages on Docker Hub, "Environment Variables".

use swarm_plan_core::image::program::NeededPassword;
use swarm_plan_core::image::{parse_tag_version, tag};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Text, Variable};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::may_exist;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::{
    command_line, has_unknown_variable, recognized_image, resolved_image_text,
    service_report_location,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "database-never-starts",
    summary: "database has no password, so it does not start",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_storage)]),
    absence: Absence::Common,
    in_table: Some("it lacks a password or another setting"),
    ..Rule::DEFAULT
};

/// Reports a database whose image refuses its first start without a variable such as `POSTGRES_PASSWORD`. With
/// another entrypoint or command, the image's check might not run, so those are skipped.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    // A copy of the image in a private registry may have been changed.
    let Some(known) = recognized_image(service).filter(|it| !it.is_copy()) else { return };
    let Some(NeededPassword { server, variable, enough }) = &known.program().needs_password else {
        return;
    };

    // The image starts its server if there is no command, if that starts with an option, or if it names the server.
    // MariaDB's `mariadbd` is also called `mysqld`.
    let first_word = service.command.iter().flatten().next().map(|it| it.value.as_str());
    let is_server = first_word
        .is_none_or(|word| word.starts_with('-') || [server.as_str(), "mysqld"].contains(&word));
    if service.entrypoint.is_some() || !is_server {
        return;
    }

    // Old images of PostgreSQL start without a password.
    let may_predate_requirement =
        known.product.speaks == "PostgreSQL" && may_predate_password(service, image);
    // `enough` has patterns for the variables that satisfy the image, such as `POSTGRES_HOST_AUTH_METHOD=trust`.
    let has_password =
        service.environment.iter().any(|set| enough.iter().any(|pattern| may_match(set, pattern)));
    // An env file that could not be read may set the password.
    let are_env_files_read =
        service.env_file.is_empty() || service.environment.iter().any(|it| it.env_file.is_some());
    let may_have_password = has_password || !are_env_files_read || has_unknown_variable(service);
    if may_predate_requirement || may_have_password {
        return;
    }

    let product = known.title();
    let secret = variable.trim_end_matches("_FILE").to_ascii_lowercase();
    context
        .report(
            service_report_location(service),
            format!("{product} will not start without a password"),
        )
        .note(
            "The image needs it to create the data directory. Swarm will keep restarting the \
             container.",
        )
        .help(format!(
            "add a Docker secret to the service, and set {}",
            backticked_snippet(&format!("{variable}: /run/secrets/{secret}"))
        ));
}

/// Reports a Docker registry with a variable such as `REGISTRY_STORAGE_S3_BUCKET`, but without `REGISTRY_STORAGE=s3`.
/// Together with the directory in the image's config file, it then has two kinds of storage, and exits.
fn check_storage(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // A copy of the image in a private registry may have another config file.
    let Some(known) = recognized_image(service).filter(|it| !it.is_copy()) else { return };
    let storage = &known.program().other_storage;
    let mut variables = service.environment.iter();
    let setting = variables.clone().find_map(|it| Some((it, storage.configured_by(&it.name)?)));
    let Some((setting, kind)) = setting else { return };

    // The service may select the storage with its variable, or with a config file of its own. That can be named by
    // `REGISTRY_CONFIGURATION_PATH` or the command, or be mounted over the image's.
    let may_be_selected = variables
        .any(|it| it.name.value == storage.variable || it.name.contains("CONFIGURATION"))
        || has_unknown_variable(service)
        || command_line(service).next().is_some()
        || storage.files.iter().any(|it| may_exist(service, it));
    if !may_be_selected {
        let message =
            format!("the registry will not start without {}", backticked(&storage.variable));
        context
            .report(setting.name.place, message)
            .note(
                "Its default storage is a directory, and it rejects the settings of a second one.",
            )
            .help(format!("set {}", backticked(&format!("{}={kind}", storage.variable))));
    }
}

/// Whether a variable may match a pattern, which is `NAME=VALUE` or a part of a name.
fn may_match(variable: &Variable, pattern: &str) -> bool {
    match pattern.split_once('=') {
        Some((name, value)) => {
            variable.name.value == name
                && (variable.value.is_none()
                    || FieldValue::of(&variable.value).may_be(|it| it.as_str() == value))
        }
        None => variable.name.value.contains(pattern),
    }
}

/// Whether an image of PostgreSQL may be so old that it needs no password.
fn may_predate_password(service: &Service, image: &Text) -> bool {
    let tag = tag(&image.value).unwrap_or_default();
    let numbers = parse_tag_version(tag);
    let may_be_old = service.has_unknown_image_part() && numbers.first().is_none_or(|it| *it <= 12);
    may_be_old || starts_without(&numbers)
}

/// Returns whether a PostgreSQL version predates February 2020, when the image began to require a
/// password.
fn starts_without(version: &[u32]) -> bool {
    const SINCE: &[&[u32]] =
        &[&[9, 4, 26], &[9, 5, 21], &[9, 6, 17], &[10, 12], &[11, 7], &[12, 2]];
    let line = |it: &&&[u32]| version.starts_with(&it[..it.len() - 1]);
    match SINCE.iter().find(line) {
        Some(since) => version.len() == since.len() && version < *since,
        None => version.first().is_some_and(|it| *it < 10) && version.len() > 1,
    }
}
