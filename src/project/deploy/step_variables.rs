//! What a shell has to do so that the steps of a release get the variables of the deploy.
//!
//! The shell repeats the deploy's loadings of env files. Each variable of the stack is then compared with the value that
//! the review has used, and gets a [`VariableSetting`] if the files alone would not give it that value.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::shell::is_shell_identifier;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::deploy_tools::loaded_env_files::{
    EnvFileSyntax, EnvLoading, FileNeed, LoadedFile,
};
use swarm_plan_lint::deploy_tools::{ReleaseMode, shell_file};

use crate::deploy::outside_values::MACHINE_VARIABLES;
use crate::deploy::working_directory::{self, WorkingDirectory};
use crate::deploy::{DeployInputs, StackDeploy, full_path, relativize_path, variables};

/// The variables of the steps of one release. Paths start at the current directory.
#[derive(Debug, Default)]
pub struct StepVariables {
    /// The variables that the `files` refer to.
    pub before_files: BTreeMap<String, VariableSetting>,
    /// The files that the shell loads, in order.
    pub files: Vec<ShellEnvFile>,
    pub after_files: BTreeMap<String, VariableSetting>,
    /// The files that a shell cannot load as the deploy does. `config` reads them with `--env-file`.
    pub named_files: Vec<PathBuf>,
    /// The variables for which the review has used a value from the shell, although the deploy sets another.
    pub overridden: Vec<String>,
    /// The directory of the deploy command, if the stack uses `$PWD` and the review has had another value for it.
    pub other_directory: Option<PathBuf>,
    /// The required variables that neither this shell nor a file has.
    pub missing: BTreeSet<String>,
}

/// An env file that a shell loads.
#[derive(Debug)]
pub struct ShellEnvFile {
    pub path: PathBuf,
    pub reading: ShellReading,
    /// Whether the deploy skips it if it doesn't exist, and it doesn't exist here.
    pub is_optional: bool,
}

/// How a shell loads an env file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShellReading {
    /// With `.`, and with `set -a` if it `exports_all`.
    Sourced { exports_all: bool },
    /// As `export $(grep -v '^#' FILE)` does, or with `xargs`, which removes the quotes.
    Words { keeps_quotes: bool, keeps_cr: bool },
}

/// What a shell does with one variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableSetting {
    /// It exports this value, which is not private.
    Assign(String),
    /// It fails unless the variable is set.
    Require,
    /// Like `Require`, but the value from before the files wins over theirs.
    Keep,
    /// It drops the value of a file, because that doesn't reach Docker.
    Unset,
}

/// What the caller knows about a release.
#[derive(Clone, Copy)]
pub struct StepQuestion<'a> {
    /// The keys of the services that the steps deploy.
    pub services: &'a BTreeSet<&'a str>,
    /// Whether the steps are written as a script.
    pub is_script: bool,
    /// Whether a variable's name and value may be written out.
    pub is_public: &'a dyn Fn(&str, &str) -> bool,
}

/// How a stack uses one variable.
#[derive(Clone, Copy)]
struct Usage {
    fills_only_images: bool,
    /// Whether a step fails if it has no value.
    is_needed: bool,
}

impl StackDeploy {
    /// Returns the absolute paths of the env files that the deploy loads, but that the repository lacks.
    pub(super) fn absent_env_files(&self) -> impl Iterator<Item = PathBuf> {
        let files = self.source.method.loaded_env_files.sequence.absent_files();
        files.map(|it| self.source.root.join(&it.path))
    }

    /// Returns those of the [`Self::absent_env_files`] without which the deploy doesn't go on.
    pub fn required_absent_env_files(&self) -> impl Iterator<Item = PathBuf> {
        let loadings = &self.source.method.loaded_env_files.sequence.0;
        let required = loadings.iter().filter(
            |it| matches!(it, EnvLoading::Absent { need, .. } if *need != FileNeed::Optional),
        );
        required.filter_map(EnvLoading::file).map(|it| self.source.root.join(&it.path))
    }

