//! Judges a piece by its form alone: whether it is too common to be a secret, and whether it might be generated.

use std::sync::LazyLock;

use regex::Regex;

use crate::private::pieces;

/// A number with this many digits can be a PIN.
const SHORTEST_PRIVATE_NUMBER: usize = 6;

/// The fewest letters and digits in a row that can look generated.
pub(super) const SHORTEST_RUN: usize = 8;

/// The fewest letters and digits that can look generated if signs are between them.
const SHORTEST_SPLIT_KEY: usize = 10;

/// The longest piece of only punctuation that counts as syntax, such as `||` or the `*` of a schedule.
const LONGEST_OPERATOR: usize = 3;

/// Values and words of commands that any stack can have, in lower case.
const COMMON_WORDS: &str = "true false yes no on off none null auto default always never enabled disabled \
    debug info warn warning error http https ws wss tcp udp localhost 127.0.0.1 0.0.0.0 cmd cmd-shell sh bash exec";

/// The functions of Traefik's rules.
const MATCHERS: &str = "ALPN ClientIP Header HeaderRegexp Headers HeadersRegexp Host HostHeader HostRegexp \
    HostSNI HostSNIRegexp Method Path PathPrefix PathPrefixStrip PathRegexp Query QueryRegexp";

/// Whether a piece is public in any stack: a short number, a size, a duration, a common word, or the name of an option or
/// a matcher. `following` is the text after it.
pub(super) fn is_common(piece: &str, following: &str) -> bool {
    let is_operator = piece.len() <= LONGEST_OPERATOR && !piece.contains(char::is_alphanumeric);
    let is_matcher = following.starts_with(['(', ':'])
        && MATCHERS.split(' ').any(|it| it == piece.trim_start_matches('!'));

    is_operator
        || is_matcher
        || is_quantity(piece)
        || is_option_name(piece, following)
        || COMMON_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(piece))
}

/// Whether the rule alone would show a part of a text, as it does of `4711/0815` and `--pebble`.
pub(crate) fn has_common_piece(text: &str) -> bool {
    pieces::of(text).any(|it| is_common(it, ""))
}

/// Whether a piece is a short number, with or without units, as in `8080`, `512MiB` and `1m30s`.
fn is_quantity(piece: &str) -> bool {
    static QUANTITY: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"(?i-u)^-?([0-9]+(\.[0-9]+)?([kmgt]i?b?|b|[num]?s|[hdw%])?)+$")
            .expect("a pattern")
    });
    let digits = piece.bytes().filter(u8::is_ascii_digit).count();
    piece.trim_start_matches('-').starts_with(|it: char| it.is_ascii_digit())
        && digits < SHORTEST_PRIVATE_NUMBER
        && QUANTITY.is_match(piece)
}

/// Whether a piece is like `--verbose`, `-v`, or `-config.file` before `=`. `-verbose` alone looks the same as `-phunter`.
fn is_option_name(piece: &str, following: &str) -> bool {
    let Some(name) = piece.strip_prefix('-') else { return false };
    let is_certain = name.starts_with('-') || name.len() == 1 || following.starts_with('=');
    is_certain
        && name.chars().all(|it| it.is_ascii_alphanumeric() || "-_.".contains(it))
        && !looks_generated(name)
}

/// Whether a piece might be a generated key, and does not read as plain words.
pub fn looks_generated(piece: &str) -> bool {
    !is_round_number(piece)
        && piece.split(['-', '_', '.']).filter(|it| it.len() >= SHORTEST_RUN).any(|run| {
            let run = run.as_bytes();
            changes_class_often(run) || has_long_stretch(run) || is_long_code(run)
        })
}

/// Returns the pieces of a value that don't read as plain words.
pub fn generated_pieces(value: &str) -> Vec<&str> {
    let in_base64 = value.split(|it: char| !it.is_ascii_alphanumeric() && !"+/".contains(it));
    let of_keys = in_base64.filter(|it| looks_like_split_key(it)).flat_map(pieces::of);
    pieces::of(value).filter(|it| looks_generated(it)).chain(of_keys).collect()
}

/// Whether a text might be a generated key with punctuation in it, such as `qhuLP/pH/GAOROS/gyQzjw==`, rather than a
/// path. Such a key is long, and changes often between small letters, capitals and digits.
pub(super) fn looks_like_split_key(text: &str) -> bool {
    let fragments: Vec<_> = text
        .as_bytes()
        .split(|it| !it.is_ascii_alphanumeric())
        .filter(|it| !it.is_empty())
        .collect();
    let joined = fragments.concat();
    // Three letters of the same case in a row can be a word of a path. Such a text only counts as a key if some
    // fragment mixes the cases as no word does.
    let may_have_word = fragments.iter().flat_map(|it| it.windows(3)).any(|letters| {
        letters.iter().all(u8::is_ascii_lowercase) || letters.iter().all(u8::is_ascii_uppercase)
    });

    fragments.len() > 1
        && joined.len() >= SHORTEST_SPLIT_KEY
        && changes_class_often(&joined)
        && (!may_have_word || fragments.into_iter().any(has_mixed_case))
}

