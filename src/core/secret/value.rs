//! Decides whether the value of a credential's name is really a credential. References, paths and
//! flags are not, and placeholders and common words are less severe.

use crate::secret::leak::LeakSeverity;
use crate::secret::name::NameSensitivity;
use crate::secret::path::{is_path, is_store_path};
use crate::secret::placeholder::is_placeholder;
use crate::secret::reference::{is_reference, only_resembles_template};
use crate::secret::strength::{is_weak, looks_random};
use crate::secret::unmistakable::looks_like_password;
use crate::secret::words::words;

/// The maximum length of a password, in bytes. Longer values are only searched for tokens.
const LONGEST: usize = 4096;

type Test = fn(&str) -> bool;

/// Tests for harmless values, each with the highest name level at which it applies.
const HARMLESS: &[(Test, NameSensitivity)] = &[
    (is_switch, NameSensitivity::Password),
    (is_reference, NameSensitivity::Password),
    (says_unused, NameSensitivity::Password),
    (is_public, NameSensitivity::Password),
    (is_plain_url, NameSensitivity::Password),
    (is_socket, NameSensitivity::Password),
    (is_path, NameSensitivity::Password),
    (is_allowlist, NameSensitivity::Secret),
    (is_duration, NameSensitivity::Password),
    (is_about_password, NameSensitivity::Password),
    (is_description, NameSensitivity::Secret),
    (is_store_path, NameSensitivity::Secret),
    (is_licence, NameSensitivity::Evidence),
    (is_query_key, NameSensitivity::Evidence),
];

/// Returns how harmful it is to expose a value, or `None` if the value is not a credential.
///
/// `level` says how strongly its name suggests one: `Password` for `DB_PASSWORD`, `Secret` for `API_TOKEN`, and
/// `Evidence` for a vague name such as `KEY`, under which the value itself must look like a key.
pub(super) fn classify_credential(value: &str, level: NameSensitivity) -> Option<LeakSeverity> {
    let value = value.trim();
    // These tests recognize paths, Booleans and the like. Some apply only up to a certain level: for example, a host
    // name is no token, but someone can choose it as a password.
    let is_harmless =
        || HARMLESS.iter().any(|(test, highest_level)| level <= *highest_level && test(value));
    if level == NameSensitivity::None || value.len() > LONGEST || is_harmless() {
        return None;
    }

    if is_key_of_numbers(value) {
        return Some(LeakSeverity::Major);
    }
    if is_number(value) {
        // A short number, such as `3600`, is probably a setting, but a password can be as short as a PIN.
        let min_length = if level == NameSensitivity::Password { 3 } else { 6 };
        return (level > NameSensitivity::Evidence && value.len() >= min_length)
            .then_some(LeakSeverity::Minor);
    }
    if level == NameSensitivity::Evidence {
        return looks_random(value).then_some(LeakSeverity::Major);
    }
    Some(gravity_by_strength(value))
}

/// Like [`classify_credential`], for a position that can only hold a password.
pub(super) fn judge_password(value: &str) -> Option<LeakSeverity> {
    (!value.is_empty() && !is_reference(value)).then(|| gravity_by_strength(value))
}

/// Like [`judge_password`], for the password in a URL.
pub(super) fn judge_url_password(value: &str) -> Option<LeakSeverity> {
    // Documentation writes `mysql://app:<password>@db`.
    if value.starts_with('<') && value.ends_with('>') && !looks_like_password(value) {
        return None;
    }
    if only_resembles_template(value) {
        Some(gravity_by_strength(value))
    } else {
        judge_password(value)
    }
}

fn gravity_by_strength(value: &str) -> LeakSeverity {
    if is_placeholder(value) {
        LeakSeverity::Placeholder
    } else if is_weak(value) {
        LeakSeverity::Minor
    } else {
        LeakSeverity::Major
    }
}

/// Whether the value is empty, a boolean, or the name of a method such as `HS256`.
fn is_switch(value: &str) -> bool {
    let lower = value.to_ascii_lowercase();
    value.trim_matches(['"', '\'']).is_empty()
        || matches!(value, "~" | "*")
        || words().booleans.contains(lower.as_str())
        || lower.split_whitespace().all(|it| words().enumerations.contains(it))
}

/// Whether the value only fills a required setting, and says so in words, as `not-in-use-secret-key` does.
fn says_unused(value: &str) -> bool {
    let lower = value.to_ascii_lowercase();
    let words: Vec<&str> = lower.split(['-', '_', ' ']).collect();
    let starts_so =
        matches!(words[..], ["unused", ..] | ["not", "used", ..] | ["not", "in", "use", ..]);
    starts_so && words.iter().all(|it| it.bytes().all(|byte| byte.is_ascii_lowercase()))
}

/// Whether the value identifies a query in a dashboard of Grafana: `Q-`, a UUID or a time, and a number.
fn is_query_key(value: &str) -> bool {
    let is_part = |it: u8| it.is_ascii_hexdigit() || b"-.".contains(&it);
    value.strip_prefix("Q-").is_some_and(|it| it.contains('-') && it.bytes().all(is_part))
}

