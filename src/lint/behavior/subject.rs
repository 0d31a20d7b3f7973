//! What a finding is about. The subject does not change if lines move, a value changes, or a list gets another item.

use std::collections::BTreeSet;

/// The thing that a finding is about. Texts from the files are hashed, because they can be secret.
///
/// Most rules set none, and get the `Key` at the finding's span, such as `image` of the service `web`. A rule sets
/// one if the span doesn't identify the problem: a port that two stacks publish is one conflict, whichever file it is
/// reported in.
///
/// A `FindingIdentity` is computed from the subject and the marked text. It matches the finding in a baseline or in
/// another version.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FindingSubject {
    /// A key of a service, or of the stack. `path` is a hash of the keys and the names of list items that lead to it.
    Key { service: Option<String>, path: u64 },
    /// Something that several keys can name, such as a variable or a file. Holds a hash of its name.
    Named(u64),
    /// Something that several stacks claim, such as a port. Each of them has the same subject.
    Shared { claim: String, stacks: BTreeSet<String> },
}

impl FindingSubject {
    /// Returns the subject of something that several keys can name.
    pub fn named(name: &str) -> Self {
        Self::Named(step(0, name))
    }

    /// Returns the subject of a conflict between stacks. `claim` tells it from their other conflicts of the rule.
    pub fn shared<'a>(claim: String, stacks: impl IntoIterator<Item = &'a str>) -> Self {
        Self::Shared { claim, stacks: stacks.into_iter().map(str::to_owned).collect() }
    }

    /// Returns the subject without the stacks of a conflict.
    pub fn without_stacks(&self) -> Self {
        match self {
            Self::Shared { claim, .. } => Self::shared(claim.clone(), []),
            other => other.clone(),
        }
    }
}

/// Returns the hash of a path that is continued by `name`. Baselines store it, so it must stay the 64-bit FNV-1a.
pub fn step(path: u64, name: &str) -> u64 {
    let bytes = path.to_le_bytes().into_iter().chain(name.bytes());
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, it| {
        (hash ^ u64::from(it)).wrapping_mul(0x0100_0000_01b3)
    })
}
