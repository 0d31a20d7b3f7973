//! Distinguishes file paths from base64 keys that start with a slash.

use crate::secret::strength::{entropy, looks_random};

/// Whether the value of a credential's name is a file path, such as `/run/secrets/db`, and so not the credential.
pub(super) fn is_path(value: &str) -> bool {
    const ROOTS: &[&str] = &[
        "run", "etc", "var", "usr", "opt", "home", "root", "srv", "mnt", "data", "app", "config",
        "conf", "cert", "certs", "ssl", "tls", "secret", "secrets", "tmp", "dev", "proc", "sys",
        "key", "keys", "vault", "bitnami", "docker", "media", "backup",
    ];

    // Several words, as in `two words.key`, count as a path only if they start with a slash.
    if value.contains(char::is_whitespace) && !value.starts_with('/') {
        return false;
    }

    if let Some(rest) = value.strip_prefix('/') {
        // A key in base64 can start with a slash too, but hardly with a well-known directory.
        let root = rest.split('/').next().unwrap_or_default();
        return ROOTS.contains(&root) || !looks_like_base64(value);
    }
    // A `%` starts a placeholder for a directory, as in `%kernel.project_dir%/config/private.pem`.
    if ["./", "../", "~/", "%"].iter().any(|it| value.starts_with(it)) && value.contains('/') {
        return true;
    }

    let has_windows_drive =
        matches!(value.as_bytes(), [drive, b':', b'\\', _, ..] if drive.is_ascii_alphabetic());
    has_windows_drive || is_relative_path(value)
}

/// Whether the value is a path with a known extension, such as `certs/server.key`.
fn is_relative_path(value: &str) -> bool {
    const ENDINGS: &[&str] = &[
        "key", "pem", "crt", "cer", "p12", "pfx", "jks", "txt", "json", "yml", "yaml", "env",
        "conf", "cfg", "ini", "toml", "pub", "der", "keystore", "kdbx", "asc", "gpg",
    ];
    let plain = |it: char| it.is_ascii_alphanumeric() || "._-/@+".contains(it);
    let Some((stem, ending)) = value.rsplit_once('.') else { return false };
    !stem.is_empty() && ENDINGS.contains(&ending) && value.chars().all(plain)
}

/// Whether the value is a relative path without an extension, as secret stores use: `kv/shop/db`.
pub(super) fn is_store_path(value: &str) -> bool {
    let Some((mount, rest)) = value.split_once('/') else { return false };
    let is_name = |text: &str| {
        text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-/".contains(&byte))
    };
    let has_lowercase_mount = mount.starts_with(|it: char| it.is_ascii_lowercase())
        && !mount.contains(|it: char| it.is_ascii_uppercase());
    // A key in base64 can contain a slash too.
    let looks_like_key =
        || looks_like_base64(value) || rest.split(['/', '-', '_']).any(looks_random);
    has_lowercase_mount && !rest.is_empty() && is_name(value) && !looks_like_key()
}

fn looks_like_base64(value: &str) -> bool {
    value.len() >= 20
        && value.bytes().all(|it| it.is_ascii_alphanumeric() || b"+/=".contains(&it))
        && value.bytes().any(|it| it.is_ascii_uppercase())
        && value.bytes().any(|it| it.is_ascii_lowercase())
        && value.bytes().any(|it| it.is_ascii_digit())
        && entropy(value) >= 3.8
}

#[cfg(test)]
mod tests {
    use super::is_path;

    #[test]
    fn distinguishes_paths_from_keys() {
        for value in ["/run/secrets/db", "./key.pem", "certs/es.key", "C:\\keys\\a", "~/.ssh/id"] {
            assert!(is_path(value), "{value}");
        }
        for value in ["/Kq8Zx1vPq9LmN3bR7tYu2w", "a/b", "word.keys", "two words.key"] {
            assert!(!is_path(value), "{value}");
        }
    }
}
