//! The disk as one run sees it: whether something is there is asked once. The folders above a thousand
//! stacks are the same.

use std::cell::RefCell;
use std::ffi::OsString;
use std::io::{self, ErrorKind};
use std::path::Path;

use rustc_hash::FxHashMap;

use crate::disk::Disk;
use crate::source::Files;

/// Remembers sizes, and what is a folder or not there at all.
#[derive(Debug, Default)]
pub struct Remembered(RefCell<FxHashMap<OsString, Result<u64, ErrorKind>>>);

impl Files for Remembered {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        Disk.read(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        let mut known = self.0.borrow_mut();
        if let Some(&known) = known.get(path.as_os_str()) {
            return known.map_err(io::Error::from);
        }
        let found = Disk.size(path);
        let answer = match &found {
            Ok(size) => Ok(*size),
            Err(error) => Err(error.kind()),
        };
        known.insert(path.into(), answer);
        found
    }

    fn is_tracked(&self, path: &Path) -> bool {
        Disk.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        Disk.is_ignored(path)
    }
}
