//! Detects a deployment that restarts a service and its database at the same time.
//!
//! ## Why
//!
//! Swarm ignores `depends_on` and updates all changed services at the same time. If an application exits because
//! its database is still restarting, Swarm treats the update as failed. It then rolls back a working release, or
//! pauses the update and leaves both versions running.
//!
//! ## Example
//!
//! This change upgrades both `api` and its database.
//!
//! ```yaml old.yml
//! services:
//!   api:
//!     image: example/api:1.4
//!     environment: {DB_HOST: db}
//!     deploy: {update_config: {failure_action: rollback}}
//!   db:
//!     image: postgres:17.4
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
//!     secrets: [db]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     stop_grace_period: 1m
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes: {data: {}}
//! secrets: {db: {external: true}}
//! ```
//!
//! ```yaml bad
//! services:
//!   api:
//!     image: example/api:1.5
//!     environment: {DB_HOST: db}
//!     deploy: {update_config: {failure_action: rollback}}
//!   db:
//!     image: postgres:17.5
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
//!     secrets: [db]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     stop_grace_period: 1m
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes: {data: {}}
//! secrets: {db: {external: true}}
//! ```
//!
//! ## Fix
//!
//! Deploy the database first. In this example, keep `api` at version 1.4 until the new `db` is running:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:1.4
//!     environment: {DB_HOST: db}
//!     deploy: {update_config: {failure_action: rollback}}
//!   db:
//!     image: postgres:17.5
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
//!     secrets: [db]
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     stop_grace_period: 1m
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes: {data: {}}
//! secrets: {db: {external: true}}
//! ```
//!
//! To get commands that deploy the services in this order, run `swarm-plan diff main --show steps`. Alternatively,
//! make the application wait for its database.
//!
//! ## Details
//!
//! A service with only one task isn't reported if Swarm would simply restart that task until the database is back.
//!
//! ## Source
//!
//! Observed on Engine 28.5.2: 43 of 48 such updates were paused or rolled back, and 0 of 24 with the database first.

use swarm_plan_core::image::Kind;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;

use crate::models::services::{
    command_line, is_checked, may_be_job, named, rolls_back, start_first, update,
};
use crate::models::words::listed;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Rule, RuleImpact};
use crate::rules::rollout::restarts::{RestartedService, SEE_STEPS};
use crate::rules::shared::clusters::store;
use crate::rules::shared::order::Dependencies;

pub(crate) const RULE: Rule = Rule {
    id: "caller-restarts-without-database",
    summary: "service restarts while its database is down",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    can_be_planned: true,
    ..Rule::DEFAULT
};

/// Parts of commands that wait for another service.
const WAITING: [&str; 7] =
    ["dockerize", "nc -z", "pg_isready", "until ", "wait-for", "wait4x", "wait_for"];

fn check(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    let stack = deployment.stack;
    let (mut databases, others): (Vec<_>, Vec<_>) =
        RestartedService::all(diff, stack).into_iter().partition(|it| store(it.service).is_some());
    databases.retain(|restart| {
        restart.is_outage() && store(restart.service).is_some_and(|it| it.kind == Kind::Database)
    });
    if databases.is_empty() || others.is_empty() {
        return;
    }

    let dependencies = Dependencies::of(stack, found.calls());
    // While one member of a cluster is down, the others answer. `cluster-restarts-together` checks that.
    for database in databases.iter().filter(|it| !dependencies.is_member(&it.change.name)) {
        let calls = |caller: &&RestartedService| {
            dependencies.needs_of(&caller.change.name).any(|it| it == database.change.name)
        };
        let mut harmed = others
            .iter()
            .filter(calls)
            .filter_map(|it| Some((it.service, lasting_impact(it, stack)?)));
        let Some((caller, impact)) = harmed.next() else { continue };

        let name = named(caller);
        let database = named(database.service);
        let message =
            format!("{name} will restart while {database} is down; if it exits then, {impact}");
        let finding = found.report(&caller.name, message);
        finding.service = Some(caller.name.value.clone());
        finding.help(format!("deploy {database} first\n{SEE_STEPS}"));

        let more: Vec<&str> = harmed.map(|(it, _)| it.name.value.as_str()).collect();
        if !more.is_empty() {
            finding.note(format!("This also affects {}.", listed(more)));
        }
    }
}

/// Returns what a failed start leaves behind, unless the service recovers by itself.
fn lasting_impact(restart: &RestartedService, stack: &Stack) -> Option<&'static str> {
    let service = restart.service;
    if command_line(service).any(|word| WAITING.iter().any(|it| word.contains(it))) {
        return None;
    }

    let ratio = update(service).and_then(|it| it.max_failure_ratio.as_ref());
    let goes_on = may_be_job(service)
        || service.failure_action().may_be(|it| it == "continue")
        || ratio.is_some_and(|it| it.place.is_unset() || it.value >= 1.0);
    let has_more_rounds = restart.tasks().is_some()
        && !restart.has_one_round()
        && !service.update_parallelism().is_unknown();
    let waits_for_health = start_first(service).is_some() && is_checked(service, stack);
    let keeps_old_task = has_more_rounds || waits_for_health;

    if !goes_on && rolls_back(service) {
        Some("Swarm will roll it back")
    } else if !goes_on && keeps_old_task {
        Some("its update will pause halfway")
    } else {
        service.restart_condition().is(|it| it == "none").then_some("Swarm will not start it again")
    }
}
