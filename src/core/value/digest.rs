//! Content digests such as `sha256:…`.

use crate::value::ValueParseError;

/// The supported algorithms, each with its number of hexadecimal digits.
const ALGORITHMS: [(&str, usize); 3] = [("sha256", 64), ("sha384", 96), ("sha512", 128)];

/// The reason why a digest is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("invalid checksum digest format")]
    Format,
    #[error("unsupported digest algorithm")]
    Algorithm,
    #[error("invalid checksum digest length")]
    Length,
}

/// Validates a digest as opencontainers/go-digest does: a known algorithm, a colon, and the right
/// number of lowercase hexadecimal digits.
pub fn verify(text: &str) -> Result<(), ValueParseError<Reason>> {
    let (name, rest) = text.split_once(':').unwrap_or((text, ""));
    let digits = ALGORITHMS.iter().find(|(known, _)| *known == name).map(|(_, digits)| *digits);
    let (reason, start) = match digits {
        _ if rest.is_empty() => (Reason::Format, 0),
        Some(digits) if rest.len() != digits => (Reason::Length, name.len() + 1),
        Some(_) if is_hexadecimal(rest) => return Ok(()),
        Some(_) => (Reason::Format, name.len() + 1),
        None if looks_like_digest(name, rest) => (Reason::Algorithm, 0),
        None => (Reason::Format, 0),
    };
    Err(ValueParseError::new(reason, start..text.len()))
}

/// Whether `name:rest` could be the digest of some algorithm, such as `md5+b64:Ab0=`.
fn looks_like_digest(name: &str, rest: &str) -> bool {
    let is_word =
        |it: &str| !it.is_empty() && it.bytes().all(|c| matches!(c, b'a'..=b'z' | b'0'..=b'9'));
    name.split(['.', '+', '_', '-']).all(is_word)
        && rest.bytes().all(|it| it.is_ascii_alphanumeric() || b"=_-".contains(&it))
}

/// Whether all characters are lower-case hexadecimal digits.
pub(crate) fn is_hexadecimal(text: &str) -> bool {
    text.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f'))
}

#[cfg(test)]
mod tests {
    use super::verify as check;

    #[test]
    fn digests_need_a_known_algorithm_and_all_their_digits() {
        let hex = "0123456789abcdef".repeat(8);
        let hex256 = &hex[..64];
        let upper = hex[..64].to_uppercase();
        for text in [format!("sha256:{hex256}"), format!("sha512:{hex}")] {
            assert_eq!(check(&text), Ok(()));
        }
        for (text, message) in [
            (String::new(), "invalid checksum digest format"),
            ("sha256:".to_owned(), "invalid checksum digest format"),
            (":abc".to_owned(), "invalid checksum digest format"),
            (format!("sha256:{upper}"), "invalid checksum digest format"),
            ("nginx:1.2".to_owned(), "invalid checksum digest format"),
            ("sha256:abc".to_owned(), "invalid checksum digest length"),
            ("nginx:latest".to_owned(), "unsupported digest algorithm"),
            ("md5+x:ABC=_-".to_owned(), "unsupported digest algorithm"),
        ] {
            assert_eq!(check(&text).map_err(|it| it.to_string()), Err(message.to_owned()));
        }
    }
}
