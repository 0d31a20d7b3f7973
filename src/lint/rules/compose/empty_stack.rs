//! Detects a stack that has no services.
//!
//! ## Why
//!
//! Deploying the stack succeeds, but doesn't start anything. This usually means that a key is
//! indented incorrectly, or that you passed the wrong file.
//!
//! ## Example
//!
//! ```yaml bad
//! networks:
//!   front: {}
//! ```
//!
//! ## Fix
//!
//! Define your services under the top-level `services` key:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [front]
//! networks:
//!   front: {}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2 creates only networks that a service uses. Reported in moby/moby#37229.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "empty-stack",
    summary: "stack has no services",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

/// Reports a stack whose deploy succeeds without creating anything.
fn check(stack: &Stack, context: &mut RuleContext) {
    let Some(file) = stack.files.first() else { return };
    // Docker creates secrets and configs even without services, but only the networks that a service uses.
    let files = stack.secrets.iter().chain(&stack.configs);
    let creates_something =
        !stack.services.is_empty() || files.into_iter().any(|it| !is_true(&it.external));
    // If Docker refuses the stack, that error is the one to report.
    let is_refused = stack.problems.iter().chain(&stack.incomplete).any(|it| it.refusal.is_some());
    if creates_something || is_refused {
        return;
    }

    let start = file.document.root.span().start();
    context
        .report(
            Span::new(file.source, start, start),
            "the stack has no services, so a deploy will do nothing",
        )
        .help("declare the services under `services`");
}
