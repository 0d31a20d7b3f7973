//! `swarm-plan diff`: shows what a deploy would change, in the order of Docker's steps.

mod arguments;
mod compare;
mod drift;
mod many;
mod pair;
mod revision;
mod saved;
mod sides;
mod single;
mod words;

pub(super) use arguments::Arguments;

use swarm_plan_core::parallel::in_parallel;

use crate::cli::args::{self, Global};
use crate::cli::diff::pair::StackPair;
use crate::cli::diff::sides::sides;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::terminal::{Terminal, complain};
use crate::cli::write;
use crate::output::{GateReport, View};
use crate::rules::framework::diagnostic::Severity;

/// Finds the two sides of each stack, compares them and prints the changes. Fails if a side cannot be read.
pub(super) fn run(
    mut args: Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if let Some(path) = &args.output {
        write::spare_stack_file(path)?;
    }

    let mut projects = words::resolve(&mut args, global)?;
    let mut sides = sides(&args, &mut projects, global)?;
    if let Some(path) = &args.check {
        saved::use_saved_names(path, &mut sides.pairs);
    }

    let outcome = if !sides.one {
        many::run(sides.pairs, &sides.rest, &args, global, terminal)?
    } else if let Some(pair) = sides.pairs.pop() {
        single::run(pair, &args, global, terminal)?
    } else {
        Outcome::Clean
    };

    if let Some(tip) = saved::tip_for_report(&args) {
        // Above a long report, the tip would scroll out of sight.
        terminal.finish()?;
        complain(&tip);
    }
    Ok(outcome)
}

/// Puts the comparison into the report of a CI job. Fails if a side cannot be read.
pub(super) fn for_gate(
    mut args: Arguments,
    global: &Global,
    report: &mut GateReport,
) -> Result<(), Error> {
    args.format = args::PlanFormatArg::Markdown;
    let mut sides = sides(&args, &mut OpenProjects::new(global)?, global)?;

    // A job turns the lookups off by default, so its reader has not chosen to do without them.
    for deploy in sides.pairs.iter_mut().flat_map(|it| &mut it.new) {
        deploy.images.take_if(|is_on| !*is_on);
    }

    let has_undeployed_failure = add_undeployed_findings(&mut sides.pairs, report.fail_on);

    if args.new {
        let findings = sides.pairs.iter().flat_map(|it| &it.impact).flat_map(|it| &it.findings);
        report.old_errors = findings
            .filter(|it| !it.is_new() && it.is_listed() && it.severity == Severity::Error)
            .count();
    }

    report.has_edit = sides.rest.gaps.iter().next().is_some()
        || sides.pairs.iter().any(|pair| pair.impact.as_ref().is_none_or(|it| it.is_touched));

    let colors = false;
    let changes =
        many::compare_all(sides.pairs, &sides.rest, &args, global, View::default(), colors)?;
    report.stacks = changes.stacks;
    report.fails = !changes.clean || has_undeployed_failure;
    Ok(())
}

/// Adds the findings of earlier commits that failed the job. Returns whether one of them fails it again.
fn add_undeployed_findings(pairs: &mut [StackPair], fail_on: Severity) -> bool {
    let levels = in_parallel(pairs.iter_mut().collect(), |pair: &mut StackPair| {
        pair.impact.as_mut()?.add_undeployed_findings(pair.new.as_ref()?, &pair.workspace, fail_on)
    });
    levels.into_iter().flatten().any(|it| it >= fail_on)
}
