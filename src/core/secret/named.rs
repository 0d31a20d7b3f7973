//! Credentials in named values, recognized by the name and the form of the value.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::command;
use crate::secret::encoded;
use crate::secret::header;
use crate::secret::json;
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::name::{NameSensitivity, is_amount, is_file, name_sensitivity};
use crate::secret::pairs;
use crate::secret::placeholder::is_placeholder;
use crate::secret::public_id::is_public_id;
use crate::secret::purpose::names_secret;
use crate::secret::segments::segments;
use crate::secret::strength::looks_random;
use crate::secret::text::Context;
use crate::secret::token;
use crate::secret::value::{classify_credential, is_number, judge_password};
use crate::secret::words::words;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// Finds the credentials in the value at `range` of the variable, label or option `name`.
///
/// The order matters, because `found` keeps the first of two overlapping leaks. Checks that locate a part of
/// the value, such as the password in `Server=db;Password=…`, come before those that report all of it.
pub(super) fn find(
    name: &str,
    range: Range<usize>,
    context: Context,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let range = trimmed(&written.text, range);
    let value = &written.text[range.clone()];
    if value.is_empty() {
        return;
    }

    token::find_named(name, &range, written, found);
    let is_label = context == Context::Label;
    // Labels such as Traefik's `basicauth.users` list users with their password hashes.
    if is_label && is_label_of_users(name) {
        return users(name, range, written, found);
    }

    // Whatever its name, a value can have credentials in a syntax of its own.
    header::find_scheme(name, range.clone(), written, found);
    json::find(&range, written, found);
    pairs::find(&range, context == Context::Option, written, found);
    header::find_in_list(name, &range, written, found);
    let is_command_label = is_label && name.ends_with(".command");
    if has_options(value) || is_command_label {
        command::find(&range, written, found);
    }

    let name_level = name_sensitivity(name);
    logins(name, name_level, &range, written, found);

    // In `caddy.tls.dns: cloudflare TOKEN`, the token follows the name of the provider.
    if is_label && name.starts_with("caddy") && name.ends_with("dns") {
        return dns_token(name, &range, written, found);
    }
    // Only the last part of a label's name says what its value is. Earlier parts can be names that the user chose.
    if is_label && !is_secret_label(name) {
        return;
    }

    // The value as a whole may be the credential.
    encoded::find(name, &range, written, found);
    credential_at_level(name, name_level, range, LeakKind::Named, written, found);
}

/// Reports the passwords that stand next to a user or a host in the value at `range`. `level` says how strongly the
/// variable's `name` suggests a credential.
fn logins(
    name: &str,
    level: NameSensitivity,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    if name.ends_with("users") || name.ends_with("USERS") {
        // As in `SFTP_USERS=ann:hunter2 bob:Harbor17`.
        let mut start = range.start;
        for user in written.text[range.clone()].split([',', ' ']) {
            user_and_password(name, &(start..start + user.len()), written, found);
            start += user.len() + 1;
        }
    } else if level == NameSensitivity::Evidence {
        // A vague name such as `BASIC_AUTH` needs evidence from its value, and the form `ann:hunter2` supplies it.
        user_and_password(name, range, written, found);
    } else if name == "REDIS_HOSTS" {
        // Redis Commander takes `label:host:port:database:password`.
        redis_hosts(name, range, written, found);
    }
}

/// Reports the whole value if `name` suggests a credential and the value can be one.
pub(super) fn credential(
    name: &str,
    range: Range<usize>,
    kind: LeakKind,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    credential_at_level(name, name_sensitivity(name), range, kind, written, found);
}

/// Reports the whole value at `range` if it is a credential. `level` says how strongly `name` suggests one, and sets
/// the certainty: high for `DB_PASSWORD`, medium for `API_TOKEN`, and low for `KEY`. `classify_credential` returns no
/// gravity for a harmless value, such as a path.
fn credential_at_level(
    name: &str,
    level: NameSensitivity,
    range: Range<usize>,
    kind: LeakKind,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let value = &written.text[range.clone()];
    let (level, certainty) = match level {
        // A `_FILE` variable whose value looks random probably holds the secret instead of its
        // path.
        NameSensitivity::None if is_file(name) && looks_random(value) => {
            (NameSensitivity::Evidence, SecretCertainty::Low)
        }
        // So may a `DB_PASSWORD_FILE` whose value looks like neither a path nor the name of a secret.
        NameSensitivity::None if may_replace_path(name, value) => {
            (NameSensitivity::Password, SecretCertainty::Low)
        }
        NameSensitivity::None => return,
        _ if is_ordinary_setting(name, level, value) => return,
        NameSensitivity::Evidence => (level, SecretCertainty::Low),
        NameSensitivity::Secret => (level, SecretCertainty::Medium),
        NameSensitivity::Password => (level, SecretCertainty::High),
    };

    if let Some(gravity) = classify_credential(value, level) {
        let range = trimmed(&written.text, range);
        found
            .add(written, RawLeak { range, kind, name: Some(name.to_owned()), gravity, certainty });
    }
}

