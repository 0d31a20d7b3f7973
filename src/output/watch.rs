//! The output of `watch`: a line for each service and a verdict, or one JSON event per line. The event
//! types and their comments generate `schemas/watch.schema.json`.

use std::collections::BTreeMap;
use std::io;

use serde::Serialize;
use serde_json::json;
use swarm_plan_core::amount::time;
use swarm_plan_core::cluster::hide;
use termcolor::WriteColor;

use crate::deployers::command::{Command, SwarmSelection};
use crate::output::diagnosis::{self, Diagnosis, Evidence, TaskLog, has_log, long_error};
use crate::output::escaped;
use crate::output::plan::{NodeRefusal, Page};
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::plural::count;
use swarm_plan_core::watch::{Cause, Details, Progress, Stall, State};

use crate::output::signs::Sign;
use crate::output::text::few;
use crate::output::watch_note::WatchNote;
use crate::output::watch_release::{LastState, versions};

/// The result of a followed deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WatchEnd {
    /// All services run and match the files. `with_networks` is false if the networks could not be
    /// read, and so were not compared.
    AsDeclared {
        with_networks: bool,
    },
    /// All services run; there are no files to compare them with.
    Converged,
    /// All services run, but some differ from the files. Holds the keys that differ, by service.
    Differs(BTreeMap<String, Vec<String>>),
    Failed(Vec<Progress>),
    TimedOut(Vec<Progress>),
}

impl WatchEnd {
    pub fn is_good(&self) -> bool {
        matches!(self, Self::AsDeclared { .. } | Self::Converged)
    }

    /// Returns the services that did not converge.
    pub(crate) fn unconverged(&self) -> Vec<&Progress> {
        match self {
            Self::Failed(all) => all
                .iter()
                .filter(|it| it.state.is_bad() || it.state == State::RollingBack)
                .collect(),
            Self::TimedOut(all) => {
                all.iter().filter(|it| it.state.is_bad() || !it.state.is_final()).collect()
            }
            _ => Vec::new(),
        }
    }

    fn result(&self) -> DeployResult {
        match self {
            Self::AsDeclared { .. } | Self::Converged => DeployResult::Converged,
            Self::Differs(_) => DeployResult::Differs,
            Self::Failed(_) => DeployResult::Failed,
            Self::TimedOut(_) => DeployResult::Timeout,
        }
    }
}

/// The names and predictions that the output needs.
#[derive(Clone, Debug, Default)]
pub struct WatchView {
    /// The name of the stack.
    pub name: String,
    /// The predicted duration of each update in milliseconds, by service.
    pub expected: BTreeMap<String, u64>,
    /// The host names of nodes by their ids.
    pub nodes: BTreeMap<String, String>,
}

/// One event of a deploy. Each line of the output is an event. New versions only add fields.
#[cfg(test)]
#[derive(schemars::JsonSchema)]
#[schemars(untagged, extend("type" = "object"))]
#[expect(dead_code, reason = "only its schema is used")]
enum Event<'a> {
    Service(ServiceEvent<'a>),
    End(EndEvent<'a>),
}

/// The state of a service.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct ServiceEvent<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    #[cfg_attr(test, schemars(extend("const" = "service")))]
    event: &'static str,
    /// Milliseconds since the first response of the manager.
    at_ms: u64,
    service: &'a str,
    /// The states from `converged` on are final; `paused` and those after it are failures.
    #[cfg_attr(test, schemars(with = "String", extend("enum" = STATES)))]
    state: State,
    /// The number of running tasks of the new version; for a job, of tasks that ended without an error.
    done: u64,
    /// The desired number of tasks.
    tasks: u64,
    /// The number of running tasks of other versions than the service's current one.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    old_tasks: u64,
    /// Milliseconds since a task last changed, once that is 30 seconds or more; otherwise null.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    stalled_ms: Option<u64>,
    /// The predicted duration of the update in milliseconds, or null.
    expected_ms: Option<u64>,
    /// The state as text.
    text: String,
    /// The task that failed last, or null.
    cause: Option<FailedTask<'a>>,
}

#[cfg(test)]
const STATES: [State; 15] = [
    State::Starting,
    State::Updating,
    State::Restarting,
    State::RollingBack,
    State::Watched,
    State::Converged,
    State::Paused,
    State::RolledBack,
    State::RollbackPaused,
    State::Pending,
    State::Crashing,
    State::Failed,
    State::NoImage,
    State::NoNetwork,
    State::Removed,
];

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct FailedTask<'a> {
    /// The name of the task, such as `shop_web.1`.
    task: &'a str,
    node: Option<&'a str>,
    exit_code: Option<i64>,
    /// Swarm's message, without secrets.
    error: String,
    /// The number of tasks that failed in the same slot, or on the same node for a global service.
    failures: usize,
}

