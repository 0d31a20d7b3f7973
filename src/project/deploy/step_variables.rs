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
use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvFileSyntax, EnvLoading, LoadedFile};
use swarm_plan_lint::deploy_tools::{ReleaseMode, shell_file};

use crate::deploy::outside_values::MACHINE_VARIABLES;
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
}

/// An env file that a shell loads.
#[derive(Debug)]
pub struct ShellEnvFile {
    pub path: PathBuf,
    pub reading: ShellReading,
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
    pub fn absent_env_files(&self) -> impl Iterator<Item = PathBuf> {
        let files = self.source.method.loaded_env_files.sequence.absent_files();
        files.map(|it| self.source.root.join(&it.path))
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

        let mut result = finder.result;
        result.after_files.retain(|name, setting| {
            finder.from_files.contains_key(name) || result.before_files.get(name) != Some(setting)
        });
        result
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
    /// What the shell gets from the files of the repository.
    from_files: BTreeMap<String, String>,
    /// What `config` gets from the named files.
    from_named_files: BTreeMap<String, String>,
    result: StepVariables,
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

    /// Decides how each env file of the deploy is loaded, and evaluates those that the repository has.
    fn load_files(&mut self) {
        let source = &self.inputs.deploy.source;
        let path_of = |file: &LoadedFile| source.root.join(&file.path);
        let loadings = &source.method.loaded_env_files.sequence.0;
        let is_loaded = |path: &PathBuf| {
            loadings.iter().filter_map(EnvLoading::file).any(|it| path_of(it) == full_path(path))
        };

        for path in source.sourced_env_files.iter().filter(|it| !is_loaded(it)) {
            self.name_file(path.clone());
        }
        for loading in loadings {
            let Some(file) = loading.file() else { continue };
            let path = relativize_path(path_of(file));
            let Some(reading) = shell_reading(loading) else {
                self.name_file(path);
                continue;
            };
            let values = self.evaluate(&path, reading);
            if matches!(loading, EnvLoading::Present(_)) {
                self.from_files.extend(values);
            }
            self.result.files.push(ShellEnvFile { path, reading });
        }
        for path in &source.env_files {
            self.name_file(path.clone());
        }
    }

    fn name_file(&mut self, path: PathBuf) {
        let values = self.evaluate(&path, ShellReading::Sourced { exports_all: true });
        self.from_named_files.extend(values);
        self.result.named_files.retain(|it| full_path(it) != full_path(&path));
        self.result.named_files.push(path);
    }

    /// Returns the variables in a file, and provides those that it refers to. A file that is missing here has none.
    fn evaluate(&mut self, path: &Path, reading: ShellReading) -> BTreeMap<String, String> {
        let text = variables::text(path, self.inputs.tree()).unwrap_or_default();
        if let ShellReading::Words { keeps_quotes, .. } = reading {
            return assignments_among_words(&text, keeps_quotes);
        }

        let of_script = &self.inputs.deploy.source.method.variables;
        let outer_references = RefCell::new(BTreeSet::new());
        let parsed = shell_file::as_meant(&text);
        let values = parsed.values(|name, earlier| {
            earlier.or_else(|| self.from_files.get(name)).cloned().or_else(|| {
                let value = of_script.get(name).or_else(|| self.shell.get(name))?;
                outer_references.borrow_mut().insert(name.to_owned());
                Some(value.clone())
            })
        });
        let values = values.into_iter().map(|(it, value)| (it.name.clone(), value)).collect();

        for name in outer_references.into_inner() {
            if !MACHINE_VARIABLES.contains(&name.as_str()) && name != "PATH" {
                let public = of_script.get(&name).filter(|it| (self.question.is_public)(&name, it));
                let setting =
                    public.cloned().map_or(VariableSetting::Require, VariableSetting::Assign);
                self.result.before_files.insert(name, setting);
            }
        }
        values
    }

    /// Returns what the shell has to do for one variable after the files, if anything.
    fn setting(&mut self, name: &str, usage: Usage) -> Option<VariableSetting> {
        let reviewed = self.inputs.environment.get(name);
        if MACHINE_VARIABLES.contains(&name) {
            let other = reviewed.filter(|it| Some(*it) != self.shell.get(name))?;
            return Some(self.value_or_required(name, other));
        }

        let of_deploy = self.value_of_deploy(name);
        let of_deploy = of_deploy.as_ref();
        match self.shell.get(name).cloned() {
            Some(value) if of_deploy == Some(&value) => self.repeated(name, &value),
            Some(value) if usage.fills_only_images => Some(self.value_or_required(name, &value)),
            Some(_) => match of_deploy.filter(|_| !self.is_in_job) {
                Some(value) => {
                    self.result.overridden.push(name.to_owned());
                    self.repeated(name, value)
                }
                None => Some(self.required(name)),
            },
            None => match reviewed {
                Some(value) => self.repeated(name, value),
                None => self.without_value(name, usage),
            },
        }
    }

    /// Returns the value that the deploy gives a variable, whatever the shell has.
    fn value_of_deploy(&self, name: &str) -> Option<String> {
        let DeployInputs { deploy, ignored_values, .. } = self.inputs;
        let method = &deploy.source.method;
        let of_committed_file = method.loaded_env_files.values.get(name);
        let is_assigned_by_name =
            of_committed_file.is_none() && deploy.source.deploy_time_variables.names.contains(name);
        // A line such as `LEVEL=${LEVEL:-info}` leaves the value to the shell, and so does `--env-file`.
        let is_left_to_shell = of_committed_file.is_some_and(|(_, it)| it.value().is_none())
            || self.from_named_files.contains_key(name);

        let of_ignored_file = ignored_values.get(name).cloned();
        let of_files = match of_committed_file {
            Some((path, value)) if !self.is_followed_by_absent_file(path) => value.value(),
            Some((_, value)) => of_ignored_file.or_else(|| value.value()),
            None => of_ignored_file,
        };
        let of_files = of_files.filter(|_| !is_assigned_by_name && !is_left_to_shell);
        method.variables.get(name).cloned().or(of_files)
    }

    fn is_followed_by_absent_file(&self, path: &str) -> bool {
        let sequence = &self.inputs.deploy.source.method.loaded_env_files.sequence;
        sequence.absent_files().any(|it| sequence.has_in_order(path, &it.path))
    }

    /// Returns what gives a variable a known `value`.
    fn repeated(&self, name: &str, value: &str) -> Option<VariableSetting> {
        let is = |it: Option<&String>| it.is_some_and(|it| it == value);
        let of_files = self.from_files.get(name);
        if self.inputs.deploy.source.method.variables.get(name).is_some_and(|it| it == value) {
            Some(self.value_or_required(name, value))
        } else if is(of_files) {
            None
        } else if is(self.from_named_files.get(name)) {
            of_files.map(|_| VariableSetting::Unset)
        } else if is(self.inputs.ignored_values.get(name)) {
            None
        } else {
            Some(self.value_or_required(name, value))
        }
    }

    /// Returns the setting of a variable whose value the review did not have.
    fn without_value(&self, name: &str, usage: Usage) -> Option<VariableSetting> {
        let deploy = &self.inputs.deploy;
        let may_be_set_elsewhere = deploy.has_unknown_source_of_variables() && !self.is_in_job;
        if deploy.source.deploy_time_variables.names.contains(name) || may_be_set_elsewhere {
            Some(self.required(name))
        } else if self.from_files.contains_key(name) {
            Some(VariableSetting::Unset)
        } else {
            // `config` reads a named file only when its step runs.
            (usage.is_needed && self.result.named_files.is_empty())
                .then_some(VariableSetting::Require)
        }
    }

    fn value_or_required(&self, name: &str, value: &str) -> VariableSetting {
        let is_of_ignored_file = self.inputs.ignored_values.values().any(|it| it == value);
        if (self.question.is_public)(name, value) && !is_of_ignored_file {
            VariableSetting::Assign(value.to_owned())
        } else {
            self.required(name)
        }
    }

    /// Returns the setting of a variable that whoever runs the steps has to provide.
    fn required(&self, name: &str) -> VariableSetting {
        let is_in_file =
            self.from_files.contains_key(name) || self.inputs.ignored_values.contains_key(name);
        if is_in_file && !self.result.files.is_empty() {
            VariableSetting::Keep
        } else {
            VariableSetting::Require
        }
    }
}

/// Returns how a POSIX shell repeats a `loading`, if it can.
fn shell_reading(loading: &EnvLoading) -> Option<ShellReading> {
    let file = loading.file()?;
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