/// Whether a run has small letters and capitals, but not as `Users` and `maxAge` do.
fn has_mixed_case(run: &[u8]) -> bool {
    run.iter().any(u8::is_ascii_lowercase)
        && run.iter().any(u8::is_ascii_uppercase)
        && !is_capitalized_words(run)
}

/// Whether a piece is a whole number of kibibytes, hours or millions, such as `31536000` for a year in seconds.
fn is_round_number(piece: &str) -> bool {
    piece
        .parse::<u64>()
        .is_ok_and(|number| [1024, 3600, 1_000_000].iter().any(|it| number.is_multiple_of(*it)))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CharacterClass {
    Small,
    Capital,
    Digit,
}

impl CharacterClass {
    fn of(byte: u8) -> Option<Self> {
        match byte {
            b'a'..=b'z' => Some(Self::Small),
            b'A'..=b'Z' => Some(Self::Capital),
            b'0'..=b'9' => Some(Self::Digit),
            _ => None,
        }
    }
}

/// Whether a run changes between small letters, capitals and digits more often than every three and a half characters.
fn changes_class_often(run: &[u8]) -> bool {
    let classes: Vec<_> = run.iter().filter_map(|it| CharacterClass::of(*it)).collect();
    let changes = classes.windows(2).filter(|pair| pair[0] != pair[1]).count();
    changes * 7 > run.len() * 2 && !is_capitalized_words(run)
}

/// Whether a run is like `AspNetCore` or `maxPoolSize2`, with at least three letters in each word.
fn is_capitalized_words(run: &[u8]) -> bool {
    let digits = run.iter().rev().take_while(|it| it.is_ascii_digit()).count();
    let mut words = run[..run.len() - digits].chunk_by(|_, next| next.is_ascii_lowercase());
    words.all(|word| word.len() >= 3 && word[0].is_ascii_alphabetic())
}

/// Whether a run has 8 digits in a row, or a word of over 24 letters.
fn has_long_stretch(run: &[u8]) -> bool {
    run.chunk_by(|one, next| CharacterClass::of(*one) == CharacterClass::of(*next)).any(|stretch| {
        match CharacterClass::of(stretch[0]) {
            Some(CharacterClass::Digit) => stretch.len() >= 8,
            Some(CharacterClass::Small | CharacterClass::Capital) => stretch.len() > 24,
            None => false,
        }
    })
}

/// Whether a run has 12 or more characters, and is all hexadecimal or has a digit before a letter.
fn is_long_code(run: &[u8]) -> bool {
    let has_inner_digit =
        || run.windows(2).any(|pair| pair[0].is_ascii_digit() && pair[1].is_ascii_alphabetic());
    run.len() >= 12 && (run.iter().all(u8::is_ascii_hexdigit) || has_inner_digit())
}

#[cfg(test)]
mod tests {
    use super::{is_common, looks_generated};

    #[test]
    fn generated_keys_differ_from_plain_words() {
        let keys = "Rt5kQp93 qwHbTzLkXaPe 9f3a6c1e0b7d x7kqpzmwvbrtys 12345678 sk_live_Zq81LmXw04 \
            550e8400-e29b-41d4-a716-446655440000 qmzkxwpvbrtyshdlfjgncueiao";
        for key in keys.split(' ') {
            assert!(looks_generated(key), "{key}");
        }
        let words = "letsencrypt utf8mb4_unicode_ci eu-central-1 AspNetCore maxPoolSize2 RabbitMQ Summer2024 \
            31536000 1073741824 X-Forwarded-Proto 192.168.100.200 customrequestheaders überwachung-東京都千代田区丸の内一丁目";
        for word in words.split(' ') {
            assert!(!looks_generated(word), "{word}");
        }
    }

    #[test]
    fn only_short_numbers_options_and_a_few_words_are_common() {
        for piece in ["8080", "-1", "0.5", "512MiB", "1m30s", "TRUE", "--log.level", "-v", "||"] {
            assert!(is_common(piece, ""), "{piece}");
        }
        for piece in ["123456", "1m2m3m4m5m6m", "5x", "north", "-phunter", "--Zq81LmXw04Tb", "Host"]
        {
            assert!(!is_common(piece, ""), "{piece}");
        }
        assert!(is_common("Host", "(`a`)") && is_common("-config.file", "=a"));
    }
}
