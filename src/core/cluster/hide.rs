//! Removes possible secrets from Engine API responses. Each is replaced by its hash, so that values can still be
//! compared. Docker's messages are never compared, and get a mask instead.

use crate::cluster::free_text::{self, MESSAGES, has_own_keys, is_free_text};
use crate::hidden::looks_like_password;
use crate::private::{MASK, PrivateText, Salt, StoredHash, looks_generated, pieces};
use crate::secret::repeated::may_be_word;
use crate::secret::{self, Context, Text};
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::unknown::COMMANDS;
use crate::value::quote::go_quote;
use crate::value::sha256::sha256;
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

/// What is hashed in the objects of a swarm. The default is every value of `environment` and what the detectors find,
/// without a salt.
#[derive(Clone, Copy, Default)]
pub struct Hashing<'a> {
    pub salt: Option<&'a Salt>,
    /// Adds each private piece of free text.
    pub private: Option<&'a PrivateText>,
    /// The secrets that are also hashed wherever a text or a key repeats them.
    pub known: &'a [String],
}

/// Returns a copy of an Engine API object or `Spec` with the default [`Hashing`]. Existing hashes are kept.
pub fn hidden(value: &Value) -> Value {
    let mut value = value.clone();
    Hashing::default().hide(&mut value);
    value
}

/// Returns the secrets in the environment of a service's or task's `spec` that should also be hidden where its other
/// fields, such as labels and arguments, repeat them.
fn secret_variables(spec: &Value) -> Vec<String> {
    // Only a service's spec has a `TaskTemplate`. A task's spec is such a template itself.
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
    // A short secret would match by chance. One such as `postgres` is also a word, or a part of the name of the image
    // or the stack, and hiding it there would give it away.
    let is_searched = |it: &&str| {
        it.len() >= MIN_REPEATED
            && (looks_like_password(it) || (secret::is_distinctive(it) && !is_name(it)))
    };
    secrets.filter(is_searched).map(str::to_owned).collect()
}

/// Returns the ranges of the `known` secrets in a string.
fn occurrences(text: &str, known: &[String]) -> impl Iterator<Item = Range<usize>> {
    known.iter().flat_map(|it| text.match_indices(it.as_str())).map(|(at, it)| at..at + it.len())
}

/// Masks the secrets in the error messages of `tasks`. A task that fails to start often repeats a part of its service,
/// such as the command or the options of a mount.
///
/// With `private`, the pieces that it takes for private are masked too, where an error quotes them from the service's
/// variables, labels, options or command. They need not look like secrets.
pub fn in_task_errors(services: &[Value], tasks: &mut [Value], private: Option<&PrivateText>) {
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

        let mut found = in_error(error, &secrets);
        if let Some(private) = private {
            let specs = service.map(|(_, it)| *it).into_iter().chain([&task["Spec"]]);
            found.extend(quoted_pieces(error, specs.flat_map(free_text::of_object), private));
        }
        task["Status"]["Err"] = replaced(error, found, |_| MASK.to_owned()).into();
    }
}

/// Masks what looks like a secret in a message of Docker.
pub fn in_message(message: &str) -> String {
    replaced(message, in_scalar(&without_masks(message), "Err", ""), |_| MASK.to_owned())
}

/// Puts a harmless word of the same length in the place of each mask. The detectors skip asterisks, and would take the word
/// after `--password ***` for the password.
fn without_masks(message: &str) -> String {
    message.replace(MASK, "xxx")
}

/// Returns the ranges to mask in a task's `error`, because they quote a private part of its service.
///
/// `texts` are the values of the service's variables, labels and options, and its command words. Each is split into
/// *pieces*, such as the password and the host of a URL, and `private` decides which of those are private.
fn quoted_pieces<'t>(
    error: &str,
    texts: impl Iterator<Item = &'t str>,
    private: &PrivateText,
) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    for piece in texts.flat_map(|text| private.private_pieces(text).into_iter().map(|it| &text[it]))
    {
        // A piece that looks like a generated key is masked wherever it occurs. Any other could be one of Docker's own
        // words, so it must match in case too, and stand in the message as a value.
        let is_repeated = |at: &Range<usize>| {
            looks_generated(piece) || (error[at.clone()] == *piece && is_quoted_value(error, at))
        };
        found.extend(pieces::find_in_any_case(error, piece).filter(is_repeated));
    }
    pieces::joined(error, found)
}

