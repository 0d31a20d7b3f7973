//! Go's `strconv.ParseFloat`: decimal and hexadecimal, with underscores between digits.

use super::{Error, Fault};

/// Parses a float. Values outside the range of `f64` are an error.
pub fn read_float(text: &str) -> Result<f64, Error> {
    if let Some(special) = special(text) {
        return Ok(special);
    }
    let number = read(text).ok_or_else(|| Error::new("ParseFloat", text, Fault::Syntax))?;
    if number.is_infinite() {
        return Err(Error::new("ParseFloat", text, Fault::Range));
    }
    Ok(number)
}

fn special(text: &str) -> Option<f64> {
    if text.eq_ignore_ascii_case("nan") {
        return Some(f64::NAN);
    }
    let name = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !name.eq_ignore_ascii_case("inf") && !name.eq_ignore_ascii_case("infinity") {
        return None;
    }
    Some(if text.starts_with('-') { f64::NEG_INFINITY } else { f64::INFINITY })
}

/// Parses a float. The result is infinite if the value is out of range.
fn read(text: &str) -> Option<f64> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let hexadecimal = unsigned.strip_prefix('0').and_then(|it| it.strip_prefix(['x', 'X']));
    if !underscores_separate_digits(unsigned, hexadecimal.is_some()) {
        return None;
    }

    if let Some(digits) = hexadecimal {
        let number = read_hexadecimal(&digits.replace('_', ""))?;
        return Some(if text.starts_with('-') { -number } else { number });
    }

    let plain: String = text.chars().filter(|it| *it != '_').collect();
    let digits = plain.strip_prefix(['+', '-']).unwrap_or(&plain);
    // Rust's parser would also accept words such as `inf`, which are handled separately.
    let numeric = digits.starts_with(|c: char| c.is_ascii_digit() || c == '.');
    if numeric { plain.parse().ok() } else { None }
}

/// Whether every underscore is between two digits, or between the prefix `0x` and a digit.
fn underscores_separate_digits(unsigned: &str, is_hexadecimal: bool) -> bool {
    let is_digit = |c: char| c.is_digit(if is_hexadecimal { 16 } else { 10 });
    unsigned.match_indices('_').all(|(at, _)| {
        let follows_prefix = is_hexadecimal && at == 2;
        (follows_prefix || unsigned[..at].ends_with(is_digit))
            && unsigned[at + 1..].starts_with(is_digit)
    })
}

/// Parses the part after `0x`, such as `1.8p4`. The exponent is required.
fn read_hexadecimal(text: &str) -> Option<f64> {
    let (number, exponent) = text.split_once(['p', 'P'])?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let (mantissa, rest) = leading_digits(&[whole, fraction].concat(), 16, 16)?;
    // Docker ignores further digits of the exponent.
    let (size, _) = leading_digits(exponent.strip_prefix(['+', '-']).unwrap_or(exponent), 10, 5)?;
    let exponent = if exponent.starts_with('-') { -(size as i64) } else { size as i64 };
    let places = rest.len() as i64 - fraction.len() as i64;
    Some(assemble(mantissa, rest.iter().any(|it| *it != 0), exponent + 4 * places))
}

/// Returns the value of the first `count` digits after any leading zeros, and the remaining digits.
/// Returns `None` if `text` is empty or has other characters.
fn leading_digits(text: &str, radix: u32, count: usize) -> Option<(u64, Vec<u32>)> {
    let significant = text.trim_start_matches('0').chars();
    let mut digits: Vec<u32> = significant.map(|c| c.to_digit(radix)).collect::<Option<_>>()?;
    let rest = digits.split_off(count.min(digits.len()));
    let value = digits.into_iter().fold(0, |sum, it| sum * u64::from(radix) + u64::from(it));
    (!text.is_empty()).then_some((value, rest))
}

/// Computes `mantissa × 2^exponent`, rounded to the nearest `f64` with ties to even. `lost` means
/// that non-zero digits were cut off the mantissa.
fn assemble(mantissa: u64, lost: bool, exponent: i64) -> f64 {
    if mantissa == 0 {
        return 0.0;
    }

    // Two extra bits hold `lost`, so that lost digits break a tie but never create one.
    let exact = u128::from(mantissa) << 2 | u128::from(lost);
    let exponent = exponent - 2;
    let length = i64::from(exact.bit_width());
    // An `f64` keeps 53 bits, and none below 2^-1074.
    let lowest_bit = (exponent + length - 53).max(-1074);
    let shift = lowest_bit - exponent;
    // `exact` has at most 66 bits, so such a shift rounds it to zero. Return before the shift can exceed the 128 bits
    // of its type.
    if shift > 120 {
        return 0.0;
    }

    let kept =
        if shift <= 0 { exact << shift.unsigned_abs() } else { shift_and_round(exact, shift) };
    kept as f64 * power_of_two(lowest_bit)
}

/// Drops the lowest `shift` bits, rounding to the nearest number with ties to even.
fn shift_and_round(exact: u128, shift: i64) -> u128 {
    let kept = exact >> shift;
    let dropped = exact & ((1 << shift) - 1);
    let half = 1 << (shift - 1);
    let rounds_up = if dropped == half { kept & 1 == 1 } else { dropped > half };
    kept + u128::from(rounds_up)
}

fn power_of_two(exponent: i64) -> f64 {
    match exponent {
        1024.. => f64::INFINITY,
        -1022.. => f64::from_bits(((exponent + 1023) as u64) << 52),
        _ => f64::from_bits(1 << (exponent + 1074).max(0)),
    }
}

#[cfg(test)]
mod tests {
    use super::read_float;

    #[test]
    fn numbers_read_as_go_reads_them() {
        for (text, number) in [
            ("1", 1.0),
            ("5.", 5.0),
            (".5", 0.5),
            ("+1e3", 1000.0),
            ("-1E-1", -0.1),
            ("1_000.5_0", 1000.5),
            ("1e1_0", 1e10),
            ("0x1p4", 16.0),
            ("0X1.8P1", 3.0),
            ("0x_1p-1074", 5e-324),
            ("0x1p-1075", 0.0),
            ("0x1.8p-1074", 1e-323),
            ("0x1.fffffffffffff8p0", 2.0),
            ("0x1.00000000000008p0", 1.0),
            ("0x1.000000000000080000001p0", 1.000_000_000_000_000_2),
            ("0x0.0000000000000000000001p88", 1.0),
            ("1e-400", 0.0),
            ("-inf", f64::NEG_INFINITY),
            ("Infinity", f64::INFINITY),
        ] {
            assert_eq!(read_float(text), Ok(number), "{text}");
        }
        assert!(read_float("NaN").is_ok_and(f64::is_nan));
    }

    #[test]
    fn errors_match_go() {
        for text in [
            "", " 50", "5.5.5", ".", "0x10", "1kb5", "1,5", "1 2", "4mb", "foo", "_1", "1_",
            "1__0", "1_.5", "1e_5", "1e", "1e+", "0x.p1", "0xp1", "0x1p", "0x1p_1", "+nan",
            "infin", "１", "--1", "0b1",
        ] {
            let message = format!("strconv.ParseFloat: parsing \"{text}\": invalid syntax");
            assert_eq!(read_float(text).map_err(|it| it.to_string()), Err(message));
        }
        for text in ["1.7976931348623157e309", "1e400", "-1e99999999999999999999", "0x1p1024"] {
            let message = format!("strconv.ParseFloat: parsing \"{text}\": value out of range");
            assert_eq!(read_float(text).map_err(|it| it.to_string()), Err(message));
        }
    }
}
