//! Judges the selected stacks, and decides which of their findings `check` lists.

use std::mem;

use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::{
    Entry, ExitPolicy, Objection, ProblemAssessment, Verdict,
};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::report::{RepositoryReport, StackReport};

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::cli::check::fix::FixApplier;
use crate::cli::check::levels::SeverityThresholds;
use crate::cli::check::stack_selection::{SelectedStacks, report_of};
use crate::cli::check::{ineffective_overrides, new_findings};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::{self, Terminal};
use crate::output::ChangeOmissions;
use crate::review::verdict;

/// The result of checking all selected stacks.
pub(super) struct CheckResults {
    pub stacks: Vec<CheckedStack>,
    /// The verdict about a change; `None` if all findings count.
    pub novelty: Option<ChangeOmissions>,
    /// The gaps that belong to no stack, such as skipped files.
    pub skipped: Gaps,
    /// Whether an input could not be read or fixed. The error has already been printed.
    pub is_incomplete: bool,
    /// Whether `--diff` shows fixes that have not been written.
    has_pending_fixes: bool,
    fail_on: Severity,
}

/// Runs the rules on the `selected` stacks, and returns the findings that `check` lists. With `--fix` or `--diff`,
/// there is a `fixer`, and these are the findings that remain after its fixes.
///
/// With `--new` or `--changed`, the findings are compared with the base of the change. A stack that cannot be read does
/// not stop the others: its error is printed here, and the result is marked as incomplete.
pub(super) fn judge(
    selected: &mut SelectedStacks,
    mut fixer: Option<&mut FixApplier>,
    levels: SeverityThresholds,
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> CheckResults {
    let SelectedStacks { stacks, change, .. } = selected;
    let (mut report, mut errors) = match &mut fixer {
        Some(fixer) => fixer.apply_to_all(stacks, change.as_mut(), args, levels.compared, terminal),
        None => (report_of(stacks, change.as_ref(), args, global.quiet), Vec::new()),
    };

    // Warn about the `min-available` entries of the settings that match no service. A change does that itself, only for
    // the entries that it leaves without one.
    if change.is_none() {
        stacks.report_unmatched_requirements(&mut report);
    }

    // This is `Some` if only new findings count. It then has what the summary says about the others.
    let novelty = match change {
        Some(change) => new_findings::mark(change, stacks, &mut report, args, levels.compared),
        None => None,
    };

    // An ignore comment that does not name what it accepts can hide a new effect of the change, so warn about it. The
    // summary of `--new` and the report of a CI job do that themselves.
    if novelty.is_none() && args.job.gate.is_none() && !global.quiet {
        warn_about_ignored_impacts(&report);
    }
    errors.extend(report.unreadable.into_iter().map(|(_, error)| Error::from(error)));
    for error in &errors {
        terminal::complain(&error.to_string());
    }
    // A baseline cannot accept an error for which Docker refuses the stack, so say why such an error is still listed.
    // That is needless if only new findings count.
    if novelty.is_none() && report.refused_in_baseline > 0 && !global.quiet {
        ineffective_overrides::warn_about_baseline(report.refused_in_baseline);
    }

    let mut findings = CheckResults {
        stacks: checked_stacks(report.stacks, selected),
        novelty,
        skipped: mem::take(&mut selected.skipped),
        is_incomplete: selected.failed || !errors.is_empty(),
        has_pending_fixes: fixer.is_some_and(|it| it.has_pending_fixes()),
        fail_on: levels.fail_on,
    };
    findings.hide_unwanted(global);
    findings
}

fn warn_about_ignored_impacts(report: &RepositoryReport) {
    for impact in new_findings::unnamed_impacts(report) {
        terminal::complain(&format!("ignored by a comment: {impact}"));
    }
}

/// Returns the `reports`, followed by the findings of the change that belong to none of today's stacks.
fn checked_stacks(reports: Vec<StackReport>, selected: &mut SelectedStacks) -> Vec<CheckedStack> {
    let chosen = &selected.stacks.chosen;
    let mut checked: Vec<_> = reports.into_iter().map(|it| CheckedStack::new(it, chosen)).collect();

    if let Some(change) = &mut selected.change {
        for loose in mem::take(&mut change.loose) {
            checked.push(CheckedStack::new(loose.report, &[loose.deploy]));
        }
    }
    checked
}

impl CheckResults {
    /// Hides the findings that the change does not add, and with `--quiet` those that do not fail.
    fn hide_unwanted(&mut self, global: &GlobalArgs) {
        if let Some(novelty) = &mut self.novelty {
            new_findings::hide_kept(&mut self.stacks, novelty);
        }

        if global.quiet {
            for stack in &mut self.stacks {
                stack.hide(|finding| finding.severity < self.fail_on);
            }
        }
    }

    /// Lists what the verdict of `check` is based on: the reported findings, the deploys that fail without a new
    /// finding, and the stacks that were not checked.
    pub(super) fn entries(&self) -> Vec<Entry> {
        let mut entries = Vec::new();
        for stack in &self.stacks {
            entries.extend(stack.diagnostics.iter().map(|finding| Entry {
                stack: stack.report.label.clone(),
                rule: Some(finding.rule),
                weight: ProblemAssessment::of_listed(finding),
            }));
        }

        // `novelty` is set if only the new findings of a change are reported. A deploy can still fail for an old one.
        for failure in self.novelty.iter().flat_map(|it| &it.failures) {
            let weight = ProblemAssessment::of_old_failure(failure.is_refusal);
            entries.push(Entry { stack: failure.stack.clone(), rule: None, weight });
        }

        let unchecked = self.skipped.stacks().map(|(_, gap)| gap);
        // For a change, only the stacks that were skipped because of one of our limits count here. An edited file of no
        // known stack can have a finding above instead.
        let unchecked = unchecked.filter(|it| self.novelty.is_none() || it.limit.is_some());
        entries.extend(unchecked.map(|it| Entry::of_unchecked_stack(&it.name)));
        entries
    }

    /// Returns the verdict of `check`.
    pub(super) fn verdict(&self) -> Verdict {
        let objection = if self.is_incomplete {
            Some(Objection::UnreadableInput)
        } else {
            self.has_pending_fixes.then_some(Objection::PendingFixes)
        };
        verdict::of_command(
            &self.entries(),
            ExitPolicy { objection, ..ExitPolicy::of_check(self.fail_on) },
        )
    }

    /// Returns the outcome that follows from the `verdict`. Fails if an input could not be read or fixed.
    pub(super) fn into_outcome(
        self,
        verdict: &Verdict,
        terminal: &mut Terminal,
    ) -> Result<Outcome, Error> {
        // The process is about to exit, which frees the memory faster than dropping the results.
        mem::forget(self.stacks);

        if self.is_incomplete {
            terminal.finish()?;
            return Err(Error::Told);
        }
        Ok(Outcome::of(verdict))
    }
}
