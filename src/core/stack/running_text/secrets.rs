//! Decides which running text a report must hide.

use std::collections::BTreeSet;

use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::fields::{FieldKind, TextField};
use crate::stack::running_text::keys::KeyMatch;
use crate::stack::running_text::pattern::{Capture, Pattern, is_certain_option, is_option};
use crate::stack::running_text::written::is_same_place;
use crate::stack::running_text::{
    Difference, DifferingObject, Explanation, HASH, RunningField, RunningTexts,
};

/// The variable that stands for a secret whose value today's files or the shell have.
const MASKED: &str = "_masked_value";

impl RunningTexts {
    /// Returns the running text that is secret, or that might be. The `masked` values are the secrets of today's deploy.
    pub(crate) fn secrets(&self, masked: &BTreeSet<&str>) -> BTreeSet<String> {
        let mut unknown = self.today.unknown.clone();
        unknown.extend(&[MASKED.to_owned()]);

        let mut found = self.committed_secrets.clone();
        for object in &self.objects {
            let written = self.today.objects.get(&object.name).into_iter().flatten();
            let mut today = SecretPlaces {
                fields: written.map(|it| with_masked_values(it, masked)).collect(),
                unknown: &unknown,
                secret_variables: &self.today.secret_variables,
            };
            today.keep_those_with_secrets();

            for running in &object.running {
                let mut secrets = today.in_same_place(running);
                secrets.extend(self.in_key(running, object));
                let suspects = if running.is_explained() {
                    behind_other_variable(running, object, &today)
                } else {
                    without_commit(running, object, &today)
                };
                found.extend(secrets.into_iter().chain(suspects).map(str::to_owned));
            }
        }

        // A snapshot has hashed what it took for secrets.
        found.retain(|it| !it.is_empty() && !it.contains(HASH));
        found
    }

    /// Returns the secrets that a `running` field has in its key, or because a variable supplied its key and its value.
    fn in_key<'a>(&'a self, running: &'a RunningField, object: &DifferingObject) -> Vec<&'a str> {
        let RunningField { field, origins, .. } = running;
        let mut secrets = match self.today.match_key(&object.name, field) {
            KeyMatch::Suspected(_) if origins.has_written_entry => Vec::new(),
            KeyMatch::Written { secrets, .. } | KeyMatch::Suspected(secrets) => secrets,
        };
        // Today's files don't clear a suspect, because they can have the key from the variable's new value.
        if !origins.has_written_entry {
            secrets.extend(origins.suspects_in_key.iter().map(String::as_str));
        }
        secrets
    }
}

/// Returns a field with a variable in the place of each of the `masked` values.
fn with_masked_values(field: &TextField, masked: &BTreeSet<&str>) -> TextField {
    // A variable can supply a whole entry, such as `auth.users=s3cret`, of which the field has only the value.
    let entries = masked.iter().filter_map(|it| it.split_once('='));
    let of_entry =
        entries.filter(|(key, value)| field.place.ends_with(key) && field.text == *value);
    let values = masked.iter().copied().chain(of_entry.map(|(_, value)| value));

    let mut result = field.clone();
    for value in values.filter(|it| !it.is_empty() && field.text.contains(it)) {
        result.text = result.text.replace(value, &format!("${{{MASKED}}}"));
    }
    result
}

/// The fields in which today's files give an object a secret.
struct SecretPlaces<'a> {
    fields: Vec<TextField>,
    unknown: &'a Placeholders,
    secret_variables: &'a BTreeSet<String>,
}

impl SecretPlaces<'_> {
    fn keep_those_with_secrets(&mut self) {
        let mut fields = std::mem::take(&mut self.fields);
        fields.retain(|field| self.unknown.names_in(&field.text).any(|it| self.is_secret(it)));
        self.fields = fields;
    }

    fn is_secret(&self, variable: &str) -> bool {
        variable == MASKED || self.secret_variables.contains(variable)
    }

    fn pattern<'p>(&'p self, field: &'p TextField) -> Pattern<'p> {
        Pattern { text: &field.text, unknown: self.unknown }
    }

    fn patterns_for<'p>(&'p self, running: &'p TextField) -> impl Iterator<Item = Pattern<'p>> {
        let fields = self.fields.iter().filter(|it| is_same_place(it, running, self.unknown));
        fields.map(|it| self.pattern(it))
    }

    fn secrets_among<'c>(&self, captures: impl Iterator<Item = Capture<'c>>) -> Vec<&'c str> {
        captures.filter(|it| self.is_secret(it.variable)).map(|it| it.text).collect()
    }

    /// Returns the `running` text in the very place of a secret. It is hidden even if its commit has it in plain text, as
    /// when a password moves out of the file.
    fn in_same_place<'r>(&'r self, running: &'r RunningField) -> Vec<&'r str> {
        let TextField { kind, text, .. } = &running.field;
        let captures = self.patterns_for(&running.field).flat_map(|pattern| {
            // If a commit explains the other words, they are not parts of a passphrase.
            let is_whole_value = *kind != FieldKind::Command && !pattern.has_known_text();
            let may_have_spaces = is_whole_value || !running.is_explained();
            pattern
                .match_words(text)
                .or_else(|| pattern.match_loosely(text).filter(|_| may_have_spaces))
                .unwrap_or_else(|| pattern.match_places(text))
        });
        self.secrets_among(captures)
    }

    /// Returns the secrets of a `running` text if an edit has only moved it, as to a label with another key.
    fn in_other_place<'r>(&'r self, running: &'r TextField) -> Vec<&'r str> {
        let patterns =
            self.fields.iter().map(|it| self.pattern(it)).filter(|it| it.has_known_text());
        self.secrets_among(patterns.filter_map(|it| it.match_words(&running.text)).flatten())
    }
}

