//! The reasons for a failed deploy in the output of `watch`: explanations and the logs of tasks.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use serde::Serialize;
use swarm_plan_core::amount::format_duration;
use swarm_plan_core::cluster::TaskError;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_core::watch::{Cause, EndedServer, HealthFailure, Progress, ProgressDetails};
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::{SuggestedAction, Workload};

use crate::output::explain::{log_command, matches};
use crate::output::plan::{NodeRefusal, TerminalPage};
use crate::output::watch::release::WatchedRelease;
use crate::output::watch::undo::SwarmState;
use crate::output::watch::without_secrets;
use crate::review::text::{comma_list_abbreviated, join_with_and};

/// An error with more characters than this is printed in full only once.
const LONG_ERROR: usize = 100;

/// The number of groups of nodes whose reasons are printed for a pending task.
const MAX_REFUSALS: usize = 8;

/// The step of a suggested `start_period`, in milliseconds.
const MINUTE: u64 = 60_000;

/// What the verdict of `watch` shows in addition to the states of the services.
#[derive(Debug, Default)]
pub(crate) struct WatchDetails {
    /// The latest details of each service, by name.
    pub(crate) details: BTreeMap<String, ProgressDetails>,
    /// The latest state of all followed services.
    pub(crate) progress: Vec<Progress>,
    /// Why the nodes refuse the pending tasks, by service.
    pub(crate) refusals: BTreeMap<String, Vec<NodeRefusal>>,
    pub(crate) release: WatchedRelease,
    pub(crate) state: SwarmState,
    pub(crate) logs: Vec<TaskLog>,
    /// The options with which another command finds the stack files, and their values.
    pub(crate) file_options: Vec<String>,
    /// The swarm that suggested commands reach.
    pub(crate) swarm: Arc<SwarmSelection>,
    /// The directories that a restarted task finds on every node.
    pub(crate) shared_paths: SharedPaths,
}

impl WatchDetails {
    /// Whether the verdict has the end of a log of this service.
    pub(super) fn shows_log_of(&self, service: &str) -> bool {
        let is_read = |it: &&TaskLog| it.problem.is_none() && !it.lines.is_empty();
        self.logs.iter().filter(is_read).any(|it| it.service == service)
    }
}

/// The end of the log of a failed task.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct TaskLog {
    pub(crate) service: String,
    /// The name of the task, such as `shop_web.1`.
    pub(crate) task: String,
    /// The last lines, without secrets.
    pub(crate) lines: Vec<String>,
    /// The reason why the log could not be read in full, or null.
    pub(crate) problem: Option<String>,
}

/// The cause and the remedy of one error.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct Diagnosis<'a> {
    /// The services that have the error.
    services: Vec<&'a str>,
    /// The meaning of the error.
    means: String,
    /// Its cause, or its possible causes.
    why: String,
    /// The remedy.
    #[serde(rename = "do")]
    remedy: String,
}

impl<'a> Diagnosis<'a> {
    /// Completes the command that reads a log, if only one service has the error.
    fn name_service_of_log(&mut self, swarm: &SwarmSelection) {
        if let [service] = self.services[..] {
            let command = log_command(swarm, Some(service));
            self.remedy = self.remedy.replace(&log_command(swarm, None), &command);
        }
    }

    /// Adds a service with the same cause. Its texts can name another image or path.
    fn add(&mut self, service: &'a str, means: &str, remedy: &str) {
        if !self.services.contains(&service) {
            self.services.push(service);
        }
        for (known, new) in [(&mut self.means, means), (&mut self.remedy, remedy)] {
            for sentence in new.split_inclusive(". ").map(str::trim_end) {
                if !known.contains(sentence) {
                    known.extend([" ", sentence]);
                }
            }
        }
    }
}

/// Explains the errors of the services, each cause once.
///
/// Details about one service are preferred to the general explanation of its error, which is looked up once for each
/// error text.
pub(super) fn diagnoses<'a>(failed: &[&'a Progress], watched: &WatchDetails) -> Vec<Diagnosis<'a>> {
    let mut diagnoses = Vec::new();
    let mut texts_by_error = BTreeMap::new();
    for progress in failed {
        let Some(cause) = &progress.cause else { continue };
        let explanations = if let Some(texts) = explain_details(progress, failed, watched) {
            vec![texts]
        } else {
            let look_up = || known_texts(&watched.swarm, cause);
            texts_by_error.entry(&cause.error).or_insert_with(look_up).clone()
        };

        for texts in explanations {
            add_diagnosis(&mut diagnoses, &progress.service, texts);
        }
    }

    for diagnosis in &mut diagnoses {
        diagnosis.name_service_of_log(&watched.swarm);
    }
    diagnoses
}

