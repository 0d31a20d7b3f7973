//! The variables of a deploy: those of the shell, and those of its env files.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::deploy::{Deploy, Error, Workspace};
use crate::disk::decode::decode;
use crate::disk::{self, Disk, env_file, shown};
use crate::project::Origin;
use crate::source::Files;
use crate::stack::environment::Environment;

/// The variables that Docker would see. The shell wins over env files, and a later file wins over
/// an earlier one.
pub(super) fn of_deploy(deploy: &Deploy, workspace: &Workspace) -> Result<Environment, Error> {
    let mut environment = merged(&deploy.sourced, &deploy.env_files, workspace)?;
    // No deploy command was found, so nothing says that the `.env` next to the stack is read.
    if deploy.from == Some(Origin::Look) && !deploy.sourced.is_empty() {
        environment = environment.assuming_more_than(&merged(&[], &deploy.env_files, workspace)?);
    }
    if !deploy.strict {
        environment = environment.with_unknown(deploy.unknown.clone());
    }
    Ok(environment.with(deploy.given.clone()))
}

/// The variables of this process.
pub(crate) fn of_process() -> Environment {
    static PROCESS: OnceLock<Environment> = OnceLock::new();
    let text = |it: OsString| it.to_string_lossy().into_owned();
    let read = || env::vars_os().map(|(name, value)| (text(name), text(value))).collect();
    PROCESS.get_or_init(read).clone()
}

fn merged(
    sourced: &[PathBuf],
    named: &[PathBuf],
    workspace: &Workspace,
) -> Result<Environment, Error> {
    if sourced.is_empty() && named.is_empty() {
        return Ok(workspace.variables.clone());
    }
    let in_editor = workspace.editor.is_some();
    let sourced = sourced.iter().map(|path| (path, true));
    let mut variables = BTreeMap::new();
    for (path, skips_bad_lines) in sourced.chain(named.iter().map(|path| (path, in_editor))) {
        let text = match text(path, &*workspace.files) {
            Err(_) if in_editor => continue,
            other => other?,
        };
        for (index, line) in env_file::lines(&text).enumerate() {
            match env_file::parse(line) {
                Ok(variable) => variables.extend(variable),
                Err(_) if skips_bad_lines => {}
                Err(reason) => {
                    return Err(Error::Invalid(format!("{}:{}: {reason}", shown(path), index + 1)));
                }
            }
        }
    }
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

fn text(path: &Path, files: &dyn Files) -> Result<String, Error> {
    let bytes = disk::absolute(path).and_then(|absolute| match files.read(&absolute) {
        // Env files with secrets are not committed, so a revision uses today's values.
        Err(error) if error.kind() == ErrorKind::NotFound => Disk.read(&absolute),
        other => other,
    });
    let bytes = bytes.map_err(|source| Error::Read { path: path.to_owned(), source })?;
    decode(bytes).map_err(|source| Error::Decode { path: path.to_owned(), source })
}
