//! Files beside a stack: where they come from, their texts, and why one cannot be read.

use std::io;
use std::path::{Component, Path, PathBuf};

/// Where files beside a stack come from: the disk, open editors over the disk, or a map in tests.
pub trait Files {
    /// The whole file. Refuses what is not a regular file, and what is too large: see [`is_ours`].
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;

    /// Its size in bytes, symbolic links followed, nothing read.
    fn size(&self, path: &Path) -> io::Result<u64>;

    /// Whether a repository keeps it as it stands, for everyone who has the repository.
    fn is_tracked(&self, _path: &Path) -> bool {
        false
    }

    /// Whether a repository leaves it out, so that a fresh copy lacks it.
    fn is_ignored(&self, _path: &Path) -> bool {
        false
    }
}

/// A path without `.` and `..`, as far as it says what they mean. Nothing is looked up.
pub fn clean(path: &Path) -> PathBuf {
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

/// The text of a file's bytes: UTF-8, or UTF-16 with its mark.
///
/// # Errors
///
/// The offset of the first byte that is no text.
pub fn decode(bytes: Vec<u8>) -> Result<String, usize> {
    let wide = |order: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes.chunks_exact(2).map(|it| order([it[0], it[1]])).collect();
        let mut text = String::with_capacity(units.len());
        let mut at = 0;
        for unit in char::decode_utf16(units) {
            let Ok(c) = unit else { return Err(at) };
            text.push(c);
            at += 2 * c.len_utf16();
        }
        if bytes.len().is_multiple_of(2) { Ok(text) } else { Err(at) }
    };
    if bytes.starts_with(&[0xff, 0xfe]) {
        return wide(u16::from_le_bytes);
    }
    if bytes.starts_with(&[0xfe, 0xff]) {
        return wide(u16::from_be_bytes);
    }
    String::from_utf8(bytes).map_err(|error| error.utf8_error().valid_up_to())
}

/// Why a file cannot be read. Prints what Go says.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreadable {
    #[error("no such file or directory")]
    Missing,
    #[error("permission denied")]
    Forbidden,
    #[error("is a directory")]
    IsDirectory,
    /// A part of the path before the last is a file.
    #[error("not a directory")]
    NotDirectory,
    /// [`Files`] does not read it, though Docker would.
    #[error("too large to be read")]
    TooLarge,
    /// A pipe or the like, which [`Files`] does not read, though Docker would.
    #[error("not a regular file")]
    NotRegular,
    /// What else the system says.
    #[error("{0}")]
    Other(String),
}

impl Unreadable {
    /// Whether [`Files`] refused the file and not the system: Docker would go on and read it.
    pub fn is_ours(&self) -> bool {
        matches!(self, Self::TooLarge | Self::NotRegular)
    }
}

impl From<&io::Error> for Unreadable {
    fn from(error: &io::Error) -> Self {
        match error.kind() {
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

/// Whether a file was refused by [`Files`] and not by the system: Docker would go on and read it.
pub fn is_ours(error: &io::Error) -> bool {
    Unreadable::from(error).is_ours()
}

/// An error's text without its number in the system.
#[doc(hidden)]
pub fn without_number(error: &dyn std::fmt::Display) -> String {
    error.to_string().split(" (os error").next().unwrap_or_default().to_owned()
}

/// An error's text as Go prints it.
pub fn go_error(error: &io::Error) -> String {
    Unreadable::from(error).to_string()
}

/// No files at all.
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
