//! The wording of a diff.

use swarm_plan_core::plan::diff::{
    Change, Diff, Field, FieldNote, Halt, Outcome, Reach, Remark, Retry, RetryKind, Stage,
};
use swarm_plan_core::plural::format_count;
use swarm_plan_project::deploy::relativize_path;

use crate::output::plan::resumes;
use crate::output::service_note;
use crate::output::watch::release::SHORT_DIGEST;
use crate::review::text::join_abbreviated;

/// Shortens a field name to its key in the service, or to its key under `deploy`.
pub(super) fn top_key(name: &str) -> &str {
    let from = if name.starts_with("deploy.") { "deploy.".len() } else { 0 };
    let end = name[from..].find(['.', ' ']).map_or(name.len(), |it| from + it);
    &name[..end]
}

/// Whether a change with an unknown outcome can replace tasks. The labels of a service never do.
pub(super) fn may_restart(change: &Change) -> bool {
    change.fields.is_empty() || !change.fields.iter().all(|it| it.path.starts_with("Labels["))
}

/// Returns the old and the new number of replicas, if a deploy changes it.
pub(super) fn scaling(change: &Change) -> Option<(u64, u64)> {
    let field = change.fields.iter().find(|it| it.outcome == Outcome::Scale)?;
    field.old.as_ref()?.as_u64().zip(field.new.as_ref()?.as_u64())
}

/// Returns the variables that decide whether a service restarts, or else those that decide whether it changes at all.
pub(super) fn deciding_variables(change: &Change) -> Vec<&String> {
    let of_tasks = change
        .fields
        .iter()
        .filter(|it| it.path.starts_with("TaskTemplate") || it.path.starts_with("EndpointSpec"));
    let values: String =
        of_tasks.flat_map(|it| it.old.iter().chain(&it.new)).map(ToString::to_string).collect();
    let (restarting, others): (Vec<_>, Vec<_>) =
        change.depends_on.iter().partition(|name| values.contains(&format!("${{{name}}}")));
    if restarting.is_empty() { others } else { restarting }
}

/// Returns a note such as `might restart, depending on the value of TAG`, if variables decide whether a service changes.
pub(super) fn dependency(change: &Change) -> Option<String> {
    let names: Vec<_> = deciding_variables(change);
    let effect =
        if may_restart(change) { "might restart" } else { "might change without a restart" };
    (!names.is_empty())
        .then(|| format!("{effect}, depending on the value of {}", join_abbreviated(&names)))
}

/// Returns the note on a changed field, if it has one or if its effect differs from that of the
/// `whole` object.
pub(super) fn field(field: &Field, whole: Outcome) -> Option<String> {
    if let Some(note) = &field.note {
        return Some(field_note(*note));
    }
    match field.outcome {
        Outcome::InPlace if whole == Outcome::Restart => Some("no restart".to_owned()),
        Outcome::Scale if whole != Outcome::Scale => Some("running tasks stay".to_owned()),
        Outcome::Restart if whole != Outcome::Restart => Some("restarts tasks".to_owned()),
        _ => None,
    }
}

/// Returns the sentence that explains the effect of a changed field.
fn field_note(note: FieldNote) -> String {
    let text = match note {
        FieldNote::ScaledByHand => "The new number of replicas will undo a `docker service scale`.",
        FieldNote::ReplicasUnsaid => "The file does not set `deploy.replicas`, so Docker uses 1.",
        FieldNote::Default => "Tasks will restart, although the value is the same as the default.",
        FieldNote::VolumeKept => "An existing volume keeps its driver, options and labels.",
        FieldNote::ContainerLabel => {
            "A change under `labels` restarts tasks. A change under `deploy.labels` does not."
        }
        FieldNote::BesidePlacement => "Only new tasks will get the new ports.",
        FieldNote::NewTasksOnly => "Running tasks will stay on their nodes.",
        FieldNote::Moves(1) => "1 task is on a node that does not match the new constraints.",
        FieldNote::Moves(count) => {
            return format!("{count} tasks are on nodes that do not match the new constraints.");
        }
        FieldNote::MovesUnknown => {
            "Tasks on nodes that do not match the new constraints will be replaced. Use --live to see \
             how many."
        }
        FieldNote::NetworkKept => "Docker does not update existing networks.",
        FieldNote::ObjectKept => "Docker updates only the labels of secrets and configs.",
        FieldNote::ContentUnknown => "If the content changed, the deploy will fail.",
    };
    text.to_owned()
}

