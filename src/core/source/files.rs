//! Access to the files that a stack refers to, and the reasons why one cannot be read.

use std::io;
use std::path::{Component, Path, PathBuf};

/// A provider of the files that a stack refers to, such as the disk, an editor's buffers or a map
/// in tests.
pub trait Files {
    /// Reads a whole file. Fails if it is too large or not a regular file; see [`is_ours`].
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;

    /// Like [`Self::read`], for a file that is no input of the stack and can only explain a finding.
    #[doc(hidden)]
    fn read_hint(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.read(path)
    }

    /// Returns the file's size in bytes without reading it. Follows symbolic links.
    fn size(&self, path: &Path) -> io::Result<u64>;

    /// Returns the sorted names of the files in a directory, or none if it cannot be listed. Those of its
    /// subdirectories are among them, and end with `/`.
    #[doc(hidden)]
    fn file_names(&self, _directory: &Path) -> Vec<String> {
        Vec::new()
    }

    /// Returns the names of the tracked files beside a missing one that are about as long as its own. Like
    /// [`Self::read_hint`], they can only explain a finding.
    #[doc(hidden)]
    fn names_of_similar_length(&self, missing: &Path) -> Vec<String> {
        let Some((directory, own)) = missing.parent().zip(missing.file_name()) else {
            return Vec::new();
        };
        let mut names = self.file_names(directory);
        names.retain(|it| it.len().abs_diff(own.len()) <= 2 && !it.ends_with('/'));
        names.retain(|it| self.is_tracked(&directory.join(it)));
        names
    }

    /// If these are the files of a commit, returns the absolute paths of all at or below `path`.
    #[doc(hidden)]
    fn committed(&self, _path: &Path) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Like [`Self::committed`], but can leave out the files that Git knows to be unchanged since.
    #[doc(hidden)]
    fn possibly_changed(&self, path: &Path) -> Vec<PathBuf> {
        self.committed(path)
    }

    /// If these are the files of a commit, returns the first symbolic link on the way to an absolute path, and the
    /// path to which that leads.
    #[doc(hidden)]
    fn follow_link(&self, _path: &Path) -> Option<(PathBuf, PathBuf)> {
        None
    }

    /// If these are the files of a commit, whether a file has changed since, although its old content is unknown.
    #[doc(hidden)]
    fn hides_change(&self, _path: &Path) -> bool {
        false
    }

    /// Whether the file can be executed, or `None` if that is unknown, as for the files of a commit.
    #[doc(hidden)]
    fn is_executable(&self, _path: &Path) -> Option<bool> {
        None
    }

    /// Whether the file is committed to a repository in its current form.
    fn is_tracked(&self, _path: &Path) -> bool {
        false
    }

    /// Whether the repository ignores the file, so that a fresh clone lacks it.
    fn is_ignored(&self, _path: &Path) -> bool {
        false
    }
}

/// Removes `.` and, if possible, `..` from a path without accessing the file system.
pub fn normalize_path(path: &Path) -> PathBuf {
    let mut found = PathBuf::with_capacity(path.as_os_str().len());
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir if found.file_name().is_some() => {
                found.pop();
            }
            part => found.push(part),
        }
    }
    found
}

/// The reason that a file cannot be read. It displays as Go's error message.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreadable {
    #[error("no such file or directory")]
    Missing,
    #[error("permission denied")]
    Forbidden,
    #[error("is a directory")]
    IsDirectory,
    /// A parent in the path is not a directory.
    #[error("not a directory")]
    NotDirectory,
    /// The file exceeds the size limit of [`Files`]. Docker would read it.
    #[error("too large to be read")]
    TooLarge,
    /// The file is a pipe or another special file, which [`Files`] refuses. Docker would read it.
    #[error("not a regular file")]
    NotRegular,
    /// Any other error, with the system's message.
    #[error("{0}")]
    Other(String),
}

impl Unreadable {
    /// The message for a file that exists, but of which this checkout has only the encrypted content.
    pub const LOCKED: &str = "git-crypt has locked it; run `git-crypt unlock`";

    /// Whether the file is [locked](Self::LOCKED).
    pub fn is_locked(&self) -> bool {
        matches!(self, Self::Other(message) if message == Self::LOCKED)
    }

    /// Whether [`Files`] refused the file rather than the operating system, so that Docker would
    /// read it.
    pub fn is_ours(&self) -> bool {
        matches!(self, Self::TooLarge | Self::NotRegular)
    }
}

impl From<&io::Error> for Unreadable {
    fn from(error: &io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::NotFound if error.to_string() == Self::LOCKED => {
                Self::Other(Self::LOCKED.to_owned())
            }
            io::ErrorKind::NotFound => Self::Missing,
            io::ErrorKind::PermissionDenied => Self::Forbidden,
            io::ErrorKind::IsADirectory => Self::IsDirectory,
            io::ErrorKind::NotADirectory => Self::NotDirectory,
            io::ErrorKind::FileTooLarge => Self::TooLarge,
            io::ErrorKind::Unsupported => Self::NotRegular,
            _ => Self::Other(without_number(error).to_lowercase()),
        }
    }
}

/// Whether [`Files`] refused a file rather than the operating system, so that Docker would read it.
pub fn is_ours(error: &io::Error) -> bool {
    Unreadable::from(error).is_ours()
}

/// Returns an error's message without the `(os error N)` suffix.
pub fn without_number(error: &dyn std::fmt::Display) -> String {
    error.to_string().split(" (os error").next().unwrap_or_default().to_owned()
}

/// Returns an error's message as Go prints it.
pub fn go_error(error: &io::Error) -> String {
    Unreadable::from(error).to_string()
}

/// A provider for which no file exists.
#[derive(Debug, Default)]
pub struct NoFiles;

impl Files for NoFiles {
    fn read(&self, _: &Path) -> io::Result<Vec<u8>> {
        Err(io::ErrorKind::NotFound.into())
    }

    fn size(&self, _: &Path) -> io::Result<u64> {
        Err(io::ErrorKind::NotFound.into())
    }
}

/// The size in bytes of the largest config that Swarm accepts. No larger file of settings is read.
pub const LARGEST_CONFIG: u64 = 1_024_000;

/// Reads a file, unless that fails or it has more than `limit` bytes.
pub fn read_within(limit: u64, path: &Path, disk: &dyn Files) -> Option<Vec<u8>> {
    if disk.size(path).ok()? > limit {
        return None;
    }
    disk.read(path).ok()
}
