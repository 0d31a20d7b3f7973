//! Parses the files listed in `env_file`.

use std::io;
use std::ops::Range;

use crate::source::utf8_mark;
use crate::value::{Refusal, ValueParseError};

/// Docker rejects lines of this many bytes or more.
const LONGEST_LINE: usize = 1 << 16;
/// The most lines that are read. The variables of so many do not fit into a service.
const MAX_LINES: usize = 100_000;

/// A variable in an env file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    /// The raw value after the first `=`, including any quotes. If there is no `=`, Docker takes
    /// the value from the environment, and omits the variable if it is unset there.
    pub value: Option<String>,
    /// The 1-based line number.
    pub line: usize,
    /// The byte range in the file, from the name to the end of the value.
    pub range: Range<usize>,
}

/// The reason why Docker rejects a line. The message repeats the line, so it can contain a secret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// The line has 64 KiB or more.
    #[error("bufio.Scanner: token too long")]
    TooLong,
    /// The line is not valid UTF-8. `bytes` is formatted as in Go: `[65 61 255]`.
    #[error("invalid utf8 bytes at line {line}: {bytes}")]
    NotUtf8 { line: usize, bytes: String },
    #[error("no variable name on line '{line}'")]
    NoName { line: String },
    #[error("variable '{name}' contains whitespaces")]
    BlankInName { name: String },
}

impl Reason {
    /// Returns the part of the line that Docker's message repeats.
    pub fn repeated(&self) -> Option<&str> {
        match self {
            Self::TooLong => None,
            Self::NotUtf8 { bytes: text, .. }
            | Self::NoName { line: text }
            | Self::BlankInName { name: text } => Some(text),
        }
    }
}

/// The line for which Docker rejects an env file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLine {
    pub reason: Reason,
    /// Docker's message without the file name, and the byte range in the file.
    pub refusal: Refusal,
    /// The 1-based line number.
    pub line: usize,
}

impl BadLine {
    fn new(misfit: ValueParseError<Reason>, line: usize) -> Self {
        Self { reason: misfit.reason.clone(), refusal: misfit.into(), line }
    }
}

/// Returns the content of an env file, or the error of a file that is too large if it has more than
/// 100,000 lines.
pub fn within_limit(file: Vec<u8>) -> io::Result<Vec<u8>> {
    if memchr::memchr_iter(b'\n', &file).nth(MAX_LINES).is_some() {
        let text = "longer than the 100,000 lines that are read";
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, text));
    }
    Ok(file)
}

/// Returns the variables in file order. Duplicates are included, and the last one takes effect.
///
/// Ranges start after a byte order mark, as the decoded text of the file does.
pub fn parse(file: &[u8]) -> Result<Vec<Variable>, BadLine> {
    let mut variables = Vec::new();
    let mark = utf8_mark(file).len();
    let mut start = 0;
    for (bytes, line) in file.split(|it| *it == b'\n').zip(1..) {
        let skipped = if line == 1 { mark } else { 0 };
        let variable = read_line(bytes, skipped, line, start);
        variables.extend(variable.map_err(|it| BadLine::new(it, line))?);
        start += bytes.len() - skipped + 1;
    }
    Ok(variables)
}

/// Reads a line without its LF, which begins at byte `start` of the file. Returns `None` for a
/// comment or a blank line.
///
/// This follows the Docker client's rules for `env_file`: the value is everything after the first `=`, including
/// quotes and trailing spaces. A line with only a name has no value. `line` is the line's number, counted from 1.
/// The first `skipped` bytes are a byte order mark, which Docker only drops after it has checked the line.
fn read_line(
    bytes: &[u8],
    skipped: usize,
    line: usize,
    start: usize,
) -> Result<Option<Variable>, ValueParseError<Reason>> {
    if bytes.len() >= LONGEST_LINE {
        return Err(ValueParseError::new(Reason::TooLong, start..start + bytes.len() - skipped));
    }

    let bytes = bytes.strip_suffix(b"\r").unwrap_or(bytes);
    let end = start + bytes.len() - skipped;
    let text = str::from_utf8(bytes).map_err(|_| {
        ValueParseError::new(Reason::NotUtf8 { line, bytes: numbers(bytes) }, start..end)
    })?;
    let content = text[skipped..].trim_start();

    let range = end - content.len()..end;
    let (name, value) =
        content.split_once('=').map_or((content, None), |(name, value)| (name, Some(value)));

    match content.chars().next() {
        None | Some('#') => Ok(None),
        Some('=') => Err(ValueParseError::new(Reason::NoName { line: content.to_owned() }, range)),
        _ if name.contains([' ', '\t']) => {
            let reason = Reason::BlankInName { name: name.to_owned() };
            Err(ValueParseError::new(reason, range.start..range.start + name.len()))
        }
        _ => Ok(Some(Variable {
            name: name.to_owned(),
            value: value.map(str::to_owned),
            line,
            range,
        })),
    }
}

