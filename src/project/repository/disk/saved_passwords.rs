//! The folder in which a password is kept that a fix removes from a file.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::{fs, iter};

use crate::repository::disk::{git, write};

/// The name of the folder, which is beside the file that had the password.
pub const FOLDER: &str = ".swarm-plan-secrets";

/// The file with which the folder makes Git ignore it.
const PATTERNS: &str = ".gitignore";
const IGNORE_ALL: &str = "*\n";

/// Returns the folder for the passwords of a `file`.
pub fn folder_beside(file: &Path) -> PathBuf {
    file.with_file_name(FOLDER)
}

/// Whether a `folder` exists and has a password.
pub fn has_any(folder: &Path) -> bool {
    let mut entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.any(|it| it.file_name() != PATTERNS)
}

/// Writes a `value` to a new file in `folder`, and returns its path. An existing file can have the only copy of another
/// value, so the `name` gets a number if it is taken.
pub fn save(folder: &Path, name: &str, value: &str) -> io::Result<PathBuf> {
    create_ignored_folder(folder)?;

    let name = name.replace(|it: char| !it.is_ascii_alphanumeric() && it != '-', "_");
    let numbered = (2..u16::MAX).map(|number| format!("{name}.{number}"));
    for path in iter::once(name.clone()).chain(numbered).map(|it| folder.join(it)) {
        match write::create_private(&path, value) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            result => return result.map(|()| path),
        }
    }
    Err(ErrorKind::AlreadyExists.into())
}

/// Deletes a file that [`save`] has written, and its folder if that has no other password.
pub fn delete(path: &Path) -> io::Result<()> {
    fs::remove_file(path)?;
    if let Some(folder) = path.parent().filter(|it| !has_any(it)) {
        fs::remove_file(folder.join(PATTERNS))?;
        fs::remove_dir(folder)?;
    }
    Ok(())
}

/// Returns the short ID of the last commit, and its version of a `file`.
pub(crate) fn last_committed(file: &Path) -> Option<(String, String)> {
    let file = fs::canonicalize(file).ok()?;
    let directory = file.parent()?;
    let commit = git::answer(directory, &["rev-parse", "--short", "HEAD"])?;
    let object = format!("{commit}:./{}", file.file_name()?.to_str()?);
    let text = git::answer(directory, &["cat-file", "blob", &object])?;
    Some((commit, text))
}

/// Creates a folder for passwords, with a `.gitignore` that keeps all of it out of commits. Fails if the folder exists
/// and might not do that.
fn create_ignored_folder(folder: &Path) -> io::Result<()> {
    // A link could lead to a folder that is committed or published.
    if folder.is_symlink() {
        return Err(io::Error::other("it is a symbolic link"));
    }
    fs::create_dir_all(folder)?;

    let patterns = folder.join(PATTERNS);
    if !patterns.exists() {
        return write::create(&patterns, IGNORE_ALL);
    }
    if fs::read_to_string(&patterns)?.trim() != IGNORE_ALL.trim() {
        return Err(io::Error::other("its .gitignore must have only the line `*`"));
    }
    Ok(())
}
