//! The programs that the command line of a container starts, also from the script of `sh -c`.

use std::sync::{Arc, LazyLock};

use crate::memo::Memo;
use crate::shell::command::{Redirect, ShellCommand, SimpleCommand};
use crate::shell::{
    PieceKind, ShellPieces, WrapperTarget, is_assignment, parse, program_name, without_wrappers,
};
use crate::value::shell::is_shell;

/// The most scripts within the words of each other.
const MAX_DEPTH: usize = 4;

/// An entrypoint with its command, or a health check.
#[derive(Debug, Default)]
pub struct CommandLine {
    /// The commands in the order of the text. A substitution precedes the command that gets its output.
    pub commands: Vec<ProgramInvocation>,
    /// The index of the item that a shell gets as its script.
    pub script: Option<usize>,
    /// The words `NAME=value` with which it sets variables.
    pub assignments: Vec<CommandWord>,
    /// Whether a part of a script could not be parsed.
    pub is_incomplete: bool,
}

/// One command without its wrappers.
#[derive(Debug)]
pub struct ProgramInvocation {
    /// The program or the script file, followed by its arguments.
    pub words: Vec<CommandWord>,
    pub target: WrapperTarget,
    /// Whether it replaces the shell, with `exec`.
    pub replaces_shell: bool,
    /// The commands of one pipeline have the same number.
    pub pipeline: usize,
    /// Whether it runs only if the command before it fails.
    pub is_fallback: bool,
    /// Whether its result only chooses a branch.
    pub is_condition: bool,
    /// Whether its output becomes a word of another command.
    pub is_substitution: bool,
}

/// A word without its quotes.
#[derive(Clone, Debug)]
pub struct CommandWord {
    pub text: String,
    /// The index of the item of the command line that has it.
    pub item: usize,
    /// The offset in `text` of the first variable or substitution that a shell replaces.
    pub expansion: Option<usize>,
}

impl AsRef<str> for CommandWord {
    fn as_ref(&self) -> &str {
        &self.text
    }
}

impl ProgramInvocation {
    /// Returns the name of the program or the script file without its directory, or "" if there is none.
    pub fn program(&self) -> &str {
        match (self.target, self.words.first()) {
            (WrapperTarget::Program | WrapperTarget::ScriptFile, Some(first)) => {
                program_name(&first.text)
            }
            _ => "",
        }
    }

    /// Whether its arguments are only text to print or to test, and so no options.
    pub fn takes_text(&self) -> bool {
        self.target == WrapperTarget::Nothing
            || matches!(self.program(), "echo" | "printf" | "grep" | "test" | "[" | "[[" | ":")
    }
}

impl CommandLine {
    /// Parses the items of a command line, unless the same ones have been parsed before.
    pub fn of(items: &[&str]) -> Arc<Self> {
        static EMPTY: LazyLock<Arc<CommandLine>> = LazyLock::new(Arc::default);
        static PARSED: Memo<Arc<CommandLine>> = Memo::new();
        if items.is_empty() {
            return Arc::clone(&EMPTY);
        }

        PARSED.of_list(items, || Arc::new(Self::read_items(items)))
    }

    /// Parses a command line, such as a container's entrypoint with its command, into the programs that it starts.
    fn read_items(items: &[&str]) -> Self {
        // A single word is a program, and a leading dash starts an option.
        let is_script = |text: &str| {
            text.contains(' ') && !text.starts_with('-') && parse(text).error.is_none()
        };

        let mut reader = Reader::default();
        match items {
            // No item names a shell, as in `["-c", "migrate && serve"]`. Assume that the image's entrypoint is one.
            [script] | ["-c" | "-ec", script] if is_script(script) => {
                reader.script(script, Position { item: items.len() - 1, ..Position::default() });
            }
            _ => {
                // Each item is one word, without expansions. If they start `sh -c`, `command` then reads its script.
                let texts = items.iter().map(|&it| it.to_owned()).enumerate();
                let words = texts.map(|(item, text)| CommandWord { text, item, expansion: None });
                reader.command(words.collect(), Position::default());
            }
        }
        reader.line
    }

    /// Returns the words of all commands that can take options.
    pub fn words(&self) -> impl Iterator<Item = &CommandWord> {
        self.commands.iter().filter(|it| !it.takes_text()).flat_map(|it| &it.words)
    }
}

/// Where a command stands.
#[derive(Clone, Copy, Default)]
struct Position {
    item: usize,
    /// The number of scripts around it.
    depth: usize,
    pipeline: Option<usize>,
    is_fallback: bool,
    is_condition: bool,
    is_substitution: bool,
}

#[derive(Default)]
struct Reader {
    line: CommandLine,
    pipelines: usize,
}

impl Reader {
    fn next_pipeline(&mut self) -> usize {
        self.pipelines += 1;
        self.pipelines
    }

