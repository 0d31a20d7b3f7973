//! Turns the bytes of a file into text.
//!
//! The text never starts with the file's byte order mark. Code that cares about the mark, such as a rule about
//! shells or the writer of a fix, looks for it in the bytes.

use encoding_rs::{Encoding, UTF_8};

/// The error for a file that is binary, or has an encoding that Docker rejects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line} is not valid text: save the file as UTF-8")]
pub struct NotText {
    /// The first line with a NUL or a replacement character. Starts at 1.
    pub line: usize,
}

/// Decodes a file as Docker decodes a stack file: as UTF-8, or as UTF-16 if it starts with a byte order mark.
///
/// A NUL is an error too. UTF-16 without a mark can be valid UTF-8, and masks can't find a secret between its NULs.
pub fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let (text, _, had_errors) = UTF_8.decode(bytes);
    let first_fault =
        if had_errors { text.find(['\0', char::REPLACEMENT_CHARACTER]) } else { text.find('\0') };
    match first_fault {
        Some(offset) => Err(NotText { line: text[..offset].split('\n').count() }),
        None => Ok(text.into_owned()),
    }
}

/// Like [`decode`], but keeps NULs and replaces invalid bytes with U+FFFD. A shell or nginx doesn't mind a comment in
/// Latin-1.
pub fn decode_lossy(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// Decodes a file that must be UTF-8, such as an `env_file`. It can have NULs.
pub fn decode_utf8(bytes: &[u8]) -> Option<String> {
    let (text, had_errors) = UTF_8.decode_with_bom_removal(bytes);
    (!had_errors).then(|| text.into_owned())
}

/// Whether a file starts with the byte order mark of UTF-8 or UTF-16.
pub fn has_byte_order_mark(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_some()
}

/// Returns the byte order mark of UTF-8 if a file starts with it, and otherwise an empty string.
pub fn utf8_mark(bytes: &[u8]) -> &'static str {
    const MARK: &str = "\u{feff}";
    if bytes.starts_with(MARK.as_bytes()) { MARK } else { "" }
}

#[cfg(test)]
mod tests {
    use super::{NotText, decode, decode_lossy, decode_utf8};

    #[test]
    fn decodes_utf_8_and_utf_16_with_a_byte_order_mark() {
        for (bytes, text) in [
            (&b"a: \xc3\xa4\n"[..], "a: ä\n"),
            (b"\xef\xbb\xbfa: \xef\xbf\xbd", "a: \u{fffd}"),
            (b"\xff\xfea\0:\0\n\0", "a:\n"),
            (b"\xfe\xff\xd8\x3d\xde\x00", "😀"),
        ] {
            assert_eq!(decode(bytes).as_deref(), Ok(text));
        }
    }

    #[test]
    fn errors_include_the_line() {
        for (bytes, line) in [
            (&b"a: b\nc: \xe4\n"[..], 2),
            (b"\xef\xbf\xbd\n\n\0", 3),
            (b"\x7fELF\0", 1),
            (b"a\0:\0", 1),
            (b"\0a\0:", 1),
            (b"\xff\xfea\0\n\0\0", 2),
            (b"\xff\xfe\x00\xd8", 1),
            (b"\xff\xfe\0\0a\0\0\0", 1),
        ] {
            assert_eq!(decode(bytes), Err(NotText { line }), "{bytes:?}");
        }
    }

    #[test]
    fn the_other_decoders_drop_the_mark_too() {
        assert_eq!(decode_lossy(b"\xef\xbb\xbfK\xe4se"), "K\u{fffd}se");
        assert_eq!(decode_utf8(b"\xef\xbb\xbfA=\0").as_deref(), Some("A=\0"));
        assert_eq!(decode_utf8(b"\xff\xfeA\0"), None);
    }
}
