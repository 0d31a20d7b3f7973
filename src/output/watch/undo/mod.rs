//! The way back after a failed deploy. An undo repairs its service, or is not printed.
//!
//! This file chooses the commands. `review::undo_risks` finds the data at risk, `callees` the outages of
//! other services that can make a good release crash, and `callers` the services that may have to go back too.

mod callees;
mod callers;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::{DeployedState, RunningService, RunningTask, VersionState};
use swarm_plan_core::plan::undo::{UndoMethod, UndoObstacle, UndoTarget};
use swarm_plan_core::plural::{format_count, join_abbreviated};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::watch::{Progress, ProgressDetails, State};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::advice::SuggestedAction;

use crate::output::diagnosis::WatchDetails;
use crate::output::watch::release::{SHORT_DIGEST, without_digest};
use crate::review::undo_risks;

const PREVIOUS_FAILED: &str = "its previous version has failed too";

/// The swarm at the end of a watch.
#[derive(Debug, Default)]
pub(crate) struct SwarmState {
    /// The followed services, and after a failure also the others.
    pub(crate) running: DeployedState,
    /// The nodes. There are none if the manager does not show them.
    pub(crate) cluster: Cluster,
}

/// The way back for one service.
#[derive(Clone)]
pub(super) enum Undo {
    Run {
        command: SuggestedCommand,
        effect: String,
    },
    /// No command would repair it. Holds the reason as sentences.
    Withheld(String),
}

impl WatchDetails {
    /// Returns how to undo the deploy of a service, or `None` unless its own new version has failed.
    pub(super) fn undo(&self, progress: &Progress) -> Option<Undo> {
        let undo = self.undo_of_release(progress);
        let blames_release =
            matches!(undo, Some(Undo::Run { .. })) || progress.state == State::RolledBack;
        if blames_release && let Some(reason) = self.outage_behind(progress) {
            return Some(Undo::Withheld(reason));
        }
        undo
    }

    /// Describes the outage of another service that can explain why a release has failed.
    fn outage_behind(&self, progress: &Progress) -> Option<String> {
        let name = &progress.service;
        if let Some(callee) = self.callee_to_blame(progress) {
            // After a rollback, there is nothing left to undo, so the advice is only about the next deploy.
            return Some(if progress.state == State::RolledBack {
                format!(
                    "{name} depends on {callee}, which is down. Get {callee} running before you deploy again."
                )
            } else {
                format!(
                    "{name} depends on {callee}, which is down, so its previous version might fail too. \
                     Get {callee} running before you undo the release or deploy again."
                )
            });
        }

        // No current outage is to blame, but a database may have been down when the task failed.
        let service = self.state.running.services.get(name)?;
        let database = service.versions().last_failure()?.missed_database()?;
        Some(format!(
            "{name} failed while {database} was down. That database is running again, so the same release might work now."
        ))
    }

    /// Returns a service whose outage can explain the crashes of another, and that no undo will bring back.
    fn callee_to_blame(&self, progress: &Progress) -> Option<&str> {
        let service = self.state.running.services.get(&progress.service)?;
        let is_undone = |name: &str| {
            let followed = self.progress.iter().find(|it| it.service == name);
            matches!(followed.and_then(|it| self.undo_of_release(it)), Some(Undo::Run { .. }))
        };
        callees::down(service, &self.state.running).into_iter().find(|it| !is_undone(it))
    }

    /// Returns the command that undoes the release of a service, or the reason why none is offered. Unlike
    /// [`Self::undo`], it assumes that nothing but the release is wrong.
    ///
    /// Returns `None` if there is nothing to undo: the deploy did not touch the service, it has not failed, Swarm is
    /// rolling it back, or it has no other version.
    fn undo_of_release(&self, progress: &Progress) -> Option<Undo> {
        let name = &progress.service;
        let details = self.details.get(name)?;
        let service = self.state.running.services.get(name)?;
        if !self.is_deployed(progress, details) {
            return None;
        }

        // Swarm has begun to go back, but has paused, so the undo is to finish that. Not for a one-shot service, such
        // as a migration, whose old version would run again.
        if progress.state == State::RollbackPaused && !details.is_one_shot {
            return Some(self.resume_rollback(service, progress, details));
        }
        // If the last update is a rollback, another one would restore the failed version. And if the new version is not
        // why the service has failed to converge, going back would not help.
        if details.is_rolling_back || !has_failed(progress, details, service) {
            return None;
        }

        if self.release.created.contains(name) {
            return Some(Undo::Withheld(format!(
                "{name} is new, so it has no earlier version to restore."
            )));
        }

        // `target` finds the version to go back to. If no other version exists, there is nothing to warn about.
        // Otherwise, a one-shot service gets its own warning, whether or not that version could be restored.
        match self.target(service) {
            Err(UndoObstacle::NoOtherVersion) => None,
            _ if details.is_one_shot => Some(Undo::Withheld(format!(
                "{name} cannot be undone: going back would run its old version again."
            ))),
            Err(UndoObstacle::PreviousFailed) => Some(withheld(service, PREVIOUS_FAILED)),
            Err(UndoObstacle::IsUndo) => {
                Some(withheld(service, "this update has already gone back to an earlier version"))
            }
            Err(UndoObstacle::Missing(object)) => {
                let reason =
                    format!("its earlier version needs a {} that was removed", object.word());
                Some(withheld(service, &reason))
            }
            Ok(target) => Some(self.restore(&target, progress, details)),
        }
    }