/// Whether a `name` and its `value` together show that it is no credential, although the name alone suggests one as
/// strongly as `level` says.
fn is_ordinary_setting(name: &str, level: NameSensitivity, value: &str) -> bool {
    // IDs grant no access, as in `SECRET_READER_UIDS=0:10001`, or the subnets in `PRIVATE_SUBNETS`.
    if lists_numeric_ids(name, value) || is_public_id(name, value) {
        return true;
    }
    match level {
        // The value is the name of a Docker secret, or a quantity as in `SUMMARY_TOKENS=128000`.
        NameSensitivity::Secret => {
            names_secret(name, value) || (is_number(value.trim()) && is_amount(name))
        }
        // A longer number may well be a password, so only one as small as in `PASS_REQS=300` is a quantity.
        NameSensitivity::Password => is_small_number(value.trim()) && is_amount(name),
        NameSensitivity::None | NameSensitivity::Evidence => false,
    }
}

/// Whether a setting only lists accounts by their numbers, as `SECRET_READER_UIDS=0:10001` does.
fn lists_numeric_ids(name: &str, value: &str) -> bool {
    let mut items = value.split([',', ':', ';', ' ', '[', ']']).filter(|it| !it.is_empty());
    if !items.all(|it| it.parse::<i64>().is_ok()) {
        return false;
    }
    segments(name).iter().next_back().is_some_and(|it| ACCOUNT_LISTS.contains(&it))
}

/// The last words of names that can take the IDs of accounts.
const ACCOUNT_LISTS: &[&str] = &[
    "accounts", "admins", "channels", "chats", "gids", "groupids", "members", "owner", "owners",
    "pgid", "pids", "puid", "readers", "uids", "userids", "writers",
];

/// Whether a value has at most 5 digits, and is no well-known password such as `1234`.
fn is_small_number(value: &str) -> bool {
    is_number(value) && value.len() <= 5 && !words().weak.contains(value)
}

/// Whether a variable such as `DB_PASSWORD_FILE` has a value that looks like neither a path nor the name of a secret.
pub(crate) fn may_replace_path(name: &str, value: &str) -> bool {
    let Some(stem) = name.strip_suffix("_FILE") else { return false };
    !value.contains(['/', '\\', '.', '$'])
        && !super::looks_like_name(value)
        && name_sensitivity(stem.trim_end_matches('_')) >= NameSensitivity::Secret
}

fn trimmed(text: &str, range: Range<usize>) -> Range<usize> {
    let value = &text[range.clone()];
    let start = range.start + (value.len() - value.trim_start().len());
    start..start + value.trim().len()
}

/// Whether a value is a list of options, such as `-Xmx1g -Dpassword=…`.
fn has_options(value: &str) -> bool {
    let option = |word: &str| {
        let rest = word.trim_start_matches('-');
        word.len() - rest.len() < 3 && rest.starts_with(|it: char| it.is_ascii_alphabetic())
    };
    let starts_with_option = value.starts_with('-') && option(value);
    let is_later_option = |at: usize| value[..at].ends_with(' ') && option(&value[at..]);
    starts_with_option || value.match_indices('-').any(|(at, _)| is_later_option(at))
}

/// Whether the label's value is a list of users and their password hashes.
fn is_label_of_users(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    ["basicauth.users", "digestauth.users", "auth.basic.users", "auth.basic"]
        .iter()
        .any(|it| lower.ends_with(it))
        || is_caddy_user(&lower)
}

/// Caddy has the user in the label's name: `caddy.basicauth.admin`.
fn is_caddy_user(name: &str) -> bool {
    name.starts_with("caddy") && (name.contains("basicauth.") || name.contains("basic_auth."))
}

