//! The end of `watch`: which version each changed service runs, and how to finish or undo a failed deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use serde::Serialize;
use swarm_plan_core::cluster::running::VersionState;
use swarm_plan_core::plural::{format_count, join_abbreviated};

use swarm_plan_core::watch::{PreviousSpecState, Progress, ProgressDetails, State};
use swarm_plan_lint::rules::advice::force_restart_advice;

use crate::output::diagnosis::WatchDetails;
use crate::output::plan::TerminalPage;
use crate::output::watch::undo::Undo;
use crate::review::text::join_with_and;

/// What is known about the command that deployed.
#[derive(Debug, Default)]
pub(crate) struct WatchedRelease {
    /// The services that it created, and those that it did not update. Both are empty if it ran earlier.
    pub(crate) created: BTreeSet<String>,
    pub(crate) untouched: BTreeSet<String>,
    /// The services that someone else may have changed while it ran.
    pub(crate) unattributed: BTreeSet<String>,
    /// The services whose update was already paused before `watch` ran the command.
    pub(crate) paused_before: BTreeSet<String>,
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
    /// The command that returns it to the state before the deploy, or null if none is needed or known. A caller that
    /// works has one if its new settings may belong to those of a service that has one.
    undo: Option<String>,
}

impl WatchDetails {
    /// Returns the services that converged after a change.
    pub(super) fn done(&self) -> Vec<&Progress> {
        self.progress
            .iter()
            .filter(|it| it.state == State::Converged && self.is_changed(it))
            .collect()
    }

    pub(super) fn is_changed(&self, progress: &Progress) -> bool {
        let details = self.details.get(&progress.service);
        !self.release.untouched.contains(&progress.service)
            && details.is_some_and(|it| it.earlier != PreviousSpecState::Same)
    }

