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
use swarm_plan_lint::deploy_tools::shell_file::unquoted;

use crate::change::indirect_inputs::outline::command::{
    ParsedCommand, deploy_start, has_docker_command, is_read_only_program, simple,
};
use crate::change::indirect_inputs::outline::syntax_error::{
    SyntaxError, SyntaxErrorPosition, line_index,
};
use crate::change::indirect_inputs::outline::{FileUse, OnFailure, ScriptOutline, StatementScope};
use crate::repository::discovery::base::path;
use crate::repository::discovery::interpreting::programs::{ProgramAction, only_reads};

/// The maximum nesting of scripts in strings, as in `ssh manager "sh -c '…'"`.
const MAX_DEPTH: usize = 4;

/// The most characters of a block's redirections that each of its commands repeats.
const MAX_REDIRECTIONS: usize = 256;
/// The most bytes of a pipeline whose commands are added to each statement of a block in it.
const MAX_CONSUMERS: usize = 1024;

/// The program that a pipeline stage runs, after wrappers such as `sudo`.
struct ProgramCall<'a> {
    /// The name of the program, without its directory.
    program: &'a str,
    arguments: &'a [String],
    target: WrapperTarget,
}

impl<'a> ProgramCall<'a> {
    /// Finds the call in `stage`. `has_substitution` says whether the pipeline contains `$(…)`.
    fn of(stage: &'a SimpleCommand, has_substitution: bool) -> Self {
        let unwrapped = without_wrappers(&stage.words);
        let env_wrapper = unwrapped.wrappers.iter().find(|it| exports_arguments(it.name));
        let program_index = match env_wrapper {
            // In `env $(cat .env) docker …`, `env` counts as the program, so that `.env` is seen to supply variables.
            Some(env) if has_substitution => env.words.start,
            _ => unwrapped.start,
        };
        let words = &stage.words[program_index..];
        Self {
            program: words.first().map_or("", |it| path::name(unquoted(it))),
            arguments: words.get(1..).unwrap_or_default(),
            target: unwrapped.target,
        }
    }

