//! Logins that no output shows, although they are too uncertain or too harmless for a finding.

use std::ops::Range;

use memchr::memmem;

use crate::secret::directives;
use crate::secret::header::split_scheme;
use crate::secret::url_key::{LoneUser, in_paths_and_queries};

/// The minimum length in bytes of the credential in a header.
const MIN_CREDENTIAL: usize = 4;

/// The most bytes of a credential that are examined.
const MAX_CREDENTIAL: usize = 4096;

/// Returns the byte ranges to mask for the keys in URLs, the passwords in directives such as `requirepass`, and the
/// credentials in `Authorization` headers.
pub(super) fn in_text(text: &str) -> Vec<Range<usize>> {
    let bytes = text.as_bytes();
    // A user without a password can be a key, as in `redis://KEY@cache`.
    let users = memchr::memchr_iter(b'@', bytes).filter_map(|at| LoneUser::before(text, at));
    let mut found: Vec<_> = users.filter(LoneUser::might_be_key).map(|it| it.range).collect();
    found.extend(in_paths_and_queries(text));
    found.extend(directives::passwords(text));

    // Without the first letter, one search finds both `Authorization` and `authorization`.
    for name in ["uthorization", "UTHORIZATION"] {
        for at in memmem::find_iter(bytes, name) {
            let value = text[at + name.len()..].trim_start_matches([' ', ':', '=', '"', '\'']);
            found.extend(credential(text, text.len() - value.len()));
        }
    }
    found
}

/// Returns the byte range of the credential in a value, if its `name` is that of an `Authorization` header.
pub(super) fn in_header(name: &str, value: &str) -> Option<Range<usize>> {
    let range = credential(value, 0)?;
    name.to_ascii_lowercase().ends_with("authorization").then_some(range)
}

/// Returns the credential after the scheme that starts at byte `at`.
fn credential(text: &str, at: usize) -> Option<Range<usize>> {
    let (_, rest) = split_scheme(&text[at..])?;

    let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || b"-._~+/=:%".contains(byte);
    let length = rest.bytes().take(MAX_CREDENTIAL).take_while(is_part).count();
    // As in "authorization token expired".
    let is_prose = text[..at].ends_with("n ")
        && rest[..length].trim_end_matches(['.', ':']).bytes().all(|it| it.is_ascii_lowercase());

    let start = text.len() - rest.len();
    (length >= MIN_CREDENTIAL && !is_prose).then_some(start..start + length)
}
