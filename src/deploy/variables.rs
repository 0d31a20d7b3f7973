//! The variables of a deploy: those of the shell, and those of its env files.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::unknown::Unknown;

use crate::analysis::not_checked::GivenUp;
use crate::deploy::{Error, StackDeploy, Workspace};
use crate::repository::disk::decode::decode;
use crate::repository::disk::{self, Disk, env_file, shown};
use crate::repository::project::Origin;

/// The variables that Docker would see. The shell wins over the env files that the user names,
/// these over the values that a script exports, and those over the env files that it sources.
///
/// Also returns the first line of each sourced file that may set a variable in a way that is not followed.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    name: &str,
    workspace: &Workspace,
) -> Result<(Environment, Vec<GivenUp>), Error> {
    let mut given_up = Vec::new();
    let mut environment = merged(&deploy.sourced, deploy, workspace, &mut given_up)?;
    // No deploy command was found, so nothing says that the `.env` next to the stack is read.
    if deploy.from == Some(Origin::Look) && !deploy.sourced.is_empty() {
        environment =
            environment.assuming_more_than(&merged(&[], deploy, workspace, &mut Vec::new())?);
    }
    let strict = deploy.strict.then(|| Unknown { is_strict: true, ..Unknown::default() });
    environment = environment.with_unknown(strict.unwrap_or_else(|| deploy.unknown.clone()));
    let environment = environment.with(deploy.given.clone());
    Ok((deploy.method.environment(environment, &deploy.root, name), given_up))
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
    given_up: &mut Vec<GivenUp>,
) -> Result<Environment, Error> {
    if sourced.is_empty() && deploy.env_files.is_empty() {
        return Ok(workspace.variables.clone());
    }
    let mut variables = BTreeMap::new();
    for path in sourced {
        variables.extend(read(path, Some(given_up), workspace)?);
    }
    variables.extend(deploy.method.variables.clone());
    for path in &deploy.env_files {
        variables.extend(read(path, workspace.editor.is_some().then_some(given_up), workspace)?);
    }
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// Returns the variables of a file. Any other line is an error, unless there is a list to record it in.
fn read(
    path: &Path,
    given_up: Option<&mut Vec<GivenUp>>,
    workspace: &Workspace,
) -> Result<Vec<(String, String)>, Error> {
    let text = match text(path, &*workspace.files) {
        Err(_) if workspace.editor.is_some() => return Ok(Vec::new()),
        other => other?,
    };
    let reading = env_file::read_all(&text);
    let mut bad_lines = reading.given_up.iter().copied();
    if let Some(given_up) = given_up {
        let lines: Vec<&str> = env_file::lines(&text).collect();
        let first = bad_lines.find(|it| may_set_variables(lines[it.0 - 1]));
        given_up.extend(first.map(|(line, _)| GivenUp {
            path: shown(path),
            line: Some(line),
            reason: "only lines with `NAME=value` are read",
        }));
    } else if let Some((line, reason)) = bad_lines.next() {
        return Err(Error::Invalid(format!("{}:{line}: {reason}", shown(path))));
    }
    Ok(reading.variables)
}

/// Returns whether a shell could set a variable through a line that is not `NAME=value`.
fn may_set_variables(line: &str) -> bool {
    let command = line.split_whitespace().next().unwrap_or_default();
    // The last line of a key in Base64 can end with padding and a quote.
    line.trim_end().trim_end_matches(['=', '"', '\'']).contains('=')
        || matches!(command, "." | "source" | "eval" | "if" | "case" | "for" | "read" | "unset")
}

fn text(path: &Path, files: &dyn Files) -> Result<String, Error> {
    let bytes = disk::absolute(path).and_then(|absolute| match files.read(&absolute) {
        // Env files with secrets are not committed, so a revision uses today's values.
        Err(error) if error.kind() == ErrorKind::NotFound => Disk.read(&absolute),
        other => other,
    });
    let bytes = bytes.and_then(swarm_plan_core::value::env_file::within_limit);
    let bytes = bytes.map_err(|source| Error::Read { path: path.to_owned(), source })?;
    decode(bytes).map_err(|source| Error::Decode { path: path.to_owned(), source })
}
