//! Service does not run, and this deploy does not repair it.
//!
//! ## Why
//!
//! A deploy succeeds even if the tasks of a service keep failing, if a global service matches no node, or if the same version
//! has failed before. After `condition: none` or the last of `max_attempts`, it starts no task at all.
//!
//! ## Example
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
//! Find the cause with `docker service ps --no-trunc shop_web`, and deploy the repair:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2.1
//! ```
//!
//! ## Source
//!
//! The tasks of the running swarm, as `docker service ps` lists them.

use swarm_plan_core::plan::diff::{Change, Diff, Outcome, Remark, RetryKind, ServiceNote};
use swarm_plan_core::plural::count;

use crate::models::words::code;
use crate::rules::advice::try_again;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "service-not-running",
    summary: "service does not run, and this deploy does not repair it",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Change(check),
    covered_by: &[
        super::deploy_over_pending_task::RULE.id,
        super::failing_version_deployed::RULE.id,
    ],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

const SEE_CAUSE: &str = "run `swarm-plan watch` to see the cause";

/// Why a service is down after the deploy. The errors of tasks are left out, because they can quote a secret.
struct Trouble {
    message: String,
    help: String,
}

fn check(diff: &Diff, _: &Deployment, found: &mut Findings) {
    for change in diff.changes() {
        // An unknown value can be the repair.
        if change.outcome == Outcome::Unknown && !change.depends_on.is_empty() {
            continue;
        }

        let trouble = of_new_tasks(change).or_else(|| of_kept_tasks(change, diff, found));
        let Some((Trouble { message, help }, span)) = trouble.zip(change.span) else { continue };

        let is_old = !diff.running.is_whole && change.fields.is_empty();
        let finding = found.draft().of_every_restart_if(is_old).report(span, message);
        finding.help(help).service.clone_from(&change.key);
    }
}

/// Returns why the tasks that the deploy asks for are not expected to run.
fn of_new_tasks(change: &Change) -> Option<Trouble> {
    let name = code(&change.name);
    if change.service_notes.contains(&ServiceNote::NoNode) {
        return Some(Trouble {
            message: format!("no node matches {name}, so no task runs"),
            help: "correct its constraints".to_owned(),
        });
    }

    let message = match change.retry()? {
        RetryKind::RolledBack => format!("this version of {name} was rolled back before"),
        _ => format!("this version of {name} has failed before"),
    };
    Some(Trouble { message, help: SEE_CAUSE.to_owned() })
}

/// Describes the tasks that are missing now, and that the deploy does not bring back.
fn of_kept_tasks(change: &Change, diff: &Diff, found: &Findings) -> Option<Trouble> {
    // A task without an error is still starting.
    let (running, desired) = change.remarks.iter().find_map(|it| match it {
        Remark::NotRunning { running, tasks, error: Some(_) } => Some((*running, *tasks)),
        _ => None,
    })?;
    let service = diff.running.services.get(&change.name)?;
    let is_given_up = service.shortfall(None).is_some_and(|it| it.is_given_up);
    let is_up_for_now = service.tasks.as_ref().is_some_and(|tasks| {
        let (up, _) = tasks.up();
        up > running
    });

    let name = code(&change.name);
    let message = match running {
        _ if is_up_for_now => format!("the tasks of {name} keep crashing"),
        0 if is_given_up => format!("{name} has failed, and a deploy does not run it again"),
        0 => format!("no task of {name} runs now"),
        _ => format!("{name} runs only {running} of {} now", count(desired, "task")),
    };
    let help =
        if is_given_up { try_again(&found.swarm(), &service.spec) } else { SEE_CAUSE.to_owned() };
    Some(Trouble { message, help })
}
