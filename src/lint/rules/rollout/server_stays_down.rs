//! Detects a long-running service that Swarm won't restart after it exits with code 0.
//!
//! ## Why
//!
//! With `condition: on-failure`, Swarm only replaces tasks that exit with an error. When Swarm stops a task for
//! failing its health check, many servers shut down gracefully and exit with code 0.
//!
//! Swarm then considers the task complete and doesn't replace it. The service stays down, even if you deploy the
//! same stack file again.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck: {test: [CMD, curl, -f, "http://127.0.0.1"]}
//!     deploy:
//!       restart_policy: {condition: on-failure}
//! ```
//!
//! ## Fix
//!
//! Use the default restart condition, `any`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck: {test: [CMD, curl, -f, "http://127.0.0.1"]}
//!     deploy:
//!       restart_policy: {condition: any}
//! ```
//!
//! If the service is already down, run `docker service update --force NAME` to start it again.
//!
//! ## Details
//!
//! The finding is info-level if the service has no health check. Such a service only stays down if someone runs
//! `docker stop` or the process exits by itself. A clean restart of Docker doesn't cause the problem.
//!
//! With `--live`, the rule also reports a service that is already down for this reason.
//!
//! ## Source
//!
//! SwarmKit's restart supervisor, `manager/orchestrator/restart/restart.go`.

use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::{Lifetime, has_health_check, stops_cleanly};

use crate::behavior::services::{backticked_name, may_be_job};
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Check, Group, Grouping, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::shared::lifetime::{self, ended_server, policy, restarts_on_failure};

pub(crate) const RULE: Rule = Rule {
    id: "server-stays-down",
    summary: "Swarm does not replace a server that exits with 0",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check_program), Check::Change(check_tasks)]),
    grouping: Grouping::Alike,
    can_be_info: true,
    ..Rule::DEFAULT
};

const USE_ANY: &str = "set `deploy.restart_policy.condition` to `any`";

/// Reports a server that Swarm restarts only after a failure.
///
/// Many servers exit with 0 when they are told to stop, which `on-failure` takes for success. A health check makes
/// that more likely, because Swarm stops an unhealthy task.
fn check_program(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let is_server =
        || !may_be_job(service) && lifetime::of(service, stack, context) == Lifetime::Server;
    if !restarts_on_failure(service) || !is_server() {
        return;
    }

    let condition = policy(service).and_then(|it| it.condition.as_ref());
    let Some(written) = condition.or(service.restart.as_ref()) else { return };
    let patch = condition.and_then(|it| context.editable_entry_at(it.span())?.replace("any"));

    let has_active_check = stack.images.health_check(service).is_some()
        && !service.disables_healthcheck().may_be(|it| *it);
    let trigger =
        if has_active_check { "after it fails its health check" } else { "if it exits with 0" };
    // For some images, the table of programs says that they exit with 0. For the others, the note has an "if".
    let note = if stops_cleanly(service) {
        "Its process exits with 0 when it is stopped, which does not count as a failure."
    } else {
        "Swarm stops an unhealthy task. If it then exits with 0, `on-failure` will not restart it."
    };
    // A `restart` such as `on-failure` would contradict the `condition: any` that the help asks for.
    let restart_conflicts =
        service.restart.iter().any(|it| !matches!(it.as_str(), "always" | "unless-stopped"));
    let restart = if restart_conflicts { ", and remove `restart`" } else { "" };

    context
        .draft()
        .downgrade_if(!has_active_check, Severity::Info)
        .report(written, format!("{} might stay down {trigger}", backticked_name(service)))
        .note(note)
        .help(
            SuggestedAction::RestartAlways(written.place)
                .help_with_caveats(format!("{USE_ANY}{restart}")),
        )
        .fix(Patch::risky(patch, "use `any`"));
}

/// Reports a server that is down in the running swarm because its task exited with 0, if this deploy won't replace that
/// task. With `condition: on-failure`, Swarm takes such an exit for success.
fn check_tasks(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    // The outcomes up to `InPlace` replace no task. A service with 0 tasks is meant to be down.
    let is_kept = |it: &&Change| it.outcome <= Outcome::InPlace && it.tasks != Some(0);
    for change in diff.changes().filter(is_kept) {
        let Some(running) = diff.running.service(&change.name) else { continue };
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let Some(shortfall) = ended_server(running, diff) else { continue };

        let check = if has_health_check(&running.spec) { "a failed health check or " } else { "" };
        let message = format!(
            "{} is at {}/{}: it exited with 0, as after {check}a signal to stop",
            backticked_name(service),
            shortfall.running,
            shortfall.desired
        );

        let swarm = context.swarm_selection();
        let finding = context.report(&service.name, message);
        finding.service.clone_from(&change.key);
        finding.note("Swarm considers such a task complete, and this deploy will not replace it.");
        finding.help(
            SuggestedAction::Restart(Workload::of(service, deployment.stack)).help_with_caveats(
                Help::naming(&change.name, |it| {
                    let restart = SuggestedCommand::restart_service(&swarm, it);
                    format!("{USE_ANY}; run `{restart}` to start it again")
                }),
            ),
        );
    }
}
