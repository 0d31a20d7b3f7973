//! Durations in Go's format, such as `1m30s`, `1.5h` or `-5s`.

use std::fmt::Write;
use std::ops::Range;

use crate::value::ValueParseError;

const LIMIT: u64 = 1 << 63;
const SECOND: u64 = 1_000_000_000;

/// The reason why a duration is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("time: invalid duration {}", quote(text))]
    Invalid { text: String },
    #[error("time: missing unit in duration {}", quote(text))]
    MissingUnit { text: String },
    #[error("time: unknown unit {} in duration {}", quote(unit), quote(text))]
    UnknownUnit { unit: String, text: String },
}

/// Parses a duration such as `1m30s` into nanoseconds, like Go's `time.ParseDuration`.
pub fn read(text: &str) -> Result<i64, ValueParseError<Reason>> {
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let length = match unsigned {
        "" => None,
        "0" => Some(0),
        _ => Some(terms(text, text.len() - unsigned.len()).try_fold(0, |sum, it| it.add_to(sum))?),
    };
    let signed = length.and_then(|it| i64::try_from(sign * i128::from(it)).ok());
    signed.ok_or_else(|| {
        ValueParseError::new(Reason::Invalid { text: text.to_owned() }, 0..text.len())
    })
}

/// A number and its unit, such as `1.5h`. Each part can be empty.
struct Term<'a> {
    /// The whole duration.
    text: &'a str,
    /// The byte range of the digits and points.
    number: Range<usize>,
    /// The byte range of the other characters after them.
    unit: Range<usize>,
}

/// Splits `text` from the byte offset `start` on, before each number that follows a unit.
fn terms(text: &str, mut start: usize) -> impl Iterator<Item = Term<'_>> {
    let is_numeric = |byte: &u8| matches!(byte, b'0'..=b'9' | b'.');
    let chunks = text.as_bytes()[start..].chunk_by(move |a, b| is_numeric(a) || !is_numeric(b));
    chunks.map(move |chunk| {
        let middle = start + chunk.partition_point(is_numeric);
        let term = Term { text, number: start..middle, unit: middle..start + chunk.len() };
        start = term.unit.end;
        term
    })
}

impl Term<'_> {
    /// Adds this term, such as the `30s` of `1m30s`, to `sum` nanoseconds. The result is at most 2^63.
    ///
    /// The errors are those of Go's `time.ParseDuration`, which calls an overflow an invalid duration too.
    fn add_to(self, sum: u64) -> Result<u64, ValueParseError<Reason>> {
        let Range { start, end } = self.number;
        let text = || self.text.to_owned();
        let invalid =
            |end: usize| ValueParseError::new(Reason::Invalid { text: text() }, start..end);
        let missing_unit =
            |end: usize| ValueParseError::new(Reason::MissingUnit { text: text() }, start..end);

        let mut parts = self.text[start..end].splitn(3, '.');
        let whole = parts.next().unwrap_or_default();
        let fraction = parts.next().unwrap_or_default();
        if whole.is_empty() && fraction.is_empty() {
            return Err(invalid(self.text.len()));
        }
        let count = amount(whole).ok_or_else(|| invalid(start + whole.len()))?;

        // A second point starts the next number, so this one has no unit.
        if let Some(next) = parts.next() {
            return Err(missing_unit(end - next.len() - 1));
        }
        if self.unit.is_empty() {
            return Err(missing_unit(end));
        }
        let name = &self.text[self.unit.clone()];
        let Some(unit) = unit(name) else {
            let reason = Reason::UnknownUnit { unit: name.to_owned(), text: text() };
            return Err(ValueParseError::new(reason, self.unit));
        };

        let total = sum
            .saturating_add(count.saturating_mul(unit))
            .saturating_add(fraction_nanoseconds(fraction, unit));
        if total <= LIMIT { Ok(total) } else { Err(invalid(self.unit.end)) }
    }
}

/// Parses decimal digits, of which there may be none. Returns `None` above 2^63.
fn amount(digits: &str) -> Option<u64> {
    if digits.is_empty() { Some(0) } else { digits.parse().ok().filter(|it| *it <= LIMIT) }
}

/// Converts the fractional digits of a `unit` to nanoseconds.
///
/// Docker computes this with floats, so `0.9999999999999999s` is a whole second. Only the leading
/// digits count that form a number up to 2^63.
fn fraction_nanoseconds(digits: &str, unit: u64) -> u64 {
    let zeros = digits.len() - digits.trim_start_matches('0').len();
    // 2^63 has 19 digits, so 18 always fit.
    let prefixes = [19, 18].map(|significant| &digits[..digits.len().min(zeros + significant)]);
    let counted = prefixes.into_iter().find_map(|it| Some((amount(it)?, it.len())));
    let (numerator, places) = counted.unwrap_or_default();
    let denominator: f64 = std::iter::repeat_n(10.0, places).product();
    (numerator as f64 * (unit as f64 / denominator)) as u64
}

fn unit(name: &str) -> Option<u64> {
    Some(match name {
        "ns" => 1,
        // U+00B5, the micro sign, and U+03BC, the Greek letter.
        "us" | "\u{b5}s" | "\u{3bc}s" => 1_000,
        "ms" => 1_000_000,
        "s" => SECOND,
        "m" => 60 * SECOND,
        "h" => 3600 * SECOND,
        _ => return None,
    })
}

