//! Credentials in base64 values, which are decoded once and then checked.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::header::is_user_and_password;
use crate::secret::json;
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::segments::segments;
use crate::secret::written::InterpolatedText;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::ops::Range;

/// Reports a base64 value that decodes to `user:password` or to JSON with a credential.
pub(super) fn find(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    /// The lengths in bytes of the values that are worth decoding.
    const LENGTHS: Range<usize> = 8..64 * 1024;
    /// Shorter values leave little room for a JSON object with a key and a credential.
    const MIN_JSON_LENGTH: usize = 24;

    let value = &written.text[range.clone()];
    let is_base64 = LENGTHS.contains(&value.len())
        && value.bytes().all(|it| it.is_ascii_alphanumeric() || b"+/=".contains(&it));
    if !is_base64 {
        return;
    }

    // Any text can have a colon, so it counts as a login only under a name such as `REGISTRY_AUTH`.
    let has_auth_name = segments(name).iter().any(|it| it == "auth" || it == "basicauth");
    let is_login = has_auth_name && is_user_and_password(value);
    if is_login || (value.len() >= MIN_JSON_LENGTH && holds_credentials(value)) {
        let gravity = LeakSeverity::Major;
        let certainty = SecretCertainty::High;
        let range = range.clone();
        let name = Some(name.to_owned());
        found.add(written, RawLeak { range, kind: LeakKind::Named, name, gravity, certainty });
    }
}

fn holds_credentials(value: &str) -> bool {
    let Ok(bytes) = STANDARD.decode(value) else { return false };
    let Ok(text) = String::from_utf8(bytes) else { return false };
    let mut inner = LeakCollector::default();
    let is_json = json::find(&(0..text.len()), &InterpolatedText::plain(&text), &mut inner);
    is_json && (!inner.is_empty() || text.contains("\"auth\"") || text.contains("PRIVATE KEY"))
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD;

    #[test]
    fn decodes_base64_values() {
        for (name, plain, leaks) in [
            ("CONFIG", r#"{"db":{"password":"word1717"}}"#, 1),
            ("REGISTRY_AUTH", "user:word1717", 1),
            ("CONFIG", r#"{"db":{"host":"database"}}"#, 0),
            ("CONFIG", "nothing of interest in here", 0),
        ] {
            let text = STANDARD.encode(plain);
            let mut found = LeakCollector::default();
            find(name, &(0..text.len()), &InterpolatedText::interpolated(&text), &mut found);
            assert_eq!(found.leaks().len(), leaks, "{plain}");
        }
    }
}
