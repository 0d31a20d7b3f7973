//! Credentials in command lines. A script is split into commands and words, and each word is
//! checked against the options of its program.

use std::ops::Range;

use crate::secret::arguments;
use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::dollar::is_stray;
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::name::NameSensitivity;
use crate::secret::programs::{self, WordMeaning};
use crate::secret::shell::{UnquotedWord, commands};
use crate::secret::value::judge_password;
use crate::secret::written::InterpolatedText;
use crate::value::shell::is_shell;

/// The maximum depth of nested scripts, such as `sh -c "sh -c …"`.
const NESTING: usize = 3;

/// Programs and options that read passwords from standard input, and whether they expect
/// `user:password`.
const READERS: &[(&str, bool)] = &[("chpasswd", true), ("--password-stdin", false)];

/// The name of a password that only its position gives away, as in `echo ann:hunter2 | chpasswd`.
pub(super) const NO_OPTION: &str = "";

/// A credential and the index of the list item that contains it.
pub(super) type LeakInItem = (usize, RawLeak);

/// Whether the text starts with a `#!` line that names a shell.
pub(super) fn is_shell_script(text: &str) -> bool {
    let first = text.strip_prefix("#!").and_then(|it| it.lines().next()).unwrap_or_default();
    first.split(['/', ' ', '\t']).any(is_shell)
}

/// Whether a word starts a shell, in a command or in the `test` of a health check.
fn starts_shell(word: &str) -> bool {
    is_shell(word) || word == "CMD-SHELL"
}

/// Finds credentials in one command line.
pub(super) fn find(range: &Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let script = UnquotedWord::verbatim(&written.text[range.clone()], range.start, 0);
    for (_, it) in in_script(&script, 0) {
        found.add(written, it);
    }
}

/// Finds credentials in a command given as a list of arguments.
pub(super) fn in_words(texts: &[&str]) -> Vec<LeakInItem> {
    let word = |(item, text): (usize, &&str)| UnquotedWord::verbatim(text, 0, item);
    let words: Vec<UnquotedWord> = texts.iter().enumerate().map(word).collect();
    let mut hits = Vec::new();
    in_command(&words, 0, &mut hits);
    hits
}

fn in_script(script: &UnquotedWord, depth: usize) -> Vec<LeakInItem> {
    let mut hits = Vec::new();
    let commands = commands(script);
    for (at, command) in commands.iter().enumerate() {
        if let Some((_, has_users)) = reader(&commands[at..]) {
            piped(&command[1..], *has_users, &mut hits);
        }
        in_command(command, depth, &mut hits);
    }
    hits
}

/// If the first command is `echo` or `printf`, returns the entry of [`READERS`] that matches the
/// next other command.
fn reader(commands: &[Vec<UnquotedWord>]) -> Option<&'static (&'static str, bool)> {
    let writes = |command: &&Vec<UnquotedWord>| {
        command.first().is_some_and(|it| matches!(it.text.as_str(), "echo" | "printf"))
    };
    commands.first().filter(writes)?;
    let next = commands.iter().find(|it| !writes(it))?;
    READERS.iter().find(|(reader, _)| next.iter().any(|it| it.text.ends_with(reader)))
}

/// Adds the passwords that `echo` or `printf` writes to a pipe.
fn piped(words: &[UnquotedWord], has_users: bool, hits: &mut Vec<LeakInItem>) {
    for word in words.iter().filter(|it| !it.text.starts_with(['-', '%'])) {
        let from = if has_users { word.text.find(':').map(|it| it + 1) } else { Some(0) };
        hits.extend(from.and_then(|from| password(NO_OPTION, word, &(from..word.text.len()))));
    }
}

/// Adds the credentials in the words of one command to `hits`. `depth` is the number of `sh -c` scripts around it.
///
/// What an option means depends on the program: `-a` takes a password in `redis-cli -a hunter2`. Each word is therefore
/// read as an argument of the last known program before it. `program` is empty if none is known.
fn in_command(command: &[UnquotedWord], depth: usize, hits: &mut Vec<LeakInItem>) {
    // A service's `command` omits the program if that is the image's entrypoint.
    let mut program = programs::infer_from_options(command).unwrap_or_default();
    for (at, word) in command.iter().enumerate() {
        let text = word.text.as_str();
        let name = text.rsplit('/').next().unwrap_or(text);
        if starts_shell(name) || programs::is_known(name) {
            program = name;
        } else if depth < NESTING && is_script(program, command, at) {
            hits.extend(in_script(word, depth + 1));
            // A shell takes only one script, so the remaining words must not be read as further ones.
            program = "";
        } else {
            match programs::classify(program, command, at) {
                // With any program, a name such as `--api-token` can still reveal a credential.
                WordMeaning::Unknown => arguments::find(program, word, command.get(at + 1), hits),
                WordMeaning::Harmless => {}
                WordMeaning::Password { option, word, part } => {
                    hits.extend(password(option, &command[word], &part));
                }
            }
        }
    }
}

/// Whether a word is a script of its own: after `sh -c`, or after `CMD-SHELL`.
fn is_script(program: &str, command: &[UnquotedWord], at: usize) -> bool {
    if program == "CMD-SHELL" {
        return true;
    }
    let Some(option) = at.checked_sub(1).map(|it| command[it].text.as_str()) else { return false };

    // Matches `-c`, `-ec` and `-lc`.
    let is_option = option.starts_with('-')
        && !option.starts_with("--")
        && option.ends_with('c')
        && option.len() < 6;
    // A command can start with `-c` if the entrypoint is a shell.
    let is_alone = program.is_empty() && at == 1 && command[at].text.contains(' ');
    is_option && (is_alone || starts_shell(program))
}

/// Returns a hit for an argument that can only be a password, unless it is a variable or a path.
fn password(option: &str, word: &UnquotedWord, part: &Range<usize>) -> Option<LeakInItem> {
    let value = word.text.get(part.clone())?.trim_start();
    if value.starts_with('/') || (value.starts_with('$') && !is_stray(value, 0)) {
        return None;
    }
    Some(hit(option, word, part, NameSensitivity::Password, judge_password(value)?))
}

/// Describes a credential at the byte range `part` of a command's `word`, together with the index of the list item that
/// has the word.
///
/// `name` is what passes it, such as an option or a variable, or [`NO_OPTION`] if only its position gives it away.
/// `level` says how strongly that suggests a credential, and `gravity` how harmful the leak is.
pub(super) fn hit(
    name: &str,
    word: &UnquotedWord,
    part: &Range<usize>,
    level: NameSensitivity,
    gravity: LeakSeverity,
) -> LeakInItem {
    let certainty = match level {
        NameSensitivity::Password => SecretCertainty::High,
        NameSensitivity::Secret => SecretCertainty::Medium,
        _ => SecretCertainty::Low,
    };

    let range = word.range(part.start, part.end);
    let kind = LeakKind::ProgramOption;
    let name = (name != NO_OPTION).then(|| name.to_owned());
    (word.item, RawLeak { range, kind, name, gravity, certainty })
}
