//! Recognizes the deploy of a version that has failed before.

use crate::cluster::TaskState;
use crate::cluster::running::{RunningTask, ServiceVersions, VersionState, shortfall};
use crate::image;
use crate::plan::diff::services::ServicePair;
use crate::plan::diff::{Change, Outcome, Remark, tasks};
use crate::plan::existing::compare_template;
use crate::rollout::EffectOnTasks;
use crate::swarm::convert::IMAGE_LABEL;
use crate::swarm::lifetime::has_health_check;
use crate::swarm::spec::{ContainerSpec, ServiceSpec, TaskSpec};

/// A deploy that starts tasks of a version that has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Retry {
    /// The error of the task that failed last. Empty if it exited with 0.
    pub error: String,
    pub kind: RetryKind,
}

/// What has become of a version that has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryKind {
    /// Its tasks still fail, and the deploy stops a task of another version that serves.
    StopsServing,
    /// Like `StopsServing`, but the next task might work.
    MayStopServing,
    /// The service was rolled back from it.
    RolledBack,
    /// Someone ran `docker service rollback`, although no task is known to have failed.
    RolledBackByHand,
    /// Someone ran `docker service update --image`, and the deploy sends the replaced image under a new tag.
    ReplacedByHand,
    /// Another deploy has replaced it, or there is no task to lose.
    Other,
}

impl Change {
    /// Returns what has become of the version that the deploy starts, if that has failed before.
    #[doc(hidden)]
    pub fn retry(&self) -> Option<RetryKind> {
        self.remarks.iter().find_map(|it| match it {
            Remark::Retry(retry) => Some(retry.kind),
            _ => None,
        })
    }
}

/// Returns the note for a change that starts a version which has failed, or may have.
///
/// For example, `app:2` crashed and was rolled back, but the stack file still names it. The next deploy looks like an
/// ordinary update, and repeats the failure.
///
/// The strongest evidence decides: first a failed task of that version, then a rollback from it, and then an image that
/// was replaced by hand. Without any of these, the version gets a note only if it would stop the last working tasks
/// after a failed release.
///
/// `pair` has the running service (`old`) and the spec that the deploy sends (`new`). `is_deployed` asks whether that
/// spec has a given version. Another tag for the same digest counts as the same version.
pub(super) fn note(pair: &ServicePair, change: &Change) -> Option<Remark> {
    // A deploy that replaces no task, or scales to zero, can't repeat a failure.
    if change.outcome != Outcome::Restart || tasks::wanted(pair.new) == Some(0) {
        return None;
    }

    let versions = pair.old.versions();
    if let Some(task) = versions.failures().into_iter().find(|it| repeats(pair, versions, it)) {
        let kind = retry_kind(pair, change, versions, task);
        return Some(Remark::Retry(Retry { error: task.error().to_string(), kind }));
    }

    // The remaining notes concern a switch to another version. There is none if no field restarts the tasks, as when
    // the deploy resumes an update, or if it merely gives the current version a new tag.
    let is_new_spec = change.fields.iter().any(|it| it.outcome == Outcome::Restart);
    if !is_new_spec || is_deployed(pair, &pair.old.spec.task_template) {
        return None;
    }
    if was_rolled_back(pair) && may_be_given_up_version(pair) {
        // An automatic rollback erases the previous spec, but `docker service rollback` swaps the two. A previous spec
        // therefore shows that a person has rolled the service back. No failed task supplies an error.
        let by_hand = Retry { error: String::new(), kind: RetryKind::RolledBackByHand };
        let is_by_hand = pair.old.previous.is_some();
        return Some(if is_by_hand { Remark::Retry(by_hand) } else { Remark::RolledBack });
    }
    // Someone has replaced the image with `docker service update`, and this deploy sends it again under a new tag.
    if brings_back_replaced_image(pair) {
        let kind = RetryKind::ReplacedByHand;
        return Some(Remark::Retry(Retry { error: String::new(), kind }));
    }
    stops_last_working_task(pair, versions).then_some(Remark::StopsLastWorkingTask)
}

