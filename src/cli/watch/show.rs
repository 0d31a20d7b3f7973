//! Prints the progress of a deploy: live lines in a terminal, otherwise one line for each change.

use std::collections::BTreeMap;
use std::io::{IsTerminal, stderr, stdout};
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};
use swarm_plan_core::watch::{PreviousSpecState, Progress, ProgressDetails, State, WatchedService};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::ListFormat;
use crate::cli::error::Error;
use crate::cli::terminal::{self, Terminal};
use crate::cli::watch::deploy::WatchedDeploy;
use crate::output::{
    WatchDetails, WatchEnd, WatchNote, WatchView, abbreviated, escape_control_chars,
};

pub(super) struct ProgressPrinter {
    view: WatchView,
    format: ListFormat,
    is_quiet: bool,
    /// The live lines, by service.
    bars: Option<(MultiProgress, BTreeMap<String, ProgressBar>)>,
    /// The last printed state and text of each service.
    last: BTreeMap<String, (Progress, String)>,
    /// The evidence, which is printed with the verdict.
    pub(super) watched: WatchDetails,
}

impl ProgressPrinter {
    /// Sets up the output of `watch` for the followed `services`. An interactive terminal gets one line for each
    /// service that is redrawn, and other output gets a new line for each change.
    ///
    /// `expected` has the estimated duration of each service's update, in milliseconds.
    pub(super) fn new(
        deploy: &WatchedDeploy,
        services: &[WatchedService],
        expected: BTreeMap<String, u64>,
    ) -> Self {
        let mut watched =
            WatchDetails { swarm: deploy.engine.selection(), ..WatchDetails::default() };
        watched.release.was_run = deploy.has_command();

        let format = deploy.args.format;
        let global = deploy.global;
        let is_interactive = format == ListFormat::Human
            && !global.quiet
            && stdout().is_terminal()
            && stderr().is_terminal();

        Self {
            view: WatchView { name: deploy.title(services), expected, nodes: BTreeMap::new() },
            format,
            is_quiet: global.quiet,
            bars: is_interactive.then(|| (MultiProgress::new(), BTreeMap::new())),
            last: BTreeMap::new(),
            watched,
        }
    }

    /// Shows the result of one poll of `watch`, which came `now` after the start: prints the services whose state has
    /// changed, and keeps the `reports` for the final verdict. `nodes` maps ids to host names.
    pub(super) fn progress(
        &mut self,
        now: Duration,
        reports: &[(Progress, ProgressDetails)],
        nodes: &BTreeMap<String, String>,
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        self.view.nodes.clone_from(nodes);
        self.watched.progress = reports.iter().map(|(progress, _)| progress.clone()).collect();

        let millis = now.as_millis() as u64;
        let widths = reports.iter().map(|(progress, _)| progress.service.chars().count());
        let width = widths.max().unwrap_or_default();

        for (progress, details) in reports {
            let service = &progress.service;
            self.watched.details.insert(service.clone(), details.clone());
            // A service that the deploy has left as it was needs no line.
            if self.is_idle(progress, details) {
                continue;
            }

            let text = self.view.timed_line(millis, progress, Some(details));
            let line = format!("{service:width$}  {}", abbreviated(&text, progress));
            // A terminal has one line for each service, which is redrawn. Other output gets a new line for each
            // change.
            if let Some((display, bars)) = &mut self.bars {
                let bar =
                    bars.entry(service.clone()).or_insert_with(|| display.add(line_of_text()));
                bar.set_message(escape_control_chars(&line).into_owned());
                continue;
            }
            let has_changed = self.record(progress, details);
            if !has_changed {
                continue;
            }

            match self.format {
                ListFormat::Json => {
                    self.view.detailed_event(millis, progress, Some(details), terminal.out())?;
                }
                ListFormat::Human if self.is_quiet => {}
                ListFormat::Human => {
                    writeln!(
                        terminal.text(),
                        "{:>4}s  {}",
                        now.as_secs(),
                        escape_control_chars(&line)
                    )?;
                }
            }
            // Flush, so that a CI log shows each line at once.
            terminal.finish()?;
        }
        Ok(())
    }

    /// Remembers the state of a service. Returns whether it differs from the last printed one.
    fn record(&mut self, progress: &Progress, details: &ProgressDetails) -> bool {
        let description = self.view.describe(progress, Some(details));
        // JSON also reports changes that the text does not show.
        let is_unchanged = self.last.get(&progress.service).is_some_and(|(last, printed)| {
            *printed == description && (self.format == ListFormat::Human || last == progress)
        });
        if is_unchanged {
            return false;
        }

        self.last.insert(progress.service.clone(), (progress.clone(), description));
        true
    }

    /// Whether a service needs no line: the command has sent the same spec, and its tasks have run ever since.
    fn is_idle(&self, progress: &Progress, details: &ProgressDetails) -> bool {
        let has_line = self.last.contains_key(&progress.service)
            || self.bars.as_ref().is_some_and(|(_, bars)| bars.contains_key(&progress.service));
        self.format == ListFormat::Human
            && self.watched.release.was_run
            && details.earlier == PreviousSpecState::Same
            && matches!(progress.state, State::Watched | State::Converged)
            && !has_line
    }

    /// Prints a message to standard error, above the live lines.
    pub(super) fn notice(&self, text: &str) {
        match &self.bars {
            Some((all, _)) => all.suspend(|| terminal::complain(text)),
            None => terminal::complain(text),
        }
    }

    /// Prints how the deploy that `watch` has followed came to its `end`, with the evidence and the `notes`. `elapsed`
    /// is the time for which the services were followed.
    pub(super) fn end(
        &mut self,
        elapsed: Duration,
        end: &WatchEnd,
        notes: &[WatchNote],
        terminal: &mut Terminal,
    ) -> Result<(), Error> {
        let _phase = Phase::start("printing");
        // Remove the live progress lines, which the verdict replaces.
        if let Some((display, _)) = self.bars.take() {
            display.clear()?;
        }

        let millis = elapsed.as_millis() as u64;
        match self.format {
            ListFormat::Json => {
                self.view.end_event_with(millis, end, &self.watched, notes, terminal.out())?;
            }
            ListFormat::Human if self.is_quiet && end.is_good() && notes.is_empty() => {}
            ListFormat::Human => {
                let width = terminal.room();
                self.view.detailed_end(
                    millis,
                    end,
                    &self.watched,
                    notes,
                    width,
                    terminal.text(),
                )?;
            }
        }
        Ok(())
    }
}

fn line_of_text() -> ProgressBar {
    let bar = ProgressBar::new_spinner();
    match ProgressStyle::with_template("{wide_msg}") {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}
