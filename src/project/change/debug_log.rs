//! Explains the result of a comparison in the debug log.
//!
//! The log has paths, commits, rule IDs, keys and our own words, but no values. A stack is identified by its files,
//! because its name can come from a variable.

use std::fmt::Display;
use std::sync::Arc;

use log::{Level, debug, log_enabled};
use swarm_plan_core::plan::diff::{Diff, Outcome};
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::DeployAnalysis;
use swarm_plan_lint::analysis::debug_log::rule_and_location;
use swarm_plan_lint::analysis::outcome::{DeployStatus, status_of_deploy};
use swarm_plan_lint::rules::framework::age::Age;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::change::{ChangeProximity, RepositoryChange};
use crate::deploy::report::RepositoryReport;
use crate::deploy::{StackDeploy, relativize_path};
use crate::repository::disk::revision::Revision;

/// Logs a statement about one stack.
pub(super) fn stack(deploy: &StackDeploy, statement: impl Display) {
    debug!("stack {}: {statement}", files_of(deploy));
}

fn files_of(deploy: &StackDeploy) -> String {
    let files: Vec<_> = deploy
        .source
        .files
        .iter()
        .map(|file| relativize_path(file.clone()).display().to_string())
        .collect();
    files.join(" + ")
}

/// Logs what the change is compared with.
pub(super) fn bases(revisions: &[Arc<Revision>]) {
    if revisions.is_empty() {
        debug!("there is no base, so all findings count as new");
    }
    for (index, revision) in revisions.iter().enumerate() {
        let role = if index == 0 { "the base" } else { "another base of this merge" };
        match revision.commit() {
            Some(commit) => debug!("{role} is commit {commit:.8}"),
            None => debug!("{role} is not a commit, but a directory or the index"),
        }
    }
}

/// Logs how the change affects each of `today`'s stacks, which stacks are removed, and which findings belong to no stack.
pub(super) fn relations(change: &RepositoryChange, today: &[StackDeploy]) {
    if !log_enabled!(Level::Debug) {
        return;
    }

    for (index, (deploy, relation)) in today.iter().zip(&change.relations).enumerate() {
        let is_added = change.bases.first().is_some_and(|base| base.version(index).is_none());
        let statement = match relation {
            ChangeProximity::Unaffected => "the change does not affect it",
            ChangeProximity::Bystander => {
                "it is unchanged, but the rest of the change could affect it"
            }
            ChangeProximity::Reconfigured => {
                "it is unchanged, except for its settings, nodes or script"
            }
            ChangeProximity::Touched if is_added => "the base does not have it",
            ChangeProximity::Touched => "its files or its deploy command have changed",
            ChangeProximity::CountsInFull => "all of its findings count",
        };
        stack(deploy, statement);
    }
    for (deploy, _) in change.removed() {
        stack(deploy, "only the base has it");
    }
    for loose in &change.loose {
        for finding in &loose.report.findings {
            debug!(
                "{} is new, and belongs to no current stack",
                rule_and_location(finding, &loose.report.sources)
            );
        }
    }
}

/// Logs why each finding is new or not, except for existing ones at the info level.
pub(super) fn ages(report: &RepositoryReport) {
    if !log_enabled!(Level::Debug) {
        return;
    }
    for stack in &report.stacks {
        for finding in
            stack.findings.iter().filter(|it| it.is_new() || it.severity > Severity::Info)
        {
            let only_info =
                if finding.severity == Severity::Info { "; it is only info" } else { "" };
            debug!(
                "{} is {}{only_info}",
                rule_and_location(finding, &stack.sources),
                age_of(finding)
            );
        }
    }
}

fn age_of(finding: &Finding) -> String {
    match finding.stage.age {
        Age::New(reason) => format!("new, because {}", reason.explanation()),
        Age::Existing(reason) => format!("not new, because {}", reason.explanation()),
    }
}

/// Logs the findings that are only warnings, because the base might not be what runs.
pub(super) fn uncertain_base(warnings: &[Finding], sources: &Sources) {
    for warning in warnings {
        debug!(
            "{} is only a warning, because the base might never have been deployed in full",
            rule_and_location(warning, sources)
        );
    }
}

/// Logs what the deploy of a stack changes, and which findings decide its status.
pub(super) fn deploy_outcome(deploy: &StackDeploy, outcome: &DeployAnalysis, sources: &Sources) {
    if !log_enabled!(Level::Debug) {
        return;
    }
    if let Some(diff) = &outcome.diff {
        changed_objects(deploy, diff);
    }

    let status_findings = outcome.status_findings();
    for status_finding in &status_findings {
        let finding = rule_and_location(status_finding.finding, sources);
        let status = status_finding.status.symbol();
        let age = age_of(status_finding.finding);
        stack(deploy, format!("{finding} gives the status {status}; it is {age}"));
    }

    // Docker can stop, or a task can lack a node, even if the rule that would report it is turned off.
    let no_findings = [];
    let status_without_findings =
        status_of_deploy(outcome.diff.as_ref(), outcome.plan.as_ref(), no_findings);
    if status_without_findings == DeployStatus::Fails {
        stack(deploy, "the status is ✗, because Docker will stop or a task cannot run");
    } else if status_findings.is_empty() {
        stack(deploy, "the status is ✓, because no finding affects this deploy");
    }
}

/// Logs the key of each changed object, and the top-level settings in which it differs.
fn changed_objects(deploy: &StackDeploy, diff: &Diff) {
    // Outcomes are ordered, so this skips the objects that stay the same or whose change Docker ignores.
    for change in diff.changes().filter(|it| it.outcome > Outcome::Ignored) {
        // Log only the first word of a field's name, such as `labels`. The rest, such as a label's key, can contain
        // the value of a variable, which the log must not show.
        let is_separator = |character: char| !character.is_alphabetic() && character != '_';
        let mut settings: Vec<_> = change
            .fields
            .iter()
            .filter_map(|field| field.name.split(is_separator).next())
            .collect();
        settings.dedup();

        let key = change.key.as_deref().unwrap_or("(name not logged)");
        stack(
            deploy,
            format!(
                "{:?} {key} has the outcome {:?}; changed settings: [{}]",
                change.object,
                change.outcome,
                settings.join(", ")
            ),
        );
    }
}
