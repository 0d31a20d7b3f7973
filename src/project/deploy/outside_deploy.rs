//! Notices that `diff --script` runs outside the deploy of its stack, in a shell that lacks the deploy's variables.
//!
//! The script would then deploy the defaults of the stack file, such as an empty volume in place of `${DATA:-scratch}`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvLoading, FileNeed};
use swarm_plan_lint::deploy_tools::shell_file;

use crate::deploy::outside_values::MACHINE_VARIABLES;
use crate::deploy::step_variables::{VariableUsage, variable_usages};
use crate::deploy::{DeployInputs, variables};
use crate::repository::discovery::CommandExports;

/// The sign that this shell is not that of a deploy command.
#[derive(Debug)]
pub struct OutsideDeploy {
    pub command: CommandExports,
    pub mismatch: ShellMismatch,
    /// The variables of the stack that show it.
    pub names: Vec<String>,
}

/// How this shell differs from that of a deploy command.
#[derive(Debug)]
pub enum ShellMismatch {
    /// The command always has the variables.
    Lacking,
    /// The command has other literal values.
    OtherValues,
    /// The command loads the env file at this path, which is missing here.
    MissingFile(String),
    /// The command might get the variables from a source that we cannot read.
    UnreadableSource,
}

impl DeployInputs {
    /// Returns why this run cannot be the deploy of a `stack`, if that holds for each command that deploys it.
    pub fn outside_deploy(&self, stack: &Stack) -> Option<OutsideDeploy> {
        let mut usages = variable_usages(stack, |_| true);
        usages.retain(|name, _| !MACHINE_VARIABLES.contains(name));
        let comparison = ShellComparison { inputs: self, shell: variables::of_process(), usages };

        let signs = self.deploy_commands().into_iter().map(|command| {
            let (mismatch, names) = comparison.mismatch(&command)?;
            Some(OutsideDeploy { command, mismatch, names })
        });
        signs.collect::<Option<Vec<_>>>()?.into_iter().next()
    }

    /// Returns the commands of the repository that deploy this stack, in any environment, and that this run of
    /// `diff --script` might therefore stand for.
    ///
    /// A script can reach one command in several *ways*, as through both branches of an `if`. Each command is returned
    /// once, with the variables that it gets on all of them.
    fn deploy_commands(&self) -> Vec<CommandExports> {
        let sources =
            std::iter::once(&self.deploy.source).chain(&self.deploy.swarm.other_environments);
        let mut ways: Vec<_> = sources.flat_map(|it| &it.exports).collect();
        // If the repository itself calls `diff --script`, this run is taken to be one of those calls.
        if ways.iter().any(|it| it.writes_script) {
            ways.retain(|it| it.writes_script);
        }

        let mut commands = BTreeMap::new();
        for way in ways {
            commands
                .entry((&way.path, way.line))
                .and_modify(|it| keep_common(it, way))
                .or_insert_with(|| CommandExports::clone(way));
        }
        commands.into_values().collect()
    }
}

/// Narrows what a `command` exports to what another `way` to it exports too.
fn keep_common(command: &mut CommandExports, way: &CommandExports) {
    command.exported.names.retain(|it| way.exported.names.contains(it));
    command.exported.others |= way.exported.others;
    command.literals.retain(|name, value| way.literals.get(name) == Some(value));
    Arc::make_mut(&mut command.loaded).sequence.merge(&way.loaded.sequence);
}

/// Compares this shell with those of deploy commands.
struct ShellComparison<'a> {
    inputs: &'a DeployInputs,
    shell: Environment,
    usages: BTreeMap<&'a str, VariableUsage>,
}

