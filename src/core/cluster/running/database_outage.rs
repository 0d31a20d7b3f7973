//! Records in a snapshot which tasks crashed while their database was down.
//!
//! Once the database is back, only the times of the tasks tell such a crash from that of a bad release, and a snapshot
//! keeps few times.

use rustc_hash::FxHashMap;
use serde_json::Value;

use crate::cluster::running::times::unix_millis;
use crate::cluster::running::versions::is_database_image;
use crate::cluster::running::without_nulls;
use crate::cluster::snapshot::{Snapshot, text};
use crate::swarm::lifetime::calls;
use crate::swarm::spec::ServiceSpec;

/// The field in the status of a crashed task that names its database.
pub(super) const MISSED_DATABASE_MARK: &str = "MissedDatabase";

/// The longest outage that is assumed, in milliseconds. Scaling to 0 erases the tasks that show when it began.
const MAX_OUTAGE: u64 = 60 * 60_000;

/// How many milliseconds a database can take to start, counted from the creation of its task.
const MAX_START: u64 = 10 * 60_000;

/// How many milliseconds a database without a health check can take to accept connections.
const WARM_UP: u64 = 5_000;

/// When a task was created and when it reached its state, in milliseconds since 1970.
#[derive(Clone, Copy)]
struct TaskTimes {
    created: u64,
    changed: u64,
}

/// A database that is running now.
struct RunningDatabase {
    spec: ServiceSpec,
    updated_at: u64,
    /// The task that has been running for longest.
    current: TaskTimes,
    /// The tasks that ran before it.
    earlier: Vec<TaskTimes>,
}

/// Marks the tasks that seem to have crashed while a database that they connect to was down, at most [`MAX_OUTAGE`]
/// before its current task started. The mark names the database, and tells such a crash from that of a bad release.
pub(crate) fn mark_crashes_without_database(snapshot: &mut Snapshot) {
    let (Some(services), Some(tasks)) = (&snapshot.services, &mut snapshot.tasks) else { return };
    let has_crashed = |task: &Value| task["Status"]["State"] == "failed";
    if !tasks.iter().any(has_crashed) {
        return;
    }

    let databases = running_databases(services, tasks);
    let by_id: FxHashMap<_, _> = services.iter().map(|it| (text(it, "/ID"), it)).collect();
    for task in tasks.iter_mut().filter(|it| has_crashed(it)) {
        let Some(crash) = TaskTimes::of(task) else { continue };
        let mut down = databases.iter().filter(|it| it.was_down_during(crash)).peekable();
        // Only parse the spec of the task's service if some database was down at the time.
        let client = down.peek().and_then(|_| spec_of(by_id.get(&text(task, "/ServiceID"))?));
        if let Some(missed) = client.and_then(|client| down.find(|it| calls(&client, &it.spec))) {
            task["Status"][MISSED_DATABASE_MARK] = missed.spec.name.as_str().into();
        }
    }
}

fn running_databases(services: &[Value], tasks: &[Value]) -> Vec<RunningDatabase> {
    let mut by_service: FxHashMap<_, Vec<&Value>> = FxHashMap::default();
    for task in tasks {
        by_service.entry(task["ServiceID"].as_str()).or_default().push(task);
    }

    services
        .iter()
        .filter(|it| is_database_image(&text(it, "/Spec/TaskTemplate/ContainerSpec/Image")))
        .filter_map(|it| RunningDatabase::of(it, by_service.get(&it["ID"].as_str())?))
        .collect()
}

fn spec_of(service: &Value) -> Option<ServiceSpec> {
    serde_json::from_value(without_nulls(&service["Spec"])).ok()
}

impl TaskTimes {
    fn of(task: &Value) -> Option<Self> {
        let time = |path| unix_millis(&text(task, path));
        Some(Self { created: time("/CreatedAt")?, changed: time("/Status/Timestamp")? })
    }
}

impl RunningDatabase {
    /// Reads from the `tasks` of a database `service` since when it has been up, and when its earlier tasks ran.
    /// Returns `None` if no task is running, or if the service cannot be read.
    fn of(service: &Value, tasks: &[&Value]) -> Option<Self> {
        let is_running = |task: &Value| task["Status"]["State"] == "running";
        let (wanted, ended): (Vec<&Value>, Vec<&Value>) =
            tasks.iter().copied().partition(|it| it["DesiredState"] == "running");
        let running = wanted.into_iter().filter(|it| is_running(it));
        // `changed` is when a task reached its state, so this is the task that has been running for longest.
        let current = running.filter_map(TaskTimes::of).min_by_key(|it| it.changed)?;

        let earlier = ended.into_iter().filter_map(|task| {
            let times = TaskTimes::of(task)?;
            // A dead node never reports the end of its task, so assume that it ended when the current one was created.
            Some(if is_running(task) {
                TaskTimes { changed: current.created, ..times }
            } else {
                times
            })
        });
        Some(Self {
            spec: spec_of(service)?,
            updated_at: unix_millis(&text(service, "/UpdatedAt"))?,
            current,
            earlier: earlier.collect(),
        })
    }

    /// Whether no task of the database was running when a task of a client ended.
    fn was_down_during(&self, crash: TaskTimes) -> bool {
        let TaskTimes { created, changed } = self.current;
        // A node that reconnects reports its tasks again, so a much later time is not that of the start.
        let up_at = changed.min(created.saturating_add(MAX_START));
        let is_before_start = crash.created < up_at
            && crash.changed <= up_at.saturating_add(WARM_UP)
            && up_at - crash.created <= MAX_OUTAGE;

        let shows_outage =
            !self.earlier.is_empty() || created <= crash.changed || self.updated_at > crash.created;
        let was_running =
            |it: &TaskTimes| it.created <= crash.created && crash.changed <= it.changed;
        is_before_start && shows_outage && !self.earlier.iter().any(was_running)
    }
}
