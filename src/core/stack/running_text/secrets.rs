//! Finds the running values of secret variables. They are hidden as a whole, even where other text would be public: in a
//! key or a host, or if they look like an option or a short number.

use std::collections::BTreeSet;

use crate::private::StoredHash;
use crate::secret::{is_secret_name, is_switched};
use crate::stack::running_text::fields::{FieldKind, TextField};
use crate::stack::running_text::pattern::{Capture, Pattern};
use crate::stack::running_text::written::{ObjectName, WrittenTexts, is_same_place};
use crate::stack::running_text::{RunningField, RunningTexts};

/// The variable that stands for a secret whose value today's files or the shell have.
const KNOWN_SECRET: &str = "known_secret";

/// The text of a running field that the versions so far give to secret variables.
#[derive(Clone, Default)]
pub(super) struct SuppliedSecrets {
    /// What a version that matches has in their places.
    certain: BTreeSet<String>,
    /// What they have if one of them supplies several words, or a whole label. Almost any text fits that, so it counts only
    /// if no commit explains the field otherwise.
    possible: BTreeSet<String>,
}

impl SuppliedSecrets {
    /// Records the secrets in the key of a `running` field. If a `version` of the stack files has the label
    /// `hook.${TOKEN}.path`, the `otter` in a running `hook.otter.path` is one.
    ///
    /// The `place` of a field is its key with its kind, such as `label team`.
    pub(super) fn add_key(
        &mut self,
        version: &WrittenTexts,
        object: &ObjectName,
        running: &TextField,
    ) {
        let in_place: Vec<_> = version.fields_in_place(object, running).collect();
        // If the version has the running key literally, no variable has supplied a part of it.
        if in_place.iter().any(|it| it.place == running.place) {
            return;
        }

        for written in in_place {
            let key = version.pattern(&written.place);
            let captures = key.match_loosely(&running.place).unwrap_or_default();
            // A key that is only a variable fits any label, so such a match is weak evidence.
            if version.has_known_key(written) {
                self.add(captures);
            } else {
                self.add_possible(captures);
            }
        }
    }

    /// Adds the secrets among the `captures` of a version that matches word by word.
    pub(super) fn add(&mut self, captures: Vec<Capture>) {
        self.certain.extend(secrets_among(captures));
    }

    /// Like [`Self::add`], for a version that only matches loosely.
    pub(super) fn add_possible(&mut self, captures: Vec<Capture>) {
        self.possible.extend(secrets_among(captures));
    }
}

impl RunningTexts {
    /// Returns the parts of the running texts that are secrets, so that reports can hide them. They are found by their
    /// places: where the stack files or a commit have a variable such as `${TOKEN}`, or where today's files have one of
    /// the `known` secrets. The passwords that a matching commit has in plain text count too.
    pub(crate) fn secrets(&self, known: &BTreeSet<&str>) -> BTreeSet<String> {
        let mut unknown = self.today.unknown.clone();
        unknown.extend(&[KNOWN_SECRET.to_owned()]);

        let mut found = self.written_secrets.clone();
        for object in &self.objects {
            for running in &object.running {
                let SuppliedSecrets { certain, possible } = &running.secrets;
                found.extend(certain.iter().cloned());
                // A weak match counts only if no commit explains the text word by word.
                found.extend(possible.iter().filter(|_| !running.has_commit).cloned());

                let today = self.today.objects.get(&object.name).into_iter().flatten();
                for written in today.filter(|it| is_same_place(it, &running.field, &unknown)) {
                    // Put a variable in the place of each known secret, so that the running text there is captured too.
                    // That finds the old value of a password that has been changed.
                    let text = with_variable_for(known, &written.text);
                    found.extend(in_place_of_secrets(
                        Pattern { text: &text, unknown: &unknown },
                        running,
                    ));
                }
            }
        }

        // There is nothing to hide in an empty value, or in the hash that a snapshot stores instead of a secret.
        found.retain(|it| !it.is_empty() && !StoredHash::occurs_in(it));
        found
    }
}

/// Returns a text with a variable in the place of each of the `known` secrets.
fn with_variable_for(known: &BTreeSet<&str>, text: &str) -> String {
    let present = known.iter().filter(|it| !it.is_empty() && text.contains(**it));
    present.fold(text.to_owned(), |text, it| text.replace(it, &format!("${{{KNOWN_SECRET}}}")))
}

/// Returns the `running` text in the very place of a secret of `today`. It is hidden even if its commit has it in plain
/// text, as when a password moves out of the file.
fn in_place_of_secrets(today: Pattern, running: &RunningField) -> Vec<String> {
    if !today.variables().any(is_secret_name) {
        return Vec::new();
    }

    let TextField { kind, text, .. } = &running.field;
    // If a commit explains the other words, they are not parts of a passphrase.
    let is_whole_value = *kind != FieldKind::Command && !today.has_known_text();
    let may_have_spaces = is_whole_value || !running.is_explained();
    let captures = today
        .match_words(text)
        .or_else(|| today.match_loosely(text).filter(|_| may_have_spaces))
        .unwrap_or_else(|| today.match_places(text));
    secrets_among(captures).collect()
}

fn secrets_among(captures: Vec<Capture<'_>>) -> impl Iterator<Item = String> {
    let is_secret =
        |it: &Capture| is_secret_name(it.variable) && !is_switched(it.variable, it.text);
    captures.into_iter().filter(is_secret).map(|it| it.text.to_owned())
}
