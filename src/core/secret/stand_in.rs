//! Values that could be passwords, but that their words or their surroundings show to be placeholders.
//!
//! Unlike the values that `placeholder` knows, they are still masked wherever a stack repeats them.

use crate::secret::collector::RawLeak;
use crate::secret::leak::LeakKind;
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::segments::segments;

/// Words for what a placeholder stands in for.
const NOUNS: [&str; 8] = ["credential", "key", "one", "pass", "password", "pw", "secret", "token"];

/// Words that can stand around the noun of a placeholder.
const FILLERS: [&str; 10] =
    ["a", "access", "api", "client", "fake", "is", "my", "test", "this", "value"];

/// Whether a `leak` in an interpolated `text` only stands in for a credential.
pub(super) fn is_stand_in(leak: &RawLeak, text: &str) -> bool {
    let Some(value) = text.get(leak.range.clone()) else { return false };
    let is_example_url = leak.kind == LeakKind::UrlPassword
        && is_example_login(&text[..leak.range.start], value, &text[leak.range.end..]);
    is_example_url
        || says_not_real(value)
        || leak
            .name
            .as_ref()
            .is_some_and(|name| repeats_name(name, value) && !is_chosen_by_owner(name))
}

/// Whether release 44eab02b took a value for a placeholder, even if it works as it is. Its baselines have such a
/// value at a lower severity.
pub fn was_stand_in(name: Option<&str>, value: &str) -> bool {
    let is_only_words = value.chars().all(|it| it.is_alphabetic() || "-_ .".contains(it));
    (is_only_words && after_denial(&segments(value).iter().collect::<String>()).is_some())
        || name.is_some_and(|name| repeats_name(name, value))
}

/// Returns what follows "not real" at the start of some words, which are in lower case and have no separators.
fn after_denial(words: &str) -> Option<&str> {
    words.strip_prefix("notreal").or_else(|| words.strip_prefix("notareal"))
}

/// Whether no provider issues the token with this name. Vaultwarden accepts any `ADMIN_TOKEN`, even `admin_token`.
fn is_chosen_by_owner(name: &str) -> bool {
    let is_role =
        |word: &str| matches!(word.trim_end_matches("token"), "admin" | "master" | "root");
    segments(name).iter().any(is_role)
}

/// Whether a value is only words, which say that it is not real, as in `this-is-not-a-real-token` or `fake_api_key`.
fn says_not_real(value: &str) -> bool {
    // Digits and scattered capitals show a generated part.
    let is_word = |word: &str| {
        word.chars().all(char::is_alphabetic)
            && (word.chars().all(char::is_uppercase)
                || word.chars().skip(1).all(char::is_lowercase))
    };
    if !value.split(['-', '_', ' ', '.']).all(is_word) {
        return false;
    }

    let segments = segments(value);
    let words: Vec<&str> = segments.iter().collect();
    let without_articles: Vec<_> =
        words.iter().copied().filter(|it| !matches!(*it, "a" | "the")).collect();
    let has_not_real = without_articles.windows(2).any(|it| it == ["not", "real"]);
    // The phrase can also lack separators, as in `notarealkey`.
    if has_not_real || after_denial(&words.concat()).is_some_and(completes_denial) {
        return true;
    }

    // A passphrase such as `fake-horse-staple` can have "fake" too, so all other words must be generic.
    let is_filler =
        |it: &&str| FILLERS.contains(it) || name_sensitivity(it) > NameSensitivity::None;
    words.len() > 1 && words.contains(&"fake") && words.iter().all(is_filler)
}

/// Whether a value that starts with the letters `notreal` or `notareal` is a placeholder, as `notarealkey` is. `rest`
/// has its remaining letters, without separators.
fn completes_denial(rest: &str) -> bool {
    // `not-really-needed` and `not-really-a-password` are placeholders, but `not-really-secure` is a password.
    if let Some(after_really) = rest.strip_prefix("ly") {
        return matches!(after_really, "needed" | "used")
            || NOUNS.contains(&after_really.trim_start_matches('a'));
    }
    // Any rest must start with a generic word, or end with a noun. "Is" doesn't count, because of `notrealistic`.
    rest.is_empty()
        || FILLERS.iter().chain(&NOUNS).any(|it| rest.starts_with(it) && *it != "is")
        || NOUNS.iter().any(|it| rest.ends_with(it))
}

/// Whether a token or a client secret is only the `name` of its variable, or the end of that.
///
/// A provider issues these, so `CLIENT_SECRET: client_secret` cannot work. `DB_PASSWORD: db_password` can.
fn repeats_name(name: &str, value: &str) -> bool {
    let is_plain = value.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it));
    let [name, value] = [name, value].map(|it| segments(it).iter().collect::<String>());
    is_plain
        && (value.ends_with("token") || value.ends_with("clientsecret"))
        && name.ends_with(&value)
}

/// Whether a `password` and the text around it are a login from a manual, such as `user:pass@smtp.example.com`.
fn is_example_login(before: &str, password: &str, after: &str) -> bool {
    const USERS: [&str; 4] = ["login", "myuser", "user", "username"];
    const PASSWORDS: [&str; 6] = ["mypassword", "pass", "passwd", "password", "pwd", "secret"];
    // RFC 2606 reserves these.
    const DOMAINS: [&str; 4] = [".example", ".example.com", ".example.net", ".example.org"];

    let is_in_name = |it: char| it.is_ascii_alphanumeric() || "-_.".contains(it);
    let user = before.trim_end_matches(':').rsplit(|it| !is_in_name(it)).next().unwrap_or_default();
    let host = after.trim_start_matches('@').split(|it| !is_in_name(it)).next().unwrap_or_default();
    let host = format!(".{}", host.to_ascii_lowercase());

    USERS.iter().any(|it| it.eq_ignore_ascii_case(user))
        && PASSWORDS.iter().any(|it| it.eq_ignore_ascii_case(password))
        && DOMAINS.iter().any(|it| host.ends_with(it))
}
