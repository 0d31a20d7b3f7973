//! Adds what the comparison and the plan know about a problem to its finding, so that the report states it once.

use swarm_plan_core::plan::diff::{Change, Object, Outcome};

use crate::output::changes::ReviewedComparison;
use crate::output::changes::advice::RejectionAdvice;
use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::document::JsonChange;
use crate::output::changes::problem::DiffProblem;
use crate::output::changes::row::ChangeRow;
use crate::output::changes::words;
use crate::output::plan::problem_blocks;
use crate::output::reported_finding::ReportedFinding;
use crate::rules::framework::diagnostic::{Severity, docker_note};
use crate::rules::framework::rule::Stops;
use crate::rules::id;

impl StackDiffContent {
    /// Adds the row of a change. If a finding says that Docker rejects the change, that finding gets the advice, and a
    /// row that would only repeat it is omitted.
    pub(super) fn add_row(&mut self, mut row: ChangeRow, change: &Change, shown: &JsonChange) {
        let is_rejected = change.outcome == Outcome::Fails;
        let problem = if is_rejected || shown.advice.is_some() {
            self.problem_about(change, shown)
        } else {
            None
        };
        let Some(problem) = problem else {
            row.notes.extend(shown.advice.iter().map(RejectionAdvice::sentence));
            self.rows.push(row);
            return;
        };

        if let Some(help) = shown.advice.as_ref().map(RejectionAdvice::help)
            && !problem.help.contains(&help)
        {
            problem.help.push(help);
        }

        let finding = match &mut problem.finding {
            Some(reported) if is_rejected => Some(&mut reported.finding),
            _ => None,
        };
        let is_redundant = finding.is_some() && row.edits.is_empty() && shown.told.is_empty();
        if let (Some(finding), Some(message)) = (finding, &shown.message)
            && (is_redundant || !finding.docker_notes.is_empty())
        {
            finding.docker_notes = vec![docker_note(words::docker(message))];
        }
        if !is_redundant {
            self.rows.push(row);
        }
    }

    /// Returns the problem that reports the rejection of a change.
    fn problem_about(&mut self, change: &Change, shown: &JsonChange) -> Option<&mut DiffProblem> {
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
            self.problems.iter().position(|problem| {
                problem.finding.as_ref().is_some_and(|it| it.stops == Stops::Deploy && matches(it))
            })
        };

        // In flow style, an existing finding about another key can be on the same line.
        let index = position(&|it| it.is_new() && is_at_edit(it))
            .or_else(|| position(&is_at_edit))
            .or_else(|| position(&is_in_service))
            .or_else(|| self.problems.iter().position(|it| it.finding.is_none()))?;
        self.problems.get_mut(index)
    }

    /// Gives each finding about placement the plan's reasons and fixes, and records the plan's other problems.
    pub(super) fn add_plan_problems(&mut self, reviewed: &ReviewedComparison) {
        let Some(mut plan) = reviewed.plan else { return };

        // Findings and rows already report the services that Docker rejects.
        let mut without_rejections;
        if reviewed.diff.halt.is_some() {
            without_rejections = plan.clone();
            for change in without_rejections.services.iter_mut().flat_map(|it| &mut it.change) {
                change.refused = None;
            }
            plan = &without_rejections;
        }

        for block in problem_blocks(plan, &reviewed.review.swarm) {
            let is_same = |finding: &ReportedFinding| {
                // The plan's problem about the order of the services belongs to none of them.
                if finding.rule == id::PLACEMENT_ORDER_DEPENDENT && block.services.is_empty() {
                    return plan.order.is_some();
                }
                finding.is_in_plan(plan)
                    && finding.service.as_ref().is_some_and(|it| block.services.contains(it))
            };

            // The plan knows nothing more about a missing image than the finding does.
            let mut findings = self.problems.iter().filter_map(|it| it.finding.as_ref());
            if findings.any(|finding| {
                finding.rule == id::IMAGE_NOT_FOUND
                    && finding.service.as_ref().is_some_and(|it| block.services.contains(it))
            }) {
                continue;
            }

            // If no finding explains the failure, the report has a problem for the plan's first error.
            let is_failure = reviewed.diff.halt.is_none() && block.severity == Severity::Error;
            let reports_it = |problem: &DiffProblem| match &problem.finding {
                Some(finding) => is_same(finding),
                None => is_failure && problem.notes.is_empty() && problem.help.is_empty(),
            };

            let mut is_reported = false;
            for problem in self.problems.iter_mut().filter(|it| reports_it(it)) {
                problem.notes.extend_from_slice(&block.notes);
                problem.help.extend_from_slice(&block.help);
                is_reported = true;
            }
            if !is_reported {
                self.plan_problems.push(block);
            }
        }
    }
}
