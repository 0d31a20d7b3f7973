//! Secret comes from a variable.
//!
//! ## Why
//!
//! The secret is not in the file, but Docker stores it with the service. Everyone who can run
//! `docker service inspect`, or `docker inspect` on a node, can read it.
//!
//! ## Example
//!
//! ```yaml bad also required-variable-missing
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
//! ```
//!
//! ## Fix
//!
//! Create a Docker secret. Many images accept the path of its file:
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
//! ## Source
//!
//! Docker manual, "Manage sensitive data with Docker secrets".

use swarm_plan_core::image::{file_variable, secret_reference};
use swarm_plan_core::secret::in_variable;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;

use crate::deployers::command::Command;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::GENERAL;
use crate::rules::texts::{self, Item};
use crate::rules::words::{advice, code};

pub(crate) const RULE: Rule = Rule {
    id: "secret-from-variable",
    summary: "secret comes from a variable",
    group: Group::Secrets,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::EXPOSES;

fn check(stack: &Stack, found: &mut Findings) {
    if !texts::hold(stack, b'$', found) {
        return;
    }
    texts::each(stack, &mut |path, item| {
        let Item::Text(text_written, node) = item else { return };
        let (service, name, value) = match path {
            ["services", service, "environment", name] if *name != "[]" => {
                (service, *name, text_written)
            }
            ["services", service, "environment", "[]"] => match text_written.split_once('=') {
                Some((name, value)) => (service, name, value),
                None => return,
            },
            _ => return,
        };
        let is_variable =
            value.starts_with('$') && !value.starts_with("$$") && !value.contains(' ');
        // Test the name with a dummy value to see whether it suggests a credential.
        // The access key of S3 is the name of an account.
        let is_account = name.ends_with("ACCESS_KEY") && !name.contains("SECRET");
        // A default that is a secret has its own finding.
        let is_exposed = || stack.exposures.iter().any(|it| node.span().contains(it.span));
        if !is_variable
            || is_account
            || name.to_uppercase().ends_with("_FILE")
            || in_variable(name, "Kx9-vTq27LmW").is_empty()
            || is_exposed()
        {
            return;
        }
        let image = stack.service(service).map_or("", |it| text(it.image.as_ref()));
        let file = file_variable(image, name).and_then(|it| it.name);
        let create = Command::docker(&found.swarm(), "secret create NAME -");
        found
            .report(
                node.place,
                format!("`docker service inspect` shows the value of {} in plain text", code(name)),
            )
            .note(format!(
                "`{create}` reads a secret from standard input. List it under `secrets`."
            ))
            .help(match file {
                Some(file) => format!(
                    "create a Docker secret, and set {}",
                    advice(&format!(
                        "{file}: {}",
                        secret_reference(image, &file, &name.to_lowercase())
                    ))
                ),
                None => GENERAL.to_owned(),
            });
    });
}
