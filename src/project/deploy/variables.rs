//! Collects the variables that Docker interpolates into a stack: those of the shell, and those of env files.
//!
//! The user *names* an env file with `--env-file` or in the settings. A deploy script *sources* or *loads* one, as in
//! `. ./prod.env`. Lines that we cannot interpret are collected as [`FileGap`], and reported under "Not checked".

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::private::{TextOrigin, WithheldText};
use swarm_plan_core::source::{
    FileKind, Files, SourceId, Sources, Span, has_byte_order_mark, has_replaced_bytes,
    normalize_path,
};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::{DeployScript, Environment};
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_core::yaml;
use swarm_plan_lint::analysis::gaps::{FileGap, FileGapReason, GapWeight};
use swarm_plan_lint::analysis::settings::RenderingSettings;
use swarm_plan_lint::analysis::value_origin::{EnvFileLocation, VariableOrigins};
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvFileSyntax, LoadedFile};
use swarm_plan_lint::deploy_tools::shell_file::UnexpandedValue;
use swarm_plan_lint::deploy_tools::shell_file::misread::MisreadFile;
use swarm_plan_lint::deploy_tools::{env_file, jinja, shell_file};

use crate::deploy::env_placeholders::with_env_placeholders;
use crate::deploy::working_directory::WorkingDirectory;
use crate::deploy::{DeployInputs, InputError, StackDeploy, Workspace, full_path, relativize_path};
use crate::repository::discovery::{Origin, is_template, template_marks};
use crate::repository::disk::{self, Disk, path_for_display};

/// The most variables of env files that refer to each other in a chain.
const MAX_REFERENCE_CHAIN: usize = 4;

/// Returns the variables that Docker would see in a deploy, together with what is unknown about its inputs.
///
/// Also returns the first line of each sourced file that may set a variable in a way that we cannot interpret.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    stack_name: &str,
    workspace: &Workspace,
) -> Result<(Environment, Vec<FileGap>), InputError> {
    // The script of `diff --script` replaces the repository's deploy script, so it gets none of that one's variables.
    if deploy.options.has_only_given_variables {
        return of_deploy(&deploy.without_discovered_variables(), stack_name, workspace);
    }

    let mut unread_lines = Vec::new();
    let mut environment =
        merge_variables(&deploy.source.sourced_env_files, deploy, workspace, &mut unread_lines)?;

    // A shell misreads some lines: `PASSWORD=ab;cd` sets only `ab`. Such a fragment can be too short to be
    // recognized and masked in reports, so the variable is dropped.
    let misread = misread_files(deploy, &environment, &*workspace.files);
    if misread.iter().any(|file| !file.cut_secrets.is_empty()) {
        environment = without_truncated_secrets(&environment, &misread, workspace);
    }

    // Without a deploy command (`Origin::Look`), we only guess that the `.env` next to the stack is sourced. The
    // variables that would be unset without it are marked as assumed. Compose reads that file by itself, so nothing is
    // assumed if it renders the stack.
    let has_no_deploy_command = deploy.source.origin == Some(Origin::Look);
    if has_no_deploy_command
        && !deploy.source.sourced_env_files.is_empty()
        && !deploy.source.method.is_rendered_by_compose()
    {
        let certain_variables = merge_variables(&[], deploy, workspace, &mut Vec::new())?;
        environment = environment.assuming_more_than(&certain_variables);
    }

    // Variables such as CI secrets have no value here, but must not be reported as unset.
    let set_at_deploy_time = deploy.source.deploy_time_variables.clone();
    let environment = environment.with_unknown(unknown_inputs(deploy)).with(set_at_deploy_time);
    // The deploy tool adds its own variables and its way of loading the stack, which records the misread lines.
    let environment =
        deploy.source.method.environment(misread, environment, &deploy.source.root, stack_name);
    // With `cat a.yml b.yml | docker stack deploy -c -`, Docker gets several files as one text. The loader needs their
    // indexes among the stack files.
    let root = &deploy.source.root;
    let joined_texts = deploy.source.method.joined_files.among(|part| {
        let part = full_path(&root.join(part));
        deploy.source.files.iter().position(|it| full_path(it) == part)
    });
    let environment =
        environment.with_script(deploy_script(deploy)).with_joined_texts(joined_texts);
    // Values that the deploy fills into env files, and those that are not valid UTF-8, become unknown.
    let environment = with_env_placeholders(environment, deploy, workspace)?;
    Ok((without_replaced_bytes(environment), unread_lines))
}

