//! Percent-encoding of paths.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// All ASCII characters except `/` and the unreserved characters of RFC 3986.
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'/');

/// Percent-encodes a path for use in a URI.
pub(super) fn encoded(path: &str) -> String {
    utf8_percent_encode(path, ESCAPED).to_string()
}

#[cfg(test)]
mod tests {
    use super::encoded;

    #[test]
    fn encodes_reserved_and_non_ascii_characters() {
        assert_eq!(encoded("a-b/ö c#d?.yml"), "a-b/%C3%B6%20c%23d%3F.yml");
    }
}
