//! The output of `watch`: a line for each service and a verdict, or one JSON event per line. The event
//! types and their comments generate `schemas/watch.schema.json`.

pub(super) mod note;
pub(super) mod release;
pub(super) mod undo;
mod verdict;

use std::collections::BTreeMap;
use std::io;

use serde::Serialize;
use swarm_plan_core::amount::format_duration;
use swarm_plan_core::cluster::{TaskError, hide};
use termcolor::WriteColor;

use crate::output::diagnosis::{self, Diagnosis, TaskLog, WatchDetails};
use crate::output::escape_control_chars;
use crate::output::plan::{NodeRefusal, TerminalPage};
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::watch::{Cause, Progress, ProgressDetails, Stall, State};

use crate::output::watch::note::WatchNote;
use crate::output::watch::release::LastState;
use crate::output::watch::verdict::WatchVerdict;

/// The result of a followed deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WatchEnd {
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
    pub(crate) fn is_good(&self) -> bool {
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
pub(crate) struct WatchView {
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
pub(crate) const NO_NETWORKS: &str =
    "Networks were not compared, as the manager does not show them.";

impl WatchView {
    /// Describes the progress of a service, such as `2/3 tasks replaced`. With `details`, it adds remarks, such as
    /// which tasks still run or what a stalled service is waiting for.
    pub(crate) fn describe(
        &self,
        progress: &Progress,
        details: Option<&ProgressDetails>,
    ) -> String {
        let mut parts = vec![self.state(progress, details)];
        if let Some(details) = details {
            // A server that stops gracefully after a failed health check exits with 0, and Swarm records no error. That
            // is no longer worth a mention once the service is `Watched` or `Converged`.
            if details.may_be_unhealthy
                && !matches!(progress.state, State::Watched | State::Converged)
            {
                parts.push("it has probably failed its health check".to_owned());
            }

            parts.extend(still_running(progress, details));
            // While the tasks start, an earlier failure of the same spec shows what might happen again.
            if progress.state == State::Starting
                && let Some(earlier) = &details.earlier_failure
            {
                parts.push(format!("before this deploy, {}", self.cause(earlier)));
            }
            parts.extend(details.stall.as_ref().map(|it| self.stall(it)));
        }
        parts.join("; ")
    }

    /// Describes a stall: `no progress for 2m: shop_web.1 on w2 has not stopped yet`.
    fn stall(&self, stall: &Stall) -> String {
        let duration = format_duration(rounded_stall(stall));
        let Some(task) = &stall.task else { return format!("no progress for {duration}") };

        let state = match task.state {
            // The deploy only waits for a running task that has to complete, such as a job, which may well be working.
            "running" => return format!("{} has been running for {duration}", task.name),
            "preparing" => "is preparing, which includes pulling its image",
            "starting" => "has not passed its health check yet",
            "lost" => "cannot start, because that node is down",
            "stopping" => "has not stopped yet",
            "ready" => "is waiting for its restart delay or for the old task to stop",
            "new" => "is waiting for an IP address in its network",
            "pending" => "is waiting for a node",
            _ => "is waiting for its node to respond",
        };
        format!("no progress for {duration}: {}{} {state}", task.name, self.on_node(&task.node))
    }

    /// Returns a phrase such as ` on w2`, or an empty string if the node's name is unknown.
    fn on_node(&self, id: &str) -> String {
        self.nodes.get(id).map_or_default(|it| format!(" on {it}"))
    }

    /// Describes the state of a service, such as `2/3 tasks replaced`, with the cause of a failure.
    fn state(&self, progress: &Progress, details: Option<&ProgressDetails>) -> String {
        let activity = doing(progress, details);
        // A rollback is only called manual if no failed task is known. Otherwise, the text names that failure.
        let is_manual =
            progress.cause.is_none() && details.is_some_and(ProgressDetails::is_manual_rollback);
        let tasks = format!("{}/{} tasks", progress.done, progress.tasks);
        let cause = progress.cause.as_ref().map(|it| self.cause(it));
        let cause_suffix = cause.as_ref().map_or_default(|it| format!(": {it}"));
        let task = progress.cause.as_ref().map_or("a task", |it| it.task.as_str());
        let error = progress.cause.as_ref().map_or_default(|it| without_secrets(&it.error));

        match progress.state {
            State::Starting | State::Converged => format!("{tasks} {activity}"),
            State::Updating => format!("{tasks} replaced"),
            State::Restarting => format!("{tasks} {activity}{cause_suffix}"),
            State::Watched => format!("{tasks} {activity}, checking for failures"),
            State::RollingBack if is_manual => "a manual rollback is in progress".to_owned(),
            State::RolledBack if is_manual => {
                "rolled back to the previous version by hand".to_owned()
            }
            State::RollingBack => format!("Swarm is rolling back the update{cause_suffix}"),
            State::Paused => format!("the update is paused{cause_suffix}"),
            State::RolledBack => format!("rolled back to the previous version{cause_suffix}"),
            State::RollbackPaused => format!("the rollback is paused{cause_suffix}"),
            State::Pending if progress.tasks == 0 => format!("has no task: {error}"),
            // Swarm may have stopped trying this task, so its error can be out of date and is left out.
            State::Pending if details.is_some_and(|it| it.may_be_forgotten) => {
                format!("{task} has been pending since before the last deploy")
            }
            State::Pending => format!("{task} is pending: {error}"),
            State::Crashing => format!("keeps failing{cause_suffix}"),
            State::Failed if details.is_some_and(|it| it.has_next_run) => {
                format!("failed, and is waiting for its next run{cause_suffix}")
            }
            State::Failed => format!("failed, and Swarm will not restart it{cause_suffix}"),
            State::NoImage => format!("{task} cannot start: {error}"),
            State::NoNetwork => {
                format!(
                    "{task} is waiting for its network; see the manager's daemon log for the reason"
                )
            }
            State::Removed => "the service was removed".to_owned(),
        }
    }

    /// Returns the line that `watch` shows for a service. During an update with a prediction, it ends with the elapsed
    /// and the predicted time, as in `2/3 tasks replaced, 20s of ~45s`. `now` is the number of milliseconds since the
    /// start.
    pub(crate) fn timed_line(
        &self,
        now: u64,
        progress: &Progress,
        details: Option<&ProgressDetails>,
    ) -> String {
        let words = self.describe(progress, details);
        let is_stalled = details.is_some_and(|it| it.stall.is_some());
        match self.expected.get(&progress.service) {
            // The prediction does not hold for a stalled update, whose text has its own duration.
            Some(expected) if progress.state == State::Updating && !is_stalled => {
                format!(
                    "{words}, {} of ~{}",
                    // Round down to whole seconds.
                    format_duration(now / 1000 * 1000),
                    format_duration(*expected)
                )
            }
            _ => words,
        }
    }

    /// Describes a failed task: `shop_web.1 on w2 failed with exit code 1`. If Swarm has recorded another error than a
    /// failed health check or an exit code, it quotes that error instead.
    fn cause(&self, cause: &Cause) -> String {
        let place = self.on_node(&cause.node);
        let error = TaskError::reported(&cause.error, None);
        let what = match cause.exit_code {
            _ if error.is_unhealthy() => "failed its health check".to_owned(),
            Some(0) if error == TaskError::None => "ended with exit code 0".to_owned(),
            Some(code) if error == TaskError::None || error.is_nonzero_exit() => {
                format!("failed with exit code {code}")
            }
            _ => return format!("{}{place}: {}", cause.task, without_secrets(&cause.error)),
        };

        let times =
            if cause.failures > 1 { format!(", {} times", cause.failures) } else { String::new() };
        format!("{}{place} {what}{times}", cause.task)
    }

    /// Writes the progress of a service as one line of JSON, with its `details` if they are known.
    pub(crate) fn detailed_event(
        &self,
        now: u64,
        progress: &Progress,
        details: Option<&ProgressDetails>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let cause = progress.cause.as_ref().map(|cause| FailedTask {
            task: &cause.task,
            node: self.nodes.get(&cause.node).map(String::as_str),
            exit_code: cause.exit_code,
            error: without_secrets(&cause.error),
            failures: cause.failures,
        });

        let event = ServiceEvent {
            schema: SCHEMA,
            event: "service",
            at_ms: now,
            service: &progress.service,
            state: progress.state,
            done: progress.done,
            tasks: progress.tasks,
            old_tasks: details.map_or(0, |it| it.old_tasks),
            stalled_ms: details.and_then(|it| it.stall.as_ref()).map(|it| it.duration),
            expected_ms: self.expected.get(&progress.service).copied(),
            text: self.describe(progress, details),
            cause,
        };
        writeln!(out, "{}", serde_json::to_string(&event)?)
    }

    /// Writes the last event of `watch --format json`, which says how the deploy has ended. `now` is the number of
    /// milliseconds since the start. `watched` has the logs and states that explain a failure.
    pub(crate) fn end_event_with(
        &self,
        now: u64,
        end: &WatchEnd,
        watched: &WatchDetails,
        notes: &[WatchNote],
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let no_differences = BTreeMap::new();
        // `services` names those at fault: they differ from the stack files, or have not converged.
        let (services, differences) = match end {
            WatchEnd::Differs(differences) => {
                (differences.keys().map(String::as_str).collect(), differences)
            }
            _ => {
                (end.unconverged().iter().map(|it| it.service.as_str()).collect(), &no_differences)
            }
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
            explanations: diagnosis::diagnoses(&with_current_error(end, watched), watched),
            logs: &watched.logs,
            states: watched.last_states(),
            refusals: &watched.refusals,
            notes: notes.iter().map(|it| it.text(&self.nodes)).collect(),
        };
        writeln!(out, "{}", serde_json::to_string(&event)?)
    }

    /// Writes the verdict of `watch` for a terminal. `watched` has the logs and states that explain a failure.
    pub(crate) fn detailed_end(
        &self,
        now: u64,
        end: &WatchEnd,
        watched: &WatchDetails,
        notes: &[WatchNote],
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        WatchVerdict { view: self, end, watched, notes, now }
            .write(&mut TerminalPage::new(out, width))
    }
}

/// Returns the services that did not converge, except those whose error may be stale.
pub(super) fn with_current_error<'a>(
    end: &'a WatchEnd,
    watched: &WatchDetails,
) -> Vec<&'a Progress> {
    let mut failed = end.unconverged();
    failed.retain(|progress| {
        !watched.details.get(&progress.service).is_some_and(|details| details.may_be_forgotten)
    });
    failed
}

