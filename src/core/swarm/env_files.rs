//! The env files of a service. One that only the deploy has adds nothing to the spec, so its path must be compared.

use std::path::Path;

use crate::source::normalize_path;
use crate::stack::{Service, Stack};

/// An entry of `env_file`.
#[derive(Clone, Debug)]
pub struct EnvFilePath {
    /// The normalized path as it is written.
    pub(crate) written: String,
    absolute: String,
    is_read: bool,
}

impl EnvFilePath {
    /// Returns the env files of a service, in order.
    pub fn all(service: &Service, stack: &Stack) -> Vec<Self> {
        let normalized = |path: &Path| normalize_path(path).to_string_lossy().into_owned();
        let paths = service.env_file.iter().map(|file| {
            let absolute = normalized(&Path::new(&stack.working_dir).join(&file.value));
            let is_read = !file.place.is_unset() && !stack.files_elsewhere.contains(&absolute);
            Self { written: normalized(Path::new(&file.value)), absolute, is_read }
        });
        paths.collect()
    }

    /// Whether two versions of a service load different files among those that were not read, or in another order.
    pub(crate) fn unread_ones_differ(old: &[Self], new: &[Self]) -> bool {
        let is_unread =
            |file: &&Self| old.iter().chain(new).any(|it| !it.is_read && it.is_same(file));
        let [old, new] = [old, new].map(|it| it.iter().filter(is_unread).collect::<Vec<_>>());
        old.len() != new.len() || old.iter().zip(new).any(|(old, new)| !old.is_same(new))
    }

    /// A stack file can move with its env file, or without it.
    fn is_same(&self, other: &Self) -> bool {
        self.written == other.written || self.absolute == other.absolute
    }
}
