//! Finds the commits that say which text of a running service came from a secret variable.

use std::collections::BTreeSet;

use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::value::interpolation;

use crate::change::history::Origin;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::repository::disk::history::EditedLines;

/// Adds the commits of a `deploy` that the running `texts` can have come from.
pub(super) fn add_commits(deploy: &StackDeploy, texts: &mut RunningTexts) {
    if !texts.lacks_commit() && !texts.has_visible_text() {
        return;
    }
    let Some(versions) = StackVersions::of(deploy) else { return };
    let add = |version: &CommittedVersion, texts: &mut RunningTexts| {
        texts.add_commit(version.texts(), || version.written_secrets());
    };

    // In the job of an older commit, the swarm runs a later one.
    let mut candidates = versions.ancestors().chain(versions.all_later());
    while texts.lacks_commit()
        && let Some(version) = candidates.next()
    {
        add(&version, texts);
    }

    // Other commits can match too, as after `${JOIN_TOKEN}` was renamed to `${INVITE}`. Hiding wins, so they count. A
    // stale job has the renaming ahead of it.
    if texts.has_visible_text() {
        for version in versions.before_edits(may_retire_secret).chain(versions.all_later()) {
            add(&version, texts);
        }
    }

    let is_history_complete = || versions.origin_of_unmatched() != Origin::Unknown;
    if texts.lacks_commit() && texts.has_loose_match() && is_history_complete() {
        texts.accept_loose_matches();
    }
}

/// Whether an edit changes a line with a secret variable, or removes any other variable, whose use can make it a secret.
/// Only the versions before such edits can mark other text as secret than today's does.
fn may_retire_secret(edit: &EditedLines) -> bool {
    let added = variables_outside_environment(&edit.added);
    let removed = variables_outside_environment(&edit.removed);
    removed.iter().any(|it| is_secret_name(it) || !added.contains(it))
}

/// Returns the variables in some `lines` of a stack file, except in those like `DB_PASSWORD: ${DB_PASSWORD}`. These are
/// edited often, and the running values of `environment` are never shown.
fn variables_outside_environment(lines: &[String]) -> BTreeSet<String> {
    let is_of_name = |it: char| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_';
    let is_assignment = |line: &str| {
        let entry = line.trim_start_matches([' ', '-', '"', '\'']);
        let rest = entry.trim_start_matches(is_of_name);
        rest.len() < entry.len() && rest.starts_with([':', '='])
    };

    let lines = lines.iter().filter(|it| it.contains('$') && !is_assignment(it));
    let uses = lines.flat_map(|it| interpolation::substitute(it, &|_| None).uses);
    uses.map(|it| it.written).collect()
}
