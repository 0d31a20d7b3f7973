//! The view of `watch` and of a repository's `diff --live`: where a running stack differs from its files.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Change, Diff, Field, Object, Outcome};

/// The keys that differ, by the name of a service or config. The list is empty for a service that does
/// not exist in the swarm.
pub type DriftedKeys = BTreeMap<String, Vec<String>>;

/// Returns the services and configs that certainly differ from the files.
pub fn differences(diff: &Diff) -> DriftedKeys {
    let different = |change: &Change| {
        if (change.object, change.outcome) == (Object::Service, Outcome::Create) {
            return Some((change.name.clone(), Vec::new()));
        }
        let keys: Vec<String> = certain_fields(change).map(|it| it.name.clone()).collect();
        (!keys.is_empty()).then(|| (change.name.clone(), keys))
    };
    diff.changes().filter_map(different).collect()
}

/// Whether a deploy certainly creates or edits a network, secret or config.
pub fn changes_objects(diff: &Diff) -> bool {
    let mut objects = diff.changes().filter(|it| it.object != Object::Service);
    objects.any(|it| it.outcome > Outcome::Ignored && it.outcome != Outcome::Unknown)
}

/// Returns the fields in which a service or the content of a config certainly differs.
pub(crate) fn certain_fields(change: &Change) -> impl Iterator<Item = &Field> {
    change.fields.iter().filter(|field| match change.object {
        Object::Service => is_certain(change, field),
        Object::Config => field.path == "Data" && is_certain(change, field),
        Object::Network | Object::Secret => false,
    })
}

/// Whether a field has another value in the swarm, which a deploy would change.
fn is_certain(change: &Change, field: &Field) -> bool {
    let is_open = field.outcome == Outcome::Unknown
        && (change.object != Object::Service || field.note.is_none());
    field.outcome > Outcome::Ignored && !is_open
}

/// Returns the services of the stack that run although no file has them.
pub fn undeclared(diff: &Diff) -> Vec<String> {
    let left = diff.left.iter().filter(|it| it.object == Object::Service).map(|it| &it.name);
    let pruned = diff.changes().filter(|it| it.outcome == Outcome::Delete).map(|it| &it.name);
    left.chain(pruned).cloned().collect()
}
