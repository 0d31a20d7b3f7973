//! Finds the secrets that variables supply in the key of a label or an option, or as a whole entry of such a list.

use crate::stack::running_text::fields::TextField;
use crate::stack::running_text::pattern::Pattern;
use crate::stack::running_text::written::{ObjectName, WrittenTexts};

/// The running text that the secret variables in the keys of one version can have supplied.
#[derive(Default)]
pub(super) struct KeySecrets<'a> {
    /// The parts of a key that is otherwise known, as in `hook.${TOKEN}.path=/deploy`.
    pub in_key: Vec<&'a str>,
    /// The key and the value, if an entry such as `- ${SECRET_LABEL}` can be both. Any other label fits that too.
    pub whole_entry: Vec<&'a str>,
}

impl WrittenTexts {
    /// Matches the key of a `running` field with those keys of an `object` that have variables.
    pub(super) fn key_secrets<'a>(
        &'a self,
        object: &ObjectName,
        running: &'a TextField,
    ) -> KeySecrets<'a> {
        let mut found = KeySecrets::default();
        let fields = self.objects.get(object).map_or(&[][..], Vec::as_slice);
        if fields.iter().any(|it| it.place == running.place) {
            return found;
        }

        for written in fields.iter().filter(|it| it.place.contains("${")) {
            let key = Pattern { text: &written.place, unknown: &self.unknown };
            let Some(captures) = key.match_loosely(&running.place) else { continue };

            // Docker splits an entry at its `=` after replacing the variables, so a last one can supply the value too.
            let ends_with_secret = written.place.ends_with('}')
                && captures.last().is_some_and(|it| self.secret_variables.contains(it.variable));
            let secrets = self.secrets_among(captures);
            if ends_with_secret && written.text.is_empty() && !running.text.is_empty() {
                found.whole_entry.extend(secrets.chain([running.text.as_str()]));
            } else {
                found.in_key.extend(secrets);
            }
        }
        found
    }
}
