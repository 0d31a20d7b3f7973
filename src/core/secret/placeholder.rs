//! Placeholders that the user is meant to replace, such as `<password>`, `xxxx` or
//! `your-token-here`.

use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::segments::segments;
use crate::secret::unmistakable::looks_like_password;

/// Whether the value is a placeholder.
pub(super) fn is_placeholder(value: &str) -> bool {
    // Clients of local model servers demand an API key, which the server ignores.
    const IGNORED_KEYS: &[&str] =
        &["lm-studio", "not-needed", "ollama", "sk-local", "sk-no-key-required"];
    // The image of SearXNG replaces this key when it starts.
    if IGNORED_KEYS.contains(&value) || value == "ultrasecretkey" {
        return true;
    }
    is_wrapped(value) || is_filler(value) || is_phrase(value) || is_constant(value)
}

/// Whether each line of a file only asks to be replaced, as `<paste your key here>` does.
///
/// Only plain words count, because XML, JSON and a real key beside a placeholder have the same brackets.
pub(crate) fn is_instruction(text: &str) -> bool {
    let is_plain_word = |word: &str| {
        let is_small_number = word.len() <= 3 && word.bytes().all(|it| it.is_ascii_digit());
        is_small_number || word.chars().all(char::is_alphabetic)
    };
    let lines = text.lines().map(|it| it.trim_start_matches('#').trim());
    lines.filter(|it| !it.is_empty()).all(|line| {
        let mut words = line.split(|it| " _-.,!'*%@<>[]()".contains(it));
        words.all(is_plain_word) && is_placeholder(line)
    })
}

/// Whether the value is itself the name of a secret, such as `DKIM_PRIVATE_KEY`.
fn is_constant(value: &str) -> bool {
    value.contains('_')
        && value.bytes().all(|it| it.is_ascii_uppercase() || it == b'_')
        && name_sensitivity(value) >= NameSensitivity::Secret
}

/// Whether the value has template delimiters, such as `<…>`, `[…]`, `((…))`, `#{…}#`, `__X__`, `%X%` or `@X@`.
///
/// Such a value, like `<your-password>`, is meant to be replaced.
fn is_wrapped(value: &str) -> bool {
    // A tag such as `<token>` can stand anywhere in the value. It starts with a letter, and has at least two bytes
    // between its brackets.
    let has_angle_tag = value.find('<').is_some_and(|open| {
        let close = value[open..].find('>');
        close.is_some_and(|close| close > 2 && value.as_bytes()[open + 1].is_ascii_alphabetic())
    });
    // A generated password such as `Kx9<Tq27>Lm4` can contain both brackets by chance.
    let is_generated =
        looks_like_password(value) && !value.starts_with('<') && !value.ends_with('>');
    if has_angle_tag && !is_generated {
        return true;
    }

    // The other delimiters must enclose the whole value.
    let inside =
        |open: &str, close: &str| value.strip_circumfix(open, close).filter(|it| !it.is_empty());
    let is_upper_snake_case = |it: &str| {
        it.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
    };
    let is_in_square_brackets = || inside("[", "]").is_some_and(|it| !it.contains(']'));
    let is_template_variable = || {
        [("#{", "}"), ("#{", "}#"), ("((", "))")]
            .iter()
            .any(|(open, close)| inside(open, close).is_some())
    };
    let is_delimited_constant = || {
        [("__", "__"), ("%", "%"), ("@", "@")]
            .iter()
            .any(|(open, close)| inside(open, close).is_some_and(is_upper_snake_case))
    };

    is_in_square_brackets() || is_template_variable() || is_delimited_constant()
}

/// Whether the value repeats one filler character, as in `xxxxxxxx`, `****` or `xxxx-xxxx`.
fn is_filler(value: &str) -> bool {
    let lower = value.to_ascii_lowercase();
    let mut signs = lower.chars().filter(|it| !matches!(it, '-' | '_'));
    let Some(first) = signs.next() else { return value.len() >= 3 };
    (first == 'x' || ("*.?#".contains(first) && value.len() >= 3)) && signs.all(|it| it == first)
}