/// Returns the script that deploys a stack, with the other files of its runs.
fn deploy_script(deploy: &StackDeploy) -> Option<DeployScript> {
    let script = deploy.script()?;
    let source = &deploy.source;
    let of_runs = source.routes.iter().flat_map(|it| source.overview.script_reads.of_run(&it.run));
    let others: BTreeSet<_> = of_runs.filter(|it| *it != script).collect();
    Some(DeployScript {
        path: source.root.join(script),
        root: source.root.clone(),
        other_files: others.into_iter().map(|it| source.root.join(it)).collect(),
    })
}

/// Makes the variables unknown whose values are not valid UTF-8, such as `CITY=Köln` in Windows-1252.
fn without_replaced_bytes(environment: Environment) -> Environment {
    let replaced = environment.iter().filter(|(_, value)| has_replaced_bytes(value));
    let names: BTreeSet<String> = replaced.map(|(name, _)| name.clone()).collect();
    if names.is_empty() { environment } else { environment.with_unknown_values(&names) }
}

/// Returns what is unknown about the inputs of a deploy, including the name of its stack.
fn unknown_inputs(deploy: &StackDeploy) -> UnknownDeployInputs {
    // In strict mode, nothing is unknown: a variable or file that is absent here is absent in the deploy too.
    let mut unknown = if deploy.options.strict {
        UnknownDeployInputs {
            is_strict: true,
            // These two are known facts rather than doubts: a program such as `envsubst` replaces the variables, and a
            // stack with another name reads the same files.
            is_substituted: deploy.source.unknown.is_substituted,
            is_reused: deploy.source.unknown.is_reused,
            ..UnknownDeployInputs::default()
        }
    } else {
        deploy.source.unknown.clone()
    };
    // This machine says nothing about the variables of a deploy that ran elsewhere, even in strict mode.
    unknown.variables |= deploy.options.is_deployed_elsewhere;
    // In both modes, rules need to know whether the stack's name was stated or derived from a path.
    let is_name_guessed = deploy.source.unknown.name;
    unknown.is_named = deploy.source.name.is_some() && !is_name_guessed;
    unknown.is_name_inferred = deploy.is_name_inferred();
    unknown
}

