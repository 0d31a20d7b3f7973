//! Restores values that a snapshot stores only as hashes, if they match the values in the new spec.
//!
//! Each release hashes the secrets that it recognizes, so this tests the stored hashes instead of hashing the new spec.

use serde_json::Value;

use crate::swarm::spec::ServiceSpec;
use crate::value::sha256::{digits, length_of_hashed};

/// Returns `spec` with each hash replaced by the matching value from `new`. Other hashes stay.
#[doc(hidden)]
pub fn revealed(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    if spec == new {
        return spec.clone();
    }

    let env = spec.task_template.container_spec.env.iter();
    let mut texts = env.filter_map(|it| it.split_once('=')).map(|(_, value)| value);
    let is_hashed = texts.any(|it| digits(it).is_some());
    let json = |it: &ServiceSpec| serde_json::to_value(it).unwrap_or_default();
    let old = json(spec);
    if !is_hashed && !holds_hash(&old, "") {
        return spec.clone();
    }

    let known = reveal(&old, &json(new));
    serde_json::from_value(known).unwrap_or_else(|_| spec.clone())
}

/// Whether any string contains a hash, not counting image digests.
fn holds_hash(value: &Value, key: &str) -> bool {
    match value {
        Value::String(it) if key != "Image" => hash_in(it).is_some(),
        Value::Array(items) => items.iter().any(|it| holds_hash(it, key)),
        Value::Object(map) => map.iter().any(|(key, it)| holds_hash(it, key)),
        _ => false,
    }
}

/// Returns the byte range of the first `sha256:` hash in `text`.
pub(super) fn hash_in(text: &str) -> Option<std::ops::Range<usize>> {
    const LENGTH: usize = 71;
    let starts = text.match_indices("sha256:").map(|(at, _)| at);
    starts.map(|at| at..at + LENGTH).find(|it| text.get(it.clone()).and_then(digits).is_some())
}

/// Returns `old`, with each string that is a hashed form of its counterpart taken from `new`.
pub(super) fn reveal(old: &Value, new: &Value) -> Value {
    match (old, new) {
        (Value::String(stored), Value::String(text)) if is_hashed_form(stored, text) => new.clone(),
        (Value::Object(old), Value::Object(_)) => {
            old.iter().map(|(key, value)| (key.clone(), reveal(value, &new[key]))).collect()
        }
        (Value::Array(old), Value::Array(new)) => reveal_items(old, new),
        _ => old.clone(),
    }
}

/// Like [`reveal`] for a list, whose items may have moved.
fn reveal_items(old: &[Value], new: &[Value]) -> Value {
    let mut texts: Vec<&str> = new.iter().filter_map(Value::as_str).collect();
    texts.sort_unstable();

    let items = old.iter().map(|item| match item {
        Value::String(stored) => find_original(stored, &texts).unwrap_or(stored).into(),
        _ if holds_hash(item, "") => new.iter().fold(item.clone(), |item, new| reveal(&item, new)),
        _ => item.clone(),
    });
    items.collect()
}

/// Returns the one of the `sorted` strings that `stored` is a hashed form of.
fn find_original<'a>(stored: &str, sorted: &[&'a str]) -> Option<&'a str> {
    let prefix = &stored[..hash_in(stored)?.start];
    let candidates = sorted[sorted.partition_point(|it| *it < prefix)..].iter().copied();
    candidates.take_while(|it| it.starts_with(prefix)).find(|it| is_hashed_form(stored, it))
}

/// Whether `stored` is `text` with any number of its parts replaced by their hashes.
fn is_hashed_form(mut stored: &str, mut text: &str) -> bool {
    while let Some(range) = hash_in(stored) {
        let Some(rest) = text.strip_prefix(&stored[..range.start]) else { return false };
        let hash = &stored[range.clone()];
        stored = &stored[range.end..];

        // The hashed part can only end where the stored text continues.
        let next = &stored[..hash_in(stored).map_or(stored.len(), |it| it.start)];
        let shortest = if stored.is_empty() { rest.len() } else { 1 };
        let lengths = (shortest..=rest.len())
            .filter(|length| rest.get(*length..).is_some_and(|tail| tail.starts_with(next)));

        // The text can contain a hash of its own, such as an image digest.
        let after =
            rest.strip_prefix(hash).or_else(|| rest.get(length_of_hashed(hash, rest, lengths)?..));
        let Some(after) = after else { return false };
        text = after;
    }
    stored == text
}

#[cfg(test)]
mod tests {
    use super::{is_hashed_form, revealed};
    use crate::cluster::hide::hidden;
    use crate::swarm::spec::ServiceSpec;
    use crate::value::sha256::hashed;
    use serde_json::json;

    #[test]
    fn it_does_not_matter_which_parts_were_hashed() {
        let text = "run a a@é b";
        let offsets = || (0..=text.len()).filter(|it| text.is_char_boundary(*it));
        for start in offsets() {
            for end in offsets().filter(|it| *it > start) {
                let stored =
                    [&text[..start], &hashed(&text.as_bytes()[start..end]), &text[end..]].concat();
                assert!(is_hashed_form(&stored, text), "{stored}");
                assert!(is_hashed_form(&stored.repeat(2), &text.repeat(2)), "{stored}");
                assert!(!is_hashed_form(&stored, "run a c@é b"), "{stored}");
            }
        }
    }

    #[test]
    fn restores_only_values_that_match_their_hash() {
        let new = json!({ "TaskTemplate": { "ContainerSpec": {
            "Env": ["A=1", "DB_PASSWORD=Kx9vTq27LmW"], "Args": ["x", "--password", "Kx9vTq27LmW"] } } });
        let spec = |it| serde_json::from_value::<ServiceSpec>(it).expect("a spec");
        let saved = spec(hidden(&new));
        let new = spec(new);
        assert_ne!(saved, new);
        assert_eq!(revealed(&saved, &new), new);
        let mut other = new.clone();
        other.task_template.container_spec.env[1] = "DB_PASSWORD=other".to_owned();
        let known = revealed(&saved, &other).task_template.container_spec.env;
        assert_eq!(known[0], "A=1");
        assert!(known[1].starts_with("DB_PASSWORD=sha256:"), "{known:?}");
    }
}