/// Formats bytes as Go does: `[65 61 255]`.
fn numbers(bytes: &[u8]) -> String {
    let numbers: Vec<String> = bytes.iter().map(ToString::to_string).collect();
    format!("[{}]", numbers.join(" "))
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn lines_become_variables_with_raw_values() {
        for (file, expected) in [
            ("A=b\nB=c d\n", &[("A", Some("b")), ("B", Some("c d"))][..]),
            ("A=\"b\"\nB='c'", &[("A", Some("\"b\"")), ("B", Some("'c'"))]),
            ("   A=b  \n\tB=c\t\r\n", &[("A", Some("b  ")), ("B", Some("c\t"))]),
            ("A\nB=", &[("A", None), ("B", Some(""))]),
            ("A=a\\nb", &[("A", Some("a\\nb"))]),
            ("A=\"one\ntwo\"", &[("A", Some("\"one")), ("two\"", None)]),
            ("\u{feff}A=b", &[("A", Some("b"))]),
            ("\u{feff}# x\n\n  # y\nA=b", &[("A", Some("b"))]),
            ("A=1\n\u{feff}B=2", &[("A", Some("1")), ("\u{feff}B", Some("2"))]),
            ("A=b\0c", &[("A", Some("b\0c"))]),
            ("A=b=c== # d", &[("A", Some("b=c== # d"))]),
            ("a.b=1\n1A=3\nÄ=4", &[("a.b", Some("1")), ("1A", Some("3")), ("Ä", Some("4"))]),
            ("A\u{a0}B=c", &[("A\u{a0}B", Some("c"))]),
            ("\u{a0}A=b", &[("A", Some("b"))]),
            ("", &[]),
        ] {
            let found = parse(file.as_bytes()).expect(file);
            let pairs: Vec<_> =
                found.iter().map(|it| (it.name.as_str(), it.value.as_deref())).collect();
            assert_eq!(pairs, expected);
        }
    }

    #[test]
    fn variables_have_a_line_and_a_byte_range() {
        let found = parse("# é\r\n  A=b\r\nB".as_bytes()).expect("a file");
        let places: Vec<_> = found.iter().map(|it| (it.line, it.range.clone())).collect();
        assert_eq!(places, [(2, 8..11), (3, 13..14)]);

        let found = parse("\u{feff}A=b\nB".as_bytes()).expect("a file");
        assert_eq!((found[0].range.clone(), found[1].range.clone()), (0..3, 4..5));
    }

    #[test]
    fn invalid_lines_produce_dockers_error() {
        for (file, message, line, range) in [
            (&b"export A=b"[..], "variable 'export A' contains whitespaces", 1, 0..8),
            (b"A=1\nB C=2", "variable 'B C' contains whitespaces", 2, 4..7),
            (b"A: b", "variable 'A: b' contains whitespaces", 1, 0..4),
            (b" =b", "no variable name on line '=b'", 1, 1..3),
            (b"A=\xff\r\n", "invalid utf8 bytes at line 1: [65 61 255]", 1, 0..3),
        ] {
            let error = parse(file).expect_err(message);
            assert_eq!(error.refusal.to_string(), message);
            assert_eq!((error.line, error.refusal.range), (line, range));
        }
    }

    #[test]
    fn a_line_has_less_than_64_kib() {
        let fits = format!("A={}\n", "x".repeat((1 << 16) - 3));
        assert_eq!(parse(fits.as_bytes()).map(|it| it.len()), Ok(1));
        let long = format!("A={}", "x".repeat((1 << 16) - 2));
        let message = parse(long.as_bytes()).map_err(|it| it.refusal.to_string());
        assert_eq!(message, Err("bufio.Scanner: token too long".to_owned()));
    }
}
