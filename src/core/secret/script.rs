//! Tells the code of a shell script from the text that it carries, such as a here-document.
//!
//! `requirepass hunter2` is a setting of Redis in a here-document, but `read_password vault2` in the code calls a function.

use std::ops::Range;

use crate::secret::caution::joined;
use crate::secret::command::is_shell_script;
use crate::secret::programs;
use crate::shell::command::{Redirect, ShellCommand, SimpleCommand};
use crate::shell::{PieceKind, ShellPiece, ShellPieces, is_assignment, parse, program_name};
use crate::value::shell::is_shell;

/// The maximum depth of scripts in scripts, such as `$(…)`.
const NESTING: usize = 4;

/// The programs that select or edit their input. Their arguments are patterns and code.
const FILTERS: [&str; 13] =
    ["awk", "cut", "egrep", "gawk", "grep", "head", "jq", "sed", "sort", "tail", "tr", "wc", "yq"];

/// The byte ranges of the parts of a script that are data, and not code.
#[derive(Debug, Default)]
pub(super) struct ScriptTexts {
    /// Here-documents, strings of several lines, and the arguments of clients and of commands that write a file.
    /// They are sorted, and don't overlap.
    passages: Vec<Range<usize>>,
    /// The arguments of filters such as `sed` that write no file. They are sorted too.
    patterns: Vec<Range<usize>>,
    /// What `echo`, `printf` and here-strings write to a file or a client, without the quotes.
    pub written: Vec<Range<usize>>,
}

impl ScriptTexts {
    /// Finds the texts in a `script`.
    pub(super) fn of(script: &str) -> Self {
        let mut texts = Self::default();
        Walk { script, start: 0, depth: 0, texts: &mut texts }.whole();
        texts.passages = joined(texts.passages);
        texts.patterns = joined(texts.patterns);
        texts
    }

    /// Whether the byte at an `offset` belongs to the code.
    pub(super) fn is_code(&self, offset: usize) -> bool {
        !contains(&self.passages, offset)
    }

    /// Whether the byte at an `offset` is in a pattern, as in `sed 's/{"token":"//'`.
    pub(super) fn is_pattern(&self, offset: usize) -> bool {
        contains(&self.patterns, offset)
    }
}

fn contains(sorted: &[Range<usize>], offset: usize) -> bool {
    let next = sorted.partition_point(|it| it.end <= offset);
    sorted.get(next).is_some_and(|it| it.start <= offset)
}

/// Where the output of a command goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Output {
    /// A file or a client, which can take it for settings.
    Kept,
    /// The terminal, a log or a filter.
    Shown,
}

impl Output {
    fn after(self, redirects: &[Redirect]) -> Self {
        let file = redirects.iter().rev().find_map(|it| match it {
            Redirect::To(file) | Redirect::Append(file) => Some(file),
            _ => None,
        });
        file.map_or(self, |it| if is_log(it) { Self::Shown } else { Self::Kept })
    }

    /// Returns what becomes of the text that is piped into a `command`, whose own output is `self`.
    fn through(self, command: &ShellCommand) -> Self {
        let ShellCommand::Simple(simple) = command else { return Self::Shown };
        let program = program(simple);
        if FILTERS.contains(&program) {
            self.after(&simple.redirects)
        } else if matches!(program, "logger" | "tee") && simple.words.iter().any(|it| is_log(it)) {
            Self::Shown
        } else {
            Self::Kept
        }
    }
}

/// Whether a path is meant for messages, as `/dev/stderr`, `/var/log/start` and `$LOG_FILE` are.
fn is_log(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    let mut words = path.split(|it: char| !it.is_ascii_alphabetic());
    path.trim_start_matches(['"', '\'']).starts_with("/dev/")
        || words.any(|it| matches!(it, "fd" | "log" | "logfile" | "logger" | "logs"))
}

/// Returns the name of the program that a command starts, or "" if it only assigns variables.
fn program(command: &SimpleCommand) -> &str {
    command.words.iter().find(|it| !is_assignment(it)).map_or("", |it| program_name(it))
}

