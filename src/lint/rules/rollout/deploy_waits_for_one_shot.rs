//! Detects a one-off command that will make `docker stack deploy --detach=false` hang or fail.
//!
//! ## Why
//!
//! With `--detach=false`, Docker waits until every service's tasks are running and stay running. A command such as
//! a migration exits when it has finished, so the deployment hangs or fails. Docker only expects a task to exit if
//! its service is a job.
//!
//! ## Example
//!
//! ```sh deploy.sh
//! docker stack deploy --detach=false -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   migrate:
//!     image: example/shop:4.2
//!     command: [python, manage.py, migrate]
//!     deploy:
//!       restart_policy: {condition: on-failure}
//! ```
//!
//! ## Fix
//!
//! Turn `migrate` into a job. Swarm can't change the mode of an existing service, so if it is already deployed,
//! remove it with `docker service rm shop_migrate` first:
//!
//! ```yaml good
//! services:
//!   migrate:
//!     image: example/shop:4.2
//!     command: [python, manage.py, migrate]
//!     deploy:
//!       mode: replicated-job
//! ```
//!
//! ## Source
//!
//! The Docker CLI, `cli/command/service/progress/progress.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::{Lifetime, cron_label, is_restarted_server};

use crate::behavior::services::{backticked_name, known_replica_count, may_be_job};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::lifetime::{self, JobRecipe, awaited, is_called, restarts_on_failure};

pub(crate) const RULE: Rule = Rule {
    id: "deploy-waits-for-one-shot",
    summary: "deploy waits for a task that ends",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a service that is meant to exit, such as a migration, if the deploy uses `--detach=false`. Unless the
/// service is a job, Docker waits for its task to stay running.
fn check(stack: &Stack, context: &mut RuleContext) {
    if !stack.tool.waits_for_tasks {
        return;
    }

    let awaited = awaited(stack);
    // Docker expects the task of a job to exit, and a service without replicas has no task to wait for.
    for service in
        stack.services.iter().filter(|it| !may_be_job(it) && known_replica_count(it) != Some(0))
    {
        let is_never_restarted = service.restart_condition().is(|it| it == "none");
        // Leave a service that Swarm may restart even after it succeeds to `one-shot-repeated`.
        if !is_never_restarted && !restarts_on_failure(service) {
            continue;
        }

        // A service that swarm-cronjob starts on a schedule exits after each run, unless it is a server.
        let is_scheduled = cron_label(service).is_some();
        let ends = match lifetime::of(service, stack, context) {
            _ if is_scheduled => {
                !is_restarted_server(service, || is_called(service, stack, context))
            }
            Lifetime::OneShot => true,
            Lifetime::Server => false,
            // If the program doesn't tell, go by `condition: none`, or by another service that waits for its end.
            Lifetime::Unknown => is_never_restarted || awaited.contains(service.name.as_str()),
        };
        if !ends {
            continue;
        }

        let recipe = JobRecipe::new(service, context);
        let message = format!(
            "the deploy with `--detach=false` will hang or fail when {} exits",
            backticked_name(service)
        );
        let finding = context.report(&service.name, message);
        finding.service = Some(service.name.value.clone());
        if !is_scheduled {
            recipe.add_to(finding);
        } else if service.is_global() {
            finding.help("deploy without `--detach=false`");
        } else {
            // swarm-cronjob scales up only a replicated service, so a job would never run again.
            finding.help("set `deploy.replicas` to 0, so that it only runs on its schedule");
        }
    }
}
