//! Detects a deployment that restarts a service while its database is restarting or down.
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
//! To get commands that deploy the services in this order, run `swarm-plan diff main --show steps`. A deploy with
//! [`diff --script`](../deploying.md#deploying-in-steps) keeps that order, so it doesn't get this finding. Alternatively,
//! make the application wait for its database.
//!
//! ## Details
//!
//! A service with only one task isn't reported if Swarm would simply restart that task until the database is back.
//! Neither is one whose last update has failed, if the deploy undoes that update.
//!
//! With `--live`, the rule also reports a release while the database is stopped or still starting, even if it belongs
//! to another stack. Run the same deployment again once the database is running.
//!
//! ## Source
//!
//! Observed on Engine 28.5.2: 43 of 48 such updates were paused or rolled back, and 0 of 24 with the database first.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::Kind;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::revert::{Reverts, has_failed_update, replaces_last_update};
use crate::behavior::services::{
    backticked_name, command_line, has_known_healthcheck, may_be_job, rolls_back,
    start_first_setting, update_config_of,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingFact, Help, PartialRelease};
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::rollout::prospect::{callees_in_other_stacks, changes_tasks};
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
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Parts of commands that wait for another service.
const WAITING: [&str; 7] =
    ["dockerize", "nc -z", "pg_isready", "until ", "wait-for", "wait4x", "wait_for"];

/// Why a database does not answer while its clients restart.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outage {
    /// The same deploy restarts or starts it.
    Deployed,
    Starting,
    /// It is down, and nothing shows that it will come back.
    Lasting,
}

/// Reports a service that the deploy restarts while its database is down, if a failed start would do lasting harm.
///
/// Swarm updates all services at once, so this happens if a deploy changes both `web` and `db` (`Outage::Deployed`).
/// The database can also be down in the running swarm, either still `Starting` or with no end in sight (`Lasting`).
/// Each database gets one finding, at its first affected caller.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    // The restarted data stores may be the databases that go down. The other restarted services are the possible
    // callers.
    let (stores, other_restarts): (Vec<_>, Vec<_>) =
        RestartedService::all(diff, stack).into_iter().partition(|it| store(it.service).is_some());
    if other_restarts.is_empty() {
        return;
    }
    let databases = unavailable_databases(&stores, diff);
    if databases.is_empty() {
        return;
    }

    let facts = context.change_facts();
    let dependencies = Dependencies::of(stack, context.calls());
    // While one member of a cluster is down, the others answer. `cluster-restarts-together` checks that.
    for (database, outage) in databases.into_iter().filter(|(it, _)| !dependencies.is_member(it)) {
        let is_down_now = diff.running.service(database).is_some_and(RunningService::is_down);
        let mut harmed = other_restarts
            .iter()
            // A database that is down may also belong to another stack, whose files we may not have.
            .filter(|caller| {
                let name = &caller.change.name;
                dependencies.needs_of(name).any(|it| it == database)
                    || (is_down_now && callees_in_other_stacks(name, diff).any(|it| it == database))
            })
            // A deploy in steps can finish the database before it restarts the caller.
            .filter(|caller| {
                outage != Outage::Deployed || !follows(caller, database, diff, &dependencies)
            })
            // If the outage has already broken the caller, it has nothing to lose.
            .filter(|caller| !is_down_now || replaces_working_version(caller, diff))
            // Nor has a caller whose last update has failed, if the deploy undoes that.
            .filter(|caller| !is_repaired(caller, database, diff, &facts.running.reverts))
            .filter_map(|it| Some((it.service, lasting_impact(it, outage, stack)?)));
        let Some((caller, impact)) = harmed.next() else { continue };

        let name = backticked_name(caller);
        let database = backticked(Namespace(diff.name).strip(database));
        // Deploying in steps or waiting ends the other outages. A lasting one could hold up the whole release, so offer
        // a command that deploys only the unaffected services, if there is one.
        let partial_release =
            (outage == Outage::Lasting).then(|| PartialRelease::of(diff, stack, context));
        let message =
            format!("{name} will restart while {database} is down; if it exits then, {impact}");
        let finding = context.report(&caller.name, message);
        finding.service = Some(caller.name.value.clone());
        finding.help(match outage {
            Outage::Deployed => Help::from(format!("deploy {database} first")).then(SEE_STEPS),
            Outage::Starting => format!("wait until {database} has started").into(),
            Outage::Lasting => format!("get {database} running first").into(),
        });
        finding.add_facts(
            partial_release
                .flatten()
                .filter(|it| it.is_possible())
                .map(FindingFact::PartialRelease),
        );

        let other_callers: Vec<&str> = harmed.map(|(it, _)| it.name.value.as_str()).collect();
        if !other_callers.is_empty() {
            finding.note(format!("This also affects {}.", backticked_sorted_list(other_callers)));
        }
    }
}

