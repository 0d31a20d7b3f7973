//! The one report of a CI job: the changes with their findings, and then the other findings of `check`.

use std::io;
use std::path::PathBuf;

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::verdict::{Entry, ExitPolicy, Objection};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_project::deploy::full_path;
use termcolor::WriteColor;

use crate::output::check::ListedFinding;
use crate::output::diff::View;
use crate::output::diff::report::{ComparedChange, DiffReport, ReportOptions};
use crate::output::diff::terminal::Printer;
use crate::output::links::WebLinks;
use crate::output::summary::{existing_findings, finding_counts};
use crate::output::{CheckFormat, CheckOptions, CheckReport, ReportedStack, check};
use crate::review::location::place;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The part of the verdict for a job that has no changes to show.
const NO_BASE: &str = "could not compare with a base, so the changes are not checked";

/// What `check` and `diff` both know of a finding: its rule, its file and its line.
pub(crate) type FindingKey = (&'static str, PathBuf, usize);

/// Returns the key of a finding of `check`.
pub(crate) fn key_of(finding: &Finding, sources: &Sources) -> FindingKey {
    let (line, _) = place(sources, finding.span, finding.span.start());
    (finding.rule, full_path(sources.get(finding.span.source).name.as_ref()), line)
}

/// The changes of a CI job, joined with the findings of `check`.
pub(crate) struct GateReport {
    /// `None` if there is no base, or the comparison has failed.
    pub change: Option<ComparedChange>,
    /// The options that the job passes to `diff`.
    pub policy: ExitPolicy,
    /// Whether the change edits an input of a stack, even to no effect.
    pub has_edit: bool,
    /// Whether something could not be read.
    pub is_incomplete: bool,
    /// The severities of the errors that the base has too, if the job does not list them.
    pub old_errors: Vec<Severity>,
    /// The message of `ci-base`, if it has found no base.
    pub why_no_base: Option<String>,
    /// The URL under which the files of the commit are shown, if `ci-base` has found one.
    pub files_url: Option<String>,
    pub fail_on: Severity,
    /// The findings that the changes show.
    pub shown: FxHashSet<FindingKey>,
    /// The findings of `check` that count in the verdict, and that the changes don't show.
    pub others: Vec<Entry>,
}

impl GateReport {
    pub(crate) fn new(fail_on: Severity) -> Self {
        Self {
            change: None,
            policy: ExitPolicy::of_check(fail_on),
            has_edit: false,
            is_incomplete: false,
            old_errors: Vec::new(),
            why_no_base: None,
            files_url: None,
            fail_on,
            shown: FxHashSet::default(),
            others: Vec::new(),
        }
    }

    /// Returns the options by which the job fails.
    pub(crate) fn job_policy(&self) -> ExitPolicy {
        ExitPolicy {
            fail_on: self.policy.fail_on.into_iter().chain([self.fail_on]).min(),
            objection: self
                .is_incomplete
                .then_some(Objection::UnreadableInput)
                .or(self.policy.objection),
            ..self.policy
        }
    }

    /// Returns the findings of `check` in a stack that the changes do not show. They are not masked.
    fn other_findings(&self, stack: &ReportedStack, least: Severity) -> Vec<Finding> {
        let sources = stack.unmasked().sources;
        let listed = stack.findings().filter(|it| it.severity >= least);
        let listed = listed.map(ListedFinding::unmasked);
        listed.filter(|it| !self.shown.contains(&key_of(it, sources))).cloned().collect()
    }

    /// Whether the change has to do with a stack, or may have.
    pub(crate) fn is_touched(&self) -> bool {
        self.has_edit || self.change.is_none() || self.is_incomplete || !self.shown.is_empty()
    }

    /// Writes the report of a CI job to its `log`, and returns the same report as Markdown, for a comment on the pull
    /// request. `checked` has all findings of `check`, and the verdict of the job.
    ///
    /// The report is that of `diff`, followed by the findings of `check` that it does not already show.
    pub(crate) fn write(
        mut self,
        checked: &CheckReport,
        log: &mut dyn WriteColor,
    ) -> io::Result<String> {
        let CheckOptions { least, width, below, .. } = checked.options;
        let verdict = &checked.verdict;
        let stacks = checked.masked_stacks();
        // Collect the findings of `check` that the changes don't show, down to the severity `least`.
        let other_findings: Vec<_> =
            checked.stacks.iter().map(|it| self.other_findings(it, least)).collect();
        let stacks = stacks.iter().zip(&other_findings).map(|(stack, diagnostics)| {
            ReportedStack::of_findings(StackDiagnostics { diagnostics, ..*stack })
        });
        // Put them in a report of their own, to reuse the printers of `check`. With `again: None`, it omits no block in
        // favor of a command that shows the rest.
        let other_findings_report = CheckReport::new(
            stacks.collect(),
            verdict.clone(),
            CheckOptions { again: None, ..checked.options },
        );

        let view = View { width: Some(width), ..View::default() };
        let options =
            ReportOptions { view, is_of_job: true, ..ReportOptions::new(self.job_policy()) };
        // `change` is `None` if the job has no base, or if the comparison has failed. An empty change then stands in.
        let has_base = self.change.is_some();
        let mut change = self.change.take().unwrap_or_default();
        change.notes.extend(self.notes(has_base));
        // Only some of the other findings count in the verdict, such as those that reach `fail_on`. They are in
        // `self.others`. The report of `diff` needs them to word its last line, but does not list them.
        change.listed_elsewhere = self.others;

        let mut report = DiffReport::new(&change, verdict, options);
        // Nothing was compared, so the usual verdict is only kept as the reason for a failure.
        if !has_base {
            let reason = verdict.fails().then(|| report.verdict_text + "; ");
            report.verdict_text = reason.unwrap_or_default() + NO_BASE;
        }

        let links = WebLinks { top: self.files_url.as_deref(), below };
        let mut comment = report.markdown(links);
        let mut printer = Printer::new(view, log);
        printer.body(&report)?;

        let severities = other_findings.iter().flatten().map(|it| it.severity);
        if severities.clone().next().is_some() {
            let title = format!("Other findings: {}", finding_counts(severities));
            let out = printer.paragraph()?;
            writeln!(out, "{title}")?;
            CheckFormat::Short.print(&other_findings_report, out)?;
            // Collapse the list in the comment if none of the other findings counts in the verdict.
            let is_folded = change.listed_elsewhere.is_empty();
            check::markdown::add_findings(
                &other_findings_report,
                &title,
                is_folded,
                links.top,
                &mut comment,
            );
        }
        printer.ending(&report)?;
        Ok(comment.into_text())
    }

    /// Returns the sentences about what the job leaves out.
    fn notes(&self, has_base: bool) -> Vec<String> {
        let mut notes = Vec::new();
        if !has_base && let Some(why) = &self.why_no_base {
            notes.push(format!("The job {why}."));
        }
        if !self.old_errors.is_empty() {
            notes.push(existing_findings(self.old_errors.iter().copied()));
        }
        if self.is_incomplete {
            notes.push("Some inputs could not be read. See the log of the job.".to_owned());
        }
        notes
    }
}
