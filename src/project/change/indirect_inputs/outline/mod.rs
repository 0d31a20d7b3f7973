//! Flattens a file into an *outline*: a list of statements, each an assignment or a command, with indexes to look them
//! up. Comparing the outlines of two versions shows whether an edit affects a given variable or file.
//!
//! Nothing is executed or expanded. The *scope* of a statement records its job, its function and the conditions around
//! it. "Job" means a CI job or a target of Make, just or Task. The default scope applies to all jobs.
//!
//! Start at `ScriptOutline`. This file reads Makefiles and justfiles, `shell` reads scripts, `yaml` reads pipelines
//! and playbooks, and `lines` finds assignments in any language. `command` represents one parsed command, and
//! `lifetime` records where a shell variable ends.

pub(in crate::change) mod command;
pub(super) mod lifetime;
mod lines;
mod shell;
pub(super) mod syntax_error;
mod yaml;

use std::hash::{BuildHasher, Hash};
use std::sync::Arc;

use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::change::indirect_inputs::names::{paths, words};
use crate::change::indirect_inputs::outline::command::ParsedCommand;
use crate::change::indirect_inputs::outline::lifetime::{Lifetime, OpenFunction};
use crate::change::indirect_inputs::outline::syntax_error::{SyntaxError, SyntaxErrorPosition};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::{MakeRule, recipes};

/// The maximum size in bytes of a script's statements. A script that exceeds it is only searched for assignments.
const MAX_SIZE: usize = 8 << 20;

/// The most rules of one target whose prerequisites are followed.
const MAX_RULES: usize = 64;

/// The value of [`StatementScope::conditions_hash`] outside any `if` or `case`.
const NO_CONDITIONS: u64 = 0;

/// The context of a statement in its file.
#[derive(Clone, Debug, Default)]
pub(super) struct StatementScope {
    /// The name of its job or target, or `None` if it applies to all.
    pub job: Option<Arc<str>>,
    pub function: Option<Arc<str>>,
    /// A hash of the conditions around it.
    pub conditions_hash: u64,
    /// The pipes and redirections of the block around it.
    redirections: String,
    /// The parsed form of `redirections`: the commands that receive the output of each statement in the block.
    block_consumers: Arc<[ParsedCommand]>,
    /// A hash of the commands that run the statement from a string, such as `ssh manager` in `ssh manager "./up.sh a"`.
    pub launcher_hash: u64,
    /// Whether its output becomes variables.
    exports_output: bool,
    /// The number of strings around it, such as the argument of `ssh`.
    depth: usize,
}

impl StatementScope {
    /// Returns this scope with one more enclosing condition.
    fn with_condition(&self, condition: impl Hash) -> Self {
        Self {
            conditions_hash: FxBuildHasher.hash_one((self.conditions_hash, condition)),
            ..self.clone()
        }
    }
}

/// How a statement uses the files that it refers to, ordered from the least to the most possible influence on a deploy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FileUse {
    /// The statement is an assignment, such as `FILE=live.env`.
    Assignment,
    /// The files are only read, copied or checked, as in `cat live.env`.
    Reads,
    /// The content of the files becomes variables, as in `export $(cat live.env)`.
    LoadsVariables,
    /// The files are passed to a program that might do anything with them, as in `render stack.yml`.
    UnknownProgram,
    /// An unknown program also supplies variables, as in `eval "$(load live.conf)"` or
    /// `load live.conf -- docker stack deploy`.
    GeneratesVariables,
}

/// A pipeline of commands, or a value.
#[derive(Debug)]
pub(super) struct Statement {
    pub scope: StatementScope,
    pub file_use: FileUse,
    /// What it looks like without comments and line breaks, for comparing versions and finding names.
    pub text: String,
    /// The stages of its pipeline. For a value, the commands that compute it.
    pub commands: Vec<ParsedCommand>,
    pub on_failure: OnFailure,
    pub lifetime: Lifetime,
    /// Its words that can be paths.
    pub paths: Vec<String>,
}

impl Statement {
    /// Whether one of its commands is this program.
    pub(super) fn runs(&self, program: &str) -> bool {
        self.commands.iter().any(|command| command.program() == program)
    }

    /// Whether one of its commands deploys a stack.
    pub(super) fn deploys(&self) -> bool {
        self.commands.iter().any(ParsedCommand::is_deploy)
    }

    /// Whether it loads the files that it names as variables, or passes them to an unknown program.
    pub(super) fn may_load_files(&self) -> bool {
        matches!(
            self.file_use,
            FileUse::LoadsVariables | FileUse::UnknownProgram | FileUse::GeneratesVariables
        )
    }

