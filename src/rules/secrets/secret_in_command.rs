//! Command contains a secret in plain text.
//!
//! ## Why
//!
//! `docker service inspect` shows the command, and so does the process list of the node.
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
//! Let the program read a file in `/run/secrets`, or let a shell read it. Call the entrypoint of the image, which often
//! changes from root to another user:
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

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-command",
    summary: "command contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Exposure(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::EXPOSES };

fn check(exposure: &Exposure, stack: &Stack, found: &mut Findings) {
    if exposure.section != Section::Command {
        return;
    }
    if let Some(finding) = report(exposure, stack, found) {
        finding.help(concat!(
            "create a Docker secret, and list it under `secrets`\nreplace `command` with ",
            r#"`entrypoint: [sh, -c, 'exec ENTRYPOINT ARGUMENTS "$$(cat /run/secrets/NAME)"']`; "#,
            "`docker image inspect` shows the entrypoint"
        ));
    }
}
