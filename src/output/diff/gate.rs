//! The one report of a CI job: the changes with their findings, and then the other findings of `check`.

use std::io;
use std::path::PathBuf;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::{Sources, Span};
use termcolor::WriteColor;

use crate::analysis::verdict::{Entry, Objection, Policy, ProblemAssessment, Verdict};
use crate::deploy::full_path;
use crate::output::diff::View;
use crate::output::diff::report::{ComparedChange, DiffReport, Problem, ReportOptions};
use crate::output::diff::terminal::Printer;
use crate::output::links::WebLinks;
use crate::output::summary::{existing_findings, finding_counts};
use crate::output::{
    CheckOptions, CheckReport, FindingMetadata, ReportFormat, ReportedFinding, ReportedStack,
    StackDiagnostics, check, fingerprint, place,
};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Help;

/// The part of the verdict for a job that has no changes to show.
const NO_BASE: &str = "could not compare with a base, so the changes are not checked";

/// What `check` and `diff` both know of a finding: its rule, its file and its line.
type Key = (&'static str, PathBuf, usize);

/// The listed findings of one stack of `check`.
type Listed<'a> = (&'a Sources, &'a mut Vec<Diagnostic>, &'a mut Vec<FindingMetadata>);

/// The indexes of a stack of `check`, and of one of its findings.
#[derive(Clone, Copy)]
struct Position {
    stack: usize,
    at: usize,
}

/// The findings of `check`, arranged for looking up those of `diff`.
#[derive(Default)]
struct CheckIndex {
    positions: FxHashMap<Key, Vec<Position>>,
    /// The key of each conflict, by its fingerprint.
    conflicts: FxHashMap<String, Key>,
}

impl CheckIndex {
    fn of(checked: &[Listed]) -> Self {
        let mut index = Self::default();
        for (stack, (sources, findings, marks)) in checked.iter().enumerate() {
            for (at, finding) in findings.iter().enumerate() {
                let key = key_of(finding, sources);
                if let Some(conflict) = &marks[at].conflict {
                    index.conflicts.insert(conflict.clone(), key.clone());
                }
                index.positions.entry(key).or_default().push(Position { stack, at });
            }
        }
        index
    }

    /// Returns the key under which `check` would list a finding of `diff`. It can list a conflict on its other side.
    fn key_for(&self, reported: &ReportedFinding) -> Key {
        if let Some((rule, _, subject)) = &reported.copies.conflict
            && let Some(key) = self.conflicts.get(&fingerprint::of_conflict(rule, subject))
        {
            return key.clone();
        }
        key_of_reported(reported)
    }
}

fn key_of(finding: &Diagnostic, sources: &Sources) -> Key {
    let (line, _) = place(sources, finding.span, finding.span.start());
    (finding.rule, full_path(sources.get(finding.span.source).name.as_ref()), line)
}

fn key_of_reported(reported: &ReportedFinding) -> Key {
    (reported.rule, full_path(reported.path.as_ref()), reported.line)
}

/// The changes of a CI job, joined with the findings of `check`.
pub(crate) struct GateReport {
    /// `None` if there is no base, or the comparison has failed.
    pub change: Option<ComparedChange>,
    /// The options that the job passes to `diff`.
    pub policy: Policy,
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
    shown: FxHashSet<Key>,
    /// The findings of `check` that count in the verdict, and that the changes don't show.
    others: Vec<Entry>,
}

