//! [`WithMade`], which programs use to simulate files that exist only at deploy time. swarm-plan itself
//! treats the content of such files as unknown.

use std::fmt;
use std::io;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Files;

use crate::repository::disk::{Disk, normalize_path};

/// A file system in which the files that the deploy creates, decrypts or downloads appear to exist,
/// with placeholder contents.
#[derive(Clone)]
pub struct WithMade<F = Arc<dyn Files + Send + Sync>> {
    /// The underlying file system.
    pub files: F,
    /// The absolute paths of the files that the deploy creates.
    pub made: Vec<PathBuf>,
}

/// The placeholder contents. A single newline triggers no rule, whereas Swarm refuses an empty
/// file.
const UNKNOWN: &[u8] = b"\n";

impl Default for WithMade {
    fn default() -> Self {
        Self { files: Arc::new(Disk), made: Vec::new() }
    }
}

impl<F> fmt::Debug for WithMade<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WithMade").field("made", &self.made).finish_non_exhaustive()
    }
}

impl<F> WithMade<F> {
    fn or_made<T>(&self, path: &Path, found: io::Result<T>, made: T) -> io::Result<T> {
        found.or_else(|error| {
            let is_made = !self.made.is_empty() && self.made.contains(&normalize_path(path));
            if is_made { Ok(made) } else { Err(error) }
        })
    }
}

impl<F: Deref<Target: Files>> Files for WithMade<F> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.or_made(path, self.files.read(path), UNKNOWN.to_vec())
    }

    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.files.read_hint(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.or_made(path, self.files.size(path), UNKNOWN.len() as u64)
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        self.files.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.files.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.files.is_ignored(path)
    }
}