/// Whether the deploy sends the version of a task that has failed.
fn repeats(pair: &ServicePair, versions: ServiceVersions, failure: &RunningTask) -> bool {
    let version = versions.version_of(failure);
    // Another name can repair a failed pull. And if the image works under another tag, it did not cause the failure.
    let is_image_to_blame = || !failure.lacks_image() && !is_serving(pair, versions);
    is_deployed(pair, version) && (!is_retagged(pair, version) || is_image_to_blame())
}

/// Whether a task serves with the version that the deploy sends.
fn is_serving(pair: &ServicePair, versions: ServiceVersions) -> bool {
    versions.serving().any(|it| is_deployed(pair, versions.version_of(it)))
}

/// Whether a failed release has left so few old tasks that one round of an untried version stops them all.
fn stops_last_working_task(pair: &ServicePair, versions: ServiceVersions) -> bool {
    let at_once = pair.new.update_config.as_ref().map_or(1, |it| it.parallelism);
    let working = versions.serving().count() as u64;
    let fit_in_one_round = working > 0 && (at_once == 0 || working <= at_once);
    let is_untried_after_failure =
        || versions.current() == VersionState::Failed && !is_serving(pair, versions);
    fit_in_one_round && !waits_for_health(pair) && is_untried_after_failure()
}

/// Whether a new update stops an old task only after its successor has passed a health check.
fn waits_for_health(pair: &ServicePair) -> bool {
    pair.new.starts_first() && has_health_check(pair.new)
}

/// Decides what is at stake in deploying the version of `failure` again.
///
/// The dangerous case is an unfinished update: the service's spec is still the failed version, while tasks of the old
/// one serve. Another deploy resumes the update, and stops more of them. That gives `StopsServing` or `MayStopServing`.
/// `Other` is a retry without a more specific risk.
fn retry_kind(
    pair: &ServicePair,
    change: &Change,
    versions: ServiceVersions,
    failure: &RunningTask,
) -> RetryKind {
    // Whether the deploy sends the version that the running service already has in its spec.
    let is_current = is_deployed(pair, &pair.old.spec.task_template);
    if !is_current {
        // The service has moved on to another version, so there is no unfinished update to resume.
        return if was_rolled_back(pair) { RetryKind::RolledBack } else { RetryKind::Other };
    }

    // The old tasks are safe only if both conditions hold. With `start-first` and a health check, they stop after their
    // successors are healthy. But a resumed update can stop them without that wait, so the deploy must also start a new
    // update, as a new tag for the same image does.
    let is_protected = waits_for_health(pair) && is_retagged(pair, &pair.old.spec.task_template);
    // Nothing is lost if no task serves, or if the service is a job, which `RunsAgain` marks.
    let stops_serving = versions.serving().next().is_some()
        && !is_protected
        && !change.remarks.contains(&Remark::RunsAgain);
    if !stops_serving {
        return RetryKind::Other;
    }

    // The old tasks stop either way. The question is whether the new ones are sure to fail, or may work this time.
    if fails_again(pair, versions, failure) {
        RetryKind::StopsServing
    } else {
        RetryKind::MayStopServing
    }
}

/// Whether deploying the version of the task `failure` again is sure to fail too, judging by the tasks of that version.
/// It doesn't consider whether the deploy repairs the cause in another service.
fn fails_again(pair: &ServicePair, versions: ServiceVersions, failure: &RunningTask) -> bool {
    let version = versions.version_of(failure);
    let tasks = versions.tasks_of(version);

    // If the failed version has a digest and the deploy sends only a tag, that might point to a repaired image.
    let has_digest = |it: &TaskSpec| it.container_spec.image.contains('@');
    let is_same_image = !has_digest(version) || has_digest(&pair.new.task_template);
    // A pull that has failed may work the next time.
    let was_pulled = !failure.lacks_image();

    // Once Swarm has given up, no task shows whether the cause still exists.
    let is_still_started = !pair.old.limits_attempts() || tasks.iter().any(|it| it.is_desired());

    // The version may have recovered: a task is healthy, or only one has failed and another is starting or running.
    let has_passed_check = has_health_check(pair.new) && tasks.iter().any(|it| it.is_up());
    let has_failed_once = tasks.iter().filter(|it| versions.has_failed(it)).count() == 1;
    let is_second_try =
        has_failed_once && tasks.iter().any(|it| it.is_wanted() && it.state >= TaskState::Starting);
    let still_crashes = !has_passed_check && !is_second_try;

    is_same_image && was_pulled && is_still_started && still_crashes
}

