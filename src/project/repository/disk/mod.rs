//! Access to the disk. Only regular files of limited size are read, so that no read blocks. `/dev/null` is
//! an empty file.
//!
//! Start with `checkout`, which has the tree that a command judges. For the work tree, `walk` lists the files,
//! using `ignores`. For a commit or the index, `revision` takes the paths from `listing` and the contents from
//! `objects`. `history` asks about commits, `branches` about unmerged work, and `git_process` starts Git.
//!
//! `file_cache`, `checkout_cache`, `work_tree_cache` and `metadata_cache` avoid repeated reads, and `recorded` tells
//! whether an earlier result still holds.

pub(crate) mod base;
pub mod boundary;
pub mod branches;
pub(crate) mod changes;
mod checkout;
mod checkout_cache;
pub mod clock;
pub mod discover;
mod file_cache;
pub(crate) mod git;
mod git_process;
mod head;
pub mod history;
pub mod hook;
mod ignores;
mod listing;
pub(crate) mod merged;
mod metadata_cache;
mod objects;
mod overlay;
mod path;
mod recorded;
pub mod revision;
pub mod saved_passwords;
pub mod touched;
pub mod walk;
mod work_tree_cache;
pub mod write;

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use swarm_plan_core::source::{Files, Unreadable};
use swarm_plan_lint::masking::escape::escape_control_chars;

pub use checkout::Checkout;
pub use file_cache::ReadAhead;
pub use git::{
    answer as ask_git, has_many_files, is_in_index, is_left_out, is_repository, is_stored_with_cr,
    regular_files, run as run_git,
};
pub use head::Head;
pub(crate) use ignores::has_ignore_rule_for;
pub(crate) use ignores::remove_hidden;
pub use metadata_cache::Remembered;
pub use overlay::DirectoryOverlay;
pub(crate) use path::is_tidy;
pub use path::{absolute, below};
pub use recorded::{AccessRecord, FileAccess, RecordingFiles};
pub use swarm_plan_core::source::normalize_path;

/// Reads files from the real file system.
#[derive(Clone, Copy, Debug, Default)]
pub struct Disk;

/// The maximum size of a file, in bytes.
pub const LARGEST: u64 = 64 << 20;

/// The path that users pass for an empty file.
const DEV_NULL: &str = "/dev/null";

/// The most entries of a directory that are listed.
const MAX_LISTED: usize = 10_000;

impl Files for Disk {
    /// Returns the sorted names of the files in a directory, and those of its subdirectories with a `/` at the end.
    /// Entries that cannot be read, or whose names are not UTF-8, are left out, as are those beyond [`MAX_LISTED`].
    fn file_names(&self, directory: &Path) -> Vec<String> {
        let entries = fs::read_dir(directory).into_iter().flatten().flatten().take(MAX_LISTED);
        let name = |entry: fs::DirEntry| {
            let name = entry.file_name().into_string().ok()?;
            if entry.file_type().ok()?.is_dir() {
                Some(name + "/")
            } else {
                // This follows links, so a link to a regular file counts, but a named pipe doesn't.
                entry.path().is_file().then_some(name)
            }
        };

        let mut names: Vec<String> = entries.filter_map(name).collect();
        names.sort_unstable();
        names
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        // One system call gives the size of most files, and shows that they are no links.
        let regular = fs::symlink_metadata(path).ok().filter(fs::Metadata::is_file);
        let content = match &regular {
            Some(file) => read_all(File::open(path)?, file.len())?,
            None => read_regular(path)?,
        };

        if content.starts_with(git::LOCKED) {
            return Err(io::Error::new(ErrorKind::NotFound, Unreadable::LOCKED));
        }
        boundary::observe(path, regular.is_some(), &content);
        Ok(content)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        let metadata = fs::metadata(path)?;
        if metadata.is_dir() {
            return Err(ErrorKind::IsADirectory.into());
        }
        if !metadata.is_file() && path != Path::new(DEV_NULL) {
            // Opening a named pipe blocks until it has a writer.
            return Err(io::Error::new(ErrorKind::Unsupported, "not a regular file"));
        }
        Ok(metadata.len())
    }

