//! The changes of a deploy that follows `docker stack rm`.

use rustc_hash::FxHashMap;

use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::{Change, Diff, Object, Outcome, Remark, Request, Stage};

/// Compares a stack with what runs before it is removed.
///
/// Docker finds nothing of the stack, so only a deploy to the emptied swarm shows what it refuses.
/// The comparison with the running stack shows which fields differ afterwards.
pub(super) fn diff<'a>(request: &Request<'a>) -> Diff<'a> {
    let mut diff = DiffContext::new(&Request { prune: true, ..*request }).diff();
    let emptied = request.running.without_stack(request.name);
    let fresh = DiffContext::new(&Request { running: &emptied, ..*request }).diff();

    for (step, fresh) in diff.steps.iter_mut().zip(fresh.steps) {
        if step.stage != Stage::Prune {
            let updates = step.changes.drain(..).map(|it| (it.name.clone(), it));
            let mut updates: FxHashMap<String, Change> = updates.collect();
            let combined = |it: Change| match updates.remove(&it.name) {
                Some(update) if it.outcome == Outcome::Create => recreated(it, update),
                _ => it,
            };
            step.changes = fresh.changes.into_iter().map(combined).collect();
        }
    }

    Diff { halt: fresh.halt, left: Vec::new(), ..diff }
}

/// Describes an object that is removed and created again. `update` is its change without the removal.
fn recreated(mut creation: Change, update: Change) -> Change {
    if update.outcome == Outcome::Create {
        return creation;
    }

    let is_same = update.outcome == Outcome::None || update.is_unread();
    if creation.object == Object::Service {
        creation.outcome = Outcome::Restart;
        creation.tasks = update.tasks;
        creation.remarks.push(Remark::RemovedFirst);
    } else if is_same {
        return Change { outcome: Outcome::None, ..creation };
    }

    creation.fields = update.fields;
    for field in creation.fields.iter_mut().filter(|it| it.outcome != Outcome::Unknown) {
        field.outcome = creation.outcome;
        field.note = None;
    }
    creation
}
