//! Removes possible secrets from Engine API responses. Each is replaced by its SHA-256 hash, so
//! that values can still be compared.

use crate::hidden::looks_like_password;
use crate::secret::repeated::may_be_word;
use crate::secret::{self, Context, Text};
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::ServiceSpec;
use crate::swarm::unknown::COMMANDS;
use crate::value::quote::go_quote;
use crate::value::sha256::{digits, hashed, sha256};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rustc_hash::FxHashMap;
use serde_json::{Map, Value, json};
use std::ops::Range;

/// The maximum nesting depth. Deeper values, which the Engine API never returns, become null.
const MAX_DEPTH: usize = 64;

/// The minimum length of a secret to search for in error messages, in bytes. Shorter strings would
/// match by chance.
const MIN_SECRET: usize = 4;

/// The minimum length of a secret to search for in the other fields of its service, in bytes.
const MIN_REPEATED: usize = 8;

/// Returns a copy of an Engine API object or `Spec` with its secrets hashed. Existing hashes are
/// kept.
pub fn hidden(value: &Value) -> Value {
    let mut value = value.clone();
    hide(&mut value);
    value
}

/// Like [`hidden`], but modifies the value in place.
pub fn hide(value: &mut Value) {
    if let Value::Object(entries) = value {
        content(entries);
    }
    let known = secret_variables(value);
    hide_in_value(value, "", "", MAX_DEPTH, &known);
}

/// Returns the distinctive secrets in the environment of a spec, which its other fields can repeat.
fn secret_variables(spec: &Value) -> Vec<String> {
    let task = spec.get("TaskTemplate").unwrap_or(spec);
    let entries = task["ContainerSpec"]["Env"].as_array().into_iter().flatten();
    let variables = entries.filter_map(|it| it.as_str()?.split_once('='));
    let secrets = variables.flat_map(|(name, value)| {
        secret::in_variable(name, value).into_iter().map(|it| &value[it])
    });

    let names =
        [&task["ContainerSpec"]["Image"], &task["ContainerSpec"]["Labels"][NAMESPACE_LABEL]];
    let is_name = |text: &str| {
        may_be_word(text)
            || names.iter().any(|field| field.as_str().is_some_and(|name| name.contains(text)))
    };
    let is_searched = |it: &&str| {
        it.len() >= MIN_REPEATED
            && (looks_like_password(it) || (secret::is_distinctive(it) && !is_name(it)))
    };
    secrets.filter(is_searched).map(str::to_owned).collect()
}

/// Returns the secrets in the variables, arguments, labels and options of a running service.
#[doc(hidden)]
pub fn secrets_in_spec(spec: &ServiceSpec) -> Vec<String> {
    secrets_of(&serde_json::to_value(spec).unwrap_or_default())
}

/// Returns the secrets of a running service that a report must also mask where another field repeats them.
#[doc(hidden)]
pub fn distinctive_secrets(spec: &ServiceSpec) -> Vec<String> {
    let image = &spec.task_template.container_spec.image;
    let mut secrets = secrets_in_spec(spec);
    secrets
        .retain(|it| secret::is_distinctive(it) && !spec.name.contains(it) && !image.contains(it));
    secrets
}

/// Returns the ranges of the `known` secrets in a string.
fn occurrences(text: &str, known: &[String]) -> impl Iterator<Item = Range<usize>> {
    known.iter().flat_map(|it| text.match_indices(it.as_str())).map(|(at, it)| at..at + it.len())
}

