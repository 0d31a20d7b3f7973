//! Amounts of memory such as `512M`, in powers of 1024.

use crate::value::ValueParseError;
use crate::value::number::{self, read_float};
use crate::value::quote::lower_text;

/// The spellings of each power of 1024, from bytes to pebibytes.
const UNITS: [&[&str]; 6] = [
    &["", "b"],
    &["k", "kb", "kib"],
    &["m", "mb", "mib"],
    &["g", "gb", "gib"],
    &["t", "tb", "tib"],
    &["p", "pb", "pib"],
];

/// The reason why a memory size is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// The number is missing or negative.
    #[error("invalid size: '{text}'")]
    Invalid { text: String },
    #[error(transparent)]
    Number(number::Error),
    /// The unit is unknown.
    #[error("invalid suffix: '{suffix}'")]
    Suffix { suffix: String },
}

/// Parses a size such as `1.5g` into bytes, like `RAMInBytes` in go-units.
///
/// Fractions of a byte are truncated. As in Docker on x86-64, 2^63 bytes or more silently become
/// `i64::MIN`.
pub fn read(text: &str) -> Result<i64, ValueParseError<Reason>> {
    // The unit is what follows the last digit, point or space. One space may precede it, as in `512 mb`.
    let amount = text.trim_end_matches(|c| !matches!(c, '0'..='9' | '.' | ' '));
    let number = amount.trim_suffix(' ');
    let unit = &text[amount.len()..];
    // Docker's message keeps the case of a suffix that is longer than every unit.
    let suffix = if unit.len() > "kib".len() { unit.to_owned() } else { lower_text(unit) };
    // `UNITS` has the spellings of each power of 1024 in order, so `k` and `kb` are at the index 1.
    let power = UNITS.iter().position(|it| it.contains(&suffix.as_str()));

    let invalid = || Reason::Invalid { text: text.to_owned() };
    let (reason, range) = match (read_float(number), power) {
        _ if amount.is_empty() => (invalid(), 0..text.len()),
        (Err(error), _) => (Reason::Number(error), 0..number.len()),
        (Ok(count), _) if count < 0.0 => (invalid(), 0..number.len()),
        (Ok(_), None) => (Reason::Suffix { suffix }, amount.len()..text.len()),
        (Ok(count), Some(power)) => return Ok(to_integer(count * 1024f64.powi(power as i32))),
    };
    Err(ValueParseError::new(reason, range))
}

/// Converts like Go on x86-64, which gives `i64::MIN` on overflow.
fn to_integer(number: f64) -> i64 {
    if number < 9_223_372_036_854_775_808.0 { number as i64 } else { i64::MIN }
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn amounts_are_counted_in_powers_of_1024() {
        for (text, bytes) in [
            ("50M", 52_428_800),
            ("50MiB", 52_428_800),
            ("50mib", 52_428_800),
            ("50 MB", 52_428_800),
            ("1g", 1 << 30),
            ("1t", 1 << 40),
            ("1p", 1 << 50),
            ("1B", 1),
            ("1", 1),
            ("1 ", 1),
            ("1024", 1024),
            ("5.g", 5 << 30),
            ("+1m", 1 << 20),
            ("1e3", 1000),
            ("1E3", 1000),
            ("1_000", 1000),
            ("0.1k", 102),
            ("1KiB", 1024),
            ("1\u{212a}", 1024),
            ("0x1p4", 16),
            ("0x1p4m", 16 << 20),
            ("9223372036854775807", i64::MIN),
            ("8388608t", i64::MIN),
            ("16384p", i64::MIN),
            ("inf ", i64::MIN),
            ("nan ", i64::MIN),
        ] {
            assert_eq!(read(text), Ok(bytes), "{text}");
        }
    }

    #[test]
    fn errors_have_dockers_message_and_a_range() {
        for (text, message, range) in [
            ("m", "invalid size: 'm'", 0..1),
            ("inf", "invalid size: 'inf'", 0..3),
            ("", "invalid size: ''", 0..0),
            ("１k", "invalid size: '１k'", 0..4),
            ("-1", "invalid size: '-1'", 0..2),
            ("-1m", "invalid size: '-1m'", 0..2),
            ("1E", "invalid suffix: 'e'", 1..2),
            ("1bb", "invalid suffix: 'bb'", 1..3),
            ("1mbb", "invalid suffix: 'mbb'", 1..4),
            ("1ib", "invalid suffix: 'ib'", 1..3),
            ("1MBytes", "invalid suffix: 'MBytes'", 1..7),
            ("1k\n", "invalid suffix: 'k\n'", 1..3),
            (" ", r#"strconv.ParseFloat: parsing "": invalid syntax"#, 0..0),
            (" 50M", r#"strconv.ParseFloat: parsing " 50": invalid syntax"#, 0..3),
            ("1kb5", r#"strconv.ParseFloat: parsing "1kb5": invalid syntax"#, 0..4),
            ("0x10k", r#"strconv.ParseFloat: parsing "0x10": invalid syntax"#, 0..4),
            ("1,5g", r#"strconv.ParseFloat: parsing "1,5": invalid syntax"#, 0..3),
            (".", r#"strconv.ParseFloat: parsing ".": invalid syntax"#, 0..1),
            ("4mb ", r#"strconv.ParseFloat: parsing "4mb": invalid syntax"#, 0..3),
            ("1e400k", r#"strconv.ParseFloat: parsing "1e400": value out of range"#, 0..5),
        ] {
            let error = read(text).expect_err(text);
            assert_eq!((error.to_string().as_str(), error.range), (message, range));
        }
    }
}
