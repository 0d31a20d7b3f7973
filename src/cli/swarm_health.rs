//! Finds the problems that comparing specs cannot show: services that are down, updates that have not
//! finished, and services outside any stack.

use swarm_plan_core::cluster::running::{
    DeployedState, RunningService, RunningTask, Shortfall, lost_managers, lost_workers,
};
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::cluster::{TaskError, UpdateState};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::{SuggestedAction, Workload, force_restart_advice};

use crate::output::{masked_task_error, missing_tasks};

/// Returns the problems of running services that comparing specs cannot show, each as the service's name and a
/// phrase.
///
/// A service can belong to no stack, lack tasks, have a task that may stay pending forever, or have an unfinished
/// update. It appears once for each problem.
pub(super) fn troubles(
    swarm: &SwarmSelection,
    running: &DeployedState,
    shared_paths: &SharedPaths,
) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for (name, service) in &running.services {
        if !service.spec.labels.contains_key(NAMESPACE_LABEL) {
            found.push((
                name.clone(),
                "was created by hand, and is not in any stack file".to_owned(),
            ));
        }

        let shortfall = service.shortfall_among(None, Some(running));
        found
            .extend(shortfall.map(|it| (name.clone(), missing(swarm, service, &it, shared_paths))));

        // Swarm may stop trying to place a task that was pending when its service was deployed again. A forced update
        // replaces that task.
        if service.tasks.iter().flat_map(|it| &it.all).any(RunningTask::may_be_forgotten) {
            let restart = SuggestedCommand::restart_service(swarm, name);
            found.push((
                name.clone(),
                SuggestedAction::Restart(Workload::of_spec(&service.spec, shared_paths))
                    .sentence_with_caveats(format!(
                        "once a node can take its task, run `{restart}`"
                    )),
            ));
        }

        found.extend(unfinished_update(service).map(|it| (name.clone(), it)));
    }
    found
}

/// Like [`troubles`], for the managers that are down.
pub(super) fn of_managers(snapshot: &Snapshot) -> impl Iterator<Item = (String, String)> {
    let lost = lost_managers(snapshot.nodes.as_deref().unwrap_or_default());
    lost.into_iter().map(|it| (it, "this manager is down".to_owned()))
}

/// Returns the host names of the workers that are down.
pub(super) fn of_workers(snapshot: &Snapshot) -> Vec<String> {
    lost_workers(snapshot.nodes.as_deref().unwrap_or_default())
}

/// Says how many tasks of a service run, and why the others do not, if that is known. If Swarm will not start them
/// again by itself, the text also has the command that does.
pub(super) fn missing(
    swarm: &SwarmSelection,
    service: &RunningService,
    shortfall: &Shortfall,
    shared_paths: &SharedPaths,
) -> String {
    let error = shortfall.error.as_deref().map(masked_task_error);
    let text = missing_tasks(shortfall.running, shortfall.desired, error.as_deref());
    // A task has failed, and the restart policy allows no further attempt.
    if shortfall.is_given_up {
        return format!("{text}; {}", force_restart_advice(swarm, &service.spec, shared_paths));
    }
    if !shortfall.has_ended {
        return text;
    }

    // A server has exited with 0, and its restart policy, such as `on-failure`, does not replace it.
    SuggestedAction::Restart(Workload::of_spec(&service.spec, shared_paths)).sentence_with_caveats(
        format!(
            "{text}; run `{}`, and use `condition: any`",
            SuggestedCommand::restart_service(swarm, &service.spec.name)
        ),
    )
}

/// Describes an update or a rollback of a `service` that is still running or paused, so that its tasks may differ from
/// its spec. Returns `None` if there is none.
fn unfinished_update(service: &RunningService) -> Option<String> {
    let state = match service.update {
        UpdateState::Updating => "its update has not finished",
        UpdateState::Paused => "its update is paused",
        UpdateState::RollbackStarted => "its rollback has not finished",
        UpdateState::RollbackPaused => "its rollback is paused",
        // Another deploy clears the state of an update that hangs, and then only the outdated tasks show it.
        _ if service.is_half_updated() => "its update has not finished",
        _ => return None,
    };

    let tasks = || service.tasks.iter().flat_map(|it| &it.all);
    let old = service.outdated_tasks().filter(|it| it.is_up()).count();
    let versions =
        (old > 0).then(|| format!(", with {} of another version", format_count(old, "task")));
    // The error of a task that should run, such as `no suitable node`, says what holds up the update.
    let waiting = tasks().find(|it| it.is_wanted() && it.error() != TaskError::None);
    let reason = waiting.map(|it| format!(": {}", masked_task_error(&it.error().to_string())));
    Some(format!("{state}{}{}", versions.unwrap_or_default(), reason.unwrap_or_default()))
}
