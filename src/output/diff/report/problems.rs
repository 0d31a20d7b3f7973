//! The problems of a comparison, each with its weight in the verdict and its text.

use swarm_plan_core::plan::diff::{Change, Object, Outcome};
use swarm_plan_lint::analysis::verdict::{Blame, Entry, ProblemAssessment, ProblemEffect};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::framework::diagnostic::docker_note;
use swarm_plan_lint::rules::framework::finding::{FindingOrigin, Help, NoteRole, step_as_note};
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_lint::rules::{RuleTopic, SEE_STEPS};

use crate::output::diff::document::{DiffJson, JsonChange};
use crate::output::diff::words;
use crate::output::finding::FindingBlock;
use crate::output::plan::causes;
use crate::review::comparison::ReviewedComparison;
use crate::review::reported_finding::ReportedFinding;
use crate::review::text::join_abbreviated;

/// One problem. Its secrets are masked.
#[derive(Clone, Debug)]
pub(crate) struct ShownProblem {
    pub weight: ProblemAssessment,
    /// `None` if no rule reports it.
    pub finding: Option<ReportedFinding>,
    pub block: FindingBlock,
}

impl ShownProblem {
    pub(crate) fn of(finding: ReportedFinding) -> Self {
        let mut block = finding.block();
        block.is_existing = !finding.is_new();
        if !finding.stage.outages.is_empty() {
            let verb = if finding.fails_deploy { "will" } else { "might" };
            let routes = join_abbreviated(&finding.stage.outages);
            block.message = format!("{routes} {verb} go down: {}", block.message);
        }
        Self { weight: finding.weight, finding: Some(finding), block }
    }

    /// Returns a problem that no rule reports.
    pub(crate) fn without_finding(weight: ProblemAssessment, message: String, help: &str) -> Self {
        let mut block = FindingBlock::new(weight.severity(), message);
        block.help.push(help.into());
        Self { weight, finding: None, block }
    }

    /// Adds the finding's first background note, which `diff` normally omits, if the finding is in this existing
    /// `service` but at a line that was not edited. `shown` has the locations of the edits.
    ///
    /// For example, a reader who only sees the edit `TZ=UTC → Europe/Oslo` cannot tell why the image is a problem.
    fn explain_if_unedited(&mut self, service: &Change, shown: &JsonChange) {
        let Some(finding) = &self.finding else { return };
        let is_in_service = service.key.is_some() && finding.service == service.key;
        // Docker rejected the stack for this before, whatever was edited, so the finding stays short.
        let is_old_rejection =
            self.block.is_existing && self.weight.effect() == ProblemEffect::Rejects;
        let is_at_edit = || {
            let mut places = shown.fields.iter().flat_map(|it| &it.place);
            places.any(|it| it.file == finding.path && it.line == finding.line)
        };
        if is_in_service
            && !is_old_rejection
            && !is_at_edit()
            && let Some(note) = finding.notes().find(|it| it.role == NoteRole::Background)
        {
            self.block.notes.insert(0, note.text.into_owned());
        }
    }

    /// Whether the change introduces it. A failure without a finding has no age, so it counts unless the base failed too.
    pub(crate) fn is_own(&self) -> bool {
        let least = if self.finding.is_some() { Blame::Change } else { Blame::Accepted };
        self.weight.blame() >= least
    }

    /// Returns the key of the service of which it says that it will not restart.
    pub(crate) fn missed_restart(&self) -> Option<&str> {
        let finding = self
            .finding
            .as_ref()
            .filter(|it| RuleTopic::of(it.rule) == RuleTopic::MissedRestart)?;
        finding.service.as_deref()
    }

    /// Whether it only says that a removed service keeps running.
    pub(super) fn is_orphaned_service(&self) -> bool {
        self.finding.as_ref().is_some_and(|it| {
            RuleTopic::of(it.rule) == RuleTopic::OrphanedService && it.removed_service().is_some()
        })
    }

    /// Returns the message without the routes that the problem takes down, which only a new finding names.
    pub(crate) fn cause_message(&self) -> &str {
        self.finding.as_ref().map_or(&self.block.message, |it| &it.message)
    }

    /// Returns the problem of the stack with this label, for a verdict.
    pub(crate) fn entry(&self, stack: &str) -> Entry {
        Entry { stack: stack.to_owned(), rule: self.block.rule, weight: self.weight }
    }
}

/// The help for a failure that no finding explains.
pub(super) const SEE_CHECK: &str = "run `swarm-plan check` to find the line";

