//! Says that a deploy undoes the last one.

use std::time::Duration;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plural::{format_count, join_abbreviated};
use swarm_plan_core::stack::Stack;

use crate::models::manual_change::{ServiceHistories, overwritten};
use crate::models::revert::Revert;

/// Returns the sentence that names the services in which a deploy undoes the last one, and says when that was. A change
/// that someone made by hand was no deploy, and has a finding of its own.
pub(super) fn sentence(diff: &Diff, stack: &Stack, histories: &ServiceHistories) -> Option<String> {
    let was_changed_by_hand = |key: &str| {
        let mut changes = diff.changes().filter(|it| it.key.as_deref() == Some(key));
        changes.any(|it| !overwritten(it, diff, histories).is_empty())
    };
    let mut reverts = Revert::all(diff, stack);
    reverts.retain(|(key, _)| !was_changed_by_hand(key));

    let age = reverts.iter().map(|(_, it)| it.age).min().filter(|_| diff.succeeds())?;
    let part = if reverts.iter().all(|(_, it)| it.is_whole) { "" } else { "part of " };
    let services: Vec<_> = reverts.iter().map(|(key, _)| *key).collect();
    Some(format!(
        "This deploy undoes {part}the last one, which changed {} {} ago.",
        join_abbreviated(&services),
        rounded(age)
    ))
}

fn rounded(age: Duration) -> String {
    match (age.as_secs() + 30) / 60 {
        0 => "less than a minute".to_owned(),
        minutes @ ..120 => format_count(minutes, "minute"),
        minutes => format_count((minutes + 30) / 60, "hour"),
    }
}
