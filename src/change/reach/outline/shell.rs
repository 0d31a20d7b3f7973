//! Flattens the syntax tree of a shell script into an outline: a list of assignments and commands that can be compared
//! between two versions of the script.
//!
//! Nothing is executed, so every branch and loop body is added once. The *scope* of a statement keeps what surrounded
//! it: the function, the conditions, and the pipes and redirections of its block.

use std::hash::BuildHasher;
use std::slice::from_ref;

use rustc_hash::FxBuildHasher;
use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{WrapperTarget, parse, without_wrappers};

use crate::change::reach::outline::command::{
    ParsedCommand, deploy_start, has_docker_command, is_read_only_program, simple, unquoted,
};
use crate::change::reach::outline::syntax_error::{SyntaxError, SyntaxErrorPosition, line_index};
use crate::change::reach::outline::{FileUse, OnFailure, ScriptOutline, StatementScope};
use crate::repository::discovery::path;
use crate::repository::discovery::programs::{ProgramAction, only_reads};

/// The maximum nesting of scripts in strings, as in `ssh manager "sh -c '…'"`.
const MAX_DEPTH: usize = 4;

/// The most characters of a block's redirections that each of its commands repeats.
const MAX_REDIRECTIONS: usize = 256;
/// The most bytes of a pipeline whose commands are added to each statement of a block in it.
const MAX_CONSUMERS: usize = 1024;

impl ScriptOutline {
    /// Adds text that a shell certainly runs, and records its first syntax error. `locate` converts a zero-based line
    /// of `text` to a position in the file.
    pub(super) fn add_checked_script(
        &mut self,
        text: &str,
        scope: &StatementScope,
        locate: impl FnOnce(usize) -> SyntaxErrorPosition,
    ) {
        if let Some(offset) = self.add_parsed(text, scope) {
            let position = locate(line_index(text, offset));
            self.syntax_errors.push(SyntaxError { job: scope.job.clone(), position });
        }
    }

    /// Adds text that might be a shell script. Syntax errors are ignored, because it might be something else.
    pub(super) fn add_possible_script(&mut self, text: &str, scope: &StatementScope) {
        self.add_parsed(text, scope);
    }

    /// Parses and adds a script. Returns the byte offset of its first syntax error.
    fn add_parsed(&mut self, text: &str, scope: &StatementScope) -> Option<usize> {
        if scope.depth >= MAX_DEPTH || self.exceeds_size_limit() {
            return None;
        }

        let script = parse(text);
        self.add_block(
            &script.commands,
            &StatementScope { depth: scope.depth + 1, ..scope.clone() },
        );
        script.error
    }

    /// Adds the commands of a block, including those nested in conditions, loops and functions.
    fn add_block(&mut self, commands: &[ShellCommand], scope: &StatementScope) {
        for command in commands {
            match command {
                ShellCommand::Simple(it) => self.add_simple_pipeline(&[it], scope),
                ShellCommand::Pipe(stages) => self.add_pipeline(stages, scope),
                ShellCommand::If { arms, otherwise } => self.add_branches(arms, otherwise, scope),
                ShellCommand::Case { word, arms } => {
                    let scope = scope.with_condition(word);
                    for (patterns, body) in arms {
                        self.add_block(body, &scope.with_condition(patterns));
                    }
                }
                ShellCommand::For { name, words, body } => {
                    // `for name in web api` counts as assigning `web api` to `name`.
                    self.add_assignment(name, words.join(" "), scope);
                    self.add_block(body, scope);
                }
                ShellCommand::While { head, body } => {
                    self.add_block(head, scope);
                    self.add_block(body, scope);
                }
                ShellCommand::Group { body, .. } => self.add_block(body, scope),
                ShellCommand::Function { name, body } => {
                    let function = Some(name.as_str().into());
                    self.add_block(body, &StatementScope { function, ..scope.clone() });
                }
                ShellCommand::Redirected(inner, redirects) => {
                    // In `{ a; b; } > out.yml`, both commands write the file. Represent the redirection as a
                    // command without words that receives the output of each one.
                    let mut consumer = ParsedCommand::default();
                    consumer.redirect(redirects);
                    let scope = redirected_scope(scope, &redirections(redirects), vec![consumer]);
                    self.add_block(from_ref(inner), &scope);
                }
            }
        }
    }

