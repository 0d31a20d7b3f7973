//! Service does not run, and this deploy does not repair it.
//!
//! ## Why
//!
//! A deploy succeeds even if the tasks of a service keep failing, if a global service matches no node, or if Swarm has already
//! rolled the same version back.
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

use swarm_plan_core::plan::diff::{Change, Diff, Outcome, Remark, ServiceNote};
use swarm_plan_core::plural::count;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "service-not-running",
    summary: "service does not run, and this deploy does not repair it",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Change(check),
    covered_by: &[super::deploy_over_pending_task::RULE.id],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(diff: &Diff, _: &Deployment, found: &mut Findings) {
    // An unknown value can be the repair.
    for change in
        diff.changes().filter(|it| it.outcome != Outcome::Unknown || it.depends_on.is_empty())
    {
        if let Some(((message, help), span)) = trouble(change).zip(change.span) {
            let draft = found
                .draft()
                .of_every_restart_if(!diff.running.is_whole && change.fields.is_empty());
            draft.report(span, message).help(help).service.clone_from(&change.key);
        }
    }
}

/// Returns the message and the help for a service that is down after the deploy. The errors of tasks are left out,
/// because they can quote a secret.
fn trouble(change: &Change) -> Option<(String, &'static str)> {
    const REPAIR: &str = "run `swarm-plan watch` to see the cause";
    let name = code(&change.name);
    let of_notes = change.service_notes.iter().find_map(|it| match it {
        ServiceNote::NoNode => {
            Some((format!("no node matches {name}, so no task runs"), "correct its constraints"))
        }
        ServiceNote::SameVersionRolledBack { .. } => {
            Some((format!("this version of {name} was rolled back before"), REPAIR))
        }
        _ => None,
    });
    // A task without an error is still starting.
    let of_tasks = change.remarks.iter().find_map(|it| match it {
        Remark::NotRunning { running: 0, error: Some(_), .. } => {
            Some(format!("no task of {name} runs now"))
        }
        Remark::NotRunning { running, tasks, error: Some(_) } => {
            Some(format!("{name} runs only {running} of {} now", count(*tasks, "task")))
        }
        _ => None,
    });
    of_notes.or(of_tasks.map(|it| (it, REPAIR)))
}