/// Checks comma-separated `user:password` pairs. Well-formed hashes are already reported as tokens.
fn users(name: &str, range: Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let mut start = range.start;
    for user in written.text[range].split(',') {
        let who = user.split_once(':').map(|(who, _)| who.len() + 1);
        let from = who.or_else(|| is_caddy_user(name).then_some(0));
        // A placeholder for the hash does not allow anyone to log in.
        if let Some(from) = from.filter(|it| !is_placeholder(&user[*it..])) {
            password(name, start + from..start + user.len(), written, found);
        }
        start += user.len() + 1;
    }
}

/// Reports the passwords in Redis Commander's comma-separated `label:host:port:database:password` entries.
fn redis_hosts(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let mut start = range.start;
    for host in written.text[range.clone()].split(',') {
        if let Some(word) = host.splitn(5, ':').nth(4) {
            let end = start + host.len();
            password(name, end - word.len()..end, written, found);
        }
        start += host.len() + 1;
    }
}

/// Checks the `PROVIDER TOKEN` value of Caddy's `dns` label.
fn dns_token(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let value = &written.text[range.clone()];
    let token = value.rsplit(' ').next().unwrap_or_default();
    if token.len() < value.len() && looks_random(token) {
        password(name, range.end - token.len()..range.end, written, found);
    }
}

/// Reports the password in a `user:password` value of a name such as `BASIC_AUTH`.
fn user_and_password(
    name: &str,
    range: &Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let value = &written.text[range.clone()];
    // Neo4j takes `neo4j/password`, and some lists of users have `ann|password`.
    let separator = match name {
        "NEO4J_AUTH" => '/',
        _ if !value.contains(':') && value.contains('|') => '|',
        _ => ':',
    };
    let Some((user, rest)) = value.split_once(separator) else { return };
    // `LIVEKIT_KEYS` has a space after the colon.
    let rest = rest.trim_prefix(' ');
    // More fields can follow the password, as the user ID does in `ann:password:1001`.
    let word = if separator == ':' { rest.split(':').next().unwrap_or_default() } else { rest };

    if may_be_user(user) && may_be_password(word) {
        let start = range.end - rest.len();
        password(name, start..start + word.len(), written, found);
    }
}

/// Whether `text` can be the user of a login. Kafka's `User:name` is a principal, not a login.
fn may_be_user(text: &str) -> bool {
    !text.is_empty()
        && text != "User"
        && text.bytes().all(|it| it.is_ascii_alphanumeric() || b"_@-".contains(&it))
}

/// Whether `text` can be the password of a login, and is not a path, a list, a Boolean or a port.
fn may_be_password(text: &str) -> bool {
    text.len() > 2
        && !text.contains(['/', ' ', ','])
        && !words().booleans.contains(text.to_ascii_lowercase().as_str())
        && !text.bytes().all(|it| it.is_ascii_digit())
}

/// How password hashes start, and their schemes. Caddy takes bcrypt in base64.
const HASH_PREFIXES: &[(&str, &str)] = &[
    ("JDJh", "bcrypt"),
    ("JDJ5", "bcrypt"),
    ("$2a$", "bcrypt"),
    ("$2b$", "bcrypt"),
    ("$2y$", "bcrypt"),
    ("$apr1$", "apr1"),
    ("{SHA}", "SHA-1"),
];

/// Reports the value at `range`, which stands where a password belongs, as in `ann:hunter2`. `name` is the variable or
/// label that has it.
fn password(
    name: &str,
    range: Range<usize>,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let value = &written.text[range.clone()];
    // An empty value, or a reference such as `$PASSWORD`, has no gravity because it leaks nothing.
    if let Some(gravity) = judge_password(value) {
        let scheme = HASH_PREFIXES.iter().find(|(prefix, _)| value.starts_with(prefix));
        let (kind, gravity) = match scheme {
            // A hash such as `$apr1$…` is less harmful, because the password must still be guessed.
            Some((_, scheme)) => (LeakKind::Hash { scheme }, LeakSeverity::Minor),
            None => (LeakKind::Named, gravity),
        };
        let certainty = SecretCertainty::Medium;
        found
            .add(written, RawLeak { range, kind, name: Some(name.to_owned()), gravity, certainty });
    }
}

/// Whether the last dot-separated part of a label's name suggests a credential.
fn is_secret_label(name: &str) -> bool {
    let last = name.rsplit('.').next().unwrap_or(name);
    name_sensitivity(last) > NameSensitivity::None
}
