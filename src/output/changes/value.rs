//! Formats field values in stack file syntax, and masks the secrets in them.

use std::ops::Range;

use serde_json::Value;
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::value::sha256;

use crate::output::Checked;
use crate::output::ShownConcern;
use crate::output::mask::veil;

/// Masks secrets in the values and messages of a diff.
pub(super) struct SecretFilter<'a> {
    /// One mask for each stack, or `None` with `--show-secrets`.
    masks: Option<Vec<Mask<'a>>>,
}

/// Returns a string with the secrets of one stack masked.
type Mask<'a> = Box<dyn Fn(&str) -> String + 'a>;

/// The placeholder for a value of which a snapshot has only the hash.
pub(super) const SAVED_AS_HASH: &str = "(not shown)";

impl<'a> SecretFilter<'a> {
    /// Masks a finding. A rule about changes may quote the old side, whose secrets its analysis does not know.
    pub(super) fn concern(&self, concern: &ShownConcern) -> ShownConcern {
        ShownConcern {
            message: self.text(&concern.message),
            help: concern.help.as_ref().map(|it| self.text(it)),
            effects: concern.effects.iter().map(|it| self.text(it)).collect(),
            outages: concern.outages.iter().map(|it| self.text(it)).collect(),
            ..concern.clone()
        }
    }

    pub(super) fn of(hidden: Option<&'a [Checked<'a>]>) -> Self {
        Self { masks: hidden.map(|them| them.iter().map(veil).collect()) }
    }

    /// Masks the known secrets in a message, such as Docker's error.
    pub(super) fn text(&self, text: &str) -> String {
        let mut text = text.to_owned();
        for mask in self.masks.iter().flatten() {
            text = mask(&text);
        }
        text
    }

    /// Masks the secrets in a field's value. `path` is the field's path in the service spec, and
    /// `name` is the name of the variable or label.
    pub(super) fn value(&self, path: &str, name: &str, value: &Value) -> Value {
        if let Value::String(text) = value
            && path.contains("Env[")
            && sha256::digits(text).is_some()
        {
            return SAVED_AS_HASH.into();
        }
        if self.masks.is_none() {
            return value.clone();
        }
        let starred = match value {
            Value::Array(items) if is_command(path) => words(items),
            other => starred(path, name, other, 0),
        };
        self.masked(&starred)
    }

    fn masked(&self, value: &Value) -> Value {
        match value {
            Value::String(it) => self.text(it).into(),
            Value::Array(items) => items.iter().map(|it| self.masked(it)).collect(),
            Value::Object(map) => {
                map.iter().map(|(key, it)| (self.text(key), self.masked(it))).collect()
            }
            other => other.clone(),
        }
    }
}

fn is_command(path: &str) -> bool {
    ["ContainerSpec.Args", "ContainerSpec.Command", "Healthcheck.Test"]
        .iter()
        .any(|it| path.ends_with(it))
}

fn words(items: &[Value]) -> Value {
    let texts: Vec<&str> = items.iter().map(|it| it.as_str().unwrap_or_default()).collect();
    let mut ranges: Vec<Vec<Range<usize>>> = texts.iter().map(|it| secret::suspects(it)).collect();
    for (ranges, more) in ranges.iter_mut().zip(secret::in_deployed_words(&texts)) {
        ranges.extend(more);
    }
    texts.iter().zip(ranges).map(|(text, ranges)| Value::from(stars(text, &ranges))).collect()
}

fn starred(path: &str, name: &str, value: &Value, depth: usize) -> Value {
    match value {
        Value::String(text) => stars(text, &leaks(path, name, text)).into(),
        Value::Array(items) if depth < 9 => {
            items.iter().map(|it| starred(path, name, it, depth + 1)).collect()
        }
        Value::Object(map) if depth < 9 => map
            .iter()
            .map(|(key, it)| (key.clone(), starred(&format!("{path}.{key}["), key, it, depth + 1)))
            .collect(),
        other => other.clone(),
    }
}

fn leaks(path: &str, name: &str, text: &str) -> Vec<Range<usize>> {
    let context = match () {
        () if path.contains("Env[") => Context::Environment,
        () if path.contains("Labels[") => Context::Label,
        () if ["Options[", "DriverOpts["].iter().any(|it| path.contains(it)) => Context::Option,
        () => Context::Other,
    };
    let mut ranges = secret::shapes(text);
    if context == Context::Environment {
        ranges.extend(secret::in_variable(name, text));
    }
    if context != Context::Other {
        let text = Text { name: Some(name), value: text, context };
        ranges.extend(secret::in_deployed(&text));
    }
    ranges.extend(secret::suspects(text));
    ranges
}

