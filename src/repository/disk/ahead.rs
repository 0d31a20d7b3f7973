//! A cache of the files on the command line, which both the search for stacks and their check read.

use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashMap;

use crate::disk::{Disk, absolute};
use crate::source::Files;

/// The size in bytes of the largest file that is kept. A larger one is read again instead of copied.
const MAX_KEPT: usize = 1 << 20;

/// The disk, with the cached content of some files by absolute path.
#[derive(Debug, Default)]
pub(crate) struct ReadAhead(FxHashMap<OsString, Vec<u8>>);

impl ReadAhead {
    /// Reads a regular file and returns its absolute path. For anything else, a later `read` gives the error.
    pub(crate) fn add(&mut self, path: &Path) -> Option<PathBuf> {
        let absolute = absolute(path).ok()?;
        let bytes = Disk.read(path).ok()?;
        if bytes.len() <= MAX_KEPT {
            self.0.insert(absolute.clone().into(), bytes);
        }
        Some(absolute)
    }

    /// Adds the files of another cache.
    pub(crate) fn append(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Returns whether a path is a directory. A cached file needs no system call.
    pub(crate) fn is_folder(&self, path: &Path) -> bool {
        !absolute(path).is_ok_and(|it| self.0.contains_key(it.as_os_str())) && path.is_dir()
    }
}

impl Files for ReadAhead {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        Disk.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.0.get(path.as_os_str()).map_or_else(|| Disk.read(path), |it| Ok(it.clone()))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.0.get(path.as_os_str()).map_or_else(|| Disk.size(path), |it| Ok(it.len() as u64))
    }

    fn is_tracked(&self, path: &Path) -> bool {
        Disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        Disk.is_ignored(path)
    }
}
