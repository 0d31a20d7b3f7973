//! Matches running labels with those of a commit whose keys have an unknown variable.
//!
//! A deploy of `routers.${NAME}.tls=true` seems to add that key, and to remove the running `routers.shop.tls=true`. The
//! commit can still be what runs.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use swarm_plan_core::plan::diff::Field;
use swarm_plan_core::stack::placeholder::Placeholders;

/// Returns the paths of the `fields` that only seem to differ between a commit and a running service, because a key
/// contains an `unknown` variable.
///
/// For example, a deploy of the label `routers.${NAME}.tls=true` seems to add that key, and to remove the running
/// `routers.shop.tls=true`. `NAME=shop` explains both fields.
///
/// One value must explain all entries that have the variable in their key. Otherwise, someone has changed one of them.
pub(super) fn explained_paths<'a>(
    fields: &[&'a Field],
    unknown: &Placeholders,
) -> BTreeSet<&'a str> {
    // Group the keys that only the commit has by the part that is unknown, such as `${NAME}`.
    let mut written_by_part: BTreeMap<&str, Vec<&Field>> = BTreeMap::new();
    for field in fields.iter().filter(|it| it.old.is_none()) {
        if let Some(part) = variable_part(&field.path).filter(|it| unknown.occur_in(it)) {
            written_by_part.entry(part).or_default().push(field);
        }
    }
    // These are the keys that only the running service has.
    let removed = fields.iter().filter(|it| it.new.is_none());
    let removed: BTreeMap<&str, &Field> = removed.map(|it| (it.path.as_str(), *it)).collect();

    let mut explained = BTreeSet::new();
    for (part, written) in written_by_part {
        // Find a key with known text around the variable. Any label would fit `Labels[${FEATURE}]`.
        let mut surroundings = written.iter().filter_map(|it| it.path.split_once(part));
        let with_known_text =
            surroundings.find(|(before, after)| !before.ends_with('[') || *after != "]");
        let Some((before, after)) = with_known_text else { continue };

        // Returns the running entry that each of the commit's entries becomes with this value, or `None` if one has
        // none.
        let running_twins = |value: &str| -> Option<Vec<&Field>> {
            let twin = |field: &&'a Field| {
                let running = *removed.get(field.path.replace(part, value).as_str())?;
                let filled = field.new.as_ref().and_then(Value::as_str)?.replace(part, value);
                let running_value = running.old.as_ref().and_then(Value::as_str)?;
                unknown.may_equal(&filled, running_value).then_some(running)
            };
            written.iter().map(twin).collect()
        };
        // The candidates for the value are what the running keys have between that known text, such as `shop`.
        let values = removed.keys().filter_map(|it| it.strip_circumfix(before, after));
        let mut values = values.filter(|it| unknown.may_equal(part, it));
        if let Some(running) = values.find_map(running_twins) {
            explained.extend(written.iter().chain(&running).map(|it| it.path.as_str()));
        }
    }
    explained
}

/// Returns the text from the first variable of a `path` to the last, such as `${APP}-${ENV}`.
fn variable_part(path: &str) -> Option<&str> {
    path.get(path.find("${")?..=path.rfind('}')?)
}
