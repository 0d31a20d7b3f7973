//! The view of `watch` and of a repository's `diff --live`: where a running stack differs from its files.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Change, Diff, Field, Object, Outcome};

/// The keys that differ, by the name of a service or config. The list is empty for a service that does
/// not exist in the swarm.
pub(crate) type Differences = BTreeMap<String, Vec<String>>;

/// Returns the services and configs that certainly differ from the files.
pub(crate) fn differences(diff: &Diff) -> Differences {
    let different = |change: &Change| {
        let keys: Vec<String> = match (change.object, change.outcome) {
            (Object::Service, Outcome::Create) => return Some((change.name.clone(), Vec::new())),
            (Object::Service, _) => names(change, |it| is_certain(change, it)),
            (Object::Config, _) => names(change, |it| it.path == "Data" && is_certain(change, it)),
            (Object::Network | Object::Secret, _) => Vec::new(),
        };
        (!keys.is_empty()).then(|| (change.name.clone(), keys))
    };
    diff.changes().filter_map(different).collect()
}

fn names(change: &Change, is_wanted: impl Fn(&Field) -> bool) -> Vec<String> {
    change.fields.iter().filter(|it| is_wanted(it)).map(|it| it.name.clone()).collect()
}

/// Whether a field has another value in the swarm, which a deploy would change.
fn is_certain(change: &Change, field: &Field) -> bool {
    let is_open = field.outcome == Outcome::Unknown
        && (change.object != Object::Service || field.note.is_none());
    field.outcome > Outcome::Ignored && !is_open
}

/// Returns the keys that differ for each service and config that both the files and the swarm have. Here, the list is
/// empty for one that is the same.
pub(super) fn of_existing(diff: &Diff) -> Differences {
    let differences = differences(diff);
    let existing = diff.changes().filter(|it| {
        matches!(it.object, Object::Service | Object::Config)
            && !matches!(it.outcome, Outcome::Create | Outcome::Delete)
    });
    existing
        .map(|it| (it.name.clone(), differences.get(&it.name).cloned().unwrap_or_default()))
        .collect()
}

/// Returns the services of the stack that run although no file has them.
pub(crate) fn undeclared(diff: &Diff) -> Vec<String> {
    let left = diff.left.iter().filter(|it| it.object == Object::Service).map(|it| &it.name);
    let pruned = diff.changes().filter(|it| it.outcome == Outcome::Delete).map(|it| &it.name);
    left.chain(pruned).cloned().collect()
}
