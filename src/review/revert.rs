//! Says that a deploy undoes the last one, or replaces a commit of another branch.

use std::collections::BTreeMap;
use std::time::Duration;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plural::{format_count, join_abbreviated};
use swarm_plan_lint::behavior::manual_change::{IMAGE_PATH, has_overwritten};
use swarm_plan_lint::behavior::revert::{NoRevert, Revert, Reverts};
use swarm_plan_lint::rules::framework::change::ChangeFacts;

/// Returns the sentences that say how a deploy relates to what runs: that it undoes the last deploy, or that it
/// replaces a commit of another branch.
pub(super) fn sentences(diff: &Diff, facts: &ChangeFacts) -> Vec<String> {
    // Overwriting a manual change undoes no deploy, and is left to rules such as `manual-change-overwritten`.
    let deployed = facts
        .running
        .reverts
        .all()
        .filter(|(key, _)| !has_overwritten(key, diff, &facts.running.services));
    let reverts: Vec<_> = deployed.collect();
    // A service is newer than the files, as when an old CI job runs again. That is left to `swarm-runs-newer-commit`.
    let is_stale = facts.running.reverts.barred().any(|(_, reason)| reason.is_stale());
    // While a database is moved, its writers are scaled to 0 for the dump. Starting them again undoes no deploy.
    let restarts_writers = !facts.restores.pending.is_empty();

    // A deploy that Docker rejects is not said to undo anything either.
    let undoes =
        revert_sentence(&reverts).filter(|_| diff.succeeds() && !is_stale && !restarts_writers);
    let of_branches = of_other_branches(&facts.running.reverts).into_iter();
    undoes.into_iter().chain(of_branches).chain(of_unmerged_code(diff, facts)).collect()
}

/// Warns that the deploy replaces images that are named after a commit of another branch. The running specs match an
/// ancestor of `HEAD`, but `HEAD` might lack the code in those images. Returns one sentence for each such commit, with
/// its services.
fn of_unmerged_code(diff: &Diff, facts: &ChangeFacts) -> Vec<String> {
    let mut by_commit: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    let image_changes =
        diff.changes().filter(|change| change.fields.iter().any(|it| it.path == IMAGE_PATH));
    for change in image_changes {
        let history = facts.running.services.get(&change.name);
        if let Some((commit, key)) =
            history.and_then(|it| it.unmerged_commit.as_ref()).zip(change.key.as_ref())
        {
            by_commit.entry(&commit.id).or_default().push(key);
        }
    }
    let sentences = by_commit.into_iter().map(|(id, services)| {
        format!(
            "The swarm runs commit {id} of another branch in {}, and HEAD might lack its changes.",
            join_abbreviated(&services)
        )
    });
    sentences.collect()
}

/// Returns a sentence that says in which services a deploy undoes the last one, or some recent commits. `reverts` has
/// the key of each such service. Returns `None` if there is none.
fn revert_sentence(reverts: &[(&str, &Revert)]) -> Option<String> {
    let age = reverts.iter().map(|(_, it)| it.age).min()?;
    let part = if reverts.iter().all(|(_, it)| it.is_whole) { "" } else { "part of " };
    let services: Vec<_> = reverts.iter().map(|(key, _)| *key).collect();
    let services = join_abbreviated(&services);

    // With a `committed_spec`, a service goes back to its state before a recent commit, and not to its previous spec.
    // The time of its last update then says nothing about what is undone.
    Some(if reverts.iter().any(|(_, it)| it.committed_spec.is_some()) {
        format!("This deploy undoes {part}the recent changes to {services}.")
    } else {
        format!(
            "This deploy undoes {part}the last one, which changed {services} {} ago.",
            rounded(age)
        )
    })
}

/// Names each commit of another branch that the deploy replaces.
fn of_other_branches(reverts: &Reverts) -> Vec<String> {
    let mut by_commit: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (key, reason) in reverts.barred() {
        if let NoRevert::OtherBranch(commit) = reason {
            by_commit.entry(&commit.id).or_default().push(key);
        }
    }
    let sentences = by_commit.into_iter().map(|(id, services)| {
        format!("The swarm runs commit {id} of another branch in {}.", join_abbreviated(&services))
    });
    sentences.collect()
}

fn rounded(age: Duration) -> String {
    match (age.as_secs() + 30) / 60 {
        0 => "less than a minute".to_owned(),
        minutes @ ..120 => format_count(minutes, "minute"),
        minutes => format_count((minutes + 30) / 60, "hour"),
    }
}
