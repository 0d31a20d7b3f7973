//! Parses the command line, and adds tips to usage errors.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{ArgMatches, ColorChoice, CommandFactory, FromArgMatches};

use crate::cli::command::Arguments;
use crate::cli::version;
use crate::cli::{check, help, terminal, tips};

/// Words of other tools or commands, and ours for the same. They apply only where the command does not know the word.
const HABITS: [(&str, &[&str]); 9] = [
    ("--inventory", &["--nodes"]),
    ("--snapshot", &["--nodes"]),
    ("--json", &["--format", "json"]),
    ("--output-format", &["--format"]),
    ("--statistics", &["--verbose"]),
    ("--no-color", &["--color", "never"]),
    ("-f", &["-c"]),
    ("--file", &["-c"]),
    ("version", &["--version"]),
];

/// Parses the arguments of the process. Exits after a usage error, or after printing the help.
pub(super) fn read() -> Arguments {
    let mut command = help::complete(Arguments::command().version(version::text()))
        .color(color(std::env::args_os()));
    let arguments = parse(&mut command).and_then(|it| Arguments::from_arg_matches(&it));
    arguments.unwrap_or_else(|error| exit(&error))
}

/// Parses the arguments of the process, and accepts the [`HABITS`].
///
/// # Errors
///
/// If the arguments are wrong, or ask for the help or the version.
pub(super) fn parse(command: &mut clap::Command) -> Result<ArgMatches, clap::Error> {
    let mut words: Vec<OsString> = std::env::args_os().collect();
    check::hook::protect_file_names(&mut words);
    loop {
        match command.try_get_matches_from_mut(&words) {
            Ok(matches) => return Ok(matches),
            Err(error) if replace_habit(&mut words, &error, command) => {}
            Err(error) => return Err(with_tips(error, &words, command)),
        }
    }
}

/// Returns the command or argument that an error does not know.
fn unknown_word(error: &clap::Error) -> Option<&str> {
    let word = match error.kind() {
        ErrorKind::UnknownArgument => error.get(ContextKind::InvalidArg)?,
        ErrorKind::InvalidSubcommand => error.get(ContextKind::InvalidSubcommand)?,
        _ => return None,
    };
    if let ContextValue::String(word) = word { Some(word) } else { None }
}

/// Returns the command that the arguments name.
fn subcommand<'c>(words: &[OsString], command: &'c clap::Command) -> Option<&'c clap::Command> {
    words.iter().skip(1).find_map(|it| command.find_subcommand(it))
}

/// Returns the last command that the arguments name, such as `export` in `nodes export`.
fn innermost_command<'c>(words: &[OsString], command: &'c clap::Command) -> &'c clap::Command {
    words.iter().skip(1).fold(command, |outer, word| outer.find_subcommand(word).unwrap_or(outer))
}

/// Finds a word such as `-fix`, which clap reads as several short options and reports as the `unknown` option `-f`.
fn long_option_with_one_hyphen<'w>(
    words: &'w [OsString],
    unknown: &str,
    command: &clap::Command,
) -> Option<&'w str> {
    let letter = unknown.strip_prefix('-').filter(|it| it.len() == 1)?;
    let is_long_option = |word: &str| {
        command
            .get_arguments()
            .any(|it| it.get_long().is_some_and(|long| word.strip_prefix('-') == Some(long)))
    };
    let mut without_values = words.iter().filter_map(|it| it.to_str()?.split('=').next());
    without_values.find(|word| word.contains(letter) && is_long_option(word))
}

/// Accepts a spelling that users know from other tools. If the unknown word of a clap `error` is one of the [`HABITS`],
/// such as `--json`, and the command has our option for it, replaces it in `words`, here with `--format json`. Returns
/// whether it did.
fn replace_habit(words: &mut Vec<OsString>, error: &clap::Error, command: &clap::Command) -> bool {
    let Some(typed) = unknown_word(error) else { return false };
    let Some((habit, ours)) = HABITS.iter().find(|(habit, _)| *habit == typed) else {
        return false;
    };
    // `ours` starts with the name of an option, which not every subcommand has.
    let chosen = subcommand(words, command).unwrap_or(command);
    if !chosen.get_arguments().any(|it| is_spelled(it, ours[0])) {
        return false;
    }

    // An attached value, as in `--inventory=nodes.yml`, becomes a separate word.
    let value =
        |word: &OsString| word.to_str()?.strip_prefix(habit)?.strip_prefix('=').map(OsString::from);
    let at = words.iter().position(|it| it == habit || value(it).is_some());
    let Some(at) = at else { return false };

    let value = value(&words[at]);
    words.splice(at..=at, ours.iter().map(OsString::from).chain(value));
    true
}