/// Whether the value is an allowlist in a `Permissions-Policy` header, such as `()` or `(self "https://example.org")`.
fn is_allowlist(value: &str) -> bool {
    let Some(list) = value.strip_prefix('(') else { return false };
    let first = list.split([' ', ')']).next().unwrap_or_default().trim_matches(['"', '\'', '\\']);
    matches!(first, "self" | "src" | "*")
        || is_plain_url(first)
        || !list.contains(char::is_alphanumeric)
}

/// Whether the value names a licence, such as `BSD-2-Clause`.
fn is_licence(value: &str) -> bool {
    let lower = value.to_ascii_lowercase();
    ["apache-", "bsd-", "gpl-", "mpl-"].iter().any(|license| {
        let version = lower.split_once(license).map(|(_, rest)| rest);
        version.is_some_and(|version| version.starts_with(|first: char| first.is_ascii_digit()))
    })
}

/// Whether the value is a public key, a certificate, a digest or an Ethereum address.
fn is_public(value: &str) -> bool {
    let prefixes = ["ssh-", "ecdsa-sha2-", "sk-ssh-", "sk-ecdsa-", "sha256:", "sha512:"];
    let is_ssh_key_or_digest = prefixes.iter().any(|it| value.starts_with(it));
    let is_public_pem = || value.starts_with("-----BEGIN") && !value.contains("PRIVATE KEY");
    is_ssh_key_or_digest || is_public_pem() || is_address(value)
}

/// Whether the value is an Ethereum address, which has 40 hex digits. A private key has 64.
fn is_address(value: &str) -> bool {
    let digits = value.strip_prefix("0x").unwrap_or_default();
    digits.len() == 40 && digits.bytes().all(|it| it.is_ascii_hexdigit())
}

/// Whether the value is a URL. Passwords inside URLs are found separately.
fn is_plain_url(value: &str) -> bool {
    let Some((scheme, rest)) = value.split_once("://") else { return false };
    !rest.is_empty()
        && scheme.starts_with(|it: char| it.is_ascii_alphabetic())
        && scheme.bytes().all(|it| it.is_ascii_alphanumeric() || b"+.-:".contains(&it))
}

/// Whether the value is a Unix socket, or a domain or an IP address with a port. A single word before
/// the colon can be a user.
fn is_socket(value: &str) -> bool {
    let is_of_host =
        |it: u8| it.is_ascii_lowercase() || it.is_ascii_digit() || b".-_".contains(&it);
    value.starts_with("unix:/")
        || value.split_once(':').is_some_and(|(host, port)| {
            (host.contains('.') || host == "localhost")
                && host.bytes().all(is_of_host)
                && port.parse::<u16>().is_ok()
        })
}

pub(super) fn is_number(value: &str) -> bool {
    let digits = value.strip_prefix(['-', '+']).unwrap_or(value);
    !digits.is_empty()
        && digits.bytes().all(|it| it.is_ascii_digit() || it == b'.')
        && digits.bytes().filter(|it| *it == b'.').count() < 2
}

/// Whether the value is a duration or a size, such as `1h30m`, `10M`, `15 minutes` or `P1DT2H`.
///
/// Such a value is a setting, even under a name that suggests a credential. A plain number doesn't count.
fn is_duration(value: &str) -> bool {
    /// The empty unit lets a number go without one, as in `1h30`.
    const UNITS: &[&str] = &[
        "ns", "us", "ms", "s", "sec", "secs", "second", "seconds", "m", "min", "mins", "minute",
        "minutes", "h", "hr", "hrs", "hour", "hours", "d", "day", "days", "w", "week", "weeks",
        "month", "months", "y", "year", "years", "k", "kb", "ki", "kib", "mb", "mi", "mib", "g",
        "gb", "gi", "gib", "t", "tb", "ti", "tib", "b", "",
    ];

    if is_number(value) {
        return false;
    }

    // Read pairs of a number and a unit. ISO 8601 starts with `P`, and has a `T` before the time.
    let lower = value.to_ascii_lowercase();
    let mut rest = lower.trim_prefix('p');
    while !rest.is_empty() {
        rest = rest.trim_prefix('t');
        let digits = rest.bytes().take_while(|it| it.is_ascii_digit() || *it == b'.').count();
        let after = rest[digits..].trim_start();
        let unit = after.bytes().take_while(u8::is_ascii_alphabetic).count();
        if digits == 0 || !UNITS.contains(&&after[..unit]) {
            return false;
        }
        rest = after[unit..].trim_start();
    }
    true
}

