//! Finds the text that a running service has where its stack file has a secret.
//!
//! Nothing about the argument `Rt5kQp93` says that it is a token. Only the file does, which has `${TUNNEL_TOKEN}` in
//! that place.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;

use serde_json::Value;

use crate::stack::placeholder::Placeholders;

/// The fields that name an object, which reports always show.
const NAMES: [&str; 8] = [
    "com.docker.stack.image",
    "ConfigID",
    "ConfigName",
    "Image",
    "Name",
    "Networks",
    "SecretID",
    "SecretName",
];

/// The lengths in bytes of the known text next to a secret by which its place is found. Shorter text occurs by chance.
const LANDMARK: Range<usize> = 3..33;

/// The strings in which the running services differ from the files. Only the secrets among them can be read.
#[doc(hidden)]
#[derive(Clone, Default)]
pub struct RunningTexts {
    counterparts: Vec<Counterparts>,
    unknown: Placeholders,
    /// The variables among the `unknown` ones that hold secrets.
    secret_variables: BTreeSet<String>,
}

/// Strings of the files, and the running strings that can be their earlier versions.
#[derive(Clone)]
struct Counterparts {
    written: Vec<String>,
    running: Vec<String>,
}

impl fmt::Debug for RunningTexts {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("RunningTexts").finish_non_exhaustive()
    }
}

impl RunningTexts {
    /// Starts an empty list for a stack with these `unknown` values.
    pub fn new(unknown: Placeholders, secret_variables: BTreeSet<String>) -> Self {
        Self { counterparts: Vec::new(), unknown, secret_variables }
    }

    /// Adds the strings in which the `running` spec of an object differs from its `written` one.
    pub fn add(&mut self, written: &Value, running: &Value) {
        match (written, running) {
            _ if written == running => {}
            (Value::String(written), Value::String(running)) => self.add_pair(written, running),
            (Value::Array(written), Value::Array(running)) => self.add_items(written, running),
            (Value::Object(fields), Value::Object(_)) => {
                for (key, value) in fields.iter().filter(|(key, _)| !NAMES.contains(&key.as_str()))
                {
                    if key == "Env" {
                        self.add_variables(value, &running[key]);
                    } else {
                        self.add(value, &running[key]);
                    }
                }
            }
            _ => {}
        }
    }

    fn add_pair(&mut self, written: &str, running: &str) {
        self.counterparts.push(Counterparts {
            written: vec![written.to_owned()],
            running: vec![running.to_owned()],
        });
    }

    fn add_variables(&mut self, written: &Value, running: &Value) {
        let running = variables(running);
        for (name, value) in variables(written) {
            if let Some(old) = running.get(name).filter(|it| **it != value) {
                self.add_pair(value, old);
            }
        }
    }

    /// Pairs the items of two lists. If a command has gained or lost words, any of its old words can be the secret.
    fn add_items(&mut self, written: &[Value], running: &[Value]) {
        if written.iter().any(Value::is_object) {
            for item in written {
                let same_target = running.iter().filter(|it| it["Target"] == item["Target"]);
                same_target.for_each(|it| self.add(item, it));
            }
            return;
        }

        let added = words_without(written, running);
        let removed = words_without(running, written);
        if added.keys().eq(removed.keys()) {
            added.values().zip(removed.values()).for_each(|(new, old)| self.add_pair(new, old));
        } else {
            self.counterparts.push(Counterparts {
                written: added.into_values().map(str::to_owned).collect(),
                running: removed.into_values().map(str::to_owned).collect(),
            });
        }
    }

    /// Returns the running text in the place of each secret variable, and of each of the `masked` values of the files.
    pub(crate) fn secrets(&self, masked: &BTreeSet<&str>) -> BTreeSet<&str> {
        let mut found = self.secrets_or_hashes(masked);
        // A snapshot has hashed what it took for secrets.
        found.retain(|it| !it.starts_with("sha256:"));
        found
    }

    /// Whether a secret variable has a value here that it does not have in the `other` texts.
    pub fn has_secret_other_than(&self, other: &Self) -> bool {
        let none = BTreeSet::new();
        !self.secrets_or_hashes(&none).is_subset(&other.secrets_or_hashes(&none))
    }

    fn secrets_or_hashes(&self, masked: &BTreeSet<&str>) -> BTreeSet<&str> {
        let mut found = BTreeSet::new();
        for Counterparts { written, running } in &self.counterparts {
            for text in written {
                let secrets = self.secret_ranges(text, masked);
                let open: Vec<_> = self.unknown.ranges(text).chain(secrets.clone()).collect();
                for secret in &secrets {
                    let likeliest = starting_most_like(&text[..secret.start], running);
                    found.extend(likeliest.filter_map(|it| in_place_of(secret, text, &open, it)));
                }
            }
        }
        found
    }

    /// Whether no running string differs from the files.
    pub(crate) fn is_empty(&self) -> bool {
        self.counterparts.is_empty()
    }

    fn secret_ranges(&self, text: &str, masked: &BTreeSet<&str>) -> Vec<Range<usize>> {
        let is_secret = |range: &Range<usize>| {
            self.unknown.names_in(&text[range.clone()]).any(|it| self.secret_variables.contains(it))
        };
        let values = masked.iter().flat_map(|it| text.match_indices(it));
        let values = values.map(|(at, it)| at..at + it.len());
        self.unknown.ranges(text).filter(is_secret).chain(values).collect()
    }
}

