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
//! Pi-hole 6 does support a `_FILE` variable, but expects the secret's name rather than its path. Without an admin
//! account in its variables, Nextcloud needs the name, the user and the password of its database all in files, or none.
//!
//! ## Source
//!
//! The entrypoints of the images.

use swarm_plan_core::image::{file_variable, file_variables, takes_secret_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::file_support::{FileReader, FileSupport, file_reader, file_support};
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::placeholder;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::{command_line, has_unknown_variable, resolved_image_text};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::variable_help::{rename_to_file_variable, siblings_step};
use crate::rules::shared::built::unmodified_image_assumption;
use crate::rules::shared::fixes::rename_variable;
use crate::rules::shared::start::lacks_shell;

pub(crate) const RULE: Rule = Rule {
    id: "file-variable-unsupported",
    summary: "image does not support this `_FILE` variable",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Service(check),
        Check::Service(check_names),
        Check::Service(check_groups),
    ]),
    ..Rule::DEFAULT
};

/// Reports each `_FILE` variable that the image is known not to read, such as RabbitMQ's `RABBITMQ_DEFAULT_PASS_FILE`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };

    for variable in &service.environment {
        let name = variable.name.value.as_str();
        // Some images, such as Grafana, use `NAME__FILE` with two underscores.
        let Some(plain) = name.strip_suffix("_FILE").map(|it| it.trim_end_matches('_')) else {
            continue;
        };
        let support = file_support(service, plain);
        let is_doubtful = || {
            // A script that wraps the entrypoint can read the variable itself.
            command_line(service).any(|it| it.contains(name))
                // A variable in the tag hides the version, which can decide whether the image reads the file.
                || (stack.is_unknown(image.span()) && depends_on_version(image, plain))
        };
        if is_unsupported(image, name, &support) && !is_doubtful() {
            report(service, image, variable, support, context);
        }
    }
}

/// Whether an old and a new version of the image have different `_FILE` variants of `plain`.
fn depends_on_version(image: &str, plain: &str) -> bool {
    let [old, new] = ["0", "9999"].map(|version| {
        file_variable(&placeholder::replace(image, version), plain).map(|it| it.name)
    });
    old.is_none() || old != new
}

/// Whether the image is known not to read a file from the variable `name`, such as `DB_PASSWORD_FILE`.
///
/// `support` is what our table of images says about the plain variable, here `DB_PASSWORD`. Only entries that were
/// verified in the image's source count. Their `mistaken_name` is a name that people try, but the image doesn't
/// support.
fn is_unsupported(image: &str, name: &str, support: &FileSupport) -> bool {
    match support {
        FileSupport::Lacks { is_verified, mistaken_name, .. } => {
            // Without a `mistaken_name`, the entry rules out every name.
            *is_verified && mistaken_name.is_none_or(|it| it == name)
        }
        FileSupport::Reads(FileReader {
            variable: known,
            is_verified: true,
            mistaken_name,
            ..
        }) => {
            // The image reads the variable `known`. Another name counts only if it is a known mistake, or has `_FILE`
            // for `__FILE` or the reverse. For the latter, `known` must be listed by name, because a pattern such as
            // Grafana's `GF_*` also matches settings that really take a path.
            let has_wrong_underscores = known.replace("__", "_") == name.replace("__", "_")
                && file_variables(image).iter().any(|(_, file)| file == known);
            known != name && (has_wrong_underscores || *mistaken_name == Some(name))
        }
        FileSupport::Reads(_) | FileSupport::Bypassed(_) | FileSupport::Unknown => false,
    }
}

/// Reports a `_FILE` variable that the image doesn't support. Such variables are a convention of each image, and Docker
/// itself doesn't read them.
///
/// `support` is how the service can read the plain variable from a file. It is only a warning unless the image fails to
/// start.
fn report(
    service: &Named<Service>,
    image: &str,
    variable: &Variable,
    support: FileSupport,
    context: &mut RuleContext,
) {
    let name = variable.name.as_str();
    let fails_to_start = matches!(support, FileSupport::Lacks { rejects_it: true, .. });
    let what = if fails_to_start { "will not start with" } else { "ignores" };

    let (help, patch) = match support {
        // The image takes the file in the plain variable, as Authentik does with `file:///run/secrets/NAME`.
        FileSupport::Reads(reader) if name.starts_with(&reader.variable) => {
            let setting = format!("{}: {}", reader.variable, reader.reference("NAME"));
            (format!("replace the variable with {}", backticked_snippet(&setting)).into(), None)
        }
        // Renaming is a complete fix only if the secret needs nothing else, such as a special mode or format.
        FileSupport::Reads(reader) => (
            rename_to_file_variable(&reader),
            rename_variable(context, service, name, &reader.variable)
                .filter(|_| reader.takes_plain_secret()),
        ),
        FileSupport::Lacks { since, .. } => (help_without_variable(service, since), None),
        FileSupport::Bypassed(_) | FileSupport::Unknown => return,
    };

    context
        .draft()
        .assuming(unmodified_image_assumption(service))
        .downgrade_if(!fails_to_start, Severity::Warning)
        .report(variable.name.place, format!("{} {what} {}", backticked(image), backticked(name)))
        .help(help)
        .fix(Patch::risky(patch, "rename the variable"));
}

/// Returns the ways to pass a secret to an image without a `_FILE` variable. `since` is the version that adds one.
fn help_without_variable(service: &Service, since: Option<&str>) -> Help {
    let wrap = "export the plain variable from the file, in a shell that wraps the entrypoint (see `swarm-plan rules \
        secret-in-environment`)";
    Help::from("replace the variable with a setting in the application's config file, and store that file as a Docker secret")
        .or_maybe((!lacks_shell(service)).then_some(wrap))
        .or_maybe(since.map(|it| format!("upgrade to version {it}, which reads the variable")))
}

/// Reports a `_FILE` variable that an image only reads together with others, which the service lacks. For example,
/// Nextcloud can need the name, the user and the password of its database all in files.
fn check_groups(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    let mut variables = service.environment.iter().filter(|it| it.name.ends_with("_FILE"));
    let incomplete =
        variables.find_map(|it| Some((it, siblings_step(&file_reader(service, &it.name)?)?)));
    // An env file that wasn't read may set the other `_FILE` variables.
    let Some((variable, help)) = incomplete.filter(|_| !has_unknown_variable(service)) else {
        return;
    };

    let message = format!(
        "{} ignores {} while related variables are not files",
        backticked(image),
        backticked(&variable.name)
    );
    context
        .draft()
        .downgrade_to(Severity::Warning)
        .report(variable.name.place, message)
        .note("An existing installation is not affected.")
        .help(help);
}

/// Reports a path in a variable to which the image itself adds `/run/secrets/`, as Pi-hole 6 does for
/// `WEBPASSWORD_FILE`.
fn check_names(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    // This depends on the version, which a tag such as `${TAG}` hides.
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
