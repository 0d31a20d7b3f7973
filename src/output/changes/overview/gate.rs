//! The one report of a CI job: the changes with their findings, and then the other findings of `check`.

use std::io;
use std::path::PathBuf;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::{Sources, Span};
use termcolor::WriteColor;

use crate::deploy::full_path;
use crate::output::changes::View;
use crate::output::changes::body::DiffBody;
use crate::output::changes::overview::{Overview, StackChange};
use crate::output::changes::problem::DiffProblem;
use crate::output::links::WebLinks;
use crate::output::status_symbols::Sign;
use crate::output::summary::{existing_findings, finding_counts};
use crate::output::{
    CheckFormat, CheckView, Checked, FindingMetadata, ReportedFinding, fingerprint, place,
    pull_request, without_secrets,
};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, ListingFacts};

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
    fn key_for(&self, concern: &ReportedFinding) -> Key {
        if let Some((rule, _, subject)) = &concern.copies.conflict
            && let Some(key) = self.conflicts.get(&fingerprint::of_conflict(rule, subject))
        {
            return key.clone();
        }
        key_of_concern(concern)
    }
}

fn key_of(finding: &Diagnostic, sources: &Sources) -> Key {
    let (line, _) = place(sources, finding.span, finding.span.start());
    (finding.rule, full_path(sources.get(finding.span.source).name.as_ref()), line)
}

fn key_of_concern(concern: &ReportedFinding) -> Key {
    (concern.rule, full_path(concern.path.as_ref()), concern.line)
}

/// The changes of a CI job, and its verdict.
pub(crate) struct GateReport {
    /// Empty if there is no base, or the comparison has failed.
    pub stacks: Vec<StackChange>,
    /// Whether the change edits an input of a stack, even to no effect.
    pub has_edit: bool,
    pub fails: bool,
    /// Whether something could not be read.
    pub is_incomplete: bool,
    /// The number of errors that the base has too, if the job does not list them.
    pub old_errors: usize,
    /// The message of `ci-base`, if it has found no base.
    pub why_no_base: Option<String>,
    /// The URL under which the files of the commit are shown, if `ci-base` has found one.
    pub files_url: Option<String>,
    pub fail_on: Severity,
    /// The findings that the changes show.
    shown: FxHashSet<Key>,
}

impl GateReport {
    pub(crate) fn new(fail_on: Severity) -> Self {
        Self {
            stacks: Vec::new(),
            has_edit: false,
            fails: false,
            is_incomplete: false,
            old_errors: 0,
            why_no_base: None,
            files_url: None,
            fail_on,
            shown: FxHashSet::default(),
        }
    }

    /// Gives each finding one level in both reports, adds those to `checked` that only the changes have, and decides.
    pub(crate) fn join(&mut self, mut checked: Vec<Listed>) {
        self.match_findings(&mut checked);

        let mut findings = checked.iter().flat_map(|(_, findings, _)| findings.iter());
        self.fails |= findings.any(|it| it.severity >= self.fail_on);

        if !self.fails {
            for problem in problems_of_change(&mut self.stacks).filter(|it| it.sign == Sign::Fails)
            {
                problem.sign = Sign::Risk;
            }
        }
    }

    /// Pairs each finding of the changes with that of `check`, and gives both the higher level.
    fn match_findings(&mut self, checked: &mut [Listed]) {
        let mut index = CheckIndex::of(checked);

        for DiffProblem { sign, finding, .. } in problems_of_change(&mut self.stacks) {
            let Some(concern) = finding else { continue };

            // A new finding that only `diff` has joins those of `check`.
            let key = index.key_for(concern);
            if !index.positions.contains_key(&key) && concern.is_new() {
                index.positions.insert(key.clone(), add(concern, checked).into_iter().collect());
            }

            if let Some(candidates) = index.positions.get(&key)
                && let Some(same) = best_match(concern, candidates, checked)
            {
                concern.finding.severity = concern.severity.max(same.severity);
                same.severity = concern.severity;
                if concern.severity >= self.fail_on {
                    *sign = Sign::Fails;
                    concern.breaks = true;
                }
            }
            self.shown.insert(key);
        }
    }

    /// Returns the findings of `check` in a stack that the changes do not show, without secrets.
    fn other_findings(&self, stack: &Checked, least: Severity) -> Vec<Diagnostic> {
        let mut findings = without_secrets(stack);
        findings
            .retain(|it| it.severity >= least && !self.shown.contains(&key_of(it, stack.sources)));
        findings
    }

    /// Whether the change has to do with a stack, or may have.
    pub(crate) fn is_touched(&self) -> bool {
        self.has_edit || self.stacks.is_empty() || self.is_incomplete || !self.shown.is_empty()
    }