    /// Whether it only starts the script with this file name as a child process, or checks or sets its permissions.
    pub(super) fn only_executes(&self, name: &str) -> bool {
        if matches!(self.file_use, FileUse::LoadsVariables | FileUse::GeneratesVariables) {
            return false;
        }

        let substituted = ParsedCommand::substituted_in(&self.text);
        let is_sourced = |command: &ParsedCommand| {
            command.words().iter().any(|word| word == "." || word == "source")
        };
        self.commands.iter().chain(&substituted).any(|command| {
            [name, "chmod", "test", "[", "[["].contains(&command.program()) && !is_sourced(command)
        })
    }

    /// Whether the script goes on normally if a file that the statement names is missing.
    pub(super) fn allows_missing_files(&self) -> bool {
        match self.on_failure {
            OnFailure::Continues => true,
            OnFailure::Exits => false,
            OnFailure::Unhandled => self.commands.iter().any(ParsedCommand::expects_missing_files),
        }
    }
}

/// What a script explicitly does about the result of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnFailure {
    Unhandled,
    /// As in `. ./.env || true`.
    Continues,
    /// As in `[ -f .env ] || exit 1`.
    Exits,
}

/// A job or a target.
#[derive(Debug)]
pub(super) struct ScriptJob {
    pub name: Arc<str>,
    /// Starts at 1.
    pub line: usize,
    /// A text that contains the names of the jobs that this job depends on.
    pub prerequisites: String,
}

/// The statements of one version of a file.
#[derive(Debug, Default)]
pub(super) struct ScriptOutline {
    pub statements: Vec<Statement>,
    pub jobs: Vec<ScriptJob>,
    /// The indexes of the jobs, by each word of their names. A Make rule can have several targets.
    jobs_by_name: FxHashMap<String, Vec<usize>>,
    /// The indexes of the statements that set each variable. Those of a function are under `NAME()`.
    pub assignments_by_name: FxHashMap<String, Vec<usize>>,
    /// The indexes of the commands that mention each file or program name, without its directory.
    pub commands_by_word: FxHashMap<String, Vec<usize>>,
    /// The indexes of the commands that are seen to write each path.
    pub writers_by_path: FxHashMap<String, Vec<usize>>,
    pub syntax_errors: Vec<SyntaxError>,
    /// The offset in bytes of the YAML document that is being read.
    document_start: usize,
    /// The shell function that is being read.
    function: Option<OpenFunction>,
    /// The only variable whose values are kept, if not all are.
    wanted: Option<String>,
    is_script: bool,
    size: usize,
}

impl ScriptOutline {
    /// Builds the outline of `text`, in the format that the path `file` suggests. `is_script` says whether the file has
    /// commands, and not only settings.
    pub(super) fn of(file: &str, text: &str, is_script: bool) -> Self {
        let mut outline = Self { is_script, ..Self::default() };
        let is_posix = !matches!(file.rsplit('.').next(), Some("ps1" | "bat" | "cmd"));
        match detect_script_format(file) {
            Some(ScriptFormat::Shell) if is_script && is_posix => {
                outline.add_possible_script(text, &StatementScope::default());
            }
            Some(ScriptFormat::Yaml) if is_script => outline.add_yaml_file(file, text),
            Some(kind @ (ScriptFormat::Make | ScriptFormat::Just)) => {
                outline.add_makefile(kind, text);
            }
            _ => outline.add_lines(text, &StatementScope::default()),
        }

        // The outline is incomplete, so start again. The default is not a script, so this only finds assignments.
        if outline.exceeds_size_limit() {
            outline = Self::default();
            outline.add_lines(text, &StatementScope::default());
        }
        outline
    }

    /// Returns the outline of a file of settings with only the values of one variable.
    pub(super) fn of_name(text: &str, name: &str) -> Self {
        let mut outline = Self { wanted: Some(name.to_owned()), ..Self::default() };
        outline.add_settings(text, &StatementScope::default());
        outline
    }

    /// Whether another outline gives a variable the same values, under the same conditions.
    pub(super) fn agrees_on(&self, name: &str, other: &Self) -> bool {
        let [own, others] = [self, other].map(|outline| {
            outline
                .statements_at(outline.assignments_by_name.get(name))
                .map(|it| (&it.text, it.scope.conditions_hash))
        });
        own.eq(others)
    }

