//! Flattens the syntax tree of a shell script.

use std::hash::BuildHasher;
use std::slice::from_ref;

use rustc_hash::FxBuildHasher;
use swarm_plan_core::shell::command::{Command, Redirect, Simple};
use swarm_plan_core::shell::{Target, parse, without_wrappers};

use crate::change::reach::outline::command::{
    ParsedCommand, deploy_start, has_docker_command, simple, unquoted,
};
use crate::change::reach::outline::syntax_error::{Position, SyntaxError, line_index};
use crate::change::reach::outline::{Effect, OnFailure, Outline, Scope};
use crate::repository::discovery::path;
use crate::repository::discovery::programs::{Action, only_reads};

/// The most scripts within the strings of each other.
const MAX_DEPTH: usize = 4;

/// The most characters of a block's redirections that each of its commands repeats.
const MAX_REDIRECTIONS: usize = 256;
/// The most bytes of a pipeline whose commands are added to each statement of a block in it.
const MAX_CONSUMERS: usize = 1024;

impl Outline {
    /// Adds a text that a shell certainly runs. `locate` takes the zero-based line of its syntax error, if it has one.
    pub(super) fn run(
        &mut self,
        text: &str,
        scope: &Scope,
        locate: impl FnOnce(usize) -> Position,
    ) {
        if let Some(offset) = self.add_parsed(text, scope) {
            let position = locate(line_index(text, offset));
            self.refused.push(SyntaxError { part: scope.part.clone(), position });
        }
    }

    /// Adds a text that may be a script.
    pub(super) fn script(&mut self, text: &str, scope: &Scope) {
        self.add_parsed(text, scope);
    }

    /// Returns the offset of the first syntax error.
    fn add_parsed(&mut self, text: &str, scope: &Scope) -> Option<usize> {
        if scope.depth >= MAX_DEPTH || self.is_full() {
            return None;
        }

        let script = parse(text);
        self.block(&script.commands, &Scope { depth: scope.depth + 1, ..scope.clone() });
        script.error
    }

    /// Adds the commands of a block, including those nested in conditions, loops and functions.
    fn block(&mut self, commands: &[Command], scope: &Scope) {
        for command in commands {
            match command {
                Command::Simple(it) => self.stages(&[it], scope),
                Command::Pipe(stages) => self.pipe(stages, scope),
                Command::If { arms, otherwise } => self.branches(arms, otherwise, scope),
                Command::Case { word, arms } => {
                    let scope = scope.under(word);
                    for (patterns, body) in arms {
                        self.block(body, &scope.under(patterns));
                    }
                }
                Command::For { name, words, body } => {
                    self.value(name, words.join(" "), scope);
                    self.block(body, scope);
                }
                Command::While { head, body } => {
                    self.block(head, scope);
                    self.block(body, scope);
                }
                Command::Group { body, .. } => self.block(body, scope),
                Command::Function { name, body } => {
                    let function = Some(name.as_str().into());
                    self.block(body, &Scope { function, ..scope.clone() });
                }
                Command::Redirected(inner, redirects) => {
                    let mut block = ParsedCommand::default();
                    block.redirect(redirects);
                    self.block(
                        from_ref(inner),
                        &redirected(scope, &redirections(redirects), vec![block]),
                    );
                }
            }
        }
    }

    /// Adds the simple stages of a pipeline as one statement, and then each block as if it were piped into them.
    fn pipe(&mut self, stages: &[Command], scope: &Scope) {
        let simple: Vec<_> = stages.iter().filter_map(simple).collect();
        self.stages(&simple, scope);

        let consumers = simple.iter().copied().map(ParsedCommand::of).collect();
        let scope = redirected(scope, &format!(" | {}", written(&simple)), consumers);
        for block in stages.iter().filter(|it| !matches!(it, Command::Simple(_))) {
            self.block(from_ref(block), &scope);
        }
    }