/// Whether the deploy runs in steps, and has the `database` in an earlier one than the `caller`.
fn follows(
    caller: &RestartedService,
    database: &str,
    diff: &Diff,
    dependencies: &Dependencies,
) -> bool {
    diff.specs.facts.is_in_steps
        && dependencies.steps(&[database, &caller.change.name].into()).first()
            == Some(&vec![database])
}

/// Returns the databases that won't answer during the deploy, by their full names. They are either down in the running
/// swarm, or among the data `stores` that the deploy restarts.
fn unavailable_databases<'a>(
    stores: &[RestartedService<'a>],
    diff: &'a Diff,
) -> BTreeMap<&'a str, Outage> {
    // The running services may also be derived from earlier stack files, which don't show what is down.
    let live = diff.running.services.values().filter(|_| diff.running.is_real_swarm());
    let down = live.filter(|it| it.is_database() && it.is_down());
    let mut databases: BTreeMap<_, _> =
        down.map(|it| (it.spec.name.as_str(), outage_of(it, diff))).collect();

    // A restart is only an outage if it stops all tasks before a new one runs.
    for restart in stores.iter().filter(|it| it.is_outage()) {
        if store(restart.service).is_some_and(|it| it.kind == Kind::Database) {
            databases.insert(&restart.change.name, Outage::Deployed);
        }
    }
    databases
}

/// Tells what will become of a database that is down.
fn outage_of(database: &RunningService, diff: &Diff) -> Outage {
    let has_task = database.tasks.as_ref().is_some_and(|it| it.wanted().next().is_some());
    if diff.changes().any(|it| it.name == database.spec.name && changes_tasks(it)) {
        Outage::Deployed
    } else if has_task && !database.is_failing() {
        Outage::Starting
    } else {
        Outage::Lasting
    }
}

/// Whether a client has something to lose. If the outage has already broken it, the deploy might be the repair.
fn replaces_working_version(client: &RestartedService, diff: &Diff) -> bool {
    let is_down = diff.running.service(&client.change.name).is_some_and(RunningService::is_down);
    !is_down && client.change.retry().is_none()
}

/// Whether the last update of a caller has failed, and the deploy undoes it. The caller has already lost what a safe
/// order would protect.
fn is_repaired(caller: &RestartedService, database: &str, diff: &Diff, reverts: &Reverts) -> bool {
    let key = &caller.service.name.value;
    let running = diff.running.service(&caller.change.name).filter(|it| has_failed_update(it));
    let Some((running, new)) = running.zip(diff.specs.services.get(key)) else { return false };
    if reverts.of(key).is_some_and(|it| it.is_whole) {
        return true;
    }

    // If each commit gives the caller a new tag, so does the revert. Only the database then shows that it is one.
    let reverts_database =
        Namespace(diff.name).key_of(database).is_some_and(|it| reverts.of(it).is_some());
    reverts_database && replaces_last_update(running, new)
}

/// Returns the harm that remains if a restarted service exits because its database is down. The text completes the
/// message "if it exits then, …".
///
/// Returns `None` if the service waits for the database, or if Swarm just restarts its task until the database is back.
fn lasting_impact(
    restart: &RestartedService,
    outage: Outage,
    stack: &Stack,
) -> Option<&'static str> {
    let service = restart.service;
    // A command that waits for the database doesn't fail without it.
    if command_line(service).any(|word| WAITING.iter().any(|it| word.contains(it))) {
        return None;
    }

    // A failed task neither pauses nor rolls back the update with `failure_action: continue`, or with a
    // `max_failure_ratio` of 1. An unknown value (`is_unset`) might be one of those. A job has no rolling update.
    let ratio = update_config_of(service).and_then(|it| it.max_failure_ratio.as_ref());
    let ignores_failures = may_be_job(service)
        || service.failure_action().may_be(|it| it == "continue")
        || ratio.is_some_and(|it| it.place.is_unset() || it.value >= 1.0);
    // A paused update matters only if it leaves tasks of the old version running. That happens if the update is known
    // to take several rounds, as with 3 replicas and `parallelism: 1`, or if `start-first` keeps the old task until the
    // new one is healthy.
    let has_more_rounds = restart.tasks().is_some()
        && !restart.has_one_round()
        && !service.update_parallelism().is_unknown();
    let waits_for_health =
        start_first_setting(service).is_some() && has_known_healthcheck(service, stack);
    let keeps_old_task = has_more_rounds || waits_for_health;

    // The update reacts to the failure first, by rolling back or pausing. If that does no harm, the task's restarts
    // decide: they repair it, unless there are none or the database stays down.
    if !ignores_failures && rolls_back(service) {
        Some("Swarm will roll it back")
    } else if !ignores_failures && keeps_old_task {
        Some("its update will pause halfway")
    } else if service.restart_condition().is(|it| it == "none") {
        Some("Swarm will not start it again")
    } else {
        (outage == Outage::Lasting).then_some("it will keep failing until the database is back")
    }
}
