//! Queries the running swarm that lenses compare with, if the `live` setting is on.
//!
//! Only a background thread does so. The main loop only checks whether its result is still current.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::source::SourceId;
use swarm_plan_project::change::old_state::OldState;
use swarm_plan_project::remote::engine::{self, DockerClientEnv, Target};

use crate::lsp::lock;

/// The nodes and the services of the running swarm.
#[derive(Debug)]
pub(super) struct RunningSwarm {
    pub cluster: Cluster,
    pub services: OldState,
}

/// The minimum time between two queries of the running swarm.
const SWARM_QUERY_INTERVAL: Duration = Duration::from_secs(10);

/// The result of the last query of the running swarm.
#[derive(Debug)]
struct CachedSwarm {
    queried_at: Instant,
    /// The swarm's state as JSON, used to detect changes. Empty if the query failed.
    json: String,
    /// `None` if the query failed. The `Arc` is replaced only if `json` changes, so comparing
    /// pointers is enough to detect a change.
    running: Option<Arc<RunningSwarm>>,
}

/// Shared by the main loop and the background thread. No lock is held while the swarm is queried.
#[derive(Debug, Default)]
pub(super) struct SwarmCache {
    /// The running swarm, which is the same for all stacks. `None` before the first query.
    swarm: Mutex<Option<CachedSwarm>>,
    /// The error of a failed swarm query that has not been reported to the client yet.
    failure: Mutex<Option<String>>,
}

impl SwarmCache {
    /// Returns whether a preview that was compared with `used` is still current.
    pub(super) fn is_current(&self, used: Option<&Arc<RunningSwarm>>) -> bool {
        lock(&self.swarm)
            .as_ref()
            .is_some_and(|it| it.running.as_ref().map(Arc::as_ptr) == used.map(Arc::as_ptr))
    }

    /// Returns the swarm if it responds. It is queried only on first use; [`Self::refresh_swarm`] updates it.
    pub(super) fn get_or_query(&self) -> Option<Arc<RunningSwarm>> {
        let was_queried = lock(&self.swarm).is_some();
        if !was_queried {
            self.query_swarm();
        }
        lock(&self.swarm).as_ref().and_then(|it| it.running.clone())
    }

    /// Queries the swarm again if the last query is at least [`SWARM_QUERY_INTERVAL`] old. Returns
    /// whether the swarm has changed.
    pub(super) fn refresh_swarm(&self, is_live: bool) -> bool {
        let is_expired = |it: &CachedSwarm| it.queried_at.elapsed() >= SWARM_QUERY_INTERVAL;
        is_live && lock(&self.swarm).as_ref().is_some_and(is_expired) && self.query_swarm()
    }

    /// Queries the swarm and caches the result. Returns whether it differs from the previous one.
    ///
    /// All failures have the same empty JSON, so only the first of a series is reported.
    fn query_swarm(&self) -> bool {
        let (json, result) = match read_swarm() {
            Ok((json, running)) => (json, Ok(Arc::new(running))),
            Err(failure) => (String::new(), Err(failure)),
        };

        let mut swarm = lock(&self.swarm);
        if let Some(unchanged) = swarm.as_mut().filter(|it| it.json == json) {
            unchanged.queried_at = Instant::now();
            return false;
        }

        let (running, failure) = result.map_or_else(|it| (None, Some(it)), |it| (Some(it), None));
        *lock(&self.failure) = failure;
        *swarm = Some(CachedSwarm { queried_at: Instant::now(), json, running });
        true
    }

    /// Returns the error of a failed swarm query and clears it, so that it is reported only once.
    pub(super) fn take_failure(&self) -> Option<String> {
        lock(&self.failure).take()
    }
}

/// Reads the swarm that the Docker client would connect to. Also returns its JSON, to detect
/// changes.
fn read_swarm() -> Result<(String, RunningSwarm), String> {
    let message = |error: engine::Error| error.to_string();
    let target = Target::find(None, None, &DockerClientEnv::of_the_process()).map_err(message)?;
    let snapshot = engine::read(&target).map_err(message)?.snapshot.without_secrets();
    let json = serde_json::to_string(&snapshot).map_err(|it| it.to_string())?;
    let (cluster, _) = inventory::read(SourceId::default(), &json);
    let Some(running) = cluster.running.as_deref().cloned() else {
        return Err(format!("{target} does not show its services"));
    };
    Ok((json, RunningSwarm { cluster, services: OldState::of_hashed_swarm(running) }))
}
