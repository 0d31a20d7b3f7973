//! Masks the fields of a spec. A running service has no files, so only its place shows that a value is a secret.

use std::ops::Range;

use serde_json::Value;
use swarm_plan_core::plan::diff::Field;
use swarm_plan_core::private::MASK;
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::source::Span;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;

use crate::masking::mask::matcher;
use crate::masking::mask::public::TextKind;
use crate::masking::mask::{Mask, Reader};

/// Returns a string of the field at a path, given the byte ranges of the secrets that its place shows.
type Rewrite<'a> = &'a dyn Fn(&str, &str, Vec<Range<usize>>) -> String;

/// Where a value is, in a spec and in the stack file.
#[derive(Clone, Copy)]
pub struct FieldPlace<'a> {
    /// The path in the Engine API.
    path: &'a str,
    /// The name of the variable or label.
    name: &'a str,
    /// Where the stack file has it. A mask names only the variables that are used there.
    span: Span,
}

impl<'a> FieldPlace<'a> {
    /// Returns the place of a changed `field`, whose variable or label has this `name`.
    pub fn of(field: &'a Field, name: &'a str) -> Self {
        // A removed field has the span of its parent, whose variables belong to other fields.
        let span = field.span.filter(|_| field.new.is_some()).unwrap_or_default();
        Self { path: &field.path, name, span }
    }
}

impl Mask {
    /// Masks the resolved value of a field of a spec.
    pub fn field(&self, place: FieldPlace, value: &Value, reader: Reader) -> Value {
        self.rewritten(place.path, place.name, value, &|path, text, mut secrets| {
            let is_ignored = path.contains("Env[")
                && self.all_private().any(|it| it.rule.withheld.has_entry(place.name, text));
            if is_ignored || self.is_outside(text) {
                return MASK.to_owned();
            }

            secrets.extend(self.secrets_in(text, TextKind::Value));
            secrets.extend(self.hashes_in(path, text));
            let private = self.private_in_field(path, text, place.span);
            self.with_masks(text, &secrets, private, reader, Some(place.span))
        })
    }

    /// Masks the value `text` that an environment variable has in a running service, so that a diff can show the parts
    /// that are in Git anyway. If a commit has `redis://:${PASSWORD}@cache`, that is all but the password.
    ///
    /// The byte ranges mark what variables have inserted. The `unchanged` ones are also in the new value, and are
    /// masked in the same way as there. The `private` ones are hidden, because their variable has changed, has left the
    /// field, or is named like a secret.
    pub fn committed(
        &self,
        place: FieldPlace,
        text: &str,
        private: &[Range<usize>],
        unchanged: &[Range<usize>],
        reader: Reader,
    ) -> String {
        if !self.is_on {
            return text.to_owned();
        }
        // A value from an env file outside the repository is hidden completely.
        if self.is_outside(text) {
            return MASK.to_owned();
        }

        let mut secrets = leaks(place.path, place.name, text);
        secrets.extend(self.secrets_in(text, TextKind::Value));
        let mut private = private.to_vec();
        for Range { start, end } in unchanged.iter().cloned() {
            let inside = self.private_in_field(place.path, &text[start..end], place.span);
            private.extend(inside.into_iter().map(|it| start + it.start..start + it.end));
        }
        self.with_masks(text, &secrets, private, reader, Some(place.span))
    }

    /// Returns the byte ranges of the private pieces in a string of the field at `path`, which the stack file has at `span`.
    fn private_in_field(&self, path: &str, text: &str, span: Span) -> Vec<Range<usize>> {
        let found = self.all_private().flat_map(|it| {
            if is_free_text(path) { it.in_free_text(text) } else { it.in_typed_field(text) }
        });
        // A reviewer has to see the port to which a proxy sends requests.
        let is_port = path.contains("Labels[") && path.trim_end_matches(']').ends_with("port");
        let current = self.private.iter().filter(|_| !is_port);
        found
            .chain(current.flat_map(|it| it.rule.withheld.in_field(text, span, is_command(path))))
            .collect()
    }

    /// Returns the hashes that a snapshot has in a typed field, such as a constraint. The digest of an image is no secret.
    fn hashes_in(&self, path: &str, text: &str) -> Vec<Range<usize>> {
        let private =
            self.private.as_ref().filter(|_| !path.ends_with(".Image") && !is_free_text(path));
        private.map_or_default(|it| it.rule.hashes_in(text))
    }

