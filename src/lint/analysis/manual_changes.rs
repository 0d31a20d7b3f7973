//! Marks the changes of a deploy that overwrite what someone has set by hand.

use swarm_plan_core::plan::diff::{Diff, FieldNote, Outcome};

use crate::behavior::manual_change::REPLICAS_PATH;
use crate::behavior::running_commit::ServiceHistories;

/// Notes for each changed number of replicas whether the deploy undoes a manual `docker service scale`. That is assumed
/// if the running number differs from that of the commit that is most like the service.
pub(super) fn note_scaling(diff: &mut Diff, histories: &ServiceHistories) {
    for change in diff.steps.iter_mut().flat_map(|it| &mut it.changes) {
        let history = histories.get(&change.name);
        // If the history cannot tell, the notes stay as they are.
        let Some(uncommitted) = history.and_then(|it| it.uncommitted_fields.as_ref()) else {
            continue;
        };

        for field in &mut change.fields {
            if field.path == REPLICAS_PATH && field.outcome == Outcome::Scale {
                // An existing note says that the file omits `replicas`. It too is only kept if someone has scaled the
                // service.
                let note = field.note.unwrap_or(FieldNote::ScaledByHand);
                field.note = uncommitted.contains(REPLICAS_PATH).then_some(note);
            }
        }
    }
}