/// Returns a remark on an object as a sentence, or `None` if the row or a finding already shows it. The deploy
/// `is_in_steps` if a script runs it in a safe order.
pub(super) fn note(note: &Remark, is_in_steps: bool) -> Option<String> {
    let text = match note {
        Remark::RollbackLost { image } => {
            let image = image.find('@').and_then(|at| image.get(..at + SHORT_DIGEST)).unwrap_or(image);
            format!("After this deploy, `docker service rollback` cannot go back to {image}.")
        }
        Remark::RenamedFrom { old, runs_on: true } => format!(
            "This looks like {old} with a new name. Docker does not rename services: {old} will keep \
             running."
        ),
        Remark::RenamedFrom { old, runs_on: false } if is_in_steps => {
            format!("This looks like {old} with a new name.")
        }
        Remark::RenamedFrom { old, runs_on: false } => format!(
            "This looks like {old} with a new name. Docker will remove {old} first, so it will be down \
             until the new tasks run."
        ),
        Remark::TakenOver => "It belongs to another stack, and this one will take it over.".to_owned(),
        Remark::PortFreed { port, by } if is_in_steps => {
            format!("An earlier step takes port {port} from {by}.")
        }
        Remark::PortFreed { port, by } => format!(
            "{by} uses port {port} until a moment after this deploy updates it. Docker updates services \
             in random order, so the deploy might fail."
        ),
        Remark::PassedOver { field, docker } => {
            format!("`{field}` needs Docker {docker}. This swarm is older and ignores it.")
        }
        Remark::PortSwapped { port, by } => format!(
            "{by} uses port {port} and also needs a port of this service. Docker updates one of them \
             first, and Swarm will reject that update."
        ),
        Remark::WasPaused => "Its last update was paused. This deploy will start a new one.".to_owned(),
        Remark::Resumes { tasks } => resumes(None, Some(*tasks as usize)),
        Remark::MayResume => resumes(None, None),
        Remark::Stays { tasks: 1 } => "1 task already has this version and will not restart.".to_owned(),
        Remark::Stays { tasks } => format!("{tasks} tasks already have this version and will not restart."),
        Remark::NotRunning { running, tasks, error } => {
            service_note::missing_tasks(*running, *tasks, error.as_deref())
        }
        Remark::Unseen => "The swarm did not show whether it exists.".to_owned(),
        Remark::UnseenNetwork => {
            "The swarm did not show its networks. Services might also join other networks than before."
                .to_owned()
        }
        Remark::SameContent { name } => format!(
            "{name} has the same content. If a tool gives it this name during the deploy, set \
             `object-names` in swarm-plan.toml."
        ),
        Remark::UsedBy { services } => format!("used by {}", join_abbreviated(services)),
        // The effect in the row mentions the next run and the removal of the stack. The rule `image-overwritten` reports
        // the lost digest, and `service-not-running` a version that was undone by hand.
        Remark::RunsAgain
        | Remark::RemovedFirst
        | Remark::WithoutDigest
        | Remark::Retry(Retry {
            kind: RetryKind::RolledBackByHand | RetryKind::ReplacedByHand,
            ..
        }) => return None,
        Remark::StopsLastWorkingTask => {
            "The last working task can stop, so the service might be down if this version fails too.".to_owned()
        }
        Remark::Unpinned => {
            "Without the digest, tasks will restart if the tag points to another image.".to_owned()
        }
        Remark::GlobalTasks { started, stopped } => {
            let tasks = |number: u64, verb: &str| {
                (number > 0).then(|| format!("{} will {verb}", format_count(number, "task")))
            };
            let parts: Vec<String> =
                tasks(*started, "start").into_iter().chain(tasks(*stopped, "stop")).collect();
            format!("With the new constraints, {}.", parts.join(" and "))
        }
        Remark::GlobalTasksUnknown => {
            "Tasks will start and stop on the nodes that the new constraints add and remove."
                .to_owned()
        }
        Remark::HostPortMoves(moved) => service_note::host_port_move(moved, "will move"),
        Remark::NoNode => {
            "No available node matches its constraints, so no task will run.".to_owned()
        }
        Remark::RolledBack => {
            "Its last update was rolled back. Check that this is not the same version.".to_owned()
        }
        // The deploy starts a version that has failed before.
        Remark::Retry(Retry { error, kind }) => {
            let error = if error.is_empty() { "its task exited with 0" } else { error };
            match kind {
                RetryKind::RolledBack => format!("Swarm rolled this version back before: {error}"),
                _ => format!("This version has failed: {error}"),
            }
        }
        Remark::RollbackOfKeysLost { keys } => format!(
            "After this deploy, `docker service rollback` cannot restore the previous {}.",
            join_abbreviated(keys)
        ),
    };
    Some(text)
}