    /// Records a command without its wrappers, and the variables that it sets. For `sh -c`, it reads the script instead.
    ///
    /// For example, `MODE=prod exec nginx` records the assignment and the program `nginx`. `at` says where
    /// the command stands, such as in a pipeline or after `||`.
    fn command(&mut self, mut words: Vec<CommandWord>, at: Position) {
        let unwrapped = without_wrappers(&words);
        // Assignments precede the program, except in `export MODE=prod`, where they are its arguments.
        let is_export = words.first().is_some_and(|it| it.text == "export");
        let possible_assignments = if is_export { &words[..] } else { &words[..unwrapped.start] };
        self.line
            .assignments
            .extend(possible_assignments.iter().filter(|it| is_assignment(&it.text)).cloned());
        words.drain(..unwrapped.start);

        if unwrapped.target == WrapperTarget::Script {
            // With `sh -c` removed, the first word is the script, and the others are its arguments.
            self.line.script.get_or_insert(words[0].item);
            self.script(&words[0].text, Position { item: words[0].item, ..at });
            return self.pass_arguments(&words);
        }

        let mut command = ProgramInvocation {
            words,
            target: unwrapped.target,
            replaces_shell: unwrapped.has("exec"),
            pipeline: at.pipeline.unwrap_or_else(|| self.next_pipeline()),
            is_fallback: at.is_fallback,
            is_condition: at.is_condition,
            is_substitution: at.is_substitution,
        };

        // An unknown program can start a shell too, as in `wait-for db -- sh -c '…'`. That becomes a command of its
        // own, unless the program takes its arguments as mere text, as `echo` does.
        let shell_start = command.words.iter().position(|it| is_shell(&it.text));
        let shell_start = shell_start.filter(|&start| {
            !command.takes_text()
                && without_wrappers(&command.words[start..]).target == WrapperTarget::Script
        });
        let inner = shell_start.map(|it| command.words.split_off(it));
        self.line.commands.push(command);
        if let Some(inner) = inner {
            self.command(inner, at);
        }
    }

    /// Replaces `"$0"` and `"$@"` in the last command of a script. `words` are the script, its `$0` and its arguments.
    fn pass_arguments(&mut self, words: &[CommandWord]) {
        let [_, name, arguments @ ..] = words else { return };
        let Some(last) = self.line.commands.last_mut() else { return };

        for word in last.words.iter_mut().filter(|it| it.text == "$0") {
            word.clone_from(name);
        }
        if let Some(at) = last.words.iter().position(|it| it.text == "$@") {
            last.words.splice(at..=at, arguments.iter().cloned());
        }
    }

    fn script(&mut self, text: &str, at: Position) {
        if at.depth >= MAX_DEPTH {
            self.line.is_incomplete = true;
            return;
        }

        let script = parse(text);
        self.line.is_incomplete |= script.error.is_some() || script.skipped.is_some();
        self.block(&script.commands, Position { depth: at.depth + 1, ..at });
    }

    /// Records all commands of a block, including those in its branches, loops and functions.
    ///
    /// No condition is evaluated. Instead, `at` gives each command its role, from which rules judge a healthcheck or
    /// how long a container runs. A *condition* only chooses a branch, as `curl` does in `if curl …; then …`. A
    /// *fallback* only runs after a failure, as `exit 1` does in `curl -f localhost || exit 1`.
    fn block(&mut self, commands: &[ShellCommand], at: Position) {
        for command in commands {
            match command {
                ShellCommand::Simple(simple) => self.simple(simple, at),
                ShellCommand::Pipe(stages) => {
                    let pipeline = Some(self.next_pipeline());
                    self.block(stages, Position { pipeline, ..at });
                }
                // The parser also turns `||` into an `If`, which has an empty part:
                //
                // - `a || b` is `a`, followed by an arm without a head whose body is `b`.
                // - `[ … ] || b` is an arm without a body whose head is the test, and `b` is in `otherwise`.
                //
                // In both, `b` is a fallback, and the `||` doesn't turn what precedes it into a mere condition.
                ShellCommand::If { arms, otherwise } => {
                    for (head, body) in arms {
                        let is_fallback = at.is_fallback || head.is_empty();
                        self.block(head, Position { is_condition: !body.is_empty(), ..at });
                        self.block(body, Position { is_fallback, ..at });
                    }
                    let is_fallback =
                        at.is_fallback || arms.iter().all(|(_, body)| body.is_empty());
                    self.block(otherwise, Position { is_fallback, ..at });
                }
                ShellCommand::While { head, body } => {
                    self.block(head, at);
                    self.block(body, at);
                    // Callers look at the last command to see whether a container exits. An empty command after the
                    // loop keeps them from taking the loop's last one for that.
                    self.end_loop(at);
                }
                ShellCommand::Case { arms, .. } => {
                    for (_, body) in arms {
                        self.block(body, at);
                    }
                }
                ShellCommand::For { body, .. } | ShellCommand::Group { body, .. } => {
                    self.block(body, at);
                }
                ShellCommand::Function { body, .. } => self.block(body, at),
                ShellCommand::Redirected(inner, _) => self.block(std::slice::from_ref(inner), at),
            }
        }
    }

    /// Adds a command without words, because the last one of a loop need not be the last that runs.
    fn end_loop(&mut self, at: Position) {
        self.command(Vec::new(), at);
    }

    fn simple(&mut self, simple: &SimpleCommand, at: Position) {
        let words: Vec<CommandWord> = simple.words.iter().map(|it| self.word(it, at)).collect();

        if let [Redirect::Here { text, .. }] = &simple.redirects[..]
            && without_wrappers(&words).target == WrapperTarget::Input
        {
            return self.script(text, at);
        }
        self.command(words, at);
    }

    /// Removes the quotes of a word, and adds the commands of its substitutions.
    fn word(&mut self, written: &str, at: Position) -> CommandWord {
        let mut word = CommandWord { text: String::new(), item: at.item, expansion: None };

        for piece in ShellPieces::of(written) {
            if matches!(piece.kind, PieceKind::Expansion { .. }) {
                word.expansion.get_or_insert(word.text.len());
                if let Some(script) = substituted_script(piece.text) {
                    self.script(script, Position { is_substitution: true, pipeline: None, ..at });
                }
            }
            word.text.push_str(piece.text);
        }
        word
    }
}

/// Returns the script in `$(…)` or in backticks.
fn substituted_script(piece: &str) -> Option<&str> {
    if piece.starts_with("$((") {
        return None;
    }
    piece.strip_prefix("$(").or(piece.strip_prefix('`'))?.strip_suffix([')', '`'])
}
