//! Dollar signs inside passwords and hashes, which Docker mistakes for variables.

use std::ops::Range;

use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::segments::segments;
use crate::secret::written::name_length;

/// The prefixes of password hashes.
pub const HASH_PREFIXES: &[&str] = &[
    "$1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$", "$apr1$", "$argon2", "$pbkdf2", "$scrypt$", "$y$",
];

/// The number of bytes before a dollar sign that are examined.
const CONTEXT: usize = 128;

/// Returns the ranges of the `$name`s in `range` that look like a part of a password. The text around
/// the range is their context. Escaped dollar signs are skipped.
pub fn stray_variables(text: &str, range: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let bytes = text.as_bytes();
    let signs = memchr::memchr_iter(b'$', bytes.get(range.clone()).unwrap_or_default());
    signs.filter_map(move |offset| {
        let at = range.start + offset;
        let length = name_length(&bytes[at + 1..]);
        let is_escaped = || bytes[..at].iter().rev().take_while(|it| **it == b'$').count() % 2 == 1;
        (length > 0 && !is_escaped() && is_stray(text, at)).then(|| at..at + 1 + length)
    })
}

/// Whether the `$name` at the offset `at` is more likely a part of a password than a variable, provided
/// that a password belongs there.
///
/// Docker takes the `$Tq27` in `Kx9$Tq27` for a variable, although the user meant it literally. In contrast,
/// `$DB_PASSWORD` is meant as one. This guesses from the name, and from the word before it.
pub(super) fn is_stray(text: &str, at: usize) -> bool {
    let name = &text[at + 1..][..name_length(&text.as_bytes()[at + 1..])];
    let has_lower = name.bytes().any(|it| it.is_ascii_lowercase());
    let has_upper = name.bytes().any(|it| it.is_ascii_uppercase());
    let is_snake_case = name.contains('_') && !(has_lower && has_upper);
    // A name such as `DB_PASSWORD` or `db_password` is taken to be a real variable.
    if name.is_empty() || is_snake_case {
        return false;
    }

    let before = word_before(text, at);
    let word_through_dollar = &text[at - before.len()..=at];
    // The `$` starts a hash such as `$apr1$salt$digest`, or separates its fields.
    if HASH_PREFIXES.iter().any(|it| text[at..].starts_with(it) || word_through_dollar.contains(it))
    {
        return true;
    }

    // An option, as in `-p$word`, is not text.
    let follows_text = before.contains(char::is_alphanumeric) && !before.starts_with('-');
    // A jumbled name is a part of a password, as in `k7$Vq9tLm2Xw4`. If no text precedes it, it may be a real variable
    // after all, and is taken for one if its name has a keyword such as `password`.
    if is_jumbled_name(name) {
        return follows_text || name_sensitivity(name) == NameSensitivity::None;
    }

    // An ordinary name counts as a part of a password only in the middle of a word, as in `pa$word`. Even there, a name
    // with a keyword such as `password` is taken for a variable.
    follows_text
        && !is_composed_on_purpose(before, name)
        && name_sensitivity(name) == NameSensitivity::None
}

/// Whether the text `before` a variable `$name` in the same word suggests that the user joined the two on purpose.
fn is_composed_on_purpose(before: &str, name: &str) -> bool {
    // As in `shop-$stage`.
    let follows_separator = before.ends_with(['-', '_', '.', '@']);
    // As in `$app$stage`.
    let follows_variable = before
        .strip_prefix('$')
        .is_some_and(|it| !is_jumbled_name(&it[..name_length(it.as_bytes())]));
    // As in `shop$STAGE`.
    let is_upper_after_lower = !name.bytes().any(|it| it.is_ascii_lowercase())
        && before.bytes().all(|it| it.is_ascii_lowercase());
    follows_separator || follows_variable || is_upper_after_lower
}

/// Returns the part of a word that precedes the offset `end`, up to [`CONTEXT`] bytes of it.
fn word_before(text: &str, end: usize) -> &str {
    // The first offsets may be inside a character.
    let context = (end.saturating_sub(CONTEXT)..end).find_map(|start| text.get(start..end));
    let is_separator = |c: char| c.is_whitespace() || "\"'`:=/,([{}".contains(c);
    context.unwrap_or_default().rsplit(is_separator).next().unwrap_or_default()
}

/// Whether a name is too jumbled for a person to have chosen it.
pub(super) fn is_jumbled_name(name: &str) -> bool {
    let has = |class: fn(&u8) -> bool| name.as_bytes().iter().any(class);
    if name.len() < 8 || !has(u8::is_ascii_lowercase) || !has(u8::is_ascii_uppercase) {
        return false;
    }
    let words = segments(name).iter().count();
    words >= 4 && name.len() <= 3 * words
}

#[cfg(test)]
mod tests {
    use super::stray_variables;

    #[test]
    fn distinguishes_parts_of_passwords_from_variables() {
        for (text, expected) in [
            ("k7$Vq9tLm2Xw4", "$Vq9tLm2Xw4"),
            ("$Vq9tLm2Xw4", "$Vq9tLm2Xw4"),
            ("$Vq9tLm2Xw4$tail", "$Vq9tLm2Xw4 $tail"),
            ("pa$word", "$word"),
            ("P4ss$WORD", "$WORD"),
            ("k7$$$tail", "$tail"),
            ("admin:$apr1$SALT$rest", "$apr1 $SALT $rest"),
            ("k7$$Vq9tLm2Xw4", ""),
            ("$PASSWORD $password $dbPassword2 $s3AccessKey $SHOP_DB_PASSWORD", ""),
            ("-p$word shop-$stage shop$STAGE $a$b ${A}$b u:$word x1$DB_PASS", ""),
        ] {
            let found: Vec<_> = stray_variables(text, 0..text.len()).map(|it| &text[it]).collect();
            assert_eq!(found.join(" "), expected, "{text}");
        }
    }
}
