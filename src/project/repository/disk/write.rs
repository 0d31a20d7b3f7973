//! Writes files atomically: to a temporary file in the same directory, which is then renamed. After a full
//! disk or Ctrl-C, a file is either unchanged or complete, and no temporary file remains.

use std::fs::{self, Metadata};
use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock};

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::{flag, low_level};
use swarm_plan_core::source::{FileKind, Files, utf8_mark};
use tempfile::{Builder, NamedTempFile};

use crate::repository::disk::{Disk, boundary};

/// Replaces the text of a file, and keeps its mode, owner and encoding. A link stays a link.
///
/// Fails if the file is read-only, or if its text is not the `old_text` that the caller has read, so that no edit by
/// somebody else is overwritten.
pub fn replace(path: &Path, old_text: &str, text: &str) -> io::Result<()> {
    let path = fs::canonicalize(path)?;
    let metadata = fs::metadata(&path)?;
    if !metadata.is_file() {
        return Err(not_regular());
    }
    if metadata.permissions().readonly() {
        return Err(io::Error::new(ErrorKind::PermissionDenied, "the file is read-only"));
    }

    let before = Disk.read(&path)?;
    let bytes = encode(text, &before);
    if FileKind::Stack.decode(&before).ok().as_deref() != Some(old_text) {
        return Err(changed_meanwhile());
    }

    // The temporary file is private until it gets the owner and the mode of the original.
    atomically(&path, &bytes, Readers::Owner, |file| {
        keep_owner(&metadata, file.path())?;
        file.as_file().set_permissions(metadata.permissions())?;

        // Syncing the new file takes long enough for another command to replace the old one.
        #[cfg(unix)]
        let _lock = lock(&path)?;
        if fs::read(&path)? != before {
            return Err(changed_meanwhile());
        }
        Ok(file.persist(&path).map(drop)?)
    })
}

/// Keeps other commands from replacing a file until the result is dropped. On Windows, a lock would block reading too.
#[cfg(unix)]
fn lock(path: &Path) -> io::Result<fs::File> {
    let file = fs::File::open(path)?;
    match file.try_lock() {
        // The holder is about to replace the file, so waiting would only lead to the same error.
        Err(fs::TryLockError::WouldBlock) => Err(changed_meanwhile()),
        // Some network file systems have no locks, which must not keep their users from writing.
        Ok(()) | Err(fs::TryLockError::Error(_)) => Ok(file),
    }
}

fn changed_meanwhile() -> io::Error {
    io::Error::other("another process changed it in the meantime; run the command again")
}

/// Writes a file that only its owner can read. Replaces an existing file.
pub fn for_owner(path: &Path, bytes: &[u8]) -> io::Result<()> {
    overwrite(path, bytes, Readers::Owner)
}

/// Writes a file with the usual permissions. Replaces an existing file.
pub fn public(path: &Path, bytes: &[u8]) -> io::Result<()> {
    overwrite(path, bytes, Readers::All)
}

/// Writes a file with content from the `sources`. Its permissions are at least as strict as theirs.
#[cfg(unix)]
pub fn derived(path: &Path, bytes: &[u8], sources: &[Metadata]) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt, PermissionsExt};

    const OTHERS_READ: u32 = 0o004;
    const GROUP_READS: u32 = 0o040;

    let restricted: Vec<_> = sources.iter().filter(|it| it.mode() & OTHERS_READ == 0).collect();
    if restricted.is_empty() {
        return public(path, bytes);
    }

    overwrite(path, bytes, Readers::Owner)?;
    // Let the file's group read it too, if that same group may read every restricted source.
    let group = fs::metadata(path)?.gid();
    if restricted.iter().all(|it| it.gid() == group && it.mode() & GROUP_READS != 0) {
        fs::set_permissions(path, fs::Permissions::from_mode(0o640))?;
    }
    Ok(())
}

/// Writes a file, which inherits the permissions of its directory.
#[cfg(not(unix))]
pub fn derived(path: &Path, bytes: &[u8], _: &[Metadata]) -> io::Result<()> {
    public(path, bytes)
}

