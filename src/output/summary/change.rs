//! The verdict of `check --new`: what a change adds, what already existed, and what it fixes.

use std::cmp::Reverse;

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::is_doubt;

use crate::output::change_gaps::ChangeGaps;
use crate::output::gaps::STACKS_BEYOND_LIMIT;
use crate::output::summary::{existing_findings, finding_counts, printed, threshold};
use crate::output::{CheckReport, ReportedStack, gaps};
use crate::review::needs::{self, required_variables};

/// The findings that a report about a change does not list.
#[derive(Clone, Debug, Default)]
pub(crate) struct ChangeOmissions {
    /// The levels of the errors and warnings that were there before.
    pub kept: Vec<Severity>,
    /// The stacks whose deploy fails without a new finding.
    pub failures: Vec<OldFailure>,
    /// The number of errors and warnings that are gone.
    pub repaired: usize,
    /// The messages and places of the impacts that comments silence without naming them.
    pub unnamed_impacts: Vec<String>,
}

/// The reason why the deploy of a stack fails.
#[derive(Clone, Debug)]
pub(crate) struct OldFailure {
    pub stack: String,
    /// Whether Docker refuses the deploy.
    pub is_refusal: bool,
    /// The place and the rule of the first error; `None` if only the simulation shows the failure.
    pub finding: Option<String>,
}

impl ChangeOmissions {
    /// Returns the last line of `check --new`, and the sentences above it. That report lists only the findings that a
    /// change adds, and `self` has those that it omits.
    ///
    /// `gaps` are the unchecked inputs that the change adds. `doubts` are the changes whose effect is not known.
    /// Without `-v`, the skipped files are added to them, for the caller to print.
    pub(super) fn summary(
        &self,
        report: &CheckReport,
        gaps: &Gaps,
        doubts: &mut ChangeGaps,
    ) -> (String, Vec<String>) {
        // A deploy that fails without any new finding. It goes into the verdict or, below, into a sentence.
        let mut failure = self.failure();

        // The line starts with the most serious fact: new findings, or else a deploy that still fails. If there are
        // both, `failure` is not taken here, and becomes a sentence above the line.
        let verdict = if let Some(added) = added_findings(report) {
            added + &threshold(report)
        } else if let Some(failure) = failure.take() {
            format!("no new problems, but {failure}")
        } else if let Some(stacks) = stack_names(report) {
            format!("no new problems in {stacks}{}", self.existing_errors())
        } else if doubts.count().is_some() {
            // No stack was checked, but the change has an unknown effect, so don't claim that it affects none.
            "no new problems".to_owned()
        } else {
            "this change affects no stack that can be checked".to_owned()
        };
        let repairs = (self.repaired > 0)
            .then(|| format!("this change fixes {}", format_count(self.repaired, "problem")));
        let unchecked = gaps.has_stacks_beyond_limit().then(|| STACKS_BEYOND_LIMIT.to_owned());
        // The line gets only one remark, and what is not known matters more than what is fixed.
        let remark = doubts.count().or(unchecked).or(repairs);
        let parts: Vec<_> = [verdict].into_iter().chain(remark).collect();

        let mut sentences = Vec::from_iter(failure.map(|it| format!("Also, {it}.")));
        sentences
            .extend(self.unnamed_impacts.iter().map(|it| format!("Ignored by a comment: {it}.")));
        sentences.extend(needs::sentence(&new_needs(report, gaps)));
        // Without `-v`, sum up the inputs that could not be read. With it, count the existing findings instead.
        if !report.options.shows_all {
            // The skipped files go into `doubts` instead, so that they are named only once.
            let mut unread = gaps.clone();
            unread.remove(GapKind::SkippedFiles);
            sentences.extend(gaps::summary(&unread, &Gaps::default()));
            doubts.add_skipped_files(gaps);
        } else if !self.kept.is_empty() {
            sentences.push(existing_findings(self.kept.iter().copied()));
        }
        (parts.join("; "), sentences)
    }

    /// Describes the worst of the failures.
    fn failure(&self) -> Option<String> {
        let worst = self.failures.iter().min_by_key(|it| (!it.is_refusal, it.finding.is_none()))?;
        let alike = self.failures.iter().filter(|it| it.is_refusal == worst.is_refusal);
        let stacks = StackList::of(alike.map(|it| &it.stack)).for_verdict();
        Some(match &worst.finding {
            Some(finding) if worst.is_refusal => {
                format!("Docker still rejects {stacks} because of the error at {finding}")
            }
            Some(finding) => {
                format!("the deploy of {stacks} will still fail because of the error at {finding}")
            }
            None => format!("the deploy of {stacks} will fail (see `swarm-plan diff HEAD`)"),
        })
    }

    /// Returns a suffix such as ` (4 existing errors: swarm-plan check)`, or an empty string.
    fn existing_errors(&self) -> String {
        match self.kept.iter().filter(|it| **it == Severity::Error).count() {
            0 => String::new(),
            errors => format!(" ({}: swarm-plan check)", format_count(errors, "existing error")),
        }
    }
}

/// Lists the labels of the stacks. A file that belongs to no stack has its path as its label, and is left out.
fn stack_names(report: &CheckReport) -> Option<String> {
    let is_stack = |it: &&ReportedStack| {
        let label = it.label();
        it.findings().all(|finding| finding.file() != label)
    };
    let names: IndexSet<_> =
        report.stacks.iter().filter(is_stack).map(ReportedStack::label).collect();
    (!names.is_empty()).then(|| StackList::of(&names).for_verdict())
}

/// Returns the verdict of a change that adds findings.
fn added_findings(report: &CheckReport) -> Option<String> {
    let mut added: Vec<_> = printed(report).filter(|it| !is_doubt(it.rule, it.severity)).collect();
    // The stacks that fail the command are named first.
    added.sort_by_key(|it| Reverse(it.severity));
    let mut stacks = IndexSet::new();
    for finding in &added {
        match &finding.unmasked().stage.listing.labels_where_added[..] {
            [] => _ = stacks.insert(finding.stack.label()),
            labels => stacks.extend(labels.iter().cloned()),
        }
    }
    let counts = finding_counts(added.iter().map(|it| it.severity));
    (!stacks.is_empty())
        .then(|| format!("this change adds {counts} to {}", StackList::of(&stacks).for_verdict()))
}

/// Returns the external objects among the new `gaps`, and the variables that have no default.
fn new_needs(report: &CheckReport, gaps: &Gaps) -> Gaps {
    let is_required = |name: &str| {
        report.stacks.iter().any(|it| required_variables(it.unmasked().sources).contains(name))
    };

    let mut all = Gaps::default();
    for (kind, gap) in gaps.each().filter(|(kind, _)| needs::KINDS.contains(kind)) {
        if kind != GapKind::Variables || is_required(&gap.name) {
            all.add(kind, [gap.clone()]);
        }
    }
    all
}
