//! Records which files are read from the disk, to tell later whether a revision has the same.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use crate::disk::Disk;
use crate::source::Files;

/// The disk, with the absolute paths that were asked for.
#[derive(Debug, Default)]
pub(crate) struct Recorded(Mutex<BTreeSet<PathBuf>>);

impl Recorded {
    /// Whether each file that was asked for has the same content in `other`, or is missing in both.
    pub(crate) fn are_same_in(&self, other: &dyn Files) -> bool {
        let paths = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        paths.iter().all(|path| Disk.read(path).ok() == other.read(path).ok())
    }

    fn record(&self, path: &Path) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(path.to_owned());
    }
}

impl Files for Recorded {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        Disk.file_names(directory)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.record(path);
        Disk.read(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.record(path);
        Disk.size(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        Disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        Disk.is_ignored(path)
    }
}
