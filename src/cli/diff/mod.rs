//! `swarm-plan diff`: shows what a deploy would change.
//!
//! Start at the function `run`. `operands` interprets the arguments, and `sides` makes a `StackPair` for each stack,
//! using `revision` if the old side is a commit or a directory. `run.rs` passes each pair to `compare`, and prints
//! the report. `last`, `drift`, `saved` and `script` serve `--last`, the overview of a swarm, `--output` and `--check`,
//! and `--script`.

mod arguments;
mod compare;
mod drift;
mod earlier_values;
mod last;
mod operands;
mod pair;
mod revision;
mod run;
mod saved;
mod script;
mod sides;

pub(super) use arguments::Arguments;

pub(super) use operands::is_outside_git;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_lint::analysis::verdict::Objection;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::pair::StackPair;
use crate::cli::diff::sides::sides;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::overwrite::{self, Output};
use crate::cli::project::OpenProjects;
use crate::cli::terminal::{Terminal, complain};
use crate::output::{GateReport, PlanFormat, ReportOptions};

/// Finds the two sides of each stack, compares them and prints the changes. Fails if a side cannot be read.
pub(super) fn run(
    mut args: Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    // Refuse early if `--output` would replace another kind of file.
    if let Some(path) = &args.output {
        overwrite::check(path, Output::SavedChanges)?;
    }

    // If this run fails, the script of an earlier one must not be left to run.
    if let Some(path) = &args.script {
        script::remove_earlier(path)?;
    }

    if let Some(wanted) = args.last {
        return last::run(wanted.get(), args, global, terminal);
    }

    let mut projects = operands::resolve(&mut args, global)?;
    if args.script.is_some() {
        args.script_swarm = Some(script::swarm(&args)?);
        // With `-c`, the script takes its values from the shell, so don't advise the user to choose an environment.
        projects.can_select_environment = args.stack.files.is_empty();
    }
    let mut sides = sides(&args, &mut projects, global)?;
    let expected = args.check.as_deref().map(saved::SavedChanges::read).transpose()?;
    // The changes that `--check` expects may have been saved under other inferred stack names.
    if let Some(expected) = &expected {
        expected.restore_names(&mut sides.pairs);
    }

    let outcome = run::report(sides, expected, &projects.texts.checkout, &args, global, terminal)?;
    if let Some(tip) = saved::tip_for_report(&args) {
        // Above a long report, the tip would scroll out of sight.
        terminal.finish()?;
        complain(&tip);
    }
    Ok(outcome)
}

/// Runs `diff` for a CI job (`check --gate`), and stores the result in `report` instead of printing it. The job then
/// joins it with the findings of `check`. Fails if a side cannot be read.
pub(super) fn for_gate(
    mut args: Arguments,
    global: &GlobalArgs,
    report: &mut GateReport,
) -> Result<(), Error> {
    args.format = PlanFormat::Markdown;
    let mut sides = sides(&args, &mut OpenProjects::new(global)?, global)?;

    // The job passes `--images=false` by default, which is not the user's choice. So treat the option as not given,
    // which lets the report list the images under "Not checked".
    for deploy in sides.pairs.iter_mut().flat_map(|it| &mut it.new) {
        deploy.options.images.take_if(|is_on| !*is_on);
    }

    // If an earlier commit failed this job and was never deployed, this change would deploy its problems too.
    add_undeployed_findings(&mut sides.pairs, report.fail_on);

    // With `--new`, old errors are not listed, but the report says how many there are.
    if args.new {
        let findings = sides.pairs.iter().flat_map(|it| &it.impact).flat_map(|it| &it.findings);
        let old = findings.filter(|it| !it.is_new() && it.is_listed()).map(|it| it.severity);
        report.old_errors = old.filter(|it| *it == Severity::Error).collect();
    }

    // Whether the change touches a stack, or a file whose effect on a deploy is unknown.
    report.has_edit =
        sides.rest.gaps.iter().next().is_some() || sides.pairs.iter().any(StackPair::is_touched);

    report.policy = args.policy();
    let compared = run::compare_all(sides, &args, global, ReportOptions::new(report.policy))?;
    // With `--exit-code`, any difference fails the job, even without a finding.
    report.policy.objection =
        (args.exit_code && compared.has_differences).then_some(Objection::Changes);
    report.change = Some(compared.change);
    Ok(())
}

/// Marks the findings of earlier commits that failed the job as new, so that they fail it again.
fn add_undeployed_findings(pairs: &mut [StackPair], fail_on: Severity) {
    in_parallel(pairs.iter_mut().collect(), |pair: &mut StackPair| {
        pair.impact.as_mut()?.add_undeployed_findings(pair.new.as_ref()?, &pair.workspace, fail_on)
    });
}
