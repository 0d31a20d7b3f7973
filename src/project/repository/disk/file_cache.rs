//! A cache of the files that a run reads more than once, such as stack files and inventories.

use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use memchr::memmem;
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Files;

use crate::repository::disk::{Checkout, absolute, is_yaml};

/// The size in bytes of the largest file that is kept. A larger one is read again instead of copied.
const MAX_KEPT: usize = 1 << 20;

/// A tree, with the cached content of some files by absolute path.
#[derive(Debug, Default)]
pub struct ReadAhead {
    pub checkout: Checkout,
    kept: Mutex<FxHashMap<OsString, Vec<u8>>>,
    /// The paths of all files that were read.
    read: Mutex<FxHashSet<OsString>>,
}

impl ReadAhead {
    pub fn new(checkout: Checkout) -> Self {
        Self { checkout, ..Self::default() }
    }

    /// Reads a regular file and returns its absolute path. For anything else, a later `read` gives the error.
    pub fn add(&self, path: &Path) -> Option<PathBuf> {
        let absolute = absolute(path).ok()?;
        self.keep(&absolute, &self.checkout.read(path).ok()?);
        Some(absolute)
    }

    /// Returns whether a path is a directory. A cached file needs no system call.
    pub fn is_folder(&self, path: &Path) -> bool {
        !absolute(path).is_ok_and(|it| self.kept().contains_key(it.as_os_str())) && path.is_dir()
    }

    /// Returns whether the file at an absolute path has been read.
    pub(crate) fn has_read(&self, path: &Path) -> bool {
        self.read.lock().unwrap_or_else(PoisonError::into_inner).contains(path.as_os_str())
    }

    /// Returns the absolute paths of the files that were read, in no order.
    pub fn paths(&self) -> Vec<PathBuf> {
        self.read.lock().unwrap_or_else(PoisonError::into_inner).iter().map(PathBuf::from).collect()
    }

    fn kept(&self) -> MutexGuard<'_, FxHashMap<OsString, Vec<u8>>> {
        self.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn keep(&self, path: &Path, content: &[u8]) {
        if content.len() <= MAX_KEPT {
            self.kept().insert(path.into(), content.to_vec());
        }
    }
}

impl Files for ReadAhead {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.checkout.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        if let Some(content) = self.kept().get(path.as_os_str()) {
            return Ok(content.clone());
        }

        let content = self.checkout.read(path)?;
        let is_first = self.read.lock().unwrap_or_else(PoisonError::into_inner).insert(path.into());

        // Stack files and inventories are certain to be read again.
        let has = |key: &str| memmem::find(&content, key.as_bytes()).is_some();
        if !is_first || (is_yaml(path) && (has("services") || has("nodes"))) {
            self.keep(path, &content);
        }
        Ok(content)
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.checkout.read(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        let size = self.kept().get(path.as_os_str()).map(|it| it.len() as u64);
        size.map_or_else(|| self.checkout.size(path), Ok)
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.checkout.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.checkout.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.checkout.is_ignored(path)
    }
}
