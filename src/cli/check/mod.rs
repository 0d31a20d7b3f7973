//! `swarm-plan check [PATH…]`

mod again;
mod arguments;
mod choice;
mod concerned;
mod deleted;
mod done;
mod fix;
mod left_out;
mod powerless;
mod work;

pub(super) use arguments::{Arguments, Section};

use std::path::Path;

use termcolor::WriteColor;

use crate::cli::args::Global;
use crate::cli::baseline::{self, Baseline};
use crate::cli::check::done::Done;
use crate::cli::check::fix::{Fixes, Stdout};
use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::meter::Meter;
use crate::cli::outcome::Outcome;
use crate::cli::statistics;
use crate::cli::terminal::{self, Terminal};
use crate::deploy::lookups;
use crate::deploy::{self, Deploy, Workspace, neighbors};
use crate::diagnostic::{Diagnostic, Severity};
use crate::disk::Disk;
use crate::output::{CheckExtras, CheckFormat, CheckView, Checked, Show};
use crate::parallel;
use crate::project::root_of;
use crate::rules;

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut work = work::work(args, global)?;
    let live = live::wanted(&args.live, global)?;
    work.deploys.iter_mut().for_each(|it| it.live.clone_from(&live));
    lookups::enable(&mut work.deploys, args.deploy.images, None, global.quiet);
    let fail_on = args.fail_on.map(Severity::from).or(work.fail_on).unwrap_or(Severity::Error);
    let folder = deploy::directory_of(None)?;
    let baseline = args.baseline.as_deref().map(|it| baseline::read(it, &folder)).transpose()?;

    let are_named = !args.changed && !args.paths.is_empty() && !work.has_searched;
    let workspace = Workspace::disk().with_files(work.texts);
    neighbors::introduce(&mut work.deploys, are_named, &workspace);
    let meter = Meter::new(work.deploys.len(), global.quiet);
    let mut fixes = Fixes::wanted(args, global);
    let (mut checked, unread) =
        check_all(work.deploys, &workspace, args, fixes.as_mut(), &meter, terminal);
    meter.finish();
    let failed = unread || work.failed;

    if let Some(baseline) = baseline {
        let refused = accept(&baseline, &mut checked, &folder);
        if refused > 0 && !global.quiet {
            powerless::tell_of_baseline(refused);
        }
    }
    if global.quiet {
        for it in &mut checked {
            it.unshown.extend(it.diagnostics.extract_if(.., |it| it.severity < fail_on));
        }
    }
    let fails = checked.iter().flat_map(|it| &it.diagnostics).any(|it| it.severity >= fail_on);
    let stacks: Vec<_> = checked.iter().map(Done::counted).collect();
    let about: Vec<_> = checked.iter().map(|it| &it.about).collect();
    let shows = |it| global.verbose || args.show.iter().any(|at| [it, Section::All].contains(at));
    let again = again::again(args, global);
    let report = CheckView {
        about: &about,
        folder: &folder,
        below: &below_root(&folder),
        width: terminal.room(),
        whole: shows(Section::All),
        least: if shows(Section::All) { Severity::Hint } else { fail_on.min(Severity::Warning) },
        show: Show { info: shows(Section::Info), stacks: shows(Section::Stacks) },
        // Those who fix are told what is left to fix.
        again: (!global.quiet && fixes.is_none()).then_some(&again),
        ..CheckView::of(&stacks)
    };
    let silent = stacks.is_empty() || (global.quiet && !fails);
    if !silent || (!failed && CheckFormat::from(args.format).is_document()) {
        write(report, &checked, args, fixes.as_ref(), global, terminal)?;
    }
    let fails = fails || fixes.as_ref().is_some_and(Fixes::pending);
    if let Some(fixes) = fixes {
        terminal.finish()?;
        fixes.tell();
    }
    if global.verbose {
        statistics::write(report, meter.elapsed(), &mut terminal::errors(global.color))?;
    }
    // The process ends now, and gives all of it back at once.
    std::mem::forget(checked);
    match (failed, fails) {
        (true, _) => terminal.finish().and(Err(Error::Told)),
        (false, true) => Ok(Outcome::Findings),
        (false, false) => Ok(Outcome::Clean),
    }
}