    /// Returns the statements with these indexes.
    pub(super) fn statements_at<'a>(
        &'a self,
        indexes: Option<&'a Vec<usize>>,
    ) -> impl Iterator<Item = &'a Statement> {
        indexes.into_iter().flatten().map(|it| &self.statements[*it])
    }

    /// Returns the jobs or targets that a text names.
    pub(super) fn jobs_named_in<'a>(&'a self, text: &str) -> impl Iterator<Item = &'a ScriptJob> {
        let names = text.split([' ', '\t', '\n', '"', '\'']).chain(words(text).map(|(_, it)| it));
        names.filter_map(|it| self.jobs_by_name.get(it)).flatten().map(|it| &self.jobs[*it])
    }

    fn exceeds_size_limit(&self) -> bool {
        self.is_script && self.size > MAX_SIZE
    }

    /// Adds the statements of a Makefile or a justfile.
    ///
    /// A *statement* is an assignment or a command whose edit might affect a deploy. Those of a recipe get the scope of
    /// its target, so that an edit of `test:` does not count for `make deploy`. The other lines apply to all targets.
    fn add_makefile(&mut self, kind: ScriptFormat, text: &str) {
        // First add the recipes. Lines that belong to a target are blanked, so that only global lines remain.
        let mut global_lines: Vec<_> = text.lines().collect();
        let mut scope_by_target = FxHashMap::default();
        for recipe in recipes(kind, text) {
            for (line_number, command) in &recipe.commands {
                let line_count = command.lines().count();
                for line in global_lines.iter_mut().skip(line_number - 1).take(line_count) {
                    *line = "";
                }
            }

            let target = recipe.targets.split(' ').next().unwrap_or_default();
            scope_by_target.insert(target.to_owned(), self.add_recipe(kind, target, &recipe));
        }

        // The header of a target can set variables for that target alone, as in `deploy: export TAG = 1`.
        for line in global_lines.iter_mut().filter(|line| line.contains(':')) {
            let Some((first_word, rest)) = line.split_once([':', ' ']) else { continue };
            let Some(scope) = scope_by_target.get(first_word) else { continue };
            // `deploy := yes` is not a header. It sets a global variable that has the same name as a target.
            let is_global_assignment = rest.trim_start_matches([' ', ':', '?']).starts_with('=');
            if is_global_assignment {
                continue;
            }

            if kind == ScriptFormat::Just {
                // `deploy $TAG="1":` declares an exported parameter. With its `$`, it would look like a use of `TAG`.
                self.add_assignments_in(&rest.replace('$', ""), scope);
            } else {
                self.add_assignments_in(rest, scope);
            }
            *line = "";
        }

        self.add_lines(&global_lines.join("\n"), &StatementScope::default());
    }

    /// Adds one rule of a Makefile or a justfile as a job, and returns the scope of its commands. `target` is the
    /// first of the rule's targets.
    fn add_recipe(
        &mut self,
        kind: ScriptFormat,
        target: &str,
        recipe: &MakeRule,
    ) -> StatementScope {
        /// The start of a rule without commands, so that no line of the file is attributed to that rule.
        const AFTER_LAST_LINE: usize = usize::MAX;
        /// The shell's command that does nothing.
        const NO_OP: &str = ":";

        // A rule for `deploy-%` or `$(STACKS)` cannot be looked up by name, so it applies to all jobs.
        let scope = if recipe.targets.contains(['%', '$']) {
            StatementScope::default()
        } else {
            let first_line = recipe.commands.first().map_or(AFTER_LAST_LINE, |(line, _)| *line);
            self.add_job(&recipe.targets, first_line, text_naming_prerequisites(recipe))
        };

        // The header `out.yml: site.conf` says that `out.yml` is made from `site.conf`. Record that as if it were the
        // command `: site.conf > out.yml`, which only reads its argument.
        let header = ParsedCommand::synthetic(NO_OP, &recipe.needs, Some(&recipe.targets));
        let header_text = format!("{} > {}", recipe.needs, recipe.targets);
        self.add_command(header_text, vec![header], FileUse::Reads, &scope);

        let script = shell_script_of(kind, target, recipe);
        // A syntax error is reported at its line in the file, and not in `script`.
        let position_in_file = |script_line: usize| {
            let mut file_lines = recipe
                .commands
                .iter()
                .flat_map(|(first, command)| *first..first + command.lines().count());
            SyntaxErrorPosition::Line(file_lines.nth(script_line).unwrap_or(1))
        };
        self.add_checked_script(
            &yaml::normalize_template_expressions(&script),
            &scope,
            position_in_file,
        );
        scope
    }

    /// Adds a job or a target, and returns its scope.
    fn add_job(&mut self, name: &str, line: usize, prerequisites: String) -> StatementScope {
        let name: Arc<str> = name.trim().into();
        for word in name.split_whitespace() {
            let indexes = self.jobs_by_name.entry(word.to_owned()).or_default();
            if indexes.len() < MAX_RULES {
                indexes.push(self.jobs.len());
            }
        }
        self.jobs.push(ScriptJob { name: Arc::clone(&name), line, prerequisites });
        StatementScope { job: Some(name), ..StatementScope::default() }
    }

    /// Adds an assignment to the variable `name`. `text` is its value, and can start with the operator, as in `=1`.
    fn add_assignment(&mut self, name: &str, text: String, scope: &StatementScope) {
        // In a settings file, a value refers to files only if it runs a command, as in `TAG=$(cat VERSION)`.
        let has_substitution = text.starts_with('=') && (text.contains("$(") || text.contains('`'));
        let paths = if self.is_script || has_substitution { paths(&text) } else { Vec::new() };
        self.assignments_by_name.entry(name.to_owned()).or_default().push(self.statements.len());
        let commands =
            if paths.is_empty() { Vec::new() } else { ParsedCommand::substituted_in(&text) };
        self.push_statement(text, commands, paths, FileUse::Assignment, scope);
    }

    /// Adds a shell pipeline as one statement, and indexes it by the words that it mentions, the files that it writes
    /// and the function that contains it. `text` is the whole pipeline, and `stages` are its parsed commands.
    fn add_command(
        &mut self,
        text: String,
        stages: Vec<ParsedCommand>,
        file_use: FileUse,
        scope: &StatementScope,
    ) {
        // `echo "Edit live.env first"` does not use the file that it mentions.
        let is_message = matches!(&stages[..], [only] if only.is_message());
        let possible_paths = if is_message { Vec::new() } else { paths(&text) };

        // `bin/render conf/site.conf` is listed under `render` and `site.conf`, once even if a word is repeated.
        let statement_index = self.statements.len();
        for word in &possible_paths {
            let indexes = self.commands_by_word.entry(path::name(word).to_owned()).or_default();
            if indexes.last() != Some(&statement_index) {
                indexes.push(statement_index);
            }
        }
        for output in stages.iter().flat_map(ParsedCommand::written_paths) {
            self.writers_by_path.entry(output).or_default().push(statement_index);
        }
        // `TAG=$(version)` depends on every command in the function `version`, so these count as assignments to a
        // variable called `version()`.
        if let Some(function) = &scope.function {
            self.assignments_by_name
                .entry(format!("{function}()"))
                .or_default()
                .push(statement_index);
        }

        // Moving a command into an `if` does not change what it produces, so that must not count as an edit of it.
        let unconditional = StatementScope { conditions_hash: NO_CONDITIONS, ..scope.clone() };
        self.push_statement(text, stages, possible_paths, file_use, &unconditional);
    }

    /// Appends an assignment or a command, and counts its memory toward [`MAX_SIZE`]. Its `on_failure` and `lifetime`
    /// start with defaults, which the code that reads a shell script can refine.
    fn push_statement(
        &mut self,
        text: String,
        commands: Vec<ParsedCommand>,
        paths: Vec<String>,
        file_use: FileUse,
        scope: &StatementScope,
    ) {
        self.size += text.len() + size_of::<Statement>();
        let scope = scope.clone();
        self.statements.push(Statement {
            scope,
            file_use,
            text,
            commands,
            on_failure: OnFailure::Unhandled,
            lifetime: Lifetime::Unlimited,
            paths,
        });
    }
}

/// Returns the script that the shell receives when Make or just runs `recipe` for `target`.
fn shell_script_of(kind: ScriptFormat, target: &str, recipe: &MakeRule) -> String {
    /// Each `$@` becomes a copy of the target, so a huge target name would multiply the size of the script.
    const MAX_TARGET_BYTES: usize = 256;
    /// The prefixes that Make removes before it passes a line to the shell, as in `@echo done`.
    const LINE_PREFIXES: [char; 3] = ['@', '-', '+'];

    let mut script = String::new();
    for (_, command) in &recipe.commands {
        script.extend([command.trim_start().trim_start_matches(LINE_PREFIXES), "\n"]);
    }
    if kind == ScriptFormat::Make && target.len() < MAX_TARGET_BYTES {
        script = script.replace("$@", target).replace("$$", "$");
    }
    script
}

/// Returns a text that names the other targets that `recipe` runs. For `deploy: test` with the command
/// `$(MAKE) build`, the text is `test $(MAKE) build`.
fn text_naming_prerequisites(recipe: &MakeRule) -> String {
    let mut text = recipe.needs.clone();
    for (_, command) in &recipe.commands {
        if command.contains("MAKE") {
            text.extend([" ", command]);
        }
    }
    text
}
