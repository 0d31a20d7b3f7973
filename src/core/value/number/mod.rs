//! Parses and formats numbers as Go does.

mod float;

pub use float::read_float;

use crate::value::quote::go_quote;

/// Parses a decimal integer, like Go's `strconv.Atoi`.
pub fn read_integer(text: &str) -> Result<i64, Error> {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    if digits.is_empty() || !digits.bytes().all(|it| it.is_ascii_digit()) {
        return Err(Error::new("Atoi", text, Fault::Syntax));
    }
    text.parse().map_err(|_| Error::new("Atoi", text, Fault::Range))
}

/// Formats a number for a label or variable, like Go's `FormatFloat(x, 'g', -1, 64)`. Uses the
/// shortest digits that round-trip, and scientific notation if the exponent is below -4 or at least
/// 6.
pub fn format_float(number: f64) -> String {
    format_general(number, 6)
}

/// Like [`format_float`], but large numbers use scientific notation only from exponent 21, as with
/// Go's `%v`.
pub fn format_float_plainly(number: f64) -> String {
    format_general(number, 21)
}

/// Formats a number like Go's `%g`: in scientific notation if its exponent is below -4 or at least `threshold`. The
/// exponent then has a sign and at least two digits, as in `1e-05`.
fn format_general(number: f64, threshold: i32) -> String {
    if number.is_nan() {
        return "NaN".to_owned();
    }
    if number.is_infinite() {
        return if number > 0.0 { "+Inf" } else { "-Inf" }.to_owned();
    }

    let scientific = format!("{number:e}");
    let (digits, exponent) = scientific.split_once('e').unwrap_or((&scientific, "0"));
    let exponent: i32 = exponent.parse().unwrap_or_default();
    if (-4..threshold).contains(&exponent) {
        return format!("{number}");
    }
    let sign = if exponent < 0 { '-' } else { '+' };
    format!("{digits}e{sign}{:02}", exponent.unsigned_abs())
}

/// The error for an invalid number, like Go's `strconv.NumError`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("strconv.{function}: parsing {}: {fault}", go_quote(text))]
pub struct Error {
    /// The name of the Go function, which appears in the message.
    function: &'static str,
    text: String,
    pub fault: Fault,
}

/// The reason why a number is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    #[error("invalid syntax")]
    Syntax,
    #[error("value out of range")]
    Range,
}

impl Error {
    fn new(function: &'static str, text: &str, fault: Fault) -> Self {
        Self { function, text: text.to_owned(), fault }
    }
}

#[cfg(test)]
mod tests {
    use super::{format_float, format_float_plainly, read_integer};

    #[test]
    fn integers_are_decimal_and_may_have_a_sign() {
        for (text, number) in [
            ("3", 3),
            ("-3", -3),
            ("+3", 3),
            ("010", 10),
            ("9223372036854775807", i64::MAX),
            ("-9223372036854775808", i64::MIN),
        ] {
            assert_eq!(read_integer(text), Ok(number));
        }
        for (text, message) in [
            ("", r#"strconv.Atoi: parsing "": invalid syntax"#),
            ("foo", r#"strconv.Atoi: parsing "foo": invalid syntax"#),
            ("0x10", r#"strconv.Atoi: parsing "0x10": invalid syntax"#),
            ("1_000", r#"strconv.Atoi: parsing "1_000": invalid syntax"#),
            ("3.0", r#"strconv.Atoi: parsing "3.0": invalid syntax"#),
            ("+-3", r#"strconv.Atoi: parsing "+-3": invalid syntax"#),
            (
                "99999999999999999999",
                r#"strconv.Atoi: parsing "99999999999999999999": value out of range"#,
            ),
        ] {
            assert_eq!(read_integer(text).map_err(|it| it.to_string()), Err(message.to_owned()));
        }
    }

    #[test]
    fn numbers_print_with_an_exponent_where_go_uses_one() {
        for (number, text) in [
            (1e3, "1000"),
            (123_456.0, "123456"),
            (1e6, "1e+06"),
            (1_234_567.0, "1.234567e+06"),
            (123_456_789.25, "1.2345678925e+08"),
            (0.0001, "0.0001"),
            (0.00001, "1e-05"),
            (1.50, "1.5"),
            (-0.0, "-0"),
            (1e300, "1e+300"),
            (f64::INFINITY, "+Inf"),
            (f64::NEG_INFINITY, "-Inf"),
            (f64::NAN, "NaN"),
        ] {
            assert_eq!(format_float(number), text);
        }
        for (number, text) in [(1.5, "1.5"), (1e20, "100000000000000000000"), (1e21, "1e+21")] {
            assert_eq!(format_float_plainly(number), text);
        }
    }
}
