//! Inputs of a deploy that cannot be seen from the repository.

use std::path::{Path, PathBuf};

use crate::source::Files;

/// Which inputs of a deploy are unknown. With the default, all are known: a variable that is not set
/// is unset, and a file that is not there is missing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unknown {
    /// Whether the deploy may export variables that are not set here.
    pub variables: bool,
    /// Whether the name of the stack is a guess.
    pub name: bool,
    /// The evidence that the files are only a part of the stack.
    pub partial: Option<Partial>,
    /// Where the deploy may find files that are missing here.
    pub files: Elsewhere,
}

/// Evidence that we do not see all of a stack. Paths are relative to the root of the repository.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Partial {
    /// The deploy also reads this file, which is downloaded, generated or absent.
    MissingFile(String),
    /// This script rewrites the stack file before the deploy, as `sed` does.
    FilledIn(String),
    /// No deploy command names the stack, and this file supplies something that it lacks.
    SuppliedBy(String),
}

/// The files of configs and secrets, and the env files, that need not exist in this checkout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Elsewhere {
    /// The absolute path of the repository. Files outside it, and files that Git ignores, exist only on
    /// the machine that deploys. `None` if every file must exist here.
    pub repository: Option<PathBuf>,
    /// Absolute paths of files and directories that the deploy creates or fetches, such as submodules.
    pub created: Vec<PathBuf>,
}

impl Elsewhere {
    /// Returns whether the deploy may find a file at this absolute path although it is missing here.
    pub fn may_have(&self, path: &Path, disk: &dyn Files) -> bool {
        let is_not_committed = |root: &PathBuf| !path.starts_with(root) || disk.is_ignored(path);
        self.created.iter().any(|it| path.starts_with(it))
            || self.repository.as_ref().is_some_and(is_not_committed)
    }
}
