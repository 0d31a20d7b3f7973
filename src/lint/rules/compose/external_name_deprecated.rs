//! Detects the deprecated `external.name` syntax.
//!
//! ## Why
//!
//! Docker still accepts a `name` that is nested under `external`, but prints a deprecation warning
//! when you deploy.
//!
//! ## Example
//!
//! ```yaml bad
//! services: {}
//! networks:
//!   front:
//!     external:
//!       name: traefik-public
//! ```
//!
//! ## Fix
//!
//! Set `external: true`, and move `name` to the same level:
//!
//! ```yaml good
//! services: {}
//! networks:
//!   front:
//!     external: true
//!     name: traefik-public
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/loader.go`.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Mark, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "external-name-deprecated",
    summary: "`external.name` is deprecated",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Problem(check),
    mark: Mark::Deprecated,
    ..Rule::DEFAULT
};

fn check(problem: &StackProblem, context: &mut RuleContext) {
    let StackProblemDetails::ExternalNameDeprecated { object } = &problem.fact else { return };

    let patch = context.editable_entry_at(problem.span).and_then(|it| it.hoist("true"));
    context
        .report(problem, format!("`external.name` of a {} is deprecated", object.word()))
        .help("write `external: true`, and move the name to `name`")
        .fix(Patch::safe(patch, "move the name to `name`").map(Fix::without_effect));
}
