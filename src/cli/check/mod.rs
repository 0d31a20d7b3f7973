//! `swarm-plan check [PATH…]`
//!
//! Start at `run`: `stack_selection` finds the stacks, `findings` judges them, and `print` writes the report.
//! Options add steps: `fix` for `--fix` and `--diff`, `new_findings` for `--new` and `--changed`, and `gate` for a CI
//! job. Before `run`, `hook` adapts the arguments to a commit or a push, with the help of `pre_commit` and `push`.
//!
//! `Project::open_before` discovers the stacks. With `--new`, `RepositoryChange::open` matches them with those of the
//! base commit. `StacksToCheck::report` loads each stack and links it to the others on its swarm, then `prepare` builds
//! its specs and `judge` runs the rules. `RepositoryReport::settle` merges duplicates and hides what a baseline
//! accepts, `RepositoryChange::compare` marks what is new, and `CheckResults::verdict` decides. The language server
//! builds the same `RepositoryReport` from its unsaved buffers.

mod arguments;
mod checked_stack;
mod corrections;
mod findings;
mod fix;
mod gate;
pub(super) mod hook;
mod ineffective_overrides;
mod left_out;
mod levels;
mod new_findings;
mod offered_fixes;
mod patch;
mod pre_commit;
mod print;
mod process;
mod push;
mod push_command;
mod repeated_options;
mod stack_selection;
mod wrong_guess;

pub(super) use arguments::Arguments;
pub(super) use left_out::{gaps as skipped_files, is_worth_naming, no_stacks};

use crate::cli::args::GlobalArgs;
use crate::cli::check::findings::judge;
use crate::cli::check::fix::FixApplier;
use crate::cli::check::gate::CiGate;
use crate::cli::check::levels::SeverityThresholds;
use crate::cli::check::print::CheckPrinter;
use crate::cli::check::stack_selection::select;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;

/// Selects the stacks, judges them and prints the findings. Fails if an input cannot be read or fixed.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    compare: gate::AddDiffToReport,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut selected = select(args, global)?;
    let levels = SeverityThresholds::new(args, global, selected.fail_on);
    let mut printer = CheckPrinter::new(args, global, levels, hook::report_width(terminal.room()))?;

    let mut fixer = FixApplier::from_args(args, global, levels.fixed);
    let mut findings = judge(&mut selected, fixer.as_mut(), levels, args, global, terminal);

    // With `--gate`, a CI job gets one report for both `check` and `diff`, which `compare` runs.
    if let Some(gate) = CiGate::open(args, global, &mut findings.stacks, levels.fail_on, compare) {
        return gate.finish(&findings, printer.options(), terminal);
    }

    // The report must only offer fixes that `--fix` would make. With `--fix` or `--diff`, they have already been tried.
    if fixer.is_none() {
        printer.counts_unsafe_fixes = offered_fixes::keep_sound(
            &mut findings.stacks,
            &selected.stacks,
            args,
            printer.options(),
            levels.fixed,
        );
    }
    let verdict = findings.verdict();
    printer.print(&findings, &verdict, fixer, terminal)?;
    findings.into_outcome(&verdict, terminal)
}
