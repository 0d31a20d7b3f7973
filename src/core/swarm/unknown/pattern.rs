//! Matches specs as JSON, where one side has unknown values.

use serde_json::Value;

use crate::stack::placeholder::Placeholders;

/// Whether `stored` is `sent` with what the manager adds to it.
pub(crate) fn is_within(sent: &Value, stored: &Value) -> bool {
    may_equal(sent, stored, &Placeholders::NONE)
}

fn has_unknown(value: &Value, names: &Placeholders) -> bool {
    match value {
        Value::String(text) => names.are_in(text),
        Value::Array(items) => items.iter().any(|it| has_unknown(it, names)),
        Value::Object(fields) => fields.values().any(|it| has_unknown(it, names)),
        _ => false,
    }
}

/// Whether some values of the unknown parts make `pattern` equal to `value`. Fields that only `value`
/// has do not count, and neither do IDs.
pub(crate) fn may_equal(pattern: &Value, value: &Value, names: &Placeholders) -> bool {
    match (pattern, value) {
        (Value::String(one), Value::String(other)) => names.may_equal(one, other),
        (Value::String(text), _) | (_, Value::String(text)) => names.are_in(text),
        (Value::Object(fields), Value::Object(others)) => fields.iter().all(|(key, it)| {
            let other = others.get(key).unwrap_or(&Value::Null);
            key.ends_with("ID") && key.len() > 3 || may_equal(it, other, names)
        }),
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len()
                && one.iter().zip(other).all(|(one, other)| may_equal(one, other, names))
        }
        _ => pattern == value,
    }
}

/// Replaces each unknown value in `pattern` by the known one in the same place of `known`, if it can
/// have that value.
pub(crate) fn fill(pattern: &mut Value, known: &Value, names: &Placeholders) {
    if !has_unknown(pattern, names) || pattern == known {
        return;
    }
    match (pattern, known) {
        (Value::Object(fields), Value::Object(others)) => {
            for (key, value) in fields {
                if let Some(other) = others.get(key) {
                    fill(value, other, names);
                }
            }
        }
        (Value::Array(own), Value::Array(others)) => fill_list(own, others, names),
        (own, _) if !has_unknown(known, names) && may_equal(own, known, names) => {
            own.clone_from(known);
        }
        _ => {}
    }
}

fn fill_list(own: &mut Vec<Value>, known: &[Value], names: &Placeholders) {
    let is_known = |it: &Value| !has_unknown(it, names);
    // One variable can supply several words of a command.
    let words = |items: &[Value]| {
        items.iter().map(|it| it.as_str().map(str::to_owned)).collect::<Option<Vec<_>>>()
    };
    if let Some((one, other)) = words(own).zip(words(known))
        && one.iter().any(|it| names.is_whole(it))
        && known.iter().all(is_known)
        && names.may_equal(&one.join(" "), &other.join(" "))
    {
        return known.clone_into(own);
    }

    let mut unmatched: Vec<&Value> = known.iter().filter(|it| is_known(it)).collect();
    unmatched.retain(|other| !own.iter().any(|item| is_within(item, other)));
    for item in own.iter_mut().filter(|it| !is_known(it) && !known.contains(it)) {
        let Some(at) = unmatched.iter().position(|it| may_equal(item, it, names)) else { continue };
        let other = unmatched.remove(at);
        if item.is_object() && other.is_object() {
            fill(item, other, names);
        } else {
            item.clone_from(other);
        }
    }

    // Docker sorts many lists, so an unknown value can also change the position of its item.
    sort_like(own, known);
}

/// Gives `own` the order of `known`, if both have the same items.
fn sort_like(own: &mut [Value], known: &[Value]) {
    let position = |own: &Value| known.iter().position(|it| is_within(own, it));
    let mut positions: Vec<_> = own.iter().map(position).collect();
    positions.sort_unstable();
    if positions.into_iter().eq((0..known.len()).map(Some)) {
        own.sort_by_key(position);
    }
}
