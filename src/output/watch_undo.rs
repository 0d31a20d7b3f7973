//! The way back after a failed deploy. An undo repairs its service, or is not printed.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::{Running, RunningService, RunningTask, VersionState};
use swarm_plan_core::plan::undo::RollbackObstacle;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::watch::{Details, Earlier, Progress, State};

use crate::deployers::command::Command;
use crate::output::diagnosis::Evidence;
use crate::output::watch_release::without_digest;
use crate::rules::advice::{Action, Loss};

/// The swarm at the end of a watch.
#[derive(Debug, Default)]
pub(crate) struct SwarmState {
    /// The followed services.
    pub(crate) running: Running,
    /// The nodes. There are none if the manager does not show them.
    pub(crate) cluster: Cluster,
}

/// The way back for one service.
pub(super) enum Undo {
    Run {
        command: Command,
        effect: String,
    },
    /// No command would repair it. Holds the reason as sentences.
    Withheld(String),
}

impl Evidence {
    /// Returns how to undo the deploy of a service, or `None` unless its own new version has failed.
    pub(super) fn undo(&self, progress: &Progress) -> Option<Undo> {
        let name = &progress.service;
        let details = self.details.get(name)?;
        let service = self.state.running.services.get(name)?;
        if !self.is_deployed(progress, details) {
            return None;
        }

        if progress.state == State::RollbackPaused && !details.is_one_shot {
            return Some(self.resume_rollback(service));
        }
        // After a rollback, another one would restore the failed version.
        if details.is_rolling_back || !has_failed(progress, details, service) {
            return None;
        }

        if self.release.created.contains(name) && !details.is_one_shot {
            return Some(Undo::Run {
                command: Command::remove_service(&self.swarm, name, None),
                effect: Action::Remove(&details.spec, &Specs::default()).advise("it is new"),
            });
        }

        self.undo_by_rollback(progress, details, service)
    }

    /// Returns how a service gets back to its earlier version, or why it must not.
    fn undo_by_rollback(
        &self,
        progress: &Progress,
        details: &Details,
        service: &RunningService,
    ) -> Option<Undo> {
        // A migration and a new major version have a better reason than any obstacle.
        let losses = Action::RollBack(progress, details).losses();
        let is_final = losses.iter().any(|it| !matches!(it, Loss::StopsFirst { .. }));
        let obstacle = RollbackObstacle::find(service, &self.state.running, &self.state.cluster);
        match (&details.earlier, obstacle) {
            (Earlier::Other(image), obstacle) if obstacle.is_none() || is_final => {
                Some(self.way_back(progress, details, image))
            }
            (Earlier::Other(_), Some(obstacle)) => Some(withheld(service, &obstacle)),
            (Earlier::Same, Some(obstacle)) if service.versions().last_good().is_some() => {
                Some(withheld(service, &obstacle))
            }
            _ => None,
        }
    }

    /// Whether this deploy wrote to a service. One that fails long after its last update has nothing to undo.
    fn is_deployed(&self, progress: &Progress, details: &Details) -> bool {
        let release = &self.release;
        if release.was_run {
            return !release.untouched.contains(&progress.service)
                && !release.unattributed.contains(&progress.service);
        }

        // Swarm records no update for a job.
        details.has_recent_update || details.is_one_shot && self.is_changed(progress)
    }

    fn resume_rollback(&self, service: &RunningService) -> Undo {
        let name = &service.spec.name;
        if service.versions().current() == VersionState::Failed {
            return Undo::Withheld(format!(
                "The rollback of {name} cannot go on, because the version that it returns to fails too."
            ));
        }

        Undo::Run {
            command: Command::docker(&self.swarm, "service update --detach").argument(name),
            effect: "resumes the rollback".to_owned(),
        }
    }

    /// Returns how a service gets back to its previous spec, which has `image`.
    fn way_back(&self, progress: &Progress, details: &Details, image: &str) -> Undo {
        let rollback = Command::docker(&self.swarm, "service rollback --detach");
        let effect = format!("to {}", without_digest(image));
        let loss = Action::RollBack(progress, details).losses().pop();

        let (command, effect) = match (loss, &details.rollback.only_image) {
            (None, _) => (rollback, effect),
            // Without the label, a later deploy could take the failed image for the one that runs.
            (Some(Loss::StopsFirst { .. }), Some(written)) => (
                Command::docker(&self.swarm, "service update --detach")
                    .option("--image", image)
                    .option("--label-add", &format!("com.docker.stack.image={written}")),
                format!("{effect}; a rollback would be stop-first"),
            ),
            (Some(loss @ Loss::StopsFirst { .. }), None) => {
                (rollback, format!("{effect}; {loss}; to avoid that, deploy the previous files"))
            }
            (Some(loss), _) => return Undo::Withheld(format!("{loss}.")),
        };
        Undo::Run { command: command.argument(&progress.service), effect }
    }
}

/// Whether the new version of a service is the reason why its deploy has not converged.
fn has_failed(progress: &Progress, details: &Details, service: &RunningService) -> bool {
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
fn withheld(service: &RunningService, obstacle: &RollbackObstacle) -> Undo {
    let reason = match obstacle {
        RollbackObstacle::SameVersion => "its previous spec has the same version".to_owned(),
        RollbackObstacle::PreviousFailed => "its previous version has failed too".to_owned(),
        RollbackObstacle::IsUndo => {
            "this update has already gone back to an earlier version".to_owned()
        }
        RollbackObstacle::Missing(object) => {
            format!("its previous version needs a {} that was removed", object.word())
        }
        RollbackObstacle::LeavesData(storage) => {
            format!("it could start without the data in {storage}")
        }
    };

    let last = match service.versions().last_good() {
        Some(good) => format!(
            " The version that served last has the image {}.",
            without_digest(&good.container_spec.image)
        ),
        None => String::new(),
    };
    Undo::Withheld(format!("Do not roll {} back: {reason}.{last}", service.spec.name))
}