/// Whether these bytes of an `error` are a value, and not one of Docker's own words or a part of one.
fn is_quoted_value(error: &str, range: &Range<usize>) -> bool {
    let (before, after) = (&error[..range.start], &error[range.end..]);
    let is_part_of_word =
        before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
    let is_word_of_sentence = error[range.clone()].bytes().all(|it| it.is_ascii_lowercase())
        && before.matches('"').count().is_multiple_of(2)
        && (before.is_empty() || before.ends_with(' '))
        && (after.starts_with([' ', ':']) || (after.is_empty() && !before.ends_with(": ")));
    !is_part_of_word && !is_word_of_sentence
}

/// Returns the ranges of an error message that look like secrets, or that repeat one of `secrets`,
/// even in another case or with escapes.
fn in_error(error: &str, secrets: &[String]) -> Vec<Range<usize>> {
    let mut found = secret::shapes(error);
    found.extend(secret::suspects(&without_masks(error)));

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
pub(super) fn secrets_of(value: &Value) -> Vec<String> {
    let mut found = Vec::new();
    collect_secrets(value, "", "", MAX_DEPTH, &mut found);
    found.retain(|it| it.len() >= MIN_SECRET && it != MASK && !StoredHash::occurs_in(it));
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

impl Hashing<'_> {
    /// Hashes the possible secrets in an Engine API object or `Spec`.
    pub fn hide(self, value: &mut Value) {
        self.hide_in_value(value, "Spec", "", MAX_DEPTH, &[]);
    }

    /// Replaces the secrets in a part of an Engine API response with hashes, so that they can still be compared.
    /// `value` is under `key` in the object `parent`.
    ///
    /// The key decides how a text is read: `Env` has `NAME=VALUE` items, and the words of a command are examined
    /// together, because a secret can follow `--password`. `repeated` has the secret variables of the enclosing spec,
    /// which a label or an argument may repeat. The secrets in `self.known` are hidden outside free text too.
    fn hide_in_value(
        self,
        value: &mut Value,
        key: &str,
        parent: &str,
        depth: usize,
        repeated: &[String],
    ) {
        let Some(depth) = depth.checked_sub(1) else {
            // Drop a value beyond the depth limit, because it could contain a secret.
            *value = Value::Null;
            return;
        };

        // A service's current and previous specs each have their own variables.
        let is_spec = ["Spec", "PreviousSpec"].contains(&key);
        let of_this_spec = is_spec.then(|| secret_variables(value));
        let repeated = of_this_spec.as_deref().unwrap_or(repeated);

        match value {
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
            // The user writes such text, as in a label or an option, so it can contain anything.
            Value::String(text) if is_free_text(key, parent) => {
                self.hide_in_free_text(text, in_scalar(text, key, parent), repeated);
            }
            // Docker's messages are never compared, so they get a mask instead of a hash.
            Value::String(text) if MESSAGES.contains(&key) => {
                let known = occurrences(text, self.known).collect();
                *text = in_message(&replaced(text, known, |_| MASK.to_owned()));
            }
            Value::String(text) => {
                let found =
                    in_scalar(text, key, parent).into_iter().chain(occurrences(text, self.known));
                *text = replaced(text, found.collect(), |it| self.hash(it));
            }
            Value::Array(items) if key == "Env" => {
                items.iter_mut().filter_map(as_text).for_each(|it| self.hide_variable(it));
            }
            Value::Array(items) if COMMANDS.contains(&key) => {
                let found = in_words(items);
                for (item, found) in items.iter_mut().zip(found) {
                    if let Some(word) = as_text(item) {
                        self.hide_in_free_text(word, found, repeated);
                    }
                }
            }
            Value::Array(items) => {
                for it in items {
                    self.hide_in_value(it, key, parent, depth, repeated);
                }
            }
            Value::Object(entries) => {
                // The spec of a config has its whole content in `Data`.
                if is_spec {
                    hash_content(entries);
                }
                for (name, it) in &mut *entries {
                    self.hide_in_value(it, name, key, depth, repeated);
                }
                // The user chooses the keys of maps such as `Labels`, so a key can contain a secret too.
                if has_own_keys(key) && !self.known.is_empty() {
                    let named = std::mem::take(entries).into_iter();
                    *entries = named.map(|(name, it)| (self.without_known(&name), it)).collect();
                }
            }
        }
    }

    /// Hashes what the detectors have `found` in a free text, the `repeated` and known secrets, and its private pieces.
    ///
    /// Each piece gets a hash of its own, so that it can still be recognized next to a variable whose value is unknown.
    fn hide_in_free_text(
        self,
        text: &mut String,
        mut found: Vec<Range<usize>>,
        repeated: &[String],
    ) {
        found.extend(occurrences(text, repeated).chain(occurrences(text, self.known)));
        found.extend(self.private.into_iter().flat_map(|it| it.private_pieces(text)));
        *text = replaced(text, found, |it| self.hash(it));
    }

    /// Hashes the value of a `NAME=value` entry, unless it is empty.
    fn hide_variable(self, entry: &mut String) {
        *entry = match entry.split_once('=').filter(|(_, value)| !value.is_empty()) {
            Some((name, value)) => format!("{}={}", self.without_known(name), self.hash(value)),
            None => self.without_known(entry),
        };
    }

    /// Hashes the known secrets in the name of a label, an option or a variable.
    fn without_known(self, name: &str) -> String {
        replaced(name, occurrences(name, self.known).collect(), |it| self.hash(it))
    }

    /// Returns the hash of a value. Without a salt, a hash stays as it is, so that hiding a state again doesn't change it.
    fn hash(self, value: &str) -> String {
        match self.salt {
            Some(salt) => salt.hash(value),
            None if StoredHash::read(value).is_some() => value.to_owned(),
            None => Salt::default().hash(value),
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
fn hash_content(entries: &mut Map<String, Value>) {
    let Some(Value::String(data)) = entries.get("Data") else { return };
    // If the data is not valid base64, hash the string itself.
    let bytes = STANDARD.decode(data).unwrap_or_else(|_| data.clone().into_bytes());
    entries.insert("Data".to_owned(), json!({ "sha256": sha256(&bytes) }));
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

/// Returns the ranges of secrets in the `text` of an Engine API field, which is under `key` in the object `parent`.
fn in_scalar(text: &str, key: &str, parent: &str) -> Vec<Range<usize>> {
    // IDs and our own hashes look random but are not secrets.
    if key.ends_with("ID") || matches!(key, "Id" | "sha256") {
        return Vec::new();
    }

    // The user names labels and options, so a key such as `db.password` says something about its value.
    let (name, context) = match (key, parent) {
        (_, "Labels") => (Some(key), Context::Label),
        (_, "Options" | "DriverOpts" | "Sysctls") => (Some(key), Context::Option),
        _ => (None, Context::Other),
    };

    // Combine the detectors: those of the lint rules, formats such as tokens, and values with a revealing name.
    let mut found = secret::in_deployed(&Text { name, value: text, context });
    found.extend(secret::shapes(text));
    if let Some(name) = name {
        found.extend(secret::in_variable(name, text));
    }
    // Docker's messages can quote anything, so also take whatever follows a word such as `password` in them.
    if MESSAGES.contains(&key) {
        found.extend(secret::suspects(text));
    }
    found
}

/// Returns `text` with what `replacement` returns for the secrets at these byte ranges, such as their hashes.
///
/// Several detectors can report the same secret, so the ranges may overlap and be in any order.
fn replaced(
    text: &str,
    mut ranges: Vec<Range<usize>>,
    replacement: impl FnMut(&str) -> String,
) -> String {
    ranges.retain(|it| text.get(it.clone()).is_some_and(|part| !part.is_empty()));
    pieces::replaced(text, &pieces::merged(ranges), replacement)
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
            ("Err", json!("no: password=Kx9vTq27LmW"), json!("no: password=***")),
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
