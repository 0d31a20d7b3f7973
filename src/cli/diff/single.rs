//! `diff` for one stack: prints its full report.

use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::{IfSame, StackDiffResult, compare};
use crate::cli::diff::drift::{UndeclaredObjects, undeclared};
use crate::cli::diff::pair::StackPair;
use crate::cli::diff::saved;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::output::{PlanFormat, ReviewedComparison};
use crate::repository::phase::Phase;

/// Compares the two sides, and prints the changes. Fails if a side cannot be read.
pub(super) fn run(
    pair: StackPair,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let _phase = Phase::start("comparing");
    let lists_undeclared = args.is_whole() && PlanFormat::from(args.format) == PlanFormat::Json;
    let undeclared = lists_undeclared.then(|| undeclared(std::slice::from_ref(&pair)));
    let is_excused = pair.is_refusal_excused(args);

    let mut show =
        |it: &ReviewedComparison| save_and_print(it, undeclared.as_ref(), args, global, terminal);
    Ok(match compare(pair, IfSame::Compare, args, global, &mut show)? {
        StackDiffResult::Shown(outcome) => outcome,
        StackDiffResult::Refused(_) => Outcome::clean_if(is_excused),
        StackDiffResult::Same => Outcome::Clean,
    })
}

fn save_and_print(
    stack: &ReviewedComparison,
    undeclared: Option<&UndeclaredObjects>,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if args.is_saved() && !saved::check_and_save(args, &saved::of_one(stack)?)? {
        return Ok(Outcome::Findings);
    }

    let succeeds = args.accepts(stack);
    if succeeds && global.quiet && args.is_for_people() {
        return Ok(Outcome::Clean);
    }

    let _phase = Phase::start("printing");
    let view = args.view(global, terminal.room());
    let out = if args.is_for_people() { terminal.text() } else { terminal.out() };
    match undeclared {
        None => stack.show(args.format.into(), view, out)?,
        Some(it) => stack.json_of_swarm(&it.stacks, &it.services, out)?,
    }
    Ok(Outcome::clean_if(succeeds))
}
