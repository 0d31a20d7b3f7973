//! Prints the report of `check`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Instant;

use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::verdict::{FailureReason, Verdict};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy;
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::Disk;
use swarm_plan_project::repository::disk::{path_for_display, saved_passwords};
use swarm_plan_project::repository::phase::Phase;
use termcolor::WriteColor;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::{Arguments, CheckSection};
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::findings::CheckResults;
use crate::cli::check::fix::{FixApplier, StdoutContent};
use crate::cli::check::levels::SeverityThresholds;
use crate::cli::check::{corrections, repeated_options};
use crate::cli::error::Error;
use crate::cli::statistics;
use crate::cli::terminal::{self, Terminal};
use crate::output::{CheckFormat, CheckOptions, CheckReport, CheckScope, ReportedStack, RerunArgs};

/// Decides whether, where and how the findings are printed.
pub(super) struct CheckPrinter<'a> {
    args: &'a Arguments,
    global: &'a GlobalArgs,
    format: CheckFormat,
    levels: SeverityThresholds,
    /// The absolute current directory.
    directory: PathBuf,
    /// The current directory, relative to the root of its repository.
    below_root: String,
    /// In columns.
    width: usize,
    /// The arguments that suggested commands repeat; `None` if the report suggests no command.
    again: Option<RerunArgs>,
    /// See [`CheckOptions::counts_unsafe_fixes`].
    pub counts_unsafe_fixes: bool,
    /// The start of the time that `--verbose` reports.
    started: Instant,
}

impl<'a> CheckPrinter<'a> {
    /// Sets up the printing for one run of `check`, in `width` columns. Fails if the current directory cannot be read.
    pub(super) fn new(
        args: &'a Arguments,
        global: &'a GlobalArgs,
        levels: SeverityThresholds,
        width: usize,
    ) -> Result<Self, Error> {
        let directory = deploy::directory_of(None)?;
        // With `--fix`, the summary of the fixes replaces the suggested commands.
        let suggests_commands = !global.quiet && !args.makes_fixes();

        Ok(Self {
            args,
            global,
            format: args.format,
            levels,
            below_root: relative_to_root(&directory),
            directory,
            width,
            again: suggests_commands.then(|| repeated_options::collect(args, global)),
            counts_unsafe_fixes: true,
            started: Instant::now(),
        })
    }

