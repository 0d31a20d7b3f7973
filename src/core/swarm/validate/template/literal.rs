//! Go's number and string literals.

use crate::value::number::read_float;
use crate::value::quote::go_quote;
use crate::value::template::word::number_length;

/// Returns the value of a quoted literal, or `None` if it has an invalid escape.
pub(super) fn unquote(written: &str) -> Option<String> {
    let inner = written.get(1..written.len().checked_sub(1)?)?;
    if written.starts_with('`') {
        return Some(inner.replace('\r', ""));
    }
    let mark = written.chars().next()?;
    let mut out = String::new();
    let mut rest = inner.chars();
    while let Some(c) = rest.next() {
        out.push(if c == '\\' { escape(&mut rest, mark)? } else { c });
    }
    Some(out)
}

/// Reads what follows a backslash in a Go string or character literal, such as the `n` of `\n` or the `x41` of
/// `\x41`. Returns `None` if it is invalid.
///
/// `mark` is the literal's quotation mark, which is the only one that may be escaped.
fn escape(rest: &mut std::str::Chars, mark: char) -> Option<char> {
    let letter = rest.next()?;
    // For a numeric escape, this is the base and the number of digits that follow the letter.
    let (radix, length) = match letter {
        'a' => return Some('\x07'),
        'b' => return Some('\x08'),
        'f' => return Some('\x0c'),
        'n' => return Some('\n'),
        'r' => return Some('\r'),
        't' => return Some('\t'),
        'v' => return Some('\x0b'),
        '\\' => return Some('\\'),
        _ if letter == mark => return Some(mark),
        '0'..='7' => (8, 2),
        'x' => (16, 2),
        'u' => (16, 4),
        'U' => (16, 8),
        _ => return None,
    };

    // In an octal escape, the letter is the first digit.
    let mut code = letter.to_digit(8).unwrap_or(0);
    for _ in 0..length {
        let digit = rest.next()?.to_digit(radix)?;
        code = code.checked_mul(radix)?.checked_add(digit)?;
    }
    char::from_u32(code)
}

/// Checks a literal such as `'a'`. Fails with Docker's message.
pub(super) fn check_character(text: &str) -> Result<(), String> {
    match unquote(text) {
        Some(it) if it.chars().count() == 1 => Ok(()),
        _ => Err(format!("malformed character constant: {text}")),
    }
}

/// Checks a word that has the outline of a number. Fails with Docker's message.
pub(super) fn check_number(text: &str) -> Result<(), String> {
    let (real, imaginary) = text.split_at(number_length(text));
    if let Some(imaginary) = imaginary.strip_suffix('i') {
        return check_sum([real, imaginary]);
    }

    let is_float = read_float(text.trim_suffix('i')).is_ok();
    if is_integer(text) || (is_float && text.contains(['.', 'e', 'E', 'p', 'P', 'i'])) {
        return Ok(());
    }
    // Docker also calls an octal number with the digit 8 or 9 an overflow.
    let fault = if is_float { "integer overflow" } else { "illegal number syntax" };
    Err(format!("{fault}: {}", go_quote(text)))
}

/// Checks the two floats of a complex number such as `1+2i`.
fn check_sum(parts: [&str; 2]) -> Result<(), String> {
    let has_prefix = |it: &&str| matches!(split_radix(it), (2 | 8, _));
    if parts[0].ends_with('i') || matches!(parts[1], "+" | "-") || parts.iter().any(has_prefix) {
        return Err("syntax error scanning complex number".to_owned());
    }
    parts.into_iter().try_for_each(|it| read_float(it).map(|_| ())).map_err(|it| it.to_string())
}

/// Whether `text` is an integer of 64 bits. With a sign, it must fit a signed one.
fn is_integer(text: &str) -> bool {
    let (radix, digits) = split_radix(text);
    let radix = if radix == 10 && digits.starts_with('0') { 8 } else { radix };
    let most = match text.chars().next() {
        Some('-') => i64::MIN.unsigned_abs(),
        Some('+') => i64::MAX.unsigned_abs(),
        _ => u64::MAX,
    };
    is_digits(digits, radix)
        && u64::from_str_radix(&digits.replace('_', ""), radix).is_ok_and(|it| it <= most)
}

/// Returns the radix that a prefix such as `0x` gives a number, or else 10, and its digits.
fn split_radix(text: &str) -> (u32, &str) {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let radix = match unsigned.as_bytes() {
        [b'0', b'x' | b'X', ..] => 16,
        [b'0', b'o' | b'O', ..] => 8,
        [b'0', b'b' | b'B', ..] => 2,
        _ => return (10, unsigned),
    };
    (radix, unsigned[2..].strip_prefix('_').unwrap_or(&unsigned[2..]))
}

/// Whether `text` has at least one digit, with underscores only between digits.
fn is_digits(text: &str, radix: u32) -> bool {
    text.split('_').all(|it| !it.is_empty() && it.chars().all(|c| c.is_digit(radix)))
}
