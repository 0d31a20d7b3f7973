//! `swarm-plan check [PATH…]`

mod arguments;
mod checked_stack;
mod corrections;
mod fix;
mod gate;
pub(super) mod hook;
mod ineffective_overrides;
mod left_out;
mod novelty;
mod offered_fixes;
mod patch;
mod pre_commit;
mod process;
mod push;
mod repeated_options;
mod stack_selection;

pub(super) use arguments::{Arguments, Section};
pub(super) use left_out::{is_worth_naming, no_stacks, not_checked as skipped_files};

use std::path::Path;

use swarm_plan_core::parallel;
use termcolor::WriteColor;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::cli::args::Global;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::fix::{Fixer, StdoutContent};
use crate::cli::check::gate::Gate;
use crate::cli::check::stack_selection::{Selected, report_of};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::statistics;
use crate::cli::terminal::{self, Terminal};
use crate::deploy;
use crate::output::Novelty;
use crate::output::{CheckExtras, CheckFormat, CheckView, Checked, Show};
use crate::output::{Mark, Quoted};
use crate::repository::discovery::root_of;
use crate::repository::disk::Disk;
use crate::rules::framework::diagnostic::Severity;

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    compare: gate::Compare,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let Selected { mut stacks, mut change, fail_on, failed, skipped } =
        stack_selection::select(args, global)?;
    let fail_on = args.fail_on.map(Severity::from).or(fail_on).unwrap_or(Severity::Error);
    let folder = deploy::directory_of(None)?;
    let started = std::time::Instant::now();
    // Someone who selects a rule wants to see its findings.
    let is_selected = |it| it == Section::Info && !args.rules.select.is_empty();
    let shows = |it| {
        global.verbose
            || is_selected(it)
            || args.show.iter().any(|at| [it, Section::All].contains(at))
    };
    let least = if shows(Section::All) { Severity::Hint } else { fail_on.min(Severity::Warning) };
    let least_listed = if shows(Section::Info) { Severity::Hint } else { least };
    let mut fixer = Fixer::from_args(args, global, least_listed);
    let compared_from = fail_on.min(Severity::Warning);
    let (mut found, mut errors) = match &mut fixer {
        Some(fixer) => {
            fixer.apply_to_all(&mut stacks, change.as_mut(), (args, compared_from), terminal)
        }
        None => (report_of(&mut stacks, change.as_ref(), args, global.quiet), Vec::new()),
    };
    let mut novelty = change
        .as_mut()
        .and_then(|it| novelty::mark(it, &mut stacks, &mut found, (args, compared_from)));
    // The verdict about a change, and the report of a CI job, name these themselves.
    if novelty.is_none() && args.job.gate.is_none() && !global.quiet {
        for harm in novelty::unnamed_harms(&found) {
            terminal::complain(&format!("a comment ignores that {harm}"));
        }
    }
    errors.extend(found.unreadable.into_iter().map(|it| Error::from(it.1)));
    for error in &errors {
        terminal::complain(&error.to_string());
    }
    let failed = failed || !errors.is_empty();
    let refused = found.refused_in_baseline;
    let mut checked: Vec<_> =
        found.stacks.into_iter().map(|it| CheckedStack::new(it, &stacks.chosen)).collect();
    let loose = change.iter_mut().flat_map(|it| std::mem::take(&mut it.loose));
    checked.extend(loose.map(|it| CheckedStack::new(it.report, &[it.deploy])));
    if let Some(novelty) = &mut novelty {
        novelty::hide_kept(&mut checked, novelty);
    } else if refused > 0 && !global.quiet {
        ineffective_overrides::warn_about_baseline(refused);
    }
    if global.quiet {
        for stack in &mut checked {
            stack.hide(|it, _| it.severity < fail_on);
        }
    }
    let gate = Gate::open(args, global, &mut checked, fail_on, compare);
    let fails = checked.iter().flat_map(|it| &it.diagnostics).any(|it| it.severity >= fail_on);

    let again = repeated_options::collect(args, global);
    let options = CheckView {
        folder: &folder,
        below: &relative_to_root(&folder),
        width: terminal.room(),
        whole: shows(Section::All),
        least,
        show: Show { info: shows(Section::Info), stacks: shows(Section::Stacks) },
        // With `--fix`, the summary of the fixes replaces the suggested commands.
        again: (!global.quiet && fixer.is_none()).then_some(&again),
        ..CheckView::of(&[])
    };
    if fixer.is_none() && gate.is_none() {
        offered_fixes::keep_sound(&mut checked, &stacks, args.format.into(), options);
    }
    // The process exits soon, which frees the stacks faster than dropping them.
    std::mem::forget(stacks);
    let stacks: Vec<_> = checked.iter().map(CheckedStack::summary_view).collect();
    let about: Vec<_> = checked.iter().map(|it| &it.about).collect();
    let report = CheckView { stacks: &stacks, about: &about, ..options };
    if let Some(gate) = gate {
        return gate.finish(report, &checked, failed, terminal);
    }
    // A hook says nothing about a commit that has nothing to do with the stacks.
    let has_news = !stacks.is_empty()
        || !failed && (skipped.iter().next().is_some() || !args.changed && novelty.is_some());
    if has_news && (fails || !global.quiet)
        || (!failed && CheckFormat::from(args.format).is_document())
    {
        write(
            report,
            &checked,
            (&skipped, novelty.as_ref()),
            args,
            fixer.as_ref(),
            global,
            terminal,
        )?;
    }
    let fails = fails || fixer.as_ref().is_some_and(Fixer::has_pending_fixes);
    if let Some(fixer) = fixer {
        fixer.finish(terminal)?;
    }
    if global.verbose {
        statistics::write(report, started.elapsed(), &mut terminal::errors(global.color))?;
    }
    // The process is about to exit, which frees the memory faster than dropping the results.
    std::mem::forget(checked);
    match (failed, fails) {
        (true, _) => terminal.finish().and(Err(Error::Told)),
        (false, true) => Ok(Outcome::Findings),
        (false, false) => Ok(Outcome::Clean),
    }
}

