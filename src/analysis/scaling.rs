//! Tells a deploy that undoes `docker service scale` from one that changes the replicas of an earlier revision.

use std::collections::BTreeMap;
use std::fmt::Debug;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::diff::{Diff, Field, FieldNote, Outcome};

/// The keys that were changed by hand, for each service whose history is known.
pub(crate) type HandChanges = BTreeMap<String, Vec<String>>;

/// The earlier revisions of a stack.
pub(crate) trait History: Debug + Sync {
    /// Compares the `services` of a swarm, given by their full names, with the revisions.
    fn hand_changes(&self, swarm: &Cluster, services: &[&str]) -> HandChanges;
}

/// Notes for each changed number of replicas whether the running one was set by hand.
pub(super) fn note_scaling_by_hand(diff: &mut Diff, swarm: &Cluster, history: &dyn History) {
    let scaled = diff.changes().filter(|it| it.fields.iter().any(is_scaling));
    let scaled: Vec<&str> = scaled.map(|it| it.name.as_str()).collect();
    if scaled.is_empty() || !diff.running.is_whole {
        return;
    }

    let by_hand = history.hand_changes(swarm, &scaled);
    for change in diff.steps.iter_mut().flat_map(|it| &mut it.changes) {
        let Some(keys) = by_hand.get(&change.name) else { continue };
        for field in change.fields.iter_mut().filter(|it| is_scaling(it)) {
            field.note =
                keys.contains(&field.name).then(|| field.note.unwrap_or(FieldNote::ScaledByHand));
        }
    }
}

fn is_scaling(field: &Field) -> bool {
    field.path == "Mode.Replicated.Replicas" && field.outcome == Outcome::Scale
}
