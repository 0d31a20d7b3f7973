//! Flattens a file into a list of assignments and commands, using the same parsers as discovery.

pub(in crate::change) mod command;
mod lines;
mod shell;
pub(super) mod syntax_error;
mod yaml;

use std::hash::{BuildHasher, Hash};
use std::sync::{Arc, OnceLock};

use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::change::reach::names::{paths, words};
use crate::change::reach::outline::command::ParsedCommand;
use crate::change::reach::outline::syntax_error::{Position, SyntaxError};
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::{Recipe, path, recipes};

/// The most bytes in the statements of a script. One that grows beyond them is read line by line.
const MAX_SIZE: usize = 8 << 20;

/// The most rules of one target whose prerequisites are followed.
const MAX_RULES: usize = 64;

/// Where a statement stands.
#[derive(Clone, Debug, Default)]
pub(super) struct Scope {
    /// The name of its job or target, or `None` if it applies to all.
    pub part: Option<Arc<str>>,
    pub function: Option<Arc<str>>,
    /// A hash of the conditions around it.
    pub conditions: u64,
    /// The pipes and redirections of the block around it.
    redirections: String,
    /// The same as commands, which get the output of each statement in the block.
    consumers: Arc<[ParsedCommand]>,
    /// A hash of the commands that have it in a string, such as `ssh manager`.
    pub launchers: u64,
    /// Whether its output becomes variables.
    is_exported: bool,
    /// The number of strings around it, such as the argument of `ssh`.
    depth: usize,
}

impl Scope {
    fn under(&self, condition: impl Hash) -> Self {
        Self { conditions: FxBuildHasher.hash_one((self.conditions, condition)), ..self.clone() }
    }
}

/// The way a statement uses the files that it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Effect {
    /// It is the value of a variable.
    Value,
    Reads,
    /// Their content becomes variables.
    Loads,
    /// A program gets them that is not known only to read.
    Unknown,
    /// Such a program also provides variables: its output is exported, or it starts Docker.
    Provides,
}

/// A pipeline of commands, or a value.
#[derive(Debug)]
pub(super) struct Statement {
    pub scope: Scope,
    pub effect: Effect,
    /// What it looks like without comments and line breaks, for comparing versions and finding names.
    pub text: String,
    /// The stages of its pipeline. For a value, the commands that compute it.
    pub commands: Vec<ParsedCommand>,
    pub on_failure: OnFailure,
    /// Its words that can be paths.
    pub paths: Vec<String>,
    pub named: OnceLock<Named>,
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

/// What the paths of a statement refer to.
#[derive(Debug, Default)]
pub(super) struct Named {
    /// The files of the repository, other than those of stacks.
    pub files: Vec<String>,
    /// The paths, as they are written, that end in the name of a stack file.
    pub stacks: Vec<String>,
    /// The changed files in the directories that an unknown program gets.
    pub below: Vec<String>,
}

/// A job or a target.
#[derive(Debug)]
pub(super) struct Part {
    pub name: Arc<str>,
    /// Starts at 1.
    pub line: usize,
    /// A text that names the other parts that it uses.
    pub needs: String,
}

/// The statements of one version of a file.
#[derive(Debug, Default)]
pub(super) struct Outline {
    pub statements: Vec<Statement>,
    pub parts: Vec<Part>,
    /// The indexes of the parts, by each word of their names.
    part_names: FxHashMap<String, Vec<usize>>,
    /// The indexes of the statements that set each variable. Those of a function are under `NAME()`.
    pub values: FxHashMap<String, Vec<usize>>,
    /// The indexes of the commands that have each name of a file or a program.
    pub commands: FxHashMap<String, Vec<usize>>,
    /// The indexes of the commands that are seen to write each path.
    pub writers: FxHashMap<String, Vec<usize>>,
    pub refused: Vec<SyntaxError>,
    /// The offset in bytes of the YAML document that is being read.
    document_start: usize,
    /// The only variable whose values are kept, if not all are.
    wanted: Option<String>,
    is_script: bool,
    size: usize,
}

impl Outline {
    pub(super) fn of(file: &str, text: &str, is_script: bool) -> Self {
        let mut outline = Self { is_script, ..Self::default() };
        let is_posix = !matches!(file.rsplit('.').next(), Some("ps1" | "bat" | "cmd"));
        match kind(file) {
            Some(Kind::Shell) if is_script && is_posix => outline.script(text, &Scope::default()),
            Some(Kind::Yaml) if is_script => outline.pipeline(file, text),
            Some(kind @ (Kind::Make | Kind::Just)) => outline.targets(kind, text),
            _ => outline.lines(text, &Scope::default()),
        }

        if outline.is_full() {
            outline = Self::default();
            outline.lines(text, &Scope::default());
        }
        outline
    }

    /// Returns the outline of a file of settings with only the values of one variable.
    pub(super) fn of_name(text: &str, name: &str) -> Self {
        let mut outline = Self { wanted: Some(name.to_owned()), ..Self::default() };
        outline.settings(text, &Scope::default());
        outline
    }

    /// Whether another outline gives a variable the same values, under the same conditions.
    pub(super) fn agrees_on(&self, name: &str, other: &Self) -> bool {
        let [own, others] = [self, other].map(|outline| {
            outline.at(outline.values.get(name)).map(|it| (&it.text, it.scope.conditions))
        });
        own.eq(others)
    }

