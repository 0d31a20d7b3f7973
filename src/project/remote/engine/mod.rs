//! A read-only client for the Docker Engine API. It can only send `GET`, and it limits the time of
//! each request and the size of each response.
//!
//! It connects to sockets and plain TCP directly. For TLS and SSH it runs `docker system dial-stdio`,
//! because the Docker CLI knows the user's keys.
//!
//! Start with `read`, which takes a snapshot of a swarm. `target` finds the address, `connection` opens it, and
//! `transport` hands it to ureq, with which `http` sends a request. `answer` interprets the response, and keeps the
//! fields that `keep` lists. `session`, `logs` and `distribution` make the requests that are not part of a snapshot.

mod answer;
mod client_options;
mod connection;
mod distribution;
mod error;
mod headers;
mod http;
mod keep;
mod logs;
mod manager_time;
mod session;
mod target;
mod transport;

pub use client_options::ClientOptions;
pub use distribution::{ImageResolution, ImageResolver};
pub use error::Error;
pub(crate) use session::percent_encoded;
pub use session::{List, Session};
pub use target::may_hide_objects;
pub use target::{DockerClientEnv, Target};

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use swarm_plan_core::cluster::snapshot::{SCHEMA, Snapshot};

use crate::remote::engine::answer::{EngineResponse, UnsuccessfulResponse};
use crate::remote::engine::http::EngineHttpClient;
use crate::remote::engine::keep::{
    CONFIG, INFO, JsonSelection, NETWORK, NODE, SECRET, SERVICE, TASK,
};
use crate::remote::engine::manager_time::ManagerTime;

/// The time limit for one request.
pub const TIME: Duration = Duration::from_secs(10);

/// The time limit for the first request over SSH, whose login can wait for a key or a second factor. Docker gives SSH
/// 30 seconds to connect, and OpenSSH's server ends a login after 2 minutes.
const SSH_LOGIN_TIME: Duration = Duration::from_secs(150);

/// The oldest supported API version: Docker 20.10.
const OLDEST: (u32, u32) = (1, 41);

/// The newest supported API version.
const NEWEST: (u32, u32) = (1, 51);

/// The maximum number of networks that are requested individually, because `GET /networks` omits
/// them.
const MAX_EXTRA_NETWORKS: usize = 64;

/// A deadline for requests.
#[derive(Clone, Copy, Debug)]
struct RequestDeadline {
    end: Instant,
    /// The time that the request had at its start, for messages.
    limit: Duration,
}

impl RequestDeadline {
    fn start() -> Self {
        Self::after(TIME)
    }

    fn after(limit: Duration) -> Self {
        Self { end: Instant::now() + limit, limit }
    }

    /// Returns the remaining time, or `None` if the deadline has passed.
    fn left(self) -> Option<Duration> {
        Some(self.end.saturating_duration_since(Instant::now())).filter(|it| !it.is_zero())
    }
}

/// A list that the Engine, or a proxy in front of it, denies access to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadableList {
    /// The name of the list in the API, such as `secrets` or `configs`.
    pub list: &'static str,
    pub status: u16,
}

/// The state of a swarm, and the lists that could not be read.
#[derive(Clone, Debug)]
pub struct Found {
    pub snapshot: Snapshot,
    pub unknown: Vec<UnreadableList>,
}

/// Reads the complete state of a swarm, including the content of configs.
pub fn read(target: &Target) -> Result<Found, Error> {
    let clock = RequestDeadline::start();
    let mut http = EngineHttpClient::new(target, clock);
    let version = negotiate(&mut http)?;
    let mut engine = EngineClient { http, version, unknown: Vec::new() };
    let mut info = engine.with_new_deadline().info()?;
    let time = ManagerTime::take_from(&mut info);

    // Each request gets the full time limit, so that a slow but healthy manager can be read. A list is `None` if access
    // to it is denied. Constants such as `NODE` select the fields to keep.
    let mut snapshot = Snapshot {
        schema: SCHEMA.to_owned(),
        source: target.to_string(),
        info,
        nodes: engine.with_new_deadline().list("nodes", &NODE)?,
        services: engine.with_new_deadline().list("services", &SERVICE)?,
        tasks: engine.with_new_deadline().list("tasks", &TASK)?,
        networks: engine.with_new_deadline().list("networks", &NETWORK)?,
        configs: engine.with_new_deadline().list("configs", &CONFIG)?,
        secrets: engine.with_new_deadline().list("secrets", &SECRET)?,
        ..Snapshot::default()
    };

    // Keep only what a snapshot needs of the tasks. Their times are compared with the manager's clock.
    snapshot.reduce_tasks(time.now());
    // The list omits some networks that services use, such as `host`.
    engine.other_networks(&mut snapshot)?;
    snapshot.sort();
    Ok(Found { snapshot, unknown: engine.unknown })
}

/// Asks the Engine for its API version, and returns the newest one that both sides support, such as `1.41`.
fn negotiate(http: &mut EngineHttpClient) -> Result<String, Error> {
    // The first request over SSH includes the login, which can wait for a key or a second factor.
    if http.target().uses_ssh {
        http.renew(RequestDeadline::after(SSH_LOGIN_TIME));
    }
    let ping = http.get("/_ping")?;
    http.renew(RequestDeadline::start());

    // Not every server reports the version in its answer to `/_ping`, so `/version` is the fallback.
    let reported = match ping.api_version {
        Some(reported) if ping.status == 200 => reported,
        _ => version(http)?,
    };

    let (supported_major, _) = NEWEST;
    match major_and_minor(&reported) {
        Some(theirs @ (major, _)) if theirs >= OLDEST && major == supported_major => {
            let (major, minor) = theirs.min(NEWEST);
            Ok(format!("{major}.{minor}"))
        }
        _ => Err(http.error(error::EngineErrorKind::Version(reported))),
    }
}

