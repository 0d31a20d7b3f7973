//! Detects a job that will run again when you deploy the stack.
//!
//! ## Why
//!
//! A deployment updates every service, even those that haven't changed, and Swarm reruns a job whenever it is
//! updated. A migration or an import therefore runs again with every deployment.
//!
//! ## Example
//!
//! `migrate` is a job that has already been deployed. It hasn't changed, but the next deployment will run it again.
//!
//! ```yaml old.yml
//! services:
//!   migrate:
//!     image: nginx:1.27
//!     deploy: {mode: replicated-job}
//! ```
//!
//! ```yaml bad
//! services:
//!   migrate:
//!     image: nginx:1.27
//!     deploy: {mode: replicated-job}
//! ```
//!
//! ## Fix
//!
//! Make the job safe to repeat, for example by having it check whether its work is already done.
//!
//! Alternatively, move `migrate` to a separate stack that you only deploy when the job should run. This stack file then
//! contains only your long-running services, such as `web`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/jobs`.

use swarm_plan_core::plan::diff::{Diff, Remark};

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "job-runs-again",
    summary: "each deploy runs the job again",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

fn check(diff: &Diff, _: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes().filter(|it| it.remarks.contains(&Remark::RunsAgain)) {
        let Some(span) = change.span else { continue };
        let message = format!("this deploy will run the job {} again", backticked(&change.name));
        let finding = context.report(span, message);
        finding.service.clone_from(&change.key);
        finding.help(
            Help::from("make sure that the job can run twice")
                .or(SuggestedAction::LeaveStack.help_with_caveats("move it to a separate stack")),
        );
    }
}