/// Returns the values of a list of `NAME=value` entries by their names.
fn variables(entries: &Value) -> BTreeMap<&str, &str> {
    entries.as_array().into_iter().flatten().filter_map(|it| it.as_str()?.split_once('=')).collect()
}

/// Returns the `words` that the `others` lack, by their positions.
fn words_without<'a>(words: &'a [Value], others: &[Value]) -> BTreeMap<usize, &'a str> {
    let others: BTreeSet<&str> = others.iter().filter_map(Value::as_str).collect();
    let numbered = words.iter().enumerate().filter_map(|(at, it)| Some((at, it.as_str()?)));
    numbered.filter(|(_, it)| !others.contains(it)).collect()
}

/// Returns the `texts` that share the most with the `start` of a word, such as `--token=`. A secret that is a word by
/// itself can be any of them, except an option.
fn starting_most_like<'a>(start: &str, texts: &'a [String]) -> impl Iterator<Item = &'a str> {
    let shared = |text: &str| shared_length(start.chars(), text.chars());
    let most = texts.iter().map(|it| shared(it)).max().unwrap_or_default();
    let is_possible =
        move |text: &&str| shared(text) == most && (most > 0 || !text.starts_with("--"));
    texts.iter().map(String::as_str).filter(is_possible)
}

/// Returns the part of `running` that has the place of the `secret` in `written`. The `open` ranges of `written` can
/// have any text.
///
/// The two may differ elsewhere too, as in ``Host(`a`) && Path(`/${KEY}`)`` and ``Host(`b`) && Path(`/k3y`)``. The text
/// next to the secret then shows its place. If that is not found, the result is wider.
fn in_place_of<'a>(
    secret: &Range<usize>,
    written: &str,
    open: &[Range<usize>],
    running: &'a str,
) -> Option<&'a str> {
    let (before, after) = (&written[..secret.start], &written[secret.end..]);
    let same_start = shared_length(before.chars(), running.chars());
    let mut rest = &running[same_start..];
    let same_end = shared_length(after.chars().rev(), rest.chars().rev());
    rest = &rest[..rest.len() - same_end];

    if same_start < before.len() {
        let known_from = open.iter().map(|it| it.end).filter(|it| *it <= secret.start).max();
        let known = &before[known_from.unwrap_or_default()..];
        let mut landmarks = landmark_lengths(known).filter_map(|it| known.get(known.len() - it..));
        rest = landmarks.find_map(|it| rest.split_once(it)).map_or(rest, |(_, it)| it);
    }
    if same_end < after.len() {
        let known_until = open.iter().map(|it| it.start).filter(|it| *it >= secret.end).min();
        let known = &written[secret.end..known_until.unwrap_or(written.len())];
        let mut landmarks = landmark_lengths(known).filter_map(|it| known.get(..it));
        rest = landmarks.find_map(|it| rest.rsplit_once(it)).map_or(rest, |(it, _)| it);
    }
    Some(rest).filter(|it| !it.is_empty())
}

/// Returns the lengths of the parts of a `known` text to search for, the longest first.
fn landmark_lengths(known: &str) -> impl Iterator<Item = usize> + use<> {
    (LANDMARK.start.min(known.len().max(1))..LANDMARK.end.min(known.len() + 1)).rev()
}

/// Returns how many bytes two sequences of characters share before they differ.
fn shared_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::{Value, json};

    use super::RunningTexts;
    use crate::stack::placeholder::Placeholders;

    fn secrets(written: &Value, running: &Value) -> Vec<String> {
        let mut unknown = Placeholders::default();
        unknown.extend(&["KEY".to_owned(), "HOST".to_owned()]);
        let mut texts = RunningTexts::new(unknown, ["KEY".to_owned()].into());
        texts.add(written, running);
        texts.secrets(&BTreeSet::from(["n3w-value"])).into_iter().map(str::to_owned).collect()
    }

    #[test]
    fn finds_the_running_text_in_the_place_of_a_secret() {
        for (written, running, expected) in [
            (json!("${KEY}"), json!("otter"), &["otter"][..]),
            (json!("${HOST}"), json!("otter"), &[]),
            (json!("/hook/n3w-value/in"), json!("/hook/otter/in"), &["otter"]),
            (json!("${HOST}:${KEY}@é"), json!("db:ott:er@é"), &["ott:er"]),
            (json!("Host(b) Path(/${KEY}) x"), json!("Host(a) Path(/otter) y"), &["otter"]),
            (json!("Host(a) Path(/${KEY})"), json!("Host(a)"), &[]),
            (json!(["to", "b", "${KEY}"]), json!(["to", "a", "otter"]), &["otter"]),
            (json!(["${KEY}", "x", "--new"]), json!(["--old", "otter", "x"]), &["otter"]),
            (json!(["-v", "--key=${KEY}"]), json!(["--key=otter", "--keep", "a"]), &["otter"]),
            (json!({"Env": ["A=1", "B=${KEY}"]}), json!({"Env": ["B=otter"]}), &["otter"]),
            (json!({"Image": "web:${KEY}"}), json!({"Image": "web:otter"}), &[]),
        ] {
            assert_eq!(secrets(&written, &running), expected, "{written} and {running}");
        }
    }
}
