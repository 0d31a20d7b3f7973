//! Runs `diff` for `check --gate`.

use clap::Parser;

use crate::cli::args::GlobalArgs;
use crate::cli::check::Arguments;
use crate::cli::command::{self, CliCommand};
use crate::cli::diff;
use crate::cli::error::Error;
use crate::output::GateReport;

/// Runs `diff` against the base commit for `check --gate`, the mode for CI jobs, and adds the stacks that the change
/// touches to the `report`. Fails if the old or the new files cannot be read.
pub(super) fn compare(
    args: &Arguments,
    global: &GlobalArgs,
    report: &mut GateReport,
) -> Result<(), Error> {
    let words: Vec<_> = args.job.gate_diff.split_whitespace().collect();
    let parsed = command::Arguments::try_parse_from([&["swarm-plan", "diff"], &words[..]].concat());
    let parsed = parsed.map_err(|it| Error::usage(it.to_string()))?;

    // A job can give `diff` its own arguments with `--gate-diff`. Otherwise, it gets those of `check`.
    let (mut diff, global) = match parsed.command {
        CliCommand::Diff(own) if !words.is_empty() => (own, &parsed.global),
        _ => (diff::Arguments::of_gate(args.clone()), global),
    };

    diff.git = Some(args.job.gate_base.clone());
    diff.changed = true;
    diff.new = !args.lists_old_findings;
    diff.deploy.images = diff.deploy.images.or(args.deploy.images);
    diff::for_gate(diff, global, report)
}