    /// Returns the statements with these indexes.
    pub(super) fn at<'a>(
        &'a self,
        indexes: Option<&'a Vec<usize>>,
    ) -> impl Iterator<Item = &'a Statement> {
        indexes.into_iter().flatten().map(|it| &self.statements[*it])
    }

    /// Returns the jobs or targets that a text names.
    pub(super) fn parts_in<'a>(&'a self, text: &str) -> impl Iterator<Item = &'a Part> {
        let names = text.split([' ', '\t', '\n', '"', '\'']).chain(words(text).map(|(_, it)| it));
        names.filter_map(|it| self.part_names.get(it)).flatten().map(|it| &self.parts[*it])
    }

    fn is_full(&self) -> bool {
        self.is_script && self.size > MAX_SIZE
    }

    /// Adds a Makefile or a justfile.
    fn targets(&mut self, kind: Kind, text: &str) {
        // Each line is cleared once it belongs to a target. The others apply to all targets.
        let mut others: Vec<_> = text.lines().collect();
        let mut scopes = FxHashMap::default();
        for recipe in recipes(kind, text) {
            for (first, command) in &recipe.commands {
                for line in others.iter_mut().skip(first - 1).take(command.lines().count()) {
                    *line = "";
                }
            }

            let target = recipe.targets.split(' ').next().unwrap_or_default();
            scopes.insert(target.to_owned(), self.recipe(kind, target, &recipe));
        }

        // The line of a target can set variables for it alone.
        for line in others.iter_mut().filter(|it| it.contains(':')) {
            if let Some((name, rest)) = line.split_once([':', ' '])
                && let Some(scope) = scopes.get(name)
                && !rest.trim_start_matches([' ', ':', '?']).starts_with('=')
            {
                // A dollar sign exports a parameter of just.
                let sign = if kind == Kind::Just { "" } else { "$" };
                self.assignments(&rest.replace('$', sign), scope);
                *line = "";
            }
        }

        self.lines(&others.join("\n"), &Scope::default());
    }

    /// Adds the commands of a rule whose first target is `target`, and returns their scope.
    fn recipe(&mut self, kind: Kind, target: &str, recipe: &Recipe) -> Scope {
        let mut script = String::new();
        let mut needs = recipe.needs.clone();
        for (_, command) in &recipe.commands {
            script.extend([command.trim_start().trim_start_matches(['@', '-', '+']), "\n"]);
            // `$(MAKE) other` runs another target, as a prerequisite does.
            if command.contains("MAKE") {
                needs.extend([" ", command]);
            }
        }
        if kind == Kind::Make && target.len() < 256 {
            script = script.replace("$@", target).replace("$$", "$");
        }

        // A pattern can stand for any target.
        let scope = if recipe.targets.contains(['%', '$']) {
            Scope::default()
        } else {
            let line = recipe.commands.first().map_or(usize::MAX, |(line, _)| *line);
            self.part(&recipe.targets, line, needs)
        };

        // The rule itself counts as a command that writes its targets from its prerequisites.
        let rule = ParsedCommand::of_step(":", &recipe.needs, Some(&recipe.targets));
        self.command(
            format!("{} > {}", recipe.needs, recipe.targets),
            vec![rule],
            Effect::Reads,
            &scope,
        );
        self.run(&yaml::with_uniform_expressions(&script), &scope, |index| {
            let commands = recipe.commands.iter();
            let mut lines = commands.flat_map(|(first, it)| *first..first + it.lines().count());
            Position::Line(lines.nth(index).unwrap_or(1))
        });
        scope
    }

    /// Adds a job or a target, and returns its scope.
    fn part(&mut self, name: &str, line: usize, needs: String) -> Scope {
        let name: Arc<str> = name.trim().into();
        for word in name.split_whitespace() {
            let indexes = self.part_names.entry(word.to_owned()).or_default();
            if indexes.len() < MAX_RULES {
                indexes.push(self.parts.len());
            }
        }
        self.parts.push(Part { name: Arc::clone(&name), line, needs });
        Scope { part: Some(name), ..Scope::default() }
    }

    fn value(&mut self, name: &str, text: String, scope: &Scope) {
        let runs = text.starts_with('=') && (text.contains("$(") || text.contains('`'));
        let paths = if self.is_script || runs { paths(&text) } else { Vec::new() };
        self.values.entry(name.to_owned()).or_default().push(self.statements.len());
        let commands =
            if paths.is_empty() { Vec::new() } else { ParsedCommand::substituted_in(&text) };
        self.push(text, commands, paths, Effect::Value, scope);
    }

    fn command(
        &mut self,
        text: String,
        commands: Vec<ParsedCommand>,
        effect: Effect,
        scope: &Scope,
    ) {
        let written: Vec<_> = commands.iter().flat_map(ParsedCommand::written_paths).collect();
        let is_message = matches!(&commands[..], [only] if only.is_message());
        let paths = if is_message { Vec::new() } else { paths(&text) };

        let index = self.statements.len();
        for word in &paths {
            let indexes = self.commands.entry(path::name(word).to_owned()).or_default();
            if indexes.last() != Some(&index) {
                indexes.push(index);
            }
        }
        for target in written {
            self.writers.entry(target).or_default().push(index);
        }
        if let Some(function) = &scope.function {
            self.values.entry(format!("{function}()")).or_default().push(index);
        }

        // Only values depend on their conditions. A step can be moved into one without changing its result.
        self.push(text, commands, paths, effect, &Scope { conditions: 0, ..scope.clone() });
    }

    fn push(
        &mut self,
        text: String,
        commands: Vec<ParsedCommand>,
        paths: Vec<String>,
        effect: Effect,
        scope: &Scope,
    ) {
        self.size += text.len() + size_of::<Statement>();
        let scope = scope.clone();
        let named = OnceLock::new();
        self.statements.push(Statement {
            scope,
            effect,
            text,
            commands,
            on_failure: OnFailure::Unhandled,
            paths,
            named,
        });
    }
}
