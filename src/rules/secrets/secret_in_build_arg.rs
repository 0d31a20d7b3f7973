//! Build argument contains a secret in plain text.
//!
//! ## Why
//!
//! The history of the image keeps the build argument, so everyone who can pull the image can read
//! it. Docker ignores `build` in a stack file, but others who read the file can see the secret.
//!
//! ## Example
//!
//! ```yaml bad also key-ignored
//! services:
//!   web:
//!     image: registry.example.com/web:1
//!     build:
//!       context: .
//!       args:
//!         NPM_PASSWORD: Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Pass the secret to the build with `docker build --secret`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: registry.example.com/web:1
//!     build:
//!       context: .
//! ```
//!
//! ## Source
//!
//! [Build secrets](https://docs.docker.com/build/building/secrets/). Reported in docker/docs#5219.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-build-arg",
    summary: "build argument contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Exposure(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::EXPOSES };

fn check(exposure: &Exposure, stack: &Stack, found: &mut Findings) {
    if exposure.section != Section::BuildArg {
        return;
    }
    report(exposure, stack, "pass the secret to the build with `docker build --secret`", found);
}
