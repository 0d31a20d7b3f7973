//! Secret file does not exist in the container.
//!
//! ## Why
//!
//! Docker mounts each secret at `/run/secrets/` and its name or `target`. The program cannot find
//! this file, and usually stops.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_pass}
//!     secrets: [db_password]
//! secrets:
//!   db_password: {external: true}
//! ```
//!
//! ## Fix
//!
//! Use the path of a secret that the service has:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
//!     secrets: [db_password]
//! secrets:
//!   db_password: {external: true}
//! ```
//!
//! ## Source
//!
//! Docker manual, "Manage sensitive data with Docker secrets". Reported in docker/docs#18651.

use crate::diagnostic::Severity;
use crate::edit::Patch;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::files::{is_same_secret, may_exist, secret_path};
use crate::rules::services::named;
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::field::Field;
use crate::stack::model::text;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "secret-file-path-mismatch",
    summary: "secret file does not exist in the container",
    group: Group::References,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    covered_by: &[crate::rules::secrets::secret_path_as_value::RULE.id],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::STOPS_TASKS };

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    for variable in service.environment.iter().filter(|it| !it.from_shell) {
        let Field::Known(value) = Field::of(&variable.value) else {
            continue;
        };
        let path = value.value.as_str();
        let is_secret = path.starts_with("/run/secrets/") && !path.ends_with('/');
        let is_one = !path.contains([' ', ':', ',', ';', '{', '*']);
        if !is_secret || !is_one || may_exist(service, path) {
            continue;
        }
        let paths: Vec<_> = service.secrets.iter().map(secret_path).collect();
        let is_declared = stack.secrets.iter().any(|it| it.name.value == file_name(path));
        let near = paths.iter().map(String::as_str).find(|it| {
            file_name(it) == file_name(path)
                || !is_declared && is_same_secret(file_name(it), file_name(path))
        });
        // A secret that the service has under another path is still the one that is meant.
        let mut sources = service.secrets.iter().map(|it| text(it.source.as_ref())).zip(&paths);
        let near = sources.find(|it| it.0 == file_name(path)).map(|it| it.1.as_str()).or(near);
        let renamed = near.and_then(|near| {
            let part = value.value.len();
            Patch::part(value.place, &(0..part), near)
        });
        let help = match near {
            Some(near) => format!("use {}", code(near)),
            None => "add the secret to `secrets` of the service".to_owned(),
        };
        let finding = found.report(
            value,
            format!("{} does not have the secret file {}", named(service), code(path)),
        );
        finding
            .help(help)
            .fix(Patch::risky(renamed, "use the path of the secret that the service has"));
        if !variable.name.value.to_lowercase().ends_with("file") {
            finding.at_most(Severity::Warning);
        }
    }
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}