/// Writes the report to standard output, or to standard error if a fixed file goes to standard
/// output. `--diff` has no report.
fn write(
    report: CheckView,
    checked: &[CheckedStack],
    (skipped, novelty): (&NotChecked, Option<&Novelty>),
    args: &Arguments,
    fixer: Option<&Fixer>,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let format = CheckFormat::from(args.format);
    let tools: Vec<_> = checked.iter().map(|it| (it.tool, it.evidence)).collect();
    let is_brief = format == CheckFormat::Human && global.quiet;
    let gaps =
        checked.iter().map(|it| &it.report.not_checked).chain([skipped]).filter(|_| !is_brief);
    let mut gaps: NotChecked = gaps.collect();
    // A hook would repeat these at every commit.
    if format == CheckFormat::Human && args.changed || novelty.is_some() {
        gaps.remove_usual();
    }

    let is_for_reader = format == CheckFormat::Human && !global.quiet;
    let corrections = is_for_reader.then(|| corrections::suggest(checked, args));
    if corrections.as_ref().is_some_and(|it| !it.guessed.is_empty()) {
        gaps.remove(Kind::StackName);
    }

    let marks = marks(checked);
    let labels: Vec<_> = checked.iter().map(|it| it.report.label.as_str()).collect();
    let extras = CheckExtras {
        tools: &tools,
        labels: &labels,
        not_checked: &gaps,
        marks: &marks,
        corrections: corrections.as_ref(),
        novelty,
    };
    let write = |out: &mut dyn WriteColor| {
        let stacks = masked_views(checked, format.quoted(report));
        format.write_with(CheckView { stacks: &stacks, ..report }, Some(extras), out)
    };
    match fixer.map_or(StdoutContent::Findings, Fixer::stdout) {
        StdoutContent::Findings if format == CheckFormat::Human => {
            write(terminal.text())?;
        }
        StdoutContent::Findings => write(terminal.out())?,
        StdoutContent::FixedFile => {
            terminal.finish()?;
            write(&mut *terminal::errors(global.color))?;
        }
        StdoutContent::Diff => {}
    }
    Ok(())
}

/// Returns the stacks with their secrets located. That is expensive, so a summary does it only for the stacks
/// that it quotes.
fn masked_views(checked: &[CheckedStack], quoted: Quoted) -> Vec<Checked<'_>> {
    parallel::in_parallel(checked.iter().collect(), |stack: &CheckedStack| {
        let mut findings = stack.diagnostics.iter().zip(&stack.marks);
        if quoted == Quoted::All
            || findings.any(|(it, mark)| quoted.includes(mark.harm, it.severity))
        {
            stack.masked_view()
        } else {
            stack.summary_view()
        }
    })
}

fn marks(checked: &[CheckedStack]) -> Vec<&[Mark]> {
    checked.iter().map(|it| &it.marks[..]).collect()
}

/// Returns the directory relative to its repository's root, with a trailing `/`. Returns an empty
/// string for the root itself.
fn relative_to_root(folder: &Path) -> String {
    let root = root_of(folder, &Disk);
    let below = folder.strip_prefix(&root).map(|it| it.to_string_lossy().replace('\\', "/"));
    below.ok().filter(|it| !it.is_empty()).map(|it| it + "/").unwrap_or_default()
}
