//! Describes a leaked credential: its location, kind and certainty, but never its value.

use std::ops::Range;

/// A credential in plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leak {
    /// The byte range of the credential in the searched text.
    pub range: Range<usize>,
    pub kind: LeakKind,
    /// The variable, label, option or key that the value belongs to.
    pub name: Option<String>,
    pub gravity: LeakSeverity,
    pub certainty: SecretCertainty,
    /// Whether the value is the default of a variable, as in `${NAME:-value}`.
    pub in_default: bool,
    /// The length of the value, in characters.
    pub length: usize,
    /// Whether it is shell code that would be a password only in a configuration file, such as the argument in
    /// `read_password vault2`. It is masked, but not reported.
    pub is_lookalike: bool,
}

/// The kind of a leaked credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeakKind {
    /// A token recognized by its provider's format.
    Token {
        provider: &'static str,
        kind: &'static str,
    },
    PrivateKey,
    /// A password's hash, which can be guessed offline.
    Hash {
        scheme: &'static str,
    },
    /// The password between `://user:` and `@`.
    UrlPassword,
    /// A password among `key=value` pairs.
    ConnectionString,
    /// The credential of an `Authorization` header.
    Authorization,
    /// The value of an option of a program, such as `--password`.
    ProgramOption,
    /// A value whose name indicates a credential.
    Named,
}

/// How harmful a leak is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LeakSeverity {
    /// A placeholder such as `<password>`, to be replaced before deploying.
    Placeholder,
    /// An easily guessed password, a hash, or the public half of a key pair.
    Minor,
    /// A credential that any reader can use.
    Major,
}

/// How certain it is that the value is a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SecretCertainty {
    Low,
    Medium,
    High,
}

impl SecretCertainty {
    /// Returns the next lower confidence, or `Low` if it is already the lowest.
    pub(super) fn lowered(self) -> Self {
        if self == Self::High { Self::Medium } else { Self::Low }
    }
}
