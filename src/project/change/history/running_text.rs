//! Finds the commits that the text of a running service came from. They prove it public, or show that it is a secret.

use std::collections::BTreeSet;

use swarm_plan_core::private::PrivateText;
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::value::interpolation;

use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::repository::disk::history::EditedLines;

/// Adds the commits of a `deploy` that the running `texts` can have come from, and makes their text public.
pub(super) fn add_commits(
    deploy: &StackDeploy,
    texts: &mut RunningTexts,
    private: &mut PrivateText,
) {
    if !texts.lacks_commit(private) && !texts.has_visible_text() {
        return;
    }
    let Some(versions) = StackVersions::of(deploy) else { return };

    let mut candidates = versions.all();
    while texts.lacks_commit(private)
        && let Some(version) = candidates.next()
    {
        add_version(&version, texts, private);
    }

    // A version with `${PREFIX}` matches any text, but an earlier one can have had `/callbacks` or `${HOOK_TOKEN}` there.
    if texts.has_visible_text() {
        let unproved = texts.private_pieces(private);
        let is_telling = |edit: &EditedLines| {
            let removes = |piece: &String| edit.removed.iter().any(|line| line.contains(piece));
            unproved.iter().any(removes) || renames_secret(edit)
        };
        for version in versions.before_edits(is_telling).chain(versions.later()) {
            add_version(&version, texts, private);
        }
    }
}

fn add_version(version: &CommittedVersion, texts: &mut RunningTexts, private: &mut PrivateText) {
    private.add_commit(version.pieces(), || version.written_secrets());
    texts.add_commit(version.texts(), || version.written_secrets());
}

/// Whether an edit replaces a secret variable. Its value can still run as a host or in a key, which would be public.
fn renames_secret(edit: &EditedLines) -> bool {
    let secret_variables = |lines: &[String]| -> BTreeSet<String> {
        let lines = lines.iter().filter(|it| it.contains('$'));
        let uses = lines.flat_map(|it| interpolation::substitute(it, &|_| None).uses);
        uses.map(|it| it.written).filter(|it| is_secret_name(it)).collect()
    };
    !secret_variables(&edit.removed).is_subset(&secret_variables(&edit.added))
}