    /// Adds an `if`. Each body depends on its own condition and on all earlier ones.
    fn branches(
        &mut self,
        arms: &[(Vec<Command>, Vec<Command>)],
        otherwise: &[Command],
        scope: &Scope,
    ) {
        let mut scope = scope.clone();
        for (head, body) in arms {
            // The parser gives `a || b` as `a`, followed by a branch without a condition.
            if head.is_empty()
                && ignores_failure(body)
                && let Some(previous) = self.statements.last_mut()
            {
                previous.on_failure = OnFailure::Continues;
            }

            let start = self.statements.len();
            self.block(head, &scope);
            let is_precondition =
                arms.len() == 1 && (exits_with_error(body) || exits_with_error(otherwise));
            for condition in &mut self.statements[start..] {
                if is_precondition {
                    condition.on_failure = OnFailure::Exits;
                }
                scope = scope.under(&condition.text);
            }
            self.block(body, &scope);
        }
        self.block(otherwise, &scope.under("else"));
    }

    /// Adds a pipeline, and the values and scripts among its words.
    fn stages(&mut self, stages: &[&Simple], scope: &Scope) {
        let mut effect = Effect::Reads;
        let mut stripped = Vec::new();
        let text = written(stages) + &scope.redirections;
        // As in `cat .env >> $GITHUB_ENV`.
        let exports_output = text.contains("GITHUB_ENV") && !text.contains('=');
        let is_exported = scope.is_exported || exports_output;

        for stage in stages {
            let command = without_wrappers(&stage.words);
            // The arguments of `env` can be the output of a command.
            let exporter =
                command.wrappers.iter().find(|it| Action::of(it.name) == Action::Exports);
            let start = match exporter {
                Some(it) if text.contains("$(") => it.words.start,
                _ => command.start,
            };
            let words = &stage.words[start..];
            let program = words.first().map_or("", |it| path::name(unquoted(it)));

            if command.target != Target::Nothing {
                let arguments = words.get(1..).unwrap_or_default();
                effect = effect.max(effect_of(program, arguments, is_exported));
            }
            if command.target == Target::ScriptFile {
                effect = effect.max(if is_exported { Effect::Provides } else { Effect::Unknown });
            }

            if program == "read" {
                self.read_variables(words, &text, scope);
            }
            stripped.push(self.without_scripts(stage, program, scope));
        }

        let stripped: Vec<_> = stripped.iter().collect();
        let own = stripped.iter().copied().map(ParsedCommand::of);
        let commands = own.chain(scope.consumers.iter().cloned()).collect();
        self.command(written(&stripped) + &scope.redirections, commands, effect, scope);
    }

    /// Adds the variables that the command `read NAME…` sets. The start of its `pipeline` stands for their value.
    fn read_variables(&mut self, words: &[String], pipeline: &str, scope: &Scope) {
        const MAX_NAMES: usize = 16;

        for name in words.iter().skip(1).take(MAX_NAMES) {
            self.value(name, format!("({pipeline:.1024})"), scope);
        }
    }

    /// Adds the values and the scripts in a command. Returns the command without those scripts.
    fn without_scripts(&mut self, command: &Simple, program: &str, scope: &Scope) -> Simple {
        let has_shell = command.words.iter().any(|it| runs_script(it));
        let only_prints = only_reads(program, &[""]);
        let runs_docker = |text: &str| !only_prints && has_docker_command(text);
        let is_script = |text: &str| text.contains(' ') && (has_shell || runs_docker(text));

        let outer_words: Vec<_> = command.words.iter().filter(|word| !word.contains(' ')).collect();
        let launched = Scope {
            launchers: FxBuildHasher.hash_one((scope.launchers, outer_words)),
            ..scope.clone()
        };

        let mut rest = Simple::default();
        let mut previous = "";
        for word in &command.words {
            let text = unquoted(word);
            let is_quoted = text != word;
            if let Some(script) = substituted_script(text)
                && Action::of(program) == Action::Exports
            {
                self.script(script, &Scope { is_exported: true, ..scope.clone() });
            } else if is_quoted && is_script(text) {
                self.script(&text.replace("\\$", "$").replace("\\\"", "\""), &launched);
            } else {
                // A build argument is a variable of the image, and not of the deploy.
                if previous != "--build-arg" && !word.starts_with("--build-arg") {
                    self.assignments(text, scope);
                }
                rest.words.push(word.clone());
            }
            previous = word;
        }

        for redirect in &command.redirects {
            if let Redirect::Here { text, .. } = redirect {
                let is_shell_input = has_shell && is_script(text);
                let words: Vec<_> = text.split_whitespace().collect();
                if is_shell_input || deploy_start(&words).is_some() {
                    self.script(&text.replace("\\$", "$"), &launched);
                    continue;
                }
                self.settings(text, scope);
            }
            rest.redirects.push(redirect.clone());
        }
        rest
    }
}

