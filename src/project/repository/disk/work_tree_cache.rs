//! Remembers answers about paths that a tree in Git lacks, for a command during which the work tree stays as it is.
//!
//! Every stack looks for the same optional files, such as `.env` and `nodes.yml`, and does so again in each commit.

use std::ffi::OsString;
use std::path::Path;
use std::sync::Mutex;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Files;

use crate::repository::disk::Disk;
use crate::repository::disk::objects::locked;

/// The answers to one question, by absolute path.
#[derive(Default)]
pub(super) struct PathAnswers(Mutex<FxHashMap<OsString, bool>>);

impl PathAnswers {
    /// Returns the answer for a path, and calls `ask` only the first time.
    pub(super) fn get(&self, path: &Path, ask: impl FnOnce() -> bool) -> bool {
        let known = locked(&self.0).get(path.as_os_str()).copied();
        known.unwrap_or_else(|| {
            let answer = ask();
            locked(&self.0).insert(path.into(), answer);
            answer
        })
    }
}

/// Caches whether an absolute path is a file in the work tree, and whether Git ignores it.
#[derive(Default)]
pub(super) struct WorkTreeCache {
    files: PathAnswers,
    ignored: PathAnswers,
}

impl WorkTreeCache {
    /// Like [`Path::is_file`].
    pub(super) fn is_file(&self, path: &Path) -> bool {
        self.files.get(path, || path.is_file())
    }

    /// Like [`Disk::is_ignored`].
    pub(super) fn is_ignored(&self, path: &Path) -> bool {
        self.ignored.get(path, || Disk.is_ignored(path))
    }
}
