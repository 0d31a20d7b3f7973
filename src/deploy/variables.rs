//! The variables of a deploy: those of the shell, and those of its env files.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use swarm_plan_core::source::{Files, SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::unknown::Unknown;

use crate::analysis::not_checked::GivenUp;
use crate::analysis::settings::Rendering;
use crate::deploy::Inputs;
use crate::deploy::{Error, StackDeploy, Workspace, relative};
use crate::deployers::loaded::{LoadedFile, Syntax};
use crate::deployers::shell_file::misread::MisreadFile;
use crate::deployers::{env_file, shell_file};
use crate::repository::discovery::{Origin, is_template, template_marks};
use crate::repository::disk::decode::{Undecodable, decode};
use crate::repository::disk::{self, Disk, shown};
use crate::secrecy::mask::stream;

/// The most variables of env files that refer to each other in a chain.
const MAX_CHAIN: usize = 4;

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
    let misread = misread_files(deploy, &environment, &*workspace.files);
    if misread.iter().any(|it| !it.cut_secrets.is_empty()) {
        // No report may show the start of a password, so it counts as unknown.
        let is_cut = |name: &String| {
            misread.iter().any(|it| it.cut_secrets.contains(name))
                && !workspace.variables.contains_key(name)
        };
        environment = environment
            .iter()
            .filter(|it| !is_cut(it.0))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect();
    }
    // No deploy command was found, so nothing says that the `.env` next to the stack is read.
    if deploy.from == Some(Origin::Look) && !deploy.sourced.is_empty() {
        environment =
            environment.assuming_more_than(&merged(&[], deploy, workspace, &mut Vec::new())?);
    }
    let strict = deploy.strict.then(|| Unknown { is_strict: true, ..Unknown::default() });
    let mut unknown = strict.unwrap_or_else(|| deploy.unknown.clone());
    unknown.is_named = deploy.name.is_some() && !deploy.unknown.name;
    environment = environment.with_unknown(unknown);
    let environment = environment.with(deploy.given.clone());
    Ok((deploy.method.environment(misread, environment, &deploy.root, name), given_up))
}

/// Adds the placeholders and the program that the settings name for the stack `files`.
pub(super) fn with_rendering(
    environment: Environment,
    rendering: &Rendering,
    files: &Sources,
) -> Environment {
    if *rendering == Rendering::default() {
        return environment;
    }

    let mut unknown = Unknown::clone(environment.unknown());
    unknown.steps.splice(0..0, rendering.rewritten_by.clone());
    for (_, file) in files.all() {
        let marks = rendering.marks_in(&file.text);
        unknown.is_template |= !marks.is_empty();
        unknown.marks.extend(marks.into_iter().map(str::to_owned));
    }
    environment.with_unknown(unknown)
}

/// Adds the placeholders of those stack files whose names say that they are templates. Docker never reads such a file
/// as it is, even if the user names it.
pub(super) fn with_templates(environment: Environment, files: &Sources) -> Environment {
    let templates =
        files.all().filter(|it| is_template(&it.1.name) && !environment.unknown().variables);
    let marks: Vec<String> = templates.flat_map(|it| template_marks(&it.1.text)).collect();
    if marks.is_empty() {
        return environment;
    }
    let unknown = Unknown { marks, is_template: true, ..Unknown::clone(environment.unknown()) };
    environment.with_unknown(unknown)
}

