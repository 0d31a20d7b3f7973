//! Sets up the protection of the output from the command line: see `mask::stream` and `disk::boundary`.

use std::env;
use std::ffi::OsString;
use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::sync::LazyLock;

use clap::CommandFactory;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::repository::disk::boundary::{self, NamedPaths};
use swarm_plan_project::repository::disk::path_for_display;

use crate::cli::command::{Arguments, CliCommand};
use crate::cli::terminal::{self, Terminal};
use crate::cli::usage;
use crate::review::text::join_at_most;

/// The schemas whose field names and values must survive in JSON.
const SCHEMAS: [&str; 10] = [
    include_str!("../../schemas/check.schema.json"),
    include_str!("../../schemas/diff.schema.json"),
    include_str!("../../schemas/diffs.schema.json"),
    include_str!("../../schemas/maintenance.schema.json"),
    include_str!("../../schemas/nodes.schema.json"),
    include_str!("../../schemas/plan.schema.json"),
    include_str!("../../schemas/ports.schema.json"),
    include_str!("../../schemas/stack.schema.json"),
    include_str!("../../schemas/unused.schema.json"),
    include_str!("../../schemas/watch.schema.json"),
];

/// The options that name a stack or its settings, as positional arguments do.
const PROJECT_OPTIONS: [&str; 2] = ["files", "settings"];

/// Turns on the masking of secrets and the protection of files outside the repository, and returns standard output
/// for the command. The language server and the commands that print only built-in text skip this setup.
///
/// A stack file from a pull request could name any file as an `env_file`, and reports can end up in public logs. A
/// `verbatim` terminal prints without masking.
pub(super) fn start(arguments: &Arguments) -> Terminal {
    let color = arguments.global.color;
    let mut terminal = match arguments.command {
        CliCommand::Lsp { .. }
        | CliCommand::Completions(_)
        | CliCommand::Man(_)
        | CliCommand::Schema(_) => {
            return Terminal::verbatim(color);
        }
        // In a pipe or a file its output is deployed, and stars would silently become the password.
        CliCommand::Config(_) if !io::stdout().is_terminal() => Terminal::verbatim(color),
        // These protect their own output: they replace secrets with variables or hashes, and escape text that a CI runner
        // would take for a workflow command.
        CliCommand::Export(_) | CliCommand::Snapshot(_) => Terminal::verbatim(color),
        _ => Terminal::new(color),
    };

    let text = |it: OsString| it.to_string_lossy().into_owned();
    let variables = env::vars_os().map(|(name, value)| (text(name), text(value)));
    // The command line and the current directory are public, so their words are never masked.
    let words: Vec<_> =
        env::args_os().chain(env::current_dir().map(Into::into)).map(text).collect();
    stream::enable(variables, &words.join(" "), &VOCABULARY, &SCHEMAS, || {
        COMMAND_LINE.shows_secrets
    });

    boundary::enforce(|| NamedPaths {
        projects: COMMAND_LINE.paths.projects.clone(),
        files: COMMAND_LINE.paths.files.clone(),
    });

    if !arguments.global.quiet {
        terminal.on_close(explain_stars);
    }
    terminal
}

/// Explains why the output has stars in place of the content of some files.
fn explain_stars() {
    let mut files: Vec<_> = stream::hidden_files().iter().map(|it| path_for_display(it)).collect();
    files.sort_unstable();
    if !files.is_empty() {
        terminal::complain(&format!(
            "content from outside the repository is masked: {}; to see it, pass the file on the \
             command line, or add `--show-secrets`",
            join_at_most(&files, 3, "and")
        ));
    }
}

/// The parts of the command line that all commands have in common.
#[derive(Default)]
struct CommandLine {
    paths: NamedPaths,
    shows_secrets: bool,
}

/// Most runs never need it, so the arguments are parsed again on first use.
static COMMAND_LINE: LazyLock<CommandLine> = LazyLock::new(|| {
    let mut found = CommandLine::default();
    let mut root = Arguments::command();
    let Ok(matches) = usage::parse(&mut root) else { return found };

    let mut level = Some((&root, &matches));
    while let Some((command, matches)) = level {
        for argument in command.get_arguments() {
            let id = argument.get_id().as_str();
            if id == "show_secrets" {
                found.shows_secrets |= matches.get_flag(id);
            } else if argument.is_positional() || PROJECT_OPTIONS.contains(&id) {
                let values = matches.try_get_raw(id).ok().flatten();
                found.paths.projects.extend(values.into_iter().flatten().map(PathBuf::from));
            } else if let Ok(Some(paths)) = matches.try_get_many::<PathBuf>(id) {
                found.paths.files.extend(paths.cloned());
            }
        }

        let next = matches.subcommand();
        level = next.and_then(|(name, matches)| Some((command.find_subcommand(name)?, matches)));
    }
    found
});
