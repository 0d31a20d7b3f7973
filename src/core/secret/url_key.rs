//! Keys that take the place of the user in a URL, as in `redis://KEY@cache`.

use std::ops::Range;

use crate::secret::strength::looks_random;

/// The minimum length in bytes of a key that is masked.
const MIN_MASKED: usize = 12;

/// The minimum length in bytes of a key that is reported.
const MIN_REPORTED: usize = 16;

/// The minimum length in bytes of a token, which is reported with any scheme.
const MIN_TOKEN: usize = 20;

/// The characters between the words of a user name, or between the parts of a key.
const SEPARATORS: [char; 4] = ['-', '_', '.', '%'];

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
        Some(Self { range: start.len()..login.len(), name: &login[start.len()..], scheme })
    }

    /// Whether no output may show it. HTTP has little use for a user without a password, so a digit is enough there.
    pub(super) fn might_be_key(&self) -> bool {
        let has_digit = self.name.contains(|it: char| it.is_ascii_digit());
        self.name.len() >= MIN_MASKED && (self.is_http() && has_digit || is_generated(self.name))
    }

    /// Whether it deserves a finding. Sentry's HTTP addresses and those of Ethereum's nodes have public keys.
    pub(super) fn is_secret_key(&self) -> bool {
        let can_be_public = self.is_http() || matches!(&*self.scheme, "enode" | "enrtree");
        self.is_token()
            || !can_be_public && self.name.len() >= MIN_REPORTED && is_generated(self.name)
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
    hexadecimal.map(str::len).sum::<usize>() >= MIN_REPORTED || parts().any(is_random)
}

/// Whether a word alternates between letters and digits more often than a name such as `s3backup2024` does.
fn is_random(word: &str) -> bool {
    const MIN_SWITCHES: usize = 5;

    let pairs = word.as_bytes().windows(2);
    let switches = pairs.filter(|it| it[0].is_ascii_digit() != it[1].is_ascii_digit()).count();
    word.len() >= MIN_MASKED && switches >= MIN_SWITCHES
}
