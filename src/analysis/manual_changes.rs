//! Asks the Git history about running services, if a deploy might overwrite manual changes to them.

use swarm_plan_core::plan::diff::{Diff, FieldNote, Outcome};

use crate::analysis::{JudgmentScope, PreparedDeploy, RulesToRun};
use crate::models::manual_change::{REPLICAS_PATH, ServiceHistories, candidates};
use crate::models::revert::Reverts;
use crate::rules;

/// Returns the histories of the services that might have manual changes. Searches only if the result is reported.
pub(super) fn search(
    prepared: &PreparedDeploy,
    diff: &Diff,
    reverts: &Reverts,
    scope: JudgmentScope,
) -> ServiceHistories {
    let context = &prepared.context;
    let is_reported = matches!(scope.rules, RulesToRun::All | RulesToRun::Plan)
        && rules::ABOUT_MANUAL_CHANGES.iter().any(|it| !context.request.levels.disables(it));
    let Some((swarm, history)) =
        context.request.cluster.zip(context.history).filter(|_| is_reported)
    else {
        return ServiceHistories::new();
    };

    let changed = diff.changes().filter(|it| !candidates(it, diff).is_empty());
    let services: Vec<&str> = changed.map(|it| it.name.as_str()).collect();
    if services.is_empty() {
        return ServiceHistories::new();
    }

    let mut histories = history.of_services(swarm, &services);
    // A value that `docker stack deploy` set is not a manual change, even if this clone lacks that commit.
    for (key, revert) in reverts.recent_releases() {
        let history = histories.get_mut(&diff.specs.services[key].name);
        if let Some(fields) = history.and_then(|it| it.uncommitted_fields.as_mut()) {
            fields.retain(|field| !revert.restores(|path| path == field));
        }
    }
    histories
}

/// Notes for each changed number of replicas whether the running one was set manually.
pub(super) fn note_scaling(diff: &mut Diff, histories: &ServiceHistories) {
    for change in diff.steps.iter_mut().flat_map(|it| &mut it.changes) {
        let history = histories.get(&change.name);
        let Some(uncommitted) = history.and_then(|it| it.uncommitted_fields.as_ref()) else {
            continue;
        };

        for field in &mut change.fields {
            if field.path == REPLICAS_PATH && field.outcome == Outcome::Scale {
                let note = field.note.unwrap_or(FieldNote::ScaledByHand);
                field.note = uncommitted.contains(REPLICAS_PATH).then_some(note);
            }
        }
    }
}