/// The result of the deploy.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct EndEvent<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    #[cfg_attr(test, schemars(extend("const" = "end")))]
    event: &'static str,
    /// Milliseconds since the first response of the manager.
    at_ms: u64,
    stack: &'a str,
    /// The exit code is 0 with `converged`, and 1 otherwise.
    result: DeployResult,
    /// Whether the services were compared with stack files.
    compared: bool,
    /// The services that did not converge, or differ from the files.
    services: Vec<&'a str>,
    /// The keys that differ, by service. The list is empty for a service that does not exist.
    differences: &'a BTreeMap<String, Vec<String>>,
    /// The cause and the remedy of each distinct error that is known.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    explanations: Vec<Diagnosis<'a>>,
    /// With `--logs`, the log of one failed task for each service whose program ran.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    logs: &'a [TaskLog],
    /// The last state of each service that the deploy changed, or that did not converge.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    states: Vec<LastState<'a>>,
    /// Why the nodes refuse the pending tasks, by service.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    refusals: &'a BTreeMap<String, Vec<NodeRefusal>>,
    /// Remarks that do not decide the result, such as a task that moved away from its volume.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    notes: Vec<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
enum DeployResult {
    Converged,
    Differs,
    Failed,
    Timeout,
}

const SCHEMA: &str = "swarm-plan/watch/1";

/// The note for a manager that denies access to its networks.
pub(super) const NO_NETWORKS: &str =
    "Networks were not compared, as the manager does not show them.";

impl WatchView {
    /// Describes the state of a service: `2/4 tasks replaced`.
    pub fn words(&self, progress: &Progress) -> String {
        self.describe(progress, None)
    }

    /// Like `words`, and adds which tasks still run and what a stalled service is waiting for.
    pub(crate) fn describe(&self, progress: &Progress, details: Option<&Details>) -> String {
        let mut parts = vec![self.state(progress, details)];
        if let Some(details) = details {
            if details.may_be_unhealthy
                && !matches!(progress.state, State::Watched | State::Converged)
            {
                parts.push("it has probably failed its health check".to_owned());
            }
            parts.extend(still_running(progress, details));
            let earlier =
                details.earlier_failure.as_ref().filter(|_| progress.state == State::Starting);
            parts.extend(earlier.map(|it| format!("before this deploy, {}", self.cause(it))));
            parts.extend(details.stall.as_ref().map(|it| self.stall(it)));
        }
        parts.join("; ")
    }

    /// Describes a stall: `no progress for 2m: shop_web.1 on w2 has not stopped yet`.
    fn stall(&self, stall: &Stall) -> String {
        let duration = time(rounded_stall(stall));
        let Some(task) = &stall.task else { return format!("no progress for {duration}") };
        let state = match task.state {
            "running" => return format!("{} has been running for {duration}", task.name),
            "preparing" => "is preparing, which includes pulling its image",
            "starting" => "has not passed its health check yet",
            "stopping" => "has not stopped yet",
            "ready" => "is waiting for its restart delay or for the old task to stop",
            "new" => "is waiting for an address in its network",
            "pending" => "is waiting for a node",
            _ => "is waiting for its node to respond",
        };
        format!("no progress for {duration}: {}{} {state}", task.name, self.on_node(&task.node))
    }

    /// Returns a phrase such as ` on w2`, or an empty string if the node's name is unknown.
    fn on_node(&self, id: &str) -> String {
        self.nodes.get(id).map(|it| format!(" on {it}")).unwrap_or_default()
    }

