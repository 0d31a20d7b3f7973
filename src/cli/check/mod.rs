//! `swarm-plan check [PATH…]`

mod arguments;
mod batch;

mod checked_stack;

mod fix;
mod ineffective_overrides;
mod left_out;
mod patch;
mod repeated_findings;
mod repeated_options;

mod novelty;
mod stack_selection;
mod touched;

pub(super) use arguments::{Arguments, Section};
pub(super) use left_out::{is_minor as is_minor_file, not_checked as skipped_files};

use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::parallel;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::Global;
use crate::cli::baseline::{self, Baseline};
use crate::cli::check::batch::BatchOptions;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::fix::{Fixer, StdoutContent};
use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::outcome::Outcome;
use crate::cli::statistics;
use crate::cli::terminal::{self, Terminal};
use crate::deploy::footprint::Loaded;
use crate::deploy::lookups;
use crate::deploy::{self, StackDeploy, Workspace, neighbors};
use crate::output::Novelty;
use crate::output::{CheckExtras, CheckFormat, CheckView, Checked, Show};
use crate::output::{Mark, is_quoted};
use crate::remote::progress::Bar;
use crate::repository::disk::Disk;
use crate::repository::project::root_of;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut selection = stack_selection::select(args, global)?;
    let live = live::wanted(&args.live, global)?;
    selection.deploys.iter_mut().for_each(|it| it.live.clone_from(&live));
    lookups::enable(&mut selection.deploys, args.deploy.images, None, global.quiet);
    let fail_on = args.fail_on.map(Severity::from).or(selection.fail_on).unwrap_or(Severity::Error);
    let folder = deploy::directory_of(None)?;
    let baselines = match &args.baseline {
        Some(path) => vec![baseline::read(path, &folder)?],
        None => baseline::of_settings(&selection.deploys, &folder)?,
    };

    let memory = selection.touched.as_ref().map(|it| Arc::clone(&it.memory)).unwrap_or_default();
    let workspace = Workspace { memory, ..Workspace::of(selection.read_ahead) };
    let mut loaded = neighbors::link(&mut selection.deploys, &selection.others, &workspace);
    // The process exits soon, which frees the neighbors faster than dropping them.
    std::mem::forget(selection.deploys.iter().map(|it| it.neighbors.clone()).collect::<Vec<_>>());
    let started = std::time::Instant::now();
    let count = selection.deploys.len();
    let bar = Bar::new("checking stacks", count, global.quiet || count < 2);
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
    if let Some((fixer, touched)) = fixer.as_mut().zip(selection.touched.as_ref())
        && args.new.is_some()
    {
        fixer.keep(novelty::earlier_findings(touched, &selection.deploys));
    }
    let changed = selection.touched.map(|it| (it, selection.deploys.clone()));
    let deploys = selection.deploys.into_iter().zip(0..).map(|(it, at)| (it, loaded.remove(&at)));
    let (mut checked, has_errors) =
        check_all(deploys.collect(), &workspace, args, fixer.as_mut(), &bar, terminal);
    drop(bar);
    let mut skipped = left_out::not_checked(&selection.left_out);
    skipped.extend(&selection.given_up);
    let novelty = changed.and_then(|(touched, deploys)| {
        skipped.extend(&touched.gaps);
        // Fixes have changed the files that were read.
        let today = if fixer.is_some() { Workspace::disk() } else { workspace };
        novelty::mark(touched, &deploys, &mut checked, &today, args)
    });
    let mut novelty = novelty.filter(|_| args.new.is_some());
    let failed = has_errors || selection.failed;
    repeated_findings::list_once(&mut checked);

    let refused: usize = baselines.iter().map(|it| apply_baseline(it, &mut checked, &folder)).sum();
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
    let fails = checked.iter().flat_map(|it| &it.diagnostics).any(|it| it.severity >= fail_on);

    let stacks: Vec<_> = checked.iter().map(CheckedStack::summary_view).collect();
    let about: Vec<_> = checked.iter().map(|it| &it.about).collect();
    let again = repeated_options::collect(args, global);
    let report = CheckView {
        about: &about,
        folder: &folder,
        below: &relative_to_root(&folder),
        width: terminal.room(),
        whole: shows(Section::All),
        least,
        show: Show { info: shows(Section::Info), stacks: shows(Section::Stacks) },
        // With `--fix`, the summary of the fixes replaces the suggested commands.
        again: (!global.quiet && fixer.is_none()).then_some(&again),
        ..CheckView::of(&stacks)
    };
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

