//! Detects a script that deploys a stack right after removing it with `docker stack rm`.
//!
//! ## Why
//!
//! `docker stack rm` returns before the stack's networks are gone, even with `--detach=false`. If you deploy straight
//! away, Docker still sees the old network and doesn't create a new one. The old network then disappears, and the
//! deployment fails with `network shop_default not found`. Your old services are gone by then, so the whole stack is
//! down.
//!
//! ## Example
//!
//! ```sh deploy.sh
//! docker stack rm shop
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Deploy without removing the stack, which also keeps unchanged services running. Add `--prune` to remove services
//! that are no longer in the file. Your configs will no longer be recreated each time, so give a config a new name
//! whenever you edit it:
//!
//! ```sh deploy.sh good
//! docker stack deploy --prune -c stack.yml shop
//! ```
//!
//! If you have to remove the stack and can accept the downtime, wait until its networks are gone:
//!
//! ```sh deploy.sh good
//! docker stack rm shop
//! while docker network inspect shop_default > /dev/null 2>&1; do sleep 1; done
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ## Source
//!
//! [moby/moby#29293](https://github.com/moby/moby/issues/29293).

use swarm_plan_core::plan::diff::{Diff, Remark};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::services::{attached_network_keys, network};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingCause, Help};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "stack-removed-before-deploy",
    summary: "deploy follows `docker stack rm` without waiting",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Stack(check), Check::Change(check_downtime)]),
    ..Rule::DEFAULT
};

/// Reports that all services will be down, because the deploy script runs `docker stack rm` first. This also applies if
/// it waits for the removal.
fn check_downtime(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stopped: Vec<_> =
        diff.changes().filter(|it| it.remarks.contains(&Remark::RemovedFirst)).collect();
    let Some(span) = stopped.iter().find_map(|it| it.span) else { return };
    // Unless this change is known to add the removal, assume that every deploy has this downtime, so it isn't new.
    let is_usual = context.change_facts().deploy.as_ref().is_none_or(|it| !it.would_removal_be_new);
    // If the script also doesn't wait, the deploy might fail. That matters more than the usual downtime.
    if is_usual && report_missing_wait(deployment.stack, true, context) {
        return;
    }
    let names = backticked_short_list(stopped.iter().map(|it| it.name.as_str()));
    context
        .draft()
        .of_every_restart_if(is_usual)
        .report(
            span,
            format!("`docker stack rm` will stop all tasks first, which takes {names} down"),
        )
        .help(
            "deploy without removing the stack first; an edited config or secret then needs a \
             new name",
        )
        .set_cause(FindingCause::RemovedStack);
}

fn check(stack: &Stack, context: &mut RuleContext) {
    report_missing_wait(stack, false, context);
}

/// Reports a deploy script that doesn't wait after `docker stack rm`, and returns whether it reported anything.
///
/// With `is_in_every_deploy`, the report of a change shows the finding, but doesn't call it new.
fn report_missing_wait(stack: &Stack, is_in_every_deploy: bool, context: &mut RuleContext) -> bool {
    let Some((script, line)) = &stack.tool.removed_just_before else { return false };
    // The deploy fails on a network that is still being removed, and `docker stack rm` leaves external ones alone.
    let is_own = |name: &&str| network(stack, name).is_none_or(|it| !is_true(&it.external));
    let Some(service) =
        stack.services.iter().find(|it| attached_network_keys(it).iter().any(is_own))
    else {
        return false;
    };

    let place = backticked(&format!("{script}:{line}"));
    let wait = SuggestedAction::RemoveStack.help_with_caveats(
        "after the removal, wait until `docker network ls` no longer lists its networks",
    );
    // Only the removal lets a config or a secret keep its name when its file changes.
    let has_files = stack.configs.iter().chain(&stack.secrets).any(|it| it.file.is_some());
    let help = if has_files {
        wait
    } else {
        Help::from("deploy without removing the stack first").or(wait)
    };
    // This function runs both for the stack and for a change. With equal messages, the two findings would be merged
    // into that of the stack, which the report of a change leaves out.
    let deploy = if is_in_every_deploy { "this deploy" } else { "the deploy" };
    context
        .draft()
        .of_every_restart_if(is_in_every_deploy)
        .report(&service.name, format!("{deploy} might fail, because `docker stack rm` at {place} does not wait"))
        .note("The networks disappear a moment later, and the deploy then stops with `network not found`.")
        .help(help);
    true
}