/// Replaces each character in the byte `ranges` with `*`.
fn stars(text: &str, ranges: &[Range<usize>]) -> String {
    if ranges.is_empty() {
        return text.to_owned();
    }
    let is_hidden = |at: usize| ranges.iter().any(|it| it.contains(&at));
    text.char_indices().map(|(at, c)| if is_hidden(at) { '*' } else { c }).collect()
}

fn plain(value: &Value, depth: usize) -> String {
    match value {
        Value::Null => "null".to_owned(),
        Value::String(it) if it.is_empty() => "\"\"".to_owned(),
        Value::String(it) => it.clone(),
        Value::Number(it) if it.is_f64() => {
            // Docker stores these fields as 32-bit floats, so more digits would be noise.
            it.as_f64().map_or(String::new(), |it| (it as f32).to_string())
        }
        Value::Array(items) if depth < 4 => {
            let items: Vec<_> = items.iter().map(|it| plain(it, depth + 1)).collect();
            format!("[{}]", items.join(", "))
        }
        Value::Object(map) if map.is_empty() => "{}".to_owned(),
        Value::Object(map) if map.contains_key("TargetPort") => {
            let mode = map.get("PublishMode").and_then(Value::as_str);
            mode.unwrap_or("ingress").to_owned()
        }
        Value::Object(map) if map.contains_key("Target") && map.contains_key("Type") => {
            let text = |key| map.get(key).and_then(Value::as_str).unwrap_or_default();
            let is_read_only = map.get("ReadOnly").is_some_and(|it| *it == Value::Bool(true));
            let mode = if is_read_only { ", read-only" } else { "" };
            let source = if text("Source").is_empty() { "without a name" } else { text("Source") };
            format!("{} {source}{mode}", text("Type"))
        }
        Value::Object(map) if map.contains_key("Spread") => {
            format!("spread over {}", plain(&map["Spread"]["SpreadDescriptor"], depth + 1))
        }
        Value::Object(map) if map.contains_key("DiscreteResourceSpec") => {
            map["DiscreteResourceSpec"]["Value"].as_i64().unwrap_or(0).to_string()
        }
        Value::Object(map) if map.contains_key("File") => {
            let name = map.get("SecretName").or(map.get("ConfigName")).and_then(Value::as_str);
            name.unwrap_or_default().to_owned()
        }
        Value::Object(map) if depth < 4 => {
            let parts = map.iter().map(|(key, it)| {
                let key = key.to_lowercase();
                format!("{key}={}", plain(it, depth + 1))
            });
            parts.collect::<Vec<_>>().join(" ")
        }
        other => other.to_string(),
    }
}

/// Formats nanoseconds in stack file syntax, such as `1m30s`.
pub(super) fn duration(nanos: i64) -> String {
    const UNITS: [(i64, &str); 6] = [
        (3_600_000_000_000, "h"),
        (60_000_000_000, "m"),
        (1_000_000_000, "s"),
        (1_000_000, "ms"),
        (1_000, "us"),
        (1, "ns"),
    ];
    let mut rest = nanos;
    let mut text = String::new();
    for (unit, name) in UNITS {
        if rest / unit != 0 {
            text += &(rest / unit).to_string();
            text += name;
            rest %= unit;
        }
    }
    if text.is_empty() { "0s".to_owned() } else { text }
}

/// Formats a value in stack file syntax.
pub(super) fn written(value: &Value, unit: Unit) -> String {
    let number = value.as_i64();
    match (unit, number) {
        (Unit::Duration, Some(it)) => duration(it),
        (Unit::Bytes, Some(it)) => crate::output::plan::memory_written(it),
        (Unit::Cpus, Some(it)) => crate::output::plan::cpus(it),
        (Unit::Mode, Some(it)) => format!("0{it:o}"),
        _ => plain(value, 0),
    }
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::plan::effect::Unit;

    use super::{SecretFilter, duration, written};
    use serde_json::json;

    #[test]
    fn values_use_stack_file_syntax() {
        assert_eq!(duration(90_000_000_000), "1m30s");
        assert_eq!(written(&json!(536_870_912), Unit::Bytes), "512M");
        assert_eq!(written(&json!(500_000_000), Unit::Cpus), "0.5");
        assert_eq!(written(&json!(256), Unit::Mode), "0400");
        assert_eq!(written(&json!(["CMD", "x"]), Unit::Plain), "[CMD, x]");
    }

    #[test]
    fn possible_secrets_are_masked() {
        let veil = SecretFilter::of(Some(&[]));
        let path = "TaskTemplate.ContainerSpec.Env[DB_PASSWORD]";
        assert_eq!(veil.value(path, "DB_PASSWORD", &json!("hunter22")), json!("********"));
        let args = json!(["serve", "--password", "hunter22"]);
        let path = "TaskTemplate.ContainerSpec.Args";
        assert_eq!(veil.value(path, "", &args), json!(["serve", "--password", "********"]));
        assert_eq!(SecretFilter::of(None).value(path, "", &args), args);
    }
}
