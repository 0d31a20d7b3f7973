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
use swarm_plan_core::yaml;

use crate::analysis::not_checked::GivenUp;
use crate::analysis::settings::Rendering;
use crate::analysis::value_origin::{EnvFileLocation, VariableOrigins};
use crate::deploy::Inputs;
use crate::deploy::{Error, StackDeploy, Workspace, relative};
use crate::deployers::loaded::{LoadedFile, Syntax};
use crate::deployers::shell_file::misread::MisreadFile;
use crate::deployers::{env_file, jinja, shell_file};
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
        environment = without_cut_secrets(&environment, &misread, workspace);
    }

    // No deploy command was found, so nothing says that the `.env` next to the stack is read.
    if deploy.from == Some(Origin::Look) && !deploy.sourced.is_empty() {
        environment =
            environment.assuming_more_than(&merged(&[], deploy, workspace, &mut Vec::new())?);
    }

    let mut unknown = if deploy.strict {
        Unknown { is_strict: true, ..Unknown::default() }
    } else {
        deploy.unknown.clone()
    };
    unknown.is_named = deploy.name.is_some() && !deploy.unknown.name;
    unknown.is_name_inferred = deploy.is_name_inferred();
    environment = environment.with_unknown(unknown);
    let environment = environment.with(deploy.given.clone());
    Ok((deploy.method.environment(misread, environment, &deploy.root, name), given_up))
}

/// Leaves out the passwords of which a shell reads only the start. No report may show that, so they count as unknown.
fn without_cut_secrets(
    environment: &Environment,
    misread: &[MisreadFile],
    workspace: &Workspace,
) -> Environment {
    let is_cut = |name: &String| {
        misread.iter().any(|file| file.cut_secrets.contains(name))
            && !workspace.variables.contains_key(name)
    };
    let whole = environment.iter().filter(|(name, _)| !is_cut(name));
    whole.map(|(name, value)| (name.clone(), value.clone())).collect()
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
    if environment.unknown().variables {
        return environment;
    }

    let templates = files.all().filter(|(_, file)| is_template(&file.name));
    let marks: Vec<String> = templates.flat_map(|(_, file)| template_marks(&file.text)).collect();
    if marks.is_empty() {
        return environment;
    }
    let unknown = Unknown { marks, is_template: true, ..Unknown::clone(environment.unknown()) };
    environment.with_unknown(unknown)
}

/// Adds the statements and expressions of those stack files that are Jinja templates.
pub(super) fn with_jinja(
    mut environment: Environment,
    deploy: &StackDeploy,
    files: &Sources,
) -> Environment {
    let is_listed = matches!(deploy.from, Some(Origin::Settings { .. }));
    for (id, file) in files.all() {
        let mut parts = jinja::unread_parts(&file.text);
        if parts.is_empty() {
            continue;
        }

        // A plain stack file can have Jinja in a string, for an application that renders it.
        let mut unknown = Unknown::clone(environment.unknown());
        let is_rendered = is_template(&file.name)
            || unknown.marks.iter().any(|it| it.starts_with("{{") || it.starts_with("{%"))
            || (is_listed && !yaml::parse(id, &file.text).errors.is_empty());
        if is_rendered {
            parts.sort_unstable();
            parts.dedup();
            unknown.is_template = true;
            unknown.marks.extend(parts.into_iter().map(str::to_owned));
            unknown.marks.extend(template_marks(&file.text));
            environment = environment.with_unknown(unknown);
        }
    }
    environment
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
        let files = misread_files(&self.deploy, &self.environment, self.tree());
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
        if changed.is_empty() {
            return Vec::new();
        }

        let locations = self.env_file_locations();
        let located = changed.into_iter().filter_map(|used| {
            let EnvFileLocation { file, line } = locations.get(&used.name)?.clone();
            Some(ChangedVariable { used_at: used.span, file, line })
        });
        located.collect()
    }

    /// Returns the assignments of an env file in order, without those that the user's shell overrides.
    fn assignments_in(&self, path: &Path) -> Vec<(String, EnvFileLocation)> {
        let text = script_text(path, self.tree()).unwrap_or_default();
        let is_of_compose = self.deploy.method.pipeline.is_some();
        let parsed =
            if is_of_compose { env_file::parse(&text) } else { shell_file::as_meant(&text) };
        let values = parsed.values(|name, earlier| earlier.or(self.environment.get(name)).cloned());

        let shell = of_process();
        let file = self.shown_path(path.to_owned());
        let mut assignments = Vec::new();
        for (assignment, value) in values {
            let used = self.environment.get(&assignment.name);
            let is_overridden = used != Some(&value) && used == shell.get(&assignment.name);
            if !is_overridden {
                let location = EnvFileLocation { file: file.clone(), line: assignment.line };
                assignments.push((assignment.name.clone(), location));
            }
        }
        assignments
    }
}

