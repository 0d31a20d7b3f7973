//! Decides whether a finding is new, and records the reason in its [`Age`]. No other module sets an age.
//!
//! For a change in Git, [`RepositoryChange::compare`] runs these steps on the report of the whole repository:
//!
//! 1. [`RepositoryChange::mark_candidates`] assumes that a finding is new if the change could have caused it.
//! 2. [`subtract`] takes that back for each finding that a base has too, also at a path that has [moved](moved_files).
//! 3. [`uncovered`] takes it back if a mistake in the base only hid the finding.
//! 4. [`RepositoryChange::finish_ages`] takes it back if the baseline accepts the finding.
//!
//! `diff` then judges the deploy of each stack, and [`deploy`] carries the ages over to those findings. A running swarm
//! has no files to check, so [`running`] has its own method.

pub(super) mod deploy;
mod exported_configs;
mod moved_files;
mod running;
mod subtract;
mod uncovered;

use swarm_plan_lint::analysis::match_findings::{FindingTally, is_of_leaks};
use swarm_plan_lint::rules::framework::age::{Age, WhyExisting, WhyNew};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};

use crate::change::old_state::OldState;
use crate::change::{ChangeProximity, RepositoryChange};
use crate::deploy::report::{RepositoryReport, StackReport};

/// Records the final age. Some rules are only info for an existing stack, and get their full severity if new.
fn settle_age(finding: &mut Finding, age: Age) {
    finding.stage.age = age;
    if finding.is_new() {
        finding.at_least(finding.highest_level());
    }
}

/// Turns a candidate into an existing finding. If it already is one, it keeps the first reason.
fn mark_existing(finding: &mut Finding, reason: WhyExisting) {
    if finding.is_new() {
        finding.stage.age = Age::Existing(reason);
    }
}

impl RepositoryChange {
    /// Marks each finding as new that the change could have caused. In an unchanged stack, findings below the
    /// severity `least` are skipped, because each candidate makes its rule run on the base too.
    pub(super) fn mark_candidates(&self, report: &mut RepositoryReport, least: Severity) {
        for stack in &mut report.stacks {
            for finding in &mut stack.findings {
                finding.stage.age = self.initial_age(finding, self.relations[stack.index], least);
            }
        }
    }

    /// Returns the age of a finding before the base is checked. `relation` says how the change affects its stack, and
    /// `least` is the lowest severity of interest.
    ///
    /// A finding that could be new gets `AbsentFromBase`, which a later step takes back if the base has it too.
    /// Checking the base is slow, so findings that cannot be new, or whose age does not matter, are marked as existing
    /// at once.
    ///
    /// That shortcut is taken in a *bystander*, an unedited stack that the rest of the change can still affect.
    /// `only_neighbors_differ` means that this can only happen through other stacks, and not through scripts or
    /// settings.
    fn initial_age(&self, finding: &Finding, relation: ChangeProximity, least: Severity) -> Age {
        match relation {
            ChangeProximity::Unaffected => Age::Existing(WhyExisting::FilesAreUnchanged),
            // An edit to another stack can cause a port conflict here, but not a plaintext password.
            ChangeProximity::Bystander
                if self.only_neighbors_differ && is_of_leaks(finding.rule) =>
            {
                Age::Existing(WhyExisting::FilesAreUnchanged)
            }
            ChangeProximity::Bystander if finding.stage.listing.is_accepted => {
                Age::Existing(WhyExisting::AcceptedByBaseline)
            }
            ChangeProximity::Bystander if finding.severity < least => {
                Age::Existing(WhyExisting::TooMildToCompare)
            }
            ChangeProximity::Bystander
            | ChangeProximity::Reconfigured
            | ChangeProximity::Touched => Age::New(WhyNew::AbsentFromBase),
            // There is no base, or the user wants all findings, as with `pre-commit run --all-files`.
            ChangeProximity::CountsInFull => Age::New(WhyNew::WholeStackCounts),
        }
    }

