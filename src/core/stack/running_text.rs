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
    /// Whether the strings are in different fields, so that they may well be unrelated.
    have_moved: bool,
}

/// The strings of one object that have no counterpart in their own field. An edit can have moved a secret between them.
#[derive(Default)]
struct Unpaired {
    written: Vec<String>,
    /// The running items of lists, such as the words of a command.
    running_words: Vec<String>,
    /// The other running strings, such as the values of labels.
    running_values: Vec<String>,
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
        let mut unpaired = Unpaired::default();
        self.add_field(written, running, &mut unpaired);
        self.add_moved(unpaired);
    }

    /// Adds the texts of another version of the same files, in which other variables are unknown.
    pub fn append(&mut self, other: Self) {
        self.counterparts.extend(other.counterparts);
        self.unknown = self.unknown.and(&other.unknown);
        self.secret_variables.extend(other.secret_variables);
    }

    fn add_field(&mut self, written: &Value, running: &Value, unpaired: &mut Unpaired) {
        match (written, running) {
            _ if written == running => {}
            (Value::String(written), Value::String(running)) => self.add_pair(written, running),
            (Value::String(written), _) => unpaired.written.push(written.clone()),
            (_, Value::String(running)) => unpaired.running_values.push(running.clone()),
            (Value::Array(_), _) | (_, Value::Array(_)) => {
                self.add_items(items(written), items(running), unpaired);
            }
            _ => {
                let objects = [written, running].into_iter().filter_map(Value::as_object);
                let keys: BTreeSet<&str> =
                    objects.flat_map(|it| it.keys()).map(String::as_str).collect();
                for key in keys.into_iter().filter(|it| !NAMES.contains(it)) {
                    if key == "Env" {
                        self.add_variables(&written[key], &running[key], unpaired);
                    } else {
                        self.add_field(&written[key], &running[key], unpaired);
                    }
                }
            }
        }
    }

    /// Pairs each string that has an unknown value in a new place with the running strings that the files have lost. A
    /// value such as that of a label counts only if it starts with the same known text.
    fn add_moved(&mut self, unpaired: Unpaired) {
        for written in unpaired.written {
            let Some(first) = self.unknown.ranges(&written).next() else { continue };
            let start = &written[..first.start];
            let has_same_start =
                |it: &&String| start.len() >= LANDMARK.start && it.starts_with(start);
            let values = unpaired.running_values.iter().filter(has_same_start);
            let running: Vec<_> = values.chain(&unpaired.running_words).cloned().collect();
            if !running.is_empty() {
                self.counterparts.push(Counterparts {
                    written: vec![written],
                    running,
                    have_moved: true,
                });
            }
        }
    }

    fn add_pair(&mut self, written: &str, running: &str) {
        self.counterparts.push(Counterparts {
            written: vec![written.to_owned()],
            running: vec![running.to_owned()],
            have_moved: false,
        });
    }

    fn add_variables(&mut self, written: &Value, running: &Value, unpaired: &mut Unpaired) {
        let running = variables(running);
        for (name, value) in variables(written) {
            match running.get(name) {
                Some(old) if *old != value => self.add_pair(value, old),
                Some(_) => {}
                None => unpaired.written.push(value.to_owned()),
            }
        }
    }

    /// Pairs the items of two lists. If a command has gained or lost words, any of its old words can be the secret.
    fn add_items(&mut self, written: &[Value], running: &[Value], unpaired: &mut Unpaired) {
        if written.iter().any(Value::is_object) {
            for item in written {
                let same_target = running.iter().filter(|it| it["Target"] == item["Target"]);
                same_target.for_each(|it| self.add_field(item, it, unpaired));
            }
            return;
        }

        let added = words_without(written, running);
        let removed = words_without(running, written);
        if added.keys().eq(removed.keys()) {
            added.values().zip(removed.values()).for_each(|(new, old)| self.add_pair(new, old));
        } else {
            let [written, running]: [Vec<_>; 2] =
                [added, removed].map(|it| it.into_values().map(str::to_owned).collect());
            if written.is_empty() || running.is_empty() {
                unpaired.written.extend(written);
            } else {
                self.counterparts.push(Counterparts {
                    written,
                    running: running.clone(),
                    have_moved: false,
                });
            }
            unpaired.running_words.extend(running);
        }
    }

    /// Returns the running text in the place of each secret variable, and of each of the `masked` values of the files.
    pub(crate) fn secrets(&self, masked: &BTreeSet<&str>) -> BTreeSet<&str> {
        let mut found = self.secrets_or_hashes(self.counterparts.iter(), masked);
        // A snapshot has hashed what it took for secrets.
        found.retain(|it| !it.starts_with("sha256:"));
        found
    }

    /// Whether a secret variable has a value here that it does not have in the `other` texts.
    pub fn has_secret_other_than(&self, other: &Self) -> bool {
        !self.secrets_in_same_fields().is_subset(&other.secrets_in_same_fields())
    }

    /// Whether the running value of a secret variable includes one of the `parts`.
    pub fn has_secret_with<'p>(&self, mut parts: impl Iterator<Item = &'p str>) -> bool {
        let values = self.secrets_in_same_fields();
        parts.any(|part| values.iter().any(|it| it.contains(part)))
    }

    fn secrets_in_same_fields(&self) -> BTreeSet<&str> {
        self.secrets_or_hashes(
            self.counterparts.iter().filter(|it| !it.have_moved),
            &BTreeSet::new(),
        )
    }

    fn secrets_or_hashes<'a>(
        &self,
        counterparts: impl Iterator<Item = &'a Counterparts>,
        masked: &BTreeSet<&str>,
    ) -> BTreeSet<&'a str> {
        let mut found = BTreeSet::new();
        for Counterparts { written, running, .. } in counterparts {
            for text in written {
                let secrets = self.secret_ranges(text, masked);
                let open: Vec<_> = self.unknown.ranges(text).chain(secrets.clone()).collect();
                for secret in &secrets {
                    let likeliest = starting_most_like(&text[..secret.start], running, written);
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

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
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
/// itself can be any of them, or the value of an option that the `written` words lack.
fn starting_most_like<'a>(
    start: &str,
    texts: &'a [String],
    written: &[String],
) -> impl Iterator<Item = &'a str> {
    let shared = |text: &str| shared_length(start.chars(), text.chars());
    let most = texts.iter().map(|it| shared(it)).max().unwrap_or_default();
    let likeliest = texts.iter().map(String::as_str).filter(move |it| shared(it) == most);
    likeliest.filter_map(move |text| {
        if most > 0 || !text.starts_with("--") {
            return Some(text);
        }
        let (option, value) = text.split_at(text.find('=')? + 1);
        written.iter().all(|it| !it.starts_with(option)).then_some(value)
    })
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
            (json!("Host(b) Path(/${KEY}) && x"), json!("Host(a) Path(/otter) && y"), &["otter"]),
            // So little known text could be a part of the secret.
            (json!("Path(/${KEY}) x"), json!("Path(/otter) y"), &["otter) y"]),
            (json!("Host(a) Path(/${KEY})"), json!("Host(a)"), &[]),
            (json!(["to", "b", "${KEY}"]), json!(["to", "a", "otter"]), &["otter"]),
            (json!(["${KEY}", "x", "--new"]), json!(["--old", "otter", "x"]), &["otter"]),
            (json!(["-v", "--key=${KEY}"]), json!(["--key=otter", "--keep", "a"]), &["otter"]),
            (json!({"Env": ["A=1", "B=${KEY}"]}), json!({"Env": ["B=otter"]}), &["otter"]),
            (json!(["--key", "${KEY}"]), json!(["--key=otter"]), &["otter"]),
            (
                json!({"Env": ["B=${KEY}"], "Args": ["a"]}),
                json!({"Args": ["a", "otter"]}),
                &["otter"],
            ),
            (json!({"Command": ["--key=${KEY}"]}), json!({"Args": ["--key=otter"]}), &["otter"]),
            (json!({"b": "/in/${KEY}"}), json!({"a": "/in/otter", "team": "shop"}), &["otter"]),
            (json!({"Env": ["B=${KEY}"]}), json!({"team": "shop"}), &[]),
            (json!({"Image": "web:${KEY}"}), json!({"Image": "web:otter"}), &[]),
        ] {
            assert_eq!(secrets(&written, &running), expected, "{written} and {running}");
        }
    }
}
