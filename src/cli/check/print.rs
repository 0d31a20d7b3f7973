//! Prints the report of `check`.

use std::path::{Path, PathBuf};
use std::time::Instant;

use rustc_hash::FxHashMap;
use swarm_plan_core::parallel;
use termcolor::WriteColor;

use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::verdict::{Reason, Verdict};
use crate::cli::args::Global;
use crate::cli::check::arguments::{Arguments, CheckSection};
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::findings::CheckResults;
use crate::cli::check::fix::{FixApplier, StdoutContent};
use crate::cli::check::levels::SeverityThresholds;
use crate::cli::check::{corrections, repeated_options};
use crate::cli::error::Error;
use crate::cli::statistics;
use crate::cli::terminal::{self, Terminal};
use crate::deploy;
use crate::output::{
    Again, CheckExtras, CheckFormat, CheckView, Checked, MAX_HIGHLIGHTS, QuotableFindings, Show,
    is_highlighted,
};
use crate::repository::discovery::root_of;
use crate::repository::disk::Disk;
use crate::repository::phase::Phase;

/// Decides whether, where and how the findings are printed.
pub(super) struct CheckPrinter<'a> {
    args: &'a Arguments,
    global: &'a Global,
    format: CheckFormat,
    levels: SeverityThresholds,
    /// The absolute current directory.
    directory: PathBuf,
    /// The current directory, relative to the root of its repository.
    below_root: String,
    /// In columns.
    width: usize,
    /// The arguments that suggested commands repeat; `None` if the report suggests no command.
    again: Option<Again>,
    /// The start of the time that `--verbose` reports.
    started: Instant,
}

impl<'a> CheckPrinter<'a> {
    /// Fails if the current directory cannot be read.
    pub(super) fn new(
        args: &'a Arguments,
        global: &'a Global,
        levels: SeverityThresholds,
        width: usize,
    ) -> Result<Self, Error> {
        let directory = deploy::directory_of(None)?;
        // With `--fix`, the summary of the fixes replaces the suggested commands.
        let suggests_commands = !global.quiet && !args.makes_fixes();

        Ok(Self {
            args,
            global,
            format: args.format.into(),
            levels,
            below_root: relative_to_root(&directory),
            directory,
            width,
            again: suggests_commands.then(|| repeated_options::collect(args, global)),
            started: Instant::now(),
        })
    }

