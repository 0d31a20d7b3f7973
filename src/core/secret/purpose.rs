//! Names and values that point to a Docker secret instead of holding it.

use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::segments::segments;
use crate::secret::strength::{is_weak, looks_random};

/// Words of a name that ask for a file.
const PATHS: &[&str] =
    &["dir", "directory", "filename", "filepath", "folder", "htpasswd", "location", "path"];

/// Words that make a key a file, as in `TLS_KEY`.
const KEY_FILES: &[&str] = &[
    "account", "ca", "cert", "client", "deploy", "dkim", "gpg", "host", "https", "pem", "pgp",
    "priv", "private", "pub", "public", "rsa", "server", "ssh", "ssl", "tls",
];

/// Last words of names that take a short text which people keep in a secret.
const SETTINGS: &[&str] =
    &["database", "db", "dsn", "email", "id", "login", "string", "uri", "url", "user", "username"];

/// Whether the name of a variable asks for a value, such as a password, and not for a file. If so, a path as in
/// `DB_PASSWORD: /run/secrets/db` is probably a mistake.
pub fn takes_value(name: &str) -> bool {
    let segments = segments(name);
    let words: Vec<&str> = segments.iter().collect();
    let is_path = |it: &&str| PATHS.contains(it) || (it.ends_with("file") && *it != "profile");

    match words.as_slice() {
        // As in `TOKEN_PATH` and `PGPASSFILE`.
        _ if words.iter().any(is_path) => false,
        // These last words often name a file, as `GOOGLE_APPLICATION_CREDENTIALS` does.
        []
        | [.., "credential" | "credentials" | "creds" | "privatekey" | "privkey" | "secrets"] => {
            false
        }
        // An `API_KEY` is a value, but an `SSH_PRIVATE_KEY` can be a file.
        [before @ .., "key"] => {
            name_sensitivity(name) >= NameSensitivity::Secret
                && !before.iter().any(|it| KEY_FILES.contains(it))
        }
        // Plain settings such as `SMTP_USER` take a value too. Assume that `DB_PASSWORD_SECRET` names a Docker secret.
        [.., last] => {
            SETTINGS.contains(last)
                || (name_sensitivity(name) >= NameSensitivity::Secret && !takes_name(name))
        }
    }
}

/// Whether a name such as `POSTGRES_DB_FILE` asks for a setting that is no secret, and the value looks like one.
pub(crate) fn is_plain_setting(name: &str, value: &str) -> bool {
    const PLAIN: &[&str] = &[
        "database", "db", "dbname", "host", "hostname", "name", "port", "schema", "user",
        "username",
    ];
    let segments = segments(name);
    let words: Vec<&str> = segments.iter().filter(|it| *it != "file").collect();
    words.last().is_some_and(|it| PLAIN.contains(it))
        && words.iter().all(|it| name_sensitivity(it) < NameSensitivity::Secret)
        && value.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-.".contains(&it))
        && !looks_random(value)
}

/// Whether the name asks for a Docker secret, as `DB_PASSWORD_SECRET` and `DOCKER_SECRET` do.
fn takes_name(name: &str) -> bool {
    let segments = segments(name);
    let words: Vec<&str> = segments.iter().collect();
    matches!(words.as_slice(), [.., before, "secret"]
        if matches!(*before, "docker" | "swarm") || name_sensitivity(before) == NameSensitivity::Password)
}

/// Whether a value is written like the name of a Docker secret, such as `wiki_db_password_v2`.
pub(crate) fn looks_like_name(value: &str) -> bool {
    let is_word = |word: &str| {
        let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
        word.len() - letters.len() <= 2 && letters.bytes().all(|it| it.is_ascii_lowercase())
    };
    let words: Vec<&str> = value.split(['_', '-', '.']).collect();
    words.len() > 1
        && words.iter().all(|it| is_word(it))
        && words.iter().any(|it| name_sensitivity(it) > NameSensitivity::None)
}

/// Whether `name` asks for a secret and `value` names one, even if no stack declares it.
pub(super) fn names_secret(name: &str, value: &str) -> bool {
    let is_of_password = || {
        segments(name).iter().next_back() == Some("secret")
            && name_sensitivity(value) == NameSensitivity::Password
    };
    // A label has dots, and configures a tool that looks the secret up.
    let is_reference = || is_of_password() && (name.contains('.') || !is_weak(value));
    looks_like_name(value) && (takes_name(name) || is_reference())
}

#[cfg(test)]
mod tests {
    use super::takes_value;

    #[test]
    fn distinguishes_values_from_files() {
        let values = "DB_PASSWORD API_KEY JWT_SECRET KEYSTORE_PASSWORD DATABASE_URL SMTP_USER \
                      PROFILE_TOKEN SECRET_KEY_BASE";
        let files = "DB_PASSWORD_FILE PGPASSFILE TOKEN_PATH TLS_KEY SSH_PRIVATE_KEY SSL_CERT \
                     KUBECONFIG GOOGLE_APPLICATION_CREDENTIALS DB_PASSWORD_SECRET AUTH_HTPASSWD";
        values.split_whitespace().for_each(|it| assert!(takes_value(it), "{it}"));
        files.split_whitespace().for_each(|it| assert!(!takes_value(it), "{it}"));
    }
}
