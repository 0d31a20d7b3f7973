//! Marks the changes of a deploy that overwrite what someone has set by hand.

use swarm_plan_core::plan::diff::{Diff, FieldNote, Outcome};

use crate::behavior::manual_change::REPLICAS_PATH;
use crate::behavior::running_commit::ServiceHistories;

/// Notes for each changed number of replicas whether the running one was set manually.
pub(super) fn note_scaling(diff: &mut Diff, histories: &ServiceHistories) {
    for change in diff.steps.iter_mut().flat_map(|it| &mut it.changes) {
        let history = histories.get(&change.name);
        let Some(uncommitted) = history.and_then(|it| it.uncommitted_fields.as_ref()) else {
            continue;
        };

        for field in &mut change.fields {
            if field.path == REPLICAS_PATH && field.outcome == Outcome::Scale {
                let note = field.note.unwrap_or(FieldNote::ScaledByHand);
                field.note = uncommitted.contains(REPLICAS_PATH).then_some(note);
            }
        }
    }
}