/// Adds a service to the diagnosis with the same cause or the same advice, or else starts a new one.
fn add_diagnosis<'a>(diagnoses: &mut Vec<Diagnosis<'a>>, service: &'a str, texts: [String; 3]) {
    let [means, why, remedy] = texts;
    let has_same_advice = |known: &Diagnosis| known.means == means && known.remedy == remedy;
    match diagnoses.iter_mut().find(|known| known.why == why || has_same_advice(known)) {
        Some(same) => same.add(service, &means, &remedy),
        None => diagnoses.push(Diagnosis { services: vec![service], means, why, remedy }),
    }
}

/// Explains a server that has ended or failed its health check. The texts cover all `failed` services with that cause.
fn explain_details(
    progress: &Progress,
    failed: &[&Progress],
    watched: &WatchDetails,
) -> Option<[String; 3]> {
    let own = watched.details.get(&progress.service)?;
    let known = failed.iter().filter_map(|it| watched.details.get_key_value(&it.service));

    if let Some(reason) = own.ended {
        let same = known.filter(|(_, details)| details.ended == Some(reason));
        return Some(ended(watched, reason, same));
    }

    let health = own.health?;
    let failures = known.filter_map(|(_, details)| details.health);
    let same = failures.filter(|it| it.was_healthy == health.was_healthy);
    let longest = same.reduce(|one, other| HealthFailure {
        lifetime: one.lifetime.max(other.lifetime),
        start_period: one.start_period.max(other.start_period),
        is_exact: false,
        ..one
    });
    Some(unhealthy(longest.unwrap_or(health)))
}

/// Whether all that is known about the error of a service is that its log has the reason.
fn points_to_log(progress: &Progress) -> bool {
    let found = progress
        .cause
        .iter()
        .flat_map(|it| matches(SwarmSelection::DEFAULT, &without_secrets(&it.error)));
    found.map(|it| it.points_to_log).reduce(|one, other| one && other).unwrap_or_default()
}

fn known_texts(swarm: &SwarmSelection, cause: &Cause) -> Vec<[String; 3]> {
    let explanations = matches(swarm, &without_secrets(&cause.error));
    explanations
        .into_iter()
        .map(|it| it.explanation)
        .map(|it| [it.means, it.why, it.todo])
        .collect()
}

/// Returns the meaning, the cause and the remedy of a server that has exited with 0.
fn ended<'a>(
    watched: &WatchDetails,
    reason: EndedServer,
    services: impl Iterator<Item = (&'a String, &'a ProgressDetails)>,
) -> [String; 3] {
    let restart = |(name, details): (&String, &ProgressDetails)| {
        let workload = Workload::of_spec(&details.spec, &watched.shared_paths);
        let losses = SuggestedAction::Restart(workload).losses();
        let command = format!("`{}`", SuggestedCommand::restart_service(&watched.swarm, name));
        losses.iter().fold(command, |text, loss| format!("{text} ({loss})"))
    };
    let commands: Vec<String> = services.map(restart).collect();

    let (why, first) = match reason {
        EndedServer::Unhealthy => (
            "It has probably failed its health check, after which Swarm stops a task.",
            "Make sure that the health check can pass. ",
        ),
        EndedServer::Stopped => (
            "It was stopped, as after a failed health check or by `docker stop`, or its process exited.",
            "",
        ),
    };

    [
        "The server exited with 0. Its restart policy does not treat that as a failure, so Swarm \
         will not start another task."
            .to_owned(),
        why.to_owned(),
        format!(
            "{first}Set `deploy.restart_policy.condition` to `any`. Until then, start the tasks again with {}.",
            join_with_and(&commands)
        ),
    ]
}

/// Returns the meaning, the cause and the remedy of a failed health check.
fn unhealthy(health: HealthFailure) -> [String; 3] {
    let bound = if health.is_exact { "" } else { "at most " };
    let lived = format!(
        "The task ran for {bound}{}",
        format_duration(health.lifetime.div_ceil(1000) * 1000)
    );
    let inspect =
        "To see the output of the check, run `docker inspect` for the container on its node.";
    if health.was_healthy {
        return [
            format!("{lived}. It was healthy at first, and then failed its health check."),
            "The application stopped working, or answers more slowly than `timeout` allows."
                .to_owned(),
            inspect.to_owned(),
        ];
    }

    let longer = health.lifetime.max(health.start_period).saturating_mul(2).div_ceil(MINUTE).max(1);
    [
        format!("{lived}, and never passed its health check."),
        "The application needs longer to start, or the check cannot succeed.".to_owned(),
        format!("If it starts slowly, set `healthcheck.start_period: {longer}m`. {inspect}"),
    ]
}

