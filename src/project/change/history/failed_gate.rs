//! Repeats in CI the findings of earlier commits that failed it. They are still on the branch, so the deploy after the
//! next successful job would apply them.

use std::collections::BTreeMap;

use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::change::history::assumed_base::conditional_warning;
use crate::change::history::rejected::Acceptance;
use crate::change::history::timeline::{
    BASE, FailureFilter, FailureKey, MAX_VERSIONS, NEW, Position, VersionTimeline,
};
use crate::change::read::OrLog;
use crate::change::{StackImpact, age};
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::disk::history::MAX_LOOK_BACK;

/// The number of commits for which a finding is repeated. The rest of the listed history shows whether the failing
/// commit was itself a revert.
const MAX_AGE: usize = MAX_LOOK_BACK - MAX_VERSIONS;

impl StackImpact {
    /// Makes this change responsible for the problems of earlier commits that were probably never deployed, because
    /// Docker rejects them or because they failed CI at the severity `fail_on`. Reverted and accepted problems are left out.
    ///
    /// If there are such problems, marks the stack as touched and returns their highest severity.
    pub fn add_undeployed_findings(
        &mut self,
        new: &StackDeploy,
        workspace: &Workspace,
        fail_on: Severity,
    ) -> Option<Severity> {
        let history = self.history.clone()?;
        let new = new
            .clone()
            .read_from(workspace)
            .or_log("earlier commits that failed CI are not searched")?;
        // Even with `--fail-on info`, an info-level finding is not worth repeating.
        let filter = FailureFilter::from_level(fail_on.max(Severity::Warning));
        let mut timeline = VersionTimeline::new(&new, &history, filter)?;

        // The history only gives a guess at what runs, which a real swarm makes needless. If Docker rejects the new
        // files, this change deploys none of the earlier problems.
        let knows_what_is_deployed = new.context().running().is_some();
        let deploys_nothing = timeline[NEW].acceptance() == Acceptance::Rejected;
        if knows_what_is_deployed || deploys_nothing {
            return None;
        }

        // If Docker rejects the base, this change is the first to deploy what the base added, such as a password.
        let mut highest_severity = None;
        let is_base_rejected = timeline[BASE].acceptance() == Acceptance::Rejected;
        if is_base_rejected
            && let Some(are_added) = timeline.added_since_deployable(&new, &self.findings)
        {
            highest_severity = age::mark_never_deployed(&mut self.findings, are_added, fail_on);
        }

        // If CI blocked an earlier update, such as PostgreSQL 16 to 17, this change would deploy that update too.
        for warning in repeated_warnings(&mut timeline) {
            highest_severity = highest_severity.max(Some(warning.severity));
            self.findings.push(warning.listed_under(&new.deploy.label()));
        }

        self.is_touched |= highest_severity.is_some();
        highest_severity
    }
}

/// Returns a warning for each problem for which a recent commit would have failed CI, and that is still in the files,
/// because the next deploy would apply it. The team might have deployed that commit manually, so it is no error.
fn repeated_warnings(timeline: &mut VersionTimeline) -> Vec<Finding> {
    let mut warnings = Vec::new();
    for (failure, origin) in unresolved_failures(timeline) {
        let commit = &timeline.commit_replacing(origin.first_with.older()).commit;
        let condition = format!("commit {commit:.8} fails this check; if it is not deployed yet");

        // Judge today's files on top of the last version without the failure, so that the warning points into them.
        let findings = timeline.reportable_transition(origin.last_without).failures;
        for (_, finding) in findings.iter().filter(|(key, _)| *key == failure) {
            let mut warning = conditional_warning(finding, &condition);
            // If a change can have this effect on purpose, `conditional_warning` has already offered an ignore comment.
            // For any other failure, the help has to.
            if finding.can_be_planned() {
                warning.help("revert that change, unless it is already deployed");
            } else {
                warning.help(format!(
                    "revert that change\n\
                     or, if it is already deployed, add `# swarm-plan: ignore[{}] REASON` \
                     above this line",
                    finding.name_in_comment()
                ));
            }
            warnings.push(warning);
        }
    }
    warnings
}

/// The two versions between which a failure first appears.
struct FailureOrigin {
    last_without: Position,
    first_with: Position,
}

/// Returns the failures of earlier commits that every later version still has, such as an upgrade of PostgreSQL that
/// failed CI and is still in the file.
fn unresolved_failures(timeline: &mut VersionTimeline) -> BTreeMap<FailureKey, FailureOrigin> {
    let mut unresolved = BTreeMap::new();
    let Some(mut newer) = timeline.previous(NEW) else { return unresolved };

    // Walk back through pairs of consecutive versions, up to a limit on the number of versions and of commits.
    while newer.is_within_reach_of(NEW)
        && let Some(older) = timeline.previous(newer)
        && timeline[older].age <= MAX_AGE
    {
        for (failure, _) in timeline.transition(older, newer).failures.clone() {
            // A commit that only reverts a failed one seems to fail too, but restores what runs.
            if timeline.all_fail_after(older, NEW, &failure)
                && timeline.revert_target(newer, &failure).is_none()
            {
                let origin = FailureOrigin { last_without: older, first_with: newer };
                unresolved.entry(failure).or_insert(origin);
            }
        }
        newer = older;
    }
    unresolved
}