    fn target<'a>(&self, service: &'a RunningService) -> Result<UndoTarget<'a>, UndoObstacle> {
        let target = UndoTarget::find(service, &self.state.running, &self.state.cluster)?;
        // The paused update is the only trace of a bad release whose tasks Swarm has forgotten.
        if !target.has_served && self.release.paused_before.contains(&service.spec.name) {
            return Err(UndoObstacle::PreviousFailed);
        }
        Ok(target)
    }

    /// Returns the safest command that restores the target, or why there is none.
    ///
    /// A rollback only goes back to the previous spec, which need not be the last working version. Setting the image
    /// can go further back. The first method that puts no data at risk is used.
    fn restore(&self, target: &UndoTarget, progress: &Progress, details: &ProgressDetails) -> Undo {
        let service = target.service;
        let previous =
            service.previous.as_ref().map(|it| service.versions().state(&it.task_template));
        let cluster = &self.state.cluster;
        // The reason to give if no method applies. A risk to data replaces it.
        let mut reason = if previous == Some(VersionState::Failed) {
            PREVIOUS_FAILED.to_owned()
        } else {
            "its previous spec is not the last working version".to_owned()
        };

        let methods = target.methods(cluster);
        // `--image` keeps the platform filter of the failed release, which can admit other nodes than the target's did.
        // Say so, because it is the command that the user would try.
        if methods.is_empty() && target.needs_other_platforms(cluster) {
            reason += ", and setting the image would keep the platform filter of this release";
        }

        for method in methods {
            match (undo_risks::risk(target, method, cluster), method) {
                (Some(risk), _) => reason = risk,
                (None, UndoMethod::SetImage) => return self.set_image(target),
                (None, UndoMethod::RollBack) => return self.roll_back(target, progress, details),
            }
        }
        withheld(service, &reason)
    }

    /// Whether this deploy wrote to a service. One that fails long after its last update has nothing to undo.
    fn is_deployed(&self, progress: &Progress, details: &ProgressDetails) -> bool {
        let release = &self.release;
        if release.was_run {
            return !release.untouched.contains(&progress.service)
                && !release.unattributed.contains(&progress.service);
        }

        // Swarm records no update for a job.
        details.has_recent_update || (details.is_one_shot && self.is_changed(progress))
    }

    /// Returns the way back for a service whose rollback Swarm has paused. An update without options resumes it, unless
    /// the version that it goes back to fails too.
    fn resume_rollback(
        &self,
        service: &RunningService,
        progress: &Progress,
        details: &ProgressDetails,
    ) -> Undo {
        let name = &service.spec.name;
        if service.versions().current() == VersionState::Failed {
            // A rollback leads to a bad release if there were two in a row, or if it is run twice. Another version is
            // only offered if it is known to have worked.
            if let Ok(target) = self.target(service)
                && target.has_served
            {
                return self.restore(&target, progress, details);
            }
            return Undo::Withheld(format!(
                "The rollback of {name} cannot continue, because the previous version is failing too."
            ));
        }

        Undo::Run {
            command: SuggestedCommand::docker(&self.swarm, "service update --detach")
                .argument(name),
            effect: "resumes the rollback".to_owned(),
        }
    }

    /// Returns the `docker service update --image` command that goes back to the `target` version, and says which tasks
    /// it restarts. It can reach a version that is older than the one that `docker service rollback` restores.
    ///
    /// The command has no `--with-registry-auth`, so that the service keeps its stored credentials.
    fn set_image(&self, target: &UndoTarget) -> Undo {
        let service = target.service;
        let image = &target.spec.task_template.container_spec.image;
        // `docker stack deploy` records the image of the stack file in a label. Reset that too, or a later deploy could
        // take the failed image for the one that runs. Only the previous spec has its own label: an older target is
        // rebuilt from a task, with the labels of the failed release. Without a label that fits, use the image without
        // its digest.
        let label = target.spec.labels.get(IMAGE_LABEL).filter(|it| image.starts_with(*it));
        let label =
            label.filter(|_| target.is_previous).map_or(without_digest(image), String::as_str);

        let command = SuggestedCommand::docker(&self.swarm, "service update")
            .option("--image", image)
            .option("--label-add", &format!("{IMAGE_LABEL}={label}"))
            // A lookup could add a digest or change the platforms, and the tasks that still run this image would restart.
            .text("--no-resolve-image --detach")
            .argument(&service.spec.name);

        let mut effects = vec![restored(target)];
        // The command also restarts the working tasks that don't have the resulting spec. Warn about those.
        let restarted =
            service.versions().serving().count() - target.kept_tasks(UndoMethod::SetImage);
        if restarted > 0 {
            let is_start_first = service.spec.starts_first();
            let order = if is_start_first { "start-first" } else { "stop-first" };
            effects.push(format!(
                "will restart {} ({order})",
                format_count(restarted, "healthy task")
            ));
        }
        Undo::Run { command, effect: effects.join("; ") }
    }

    fn roll_back(
        &self,
        target: &UndoTarget,
        progress: &Progress,
        details: &ProgressDetails,
    ) -> Undo {
        let command = SuggestedCommand::docker(&self.swarm, "service rollback --detach")
            .argument(&progress.service);
        let effect = format!("{}; run it only once", restored(target));
        Undo::Run {
            command,
            effect: SuggestedAction::RollBack(progress, details).sentence_with_caveats(effect),
        }
    }
}

