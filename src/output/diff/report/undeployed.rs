//! The edited files that look like stacks, but that no known command deploys.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::rules::RuleTopic;

use crate::output::diff::report::effect::{EffectKind, RowEffect};
use crate::output::diff::report::line::ValueKind;
use crate::output::diff::report::rows::Row;
use crate::output::diff::report::subject::{ExistsIn, ObjectKind};
use crate::output::diff::report::{ComparedStack, StackState};
use crate::review::text::join_abbreviated;

/// How likely it is that the files of a compared stack are deployed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum DeployLikelihood {
    /// They are checked as a stack.
    #[default]
    Assumed,
    /// The rows only say what would happen.
    Possible,
    /// The file seems to be for Compose. Beside a changed stack, it takes one line.
    Unlikely,
}

impl ComparedStack {
    /// Whether no known command deploys its file.
    pub(crate) fn is_hypothetical(&self) -> bool {
        self.likelihood != DeployLikelihood::Assumed
    }

    /// Rewords the result for a file that no known command deploys, so that it only says what would happen.
    ///
    /// Such a file may be an override that is only valid together with others, so its problems are dropped and don't
    /// affect the verdict. If the edit makes Docker reject the file, a note says so.
    ///
    /// `likelihood` says whether the file might still be deployed. If that is `Unlikely`, as for a Compose file, the
    /// report may name the file without printing its rows.
    pub(crate) fn into_hypothetical(self, likelihood: DeployLikelihood) -> Self {
        let Self { about, label, mut rows, problems, .. } = self;
        let rejections = problems.iter().filter_map(|it| it.finding.as_ref());
        let mut rejections = rejections.filter(|it| it.is_new() && it.is_rejection());
        // The note should blame an edit. A file that was just added has only new findings, even if it is merely a part
        // of a stack, but none of its rows is `Changed`. So the note needs such a row.
        let is_edited = rows.iter().any(|it| it.effect.kind == EffectKind::Changed);
        let notes = rejections.next().filter(|_| is_edited).map(|it| {
            format!(
                "On its own, Docker would reject {}: {}.",
                join_abbreviated(&about.files),
                it.message
            )
        });
        // The rows of a rejected file claim no effect. Unless the note blames the edit, assume that the file is valid
        // together with others, and give each row its usual effect, such as a restart.
        if notes.is_none() {
            rows.iter_mut().for_each(Row::assume_accepted);
        }

        // A service that leaves the file usually has a finding instead of a row. The findings are dropped, so give it a
        // row.
        let findings = problems.iter().filter_map(|it| it.finding.as_ref());
        let keys: BTreeSet<_> = findings
            .filter_map(|it| it.removed_service())
            .map(|it| Namespace(&about.name).strip(it))
            .collect();
        rows.extend(keys.into_iter().map(|it| {
            Row::new(ObjectKind::Service, it.to_owned(), RowEffect::without_claim(ExistsIn::Old))
        }));

        for row in &mut rows {
            row.effect.make_conditional();
        }

        // A harmful edit is worth its rows, however unlikely the deploy is.
        let is_harmful =
            rows.iter().any(|it| it.effect.fails || it.replaces_variable_with_secret())
                || problems.iter().any(|it| {
                    RuleTopic::of(it.block.rule) == RuleTopic::LostData && !it.block.is_existing
                });
        let likelihood = if is_harmful { DeployLikelihood::Possible } else { likelihood };
        let notes = Vec::from_iter(notes);
        Self { likelihood, rows, notes, ..Self::new(about, label, StackState::Unchanged) }
    }
}

impl Row {
    fn replaces_variable_with_secret(&self) -> bool {
        self.edits.iter().any(|it| it.removed == ValueKind::Variable)
            && self.edits.iter().any(|it| it.added == ValueKind::Secret)
    }
}

/// Separates the stacks that the report is about from the files that it only mentions.
pub(super) fn set_aside(stacks: &[ComparedStack]) -> (Vec<&ComparedStack>, Vec<&ComparedStack>) {
    let has_changed_stack = stacks.iter().any(|it| !it.is_hypothetical() && !it.rows.is_empty());
    stacks.iter().partition(|it| !has_changed_stack || it.likelihood != DeployLikelihood::Unlikely)
}

/// Returns the closing sentences about edited files that do not seem to be deployed, such as a Compose file for
/// development. Such files are only `mentioned`, while the `shown` stacks have their rows printed.
///
/// One sentence names the files whose edits are all among the printed ones, and another names the rest.
pub(super) fn sentences(mentioned: &[&ComparedStack], shown: &[&ComparedStack]) -> Vec<String> {
    let shown_rows = shown.iter().flat_map(|it| &it.rows);
    let printed: FxHashSet<_> = shown_rows.map(|it| (&it.names, &it.edits)).collect();
    let (same, other): (Vec<&ComparedStack>, Vec<_>) =
        mentioned.iter().filter(|it| !it.rows.is_empty()).partition(|stack| {
            stack.rows.iter().all(|row| printed.contains(&(&row.names, &row.edits)))
        });

    let describe = |stacks: Vec<&ComparedStack>| {
        let files = ComparedStack::distinct_files(stacks);
        let verb = if files.len() == 1 { "does" } else { "do" };
        (!files.is_empty())
            .then(|| format!("{}, which {verb} not seem to be deployed", join_abbreviated(&files)))
    };
    let same = describe(same).map(|it| format!("The same edits are in {it}."));
    let other = describe(other).map(|it| format!("Also edited: {it} (-v shows the edits)."));
    same.into_iter().chain(other).collect()
}
