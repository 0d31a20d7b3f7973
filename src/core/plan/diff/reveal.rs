//! Restores values that a snapshot stores only as hashes, if they match the values in the new spec.

use rustc_hash::FxHashMap;
use serde_json::Value;

use crate::cluster::hide::hidden;
use crate::swarm::spec::ServiceSpec;
use crate::value::sha256::digits;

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

    let new = json(new);
    let known = reveal(&old, &new, &hidden(&new));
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

/// Returns `old`, with each part that equals `hidden` (the hashed form of `new`) taken from `new`.
fn reveal(old: &Value, new: &Value, hidden: &Value) -> Value {
    if old == hidden {
        return new.clone();
    }

    match (old, new, hidden) {
        (Value::Object(old), Value::Object(new), Value::Object(hidden)) => {
            let entries = old.iter().map(|(key, value)| match new.get(key).zip(hidden.get(key)) {
                Some((new, hidden)) => (key.clone(), reveal(value, new, hidden)),
                None => (key.clone(), value.clone()),
            });
            entries.collect()
        }
        (Value::Array(old), Value::Array(new), Value::Array(hidden)) => {
            reveal_items(old, new, hidden)
        }
        _ => old.clone(),
    }
}

/// Like [`reveal`] for a list. An item may have moved, so it is matched by content before position.
fn reveal_items(old: &[Value], new: &[Value], hidden: &[Value]) -> Value {
    let by_text: FxHashMap<String, &Value> =
        hidden.iter().zip(new).map(|(hidden, new)| (hidden.to_string(), new)).collect();

    let items = old.iter().enumerate().map(|(at, item)| {
        if let Some(known) = by_text.get(&item.to_string()) {
            return (*known).clone();
        }
        match new.get(at).zip(hidden.get(at)) {
            Some((new, hidden)) => reveal(item, new, hidden),
            None => item.clone(),
        }
    });
    items.collect()
}

#[cfg(test)]
mod tests {
    use super::revealed;
    use crate::cluster::hide::hidden;
    use crate::swarm::spec::ServiceSpec;
    use serde_json::json;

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
