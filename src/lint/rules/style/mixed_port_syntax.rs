//! Detects a stack that uses both the short and the long syntax for ports.
//!
//! ## Why
//!
//! Ports are easier to read and search for if they are all written in the same way.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   a:
//!     image: nginx:1.27
//!     ports: ["80:80"]
//!   b:
//!     image: nginx:1.27
//!     ports: [{target: 81, published: 81}]
//! ```
//!
//! ## Fix
//!
//! Choose one syntax and use it for every port. This example switches to the long syntax:
//!
//! ```yaml good
//! services:
//!   a:
//!     image: nginx:1.27
//!     ports: [{target: 80, published: 80}]
//!   b:
//!     image: nginx:1.27
//!     ports: [{target: 81, published: 81}]
//! ```
//!
//! ## Source
//!
//! A matter of taste.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "mixed-port-syntax",
    summary: "ports use both the short and the long form",
    group: Group::Style,
    severity: Severity::Hint,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let mut ports = stack.services.iter().flat_map(|it| &it.ports);
    let Some(first) = ports.next() else { return };
    if let Some(other) = ports.find(|it| it.short != first.short) {
        context
            .report(other.place, "this file uses both the short and the long form of ports")
            .related(first.place.span, "the other form")
            .help("use the same form for all ports");
    }
}