/// Leaves out the passwords of which a shell reads only the start. No report may show that, so they count as unknown.
fn without_truncated_secrets(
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

/// Applies the settings `placeholders` and `rewritten-by`, which say how the stack `files` are edited before Docker
/// gets them. Text that matches a placeholder, such as `__TAG__`, is recorded as unknown.
pub(super) fn with_rendering(
    environment: Environment,
    rendering: &RenderingSettings,
    files: &Sources,
) -> Environment {
    if *rendering == RenderingSettings::default() {
        return environment;
    }

    let mut unknown = UnknownDeployInputs::clone(environment.unknown());
    // `steps` are the programs that may change the files. Findings name the first, so the user's own goes there.
    unknown.steps.splice(0..0, rendering.rewritten_by.clone());
    for (_, file) in files.all() {
        let marks = rendering.marks_in(&file.text);
        unknown.is_template |= !marks.is_empty();
        unknown.substitution_markers.extend(marks.into_iter().map(str::to_owned));
    }
    environment.with_unknown(unknown)
}

/// Records the `{{ … }}` placeholders as unknown in those stack `files` that are named like a template, such as
/// `stack.yml.j2`. Docker never reads such a file as it is, even if the user names it.
pub(super) fn with_templates(
    environment: Environment,
    deploy: &StackDeploy,
    files: &Sources,
) -> Environment {
    // If `variables` is set, assume that the search of the repository has found the stack, and has already recorded its
    // placeholders. It need not have done so for a stack that only the settings list.
    if environment.unknown().variables && !deploy.is_only_listed() {
        return environment;
    }

    let templates = files.all().filter(|(_, file)| is_template(&file.name));
    let marks: Vec<String> = templates.flat_map(|(_, file)| template_marks(&file.text)).collect();
    if marks.is_empty() {
        return environment;
    }
    let unknown = UnknownDeployInputs {
        substitution_markers: [&environment.unknown().substitution_markers[..], &marks].concat(),
        is_template: true,
        ..UnknownDeployInputs::clone(environment.unknown())
    };
    environment.with_unknown(unknown)
}

/// Finds the stack files that Jinja renders before the deploy, and records their `{% … %}` and `{{ … }}` in the
/// environment as *marks*: text that is replaced before Docker sees it, and whose value is therefore unknown.
pub(super) fn with_jinja(
    mut environment: Environment,
    deploy: &StackDeploy,
    files: &Sources,
) -> Environment {
    let is_listed_in_settings = matches!(deploy.source.origin, Some(Origin::Settings { .. }));
    for (id, file) in files.all() {
        // Statements include comments and whole `{% else %}` branches, which cannot be read as YAML either.
        let mut statements = jinja::unread_parts(&file.text);
        if statements.is_empty() {
            continue;
        }

        // A plain stack file can have Jinja in a string, for an application that renders it. So we need another
        // sign: a name such as `stack.yml.j2`, a deploy that is known to replace Jinja, or a file that the settings
        // call a stack although it is not valid YAML.
        let mut unknown = UnknownDeployInputs::clone(environment.unknown());
        let is_jinja = |mark: &String| mark.starts_with("{{") || mark.starts_with("{%");
        let is_invalid_yaml = || !yaml::parse(id, &file.text).errors.is_empty();
        let is_rendered = is_template(&file.name)
            || unknown.substitution_markers.iter().any(is_jinja)
            || (is_listed_in_settings && is_invalid_yaml());
        if is_rendered {
            statements.sort_unstable();
            statements.dedup();
            unknown.is_template = true;
            unknown.substitution_markers.extend(statements.into_iter().map(str::to_owned));
            let expressions = template_marks(&file.text);
            unknown.substitution_markers.extend(expressions);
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
    let is_relative = deploy.source.files.first().is_some_and(|it| it.is_relative());
    MisreadFile::among(&deploy.source.method.loaded_env_files, environment, |file| {
        let path = deploy.source.root.join(file);
        let bytes = bytes(&path, disk)
            .inspect_err(|error| error.log("the lines of an env file are not checked"))
            .ok()?;
        Some((if is_relative { relativize_path(path) } else { path }.display().to_string(), bytes))
    })
}

/// The line of an env file that gives a changed value to a variable of the stack.
#[derive(Clone, Debug)]
pub struct ChangedVariable {
    /// Where the stack uses the variable.
    pub used_at: Span,
    pub file: String,
    /// Starts at 1.
    pub line: usize,
}

impl DeployInputs {
    /// Adds the env files that have a misread line to the sources, so that fixes can edit them. Ignored files are left
    /// out, because Git could neither show nor undo the edit.
    pub fn add_misread_files(&mut self) -> Vec<SourceId> {
        let files = misread_files(&self.deploy, &self.environment, self.tree());
        files.into_iter().map(|it| self.sources.add(it.name, it.text)).collect()
    }

    /// Returns the uses of variables whose value differs from that in `old`, and comes from an env file.
    pub fn changed_variables(&self, stack: &Stack, old: &Environment) -> Vec<ChangedVariable> {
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

    /// Fails if the stack uses a variable whose value is not valid UTF-8, such as `CITY=Köln` in Windows-1252.
    ///
    /// A check treats such a value as unknown. Commands whose output is deployed, such as `config`, need the real one.
    pub fn require_readable_values(&self) -> Result<(), InputError> {
        // Reading the inputs has added each variable with an invalid value to these names.
        let unknown = &self.environment.given().names;
        // The stack is parsed only if such a value turns up.
        let stack = LazyCell::new(|| {
            let context = DeployContext { depth: PreparationDepth::Specs, ..self.context() };
            prepare(&mut self.sources.clone(), context).stack
        });
        let is_used = |name: &String| {
            let entries = || stack.services.iter().flat_map(|it| &it.environment);
            // A bare name, as in `environment: [CITY]`, uses the variable without a `$`.
            let is_passed_on = || {
                entries().any(|it| it.name.value == *name && (it.from_shell || it.value.is_none()))
            };
            unknown.contains(name)
                && (stack.variables.iter().any(|it| it.name == *name) || is_passed_on())
        };
        let invalid = |input: String, name: &str| InputError::Invalid {
            input,
            details: format!("the value of `{name}` is not valid UTF-8"),
        };

        // Find where the value comes from, for the message: the shell, or a line of an env file.
        for (name, value) in of_process().iter() {
            if has_replaced_bytes(value) && is_used(name) {
                return Err(invalid("the environment".to_owned(), name));
            }
        }
        if unknown.is_empty() {
            return Ok(());
        }
        for path in self.loading_deploy().all_env_files() {
            let parsed = shell_file::as_meant(&text(path, self.tree())?);
            for (assignment, value) in parsed.values(|_, earlier| earlier.cloned()) {
                if has_replaced_bytes(&value) && is_used(&assignment.name) {
                    let line = format!("{}:{}", path_for_display(path), assignment.line);
                    return Err(invalid(line, &assignment.name));
                }
            }
        }
        Ok(())
    }

    /// Returns the name and the location of each assignment in an env file, in order, so that a report can say where a
    /// value comes from. Assignments that the user's shell overrides are left out.
    fn assignments_in(&self, path: &Path) -> Vec<(String, EnvFileLocation)> {
        let text = text(path, self.tree())
            .inspect_err(|error| error.log("values are not traced to an env file"))
            .unwrap_or_default();
        // Compose reads env files with its own syntax. Otherwise, assume that a shell reads them.
        let is_of_compose = self.deploy.source.method.is_rendered_by_compose();
        let parsed =
            if is_of_compose { env_file::parse(&text) } else { shell_file::as_meant(&text) };
        // A reference such as `$HOST` gets its value from an earlier line, or else from the deploy's variables.
        let values = parsed.values(|name, earlier| earlier.or(self.environment.get(name)).cloned());

        let shell = of_process();
        let file = self.shown_path(path.to_owned());
        let mut assignments = Vec::new();
        for (assignment, value) in values {
            let final_value = self.environment.get(&assignment.name);
            // The deploy ends up with the shell's value instead of this line's. That includes having none at all.
            let is_overridden =
                final_value != Some(&value) && final_value == shell.get(&assignment.name);
            if !is_overridden {
                let location = EnvFileLocation { file: file.clone(), line: assignment.line };
                assignments.push((assignment.name.clone(), location));
            }
        }
        assignments
    }
}

impl VariableOrigins for DeployInputs {
    fn env_files(&self) -> Vec<&PathBuf> {
        self.loading_deploy().all_env_files().collect()
    }

    /// Returns the file and the line that give each variable its value, for those that come from env files. A later
    /// source overrides an earlier one, in the same order as in [`merge_variables`].
    fn env_file_locations(&self) -> BTreeMap<String, EnvFileLocation> {
        let deploy = self.loading_deploy();
        let mut locations = BTreeMap::new();
        for path in &deploy.source.sourced_env_files {
            locations.extend(self.assignments_in(path));
        }
        for file in &deploy.source.method.loaded_env_files.files {
            let assignments = self.assignments_in(&deploy.source.root.join(&file.path)).into_iter();
            locations.extend(assignments.filter(|(name, _)| comes_from(file, name, deploy)));
        }
        // A value that the script sets itself, as in `export TAG=1.4`, overrides the files that it loads.
        locations.retain(|name, _| !deploy.source.method.variables.contains_key(name));
        // The files that the user names, as with `--env-file`, normally override the script.
        for path in &deploy.source.env_files {
            locations.extend(self.assignments_in(path));
        }
        locations
    }

    fn label_of_environment(&self) -> Option<String> {
        self.deploy.source.qualifier.is_some().then(|| self.deploy.label())
    }

    fn is_from_shell(&self, name: &str) -> bool {
        of_process().contains_key(name) || self.deploy.source.shell_values.contains_key(name)
    }

    fn is_stored(&self, file: &str) -> bool {
        let path = normalize_path(&self.working_dir.join(file));
        self.tree().is_tracked(&path) && !self.tree().is_ignored(&path)
    }

    fn is_ignored(&self, file: &str) -> bool {
        self.deploy.is_private_file(&normalize_path(&self.working_dir.join(file)), self.tree())
    }

    fn ignored_values(&self) -> &BTreeMap<String, String> {
        &self.ignored_values
    }

    fn withheld_by_repository(&self) -> Option<&WithheldText> {
        self.deploy.options.ignored_text.as_ref().map(|it| &it.withheld)
    }

    fn public_variables(&self, origin: TextOrigin) -> Environment {
        let mut deploy = self.deploy.without_nodes();
        // A value that Git has is public, even if it arrives through the shell.
        deploy.options.has_only_given_variables = false;
        if origin != TextOrigin::Files {
            deploy = deploy.with_committed_values(self.tree());
        }
        let workspace = Workspace {
            variables: Environment::default(),
            ..Workspace::of(Arc::clone(&self.disk.0))
        };
        // If the files cannot be read without the shell, nothing is proved.
        of_deploy(&deploy, &self.name, &workspace).map_or_default(|(variables, _)| variables)
    }
}

/// The variables of this process.
#[expect(clippy::disallowed_methods, reason = "a deploy inherits the variables of the process")]
pub fn of_process() -> Environment {
    static PROCESS: OnceLock<Environment> = OnceLock::new();
    let text = |it: OsString| it.to_string_lossy().into_owned();
    let read = || env::vars_os().map(|(name, value)| (text(name), text(value))).collect();
    PROCESS.get_or_init(read).clone()
}

/// Merges all sources of variables. A later source overrides an earlier one:
///
/// 1. The `sourced` files, and the other env files that the deploy script loads.
/// 2. Values that the script or the deploy tool sets itself, as in `export TAG=1.4`.
/// 3. Env files that the user names.
/// 4. The user's shell.
fn merge_variables(
    sourced: &[PathBuf],
    deploy: &StackDeploy,
    workspace: &Workspace,
    unread_lines: &mut Vec<FileGap>,
) -> Result<Environment, InputError> {
    // Without env files, only sources 2 and 4 remain, and `DeployMethod::environment` adds source 2 later.
    if sourced.is_empty() && deploy.source.env_files.is_empty() {
        return Ok(workspace.variables.clone());
    }

    // An env file can refer to the directory of the deploy, as in `DATA=$PWD/data`.
    let mut workspace = workspace.clone();
    if let directory @ WorkingDirectory::Known(_) = WorkingDirectory::of(deploy) {
        workspace.variables = directory.apply_to(workspace.variables);
    }
    let workspace = &workspace;

    let mut reader = Reader { deploy, workspace, variables: BTreeMap::new() };
    for path in sourced {
        reader.read_sourced(path, unread_lines)?;
    }
    reader.add_script_env_files(unread_lines);
    reader.variables.extend(deploy.source.method.variables.clone());
    for path in &deploy.source.env_files {
        reader.read_named(path, unread_lines)?;
    }

    let mut variables = reader.variables;
    variables.extend(workspace.variables.iter().map(|(name, value)| (name.clone(), value.clone())));
    Ok(variables.into())
}

/// Returns the variables in some env files of a deploy. A file that cannot be read has been reported by now.
pub(super) fn in_files(
    paths: &[PathBuf],
    deploy: &StackDeploy,
    workspace: &Workspace,
) -> BTreeMap<String, String> {
    let mut reader = Reader { deploy, workspace, variables: BTreeMap::new() };
    for path in paths {
        if let Err(error) = reader.read(path, Some(&mut Vec::new())) {
            error.log("the values of an ignored env file are not traced");
        }
    }
    reader.variables
}

/// Returns the ways in which the scripts of a deploy load a file.
fn loadings<'d>(deploy: &'d StackDeploy, path: &Path) -> impl Iterator<Item = &'d LoadedFile> {
    let absolute = disk::normalize_path(&disk::absolute(path).unwrap_or_default());
    deploy
        .source
        .method
        .loaded_env_files
        .files
        .iter()
        .filter(move |it| deploy.source.root.join(&it.path) == absolute)
}

/// Reads the env files of a deploy in order.
struct Reader<'a> {
    deploy: &'a StackDeploy,
    workspace: &'a Workspace,
    variables: BTreeMap<String, String>,
}

impl Reader<'_> {
    /// Adds the variables of a file that the deploy sources, unless following its script has given them.
    fn read_sourced(&mut self, path: &Path, given_up: &mut Vec<FileGap>) -> Result<(), InputError> {
        let mut loadings = loadings(self.deploy, path).peekable();
        if loadings.peek().is_none() || loadings.any(|it| it.syntax == EnvFileSyntax::Compose) {
            self.read(path, Some(given_up))?;
        } else if self.workspace.editor.is_none() {
            // The values of the script count only if the file is text.
            text(path, &*self.workspace.files)?;
        }
        Ok(())
    }

    /// Adds the variables of a file that the user names.
    fn read_named(&mut self, path: &Path, given_up: &mut Vec<FileGap>) -> Result<(), InputError> {
        let deploy = self.deploy;
        let is_loaded = deploy.source.sourced_env_files.iter().any(|it| it == path)
            && loadings(deploy, path).next().is_some();
        if !is_loaded {
            return self.read(path, self.workspace.editor.is_some().then_some(given_up));
        }

        // The script decides how its file is read. Naming the file only fills in what is left unknown.
        let mut known = self.variables.clone();
        self.read(path, Some(&mut Vec::new()))?;
        self.variables.retain(|name, _| deploy.source.deploy_time_variables.names.contains(name));
        self.variables.append(&mut known);
        Ok(())
    }

    /// Adds the variables of an env file.
    ///
    /// With `unread_lines`, lines that cannot be parsed are skipped, and the first that matters is recorded there.
    /// Without it, such a line is an error.
    fn read(
        &mut self,
        path: &Path,
        unread_lines: Option<&mut Vec<FileGap>>,
    ) -> Result<(), InputError> {
        let Self { deploy, workspace, .. } = *self;
        let text = match text(path, &*workspace.files) {
            // An editor keeps checking the stack file, even if an env file is missing.
            Err(error) if workspace.editor.is_some() => {
                error.log("the editor skips an env file");
                return Ok(());
            }
            other => other?,
        };

        // In `docker compose config | docker stack deploy -c -`, Compose reads the file, with its own syntax.
        let is_read_by_compose = deploy.source.method.is_rendered_by_compose();
        let file =
            if is_read_by_compose { env_file::parse(&text) } else { shell_file::as_meant(&text) };
        let unparsed_lines = &file.given_up;
        if let Some(unread_lines) = unread_lines {
            // Compose rejects any such line. In a shell, `source other.env` matters, but `echo done` does not.
            let first_relevant = unparsed_lines
                .iter()
                .find(|line| is_read_by_compose || may_set_variables(&text[line.range.clone()]));
            let reason = if is_read_by_compose {
                "Compose rejects this line"
            } else {
                "only lines with `NAME=value` are read"
            };
            if let Some(unread) = first_relevant {
                unread_lines.push(FileGap {
                    weight: GapWeight::Usual,
                    path: path_for_display(path),
                    line: Some(unread.line),
                    reason: FileGapReason::Other(reason),
                });
            }
        } else if let Some(unread) = unparsed_lines.first() {
            let input = format!("{}:{}", path_for_display(path), unread.line);
            return Err(InputError::Invalid { input, details: unread.reason.to_string() });
        }

        // The callback resolves references, such as `$HOST` in `URL=https://$HOST`.
        let values = file.values(|name, earlier_in_file| self.value_of(name, earlier_in_file));
        self.variables
            .extend(values.into_iter().map(|(assignment, value)| (assignment.name.clone(), value)));
        Ok(())
    }

    /// Resolves a reference in an env file, such as `$HOST` in `URL=https://$HOST`. `earlier` is the value from an
    /// earlier line of the same file.
    ///
    /// The user's shell wins, then `earlier`, then a value that the deploy script sets, and then the files read so far.
    fn value_of(&self, name: &str, earlier: Option<&String>) -> Option<String> {
        let method = &self.deploy.source.method;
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

        // An env file that the script loads may not have been added yet. Its value counts if it has no references.
        let (_file, unexpanded) = method.loaded_env_files.values.get(name)?;
        unexpanded.value()
    }

    /// Adds the variables of the env files that the deploy script loads, with the damage that a byte order mark (BOM)
    /// or Windows line endings do in a shell. Lines that the user should know about go to `unread_lines`.
    fn add_script_env_files(&mut self, unread_lines: &mut Vec<FileGap>) {
        self.evaluate_script_assignments();

        let deploy = self.deploy;
        for file in &deploy.source.method.loaded_env_files.files {
            let path = deploy.source.root.join(&file.path);
            let mut note_line = |line, reason| {
                unread_lines.push(FileGap {
                    weight: GapWeight::Usual,
                    path: path_for_display(&relativize_path(path.clone())),
                    line: Some(line),
                    reason: FileGapReason::Other(reason),
                });
            };

            // The file has a shell command whose effect we could not follow.
            if let Some(line) = file.unread_line {
                note_line(line, "this command might set any variable");
            }

            // A shell takes `<BOM>TAG=1` for a command, so the first line of such a file sets nothing.
            if let Some(lost_names) = variables_lost_to_bom(file, &path, &*self.workspace.files) {
                // The rule `env-line-misread` covers a lost assignment. If the first line has none, as in
                // `<BOM># comment`, only this note tells the user about the BOM.
                if lost_names.is_empty() {
                    note_line(
                        1,
                        "a shell treats its byte order mark as a command; save it as plain UTF-8",
                    );
                }
                // A variable survives if its final value comes from another file.
                let is_lost =
                    |name: &String| lost_names.contains(name) && comes_from(file, name, deploy);
                self.variables.retain(|name, _| !is_lost(name));
            }

            // With CRLF line endings, `TAG=1` sets `TAG` to "1\r".
            if let Some(line) = self.append_carriage_returns(file, &path) {
                note_line(line, "the shell keeps the CR at the end of the value");
            }
        }
    }

    /// Evaluates the assignments in the env files that the deploy script loads, and adds their values.
    ///
    /// A value is plain text, or has references that the script alone did not resolve, as in `DATA=$HOME/data`. A
    /// variable whose references cannot be resolved here either is left out.
    fn evaluate_script_assignments(&mut self) {
        let deploy = self.deploy;
        let mut plain = Vec::new();
        let mut with_references = Vec::new();
        for (name, (_file, value)) in &deploy.source.method.loaded_env_files.values {
            match value.value() {
                Some(text) => plain.push((name.clone(), text)),
                None => with_references.push((name, value)),
            }
        }

        let unresolved = self.add_resolvable(with_references);
        // If the deploy has no variables that we cannot see, the remaining references are unset.
        let are_all_variables_known = !deploy.source.unknown.variables;
        if are_all_variables_known {
            self.add_with_unset_references(unresolved);
        }
        // Plain values are added last, so that in `A=$B` followed by `B=1`, `A` does not see the later `B`.
        self.variables.extend(plain);
    }

    /// Adds the assignments that refer only to variables of the shell or to those read so far. Returns the others.
    fn add_resolvable<'v>(
        &mut self,
        mut pending: Vec<(&'v String, &'v UnexpandedValue)>,
    ) -> Vec<(&'v String, &'v UnexpandedValue)> {
        let shell = &self.workspace.variables;
        // The assignments are sorted by name, so a chain such as `A=$B/a` with `B=$HOME/b` takes several rounds.
        for _ in 0..MAX_REFERENCE_CHAIN {
            for (name, value) in std::mem::take(&mut pending) {
                let lookup = |referenced: &str| {
                    shell.get(referenced).or_else(|| self.variables.get(referenced)).cloned()
                };
                if let Some(text) = value.with(&lookup).and_then(|filled| filled.value()) {
                    self.variables.insert(name.clone(), text);
                } else {
                    pending.push((name, value));
                }
            }
        }
        pending
    }

    /// Adds assignments, and expands each variable that the shell lacks to nothing: `DATA=$ROOT/data` becomes `/data`.
    fn add_with_unset_references(&mut self, assignments: Vec<(&String, &UnexpandedValue)>) {
        let shell = &self.workspace.variables;
        let shell_or_empty =
            |referenced: &str| Some(shell.get(referenced).cloned().unwrap_or_default());
        for (name, value) in assignments {
            let is_known_only_at_deploy_time = self.deploy.source.deploy_time_variables.holds(name);
            if !is_known_only_at_deploy_time
                && let Some(text) = value.with(&shell_or_empty).and_then(|filled| filled.value())
            {
                self.variables.insert(name.clone(), text);
            }
        }
    }

    /// Appends a carriage return (CR) to the values from an env file with Windows line endings, as a shell would:
    /// `TAG=1` then sets `TAG` to `1\r`. Returns the first such line.
    fn append_carriage_returns(&mut self, file: &LoadedFile, path: &Path) -> Option<usize> {
        // Whether the CR stays depends on how the script loads the file.
        if !file.keeps_cr {
            return None;
        }
        let text = text(path, &*self.workspace.files).ok()?;
        let source = &self.deploy.source;
        // The CRs may exist only in this checkout, because Git can convert line endings. They reach the deploy if the
        // file is a local one that the repository lacks (`followed_env_files`), or if Git stores it with them.
        let is_deployed_as_is = || {
            source.followed_env_files.iter().any(|it| it == path)
                || disk::is_stored_with_cr(&source.root, &file.path)
        };
        if !text.contains('\r') || !is_deployed_as_is() {
            return None;
        }

        let mut assignments = shell_file::as_meant(&text).assignments;
        // A variable is not affected if its final value comes from another file.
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
    deploy
        .source
        .method
        .loaded_env_files
        .values
        .get(variable)
        .is_some_and(|(path, _)| *path == file.path)
}

