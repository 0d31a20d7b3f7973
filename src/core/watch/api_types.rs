//! The fields of the Engine API's services and tasks that are needed to follow a deploy.

use serde_json::Value;

use crate::cluster::running::activity;
use crate::cluster::running::times::between;
use crate::cluster::{TaskError, TaskState, UpdateState};
use crate::swarm::convert::NAMESPACE_LABEL;

/// A service at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchedService {
    pub id: String,
    pub name: String,
    /// The stack that it was deployed with.
    pub stack: Option<String>,
    pub image: String,
    /// The version index, which increases with every change.
    pub version: u64,
    pub kind: Kind,
    /// The state of its update.
    pub update: UpdateState,
    /// The id of the task that made Swarm stop the update. Empty if the update's message names
    /// none.
    pub culprit: String,
    /// How long Swarm monitors new tasks for failures, in milliseconds.
    pub monitor: u64,
    /// Whether Swarm pauses the update or rolls it back if tasks fail.
    pub reacts: bool,
    pub restart: Restart,
    /// The number of the current run, if the service is a job.
    pub iteration: u64,
}

/// The mode of a service, with its desired number of tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Replicated(u64),
    /// One task on each eligible node.
    Global,
    /// A replicated job, with the number of tasks that must succeed.
    Job(u64),
    GlobalJob,
}

/// The restart policy of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Restart {
    Never,
    /// Restarts a task only after an error, up to this many times. 0 means no limit.
    OnFailure(u64),
    Always(u64),
}

/// A task at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchedTask {
    pub id: String,
    pub service: String,
    pub node: String,
    pub slot: u64,
    /// The creation time, in RFC 3339 format.
    pub created: String,
    pub state: TaskState,
    pub desired: TaskState,
    /// Swarm's message on why the task is pending or failed.
    pub error: String,
    pub exit_code: Option<i64>,
    /// The time from its creation until it reached its current state, in milliseconds.
    pub age: u64,
    pub iteration: u64,
}

/// The default `monitor` period of an update, in milliseconds.
const MONITOR: u64 = 5_000;

impl Kind {
    fn of_spec(spec: &Value) -> Self {
        if let Some(mode) = spec.pointer("/Mode/Replicated") {
            Self::Replicated(mode.get("Replicas").and_then(Value::as_u64).unwrap_or(1))
        } else if let Some(mode) = spec.pointer("/Mode/ReplicatedJob") {
            let count = |key: &str| mode.get(key).and_then(Value::as_u64);
            Self::Job(count("TotalCompletions").or(count("MaxConcurrent")).unwrap_or(1))
        } else if spec.pointer("/Mode/GlobalJob").is_some() {
            Self::GlobalJob
        } else {
            Self::Global
        }
    }
}

impl WatchedService {
    /// Reads what is needed to follow a deploy from an item of `GET /services`. Returns `None` if it has no spec.
    ///
    /// Missing fields get Swarm's defaults, and the monitoring period is converted to milliseconds. `reacts` says
    /// whether Swarm pauses or rolls back an update whose tasks fail. A `max_attempts` of 0 means that there is no
    /// limit.
    pub fn read(value: &Value) -> Option<Self> {
        let number = |path: &str| value.pointer(path).and_then(Value::as_u64);
        let spec = value.get("Spec")?;

        let max_attempts =
            number("/Spec/TaskTemplate/RestartPolicy/MaxAttempts").unwrap_or_default();
        let monitor =
            number("/Spec/UpdateConfig/Monitor").map(|nanoseconds| nanoseconds / 1_000_000);
        let message = text(value, "/UpdateStatus/Message");

        Some(Self {
            id: text(value, "/ID"),
            name: text(value, "/Spec/Name"),
            stack: spec
                .get("Labels")
                .and_then(|it| Some(it.get(NAMESPACE_LABEL)?.as_str()?.into())),
            image: text(value, "/Spec/TaskTemplate/ContainerSpec/Image"),
            version: number("/Version/Index").unwrap_or_default(),
            kind: Kind::of_spec(spec),
            update: UpdateState::read(&text(value, "/UpdateStatus/State")),
            // The message of a failed update ends with the ID of the task that failed.
            culprit: message
                .rsplit_once("termination of task ")
                .map_or("", |(_, id)| id)
                .to_owned(),
            monitor: monitor.filter(|it| *it > 0).unwrap_or(MONITOR),
            reacts: text(value, "/Spec/UpdateConfig/FailureAction") != "continue",
            restart: match text(value, "/Spec/TaskTemplate/RestartPolicy/Condition").as_str() {
                "none" => Restart::Never,
                "on-failure" => Restart::OnFailure(max_attempts),
                _ => Restart::Always(max_attempts),
            },
            iteration: number("/JobStatus/JobIteration/Index").unwrap_or_default(),
        })
    }

    pub fn is_job(&self) -> bool {
        matches!(self.kind, Kind::Job(_) | Kind::GlobalJob)
    }
}

impl WatchedTask {
    /// Reads an item of `GET /tasks`. Returns `None` if it belongs to no service or has an unknown
    /// state.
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

    /// Returns the meaning of the text in the field `error`.
    pub(crate) fn error(&self) -> TaskError<&str> {
        TaskError::reported(&self.error, None)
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