fn major_and_minor(version: &str) -> Option<(u32, u32)> {
    let (major, minor) = version.split_once('.')?;
    Some((major.parse().ok()?, minor.parse().ok()?))
}

/// Reads the API version from `/version`, for servers whose `/_ping` does not report it.
fn version(http: &mut EngineHttpClient) -> Result<String, Error> {
    let answer = http.get("/version")?;
    if answer.status != 200 {
        return Err(answer.refused("/version", http).error("/version", http));
    }
    let reported: Value = answer.json("/version", http)?;
    let text = reported.get("ApiVersion").and_then(Value::as_str);
    text.map(str::to_owned)
        .ok_or_else(|| http.error(error::EngineErrorKind::Foreign("/version".to_owned())))
}

struct EngineClient<'a> {
    http: EngineHttpClient<'a>,
    /// The negotiated API version, such as `1.41`.
    version: String,
    unknown: Vec<UnreadableList>,
}

impl EngineClient<'_> {
    /// Gives the next request the full time limit, so that a slow but healthy manager can be read.
    fn with_new_deadline(&mut self) -> &mut Self {
        self.http.renew(RequestDeadline::start());
        self
    }

    fn get(&mut self, path: &str) -> Result<EngineResponse, Error> {
        self.http.get(&format!("/v{}{path}", self.version))
    }

    /// Requests `/info`. Fails if the response shows that the Engine is not a usable manager.
    ///
    /// The result has only the fields that a snapshot keeps, and the negotiated `ApiVersion`.
    fn info(&mut self) -> Result<Value, Error> {
        let answer = self.get("/info")?;
        let mut info = match answer.status {
            200 => answer.pruned("/info", &INFO, &self.http)?,
            _ => match answer.refused("/info", &self.http) {
                // A proxy in front of the socket can forbid `/info`, and still allow the lists.
                UnsuccessfulResponse::Forbidden(_) => json!({}),
                UnsuccessfulResponse::Error(error) => return Err(error),
            },
        };

        // The error is only needed here, and does not belong in a snapshot.
        let cause = info.get_mut("Swarm").and_then(|it| it.as_object_mut()?.remove("Error"));
        let cause = cause.as_ref().and_then(Value::as_str).filter(|it| !it.is_empty());

        let swarm = info.get("Swarm");
        let state = swarm.and_then(|it| it.get("LocalNodeState")).and_then(Value::as_str);
        let is_manager = swarm.and_then(|it| it.get("ControlAvailable")).and_then(Value::as_bool);
        let kind = match (state, is_manager) {
            (Some("inactive"), _) => Some(error::EngineErrorKind::NoSwarm),
            (Some("locked"), _) => Some(error::EngineErrorKind::Locked),
            (Some(state @ ("error" | "pending")), Some(false)) => {
                let cause = cause.map(|it| error::quoted(&self.http.mask(it)));
                Some(error::EngineErrorKind::NotActive { state: state.to_owned(), cause })
            }
            (Some(_), Some(false)) => Some(error::EngineErrorKind::NoManager),
            _ => None,
        };
        if let Some(kind) = kind {
            return Err(self.http.error(kind));
        }

        if let Value::Object(entries) = &mut info {
            entries.insert("ApiVersion".to_owned(), json!(self.version));
        }
        Ok(info)
    }

    /// Requests a list such as `nodes`. Returns `None` if access is denied.
    fn list(
        &mut self,
        name: &'static str,
        keep: &JsonSelection,
    ) -> Result<Option<Vec<Value>>, Error> {
        self.filtered(name, "", keep)
    }

    /// Requests the list `name`, such as `tasks`, with a `query` such as `?filters=…`, and reduces each item to the
    /// fields in `keep`. If access is denied, records the list as unreadable and returns `None`.
    fn filtered(
        &mut self,
        name: &'static str,
        query: &str,
        keep: &JsonSelection,
    ) -> Result<Option<Vec<Value>>, Error> {
        let path = format!("/{name}");
        let answer = self.get(&format!("{path}{query}"))?;
        if answer.status == 200 {
            return answer.list(&path, keep, &self.http).map(Some);
        }

        match answer.refused(&path, &self.http) {
            UnsuccessfulResponse::Forbidden(status) => {
                self.unknown.push(UnreadableList { list: name, status });
                Ok(None)
            }
            UnsuccessfulResponse::Error(error) => Err(error),
        }
    }

    /// Adds the networks that services use but `GET /networks` omits, such as `host`.
    fn other_networks(&mut self, snapshot: &mut Snapshot) -> Result<(), Error> {
        // The list is `None` if access to the networks is denied.
        let Some(networks) = &mut snapshot.networks else { return Ok(()) };
        let attachments = snapshot
            .services
            .iter()
            .flatten()
            .filter_map(|it| it.pointer("/Spec/TaskTemplate/Networks")?.as_array());
        let ids = attachments.flatten().filter_map(|it| it.get("Target")?.as_str());

        let is_listed = |id: &str| networks.iter().any(|it| it["Id"] == id || it["Name"] == id);
        // A target becomes part of a URL below, so it must not have characters such as `/` or `?`.
        let is_id = |target: &&str| target.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let mut wanted: Vec<&str> = ids.filter(is_id).filter(|it| !is_listed(it)).collect();
        wanted.sort_unstable();
        wanted.dedup();

        for id in wanted.into_iter().take(MAX_EXTRA_NETWORKS) {
            let path = format!("/networks/{id}");
            let answer = self.with_new_deadline().get(&path)?;
            if answer.status == 200 {
                networks.push(answer.pruned(&path, &NETWORK, &self.http)?);
            }
        }
        Ok(())
    }
}
