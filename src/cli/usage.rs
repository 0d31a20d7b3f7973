//! Parses the command line, and adds tips to usage errors.

use std::ffi::OsString;
use std::path::Path;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{ColorChoice, CommandFactory, FromArgMatches};

use crate::cli::command::Arguments;
use crate::cli::{help, terminal};

/// The commands that take stack files with `-c` only.
const LOADING: [&str; 4] = ["config", "plan", "ports", "specs"];

/// Commands of other tools, and the command that does their job here.
const SYNONYMS: [(&str, &str); 10] = [
    ("lint", "check"),
    ("validate", "check"),
    ("verify", "check"),
    ("fix", "check"),
    ("deploy", "diff"),
    ("dry-run", "diff"),
    ("ls", "check -v"),
    ("list", "check -v"),
    ("format", "check --fix"),
    ("fmt", "check --fix"),
];

/// Words of other tools, and ours for the same. They apply only where the command does not know the word.
const HABITS: [(&str, &[&str]); 6] = [
    ("--json", &["--format", "json"]),
    ("--output-format", &["--format"]),
    ("--statistics", &["--show", "stacks"]),
    ("-f", &["-c"]),
    ("--file", &["-c"]),
    ("version", &["--version"]),
];

/// Parses the arguments of the process. Exits after a usage error, or after printing the help.
pub(super) fn read() -> Arguments {
    let mut command = help::complete(Arguments::command()).color(color(std::env::args_os()));
    let mut words: Vec<OsString> = std::env::args_os().collect();
    let matches = loop {
        match command.try_get_matches_from_mut(&words) {
            Ok(matches) => break matches,
            Err(error) if replace_habit(&mut words, &error, &command) => {}
            Err(error) => exit(&with_tips(error)),
        }
    };
    Arguments::from_arg_matches(&matches).unwrap_or_else(|error| exit(&error))
}

/// Replaces the word that an error is about, if it is one of the [`HABITS`] and the command has ours. Returns
/// whether it did.
fn replace_habit(words: &mut Vec<OsString>, error: &clap::Error, command: &clap::Command) -> bool {
    let typed = match error.kind() {
        ErrorKind::UnknownArgument => error.get(ContextKind::InvalidArg),
        ErrorKind::InvalidSubcommand => error.get(ContextKind::InvalidSubcommand),
        _ => None,
    };
    let Some(ContextValue::String(typed)) = typed else { return false };
    let Some((habit, ours)) = HABITS.iter().find(|it| it.0 == typed) else { return false };
    let chosen = words.iter().skip(1).find_map(|it| command.find_subcommand(it)).unwrap_or(command);
    let is_ours = |it: &clap::Arg| {
        it.get_long() == ours[0].strip_prefix("--") && it.get_long().is_some()
            || it.get_short().is_some_and(|it| ours[0] == format!("-{it}"))
    };
    let value =
        |word: &OsString| word.to_str()?.strip_prefix(habit)?.strip_prefix('=').map(OsString::from);
    let at = words.iter().position(|it| it == habit || value(it).is_some());
    let Some(at) = at.filter(|_| chosen.get_arguments().any(is_ours)) else { return false };
    let value = value(&words[at]);
    words.splice(at..=at, ours.iter().map(OsString::from).chain(value));
    true
}

/// Prints the requested help, or the error with the same prefix as our other errors, and exits.
fn exit(error: &clap::Error) -> ! {
    if let Some(text) = error.render().to_string().strip_prefix("error: ") {
        terminal::complain(text.trim_end());
        std::process::exit(error.exit_code());
    }
    error.exit()
}

/// Returns the value of `--color`, for messages that are printed before parsing has finished.
fn color(arguments: impl Iterator<Item = OsString>) -> ColorChoice {
    let mut previous = OsString::new();
    let mut choice = ColorChoice::Auto;
    for argument in arguments {
        let text = argument.to_string_lossy();
        let value =
            if previous == "--color" { Some(&*text) } else { text.strip_prefix("--color=") };
        choice = match value {
            Some("always") => ColorChoice::Always,
            Some("never") => ColorChoice::Never,
            _ => choice,
        };
        previous = argument;
    }
    choice
}

/// Suggests our command for that of another tool, and `-c` for a stack file that lacks it.
fn with_tips(mut error: clap::Error) -> clap::Error {
    if let Some(ContextValue::String(typed)) = error.get(ContextKind::InvalidSubcommand)
        && let Some((_, command)) = SYNONYMS.iter().find(|(synonym, _)| synonym == typed)
    {
        let suggestion = ContextValue::Strings(vec![(*command).to_owned()]);
        error.insert(ContextKind::SuggestedSubcommand, suggestion);
    }
    let Some(ContextValue::String(stray)) = error.get(ContextKind::InvalidArg) else {
        return error;
    };
    let is_file = crate::repository::disk::is_yaml(Path::new(stray));
    let usage = error.get(ContextKind::Usage).map(ToString::to_string).unwrap_or_default();
    let loads = usage.split_whitespace().any(|it| LOADING.contains(&it));
    if error.kind() == ErrorKind::UnknownArgument && is_file && loads {
        let tip = format!("pass the stack file with `-c {stray}`");
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

#[cfg(test)]
mod tests {
    use clap::ColorChoice;

    use super::color;

    #[test]
    fn color_is_read_before_the_other_arguments() {
        let of = |text: &str| color(text.split(' ').map(Into::into));
        assert_eq!(of("x --color never --help"), ColorChoice::Never);
        assert_eq!(of("x --nope --color=always"), ColorChoice::Always);
        assert_eq!(of("x never"), ColorChoice::Auto);
    }
}
