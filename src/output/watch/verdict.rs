//! The verdict of `watch` for a terminal.

use std::collections::BTreeMap;
use std::io;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::watch::{Progress, State};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};

use crate::output::diagnosis::{self, WatchDetails, has_log, long_error};
use crate::output::plan::TerminalPage;
use crate::output::status_symbols::StatusSymbol;
use crate::output::watch::note::WatchNote;
use crate::output::watch::release::versions;
use crate::output::watch::{NO_NETWORKS, WatchEnd, WatchView, with_current_error};
use crate::review::text::join_abbreviated;

/// All that is known at the end of a followed deploy.
pub(super) struct WatchVerdict<'a> {
    pub view: &'a WatchView,
    pub end: &'a WatchEnd,
    pub watched: &'a WatchDetails,
    pub notes: &'a [WatchNote],
    /// The milliseconds that have passed.
    pub now: u64,
}

impl WatchVerdict<'_> {
    /// Writes the end of `watch`: whether all services run and match the stack files, or else the differences or
    /// failures.
    pub(super) fn write(&self, page: &mut TerminalPage) -> io::Result<()> {
        let all_run = self.all_run();
        let took = self.took();

        match self.end {
            WatchEnd::AsDeclared { with_networks } => {
                self.running(
                    &format!("{all_run} as specified in the stack files (took {took})"),
                    page,
                )?;
                // Admit it if the networks could not be compared.
                if *with_networks { Ok(()) } else { page.line(0, NO_NETWORKS) }
            }
            WatchEnd::Converged => {
                self.running(&format!("{all_run} (took {took})"), page)?;
                // Only some services were followed, so don't suggest a comparison of the whole stack.
                if self.is_partial() {
                    return Ok(());
                }
                page.line(
                    0,
                    "The result was not compared with a stack file. Use `-c FILE` to compare it.",
                )
            }
            WatchEnd::Differs(keys) => {
                self.running(
                    &format!("{all_run}, but the swarm differs from the stack files"),
                    page,
                )?;
                self.differences(keys, page)
            }
            WatchEnd::Failed(all) | WatchEnd::TimedOut(all) => self.failure(all.len(), page),
        }
    }

    /// Returns the time that has passed, in whole seconds.
    fn took(&self) -> String {
        format_duration(self.now / 1000 * 1000)
    }

    /// Whether the deploy left some services alone, and none of those was followed.
    fn is_partial(&self) -> bool {
        let untouched = &self.watched.release.untouched;
        !untouched.is_empty()
            && self.watched.progress.iter().all(|it| !untouched.contains(&it.service))
    }

    /// Returns the clause for a deploy that has converged.
    fn all_run(&self) -> &'static str {
        let has_ended = self.watched.details.values().any(|it| it.completed > 0);
        match (has_ended, self.is_partial()) {
            (false, false) => "all services are running",
            (false, true) => "all changed services are running",
            (true, false) => "all services are running or have completed",
            (true, true) => "all changed services are running or have completed",
        }
    }

    /// Writes the first line, and the notes below it.
    fn headline(&self, text: &str, page: &mut TerminalPage) -> io::Result<()> {
        let has_risk = self.notes.iter().any(WatchNote::is_risk);
        let status = StatusSymbol::from(DeployStatus::of_watched(self.end.is_good(), has_risk));
        page.verdict(status, &format!("{}: {text}", self.view.name))?;
        self.notes.iter().try_for_each(|it| page.line(2, &it.text(&self.view.nodes)))
    }

    /// Writes the headline of a deploy that has converged, and what its services run.
    fn running(&self, text: &str, page: &mut TerminalPage) -> io::Result<()> {
        self.headline(text, page)?;
        page.items(2, &self.rows(&[]), usize::MAX)
    }

    /// Lists the `keys` in which each service differs from the stack files, and suggests the `diff` command that shows
    /// the details. A service without keys is missing from the swarm.
    fn differences(
        &self,
        keys: &BTreeMap<String, Vec<String>>,
        page: &mut TerminalPage,
    ) -> io::Result<()> {
        let lines = keys.iter().map(|(service, keys)| {
            let text =
                if keys.is_empty() { "does not exist".to_owned() } else { join_abbreviated(keys) };
            (service.clone(), text)
        });
        page.blank()?;
        page.items(0, &lines.collect::<Vec<_>>(), usize::MAX)?;

        let watched = self.watched;
        let mut diff = SuggestedCommand::reading_swarm(&watched.swarm, "diff --live")
            .words(&watched.file_options);
        // After a deploy of several stacks, `name` is a list such as `blog, shop`. That is no stack name, so the
        // command gets no `-s`.
        let is_one_stack = !self.view.name.contains(", ");
        if is_one_stack {
            diff = diff.option("-s", &self.view.name);
        }
        page.blank()?;
        page.command(0, &format!("Next: {diff}"))
    }

    /// Writes which services did not converge, why, and what to do. `followed` is the number of all services.
    fn failure(&self, followed: usize, page: &mut TerminalPage) -> io::Result<()> {
        let Self { end, watched, .. } = *self;
        let unconverged = end.unconverged();
        let which = match unconverged.as_slice() {
            [only] => only.service.clone(),
            _ => format!("{} of {}", unconverged.len(), format_count(followed, "service")),
        };
        let verb = match (end, unconverged.len()) {
            (WatchEnd::TimedOut(_), 1) => format!("is not ready after {}", self.took()),
            (WatchEnd::TimedOut(_), _) => format!("are not ready after {}", self.took()),
            _ => "failed to deploy".to_owned(),
        };
        self.headline(&format!("{which} {verb}"), page)?;

        page.blank()?;
        page.items(0, &self.rows(&unconverged), usize::MAX)?;
        diagnosis::write(&with_current_error(end, watched), watched, page)?;
        watched.write_ways_out(page)?;

        // Suggest a command for the first service that still exists, and whose log is not already printed above.
        let to_inspect = unconverged
            .iter()
            .find(|it| it.state != State::Removed && !watched.shows_log_of(&it.service));
        let Some(first) = to_inspect else { return Ok(()) };
        page.blank()?;
        page.command(0, &format!("Next: {}", next(&watched.swarm, first)))
    }

    /// Describes the services that failed, those that are still updating, and those that are done. A long
    /// error that several of them have is printed for the first.
    fn rows(&self, failed: &[&Progress]) -> Vec<(String, String)> {
        let watched = self.watched;
        let is_busy = |it: &&Progress| !it.state.is_final() && !failed.contains(it);
        let busy = watched.progress.iter().filter(is_busy).map(|it| ("still updating: ", it));
        let done = watched.done().into_iter().map(|it| ("done: ", it));

        let mut rows = Vec::new();
        let mut first_with_error = BTreeMap::new();
        for (label, progress) in failed.iter().map(|it| ("", *it)).chain(busy).chain(done) {
            let service = &progress.service;
            let details = watched.details.get(service);
            let version = details.and_then(versions).map_or_default(|it| format!("; {it}"));
            let mut text = format!("{label}{}{version}", self.view.describe(progress, details));

            if let Some(error) = long_error(progress) {
                let first = *first_with_error.entry(error.clone()).or_insert(service);
                if first != service {
                    text = text.replace(&error, &format!("the same error as {first}"));
                }
            }
            rows.push((service.clone(), text));
        }
        rows
    }
}

/// Returns the Docker command that shows details of a failure.
fn next(swarm: &SwarmSelection, progress: &Progress) -> SuggestedCommand {
    let command = if progress.cause.as_ref().is_some_and(has_log) {
        SuggestedCommand::docker(swarm, "service logs --tail 20")
    } else {
        SuggestedCommand::docker(swarm, "service ps --no-trunc")
    };
    command.argument(&progress.service)
}