    /// Returns how the report is displayed.
    pub(super) fn options(&self) -> CheckOptions<'_> {
        let shows = |section| self.args.shows(section, self.global);
        CheckOptions {
            folder: &self.directory,
            below: &self.below_root,
            width: self.width,
            least: if shows(CheckSection::Info) { Severity::Hint } else { self.levels.shown },
            shows_all: shows(CheckSection::All),
            shows_each_remedy: shows(CheckSection::Problems),
            counts_unsafe_fixes: self.counts_unsafe_fixes,
            shows_stacks: shows(CheckSection::Stacks),
            again: self.again.as_ref(),
        }
    }

    /// Prints the summary of the fixes, then the findings, then the statistics. Fails if it cannot write.
    ///
    /// With `--fix` or `--diff`, there is a `fixer`, whose patch or fixed file can take the place of the findings on
    /// standard output. The statistics are only for `--verbose`.
    pub(super) fn print(
        &self,
        findings: &CheckResults,
        verdict: &Verdict,
        fixer: Option<FixApplier>,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        let _phase = Phase::start("printing");
        let report = self.report(findings, verdict);
        let write = |out: &mut dyn WriteColor| self.format.print(&report, out);

        // The fixes come first, so that the verdict is the last line.
        let stdout = fixer.as_ref().map_or(StdoutContent::Findings, FixApplier::stdout);
        if let Some(fixer) = fixer {
            fixer.finish(terminal)?;
        }

        if self.should_print(findings, verdict) {
            match stdout {
                StdoutContent::Findings if self.is_for_people() => {
                    write(terminal.text())?;
                }
                StdoutContent::Findings => write(terminal.out())?,
                // Standard output has the fixed stack file, so the findings go to standard error.
                StdoutContent::FixedFile => {
                    terminal.finish()?;
                    write(&mut *terminal::errors(self.global.color))?;
                }
                // The fixer has printed the patch, which takes the place of the findings.
                StdoutContent::Diff => {}
            }
        }

        if self.global.verbose {
            let mut errors = terminal::errors(self.global.color);
            let stacks: Vec<_> = findings.stacks.iter().map(CheckedStack::summary_view).collect();
            statistics::write(&stacks, self.started.elapsed(), &mut errors)?;
        }
        Ok(())
    }

    fn should_print(&self, findings: &CheckResults, verdict: &Verdict) -> bool {
        // A program that reads JSON expects a document, even an empty one.
        if self.format.is_document() && !findings.is_incomplete {
            return true;
        }
        if self.global.quiet && !matches!(verdict.reason(), Some(FailureReason::Threshold(_))) {
            return false;
        }

        self.has_news(findings)
    }

    fn has_news(&self, findings: &CheckResults) -> bool {
        if !findings.stacks.is_empty() {
            return true;
        }
        if findings.is_incomplete {
            return false;
        }

        let has_gaps = findings.skipped.iter().next().is_some();
        // A hook says nothing about a commit that has nothing to do with the stacks.
        let has_verdict = findings.novelty.is_some() && !self.args.changed;
        has_gaps || has_verdict
    }

    fn is_for_people(&self) -> bool {
        self.format == CheckFormat::Human
    }

    /// Returns the value that the formats print.
    fn report<'r>(&'r self, findings: &'r CheckResults, verdict: &Verdict) -> CheckReport<'r> {
        let stacks = findings.stacks.iter().map(CheckedStack::reported).collect();
        let mut report = CheckReport::new(stacks, verdict.clone(), self.options());
        report.gaps = Some(self.gaps(findings));
        report.scope = match &findings.novelty {
            Some(omissions) => CheckScope::Change(omissions),
            None if self.args.changed => CheckScope::ChangedStacks,
            None => CheckScope::All,
        };
        if self.is_for_people() && !self.global.quiet {
            report.corrections = corrections::suggest(&findings.stacks, self.args, self.global);
            report.saved_passwords = folders_with_passwords(&report);
        }
        report
    }

    /// Returns the gaps, which are the things that the report lists as not checked, such as skipped files.
    fn gaps(&self, findings: &CheckResults) -> Gaps {
        if self.is_for_people() && self.global.quiet {
            return Gaps::default();
        }

        let of_stacks = findings.stacks.iter().map(|it| &it.report.gaps);
        let mut gaps: Gaps = of_stacks.chain([&findings.skipped]).collect();

        // Nearly every report has some gaps, such as the images that were not looked up. A hook, or a report of only
        // the new findings, would repeat them for every change.
        let is_hook = self.is_for_people() && self.args.changed;
        if is_hook || findings.novelty.is_some() {
            gaps.remove_usual();
        }

        // The human report leaves inferred stack names to `corrections::suggest`, which can name them with `-v`.
        let has_inferred_stack = findings.stacks.iter().any(|it| it.open_questions.is_guessed);
        if self.is_for_people() && has_inferred_stack {
            gaps.remove(GapKind::StackName);
        }
        gaps
    }
}

/// Returns the directory relative to its repository's root, with a trailing `/`. Returns an empty
/// string for the root itself.
fn relative_to_root(folder: &Path) -> String {
    let root = root_of(folder, &Disk);
    let below = folder.strip_prefix(&root).map(|it| it.to_string_lossy().replace('\\', "/"));
    below.ok().filter(|it| !it.is_empty()).map_or_default(|it| it + "/")
}

/// Returns the directories next to the checked files in which `--fix` or the editor has saved a password.
fn folders_with_passwords(report: &CheckReport) -> Vec<String> {
    // A hook mentions only what its commit changes.
    if !matches!(report.scope, CheckScope::All) {
        return Vec::new();
    }
    let files = report.stacks.iter().flat_map(ReportedStack::files);
    let folders: BTreeSet<_> =
        files.map(|it| saved_passwords::folder_beside(it.as_ref())).collect();
    folders
        .iter()
        .filter(|it| saved_passwords::has_any(it))
        .map(|it| path_for_display(it))
        .collect()
}