    fn state(&self, it: &Progress, details: Option<&Details>) -> String {
        let run = doing(it, details);
        let is_manual = it.cause.is_none() && details.is_some_and(Details::is_manual_rollback);
        let tasks = format!("{}/{} tasks", it.done, it.tasks);
        let cause = it.cause.as_ref().map(|it| self.cause(it));
        let because = cause.as_ref().map(|it| format!(": {it}")).unwrap_or_default();
        let task = it.cause.as_ref().map_or("a task", |it| it.task.as_str());
        let error = it.cause.as_ref().map(|it| without_secrets(&it.error)).unwrap_or_default();
        match it.state {
            State::Starting | State::Converged => format!("{tasks} {run}"),
            State::Updating => format!("{tasks} replaced"),
            State::Restarting => format!("{tasks} {run}{because}"),
            State::Watched => format!("{tasks} {run}, checking for failures"),
            State::RollingBack if is_manual => "a rollback by hand is under way".to_owned(),
            State::RolledBack if is_manual => {
                "rolled back to the previous version by hand".to_owned()
            }
            State::RollingBack => format!("Swarm rolls the update back{because}"),
            State::Paused => format!("the update is paused{because}"),
            State::RolledBack => format!("rolled back to the previous version{because}"),
            State::RollbackPaused => format!("the rollback is paused{because}"),
            State::Pending if it.tasks == 0 => format!("has no task: {error}"),
            State::Pending if details.is_some_and(|it| it.may_be_forgotten) => {
                format!("{task} has been pending since before the last deploy")
            }
            State::Pending => format!("{task} is pending: {error}"),
            State::Crashing => format!("keeps failing{because}"),
            State::Failed => format!("failed, and Swarm does not restart it{because}"),
            State::NoImage => format!("{task} cannot start: {error}"),
            State::NoNetwork => {
                format!("{task} waits for its network; the log of the manager has the reason")
            }
            State::Removed => "the service was removed".to_owned(),
        }
    }

    /// Like `words`, and adds the elapsed and the predicted time of an update. `now` is in milliseconds.
    pub fn line(&self, now: u64, progress: &Progress) -> String {
        self.timed_line(now, progress, None)
    }

    /// Like `line`, with the details.
    pub(crate) fn timed_line(
        &self,
        now: u64,
        progress: &Progress,
        details: Option<&Details>,
    ) -> String {
        let words = self.describe(progress, details);
        let is_stalled = details.is_some_and(|it| it.stall.is_some());
        match self.expected.get(&progress.service) {
            Some(expected) if progress.state == State::Updating && !is_stalled => {
                format!("{words}, {} of ~{}", time(now / 1000 * 1000), time(*expected))
            }
            _ => words,
        }
    }

    /// Describes a failed task: `shop_web.1 on w2 failed with exit code 1`.
    fn cause(&self, it: &Cause) -> String {
        let place = self.on_node(&it.node);
        let error = without_secrets(&it.error);
        let what = match it.exit_code {
            _ if error.contains("unhealthy container") => "failed its health check".to_owned(),
            Some(0) if error.is_empty() => "ended with exit code 0".to_owned(),
            Some(code) if error.is_empty() || error.starts_with("task: non-zero exit") => {
                format!("failed with exit code {code}")
            }
            _ => return format!("{}{place}: {error}", it.task),
        };
        let times =
            if it.failures > 1 { format!(", {} times", it.failures) } else { String::new() };
        format!("{}{place} {what}{times}", it.task)
    }

    /// Writes the state of a service as one line of JSON.
    pub fn event(&self, now: u64, progress: &Progress, out: &mut dyn WriteColor) -> io::Result<()> {
        self.detailed_event(now, progress, None, out)
    }

    /// Like `event`, with the details.
    pub(crate) fn detailed_event(
        &self,
        now: u64,
        it: &Progress,
        details: Option<&Details>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let cause = it.cause.as_ref().map(|it| FailedTask {
            task: &it.task,
            node: self.nodes.get(&it.node).map(String::as_str),
            exit_code: it.exit_code,
            error: without_secrets(&it.error),
            failures: it.failures,
        });
        let event = ServiceEvent {
            schema: SCHEMA,
            event: "service",
            at_ms: now,
            service: &it.service,
            state: it.state,
            done: it.done,
            tasks: it.tasks,
            old_tasks: details.map_or(0, |it| it.old_tasks),
            stalled_ms: details.and_then(|it| it.stall.as_ref()).map(|it| it.duration),
            expected_ms: self.expected.get(&it.service).copied(),
            text: self.describe(it, details),
            cause,
        };
        writeln!(out, "{}", serde_json::to_string(&event)?)
    }

    /// Writes the verdict as one line of JSON.
    pub fn end_event(&self, now: u64, end: &WatchEnd, out: &mut dyn WriteColor) -> io::Result<()> {
        self.end_event_with(now, end, &Evidence::default(), &[], out)
    }