    /// Adds the simple stages of a pipeline as one statement, and then each block as if it were piped into them.
    fn add_pipeline(&mut self, stages: &[ShellCommand], scope: &StatementScope) {
        let simple: Vec<_> = stages.iter().filter_map(simple).collect();
        self.add_simple_pipeline(&simple, scope);

        let consumers = simple.iter().copied().map(ParsedCommand::of).collect();
        let scope = redirected_scope(scope, &format!(" | {}", pipeline_text(&simple)), consumers);
        for block in stages.iter().filter(|it| !matches!(it, ShellCommand::Simple(_))) {
            self.add_block(from_ref(block), &scope);
        }
    }

    /// Adds an `if` statement, or an `&&` or `||` list, which the parser represents in the same way. Also records how
    /// the script handles a failed command, which later shows whether a file is optional.
    ///
    /// `arms` has the condition (`head`) and the body of the `if` and of each `elif`. `otherwise` is the `else` body.
    fn add_branches(
        &mut self,
        arms: &[(Vec<ShellCommand>, Vec<ShellCommand>)],
        otherwise: &[ShellCommand],
        scope: &StatementScope,
    ) {
        let mut scope = scope.clone();
        for (head, body) in arms {
            // `. ./.env || true` is parsed as `. ./.env`, followed by an arm with no condition and the body `true`. So
            // it is the previous statement that is allowed to fail.
            if head.is_empty()
                && ignores_failure(body)
                && let Some(previous) = self.statements.last_mut()
            {
                previous.on_failure = OnFailure::Continues;
            }

            let head_start = self.statements.len();
            self.add_block(head, &scope);
            // `if [ ! -f .env ]; then exit 1; fi` tests for a file in order to require it.
            let is_precondition =
                arms.len() == 1 && (exits_with_error(body) || exits_with_error(otherwise));
            for condition in &mut self.statements[head_start..] {
                if is_precondition {
                    condition.on_failure = OnFailure::Exits;
                }
                // Conditions accumulate, because an `elif` or `else` body also depends on all earlier tests.
                scope = scope.with_condition(&condition.text);
            }
            self.add_block(body, &scope);
        }
        self.add_block(otherwise, &scope.with_condition("else"));
    }

    /// Adds a pipeline such as `render site.conf | tee out.yml` as one statement, classified by how it uses its files.
    /// Assignments and inline scripts among its words become statements of their own.
    fn add_simple_pipeline(&mut self, stages: &[&SimpleCommand], scope: &StatementScope) {
        let text = pipeline_text(stages) + &scope.redirections;
        // `cat .env >> $GITHUB_ENV` turns its output into variables. `echo TAG=1 >> $GITHUB_ENV` is instead handled
        // as an ordinary assignment.
        let exports_to_github = text.contains("GITHUB_ENV") && !text.contains('=');
        let exports_output = scope.exports_output || exports_to_github;
        let has_substitution = text.contains("$(");

        // File uses are ordered by how much they can influence a deploy, starting with the harmless `Reads`. The pipeline
        // gets the highest of its stages.
        let mut file_use = FileUse::Reads;
        let mut outer_stages = Vec::new();
        for stage in stages {
            // Skip wrappers such as `sudo` and `env` to find the program. But in `env $(cat .env) docker …`, treat
            // `env` as the program, so that the substitution is recognized as a source of variables.
            let unwrapped = without_wrappers(&stage.words);
            let env_wrapper = unwrapped
                .wrappers
                .iter()
                .find(|it| ProgramAction::of(it.name) == ProgramAction::Exports);
            let program_index = match env_wrapper {
                Some(env) if has_substitution => env.words.start,
                _ => unwrapped.start,
            };
            let words = &stage.words[program_index..];
            let program = words.first().map_or("", |it| path::name(unquoted(it)));
            let arguments = words.get(1..).unwrap_or_default();

            let use_by_stage = match unwrapped.target {
                // `bash -n deploy.sh` and `command -v render` run nothing.
                WrapperTarget::Nothing => FileUse::Reads,
                // The script in `eval "$(sh vars.sh)"` can print any variable.
                WrapperTarget::ScriptFile if exports_output => FileUse::GeneratesVariables,
                // `sh render.sh` counts at least as an unknown program, even without arguments.
                WrapperTarget::ScriptFile => classify_file_use(program, arguments, exports_output)
                    .max(FileUse::UnknownProgram),
                _ => classify_file_use(program, arguments, exports_output),
            };
            file_use = file_use.max(use_by_stage);

            // `read -r TAG < VERSION` assigns a variable without `=`.
            if program == "read" {
                self.add_read_variables(words, &text, scope);
            }
            outer_stages.push(self.extract_inline_scripts(stage, program, scope));
        }

        // Inside `{ …; } | tee out.yml`, the pipeline continues with the commands that consume the block's output.
        let outer_stages: Vec<_> = outer_stages.iter().collect();
        let own_commands = outer_stages.iter().copied().map(ParsedCommand::of);
        let commands = own_commands.chain(scope.block_consumers.iter().cloned()).collect();
        self.add_command(
            pipeline_text(&outer_stages) + &scope.redirections,
            commands,
            file_use,
            scope,
        );
    }

