//! Keys in URLs that have no name: in place of the user, as in `redis://KEY@cache`, or in the path or the query.

use std::ops::Range;

use memchr::memmem;

use crate::secret::strength::looks_random;
use crate::secret::userinfo::rest_of_url;

/// The minimum length in bytes of a key that is masked.
const MIN_MASKED: usize = 12;

/// The minimum length in bytes of a key that is reported.
const MIN_REPORTED: usize = 16;

/// The minimum length in bytes of a token, which is reported with any scheme.
const MIN_TOKEN: usize = 20;

/// The characters between the words of a user name, or between the parts of a key.
const SEPARATORS: [char; 4] = ['-', '_', '.', '%'];

/// The schemes of Azure's storage, whose user is the name of a container or the ID of a workspace.
const WITH_CONTAINER: [&str; 4] = ["abfs", "abfss", "wasb", "wasbs"];

/// A user name that has no password after it, and so might be a key.
pub(super) struct LoneUser<'a> {
    pub(super) range: Range<usize>,
    name: &'a str,
    /// The last word of the scheme in lower case, such as `https` for `git+https`.
    scheme: String,
}

impl<'a> LoneUser<'a> {
    /// Returns the user of the URL whose `@` is at byte `at`. An empty password, as in `KEY:@host`, counts as none.
    pub(super) fn before(text: &'a str, at: usize) -> Option<Self> {
        let login = text[..at].strip_suffix(':').unwrap_or(&text[..at]);
        let start = login.trim_end_matches(|it: char| {
            it.is_ascii_alphanumeric() || SEPARATORS.contains(&it) || "+=".contains(it)
        });
        let mut words = start.strip_suffix("://")?.rsplit(|it: char| !it.is_ascii_alphanumeric());
        let scheme = words.next()?.to_ascii_lowercase();
        if WITH_CONTAINER.contains(&scheme.as_str()) {
            return None;
        }
        Some(Self { range: start.len()..login.len(), name: &login[start.len()..], scheme })
    }

    /// Whether no output may show it. HTTP has little use for a user without a password, so a digit is enough there.
    pub(super) fn might_be_key(&self) -> bool {
        let has_digit = self.name.contains(|it: char| it.is_ascii_digit());
        self.name.len() >= MIN_MASKED && ((self.is_http() && has_digit) || is_generated(self.name))
    }

    /// Whether it deserves a finding. Sentry's HTTP addresses and those of Ethereum's nodes have public keys.
    pub(super) fn is_secret_key(&self) -> bool {
        let can_be_public = self.is_http() || matches!(&*self.scheme, "enode" | "enrtree");
        self.is_token()
            || (!can_be_public && self.name.len() >= MIN_REPORTED && is_generated(self.name))
    }

    /// Whether it is long and random in both letter cases, as in `discord://TOKEN@channel`. Public keys have one case.
    fn is_token(&self) -> bool {
        let is_mixed =
            self.name.contains(char::is_lowercase) && self.name.contains(char::is_uppercase);
        self.name.len() >= MIN_TOKEN && is_mixed && looks_random(self.name)
    }

    fn is_http(&self) -> bool {
        matches!(&*self.scheme, "http" | "https")
    }
}

/// Returns the byte ranges of the generated words in the paths and queries of URLs, as in `https://HOST/push/KEY`.
/// Many are only IDs, so they are masked, but not reported.
pub(super) fn in_paths_and_queries(text: &str) -> Vec<Range<usize>> {
    let is_separator =
        |it: char| it.is_ascii() && !it.is_ascii_alphanumeric() && !"-_%+".contains(it);
    let mut found = Vec::new();
    for sign in memmem::find_iter(text.as_bytes(), "://") {
        let host = sign + "://".len();
        let url = rest_of_url(text, host);
        let Some(mut start) = url.find(['/', '?']) else { continue };
        for word in url[start..].split(is_separator) {
            if might_be_key_in_url(word) && !is_content_hash(word, &url[..start]) {
                found.push(host + start..host + start + word.len());
            }
            start += word.len() + 1;
        }
    }
    found
}

fn might_be_key_in_url(word: &str) -> bool {
    if word.len() < MIN_REPORTED {
        return false;
    }
    // A key in Base64 has `+`, or escapes such as `%2F`. Escaped prose has many short words instead.
    let joined = word.replace("%20", "-").replace(['%', '+'], "");
    // A key without digits changes its letter case far more often than a name in camel case does.
    let case_changes = word
        .as_bytes()
        .windows(2)
        .filter(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase());
    is_generated_key(&joined) || (word.len() >= MIN_TOKEN && case_changes.count() * 5 > word.len())
}

/// Whether a word is a commit or a digest, given the part of its URL `before` it. A reviewer needs to see those.
fn is_content_hash(word: &str, before: &str) -> bool {
    const LEADS: [&str; 8] =
        ["/archive/", "/blob/", "/commit/", "/raw/", "/tree/", ".git#", "ref=", "sha256:"];

    let is_hash = matches!(word.len(), 40 | 64) && word.bytes().all(|it| it.is_ascii_hexdigit());
    is_hash
        && (LEADS.iter().any(|it| before.ends_with(it))
            || before.starts_with("raw.githubusercontent.com/"))
}

/// Whether a segment of a path or the value of a header is a random key, unlike `order-created-v2` or a number.
pub(super) fn is_generated_key(text: &str) -> bool {
    let is_plain = text.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_=".contains(&it));
    if text.len() < MIN_REPORTED || !is_plain || !text.contains(char::is_alphabetic) {
        return false;
    }

    // A name has its digits at the end of a word, as in `paymentNotifications2024`.
    let is_long_and_mixed = |word: &str| {
        let stem = word.trim_end_matches(|it: char| it.is_ascii_digit());
        word.len() >= MIN_REPORTED && stem.matches(|it: char| it.is_ascii_digit()).count() > 1
    };
    looks_random(text) && (is_generated(text) || text.split(SEPARATORS).any(is_long_and_mixed))
}

/// Whether a text is hexadecimal, a UUID, or has a random part, unlike `reporting-readonly-2024`.
fn is_generated(text: &str) -> bool {
    let parts = || text.split(SEPARATORS);
    let hexadecimal = parts().filter(|part| part.bytes().all(|it| it.is_ascii_hexdigit()));
    hexadecimal.map(str::len).sum::<usize>() >= MIN_REPORTED || parts().any(alternates_with_digits)
}

/// Whether a word alternates between letters and digits more often than a name such as `s3backup2024` does.
fn alternates_with_digits(word: &str) -> bool {
    const MIN_SWITCHES: usize = 5;

    let pairs = word.as_bytes().windows(2);
    let switches = pairs.filter(|it| it[0].is_ascii_digit() != it[1].is_ascii_digit()).count();
    word.len() >= MIN_MASKED && switches >= MIN_SWITCHES
}
