//! Driver option contains a secret in plain text.
//!
//! ## Why
//!
//! Docker shows the options of log, volume and network drivers in plain text. For a volume, `docker
//! volume inspect` shows them on each node that has it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [share:/srv]
//! volumes:
//!   share:
//!     driver_opts:
//!       type: cifs
//!       o: username=shop,password=Kx9-vTq27LmW
//!       device: //nas/share
//! ```
//!
//! ## Fix
//!
//! Write the credentials into a file, if the driver supports this:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [share:/srv]
//! volumes:
//!   share:
//!     driver_opts:
//!       type: cifs
//!       o: credentials=/root/.nas
//!       device: //nas/share
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).
//! Reported in docker/cli#2802.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::advice::Action;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-driver-option",
    summary: "driver option contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Exposure(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::EXPOSES;

fn check(exposure: &Exposure, stack: &Stack, found: &mut Findings) {
    if exposure.section != Section::DriverOption {
        return;
    }
    if let Some(finding) = report(exposure, stack, found) {
        finding.help(
            Action::EditVolume
                .advise("use a file with the credentials, if the driver supports this"),
        );
    }
}