impl GateReport {
    pub(crate) fn new(fail_on: Severity) -> Self {
        Self {
            change: None,
            policy: Policy::of_check(fail_on),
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

    /// Gives each finding one level in both reports, and adds those to `checked` that only the changes have.
    pub(crate) fn join(&mut self, mut checked: Vec<Listed>) {
        let mut index = CheckIndex::of(&checked);
        for problem in self.change.iter_mut().flat_map(problems_of_change) {
            self.shown.extend(match_finding(problem, &mut index, &mut checked, self.fail_on));
        }

        for (sources, findings, marks) in &checked {
            for (finding, mark) in findings.iter().zip(marks.iter()) {
                let is_new = mark.listing.is_new && finding.severity >= Severity::Warning;
                if (is_new || finding.severity >= self.fail_on)
                    && !self.shown.contains(&key_of(finding, sources))
                {
                    let stack = mark.listing.labels.first().cloned().unwrap_or_default();
                    let weight = ProblemAssessment::of_other_in_job(finding);
                    self.others.push(Entry { stack, rule: Some(finding.rule), weight });
                }
            }
        }
    }

    /// Returns the verdict of the job.
    pub(crate) fn verdict(&self) -> Verdict {
        let mut entries = self
            .change
            .as_ref()
            .map_or_else(|| vec![Entry::without_base()], ComparedChange::entries);
        entries.extend_from_slice(&self.others);
        Verdict::of_command(&entries, self.job_policy())
    }

    fn job_policy(&self) -> Policy {
        Policy {
            fail_on: self.policy.fail_on.into_iter().chain([self.fail_on]).min(),
            objection: self
                .is_incomplete
                .then_some(Objection::UnreadableInput)
                .or(self.policy.objection),
            ..self.policy
        }
    }

    /// Returns the findings of `check` in a stack that the changes do not show, and their helps. Both are masked.
    fn other_findings(
        &self,
        stack: &ReportedStack,
        least: Severity,
    ) -> (Vec<Diagnostic>, Vec<Help>) {
        let sources = stack.unmasked().sources;
        let listed = stack.findings().filter(|it| it.severity >= least);
        let others = listed.filter(|it| !self.shown.contains(&key_of(it.masked(), sources)));
        others.map(|it| (it.masked().clone(), it.masked_help())).unzip()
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
        // `other_findings` is what gets listed: for each stack, the findings of severity `least` or higher that the
        // changes don't show. Being listed does not make a finding count in the verdict.
        let other_findings: Vec<_> =
            checked.stacks.iter().map(|it| self.other_findings(it, least)).collect();
        let stacks = stacks.iter().zip(&other_findings).map(|(stack, (diagnostics, helps))| {
            let stack = StackDiagnostics { diagnostics, ..*stack };
            ReportedStack::of_findings(stack, helps.iter().cloned(), None)
        });
        // Wrap the other findings in a report of their own, to reuse the printers of `check`. `again: None` turns off
        // the shortening of a long listing, which would refer to a command that shows the rest.
        let other_findings_report = CheckReport::of_findings(
            stacks.collect(),
            CheckOptions { again: None, ..checked.options },
        );

        let view = View { width: Some(width), ..View::default() };
        let options =
            ReportOptions { view, is_of_job: true, ..ReportOptions::new(self.job_policy()) };
        // `change` is `None` if the job has no base, or if the comparison has failed. An empty change then stands in.
        let has_base = self.change.is_some();
        let mut change = self.change.take().unwrap_or_default();
        change.notes.extend(self.notes(has_base));
        // `self.others` is what counts in the verdict: of the findings that the changes don't show, those that reach
        // `fail_on`, or are new and at least warnings. As `listed_elsewhere`, they are counted in the last line of the
        // report of `diff`, which does not list them itself.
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

        let severities =
            other_findings.iter().flat_map(|(findings, _)| findings).map(|it| it.severity);
        if severities.clone().next().is_some() {
            let title = format!("Other findings: {}", finding_counts(severities));
            let out = printer.paragraph()?;
            writeln!(out, "{title}")?;
            ReportFormat::Short.print(&other_findings_report, out)?;
            // Collapse the list in the comment, unless `self.others`, now `listed_elsewhere`, has a finding.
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

/// Returns the problems that the report of the changes shows.
fn problems_of_change(change: &mut ComparedChange) -> impl Iterator<Item = &mut Problem> {
    let of_stacks = change.stacks.iter_mut().flat_map(|it| &mut it.problems);
    let all = change.loose.iter_mut().map(|(_, it)| it).chain(of_stacks);
    all.filter(|it| it.weight.is_of_change() && it.weight.is_notable())
}

/// Pairs a problem of the changes with the same finding of `check`. Returns its key, unless it is no finding.
fn match_finding(
    problem: &mut Problem,
    index: &mut CheckIndex,
    checked: &mut [Listed],
    fail_on: Severity,
) -> Option<Key> {
    let reported = problem.finding.as_ref()?;

    // A new finding that only `diff` has joins those of `check`.
    let key = index.key_for(reported);
    if !index.positions.contains_key(&key) && reported.is_new() {
        index.positions.insert(key.clone(), add(reported, checked).into_iter().collect());
    }

    if let Some(same) = index.positions.get(&key).and_then(|it| best_match(reported, it, checked)) {
        problem.weight = problem.weight.joined_with(same, fail_on);
        problem.block.severity = problem.weight.severity();
    }
    Some(key)
}

/// Returns the candidate with the identity of a finding, or else the first.
fn best_match<'a>(
    reported: &ReportedFinding,
    candidates: &[Position],
    checked: &'a mut [Listed],
) -> Option<&'a mut Diagnostic> {
    let best = candidates.iter().min_by_key(|candidate| {
        let (_, _, marks) = &checked[candidate.stack];
        !reported.is_same_as(&marks[candidate.at])
    })?;

    let (_, findings, _) = &mut checked[best.stack];
    Some(&mut findings[best.at])
}

/// Adds a finding to the first stack that has its file.
fn add(reported: &ReportedFinding, checked: &mut [Listed]) -> Option<Position> {
    checked.iter_mut().enumerate().find_map(|(stack, (sources, findings, marks))| {
        let (id, source) = sources.all().find(|(_, it)| it.name == reported.path)?;
        let lines = source.text.split_inclusive('\n').take(reported.line.saturating_sub(1));
        let start: usize = lines.map(str::len).sum();
        let end = start + source.text[start..].lines().next().map_or(0, str::len);

        let mut finding = Diagnostic::new(
            reported.rule,
            reported.severity,
            Span::new(id, start, end),
            &reported.message,
        );
        finding.help = reported.help_text();

        let help = reported.typed_help().clone();
        let mut mark = FindingMetadata::with_impact(&finding, help, reported.impact);
        mark.listing.is_new = true;
        findings.push(finding);
        marks.push(mark);
        Some(Position { stack, at: findings.len() - 1 })
    })
}