    /// Whether the deploy may get variables in a way that another shell cannot repeat, as from a secrets manager.
    pub(super) fn has_unknown_source_of_variables(&self) -> bool {
        let loadings = &self.source.method.loaded_env_files.sequence.0;
        let explains_others =
            |it: &EnvLoading| matches!(it, EnvLoading::Absent { exports_all: true, .. });
        loadings.contains(&EnvLoading::Unknown)
            || (self.source.deploy_time_variables.others && !loadings.iter().any(explains_others))
    }
}

impl DeployInputs {
    /// Returns what gives the steps of a release the values that the deploy of this `stack` has.
    pub fn step_variables(&self, stack: &Stack, question: StepQuestion) -> StepVariables {
        let mut usages = usages(stack, question.services);
        usages.retain(|name, _| is_shell_identifier(name));
        if usages.is_empty() {
            return StepVariables::default();
        }

        let mut finder = SettingFinder::new(self, question);
        finder.load_files();
        for (name, usage) in usages {
            if let Some(setting) = finder.setting(name, usage) {
                finder.result.after_files.insert(name.to_owned(), setting);
            }
        }

        finder.finish()
    }
}

/// Returns how a `stack` uses each of its variables, if these `services` are deployed.
fn usages<'a>(stack: &'a Stack, services: &BTreeSet<&str>) -> BTreeMap<&'a str, Usage> {
    let mut usages: BTreeMap<&str, Usage> = BTreeMap::new();
    let mut add = |name: &'a str, usage: Usage| {
        let all = usages.entry(name).or_insert(usage);
        all.fills_only_images &= usage.fills_only_images;
        all.is_needed |= usage.is_needed;
    };

    for used in &stack.variables {
        let is_deployed = match &used.path[..] {
            [section, _, setting, ..] if section == "services" && setting == "build" => continue,
            [section, key, ..] if section == "services" => services.contains(key.as_str()),
            path => !path.first().is_some_and(|it| it.starts_with("x-")),
        };
        let is_image = used.path.last().is_some_and(|it| it == "image" || it.ends_with("-image"))
            && !used.path.iter().any(|it| it == "environment" || it == "labels");
        add(
            &used.name,
            Usage { fills_only_images: is_image, is_needed: is_deployed && !used.has_default },
        );
    }
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    for bare in entries.filter(|it| it.from_shell || it.value.is_none()) {
        add(&bare.name.value, Usage { fills_only_images: false, is_needed: false });
    }
    usages
}

/// Works out the [`StepVariables`] of one deploy.
struct SettingFinder<'a> {
    inputs: &'a DeployInputs,
    question: StepQuestion<'a>,
    shell: Environment,
    /// Whether this run is the deploy job itself, so that its shell has the variables of the deploy.
    is_in_job: bool,
    /// What the shell gets from the files that it loads.
    from_files: BTreeMap<String, FileValue>,
    /// What `config` gets from the named files.
    from_named_files: BTreeMap<String, FileValue>,
    result: StepVariables,
}

/// The value of a variable in an env file.
struct FileValue {
    text: String,
    /// Whether the repository has the file. Only then has discovery seen what the deploy does with it.
    is_committed: bool,
}

impl<'a> SettingFinder<'a> {
    fn new(inputs: &'a DeployInputs, question: StepQuestion<'a>) -> Self {
        let is_deploy_command =
            inputs.deploy.source.method.release == ReleaseMode::StepsOfDeployCommand;
        Self {
            inputs,
            question,
            shell: variables::of_process(),
            is_in_job: question.is_script && is_deploy_command,
            from_files: BTreeMap::new(),
            from_named_files: BTreeMap::new(),
            result: StepVariables::default(),
        }
    }

