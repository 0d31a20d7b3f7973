//! Detects a `_FILE` variable that the image doesn't support.
//!
//! ## Why
//!
//! Many images can read a value from the file named in a `_FILE` variable, but not all of them can. An application that
//! ignores the variable starts without the value, or uses its default. Some images, such as RabbitMQ 3.9 and newer,
//! refuse to start at all.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   mq:
//!     image: rabbitmq:4
//!     environment:
//!       RABBITMQ_DEFAULT_PASS_FILE: /etc/rabbitmq/pass
//! ```
//!
//! ## Fix
//!
//! Remove the variable, and pass the value in a way that the image supports. RabbitMQ reads its settings from files in
//! `/etc/rabbitmq/conf.d`, so you can mount a file there.
//!
//! ```yaml good
//! services:
//!   mq:
//!     image: rabbitmq:4
//!     configs: [{source: settings, target: /etc/rabbitmq/conf.d/20-own.conf}]
//! configs:
//!   settings: {external: true}
//! ```
//!
//! A config is fine for ordinary settings. For a password such as RabbitMQ's `default_pass`, mount the file as a secret
//! instead, with the same `target`.
//!
//! ## Details
//!
//! Pi-hole 6 does support a `_FILE` variable, but expects the secret's name rather than its path.
//!
//! ## Source
//!
//! The entrypoints of the images.

use swarm_plan_core::image::{
    Both, FileVariable, file_variable, file_variables, takes_secret_name,
};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::placeholder;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::message_format::backticked;
use crate::models::services::resolved_image_text;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::unmodified_image_assumption;
use crate::rules::shared::fixes::rename_variable;

pub(crate) const RULE: Rule = Rule {
    id: "file-variable-unsupported",
    summary: "image does not support this `_FILE` variable",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_names)]),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };

    for variable in &service.environment {
        let name = variable.name.value.as_str();
        let Some(plain) = name.strip_suffix("_FILE").map(|it| it.trim_end_matches('_')) else {
            continue;
        };
        let Some(row) = file_variable(&image.value, plain).filter(|it| it.verified) else {
            continue;
        };
        if stack.is_unknown(image.span()) && depends_on_version(image, plain, &row) {
            continue;
        }

        if is_unsupported(image, name, &row) {
            report(service, image, variable, &row, context);
        }
    }
}

/// Whether an old or a new version of the image has another `_FILE` variant of `plain` than `row`.
fn depends_on_version(image: &str, plain: &str, row: &FileVariable) -> bool {
    ["0", "999"].into_iter().any(|version| {
        let image = placeholder::replace(image, version);
        file_variable(&image, plain).is_none_or(|other| other.name != row.name)
    })
}

/// Whether the image does not read a file from the variable `name`.
fn is_unsupported(image: &str, name: &str, row: &FileVariable) -> bool {
    let Some(known) = &row.name else { return row.not.is_none_or(|it| it == name) };

    // Report only a wrong number of underscores or a known mistake, because a name pattern
    // also matches unrelated file settings.
    let is_near = known.replace("__", "_") == name.replace("__", "_")
        && file_variables(image).iter().any(|(_, file)| *file == known);
    known != name && (is_near || row.not == Some(name))
}

/// Reports a `_FILE` variable that the image doesn't support. Such variables are a convention of each image, and Docker
/// itself doesn't read them.
///
/// `row` is what our table of images has for the plain variable. `row.name` is the variable that the image reads a file
/// from instead, if it has one. It is only a warning unless the image fails to start.
fn report(
    service: &Named<Service>,
    image: &str,
    variable: &Variable,
    row: &FileVariable,
    context: &mut RuleContext,
) {
    let name = variable.name.as_str();
    let fails_to_start = row.name.is_none() && row.both == Both::Fails;
    let what = if fails_to_start { "will not start with" } else { "ignores" };

    let help = match &row.name {
        Some(supported_name) => format!("rename the variable to {}", backticked(supported_name)),
        None => "replace the variable with a setting in the application's config file, and store \
             that file as a Docker secret\n\
            or export the plain variable from the file, in a shell that wraps the entrypoint (see `swarm-plan rules \
            secret-in-environment`)"
            .to_owned(),
    };
    let patch = row
        .name
        .as_ref()
        .and_then(|supported_name| rename_variable(context, service, name, supported_name));

    context
        .draft()
        .assuming(unmodified_image_assumption(service))
        .downgrade_if(!fails_to_start, Severity::Warning)
        .report(variable.name.place, format!("{} {what} {}", backticked(image), backticked(name)))
        .help(help)
        .fix(Patch::risky(patch, "rename the variable"));
}

/// Reports a path in a variable to which the image itself adds `/run/secrets/`.
fn check_names(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    if service.has_unknown_image_part() {
        return;
    }

    for variable in &service.environment {
        let Some(value) = &variable.value else { continue };
        let Some(name) = value.strip_prefix("/run/secrets/") else { continue };
        if takes_secret_name(image, &variable.name) {
            let patch = Patch::part(value.place, &(0..value.len()), name);
            let message =
                format!("{} ignores a path in {}", backticked(image), backticked(&variable.name));
            context
                .draft()
                .downgrade_to(Severity::Warning)
                .report(value, message)
                .help(format!("use only the name of the secret: {}", backticked(name)))
                .fix(Patch::risky(patch, "use the name of the secret"));
        }
    }
}
