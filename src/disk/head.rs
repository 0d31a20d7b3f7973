//! Whether another commit is checked out than before: Git's own files tell, and no program is run.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::disk::{git, read_regular};

/// Is another one once a commit is made or checked out. The same for every folder without a repository.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Head {
    /// A branch or a commit.
    text: Vec<u8>,
    /// When each file was written that Git writes then, and how long it is.
    files: Vec<Option<(Option<SystemTime>, u64)>>,
}

impl Head {
    /// What the repository at `root` has now.
    pub fn of(root: &Path) -> Self {
        let Some(folder) = git::folder(root) else { return Self::default() };
        let text = read_regular(&folder.join("HEAD")).unwrap_or_default();
        let common = git::common_folder(&folder);
        let branch = str::from_utf8(&text).ok().and_then(|it| it.trim_end().strip_prefix("ref: "));
        let mut files = vec![
            folder.join("logs/HEAD"),
            common.join("packed-refs"),
            common.join("reftable/tables.list"),
        ];
        files.extend(branch.map(|it| common.join(it)));
        let written = |it: &PathBuf| {
            let metadata = fs::metadata(it).ok()?;
            Some((metadata.modified().ok(), metadata.len()))
        };
        Self { files: files.iter().map(written).collect(), text }
    }
}