/// Strips the prefixes from Docker's error, which only repeat the object's name, and shortens the
/// path of a file in the repository.
pub(super) fn docker(message: &str) -> String {
    if let Some((path, why)) = message.strip_prefix("open ").and_then(|it| it.rsplit_once(": ")) {
        return format!("open {}: {why}", relativize_path(path.into()).display());
    }
    let starts = ["desc = ", "Error response from daemon: "];
    let reason = starts.iter().find_map(|it| message.split_once(it)).map(|(_, reason)| reason);
    // Without a running swarm, the service's ID is a placeholder.
    reason.unwrap_or(message).replace(" (<service-id>)", "")
}

/// Returns the JSON value for how much of a step is carried out.
pub(super) fn reach(reach: Reach) -> &'static str {
    match reach {
        Reach::All => "all",
        Reach::Part => "part",
        Reach::Not => "none",
    }
}

/// Returns the names of the objects with one of some outcomes in the wanted steps.
fn names_with(diff: &Diff, outcomes: &[Outcome], is_wanted: impl Fn(Stage) -> bool) -> Vec<String> {
    let steps = diff.steps.iter().filter(|it| is_wanted(it.stage));
    let changes = steps.flat_map(|it| &it.changes);
    changes.filter(|it| outcomes.contains(&it.outcome)).map(|it| it.name.clone()).collect()
}

/// Returns sentences about what a failing deploy has already changed, or might have changed, when it stops at `halt`.
/// Docker works in stages, such as networks and then services, and does not undo the earlier ones.
pub(super) fn changed_before(diff: &Diff, halt: Halt) -> Vec<String> {
    let mut lines = Vec::new();
    for (what, outcome) in
        [("removed", Outcome::Delete), ("created", Outcome::Create), ("updated", Outcome::InPlace)]
    {
        let names = names_with(diff, &[outcome], |stage| stage < halt.stage);
        if !names.is_empty() {
            lines.push(format!("{} will already be {what}.", join_abbreviated(&names)));
        }
    }

    let updates = [Outcome::Create, Outcome::InPlace, Outcome::Scale, Outcome::Restart];
    // `halt.before` means that the deploy fails before it changes anything in that stage.
    let in_same_step = names_with(diff, &updates, |stage| stage == halt.stage && !halt.before);
    if !in_same_step.is_empty() {
        let names = join_abbreviated(&in_same_step);
        let step = halt.stage.word();
        lines.push(format!(
            "Docker deploys the {step} in random order, so {names} might already be updated."
        ));
    }
    lines
}

/// Returns sentences that explain what has and has not been changed when the deploy stops.
pub(super) fn halt(diff: &Diff, halt: Halt) -> Vec<String> {
    let changed = changed_before(diff, halt);
    if changed.is_empty() {
        return vec!["The deploy will stop before it changes anything in this stack.".to_owned()];
    }

    let stop = if halt.stage < Stage::Services {
        "The deploy will stop before it updates any service."
    } else {
        "The deploy will stop while it updates the services."
    };
    [stop.to_owned()].into_iter().chain(changed).collect()
}

#[cfg(test)]
mod tests {
    use super::docker;

    #[test]
    fn strips_the_prefixes_of_docker_errors() {
        let words = "failed to update config a: Error response from daemon: rpc error: code = \
                     InvalidArgument desc = only updates to Labels are allowed";
        assert_eq!(docker(words), "only updates to Labels are allowed");
        assert_eq!(docker("failed: Error response from daemon: no"), "no");
        assert_eq!(docker("open a: no such file"), "open a: no such file");
    }
}
