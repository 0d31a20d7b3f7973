//! One stack of an overview.

use std::io;

use serde::Serialize;
use termcolor::Buffer;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::DeployStatus;
use crate::change::LooseFinding;
use crate::change::SkippedEdits;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::masking::mask::Mask;
use crate::output::changes::answer::{DiffAnswer, StackDiffContent};
use crate::output::changes::document::DiffJson;
use crate::output::changes::html::PlanData;
use crate::output::changes::markdown::PlanText;
use crate::output::changes::problem::DiffProblem;
use crate::output::changes::summary::StackEvent;
use crate::output::changes::{
    Comparison, DiffReview, RejectionSummary, ReviewedComparison, View, written,
};
use crate::output::not_checked::Gaps;
use crate::output::status_symbols::Sign;
use crate::output::views::status_findings;
use crate::output::{About, PlanFormat, ReportedFinding};
use crate::rules::advice::SuggestedAction;

/// The result of comparing one stack.
pub struct StackChange {
    pub(super) about: About,
    pub(super) state: StackChangeState,
    /// The complete report for this stack alone, in the requested format.
    pub(super) report: Vec<u8>,
    pub(super) content: StackDiffContent,
    /// Whether the deploy will finish, but leave tasks pending.
    pub(super) has_pending_tasks: bool,
    /// Its plan for a comment.
    pub(super) plan: PlanText,
    /// Its plan for a page.
    pub(super) plan_data: Option<PlanData>,
    /// Whether the command passes despite its problems.
    pub(super) is_excused: bool,
    /// Whether the change does nothing to it.
    pub(super) is_untouched: bool,
    /// The services that still run, if the stack was removed from the repository.
    pub(super) left: Vec<String>,
    pub(super) gaps: Gaps,
    /// The findings of the whole change that belong to no stack. Only the first stack of an overview has them.
    pub(super) loose: Vec<StackDiffContent>,
    /// Likewise, the gaps of the whole change.
    pub(super) loose_gaps: Gaps,
    /// Whether the change edits something that the stack uses, even to no effect.
    pub(super) has_changed_input: bool,
}

/// The effect of the change on a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub(super) enum StackChangeState {
    /// Docker refuses the stack file.
    Refused,
    /// The deploy fails, or some tasks cannot run after it.
    Fails,
    Changed,
    New,
    /// No file deploys it any more, but it still runs.
    Gone,
    Unchanged,
}

impl StackChange {
    /// Renders the comparison of one stack in the given format.
    pub fn compared(
        about: About,
        is_new: bool,
        it: &Comparison,
        how: (PlanFormat, View),
        out: Buffer,
    ) -> io::Result<Self> {
        let (format, view) = how;
        Self::reviewed(
            about,
            is_new,
            &ReviewedComparison { comparison: *it, review: &DiffReview::of(it) },
            format,
            view,
            out,
        )
    }

    /// Like [`Self::compared`], but includes the findings that the change introduces.
    pub(crate) fn reviewed(
        about: About,
        is_new: bool,
        reviewed: &ReviewedComparison,
        format: PlanFormat,
        view: View,
        mut out: Buffer,
    ) -> io::Result<Self> {
        let mask = Mask::of_comparison(reviewed);
        let document = DiffJson::of(reviewed, &mask);
        let answer = DiffAnswer::of(reviewed, &document, &mask, view);

        let state = if reviewed.sign() == DeployStatus::Fails {
            StackChangeState::Fails
        } else if is_new {
            StackChangeState::New
        } else if document.summary.changes {
            StackChangeState::Changed
        } else {
            StackChangeState::Unchanged
        };

        reviewed.write(&document, &answer, format, view, &mut out)?;

        let plan_in_comment = if format == PlanFormat::Markdown { reviewed.plan } else { None };
        let is_untouched_with_problems =
            reviewed.review.is_untouched && !answer.content.problems.is_empty();
        Ok(Self {
            report: out.into_inner(),
            has_pending_tasks: answer.content.halt.is_none()
                && reviewed.plan.is_some_and(|it| !it.pending.is_empty()),
            plan: PlanText::of(&answer, plan_in_comment, view)?,
            plan_data: if format == PlanFormat::Html {
                PlanData::of(reviewed, &answer)?
            } else {
                None
            },
            is_untouched: is_untouched_with_problems
                || has_only_old_risks(reviewed, &answer.content),
            content: answer.content,
            gaps: answer.gaps,
            ..Self::new(about, state, Vec::new())
        })
    }

    /// Like [`Self::refused`], with the reason and what else the change does.
    pub(crate) fn refused_for(about: About, refusal: RejectionSummary, view: View) -> Self {
        let mut findings = refusal.findings.into_iter();
        let of_error = refusal
            .dockers_error
            .map(|it| DiffProblem::failure(format!("Docker will reject the file: {it}")));
        let first = of_error.or_else(|| {
            let first = findings.next()?;
            let effect = Some("Docker will reject the file".to_owned());
            Some(DiffProblem::of(first, effect))
        });

        let problems = first.into_iter().chain(findings.map(|it| DiffProblem::of(it, None)));
        let mut stack = Self::new(about, StackChangeState::Refused, problems.collect());
        stack.is_untouched = refusal.is_untouched;
        stack.content.rows = refusal.draft_edits.rows;
        stack.content.shorten(view);
        stack
    }

