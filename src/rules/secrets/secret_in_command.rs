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

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::models::services::resolved_image_text;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::{CREATE_SECRET, report};

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-command",
    summary: "command contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::OneRemedy,
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Images whose entrypoint is `docker-entrypoint.sh`.
const WITH_USUAL_ENTRYPOINT: &[&str] = &["mariadb", "mongo", "mysql", "postgres", "redis"];

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::Command {
        return;
    }
    report(exposure, stack, help(exposure, stack), context);
}

/// Returns the help that lets a shell read the secret. The shell has to call the entrypoint that it replaces.
fn help(exposure: &Exposure, stack: &Stack) -> String {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let name =
        service.and_then(|it| resolved_image_text(it)).map(|it| image_repository_name(&it.value));
    let name = name.map(|it| it.trim_start_matches("docker.io/").trim_start_matches("library/"));
    let (entrypoint, lookup) = if name.is_some_and(|it| WITH_USUAL_ENTRYPOINT.contains(&it)) {
        ("docker-entrypoint.sh", "")
    } else {
        ("ENTRYPOINT", "; `docker image inspect` shows the entrypoint")
    };

    format!(
        "{CREATE_SECRET}\n\
         replace `command` with `entrypoint: [sh, -c, 'exec {entrypoint} COMMAND']`{lookup}\n\
         in that command, write `\"$$(cat /run/secrets/NAME)\"` for the secret"
    )
}