    /// Writes the report to the `log`, and returns it as Markdown. `check` has all findings.
    pub(crate) fn write(&self, check: CheckView, log: &mut dyn WriteColor) -> io::Result<String> {
        let findings: Vec<_> =
            check.stacks.iter().map(|it| self.other_findings(it, check.least)).collect();
        let stacks = check.stacks.iter().zip(&findings);
        let stacks: Vec<_> =
            stacks.map(|(it, diagnostics)| Checked { diagnostics, ..*it }).collect();
        let others = CheckView { stacks: &stacks, ..check };

        let levels = findings.iter().flatten().map(|it| it.severity);
        let failing: Vec<_> = levels.clone().filter(|it| *it >= self.fail_on).collect();

        let overview = Overview { stacks: &self.stacks };
        let view = View { width: Some(check.width), ..View::default() };
        let mut body = overview.body(view);
        body.links = WebLinks { top: self.files_url.as_deref(), below: check.below };
        self.add_verdict(&mut body, &failing);

        overview.human(&body, view, log)?;
        let mut comment = overview.markdown(&body, view);

        if levels.clone().next().is_some() {
            let title = format!("Other findings: {}", finding_counts(levels));
            writeln!(log, "\n{title}")?;
            CheckFormat::Short.write(others, log)?;
            pull_request::add_findings(
                others,
                &title,
                failing.is_empty(),
                body.links,
                &mut comment,
            );
        }
        Ok(comment.into_text())
    }

    /// Makes the first line agree with the result of the job. `failing` has the levels of the other findings that fail it.
    fn add_verdict(&self, body: &mut DiffBody, failing: &[Severity]) {
        let line = &mut body.headline;
        if self.stacks.is_empty() {
            line.sign = Sign::Risk;
            "could not compare with a base, so the changes are not checked"
                .clone_into(&mut line.text);
            body.halts.extend(self.why_no_base.iter().map(|it| format!("The job {it}.")));
        }

        if line.sign != Sign::Fails && !failing.is_empty() {
            let findings = finding_counts(failing.iter().copied());
            line.remarks.push(format!("The job fails because of {findings} listed below."));
        }
        if self.old_errors > 0 {
            line.remarks
                .push(existing_findings(std::iter::repeat_n(Severity::Error, self.old_errors)));
        }
        if self.is_incomplete {
            line.remarks.push("Some inputs could not be read. See the log of the job.".to_owned());
        }

        if self.fails || self.is_incomplete {
            line.sign = Sign::Fails;
        }
        body.status = std::cmp::max_by_key(body.status, line.sign, |it| it.gravity());
    }
}

/// Returns the problems of the stacks that the change touches, and those that belong to no stack.
fn problems_of_change(stacks: &mut [StackChange]) -> impl Iterator<Item = &mut DiffProblem> {
    stacks.iter_mut().flat_map(|StackChange { content, loose, is_untouched, .. }| {
        let own = (!*is_untouched).then_some(content);
        loose.iter_mut().chain(own).flat_map(|it| &mut it.problems)
    })
}

/// Returns the candidate with the identity of a concern, or else the first.
fn best_match<'a>(
    concern: &ReportedFinding,
    candidates: &[Position],
    checked: &'a mut [Listed],
) -> Option<&'a mut Diagnostic> {
    let best = candidates.iter().min_by_key(|candidate| {
        let (_, _, marks) = &checked[candidate.stack];
        !concern.is_same_as(&marks[candidate.at])
    })?;

    let (_, findings, _) = &mut checked[best.stack];
    Some(&mut findings[best.at])
}

/// Adds a finding to the first stack that has its file.
fn add(concern: &ReportedFinding, checked: &mut [Listed]) -> Option<Position> {
    checked.iter_mut().enumerate().find_map(|(stack, (sources, findings, marks))| {
        let (id, source) = sources.all().find(|(_, it)| it.name == concern.path)?;
        let lines = source.text.split_inclusive('\n').take(concern.line.saturating_sub(1));
        let start: usize = lines.map(str::len).sum();
        let end = start + source.text[start..].lines().next().map_or(0, str::len);

        let mut finding = Diagnostic::new(
            concern.rule,
            concern.severity,
            Span::new(id, start, end),
            &concern.message,
        );
        if let Some(help) = &concern.help {
            finding.help(help);
        }

        let mut finding = Finding::new(finding);
        finding.harm = concern.harm();
        finding.listing = Some(ListingFacts { is_new: true, ..ListingFacts::default() });
        let (finding, mark) = FindingMetadata::split(finding);
        findings.push(finding);
        marks.push(mark);
        Some(Position { stack, at: findings.len() - 1 })
    })
}