/// Returns the range of a `word` without its quotes, if it is one string or has none.
fn content(word: &str, at: usize) -> Option<Range<usize>> {
    let quote = word.chars().next().filter(|it| matches!(it, '"' | '\''));
    let Some(quote) = quote else {
        return (!word.contains(['"', '\''])).then_some(at..at + word.len());
    };
    let inner = word.strip_circumfix(quote, quote)?;
    (!inner.contains(quote)).then_some(at + 1..at + 1 + inner.len())
}

/// Collects the texts of one script, which can be a part of another.
struct Walk<'a> {
    script: &'a str,
    /// The offset of `script` in the outermost one. All other offsets are relative to it.
    start: usize,
    depth: usize,
    texts: &'a mut ScriptTexts,
}

impl Walk<'_> {
    fn whole(&mut self) {
        let parsed = parse(self.script);
        self.commands(&parsed.commands, Output::Shown);
        // What follows a syntax error can be anything, such as an archive or another language.
        if let Some(error) = parsed.error {
            self.add_passage(error..self.script.len());
        }
    }

    fn nested(&mut self, range: Range<usize>) {
        match self.script.get(range.clone()) {
            Some(script) if self.depth < NESTING => {
                let start = self.start + range.start;
                Walk { script, start, depth: self.depth + 1, texts: self.texts }.whole();
            }
            _ => self.add_passage(range),
        }
    }

    fn in_outermost(&self, range: Range<usize>) -> Range<usize> {
        self.start + range.start..self.start + range.end
    }

    fn add_passage(&mut self, range: Range<usize>) {
        self.texts.passages.push(self.in_outermost(range));
    }

    fn add_written(&mut self, range: Range<usize>) {
        self.texts.written.push(self.in_outermost(range));
    }

    fn commands(&mut self, commands: &[ShellCommand], output: Output) {
        for command in commands {
            self.command(command, output);
        }
    }

    /// Records the parts of a command, and of those nested in it, that are data rather than shell code, such as a
    /// here-document. `output` says whether what it prints is kept in a file or by a client, or is only shown.
    fn command(&mut self, command: &ShellCommand, output: Output) {
        match command {
            ShellCommand::Simple(simple) => self.simple(simple, output.after(&simple.redirects)),
            ShellCommand::Pipe(stages) => {
                // What becomes of a stage's output depends on the stages after it, so start with the last one.
                let mut output = output;
                for stage in stages.iter().rev() {
                    self.command(stage, output);
                    output = output.through(stage);
                }
            }
            ShellCommand::If { arms, otherwise } => {
                for (head, body) in arms {
                    self.commands(head, output);
                    self.commands(body, output);
                }
                self.commands(otherwise, output);
            }
            ShellCommand::For { body, .. } | ShellCommand::Group { body, .. } => {
                self.commands(body, output);
            }
            ShellCommand::While { head, body } => {
                self.commands(head, output);
                self.commands(body, output);
            }
            ShellCommand::Case { arms, .. } => {
                for (_, body) in arms {
                    self.commands(body, output);
                }
            }
            ShellCommand::Function { body, .. } => self.commands(body, output),
            ShellCommand::Redirected(inner, redirects) => {
                // A compound command, as in `done <<EOF`, has no program name.
                self.here_documents(redirects, "");
                self.command(inner, output.after(redirects));
            }
        }
    }

    /// Records the parts of a simple command that are data rather than shell code. `output` says whether what it prints
    /// is kept in a file or by a client, or is only shown.
    ///
    /// A *passage* is text that can have settings, like a config file. A *pattern*, such as the argument of `grep`,
    /// only matches text, although it can look like a setting.
    fn simple(&mut self, command: &SimpleCommand, output: Output) {
        let program = program(command);
        self.here_documents(&command.redirects, program);

        let words = self.locate_words(command);
        for &(at, word) in &words {
            match content(word, at) {
                // Assume that a string of several lines that a shell gets, as with `sh -c`, is a script of its own.
                Some(script) if is_shell(program) && word.contains('\n') => self.nested(script),
                _ => self.word(word, at, program),
            }
        }

        // The arguments follow any assignments and the name of the program.
        let first_argument = words.iter().take_while(|(_, word)| is_assignment(word)).count() + 1;
        let arguments = words.get(first_argument..).unwrap_or_default();
        let Some(all) = extent(arguments) else { return };
        let edits_in_place =
            || arguments.iter().any(|(_, it)| it.starts_with("-i") || it.starts_with("--in"));
        if matches!(program, "echo" | "printf") && output == Output::Kept {
            // As in `echo "requirepass hunter2" >> redis.conf`.
            let options = arguments.iter().take_while(|(_, word)| word.starts_with('-')).count();
            self.printed(&arguments[options..]);
        } else if FILTERS.contains(&program) {
            // The arguments of a filter can end up in a file, as with `sed -i 's/^password=.*/password=hunter2/' FILE`.
            if output == Output::Kept || (matches!(program, "sed" | "yq") && edits_in_place()) {
                self.add_passage(all);
            } else {
                self.texts.patterns.push(self.in_outermost(all));
            }
        } else if words.iter().any(|(_, word)| programs::is_known(program_name(word))) {
            // A client such as `redis-cli` takes settings as its arguments.
            self.add_passage(all);
        }
    }

    /// Returns the words of a command with their offsets.
    fn locate_words<'c>(&self, command: &'c SimpleCommand) -> Vec<(usize, &'c str)> {
        let mut end = command.at;
        let located = command.words.iter().map_while(|word| {
            let at = end + self.script.get(end..)?.find(word.as_str())?;
            end = at + word.len();
            Some((at, word.as_str()))
        });
        located.collect()
    }

    /// Records the here-documents (`<<EOF`) and here-strings (`<<<`) that `program` reads as *passages*: data that can
    /// have settings, like a config file. A document with shell code is treated as a script of its own instead.
    fn here_documents(&mut self, redirects: &[Redirect], program: &str) {
        for redirect in redirects {
            let Redirect::Here { at, text } = redirect else { continue };
            let range = *at..at + text.len();
            // A here-document has whole lines, whereas a here-string is one word.
            let is_document = text.ends_with('\n');
            // A document that a shell reads, or that starts with `#!/bin/sh`, is code after all.
            if is_document && (is_shell(program) || is_shell_script(text)) {
                self.nested(range);
                continue;
            }

            self.add_passage(range);
            // In `cat <<< "…" > FILE`, the data shares its line with the command, unlike that of a document.
            // Record it as text that the script writes, unless a filter such as `grep` only searches it.
            if !is_document
                && !FILTERS.contains(&program)
                && let Some(string) = content(text, *at)
            {
                self.add_written(string);
            }
        }
    }

    /// Records a quoted `word` of several lines as a *passage*: data that can have settings, like a config file. Each
    /// `$(…)` in a word is a script of its own. `at` is the offset of the word, and `program` is that of its command.
    fn word(&mut self, word: &str, at: usize, program: &str) {
        // The argument of a filter such as `awk` is code, even if it has several lines.
        let is_text = word.contains('\n') && !FILTERS.contains(&program);
        if !is_text && !word.contains("$(") {
            return;
        }

        // A line counts as code if its first byte after the indentation does. That must hold for the line that starts
        // `NAME="…`, so the passage starts one byte into an assignment.
        let mut literal_start = at + usize::from(is_assignment(word));
        let is_command = |piece: &ShellPiece| {
            matches!(piece.kind, PieceKind::Expansion { .. }) && piece.text.starts_with("$(")
        };
        for piece in ShellPieces::of(word).filter(is_command) {
            let start = at + piece.at;
            if is_text {
                self.add_passage(literal_start..start);
            }
            literal_start = start + piece.text.len();
            self.nested(start + "$(".len()..start + piece.text.trim_suffix(')').len());
        }
        if is_text {
            self.add_passage(literal_start..at + word.len());
        }
    }

    /// Adds the `arguments` of an `echo` or `printf` whose output is kept.
    fn printed(&mut self, arguments: &[(usize, &str)]) {
        let Some(all) = extent(arguments) else { return };
        self.add_passage(all.clone());

        // Words without quotes form one line, as in `echo requirepass hunter2`.
        if arguments.iter().all(|(_, word)| !word.contains(['"', '\''])) {
            return self.add_written(all);
        }
        for string in arguments.iter().filter_map(|(at, word)| content(word, *at)) {
            self.add_written(string);
        }
    }
}

/// Returns the range from the first to the last of some `words`.
fn extent(words: &[(usize, &str)]) -> Option<Range<usize>> {
    let (start, _) = words.first()?;
    let (at, last) = words.last()?;
    Some(*start..at + last.len())
}
