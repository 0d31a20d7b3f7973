//! Matches specs as JSON, where one side has unknown values.

use serde_json::Value;

use crate::private::StoredHash;
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::is_option;
use crate::swarm::unknown::COMMANDS;

/// Whether `stored` is `sent` with what the manager adds to it.
pub(crate) fn is_within(sent: &Value, stored: &Value) -> bool {
    may_equal(sent, stored, &Placeholders::NONE)
}

fn has_unknown(value: &Value, names: &Placeholders) -> bool {
    match value {
        Value::String(text) => names.occur_in(text),
        Value::Array(items) => items.iter().any(|it| has_unknown(it, names)),
        Value::Object(fields) => fields.values().any(|it| has_unknown(it, names)),
        _ => false,
    }
}

/// Whether the JSON of a spec, `pattern`, equals `value` for some values of the variables in `names`, which only the
/// deploy knows. Fields that only `value` has do not count, because the manager adds some.
pub(crate) fn may_equal(pattern: &Value, value: &Value, names: &Placeholders) -> bool {
    match (pattern, value) {
        (Value::String(one), Value::String(other)) => names.may_equal(one, other),
        // A string such as `${COUNT}` can stand for a value of any other type.
        (Value::String(text), _) | (_, Value::String(text)) => names.occur_in(text),
        (Value::Object(fields), Value::Object(others)) => fields.iter().all(|(key, it)| {
            let other = others.get(key).unwrap_or(&Value::Null);
            // Only the swarm knows a real `SecretID` or `ConfigID`. The short `UID` and `GID` are settings, and count.
            let is_object_id = key.ends_with("ID") && key.len() > "UID".len();
            is_object_id || may_equal(it, other, names)
        }),
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len()
                && one.iter().zip(other).all(|(one, other)| may_equal(one, other, names))
        }
        _ => pattern == value,
    }
}

/// Fills in the unknown values in the JSON of a spec, `pattern`, from another version of it, `known`, so that they
/// don't count as changes. `names` are the variables whose values only the deploy knows.
///
/// For example, `web:${TAG}` becomes `web:1.4` if `known` has that in the same place, but stays if it has `api:1.4`.
pub(crate) fn fill(pattern: &mut Value, known: &Value, names: &Placeholders) {
    if !has_unknown(pattern, names) || pattern == known {
        return;
    }
    match (pattern, known) {
        (Value::Object(fields), Value::Object(others)) => {
            for (key, value) in fields {
                match (value, others.get(key)) {
                    // The words of a command are matched by their places too, and not only by their text.
                    (Value::Array(own), Some(Value::Array(other)))
                        if COMMANDS.contains(&key.as_str()) =>
                    {
                        fill_command(own, other, names);
                    }
                    (value, Some(other)) => fill(value, other, names),
                    (_, None) => {}
                }
            }
        }
        (Value::Array(own), Value::Array(others)) => fill_list(own, others, names),
        // A single value is only taken over if it is fully known, and fits the known parts of the pattern.
        (own, _) if !has_unknown(known, names) && may_equal(own, known, names) => {
            own.clone_from(known);
        }
        _ => {}
    }
}

