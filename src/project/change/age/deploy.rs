//! Sets the ages of the findings that `diff` gets from judging the deploy of one stack.

use std::borrow::Cow;

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::outcome::starts_tasks;
use swarm_plan_lint::analysis::{self, DeployAnalysis, PreparedDeploy};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::age::{Age, WhyExisting};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_lint::rules::framework::rule::Group;
use swarm_plan_lint::rules::framework::suppression::Silenced;

use crate::change::age::running::SwarmEdits;
use crate::change::age::{age_in_base, compare_with, mark_existing, settle_age};
use crate::change::history::FixedRejection;
use crate::change::old_state::{OldStack, OldState};
use crate::deploy::DeployInputs;

/// Marks each finding in the `outcome` of a deploy as new or existing, compared with the `old` state. This decides what
/// `diff` blames on the change. Findings below the severity `least` need not be compared.
///
/// If `old` comes from stack files, a finding is new unless those files have it too. A running swarm has no files, so
/// the ages follow from what the deploy would edit in it.
pub(in crate::change) fn set_ages(
    outcome: &mut DeployAnalysis,
    old: &OldState,
    prepared: &PreparedDeploy,
    sources: &Sources,
    inputs: &DeployInputs,
    least: Severity,
) {
    // Without a diff, as when Docker refuses the files, the findings keep the ages that they have.
    let DeployAnalysis { diff: Some(diff), report, .. } = outcome else { return };
    let findings = &mut report.findings;
    // With a Git revision, `impact` has this stack's findings from a check of the whole repository. Only that knows
    // whether another stack needs an ignore comment, so its new `unused-ignore` findings are adopted below in place of
    // these.
    if old.impact().is_some() {
        findings.retain(|it| it.rule != swarm_plan_lint::rules::id::UNUSED_IGNORE);
    }

    if let OldState::Swarm(swarm) = old {
        let edits_in = |diff| SwarmEdits::new(diff, sources, inputs, &swarm.real.configs);
        // If the deploy reverts the last one, also compare with the swarm before that, whose problems are not new.
        let reverts = report.change.as_ref().map(|it| &it.running.reverts);
        let earlier_swarm =
            reverts.and_then(|it| it.swarm_before_last_deploy(diff, &prepared.stack));
        let earlier_diff = earlier_swarm.as_ref().map(|it| prepared.compare_with(it));
        set_ages_from_edits(
            findings,
            &edits_in(diff),
            earlier_diff.as_ref().map(edits_in).as_ref(),
            least,
        );
    } else if let Some(old_files) = old.stack() {
        // `diff` must agree with `check --new`, so start from the ages that `check` has decided.
        let check_findings = findings_of_check(old, old_files, inputs);
        let mut decided: Vec<&Finding> = check_findings.iter().map(Cow::as_ref).collect();
        // The deploy can have findings that `check` lacks, such as those of the simulation. Look for those in the old
        // files. Then carry over the new findings of `check`, which the deploy may lack or not have marked.
        compare_remaining(findings, &decided, old_files, least);
        // `check` places all tasks from scratch, so it may find no room for a task that Swarm would leave running.
        decided.retain(|it| !evicts_running_task(it, findings, diff));
        adopt_new_findings(findings, &decided, &report.silenced);
    }
}

/// Marks the `findings` of a deploy to a running swarm as new or existing, by the `edits` that it makes there. Those
/// that stay below the severity `least` are skipped.
///
/// If the deploy undoes the last one, `since_earlier` has its edits since the state before that. A finding that comes
/// back with that state is not new. The exception is the group `References`, which has the rules about calls to other
/// services: that state is rebuilt from the running services, so it lacks any that were removed since.
fn set_ages_from_edits(
    findings: &mut [Finding],
    edits: &SwarmEdits,
    since_earlier: Option<&SwarmEdits>,
    least: Severity,
) {
    let comes_back = |finding: &Finding| {
        since_earlier.is_some_and(|it| matches!(it.age_of(finding), Age::Existing(_)))
            && rules::definition(finding.rule).group != Group::References
    };
    let age_of = |finding: &Finding| match edits.age_of(finding) {
        Age::New(_) if comes_back(finding) => Age::Existing(WhyExisting::PresentBeforeLastDeploy),
        age => age,
    };

    // `highest_level` is the severity that a finding gets if it turns out to be new.
    for finding in findings.iter_mut().filter(|it| it.highest_level() >= least) {
        // One finding can join several locations. If one of them is new, make that the main one.
        finding.lead_with(|part| matches!(age_of(part), Age::New(_)));
        // A finding of a rule about changes is new from the start, and stays so.
        let age = if finding.is_new() { finding.stage.age } else { age_of(finding) };
        settle_age(finding, age);
    }
}

/// Returns the findings that `check` has for the new files, each marked as new or existing. `old_files` are the stack
/// files of the `old` state.
///
/// If that state is a revision, the comparison of the repository has already found them. For `diff old.yml new.yml`,
/// they are computed here, and only if there is an inventory.
fn findings_of_check<'a>(
    old: &'a OldState,
    old_files: &OldStack,
    inputs: &DeployInputs,
) -> Vec<Cow<'a, Finding>> {
    let Some(impact) = old.impact() else {
        return findings_on_listed_nodes(inputs, old_files).into_iter().map(Cow::Owned).collect();
    };

    let findings = impact.findings.iter();
    // If `diff` has replaced a revision that Docker rejects with the last version that could have been deployed, the
    // ages have to be corrected.
    let replaces_rejected_base =
        matches!(old.fixed_rejection(), Some(FixedRejection::ComparedWith(_)));
    if replaces_rejected_base {
        compared_with_deployable(findings, old_files).into_iter().map(Cow::Owned).collect()
    } else {
        findings.map(Cow::Borrowed).collect()
    }
}

