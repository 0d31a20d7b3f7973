//! Writes the files that commands produce, with errors for the command line.

use std::fs;
use std::path::Path;

use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::repository::disk::write::for_owner;

use crate::cli::error::Error;
pub(super) use swarm_plan_project::repository::disk::write::{
    check_inside, create, derived, public, replace,
};

/// Writes a report that only its owner can read, without the values of secret variables. Replaces an
/// existing file.
pub(super) fn private(path: &Path, text: &str) -> Result<(), Error> {
    private_verbatim(path, &stream::without_secrets(text))
}

/// Like [`private_verbatim`], for the path of `--output`, which can also be a device or a pipe.
pub(super) fn output(path: &Path, text: &str) -> Result<(), Error> {
    if is_stream(path) {
        fs::write(path, text).map_err(|source| Error::Create { path: path.to_owned(), source })
    } else {
        private_verbatim(path, text)
    }
}

#[cfg(unix)]
fn is_stream(path: &Path) -> bool {
    use std::os::unix::fs::FileTypeExt;

    path.metadata().is_ok_and(|it| it.file_type().is_char_device() || it.file_type().is_fifo())
}

#[cfg(not(unix))]
fn is_stream(_: &Path) -> bool {
    false
}

/// Like [`private`], but nothing is hidden. For a file that is deployed, which stars would corrupt.
pub(super) fn private_verbatim(path: &Path, text: &str) -> Result<(), Error> {
    for_owner(path, text.as_bytes())
        .map_err(|source| Error::Create { path: path.to_owned(), source })
}