/// Whether the value asks to be replaced, as in `insert-token-here`.
fn is_phrase(value: &str) -> bool {
    /// Words that mark a value of up to three words as a placeholder.
    const MARKERS: &[&str] =
        &["replaceme", "redacted", "todo", "fixme", "tbd", "dummy", "notset", "placeholder"];
    /// Words that describe the missing value.
    const WHAT: &[&str] = &[
        "password", "passwd", "pass", "secret", "token", "key", "api", "here", "strong", "db",
        "value", "own", "the", "your", "a",
    ];
    const VERBS: &[&str] = &["insert", "put", "enter", "set", "add", "paste", "fill", "use"];

    let words = segments(value);
    let words: Vec<&str> = words.iter().collect();
    let next = |at: usize| words.get(at + 1).copied().unwrap_or_default();
    words.iter().enumerate().any(|(at, &word)| match word {
        // As in `your-secret` and `put-in-your-token`.
        "your" => at == 0 || words[at + 1..].iter().any(|it| WHAT.contains(it)),
        "replace" => matches!(next(at), "me" | "this" | "with" | "by"),
        // As in `change_me_please` and `changeme-db-password`.
        "change" => asks_for_change(&words[at + 1..]),
        "changeme" => has_instruction(&words[at + 1..]),
        // As in `example-api-key`. The word alone counts as a password, and so does `example123` with its digits.
        "example" if value.contains(char::is_numeric) => false,
        "example" => at == 0 && words.len() > 1 && words.last().is_some_and(|it| WHAT.contains(it)),
        "not" => next(at) == "set",
        // As in `token-here` and `insert-token`.
        "here" => at > 0 && WHAT.contains(&words[at - 1]),
        word if VERBS.contains(&word) => at == 0 && WHAT.contains(&next(at)),
        // As in `TODO` and `yourapikeyhere`. Four words, as in `horse-dummy-staple-battery`, count as a passphrase.
        word => (MARKERS.contains(&word) || is_glued_phrase(word)) && words.len() < 4,
    })
}

/// Whether the words after `change` make it a request, as in `change-me-now` or `change-in-production`.
fn asks_for_change(words: &[&str]) -> bool {
    match words {
        ["me" | "this", rest @ ..] => has_instruction(rest),
        ["it", "to" | "please" | "now" | "before", ..] => true,
        ["it", "in", stage, ..] | ["in", stage, ..] => stage.starts_with("prod"),
        _ => false,
    }
}

/// Whether more words follow "change me", as in `CHANGE_ME_32_CHARS`. Without any, it is a weak password that people
/// really deploy, like `changeme123`.
fn has_instruction(words: &[&str]) -> bool {
    words.iter().any(|it| it.contains(char::is_alphabetic))
}

/// Whether a word is a phrase without separators, such as `yourapikeyhere`.
fn is_glued_phrase(word: &str) -> bool {
    let names_secret = ["key", "pass", "secret", "token"].iter().any(|it| word.contains(it));
    names_secret && (word.starts_with("your") || word.ends_with("here"))
}

#[cfg(test)]
mod tests {
    use super::is_placeholder;

    #[test]
    fn distinguishes_placeholders_from_passwords() {
        for value in [
            "<changeme>",
            "[token]",
            "__TOKEN__",
            "%PASSWORD%",
            "@TOKEN@",
            "xxxxxxxx",
            "****",
            "............",
            "xxxx-xxxx",
            "your-secret-here",
            "YOUR_API_KEY",
            "DKIM_PRIVATE_KEY",
            "your_password",
            "REPLACE_ME",
            "replaceme",
            "insert-token-here",
            "change_me_please",
            "CHANGE_ME_32_CHARS",
            "changeme-db-password",
            "TODO",
            "redacted",
            "PLACEHOLDER",
            "yourapikeyhere",
            "prefix-<your-id>",
        ] {
            assert!(is_placeholder(value), "{value}");
        }
        for value in
            ["changeme", "secret", "misty-nectar-spruce", "a<b", "xkcd", "harbor_db_12", "P@ss@1"]
        {
            assert!(!is_placeholder(value), "{value}");
        }
    }
}