/// Checks, or fixes, every stack; says whether one could not be read, which is told.
fn check_all(
    deploys: Vec<Deploy>,
    workspace: &Workspace,
    args: &Arguments,
    fixes: Option<&mut Fixes>,
    meter: &Meter,
    terminal: &mut Terminal,
) -> (Vec<Done>, bool) {
    let (mut checked, mut errors) = (Vec::new(), Vec::new());
    if let Some(fixes) = fixes {
        for deploy in deploys {
            match fixes.apply(deploy, terminal) {
                Ok(it) => checked.push(it),
                Err(error) => errors.push(error),
            }
        }
    } else {
        let alone = deploys.len() == 1;
        let done = parallel::in_parallel(parallel::groups(deploys), |deploys| {
            let count = deploys.len();
            let done = done::check(deploys, workspace, alone, args.stack.show_secrets);
            meter.step(count);
            done
        });
        for (done, unread) in done {
            checked.extend(done);
            errors.extend(unread);
        }
    }
    for it in &errors {
        terminal::complain(&it.to_string());
    }
    (checked, !errors.is_empty())
}

/// Writes the report where fixes leave room for it. What it may not show is looked for only if it shows
/// texts of the stacks.
fn write(
    report: CheckView,
    checked: &[Done],
    args: &Arguments,
    fixes: Option<&Fixes>,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let format = CheckFormat::from(args.format);
    let tools: Vec<_> = checked.iter().map(|it| it.tool).collect();
    let is_brief = format == CheckFormat::Human && global.quiet;
    let gaps = checked.iter().map(|it| &it.not_checked).filter(|_| !is_brief);
    let extras = CheckExtras { tools: &tools, not_checked: &gaps.collect() };
    let write = |out: &mut dyn WriteColor| {
        if format.sums_up(report) {
            return format.write_with(report, Some(extras), out);
        }
        let stacks = with_texts(checked);
        format.write_with(CheckView { stacks: &stacks, ..report }, Some(extras), out)
    };
    match fixes.map_or(Stdout::Findings, Fixes::stdout) {
        Stdout::Findings if format == CheckFormat::Human => {
            write(terminal.text())?;
        }
        Stdout::Findings => write(terminal.out())?,
        Stdout::Text => {
            terminal.finish()?;
            write(&mut *terminal::errors(global.color))?;
        }
        Stdout::Diff => {}
    }
    Ok(())
}

fn with_texts(checked: &[Done]) -> Vec<Checked<'_>> {
    parallel::in_parallel(checked.iter().collect(), Done::shown)
}

/// A folder as seen from the top of its repository, with a `/` at its end; empty at the top.
fn below_root(folder: &Path) -> String {
    let root = root_of(folder, &Disk);
    let below = folder.strip_prefix(&root).map(|it| it.to_string_lossy().replace('\\', "/"));
    below.ok().filter(|it| !it.is_empty()).map(|it| it + "/").unwrap_or_default()
}

/// Takes the findings away that a baseline accepts. Returns how many it has in vain: Docker refuses them.
fn accept(baseline: &Baseline, checked: &mut [Done], folder: &Path) -> usize {
    let stacks = with_texts(checked);
    let accepted = baseline.accepted(CheckView { folder, ..CheckView::of(&stacks) });
    let mut refused = 0;
    for (done, accepted) in checked.iter_mut().zip(accepted) {
        let mut accepted = accepted.into_iter();
        let is_known = |it: &mut Diagnostic| {
            let is_known = accepted.next().unwrap_or_default();
            let is_refused = is_known && rules::is_refusal(it.rule, it.severity);
            refused += usize::from(is_refused);
            is_known && !is_refused
        };
        done.unshown = done.diagnostics.extract_if(.., is_known).collect();
        done.accepted = done.unshown.len();
    }
    refused
}
