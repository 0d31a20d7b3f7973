//! Decides whether the scripts of a job can set variables whose names they don't show.
//!
//! `echo "TAG=$1" >> app.env` shows its name. `echo "$SETTINGS" > app.env` doesn't, which matters if the job loads that
//! file. The order of the commands and their conditions are ignored, and files are told apart only by their names. Both
//! can only add to what might be set. A function that returns `None` has met something that can set any variable.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{
    self, PieceKind, ShellPieces, WrapperTarget, is_assignment, is_shell_identifier,
    without_comment, without_wrappers,
};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::hosted_job::names::VariableNames;

/// The file whose lines become variables of the later steps.
const GITHUB_ENV: &str = "$GITHUB_ENV";

/// The most scripts and env files that are read for one job.
const MAX_FILES: usize = 32;

/// The most levels of substitutions and of scripts that call each other.
const MAX_DEPTH: usize = 8;

/// The programs that change no file's content, and print no assignments with names that the job lacks.
const QUIET: &str = ": [ [[ break cd chmod chown continue exit false ls mkdir popd pushd return rm set shift sleep \
    ssh-agent stat test true umask unset wait";

/// The harmless programs that `ProgramAction` doesn't list.
const HARMLESS: &str = "apt apt-get basename date dirname hostname id nc openssl ping pwd realpath seq uname which whoami";

/// A part of a file or a stream that can have names which the scripts lack. Known text needs no record.
#[derive(Clone)]
enum Content {
    /// That of the file with this name.
    File(String),
    Unknown,
}

/// What the scripts of a job write and load.
pub(super) struct JobCommands<'t> {
    tree: &'t Tree<'t>,
    pub(super) names: VariableNames,
    /// What becomes variables.
    loaded: Vec<Content>,
    /// What is written to each file, by its name.
    written: BTreeMap<String, Vec<Content>>,
    functions: BTreeSet<String>,
    /// The paths of the files of the repository that were read.
    read_files: BTreeSet<&'t str>,
    depth: usize,
}

impl<'t> JobCommands<'t> {
    pub(super) fn new(tree: &'t Tree<'t>) -> Self {
        Self {
            tree,
            names: VariableNames::default(),
            loaded: Vec::new(),
            written: BTreeMap::new(),
            functions: BTreeSet::new(),
            read_files: BTreeSet::new(),
            depth: 0,
        }
    }

    /// Reads the `run` of a step.
    pub(super) fn read_step(&mut self, script: &str) -> Option<()> {
        self.read_text(&without_expressions(script)).map(drop)
    }

    /// Records that an action exports the variables of the file at `path`.
    pub(super) fn load_file(&mut self, path: &str) {
        self.loaded.push(content_of_file(&without_expressions(path)));
    }

    /// Records that an action exports the variables in the lines of `text`.
    pub(super) fn load_text(&mut self, text: &str) {
        let text = without_expressions(text);
        self.names.mention(&text);
        self.loaded.extend(content_of_text(&text));
    }

    /// Returns the names of all variables that the job might set, including those in the files that it loads, as with
    /// `. ./app.env`. Returns `None` if it loads content that is unknown or can't be followed, and so might set any.
    pub(super) fn finish(mut self) -> Option<VariableNames> {
        // A job that writes an env file means it to be loaded, even if no command shows how.
        let env_files = self.written.iter().filter(|(name, _)| name.contains("env"));
        self.loaded.extend(env_files.flat_map(|(_, contents)| contents).cloned());

        let mut followed = BTreeSet::new();
        while let Some(content) = self.loaded.pop() {
            let Content::File(name) = content else { return None };
            if followed.insert(name.clone()) {
                // This adds the names in the repository's files with this name.
                let is_committed = self.read_files_named(&name)?;
                match self.written.get(&name) {
                    // What the job writes to the file is loaded too, as after `cat base.env >> app.env`.
                    Some(contents) => self.loaded.extend_from_slice(contents),
                    None if is_committed => {}
                    // Neither the repository nor a command shows what is in the file.
                    None => return None,
                }
            }
        }
        Some(self.names)
    }

