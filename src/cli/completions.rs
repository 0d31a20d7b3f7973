//! `swarm-plan completions SHELL` and `swarm-plan man`, generated from the argument definitions.

use std::collections::BTreeSet;
use std::fs;
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};

use clap::builder::PossibleValuesParser;
use clap::{Args, Command};
use clap_complete::Shell;
use clap_mangen::Man;
use swarm_plan_lint::rules;

use crate::cli::error::Error;
use crate::cli::help;
use crate::cli::outcome::Outcome;
use crate::cli::schema;
use crate::cli::terminal::Terminal;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    pub shell: Shell,
}

const NAME: &str = "swarm-plan";

/// The name without a hyphen, for the identifiers in the Bash script.
const PLAIN: &str = "swarm_plan";

/// Prints the completion script. `all` is the definition of the whole command line.
pub(super) fn run(
    args: &Arguments,
    all: &Command,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let text = match args.shell {
        // clap_complete escapes the hyphen of `swarm-plan` inconsistently in the labels of its `case`. So generate the
        // script for `swarm_plan`, and put the real name into the lines that register it.
        Shell::Bash => {
            script(Shell::Bash, PLAIN, all).replace(&format!(" {PLAIN}\n"), &format!(" {NAME}\n"))
        }
        // clap_complete completes the values of options for fish, but not positional arguments.
        Shell::Fish => {
            script(Shell::Fish, NAME, all)
                + &words("rules", rule_names())
                + &words("schema", schema::names())
        }
        shell => script(shell, NAME, all),
    };

    write!(terminal.out(), "{text}")?;
    Ok(Outcome::Clean)
}

fn script(shell: Shell, name: &str, all: &Command) -> String {
    // The generator panics on a write error, which cannot happen with a buffer.
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut offered(all), name, &mut text);
    String::from_utf8_lossy(&text).into_owned()
}

/// Returns a line for fish that completes these names after a command.
fn words(command: &str, names: impl Iterator<Item = &'static str>) -> String {
    let names = names.collect::<Vec<_>>().join(" ");
    format!("complete -c {NAME} -n \"__fish_seen_subcommand_from {command}\" -f -a \"{names}\"\n")
}

fn rule_names() -> impl Iterator<Item = &'static str> {
    rules::BUILT_IN.iter().map(|it| it.id)
}

/// Offers the groups and the rules after `--select` and `--ignore`, if a command has these options.
fn with_rule_names(command: Command) -> Command {
    command.mut_args(|argument| {
        if !matches!(argument.get_long(), Some("select" | "ignore")) {
            return argument;
        }
        let groups: BTreeSet<_> = rules::BUILT_IN.iter().map(|it| it.group.word()).collect();
        argument.value_parser(PossibleValuesParser::new(groups.into_iter().chain(rule_names())))
    })
}

/// Returns the definition of the command line from which completions are generated. It lacks the hidden commands, and
/// lists the names of rules and schemas as possible values, so that the shell completes them.
fn offered(all: &Command) -> Command {
    let commands =
        all.get_subcommands().filter(|it| !it.is_hide_set()).cloned().map(with_rule_names);
    let names = |argument, names: Vec<&'static str>| {
        move |command: Command| {
            command.mut_arg(argument, |it| it.value_parser(PossibleValuesParser::new(names)))
        }
    };

    Command::new(NAME)
        .version(env!("CARGO_PKG_VERSION"))
        .args(all.get_arguments().cloned())
        .subcommands(commands)
        .mut_subcommand("rules", names("id", rule_names().collect()))
        .mut_subcommand("schema", names("name", schema::names().collect()))
}

#[derive(Debug, Args)]
pub(super) struct Manual {
    /// Write a man page for each command to this directory
    #[arg(short, long, value_name = "DIRECTORY")]
    pub output: Option<PathBuf>,
}

/// Follows the help that `man` prints in a terminal, where the roff source would be unreadable.
const HOW_TO_READ: &str = "\
To read the full manual, save it and open it with `man`:
  swarm-plan man > swarm-plan.1 && man ./swarm-plan.1";

/// Prints one page with all commands, or writes a page for each. A terminal gets plain text.
pub(super) fn manual(
    args: &Manual,
    all: Command,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut command = in_full(help::complete(all).disable_help_subcommand(true));
    command.build();

    if let Some(folder) = &args.output {
        pages(&command, folder)?;
        return Ok(Outcome::Clean);
    }

    let out = &mut terminal.out();
    if io::stdout().is_terminal() {
        writeln!(out, "{}\n{HOW_TO_READ}", command.render_help())?;
        return Ok(Outcome::Clean);
    }

    Man::new(command.clone()).render(out)?;
    exit_codes(out)?;
    command.get_subcommands().try_for_each(|it| part(it, "", out))?;
    Ok(Outcome::Clean)
}

/// Shows the options that `-h` hides.
fn in_full(command: Command) -> Command {
    command.mut_args(|it| it.hide_short_help(false)).mut_subcommands(in_full)
}

/// Writes a page for each command, under the name by which its parent page refers to it.
fn pages(command: &Command, folder: &Path) -> Result<(), Error> {
    let man = Man::new(command.clone());
    let path = folder.join(man.get_filename());
    let write = || {
        let mut text = Vec::new();
        man.render(&mut text)?;
        exit_codes(&mut text)?;
        fs::create_dir_all(folder)?;
        crate::cli::write::public(&path, &text)
    };
    write().map_err(|source| Error::Create { path: path.clone(), source })?;

    let mut shown = command.get_subcommands().filter(|it| !it.is_hide_set());
    shown.try_for_each(|it| pages(it, folder))
}

/// The exit codes and their meanings.
const CODES: [(&str, &str); 4] = [
    ("0", "No finding at or above \\-\\-fail\\-on."),
    ("1", "Findings, or a plan or a comparison with problems."),
    (
        "2",
        "The command could not run: invalid arguments, an unreadable file, or an unreachable swarm.",
    ),
    ("101", "A bug in swarm\\-plan."),
];

fn exit_codes(out: &mut dyn io::Write) -> io::Result<()> {
    writeln!(out, ".SH \"EXIT STATUS\"")?;
    CODES.iter().try_for_each(|(code, meaning)| writeln!(out, ".TP\n{code}\n{meaning}"))
}

/// Writes the section of a command, and those of its subcommands.
fn part(command: &Command, above: &str, out: &mut dyn io::Write) -> io::Result<()> {
    if command.is_hide_set() {
        return Ok(());
    }

    let name = format!("{above}{}", command.get_name().to_uppercase());
    writeln!(out, ".SH \"{name}\"")?;
    let man = Man::new(command.clone());
    man.render_synopsis_section(out)?;
    man.render_description_section(out)?;
    man.render_options_section(out)?;

    command.get_subcommands().try_for_each(|it| part(it, &format!("{name} "), out))
}