    /// Applies the baseline to the findings that are still new, and makes their ages final.
    ///
    /// A finding that the baseline accepts counts as existing, unless the change has replaced the accepted password
    /// with another one. Stacks whose findings all count are left alone.
    pub(super) fn finish_ages(&self, report: &mut RepositoryReport) {
        let compared_stacks = report
            .stacks
            .iter_mut()
            .filter(|stack| self.relations[stack.index] != ChangeProximity::CountsInFull);
        let findings = compared_stacks.flat_map(|stack| &mut stack.findings);
        for finding in findings.filter(|it| it.is_new()) {
            let age = if !finding.stage.listing.is_accepted {
                finding.stage.age
            } else if finding.stage.listing.is_other_secret {
                Age::New(WhyNew::ReplacesAcceptedSecret)
            } else {
                Age::Existing(WhyExisting::AcceptedByBaseline)
            };
            settle_age(finding, age);
        }
    }
}

/// Sets the ages of one stack's `findings`, given those of its `earlier` version.
pub fn compare_with(earlier: &FindingTally, findings: &mut [Finding]) {
    let are_absent = earlier.locate_new(findings);
    for (finding, is_absent) in findings.iter_mut().zip(are_absent) {
        let age = match finding.origin {
            FindingOrigin::Restart => Age::Existing(WhyExisting::CausedByAnyRestart),
            _ => age_in_base(is_absent),
        };
        settle_age(finding, age);
    }
}

/// Sets the ages of the `findings` of a stack that Docker cannot load, if no revision can be compared with it. A swarm
/// runs, so it cannot have the mistakes. Whether it has the other findings is not known.
pub(super) fn of_rejected_stack(findings: &mut [Finding], old: &OldState) {
    match old.stack() {
        Some(files) => compare_with(files.findings(), findings),
        None => {
            for finding in findings.iter_mut().filter(|it| it.is_rejection()) {
                settle_age(finding, Age::New(WhyNew::BreaksRunningService));
            }
        }
    }
}

fn age_in_base(is_absent: bool) -> Age {
    if is_absent {
        Age::New(WhyNew::AbsentFromBase)
    } else {
        Age::Existing(WhyExisting::PresentInBase)
    }
}

/// Adds `consequences`, the findings about deploying a stack on top of its base, to the stack's report as new ones.
///
/// If the report already has a finding of the same rule in the same location, the more severe one is kept. On a tie,
/// that of the report stays.
pub fn add_consequences(stack: &mut StackReport, consequences: Vec<Finding>) {
    let age = Age::New(WhyNew::CausedByUpdate);
    let mut added = Vec::new();
    for mut consequence in consequences {
        let covers_consequence = |known: &&mut Finding| {
            known.is_at_place_of(&consequence) && known.severity >= consequence.severity
        };
        if let Some(known) = stack.findings.iter_mut().find(covers_consequence) {
            // The known finding now also reports what the update causes, so it is new even if the base has it.
            if consequence.origin == FindingOrigin::Change {
                known.stage.age = age;
            }
        } else {
            consequence.stage.age = age;
            added.push(consequence.listed_under(&stack.label));
        }
    }

    // A known finding in the location of an added one is milder, or it would have covered that one.
    stack.findings.retain(|known| !added.iter().any(|it| it.is_at_place_of(known)));
    // The spans stay valid, because both analyses add the same files to their sources in the same order.
    stack.findings.extend(added);
    stack.findings.sort_by(|a, b| a.place().cmp(&b.place()));
}

/// Marks findings as new although the base has them, if Docker rejects that base: this change is then the first to
/// deploy them, such as a password that the base added.
///
/// `are_added` says which findings the last deployable version lacks. Returns the highest severity of the marked ones.
pub(super) fn mark_never_deployed(
    findings: &mut [Finding],
    are_added: Vec<bool>,
    fail_on: Severity,
) -> Option<Severity> {
    let mut highest = None;
    for (finding, is_added) in findings.iter_mut().zip(are_added) {
        let came_with_base = is_added && !finding.is_new();
        // Only bring back what would have failed the check of the base, which a finding in the baseline does not.
        let fails_check = !finding.stage.listing.is_accepted && finding.severity >= fail_on;
        if came_with_base && fails_check {
            settle_age(finding, Age::New(WhyNew::NeverDeployed));
            highest = highest.max(Some(finding.severity));
        }
    }
    highest
}
