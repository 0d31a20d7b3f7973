//! Detects a service that uses `restart` instead of `deploy.restart_policy`.
//!
//! ## Why
//!
//! `restart` behaves confusingly in a stack. Docker warns that it ignores the key, but actually
//! applies it if the service has no `deploy.restart_policy`. If the service does have a policy,
//! Docker ignores `restart`, even when its value is invalid.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     restart: on-failure:3
//! ```
//!
//! ## Fix
//!
//! Replace `restart` with the equivalent `deploy.restart_policy`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       restart_policy:
//!         condition: on-failure
//!         max_attempts: 3
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/types/types.go` lists `restart` as unsupported,
//! `cli/compose/convert/service.go` uses it.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment};
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "restart-key",
    summary: "`restart` is used instead of `deploy.restart_policy`",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Problem(check),
    covered_by: &[super::restart_conflict::RULE.id],
    ..Rule::DEFAULT
};

/// Reports `restart`, which Docker uses only if the service has no `deploy.restart_policy`.
fn check(problem: &StackProblem, context: &mut RuleContext) {
    match &problem.fact {
        StackProblemDetails::UnsupportedKey { key } if key == "restart" => {}
        _ => return,
    }

    let site = context.editable_entry_at(problem.span);
    let is_overridden = site.as_ref().is_some_and(|it| has_policy(it));
    let fix =
        site.and_then(|it| if is_overridden { removal_fix(&it) } else { conversion_fix(&it) });

    let (message, help) = if is_overridden {
        ("Docker ignores `restart` because `deploy.restart_policy` is set", "remove `restart`")
    } else {
        (
            "Docker uses `restart`, although it warns that it ignores it",
            "replace `restart` with `deploy.restart_policy`",
        )
    };
    context.report(problem, message).help(help).fix(fix.map(Fix::without_effect));
}

/// Whether the service also has a restart policy.
fn has_policy(restart: &YamlCursor) -> bool {
    let service = restart.up();
    let policy = service.and_then(|it| it.node().get("deploy")?.get("restart_policy"));
    policy.is_some_and(|it| it.as_map().is_some())
}

/// Returns a fix that removes `restart`. It is safe because Docker ignores the key if a restart
/// policy is set.
fn removal_fix(restart: &YamlCursor) -> Option<Fix> {
    Patch::safe(restart.remove(), "remove `restart`")
}

/// Returns a fix that converts `restart` to a restart policy. It is unsafe because `docker compose`
/// may still need the key.
fn conversion_fix(restart: &YamlCursor) -> Option<Fix> {
    let text = restart.node().as_text()?;
    let (word, count) =
        text.split_once(':').map_or((text, None), |(word, count)| (word, Some(count)));
    let condition = match word {
        "always" | "unless-stopped" => "any",
        "on-failure" => "on-failure",
        // Docker sends no policy for `restart: "no"`, so `condition: none` would change what is deployed.
        _ => return None,
    };

    let mut policy = vec![("condition".to_owned(), YamlFragment::text(condition))];
    if let Some(count) = count {
        let count: u32 = count.parse().ok()?;
        policy.push(("max_attempts".to_owned(), YamlFragment::Inline(count.to_string())));
    }
    let patch = restart.move_as(&["deploy", "restart_policy"], YamlFragment::Map(policy));
    Patch::risky(patch, "use `deploy.restart_policy`")
}
