//! Swarm does not replace a server that exits with 0.
//!
//! ## Why
//!
//! Many servers exit with 0 when Docker stops them, as it does when it restarts, or after a failed
//! health check. Swarm then takes the task for complete, and `condition: on-failure` does not replace
//! it. The service stays down, also after another deploy of the same file.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       restart_policy: {condition: on-failure}
//! ```
//!
//! ## Fix
//!
//! Use the default, `any`. Until the next deploy, `docker service update --force NAME` starts the
//! tasks again.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       restart_policy: {condition: any}
//! ```
//!
//! The rule reports the programs that are known to stop in this way, such as nginx and PostgreSQL.
//! With `--live`, it also reports any server whose tasks have ended.
//!
//! ## Source
//!
//! SwarmKit's restart supervisor, `manager/orchestrator/restart/restart.go`.

use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::{has_health_check, stops_cleanly};

use crate::deployers::command::Command;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::lifetime::{ended_server, policy, restarts_on_failure};
use crate::rules::services::{may_be_job, named};

pub(crate) const RULE: Rule = Rule {
    id: "server-stays-down",
    summary: "Swarm does not replace a server that exits with 0",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(check_program), Check::Change(check_tasks)]),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

const USE_ANY: &str = "set `deploy.restart_policy.condition` to `any`";

fn check_program(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    if !restarts_on_failure(service) || may_be_job(service) || !stops_cleanly(service) {
        return;
    }
    let condition = policy(service).and_then(|it| it.condition.as_ref());
    let Some(written) = condition.or(service.restart.as_ref()) else { return };
    let patch = condition.and_then(|it| found.site(it.span())?.replace("any"));
    found
        .report(written, format!("{} can stay down after a restart of Docker", named(service)))
        .note("Its program exits with 0 when it is stopped, which does not count as a failure.")
        .help(USE_ANY)
        .fix(Patch::risky(patch, "use `any`"));
}

fn check_tasks(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    let is_kept = |it: &&Change| it.outcome <= Outcome::InPlace && it.tasks != Some(0);
    for change in diff.changes().filter(is_kept) {
        let Some(running) = diff.running.services.get(&change.name) else { continue };
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };
        let Some(shortfall) = ended_server(running, diff) else { continue };
        let check = if has_health_check(&running.spec) { "a failed health check or " } else { "" };
        let message = format!(
            "{} is at {}/{}: it exited with 0, as after {check}a restart of Docker",
            named(service),
            shortfall.running,
            shortfall.desired
        );
        let swarm = found.swarm();
        let finding = found.report(&service.name, message);
        finding.service.clone_from(&change.key);
        finding.note("Swarm takes such a task for complete, and this deploy does not replace it.");
        finding.help(format!(
            "run `{}`, and {USE_ANY}",
            Command::restart_service(&swarm, &change.name)
        ));
    }
}