    /// Returns the `states` for the last JSON event of `watch`: the services that the deploy changed or that did not
    /// converge, each with its running images and any command that undoes its deploy.
    pub(super) fn last_states(&self) -> Vec<LastState<'_>> {
        let shown =
            self.progress.iter().filter(|it| it.state != State::Converged || self.is_changed(it));
        // A working service may have to go back with a failed one that it calls, as when both got a new password.
        let callers = self.changed_callers();
        let undo_as_caller = |progress: &Progress| {
            callers.iter().find(|it| it.name == progress.service)?.undo.clone()
        };
        let states = shown.map(|progress| LastState {
            service: &progress.service,
            state: progress.state,
            images: self.details.get(&progress.service).map_or_default(|it| it.images.clone()),
            undo: match self.undo(progress).or_else(|| undo_as_caller(progress)) {
                Some(Undo::Run { command, .. }) => Some(command.into()),
                _ => None,
            },
        });
        states.collect()
    }

    /// Returns a sentence for each service that another deploy of the same files would harm, or would leave down.
    fn warnings_for_retry(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for progress in self.progress.iter().filter(|it| it.state.is_bad()) {
            let name = &progress.service;
            let Some(service) = self.state.running.services.get(name) else { continue };

            let versions = service.versions();
            // A job runs again with every deploy, and a scheduled service at its next run.
            let runs_again = service.spec.mode.is_job()
                || self.details.get(name).is_some_and(|it| it.has_next_run);
            // A deploy does not restart a task that its restart policy has given up on. `is_given_up` below can lag
            // behind the failure, so infer it from the state too.
            let is_just_given_up =
                progress.state == State::Failed && !runs_again && versions.has_failed_slot();
            // The update has stopped halfway: the new version fails, but some tasks still serve.
            if versions.current() == VersionState::Failed && versions.serving().next().is_some() {
                sentences.push(format!("While {name} is failing, each deploy of this version will stop another working old task."));
            } else if is_just_given_up || service.shortfall(None).is_some_and(|it| it.is_given_up) {
                let advice = force_restart_advice(&self.swarm, &service.spec, &self.shared_paths);
                sentences.push(format!(
                    "Deploying the same version will not run {name} again: {advice}."
                ));
            }
        }
        sentences
    }

    /// Writes what the user can do after a failed deploy: finish the release by deploying again, or undo it.
    ///
    /// Warnings come first, about the services that another deploy of the same files would harm or leave down. The rest
    /// is omitted if no service has an undo command, or a reason why such a command is withheld.
    pub(super) fn write_ways_out(&self, page: &mut TerminalPage) -> io::Result<()> {
        let warnings = self.warnings_for_retry();
        if !warnings.is_empty() {
            page.blank()?;
        }
        warnings.iter().try_for_each(|it| page.line(0, it))?;

        let mut commands = Vec::new();
        let mut reasons = Vec::new();
        for undo in self.progress.iter().filter_map(|it| self.undo(it)) {
            match undo {
                Undo::Run { command, effect } => commands.push(format!("{command}  # {effect}")),
                Undo::Withheld(reason) => reasons.push(reason),
            }
        }
        if commands.is_empty() && reasons.is_empty() {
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
        self.write_changed_callers(page)?;
        if !commands.is_empty() {
            page.line(
                0,
                "Then revert the stack file too, or the next deploy will repeat this release.",
            )?;
        }
        reasons.iter().try_for_each(|it| page.line(0, it))
    }

    /// Names the services that this deploy also changed, and that call one which is to be undone. These callers keep
    /// their new version, unless the user undoes them too.
    ///
    /// If the settings of both sides have changed, as with a new password, the two may be `tied`, and the caller's own
    /// undo is shown. The others are only named.
    fn write_changed_callers(&self, page: &mut TerminalPage) -> io::Result<()> {
        let (tied, others): (Vec<_>, Vec<_>) =
            self.changed_callers().into_iter().partition(|it| it.undo.is_some());

        for caller in tied {
            let start =
                format!("This deploy also changed {}, which calls {}.", caller.name, caller.callee);
            match caller.undo {
                Some(Undo::Run { command, effect }) => {
                    page.line(0, &format!("{start} If the two changes belong together, as with a password, undo both:"))?;
                    page.command(2, &format!("{command}  # {effect}"))?;
                }
                Some(Undo::Withheld(reason)) => page.line(0, &format!("{start} {reason}"))?,
                None => {}
            }
        }

        if others.is_empty() {
            return Ok(());
        }
        let names: Vec<_> = others.iter().map(|it| it.name).collect();
        let (callers, keep) =
            if names.len() == 1 { ("caller", "keeps") } else { ("callers", "keep") };
        page.line(0, &format!(
            "This deploy also changed the {callers} {}, which {keep} the new version after the undo.",
            join_abbreviated(&names)
        ))
    }
}

/// Names the images that run: `using api:2`, or `using api:1 (2 tasks) and api:2 (1 task)`.
pub(super) fn versions(details: &ProgressDetails) -> Option<String> {
    let tags: BTreeSet<&str> = details.images.keys().map(|it| without_digest(it)).collect();
    let describe = |(image, tasks): (&String, &u64)| {
        let tag = without_digest(image);
        // The start of the digest tells two versions of one tag apart.
        let end =
            if tags.len() < details.images.len() { tag.len() + SHORT_DIGEST } else { tag.len() };
        let name = image.get(..end).unwrap_or(image);
        match details.images.len() {
            1 => name.to_owned(),
            _ => format!("{name} ({})", format_count(*tasks, "task")),
        }
    };

    let images: Vec<String> = details.images.iter().map(describe).collect();
    (!images.is_empty()).then(|| format!("using {}", join_with_and(&images)))
}

/// The length of `@sha256:` and 12 digits.
pub(in crate::output) const SHORT_DIGEST: usize = 20;

/// Removes the digest from an image that also has a tag.
pub(in crate::output) fn without_digest(image: &str) -> &str {
    let name = image.split('@').next().unwrap_or(image);
    if name.rsplit('/').next().is_some_and(|it| it.contains(':')) { name } else { image }
}
