//! Separates the certain differences of a service from those that depend on unknown values.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::plan::diff::compare::{Difference, compare};
use crate::plan::diff::normal;
use crate::plan::diff::services::{ServicePair, effect_of};
use crate::plan::effect::{self, FieldEffect};
use crate::stack::placeholder::Placeholders;
use crate::swarm::spec::ServiceSpec;
use crate::swarm::unknown::{fill, may_equal};

/// The differences between two versions of a service.
#[derive(Default)]
pub(super) struct SpecDifferences {
    /// Those that exist for every value of the unknown inputs.
    pub(super) certain: Vec<Difference>,
    /// Those that some values make disappear.
    pub(super) open: Vec<Difference>,
    /// The names of those values.
    pub(super) names: BTreeSet<String>,
}

/// Compares the running spec of a service (`before`) with the new one (`after`), and sorts the differences into
/// certain and *open* ones. The change from `app:1.4` to `app:${TAG}` is open, because the unknown `TAG` may be `1.4`.
///
/// The unknown values of each side are first assumed to equal those of the other. The differences that this hides are
/// open. Those that remain are certain, unless `is_open` finds that an unknown value still decides them.
///
/// `pair.facts` has the unknown values of `after`. `pair.earlier` has those of `before`, if it comes from a stack file.
pub(super) fn differences(
    pair: &ServicePair,
    before: &ServiceSpec,
    after: &ServiceSpec,
) -> SpecDifferences {
    // Equal specs prove that nothing changes only if neither has unknown values. `written` is set if some were filled
    // in from the running spec, which can make the two look equal.
    let is_known = [pair.earlier, pair.facts].iter().all(|it| it.unknown.is_none());
    if is_known && pair.facts.written.is_none() && before == after {
        return SpecDifferences::default();
    }

    let old_unknown = pair.earlier.unknown.clone().unwrap_or_default();
    let new_unknown = pair.facts.unknown.clone().unwrap_or_default();
    let names = old_unknown.names.and(&new_unknown.names);
    // Put back the unknown values that the specs omit, such as `replicas: ${COUNT}`.
    let old_as_written = old_unknown.complete(before);
    let after = new_unknown.complete(after);

    // The old side: if it had `app:${TAG}` and the new one has `app:1.5`, `fill` turns the former into the latter.
    let mut before = old_as_written.clone();
    fill(&mut before, &after, &names);
    let mut filled_in = compare(&old_as_written, &before, &effect::keyed);

    // The new side: `assume` has filled in its unknown values before this call, and has kept the original in `written`.
    if let Some((spec, unknown)) = pair.facts.written.as_deref() {
        let written = unknown.complete(&normal::service(spec, spec));
        filled_in.extend(compare(&after, &written, &effect::keyed));
    }
    let mut open = with_unknown_values(filled_in, &names);

    let remaining = compare(&before, &after, &effect::keyed).into_iter();
    let (also_open, certain): (Vec<_>, _) = remaining.partition(|it| is_open(it, &names));
    open.extend(also_open);

    let names_in = |it| names.names_in(&text(it)).map(str::to_owned).collect::<Vec<_>>();
    SpecDifferences { certain, names: open.iter().flat_map(names_in).collect(), open }
}

/// Keeps the differences, other than reorderings, that contain one of the variables with unknown values in `names`.
///
/// A list item with a variable, such as the port `${PORT}:80`, may not match its counterpart `8080:80` by key. It then
/// looks like one item that is removed and one that is added. Such pairs are joined into one difference.
fn with_unknown_values(all: Vec<Difference>, names: &Placeholders) -> Vec<Difference> {
    let (mut with_variable, known): (Vec<_>, _) =
        all.into_iter().filter(|it| !it.is_order).partition(|it| names.occur_in(&text(it)));

    let added_or_removed = known.into_iter().filter(|it| it.old.is_none() || it.new.is_none());
    for other in added_or_removed {
        // The counterpart of an addition is a removal in the same list, and the other way round.
        let is_counterpart = |item: &&mut Difference| {
            item.field == other.field
                && item.old.is_some() == other.new.is_some()
                && item.new.is_some() == other.old.is_some()
        };
        if let Some(item) = with_variable.iter_mut().find(is_counterpart) {
            item.old = item.old.take().or(other.old);
            item.new = item.new.take().or(other.new);
        }
    }
    with_variable
}

/// Whether an unknown value decides if the difference exists, or what it does.
fn is_open(difference: &Difference, names: &Placeholders) -> bool {
    if !names.occur_in(&text(difference)) {
        return false;
    }
    if matches!(effect_of(difference), FieldEffect::WhereAllowed | FieldEffect::Scale) {
        return true;
    }

    match (&difference.old, &difference.new) {
        (Some(old), Some(new)) => may_equal(old, new, names),
        // An empty value is the same as none, but `--zone=${ZONE}` is never empty.
        (Some(only), None) | (None, Some(only)) if has_known_text(only, names) => false,
        _ => !difference.field.ends_with("[]"),
    }
}

/// Whether a string, or a word of a list, has text besides its unknown parts.
fn has_known_text(value: &Value, names: &Placeholders) -> bool {
    match value {
        Value::String(text) => !names.may_equal(text.trim(), ""),
        Value::Array(words) => words.iter().any(|it| has_known_text(it, names)),
        _ => false,
    }
}

/// Returns both values as one string, in which to search for placeholders.
fn text(difference: &Difference) -> String {
    Value::from(vec![difference.old.clone(), difference.new.clone()]).to_string()
}
