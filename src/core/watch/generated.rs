//! Finds generated passwords and keys in a line of a log, by their form alone.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

/// A word that is long enough to be a generated secret or a line of a key.
static LONG_WORD: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new("[A-Za-z0-9+/]{12,}=*").ok());

/// A word that is longer than the short id of a container.
static PLAIN_WORD: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new("[A-Za-z0-9]{16,}").ok());

/// A digest, the id of a commit or of an object of Docker, or the name of a task.
static IDENTIFIER: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let digest = "(?i-u:sha(?:256|384|512))[:-][0-9a-f]{64,128}";
    let kind = "(?i-u:commit|revision|container|image|layer|node|network|service|task)";
    let id = format!(
        "{kind}(?i-u:[ _.]?id)?[ :=\"]{{1,4}}(?:[0-9a-f]{{64}}|[0-9a-f]{{40}}|[0-9a-z]{{25}})"
    );
    let task = r"[a-z0-9]\.(?:[0-9]+|[0-9a-z]{25})\.[0-9a-z]{25}";
    Regex::new(&format!(r"(?:{digest}|{id}|{task})(?-u:\b)")).ok()
});

/// Returns the byte ranges of the words that look generated. They can overlap.
pub(super) fn values(line: &str) -> Vec<Range<usize>> {
    let find = |regex: &LazyLock<Option<Regex>>| -> Vec<Range<usize>> {
        regex.iter().flat_map(|it| it.find_iter(line)).map(|it| it.range()).collect()
    };
    let identifiers = find(&IDENTIFIER);
    let mixed = find(&LONG_WORD).into_iter().filter(|it| is_random_mix(&line[it.clone()]));
    let plain = find(&PLAIN_WORD).into_iter().filter(|it| is_unlike_a_word(&line[it.clone()]));
    let is_identifier = |word: &Range<usize>| {
        identifiers.iter().any(|it| it.start <= word.start && word.end <= it.end)
    };
    mixed.chain(plain).filter(|it| !is_identifier(it)).collect()
}

/// Whether digits, small letters and capitals alternate more often than in names and paths.
fn is_random_mix(word: &str) -> bool {
    let class = |it: u8| (it.is_ascii_digit(), it.is_ascii_uppercase());
    let changes = word.as_bytes().windows(2).filter(|it| class(it[0]) != class(it[1])).count();
    let is_mixed =
        word.contains(|it: char| it.is_ascii_digit()) && word.contains(char::is_uppercase);
    is_mixed && changes * 5 >= word.len() * 2
}

/// Whether a word is hexadecimal, or many of its neighboring characters would be unusual in a name.
fn is_unlike_a_word(word: &str) -> bool {
    let has = |class: fn(&u8) -> bool| word.as_bytes().iter().any(class);
    if word.bytes().all(|it| it.is_ascii_hexdigit()) {
        return has(u8::is_ascii_alphabetic) || word.len() >= 32;
    }

    let has_one_case = !has(u8::is_ascii_uppercase) || !has(u8::is_ascii_lowercase);
    let lowercase = word.to_ascii_lowercase();
    let unusual = lowercase.as_bytes().windows(2).filter(|it| !is_usual(it[0], it[1])).count();
    (has(u8::is_ascii_digit) || (has_one_case && word.len() >= 20)) && unusual * 3 > word.len()
}

/// For each letter from `a` to `z`, the letters that often follow it in English.
const FOLLOWERS: &str = "bcdgilmnprstuvy aeilorsuy aehiklortu abdeiorsu acdelmnprstvx aefilortu aehilnoru \
    aeiot acdefglmnoprstv aeosu aeis adeilostuy abeimopsuy acdefgiostu bcdflmnoprstuvw aehiloprstu lu \
    acdegimnorstuvy acehiopqstuy acehiorstuy abcdegilmnprst aeio aehio cpt mnops aeio";

/// Whether one digit or small letter often follows another in a name.
fn is_usual(first: u8, second: u8) -> bool {
    let Some(letter) = first.checked_sub(b'a') else { return second.is_ascii_digit() };
    FOLLOWERS.split(' ').nth(letter.into()).is_some_and(|it| it.as_bytes().contains(&second))
}

#[cfg(test)]
mod tests {
    use super::values;
    use crate::value::sha256::sha256;

    #[test]
    fn nearly_all_random_words_are_found() {
        let alphabet = b"abcdefghijklmnopqrstuvwxyz0123456789";
        let word = |seed: u32| -> String {
            let hash = sha256(&seed.to_be_bytes());
            let byte =
                |at: usize| usize::from_str_radix(&hash[2 * at..2 * at + 2], 16).unwrap_or(0);
            (0..20).map(|at| char::from(alphabet[byte(at) % alphabet.len()])).collect()
        };
        let missed = (0..1000).filter(|it| values(&word(*it)).is_empty()).count();
        assert!(missed <= 3, "{missed}");
    }

    #[test]
    fn long_names_are_not() {
        let line = "elasticsearchclient httpsredirectscheme configurationstrings 20261226T161135Z";
        assert!(values(line).is_empty(), "{:?}", values(line));
    }
}