    /// Reads each file of the repository with this `name` as a script. Returns whether there is one.
    fn read_files_named(&mut self, name: &str) -> Option<bool> {
        let tree = self.tree;
        let mut exists = false;
        for file in tree.files.iter().filter(|it| path::name(it) == name) {
            exists = true;
            if self.read_files.insert(file) {
                let text = read_script(tree, file).filter(|it| is_for_shell(it))?;
                (self.read_files.len() <= MAX_FILES).then_some(())?;
                self.read_text(&text)?;
            }
        }
        Some(exists)
    }

    /// Reads a script, and returns what it prints.
    fn read_text(&mut self, text: &str) -> Option<Vec<Content>> {
        let script = shell::parse(text);
        if script.error.is_some() || self.depth == MAX_DEPTH {
            return None;
        }
        text.lines().for_each(|it| self.names.mention(without_comment(it)));

        self.depth += 1;
        let output = self.read_all(&script.commands, &[]);
        self.depth -= 1;
        output
    }

    fn read_all<'c>(
        &mut self,
        commands: impl IntoIterator<Item = &'c ShellCommand>,
        input: &[Content],
    ) -> Option<Vec<Content>> {
        let mut output = Vec::new();
        for command in commands {
            output.extend(self.read_command(command, input)?);
        }
        Some(output)
    }

    /// Records what a command of any kind writes to files and loads as variables. Returns what it prints for this
    /// `input`, or `None` if it might set any variable.
    ///
    /// Conditions are not evaluated, so all branches count.
    fn read_command(&mut self, command: &ShellCommand, input: &[Content]) -> Option<Vec<Content>> {
        match command {
            ShellCommand::Simple(SimpleCommand { words, redirects, .. }) => {
                let output = self.read_words(words, &redirected_input(redirects, input))?;
                Some(self.redirect_output(redirects, output))
            }
            ShellCommand::Redirected(inner, redirects) => {
                let output = self.read_command(inner, &redirected_input(redirects, input))?;
                Some(self.redirect_output(redirects, output))
            }
            ShellCommand::Pipe(stages) => {
                stages.iter().try_fold(input.to_vec(), |piped, it| self.read_command(it, &piped))
            }
            ShellCommand::If { arms, otherwise } => {
                let arms = arms.iter().flat_map(|(head, body)| head.iter().chain(body));
                self.read_all(arms.chain(otherwise), input)
            }
            ShellCommand::Case { arms, .. } => {
                self.read_all(arms.iter().flat_map(|(_, body)| body), input)
            }
            ShellCommand::While { head, body } => self.read_all(head.iter().chain(body), input),
            ShellCommand::For { body, .. } | ShellCommand::Group { body, .. } => {
                self.read_all(body, input)
            }
            ShellCommand::Function { name, body } => {
                self.functions.insert(name.clone());
                // The body is read once for all calls, so its input is unknown. The definition itself prints nothing.
                self.read_all(body.iter(), &[Content::Unknown]).map(|_| Vec::new())
            }
        }
    }

    /// Records the files that get the `output` of a command, and returns that output.
    fn redirect_output(&mut self, redirects: &[Redirect], output: Vec<Content>) -> Vec<Content> {
        for redirect in redirects {
            if let Redirect::To(word) | Redirect::Append(word) = redirect {
                self.write(&unquoted(word), &output);
            }
        }
        output
    }

    /// Records that the file at `path` gets this content.
    fn write(&mut self, path: &str, content: &[Content]) {
        let is_for_runner = path.contains("GITHUB_") && !is_github_env(path);
        match content_of_file(path) {
            _ if is_for_runner => {}
            Content::File(name) => self.written.entry(name).or_default().extend_from_slice(content),
            // This is `$GITHUB_ENV`, or a variable that might stand for it or for any loaded file.
            Content::Unknown => self.loaded.extend_from_slice(content),
        }
    }

    /// Records what a simple command with these unexpanded `words` writes to files and loads as variables. Returns what
    /// it prints for this `input`, or `None` if it might set any variable.
    fn read_words(&mut self, words: &[String], input: &[Content]) -> Option<Vec<Content>> {
        for script in words.iter().flat_map(|it| substitutions(it)) {
            self.read_text(script)?;
        }

        // Skip assignments and wrappers, as in `TAG=1 sudo docker …`.
        let words = &words[words.iter().take_while(|it| is_assignment(it)).count()..];
        let command = without_wrappers(words);
        let [program, arguments @ ..] = &words[command.start..] else {
            // A shell without a script runs its input, as in `curl … | sh`.
            if command.target == WrapperTarget::Input {
                return None;
            }
            // `$(< app.env)` has no words, and yields its input. A wrapper alone, such as `env`, can print anything.
            return Some(if words.is_empty() { input.to_vec() } else { unknown() });
        };

        match command.target {
            // Nothing runs, as with `bash -n deploy.sh`.
            WrapperTarget::Nothing => Some(Vec::new()),
            // A script that is given as text, as in `sh -c '…'`, is not read.
            WrapperTarget::Script | WrapperTarget::Input => None,
            WrapperTarget::ScriptFile => self.call(&unquoted(program)),
            // In `env $(cat app.env) docker …`, this word supplies variables, and the program follows it.
            WrapperTarget::Program if whole_substitution(program).is_some() => {
                self.export(program)?;
                self.read_words(arguments, input)
            }
            WrapperTarget::Program => self.read_program(&unquoted(program), arguments, input),
        }
    }

    /// Records what the call of a `program` writes to files and loads as variables. Its `arguments` still have their
    /// quotes.
    ///
    /// Returns the parts of its output that could hide the names of variables, which matters if a job loads that
    /// output. Returns `None` if the call itself might set any variable, as that of an unknown program does.
    fn read_program(
        &mut self,
        program: &str,
        arguments: &[String],
        input: &[Content],
    ) -> Option<Vec<Content>> {
        let is_in = |list: &str| list.split(' ').any(|it| it == program);
        let words = arguments.iter().filter(|it| !it.starts_with('-'));
        let operands: Vec<String> = words.clone().map(|it| unquoted(it)).collect();
        let with_files = |files: &[String]| {
            files.iter().map(|it| content_of_file(it)).chain(input.iter().cloned()).collect()
        };

        match program {
            // The body of a function was read at its definition.
            _ if self.functions.contains(program) => Some(unknown()),
            // Programs such as `cd` and `mkdir` are assumed to change no file's content, and to print no unknown names.
            _ if is_in(QUIET) => Some(Vec::new()),
            _ if program.contains('/') => self.call(program),
            "echo" => Some(content_of_text(&operands.join(" "))),
            // A `%s` can stand for any text, just as a variable can.
            "printf" => Some(content_of_text(&operands.first()?.replace('%', "$"))),
            "cat" | "sort" | "uniq" => Some(with_files(&operands)),
            // The first operand is taken for the pattern.
            "grep" | "egrep" => Some(with_files(operands.get(1..)?)),
            // An operand of `xargs` can be a command, which is not followed.
            "xargs" => operands.is_empty().then(|| input.to_vec()),
            "tee" | "touch" => {
                let content = if program == "tee" { input } else { &[] };
                for file in &operands {
                    self.write(file, content);
                }
                Some(content.to_vec())
            }
            "." | "source" => {
                self.loaded.push(content_of_file(operands.first()?));
                Some(unknown())
            }
            "declare" | "eval" | "export" | "local" | "readonly" => {
                for word in words {
                    self.export(word)?;
                }
                Some(unknown())
            }
            // Assume that these run no code of the repository. They may write any file that they get, as in
            // `--out=a.env`.
            _ if is_in(HARMLESS) || only_changes_named_files(program, &operands) => {
                for word in arguments.iter().map(|it| unquoted(it)) {
                    let path = word.rsplit('=').next().unwrap_or_default();
                    // Except for `$GITHUB_ENV`, a name with a variable, such as `"$TOKEN"`, is not taken for a file.
                    if is_github_env(path) || !has_expansion(path::name(path)) {
                        self.write(path, &unknown());
                    }
                }
                Some(unknown())
            }
            _ => None,
        }
    }

    /// Reads the script of the repository that a command starts.
    fn call(&mut self, script: &str) -> Option<Vec<Content>> {
        self.read_files_named(path::name(script))?.then(unknown)
    }

    /// Reads an argument of a command such as `export`.
    fn export(&mut self, word: &str) -> Option<()> {
        if let Some(script) = whole_substitution(word) {
            let printed = self.read_text(script)?;
            self.loaded.extend(printed);
            return Some(());
        }
        unquoted(word).split('=').next().is_some_and(is_shell_identifier).then_some(())
    }
}