/// Returns the scope of a block whose output goes to the `consumers`, which are written as `redirections`.
fn redirected(scope: &Scope, redirections: &str, mut consumers: Vec<ParsedCommand>) -> Scope {
    // Each statement of the block gets a copy, so a generated pipeline of any length must not be repeated.
    if redirections.len() > MAX_CONSUMERS {
        consumers.clear();
    }
    Scope {
        redirections: redirections.chars().take(MAX_REDIRECTIONS).collect(),
        consumers: consumers.into(),
        ..scope.clone()
    }
}

/// Whether a branch ends the script with an error.
fn exits_with_error(branch: &[Command]) -> bool {
    match branch.last() {
        Some(Command::Group { body, .. }) => exits_with_error(body),
        Some(Command::Simple(last)) => {
            matches!(&last.words[..], [exit, code] if exit == "exit" && code != "0")
        }
        _ => false,
    }
}

/// Whether the `b` of `a || b` at most prints a message.
fn ignores_failure(branch: &[Command]) -> bool {
    matches!(branch, [Command::Simple(only)] if matches!(ParsedCommand::of(only).program(), "true" | ":" | "echo"))
}

/// Returns the script in `$(…)` or `<(…)`.
fn substituted_script(word: &str) -> Option<&str> {
    word.strip_prefix(['$', '<'])?.strip_prefix('(')?.strip_suffix(')')
}

/// Whether a word names a program that takes a script as an argument or as its input.
fn runs_script(word: &str) -> bool {
    word == "eval"
        || without_wrappers(&[word]).target == Target::Input
        || Action::of(path::name(word)) == Action::RunsRemotely
}

fn effect_of(program: &str, arguments: &[String], is_exported: bool) -> Effect {
    let is_unknown = arguments.first().is_some_and(|it| it != "install" && !it.ends_with('='))
        && Action::of(program) != Action::Exports
        && !only_reads(program, arguments);
    if !is_unknown {
        return if is_exported { Effect::Loads } else { Effect::Reads };
    }

    let before_docker = arguments.windows(2).position(|it| it == ["docker", "stack"]);
    let is_wrapper =
        before_docker.is_some_and(|at| arguments[..at].concat().contains(char::is_alphabetic));
    let is_filter =
        matches!(Action::of(program), Action::Edits | Action::Renders | Action::SplitsWords);
    if !is_filter && (is_exported || is_wrapper) { Effect::Provides } else { Effect::Unknown }
}

/// Returns a pipeline as text, without its comments and line breaks.
fn written(stages: &[&Simple]) -> String {
    let stages = stages.iter().map(|it| it.words.join(" ") + &redirections(&it.redirects));
    stages.collect::<Vec<_>>().join(" | ")
}

fn redirections(redirects: &[Redirect]) -> String {
    let pieces = redirects.iter().flat_map(|it| match it {
        Redirect::From(text) | Redirect::Here { text, .. } => [" < ", text],
        Redirect::To(file) | Redirect::Append(file) => [" > ", file],
        Redirect::Other => ["", ""],
    });
    pieces.collect()
}
