//! Detects a sysctl that can't be set for an individual container.
//!
//! ## Why
//!
//! Most kernel settings (sysctls) apply to the whole node, so a container can't have its own value.
//! If a service sets one of them, none of its tasks can start. The exceptions are `net.*`,
//! `fs.mqueue.*` and the settings for interprocess communication (IPC).
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   search:
//!     image: nginx:1.27
//!     sysctls:
//!       vm.max_map_count: 262144
//! ```
//!
//! ## Fix
//!
//! Remove `vm.max_map_count` from the service, and set it on each node instead, for example in a
//! file under `/etc/sysctl.d`.
//!
//! ```yaml good
//! services:
//!   search:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! runc, `libcontainer/configs/validate`: `sysctl … is not in a separate kernel namespace`.
//! Reported in moby/moby#36640.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "sysctl-not-namespaced",
    summary: "sysctl cannot be set for a container",
    group: Group::Compose,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The kernel settings that a container can set: those of the IPC namespace and one of the UTS
/// namespace.
const OWN: &[&str] = &[
    "kernel.domainname",
    "kernel.msgmax",
    "kernel.msgmnb",
    "kernel.msgmni",
    "kernel.sem",
    "kernel.shm_rmid_forced",
    "kernel.shmall",
    "kernel.shmmax",
    "kernel.shmmni",
];

/// Prefixes of settings that apply to the whole node. Unknown prefixes are not reported, because
/// they may be newer than this list.
const OF_NODE: &[&str] = &["kernel.", "vm.", "fs.", "dev.", "debug."];

/// Reports a sysctl that applies to the whole node, such as `vm.max_map_count`. A container can't have its own value,
/// so no task starts.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for sysctl in &service.sysctls {
        // `vm/max_map_count` is another spelling of the same name.
        let name = sysctl.name.value.replace('/', ".");
        let has_node_prefix = OF_NODE.iter().any(|prefix| name.starts_with(prefix));
        // Among those prefixes, message queues and the settings in `OWN` do belong to a container.
        let is_namespaced = name.starts_with("fs.mqueue.") || OWN.contains(&name.as_str());
        if has_node_prefix && !is_namespaced {
            let patch = context.editable_entry_at(sysctl.name.span()).and_then(|it| it.remove());
            let message = format!(
                "no task can start, because {} applies to the whole node",
                backticked(&name)
            );
            context
                .report(sysctl.name.place, message)
                .help(Help::naming(&backticked(&name), |it| {
                    format!("set {it} on each node, in `/etc/sysctl.d`")
                }))
                .fix(Patch::risky(patch, format!("remove {}", backticked(&name))));
        }
    }
}