fn unknown() -> Vec<Content> {
    vec![Content::Unknown]
}

/// Whether a program, such as `sed` or `cp`, is assumed to run no code of the repository, and to write only the files
/// that its arguments name.
fn only_changes_named_files(program: &str, operands: &[String]) -> bool {
    match ProgramAction::of(program) {
        // A container can run the deploy with other variables, or write to a mounted directory.
        ProgramAction::Docker => operands.iter().all(|it| it != "run" && it != "exec"),
        ProgramAction::Reads
        | ProgramAction::Passes
        | ProgramAction::Selects
        | ProgramAction::Recodes
        | ProgramAction::Copies(_)
        | ProgramAction::Edits
        | ProgramAction::Queries
        | ProgramAction::Renders
        | ProgramAction::RunsRemotely => true,
        _ => false,
    }
}

/// Returns the input of a command after its `redirects`.
fn redirected_input(redirects: &[Redirect], piped: &[Content]) -> Vec<Content> {
    let mut input = piped.to_vec();
    for redirect in redirects {
        match redirect {
            Redirect::From(word) => input.push(content_of_file(&unquoted(word))),
            Redirect::Here { text, .. } => input.extend(content_of_text(text)),
            Redirect::To(_) | Redirect::Append(_) | Redirect::Other => {}
        }
    }
    input
}