/// Fills in the unknown words of the command `pattern` from another version of it, `known`, so that they don't count as
/// changes. For example, `--requirepass ${PASSWORD}` takes the word that follows `--requirepass` in `known`.
fn fill_command(pattern: &mut Vec<Value>, known: &[Value], names: &Placeholders) {
    if !pattern.iter().any(|it| has_unknown(it, names)) {
        return;
    }
    // The whole command may match if a variable supplies several words, as in `run ${ARGS}`.
    if may_be_same_command(pattern, known, names) {
        known.clone_into(pattern);
        return;
    }

    // Take a word of `known` for a variable's value only if the pattern doesn't have it literally. Each is used once.
    let is_free = |word: &Value| !has_unknown(word, names) && !pattern.contains(word);
    let mut free: Vec<usize> = (0..known.len()).filter(|at| is_free(&known[*at])).collect();
    for index in 0..pattern.len() {
        let word = &pattern[index];
        // There is nothing to fill in if the word is known, or is written alike in both versions.
        if !has_unknown(word, names) || known.contains(word) {
            continue;
        }

        // Two words correspond if they follow the same word, or have the same index in commands of equal length.
        let is_in_place = |at: usize| {
            let follows_same_word = pattern[..index].last() == known[..at].last();
            follows_same_word || (at == index && pattern.len() == known.len())
        };
        let candidates: Vec<usize> =
            free.iter().copied().filter(|at| may_equal(word, &known[*at], names)).collect();
        let found = if word.as_str().is_some_and(|it| names.is_single_placeholder(it)) {
            // A bare `${PASSWORD}` could equal any word, so it only takes the corresponding one, and never an option.
            let mut values =
                candidates.iter().filter(|at| !known[**at].as_str().is_some_and(is_option));
            values.find(|at| is_in_place(**at))
        } else {
            // `--port=${PORT}` is recognized by its known text, even if it has moved.
            candidates.iter().find(|at| is_in_place(**at)).or(candidates.first())
        };
        if let Some(&at) = found {
            free.retain(|it| *it != at);
            pattern[index].clone_from(&known[at]);
        }
    }
}

/// Fills in the unknown values in the list `pattern` from another version of it, `known`, so that they don't count as
/// changes. For example, `TAG=${TAG}` in `Env` takes the first unmatched item that it can equal, such as `TAG=1.4`.
fn fill_list(pattern: &mut Vec<Value>, known: &[Value], names: &Placeholders) {
    // The whole list may match if an item that is only a variable supplies several.
    if may_be_same_command(pattern, known, names) {
        known.clone_into(pattern);
        return;
    }

    let is_known = |it: &Value| !has_unknown(it, names);
    let mut unmatched: Vec<&Value> = known.iter().filter(|it| is_known(it)).collect();
    // An item that the pattern has too, apart from what the manager adds, is not taken for the value of a variable.
    unmatched.retain(|other| !pattern.iter().any(|item| is_within(item, other)));

    for item in pattern.iter_mut().filter(|it| !is_known(it) && !known.contains(it)) {
        // A snapshot can store the value in `NAME=value` as a hash, which may be that of any value.
        let may_be_same = |it: &&Value| may_equal(item, it, names) || is_hashed_variable(it, item);
        let Some(index) = unmatched.iter().position(may_be_same) else {
            continue;
        };
        let other = unmatched.remove(index);
        // Fill an object field by field, so that it doesn't get the fields that only the other version has.
        if item.is_object() && other.is_object() {
            fill(item, other, names);
        } else {
            item.clone_from(other);
        }
    }

    // Docker sorts many lists, so an unknown value can also change the position of its item.
    sort_like(pattern, known);
}

/// Whether `stored` is the variable of `pattern` with a hash for its value, as a snapshot has it. That may be the hash of
/// `URL=postgres://shop:${PASSWORD}@db`.
fn is_hashed_variable(stored: &Value, pattern: &Value) -> bool {
    let [stored, pattern] =
        [stored, pattern].map(|variable| variable.as_str().and_then(|text| text.split_once('=')));
    stored
        .zip(pattern)
        .is_some_and(|((name, value), (own, _))| name == own && StoredHash::read(value).is_some())
}

/// Whether two lists of words can be equal if one variable supplies several, as in `run ${ARGS}` and `run -v -x`.
fn may_be_same_command(pattern: &[Value], known: &[Value], names: &Placeholders) -> bool {
    fn words(items: &[Value]) -> Option<Vec<&str>> {
        items.iter().map(Value::as_str).collect()
    }

    let Some(pattern_words) = words(pattern) else { return false };
    let Some(known_words) = words(known) else { return false };
    pattern_words.iter().any(|it| names.is_single_placeholder(it))
        && !known.iter().any(|it| has_unknown(it, names))
        && names.may_equal(&pattern_words.join(" "), &known_words.join(" "))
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
