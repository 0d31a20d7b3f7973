//! The random part of a webhook's URL, as in `https://chat.example.org/hooks/KEY`. Whoever knows it can call the hook.

use memchr::memmem;

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::url_key::is_generated_key;
use crate::secret::userinfo::{is_delimiter, rest_of_url};
use crate::secret::written::InterpolatedText;

/// Finds the keys in the URLs of webhooks, as in `https://chat.example.org/hooks/KEY`.
///
/// Other URLs have random IDs too. So the word "hook" or "webhook" must be in the `name` of the variable, in the word
/// before the URL, in the host, or in the path before the key.
pub(super) fn find(name: Option<&str>, written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    for sign in memmem::find_iter(text.as_bytes(), "://") {
        // In an env file or a config, the name is the word before the URL.
        let before = text[..sign].trim_end_matches(char::is_alphabetic);
        let before = before.trim_end_matches([' ', '=', ':', '"', '\'']);
        let word = before.rsplit([' ', '\n', '/']).next().unwrap_or_default();
        let mut is_hook = name.is_some_and(names_hook) || names_hook(word);

        let host = sign + "://".len();
        let mut parts = rest_of_url(text, host).split(|it| is_delimiter(it) || "?#,;".contains(it));
        let mut start = host;
        for segment in parts.next().unwrap_or_default().split('/') {
            let is_in_path = start > host;
            if is_hook && is_in_path && is_generated_key(segment) {
                let leak = RawLeak {
                    range: start..start + segment.len(),
                    kind: LeakKind::Token { provider: "webhook", kind: "webhook key" },
                    name: name.map(str::to_owned),
                    gravity: LeakSeverity::Major,
                    certainty: SecretCertainty::Medium,
                };
                found.add(written, leak);
            }
            is_hook |= names_hook(segment);
            start += segment.len() + 1;
        }
    }
}

fn names_hook(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let mut words = text.split(|it: char| !it.is_ascii_alphabetic());
    words.any(|it| matches!(it, "hook" | "hooks") || it.contains("webhook"))
}