impl VariableOrigins for Inputs {
    fn env_files(&self) -> Vec<&PathBuf> {
        self.deploy.all_env_files().collect()
    }

    /// Applies the same precedence as [`merged`].
    fn env_file_locations(&self) -> BTreeMap<String, EnvFileLocation> {
        let deploy = &self.deploy;
        let mut locations = BTreeMap::new();
        for path in ignored_env_files(deploy, self.tree()).iter().chain(&deploy.sourced) {
            locations.extend(self.assignments_in(path));
        }
        for file in &deploy.method.loaded.files {
            let assignments = self.assignments_in(&deploy.root.join(&file.path)).into_iter();
            locations.extend(assignments.filter(|(name, _)| comes_from(file, name, deploy)));
        }
        locations.retain(|name, _| !deploy.method.variables.contains_key(name));
        for path in &deploy.env_files {
            locations.extend(self.assignments_in(path));
        }
        locations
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

/// Reads all sources of variables, from the weakest to the strongest.
fn merged(
    sourced: &[PathBuf],
    deploy: &StackDeploy,
    workspace: &Workspace,
    given_up: &mut Vec<GivenUp>,
) -> Result<Environment, Error> {
    let ignored = ignored_env_files(deploy, &*workspace.files);
    if sourced.is_empty() && deploy.env_files.is_empty() && ignored.is_empty() {
        return Ok(workspace.variables.clone());
    }

    let mut reader = Reader { deploy, workspace, variables: BTreeMap::new() };
    for path in &ignored {
        reader.read(path, Some(given_up))?;
    }
    // A file that Git ignores may have secrets, so its values are masked in the output.
    reader.variables.values().for_each(|it| stream::add_ignored_value(it));

    for path in sourced {
        reader.read_sourced(path, given_up)?;
    }
    reader.add_loaded(given_up);
    reader.variables.extend(deploy.method.variables.clone());
    for path in &deploy.env_files {
        reader.read_named(path, given_up)?;
    }

    let mut variables = reader.variables;
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// Returns the env files that Git ignores, if the deploy is compared with a running swarm. That was deployed with them.
fn ignored_env_files(deploy: &StackDeploy, files: &dyn Files) -> Vec<PathBuf> {
    if deploy.live.is_none() {
        return Vec::new();
    }

    let of_compose = deploy.method.pipeline.iter().flat_map(|it| &it.absent_env_files);
    let absent = of_compose.chain(&deploy.method.absent_env_files).map(|it| deploy.root.join(it));
    absent.filter(|it| files.is_ignored(it) && text(it, files).is_ok()).collect()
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
    /// Adds the variables of a file that the deploy sources, unless following its script has given them.
    fn read_sourced(&mut self, path: &Path, given_up: &mut Vec<GivenUp>) -> Result<(), Error> {
        let mut loadings = loadings(self.deploy, path).peekable();
        if loadings.peek().is_none() || loadings.any(|it| it.syntax == Syntax::Compose) {
            self.read(path, Some(given_up))?;
        } else if self.workspace.editor.is_none() {
            // The values of the script count only if the file is text.
            script_text(path, &*self.workspace.files)?;
        }
        Ok(())
    }

    /// Adds the variables of a file that the user names.
    fn read_named(&mut self, path: &Path, given_up: &mut Vec<GivenUp>) -> Result<(), Error> {
        let deploy = self.deploy;
        let is_loaded =
            deploy.sourced.iter().any(|it| it == path) && loadings(deploy, path).next().is_some();
        if !is_loaded {
            return self.read(path, self.workspace.editor.is_some().then_some(given_up));
        }

        // The script decides how its file is read. Naming the file only fills in what is left unknown.
        let mut known = self.variables.clone();
        self.read(path, Some(&mut Vec::new()))?;
        self.variables.retain(|name, _| deploy.given.names.contains(name));
        self.variables.append(&mut known);
        Ok(())
    }

    /// Adds the variables of an env file. The first line that cannot be read is recorded in `given_up`, or is an error
    /// without that list.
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
                "Compose rejects this line"
            } else {
                "only lines with `NAME=value` are read"
            };
            given_up.extend(first.map(|it| GivenUp {
                path: shown(path),
                line: Some(it.line),
                reason,
            }));
        } else if let Some(unread) = file.given_up.first() {
            return Err(Error::Invalid(format!(
                "{}:{}: {}",
                shown(path),
                unread.line,
                unread.reason
            )));
        }

        let values = file.values(|name, earlier| self.value_of(name, earlier));
        self.variables.extend(values.into_iter().map(|(it, value)| (it.name.clone(), value)));
        Ok(())
    }