    /// Decides how each env file of the deploy is loaded, and evaluates it.
    fn load_files(&mut self) {
        let source = &self.inputs.deploy.source;
        let path_of = |file: &LoadedFile| source.root.join(&file.path);
        let loadings = &source.method.loaded_env_files.sequence.0;
        let is_loaded = |path: &PathBuf| {
            loadings.iter().filter_map(EnvLoading::file).any(|it| path_of(it) == full_path(path))
        };

        for path in source.sourced_env_files.iter().filter(|it| !is_loaded(it)) {
            self.name_file(path.clone(), true);
        }
        for loading in loadings {
            let Some(file) = loading.file() else { continue };
            let path = relativize_path(path_of(file));
            let text = self.text(&path);
            let is_optional = loading.need() == FileNeed::Optional && text.is_none();
            let is_committed = matches!(loading, EnvLoading::Present(_));
            let text = text.unwrap_or_default();
            // Only Bash knows `$'…'`, and another shell would silently keep the `$`.
            match shell_reading(loading).filter(|_| !text.contains("=$'")) {
                Some(reading) => {
                    let values = self.evaluate(&text, reading, is_committed);
                    self.from_files.extend(values);
                    self.result.files.push(ShellEnvFile { path, reading, is_optional });
                }
                None if is_optional => {}
                None => self.name_file(path, is_committed),
            }
        }
        for path in &source.env_files {
            self.name_file(path.clone(), true);
        }
    }

    fn text(&self, path: &Path) -> Option<String> {
        variables::text(path, self.inputs.tree()).ok()
    }

    fn name_file(&mut self, path: PathBuf, is_committed: bool) {
        let text = self.text(&path).unwrap_or_default();
        let values =
            self.evaluate(&text, ShellReading::Sourced { exports_all: true }, is_committed);
        self.from_named_files.extend(values);
        self.result.named_files.retain(|it| full_path(it) != full_path(&path));
        self.result.named_files.push(path);
    }

    /// Returns the variables in the `text` of a file, and provides those that it refers to.
    fn evaluate(
        &mut self,
        text: &str,
        reading: ShellReading,
        is_committed: bool,
    ) -> BTreeMap<String, FileValue> {
        let values = match reading {
            ShellReading::Words { keeps_quotes, .. } => assignments_among_words(text, keeps_quotes),
            ShellReading::Sourced { .. } => self.assignments_with_references(text),
        };
        values.into_iter().map(|(name, text)| (name, FileValue { text, is_committed })).collect()
    }

    fn assignments_with_references(&mut self, text: &str) -> BTreeMap<String, String> {
        let outer_references = RefCell::new(BTreeSet::new());
        let parsed = shell_file::as_meant(text);
        let values = parsed.values(|name, earlier| {
            let of_files = earlier.or_else(|| self.from_files.get(name).map(|it| &it.text));
            if of_files.is_none() {
                outer_references.borrow_mut().insert(name.to_owned());
            }
            of_files.or_else(|| self.literal(name)).or_else(|| self.shell.get(name)).cloned()
        });
        let values = values.into_iter().map(|(it, value)| (it.name.clone(), value)).collect();

        let given = &self.inputs.deploy.source.deploy_time_variables.names;
        for name in outer_references.into_inner() {
            let is_of_machine = MACHINE_VARIABLES.contains(&name.as_str()) || name == "PATH";
            let is_set = self.shell.contains_key(&name) || given.contains(&name);
            // A file's own `LEVEL=${LEVEL:-info}` makes the name one that the deploy exports.
            let has_default =
                !self.shell.contains_key(&name) && text.contains(&format!("${{{name}:-"));
            let setting = match self.literal(&name) {
                Some(value) if (self.question.is_public)(&name, value) => {
                    VariableSetting::Assign(value.clone())
                }
                Some(_) => VariableSetting::Require,
                None if is_set && !is_of_machine && !has_default => VariableSetting::Require,
                None => continue,
            };
            self.result.before_files.insert(name, setting);
        }
        values
    }

