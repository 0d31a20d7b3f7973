//! Detects a `~` in a path that won't expand to the home directory that you expect.
//!
//! ## Why
//!
//! Docker replaces `~` with the value of `HOME` in the shell where you deploy. If `HOME` isn't set,
//! as in many CI jobs, Docker treats the path as relative and mounts the wrong directory.
//!
//! ## Example
//!
//! This stack is deployed without `HOME`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["~/data:/data"]
//! ```
//!
//! In a shell, `~anna` means Anna's home directory. Docker only replaces the `~`, so if Ben deploys
//! the stack, `~anna/data` becomes `/home/benanna/data`.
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
//! In both examples, replace `~` or `~anna` with the absolute path of the directory.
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
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "home-not-set",
    summary: "`~` does not become the expected home directory",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[Check::Problem(unset::check), Check::Stack(user::check)]),
    formerly: &["home-of-other-user"],
    ..Rule::DEFAULT
};