/// Creates a file with the usual permissions. Fails with `AlreadyExists` if the path exists.
pub fn create(path: &Path, text: &str) -> io::Result<()> {
    create_for(Readers::All, path, text)
}

/// Like [`create`], for a file that only its owner can read.
pub(crate) fn create_private(path: &Path, text: &str) -> io::Result<()> {
    create_for(Readers::Owner, path, text)
}

/// Like [`create`], for a script that all its readers can run.
pub(crate) fn create_executable(path: &Path, text: &str) -> io::Result<()> {
    atomically(path, text.as_bytes(), Readers::All, |file| {
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt;

            let mode = file.as_file().metadata()?.permissions().mode();
            let execution = (mode & 0o444) >> 2;
            file.as_file().set_permissions(fs::Permissions::from_mode(mode | execution))?;
        }
        Ok(file.persist_noclobber(path).map(drop)?)
    })
}

fn create_for(readers: Readers, path: &Path, text: &str) -> io::Result<()> {
    // Checked first, so that the result is the same in a read-only directory.
    if path.symlink_metadata().is_ok() {
        return Err(ErrorKind::AlreadyExists.into());
    }
    atomically(path, text.as_bytes(), readers, |it| Ok(it.persist_noclobber(path).map(drop)?))
}

fn overwrite(path: &Path, bytes: &[u8], readers: Readers) -> io::Result<()> {
    let resolved = fs::canonicalize(path);
    let target = resolved.as_deref().unwrap_or(path);
    if target.exists() && !target.is_file() {
        return Err(not_regular());
    }
    check_inside(target)?;
    atomically(target, bytes, readers, |it| Ok(it.persist(target).map(drop)?))
}

/// Fails if a path leads to a file outside the repository that the command line does not name.
pub fn check_inside(path: &Path) -> io::Result<()> {
    if boundary::is_outside(path) {
        let text =
            "it is outside the repository; to change it, pass its real path on the command line";
        return Err(io::Error::new(ErrorKind::PermissionDenied, text));
    }
    Ok(())
}

fn not_regular() -> io::Error {
    io::Error::new(ErrorKind::Unsupported, "it is not a regular file")
}

/// The users who can read a new file on Unix.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Readers {
    Owner,
    /// All users that the umask allows.
    All,
}

/// Writes `bytes` to `path` so that no reader or crash sees a partial file. They go into a temporary file in the same
/// directory, which `rename` then moves into place. On an error, the temporary file is removed.
///
/// `readers` sets the permissions on Unix.
fn atomically(
    path: &Path,
    bytes: &[u8],
    readers: Readers,
    rename: impl FnOnce(NamedTempFile) -> io::Result<()>,
) -> io::Result<()> {
    // The parent of a bare file name is empty, and stands for the current directory.
    let directory = path.parent().filter(|it| !it.as_os_str().is_empty());
    let mut options = fs::OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(
        &mut options,
        if readers == Readers::All { 0o666 } else { 0o600 },
    );
    #[cfg(not(unix))]
    let _ = readers;

    // Delay signals such as Ctrl-C, which would leave the temporary file behind.
    uninterrupted(|| {
        let directory = directory.unwrap_or(Path::new("."));
        let mut file = Builder::new().make_in(directory, |it| options.open(it))?;
        // The errors of the inner file do not mention the temporary name.
        file.as_file_mut().write_all(bytes)?;
        file.as_file().sync_all()?;
        rename(file)
    })
}

/// The state shared with the signal handlers.
struct Signals {
    /// Whether a signal ends the process immediately.
    is_idle: Arc<AtomicBool>,
    /// The number of a signal that arrived during a write, or 0.
    pending: Arc<AtomicUsize>,
}

