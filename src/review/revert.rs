//! Says that a deploy undoes the last one, or that its commit is older than what runs.

use std::time::Duration;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plural::{format_count, join_abbreviated};

use crate::models::manual_change::overwritten;
use crate::models::revert::{NewerInSwarm, Revert};
use crate::rules::framework::change::ChangeFacts;

/// Returns the sentences that say how a deploy relates to the last one. A change that someone made by hand was no
/// deploy, and has a finding of its own.
pub(super) fn sentences(diff: &Diff, facts: &ChangeFacts) -> Vec<String> {
    let was_deployed = |key: &str| {
        let mut changes = diff.changes().filter(|it| it.key.as_deref() == Some(key));
        changes.all(|it| overwritten(it, diff, &facts.histories).is_empty())
    };
    let reverts: Vec<_> = facts.reverts.all().filter(|(key, _)| was_deployed(key)).collect();
    let stale: Vec<_> = facts.reverts.stale().filter(|(key, _)| was_deployed(key)).collect();

    let undoes = of_revert(&reverts).filter(|_| diff.succeeds());
    undoes.into_iter().chain(of_stale_job(&stale)).collect()
}

/// Names the services in which a deploy undoes the last one, and says when that was.
fn of_revert(reverts: &[(&str, &Revert)]) -> Option<String> {
    let age = reverts.iter().map(|(_, it)| it.age).min()?;
    let part = if reverts.iter().all(|(_, it)| it.is_whole) { "" } else { "part of " };
    let services: Vec<_> = reverts.iter().map(|(key, _)| *key).collect();
    Some(format!(
        "This deploy undoes {part}the last one, which changed {} {} ago.",
        join_abbreviated(&services),
        rounded(age)
    ))
}

/// Names the services that are newer than the commit of a deploy, and says how to go back on purpose.
fn of_stale_job(stale: &[(&str, &NewerInSwarm)]) -> Option<String> {
    let (_, first) = stale.first()?;
    let services: Vec<_> = stale.iter().map(|(key, _)| *key).collect();
    let services = join_abbreviated(&services);

    let is_one_commit = stale.iter().all(|(_, it)| it == first);
    let (change, commits) = match first {
        NewerInSwarm::LaterCommit(id) if is_one_commit => {
            (format!("commit {id}"), "that commit and any others since this one")
        }
        // A clone without history cannot tell a later deploy from a change by hand.
        _ => {
            ("a later update".to_owned(), "the newer commit, or make an empty one if there is none")
        }
    };
    Some(format!(
        "The swarm is newer than this commit: {change} has changed {services}. To go back on purpose, revert {commits}, \
         and deploy the result."
    ))
}

fn rounded(age: Duration) -> String {
    match (age.as_secs() + 30) / 60 {
        0 => "less than a minute".to_owned(),
        minutes @ ..120 => format_count(minutes, "minute"),
        minutes => format_count((minutes + 30) / 60, "hour"),
    }
}
