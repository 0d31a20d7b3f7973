//! Formats field values in stack file syntax.

use serde_json::{Map, Value};
use swarm_plan_core::amount;
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::private::StoredHash;

/// The placeholder for a value of which a snapshot has only the hash.
pub(crate) const SAVED_AS_HASH: &str = "(not shown)";

/// Whether a snapshot has replaced the value of the field at `path` with its hash.
pub(super) fn is_saved_as_hash(path: &str, value: &Value) -> bool {
    path.contains("Env[") && value.as_str().and_then(StoredHash::read).is_some()
}

/// The depth from which nested values are shown as JSON.
const MAX_DEPTH: usize = 4;

/// Formats a value of a spec on one line, if it is no size, duration or other quantity. `depth` is its nesting level.
/// From `MAX_DEPTH` on, lists and unknown objects are printed as JSON.
///
/// Ports, mounts and the like are recognized by their keys in the Engine API, and are reduced to the part that the name
/// of the field doesn't already give.
fn plain(value: &Value, depth: usize) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::String(it) if it.is_empty() => "\"\"".to_owned(),
        Value::String(it) => it.clone(),
        Value::Number(it) if it.is_f64() => {
            // Docker stores these fields as 32-bit floats, so more digits would be noise.
            it.as_f64().map_or(String::new(), |it| (it as f32).to_string())
        }
        Value::Array(items) if depth < MAX_DEPTH => {
            let items: Vec<_> = items.iter().map(|it| plain(it, depth + 1)).collect();
            format!("[{}]", items.join(", "))
        }
        Value::Object(map) if map.is_empty() => "{}".to_owned(),
        // A published port.
        Value::Object(map) if map.contains_key("TargetPort") => {
            let mode = map.get("PublishMode").and_then(Value::as_str);
            mode.unwrap_or("ingress").to_owned()
        }
        Value::Object(map) if map.contains_key("Target") && map.contains_key("Type") => mount(map),
        // A placement preference.
        Value::Object(map) if map.contains_key("Spread") => {
            format!("spread over {}", plain(&map["Spread"]["SpreadDescriptor"], depth + 1))
        }
        // A number of generic resources, such as GPUs.
        Value::Object(map) if map.contains_key("DiscreteResourceSpec") => {
            map["DiscreteResourceSpec"]["Value"].as_i64().unwrap_or(0).to_string()
        }
        // A reference to a secret or config.
        Value::Object(map) if map.contains_key("File") => {
            let name = map.get("SecretName").or(map.get("ConfigName")).and_then(Value::as_str);
            name.unwrap_or_default().to_owned()
        }
        Value::Object(map) if depth < MAX_DEPTH => {
            let parts = map.iter().map(|(key, it)| {
                let key = key.to_lowercase();
                format!("{key}={}", plain(it, depth + 1))
            });
            parts.collect::<Vec<_>>().join(" ")
        }
        other => other.to_string(),
    }
}

fn mount(map: &Map<String, Value>) -> String {
    let text = |key| map.get(key).and_then(Value::as_str).unwrap_or_default();
    let is_read_only = map.get("ReadOnly").is_some_and(|it| *it == Value::Bool(true));
    let mode = if is_read_only { ", read-only" } else { "" };
    let source = if text("Source").is_empty() { "without a name" } else { text("Source") };
    format!("{} {source}{mode}", text("Type"))
}

/// Formats a value in stack file syntax.
pub(super) fn written(value: &Value, unit: Unit) -> String {
    let number = value.as_i64();
    match (unit, number) {
        (Unit::Duration, Some(it)) => amount::time_written(it),
        (Unit::Bytes, Some(it)) => amount::memory_written(it),
        (Unit::Cpus, Some(it)) => amount::format_cpus(it),
        (Unit::Mode, Some(it)) => format!("0{it:o}"),
        _ => plain(value, 0),
    }
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::plan::effect::Unit;

    use super::written;
    use crate::review::mask::mask_of;
    use serde_json::json;

    #[test]
    fn values_use_stack_file_syntax() {
        assert_eq!(written(&json!(90_000_000_000_i64), Unit::Duration), "1m30s");
        assert_eq!(written(&json!(536_870_912), Unit::Bytes), "512M");
        assert_eq!(written(&json!(500_000_000), Unit::Cpus), "0.5");
        assert_eq!(written(&json!(256), Unit::Mode), "0400");
        assert_eq!(written(&json!(["CMD", "x"]), Unit::Plain), "[CMD, x]");
    }

    #[test]
    fn possible_secrets_are_masked() {
        let mask = mask_of(Some(&[]));
        let path = "TaskTemplate.ContainerSpec.Env[DB_PASSWORD]";
        assert_eq!(mask.value(path, "DB_PASSWORD", &json!("hunter22")), json!("********"));
        let args = json!(["serve", "--password", "hunter22"]);
        let path = "TaskTemplate.ContainerSpec.Args";
        assert_eq!(mask.value(path, "", &args), json!(["serve", "--password", "********"]));
        assert_eq!(mask_of(None).value(path, "", &args), args);
    }
}