/// Whether the deploy sends the image of this version under another name, as a job does that tags every commit.
fn is_retagged(pair: &ServicePair, version: &TaskSpec) -> bool {
    let [old, new] =
        [version, &pair.new.task_template].map(|it| it.container_spec.image.split_once('@'));
    old.zip(new).is_some_and(|((old_name, old_digest), (new_name, new_digest))| {
        old_digest == new_digest && old_name != new_name
    })
}

/// Whether the deploy sends the same task template as `version`, which is an earlier or the current one of the service.
/// Another tag for the same image digest counts as the same version. Of the placement, only the constraints count.
fn is_deployed(pair: &ServicePair, version: &TaskSpec) -> bool {
    // Ignore the published ports. Changing them replaces tasks, but doesn't change what the tasks run.
    let mut new = pair.new.clone();
    new.endpoint_spec = pair.old.made_from(version).endpoint_spec;
    // New constraints don't have the effect `Replace`, so they are compared separately.
    let is_same = |new: &ServiceSpec| {
        let compared = compare_template(pair.old, version, new);
        compared.effect != EffectOnTasks::Replace
            && shortfall::constraints(&compared.spec) == pair.constraints()
    };
    if !is_retagged(pair, version) {
        return is_same(&new);
    }

    // The digest is the same, so compare as if the image had its old name.
    let old_image = &version.container_spec.image;
    new.task_template.container_spec.image.clone_from(old_image);
    if is_same(&new) {
        return true;
    }

    // The tag can also be in variables and labels, as in `RELEASE=shop@${TAG}`. Put the old one there too.
    let new_image = &pair.new.task_template.container_spec.image;
    image::tag(new_image).zip(image::tag(old_image)).is_some_and(|(new_tag, old_tag)| {
        replace_tag(&mut new.task_template.container_spec, new_tag, old_tag);
        is_same(&new)
    })
}

/// Replaces a tag at the end of variables and labels. A job that tags every commit often passes the tag to the program
/// too, as in `RELEASE=shop@${TAG}`, which repairs nothing.
fn replace_tag(container: &mut ContainerSpec, from: &str, to: &str) {
    for text in container.env.iter_mut().chain(container.labels.values_mut()) {
        if let Some(start) = text.strip_suffix(from)
            && !start.ends_with(char::is_alphanumeric)
        {
            *text = format!("{start}{to}");
        }
    }
}

/// Whether someone has replaced the image of the last deploy by hand, and this deploy sends it under a new tag. With
/// the old tag, it is reported as a manual change that the deploy overwrites.
fn brings_back_replaced_image(pair: &ServicePair) -> bool {
    let Some(previous) = &pair.old.previous else { return false };
    // `docker service update` leaves the label as the last deploy wrote it.
    let Some(deployed_image) = pair.old.spec.labels.get(IMAGE_LABEL) else { return false };
    let has_deployed_image = |spec: &ServiceSpec| {
        spec.task_template.container_spec.image.split('@').next() == Some(deployed_image.as_str())
    };

    has_deployed_image(previous)
        && !has_deployed_image(&pair.old.spec)
        && is_retagged(pair, &previous.task_template)
        && is_deployed(pair, &previous.task_template)
}

fn was_rolled_back(pair: &ServicePair) -> bool {
    pair.old.update.is_rollback()
}

/// Whether the deploy may send the version that a rollback has given up: it is the same, or Swarm no longer
/// knows which it was.
fn may_be_given_up_version(pair: &ServicePair) -> bool {
    let ended = pair.old.tasks.iter().flat_map(|it| &it.all).filter(|it| !it.is_wanted());
    let newest_other = ended.filter_map(|it| it.template.as_deref()).next_back();
    let previous = pair.old.previous.as_ref().map(|it| &it.task_template);

    previous.or(newest_other).is_none_or(|it| is_deployed(pair, it))
}
