//! Detects a Linux capability that can give a container root access to its node.
//!
//! ## Why
//!
//! Capabilities such as `SYS_ADMIN` and `SYS_MODULE` let a process escape from its container. Depending on the
//! capability, it can load kernel modules, mount the node's disks or read all of the node's files.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   tool:
//!     image: example/tool:1.0
//!     cap_add: [SYS_ADMIN]
//! ```
//!
//! ## Fix
//!
//! Remove `SYS_ADMIN`, and add only the capabilities that the application needs. For example, `NET_ADMIN` is enough
//! to configure network interfaces:
//!
//! ```yaml good
//! services:
//!   tool:
//!     image: example/tool:1.0
//!     cap_add: [NET_ADMIN]
//! ```
//!
//! ## Details
//!
//! Adding `ALL` is a warning. Individual capabilities are info-level, because an application that asks for one
//! usually needs it.
//!
//! ## Source
//!
//! The manual page capabilities(7).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// Dangerous capabilities, each with a description of what it allows.
const CAPABILITIES: &[(&str, &str)] = &[
    ("ALL", "do everything that root can do on the node"),
    ("BPF", "run code in the kernel"),
    ("DAC_READ_SEARCH", "read all files of the node"),
    ("SYS_ADMIN", "mount the disks of the node"),
    ("SYS_BOOT", "restart the node"),
    ("SYS_MODULE", "load code into the kernel"),
    ("SYS_RAWIO", "write to the devices of the node"),
];

pub(crate) const RULE: Rule = Rule {
    id: "dangerous-capability",
    summary: "capability gives root access to the node",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    can_rise_to: Some(Severity::Warning),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for capability in &service.cap_add {
        let name = capability.value.to_ascii_uppercase();
        let name = name.trim_prefix("CAP_");
        if let Some((_, what)) = CAPABILITIES.iter().find(|(dangerous, _)| *dangerous == name) {
            let service = backticked_name(service);
            let finding = context
                .report(capability, format!("with {}, {service} can {what}", backticked(name)));
            if name == "ALL" {
                finding.help(Help::naming(&service, |it| {
                    format!("replace `ALL` with the capabilities that {it} needs")
                }));
                finding.at_least(Severity::Warning);
            } else {
                finding.help("remove it, unless the image's documentation requires it");
            }
        }
    }
}
