//! Detects a variable that is set to a secret's path, although the application expects the secret itself.
//!
//! ## Why
//!
//! Most images only read a value from a file if the variable's name ends in `_FILE`. Otherwise, the path itself
//! becomes the password, which is easy for an attacker to guess.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD: /run/secrets/password}
//!     secrets: [password]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! secrets:
//!   password: {external: true}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Rename `POSTGRES_PASSWORD` to `POSTGRES_PASSWORD_FILE`:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
//!     secrets: [password]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! secrets:
//!   password: {external: true}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! The finding is an error if swarm-plan knows that the image expects the value itself, as PostgreSQL does. For other
//! images, it is a warning, and variables whose names suggest a path, such as `TLS_KEY`, aren't reported.
//!
//! If your repository builds the image, swarm-plan searches its source code, and reports nothing if that code refers to
//! secret files. If there is no source code to search, the finding is info-level.
//!
//! ## Source
//!
//! The entrypoints of the images: `file_env` in those of Docker's own images.

use swarm_plan_core::secret::takes_value;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::file_support::{FileReader, file_support};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::secret_path;
use crate::behavior::message_format::backticked;
use crate::behavior::services::recognized_image;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::secrets::variable_help::{rename_to_file_variable, with_secret_steps};
use crate::rules::shared::built::{is_built, unmodified_image_assumption};
use crate::rules::shared::fixes::rename_variable;

pub(crate) const RULE: Rule = Rule {
    id: "secret-path-as-value",
    summary: "variable has the path of a secret instead of the secret",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    tags: &[RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};

/// Reports each variable that is set to the path of a secret, although the program expects the value, as in
/// `POSTGRES_PASSWORD: /run/secrets/db`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for (name, value) in secret_paths(service) {
        let reader = file_support(service, name).reader();
        // Some images, such as Watchtower, take a plain path in the variable itself. Others need a prefix such as
        // `file://`.
        let takes_path = |it: &FileReader| it.variable == name && it.reference("").starts_with('/');
        if reader.as_ref().is_some_and(takes_path) {
            continue;
        }

        // A name with `FILE` asks for a path, even if it matches a pattern of the image, such as Grafana's `GF_*`.
        if let Some(reader) = reader.as_ref().filter(|it| it.is_verified)
            && !name.to_uppercase().contains("FILE")
        {
            report_known_image(service, name, value, reader, context);
        } else if takes_value(name)
            && !is_read_by_command(name, service)
            && let Some(doubt) = assumption_about_program(service, stack, context)
        {
            // Without verified facts about the image, only the name suggests that the variable takes a value.
            report_other_image(name, value, reader.as_ref(), doubt, context);
        }
    }
}

/// Reports a path in the variable `name`, although the image is known to expect it as the `reader` says.
fn report_known_image(
    service: &Named<Service>,
    name: &str,
    value: &Text,
    reader: &FileReader,
    context: &mut RuleContext,
) {
    let product = recognized_image(service).map_or("", |it| it.product.speaks);
    let product = if product.is_empty() { "the image" } else { product };
    let what = kind_of_value(name);
    let message =
        format!("{} is set to a path, and {product} uses the path as the {what}", backticked(name));
    // The image may take the file in this same variable, in a form such as `file:///run/secrets/db`.
    let (help, patch) = if reader.variable == name {
        let secret = value.rsplit('/').next().unwrap_or_default();
        (format!("write the path as {}", backticked(&reader.reference(secret))).into(), None)
    } else {
        let patch = rename_variable(context, service, name, &reader.variable)
            .filter(|_| reader.takes_plain_secret());
        (rename_to_file_variable(reader), patch)
    };

    context
        .draft()
        .assuming(unmodified_image_assumption(service))
        .report_known_part(value, message)
        .help(help)
        .fix(Patch::risky(patch, "rename the variable"));
}

/// Reports a path in the variable `name`, for an image that may have a `_FILE` variable for it.
fn report_other_image(
    name: &str,
    value: &Text,
    reader: Option<&FileReader>,
    doubt: Assumption,
    context: &mut RuleContext,
) {
    let file = backticked(&reader.map_or_else(|| format!("{name}_FILE"), |it| it.variable.clone()));
    let what = kind_of_value(name);
    let message =
        format!("{} is set to a path, which most applications use as the {what}", backticked(name));

    context.draft().assuming(doubt).report_known_part(value, message).help(
        with_secret_steps(format!("use {file} if the image supports it"), reader)
            .or("read the file in an entrypoint script"),
    );
}

fn kind_of_value(name: &str) -> &'static str {
    if name.to_uppercase().contains("PASS") { "password" } else { "value" }
}

/// Returns how likely it is that a program mistakes a path such as `/run/secrets/db` for the value. Returns `None` if
/// the repository's source code seems to read such paths.
fn assumption_about_program(
    service: &Named<Service>,
    stack: &Stack,
    context: &RuleContext,
) -> Option<Assumption> {
    // Assume that the repository has the source code only of an image that it builds.
    if !is_built(service, stack) {
        return Some(Assumption::Likely);
    }
    // The search caches its result, so it must not run while the repository's files are unavailable.
    let code = context
        .surroundings
        .method
        .source_code
        .as_ref()
        .filter(|_| context.surroundings.files.is_some());
    match code.and_then(|it| it.reads_secret_paths(context.files())) {
        Some(true) => None,
        // The source code is missing, has only shell scripts, or has too many files to search in full.
        None => Some(Assumption::Possible),
        Some(false) => Some(Assumption::Likely),
    }
}

/// Returns the names and values of the variables that are set to the path of a secret.
fn secret_paths(service: &Service) -> impl Iterator<Item = (&str, &Text)> {
    let is_secret = |path: &&Text| {
        path.starts_with("/run/secrets/")
            || (path.starts_with('/')
                && service.secrets.iter().any(|it| secret_path(it) == path.value))
    };
    let written = service.environment.iter().filter(|it| !it.from_shell);
    written
        .filter_map(move |it| Some((it.name.value.as_str(), it.value.as_ref().filter(is_secret)?)))
}

/// Whether the command of a service reads the file that a variable names, as in `cat "$NAME"`.
fn is_read_by_command(name: &str, service: &Service) -> bool {
    let words = service.entrypoint.iter().chain(&service.command).flatten();
    let script = words.map(|it| it.value.replace(['"', '{'], "")).collect::<Vec<_>>().join(" ");
    ["cat $", "< $", "<$"].iter().any(|it| script.contains(&format!("{it}{name}")))
}
