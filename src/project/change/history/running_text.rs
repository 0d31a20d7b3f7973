//! Finds the commits that the text of a running service came from. They prove it public, or show that it is a secret.

use std::collections::BTreeSet;

use swarm_plan_core::private::PrivateText;
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::value::interpolation;

use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::repository::disk::history::EditedLines;

/// Matches the `texts` of running services, such as their commands, with the commits of a `deploy`, to learn which
/// parts a report may show.
///
/// Apart from passwords, text that a commit has is made public in `private`, because readers can find it in Git. Text
/// in the place of a commit's `${TOKEN}` is recorded as a secret in `texts`.
pub(super) fn add_commits(
    deploy: &StackDeploy,
    texts: &mut RunningTexts,
    private: &mut PrivateText,
) {
    // The history is not needed if no text has to be matched, and a report can show none.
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

    // The first match is not enough for text that a report can show. A version with `${PREFIX}` matches any text, but
    // another can have had the public `/callbacks` or the secret `${HOOK_TOKEN}` there. So also read the versions
    // before the edits that remove such text or such a variable, and the commits after `HEAD`.
    if texts.has_visible_text() {
        let still_private = texts.private_pieces(private);
        let removes_evidence = |edit: &EditedLines| {
            let removes = |piece: &String| edit.removed.iter().any(|line| line.contains(piece));
            still_private.iter().any(removes) || renames_secret(edit)
        };
        for version in versions.before_edits(removes_evidence).chain(versions.later()) {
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