    /// Returns the value that the script assigns to a variable, even if a file might replace it.
    fn literal(&self, name: &str) -> Option<&'a String> {
        let method = &self.inputs.deploy.source.method;
        method.variables.get(name).or_else(|| method.loaded_env_files.earlier_literals.get(name))
    }

    /// Returns what the shell has to do for one variable after the files, if anything.
    fn setting(&mut self, name: &str, usage: Usage) -> Option<VariableSetting> {
        if MACHINE_VARIABLES.contains(&name) {
            return self.setting_of_machine(name);
        }

        let of_deploy = self.value_of_deploy(name);
        match (self.shell.get(name).cloned(), of_deploy) {
            (Some(value), Some(of_deploy)) if of_deploy == value => self.repeated(name, &value),
            (Some(value), _) if usage.fills_only_images => {
                Some(self.value_or_required(name, &value))
            }
            (Some(_), Some(of_deploy)) if !self.is_in_job => {
                self.result.overridden.push(name.to_owned());
                self.repeated(name, &of_deploy)
            }
            (Some(_), _) => Some(self.required(name)),
            (None, _) => match self.inputs.environment.get(name) {
                Some(value) => self.repeated(name, value),
                None => self.without_value(name, usage),
            },
        }
    }

    /// Returns the setting of a variable that every shell has. Only the directory can differ in the deploy.
    fn setting_of_machine(&mut self, name: &str) -> Option<VariableSetting> {
        let directory = WorkingDirectory::of_commands(&self.inputs.deploy.source);
        let WorkingDirectory::Known(directory) = directory else { return None };
        if name != working_directory::VARIABLE || directory == full_path(Path::new(".")) {
            return None;
        }
        let value = directory.to_string_lossy().into_owned();
        self.result.other_directory = Some(relativize_path(directory));
        Some(VariableSetting::Assign(value))
    }

    /// Returns the value that the deploy gives a variable, whatever the shell has.
    fn value_of_deploy(&self, name: &str) -> Option<String> {
        let source = &self.inputs.deploy.source;
        let of_discovery =
            source.method.loaded_env_files.values.get(name).map(|(_, it)| it.value());
        let of_files = match (self.from_files.get(name), of_discovery) {
            // A line such as `LEVEL=${LEVEL:-info}` leaves the value to the shell.
            _ if self.result.before_files.contains_key(name) => None,
            (Some(FileValue { is_committed: false, .. }), None)
                if source.deploy_time_variables.names.contains(name) =>
            {
                None
            }
            (Some(FileValue { text, is_committed: false }), _) => Some(text.clone()),
            // So does `--env-file`.
            (_, value) => value.flatten().filter(|_| !self.from_named_files.contains_key(name)),
        };
        source.method.variables.get(name).cloned().or(of_files)
    }

    /// Returns what gives a variable a known `value`.
    fn repeated(&self, name: &str, value: &str) -> Option<VariableSetting> {
        let of_files = self.from_files.get(name);
        let is_value = |it: &FileValue| it.text == value;
        let is_in_named_file = self.from_named_files.get(name).is_some_and(is_value);
        if self.inputs.deploy.source.method.variables.get(name).is_some_and(|it| it == value) {
            Some(self.value_or_required(name, value))
        } else if of_files.is_some_and(is_value) {
            None
        } else if is_in_named_file {
            of_files.map(|_| VariableSetting::Unset)
        } else if of_files.is_some_and(|it| !it.is_committed) {
            // The review reads such a file as it is meant, and the shell as the deploy does.
            None
        } else {
            Some(self.value_or_required(name, value))
        }
    }

    /// Returns the setting of a variable whose value the review did not have.
    fn without_value(&mut self, name: &str, usage: Usage) -> Option<VariableSetting> {
        let deploy = &self.inputs.deploy;
        let is_assigned = deploy.source.deploy_time_variables.names.contains(name);
        let public_literal = self.literal(name).filter(|it| (self.question.is_public)(name, it));
        // With `--env-file`, the user says where the values come from.
        let may_be_set_elsewhere = deploy.has_unknown_source_of_variables()
            && !self.is_in_job
            && deploy.source.env_files.is_empty();
        let is_in_named_file = self.from_named_files.contains_key(name);

        if let Some(value) = public_literal.filter(|_| is_assigned && !may_be_set_elsewhere) {
            // The shell's value would win over that of a named file.
            if !is_in_named_file {
                self.result
                    .before_files
                    .insert(name.to_owned(), VariableSetting::Assign(value.clone()));
            }
            None
        } else if is_assigned || may_be_set_elsewhere {
            Some(self.required(name))
        } else if self.from_files.get(name).is_some_and(|it| it.is_committed) {
            Some(VariableSetting::Unset)
        } else {
            (usage.is_needed && !is_in_named_file).then_some(VariableSetting::Require)
        }
    }

    fn value_or_required(&self, name: &str, value: &str) -> VariableSetting {
        let is_of_ignored_file = self.inputs.ignored_values.values().any(|it| it == value)
            || self.from_files.values().any(|it| !it.is_committed && it.text == value);
        let is_literal = self.literal(name).is_some_and(|it| it == value);
        if (self.question.is_public)(name, value) && (is_literal || !is_of_ignored_file) {
            VariableSetting::Assign(value.to_owned())
        } else {
            self.required(name)
        }
    }

    /// Returns the setting of a variable that whoever runs the steps has to provide.
    fn required(&self, name: &str) -> VariableSetting {
        let has_wrong_value = |it: &FileValue| it.is_committed || self.shell.contains_key(name);
        if self.from_files.get(name).is_some_and(has_wrong_value) {
            VariableSetting::Keep
        } else {
            VariableSetting::Require
        }
    }

    /// Drops the settings that repeat an earlier one, and lists what the user still has to provide.
    fn finish(self) -> StepVariables {
        let mut result = self.result;
        result.after_files.retain(|name, setting| {
            self.from_files.contains_key(name) || result.before_files.get(name) != Some(setting)
        });
        for (name, setting) in result.before_files.iter().chain(&result.after_files) {
            let is_needed = match setting {
                VariableSetting::Require => !self.from_files.contains_key(name),
                VariableSetting::Keep => true,
                VariableSetting::Assign(_) | VariableSetting::Unset => false,
            };
            if is_needed && !self.shell.contains_key(name) {
                result.missing.insert(name.clone());
            }
        }
        result
    }
}

/// Returns how a POSIX shell repeats a `loading`, if it can.
fn shell_reading(loading: &EnvLoading) -> Option<ShellReading> {
    let file = loading.file().filter(|it| !it.has_own_filter)?;
    if file.syntax == EnvFileSyntax::Words {
        return Some(ShellReading::Words {
            keeps_quotes: file.keeps_quotes,
            keeps_cr: file.keeps_cr,
        });
    }
    // A file of the repository is exported as a whole, and what must not reach Docker is then unset.
    let exports_all = !matches!(loading, EnvLoading::Absent { exports_all: false, .. });
    file.is_sourced().then_some(ShellReading::Sourced { exports_all })
}

/// Returns the words `NAME=value` of a text, outside the lines with comments.
fn assignments_among_words(text: &str, keeps_quotes: bool) -> BTreeMap<String, String> {
    let words =
        text.lines().filter(|it| !it.starts_with('#')).flat_map(str::split_ascii_whitespace);
    let assignments = words.filter_map(|it| it.split_once('=')).map(|(name, value)| {
        let value = if keeps_quotes { value.to_owned() } else { value.replace(['"', '\''], "") };
        (name.to_owned(), value)
    });
    assignments.collect()
}
