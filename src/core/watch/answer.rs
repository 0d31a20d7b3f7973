//! Services and tasks as the Engine API has them, as far as a deploy is judged by them.

use std::str::FromStr;

use serde_json::Value;

use crate::cluster::TaskState;
use crate::cluster::running::activity;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::value::day::Day;

/// A service at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    pub id: String,
    pub name: String,
    /// The stack that it was deployed with.
    pub stack: Option<String>,
    pub image: String,
    /// Counts every change.
    pub version: u64,
    pub kind: Kind,
    /// The state of its update, such as `paused`; empty for none.
    pub update: String,
    /// The id of the task that made Swarm stop the update; empty where it says nothing of one.
    pub culprit: String,
    /// For how long Swarm watches new tasks, in milliseconds.
    pub monitor: u64,
    /// Whether Swarm pauses the update or rolls it back if tasks fail.
    pub reacts: bool,
    pub restart: Restart,
    /// Which run of a job this is.
    pub iteration: u64,
}

/// How many tasks a service has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Replicated(u64),
    /// One on each node that is suitable.
    Global,
    /// So many that end without an error.
    Job(u64),
    GlobalJob,
}

/// What Swarm does about a task that ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restart {
    Never,
    /// Only after an error, and so often: 0 is without limit.
    OnFailure(u64),
    Always(u64),
}

/// A task at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub id: String,
    pub service: String,
    pub node: String,
    pub slot: u64,
    /// When it was made, as the API writes it.
    pub created: String,
    pub state: TaskState,
    pub desired: TaskState,
    /// Why it waits or failed, in Swarm's words.
    pub error: String,
    pub exit_code: Option<i64>,
    /// From its creation until its state became what it is, in milliseconds.
    pub age: u64,
    pub iteration: u64,
}

/// For how long Swarm watches new tasks where the service does not say, in milliseconds.
const MONITOR: u64 = 5_000;

impl Service {
    /// None for what is no service.
    pub fn read(value: &Value) -> Option<Self> {
        let number = |path: &str| value.pointer(path).and_then(Value::as_u64);
        let spec = value.get("Spec")?;
        let kind = if let Some(it) = spec.pointer("/Mode/Replicated") {
            Kind::Replicated(it.get("Replicas").and_then(Value::as_u64).unwrap_or(1))
        } else if let Some(it) = spec.pointer("/Mode/ReplicatedJob") {
            let count = |key: &str| it.get(key).and_then(Value::as_u64);
            Kind::Job(count("TotalCompletions").or(count("MaxConcurrent")).unwrap_or(1))
        } else if spec.pointer("/Mode/GlobalJob").is_some() {
            Kind::GlobalJob
        } else {
            Kind::Global
        };
        let most = number("/Spec/TaskTemplate/RestartPolicy/MaxAttempts").unwrap_or_default();
        let monitor = number("/Spec/UpdateConfig/Monitor").map(|it| it / 1_000_000);
        let message = text(value, "/UpdateStatus/Message");
        Some(Self {
            id: text(value, "/ID"),
            name: text(value, "/Spec/Name"),
            stack: spec
                .get("Labels")
                .and_then(|it| Some(it.get(NAMESPACE_LABEL)?.as_str()?.into())),
            image: text(value, "/Spec/TaskTemplate/ContainerSpec/Image"),
            version: number("/Version/Index").unwrap_or_default(),
            kind,
            update: text(value, "/UpdateStatus/State"),
            culprit: message.rsplit_once("termination of task ").map_or("", |it| it.1).to_owned(),
            monitor: monitor.filter(|it| *it > 0).unwrap_or(MONITOR),
            reacts: text(value, "/Spec/UpdateConfig/FailureAction") != "continue",
            restart: match text(value, "/Spec/TaskTemplate/RestartPolicy/Condition").as_str() {
                "none" => Restart::Never,
                "on-failure" => Restart::OnFailure(most),
                _ => Restart::Always(most),
            },
            iteration: number("/JobStatus/JobIteration/Index").unwrap_or_default(),
        })
    }

    pub fn is_job(&self) -> bool {
        matches!(self.kind, Kind::Job(_) | Kind::GlobalJob)
    }
}

impl Task {
    /// None for what is no task of a service.
    pub fn read(value: &Value) -> Option<Self> {
        let state = |path: &str| TaskState::read(&text(value, path));
        let created = text(value, "/CreatedAt");
        let code = value.pointer("/Status/ContainerStatus/ExitCode").and_then(Value::as_i64);
        Some(Self {
            id: text(value, "/ID"),
            service: Some(text(value, "/ServiceID")).filter(|it| !it.is_empty())?,
            node: text(value, "/NodeID"),
            slot: value.get("Slot").and_then(Value::as_u64).unwrap_or_default(),
            state: state("/Status/State")?,
            desired: state("/DesiredState")?,
            error: text(value, "/Status/Err"),
            exit_code: code,
            age: between(&created, &text(value, "/Status/Timestamp")).unwrap_or_default(),
            iteration: value.pointer("/JobIteration/Index").and_then(Value::as_u64).unwrap_or(0),
            created,
        })
    }

    /// Whether Swarm wants the task to run, now or after a delay.
    pub fn is_wanted(&self) -> bool {
        activity::is_desired(self.desired)
    }

    pub fn has_ended(&self) -> bool {
        self.state >= TaskState::Complete
    }
}

fn text(value: &Value, path: &str) -> String {
    value.pointer(path).and_then(Value::as_str).unwrap_or_default().to_owned()
}

/// The milliseconds between two moments as the API writes them: `2026-12-23T20:26:49.789204457Z`.
fn between(from: &str, to: &str) -> Option<u64> {
    let moment = |it: &str| {
        let (day, time) = it.strip_suffix('Z')?.split_once('T')?;
        let mut parts = time.splitn(3, ':');
        let mut next = || parts.next()?.parse::<f64>().ok();
        let seconds = next()? * 3600.0 + next()? * 60.0 + next()?;
        Some((Day::from_str(day).ok()?, (seconds * 1000.0) as u64))
    };
    let ((first, start), (last, end)) = (moment(from)?, moment(to)?);
    (last.since(first) * 24 * 3600 * 1000 + end).checked_sub(start)
}

#[cfg(test)]
mod tests {
    use super::between;

    #[test]
    fn times_are_compared_over_midnight() {
        let at = |it: &str| format!("2026-12-{it}Z");
        assert_eq!(between(&at("23T23:59:59.5"), &at("24T00:00:01.75")), Some(2250));
        assert_eq!(between(&at("23T20:00:00"), &at("23T20:01:00")), Some(60_000));
        assert_eq!(between(&at("23T20:00:00"), &at("23T19:00:00")), None);
        assert_eq!(between("", "x"), None);
    }
}
