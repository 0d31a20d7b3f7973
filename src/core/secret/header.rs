//! Credentials of `Authorization` headers.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::name::NameSensitivity;
use crate::secret::url_key::is_generated_key;
use crate::secret::value::classify_credential;
use crate::secret::written::InterpolatedText;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use memchr::memmem::Finder;
use std::ops::Range;
use std::sync::LazyLock;

/// The schemes of an `Authorization` header that are followed by one credential.
const SCHEMES: [&str; 4] = ["basic", "bearer", "token", "apikey"];

/// The minimum length of a header with a credential, in bytes.
const SHORTEST: usize = "Authorization:token ".len();

/// Searchers for the common spellings of the header's name.
static NAMES: LazyLock<[Finder<'static>; 3]> =
    LazyLock::new(|| ["Authorization", "authorization", "AUTHORIZATION"].map(Finder::new));

/// Finds the credentials of `Authorization` headers anywhere in a text, as in `curl -H 'Authorization: Bearer TOKEN'`.
pub(super) fn find(written: &InterpolatedText, found: &mut LeakCollector) {
    /// The most bytes of spaces and punctuation, such as `": "`, between the header's name and its value.
    const MAX_GAP: usize = 7;

    let text: &str = &written.text;
    if text.len() < SHORTEST {
        return;
    }

    for finder in &*NAMES {
        for at in finder.find_iter(text.as_bytes()) {
            let from = at + finder.needle().len();
            let rest = &text[from..];
            let gap = rest.find(|it: char| !is_between(it)).unwrap_or(rest.len());
            let value = &rest[gap..];
            // Without a scheme such as `Bearer`, the word may be prose, as in "Authorization by roles".
            if (1..=MAX_GAP).contains(&gap) && split_scheme(value).is_some() {
                // The value ends with its line, or with the string that it is in.
                let line = value.split(['"', '\'', '\n', '\\', '`']).next();
                let end = from + gap + line.unwrap_or_default().len();
                find_scheme("Authorization", from + gap..end, written, found);
            }
        }
    }
}

/// Splits a value into its scheme, in lower case, and the rest. In a list of headers, the space can be URL-encoded.
pub(super) fn split_scheme(value: &str) -> Option<(&'static str, &str)> {
    let starts_value =
        |it: &&str| value.get(..it.len()).is_some_and(|head| head.eq_ignore_ascii_case(it));
    let scheme = SCHEMES.into_iter().find(starts_value)?;
    let rest = [" ", "%20", "+"].iter().find_map(|it| value[scheme.len()..].strip_prefix(it))?;
    Some((scheme, rest.trim_start_matches(' ')))
}

/// Finds the keys in a list such as `x-team=KEY,x-dataset=shop`, if the `name` of its variable says that it has headers.
///
/// Each vendor has its own header, so a random value counts unless its header is named like an identifier.
pub(super) fn find_in_list(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    if !["HEADERS", "headers", "HEADER"].iter().any(|it| name.ends_with(it)) {
        return;
    }

    let mut start = range.start;
    for item in written.text[range.clone()].split([',', ';', '\n']) {
        let end = start + item.trim_end().len();
        start += item.len() + 1;
        let Some((header, value)) = item.split_once(['=', ':']) else { continue };
        let header = header.trim().to_ascii_lowercase();
        let value = value.trim();

        let is_identifier =
            ["id", "tenant", "project", "version"].iter().any(|it| header.ends_with(it));
        if !is_identifier && is_generated_key(value) {
            let leak = RawLeak {
                range: end - value.len()..end,
                kind: LeakKind::Authorization,
                name: Some(name.to_owned()),
                gravity: LeakSeverity::Major,
                certainty: SecretCertainty::Medium,
            };
            found.add(written, leak);
        }
    }
}

fn is_between(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, ':' | '=' | '"' | '\'' | '>')
}

/// Finds the credential of a value such as `Basic dXNlcjp3b3Jk`.
///
/// `range` is the value in `written`, and `name` is the header, variable or label that has it. The first word
/// is an HTTP authentication scheme, and only the word after it is reported.
pub(super) fn find_scheme(
    name: &str,
    range: Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let value = &written.text[range.clone()];
    let Some((scheme, rest)) = split_scheme(value) else { return };
    let credential = rest.split_whitespace().next().unwrap_or_default();
    // The next header of a list follows a comma.
    let credential = credential.split([',', ';']).next().unwrap_or_default();
    let credential = credential.trim_end_matches(['"', '\'']);

    let gravity = match scheme {
        "basic" => is_user_and_password(credential).then_some(LeakSeverity::Major),
        // These tokens have no format to check, so one shorter than 8 bytes is not reported.
        "bearer" | "token" | "apikey" if credential.len() >= 8 => {
            classify_credential(credential, NameSensitivity::Secret)
        }
        _ => None,
    };

    // Outside an `Authorization` header, a lowercase word is prose, as in `token authentication`.
    let is_word = credential.bytes().all(|it| it.is_ascii_lowercase());
    if let Some(gravity) = gravity
        && (!is_word || name == "Authorization")
    {
        let start = range.end - rest.trim_start().len();
        let range = start..start + credential.len();
        let kind = LeakKind::Authorization;
        let certainty = SecretCertainty::High;
        found
            .add(written, RawLeak { range, kind, name: Some(name.to_owned()), gravity, certainty });
    }
}

/// Whether the text is `user:password` in base64.
pub(super) fn is_user_and_password(text: &str) -> bool {
    let text = text.replace("%2B", "+").replace("%2F", "/").replace("%3D", "=").replace("%3d", "=");
    let Ok(plain) = STANDARD.decode(text) else { return false };
    let colon = plain.iter().position(|it| *it == b':');
    colon.is_some_and(|at| at + 1 < plain.len()) && plain.iter().all(|it| (32..127).contains(it))
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;
    use base64::Engine;
    use base64::engine::general_purpose::STANDARD;

    fn count(text: &str) -> usize {
        let mut found = LeakCollector::default();
        find(&InterpolatedText::interpolated(text), &mut found);
        found.leaks().len()
    }

    #[test]
    fn finds_credentials_in_headers() {
        let basic = STANDARD.encode("svc:word17");
        assert_eq!(count(&format!("Authorization: Basic {basic}")), 1);
        assert_eq!(count(&format!("proxy_set_header Authorization \"Basic {basic}\";")), 1);
        assert_eq!(count("curl -H 'authorization: Bearer abcdef0123456789' http://h"), 1);
        for quiet in [
            "Authorization: Bearer ${TOKEN}",
            "Authorization: Bearer $$TOKEN",
            "Authorization: Basic realm",
            "Authorization by roles",
        ] {
            assert_eq!(count(quiet), 0, "{quiet}");
        }
    }
}
