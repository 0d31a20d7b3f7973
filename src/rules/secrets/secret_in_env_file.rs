//! Env file contains a secret in plain text.
//!
//! ## Why
//!
//! Docker reads the file during the deploy and stores its variables with the service. Everyone who
//! can run `docker service inspect` can read the secret. The same holds for a committed file that the
//! deploy loads, if the environment of a service uses the variable.
//!
//! ## Example
//!
//! ```yaml stack.yml
//! services:
//!   db:
//!     image: postgres:17
//!     env_file: db.env
//! ```
//!
//! ```env db.env bad
//! POSTGRES_USER=shop
//! POSTGRES_PASSWORD=Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Remove the line, and store the value as a Docker secret. Most images read it from a file if a
//! variable that ends in `_FILE` contains the path:
//!
//! ```env db.env
//! POSTGRES_USER=shop
//! POSTGRES_PASSWORD_FILE=/run/secrets/postgres_password
//! ```
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     env_file: db.env
//!     secrets: [postgres_password]
//! secrets:
//!   postgres_password:
//!     external: true
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).
//! Reported in goharbor/harbor#16557.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::{report, variable_help};

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-env-file",
    summary: "env file contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Exposure(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::EXPOSES };

fn check(exposure: &Exposure, stack: &Stack, found: &mut Findings) {
    if exposure.section != Section::EnvFile {
        return;
    }
    let help = variable_help(exposure, stack, found.whole_text(exposure.span));
    report(exposure, stack, &help, found);
}
