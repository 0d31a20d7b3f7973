//! Detects a system directory that is mounted with `shared` or `rshared` propagation.
//!
//! ## Why
//!
//! The mount options `shared` and `rshared` let a container change what is mounted on its node: anything that it mounts
//! inside the directory also appears there. An attacker in the container can use this to replace the node's system
//! files with their own.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/:/host:ro,rshared"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Replace `rshared` with `rslave`. The node's mounts still appear in the container, but not the other way around:
//!
//! ```yaml good
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     volumes: ["/:/host:ro,rslave"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 5.19. Reported in opencontainers/runc#4849.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::bind_source;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::security::sensitive_host_mount::is_system;

pub(crate) const RULE: Rule = Rule {
    id: "shared-propagation",
    summary: "mounts in the container also appear on the node",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a system directory that is mounted with `shared` or `rshared` propagation, which lets the container change
/// the mounts of its node.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for mount in &service.volumes {
        // `bind` holds the mount's propagation, if it has one.
        let Some(option) = mount.bind.as_ref().and_then(Option::as_ref) else { continue };
        let is_shared = matches!(option.value.as_str(), "shared" | "rshared");
        if is_shared
            && let Some(source) = bind_source(mount)
            && is_system(&source.value)
        {
            let patch = Patch::part(option.place, &(0..option.value.len()), "rslave");
            let message = format!(
                "mounts that {} creates in {} also appear on the node",
                backticked_name(service),
                backticked(&source.value)
            );
            context
                .report(option, message)
                .help(format!("replace {} with `rslave`", backticked(&option.value)))
                .fix(Patch::risky(patch, "use `rslave`"));
        }
    }
}
