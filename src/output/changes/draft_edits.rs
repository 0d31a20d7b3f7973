//! The edits of a stack whose old version Docker refuses. What runs is not known then, and so neither is their effect.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Object, Outcome};
use swarm_plan_core::source::Span;

use crate::masking::mask::Mask;
use crate::output::changes::document::DiffJson;
use crate::output::changes::edit::ShownEdit;
use crate::output::changes::row::ChangeRow;
use crate::output::changes::{Comparison, DiffReview, ReviewedComparison};
use crate::output::status_symbols::Sign;

/// A row for each edited service, without secrets.
#[derive(Clone, Debug, Default)]
pub(crate) struct DraftEdits {
    pub(super) rows: Vec<ChangeRow>,
}

impl DraftEdits {
    /// Takes the comparison of as much of both versions as can be converted.
    pub(in crate::output) fn of(
        comparison: Comparison,
        defaults_in_use: BTreeMap<Span, String>,
    ) -> Self {
        let review = &DiffReview { defaults_in_use, ..DiffReview::default() };
        let diff = comparison.diff;
        let document =
            DiffJson::of(&ReviewedComparison { comparison, review }, &Mask::of(comparison.hidden));
        let row = |name: &str, effect: &str| {
            ChangeRow::new(Sign::Update, "edited", name.to_owned(), effect.to_owned())
        };

        let mut rows = Vec::new();
        let changes = diff.changes().zip(document.steps.iter().flat_map(|it| &it.changes));
        for (change, shown) in changes.filter(|(change, _)| change.object == Object::Service) {
            if change.outcome == Outcome::Delete {
                rows.push(row(&change.name, "removed from the stack file"));
            } else if diff.running.services.contains_key(&change.name) {
                let edits: Vec<_> = shown.fields.iter().map(ShownEdit::of).collect();
                if !edits.is_empty() {
                    rows.push(ChangeRow { edits, ..row(&change.name, "") });
                }
            } else if !diff.running.services.is_empty() {
                // Without any old service, the mistake can have hidden them all.
                rows.push(row(&change.name, "added to the stack file"));
            }
        }

        let left = diff.left.iter().filter(|it| it.object == Object::Service);
        rows.extend(left.map(|it| row(&it.name, "removed from the stack file")));
        Self { rows }
    }
}
