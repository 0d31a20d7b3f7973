//! Detects a restart policy that will eventually leave a service stopped for good.
//!
//! ## Why
//!
//! `max_attempts` limits how often Swarm restarts a task. Unless you also set a `window`, Swarm counts every restart
//! since the service was last updated, even if they are months apart. Draining a node counts, just as a crash does.
//! Once a task reaches the limit, Swarm won't start it again on any node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       restart_policy: {condition: any, max_attempts: 3}
//! ```
//!
//! ## Fix
//!
//! Remove `max_attempts`, or add a `window` so that only recent restarts count:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       restart_policy: {condition: any, max_attempts: 3, window: 2m}
//! ```
//!
//! ## Details
//!
//! The finding is a warning for a service that is clearly meant to keep running, such as one with a well-known server
//! image, a published port, a route, a health check or clients. For other services, such as migrations, it is
//! info-level.
//!
//! It is also info-level if the policy allows 10 or more attempts, or the stack is for development. In those two cases,
//! `diff` and the Git hook still warn about a change that introduces the problem.
//!
//! ## Source
//!
//! SwarmKit's restart supervisor (`manager/orchestrator/restart/restart.go`).

use swarm_plan_core::source::{Named, Spanned};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::Lifetime;

use crate::behavior::message_format::backticked;
use crate::behavior::services::may_be_job;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::shared::lifetime;

pub(crate) const RULE: Rule = Rule {
    id: "restart-max-attempts",
    summary: "Swarm stops restarting the service after some attempts",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    grouping: Grouping::OneRemedy,
    can_rise_to: Some(Severity::Warning),
    ..Rule::DEFAULT
};

/// The number of attempts that a service rarely uses up between two deploys.
const MANY_ATTEMPTS: u64 = 10;

fn check(stack: &Stack, context: &mut RuleContext) {
    for service in &stack.services {
        let Some(most) = lifetime_limit(service) else { continue };
        let stays_up = lifetime::of(service, stack, context) == Lifetime::Server;
        let is_mild = most.value >= MANY_ATTEMPTS || stack.context.nodes.are_for_development();
        let finding = report(service, most, is_mild, context);
        if stays_up {
            finding.at_least(Severity::Warning);
        }
    }
}

/// Returns `max_attempts` if it counts all restarts of a service that is not a job.
fn lifetime_limit(service: &Service) -> Option<&Spanned<u64>> {
    let policy = service.deploy.as_ref()?.restart_policy.as_ref()?;
    let FieldValue::Known(most) = FieldValue::of(&policy.max_attempts) else { return None };
    let is_harmless = most.value == 0
        || policy.window.is_some()
        || service.restart_condition().may_be(|it| it == "none")
        || may_be_job(service);
    (!is_harmless).then_some(most)
}

/// Reports `max_attempts` without a `window`, so that even crashes that are months apart use up the attempts.
///
/// With `is_mild`, the finding is only info, except in the change that adds it. It is returned so that the caller can
/// raise its severity for a server.
fn report<'f>(
    service: &Named<Service>,
    attempts: &Spanned<u64>,
    is_mild: bool,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    let restarts = if attempts.value == 1 { "restart" } else { "restarts" };
    let name = backticked(&service.name.value);
    let message = format!(
        "after {} {restarts}, Swarm will never start this task of {name} again",
        attempts.value
    );

    let site = context.editable_entry_at(attempts.span()).and_then(|it| it.up());
    // Docker refuses an empty `restart_policy`.
    let policy = site.as_ref().and_then(|it| it.node().as_map());
    let is_alone = policy.is_some_and(|it| it.entries.len() == 1);
    let key_to_remove = if is_alone { "restart_policy" } else { "max_attempts" };
    let patch = site.and_then(|it| it.insert(&["window"], YamlFragment::text("2m")));

    let finding = context.draft().mild_unless_added_if(is_mild).report(attempts, message);
    finding.service = Some(service.name.value.clone());
    finding.fix(Patch::risky(patch, "count only the restarts of the last 2m"));
    finding.help(
        Help::from(format!("remove `{key_to_remove}`"))
            .or("add `window: 2m` to count only recent restarts"),
    );
    finding.note(if service.is_global() {
        "Swarm counts all restarts since the service was last changed."
    } else {
        "Swarm counts all restarts since the service was last changed. Draining a node also counts."
    })
}
