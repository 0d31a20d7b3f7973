//! Detects a `tmpfs` mount that has no size limit.
//!
//! ## Why
//!
//! A `tmpfs` keeps its files in memory, and by default it can grow to half of the node's memory. Its files also
//! count toward the service's memory limit.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: [{type: tmpfs, target: /tmp}]
//! ```
//!
//! ## Fix
//!
//! Set `tmpfs.size` to a number of bytes. This example allows 64 MiB:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: [{type: tmpfs, target: /tmp, tmpfs: {size: 67108864}}]
//! ```
//!
//! ## Source
//!
//! Docker's manual, "tmpfs mounts".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "tmpfs-without-size",
    summary: "`tmpfs` has no size limit",
    group: Group::Storage,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for mount in service.volumes.iter().filter(|it| it.has_type(MountType::Tmpfs)) {
        if mount.tmpfs.unwrap_or_default() == 0 {
            let message = format!(
                "the `tmpfs` at {} can use half of the memory of its node",
                backticked(text(mount.target.as_ref()))
            );
            context
                .report(mount.place, message)
                .help("add a size in bytes, such as `tmpfs: {size: 67108864}`");
        }
    }
}