/// Says what an undo restores, such as `restores image api:1.0 and the previous environment MODE`.
fn restored(target: &UndoTarget) -> String {
    let mut parts = Vec::new();
    if let Some(image) = target.other_image() {
        // The start of the digest tells two versions of one tag apart.
        let tag = without_digest(image);
        let has_same_tag =
            tag == without_digest(&target.service.spec.task_template.container_spec.image);
        let shown = if has_same_tag { image.get(..tag.len() + SHORT_DIGEST) } else { None };
        parts.push(format!("image {}", shown.unwrap_or(tag)));
    }

    let keys = target.other_keys();
    if !keys.is_empty() {
        // A line break in the name of a variable would end the shell comment.
        parts.push(format!("the previous {}", join_abbreviated(&keys).escape_debug()));
    }
    if parts.is_empty() {
        parts.push("the previous spec".to_owned());
    }

    let doubt = if target.has_served { "" } else { " (Swarm no longer knows whether that worked)" };
    format!("restores {}{doubt}", parts.join(" and "))
}

/// Whether the new version of a service is the reason why its deploy has not converged.
fn has_failed(progress: &Progress, details: &ProgressDetails, service: &RunningService) -> bool {
    let versions = service.versions();
    match progress.state {
        State::Pending => {
            asks_more_of_nodes(service) || service.outdated_tasks().any(RunningTask::serves)
        }
        State::Paused => versions.has_failed_slot() || progress.done == 0,
        State::Restarting => versions.has_failed_slot(),
        State::Crashing | State::Failed | State::NoImage | State::NoNetwork => true,
        _ => details.stall.as_ref().is_some_and(|it| it.is_hopeless),
    }
}

/// Whether the last update may be the reason why a task finds no node. Otherwise the previous version would wait too.
fn asks_more_of_nodes(service: &RunningService) -> bool {
    let Some(old) = &service.previous else { return true };
    let new = &service.spec;

    old.task_template.placement != new.task_template.placement
        || old.task_template.resources != new.task_template.resources
        || old.task_template.log_driver != new.task_template.log_driver
        || old.task_template.container_spec.mounts != new.task_template.container_spec.mounts
        || old.endpoint_spec != new.endpoint_spec
        || old.mode != new.mode
}

/// Says why a service gets no command, and which version served last.
fn withheld(service: &RunningService, reason: &str) -> Undo {
    let last = last_working_version(service).unwrap_or_default();
    Undo::Withheld(format!("Do not roll {} back: {reason}.{last}", service.spec.name))
}

/// Returns the sentence about the image of the last version that is not known to fail.
///
/// A later version may have served for months before it failed, and have migrated the data, so that is named too.
fn last_working_version(service: &RunningService) -> Option<String> {
    let versions = service.versions();
    let image_of = |task| without_digest(&versions.version_of(task).container_spec.image);
    let good = without_digest(&versions.last_good()?.container_spec.image);

    let is_serving = versions.serving().any(|it| image_of(it) == good);
    Some(match versions.served().next_back().map(image_of) {
        Some(later) if later != good && !is_serving => format!(
            " The last version that is not known to fail has the image {good}, but {later} has run since."
        ),
        _ => format!(" The last working version has the image {good}."),
    })
}
