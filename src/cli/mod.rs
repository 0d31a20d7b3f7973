//! The command line: parses arguments, runs a command, and sets the exit code.
//!
//! Start at `main`. `usage` parses the arguments that `command` defines, `output_protection` turns on the masking of
//! secrets, and `dispatch` calls the module named after the subcommand.
//!
//! The subcommands share the other files. `project` opens repositories, `choose` finds the stacks that the
//! arguments name, and `swarm` and `live` supply the nodes. `terminal` prints, and `write` saves files.

mod add;
mod args;
mod check;
mod choose;
mod ci_base;
mod command;
mod completions;
mod config;
mod convert;
mod diff;
mod dump;
mod environments;
mod error;
mod explain;
mod export;
mod gate;
mod help;
mod history_tip;
mod init;
mod live;
mod log;
mod lsp;
mod maintenance;
mod nodes;
mod nodes_export;
mod outcome;
mod output_protection;
mod overwrite;
mod page_origin;
mod plan;
mod ports;
mod printed_stack;
mod project;
mod refusal;
mod remove;
mod rule_groups;
mod rule_selection;
mod rules;
mod running_stacks;
mod schema;
mod settings_edit;
mod settings_entry;
mod slow_hash;
mod snapshot;
mod specs;
mod statistics;
mod swarm;
mod swarm_args;
mod swarm_health;
mod terminal;
mod tips;
mod unused;
mod usage;
pub(crate) mod verdicts;
mod verify;
mod version;
mod watch;
mod write;

use std::process::ExitCode;

use clap::CommandFactory;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::command::{Arguments, CliCommand};
use crate::cli::terminal::Terminal;

pub use error::Error;
pub use outcome::Outcome;
pub use swarm_plan_project::repository::disk::Disk;
pub use version::{last_commit, set_commit};

/// The exit code if a command cannot run.
const FAILED: u8 = 2;

/// Exit code for a bug in the program.
const BUG: u8 = 101;

/// Runs the program with the arguments of the process, and returns its exit code.
pub fn main() -> ExitCode {
    // Report a panic without its formatted message, which could quote a secret.
    std::panic::set_hook(Box::new(terminal::report_bug));
    let arguments = usage::read();
    let work = std::panic::AssertUnwindSafe(|| run(arguments));
    std::panic::catch_unwind(work).unwrap_or(ExitCode::from(BUG))
}

/// Runs the parsed command line, and returns the exit code: 0 for success, 1 for findings, and 2 if the command cannot
/// run or finish.
fn run(arguments: Arguments) -> ExitCode {
    let mut terminal = output_protection::start(&arguments);
    // The commands that reports suggest must repeat options such as `--settings`.
    arguments.invocation().remember();
    log::start();
    let _phase = Phase::start("the command");

    let done =
        dispatch(arguments, &mut terminal).and_then(|outcome| terminal.finish().map(|()| outcome));
    match done {
        Ok(Outcome::Clean) => ExitCode::SUCCESS,
        Ok(Outcome::Findings) => ExitCode::from(1),
        // The command has already printed this error.
        Err(Error::Told) => ExitCode::from(FAILED),
        Err(error) => {
            terminal::complain(&error.to_string());
            ExitCode::from(FAILED)
        }
    }
}

/// Runs the chosen subcommand.
fn dispatch(arguments: Arguments, terminal: &mut Terminal) -> Result<Outcome, Error> {
    let global = &arguments.global;
    match arguments.command {
        CliCommand::Check(args) => {
            let args = args.with_new_since().with_revision(global)?;
            check::hook::run(args, terminal, |args, terminal| {
                check::run(&args.with_base_of_gate(), global, gate::compare, terminal)
            })
        }
        CliCommand::Config(args) => config::run(&args, global, terminal),
        CliCommand::Specs(args) => specs::run(&args, global, terminal),
        CliCommand::Plan(args) => plan::run(&args, global, terminal),
        CliCommand::Diff(args) => diff::run(args, global, terminal),
        CliCommand::Nodes(args) => nodes::run(&args, global, terminal),
        CliCommand::Watch(args) => watch::run(&args, global, terminal),
        CliCommand::Unused(args) => unused::run(&args, global, terminal),
        CliCommand::Export(args) => export::run(&args, global, terminal),
        CliCommand::Snapshot(args) => snapshot::run(&args, global, terminal),
        CliCommand::Ports(args) => ports::run(&args, global, terminal),
        CliCommand::Rules(args) => rules::run(&args, global, terminal),
        CliCommand::Explain(args) => explain::run(&args, global, terminal),
        CliCommand::Lsp { .. } => lsp::run(global),
        CliCommand::Init(args) => init::run(&args, global, terminal),
        CliCommand::Add(args) => add::run(&args, global, terminal),
        CliCommand::Remove(args) => remove::run(&args, global, terminal),
        CliCommand::Convert(args) => convert::run(&args, global, terminal),
        CliCommand::Completions(args) => completions::run(&args, &Arguments::command(), terminal),
        CliCommand::Man(args) => completions::manual(&args, Arguments::command(), terminal),
        CliCommand::Schema(args) => schema::run(&args, terminal),
        CliCommand::CiBase(args) => ci_base::run(&args, terminal),
        CliCommand::VerifyStack(args) => verify::stack(&args),
        CliCommand::VerifySwarm(args) => verify::swarm(&args),
        CliCommand::Dump(args) => dump::run(&args, global, terminal),
    }
}