/// Whether `word` is the long or the short name of an option, with its hyphens.
fn is_spelled(option: &clap::Arg, word: &str) -> bool {
    option.get_long().is_some_and(|long| word.strip_prefix("--") == Some(long))
        || option.get_short().is_some_and(|short| word == format!("-{short}"))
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

/// Improves clap's `error` for a mistyped command line, whose arguments are `words`.
///
/// People often type what they know from Docker or another tool, and clap only suggests similar spellings. So a tip
/// says what to type instead, and replaces clap's suggestions. It also suggests `-c` for a stack file that lacks it.
fn with_tips(mut error: clap::Error, words: &[OsString], command: &clap::Command) -> clap::Error {
    let subcommand_name = subcommand(words, command).map(clap::Command::get_name);
    // The error is either about the value of an option, which is handled here, or about an unknown command or option,
    // which is handled below. Any other error is returned as it is.
    if let Some(tip) = tip_for_value(&error, subcommand_name.unwrap_or_default()) {
        error.remove(ContextKind::SuggestedValue);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        return error;
    }

    let Some(mistyped) = unknown_word(&error).map(str::to_owned) else { return error };
    let is_command = error.kind() == ErrorKind::InvalidSubcommand;
    drop_distant_suggestions(&mut error, &mistyped);
    let chosen = innermost_command(words, command);

    let position = |word: &str| words.iter().position(|it| it == word);
    // `help` is an exception, because the word after it is a top-level command.
    let follows_command =
        subcommand_name.is_some_and(|it| it != "help" && position(it) < position(&mistyped));
    if is_command && follows_command {
        // The word is meant as a part of that command, as in `nodes ls`, so the tips for top-level commands don't fit.
        if chosen.has_subcommands() {
            let tip = tips::for_subcommand(chosen);
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        }
        return error;
    }

    // clap explains how to pass an unknown option as a value, which is hardly ever the intention.
    if error.get(ContextKind::Suggested).is_some_and(|it| it.to_string().contains("as a value")) {
        error.remove(ContextKind::Suggested);
    }
    if is_command && let Some(ours) = tips::synonym(&mistyped) {
        error.insert(ContextKind::SuggestedSubcommand, ContextValue::String(ours.to_owned()));
    }

    let tip = if is_command {
        tips::for_command(&mistyped)
    } else if let Some(word) = long_option_with_one_hyphen(words, &mistyped, chosen) {
        // clap reads `-fix` as several short options, and names only one of them. Show the whole word instead.
        error.insert(ContextKind::InvalidArg, ContextValue::String(word.to_owned()));
        Some(format!("write `-{word}`, with two hyphens"))
    } else {
        tip_for_argument(&mistyped, subcommand_name.unwrap_or_default(), words)
    };
    if let Some(tip) = tip {
        error.remove(ContextKind::SuggestedArg);
        error.remove(ContextKind::SuggestedSubcommand);
        // The usage line repeats the option that clap suggested, so it would contradict the tip.
        error.remove(ContextKind::Usage);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

/// Returns the tip for an error about the value of an option of `command`.
fn tip_for_value(error: &clap::Error, command: &str) -> Option<String> {
    let usage = error.get(ContextKind::InvalidArg)?.to_string();
    let value = error.get(ContextKind::InvalidValue)?.to_string();
    tips::for_value(command, usage.split(' ').next()?, &value)
}

/// Returns the tip for a `mistyped` option or argument of the subcommand `command`. `words` is the whole command line.
fn tip_for_argument(mistyped: &str, command: &str, words: &[OsString]) -> Option<String> {
    let arguments = words.iter().skip_while(|it| *it != command).skip(1);
    let arguments: Vec<_> = arguments.map(|it| it.to_string_lossy().into_owned()).collect();
    // The tips of `add` depend on all its arguments, as when a whole `docker stack deploy` command follows it.
    let for_add = || if command == "add" { tips::for_add(&arguments) } else { None };
    tips::for_argument(command, mistyped).or_else(for_add)
}

/// Removes the names that clap suggests although they share only a few letters with the typed word.
fn drop_distant_suggestions(error: &mut clap::Error, typed: &str) {
    for kind in [ContextKind::SuggestedArg, ContextKind::SuggestedSubcommand] {
        let mut names = match error.remove(kind) {
            Some(ContextValue::String(name)) => vec![name],
            Some(ContextValue::Strings(names)) => names,
            _ => continue,
        };
        names.retain(|it| tips::resembles(typed, it));
        if names.is_empty() {
            // The usage repeats the suggestion.
            error.remove(ContextKind::Usage);
        } else {
            error.insert(kind, ContextValue::Strings(names));
        }
    }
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