/// Checks or fixes every stack, and prints the errors of those that cannot be read or written.
/// Returns the results and whether there was such an error.
fn check_all(
    deploys: Vec<(StackDeploy, Option<Loaded>)>,
    workspace: &Workspace,
    args: &Arguments,
    fixer: Option<&mut Fixer>,
    bar: &Bar,
    terminal: &mut Terminal,
) -> (Vec<CheckedStack>, bool) {
    let (mut checked, mut errors) = (Vec::new(), Vec::new());
    if let Some(fixer) = fixer {
        // A fix can change a file that a later stack was loaded from.
        for (index, (deploy, _)) in deploys.into_iter().enumerate() {
            match fixer.apply(index, deploy, terminal) {
                Ok(stack) => checked.push(stack),
                Err(error) => errors.push(error),
            }
        }
    } else {
        let options = BatchOptions {
            is_only_stack: deploys.len() == 1,
            show_secrets: args.stack.show_secrets,
            may_gain_findings: args.changed || args.new.is_some(),
        };
        let results = parallel::in_parallel(parallel::groups(deploys), |deploys| {
            let count = deploys.len();
            let result = batch::check(deploys, workspace, options);
            bar.step(count);
            result
        });
        for (stacks, read_errors) in results {
            checked.extend(stacks);
            errors.extend(read_errors);
        }
    }
    for error in &errors {
        terminal::complain(&error.to_string());
    }
    (checked, !errors.is_empty())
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
    let gaps = checked.iter().map(|it| &it.not_checked).chain([skipped]).filter(|_| !is_brief);
    let mut gaps: NotChecked = gaps.collect();
    // A hook would repeat these at every commit.
    if format == CheckFormat::Human && args.changed || novelty.is_some() {
        gaps.remove_usual();
    }
    let marks = marks(checked);
    let labels: Vec<_> = checked.iter().map(|it| it.label.as_str()).collect();
    let extras =
        CheckExtras { tools: &tools, labels: &labels, not_checked: &gaps, marks: &marks, novelty };
    let write = |out: &mut dyn WriteColor| {
        let stacks = redacted_views(checked, format.sums_up(report));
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
fn redacted_views(checked: &[CheckedStack], is_summary: bool) -> Vec<Checked<'_>> {
    parallel::in_parallel(checked.iter().collect(), |stack: &CheckedStack| {
        let mut findings = stack.diagnostics.iter().zip(&stack.marks);
        if !is_summary || findings.any(|(it, mark)| is_quoted(mark.harm, it.severity)) {
            stack.redacted_view()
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

/// Moves the findings that are in the baseline to `unshown`, except errors that make Docker refuse
/// the deploy. Returns the number of those exceptions.
fn apply_baseline(baseline: &Baseline, checked: &mut [CheckedStack], folder: &Path) -> usize {
    let stacks = redacted_views(checked, false);
    let accepted =
        baseline.accepted(CheckView { folder, ..CheckView::of(&stacks) }, &marks(checked));
    let mut refused = 0;
    for (stack, accepted) in checked.iter_mut().zip(accepted) {
        let mut accepted = accepted.into_iter();
        let is_known = |finding: &Diagnostic, _: &Mark| {
            let is_known = accepted.next().unwrap_or_default();
            let is_refused = is_known && rules::is_refusal(finding.rule, finding.severity);
            refused += usize::from(is_refused);
            is_known && !is_refused
        };
        stack.accepted += stack.hide(is_known);
    }
    refused
}
