//! Removes the programs that only start another one, such as `sudo -E`, `timeout 300` and `/bin/bash -eu`.

use std::ops::Range;

use crate::shell::{is_assignment, program_name};
use crate::value::shell::is_shell;

/// A command, split into its wrappers and what they start.
#[derive(Clone, Debug)]
pub struct UnwrappedCommand {
    /// The removed wrappers, the outermost first.
    pub wrappers: Vec<Wrapper>,
    /// The index of the first word after them. It is the number of words if none is left.
    pub start: usize,
    pub target: WrapperTarget,
}

/// What the wrappers of a command start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WrapperTarget {
    /// The next word is a program.
    Program,
    /// The next word is a file that a shell reads, as in `sh start.sh`.
    ScriptFile,
    /// The next word is the text of a script, as in `sh -c '…'`.
    Script,
    /// A shell runs its standard input.
    Input,
    /// Nothing runs, as with `bash -n` and `command -v`.
    Nothing,
}

/// One removed wrapper.
#[derive(Clone, Debug)]
pub struct Wrapper {
    /// The name of its program. Every shell is called `sh`.
    pub name: &'static str,
    /// The indexes of its words.
    pub words: Range<usize>,
    pub variables: WrapperEnvironment,
}

/// What becomes of the exported variables behind a wrapper, apart from those that its words assign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WrapperEnvironment {
    Kept,
    /// Some may be missing, or have other values.
    Unknown,
    /// The command starts without them, as behind `sudo`, except for those that `--preserve-env=` lists.
    Dropped,
}

impl UnwrappedCommand {
    /// Returns what becomes of the exported variables behind all wrappers.
    pub fn variables(&self) -> WrapperEnvironment {
        self.wrappers.iter().map(|it| it.variables).max().unwrap_or(WrapperEnvironment::Kept)
    }

    /// Whether a wrapper with this [`Wrapper::name`] was removed.
    pub fn has(&self, name: &str) -> bool {
        self.wrappers.iter().any(|it| it.name == name)
    }
}

/// The arguments of a wrapper.
struct Syntax {
    name: &'static str,
    /// The options that take a value, without dashes and separated by spaces.
    with_value: &'static str,
    /// The number of other words before the command, such as the duration of `timeout`.
    operands: usize,
}

const fn syntax(name: &'static str, with_value: &'static str, operands: usize) -> Syntax {
    Syntax { name, with_value, operands }
}

const WRAPPERS: &[Syntax] = &[
    syntax("busybox", "", 0),
    syntax("chronic", "", 0),
    syntax("command", "", 0),
    syntax("doas", "u C", 0),
    syntax("docker-init", "p e", 0),
    syntax("dumb-init", "r rewrite", 0),
    syntax("env", "u C unset chdir", 0),
    syntax("exec", "a", 0),
    syntax("flock", "w E wait timeout conflict-exit-code", 1),
    syntax("gosu", "", 1),
    syntax("ionice", "c n class classdata", 0),
    syntax("nice", "n adjustment", 0),
    syntax("nohup", "", 0),
    syntax("runuser", "u g G s user group shell", 0),
    syntax("setsid", "", 0),
    syntax("sh", "o O rcfile init-file", 0),
    syntax("sshpass", "p f d P", 0),
    syntax("stdbuf", "i o e input output error", 0),
    syntax("su", "g G s group shell", 1),
    syntax("su-exec", "", 1),
    syntax("sudo", "u g h p r t C D R T U user group host prompt chdir", 0),
    syntax("time", "f o format output", 0),
    syntax("timeout", "s k signal kill-after", 1),
    syntax("tini", "p e", 0),
    syntax("unbuffer", "", 0),
];

