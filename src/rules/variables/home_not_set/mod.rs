//! `~` does not become the expected home directory.
//!
//! ## Why
//!
//! Docker replaces `~` with the variable `HOME`. If `HOME` is not set, as in many CI jobs, Docker
//! reads the path as a relative one and mounts the wrong directory.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["~/data:/data"]
//! ```
//!
//! A shell reads `~anna` as the home directory of Anna. Docker replaces only `~`, with the home
//! directory of the user who deploys: `~anna/data` becomes `/home/benanna/data`.
//!
//! ```console
//! $ export HOME=/home/ben
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     volumes: ["~anna/data:/data"]
//! ```
//!
//! ## Fix
//!
//! Write the full path:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/home/ben/data:/data"]
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/loader.go`; `docker stack config` prints the path.
//! Reported in docker/compose#6506.

mod unset;
mod user;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "home-not-set",
    summary: "`~` does not become the expected home directory",
    group: Group::Variables,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Problem(unset::check), Check::Stack(user::check)]),
    formerly: &["home-of-other-user"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;