/// Formats nanoseconds as Go does: `1m30s`, `2m0s`, `1.5s`, `300ms`, `0s`.
pub fn format(nanoseconds: i64) -> String {
    let sign = if nanoseconds < 0 { "-" } else { "" };
    let length = nanoseconds.unsigned_abs();
    let (unit, name) = match length {
        0 => return "0s".to_owned(),
        1..1_000 => (1, "ns"),
        1_000..1_000_000 => (1_000, "µs"),
        1_000_000..SECOND => (1_000_000, "ms"),
        _ => (SECOND, "s"),
    };

    let hours = length / (3600 * SECOND);
    let minutes = length / (60 * SECOND) % 60;
    let mut out = sign.to_owned();
    // Writing to a string cannot fail.
    if hours > 0 {
        let _ = write!(out, "{hours}h");
    }
    if hours > 0 || minutes > 0 {
        let _ = write!(out, "{minutes}m");
    }

    let length = length % (60 * SECOND);
    let _ = write!(out, "{}", length / unit);
    // The remainder has one decimal place for each power of ten in the unit, such as nine for seconds.
    let width = unit.ilog10() as usize;
    let fraction = format!("{:0width$}", length % unit);
    let fraction = fraction.trim_end_matches('0');
    if !fraction.is_empty() {
        let _ = write!(out, ".{fraction}");
    }
    out + name
}

/// Quotes a string like Go's `time` package, which escapes control and non-ASCII bytes in
/// hexadecimal.
fn quote(text: &str) -> String {
    let mut out = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            ' '..='\x7f' => out.push(c),
            _ => {
                for byte in c.encode_utf8(&mut [0; 4]).bytes() {
                    let _ = write!(out, "\\x{byte:02x}");
                }
            }
        }
    }
    out.push('"');
    out
}

#[cfg(test)]
mod tests {
    use super::{format, read};

    #[test]
    fn durations_read_as_go_reads_them() {
        for (text, nanoseconds) in [
            ("10s", 10_000_000_000),
            ("1m30s", 90_000_000_000),
            ("1h", 3_600_000_000_000),
            ("1.5h", 5_400_000_000_000),
            ("1µs", 1_000),
            ("1μs", 1_000),
            ("0s", 0),
            ("0", 0),
            ("-0", 0),
            ("+5s", 5_000_000_000),
            ("-5s", -5_000_000_000),
            ("1h1h", 7_200_000_000_000),
            (".5s", 500_000_000),
            ("1.s", 1_000_000_000),
            ("2562047h", 9_223_369_200_000_000_000),
            ("0.0000000001s", 0),
            ("00010s", 10_000_000_000),
            ("0.1ns", 0),
            ("1.9999999999s", 1_999_999_999),
            ("9223372036854775807ns", i64::MAX),
            ("-9223372036854775808ns", i64::MIN),
            ("0.33333333333333333333h", 1_200_000_000_000),
        ] {
            assert_eq!(read(text), Ok(nanoseconds), "{text}");
        }
    }

    #[test]
    fn errors_have_gos_message_and_a_range() {
        for (text, message, range) in [
            ("", r#"time: invalid duration """#, 0..0),
            (" ", r#"time: invalid duration " ""#, 0..1),
            ("-", r#"time: invalid duration "-""#, 0..1),
            ("--1s", r#"time: invalid duration "--1s""#, 1..4),
            ("s", r#"time: invalid duration "s""#, 0..1),
            (".s", r#"time: invalid duration ".s""#, 0..2),
            ("５s", r#"time: invalid duration "\xef\xbc\x95s""#, 0..4),
            ("2562048h", r#"time: invalid duration "2562048h""#, 0..8),
            ("9223372036854775808ns", r#"time: invalid duration "9223372036854775808ns""#, 0..21),
            ("99999999999999999999s", r#"time: invalid duration "99999999999999999999s""#, 0..20),
            ("5", r#"time: missing unit in duration "5""#, 0..1),
            ("1s1", r#"time: missing unit in duration "1s1""#, 2..3),
            ("1d", r#"time: unknown unit "d" in duration "1d""#, 1..2),
            ("10 s", r#"time: unknown unit " s" in duration "10 s""#, 2..4),
            ("10S", r#"time: unknown unit "S" in duration "10S""#, 2..3),
            ("1e3s", r#"time: unknown unit "e" in duration "1e3s""#, 1..2),
            ("1h-1m", r#"time: unknown unit "h-" in duration "1h-1m""#, 1..3),
        ] {
            let error = read(text).expect_err(text);
            assert_eq!((error.to_string().as_str(), error.range), (message, range));
        }
    }

    #[test]
    fn durations_print_as_go_prints_them() {
        for (nanoseconds, text) in [
            (0, "0s"),
            (1, "1ns"),
            (1_100, "1.1µs"),
            (300_000_000, "300ms"),
            (1_500_000_000, "1.5s"),
            (90_000_000_000, "1m30s"),
            (120_000_000_000, "2m0s"),
            (3_600_000_000_000, "1h0m0s"),
            (-5_000_000_000, "-5s"),
            (i64::MAX, "2562047h47m16.854775807s"),
            (i64::MIN, "-2562047h47m16.854775808s"),
        ] {
            assert_eq!(format(nanoseconds), text);
        }
    }
}
