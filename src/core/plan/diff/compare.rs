//! A structural diff of two JSON values, which reports the smallest changed parts with their paths.
//!
//! The caller specifies which lists have keyed items, so that a reordered list or a single changed
//! item is not reported as a change of the whole list.

use rustc_hash::FxHashMap;
use serde_json::{Map, Value};

/// A single difference between two JSON values.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The path in Engine API names, such as `TaskTemplate.ContainerSpec.Env[LOG_LEVEL]`.
    pub path: String,
    /// The path with empty brackets, such as `TaskTemplate.ContainerSpec.Env[]`.
    pub field: String,
    /// The contents of the brackets in `path`, such as a variable's name.
    pub keys: Vec<String>,
    /// The old value, or `None` if the value was added.
    pub old: Option<Value>,
    /// The new value, or `None` if the value was removed.
    pub new: Option<Value>,
    /// Whether the items of a list were reordered. If so, `old` and `new` are lists of their keys.
    pub is_order: bool,
}

/// Specifies how to identify the items of a list or the entries of an object.
#[derive(Clone, Copy, Debug)]
pub enum Keyed {
    /// An object with user-defined keys, such as labels.
    Map,
    /// A list of `NAME=value`.
    Pairs,
    /// A list of strings, each of which is its own key.
    Words,
    /// A list of objects that are identified by these fields.
    By(&'static [&'static str]),
    /// A list of published ports: `8080:80/tcp`.
    Ports,
}

/// Returns the differences between two values. `keyed` returns how the items of a field are
/// identified.
pub(super) fn compare(
    old: &Value,
    new: &Value,
    keyed: &dyn Fn(&str) -> Option<Keyed>,
) -> Vec<Difference> {
    let mut comparison = Comparison { keyed, found: Vec::new() };
    comparison.compare_values(&FieldPath::default(), Some(old), Some(new));
    comparison.found
}

/// The path of the values that are being compared. See [`Difference`] for the fields.
#[derive(Clone, Default)]
struct FieldPath {
    path: String,
    field: String,
    keys: Vec<String>,
}

impl FieldPath {
    fn field(&self, name: &str) -> Self {
        let dot = if self.path.is_empty() { "" } else { "." };
        Self {
            path: format!("{}{dot}{name}", self.path),
            field: format!("{}{dot}{name}", self.field),
            keys: self.keys.clone(),
        }
    }

    fn item(&self, key: &str) -> Self {
        let own = [key.to_owned()];
        Self {
            path: format!("{}[{key}]", self.path),
            field: format!("{}[]", self.field),
            keys: self.keys.iter().cloned().chain(own).collect(),
        }
    }
}

struct Comparison<'a> {
    keyed: &'a dyn Fn(&str) -> Option<Keyed>,
    found: Vec<Difference>,
}

