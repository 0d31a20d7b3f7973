//! A listing of the files in a directory or a git revision, which are read on demand.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::{self, Files};

use crate::repository::discovery::base::{file_log, path};

/// The files of a directory on disk, in an editor or at a git revision.
pub struct Tree<'a> {
    /// The absolute path of the directory.
    pub root: PathBuf,
    /// The sorted paths of the files, relative to the root and separated by `/`.
    pub files: Arc<[String]>,
    /// The file system that provides the contents of the files.
    pub texts: &'a (dyn Files + Sync),
    /// The directories to search for stacks, relative to the root. Empty to search all.
    pub asked: BTreeSet<String>,
}

impl<'a> Tree<'a> {
    /// Creates a tree in which all directories are searched.
    pub fn new(
        root: PathBuf,
        files: impl Into<Arc<[String]>>,
        texts: &'a (dyn Files + Sync),
    ) -> Self {
        Self { root, files: files.into(), texts, asked: BTreeSet::new() }
    }

    /// Returns the contents of a file, even if it is not listed, or `None` if it is binary or cannot be read.
    /// Invalid bytes are replaced. In a stack file, loading it reports them.
    pub fn text(&self, path: &str) -> Option<String> {
        source::FileKind::Other.decode(&self.bytes(path)?).ok()
    }

    /// Like [`Self::text`], without decoding.
    pub fn bytes(&self, path: &str) -> Option<Vec<u8>> {
        file_log::reads_on_demand(self, path);
        self.texts.read(&self.path(path)).ok()
    }

    /// Like [`Self::text`], but `None` for a file that is too large to be searched for hints.
    pub(crate) fn text_to_guess(&self, path: &str) -> Option<String> {
        const MAX_BYTES: u64 = 4 << 20;
        let is_large = self.texts.size(&self.path(path)).is_ok_and(|it| it > MAX_BYTES);
        if is_large { None } else { self.text(path) }
    }

    /// Converts a path relative to the root to an absolute path.
    pub fn path(&self, path: &str) -> PathBuf {
        self.root.join(Path::new(path))
    }

    /// Returns whether a file is in one of the directories to search.
    pub(crate) fn is_asked(&self, path: &str) -> bool {
        self.asked.is_empty() || self.asked.contains(path::folder(path))
    }

    /// Returns whether the tree lists a file.
    pub fn has(&self, path: &str) -> bool {
        self.files.binary_search_by(|it| it.as_str().cmp(path)).is_ok()
    }
}