    /// Like [`Self::field`], for a value as a stack file has it. Each hidden character becomes a star, so that the caller can
    /// restore variables by their positions.
    pub fn value(&self, path: &str, name: &str, value: &Value) -> Value {
        self.rewritten(path, name, value, &|_, text, secrets| {
            self.starred(&stars(text, &secrets), TextKind::Value)
        })
    }

    fn starred(&self, text: &str, kind: TextKind) -> String {
        if self.is_outside(text) {
            return "*".repeat(text.chars().count());
        }
        matcher::starred(text, self.secrets_in(text, kind)).into_owned()
    }

    /// Masks each string in the `value` of a spec's field with `rewrite`, which also gets the byte ranges that look
    /// like secrets there. `path` is the field's path in the Engine API, and `name` is that of its variable or label.
    fn rewritten(&self, path: &str, name: &str, value: &Value, rewrite: Rewrite) -> Value {
        match value {
            _ if !self.is_on => value.clone(),
            Value::String(text) => rewrite(path, text, leaks(path, name, text)).into(),
            // The words of a command are judged together, since `--password` makes the next one a secret.
            Value::Array(items) if is_command(path) => {
                let words: Vec<&str> =
                    items.iter().map(|it| it.as_str().unwrap_or_default()).collect();
                words
                    .iter()
                    .zip(leaks_in_words(&words))
                    .map(|(word, it)| rewrite(path, word, it))
                    .collect()
            }
            Value::Array(items) => {
                items.iter().map(|it| self.rewritten(path, name, it, rewrite)).collect()
            }
            Value::Object(map) => {
                // The kind of a value is recognized by parts of its path such as `Labels[`, hence the bracket.
                let entry = |(key, it): (&String, &Value)| {
                    (self.redact(key), self.rewritten(&format!("{path}.{key}["), key, it, rewrite))
                };
                map.iter().map(entry).collect()
            }
            other => other.clone(),
        }
    }

    /// Masks a sentence that a person wrote, such as the subject of a commit.
    pub fn prose(&self, text: &str) -> String {
        with_short_masks(&self.starred_prose(text))
    }

    /// Masks a sentence that a person wrote, such as the subject of a commit, with one star for each hidden character.
    pub fn starred_prose(&self, text: &str) -> String {
        if !self.is_on {
            return text.to_owned();
        }

        // `suspects` also finds ordinary words, such as `rotate` in "secrets: rotate the password". Keep a match only
        // if it follows `=`, or is no ordinary word. The first letter of an ordinary word can be a capital.
        let is_credential = |range: &Range<usize>| {
            let is_assigned = text[..range.start].trim_end_matches(['"', '\'']).ends_with('=');
            let word = text[range.clone()].trim_end_matches(['.', ')']);
            is_assigned || word.chars().skip(1).any(|it| !it.is_lowercase() && it != '-')
        };
        let mut ranges = secret::suspects(text);
        ranges.retain(is_credential);
        ranges.extend(secret::in_commands(text));
        ranges.extend(secret::shapes(text));
        self.starred(&stars(text, &ranges), TextKind::Message)
    }
}

fn is_command(path: &str) -> bool {
    ["ContainerSpec.Args", "ContainerSpec.Command", "Healthcheck.Test"]
        .iter()
        .any(|it| path.ends_with(it))
}

/// Whether the strings at a path are the words of a command, or the values of variables, labels or options.
fn is_free_text(path: &str) -> bool {
    let is_list = ["Env[", "Labels[", ".Options[", "DriverOpts[", "Sysctls["]
        .iter()
        .any(|it| path.contains(it));
    is_list || path.starts_with("Options[") || is_command(path.trim_end_matches('['))
}

fn leaks_in_words(words: &[&str]) -> Vec<Vec<Range<usize>>> {
    let mut ranges: Vec<Vec<Range<usize>>> = words.iter().map(|it| secret::suspects(it)).collect();
    for (ranges, more) in ranges.iter_mut().zip(secret::in_deployed_words(words)) {
        ranges.extend(more);
    }
    ranges
}

/// Returns the byte ranges that look like secrets in the `text` of a spec's field. `path` is the field's path in the
/// Engine API, and `name` is that of its variable, label or option.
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

    // Formats such as tokens are recognized anywhere. A variable, label or option can also be secret by its name.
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

/// Shortens each mask to `***`, which also hides the length of the secret.
pub fn with_short_masks(text: &str) -> String {
    let mut short = String::with_capacity(text.len());
    for character in text.chars() {
        if character != '*' || !short.ends_with(MASK) {
            short.push(character);
        }
    }
    short
}