/// Splits the words of a command into its wrappers and what they start. Leading assignments are skipped too.
///
/// A wrapper is a program that only starts another one. In `TAG=1 sudo -E timeout 300 docker ps`, the
/// wrappers are `sudo -E` and `timeout 300`, and `start` is the index of `docker`. The search also ends at a
/// wrapper that starts something other than a program, such as the script of `sh -c`.
pub fn without_wrappers(words: &[impl AsRef<str>]) -> UnwrappedCommand {
    let mut command =
        UnwrappedCommand { wrappers: Vec::new(), start: 0, target: WrapperTarget::Program };

    while command.target == WrapperTarget::Program {
        let Some(word) = words.get(command.start).map(AsRef::as_ref) else {
            command.target = WrapperTarget::Nothing;
            break;
        };
        if is_assignment(word) {
            command.start += 1;
            continue;
        }

        let name = if is_shell(word) { "sh" } else { program_name(word) };
        let Some(syntax) = WRAPPERS.iter().find(|it| it.name == name) else { break };

        let arguments = Arguments::read(syntax, &words[command.start + 1..]);
        let end = words.len().min(command.start + 1 + arguments.count);
        command.wrappers.push(Wrapper {
            name: syntax.name,
            words: command.start..end,
            variables: arguments.variables(),
        });
        command.target = arguments.target(end < words.len());
        command.start = end;
    }
    command
}

/// The words between the name of a wrapper and its command.
struct Arguments<'a> {
    syntax: &'static Syntax,
    /// The options, without their dashes. Each letter of a group such as `-eu` is one.
    options: Vec<&'a str>,
    /// The number of words.
    count: usize,
}

impl<'a> Arguments<'a> {
    /// Reads a wrapper's own arguments from the `words` after its name, up to the command that it starts.
    ///
    /// In `timeout -s KILL 300 docker ps`, these are the option `s` with its value, and the operand `300`. The
    /// resulting `count` of words is 3.
    fn read(syntax: &'static Syntax, words: &'a [impl AsRef<str>]) -> Self {
        let mut own = Self { syntax, options: Vec::new(), count: 0 };
        let mut operands = syntax.operands;

        while let Some(word) = words.get(own.count).map(AsRef::as_ref) {
            if word == "--" {
                // No more options follow, but the remaining operands still precede the command.
                own.count += 1 + operands;
                break;
            } else if let Some(option) = word.strip_prefix("--") {
                own.add_option(option);
            } else if word == "-" {
                // A lone dash is an option of `su` and `env`.
                own.add_option(word);
            } else if let Some(letters) = word.strip_prefix(['-', '+']) {
                // A shell also has options with a plus, as in `bash +x`.
                own.add_letters(letters);
            } else if operands > 0 && !own.has_script() {
                // This is an operand, such as the user of `su`. After `-c`, the word would be the script instead.
                operands -= 1;
            } else {
                break;
            }
            own.count += 1;
        }
        own
    }

    fn takes_value(&self, option: &str) -> bool {
        self.syntax.with_value.split(' ').any(|it| it == option)
    }

    fn add_option(&mut self, option: &'a str) {
        self.options.push(option);
        self.count += usize::from(self.takes_value(option));
    }

    fn add_letters(&mut self, letters: &'a str) {
        for (at, letter) in letters.match_indices(|_| true) {
            // The value can follow at once, as in `-n10`. Only a shell always takes the next word.
            if self.takes_value(letter) && at + 1 < letters.len() && self.syntax.name != "sh" {
                self.options.push(letter);
                return;
            }
            self.add_option(letter);
        }
    }

    fn has(&self, names: &[&str]) -> bool {
        self.options.iter().any(|it| names.contains(it))
    }

    fn has_script(&self) -> bool {
        matches!(self.syntax.name, "sh" | "su" | "flock") && self.has(&["c", "command"])
    }

    fn target(&self, has_more_words: bool) -> WrapperTarget {
        match self.syntax.name {
            "command" if self.has(&["v", "V"]) => WrapperTarget::Nothing,
            "sh" if self.has(&["n", "version"]) => WrapperTarget::Nothing,
            _ if self.has_script() && has_more_words => WrapperTarget::Script,
            "sh" | "su" if self.has(&["s"]) || !has_more_words => WrapperTarget::Input,
            "sh" | "su" => WrapperTarget::ScriptFile,
            _ => WrapperTarget::Program,
        }
    }

    fn variables(&self) -> WrapperEnvironment {
        match self.syntax.name {
            "sudo" if self.has(&["E", "preserve-env"]) => WrapperEnvironment::Kept,
            "sudo" => WrapperEnvironment::Dropped,
            "doas" | "runuser" | "su" => WrapperEnvironment::Unknown,
            "env" if !self.options.is_empty() => WrapperEnvironment::Unknown,
            _ => WrapperEnvironment::Kept,
        }
    }
}
