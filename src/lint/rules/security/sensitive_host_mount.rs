//! Detects a service that mounts its node's system files with write access.
//!
//! ## Why
//!
//! An attacker who takes over the container can change the node's passwords, keys or programs, and so gain root
//! access to the node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/:/host"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Add `:ro` to make the mount read-only. If you can, also mount only the files that the service needs:
//!
//! ```yaml good
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/:/host:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 5.5.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{host_path, is_read_only, is_writable, path_contains};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// The directories of a node's system.
const PATHS: &[&str] = &[
    "/",
    "/bin",
    "/boot",
    "/etc",
    "/lib",
    "/lib64",
    "/proc",
    "/root",
    "/sbin",
    "/sys",
    "/usr",
    "/var",
    "/var/lib/docker",
];

/// Directories whose files the node runs as root, or that control who can log in.
const RUN: &[&str] = &[
    "/etc/cron.d",
    "/etc/cron.daily",
    "/etc/cron.hourly",
    "/etc/init.d",
    "/etc/profile.d",
    "/etc/ssh",
    "/etc/sudoers.d",
    "/etc/systemd",
    "/lib/systemd",
    "/root/.ssh",
    "/usr/lib/systemd",
    "/usr/local/bin",
    "/usr/local/sbin",
    "/var/spool/cron",
];

/// Whether a host path contains the node's system.
pub(super) fn is_system(path: &str) -> bool {
    PATHS.contains(&path) || path.strip_suffix('/').is_some_and(|it| PATHS.contains(&it))
}

pub(crate) const RULE: Rule = Rule {
    id: "sensitive-host-mount",
    summary: "service can change system files of the node",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Returns whether write access to a host path gives control of the node.
fn is_dangerous_to_write(path: &str) -> bool {
    is_system(path) || RUN.iter().any(|it| path_contains(it, path))
}

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in service.volumes.iter().filter(|it| is_writable(it) && !is_read_only(it, stack)) {
        if let Some(source) = host_path(mount, stack).filter(|it| is_dangerous_to_write(&it.value))
        {
            let message = format!(
                "{} can write to {} on its node",
                backticked_name(service),
                backticked(&source.value)
            );
            context
                .report(source, message)
                .note("An attacker in the container can get root access to the node.")
                .help(
                    Help::from("make the mount read-only")
                        .or("mount only the files that the service has to write"),
                );
        }
    }
}
