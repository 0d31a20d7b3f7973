//! CPU amounts such as `0.5`, which Docker parses as arbitrary-precision fractions.

use num_bigint::BigUint;

use crate::value::ValueParseError;

/// The maximum input length. No real value is longer, and big-number arithmetic would be slow.
const MAX_LENGTH: usize = 1 << 16;
/// Docker rejects a number whose digits are multiplied or divided by a higher power of 2.
const MAX_TWOS: i128 = 10_000_000;
/// Docker rejects a number whose digits are multiplied or divided by a higher power of 5.
const MAX_FIVES: i128 = 1_000_000;

/// The reason why a CPU amount is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    #[error("failed to parse {text} as a rational number")]
    Number { text: String },
    /// The value is not a whole number of billionths.
    #[error("value is too precise")]
    TooPrecise,
}

/// Parses an amount such as `0.5`, `1/2` or `1e-3` into billionths of a CPU.
///
/// The conversion is exact and accepts negative numbers. As in Docker, the result wraps at 64 bits.
pub fn read(text: &str) -> Result<i64, ValueParseError<Reason>> {
    let misfit = |reason| ValueParseError::new(reason, 0..text.len());
    let (is_negative, unsigned) = split_sign(text);
    let amount = if text.len() > MAX_LENGTH { None } else { Amount::read(unsigned) };
    let amount = amount.ok_or_else(|| misfit(Reason::Number { text: text.to_owned() }))?;
    let billionths = amount.billionths().ok_or_else(|| misfit(Reason::TooPrecise))? as i64;
    Ok(if is_negative { billionths.wrapping_neg() } else { billionths })
}

/// The exact value of a number without its sign.
enum Amount {
    /// The value `dividend / divisor`. The divisor is not 0.
    Quotient { dividend: BigUint, divisor: BigUint },
    /// The value `digits × 2^twos × 5^fives`. The powers can be too large to compute.
    Scaled { digits: BigUint, twos: i32, fives: i32 },
}

impl Amount {
    /// Returns `None` if `text` is not a number, or if its exponent is beyond the limits.
    fn read(text: &str) -> Option<Self> {
        let text = text.to_ascii_lowercase();
        let Some((dividend, divisor)) = text.split_once('/') else { return Self::scaled(&text) };
        let divisor = integer(divisor).filter(|it| *it != BigUint::ZERO)?;
        Some(Self::Quotient { dividend: integer(dividend)?, divisor })
    }

    /// Parses a CPU amount that can have a point and an exponent, such as `1.5e3` or `0x.8p1`, into the exact value
    /// `digits × 2^twos × 5^fives`. Returns `None` if Docker rejects it.
    fn scaled(text: &str) -> Option<Self> {
        let (radix, text) = split_prefix(text).unwrap_or((10, text));
        // In a hexadecimal number, `e` is a digit.
        let is_marker = |it: char| matches!(it, 'e' | 'p') && !it.is_digit(radix);
        let (mantissa, suffix) = text.split_at(text.find(is_marker).unwrap_or(text.len()));
        let power = if suffix.is_empty() { 0 } else { i128::from(exponent(&suffix[1..])?) };

        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let whole = plain_digits(whole, radix)?;
        let fraction = plain_digits(fraction, radix)?;
        let digits = BigUint::parse_bytes((whole + &fraction).as_bytes(), radix)?;
        // Docker accepts zero even with an exponent beyond the limits, as in `0e99999999999`.
        if digits == BigUint::ZERO {
            return Some(Self::Scaled { digits, twos: 0, fives: 0 });
        }

        // The exponent is a power of 2 after `p`, and of 2 × 5 after `e`. Each digit after the point divides by the
        // radix, which is 2 × 5 or a power of 2.
        let places = fraction.len() as i128;
        let twos = power - places * i128::from(radix.trailing_zeros());
        let fives = power * i128::from(suffix.starts_with('e')) - places * i128::from(radix == 10);
        let is_in_range = twos.abs() <= MAX_TWOS && fives.abs() <= MAX_FIVES;
        is_in_range.then_some(Self::Scaled { digits, twos: twos as i32, fives: fives as i32 })
    }

    /// Converts a CPU amount to billionths of a CPU, or returns `None` if that is not a whole number. As in Docker, the
    /// result wraps at 64 bits.
    fn billionths(self) -> Option<u64> {
        let mut factor = 1_u64;
        let whole = match self {
            Self::Quotient { dividend, divisor } => {
                divide_exactly(&(dividend * 1_000_000_000_u32), &divisor)?
            }
            Self::Scaled { mut digits, twos, fives } => {
                // The result is `digits × 2^(twos + 9) × 5^(fives + 9)`. Positive powers go into `factor`, which may
                // wrap. Negative ones must divide the digits.
                for (prime, power) in [(2_u64, twos + 9), (5, fives + 9)] {
                    let count = power.unsigned_abs();
                    if power >= 0 {
                        factor = factor.wrapping_mul(prime.wrapping_pow(count));
                    } else if u64::from(count * prime.ilog2()) < digits.bits() {
                        digits = divide_exactly(&digits, &BigUint::from(prime).pow(count))?;
                    } else {
                        // The divisor has more bits than the digits, so it can't divide them. Computing it would be
                        // slow for `1e-1000000`.
                        return None;
                    }
                }
                digits
            }
        };

        let low_bits = whole.iter_u64_digits().next().unwrap_or(0);
        Some(low_bits.wrapping_mul(factor))
    }
}

