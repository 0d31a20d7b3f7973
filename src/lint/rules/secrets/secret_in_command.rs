//! Detects a password, token or key that is written in plain text in a service's command.
//!
//! ## Why
//!
//! Anyone who can run `docker service inspect`, or list the processes on the node, can read the command and any
//! secret in it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:7
//!     command: [redis-server, --requirepass, Kx9-vTq27LmW]
//! ```
//!
//! ## Fix
//!
//! Store the password in a Docker secret with `docker secret create redis FILE`. Redis can't read it from there by
//! itself, so start the container with a shell that reads the file and passes the password on.
//!
//! The shell below calls the image's original entrypoint, `docker-entrypoint.sh`, because that script switches from
//! root to an unprivileged user. `$$` keeps Docker from reading the `$` as a variable.
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:7
//!     entrypoint: [sh, -c, 'exec docker-entrypoint.sh redis-server --requirepass "$$(cat /run/secrets/redis)"']
//!     secrets: [redis]
//! secrets:
//!   redis:
//!     external: true
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).

use swarm_plan_core::image::file_variables;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::model::text;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::{report, use_secret};
use crate::rules::secrets::names::PasswordNames;
use crate::rules::shared::start::{image_entrypoint, lacks_shell};

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-command",
    summary: "command contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::Alike,
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::Command {
        return;
    }
    let secret = PasswordNames::of(exposure, stack, context).secret;
    report(exposure, stack, help(exposure, stack, &secret), context);
}

/// Returns the help that moves a password from a command into a Docker `secret`.
///
/// If the image may have a shell, that becomes the entrypoint. It reads the secret, and then calls the entrypoint that
/// it replaces.
fn help(exposure: &Exposure, stack: &Stack, secret: &str) -> Help {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    if let Some(service) = service.filter(|it| lacks_shell(it)) {
        // Name the image's `_FILE` variable only if there is no choice between several.
        let example = match file_variables(text(service.image.as_ref()))[..] {
            [(_, only)] => format!(", such as `{only}`"),
            _ => String::new(),
        };
        return use_secret(
            secret,
            [format!(
                "pass its path to an option or a variable that takes a file{example}; the image has no shell"
            )],
        )
        .of_kind("read by the program");
    }

    // If the entrypoint isn't known, the help has a placeholder. It also says where to look that up, unless the service
    // sets its own.
    let (entrypoint, lookup) = match service.and_then(|it| image_entrypoint(it)) {
        Some(entrypoint) => (entrypoint, ""),
        None if service.is_some_and(|it| it.entrypoint.is_some()) => ("ENTRYPOINT".to_owned(), ""),
        None => (
            "ENTRYPOINT".to_owned(),
            " if the image has a shell; `docker image inspect` shows the entrypoint",
        ),
    };
    let replace = format!(
        "replace `command` with `entrypoint: [sh, -c, 'exec {entrypoint} COMMAND']`{lookup}"
    );
    use_secret(
        secret,
        [
            replace,
            format!("in that command, write `\"$$(cat /run/secrets/{secret})\"` for the secret"),
        ],
    )
    .of_kind(format!("read by a shell{lookup}"))
}
