//! Turns the bytes of a file into text. The [`FileKind`] chooses how.
//!
//! The text never starts with the file's byte order mark. Code that cares about the mark, such as a rule about
//! shells or the writer of a fix, looks for it in the bytes.
//!
//! Text is read as Docker reads a stack file: as UTF-8, or as UTF-16 with a byte order mark. A script in UTF-16 without
//! a mark therefore has no commands. An `env_file` must be UTF-8, but if Compose prints the stack, its comments can
//! have any encoding.

use encoding_rs::{Encoding, UTF_8};

/// The error for a file that is binary, or has an encoding that Docker rejects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line} is not valid text: save the file as UTF-8")]
pub struct NotText {
    /// The first line with a NUL or a replacement character. Starts at 1.
    pub line: usize,
}

/// What a file is to the program that reads it. This decides whether an invalid byte is an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    /// A stack file, or other YAML that a deploy parses. Docker rejects invalid bytes in it.
    Stack,
    /// One of our formats, such as settings, an inventory or a baseline. It is read like a stack file.
    Own,
    /// The `env_file` of a service. Docker accepts NULs in it, but only UTF-8.
    ServiceEnv,
    /// A configuration file of Traefik, which leaves NULs to its parser.
    Traefik,
    /// A file whose reader doesn't mind a comment in Windows-1252, such as a script, an env file that a shell loads,
    /// or `nginx.conf`. Also any file that is only searched for hints.
    ///
    /// Invalid bytes are replaced, so only a binary file is an error. The text is for checking, and must not be
    /// written back. A value that [`has_replaced_bytes`] is unknown.
    Other,
}

impl FileKind {
    /// Decodes a file as UTF-8, or as UTF-16 if it starts with a byte order mark and its kind allows that.
    ///
    /// For most kinds, a NUL is an error. UTF-16 without a mark can be valid UTF-8, but a secret with NULs between its
    /// letters would not be recognized, and so not be masked in output.
    pub fn decode(self, bytes: &[u8]) -> Result<String, NotText> {
        // Docker accepts only UTF-8 in a service's `env_file`. `UTF_8.decode` would switch to UTF-16 at its mark.
        let (text, had_errors) = if self == Self::ServiceEnv {
            UTF_8.decode_with_bom_removal(bytes)
        } else {
            let (text, _, had_errors) = UTF_8.decode(bytes);
            (text, had_errors)
        };

        // Docker accepts NULs in an `env_file`, and Traefik leaves them to its parser.
        let rejects_nul = !matches!(self, Self::ServiceEnv | Self::Traefik);
        let first_nul = rejects_nul.then(|| text.find('\0')).flatten();
        // An `Other` file, such as a script, still works with a comment in Windows-1252.
        let is_invalid = had_errors && self != Self::Other;
        let first_invalid = is_invalid.then(|| text.find(char::REPLACEMENT_CHARACTER)).flatten();
        match first_nul.into_iter().chain(first_invalid).min() {
            Some(offset) => Err(NotText { line: text[..offset].split('\n').count() }),
            None => Ok(text.into_owned()),
        }
    }
}

/// Decodes a file like [`FileKind::Other`], but keeps NULs, for a search that is harmless in a binary file.
pub fn decode_lossy(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// Whether a text has the character that replaces invalid bytes, so that its real bytes are unknown.
pub fn has_replaced_bytes(text: &str) -> bool {
    text.contains(char::REPLACEMENT_CHARACTER)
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
    use super::{FileKind, NotText, decode_lossy};

    #[test]
    fn decodes_utf_8_and_utf_16_with_a_byte_order_mark() {
        for (bytes, text) in [
            (&b"a: \xc3\xa4\n"[..], "a: ä\n"),
            (b"\xef\xbb\xbfa: \xef\xbf\xbd", "a: \u{fffd}"),
            (b"\xff\xfea\0:\0\n\0", "a:\n"),
            (b"\xfe\xff\xd8\x3d\xde\x00", "😀"),
        ] {
            assert_eq!(FileKind::Stack.decode(bytes).as_deref(), Ok(text));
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
            assert_eq!(FileKind::Stack.decode(bytes), Err(NotText { line }), "{bytes:?}");
        }
    }

    #[test]
    fn an_env_file_of_a_service_is_utf_8_and_can_have_nuls() {
        assert_eq!(FileKind::ServiceEnv.decode(b"\xef\xbb\xbfA=\0").as_deref(), Ok("A=\0"));
        assert_eq!(FileKind::ServiceEnv.decode(b"\xff\xfeA\0"), Err(NotText { line: 1 }));
    }

    #[test]
    fn other_files_fail_only_if_they_are_binary() {
        assert_eq!(FileKind::Other.decode(b"\xef\xbb\xbfK\xe4se").as_deref(), Ok("K\u{fffd}se"));
        assert_eq!(FileKind::Other.decode(b"\xe4\n\0"), Err(NotText { line: 2 }));
        assert_eq!(decode_lossy(b"\xef\xbb\xbf\xe4\0"), "\u{fffd}\0");
    }
}
