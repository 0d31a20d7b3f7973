//! The variables of a deploy: those of the shell, and those of its env files.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use swarm_plan_core::source::Files;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::unknown::Unknown;

use crate::analysis::not_checked::GivenUp;
use crate::deploy::Inputs;
use crate::deploy::{Error, StackDeploy, Workspace};
use crate::deployers::env_file::{self, Dialect};
use crate::repository::disk::decode::decode;
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{self, Disk, shown};
use crate::repository::project::Origin;
use crate::secrecy::redact;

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

/// The line of an env file that gives a changed value to a variable of the stack.
#[derive(Clone, Debug)]
pub(crate) struct ChangedVariable {
    /// Where the stack uses the variable.
    pub used_at: Span,
    pub file: String,
    /// Starts at 1.
    pub line: usize,
}

impl Inputs {
    /// Returns the uses of variables whose value differs from that in `old`, and comes from an env file.
    pub(crate) fn changed_variables(
        &self,
        stack: &Stack,
        old: &Environment,
    ) -> Vec<ChangedVariable> {
        let changed =
            stack.variables.iter().filter(|it| self.environment.get(&it.name) != old.get(&it.name));
        let changed: Vec<_> = changed.collect();
        let mut lines = BTreeMap::new();
        for path in
            self.deploy.sourced.iter().chain(&self.deploy.env_files).filter(|_| !changed.is_empty())
        {
            let text = text(path, &*self.disk.0).unwrap_or_default();
            let dialect = if self.deploy.method.pipeline.is_some() {
                Dialect::Compose
            } else {
                Dialect::Shell
            };
            for it in env_file::parse(&text, dialect).assignments {
                lines.insert(it.name, (path, it.line));
            }
        }
        let located =
            changed.into_iter().filter(|it| !self.deploy.method.variables.contains_key(&it.name));
        located
            .filter_map(|it| {
                let (path, line) = lines.get(&it.name)?;
                Some(ChangedVariable {
                    used_at: it.span,
                    file: self.shown_path((*path).clone()),
                    line: *line,
                })
            })
            .collect()
    }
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
    // A running swarm was deployed with the files that Git ignores, which may be here.
    let of_compose = deploy.method.pipeline.iter().flat_map(|it| &it.absent_env_files);
    let ignored: Vec<PathBuf> = of_compose
        .chain(&deploy.method.absent_env_files)
        .filter(|_| deploy.live.is_some())
        .map(|it| deploy.root.join(it))
        .filter(|it| workspace.files.is_ignored(it) && text(it, &*workspace.files).is_ok())
        .collect();
    if sourced.is_empty() && deploy.env_files.is_empty() && ignored.is_empty() {
        return Ok(workspace.variables.clone());
    }
    let mut reader = Reader { deploy, workspace, variables: BTreeMap::new() };
    for path in &ignored {
        reader.read(path, Some(given_up))?;
    }
    reader.variables.values().for_each(|it| redact::add_ignored_value(it));
    for path in sourced {
        reader.read(path, Some(given_up))?;
    }
    reader.variables.extend(deploy.method.variables.clone());
    for path in &deploy.env_files {
        reader.read(path, workspace.editor.is_some().then_some(given_up))?;
    }
    let mut variables = reader.variables;
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// Reads the env files of a deploy in order.
struct Reader<'a> {
    deploy: &'a StackDeploy,
    workspace: &'a Workspace,
    variables: BTreeMap<String, String>,
}

impl Reader<'_> {
    /// Adds the variables of a file. Any other line is an error, unless there is a list to record it in.
    fn read(&mut self, path: &Path, given_up: Option<&mut Vec<GivenUp>>) -> Result<(), Error> {
        let Self { deploy, workspace, .. } = *self;
        let text = match text(path, &*workspace.files) {
            Err(_) if workspace.editor.is_some() => return Ok(()),
            other => other?,
        };
        let absolute = disk::clean(&disk::absolute(path).unwrap_or_default());
        let run = deploy.method.shell_env_files.iter().find(|it| deploy.root.join(it) == absolute);
        let is_of_compose = deploy.method.pipeline.is_some() && run.is_none();
        let file =
            env_file::parse(&text, if is_of_compose { Dialect::Compose } else { Dialect::Shell });
        let first_cr = file.assignments.iter().find(|it| it.ends_with_cr);
        let kept_cr =
            first_cr.filter(|_| run.is_some_and(|it| is_committed_with_cr(&deploy.root, it)));
        if let Some(given_up) = given_up {
            let at = |line, reason| GivenUp { path: shown(path), line: Some(line), reason };
            let first = file.given_up.iter().find(|it| may_set_variables(&text[it.range.clone()]));
            given_up.extend(first.map(|it| at(it.line, "only lines with `NAME=value` are read")));
            given_up.extend(
                kept_cr.map(|it| at(it.line, "the shell keeps the CR at the end of the value")),
            );
        } else if let Some(it) = file.given_up.first() {
            return Err(Error::Invalid(format!("{}:{}: {}", shown(path), it.line, it.reason)));
        }
        let values = file.values(|name, earlier| {
            let exported = || deploy.method.variables.get(name);
            workspace
                .variables
                .get(name)
                .or(earlier)
                .or_else(exported)
                .or_else(|| self.variables.get(name))
                .cloned()
        });
        for (assignment, mut value) in values {
            value.extend((kept_cr.is_some() && assignment.ends_with_cr).then_some('\r'));
            self.variables.insert(assignment.name.clone(), value);
        }
        Ok(())
    }
}

/// Returns whether the last commit has CRLF in a file, and not only this checkout.
fn is_committed_with_cr(root: &Path, path: &str) -> bool {
    let stored = Revision::open(root, "HEAD").ok().flatten().and_then(|it| it.show(path).ok());
    stored.is_some_and(|it| it.contains(&b'\r'))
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
