//! Access to the disk. Only regular files of limited size are read, so that no read blocks. `/dev/null` is
//! an empty file.

mod ahead;
pub mod base;
pub(crate) mod boundary;
pub mod clock;
pub mod decode;
pub mod discover;
pub mod env_file;
mod git;
mod head;
mod ignores;
mod path;
mod remembered;
pub mod revision;
pub mod walk;

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use crate::output::escaped;
use crate::source::Files;
pub use crate::source::clean;
pub(crate) use ahead::ReadAhead;
pub use head::Head;
pub(crate) use path::{absolute, below, is_tidy};
pub use remembered::Remembered;

/// The disk.
#[derive(Clone, Copy, Debug, Default)]
pub struct Disk;

/// The largest text that is read, in bytes.
pub const LARGEST: u64 = 64 << 20;

/// What people name where there is no file.
const NOTHING: &str = "/dev/null";

impl Files for Disk {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let content = read_regular(path)?;
        boundary::observe(path, &content);
        Ok(content)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        let metadata = fs::metadata(path)?;
        if metadata.is_dir() {
            return Err(ErrorKind::IsADirectory.into());
        }
        if !metadata.is_file() && path != Path::new(NOTHING) {
            // Opening a named pipe blocks until it has a writer.
            return Err(io::Error::new(ErrorKind::Unsupported, "not a regular file"));
        }
        Ok(metadata.len())
    }

    fn is_tracked(&self, path: &Path) -> bool {
        git::is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        ignores::is_ignored(path)
    }
}

/// Reads a regular file of at most [`LARGEST`] bytes. Use it directly only for content that is never printed.
fn read_regular(path: &Path) -> io::Result<Vec<u8>> {
    let size = Disk.size(path)?;
    if path == Path::new(NOTHING) {
        return Ok(Vec::new());
    }
    read_all(File::open(path)?, size)
}

/// Whether a path stands for what another program writes, as a shell makes one of `<(…)`.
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

/// What another program writes there, up to its end.
pub fn read_pipe(path: &Path) -> io::Result<Vec<u8>> {
    read_all(File::open(path)?, 0)
}

/// Everything that comes, up to the limit; `size` is a guess.
pub fn read_all(from: impl Read, size: u64) -> io::Result<Vec<u8>> {
    let too_large = || {
        let text = format!("larger than the {} MiB that are read", LARGEST >> 20);
        io::Error::new(ErrorKind::FileTooLarge, text)
    };
    if size > LARGEST {
        return Err(too_large());
    }
    let mut bytes = Vec::with_capacity(size as usize);
    from.take(LARGEST + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > LARGEST { Err(too_large()) } else { Ok(bytes) }
}

/// A path in one line: the name of a file may hold line breaks, too.
pub fn shown(path: &Path) -> String {
    escaped(&path.display().to_string()).into_owned()
}

/// The folder's name, as far as Swarm takes it: what stands in its place is a guess, and must not
/// be what is wrong.
pub fn stack_name(folder: &Path) -> String {
    let name = folder.file_name().map(|it| it.to_string_lossy().to_lowercase());
    let name = name.unwrap_or_default();
    let fits = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let name: String = name.chars().map(|c| if fits(c) { c } else { '-' }).collect();
    let name = name.trim_matches(['-', '_']);
    if name.is_empty() { "stack".to_owned() } else { name.to_owned() }
}
