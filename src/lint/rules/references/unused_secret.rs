//! Detects a secret that is declared but not used by any service.
//!
//! ## Why
//!
//! An unused secret might be a leftover, which Docker still creates unless it is external. It might
//! also mean that you forgot to add the secret to a service, which then can't read it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! secrets:
//!   spare:
//!     external: true
//! ```
//!
//! ## Fix
//!
//! If no service needs `spare`, remove its declaration, as shown here. Otherwise, list it under the
//! service's `secrets`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/swarm/deploy_composefile.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Text, is_true};
use swarm_plan_core::stack::problem::Object;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Mark, Rule, RuleContext, RuleImpact,
};
use crate::rules::references::unused;

pub(crate) const RULE: Rule = Rule {
    id: "unused-secret",
    summary: "secret is not used by any service",
    group: Group::References,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    mark: Mark::Unnecessary,
    absence: Absence::Common,
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let references = stack.services.iter().flat_map(|it| &it.secrets);
    let used: Vec<&Text> = references.filter_map(|it| it.source.as_ref()).collect();
    let declared = stack.secrets.iter().map(|it| (&it.name, is_true(&it.external)));
    unused::report(Object::Secret, declared, &used, stack, context);
}