/// Removes secrets from the error messages of tasks. A task that fails to start often repeats a
/// part of its service, such as the command or the options of a mount. `replacement` returns the
/// string to use for one secret.
#[doc(hidden)]
pub fn in_task_errors(services: &[Value], tasks: &mut [Value], replacement: fn(&[u8]) -> String) {
    let services: FxHashMap<&str, &Value> =
        services.iter().filter_map(|it| Some((it.get("ID")?.as_str()?, it))).collect();
    let mut secrets_by_service: FxHashMap<&str, Vec<String>> = FxHashMap::default();

    for task in tasks {
        let Some(error) = task.pointer("/Status/Err").and_then(Value::as_str) else { continue };
        let mut secrets = secrets_of(&task["Spec"]);
        let service = task["ServiceID"].as_str().and_then(|it| services.get_key_value(it));
        if let Some((id, service)) = service {
            let known = secrets_by_service.entry(id).or_insert_with(|| secrets_of(service));
            secrets.extend(known.iter().cloned());
        }

        // A password such as `postgres` must not remove the name of the image from the error.
        let image = service.map(|(_, it)| &it["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]);
        let image = image.and_then(Value::as_str).unwrap_or_default();
        secrets.retain(|it| looks_like_password(it) || !image.contains(it.as_str()));

        let found = in_error(error, &secrets);
        let mut error = error.to_owned();
        replace_with(&mut error, found, replacement);
        task["Status"]["Err"] = error.into();
    }
}

/// Returns the ranges of an error message that look like secrets, or that repeat one of `secrets`,
/// even in another case or with escapes.
fn in_error(error: &str, secrets: &[String]) -> Vec<Range<usize>> {
    let mut found = secret::shapes(error);
    found.extend(secret::suspects(error));

    let lowercase = error.to_ascii_lowercase();
    for secret in secrets {
        for form in [secret.as_str(), go_quote(secret).trim_matches('"')] {
            let form = form.to_ascii_lowercase();
            found.extend(lowercase.match_indices(&form).map(|(at, it)| at..at + it.len()));
        }
    }
    found
}

/// Returns the secrets in a service or in the spec of a task.
fn secrets_of(value: &Value) -> Vec<String> {
    let mut found = Vec::new();
    collect_secrets(value, "", "", MAX_DEPTH, &mut found);
    found.retain(|it| it.len() >= MIN_SECRET);
    found
}

/// Adds the secrets in a part of an Engine response to `found`, so that they can also be masked where something
/// else repeats them, such as the error of a task.
///
/// `value` is under `key` in the object `parent`. Those names decide how it is read: `Env` has `NAME=VALUE` items,
/// and the words of a command are examined together, because a secret can follow `--password`. Descends at most
/// `depth` levels.
fn collect_secrets(value: &Value, key: &str, parent: &str, depth: usize, found: &mut Vec<String>) {
    let Some(depth) = depth.checked_sub(1) else { return };
    let mut add = |text: &str, ranges: Vec<Range<usize>>| {
        found.extend(ranges.into_iter().filter_map(|it| text.get(it)).map(str::to_owned));
    };

    match value {
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
        Value::String(text) => add(text, in_scalar(text, key, parent)),
        Value::Array(items) if key == "Env" => {
            for (name, value) in items.iter().filter_map(|it| it.as_str()?.split_once('=')) {
                add(value, secret::in_variable(name, value));
            }
        }
        Value::Array(items) if COMMANDS.contains(&key) => {
            for (item, ranges) in items.iter().zip(in_words(items)) {
                add(item.as_str().unwrap_or_default(), ranges);
            }
        }
        Value::Array(items) => {
            for it in items {
                collect_secrets(it, key, parent, depth, found);
            }
        }
        Value::Object(entries) => {
            entries.iter().for_each(|(name, it)| collect_secrets(it, name, key, depth, found));
        }
    }
}

/// Hides the secrets in the value of `key`, which is a field of `parent`. `known` are the secret
/// variables of the enclosing spec.
///
/// `value` is part of an Engine response. The key decides how a text is read: `Env` has `NAME=VALUE` items, and
/// the words of a command are examined together, because a secret can follow `--password`.
///
/// Each secret is replaced by its hash, so that a snapshot can be shared and still be compared. In `Env`, that
/// applies to every value. A label or an argument may repeat one of them, which is what `known` is for.
fn hide_in_value(value: &mut Value, key: &str, parent: &str, depth: usize, known: &[String]) {
    let Some(depth) = depth.checked_sub(1) else {
        // Drop a value beyond the depth limit, because it could contain a secret.
        *value = Value::Null;
        return;
    };

    // A service's current and previous specs each have their own variables, which replace `known` inside them.
    let is_spec = ["Spec", "PreviousSpec"].contains(&key);
    let of_this_spec = is_spec.then(|| secret_variables(value));
    let known = of_this_spec.as_deref().unwrap_or(known);

    match value {
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
        Value::String(text) => scalar(text, key, parent, known),
        Value::Array(items) if key == "Env" => {
            items.iter_mut().filter_map(as_text).for_each(variable);
        }
        Value::Array(items) if COMMANDS.contains(&key) => words(items, known),
        Value::Array(items) => {
            for it in items {
                hide_in_value(it, key, parent, depth, known);
            }
        }
        Value::Object(entries) => {
            // The spec of a config has its whole content in `Data`.
            if is_spec {
                content(entries);
            }
            for (name, it) in entries {
                hide_in_value(it, name, key, depth, known);
            }
        }
    }
}

fn as_text(value: &mut Value) -> Option<&mut String> {
    match value {
        Value::String(it) => Some(it),
        _ => None,
    }
}

/// Replaces the `Data` of a config with its hash.
fn content(entries: &mut Map<String, Value>) {
    let Some(Value::String(data)) = entries.get("Data") else { return };
    // If the data is not valid base64, hash the string itself.
    let bytes = STANDARD.decode(data).unwrap_or_else(|_| data.clone().into_bytes());
    entries.insert("Data".to_owned(), json!({ "sha256": sha256(&bytes) }));
}

/// Hashes the value of a `NAME=value` entry. An entry without a value is left unchanged.
fn variable(text: &mut String) {
    let Some((name, value)) = text.split_once('=') else { return };
    if !value.is_empty() && digits(value).is_none() {
        *text = format!("{name}={}", hashed(value.as_bytes()));
    }
}

/// Returns the ranges of secrets in each word of a command line.
fn in_words(items: &[Value]) -> Vec<Vec<Range<usize>>> {
    let texts: Vec<&str> = items.iter().map(|it| it.as_str().unwrap_or_default()).collect();
    let mut found: Vec<Vec<Range<usize>>> = texts.iter().map(|it| secret::shapes(it)).collect();
    for (found, more) in found.iter_mut().zip(secret::in_deployed_words(&texts)) {
        found.extend(more);
    }
    // An argument with spaces is probably a script.
    for (found, value) in found.iter_mut().zip(texts).filter(|(_, word)| word.contains(' ')) {
        found.extend(secret::in_deployed(&Text { name: None, value, context: Context::Command }));
    }
    found
}

fn words(items: &mut [Value], known: &[String]) {
    let found = in_words(items);
    for (item, mut ranges) in items.iter_mut().zip(found) {
        if let Some(text) = as_text(item) {
            ranges.extend(occurrences(text, known));
            replace(text, ranges);
        }
    }
}

fn scalar(text: &mut String, key: &str, parent: &str, known: &[String]) {
    let mut found = in_scalar(text, key, parent);
    if matches!(parent, "Labels" | "Options" | "DriverOpts") {
        found.extend(occurrences(text, known));
    }
    replace(text, found);
}

/// Returns the ranges of secrets in a string field.
fn in_scalar(text: &str, key: &str, parent: &str) -> Vec<Range<usize>> {
    // IDs and our own hashes look random but are not secrets.
    if key.ends_with("ID") || matches!(key, "Id" | "sha256") {
        return Vec::new();
    }

    let (name, context) = match (key, parent) {
        (_, "Labels") => (Some(key), Context::Label),
        (_, "Options" | "DriverOpts" | "Sysctls") => (Some(key), Context::Option),
        _ => (None, Context::Other),
    };

    let mut found = secret::in_deployed(&Text { name, value: text, context });
    found.extend(secret::shapes(text));
    if let Some(name) = name {
        found.extend(secret::in_variable(name, text));
    }
    if matches!(key, "Err" | "Message" | "Error") {
        found.extend(secret::suspects(text));
    }
    found
}

/// Replaces each range with the hash of its content.
fn replace(text: &mut String, ranges: Vec<Range<usize>>) {
    replace_with(text, ranges, hashed);
}

/// Replaces the secrets at these byte ranges of `text` by what `replacement` returns for each, such as its hash.
///
/// Several detectors can report the same secret, so the ranges may overlap and be in any order. A part that is
/// already a hash stays, so that hiding a snapshot again doesn't change it.
fn replace_with(
    text: &mut String,
    mut ranges: Vec<Range<usize>>,
    replacement: fn(&[u8]) -> String,
) {
    ranges.sort_unstable_by_key(|it| (it.start, it.end));
    let mut out = String::new();
    let mut copied_until = 0;
    let mut ranges = ranges.into_iter().peekable();

    while let Some(mut range) = ranges.next() {
        // Merge overlapping ranges.
        while let Some(next) = ranges.next_if(|it| it.start < range.end) {
            range.end = range.end.max(next.end);
        }

        let Some(part) = text.get(range.clone()).filter(|it| !it.is_empty()) else { continue };
        out.push_str(&text[copied_until..range.start]);
        let is_hash = digits(part).is_some();
        out.push_str(&if is_hash { part.to_owned() } else { replacement(part.as_bytes()) });
        copied_until = range.end;
    }

    // If no range was usable, `out` is empty and the text stays as it is.
    if copied_until > 0 {
        out.push_str(&text[copied_until..]);
        *text = out;
    }
}

#[cfg(test)]
mod tests {
    use super::hidden;
    use crate::value::sha256::{hashed, sha256};
    use serde_json::json;

    const PASSWORD: &str = "Kx9vTq27LmW";

    #[test]
    fn values_that_may_be_secret_become_hashes() {
        let hash = hashed(PASSWORD.as_bytes());
        let url = |password: &str| format!("postgres://shop:{password}@db/shop");
        for (path, value, expected) in [
            ("Env", json!(["A=Kx9vTq27LmW", "B=", "C"]), json!([format!("A={hash}"), "B=", "C"])),
            ("Env", json!([format!("A={hash}")]), json!([format!("A={hash}")])),
            (
                "Args",
                json!(["serve", "--password", PASSWORD]),
                json!(["serve", "--password", hash]),
            ),
            ("Args", json!(["--db", url(PASSWORD)]), json!(["--db", url(&hash)])),
            ("Command", json!(["redis-cli", "-a", PASSWORD]), json!(["redis-cli", "-a", hash])),
            (
                "Test",
                json!(["CMD-SHELL", "redis-cli -a Kx9vTq27LmW ping"]),
                json!(["CMD-SHELL", format!("redis-cli -a {hash} ping")]),
            ),
            (
                "Labels",
                json!({ "app.token": PASSWORD, "team": "shop", "Data": "x" }),
                json!({ "app.token": hash, "team": "shop", "Data": "x" }),
            ),
            ("Options", json!({ "splunk-token": PASSWORD }), json!({ "splunk-token": hash })),
            ("Source", json!(url(PASSWORD)), json!(url(&hash))),
            ("Err", json!("no: password=Kx9vTq27LmW"), json!(format!("no: password={hash}"))),
            ("ServiceID", json!("k1mb8nqfqjmv2nfeqh4oyfr5l"), json!("k1mb8nqfqjmv2nfeqh4oyfr5l")),
            ("Image", json!(format!("nginx@{hash}")), json!(format!("nginx@{hash}"))),
        ] {
            let wrap = |it| json!({ "Spec": { "ContainerSpec": { path: it } } });
            let once = hidden(&wrap(value));
            assert_eq!(once, wrap(expected));
            assert_eq!(hidden(&once), once);
        }
    }

    #[test]
    fn passwords_with_dollar_signs_and_repeated_variables_become_hashes() {
        let service = json!({ "Spec": {
            "Labels": { "db": "host=db password=k7$ABC9_tail", "note": PASSWORD },
            "TaskTemplate": { "ContainerSpec": {
                "Env": [format!("API_TOKEN={PASSWORD}")],
                "Args": ["serve", "--password=k7$tail", PASSWORD],
                "Command": ["run", "redis-cli -a k7$tail ping"],
            } },
        } });
        let once = hidden(&service);
        let text = once.to_string();
        assert!(!text.contains("tail") && !text.contains(PASSWORD), "{text}");
        assert_eq!(hidden(&service["Spec"]), once["Spec"]);
        assert_eq!(hidden(&once), once);
    }

    #[test]
    fn the_content_of_a_config_becomes_its_hash() {
        let config = json!({ "ID": "c1", "Spec": { "Name": "a", "Data": "cGFzcw==" } });
        let hash = json!({ "sha256": sha256(b"pass") });
        let hidden_once = hidden(&config);
        assert_eq!(hidden_once["Spec"]["Data"], hash);
        assert_eq!(hidden(&config["Spec"])["Data"], hash);
        assert_eq!(hidden(&hidden_once), hidden_once);
        assert_eq!(
            hidden(&json!({ "Data": "no base64!" }))["Data"]["sha256"],
            sha256(b"no base64!")
        );
    }

    #[test]
    fn deeply_nested_values_are_dropped() {
        let mut deep = json!(PASSWORD);
        for _ in 0..100 {
            deep = json!([deep]);
        }
        assert!(!hidden(&deep).to_string().contains(PASSWORD));
    }
}