fn content_of_file(path: &str) -> Content {
    let name = path::name(path);
    if has_expansion(name) || path.contains('(') {
        Content::Unknown
    } else {
        Content::File(name.to_owned())
    }
}

/// Returns an empty list if every name in a text is written out, as in `TAG=$SHA`. Each word is checked, because in
/// `export $(echo TAG=1 $SETTINGS)`, the second can set any variable.
fn content_of_text(text: &str) -> Vec<Content> {
    let shows_name = |word: &str| !has_expansion(word.split('=').next().unwrap_or_default());
    let lines = text.lines().flat_map(|it| it.split("\\n"));
    let mut words =
        lines.filter(|it| !it.trim_start().starts_with('#')).flat_map(str::split_whitespace);
    if words.all(shows_name) { Vec::new() } else { unknown() }
}

fn has_expansion(text: &str) -> bool {
    text.contains(['$', '`'])
}

fn is_github_env(path: &str) -> bool {
    path.replace(['{', '}'], "") == GITHUB_ENV
}

/// Whether a file has no `#!` line for another language.
fn is_for_shell(text: &str) -> bool {
    let interpreter = text.lines().next().and_then(|it| it.strip_prefix("#!"));
    interpreter.is_none_or(|line| line.split([' ', '/']).any(|it| matches!(it, "bash" | "sh")))
}

/// Returns a word without its quotes. Its expansions stay as they are written.
fn unquoted(word: &str) -> String {
    ShellPieces::of(word).map(|it| it.text).collect()
}

/// Returns the scripts of the `$(…)` in a word.
fn substitutions(word: &str) -> impl Iterator<Item = &str> {
    let expansions =
        ShellPieces::of(word).filter(|it| matches!(it.kind, PieceKind::Expansion { .. }));
    expansions.filter_map(|it| script_of_substitution(it.text))
}

/// Returns the script of a word that is nothing but a `$(…)`.
fn whole_substitution(word: &str) -> Option<&str> {
    let mut pieces = ShellPieces::of(word).filter(|it| !it.text.is_empty());
    pieces.next().filter(|_| pieces.next().is_none()).and_then(|it| script_of_substitution(it.text))
}

fn script_of_substitution(expansion: &str) -> Option<&str> {
    match expansion.strip_prefix("$(") {
        // `$((…))` is arithmetic.
        Some(rest) => rest.strip_suffix(')').filter(|it| !it.starts_with('(')),
        None => expansion.strip_circumfix('`', '`'),
    }
}

/// Replaces each `${{ … }}` by a variable of the shell. `${{ vars.TAG }}` has a name, but doesn't set `TAG`.
fn without_expressions(text: &str) -> String {
    let mut parts = text.split("${{");
    let start = parts.next().unwrap_or_default().to_owned();
    parts.fold(start, |done, part| {
        done + "${_}" + part.split_once("}}").map_or(part, |(_, rest)| rest)
    })
}
