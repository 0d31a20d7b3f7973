//! Detects that a different commit is checked out, by reading Git's files instead of running Git.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::repository::disk::{git, normalize_path, read_regular};

/// A fingerprint of `HEAD` that changes with each commit or checkout. It is equal for all
/// directories without a repository.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Head {
    /// The content of `HEAD`: a branch or a commit.
    text: Vec<u8>,
    /// The modification time and size of each file that a commit or checkout can write.
    files: Vec<Option<(Option<SystemTime>, u64)>>,
}

impl Head {
    /// Returns the files that Git writes for a commit, a checkout or `git add` in the repository at `root`.
    pub fn files_to_watch(root: &Path) -> Vec<PathBuf> {
        let Some(folder) = git::folder(root) else { return Vec::new() };
        ["HEAD", "logs/HEAD", "index"].map(|it| normalize_path(&folder.join(it))).into()
    }

    /// Whether a directory is the root of a clone, or of one of its work trees. A submodule is not.
    pub fn is_checked_out_in(directory: &Path) -> bool {
        directory.join(".git").is_dir()
            || git::folder(directory).is_some_and(|it| git::is_of_linked_work_tree(&it))
    }

    /// Returns a fingerprint of the repository at `root` that changes with each commit or checkout. It reads only Git's
    /// files, and starts no process.
    pub fn of(root: &Path) -> Self {
        let Some(folder) = git::folder(root) else { return Self::default() };
        let text = read_regular(&folder.join("HEAD")).unwrap_or_default();
        let common = git::common_folder(&folder);
        let branch = str::from_utf8(&text).ok().and_then(|it| it.trim_end().strip_prefix("ref: "));

        // A commit does not change `ref: refs/heads/main` in `HEAD`. So watch the reflog too, and each place where Git
        // can store the branch: `packed-refs`, a reftable, and the branch's own file.
        let mut files = vec![
            folder.join("logs/HEAD"),
            common.join("packed-refs"),
            common.join("reftable/tables.list"),
        ];
        files.extend(branch.map(|it| common.join(it)));

        let time_and_size = |it: &PathBuf| {
            let metadata = fs::metadata(it).ok()?;
            Some((metadata.modified().ok(), metadata.len()))
        };
        Self { files: files.iter().map(time_and_size).collect(), text }
    }
}
