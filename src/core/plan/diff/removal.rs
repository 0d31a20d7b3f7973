//! The changes of a deploy that follows `docker stack rm`.

use rustc_hash::FxHashMap;

use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::{Change, Diff, Object, Outcome, Remark, Request, Stage};

/// Returns the changes of a deploy that follows `docker stack rm`.
///
/// This combines two diffs. A deploy to the emptied swarm shows what Docker creates and refuses. The comparison with
/// the running stack shows which fields differ afterwards.
pub(super) fn diff<'a>(request: &Request<'a>) -> Diff<'a> {
    // The removal also takes the services that the file omits, as `--prune` would.
    let mut diff = DiffContext::new(&Request { prune: true, ..*request }).diff();
    let emptied = request.running.without_stack(request.name);
    let fresh = DiffContext::new(&Request { running: &emptied, ..*request }).diff();

    for (step, fresh) in diff.steps.iter_mut().zip(fresh.steps) {
        // The emptied swarm has nothing to prune, so that stage stays as it is.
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

    // The real deploy is the one to the emptied swarm. No old network, secret or config is left after the removal.
    Diff { halt: fresh.halt, left: Vec::new(), ..diff }
}

/// Describes an object that a deploy creates after `docker stack rm`. `update` is what the deploy would do with it
/// without the removal, and shows how it differs from the running one.
fn recreated(mut creation: Change, update: Change) -> Change {
    // The object is new either way.
    if update.outcome == Outcome::Create {
        return creation;
    }

    // A service loses its tasks even if its spec is the same. A network, secret or config is reported only if it
    // differs, and content that can't be read is no known difference.
    let is_same = update.outcome == Outcome::None || update.is_unread();
    if creation.object == Object::Service {
        creation.outcome = Outcome::Restart;
        creation.tasks = update.tasks;
        creation.remarks.push(Remark::RemovedFirst);
    } else if is_same {
        return Change { outcome: Outcome::None, ..creation };
    }

    // A new object gets every field, even those that an update would ignore or refuse. A field that is `Unknown`, as
    // for `app:${TAG}`, stays so.
    creation.fields = update.fields;
    for field in creation.fields.iter_mut().filter(|it| it.outcome != Outcome::Unknown) {
        field.outcome = creation.outcome;
        field.note = None;
    }
    creation
}
