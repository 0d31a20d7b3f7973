//! Files that are encrypted, so that a repository can contain them.

use memchr::memmem;

/// How the files of Ansible Vault, age, git-crypt, PGP and `openssl enc` begin.
const HEADERS: &[&[u8]] = &[
    b"$ANSIBLE_VAULT;",
    b"age-encryption.org/",
    b"-----BEGIN AGE ENCRYPTED FILE-----",
    b"\0GITCRYPT\0",
    b"-----BEGIN PGP MESSAGE-----",
    b"Salted__",
    b"U2FsdGVkX1",
];

/// Whether a file with this content is encrypted.
pub(crate) fn is_encrypted(content: &[u8]) -> bool {
    let start = content.strip_prefix(b"\xef\xbb\xbf").unwrap_or(content).trim_ascii_start();
    HEADERS.iter().any(|it| start.starts_with(it)) || is_sops(content)
}

/// SOPS keeps the format of a file, and adds a section with an encrypted checksum.
fn is_sops(content: &[u8]) -> bool {
    let has = |text: &str| memmem::find(content, text.as_bytes()).is_some();
    has("ENC[AES256_GCM,") && has("sops") && has("lastmodified")
}
