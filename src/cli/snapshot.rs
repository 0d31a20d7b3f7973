//! `swarm-plan snapshot`: saves the state of a running swarm as one JSON document.

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::outcome::Outcome;
use crate::cli::overwrite::{self, Output};
use crate::cli::swarm_args::{EngineArgs, Written};
use crate::cli::terminal::Terminal;
use crate::cli::write;
use clap::Args;
use swarm_plan_core::private::Salt;
use swarm_plan_lint::masking::mask::stream;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    #[command(flatten)]
    pub engine: EngineArgs,
    #[command(flatten)]
    pub written: Written,
    /// Replace the file even if it is not a snapshot
    #[arg(long, requires = "output")]
    pub force: bool,
}

/// Runs `snapshot`: writes the state of a running swarm as JSON, to `--output` or standard output. Unless
/// `--show-secrets` is given, secrets are replaced with salted hashes, so that a later `diff` can still compare them.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if !args.force
        && let Some(path) = &args.written.output
    {
        overwrite::check(path, Output::Snapshot)?;
    }

    let snapshot = live::snapshot(&args.engine, global)?;
    let snapshot = if args.written.show_secrets {
        snapshot
    } else {
        let salt = Salt::new(getrandom::u64().map_err(std::io::Error::from)?);
        snapshot.for_saving(&salt, &stream::secrets_of_process())
    };

    // Unlike a report, the text is not masked with `***`, which `diff` would take for a changed value.
    let text = serde_json::to_string_pretty(&snapshot).map_err(std::io::Error::from)? + "\n";
    match &args.written.output {
        Some(path) => write::output(path, &text)?,
        // Escape any text that a CI runner would take for a workflow command.
        None => terminal.out().write_all(stream::defused_json(&text).as_bytes())?,
    }
    Ok(Outcome::Clean)
}
