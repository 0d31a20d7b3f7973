//! Credentials in JSON, recognized by the keys of string values.

use crate::secret::collector::LeakCollector;
use crate::secret::leak::LeakKind;
use crate::secret::named::credential;
use crate::secret::pairs;
use crate::secret::strength::looks_random;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// Whether the text starts like a JSON object or array. An INI section such as `[db]` does not.
fn is_json(text: &str) -> bool {
    let text = text.trim_start();
    let list = text.strip_prefix('[').map(str::trim_start);
    text.starts_with('{') || list.is_some_and(|it| it.starts_with(['{', '[', '"', ']']))
}

/// Whether `key` names an object whose values are all tokens.
fn is_list_of_tokens(key: &str) -> bool {
    key.ends_with("token") || key.ends_with("tokens")
}

/// Finds credentials in JSON text. Returns `false` if the text does not look like JSON, or has no keys.
///
/// Each string value is judged by its key, as in `{"password": "…"}`. This scans for quotes instead of
/// parsing, so it keeps the offsets and also works on text that is not quite JSON.
pub(super) fn find(
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) -> bool {
    let text = &written.text[range.clone()];
    if !is_json(text) {
        return false;
    }

    // Python dictionaries use single quotes.
    let quote = text.chars().find(|it| matches!(it, '"' | '\'')).unwrap_or('"');
    let mut position = Position::default();
    let mut has_keys = false;
    let mut at = 0;

    // Visit each string. One that a colon follows is a key, and any other is a value.
    while let Some(open) = text[at..].find(quote).map(|it| at + it) {
        position.pass(&text[at..open]);
        let Some(close) = closing_quote(text, open, quote) else { break };
        let string = &text[open + 1..close];
        at = close + 1;

        if text[at..].trim_start().starts_with(':') {
            position.key = Some(string);
            has_keys = true;
        } else if let Some(name) = position.take_name(string) {
            let range = range.start + open + 1..range.start + close;
            // Under any key, the value can be a connection string with a password in it.
            pairs::find(&range, false, written, found);
            credential(name, range, LeakKind::Named, written, found);
        }
    }
    has_keys
}

/// The names around the current string of a JSON text.
#[derive(Default)]
struct Position<'t> {
    /// The key whose value comes next.
    key: Option<&'t str>,
    /// The last `name` member, which names the value in `{"name": "DB_PASSWORD", "value": "…"}`.
    named: Option<&'t str>,
    /// The keys of the objects that enclose the current value.
    parents: Vec<&'t str>,
}

impl<'t> Position<'t> {
    /// Follows the punctuation between two strings.
    fn pass(&mut self, between: &str) {
        for sign in between.chars() {
            match sign {
                '{' => {
                    self.parents.push(self.key.take().unwrap_or_default());
                    self.named = None;
                }
                '}' => drop(self.parents.pop()),
                ',' | '[' | ']' => self.key = None,
                _ => {}
            }
        }
    }

    /// Returns the name by which to judge a string, if it is the value of a key.
    fn take_name(&mut self, value: &'t str) -> Option<&'t str> {
        let key = self.key.take()?;
        // Keycloak has `{"type": "password", "value": "…"}`.
        if key == "name" || (key == "type" && value == "password") {
            self.named = Some(value);
        }

        let parent = self.parents.last().copied().unwrap_or_default();
        Some(match key {
            "value" => self.named.unwrap_or(key),
            // Matches `{"tokens": {"agent": "…"}}`.
            _ if is_list_of_tokens(parent) && looks_random(value) => parent,
            _ => key,
        })
    }
}

/// Returns the offset of the quote that closes the string starting at `open`.
fn closing_quote(text: &str, open: usize, quote: char) -> Option<usize> {
    let mut escaped = false;
    for (at, byte) in text.bytes().enumerate().skip(open + 1) {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = true,
            _ if char::from(byte) == quote => return Some(at),
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;

    #[test]
    fn values_are_judged_by_their_keys() {
        for (text, leaks) in [
            (r#"{"db":{"host":"db","password":"zdhfd17"},"debug":false}"#, 1),
            (r#"[{"name":"DB_PASSWORD","value":"zdhfd17"},{"name":"HOST","value":"db"}]"#, 1),
            (r#"{"type":"password","value":"zdhfd17"}"#, 1),
            ("{'default':{'NAME':'app','PASSWORD':'zdhfd17'}}", 1),
            (r#"{"Main":"Host=db;Username=app;Password=zdhfd17"}"#, 1),
            (r#"{"acl":{"tokens":{"agent":"cbe39ea1-6664-4a1c-a0de-1f2e3d4c5b6a"}}}"#, 1),
            (r#"{"tokens":{"agent":"none"},"id":"cbe39ea1-6664-4a1c-a0de-1f2e3d4c5b6a"}"#, 0),
            (r#"{"type":"string","value":"zdhfd17"}"#, 0),
            (r#"{"password":"${P}","token":null,"list":["token","abcdef17"]}"#, 0),
            (r#"{"password":"unfinished"#, 0),
        ] {
            let written = InterpolatedText::interpolated(text);
            let mut found = LeakCollector::default();
            find(&(0..written.text.len()), &written, &mut found);
            assert_eq!(found.leaks().len(), leaks, "{text}");
        }
    }
}