/// Returns the quotient, or `None` if there is a remainder.
fn divide_exactly(dividend: &BigUint, divisor: &BigUint) -> Option<BigUint> {
    Some(dividend / divisor).filter(|it| it * divisor == *dividend)
}

/// Reads one side of a quotient, where a leading `0` means octal.
fn integer(text: &str) -> Option<BigUint> {
    let radix = if text.starts_with('0') { 8 } else { 10 };
    let (radix, text) = split_prefix(text).unwrap_or((radix, text));
    BigUint::parse_bytes(plain_digits(text, radix)?.as_bytes(), radix)
}

/// Reads the signed decimal number after `e` or `p`.
fn exponent(text: &str) -> Option<i64> {
    let (is_negative, unsigned) = split_sign(text);
    let magnitude: i128 = plain_digits(unsigned, 10)?.parse().ok()?;
    i64::try_from(if is_negative { -magnitude } else { magnitude }).ok()
}

/// Returns whether `text` starts with a minus sign, and the text after any sign.
fn split_sign(text: &str) -> (bool, &str) {
    (text.starts_with('-'), text.strip_prefix(['+', '-']).unwrap_or(text))
}

/// Returns the radix that a prefix such as `0x` or `0x_` names, and the text after it.
fn split_prefix(text: &str) -> Option<(u32, &str)> {
    let mut prefixes = [("0x", 16), ("0o", 8), ("0b", 2)].into_iter();
    let (radix, rest) = prefixes.find_map(|(it, radix)| Some((radix, text.strip_prefix(it)?)))?;
    let from_digit =
        rest.strip_prefix('_').filter(|it| it.starts_with(|c: char| c.is_digit(radix)));
    Some((radix, from_digit.unwrap_or(rest)))
}

/// Removes the single underscores between digits. Returns `None` if anything but digits remains.
fn plain_digits(text: &str, radix: u32) -> Option<String> {
    let is_group = |it: &str| !it.is_empty() && it.chars().all(|c| c.is_digit(radix));
    (text.is_empty() || text.split('_').all(is_group)).then(|| text.replace('_', ""))
}

#[cfg(test)]
mod tests {
    use super::read;

    #[test]
    fn fractions_of_any_spelling_give_billionths() {
        for (text, nano_cpus) in [
            ("1", 1_000_000_000),
            ("1.0", 1_000_000_000),
            ("0.001", 1_000_000),
            ("0.50", 500_000_000),
            ("1/2", 500_000_000),
            ("+010/0x10", 500_000_000),
            ("0/7", 0),
            ("-0", 0),
            ("1e-3", 1_000_000),
            ("1E3", 1_000_000_000_000),
            ("-1", -1_000_000_000),
            ("+1", 1_000_000_000),
            (".5", 500_000_000),
            ("5.", 5_000_000_000),
            ("0x10", 16_000_000_000),
            ("0x1.8", 1_500_000_000),
            ("0x_1p-9", 1_953_125),
            ("1.5p1", 3_000_000_000),
            ("1_000", 1_000_000_000_000),
            ("1e1_0", -8_446_744_073_709_551_616),
            ("0b11", 3_000_000_000),
            ("0o7", 7_000_000_000),
            ("010", 10_000_000_000),
            ("1e10", -8_446_744_073_709_551_616),
            ("1e18", -6_930_898_827_444_486_144),
            ("1e1000000", 0),
            ("0e99999999999", 0),
            ("1e-9", 1),
            ("9223372036.854775808", i64::MIN),
            ("1000000000000000000000000000000e-30", 1_000_000_000),
        ] {
            assert_eq!(read(text), Ok(nano_cpus), "{text}");
        }
    }

    #[test]
    fn more_than_nine_decimals_are_too_precise() {
        for text in [
            "1/3",
            "1e-10",
            "0.0000000001",
            "0x1p-10",
            "1e-1000000",
            "1p-9999999",
            "7/1000000000000",
        ] {
            assert_eq!(read(text).expect_err(text).to_string(), "value is too precise");
        }
    }

    #[test]
    fn rejects_invalid_numbers() {
        let long = "1".repeat(1 << 17);
        for text in [
            "",
            " ",
            " 1",
            "1 ",
            "NaN",
            "inf",
            "50%",
            "1,5",
            "3/0",
            "3/-1",
            "1/2/3",
            "1/2.5",
            "1.5/2",
            "１",
            "--1",
            "1_",
            "_1",
            "1__0",
            "1_.5",
            "1._5",
            "1.2.3",
            ".",
            "1e",
            "1e+",
            "1e_1",
            "1e1_",
            "0x",
            "09/1",
            "0b2",
            "1e1000001",
            "1p10000001",
            "1e99999999999999999999",
            "x",
            &long,
        ] {
            let message = format!("failed to parse {text} as a rational number");
            assert_eq!(read(text).expect_err(text).to_string(), message);
        }
    }
}
