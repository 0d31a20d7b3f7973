//! Masks the fields of a spec. A running service has no files, so only its place shows that a value is a secret.

use std::ops::Range;

use serde_json::Value;
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;

use crate::masking::mask::Mask;

impl Mask {
    /// Masks the value of the field at `path` of a spec. `name` is the name of the variable or label.
    pub(crate) fn value(&self, path: &str, name: &str, value: &Value) -> Value {
        match value {
            _ if !self.is_on => value.clone(),
            Value::Array(items) if is_command(path) => self.masked(&words(items)),
            other => self.masked(&starred(path, name, other, 0)),
        }
    }

    /// Masks a sentence that a person wrote, such as the subject of a commit.
    pub(crate) fn prose(&self, text: &str) -> String {
        if !self.is_on {
            return text.to_owned();
        }

        // In "secrets: rotate the password", an ordinary word follows the name of a secret.
        let is_credential = |range: &Range<usize>| {
            let is_assigned = text[..range.start].trim_end_matches(['"', '\'']).ends_with('=');
            let word = text[range.clone()].trim_end_matches(['.', ')']);
            is_assigned || word.chars().skip(1).any(|it| !it.is_lowercase() && it != '-')
        };
        let mut ranges = secret::suspects(text);
        ranges.retain(is_credential);
        ranges.extend(secret::in_commands(text));
        ranges.extend(secret::shapes(text));
        self.message(&stars(text, &ranges))
    }

    fn masked(&self, value: &Value) -> Value {
        match value {
            Value::String(it) => self.values(it).into(),
            Value::Array(items) => items.iter().map(|it| self.masked(it)).collect(),
            Value::Object(map) => {
                map.iter().map(|(key, it)| (self.redact(key), self.masked(it))).collect()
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
    let context = if path.contains("Env[") {
        Context::Environment
    } else if path.contains("Labels[") {
        Context::Label
    } else if path.contains("Options[") || path.contains("DriverOpts[") {
        Context::Option
    } else {
        Context::Other
    };

    let mut ranges = secret::shapes(text);
    if context == Context::Environment {
        ranges.extend(secret::in_variable(name, text));
    }
    if context != Context::Other {
        let text = Text { name: Some(name), value: text, context };
        ranges.extend(secret::in_deployed(&text));
    }
    // In `example/reset-password:1.4`, the tag only looks like the value of a password.
    if !path.ends_with(".Image") && name != IMAGE_LABEL {
        ranges.extend(secret::suspects(text));
    }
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