/// Whether a value is a description, a host name, an account such as `root@example.org-main`, or a
/// list of short names. Tokens never look like these.
fn is_description(value: &str) -> bool {
    const ENDINGS: &[&str] = &[
        "cloud", "co", "com", "de", "dev", "eu", "fr", "internal", "io", "lan", "local", "net",
        "org", "uk",
    ];

    let is_label = |label: &str| {
        !label.is_empty()
            && label.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'-')
    };
    // A host needs a well-known ending and at least two more labels, as in `salt.example.com`.
    let mut labels = value.rsplit('.');
    let is_host = labels.next().is_some_and(|it| ENDINGS.contains(&it))
        && labels.clone().count() > 1
        && labels.all(is_label);

    // An account is like an email address, but a suffix such as `-main` can follow the ending.
    let is_account = value.split_once('@').is_some_and(|(user, domain)| {
        let has_ending = domain.split(['.', '-']).skip(1).any(|it| ENDINGS.contains(&it));
        has_ending && domain.contains('.') && user.split('.').chain(domain.split('.')).all(is_label)
    });

    // As in `eth,usdc`.
    let is_short = |name: &str| name.len() < 6 && name.bytes().all(|it| it.is_ascii_alphabetic());
    let is_list = || value.contains(',') && value.split(',').all(is_short);
    is_sentence(value) || is_host || is_account || is_list()
}

/// Whether the value is a key written as a list of bytes, such as a Zigbee network key.
fn is_key_of_numbers(value: &str) -> bool {
    let inside = value.strip_circumfix('[', ']');
    let is_byte = |it: &str| it.trim().parse::<u8>().is_ok();
    inside.is_some_and(|it| it.split(',').count() >= 16 && it.split(',').all(is_byte))
}

/// Whether the value has several words and no digits.
pub(super) fn is_sentence(value: &str) -> bool {
    value.split_whitespace().count() >= 2 && !value.bytes().any(|it| it.is_ascii_digit())
}

/// Whether the text after `PASS:` says which test has passed, and does not start with a password.
pub(super) fn describes_test(text: &str) -> bool {
    let first_word = text.split([' ', '"', '\'']).next().unwrap_or_default();
    let is_numbered_word = first_word.starts_with(char::is_alphabetic)
        && first_word.ends_with(|it: char| it.is_ascii_digit())
        && first_word.chars().all(char::is_alphanumeric);
    let is_alone = !text[first_word.len()..].starts_with(' ');
    !(looks_like_password(first_word) || looks_random(first_word) || (is_numbered_word && is_alone))
}

/// Whether the value is a prompt or a note, such as `A challenge password`.
fn is_about_password(value: &str) -> bool {
    let mut words = value.split_whitespace();
    words.clone().count() > 2 && words.any(|it| it.eq_ignore_ascii_case("password"))
}

#[cfg(test)]
mod tests {
    use super::classify_credential;
    use crate::secret::leak::LeakSeverity::{Major, Minor, Placeholder};
    use crate::secret::name::NameSensitivity::{Evidence, Password, Secret};

    #[test]
    fn references_and_settings_are_not_credentials() {
        for value in [
            "",
            "~",
            "true",
            "none",
            "HS256",
            "ldap",
            "/run/secrets/db",
            "/etc/ssl/tls.key",
            "certs/es.key",
            "./key.pem",
            "%kernel.project_dir%/config/private.pem",
            "$PASSWORD",
            "$(cat /run/secrets/x)",
            "{{ secrets.X }}",
            "op://vault/item",
            "15m",
            "1h30m",
            "15minutes",
            "7 days",
            "3600",
            "https://example.com/token",
            "ssh-ed25519 AAAAC3Nz me@host",
            "C:\\keys\\a",
            "X Api Key",
            "user \u{fffc}",
            "app:\u{fffc}@tcp(db:3306)/shop?parseTime=true&loc=Local",
            "!secret db_password",
            "`cat /run/secrets/x`",
            "<%= ENV['X'] %>",
            "<|endoftext|>",
            "ENC[AES256_GCM,data:27YLRCBRtFpYk9L=,type:str]",
            "{cipher}ae13d5b25a4dcb075b1c14e3",
            "unused",
            "\"\"",
            "salt.example.com",
            "eth,usdc",
            "0x8f788cde61cd80e149a44c6d9050ed56c13d0a83",
        ] {
            assert_eq!(classify_credential(value, Secret), None, "{value}");
        }
    }

    #[test]
    fn guessable_values_have_lower_gravity() {
        for (value, level, gravity) in [
            ("glacierBison23", Password, Major),
            ("/Kq8Zx1vPq9LmN3bR7tYu2w", Secret, Major),
            ("two words", Password, Major),
            ("!glacier!Bison", Password, Major),
            ("`glacierBison23`", Password, Major),
            ("glacier$(Bison23", Password, Major),
            ("k3v!x9#q\u{fffc}*m2(w7&z5^t0=r8b6", Secret, Major),
            ("changeme", Password, Minor),
            ("MySuperSecretPassword", Password, Minor),
            ("setapassword", Password, Minor),
            ("123456", Secret, Minor),
            ("abc", Password, Minor),
            ("<password>", Password, Placeholder),
            ("9dd86a05dd0a7f8be240", Evidence, Major),
            ("[12,55,7,201,33,4,91,18,240,6,77,130,5,9,61,100]", Evidence, Major),
            ("meadow.example.com", Password, Major),
        ] {
            assert_eq!(classify_credential(value, level), Some(gravity), "{value}");
        }
        assert_eq!(classify_credential("certificate", Evidence), None);
        assert_eq!(classify_credential("db1.example.com:5432", Evidence), None);
    }
}