/// Returns what to hide of a `running` text that only matches a commit without a secret, although another version has one.
///
/// An old `run ${OPTIONS}` matches almost anything, even `run --fast ${TOKEN}` after a change by hand.
fn behind_other_variable<'a>(
    running: &'a RunningField,
    object: &DifferingObject,
    today: &SecretPlaces,
) -> Vec<&'a str> {
    let RunningField { field, origins, .. } = running;
    let has_had_secret = origins.has_unmatched_secret || today.patterns_for(field).next().is_some();
    if !has_had_secret || origins.has_matched_secret || running.is_variable() {
        return Vec::new();
    }
    let sent = || object.sent_in_place_of(field, today.unknown);
    origins.supplied.iter().flat_map(|it| lost_text(it, sent(), is_certain_option)).collect()
}

/// Returns what to hide of a `running` text that no commit explains, as in a shallow clone or after a change by hand. Any
/// word that it loses can have come from a variable.
fn without_commit<'a>(
    running: &'a RunningField,
    object: &DifferingObject,
    today: &'a SecretPlaces,
) -> Vec<&'a str> {
    let field = &running.field;
    let mut suspects = match &running.explanation {
        Explanation::Loose(secrets) => secrets.iter().map(String::as_str).collect(),
        Explanation::None | Explanation::Exact => Vec::new(),
    };
    if running.difference != Difference::Certain || running.is_variable() {
        return suspects;
    }
    suspects.extend(today.in_other_place(field));

    let mut patterns = today.patterns_for(field).peekable();
    let has_unmatched_secret =
        patterns.peek().is_some() && patterns.all(|it| it.match_words(&field.text).is_none());
    let sent = object.sent_in_place_of(field, today.unknown);
    if has_unmatched_secret {
        suspects.extend(lost_text(&field.text, sent, is_certain_option));
    } else if field.kind == FieldKind::Command {
        suspects.extend(lost_text(&field.text, sent, is_option));
    }
    suspects
}

impl DifferingObject {
    /// Returns the texts that the deploy sends in the place of a `running` one.
    fn sent_in_place_of<'a>(
        &'a self,
        running: &'a TextField,
        unknown: &'a Placeholders,
    ) -> impl Iterator<Item = &'a str> {
        let sent = self.sent.iter().filter(|it| is_same_place(it, running, unknown));
        sent.map(|it| it.text.as_str())
    }
}

/// Returns the words of a `running` text that the `sent` ones lack, without the names of options. Their parts are
/// included, because a report can quote one alone, such as the path of a route.
fn lost_text<'a, 's>(
    running: &'a str,
    sent: impl Iterator<Item = &'s str>,
    is_name: fn(&str) -> bool,
) -> Vec<&'a str> {
    let words = sent.flat_map(str::split_whitespace);
    let kept: BTreeSet<&str> = words.flat_map(|it| parts(it).chain([it])).collect();

    let values = running.split_whitespace().filter(|it| !kept.contains(it)).filter_map(|word| {
        match word.split_once('=') {
            Some((name, value)) if is_option(name) => Some(value),
            _ => (!is_name(word)).then_some(word),
        }
    });
    // The text around a hash can have another secret.
    values
        .flat_map(around_hashes)
        .flat_map(|it| parts(it).chain([it]))
        .filter(|it| !kept.contains(it))
        .collect()
}

fn parts(word: &str) -> impl Iterator<Item = &str> {
    word.split(|it: char| !it.is_alphanumeric() && !"-_.".contains(it))
}

/// Returns the text before, between and after the hashes in a word.
fn around_hashes(word: &str) -> impl Iterator<Item = &str> {
    const DIGITS: usize = 64;

    let pieces = word.split(HASH).enumerate();
    pieces.map(|(index, it)| if index == 0 { it } else { it.get(DIGITS..).unwrap_or(it) })
}