    #[cfg(unix)]
    fn is_executable(&self, path: &Path) -> Option<bool> {
        use std::os::unix::fs::PermissionsExt;
        Some(fs::metadata(path).ok()?.permissions().mode() & 0o111 != 0)
    }

    /// Without file modes, only its first line shows that a file is a script.
    #[cfg(not(unix))]
    fn is_executable(&self, path: &Path) -> Option<bool> {
        Some(self.read(path).ok()?.starts_with(b"#!"))
    }

    fn is_tracked(&self, path: &Path) -> bool {
        is_in_index(&normalize_path(path))
            && !git::may_be_encrypted(path)
            && !git::is_withheld(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        ignores::is_ignored(path) || git::is_withheld(path)
    }
}

/// Returns whether a path has the extension of a YAML file.
pub fn is_yaml(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "yml" || it == "yaml")
}

/// Reads a regular file of at most [`LARGEST`] bytes. Use it directly only for content that is never printed.
fn read_regular(path: &Path) -> io::Result<Vec<u8>> {
    let size = Disk.size(path)?;
    if path == Path::new(DEV_NULL) {
        return Ok(Vec::new());
    }
    read_all(File::open(path)?, size)
}

/// Returns whether a path is a pipe from a shell's process substitution, `<(…)`.
pub fn is_handed_over(path: &Path) -> bool {
    #[cfg(unix)]
    {
        use std::os::unix::fs::FileTypeExt;
        let in_process = ["/dev/fd", "/proc/self/fd"].iter().any(|it| path.starts_with(it));
        in_process && fs::metadata(path).is_ok_and(|it| it.file_type().is_fifo())
    }
    #[cfg(not(unix))]
    {
        let _ = path;
        false
    }
}

/// Reads a pipe until its writer closes it. Fails after [`LARGEST`] bytes.
pub(crate) fn read_pipe(path: &Path) -> io::Result<Vec<u8>> {
    read_all(File::open(path)?, 0)
}

/// Reads to the end of the input, and fails after [`LARGEST`] bytes. `size` is the expected size,
/// or 0 if it is unknown.
pub fn read_all(from: impl Read, size: u64) -> io::Result<Vec<u8>> {
    if size > LARGEST {
        return Err(too_large());
    }
    let mut bytes = Vec::with_capacity(size as usize);
    from.take(LARGEST + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > LARGEST { Err(too_large()) } else { Ok(bytes) }
}

/// Returns the error for a file of more than [`LARGEST`] bytes.
fn too_large() -> io::Error {
    let text = format!("larger than the {} MiB that are read", LARGEST >> 20);
    io::Error::new(ErrorKind::FileTooLarge, text)
}

/// Formats a path on one line, by escaping control characters such as line breaks. If it is really a
/// URL, its password is hidden.
pub fn path_for_display(path: &Path) -> String {
    let mut text = path.display().to_string();
    let password = text.find(":/").filter(|scheme| *scheme > 1).and_then(|scheme| {
        let end = scheme + text[scheme..].rfind('@')?;
        Some(scheme + 2 + text[scheme + 1..end].find(':')?..end)
    });

    if let Some(password) = password {
        text.replace_range(password, "***");
    }
    escape_control_chars(&text).into_owned()
}

/// Guesses the name of a stack from its directory. Characters that Swarm rejects are replaced, so
/// that the guess cannot cause an error.
pub fn stack_name(folder: &Path) -> String {
    let name = folder.file_name().map(|it| it.to_string_lossy().to_lowercase());
    let name = name.unwrap_or_default();
    let fits = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let name: String = name.chars().map(|c| if fits(c) { c } else { '-' }).collect();
    let name = name.trim_matches(['-', '_']);
    if name.is_empty() { "stack".to_owned() } else { name.to_owned() }
}