/// Returns the env files of a deploy that have a line whose value does not arrive as it is meant.
fn misread_files(
    deploy: &StackDeploy,
    environment: &Environment,
    disk: &dyn Files,
) -> Vec<MisreadFile> {
    let is_relative = deploy.files.first().is_some_and(|it| it.is_relative());
    MisreadFile::among(&deploy.method.loaded, environment, |file| {
        let path = deploy.root.join(file);
        let bytes = bytes(&path, disk).ok()?;
        // Decoding UTF-16 drops the mark, which a shell sees.
        let mark = if matches!(bytes[..], [0xfe | 0xff, ..]) { "\u{feff}" } else { "" };
        let text = mark.to_owned() + &decode(bytes).ok()?;
        Some((if is_relative { relative(path) } else { path }.display().to_string(), text))
    })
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
    /// Adds the env files that have a misread line to the sources, so that fixes can edit them.
    pub(crate) fn add_misread_files(&mut self) -> Vec<SourceId> {
        let files = misread_files(&self.deploy, &self.environment, &*self.disk.0);
        files.into_iter().map(|it| self.sources.add(it.name, it.text)).collect()
    }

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
            let text = script_text(path, &*self.disk.0).unwrap_or_default();
            for it in shell_file::as_meant(&text).assignments {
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
#[expect(clippy::disallowed_methods, reason = "a deploy inherits the variables of the process")]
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
    reader.variables.values().for_each(|it| stream::add_ignored_value(it));
    for path in sourced {
        // Following the deploy has given the values of the other files.
        let mut loadings = loadings(deploy, path).peekable();
        if loadings.peek().is_none() || loadings.any(|it| it.syntax == Syntax::Compose) {
            reader.read(path, Some(given_up))?;
        } else if workspace.editor.is_none() {
            // Those values count only if the file is text.
            script_text(path, &*workspace.files)?;
        }
    }
    reader.add_loaded(given_up);
    reader.variables.extend(deploy.method.variables.clone());
    for path in &deploy.env_files {
        let is_loaded = deploy.sourced.contains(path) && loadings(deploy, path).next().is_some();
        if is_loaded {
            // The script decides how its file is read. Naming the file only fills in what is left unknown.
            let mut known = reader.variables.clone();
            reader.read(path, Some(&mut Vec::new()))?;
            reader.variables.retain(|name, _| deploy.given.names.contains(name));
            reader.variables.append(&mut known);
        } else {
            reader.read(path, workspace.editor.is_some().then_some(given_up))?;
        }
    }
    let mut variables = reader.variables;
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// Returns the ways in which the scripts of a deploy load a file.
fn loadings<'d>(deploy: &'d StackDeploy, path: &Path) -> impl Iterator<Item = &'d LoadedFile> {
    let absolute = disk::clean(&disk::absolute(path).unwrap_or_default());
    deploy.method.loaded.files.iter().filter(move |it| deploy.root.join(&it.path) == absolute)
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
        let is_of_compose = deploy.method.pipeline.is_some();
        let file = if is_of_compose { env_file::parse(&text) } else { shell_file::as_meant(&text) };
        if let Some(given_up) = given_up {
            let first = file
                .given_up
                .iter()
                .find(|it| is_of_compose || may_set_variables(&text[it.range.clone()]));
            let reason = if is_of_compose {
                "Compose refuses this line"
            } else {
                "only lines with `NAME=value` are read"
            };
            given_up.extend(first.map(|it| GivenUp {
                path: shown(path),
                line: Some(it.line),
                reason,
            }));
        } else if let Some(it) = file.given_up.first() {
            return Err(Error::Invalid(format!("{}:{}: {}", shown(path), it.line, it.reason)));
        }
        let values = file.values(|name, earlier| {
            let own = workspace
                .variables
                .get(name)
                .or(earlier)
                .or_else(|| deploy.method.variables.get(name));
            let loaded = || deploy.method.loaded.values.get(name)?.1.value();
            own.or_else(|| self.variables.get(name)).cloned().or_else(loaded)
        });
        self.variables.extend(values.into_iter().map(|(it, value)| (it.name.clone(), value)));
        Ok(())
    }

    /// Adds the values that scripts load. Those that refer to other variables can get them from this process.
    fn add_loaded(&mut self, given_up: &mut Vec<GivenUp>) {
        let Self { deploy, workspace, .. } = *self;
        let loaded = &deploy.method.loaded;
        let mut known = BTreeMap::new();
        let mut open = Vec::new();
        for (name, (_, formula)) in &loaded.values {
            match formula.value() {
                Some(value) => drop(known.insert(name.clone(), value)),
                None => open.push((name, formula)),
            }
        }
        for _ in 0..MAX_CHAIN {
            open.retain(|(name, formula)| {
                let outer = |name: &str| {
                    workspace.variables.get(name).or_else(|| self.variables.get(name)).cloned()
                };
                let value = formula.with(&outer).and_then(|it| it.value());
                value.map(|it| self.variables.insert((*name).clone(), it)).is_none()
            });
        }
        // If all variables of the deploy are known, the others are empty.
        for (name, formula) in
            open.into_iter().filter(|it| !deploy.unknown.variables && !deploy.given.holds(it.0))
        {
            let value =
                formula.with(&|it| Some(workspace.variables.get(it).cloned().unwrap_or_default()));
            known.extend(value.and_then(|it| it.value()).map(|it| (name.clone(), it)));
        }
        self.variables.append(&mut known);
        for file in &loaded.files {
            let path = deploy.root.join(&file.path);
            let at = |line, reason| GivenUp {
                path: shown(&relative(path.clone())),
                line: Some(line),
                reason,
            };
            given_up.extend(file.unread_line.map(|it| at(it, "this command may set any variable")));
            if let Some(lost) = lost_to_encoding(file, &path, &*workspace.files) {
                let reason =
                    "a shell takes its byte order mark for a command; save it as plain UTF-8";
                given_up.extend(lost.is_empty().then(|| at(1, reason)));
                let is_own =
                    |it: &String| loaded.values.get(it).is_some_and(|it| it.0 == file.path);
                self.variables.retain(|name, _| !(lost.contains(name) && is_own(name)));
            }
            let text = file.keeps_cr.then(|| script_text(&path, &*workspace.files).ok()).flatten();
            let Some(text) = text.filter(|it| {
                it.contains('\r') && disk::is_stored_with_cr(&deploy.root, &file.path)
            }) else {
                continue;
            };
            let mut lines = shell_file::as_meant(&text).assignments;
            lines.retain(|it| {
                it.ends_with_cr && loaded.values.get(&it.name).is_some_and(|it| it.0 == file.path)
            });
            given_up.extend(
                lines
                    .first()
                    .map(|it| at(it.line, "the shell keeps the CR at the end of the value")),
            );
            for line in lines {
                if let Some(value) =
                    self.variables.get_mut(&line.name).filter(|it| !it.ends_with('\r'))
                {
                    value.push('\r');
                }
            }
        }
    }
}