/// Returns the `findings` of `check` with their ages relative to the last `deployable` version of a stack.
///
/// `check` has compared them with a base that Docker rejects, and so was never deployed. A finding that is missing
/// there is not new if the deployable version has it.
fn compared_with_deployable<'a>(
    findings: impl Iterator<Item = &'a Finding>,
    deployable: &OldStack,
) -> Vec<Finding> {
    let mut findings: Vec<_> = findings.cloned().collect();
    // Checking the old files is slow, and can only turn new findings into existing ones.
    if findings.iter().any(Finding::is_new) {
        let are_absent = deployable.findings().locate_new(&mut findings);
        for (finding, is_absent) in findings.iter_mut().zip(are_absent) {
            // The old files can have a finding about their own `State`, but not one about what this update does.
            if !is_absent && finding.origin == FindingOrigin::State {
                mark_existing(finding, WhyExisting::PresentInBase);
            }
        }
    }
    findings
}

/// Whether a finding of `check` takes the room of a service whose tasks the deploy leaves alone, so that the
/// `deploy_findings` lack it. `check` schedules all tasks from scratch, but Swarm never evicts a running task.
fn evicts_running_task(finding: &Finding, deploy_findings: &[Finding], diff: &Diff) -> bool {
    finding.rule == rules::id::UNPLACEABLE_TASK
        && !deploy_findings.iter().any(|it| it.is_at_place_of(finding))
        && diff.changes().any(|it| {
            it.object == Object::Service && it.key == finding.service && !starts_tasks(it)
        })
}

/// Returns the findings of `check` with their ages, if there is an inventory. A comparison starts from the tasks of the
/// `old` files, so it misses what only applies to the listed services, or to a first deploy.
fn findings_on_listed_nodes(inputs: &DeployInputs, old: &OldStack) -> Vec<Finding> {
    if inputs.cluster.is_none() || inputs.in_editor {
        return Vec::new();
    }

    let analyzed =
        analysis::findings_of(vec![(&mut inputs.sources.clone(), inputs.context())]).pop();
    let mut findings = analyzed.unwrap_or_default().report.findings;
    compare_with(old.findings(), &mut findings);
    findings
}

/// Marks the `findings` of a deploy as new or existing by looking for them in the `old` files. It skips those that
/// `check` has already `decided`. For example, `check` does not report a finding that depends on the tasks that already
/// run, and `diff old.yml new.yml` without an inventory has no decided findings at all.
fn compare_remaining(
    findings: &mut [Finding],
    decided: &[&Finding],
    old: &OldStack,
    least: Severity,
) {
    let decided: FxHashSet<_> = decided.iter().map(|it| (it.rule, it.span)).collect();
    let needs_comparison = |finding: &Finding| {
        // A finding about the update or the restart itself cannot be found in the old files alone.
        let is_about_update =
            matches!(finding.origin, FindingOrigin::Change | FindingOrigin::Restart);
        !is_about_update && !decided.contains(&(finding.rule, finding.span))
    };
    // Checking the old files is slow, and usually unnecessary.
    if !findings.iter().any(|it| it.highest_level() >= least && needs_comparison(it)) {
        return;
    }

    let are_absent = old.findings().locate_new(findings);
    for (finding, is_absent) in findings.iter_mut().zip(are_absent) {
        if needs_comparison(finding) {
            settle_age(finding, age_in_base(is_absent));
        }
    }
}

/// Makes sure that each new one of the `decided` findings is among `findings`, and is marked as new there.
///
/// `decided` comes from checking the files, and `findings` from judging the deploy after the old state. The two can
/// differ, but `diff` must not miss a problem that `check --new` reports, or give it a lower severity.
fn adopt_new_findings(findings: &mut Vec<Finding>, decided: &[&Finding], silenced: &[Silenced]) {
    for &new_finding in decided.iter().filter(|it| it.is_new()) {
        // A finding about the change can report the same problem more precisely, even if a comment has `silenced` it.
        let has_more_specific = findings
            .iter()
            .any(|it| it.origin == FindingOrigin::Change && new_finding.is_covered_by(it))
            || silenced.iter().any(|it| new_finding.is_covered_by_silenced(&it.finding));
        if has_more_specific {
            continue;
        }

        // Among identical findings, take one that has not been marked yet.
        let is_same = |it: &&mut Finding| {
            it.is_at_place_of(new_finding) && it.subjects == new_finding.subjects
        };
        match findings.iter_mut().filter(is_same).min_by_key(|it| it.is_new()) {
            // Keep the finding of the deploy unless it is milder, but take over what the comparison of the files has
            // found.
            Some(same) if same.highest_level() >= new_finding.severity => {
                settle_age(same, new_finding.stage.age);
                same.stage.outages.clone_from(&new_finding.stage.outages);
                same.stage.effects.clone_from(&new_finding.stage.effects);
            }
            Some(milder) => milder.clone_from(new_finding),
            None => findings.push(new_finding.clone()),
        }
    }
}