    /// Like `end_event`, with the evidence and notes.
    pub(crate) fn end_event_with(
        &self,
        now: u64,
        end: &WatchEnd,
        evidence: &Evidence,
        notes: &[WatchNote],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let none = BTreeMap::new();
        let (services, differences) = match end {
            WatchEnd::Differs(them) => (them.keys().map(String::as_str).collect(), them),
            _ => (end.unconverged().iter().map(|it| it.service.as_str()).collect(), &none),
        };
        let event = EndEvent {
            schema: SCHEMA,
            event: "end",
            at_ms: now,
            stack: &self.name,
            result: end.result(),
            compared: matches!(end, WatchEnd::AsDeclared { .. } | WatchEnd::Differs(_)),
            services,
            differences,
            explanations: diagnosis::diagnoses(&with_current_error(end, evidence), evidence),
            logs: &evidence.logs,
            states: evidence.last_states(),
            refusals: &evidence.refusals,
            notes: notes.iter().map(|it| it.text(&self.nodes)).collect(),
        };
        writeln!(out, "{}", serde_json::to_string(&event)?)
    }

    /// Describes the services that failed, those that are still updating, and those that are done. A long
    /// error that several of them have is printed for the first.
    fn rows(&self, failed: &[&Progress], evidence: &Evidence) -> Vec<(String, String)> {
        let is_busy = |it: &&Progress| !it.state.is_final() && !failed.contains(it);
        let busy = evidence.progress.iter().filter(is_busy).map(|it| ("still updating: ", it));
        let done = evidence.done().into_iter().map(|it| ("done: ", it));
        let mut first_with = BTreeMap::new();
        let row = |(label, it): (&str, &Progress)| {
            let details = evidence.details.get(&it.service);
            let version =
                details.and_then(versions).map(|it| format!("; {it}")).unwrap_or_default();
            let mut text = format!("{label}{}{version}", self.describe(it, details));
            if let Some(error) = long_error(it) {
                let first = first_with.entry(error.clone()).or_insert_with(|| it.service.clone());
                if *first != it.service {
                    text = text.replace(&error, &format!("the same error as {first}"));
                }
            }
            (it.service.clone(), text)
        };
        failed.iter().map(|it| ("", *it)).chain(busy).chain(done).map(row).collect()
    }

    /// Writes the verdict as text, in lines of `width` columns.
    pub fn end(
        &self,
        now: u64,
        end: &WatchEnd,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.detailed_end(now, end, &Evidence::default(), &[], width, out)
    }

    /// Like `end`, with the evidence.
    pub(crate) fn detailed_end(
        &self,
        now: u64,
        end: &WatchEnd,
        evidence: &Evidence,
        notes: &[WatchNote],
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let page = &mut Page { out, width };
        let name = &self.name;
        let took = time(now / 1000 * 1000);
        let has_ended = evidence.details.values().any(|it| it.completed > 0);
        let is_partial = !evidence.release.untouched.is_empty()
            && evidence.progress.iter().all(|it| !evidence.release.untouched.contains(&it.service));
        let all_run = match (has_ended, is_partial) {
            (false, false) => "all services run",
            (false, true) => "all changed services run",
            (true, false) => "each service runs or has ended",
            (true, true) => "each changed service runs or has ended",
        };
        let verdict = |page: &mut Page, sign: Sign, text: &str| {
            page.verdict(sign, text)?;
            notes.iter().try_for_each(|it| page.line(2, &it.text(&self.nodes)))
        };
        let good = |page: &mut Page, text: &str| {
            verdict(page, WatchNote::sign(notes), text)?;
            page.items(2, &self.rows(&[], evidence), usize::MAX)
        };
        match end {
            WatchEnd::AsDeclared { with_networks } => {
                let text = format!("{name}: {all_run} as the files say, after {took}");
                good(page, &text)?;
                if *with_networks { Ok(()) } else { page.line(0, NO_NETWORKS) }
            }
            WatchEnd::Converged => {
                good(page, &format!("{name}: {all_run}, after {took}"))?;
                if is_partial {
                    return Ok(());
                }
                page.line(0, "No stack file was compared; name it with `-c FILE`.")
            }
            WatchEnd::Differs(them) => {
                let text = format!("{name}: {all_run}, but not as the files say");
                verdict(page, Sign::Fails, &text)?;
                page.items(2, &self.rows(&[], evidence), usize::MAX)?;
                page.blank()?;
                let line = |(name, keys): (&String, &Vec<String>)| {
                    let text =
                        if keys.is_empty() { "does not exist".to_owned() } else { few(keys) };
                    (name.clone(), text)
                };
                page.items(0, &them.iter().map(line).collect::<Vec<_>>(), usize::MAX)?;
                page.blank()?;
                let mut diff = Command::reading_swarm(&evidence.swarm, "diff --live")
                    .words(&evidence.file_options);
                // Without a name, `diff` compares all stacks of the repository.
                if !name.contains(", ") {
                    diff = diff.option("-s", name);
                }
                page.command(0, &format!("Next: {diff}"))
            }
            WatchEnd::Failed(_) | WatchEnd::TimedOut(_) => {
                let unconverged = end.unconverged();
                let which = match unconverged.as_slice() {
                    [only] => only.service.clone(),
                    _ => format!("{} of {}", unconverged.len(), count(all(end), "service")),
                };
                let verb = match (end, unconverged.len()) {
                    (WatchEnd::TimedOut(_), 1) => format!("is not ready after {took}"),
                    (WatchEnd::TimedOut(_), _) => format!("are not ready after {took}"),
                    (_, 1) => "does not run as deployed".to_owned(),
                    _ => "do not run as deployed".to_owned(),
                };
                verdict(page, Sign::Fails, &format!("{name}: {which} {verb}"))?;
                page.blank()?;
                page.items(0, &self.rows(&unconverged, evidence), usize::MAX)?;
                diagnosis::write(&with_current_error(end, evidence), evidence, page)?;
                evidence.write_ways_out(page)?;
                let is_open = |it: &&&Progress| {
                    it.state != State::Removed && !evidence.shows_log_of(&it.service)
                };
                let Some(first) = unconverged.iter().find(is_open) else { return Ok(()) };
                page.blank()?;
                page.command(0, &format!("Next: {}", next(&evidence.swarm, first)))
            }
        }
    }
}

