//! The fields that are kept from the Engine's responses. All others are skipped during parsing, so
//! they use no memory and cannot appear in any output.

use std::fmt;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

/// The part of a JSON value to keep.
pub(super) enum JsonSelection {
    All,
    /// Only these keys of an object, or of each object in a list.
    Of(&'static [(&'static str, JsonSelection)]),
}

use JsonSelection::{All, Of};

pub(super) static INFO: JsonSelection = Of(&[
    ("Name", All),
    ("ServerVersion", All),
    ("SystemTime", All),
    (
        "Swarm",
        Of(&[
            ("NodeID", All),
            ("LocalNodeState", All),
            ("ControlAvailable", All),
            ("Error", All),
            (
                "Cluster",
                Of(&[
                    ("ID", All),
                    ("DefaultAddrPool", All),
                    ("SubnetSize", All),
                    ("DataPathPort", All),
                ]),
            ),
        ]),
    ),
]);

pub(super) static NODE: JsonSelection = Of(&[
    ("ID", All),
    ("Version", All),
    ("Spec", All),
    (
        "Description",
        Of(&[
            ("Hostname", All),
            ("Platform", All),
            ("Resources", All),
            ("Engine", All),
            ("CSIInfo", All),
        ]),
    ),
    ("Status", All),
    ("ManagerStatus", All),
]);

pub(super) static SERVICE: JsonSelection = Of(&[
    ("ID", All),
    ("Version", All),
    ("UpdatedAt", All),
    ("Spec", All),
    ("PreviousSpec", All),
    ("Endpoint", All),
    ("UpdateStatus", All),
    ("JobStatus", All),
]);

/// A service whose deploy is followed, with the time of its last change.
pub(super) static FOLLOWED_SERVICE: JsonSelection = Of(&[
    ("ID", All),
    ("Version", All),
    ("UpdatedAt", All),
    ("Spec", All),
    ("PreviousSpec", All),
    ("UpdateStatus", All),
    ("JobStatus", All),
]);

pub(super) static TASK: JsonSelection = Of(&[
    ("ID", All),
    ("Spec", All),
    ("ServiceID", All),
    ("NodeID", All),
    ("Slot", All),
    ("CreatedAt", All),
    (
        "Status",
        Of(&[
            ("Timestamp", All),
            ("State", All),
            ("Message", All),
            ("Err", All),
            ("ContainerStatus", Of(&[("ContainerID", All)])),
        ]),
    ),
    ("DesiredState", All),
    ("JobIteration", All),
]);

/// A task with its exit status, and the IDs of the networks that it is attached to.
pub(super) static TASK_IN_FULL: JsonSelection = Of(&[
    ("ID", All),
    ("ServiceID", All),
    ("NodeID", All),
    ("Slot", All),
    ("CreatedAt", All),
    ("Spec", All),
    ("NetworksAttachments", Of(&[("Network", Of(&[("ID", All)]))])),
    (
        "Status",
        Of(&[
            ("Timestamp", All),
            ("State", All),
            ("Message", All),
            ("Err", All),
            ("ContainerStatus", Of(&[("ContainerID", All), ("ExitCode", All)])),
        ]),
    ),
    ("DesiredState", All),
    ("JobIteration", All),
]);

pub(super) static NETWORK: JsonSelection = Of(&[
    ("Id", All),
    ("Name", All),
    ("Scope", All),
    ("Driver", All),
    ("EnableIPv4", All),
    ("EnableIPv6", All),
    ("IPAM", All),
    ("Internal", All),
    ("Attachable", All),
    ("Ingress", All),
    ("ConfigFrom", All),
    ("ConfigOnly", All),
    ("Options", All),
    ("Labels", All),
]);

/// The Engine never returns the content of a secret. If another server does, it is dropped.
pub(super) static SECRET: JsonSelection = Of(&[
    ("ID", All),
    ("Version", All),
    ("Spec", Of(&[("Name", All), ("Labels", All), ("Driver", All), ("Templating", All)])),
]);

pub(super) static CONFIG: JsonSelection = Of(&[
    ("ID", All),
    ("Version", All),
    ("Spec", Of(&[("Name", All), ("Labels", All), ("Data", All), ("Templating", All)])),
]);

/// A config or a secret that might be unused, with its age.
pub(super) static DATED_OBJECT: JsonSelection =
    Of(&[("ID", All), ("CreatedAt", All), ("Spec", Of(&[("Name", All), ("Labels", All)]))]);

/// Like [`DATED_OBJECT`], for a network.
pub(super) static DATED_NETWORK: JsonSelection = Of(&[
    ("Id", All),
    ("Name", All),
    ("Created", All),
    ("Scope", All),
    ("Ingress", All),
    ("Labels", All),
]);

/// Parses JSON, with only the fields in `keep`.
pub(super) fn pruned(json: &[u8], keep: &JsonSelection) -> serde_json::Result<Value> {
    let mut deserializer = serde_json::Deserializer::from_slice(json);
    let value = Pruned(keep).deserialize(&mut deserializer)?;
    deserializer.end()?;
    Ok(value)
}

struct Pruned<'a>(&'a JsonSelection);

impl<'de> DeserializeSeed<'de> for Pruned<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Value, D::Error> {
        match self.0 {
            All => Value::deserialize(from),
            Of(_) => from.deserialize_any(self),
        }
    }
}

impl<'de> Visitor<'de> for Pruned<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object, a list of objects or null")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut kept = Vec::new();
        while let Some(it) = items.next_element_seed(Pruned(self.0))? {
            kept.push(it);
        }
        Ok(Value::Array(kept))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        let Of(keys) = self.0 else { return Ok(Value::Null) };
        let mut kept = Map::new();
        while let Some(key) = entries.next_key::<String>()? {
            match keys.iter().find(|(name, _)| *name == key) {
                Some((_, keep)) => {
                    let value = entries.next_value_seed(Pruned(keep))?;
                    kept.insert(key, value);
                }
                None => _ = entries.next_value::<IgnoredAny>()?,
            }
        }
        Ok(Value::Object(kept))
    }
}

#[cfg(test)]
mod tests {
    use super::{NODE, SECRET, TASK, pruned};
    use serde_json::json;

    #[test]
    fn unused_fields_are_dropped() {
        for (keep, response, expected) in [
            (
                &TASK,
                json!([{ "ID": "t", "Version": 1, "Status": { "State": "new", "Pid": 1 } }]),
                json!([{ "ID": "t", "Status": { "State": "new" } }]),
            ),
            (
                &NODE,
                json!([{ "ID": "n", "Description": null }]),
                json!([{ "ID": "n", "Description": null }]),
            ),
            (
                &SECRET,
                json!([{ "Spec": { "Name": "s", "Data": "eA==" } }]),
                json!([{ "Spec": { "Name": "s" } }]),
            ),
            (&SECRET, json!(null), json!(null)),
        ] {
            let read = pruned(response.to_string().as_bytes(), keep).expect("JSON");
            assert_eq!(read, expected);
        }
        for foreign in ["", "1", "\"text\"", "[1]", "[{}", "[{}] x", "<html>"] {
            assert!(pruned(foreign.as_bytes(), &TASK).is_err(), "{foreign}");
        }
        let deep = "[".repeat(100_000);
        assert!(pruned(deep.as_bytes(), &TASK).is_err());
    }
}
