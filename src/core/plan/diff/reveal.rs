//! Restores values that a snapshot stores only as hashes, if they match the values in the new spec.
//!
//! Each release hashes the secrets that it recognizes, so this tests the stored hashes instead of hashing the new spec.

use rustc_hash::FxHashMap;
use serde_json::Value;

use crate::private::{Salt, StoredHash, looks_generated, pieces};
use crate::swarm::spec::ServiceSpec;

/// Returns the running `spec` with each hash replaced by the matching value from `new`. Other hashes stay.
///
/// A snapshot stores possible secrets as hashes, as in `DB_PASSWORD=sha256:…`. Without this, each of them would look
/// like a change.
pub fn revealed(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    if spec == new {
        return spec.clone();
    }

    let env = spec.task_template.container_spec.env.iter();
    let mut texts = env.filter_map(|it| it.split_once('=')).map(|(_, value)| value);
    let has_hashed_variable = texts.any(|it| StoredHash::read(it).is_some());
    let json = |it: &ServiceSpec| serde_json::to_value(it).unwrap_or_default();
    let old = json(spec);
    // Other fields, such as labels and arguments, can have hashes too. The root of the spec has no key.
    if !has_hashed_variable && !holds_hash(&old, "") {
        return spec.clone();
    }

    let new = json(new);
    let mut known = reveal(&old, &new);
    // `reveal` restores only strings that match as a whole. An edited string can still have a hashed piece, such as a
    // token, that is unchanged. Find those by hashing the pieces of `new` with the snapshot's salt.
    if let Some(salt) = salt_of_pieces(&known) {
        reveal_pieces(&mut known, &generated_pieces(&new, &salt));
    }
    serde_json::from_value(known).unwrap_or_else(|_| spec.clone())
}

/// Returns the strings of a spec, without the entries of `environment`, which are hashed as a whole.
fn strings(value: &Value) -> Vec<&str> {
    match value {
        Value::String(text) => vec![text],
        Value::Array(items) => items.iter().flat_map(strings).collect(),
        Value::Object(map) => {
            map.iter().filter(|it| it.0 != "Env").flat_map(|it| strings(it.1)).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the salt of the snapshot, if a spec has any of its hashes outside `environment`.
fn salt_of_pieces(spec: &Value) -> Option<Salt> {
    let mut hashes = strings(spec).into_iter().flat_map(StoredHash::all_in);
    hashes.find(|(_, it)| it.is_salted()).map(|(_, it)| it.salt())
}

/// Returns the pieces of a spec that a snapshot with this `salt` would hash, by their hashes.
fn generated_pieces<'a>(spec: &'a Value, salt: &Salt) -> FxHashMap<String, &'a str> {
    let generated = strings(spec).into_iter().flat_map(pieces::of).filter(|it| looks_generated(it));
    generated.map(|it| (salt.hash(it), it)).collect()
}

/// Restores the hashes of these `known` pieces in the strings that differ elsewhere, as by an edit or an unknown variable.
fn reveal_pieces(value: &mut Value, known: &FxHashMap<String, &str>) {
    match value {
        Value::String(text) => {
            let hashes: Vec<_> = StoredHash::all_in(text).map(|(range, _)| range).collect();
            let original = |stored: &str| known.get(stored).copied().unwrap_or(stored).to_owned();
            *text = pieces::replaced(text, &hashes, original);
        }
        Value::Array(items) => items.iter_mut().for_each(|it| reveal_pieces(it, known)),
        Value::Object(map) => {
            map.iter_mut().filter(|it| it.0 != "Env").for_each(|it| reveal_pieces(it.1, known));
        }
        _ => {}
    }
}

/// Whether any string contains a hash, not counting image digests.
fn holds_hash(value: &Value, key: &str) -> bool {
    match value {
        Value::String(it) if key != "Image" => hash_in(it).is_some(),
        Value::Array(items) => items.iter().any(|it| holds_hash(it, key)),
        Value::Object(map) => {
            map.iter().any(|(key, it)| StoredHash::occurs_in(key) || holds_hash(it, key))
        }
        _ => false,
    }
}

/// Returns the byte range of the first hash in `text`.
pub(super) fn hash_in(text: &str) -> Option<std::ops::Range<usize>> {
    StoredHash::all_in(text).next().map(|(range, _)| range)
}

/// Restores the strings that a snapshot has wholly or partly hashed in `old`, if they match their counterparts in
/// `new`. For example, `--password=sha256:…` becomes `--password=hunter2` if that is what was hashed.
pub(super) fn reveal(old: &Value, new: &Value) -> Value {
    match (old, new) {
        (Value::String(stored), Value::String(text)) if is_hashed_form(stored, text) => new.clone(),
        (Value::Object(old), Value::Object(entries)) => {
            let entry = |(stored, value): (&String, &Value)| {
                // A key can contain a hash too.
                let original = hash_in(stored)
                    .and_then(|_| entries.keys().find(|it| is_hashed_form(stored, it)));
                let key = original.unwrap_or(stored);
                (key.clone(), reveal(value, &new[key]))
            };
            old.iter().map(entry).collect()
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

/// Whether `stored` is `text` with any number of its parts replaced by their hashes, as `redis://:sha256:…@cache` can
/// be `redis://:hunter2@cache`.
///
/// Each round consumes the text up to the end of one hash from both. A hash doesn't show the length of its part, so
/// each possible length is tried.
fn is_hashed_form(mut stored: &str, mut text: &str) -> bool {
    while let Some((range, hash)) = StoredHash::all_in(stored).next() {
        let Some(rest) = text.strip_prefix(&stored[..range.start]) else { return false };
        let written = &stored[range.clone()];
        stored = &stored[range.end..];

        // The hashed part can only end where the stored text continues.
        let next = &stored[..hash_in(stored).map_or(stored.len(), |it| it.start)];
        // A hash at the very end must cover all the remaining text. Any other covers at least one byte.
        let shortest = if stored.is_empty() { rest.len() } else { 1 };
        let lengths = (shortest..=rest.len())
            .filter(|length| rest.get(*length..).is_some_and(|tail| tail.starts_with(next)));

        // The text can contain a hash of its own, such as an image digest.
        let after =
            rest.strip_prefix(written).or_else(|| rest.get(hash.length_in(rest, lengths)?..));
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
