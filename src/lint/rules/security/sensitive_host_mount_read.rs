//! Detects a service that can read its node's system files through a read-only mount.
//!
//! ## Why
//!
//! A read-only mount still lets the container read the files. System directories can contain passwords, keys and
//! the data of every other container on the node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/:/host:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Mount only the directory that the service needs instead of `/`. Here, the agent only needs nginx's logs.
//!
//! ```yaml good
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/var/log/nginx:/logs:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 5.5.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{host_path, is_read_only};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};
use crate::rules::security::sensitive_host_mount::is_system;

pub(crate) const RULE: Rule = Rule {
    id: "sensitive-host-mount-read",
    summary: "service can read system files of the node",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in service.volumes.iter().filter(|it| is_read_only(it, stack)) {
        if let Some(source) = host_path(mount, stack).filter(|it| is_system(&it.value)) {
            let message = format!(
                "{} can read {} on its node",
                backticked_name(service),
                backticked(&source.value)
            );
            context
                .report(source, message)
                .note("These files can contain passwords, keys and the data of other containers.")
                .help("mount only the files that the service needs");
        }
    }
}
