//! Decides which secrets are also masked where a stack repeats them, for example under a harmless name.

use std::ops::Range;

use crate::secret::leak::LeakSeverity;
use crate::secret::name::NameSensitivity;
use crate::secret::unmistakable::is_unmistakable;
use crate::secret::value::classify_credential;

/// The lengths, in bytes, of the secrets that are searched for. Shorter ones would match by chance.
const LENGTHS: Range<usize> = 6..257;

/// A secret of at least this many bytes is not an ordinary word.
const MIN_PASSPHRASE: usize = 16;

/// Whether another occurrence of a secret would reveal it. This is false for common words such as `postgres`, where
/// masking every occurrence would reveal more.
pub fn is_distinctive(secret: &str) -> bool {
    if !LENGTHS.contains(&secret.len()) {
        return false;
    }
    match classify_credential(secret, NameSensitivity::Password) {
        Some(LeakSeverity::Major) => true,
        Some(LeakSeverity::Minor) => secret.contains(char::is_alphabetic) && !may_be_word(secret),
        Some(LeakSeverity::Placeholder) | None => false,
    }
}

/// Whether a secret could also be an ordinary word or a name.
pub(crate) fn may_be_word(secret: &str) -> bool {
    secret.len() < MIN_PASSPHRASE
        && secret.chars().all(|it| it.is_alphabetic() || "-_".contains(it))
}

/// Whether a match in `text` repeats a secret. A word does not count inside a key, a path or a hostname: the password
/// `harbor` is unrelated to `/srv/harbor`.
pub(crate) fn is_repetition(text: &str, range: Range<usize>) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || "/._-".contains(it);
    let is_embedded = text[..range.start].ends_with(is_in_name)
        || text[range.end..].starts_with(|it| is_in_name(it) || it == ':');
    let secret = &text[range];
    !is_embedded || !may_be_word(secret) || is_unmistakable(secret)
}
