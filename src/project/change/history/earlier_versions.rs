//! Lists the versions that a service had before the recent commits that it runs, to which a revert can return.

use std::collections::BTreeSet;
use std::time::Duration;

use swarm_plan_core::plan::diff::changed_paths;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::behavior::revert::RECENT;
use swarm_plan_lint::behavior::running_commit::{CommitLabel, EarlierVersion};

use crate::change::history::comparison::ComparedSwarm;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::repository::disk::history::CommitRange;

/// Returns the recent versions of the service `name`, newest first, so that the rules can recognize a deploy that
/// reverts to one of them. Each is the version just before a recent commit, from the `running` commit backwards.
///
/// `now` is when the `swarm` was read. Returns `None` if the running commit is not recent, or if Git fails.
pub(super) fn before_recent_commits(
    name: &str,
    running: &CommitLabel,
    now: Duration,
    swarm: &ComparedSwarm,
    versions: &StackVersions,
) -> Option<Vec<EarlierVersion>> {
    let is_recent = |commit: &CommitLabel| now.saturating_sub(commit.time) <= RECENT;
    if !is_recent(running) {
        return None;
    }

    let commits = versions.commits_in(CommitRange::MainLineOf(&running.id))?;
    let recent_count = commits.iter().take_while(|it| is_recent(it)).count();
    let spec_in = |version: &CommittedVersion| version.compare(swarm).get(name)?.spec.clone();
    // Two more commits are needed. The first has the oldest version to return to. The second shows whether a recent
    // commit has only reverted a setting of that version.
    let needed = commits.iter().take(recent_count + 2);
    let specs: Vec<_> = needed.map_while(|it| spec_in(&*versions.at(&it.id)?)).collect();
    // `HEAD` only stands for the files that are being deployed if they have no uncommitted edits.
    let of_head = versions.of_head().filter(|_| !versions.has_uncommitted_edits());
    let of_head = of_head.and_then(|it| spec_in(&it));

    // `specs[0]` is the running version, and `specs[1]` is the one before it.
    let earlier = specs.iter().enumerate().skip(1).take(recent_count).map(|(index, spec)| {
        let (newer, older) = (&specs[..index], &specs[index + 1..]);
        EarlierVersion {
            spec: spec.clone(),
            // The settings that have changed since this version, except where a commit only restored an older value.
            updated: &changed_paths(spec, &specs[0]) - &taken_back(spec, older, newer),
            updated_by_commit: specs[..=index]
                .array_windows()
                .map(|[after, before]| changed_paths(before, after))
                .collect(),
            differing_in_head: of_head.as_ref().map(|it| changed_paths(spec, it)),
        }
    });
    Some(earlier.collect())
}

/// Returns the settings of a `spec` that one of the `newer` versions has returned to their value in an `older` one.
fn taken_back(
    spec: &ServiceSpec,
    older: &[ServiceSpec],
    newer: &[ServiceSpec],
) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for before in older {
        let introduced = changed_paths(before, spec);
        for after in newer.iter().filter(|_| !introduced.is_empty()) {
            paths.extend(&introduced - &changed_paths(before, after));
        }
    }
    paths
}