/// Returns the problems of a deploy: its findings, and any failure that none of them explains. `document` has the
/// masked form of each change, in the same order as the diff.
///
/// Each change that Docker rejects is matched with the finding that reports it, which gains the advice. A failure
/// without a finding, as when its rule is turned off, becomes a problem of its own.
pub(super) fn of_comparison(
    reviewed: &ReviewedComparison,
    document: &DiffJson,
    mask: &Mask,
) -> Vec<ShownProblem> {
    let findings = reviewed.review.status_findings().iter();
    let mut problems: Vec<_> = findings.map(|it| ShownProblem::of(it.clone())).collect();
    // The steps are printed, so no note needs to say how to see them.
    if reviewed.review.order().shows_steps {
        for problem in &mut problems {
            problem.block.notes.retain(|it| *it != step_as_note(SEE_STEPS));
        }
    }

    let changes = || reviewed.diff.changes().zip(document.steps.iter().flat_map(|it| &it.changes));
    for (change, shown) in changes() {
        if change.object == Object::Service && change.outcome != Outcome::Create {
            for problem in &mut problems {
                problem.explain_if_unedited(change, shown);
            }
        }
    }

    let rejected = changes().filter(|(it, _)| it.outcome == Outcome::Fails || it.may_fail());
    // The rejected changes that no finding reports. They are only listed if the verdict has a failure to explain.
    let mut unreported = Vec::new();
    // Skip a secret or config that is only in doubt because its content is unavailable.
    for (change, shown) in rejected.filter(|(it, _)| !it.is_unread()) {
        match problem_reporting_rejection(&mut problems, change, shown) {
            Some(problem) => add_advice(problem, shown),
            None => unreported.push((change, shown)),
        }
    }

    // `review.unexplained()` is set if the deploy fails although no finding says so. With `Breaks`, Docker accepts the
    // deploy but tasks fail, so the simulation has the reason. Otherwise, the rejected changes have it.
    if let Some(weight) = reviewed.review.unexplained() {
        let blocks = if weight.effect() == ProblemEffect::Breaks {
            Vec::from_iter(failure_of_plan(reviewed, weight, mask))
        } else {
            unreported.into_iter().map(|(change, shown)| rejection(change, shown, weight)).collect()
        };
        // Even without a known reason, the failure needs a problem, because the verdict follows from this list.
        if blocks.is_empty() {
            problems.push(ShownProblem::without_finding(
                weight,
                "the deploy will fail".to_owned(),
                SEE_CHECK,
            ));
        }
        problems.extend(blocks.into_iter().map(|block| ShownProblem {
            weight,
            finding: None,
            block,
        }));
    }
    problems
}

/// Says why tasks will not run, if a comment or a setting hides the finding about that.
fn failure_of_plan(
    reviewed: &ReviewedComparison,
    weight: ProblemAssessment,
    mask: &Mask,
) -> Option<FindingBlock> {
    let cause = causes(reviewed.plan?).into_iter().next()?;
    Some(FindingBlock::new(weight.severity(), mask.redact(&cause)))
}

/// Describes a change that Docker rejects, or might reject, although no finding says so.
fn rejection(change: &Change, shown: &JsonChange, weight: ProblemAssessment) -> FindingBlock {
    let verb = if change.outcome == Outcome::Fails { "will" } else { "might" };
    let message = format!("the deploy {verb} fail at {} {}", change.object.word(), change.name);
    let mut block = ShownProblem::without_finding(weight, message, SEE_CHECK).block;

    block.notes.extend(shown.message.iter().map(|it| docker_note(words::docker(it))));
    if let Some(advice) = &shown.advice {
        block.help = vec![advice.help()];
    }
    block
}

/// Finds the problem whose finding reports that Docker rejects a `change`, so that the failure is not listed twice.
/// `shown` is the JSON form of the change, which has the files and lines of its edits.
///
/// Only a finding that stops the deploy command counts. The best match is a new one on an edited line, then any one on
/// such a line, and then any one in the same service.
fn problem_reporting_rejection<'p>(
    problems: &'p mut [ShownProblem],
    change: &Change,
    shown: &JsonChange,
) -> Option<&'p mut ShownProblem> {
    let is_at_edit = |finding: &ReportedFinding| {
        let mut places = shown.fields.iter().flat_map(|it| &it.place).chain(&shown.place);
        places.any(|it| it.file == finding.path && it.line == finding.line)
    };
    let is_in_service = |finding: &ReportedFinding| {
        change.object == Object::Service
            && finding.service.is_some()
            && finding.service == change.key
    };
    let position = |matches: &dyn Fn(&ReportedFinding) -> bool| {
        problems.iter().position(|problem| {
            let finding =
                problem.finding.as_ref().filter(|it| it.stage.stops == FailureScope::Deploy);
            problem.weight.effect().is_failure() && finding.is_some_and(matches)
        })
    };

    // In flow style, an existing finding about another key can be on the same line.
    let index = position(&|it| it.is_new() && is_at_edit(it))
        .or_else(|| position(&is_at_edit))
        .or_else(|| position(&is_in_service))?;
    problems.get_mut(index)
}

/// Adds the way to make Docker accept a change. If the file itself is wrong, only the help of the rule applies.
fn add_advice(problem: &mut ShownProblem, shown: &JsonChange) {
    let Some(advice) = &shown.advice else { return };
    let is_about_update =
        problem.finding.as_ref().is_some_and(|it| it.origin == FindingOrigin::Change);
    let help = &mut problem.block.help;
    let is_known = help.iter().any(|it| it.offers(advice.command.as_ref().unwrap_or(&advice.text)));
    if (is_about_update || help.iter().all(Help::is_empty)) && !is_known {
        help.push(advice.help());
    }
}
