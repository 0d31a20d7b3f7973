//! The rules for merging one field of an override file into the base.

use crate::source::{Named, Spanned};
use crate::stack::model::{Flag, Labels, Text, Variable, is_true};

/// Replaces the base, unless the override is empty.
pub(super) fn text(base: &mut Option<Text>, over: Option<Text>) {
    if let Some(over) = over.filter(|it| !it.value.is_empty()) {
        *base = Some(over);
    }
}

/// Merges a boolean. `false` in the override does not undo `true` in the base.
pub(super) fn flag(base: &mut Flag, over: Flag) {
    if let Some(over) =
        over.filter(|it| it.value || (it.place.is_unset() && !is_true(base)) || base.is_none())
    {
        *base = Some(over);
    }
}

/// Merges a number that is a pointer in Go, so that zero also overrides the base.
pub(super) fn pointer<T>(base: &mut Option<Spanned<T>>, over: Option<Spanned<T>>) {
    if over.is_some() {
        *base = over;
    }
}

/// Replaces the base, unless the override is zero and the base has a value.
pub(super) fn number<T: Default + PartialEq>(
    base: &mut Option<Spanned<T>>,
    over: Option<Spanned<T>>,
) {
    if let Some(over) = over.filter(|it| base.is_none() || it.value != T::default()) {
        *base = Some(over);
    }
}

/// Appends the override's items.
pub(super) fn append<T>(base: &mut Vec<T>, over: Vec<T>) {
    base.extend(over);
}

/// Appends the override's items. The result is `None` only if both are.
pub(super) fn append_optional<T>(base: &mut Option<Vec<T>>, over: Option<Vec<T>>) {
    match (base.as_mut(), over) {
        (Some(base), Some(over)) => base.extend(over),
        (None, Some(over)) => *base = Some(over),
        (_, None) => {}
    }
}

/// Replaces the whole list, unless the override is empty.
pub(super) fn list<T>(base: &mut Option<Vec<T>>, over: Option<Vec<T>>) {
    if let Some(over) = over.filter(|it| !it.is_empty() || base.is_none()) {
        *base = Some(over);
    }
}

/// Merges labels by name. Empty values also override the base.
pub(super) fn labels(base: &mut Labels, over: Labels) {
    by_name(base, over);
}

/// Merges entries by name, replacing each entry as a whole.
pub(super) fn by_name<T>(base: &mut Vec<Named<T>>, over: Vec<Named<T>>) {
    for it in over {
        match base.iter_mut().find(|old| old.name.value == it.name.value) {
            Some(old) => *old = it,
            None => base.push(it),
        }
    }
}

/// Merges the variables of an overriding file into `base` by name. As in Docker, an empty or null value does not
/// override a non-empty value.
pub(super) fn variables(base: &mut Vec<Variable>, over: Vec<Variable>) {
    let mut at: std::collections::HashMap<String, usize> =
        base.iter().enumerate().map(|(at, new)| (new.name.value.clone(), at)).collect();
    for new in over {
        let Some(&old) = at.get(&new.name.value) else {
            at.insert(new.name.value.clone(), base.len());
            base.push(new);
            continue;
        };

        let old = &mut base[old];
        let is_old_empty = old.value.as_ref().is_none_or(|it| it.value.is_empty());
        let is_new_empty = new.value.as_ref().is_none_or(|it| it.value.is_empty());
        if is_old_empty || !is_new_empty {
            *old = new;
        }
    }
}

/// Merges entries by `key`, keeps the last entry for each key, and sorts the result. If the base is
/// empty, the override is used unchanged. If the override is empty, the base is still sorted and
/// deduplicated.
pub(super) fn keyed<T, K: Ord>(base: &mut Vec<T>, over: Vec<T>, key: impl Fn(&T) -> K) {
    if base.is_empty() {
        *base = over;
        return;
    }

    // Reverse first, so that the stable sort and `dedup_by` keep the last entry for each key.
    let all = std::mem::take(base).into_iter().chain(over).rev();
    let mut all: Vec<(K, T)> = all.map(|it| (key(&it), it)).collect();
    all.sort_by(|(one, _), (other, _)| one.cmp(other));
    all.dedup_by(|(next, _), (kept, _)| next == kept);
    *base = all.into_iter().map(|(_, entry)| entry).collect();
}
