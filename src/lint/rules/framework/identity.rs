//! What makes a finding the same in two states: its subject, and the value that makes it this fault.

use serde::{Deserialize, Serialize};

use crate::behavior::subject::{FindingSubject, step};

/// The hashes that identify a finding of a rule at one of its subjects. They are the same on every machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FindingIdentity {
    pub subject: u64,
    /// The password, the host path or the like. If it is `None`, any value is the same fault.
    pub value: Option<u64>,
    /// All that stays the same if it moves to another service or stack; `None` if that is not known.
    pub content: Option<u64>,
    /// The repository of its service's image, if it can move only with that service. It is not saved.
    pub image: Option<u64>,
    /// Identifies its config or secret by the target or the file, which stay the same if the key is rotated. It is not
    /// saved.
    pub mounted_file: Option<u64>,
    /// The mount, config or secret that it points at. It is not saved.
    pub mount: Option<MountPaths>,
    pub privacy: IdentityPrivacy,
    /// For a password, whether it is a provider's token or a private key. An older baseline doesn't say.
    pub is_token: Option<bool>,
}

/// Hashes of the paths by which a file gets into a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MountPaths {
    /// The source and the target of a bind mount, which can be directories.
    Bind([u64; 2]),
    /// The file and the target of a config or secret, and the directory of each.
    Object([u64; 4]),
}

impl MountPaths {
    /// Whether one is a bind mount, and the other a config or secret that supplies the same file.
    pub(crate) fn is_other_form_of(self, other: Self) -> bool {
        match (self, other) {
            (Self::Bind(bind), Self::Object(object)) | (Self::Object(object), Self::Bind(bind)) => {
                bind.iter().any(|it| object.contains(it))
            }
            _ => false,
        }
    }
}

/// Which hashes of an identity may have been computed from a secret, so that no output may have them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum IdentityPrivacy {
    #[default]
    None,
    Value,
    All,
}

/// One thing that a finding is about, as hashes. None of them is computed from a secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SavedSubject {
    /// Identifies the key of a service, the name or the conflict.
    id: String,
    /// Identifies the value that makes it this fault, such as the path of a mount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    /// Identifies it after a move to another service or file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    content: Option<String>,
    /// For a password, whether it is a provider's token or a private key. If it is not, a baseline doesn't accept one in its place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    token: Option<bool>,
}

/// What is written at the place of a finding.
#[derive(Clone, Copy, Debug, Default)]
pub struct MarkedText {
    /// See [`FindingIdentity::value`].
    pub value: Option<u64>,
    /// A hash of the value or else of the text, or 0 for a key.
    pub text: u64,
    pub privacy: IdentityPrivacy,
    /// Whether the value is a secret, which is the same leak wherever it is written.
    pub is_secret: bool,
}

impl FindingIdentity {
    /// Returns the hashes that recognize a finding about `subject` in a baseline or in another version, so that it
    /// doesn't count as new there. `marked` is the text at its span.
    ///
    /// - `subject` says where the finding is, including the service or the stacks.
    /// - `content` leaves those out, so that a finding about a mount is still recognized if `web` is renamed to `app`.
    /// - `value` tells different faults at one key apart.
    /// - `privacy` says which hashes must stay out of reports, because they may come from a secret.
    ///
    /// [`step`] adds a text to a hash.
    pub fn of(subject: &FindingSubject, marked: MarkedText) -> Self {
        // In the password `pa$word`, Docker takes `word` for a variable. The name in a finding about that variable is
        // then a piece of a secret, so none of its hashes may be written out.
        let name_privacy =
            if marked.is_secret { IdentityPrivacy::All } else { IdentityPrivacy::None };
        let identity_of_name = |subject, content| Self {
            subject,
            value: None,
            content: Some(content),
            image: None,
            mounted_file: None,
            mount: None,
            privacy: name_privacy,
            is_token: None,
        };

        match subject {
            FindingSubject::Key { service, path } => {
                // `content` combines the path with the marked text. For a secret it omits the path, because a password
                // is the same leak under any key.
                let path_in_content = if marked.is_secret { 0 } else { *path };
                Self {
                    subject: step(*path, service.as_deref().unwrap_or_default()),
                    value: marked.value,
                    content: Some(path_in_content.rotate_left(1) ^ marked.text),
                    image: None,
                    mounted_file: None,
                    mount: None,
                    privacy: marked.privacy,
                    is_token: None,
                }
            }
            // A name, such as that of a variable, belongs to no service, so both hashes are the same.
            FindingSubject::Named(name) => identity_of_name(*name, *name),
            // `claim` is what several stacks compete for, such as a port.
            FindingSubject::Shared { claim, stacks } => {
                let claim = step(0, claim);
                identity_of_name(stacks.iter().fold(claim, |hash, it| step(hash, it)), claim)
            }
        }
    }

    /// Returns the hashes that a JSON report, and so a baseline, stores to recognize the finding later.
    ///
    /// A short secret could be guessed from its hash, so hashes that may come from one are left out. The result is
    /// `None` if that applies to all of them. `is_masked` says that the report hides the text at the finding's span.
    pub fn saved(&self, is_masked: bool) -> Option<SavedSubject> {
        let hex = |it: u64| format!("{it:016x}");
        let subject = SavedSubject {
            id: hex(self.subject),
            value: None,
            content: None,
            token: self.is_token,
        };
        match self.privacy {
            IdentityPrivacy::None if !is_masked => Some(SavedSubject {
                value: self.value.map(hex),
                content: self.content.map(hex),
                ..subject
            }),
            // The value may be secret, but the key that it belongs to is not.
            IdentityPrivacy::None | IdentityPrivacy::Value => Some(subject),
            IdentityPrivacy::All => None,
        }
    }
}

impl SavedSubject {
    /// Returns the identity that was saved, or `None` if its `id` is no hash.
    pub fn identity(&self) -> Option<FindingIdentity> {
        let hash = |it: &String| u64::from_str_radix(it, 16).ok();
        Some(FindingIdentity {
            subject: hash(&self.id)?,
            value: self.value.as_ref().and_then(hash),
            content: self.content.as_ref().and_then(hash),
            image: None,
            mounted_file: None,
            mount: None,
            privacy: IdentityPrivacy::None,
            is_token: self.token,
        })
    }
}