/// Returns whether the program of a failed task ran, so that it can have a log.
pub(crate) fn has_log(cause: &Cause) -> bool {
    let error = TaskError::reported(&cause.error, None);
    let has_ended = error == TaskError::None || error.is_nonzero_exit();
    (cause.exit_code.is_some() && has_ended) || error.is_unhealthy()
}

/// Returns the error of a service as it is printed, if it is long.
pub(super) fn long_error(progress: &Progress) -> Option<String> {
    let error = without_secrets(&progress.cause.as_ref()?.error);
    (error.chars().count() > LONG_ERROR).then_some(error)
}

/// Cuts a long error in a line of progress. The verdict has all of it.
pub(crate) fn abbreviated(line: &str, progress: &Progress) -> String {
    let Some(error) = long_error(progress) else { return line.to_owned() };
    let start: String = error.chars().take(LONG_ERROR / 2).collect();
    line.replace(&error, &format!("{}…", start.trim_end()))
}

/// Writes the explanations, and then the logs.
pub(super) fn write(
    failed: &[&Progress],
    watched: &WatchDetails,
    page: &mut TerminalPage,
) -> io::Result<()> {
    write_refusals(watched, page)?;
    write_diagnoses(failed, watched, page)?;
    write_logs(watched, page)
}

/// The most columns to which the names of nodes are padded.
const MAX_NODES_WIDTH: usize = 30;

/// Writes why no node takes the pending tasks. Services with the same reasons share a paragraph.
fn write_refusals(watched: &WatchDetails, page: &mut TerminalPage) -> io::Result<()> {
    let mut groups: Vec<(Vec<&String>, &Vec<NodeRefusal>)> = Vec::new();
    for (service, refusals) in &watched.refusals {
        match groups.iter_mut().find(|(_, known)| *known == refusals) {
            Some((services, _)) => services.push(service),
            None => groups.push((vec![service], refusals)),
        }
    }

    for (services, refusals) in groups {
        page.blank()?;
        page.line(
            0,
            &format!("No node can run the pending task of {}:", join_with_and(&services)),
        )?;
        let rows = refusals
            .iter()
            .take(MAX_REFUSALS)
            .map(|it| (comma_list_abbreviated(&it.nodes), it.text.clone()));
        page.items(2, &rows.collect::<Vec<_>>(), MAX_NODES_WIDTH)?;
        if refusals.len() > MAX_REFUSALS {
            page.line(2, "and more (--format json)")?;
        }
    }

    if !watched.refusals.is_empty() {
        let plan = SuggestedCommand::reading_swarm(&watched.swarm, "plan --live")
            .words(&watched.file_options);
        page.line(0, &format!("Run `{plan}` for suggested fixes."))?;
    }
    Ok(())
}

/// Explains the errors of the `failed` services of a watched deploy: what each means, why it happens, and what to do.
fn write_diagnoses(
    failed: &[&Progress],
    watched: &WatchDetails,
    page: &mut TerminalPage,
) -> io::Result<()> {
    // Skip the general explanation if the output has a better one: the reasons for which the nodes refuse a pending
    // task, or the task's log if the explanation would only point to it.
    let unexplained = failed.iter().copied().filter(|progress| {
        let is_told_by_log = watched.shows_log_of(&progress.service) && points_to_log(progress);
        !watched.refusals.contains_key(&progress.service) && !is_told_by_log
    });

    for Diagnosis { services, means, why, remedy } in
        diagnoses(&unexplained.collect::<Vec<_>>(), watched)
    {
        page.blank()?;
        let subject =
            if failed.len() > 1 { format!("{}: ", services.join(", ")) } else { String::new() };
        let rows = [("What", format!("{subject}{means}")), ("Why", why), ("Do", remedy)];
        // `usize::MAX` sets no limit for the width of the labels.
        page.items(0, &rows.map(|(label, text)| (label.to_owned(), text)), usize::MAX)?;
    }
    Ok(())
}

/// Writes the last lines of the logs of failed tasks, or the reason why they could not be read.
fn write_logs(watched: &WatchDetails, page: &mut TerminalPage) -> io::Result<()> {
    for TaskLog { task, lines, problem, .. } in &watched.logs {
        page.blank()?;
        match problem {
            Some(problem) => {
                let part = if lines.is_empty() { "" } else { " in full" };
                page.line(0, &format!("The log of {task} was not read{part}: {problem}."))?;
            }
            None if lines.is_empty() => page.line(0, &format!("The log of {task} is empty."))?,
            None => page.line(0, &format!("The log of {task} ends with:"))?,
        }

        // The prefix keeps GitHub Actions from taking a line of the log that starts with `::` for a command.
        lines.iter().try_for_each(|it| page.command(2, format!("| {it}").trim_end()))?;
    }
    Ok(())
}