impl Comparison<'_> {
    /// Records the smallest parts in which two JSON values differ. `None` is an absent value.
    ///
    /// It descends into objects, and into lists whose items have keys. A changed variable is therefore reported as
    /// `Env[LOG_LEVEL]`, not as a change of all of `Env`. `self.keyed` says how the items of a field are
    /// identified. `Keyed::Map` is an object whose keys the user chooses, such as labels.
    fn compare_values(&mut self, path: &FieldPath, old: Option<&Value>, new: Option<&Value>) {
        let keyed = (self.keyed)(&path.field);
        let is_map = matches!(keyed, Some(Keyed::Map));
        // Null, an empty list and an empty map, such as `labels: {}`, count as absent. An empty *section* does not.
        // That is an object with fixed keys, such as `RestartPolicy`.
        let old = non_empty(old, is_map);
        let new = non_empty(new, is_map);
        if old == new {
            return;
        }

        let nothing = Value::Null;
        let before = old.unwrap_or(&nothing);
        let after = new.unwrap_or(&nothing);

        // An empty section that appears or disappears has no field that differs, so record the section itself.
        let loses_empty_section = is_empty(before) && after.is_null();
        let gains_empty_section = before.is_null() && is_empty(after);
        if loses_empty_section || gains_empty_section {
            return self.record(path, old, new);
        }

        // Null counts as both an object and a list, so the contents of an added or removed one are listed one by one.
        let are_objects = is_object(before) && is_object(after);
        let are_lists = is_list(before) && is_list(after);
        match keyed {
            // The entries of a map and the items of a keyed list get paths such as `Labels[a]`, and the fields of a
            // section get dotted ones. Anything else, such as a number or a list without keys, differs as a whole.
            Some(Keyed::Map) if are_objects => self.objects(before, after, |name| path.item(name)),
            Some(keyed) if !is_map && are_lists => self.lists(path, keyed, before, after),
            _ if are_objects => self.objects(before, after, |name| path.field(name)),
            _ => self.record(path, old, new),
        }
    }

    fn objects(&mut self, old: &Value, new: &Value, at: impl Fn(&str) -> FieldPath) {
        let empty = Map::new();
        let a = old.as_object().unwrap_or(&empty);
        let b = new.as_object().unwrap_or(&empty);
        for (name, value) in a {
            self.compare_values(&at(name), Some(value), b.get(name));
        }
        for (name, value) in b.iter().filter(|(name, _)| !a.contains_key(*name)) {
            self.compare_values(&at(name), None, Some(value));
        }
    }

    /// Records the differences between two lists by matching their items by key, such as variables by name: first the
    /// changed and removed items, then the added ones, and then a change of their order.
    fn lists(&mut self, at: &FieldPath, keyed: Keyed, old: &Value, new: &Value) {
        let (Some(old_items), Some(new_items)) = (items(old, keyed), items(new, keyed)) else {
            // Without unique keys, the lists can only be compared as a whole.
            let is_map = false;
            let old = non_empty(Some(old), is_map);
            let new = non_empty(Some(new), is_map);
            return self.record(at, old, new);
        };
        let in_old = by_key(&old_items);
        let in_new = by_key(&new_items);

        for (key, value) in &old_items {
            self.items(&at.item(key), Some(value), in_new.get(key.as_str()).copied());
        }
        for (key, value) in new_items.iter().filter(|(key, _)| !in_old.contains_key(key.as_str())) {
            self.items(&at.item(key), None, Some(value));
        }

        // Only the items that both lists have count, so that adding or removing one is not also a reordering.
        let before = shared_keys(&old_items, &in_new);
        let after = shared_keys(&new_items, &in_old);
        if before != after {
            let difference = difference(at, Some(&before.into()), Some(&after.into()));
            self.found.push(Difference { is_order: true, ..difference });
        }
    }

    /// Compares two list items. An added or removed item is a single difference.
    fn items(&mut self, at: &FieldPath, old: Option<&Value>, new: Option<&Value>) {
        match (old, new) {
            (Some(_), Some(_)) => self.compare_values(at, old, new),
            _ => self.record(at, old, new),
        }
    }

    fn record(&mut self, at: &FieldPath, old: Option<&Value>, new: Option<&Value>) {
        self.found.push(difference(at, old, new));
    }
}

fn difference(at: &FieldPath, old: Option<&Value>, new: Option<&Value>) -> Difference {
    let FieldPath { path, field, keys } = at.clone();
    let old = old.cloned();
    let new = new.cloned();
    Difference { path, field, keys, old, new, is_order: false }
}

fn by_key(items: &[(String, Value)]) -> FxHashMap<&str, &Value> {
    items.iter().map(|(key, value)| (key.as_str(), value)).collect()
}

/// Returns the keys that `other` also has, in the order of `items`.
fn shared_keys(items: &[(String, Value)], other: &FxHashMap<&str, &Value>) -> Vec<String> {
    let keys = items.iter().map(|(key, _)| key);
    keys.filter(|key| other.contains_key(key.as_str())).cloned().collect()
}

/// Returns `None` for null, an empty list or an empty map, which Docker treats as absent.
fn non_empty(value: Option<&Value>, is_map: bool) -> Option<&Value> {
    value.filter(|it| match it {
        Value::Null => false,
        Value::Array(items) => !items.is_empty(),
        _ => !(is_map && is_empty(it)),
    })
}

fn is_empty(value: &Value) -> bool {
    value.as_object().is_some_and(Map::is_empty)
}

fn is_object(value: &Value) -> bool {
    value.is_object() || value.is_null()
}

fn is_list(value: &Value) -> bool {
    value.is_array() || value.is_null()
}

/// Returns the items of a JSON `list` with the keys by which two versions of it are matched, such as `A` for the
/// variable `A=1`. `keyed` says what identifies an item. Returns `None` if two items have the same key, or if `keyed`
/// can't apply to an item.
fn items(list: &Value, keyed: Keyed) -> Option<Vec<(String, Value)>> {
    let mut seen = std::collections::BTreeSet::new();
    let mut found = Vec::new();
    for item in list.as_array().map_or(&[][..], Vec::as_slice) {
        let (key, value) = match keyed {
            // This describes an object, such as labels, and not a list.
            Keyed::Map => return None,
            Keyed::Words => (item.as_str()?.to_owned(), item.clone()),
            Keyed::Pairs => match item.as_str()?.split_once('=') {
                Some((name, value)) => (name.to_owned(), value.into()),
                // A name without a value unsets the variable that the image defines.
                None => (item.as_str()?.to_owned(), Value::Bool(false)),
            },
            Keyed::By(fields) => (key(item, fields), item.clone()),
            Keyed::Ports => (port(item), item.clone()),
        };
        if !seen.insert(key.clone()) {
            return None;
        }
        found.push((key, value));
    }

    Some(found)
}