    /// Adds the variables that the command `read NAME…` sets. The start of its `pipeline` stands for their value.
    fn add_read_variables(&mut self, words: &[String], pipeline: &str, scope: &StatementScope) {
        const MAX_NAMES: usize = 16;

        for name in words.iter().skip(1).take(MAX_NAMES) {
            // The parentheses mark the value as computed by a command, like `$(…)`.
            self.add_assignment(name, format!("({pipeline:.1024})"), scope);
        }
    }

    /// Adds the inline scripts and the assignments in `command` as statements of their own, and returns the command
    /// without those scripts. For `ssh manager "cd /srv; ./up.sh"`, it adds `cd /srv` and `./up.sh`, and returns
    /// `ssh manager`. `program` is the name of the program that the command runs.
    fn extract_inline_scripts(
        &mut self,
        command: &SimpleCommand,
        program: &str,
        scope: &StatementScope,
    ) -> SimpleCommand {
        // A string of several words is a script if it is passed to `sh`, `ssh` or `eval`. It also is if it contains a
        // Docker command, as in `retry "docker pull web"`, unless a program such as `echo` treats it as data.
        let starts_shell = command.words.iter().any(|word| runs_script(word));
        let may_run_arguments = !is_read_only_program(program);
        let is_script = |text: &str| {
            text.contains(' ') && (starts_shell || (may_run_arguments && has_docker_command(text)))
        };

        // The scope of an inline script records the words that launch it, so that replacing `ssh staging` with
        // `ssh live` counts as an edit of the calls in the script.
        let launcher_words: Vec<_> =
            command.words.iter().filter(|word| !word.contains(' ')).collect();
        let inline_scope = StatementScope {
            launcher_hash: FxBuildHasher.hash_one((scope.launcher_hash, launcher_words)),
            ..scope.clone()
        };

        let mut outer_command = SimpleCommand::default();
        let mut previous_word = "";
        for word in &command.words {
            let text = unquoted(word);
            let is_quoted = text != word;
            if let Some(script) = substituted_script(text)
                && ProgramAction::of(program) == ProgramAction::Exports
            {
                // In `export $(cat .env)` and `source <(load)`, the output of the script becomes variables.
                self.add_possible_script(
                    script,
                    &StatementScope { exports_output: true, ..scope.clone() },
                );
            } else if is_quoted && is_script(text) {
                // The outer shell unescapes `\$` and `\"` before the inner one reads the script.
                let script = text.replace("\\$", "$").replace("\\\"", "\"");
                self.add_possible_script(&script, &inline_scope);
            } else {
                // `--build-arg TAG=1` sets a variable for an image build, and not for the deploy.
                if previous_word != "--build-arg" && !word.starts_with("--build-arg") {
                    self.add_assignments_in(text, scope);
                }
                outer_command.words.push(word.clone());
            }
            previous_word = word;
        }

        for redirect in &command.redirects {
            if let Redirect::Here { text, .. } = redirect {
                // A here-document is a script if a shell reads it (`ssh manager <<END`) or if it deploys a stack.
                let is_shell_input = starts_shell && is_script(text);
                let words: Vec<_> = text.split_whitespace().collect();
                let deploys_stack = || deploy_start(&words).is_some();
                if is_shell_input || deploys_stack() {
                    self.add_possible_script(&text.replace("\\$", "$"), &inline_scope);
                    continue;
                }
                // Any other one is data that can contain assignments, as in `cat > .env <<END`.
                self.add_settings(text, scope);
            }
            outer_command.redirects.push(redirect.clone());
        }
        outer_command
    }
}

