//! CPU amounts such as `0.5`, which Docker parses as arbitrary-precision fractions.

use num_bigint::BigUint;

use crate::value::Misfit;

#[expect(deprecated, reason = "part of the released API")]
pub use crate::compat::parse_cpus as parse;

/// The maximum input length. No real value is longer, and big-number arithmetic would be slow.
const MAX_LENGTH: usize = 1 << 16;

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
pub fn read(text: &str) -> Result<i64, Misfit<Reason>> {
    let refuse = |reason| Misfit::new(reason, 0..text.len());
    let number = if text.len() > MAX_LENGTH { None } else { Number::read(text) };
    let Some(number) = number else {
        return Err(refuse(Reason::Number { text: text.to_owned() }));
    };
    let Some(low_bits) = number.to_billionths() else {
        return Err(refuse(Reason::TooPrecise));
    };
    let nano_cpus = low_bits as i64;
    Ok(if number.negative { nano_cpus.wrapping_neg() } else { nano_cpus })
}

/// The value `numerator / denominator × 2^twos × 5^fives`.
struct Number {
    negative: bool,
    numerator: BigUint,
    denominator: BigUint,
    twos: i64,
    fives: i64,
}

impl Number {
    /// Go's `big.Rat.SetString`.
    fn read(text: &str) -> Option<Self> {
        let negative = text.starts_with('-');
        let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
        let whole = BigUint::from(1u8);
        if let Some((numerator_digits, denominator_digits)) = unsigned.split_once('/') {
            let (numerator_digits, denominator_digits) =
                (Digits::read(numerator_digits, false)?, Digits::read(denominator_digits, false)?);
            let complete = numerator_digits.rest.is_empty() && denominator_digits.rest.is_empty();
            let (numerator, denominator) = (numerator_digits.value()?, denominator_digits.value()?);
            return (complete && denominator != BigUint::ZERO).then_some(Self {
                negative,
                numerator,
                denominator,
                twos: 0,
                fives: 0,
            });
        }
        let digits = Digits::read(unsigned, true)?;
        let (base, exponent) = exponent(digits.rest)?;
        let numerator = digits.value()?;
        if numerator == BigUint::ZERO {
            return Some(Self { negative, numerator, denominator: whole, twos: 0, fives: 0 });
        }
        let scale = -(digits.fraction_length as i64);
        let (mut twos, mut fives) = match digits.radix {
            2 => (scale, 0),
            8 => (scale * 3, 0),
            16 => (scale * 4, 0),
            _ => (scale, scale),
        };
        twos = twos.wrapping_add(exponent);
        fives = if base == 10 { fives.wrapping_add(exponent) } else { fives };
        // These are the limits of Go's `big.Rat`.
        (fives.unsigned_abs() <= 1_000_000 && twos.unsigned_abs() <= 10_000_000).then_some(Self {
            negative,
            numerator,
            denominator: whole,
            twos,
            fives,
        })
    }

    /// Returns the low 64 bits of the number times a billion, or `None` if that is not an integer.
    fn to_billionths(&self) -> Option<u64> {
        if self.numerator == BigUint::ZERO {
            return Some(0);
        }
        // A billion is 2^9 × 5^9.
        let (twos, fives) = (self.twos + 9, self.fives + 9);
        let factor = 5u64.wrapping_pow(u32::try_from(fives.max(0)).unwrap_or_default());
        let mut number = self.numerator.clone();
        if fives < 0 {
            number = exact_quotient(&number, &power_of_five(fives.unsigned_abs(), number.bits())?)?;
        }
        if self.denominator != BigUint::from(1u8) {
            number = exact_quotient(&(number * 1_000_000_000u32), &self.denominator)?;
            return number.iter_u64_digits().next().or(Some(0));
        }
        if twos < 0 {
            if number.trailing_zeros().unwrap_or_default() < twos.unsigned_abs() {
                return None;
            }
            number >>= twos.unsigned_abs();
        }
        let low = number.iter_u64_digits().next().unwrap_or_default();
        let shift = u32::try_from(twos.max(0)).unwrap_or(u32::MAX);
        Some(low.wrapping_mul(factor).checked_shl(shift).unwrap_or_default())
    }
}

/// Returns `5^power`, or `None` if it is too large to divide a number with `bits` bits.
fn power_of_five(power: u64, bits: u64) -> Option<BigUint> {
    let power = u32::try_from(power).ok().filter(|it| u64::from(*it) * 2 < bits)?;
    Some(BigUint::from(5u8).pow(power))
}

fn exact_quotient(number: &BigUint, divisor: &BigUint) -> Option<BigUint> {
    let quotient = number / divisor;
    (&quotient * divisor == *number).then_some(quotient)
}

/// The leading digits of a number, without underscores or the decimal point.
struct Digits<'a> {
    values: Vec<u8>,
    radix: u32,
    fraction_length: usize,
    rest: &'a str,
}

impl<'a> Digits<'a> {
    /// Go's `nat.scan` in base 0. The prefixes `0x`, `0o` and `0b` select the radix, and a leading
    /// `0` selects octal unless `fraction` is set. Underscores are allowed between digits.
    fn read(text: &'a str, fraction: bool) -> Option<Self> {
        let bytes = text.as_bytes();
        let zero = bytes.first() == Some(&b'0');
        let (radix, prefix) = match (zero, bytes.get(1).map(|it| it | 0x20)) {
            (true, Some(b'x')) => (16, 2),
            (true, Some(b'o')) => (8, 2),
            (true, Some(b'b')) => (2, 2),
            (true, Some(_)) if !fraction => (8, 0),
            _ => (10, 0),
        };
        let split = |text: &'a str| {
            text.split_at(text.find(|c: char| c != '_' && !c.is_digit(radix)).unwrap_or(text.len()))
        };
        let (whole, rest) = split(&text[prefix..]);
        let (part, rest) = rest.strip_prefix('.').filter(|_| fraction).map_or(("", rest), split);
        // An underscore stands between two digits, or between the prefix and a digit.
        let whole =
            whole.strip_prefix('_').filter(|it| prefix > 0 && !it.is_empty()).unwrap_or(whole);
        let is_grouped = |run: &str| run.is_empty() || !run.split('_').any(str::is_empty);
        let digits = whole.chars().chain(part.chars()).filter_map(|c| c.to_digit(radix));
        let values: Vec<u8> = digits.map(|it| it as u8).collect();
        let fraction_length = part.len() - part.matches('_').count();
        let is_valid = is_grouped(whole) && is_grouped(part) && !values.is_empty();
        is_valid.then_some(Self { values, radix, fraction_length, rest })
    }

    fn value(&self) -> Option<BigUint> {
        BigUint::from_radix_be(&self.values, self.radix)
    }
}

/// Parses an optional exponent into `(base, power)`: `e3` has base 10, and `p-4` has base 2.
fn exponent(text: &str) -> Option<(u32, i64)> {
    let mut bytes = text.bytes();
    let base = match bytes.next().map(|it| it | 0x20) {
        None => return Some((10, 0)),
        Some(b'e') => 10,
        Some(b'p') => 2,
        Some(_) => return None,
    };
    let number = text.get(1..)?;
    let digits = number.strip_prefix(['+', '-']).unwrap_or(number);
    let separated = digits.split('_').all(|it| !it.is_empty());
    let plain = digits.bytes().all(|it| it.is_ascii_digit() || it == b'_');
    (separated && plain).then_some(())?;
    let number: String = number.chars().filter(|it| *it != '_').collect();
    Some((base, number.parse().ok()?))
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