/// Joins the values of an item's key fields with `/`, skipping absent ones.
fn key(item: &Value, fields: &[&str]) -> String {
    let parts = fields.iter().filter_map(|field| {
        let mut value = item;
        for name in field.split('.') {
            value = value.get(name)?;
        }
        match value {
            Value::String(it) => Some(it.clone()),
            Value::Null => None,
            other => Some(other.to_string()),
        }
    });
    parts.collect::<Vec<_>>().join("/")
}

fn port(item: &Value) -> String {
    let number = |key| self::key(item, &[key]);
    let published = number("PublishedPort");
    let colon = if published.is_empty() { "" } else { ":" };
    let protocol = item.get("Protocol").and_then(Value::as_str).unwrap_or("tcp");
    format!("{published}{colon}{}/{protocol}", number("TargetPort"))
}

#[cfg(test)]
mod tests {
    use super::{Keyed, compare};
    use serde_json::{Value, json};

    fn keyed(field: &str) -> Option<Keyed> {
        match field {
            "Env" => Some(Keyed::Pairs),
            "Labels" => Some(Keyed::Map),
            "Mounts" => Some(Keyed::By(&["Target"])),
            "Words" => Some(Keyed::Words),
            _ => None,
        }
    }

    /// Formats each difference as its path, old value and new value.
    fn differences(old: &Value, new: &Value) -> Vec<String> {
        let word = |side: Option<Value>| side.map_or("-".to_owned(), |value| value.to_string());
        let all = compare(old, new, &keyed).into_iter();
        all.map(|it| {
            let order = if it.is_order { "order " } else { "" };
            format!("{order}{} {} {}", it.path, word(it.old), word(it.new))
        })
        .collect()
    }

    #[test]
    fn reports_each_variable_separately() {
        let old = json!({ "Env": ["A=1", "B=2", "C"] });
        let new = json!({ "Env": ["A=1", "B=3", "D="] });
        assert_eq!(
            differences(&old, &new),
            ["Env[B] \"2\" \"3\"", "Env[C] false -", "Env[D] - \"\""]
        );
    }

    #[test]
    fn reports_reordered_items() {
        let old = json!({ "Mounts": [{ "Target": "/a", "Source": "x" }, { "Target": "/b" }] });
        let new = json!({ "Mounts": [{ "Target": "/b" }, { "Target": "/a", "Source": "x" }] });
        assert_eq!(differences(&old, &new), ["order Mounts [\"/a\",\"/b\"] [\"/b\",\"/a\"]"]);
        let new = json!({ "Mounts": [{ "Target": "/a", "Source": "y" }, { "Target": "/c" }] });
        assert_eq!(
            differences(&old, &new),
            [
                "Mounts[/a].Source \"x\" \"y\"",
                "Mounts[/b] {\"Target\":\"/b\"} -",
                "Mounts[/c] - {\"Target\":\"/c\"}"
            ]
        );
    }

    #[test]
    fn empty_equals_absent_except_for_sections() {
        let old = json!({ "Labels": {}, "Env": null, "Mounts": [] });
        assert_eq!(differences(&old, &json!({})), [""; 0]);
        assert_eq!(differences(&json!({}), &old), [""; 0]);
        assert_eq!(differences(&json!({}), &json!({ "Check": {} })), ["Check - {}"]);
        assert_eq!(differences(&json!({ "Check": {} }), &json!({ "Check": null })), ["Check {} -"]);
    }

    #[test]
    fn reports_each_field_of_a_new_section() {
        let new =
            json!({ "Check": { "Test": ["CMD", "x"], "Retries": 3 }, "Labels": { "a": "b" } });
        assert_eq!(
            differences(&json!({}), &new),
            ["Check.Test - [\"CMD\",\"x\"]", "Check.Retries - 3", "Labels[a] - \"b\""]
        );
    }

    #[test]
    fn compares_a_list_with_duplicate_keys_as_a_whole() {
        let old = json!({ "Words": ["a", "a"] });
        let new = json!({ "Words": ["a"] });
        assert_eq!(differences(&old, &new), ["Words [\"a\",\"a\"] [\"a\"]"]);
    }
}
