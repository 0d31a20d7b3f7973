//! A connection to a manager for requesting single lists repeatedly.

use std::time::Instant;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

use crate::remote::engine::answer::UnsuccessfulResponse;
use crate::remote::engine::error::{EngineErrorKind, Error};
use crate::remote::engine::http::EngineHttpClient;
use crate::remote::engine::keep::{
    CONFIG, DATED_NETWORK, DATED_OBJECT, FOLLOWED_SERVICE, JsonSelection, NETWORK, NODE, SECRET,
    SERVICE, TASK_IN_FULL,
};
use crate::remote::engine::logs::{self, LogError};
use crate::remote::engine::manager_time::ManagerTime;
use crate::remote::engine::{EngineClient, RequestDeadline, Target, negotiate};

/// A connection to a manager. Nothing but `GET` is sent.
pub struct Session<'a> {
    engine: EngineClient<'a>,
    /// No request continues after this time.
    deadline: Option<Instant>,
    time: ManagerTime,
}

/// A list of objects that a [`Session`] can request.
#[derive(Clone, Copy, Debug)]
pub enum List<'a> {
    Nodes,
    Services,
    /// The services with these ids.
    ServicesOf(&'a [String]),
    /// All tasks, including the attachment tasks of containers that Swarm did not start.
    Tasks,
    /// The tasks of the services with these ids.
    TasksOf(&'a [String]),
    /// Like `TasksOf`, but only tasks that have the current spec of their service.
    CurrentTasksOf(&'a [String]),
    Networks,
    Secrets,
    Configs,
    /// Like `Networks`, with their ages instead of their settings.
    DatedNetworks,
    DatedSecrets,
    DatedConfigs,
}

impl<'a> Session<'a> {
    /// Connects to the Engine. Fails if it is not a manager.
    pub fn open(target: &'a Target) -> Result<Self, Error> {
        let mut http = EngineHttpClient::new(target, RequestDeadline::start());
        let version = negotiate(&mut http)?;
        let mut engine = EngineClient { http, version, unknown: Vec::new() };
        let time = ManagerTime::take_from(&mut engine.info()?);
        Ok(Self { engine, deadline: None, time })
    }

    /// Returns the time of the manager, in milliseconds since 1970.
    pub fn now(&self) -> u64 {
        self.time.now()
    }

    /// Makes all later requests fail at `deadline`, if that comes before their own time limit.
    pub fn set_deadline(&mut self, deadline: Option<Instant>) {
        self.deadline = deadline;
    }

    /// Lists the volumes, each reduced to its field `ClusterVolume`, which only CSI volumes have. Returns `None` if
    /// access is forbidden. A server that lacks the endpoint counts as having no volumes.
    pub fn cluster_volumes(&mut self) -> Result<Option<Vec<Value>>, Error> {
        static VOLUMES: JsonSelection = JsonSelection::Of(&[(
            "Volumes",
            JsonSelection::Of(&[("ClusterVolume", JsonSelection::All)]),
        )]);
        self.engine.http.renew(RequestDeadline::start());
        let answer = self.engine.get("/volumes")?;
        let http = &self.engine.http;

        match answer.status {
            200 => {
                let list = answer.pruned("/volumes", &VOLUMES, http)?;
                Ok(Some(list["Volumes"].as_array().cloned().unwrap_or_default()))
            }
            404 => Ok(Some(Vec::new())),
            _ => match answer.refused("/volumes", http) {
                UnsuccessfulResponse::Forbidden(_) => Ok(None),
                UnsuccessfulResponse::Error(error) => Err(error),
            },
        }
    }

    /// Returns the last `lines` lines of the raw log of each task. Takes 2 seconds at most.
    pub fn logs(&mut self, ids: &[&str], lines: usize) -> Vec<Result<Vec<u8>, LogError>> {
        logs::read(&mut self.engine, ids, lines)
    }

    /// Returns whether a manager needs a key after a restart, or `false` if the Engine does not show that.
    pub fn has_autolock(&mut self) -> Result<bool, Error> {
        const CLUSTER: JsonSelection = JsonSelection::Of(&[(
            "Spec",
            JsonSelection::Of(&[("EncryptionConfig", JsonSelection::All)]),
        )]);
        static INFO: JsonSelection =
            JsonSelection::Of(&[("Swarm", JsonSelection::Of(&[("Cluster", CLUSTER)]))]);
        self.engine.http.renew(RequestDeadline::start());
        let answer = self.engine.get("/info")?;
        if answer.status != 200 {
            return Ok(false);
        }
        let info = answer.pruned("/info", &INFO, &self.engine.http)?;
        Ok(info["Swarm"]["Cluster"]["Spec"]["EncryptionConfig"]["AutoLockManagers"] == true)
    }

    /// Requests a list, without unused fields. Returns `None` if access is denied.
    pub fn ask(&mut self, list: List) -> Result<Option<Vec<Value>>, Error> {
        let clock = RequestDeadline::start();
        let end = self.deadline.map_or(clock.end, |it| it.min(clock.end));
        self.engine.http.renew(RequestDeadline { end, ..clock });
        let query =
            list.filters().map(|it| format!("?filters={}", percent_encoded(&it.to_string())));
        let (name, keep) = list.source();
        self.engine.filtered(name, &query.unwrap_or_default(), keep)
    }

    /// Like [`Self::ask`], but fails if access is denied.
    pub fn need(&mut self, list: List) -> Result<Vec<Value>, Error> {
        let path = format!("/{}", list.name());
        self.ask(list)?.ok_or_else(|| self.engine.http.error(EngineErrorKind::Forbidden { path }))
    }
}

impl List<'_> {
    /// Returns the name of the list in the API.
    fn name(self) -> &'static str {
        self.source().0
    }

    fn source(self) -> (&'static str, &'static JsonSelection) {
        match self {
            Self::Nodes => ("nodes", &NODE),
            Self::Services => ("services", &SERVICE),
            Self::ServicesOf(_) => ("services", &FOLLOWED_SERVICE),
            Self::Tasks | Self::TasksOf(_) | Self::CurrentTasksOf(_) => ("tasks", &TASK_IN_FULL),
            Self::Networks => ("networks", &NETWORK),
            Self::Secrets => ("secrets", &SECRET),
            Self::Configs => ("configs", &CONFIG),
            Self::DatedNetworks => ("networks", &DATED_NETWORK),
            Self::DatedSecrets => ("secrets", &DATED_OBJECT),
            Self::DatedConfigs => ("configs", &DATED_OBJECT),
        }
    }

    fn filters(self) -> Option<Value> {
        match self {
            // Without this, Docker leaves out containers that were connected to a network by hand.
            Self::Tasks => Some(json!({ "runtime": ["container", "plugin", "attachment"] })),
            Self::ServicesOf(ids) => Some(json!({ "id": ids })),
            Self::TasksOf(ids) => Some(json!({ "service": ids })),
            Self::CurrentTasksOf(ids) => Some(json!({ "service": ids, "_up-to-date": ["true"] })),
            _ => None,
        }
    }
}

/// Encodes a value for the query of a URL.
pub(crate) fn percent_encoded(text: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
    utf8_percent_encode(text, ESCAPED).to_string()
}
