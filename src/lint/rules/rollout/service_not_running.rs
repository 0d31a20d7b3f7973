//! Detects a service that is down and will still be down after the deployment.
//!
//! ## Why
//!
//! `docker stack deploy` succeeds even if a service has no running tasks, so an outage can go unnoticed. Deploying the
//! same version again doesn't help if its tasks keep failing, or if a global service matches no node.
//!
//! If the service's restart policy has `condition: none`, or has used up its `max_attempts`, Swarm doesn't even try to
//! start a new task.
//!
//! ## Example
//!
//! You run `swarm-plan check --live` while the only task of `shop_web` has failed with `task: non-zero exit (1)`. The
//! stack file has the same version as the service.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/shop:4.2"},
//!       "TaskTemplate": {"ContainerSpec": {
//!         "Image": "example/shop:4.2",
//!         "Labels": {"com.docker.stack.namespace": "shop"}
//!       }, "Networks": [{"Target": "shop_default", "Aliases": ["web"]}]},
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }],
//!   "tasks": [{
//!     "ID": "t1", "ServiceID": "s1", "Slot": 1, "DesiredState": "shutdown",
//!     "Status": {"State": "failed", "Err": "task: non-zero exit (1)"}
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Run `docker service ps --no-trunc shop_web` to see why the task failed, then deploy a version that fixes the
//! problem:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2.1
//! ```
//!
//! ## Details
//!
//! The rule also reports a version that has failed before, or that someone has rolled back or replaced by hand. A new
//! tag for the same image digest counts as the same version, even if a variable or a label repeats that tag.
//!
//! The finding is info-level if the deployment might bring the service back, for example by adding a service that it
//! connects to, or new registry credentials.
//!
//! If the deployment leaves the service unchanged, the finding doesn't count as new, so it doesn't make
//! `diff --live --new` fail.
//!
//! ## Source
//!
//! The tasks of the running swarm, as `docker service ps` lists them.

use swarm_plan_core::plan::diff::{Change, Diff, Outcome, Remark, RetryKind};
use swarm_plan_core::plural::format_count;

use crate::behavior::message_format::backticked;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::force_restart_advice;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingFact, PartialRelease};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::rollout::prospect::{IF_FIXED, RecoveryProspect, help_for_down_callee};

pub(crate) const RULE: Rule = Rule {
    id: "service-not-running",
    summary: "service does not run, and this deploy does not fix it",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    covered_by: &[
        super::deploy_over_pending_task::RULE.id,
        super::failing_version_deployed::RULE.id,
    ],
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Why a service is down after the deploy. The errors of tasks are left out, because they can quote a secret.
struct Trouble {
    message: String,
    help: String,
    /// Whether Swarm will start another task, which can work if its surroundings change.
    is_retried: bool,
}

/// Reports each service that is not expected to run after the deploy, although `docker stack deploy` succeeds.
///
/// Either its new tasks won't work, as with a version that has failed before, or the deploy keeps tasks that are
/// failing now.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes() {
        // An unknown value, such as the tag in `app:${TAG}`, might repair the service.
        if change.outcome == Outcome::Unknown && !change.depends_on.is_empty() {
            continue;
        }

        let trouble = trouble_of_new_tasks(change, context)
            .or_else(|| trouble_of_kept_tasks(change, diff, deployment, context));
        let Some((Trouble { message, help, is_retried }, span)) = trouble.zip(change.span) else {
            continue;
        };

        // A *prospect* is something in the deploy or the swarm that might let the same version work this time, such as
        // a new database that it needs.
        let prospect = RecoveryProspect::find(change, diff, context);
        let is_likely_fixed = prospect.as_ref().is_some_and(|it| it.is_likely_fix);

        // A finding about a version that has failed in the real swarm (`retry`) can stop a CI job, and with it the
        // release of all other services. Offer a command that deploys only those, unless this deploy probably fixes the
        // failure.
        let holds_up_others =
            diff.running.is_real_swarm() && change.retry().is_some() && !is_likely_fixed;
        let partial_release =
            holds_up_others.then(|| PartialRelease::of(diff, deployment.stack, context));

        // In a comparison of two versions of the files, a service that is the same in both had the problem before.
        // `of_every_restart_if` then keeps the finding from counting as new.
        let predates_change = !diff.running.is_real_swarm() && change.fields.is_empty();
        // A prospect only helps if Swarm will start another task (`is_retried`). A likely fix then makes it info.
        let finding = context
            .draft()
            .of_every_restart_if(predates_change)
            .assuming_if(is_likely_fixed && is_retried, Assumption::Possible)
            .report(span, message);
        if is_retried && let Some(prospect) = prospect {
            finding.note(prospect.note);
        }
        finding.help(help).service.clone_from(&change.key);
        finding.add_facts(partial_release.flatten().map(FindingFact::PartialRelease));
    }
}