impl Signals {
    /// Installs handlers that end the process while it is idle, and otherwise only record the signal.
    fn register() -> Self {
        let signals = Self { is_idle: Arc::new(AtomicBool::new(true)), pending: Arc::default() };
        let endings = [
            SIGINT,
            SIGTERM,
            #[cfg(unix)]
            signal_hook::consts::SIGHUP,
        ];
        for signal in endings {
            // Without the handlers, a write is still atomic.
            if flag::register_conditional_default(signal, signals.is_idle.clone()).is_ok() {
                let _ = flag::register_usize(signal, signals.pending.clone(), signal as usize);
            }
        }

        // With a handler, a write over the file size limit fails instead of ending the process.
        #[cfg(unix)]
        let _ = flag::register(signal_hook::consts::SIGXFSZ, Arc::default());
        signals
    }
}

/// Runs `work`, and delays the signals that end the process until it is done. Files are written by one thread.
fn uninterrupted<T>(work: impl FnOnce() -> T) -> T {
    static SIGNALS: LazyLock<Signals> = LazyLock::new(Signals::register);

    SIGNALS.is_idle.store(false, Ordering::SeqCst);
    let result = work();
    SIGNALS.is_idle.store(true, Ordering::SeqCst);

    let signal = SIGNALS.pending.load(Ordering::SeqCst);
    if signal != 0 {
        let _ = low_level::emulate_default_handler(signal as i32);
    }
    result
}

/// Encodes a text like the previous content of its file, with its byte order mark.
fn encode(text: &str, before: &[u8]) -> Vec<u8> {
    let wide = |mark: [u8; 2], bytes: fn(u16) -> [u8; 2]| {
        mark.into_iter().chain(text.encode_utf16().flat_map(bytes)).collect()
    };
    match before {
        [0xff, 0xfe, ..] => wide([0xff, 0xfe], u16::to_le_bytes),
        [0xfe, 0xff, ..] => wide([0xfe, 0xff], u16::to_be_bytes),
        _ => [utf8_mark(before), text].concat().into_bytes(),
    }
}

#[cfg(unix)]
fn keep_owner(was: &Metadata, path: &Path) -> io::Result<()> {
    use std::os::unix::fs::{MetadataExt, chown};
    let now = fs::metadata(path)?;
    let owner = (was.uid() != now.uid()).then_some(was.uid());
    let group = (was.gid() != now.gid()).then_some(was.gid());
    if owner.is_none() && group.is_none() {
        return Ok(());
    }

    chown(path, owner, group).map_err(|error| {
        let text = "it belongs to another user, and the fixed file would belong to you";
        io::Error::new(error.kind(), text)
    })
}

#[cfg(not(unix))]
fn keep_owner(_: &Metadata, _: &Path) -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{encode, replace};

    #[test]
    fn the_encoding_is_kept() {
        assert_eq!(encode("aä", b"x"), "aä".as_bytes());
        assert_eq!(encode("a", b"\xef\xbb\xbfx"), b"\xef\xbb\xbfa");
        assert_eq!(encode("a", b"\xff\xfex\0"), b"\xff\xfea\0");
        assert_eq!(encode("a", b"\xfe\xff\0x"), b"\xfe\xff\0a");
    }

    #[test]
    fn a_file_that_changed_meanwhile_is_not_replaced() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("stack.yml");
        std::fs::write(&path, "new").expect("a file");
        assert!(replace(&path, "old", "fixed").is_err());
        assert_eq!(std::fs::read(&path).expect("a file"), b"new");
        assert!(replace(&path, "new", "fixed").is_ok());
        assert_eq!(std::fs::read(&path).expect("a file"), b"fixed");
        assert_eq!(std::fs::read_dir(folder.path()).expect("a folder").count(), 1);
    }

    #[test]
    #[cfg(unix)]
    fn a_file_that_another_command_is_replacing_is_not_replaced() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("swarm-plan.toml");
        std::fs::write(&path, "old").expect("a file");

        let other_command = super::lock(&path).expect("a lock");
        assert!(replace(&path, "old", "new").is_err());
        assert_eq!(std::fs::read(&path).expect("a file"), b"old");

        other_command.unlock().expect("no lock");
        assert!(replace(&path, "old", "new").is_ok());
        assert_eq!(std::fs::read_dir(folder.path()).expect("a folder").count(), 1);
    }
}
