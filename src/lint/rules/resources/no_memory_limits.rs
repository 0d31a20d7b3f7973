//! Detects a stack in which most services have no memory limit.
//!
//! ## Why
//!
//! A container without a limit can use up all the memory on its node. The kernel then kills processes to free
//! memory, which can affect other services or Docker itself.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Give each service a limit comfortably above its normal memory use, which you can measure with `docker stats`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 512M}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Resource constraints". Swarm ignores limits when it chooses a node, and uses
//! only reservations.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};
use crate::rules::resources::no_memory_limit::{has_limit, most_have_limits, report};

pub(crate) const RULE: Rule = Rule {
    id: "no-memory-limits",
    summary: "most services have no memory limit",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    // `no-memory-limit` reports stacks in which most services have a limit.
    if most_have_limits(stack) {
        return;
    }
    for service in stack.services.iter().filter(|it| !has_limit(it)) {
        report(service, context);
    }
}