/// Returns the scope of a block whose output goes to the `consumers`, which are written as `redirections`.
fn redirected_scope(
    scope: &StatementScope,
    redirections: &str,
    mut consumers: Vec<ParsedCommand>,
) -> StatementScope {
    // Each statement of the block gets a copy, so a generated pipeline of any length must not be repeated.
    if redirections.len() > MAX_CONSUMERS {
        consumers.clear();
    }
    StatementScope {
        redirections: redirections.chars().take(MAX_REDIRECTIONS).collect(),
        block_consumers: consumers.into(),
        ..scope.clone()
    }
}

/// Whether a branch ends the script with an error.
fn exits_with_error(branch: &[ShellCommand]) -> bool {
    match branch.last() {
        Some(ShellCommand::Group { body, .. }) => exits_with_error(body),
        Some(ShellCommand::Simple(last)) => {
            matches!(&last.words[..], [exit, code] if exit == "exit" && code != "0")
        }
        _ => false,
    }
}

/// Whether the `b` of `a || b` at most prints a message.
fn ignores_failure(branch: &[ShellCommand]) -> bool {
    matches!(branch, [ShellCommand::Simple(only)] if matches!(ParsedCommand::of(only).program(), "true" | ":" | "echo"))
}

/// Returns the script in `$(…)` or `<(…)`.
fn substituted_script(word: &str) -> Option<&str> {
    word.strip_prefix(['$', '<'])?.strip_prefix('(')?.strip_suffix(')')
}

/// Whether a word names a program that takes a script as an argument or as its input.
fn runs_script(word: &str) -> bool {
    word == "eval"
        || without_wrappers(&[word]).target == WrapperTarget::Input
        || ProgramAction::of(path::name(word)) == ProgramAction::RunsRemotely
}

/// Classifies how a program uses the files among its arguments. `exports_output` says that its output becomes
/// variables.
fn classify_file_use(program: &str, arguments: &[String], exports_output: bool) -> FileUse {
    // `pip install x` gets a package instead of a file, and `TAG := 1` is an assignment in another language.
    let is_unknown = arguments.first().is_some_and(|it| it != "install" && !it.ends_with('='))
        && ProgramAction::of(program) != ProgramAction::Exports
        && !only_reads(program, arguments);
    if !is_unknown {
        return if exports_output { FileUse::LoadsVariables } else { FileUse::Reads };
    }

    // A wrapper can add variables, as in `with-settings live.conf -- docker stack deploy`.
    let before_docker = arguments.windows(2).position(|it| it == ["docker", "stack"]);
    let is_wrapper =
        before_docker.is_some_and(|at| arguments[..at].concat().contains(char::is_alphabetic));
    // `sed`, `envsubst` and `xargs` only pass on the variables in their input, as in `export $(xargs < .env)`.
    let is_filter = matches!(
        ProgramAction::of(program),
        ProgramAction::Edits | ProgramAction::Renders | ProgramAction::SplitsWords
    );
    if !is_filter && (exports_output || is_wrapper) {
        FileUse::GeneratesVariables
    } else {
        FileUse::UnknownProgram
    }
}

/// Returns a pipeline as text, without its comments and line breaks.
fn pipeline_text(stages: &[&SimpleCommand]) -> String {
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