/// Describes the state of the tasks that count as done.
fn doing(progress: &Progress, details: Option<&ProgressDetails>) -> &'static str {
    match details.map_or(0, |it| it.completed) {
        0 => "running",
        completed if completed < progress.done => "running or completed",
        _ => "completed",
    }
}

/// Says which tasks of a failing or starting service still run, such as "2 tasks of the old version still running".
/// This tells the user whether the service is down. Returns `None` if the state needs no such remark.
fn still_running(progress: &Progress, details: &ProgressDetails) -> Option<String> {
    let old_tasks = details.old_tasks;
    // `done` counts the tasks of the current spec that run or have completed, and `tasks` those that are wanted.
    let Progress { state, done, tasks, .. } = *progress;
    let is_rollback = matches!(state, State::RolledBack | State::RollbackPaused);
    let is_starting = matches!(state, State::Starting | State::Restarting);
    let has_failed = state.is_bad() && state != State::Removed && tasks > 0;

    // In a rollback the roles are swapped: the old tasks have the failed version, and the current ones the previous
    // version.
    let describe_old = || {
        let version = if is_rollback { "failed" } else { "old" };
        let tasks = format_count(old_tasks as usize, "task");
        format!("{tasks} of the {version} version still running")
    };
    let describe_current = || {
        let version = if is_rollback { "previous" } else { "new" };
        format!("{done}/{tasks} tasks of the {version} version {}", doing(progress, Some(details)))
    };

    // The text of a starting service already has the number of current tasks.
    if is_starting && old_tasks > 0 {
        return Some(describe_old());
    }
    if !has_failed {
        return None;
    }

    match (done, old_tasks) {
        (0, 0) => Some("no tasks running".to_owned()),
        (0, _) => Some(describe_old()),
        (_, 0) => Some(describe_current()),
        _ => Some(format!("{}, and {}", describe_current(), describe_old())),
    }
}

/// Rounds the duration of a stall down to 30 seconds or whole minutes, so that its line changes rarely.
fn rounded_stall(stall: &Stall) -> u64 {
    let unit = if stall.duration < 60_000 { 30_000 } else { 60_000 };
    stall.duration / unit * unit
}

/// Masks secrets in an error from Swarm, which can quote a command line.
pub(crate) fn without_secrets(text: &str) -> String {
    escape_control_chars(&hide::in_message(text)).into_owned()
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<Event>("watch", "swarm-plan watch --format json");
}
