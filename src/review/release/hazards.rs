//! The states of a swarm in which a deploy in steps would do harm, so that no steps are printed.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::VersionState;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, RetryKind};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::advice::force_restart_advice;
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_lint::rules::shared::removal::takes_own_storage;

use crate::review::release::ReleaseFacts;

/// Returns the reason to withhold the steps that update these services, and what to do first.
pub(super) fn find(updated: &BTreeSet<&str>, facts: ReleaseFacts) -> Option<String> {
    let ReleaseFacts { change, diff, inputs, dependencies, script_swarm, .. } = facts;
    let swarm = inputs.deploy.swarm_selection().map_or(SwarmSelection::DEFAULT, |it| it);
    let shared_paths = &change.prepared.context.inventory_facts.shared_paths;
    // A finding reports such a version too. For a script, the verdict decides, so that a fixed cause blocks no release.
    let failing = failing_version(diff).filter(|_| script_swarm.is_none());
    failing
        .or_else(|| unfinished_migration(updated, diff, dependencies, swarm, shared_paths))
        .or_else(|| running_migration(facts))
        .or_else(|| member_that_stays_down(diff, dependencies))
        .or_else(|| second_writer(diff))
        .or_else(|| invisible_lock(facts))
}

/// Whether a service does not exist yet, or is known to lack a task that serves.
pub(in crate::review) fn is_down(change: &Change, diff: &Diff) -> bool {
    let running = diff.running.service(&change.name);
    running.is_none_or(|it| it.tasks.is_some() && it.versions().serving().next().is_none())
}

fn services<'a>(diff: &'a Diff) -> impl Iterator<Item = &'a Change> {
    diff.changes().filter(|it| it.object == Object::Service && it.outcome != Outcome::Delete)
}

/// Whether the deploy may give a service other tasks than those it has.
fn gets_new_tasks(change: &Change) -> bool {
    change.outcome >= Outcome::Unknown
}

fn failing_version(diff: &Diff) -> Option<String> {
    let change = services(diff).find(|it| {
        matches!(it.retry(), Some(RetryKind::StopsServing | RetryKind::MayStopServing))
    })?;
    Some(format!(
        "they would replace a task of {} that serves with a version that has failed",
        diff.specs.facts.shown_name(&change.name)
    ))
}

/// Finds a migration that no step runs, although the steps rely on it.
///
/// An unchanged migration gets no new task. If its last run has failed or is still going, the `updated` services
/// would start without it. Returns that as the reason to print no steps.
fn unfinished_migration(
    updated: &BTreeSet<&str>,
    diff: &Diff,
    dependencies: &Dependencies,
    swarm: &SwarmSelection,
    shared_paths: &SharedPaths,
) -> Option<String> {
    let migrations = dependencies.migrations_before(updated.iter().copied().collect());
    let mut unchanged_migrations =
        services(diff).filter(|it| migrations.contains(&it.name.as_str()) && !gets_new_tasks(it));

    unchanged_migrations.find_map(|change| {
        let name = diff.specs.facts.shown_name(&change.name);
        let service = diff.running.service(&change.name)?;
        match service.versions().current() {
            VersionState::Failed => Some(format!(
                "the migration {name} has failed: {}",
                force_restart_advice(swarm, &service.spec, shared_paths)
            )),
            VersionState::Serves if service.may_complete() => {
                Some(format!("the migration {name} still runs: wait until it has ended"))
            }
            _ => None,
        }
    })
}

/// Finds a migration that a step would stop halfway. A comment can say that the service is meant to keep running.
fn running_migration(facts: ReleaseFacts) -> Option<String> {
    let mut findings = facts.change.outcome.report.findings.iter();
    let finding = findings.find(|it| RuleTopic::of(it.rule) == RuleTopic::RunningMigration)?;
    let help = finding.help_text().unwrap_or_default();
    Some(format!("the migration {} still runs: {help}", finding.service.as_ref()?))
}

fn member_that_stays_down(diff: &Diff, dependencies: &Dependencies) -> Option<String> {
    let members = || services(diff).filter(|it| dependencies.is_member(&it.name));
    let stays_down = |it: &&Change| is_down(it, diff) && it.outcome < Outcome::Scale;

    members().filter(stays_down).find_map(|down| {
        let mut restarted = members().filter(|it| gets_new_tasks(it) && !is_down(it, diff));
        let peer = restarted.find(|it| dependencies.are_peers(&it.name, &down.name))?;
        Some(format!(
            "{} is down, so that a restart of {} can cost the quorum: repair it first",
            diff.specs.facts.shown_name(&down.name),
            diff.specs.facts.shown_name(&peer.name)
        ))
    })
}

/// Returns a reason to print no steps if a new service would write to storage that an old one needs for itself, and
/// that one keeps running.
///
/// For example, after `db` is renamed to `postgres`, a deploy without `--prune` leaves `db` running, and both use the
/// same volume. `diff.left` has such objects, which are in the swarm but not in the stack file.
fn second_writer(diff: &Diff) -> Option<String> {
    let created = services(diff).filter(|it| it.outcome == Outcome::Create);
    let created: Vec<&ServiceSpec> =
        created.filter_map(|it| diff.specs.services.get(it.key.as_ref()?)).collect();

    diff.left.iter().filter(|it| it.object == Object::Service).find_map(|left| {
        let old = diff.running.service(&left.name)?;
        let new = created.iter().find(|it| takes_own_storage(it, old, diff))?;
        Some(format!(
            "{} would write to the data of {}, which keeps running without `--prune`",
            diff.specs.facts.shown_name(&new.name),
            old.spec.name
        ))
    })
}

/// Finds a restore whose lock the next job would not see, so that it would start the callers of an empty database.
fn invisible_lock(facts: ReleaseFacts) -> Option<String> {
    let is_blind = facts.script_swarm.is_some() && facts.diff.running.unreadable_lists.configs;
    let restore = facts.restores().pending.first().filter(|_| is_blind)?;
    Some(format!(
        "the restore of {} needs a lock, which is a config: allow access to the configs of the swarm",
        facts.shown_key(&restore.database)
    ))
}