/// Returns why the tasks that the deploy asks for are not expected to run: no node matches the service, or its version
/// has failed, was rolled back or was replaced by hand before. Returns `None` if none of that is known.
///
/// `is_retried` in the result says that Swarm will start another task, which might work if its surroundings change.
fn trouble_of_new_tasks(change: &Change, context: &RuleContext) -> Option<Trouble> {
    let name = backticked(&change.name);
    if change.remarks.contains(&Remark::NoNode) {
        return Some(Trouble {
            message: format!("no node matches {name}, so no task runs"),
            help: "correct its constraints".to_owned(),
            is_retried: false,
        });
    }

    let undone_by_hand = |message| {
        let help = format!("deploy a fix, or the version that is running now; {IF_FIXED}");
        Some(Trouble { message, help, is_retried: false })
    };
    let message = match change.retry()? {
        RetryKind::RolledBack => format!("this version of {name} was rolled back before"),
        RetryKind::RolledBackByHand => {
            let message = format!(
                "this version of {name} was rolled back before, with `docker service rollback`"
            );
            return undone_by_hand(message);
        }
        RetryKind::ReplacedByHand => {
            let message =
                format!("this version of {name} was replaced by hand, and returns under a new tag");
            return undone_by_hand(message);
        }
        _ => format!("this version of {name} has failed before"),
    };
    // The running version need not be the one that failed, so list all tasks instead of suggesting `swarm-plan watch`.
    let tasks = SuggestedCommand::docker(&context.swarm_selection(), "service ps --no-trunc")
        .argument(&change.name);
    let help = format!("run `{tasks}` to see why; {IF_FIXED}");
    Some(Trouble { message, help, is_retried: true })
}

/// Describes a service that lacks running tasks now, if the deploy does not bring them back, as when it sends the same
/// crashing version again. Returns `None` if no task is missing because of an error.
fn trouble_of_kept_tasks(
    change: &Change,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Option<Trouble> {
    // A task without an error is still starting.
    let (running, desired) = change.remarks.iter().find_map(|it| match it {
        Remark::NotRunning { running, tasks, error: Some(_) } => Some((*running, *tasks)),
        _ => None,
    })?;
    let service = diff.running.service(&change.name)?;
    // The restart policy allows no further attempt, as with `condition: none`, so only a forced update helps.
    let is_given_up = service.shortfall(None).is_some_and(|it| it.is_given_up);
    // A task in a crash loop can be up at this moment, although `running` does not count it.
    let is_up_for_now = service.tasks.as_ref().is_some_and(|tasks| {
        let (up, _) = tasks.up();
        up > running
    });

    let name = backticked(&change.name);
    let message = match running {
        _ if is_up_for_now => format!("the tasks of {name} keep crashing"),
        0 if is_given_up => format!("{name} has failed, and a deploy will not run it again"),
        0 => format!("no task of {name} is running"),
        _ => format!("{name} is running only {running} of {}", format_count(desired, "task")),
    };
    let help = if is_given_up {
        let shared_paths = &deployment.stack.context.inventory.shared_paths;
        force_restart_advice(&context.swarm_selection(), &service.spec, shared_paths)
    } else if let Some(help) = help_for_down_callee(change, diff, context) {
        help
    } else {
        let watch = SuggestedCommand::reading_swarm(&context.swarm_selection(), "watch")
            .argument(diff.name);
        format!("run `{watch}` to see the cause")
    };
    Some(Trouble { message, help, is_retried: !is_given_up })
}