/// Returns the services that did not converge, except those whose error may be stale.
fn with_current_error<'a>(end: &'a WatchEnd, evidence: &Evidence) -> Vec<&'a Progress> {
    let mut failed = end.unconverged();
    failed.retain(|it| !evidence.details.get(&it.service).is_some_and(|it| it.may_be_forgotten));
    failed
}

/// Returns the verb for the tasks that count as done.
fn doing(progress: &Progress, details: Option<&Details>) -> &'static str {
    match details.map_or(0, |it| it.completed) {
        0 => "run",
        completed if completed < progress.done => "have ended or still run",
        _ => "have ended",
    }
}

/// Describes which tasks of a failing service still serve requests.
fn still_running(progress: &Progress, details: &Details) -> Option<String> {
    let old_tasks = details.old_tasks;
    let Progress { state, done, tasks, .. } = *progress;
    let is_rollback = matches!(state, State::RolledBack | State::RollbackPaused);
    let shows_count = matches!(state, State::Starting | State::Restarting);
    let is_down = state.is_bad() && state != State::Removed && tasks > 0;
    let verb = |number: u64| if number == 1 { "runs" } else { "run" };
    let old = || {
        let version = if is_rollback { "failed" } else { "old" };
        let tasks = count(old_tasks as usize, "task");
        format!("{tasks} of the {version} version still {}", verb(old_tasks))
    };
    let current = || {
        let version = if is_rollback { "previous" } else { "new" };
        format!("{done}/{tasks} tasks of the {version} version {}", doing(progress, Some(details)))
    };
    match (done, old_tasks) {
        (_, 1..) if shows_count => Some(old()),
        _ if !is_down => None,
        (0, 0) => Some("no task runs".to_owned()),
        (0, _) => Some(old()),
        (_, 0) => Some(current()),
        _ => Some(format!("{}, and {}", current(), old())),
    }
}

/// Rounds the duration of a stall down to 30 seconds or whole minutes, so that its line changes rarely.
fn rounded_stall(stall: &Stall) -> u64 {
    let unit = if stall.duration < 60_000 { 30_000 } else { 60_000 };
    stall.duration / unit * unit
}

/// Returns the number of followed services if the deploy failed or timed out, and otherwise 0.
fn all(end: &WatchEnd) -> usize {
    match end {
        WatchEnd::Failed(all) | WatchEnd::TimedOut(all) => all.len(),
        _ => 0,
    }
}

/// Returns the Docker command that shows details of a failure.
fn next(swarm: &SwarmSelection, it: &Progress) -> Command {
    let has_log = it.cause.as_ref().is_some_and(has_log);
    let command = if has_log {
        Command::docker(swarm, "service logs --tail 20")
    } else {
        Command::docker(swarm, "service ps --no-trunc")
    };
    command.argument(&it.service)
}

/// Masks secrets in an error from Swarm, which can quote a command line.
pub(crate) fn without_secrets(text: &str) -> String {
    let hidden = hide::hidden(&json!({ "Err": text }));
    escaped(hidden["Err"].as_str().unwrap_or_default()).into_owned()
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Event>("watch", "swarm-plan watch --format json");
}
