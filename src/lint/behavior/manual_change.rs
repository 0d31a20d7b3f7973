//! Decides which fields of a running service were changed manually, as with `docker service update`.

use serde_json::Value;
use swarm_plan_core::cluster::running::{RunningService, VersionState};
use swarm_plan_core::image::build::tag_of;
use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::diff::{Change, Diff, Field, FieldNote, Object, Outcome};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;

use crate::behavior::running_commit::ServiceHistories;

/// The API path of a service's image.
pub const IMAGE_PATH: &str = "TaskTemplate.ContainerSpec.Image";

/// The API path of a service's number of replicas.
pub(crate) const REPLICAS_PATH: &str = "Mode.Replicated.Replicas";

/// Returns the fields of a service in which a deploy overwrites a manual change, as from `docker service update`.
pub fn overwritten<'a>(
    change: &'a Change,
    diff: &Diff,
    histories: &ServiceHistories,
) -> Vec<&'a Field> {
    let history = histories.get(&change.name);
    let uncommitted = history.and_then(|it| it.uncommitted_fields.as_ref());

    let mut fields = candidates(change, diff);
    fields.retain(|field| {
        // Assume that a running value which the commits don't explain was set by hand. The Git history answers that
        // separately for the image, and gives `None` if it cannot tell.
        let by_history = if field.path == IMAGE_PATH {
            history.and_then(|it| it.has_image).map(|is_committed| !is_committed)
        } else {
            uncommitted.map(|it| it.contains(&field.path))
        };
        by_history.unwrap_or_else(|| is_manual_without_history(field, change, diff))
    });
    fields
}

/// Whether a deploy overwrites a manual change to the service with this `key`.
pub fn has_overwritten(key: &str, diff: &Diff, histories: &ServiceHistories) -> bool {
    let mut changes = diff.changes().filter(|it| it.key.as_deref() == Some(key));
    changes.any(|it| !overwritten(it, diff, histories).is_empty())
}

/// Returns the fields of a running service that a deploy overwrites, and that someone may have set by hand, as with
/// `docker service update`.
pub fn candidates<'a>(change: &'a Change, diff: &Diff) -> Vec<&'a Field> {
    // An old state that is derived from earlier stack files has no manual changes.
    let is_of_real_service = diff.running.is_real_swarm() && change.object == Object::Service;
    let Some(service) = diff.running.service(&change.name).filter(|_| is_of_real_service) else {
        return Vec::new();
    };

    let is_overwritten = |field: &Field| match field.outcome {
        Outcome::InPlace | Outcome::Scale | Outcome::Restart => true,
        // With this note, the field certainly changes. It is only unknown whether tasks must move to other nodes.
        Outcome::Unknown => field.note == Some(FieldNote::MovesUnknown),
        _ => false,
    };
    let mut fields: Vec<_> =
        change.fields.iter().filter(|it| is_overwritten(it) && is_setting(it)).collect();
    // An image that the last deploy has set is no manual change, and one that this deploy sets again isn't lost.
    fields.retain(|it| it.path != IMAGE_PATH || replaces_updated_image(it, service));

    // Overwriting a hotfix that crashes loses nothing, and the deploy that replaces it must not be blocked.
    if !fields.is_empty() && service.versions().current() == VersionState::Failed {
        fields.clear();
    }
    fields
}

/// Whether a difference is one that a person chose. `docker service update` also sorts lists, fills in defaults and
/// empty sections, and sets the platforms of the image.
pub fn is_setting(field: &Field) -> bool {
    let is_empty = |it: &Value| it.as_object().is_some_and(serde_json::Map::is_empty);
    let is_side_effect = field.is_order
        || field.note == Some(FieldNote::Default)
        || is_filled_in_by_cli(field)
        || field.path.starts_with("TaskTemplate.Placement.Platforms")
        || field.path == "TaskTemplate.ForceUpdate"
        || field.old.iter().chain(&field.new).any(is_empty);
    !is_side_effect
}

/// Whether a field only loses a default. If a service lacks a section, an option such as `--update-parallelism` creates
/// it with all of Docker's defaults.
fn is_filled_in_by_cli(field: &Field) -> bool {
    const FIVE_SECONDS: i64 = 5_000_000_000;

    let (Some(old), None) = (&field.old, &field.new) else { return false };
    match field.path.as_str() {
        "UpdateConfig.Monitor" | "RollbackConfig.Monitor" | "TaskTemplate.RestartPolicy.Delay" => {
            old == FIVE_SECONDS
        }
        "UpdateConfig.Parallelism" | "RollbackConfig.Parallelism" => old == 1,
        "UpdateConfig.FailureAction" | "RollbackConfig.FailureAction" => old == "pause",
        "UpdateConfig.Order" | "RollbackConfig.Order" => old == "stop-first",
        "UpdateConfig.MaxFailureRatio" | "RollbackConfig.MaxFailureRatio" => old == 0.0,
        "TaskTemplate.RestartPolicy.Condition" => old == "any",
        _ => false,
    }
}

/// Whether the running image is neither the new one nor that of the last deploy, which Docker records in a label.
fn replaces_updated_image(field: &Field, service: &RunningService) -> bool {
    let running = &service.spec.task_template.container_spec.image;
    let deployed = service.spec.labels.get(IMAGE_LABEL).map(String::as_str);
    let new = field.new.as_ref().and_then(Value::as_str);
    [deployed, new].into_iter().all(|it| it.is_some_and(|image| !is_same_image(image, running)))
}

/// Whether the stack file and the swarm alone show that a field was changed manually.
fn is_manual_without_history(field: &Field, change: &Change, diff: &Diff) -> bool {
    if field.path != IMAGE_PATH {
        return matches!(field.note, Some(FieldNote::ReplicasUnsaid | FieldNote::ScaledByHand));
    }

    let new = change.key.as_ref().and_then(|it| diff.specs.services.get(it));
    diff.running.service(&change.name).zip(new).is_some_and(|(service, new)| {
        let is_file_unchanged = service.spec.labels.get(IMAGE_LABEL) == new.labels.get(IMAGE_LABEL);
        is_file_unchanged && !service.versions().is_undo()
    })
}

/// Removes the `@sha256:…` from the name of an image.
pub fn without_digest(image: &str) -> &str {
    image.split_once('@').map_or(image, |(name, _)| name)
}

/// Whether two images have the same repository and tag, however they are spelled.
pub fn is_same_image(one: &str, other: &str) -> bool {
    let [one, other] =
        [one, other].map(|image| (image_repository_name(without_digest(image)), tag_of(image)));
    one == other
}
