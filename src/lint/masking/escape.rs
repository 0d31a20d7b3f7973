//! Escapes characters that could control a terminal or reverse the direction of a line.

use std::borrow::Cow;
use std::fmt::Write;
use std::io;

use serde::Serialize;

/// Replaces control and invisible characters, including line breaks, with escapes such as `\u{1b}`.
pub fn escape_control_chars(text: &str) -> Cow<'_, str> {
    if text.chars().all(|it| !is_dangerous(it)) {
        return Cow::Borrowed(text);
    }
    let mut safe = String::with_capacity(text.len() + 8);
    for c in text.chars() {
        push(&mut safe, c);
    }
    Cow::Owned(safe)
}

/// Like [`escape_control_chars`], for a text whose line breaks stay.
pub fn escape_within_lines(text: &str) -> String {
    text.split('\n').map(escape_control_chars).collect::<Vec<_>>().join("\n")
}

/// Appends a character, escaped if it is dangerous.
pub fn push(text: &mut String, c: char) {
    if is_dangerous(c) {
        // Writing to a string cannot fail.
        let _ = write!(text, "\\u{{{:x}}}", u32::from(c));
    } else {
        text.push(c);
    }
}

/// Writes indented JSON in which all control characters are escaped, including those that JSON
/// allows.
pub fn write_json(out: &mut dyn io::Write, value: &impl Serialize) -> io::Result<()> {
    // `BufWriter` never splits a write, so the inner writer only sees complete characters.
    let mut out = io::BufWriter::with_capacity(1 << 16, ControlEscaper(out));
    serde_json::to_writer_pretty(&mut out, value)?;
    out.into_inner().map(drop).map_err(io::IntoInnerError::into_error)
}

/// A writer that escapes U+007F to U+009F in JSON. Each write must consist of complete characters.
struct ControlEscaper<'a>(&'a mut dyn io::Write);

impl io::Write for ControlEscaper<'_> {
    /// Passes JSON on with the control characters U+007F to U+009F escaped. JSON allows them, but a terminal could obey
    /// them.
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut done = 0;
        // In UTF-8, U+007F is the byte `7f`, and U+0080 to U+009F are `c2` followed by their number.
        for at in memchr::memchr2_iter(0x7f, 0xc2, bytes) {
            let (number, length) = match bytes[at..] {
                [0x7f, ..] => (0x7f, 1),
                [_, number @ 0x80..=0x9f, ..] => (number, 2),
                _ => continue,
            };
            self.0.write_all(&bytes[done..at])?;
            write!(self.0, "\\u{number:04x}")?;
            done = at + length;
        }

        self.0.write_all(&bytes[done..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

/// Returns whether a character is a control character, is invisible, or changes the text direction.
pub fn is_dangerous(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
        || c == '\u{feff}'
}

#[cfg(test)]
mod tests {
    use super::{escape_control_chars, write_json};

    #[test]
    fn escapes_control_characters() {
        assert_eq!(escape_control_chars("a\u{1b}[2Jb"), "a\\u{1b}[2Jb");
        assert_eq!(escape_control_chars("a\u{202e}b\u{9b}c\rd"), "a\\u{202e}b\\u{9b}c\\u{d}d");
        assert_eq!(escape_control_chars("größe → 東京"), "größe → 東京");
    }

    #[test]
    fn json_escapes_all_control_characters() {
        let text = "a\u{7f}b\u{9b}2J\u{1b}é\u{a0}";
        let mut out = Vec::new();
        write_json(&mut out, &text).expect("a list takes everything");
        let json = String::from_utf8(out).expect("JSON is a text");
        assert_eq!(json, "\"a\\u007fb\\u009b2J\\u001bé\u{a0}\"");
        assert_eq!(serde_json::from_str::<String>(&json).expect("JSON"), text);
    }

    #[test]
    fn json_escapes_characters_across_buffer_boundaries() {
        let texts: Vec<String> = (0..700).chain([70_000]).map(|it| "\u{9b}".repeat(it)).collect();
        let mut out = Vec::new();
        write_json(&mut out, &texts).expect("a list takes everything");
        assert!(out.is_ascii());
        assert_eq!(serde_json::from_slice::<Vec<String>>(&out).expect("JSON"), texts);
    }
}
