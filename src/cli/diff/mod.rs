//! `swarm-plan diff`: shows what a deploy would change, in the order of Docker's steps.

mod arguments;
mod compare;
mod drift;
mod many;
mod pair;
mod revision;
mod saved;
mod sides;
mod words;

pub(super) use arguments::Arguments;

use crate::cli::args::{self, Global};
use crate::cli::diff::compare::{Compared, IfSame, compare};
use crate::cli::diff::sides::sides;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::terminal::{Terminal, complain};
use crate::cli::write;
use crate::output::{GateReport, PlanFormat, Reviewed, View};
use crate::rules::framework::diagnostic::Severity;

pub(super) fn run(
    mut args: Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if let Some(path) = &args.output {
        write::spare_stack_file(path)?;
    }

    let mut projects = words::resolve(&mut args, global)?;
    let outcome = report(&args, &mut projects, global, terminal)?;

    if let Some(tip) = saved::tip_for_report(&args) {
        // Above a long report, the tip would scroll out of sight.
        terminal.finish()?;
        complain(&tip);
    }
    Ok(outcome)
}

/// Compares the sides, and prints the changes.
fn report(
    args: &Arguments,
    projects: &mut Projects,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut sides = sides(args, projects, global)?;
    if !sides.one {
        return many::run(sides.pairs, &sides.rest, args, global, terminal);
    }
    let Some(pair) = sides.pairs.pop() else { return Ok(Outcome::Clean) };
    let format = PlanFormat::from(args.format);
    let view = args.view(global, terminal.room());
    let is_swarm = args.is_whole() && format == PlanFormat::Json;
    let undeclared = is_swarm.then(|| drift::undeclared(std::slice::from_ref(&pair)));
    let mut show = |comparison: &Reviewed| {
        let is_saved = args.output.is_some() || args.check.is_some();
        if is_saved && !saved::check_and_save(args, &saved::of_one(comparison)?)? {
            return Ok(Outcome::Findings);
        }
        let succeeds = args.accepts(comparison);
        if !(global.quiet && succeeds && format == PlanFormat::Human) {
            let is_human = format == PlanFormat::Human;
            let out = if is_human { terminal.text() } else { terminal.out() };
            match &undeclared {
                None => comparison.show(format, view, out)?,
                Some(it) => comparison.json_of_swarm(&it.stacks, &it.services, out)?,
            }
        }
        Ok(if succeeds { Outcome::Clean } else { Outcome::Findings })
    };
    let is_excused = pair.is_refusal_excused(args);
    Ok(match compare(pair, IfSame::Compare, args, global, &mut show)? {
        Compared::Shown(outcome) => outcome,
        Compared::Refused(_) if !is_excused => Outcome::Findings,
        _ => Outcome::Clean,
    })
}

/// Puts the comparison into the report of a CI job. Fails if a side cannot be read.
pub(super) fn for_gate(
    mut args: Arguments,
    global: &Global,
    report: &mut GateReport,
) -> Result<(), Error> {
    args.format = args::PlanFormat::Markdown;
    let mut sides = sides(&args, &mut Projects::new(global)?, global)?;

    // A job turns the lookups off by default, so its reader has not chosen to do without them.
    for deploy in sides.pairs.iter_mut().flat_map(|it| &mut it.new) {
        deploy.images.take_if(|is_on| !*is_on);
    }
    if args.new {
        let findings = sides.pairs.iter().flat_map(|it| &it.effect).flat_map(|it| &it.findings);
        report.old_errors = findings
            .filter(|it| !it.is_new && it.is_listed() && it.severity == Severity::Error)
            .count();
    }

    report.has_edit = sides.rest.gaps.iter().next().is_some()
        || sides.pairs.iter().any(|it| it.effect.as_ref().is_none_or(|it| it.is_touched));
    let changes =
        many::compare_all(sides.pairs, &sides.rest, (&args, global), View::default(), false)?;
    (report.stacks, report.fails) = (changes.stacks, !changes.clean);
    Ok(())
}
