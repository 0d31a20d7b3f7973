//! Reads the last lines of the logs of tasks.

use std::thread;
use std::time::Duration;

use thiserror::Error;

use crate::remote::engine::http::EngineHttpClient;
use crate::remote::engine::{EngineClient, RequestDeadline, percent_encoded};

/// The time for all logs together. A manager waits without a limit for the log of a node that is down.
const LOG_TIME: Duration = Duration::from_secs(2);

/// The maximum number of connections. Each one over SSH is a login.
const MAX_CONNECTIONS: usize = 6;

/// The reason why a log was not read.
#[derive(Clone, Copy, Debug, Error)]
pub enum LogError {
    #[error("it did not arrive within {}s", LOG_TIME.as_secs())]
    Absent,
    #[error("the manager answered with status {0}")]
    Status(u16),
}

/// Fetches the last `lines` lines of the log of each task, in the order of their `ids`.
///
/// The logs are read in parallel, and all share one deadline. A failure affects only the tasks that it concerns.
pub(super) fn read(
    engine: &mut EngineClient,
    ids: &[&str],
    lines: usize,
) -> Vec<Result<Vec<u8>, LogError>> {
    let clock = RequestDeadline::after(LOG_TIME);
    let EngineClient { http, version, .. } = engine;
    let read_all = |http: &mut EngineHttpClient, ids: &[&str]| -> Vec<_> {
        ids.iter().map(|id| read_one(http, version, id, lines)).collect()
    };

    // The tasks are split into groups, each with its own thread and connection.
    let target = http.target();
    let mut groups = ids.chunks(ids.len().div_ceil(MAX_CONNECTIONS).max(1));
    let first = groups.next().unwrap_or_default();
    thread::scope(|scope| {
        let read_all = &read_all;
        let spawn = |ids| {
            let work = move || read_all(&mut EngineHttpClient::new(target, clock), ids);
            (ids, thread::Builder::new().spawn_scoped(scope, work))
        };
        let other_groups: Vec<(&[&str], _)> = groups.map(spawn).collect();

        // This thread reads the first group, on the connection that is already open.
        http.renew(clock);
        let mut logs = read_all(http, first);

        for (ids, thread) in other_groups {
            // If a thread could not start or has panicked, the logs of its tasks count as absent.
            let read = thread.ok().and_then(|it| it.join().ok());
            logs.extend(read.unwrap_or_else(|| vec![Err(LogError::Absent); ids.len()]));
        }
        logs
    })
}

fn read_one(
    http: &mut EngineHttpClient,
    version: &str,
    id: &str,
    lines: usize,
) -> Result<Vec<u8>, LogError> {
    let query = format!("stdout=1&stderr=1&tail={lines}");
    let path = format!("/v{version}/tasks/{}/logs?{query}", percent_encoded(id));

    let answer = http.get(&path).map_err(|_| LogError::Absent)?;
    if answer.status == 200 { Ok(answer.body) } else { Err(LogError::Status(answer.status)) }
}
