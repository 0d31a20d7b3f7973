//! Detects a mount whose target is the container's root directory.
//!
//! ## Why
//!
//! Docker doesn't allow a mount at `/`, so every node will reject the service's tasks.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   toolbox:
//!     image: example/toolbox:1.2
//!     volumes: ["tools:/"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! volumes:
//!   tools: {}
//! ```
//!
//! ## Fix
//!
//! Mount the volume at a subdirectory, such as `/tools`:
//!
//! ```yaml good
//! services:
//!   toolbox:
//!     image: example/toolbox:1.2
//!     volumes: ["tools:/tools"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! volumes:
//!   tools: {}
//! ```
//!
//! ## Source
//!
//! Moby, `volume/mounts`: "destination can't be '/'".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::node::is_root;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "mount-target-root",
    summary: "mount replaces the whole file system of the container",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for mount in &service.volumes {
        let FieldValue::Known(target) = FieldValue::of(&mount.target) else {
            continue;
        };
        if !is_root(&target.value) {
            continue;
        }
        context
            .report(target, "nodes will reject the task because the target of this mount is `/`")
            .help("add the directory in the container, such as `:/data`");
    }
}