    /// Creates the entry for a stack that Docker refuses before it changes anything.
    pub fn refused(about: About) -> Self {
        let problem =
            DiffProblem::failure("Docker will reject the file and change nothing".to_owned());
        Self::new(about, StackChangeState::Refused, vec![problem])
    }

    /// Creates the entry for a stack that no file deploys any more. `left` names its services.
    pub fn gone(about: About, left: Vec<String>) -> Self {
        let removal =
            SuggestedCommand::docker(SwarmSelection::DEFAULT, "stack rm").argument(&about.name);
        let text = SuggestedAction::RemoveStack.advise(format!(
            "no file deploys this stack, but it will keep running until you run `{removal}`"
        ));
        Self {
            left,
            ..Self::new(
                about,
                StackChangeState::Gone,
                vec![DiffProblem::without_finding(Sign::Risk, text)],
            )
        }
    }

    /// Like [`Self::gone`], if a finding of the whole change reports that.
    pub(crate) fn removed(about: About, left: Vec<String>) -> Self {
        let mut stack = Self { left, ..Self::new(about, StackChangeState::Gone, Vec::new()) };
        stack.content.event = Some(StackEvent::Removed);
        stack.content.orphaned = stack.left.len();
        stack
    }

    /// Creates the entry for a stack without changes or concerns, if its report is not shown.
    pub(crate) fn same(about: About) -> Self {
        Self::new(about, StackChangeState::Unchanged, Vec::new())
    }

    fn new(about: About, state: StackChangeState, problems: Vec<DiffProblem>) -> Self {
        Self {
            content: StackDiffContent {
                name: about.name.clone(),
                label: about.name.clone(),
                problems,
                ..StackDiffContent::default()
            },
            about,
            state,
            report: Vec::new(),
            has_pending_tasks: false,
            plan: PlanText::default(),
            plan_data: None,
            is_excused: false,
            is_untouched: false,
            left: Vec::new(),
            gaps: Gaps::default(),
            loose: Vec::new(),
            loose_gaps: Gaps::default(),
            has_changed_input: true,
        }
    }

    /// Records the values from outside Git that are `assumed` to be the same, and whether the change edits an input.
    pub(crate) fn set_inputs(&mut self, assumed: &NotChecked, has_changed_input: bool) {
        self.gaps.add(assumed, assumed);
        self.has_changed_input = has_changed_input;
    }

    /// Adds the gaps of the whole change. The `unchanged` ones among them are only counted.
    pub(crate) fn add_loose_gaps(&mut self, gaps: &NotChecked, unchanged: &NotChecked) {
        self.loose_gaps.add(gaps, unchanged);
    }

    /// Adds the findings of the whole change that belong to no stack, with the `edits` of the files that they are about.
    pub(crate) fn add_loose_findings(
        &mut self,
        findings: &[LooseFinding],
        edits: &[SkippedEdits],
        view: View,
    ) {
        for LooseFinding { report, .. } in findings {
            let findings =
                status_findings::of_findings(report.findings.clone(), &report.sources).into_iter();
            // A removed stack has no line for a comment.
            let problems = findings
                .map(|it| DiffProblem::of(ReportedFinding { accepted_by: None, ..it }, None));
            let edits = edits.iter().filter(|it| it.file == report.label);
            let mut content = StackDiffContent {
                label: report.label.clone(),
                problems: problems.collect(),
                rows: edits
                    .filter_map(|it| written::row_of_file(&it.file, &it.edits, &it.sources))
                    .collect(),
                ..StackDiffContent::default()
            };
            content.shorten(view);
            if !content.problems.is_empty() {
                self.loose.push(content);
            }
        }
    }

    /// Says whether the command passes despite its problems.
    pub(crate) fn excused_if(self, is_excused: bool) -> Self {
        Self { is_excused, ..self }
    }

    pub(super) fn sign(&self) -> Sign {
        self.content
            .problems
            .iter()
            .map(|it| it.sign)
            .max_by_key(|it| it.gravity())
            .unwrap_or(Sign::Works)
    }

    /// Sets the label, which is the name of the stack until then.
    pub(crate) fn labeled(mut self, label: String) -> Self {
        self.content.label = label;
        self
    }

    pub(super) fn label(&self) -> &str {
        &self.content.label
    }

    pub fn is_gone(&self) -> bool {
        self.state == StackChangeState::Gone
    }

    /// Whether nothing changes, and nothing needs attention.
    pub(super) fn is_unremarkable(&self) -> bool {
        self.state == StackChangeState::Unchanged
            && self.content.problems.is_empty()
            && self.content.rows.is_empty()
            && self.content.event.is_none()
            && self.content.asides.is_empty()
    }

    /// Whether the overview only names the stack.
    pub(super) fn is_brief(&self, view: View) -> bool {
        self.is_untouched && !view.shows_all()
    }
}

/// Whether an edit of a stack's files has no effect, and the stack only has the risks that it had before.
fn has_only_old_risks(reviewed: &ReviewedComparison, content: &StackDiffContent) -> bool {
    let concerns = &reviewed.review.concerns;
    reviewed.succeeds()
        && !reviewed.diff.running.is_whole
        && content.rows.is_empty()
        && content.left.is_empty()
        && content.orphaned == 0
        && content.event.is_none()
        && content.asides.is_empty()
        && !concerns.is_empty()
        && concerns.iter().all(|it| !it.is_new())
}
