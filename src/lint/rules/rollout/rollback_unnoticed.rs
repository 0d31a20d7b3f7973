//! Detects a CI job that passes although Swarm has rolled back its release.
//!
//! ## Why
//!
//! With `failure_action: rollback`, Swarm returns a service to its previous version if the new one fails.
//! `docker stack deploy` still exits with 0, even with `--detach=false`. If that is the last command of a job, the job
//! passes, and nobody learns that the old version is running.
//!
//! ## Example
//!
//! ```yaml .gitlab-ci.yml
//! release:
//!   script:
//!     - docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck: {test: [CMD, /app/health]}
//!     deploy:
//!       update_config: {failure_action: rollback, monitor: 30s}
//! ```
//!
//! ## Fix
//!
//! Run the command through `swarm-plan watch`, which waits for the update, and exits with 1 after a rollback:
//!
//! ```yaml .gitlab-ci.yml good
//! release:
//!   script:
//!     - swarm-plan watch shop -- docker stack deploy -c stack.yml shop
//! ```
//!
//! ## Details
//!
//! The rule reports a stack once, at its first service that rolls back. It follows the job into `ssh` and into a deploy
//! script. Any later command might be a check of your own, and ends the finding, unless it only prints or cleans up, as
//! `echo` and `docker logout` do.
//!
//! ## Source
//!
//! The Docker CLI, `cli/command/service/progress/progress.go`.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, may_be_job, rolls_back, update_config_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "rollback-unnoticed",
    summary: "CI job passes after a rollback",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports `failure_action: rollback` if a CI job deploys the stack without checking the result (`unwatched_in`).
fn check(stack: &Stack, context: &mut RuleContext) {
    let Some(pipeline) = &context.surroundings.method.unwatched_in else { return };
    // Swarm runs a job again instead of updating it, so it never rolls one back.
    let Some(service) = stack.services.iter().find(|it| rolls_back(it) && !may_be_job(it)) else {
        return;
    };
    let Some(action) = update_config_of(service).and_then(|it| it.failure_action.as_ref()) else {
        return;
    };

    let message = format!(
        "the job in {} will pass even if Swarm rolls back {}",
        backticked(pipeline),
        backticked_name(service)
    );
    context
        .report(action, message)
        .note("The job ends with `docker stack deploy`, which exits with 0 after a rollback.")
        .help("put `swarm-plan watch NAME --` before the deploy command");
}