/// If a sourced file starts with a byte order mark, returns the variables of its first line. A shell takes that line
/// for a command.
fn variables_lost_to_bom(file: &LoadedFile, path: &Path, files: &dyn Files) -> Option<Vec<String>> {
    if !file.is_sourced() {
        return None;
    }
    let bytes = files.read(path).ok()?;
    if !has_byte_order_mark(&bytes) {
        return None;
    }
    let lines = shell_file::as_meant(&FileKind::Other.decode(&bytes).ok()?).assignments;
    Some(lines.into_iter().filter(|it| it.line == 1).map(|it| it.name).collect())
}

/// Returns whether a shell could set a variable through a line that is not `NAME=value`.
fn may_set_variables(line: &str) -> bool {
    let command = line.split_whitespace().next().unwrap_or_default();
    // The last line of a key in Base64 can end with padding and a quote.
    line.trim_end().trim_end_matches(['=', '"', '\'']).contains('=')
        || matches!(command, "." | "source" | "eval" | "if" | "case" | "for" | "read" | "unset")
}

/// Reads an env file. Docker never does, and neither a shell nor Compose needs it to be UTF-8.
pub(super) fn text(path: &Path, files: &dyn Files) -> Result<String, InputError> {
    FileKind::Other
        .decode(&bytes(path, files)?)
        .map_err(|source| InputError::Decode { path: path.to_owned(), source })
}

fn bytes(path: &Path, files: &dyn Files) -> Result<Vec<u8>, InputError> {
    let bytes = disk::absolute(path).and_then(|absolute| match files.read(&absolute) {
        // Env files with secrets are not committed, so a revision uses today's values.
        Err(error) if error.kind() == ErrorKind::NotFound => Disk.read(&absolute),
        other => other,
    });
    let bytes = bytes.and_then(swarm_plan_core::value::env_file::within_limit);
    bytes.map_err(|source| InputError::Read { path: path.to_owned(), source })
}
