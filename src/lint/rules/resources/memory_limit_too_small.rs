//! Detects a memory limit that is below Docker's minimum of 6 MiB.
//!
//! ## Why
//!
//! Managers accept a limit as low as 4 MiB, but a node needs at least 6 MiB to create a container. With a limit
//! between the two, the deployment succeeds, but every node rejects the service's tasks.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   beacon:
//!     image: example/beacon:0.3
//!     deploy: {resources: {limits: {memory: 5M}}}
//! ```
//!
//! ## Fix
//!
//! Raise the limit to at least 6 MiB, and to more if the application needs it:
//!
//! ```yaml good
//! services:
//!   beacon:
//!     image: example/beacon:0.3
//!     deploy: {resources: {limits: {memory: 16M}}}
//! ```
//!
//! ## Source
//!
//! Moby, `daemon/daemon_unix.go`: "Minimum memory limit allowed is 6MB".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::node::LEAST_MEMORY;

use crate::behavior::services::may_be_on_windows;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "memory-limit-too-small",
    summary: "memory limit is smaller than nodes accept",
    group: Group::Resources,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The smallest memory limit that a manager accepts, in bytes.
const MANAGER: i64 = 4 << 20;

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(memory) = service.memory_limit() else { return };
    if (MANAGER..LEAST_MEMORY).contains(&memory.value) && !may_be_on_windows(service) {
        context
            .report(memory, "nodes will reject a memory limit of less than 6 MiB")
            .help("write a larger limit, such as `16M`");
    }
}
