//! The end of `watch`: which version each changed service runs, and how to finish or undo a failed deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use serde::Serialize;
use swarm_plan_core::plural::count;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::watch::{Details, Earlier, Progress, State};

use crate::deployers::command::Command;
use crate::output::diagnosis::Evidence;
use crate::output::plan::Page;
use crate::output::text::listed;
use crate::rules::advice::{Action, Loss};

/// What is known about the command that deployed.
#[derive(Debug, Default)]
pub(crate) struct Release {
    /// The services that it created, and those that it did not update. Both are empty if it ran earlier.
    pub(crate) created: BTreeSet<String>,
    pub(crate) untouched: BTreeSet<String>,
    /// The services that someone else may have changed while it ran.
    pub(crate) unattributed: BTreeSet<String>,
    /// Whether `watch` ran the command, so that each change is a part of this deploy.
    pub(crate) was_run: bool,
    /// The command that repeats the deploy.
    pub(crate) again: Option<String>,
}

/// The last state of a service that the deploy changed, or that did not converge.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct LastState<'a> {
    service: &'a str,
    /// As in the event `service`.
    #[cfg_attr(test, schemars(with = "String"))]
    state: State,
    /// The number of running tasks with each image.
    images: BTreeMap<String, u64>,
    /// The command that returns it to the state before the deploy, or null if none is needed or known.
    undo: Option<String>,
}

/// The way back for one service.
enum Undo {
    /// A command, and its effect.
    Run(Command, String),
    /// A rollback would do harm. Holds the reason as a sentence.
    Withheld(String),
}

impl Evidence {
    /// Returns the services that converged after a change.
    pub(super) fn done(&self) -> Vec<&Progress> {
        self.progress
            .iter()
            .filter(|it| it.state == State::Converged && self.is_changed(it))
            .collect()
    }

    fn is_changed(&self, progress: &Progress) -> bool {
        let details = self.details.get(&progress.service);
        !self.release.untouched.contains(&progress.service)
            && details.is_some_and(|it| it.earlier != Earlier::Same)
    }

    pub(super) fn last_states(&self) -> Vec<LastState<'_>> {
        let has_failed = self.has_failed_update();
        let shown =
            self.progress.iter().filter(|it| it.state != State::Converged || self.is_changed(it));
        let states = shown.map(|it| LastState {
            service: &it.service,
            state: it.state,
            images: self.details.get(&it.service).map(|it| it.images.clone()).unwrap_or_default(),
            undo: match self.undo(it).filter(|_| has_failed) {
                Some(Undo::Run(command, _)) => Some(command.into()),
                _ => None,
            },
        });
        states.collect()
    }

    /// Whether the deploy of a service has failed. A service that is only slow, or that fails long after its
    /// last update, is no reason to undo anything.
    fn has_failed_update(&self) -> bool {
        self.progress.iter().any(|progress| {
            let Some(details) = self.details.get(&progress.service) else { return false };
            let has_failed = progress.state.is_bad()
                || matches!(progress.state, State::RollingBack | State::Restarting)
                || details.stall.as_ref().is_some_and(|it| it.is_hopeless);
            // Swarm records no update for a job.
            let is_deployed = if self.release.was_run {
                !self.release.untouched.contains(&progress.service)
                    && !self.release.unattributed.contains(&progress.service)
            } else {
                details.has_recent_update || details.is_one_shot && self.is_changed(progress)
            };
            has_failed && is_deployed
        })
    }

    /// Returns how to undo the deploy of a service, or `None` if there is nothing to undo.
    fn undo(&self, progress: &Progress) -> Option<Undo> {
        let details = self.details.get(&progress.service).filter(|_| self.is_changed(progress))?;
        let name = &progress.service;
        let is_new = self.release.created.contains(name);
        let (command, effect) = match (progress.state, &details.earlier) {
            _ if self.release.unattributed.contains(name) => return None,
            // After a rollback, another one would restore the failed version.
            (State::RollingBack | State::RolledBack | State::Removed, _) => return None,
            (_, Earlier::Other(image)) if details.is_one_shot => {
                return Some(self.way_back(progress, details, image));
            }
            _ if details.is_one_shot => return None,
            (State::RollbackPaused, _) => (
                Command::docker(&self.swarm, "service update --detach"),
                "resumes the rollback".to_owned(),
            ),
            _ if details.is_rolling_back => return None,
            _ if is_new => (
                Command::docker(&self.swarm, "service rm"),
                Action::Remove(&details.spec, &Specs::default()).advise("it is new"),
            ),
            (_, Earlier::Other(image)) => return Some(self.way_back(progress, details, image)),
            _ => return None,
        };
        Some(Undo::Run(command.argument(name), effect))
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
        Undo::Run(command.argument(&progress.service), effect)
    }

    /// Writes the commands that finish or undo a failed deploy, unless it has left nothing to undo.
    pub(super) fn write_ways_out(&self, page: &mut Page) -> io::Result<()> {
        let (mut commands, mut reasons) = (Vec::new(), Vec::new());
        for undo in self.progress.iter().filter_map(|it| self.undo(it)) {
            match undo {
                Undo::Run(command, effect) => commands.push(format!("{command}  # {effect}")),
                Undo::Withheld(reason) => reasons.push(reason),
            }
        }
        if commands.is_empty() && reasons.is_empty() || !self.has_failed_update() {
            return Ok(());
        }
        page.blank()?;
        let end = if self.release.again.is_some() { ":" } else { "." };
        page.line(0, &format!("To finish the release, fix the cause and deploy again{end}"))?;
        self.release.again.iter().try_for_each(|it| page.command(2, it))?;
        if !commands.is_empty() {
            page.line(0, "To undo it:")?;
        }
        commands.iter().try_for_each(|it| page.command(2, it))?;
        reasons.iter().try_for_each(|it| page.line(0, it))
    }
}

/// Names the images that run: `runs api:2`, or `runs api:1 (2 tasks) and api:2 (1 task)`.
pub(super) fn versions(details: &Details) -> Option<String> {
    let tags: BTreeSet<&str> = details.images.keys().map(|it| without_digest(it)).collect();
    let describe = |(image, tasks): (&String, &u64)| {
        let tag = without_digest(image);
        // The start of the digest tells two versions of one tag apart.
        let end =
            if tags.len() < details.images.len() { tag.len() + SHORT_DIGEST } else { tag.len() };
        let name = image.get(..end).unwrap_or(image);
        match details.images.len() {
            1 => name.to_owned(),
            _ => format!("{name} ({})", count(*tasks, "task")),
        }
    };
    let images: Vec<String> = details.images.iter().map(describe).collect();
    (!images.is_empty()).then(|| format!("runs {}", listed(&images)))
}

/// The length of `@sha256:` and 12 digits.
pub(super) const SHORT_DIGEST: usize = 20;

/// Removes the digest from an image that also has a tag.
fn without_digest(image: &str) -> &str {
    let name = image.split('@').next().unwrap_or(image);
    if name.rsplit('/').next().is_some_and(|it| it.contains(':')) { name } else { image }
}