/// If a sourced file starts with a byte order mark, returns the variables of its first line. A shell takes that line
/// for a command.
fn lost_to_encoding(file: &LoadedFile, path: &Path, files: &dyn Files) -> Option<Vec<String>> {
    if !file.is_sourced() {
        return None;
    }
    let bytes = files.read(path).ok()?;
    if !matches!(bytes[..], [0xef, 0xbb, 0xbf, ..] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
        return None;
    }
    let lines = shell_file::as_meant(&decode(bytes).ok()?).assignments;
    Some(lines.into_iter().filter(|it| it.line == 1).map(|it| it.name).collect())
}

/// Returns whether a shell could set a variable through a line that is not `NAME=value`.
fn may_set_variables(line: &str) -> bool {
    let command = line.split_whitespace().next().unwrap_or_default();
    // The last line of a key in Base64 can end with padding and a quote.
    line.trim_end().trim_end_matches(['=', '"', '\'']).contains('=')
        || matches!(command, "." | "source" | "eval" | "if" | "case" | "for" | "read" | "unset")
}

fn text(path: &Path, files: &dyn Files) -> Result<String, Error> {
    decode(bytes(path, files)?).map_err(|source| Error::Decode { path: path.to_owned(), source })
}

/// Like [`text`], for a file that a shell reads, which needs no UTF-8.
fn script_text(path: &Path, files: &dyn Files) -> Result<String, Error> {
    match text(path, files) {
        Err(Error::Decode { source: Undecodable::Utf8 { .. }, .. }) => {
            Ok(String::from_utf8_lossy(&bytes(path, files)?).into_owned())
        }
        other => other,
    }
}

fn bytes(path: &Path, files: &dyn Files) -> Result<Vec<u8>, Error> {
    let bytes = disk::absolute(path).and_then(|absolute| match files.read(&absolute) {
        // Env files with secrets are not committed, so a revision uses today's values.
        Err(error) if error.kind() == ErrorKind::NotFound => Disk.read(&absolute),
        other => other,
    });
    let bytes = bytes.and_then(swarm_plan_core::value::env_file::within_limit);
    bytes.map_err(|source| Error::Read { path: path.to_owned(), source })
}