impl ShellComparison<'_> {
    /// Returns the first sign that the current shell is not the one in which a deploy `command` runs, with the names of
    /// the variables that show it. For example, the script exports `DATA` before the command, but it is unset here.
    fn mismatch(&self, command: &CommandExports) -> Option<(ShellMismatch, Vec<String>)> {
        let sequence = &command.loaded.sequence;
        let unset = self.names_where(|name, _| !self.has_value(name));
        let mut mismatches = vec![(ShellMismatch::Lacking, self.lacking(command))];

        // If the command needs an env file that this machine lacks, the unset variables might belong in it. That is no
        // sign if the file's values seem to have arrived anyway, through the shell or `--env-file`.
        if let Some(path) = self.missing_file(command).filter(|_| !self.may_have_loaded_file()) {
            mismatches.push((ShellMismatch::MissingFile(path), unset.clone()));
        }
        // The remaining signs are a value that differs from the script's, and an unset variable with a source that we
        // cannot read, such as a secrets manager. Both can occur in the real shell too, so they don't count if the
        // command is `diff --script` itself.
        if !command.writes_script {
            mismatches.push((ShellMismatch::OtherValues, self.with_other_values(command)));
            if sequence.has_unknown_source(command.exported.others) {
                mismatches.push((ShellMismatch::UnreadableSource, unset));
            }
        }
        mismatches.into_iter().find(|(_, names)| !names.is_empty())
    }

    /// Returns the variables that a `command` always has, and this run doesn't.
    fn lacking(&self, command: &CommandExports) -> Vec<String> {
        let in_ignored_files = self.exported_by_absent_files(command);
        self.names_where(|name, _| {
            if !command.exported.names.contains(name) {
                return in_ignored_files.contains(name) && !self.has_value(name);
            }
            // No file can have what the deploy computes, as in `export TAG="$1"`.
            let is_written =
                command.literals.contains_key(name) || command.loaded.values.contains_key(name);
            if is_written { !self.has_value(name) } else { !self.shell.contains_key(name) }
        })
    }

    /// Returns the variables that a deploy `command` always gets from env files that this machine has and the
    /// repository lacks, such as a Git-ignored `.env`.
    fn exported_by_absent_files(&self, command: &CommandExports) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for loading in &command.loaded.sequence.0 {
            let EnvLoading::Absent { file, exports_all, need } = loading else { continue };
            // Only some ways through the script load this file, so the command can run without its variables.
            if *need == FileNeed::Conditional {
                continue;
            }
            let Some(text) = self.text(&file.path) else { continue };
            // Unless the script exports the whole file, as with `set -a`, only lines with `export` are taken to reach
            // Docker.
            let has_export =
                |start: usize| text[..start].trim_end_matches([' ', '\t']).ends_with("export");
            // An indented line is probably inside a condition.
            let lines: Vec<_> = text.lines().collect();
            let is_indented =
                |line: usize| lines.get(line - 1).is_some_and(|it| it.starts_with([' ', '\t']));
            let assignments = shell_file::as_meant(&text).assignments.into_iter();
            names.extend(
                assignments
                    .filter(|it| {
                        (*exports_all || has_export(it.range.start)) && !is_indented(it.line)
                    })
                    .map(|it| it.name),
            );
        }
        names
    }

    /// Returns the variables for which a `command` has another literal. A release usually has a tag of its own.
    fn with_other_values(&self, command: &CommandExports) -> Vec<String> {
        self.names_where(|name, usage| {
            let values = command.literals.get(name).zip(self.shell.get(name));
            !usage.is_tag && values.is_some_and(|(literal, own)| literal != own)
        })
    }

    /// Returns the path of an env file that a `command` needs, and this machine lacks.
    fn missing_file(&self, command: &CommandExports) -> Option<String> {
        let mut required = command.loaded.sequence.required_absent_files();
        required.find(|it| self.text(&it.path).is_none()).map(|it| it.path.clone())
    }

    /// Whether a missing env file may have been replaced by a named one, or loaded and then deleted. A tag is no sign of
    /// that, because people set it by hand.
    fn may_have_loaded_file(&self) -> bool {
        let mut settings = self.usages.iter().filter(|(_, usage)| !usage.is_tag);
        !self.inputs.deploy.source.env_files.is_empty()
            || settings.any(|(name, _)| self.shell.contains_key(*name))
    }

    /// Whether the shell, a named env file or the settings have a variable.
    fn has_value(&self, name: &str) -> bool {
        self.inputs.environment.contains_key(name)
    }

    fn names_where(&self, test: impl Fn(&str, VariableUsage) -> bool) -> Vec<String> {
        let matching = self.usages.iter().filter(|(name, usage)| test(name, **usage));
        matching.map(|(name, _)| (*name).to_owned()).collect()
    }

    /// Reads the env file at a `path` that starts at the root of the repository.
    fn text(&self, path: &str) -> Option<String> {
        variables::text(&self.inputs.deploy.source.root.join(path), self.inputs.tree())
            .inspect_err(|error| error.log("an env file of the deploy counts as missing"))
            .ok()
    }
}
