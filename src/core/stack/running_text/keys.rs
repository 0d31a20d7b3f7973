//! Finds the secrets that variables supply in the key of a label or an option, or as a whole entry of such a list.

use crate::stack::running_text::fields::TextField;
use crate::stack::running_text::pattern::Pattern;
use crate::stack::running_text::written::{ObjectName, WrittenTexts, is_same_place};

/// The result of looking up the key of a running label or option in one version of the stack files.
pub(super) enum KeyMatch<'a> {
    /// It has the key, at least in part.
    Written {
        /// The text of the secret variables in the key, as in `hook.${TOKEN}.path`.
        secrets: Vec<&'a str>,
        /// Whether it has the running value too.
        has_value: bool,
    },
    /// It lacks the key. Holds the text that an entry such as `- ${SECRET_LABEL}` can have supplied. Any label fits such
    /// an entry, so this counts only if no commit has both the key and the value.
    Suspected(Vec<&'a str>),
}

impl WrittenTexts {
    /// Matches the key of a `running` field with the keys of an `object`.
    pub(super) fn match_key<'a>(
        &'a self,
        object: &ObjectName,
        running: &'a TextField,
    ) -> KeyMatch<'a> {
        let fields = self.objects.get(object).into_iter().flatten();
        let in_place = fields.filter(|it| is_same_place(it, running, &self.unknown));
        let (mut known, open): (Vec<_>, Vec<_>) = in_place.partition(|it| self.has_known_key(it));
        if known.iter().any(|it| it.place == running.place) {
            known.retain(|it| it.place == running.place);
        }

        let secrets = |written: &'a TextField| self.secrets_of_key(written, running);
        let fits_value = |written: &TextField| {
            self.pattern(&written.text).match_loosely(&running.text).is_some()
        };
        if known.is_empty() {
            let possible = open.into_iter().filter(|it| it.text.is_empty() || fits_value(it));
            return KeyMatch::Suspected(possible.flat_map(secrets).collect());
        }
        let has_value = known.iter().any(|it| fits_value(it));
        KeyMatch::Written { secrets: known.into_iter().flat_map(secrets).collect(), has_value }
    }

    /// Whether the key of a field has any text besides its variables.
    fn has_known_key(&self, field: &TextField) -> bool {
        field.place.rsplit(' ').next().is_some_and(|key| self.pattern(key).has_known_text())
    }

    /// Returns the `running` text of the secret variables in the key of a `written` field.
    fn secrets_of_key<'a>(
        &'a self,
        written: &'a TextField,
        running: &'a TextField,
    ) -> Vec<&'a str> {
        let captures =
            self.pattern(&written.place).match_loosely(&running.place).unwrap_or_default();
        // Docker splits an entry at its `=` after replacing the variables, so the last one can supply the value too.
        let has_secret_value = written.text.is_empty()
            && written.place.ends_with('}')
            && captures.last().is_some_and(|it| self.secret_variables.contains(it.variable));
        let value = has_secret_value.then_some(running.text.as_str());
        self.secrets_among(captures).chain(value).collect()
    }

    fn pattern<'a>(&'a self, text: &'a str) -> Pattern<'a> {
        Pattern { text, unknown: &self.unknown }
    }
}