    /// Returns the value of a variable that an env file refers to. `earlier` is the one from that file itself.
    fn value_of(&self, name: &str, earlier: Option<&String>) -> Option<String> {
        let method = &self.deploy.method;
        let known = self
            .workspace
            .variables
            .get(name)
            .or(earlier)
            .or_else(|| method.variables.get(name))
            .or_else(|| self.variables.get(name));
        if let Some(value) = known {
            return Some(value.clone());
        }

        let (_, formula) = method.loaded.values.get(name)?;
        formula.value()
    }

    /// Adds the values that scripts load, as a shell gets them.
    fn add_loaded(&mut self, given_up: &mut Vec<GivenUp>) {
        self.add_loaded_values();

        let deploy = self.deploy;
        for file in &deploy.method.loaded.files {
            let path = deploy.root.join(&file.path);
            let mut report = |line, reason| {
                given_up.push(GivenUp {
                    path: shown(&relative(path.clone())),
                    line: Some(line),
                    reason,
                });
            };

            if let Some(line) = file.unread_line {
                report(line, "this command might set any variable");
            }

            if let Some(lost) = lost_to_encoding(file, &path, &*self.workspace.files) {
                if lost.is_empty() {
                    report(
                        1,
                        "a shell treats its byte order mark as a command; save it as plain UTF-8",
                    );
                }
                let is_lost = |name: &String| lost.contains(name) && comes_from(file, name, deploy);
                self.variables.retain(|name, _| !is_lost(name));
            }

            if let Some(line) = self.append_carriage_returns(file, &path) {
                report(line, "the shell keeps the CR at the end of the value");
            }
        }
    }

    /// Evaluates the loaded values. Those that refer to other variables can get them from this process.
    fn add_loaded_values(&mut self) {
        let Self { deploy, workspace, .. } = *self;
        let mut known = BTreeMap::new();
        let mut pending = Vec::new();
        for (name, (_, formula)) in &deploy.method.loaded.values {
            if let Some(value) = formula.value() {
                known.insert(name.clone(), value);
            } else {
                pending.push((name, formula));
            }
        }

        // Each round can use the values that the one before has found.
        for _ in 0..MAX_CHAIN {
            pending.retain(|(name, formula)| {
                let outer = |name: &str| {
                    workspace.variables.get(name).or_else(|| self.variables.get(name)).cloned()
                };
                let Some(value) = formula.with(&outer).and_then(|it| it.value()) else {
                    return true;
                };
                self.variables.insert((*name).clone(), value);
                false
            });
        }

        // If all variables of the deploy are known, the others are empty.
        if !deploy.unknown.variables {
            let or_empty =
                |name: &str| Some(workspace.variables.get(name).cloned().unwrap_or_default());
            for (name, formula) in pending.into_iter().filter(|(name, _)| !deploy.given.holds(name))
            {
                if let Some(value) = formula.with(&or_empty).and_then(|it| it.value()) {
                    known.insert(name.clone(), value);
                }
            }
        }
        self.variables.append(&mut known);
    }

    /// Appends a CR to each value in which the shell keeps one. Returns the line of the first.
    fn append_carriage_returns(&mut self, file: &LoadedFile, path: &Path) -> Option<usize> {
        if !file.keeps_cr {
            return None;
        }
        let text = script_text(path, &*self.workspace.files).ok()?;
        if !text.contains('\r') || !disk::is_stored_with_cr(&self.deploy.root, &file.path) {
            return None;
        }

        let mut assignments = shell_file::as_meant(&text).assignments;
        assignments.retain(|it| it.ends_with_cr && comes_from(file, &it.name, self.deploy));
        for assignment in &assignments {
            if let Some(value) = self.variables.get_mut(&assignment.name)
                && !value.ends_with('\r')
            {
                value.push('\r');
            }
        }
        assignments.first().map(|it| it.line)
    }
}

/// Whether a deploy gets the value of a `variable` from this file.
fn comes_from(file: &LoadedFile, variable: &str, deploy: &StackDeploy) -> bool {
    deploy.method.loaded.values.get(variable).is_some_and(|(path, _)| *path == file.path)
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
