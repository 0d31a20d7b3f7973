//! The process environment, and values that it lacks from files of `NAME=value` lines.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::disk::decode::decode;
use crate::disk::env_file;
use crate::disk::{self, Disk};
use crate::source::Files;
use crate::stack::environment::Environment;

/// The variables that Docker would see, and those of the files that the shell does not have. A
/// later file wins over an earlier one. Of files that the deploy sources, what is no `NAME=value` line is
/// passed over.
pub(super) fn environment(
    sourced: &[PathBuf],
    files: &[PathBuf],
    from: &dyn Files,
) -> Result<Environment, Error> {
    let own = process();
    if sourced.is_empty() && files.is_empty() {
        return Ok(own);
    }
    let mut variables = BTreeMap::new();
    for file in sourced {
        let text = text(file, from)?;
        let lines = env_file::lines(&text);
        variables.extend(lines.filter_map(|it| env_file::parse(it).ok().flatten()));
    }
    for file in files {
        variables.extend(read(file, from)?);
    }
    variables.extend(own.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// The variables of this process.
pub(super) fn process() -> Environment {
    static PROCESS: OnceLock<Environment> = OnceLock::new();
    let text = |it: OsString| it.to_string_lossy().into_owned();
    let read = || env::vars_os().map(|(name, value)| (text(name), text(value))).collect();
    PROCESS.get_or_init(read).clone()
}

fn text(path: &Path, from: &dyn Files) -> Result<String, Error> {
    let bytes = disk::absolute(path).and_then(|it| from.read(&it));
    let bytes = bytes.map_err(|source| Error::Read { path: path.to_owned(), source })?;
    decode(bytes).map_err(|source| Error::Decode { path: path.to_owned(), source })
}

fn read(path: &Path, from: &dyn Files) -> Result<Vec<(String, String)>, Error> {
    let text = match text(path, from) {
        // A revision has no file of secrets, which nobody commits: the values are those of today.
        Err(Error::Read { source, .. }) if source.kind() == ErrorKind::NotFound => {
            text(path, &Disk)
        }
        other => other,
    }?;
    let mut found = Vec::new();
    for (at, line) in env_file::lines(&text).enumerate() {
        match env_file::parse(line) {
            Ok(variable) => found.extend(variable),
            Err(reason) => {
                let place = format!("{}:{}", shown(path), at + 1);
                return Err(Error::usage(format!("{place}: {reason}")));
            }
        }
    }
    Ok(found)
}
