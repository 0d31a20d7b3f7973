//! The variables of a deploy: those of the shell, and those of its env files.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::deploy::{Error, StackDeploy, Workspace};
use crate::disk::decode::decode;
use crate::disk::{self, Disk, env_file, shown};
use crate::project::Origin;
use crate::source::Files;
use crate::stack::environment::Environment;
use crate::stack::unknown::Unknown;

/// The variables that Docker would see. The shell wins over the env files that the user names,
/// these over the values that a script exports, and those over the env files that it sources.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    name: &str,
    workspace: &Workspace,
) -> Result<Environment, Error> {
    let mut environment = merged(&deploy.sourced, deploy, workspace)?;
    // No deploy command was found, so nothing says that the `.env` next to the stack is read.
    if deploy.from == Some(Origin::Look) && !deploy.sourced.is_empty() {
        environment = environment.assuming_more_than(&merged(&[], deploy, workspace)?);
    }
    let strict = deploy.strict.then(|| Unknown { is_strict: true, ..Unknown::default() });
    environment = environment.with_unknown(strict.unwrap_or_else(|| deploy.unknown.clone()));
    Ok(deploy.method.environment(environment.with(deploy.given.clone()), &deploy.root, name))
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
    deploy: &StackDeploy,
    workspace: &Workspace,
) -> Result<Environment, Error> {
    if sourced.is_empty() && deploy.env_files.is_empty() {
        return Ok(workspace.variables.clone());
    }
    let mut variables = BTreeMap::new();
    for path in sourced {
        variables.extend(read(path, true, workspace)?);
    }
    variables.extend(deploy.method.variables.clone());
    for path in &deploy.env_files {
        variables.extend(read(path, workspace.editor.is_some(), workspace)?);
    }
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

fn read(
    path: &Path,
    skips_bad_lines: bool,
    workspace: &Workspace,
) -> Result<Vec<(String, String)>, Error> {
    let text = match text(path, &*workspace.files) {
        Err(_) if workspace.editor.is_some() => return Ok(Vec::new()),
        other => other?,
    };
    let mut variables = Vec::new();
    for (index, line) in env_file::lines(&text).enumerate() {
        match env_file::parse(line) {
            Ok(variable) => variables.extend(variable),
            Err(_) if skips_bad_lines => {}
            Err(reason) => {
                return Err(Error::Invalid(format!("{}:{}: {reason}", shown(path), index + 1)));
            }
        }
    }
    Ok(variables)
}

fn text(path: &Path, files: &dyn Files) -> Result<String, Error> {
    let bytes = disk::absolute(path).and_then(|absolute| match files.read(&absolute) {
        // Env files with secrets are not committed, so a revision uses today's values.
        Err(error) if error.kind() == ErrorKind::NotFound => Disk.read(&absolute),
        other => other,
    });
    let bytes = bytes.and_then(crate::value::env_file::within_limit);
    let bytes = bytes.map_err(|source| Error::Read { path: path.to_owned(), source })?;
    decode(bytes).map_err(|source| Error::Decode { path: path.to_owned(), source })
}