    /// Classifies how the call uses its files. `exports_output` says that the call's output becomes variables.
    fn file_use(&self, exports_output: bool) -> FileUse {
        let use_by_program = || classify_file_use(self.program, self.arguments, exports_output);
        match self.target {
            // `bash -n deploy.sh` and `command -v render` run nothing.
            WrapperTarget::Nothing => FileUse::Reads,
            // The script in `eval "$(sh vars.sh)"` can print any variable.
            WrapperTarget::ScriptFile if exports_output => FileUse::GeneratesVariables,
            // `sh render.sh` counts at least as an unknown program, even without arguments.
            WrapperTarget::ScriptFile => use_by_program().max(FileUse::UnknownProgram),
            _ => use_by_program(),
        }
    }
}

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
    ///
    /// Each becomes a statement of the outline, which is a flat list. Its `scope` records the function and the
    /// conditions around it, so that moving `TAG=1` into an `if` counts as an edit.
    fn add_block(&mut self, commands: &[ShellCommand], scope: &StatementScope) {
        for command in commands {
            let start = self.statements.len();
            match command {
                ShellCommand::Simple(only) => self.add_simple_pipeline(&[only], scope),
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
                    self.record_variable(name, start, scope);
                    self.add_block(body, scope);
                }
                ShellCommand::While { head, body } => {
                    self.add_block(head, scope);
                    self.add_block(body, scope);
                }
                ShellCommand::Group { body, is_subshell } => {
                    self.add_block(body, scope);
                    if *is_subshell {
                        self.end_subshell(start);
                    }
                }
                ShellCommand::Function { name, body } => {
                    let function = Some(name.as_str().into());
                    let scope = StatementScope { function, ..scope.clone() };
                    self.in_function(&scope, |outline| outline.add_block(body, &scope));
                }
                ShellCommand::Redirected(inner, redirects) => {
                    self.add_redirected_block(inner, redirects, scope);
                }
            }
        }
    }

    /// Adds a block such as `{ a; b; } > out.yml`, so that both `a` and `b` count as writing `out.yml`.
    fn add_redirected_block(
        &mut self,
        block: &ShellCommand,
        redirects: &[Redirect],
        scope: &StatementScope,
    ) {
        // `> out.yml` becomes an extra pipeline stage, without a program, after each command of the block.
        let mut last_stage = ParsedCommand::default();
        last_stage.redirect(redirects);
        let scope = redirected_scope(scope, &redirects_text(redirects), vec![last_stage]);
        self.add_block(from_ref(block), &scope);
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
    /// `arms` has the condition and the body of the `if` and of each `elif`. `otherwise` is the `else` body.
    fn add_branches(
        &mut self,
        arms: &[(Vec<ShellCommand>, Vec<ShellCommand>)],
        otherwise: &[ShellCommand],
        scope: &StatementScope,
    ) {
        let mut scope = scope.clone();
        let has_single_condition = arms.len() == 1;
        for (condition, body) in arms {
            // In `. ./.env || true`, the parser makes `true` an arm without a condition. `. ./.env` is then the
            // previous statement.
            let depends_on_previous = condition.is_empty();
            if depends_on_previous
                && ignores_failure(body)
                && let Some(previous) = self.statements.last_mut()
            {
                previous.on_failure = OnFailure::Continues;
            }

            let first_test = self.statements.len();
            self.add_block(condition, &scope);
            let tests = &mut self.statements[first_test..];

            // `if [ ! -f .env ]; then exit 1; fi` makes `.env` required. With an `elif`, no single test decides whether
            // the script exits, so none is marked.
            let is_precondition =
                has_single_condition && (exits_with_error(body) || exits_with_error(otherwise));
            for test in tests {
                if is_precondition {
                    test.on_failure = OnFailure::Exits;
                }
                // Conditions accumulate, because an `elif` or `else` body also depends on all earlier tests.
                scope = scope.with_condition(&test.text);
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

        let start = self.statements.len();
        let mut strongest_file_use = FileUse::Reads;
        let mut stages_without_scripts = Vec::new();
        for stage in stages {
            let call = ProgramCall::of(stage, has_substitution);
            strongest_file_use = strongest_file_use.max(call.file_use(exports_output));

            // `read -r TAG < VERSION` assigns a variable without `=`.
            if call.program == "read" {
                self.add_read_variables(call.arguments, &text, scope);
            }
            stages_without_scripts.push(self.extract_inline_scripts(stage, call.program, scope));
            self.record_variables(stage, start, scope);
        }
        self.add_pipeline_statement(&stages_without_scripts, strongest_file_use, scope);
        // The variables that `ssh manager 'TAG=1; ./up.sh'` sets end with the remote shell.
        if matches!(stages, [only] if has_script_for_other_shell(only)) {
            self.end_subshell(start);
        }
    }

    /// Adds one statement for `stages` and the commands that receive the output of the enclosing block. In
    /// `{ a | b; } | tee out.yml`, the stages `a` and `b` give the statement `a | b | tee out.yml`.
    fn add_pipeline_statement(
        &mut self,
        stages: &[SimpleCommand],
        file_use: FileUse,
        scope: &StatementScope,
    ) {
        let text = pipeline_text(&stages.iter().collect::<Vec<_>>()) + &scope.redirections;
        let own_commands = stages.iter().map(ParsedCommand::of);
        let commands = own_commands.chain(scope.block_consumers.iter().cloned()).collect();
        self.add_command(text, commands, file_use, scope);
    }

    /// Adds the variables that the command `read NAME…` sets. The start of its `pipeline` stands for their value.
    fn add_read_variables(&mut self, arguments: &[String], pipeline: &str, scope: &StatementScope) {
        const MAX_NAMES: usize = 16;

        for name in arguments.iter().take(MAX_NAMES) {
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
            has_several_words(text)
                && (starts_shell || (may_run_arguments && has_docker_command(text)))
        };
        let inline_scope = scope_launched_by(command, scope);

        let mut outer_command = SimpleCommand::default();
        let mut previous_word = "";
        for word in &command.words {
            let text = unquoted(word);
            let is_quoted = text != word;
            if let Some(script) = substituted_script(text)
                && exports_arguments(program)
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
                let is_build_argument =
                    previous_word == "--build-arg" || word.starts_with("--build-arg");
                if !is_build_argument {
                    self.add_assignments_in(text, scope);
                }
                outer_command.words.push(word.clone());
            }
            previous_word = word;
        }

        for redirect in &command.redirects {
            if let Redirect::Here { text, .. } = redirect {
                // A here-document is a script if a shell reads it (`ssh manager <<END`) or if it deploys a stack.
                let is_shell_input = starts_shell && has_several_words(text);
                if is_shell_input || has_deploy_command(text) {
                    self.add_possible_script(&text.replace("\\$", "$"), &inline_scope);
                    continue;
                }
                // Any other here-document is data that can contain assignments, as in `cat > .env <<END`.
                self.add_settings(text, scope);
            }
            outer_command.redirects.push(redirect.clone());
        }
        outer_command
    }
}

/// Returns the scope for the inline scripts of `command`. The scope records the launcher, so that replacing
/// `ssh staging "./up.sh 3"` with `ssh live "./up.sh 3"` counts as an edit of the call to `up.sh`.
fn scope_launched_by(command: &SimpleCommand, scope: &StatementScope) -> StatementScope {
    // An argument of several words might be the script itself.
    let launcher_words: Vec<_> = command.words.iter().filter(|it| !has_several_words(it)).collect();
    StatementScope {
        launcher_hash: FxBuildHasher.hash_one((scope.launcher_hash, launcher_words)),
        ..scope.clone()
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
    word.strip_prefix(['$', '<'])?.strip_circumfix('(', ')')
}

fn has_several_words(text: &str) -> bool {
    text.contains(' ')
}

/// Whether `text` contains a command such as `docker stack deploy`.
fn has_deploy_command(text: &str) -> bool {
    let words: Vec<_> = text.split_whitespace().collect();
    deploy_start(&words).is_some()
}

/// Whether a program turns its arguments into variables, as `export`, `env` and `source` do.
fn exports_arguments(program: &str) -> bool {
    ProgramAction::of(program) == ProgramAction::Exports
}

/// Whether a word names a program that takes a script as an argument or as its input.
fn runs_script(word: &str) -> bool {
    word == "eval"
        || without_wrappers(&[word]).target == WrapperTarget::Input
        || ProgramAction::of(path::name(word)) == ProgramAction::RunsRemotely
}

/// Whether a command passes a script to another shell as an argument, as in `sh -c '…'` and `ssh manager '…'`. A
/// here-document does not count, because it can be data, as in `ssh manager tee .env <<END`.
fn has_script_for_other_shell(command: &SimpleCommand) -> bool {
    command.words.first().is_some_and(|it| it != "eval" && runs_script(it))
        && !command.redirects.iter().any(|it| matches!(it, Redirect::Here { .. }))
}

/// Classifies how a program uses the files among its arguments. `exports_output` says that its output becomes
/// variables, as it does inside `export $(…)`. Each variant of [`FileUse`] has an example.
fn classify_file_use(program: &str, arguments: &[String], exports_output: bool) -> FileUse {
    // `pip install x` gets a package instead of a file, and `TAG := 1` is an assignment in another language.
    let may_get_files = arguments.first().is_some_and(|it| it != "install" && !it.ends_with('='));
    let is_unknown_program =
        may_get_files && !exports_arguments(program) && !only_reads(program, arguments);
    if !is_unknown_program {
        return if exports_output { FileUse::LoadsVariables } else { FileUse::Reads };
    }

    // A wrapper can add variables, as in `with-settings live.conf -- docker stack deploy`. If its own arguments have no
    // letters, as in `retry 3 docker stack deploy`, they name nothing to take variables from.
    let docker_index = arguments.windows(2).position(|it| it == ["docker", "stack"]);
    let is_wrapper =
        docker_index.is_some_and(|index| arguments[..index].concat().contains(char::is_alphabetic));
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
    let stages = stages.iter().map(|it| it.words.join(" ") + &redirects_text(&it.redirects));
    stages.collect::<Vec<_>>().join(" | ")
}

fn redirects_text(redirects: &[Redirect]) -> String {
    let pieces = redirects.iter().flat_map(|it| match it {
        Redirect::From(text) | Redirect::Here { text, .. } => [" < ", text],
        Redirect::To(file) | Redirect::Append(file) => [" > ", file],
        Redirect::Other => ["", ""],
    });
    pieces.collect()
}