    /// Returns the options of the report, as a view without stacks.
    pub(super) fn options(&self) -> CheckView<'_> {
        let shows = |section| self.args.shows(section, self.global);
        CheckView {
            folder: &self.directory,
            below: &self.below_root,
            width: self.width,
            whole: shows(CheckSection::All),
            least: self.levels.shown,
            show: Show { info: shows(CheckSection::Info), stacks: shows(CheckSection::Stacks) },
            again: self.again.as_ref(),
            ..CheckView::of(&[])
        }
    }

    /// Prints the findings, then the summary of the fixes, then the statistics. Fails if it cannot write.
    pub(super) fn print(
        &self,
        findings: &CheckResults,
        verdict: &Verdict,
        fixer: Option<FixApplier>,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        let _phase = Phase::start("printing");
        let stacks: Vec<_> = findings.stacks.iter().map(CheckedStack::summary_view).collect();
        let about: Vec<_> = findings.stacks.iter().map(|it| &it.about).collect();
        let view = CheckView { stacks: &stacks, about: &about, ..self.options() };

        if self.should_print(findings, verdict) {
            match fixer.as_ref().map_or(StdoutContent::Findings, FixApplier::stdout) {
                StdoutContent::Findings if self.is_for_people() => {
                    self.write(findings, verdict, view, terminal.text())?;
                }
                StdoutContent::Findings => self.write(findings, verdict, view, terminal.out())?,
                StdoutContent::FixedFile => {
                    terminal.finish()?;
                    self.write(findings, verdict, view, &mut *terminal::errors(self.global.color))?;
                }
                StdoutContent::Diff => {}
            }
        }

        if let Some(fixer) = fixer {
            fixer.finish(terminal)?;
        }
        if self.global.verbose {
            let mut errors = terminal::errors(self.global.color);
            statistics::write(view, self.started.elapsed(), &mut errors)?;
        }
        Ok(())
    }

    fn should_print(&self, findings: &CheckResults, verdict: &Verdict) -> bool {
        // A program that reads JSON expects a document, even an empty one.
        if self.format.is_document() && !findings.is_incomplete {
            return true;
        }
        if self.global.quiet && !matches!(verdict.reason(), Some(Reason::Threshold(_))) {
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

    /// Writes the findings in the chosen format, with their secrets masked.
    fn write(
        &self,
        findings: &CheckResults,
        verdict: &Verdict,
        view: CheckView,
        out: &mut dyn WriteColor,
    ) -> Result<(), Error> {
        let checked = &findings.stacks;
        let is_for_reader = self.is_for_people() && !self.global.quiet;
        let corrections = is_for_reader.then(|| corrections::suggest(checked, self.args));

        let tools: Vec<_> = checked.iter().map(|it| (it.tool, it.evidence)).collect();
        let labels: Vec<_> = checked.iter().map(|it| it.report.label.as_str()).collect();
        let marks: Vec<_> = checked.iter().map(|it| &it.marks[..]).collect();
        let extras = CheckExtras {
            verdict,
            tools: &tools,
            labels: &labels,
            not_checked: &self.gaps(findings),
            marks: &marks,
            corrections: corrections.as_ref(),
            novelty: findings.novelty.as_ref(),
        };

        let stacks = masked_views(checked, self.format.quoted(view));
        Ok(self.format.write_with(CheckView { stacks: &stacks, ..view }, Some(extras), out)?)
    }

    /// Returns the content of the section `Not checked`.
    fn gaps(&self, findings: &CheckResults) -> NotChecked {
        if self.is_for_people() && self.global.quiet {
            return NotChecked::default();
        }

        let of_stacks = findings.stacks.iter().map(|it| &it.report.not_checked);
        let mut gaps: NotChecked = of_stacks.chain([&findings.skipped]).collect();

        // A hook would repeat these at every commit.
        let is_hook = self.is_for_people() && self.args.changed;
        if is_hook || findings.novelty.is_some() {
            gaps.remove_usual();
        }

        // The summary says which stacks were inferred, if that matters.
        let has_inferred_stack = findings.stacks.iter().any(|it| it.open_questions.is_guessed);
        if self.is_for_people() && has_inferred_stack {
            gaps.remove(GapKind::StackName);
        }
        gaps
    }
}

/// Returns the stacks with their secrets located. That is expensive, so a summary does it only for the stacks
/// that it quotes.
fn masked_views(checked: &[CheckedStack], quoted: QuotableFindings) -> Vec<Checked<'_>> {
    let mut highlights_by_rule: FxHashMap<&str, usize> = FxHashMap::default();
    let mut stacks = Vec::new();
    for stack in checked {
        let mut is_quoted = quoted == QuotableFindings::All;
        for (finding, mark) in stack.diagnostics.iter().zip(&stack.marks) {
            is_quoted |= quoted.needs_masking(mark.facts.harm(), finding.severity);
            if is_highlighted(finding) {
                let count = highlights_by_rule.entry(finding.rule).or_default();
                *count += 1;
                is_quoted |= *count <= MAX_HIGHLIGHTS;
            }
        }
        stacks.push((stack, is_quoted));
    }

    parallel::in_parallel(stacks, |(stack, is_quoted): (&CheckedStack, bool)| {
        if is_quoted { stack.masked_view() } else { stack.summary_view() }
    })
}

/// Returns the directory relative to its repository's root, with a trailing `/`. Returns an empty
/// string for the root itself.
fn relative_to_root(folder: &Path) -> String {
    let root = root_of(folder, &Disk);
    let below = folder.strip_prefix(&root).map(|it| it.to_string_lossy().replace('\\', "/"));
    below.ok().filter(|it| !it.is_empty()).map(|it| it + "/").unwrap_or_default()
}
