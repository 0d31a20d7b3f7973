//! Sends `GET` requests to an Engine, with limits on their time and on the size of a response.

use std::time::Duration;

use ureq::Agent;
use ureq::http::header::InvalidHeaderValue;

use crate::remote::engine::RequestDeadline;
use crate::remote::engine::answer::EngineResponse;
use crate::remote::engine::error::{EngineErrorKind, Error};
use crate::remote::engine::target::Target;
use crate::remote::engine::transport::{NoResolver, NoResponse, is_timeout};

/// The maximum size of a body, in bytes.
const LARGEST: usize = 64 << 20;

/// How long an idle connection is kept. A new one can need an SSH login.
const MAX_IDLE_TIME: Duration = Duration::from_secs(3600);

/// An HTTP client for one Engine.
pub(super) struct EngineHttpClient<'a> {
    target: &'a Target,
    clock: RequestDeadline,
    agent: Agent,
}

impl<'a> EngineHttpClient<'a> {
    /// Creates a client for the Engine at `target`, whose requests must finish by the deadline of `clock`.
    pub(super) fn new(target: &'a Target, clock: RequestDeadline) -> Self {
        // Callers interpret every status themselves. Requests go only to the target, so ureq must not follow a
        // redirect, or take a proxy from the environment.
        let config = Agent::config_builder()
            .user_agent(concat!("swarm-plan/", env!("CARGO_PKG_VERSION")))
            .accept("application/json")
            .http_status_as_error(false)
            .max_redirects(0)
            .max_idle_age(MAX_IDLE_TIME)
            .proxy(None)
            .build();
        Self {
            target,
            clock,
            agent: Agent::with_parts(config, target.transport.clone(), NoResolver),
        }
    }

    pub(super) fn target(&self) -> &'a Target {
        self.target
    }

    /// Sets a new deadline for the following requests.
    pub(super) fn renew(&mut self, clock: RequestDeadline) {
        self.clock = clock;
    }

    pub(super) fn error(&self, kind: EngineErrorKind) -> Error {
        Error::at(&self.target.to_string(), kind)
    }

    /// Masks the values of the custom headers in a message from the server.
    pub(super) fn mask(&self, message: &str) -> String {
        self.target.headers.mask(message)
    }

    /// Requests a path of the API.
    pub(super) fn get(&mut self, path: &str) -> Result<EngineResponse, Error> {
        self.get_with(path, None)
    }

    /// Requests a path of the API, with an optional further `header` as a name and a value.
    pub(super) fn get_with(
        &self,
        path: &str,
        header: Option<(&str, &str)>,
    ) -> Result<EngineResponse, Error> {
        let answer = match self.send(path, header) {
            // The server has closed the connection that was kept from an earlier request. Retry once on a new one.
            Err(ureq::Error::Other(cause))
                if matches!(cause.downcast_ref(), Some(NoResponse::ClosedWhileIdle)) =>
            {
                self.send(path, header)
            }
            answer => answer,
        };

        let (endpoint, _) = path.split_once('?').unwrap_or((path, ""));
        match &answer {
            Ok(answer) => log::debug!("Engine: GET {endpoint}: status {}", answer.status),
            Err(_) => log::debug!("Engine: GET {endpoint}: no usable answer"),
        }
        answer.map_err(|error| self.error(self.explain(error, path.to_owned())))
    }

    /// Sends one request and reads its whole response.
    fn send(
        &self,
        path: &str,
        header: Option<(&str, &str)>,
    ) -> Result<EngineResponse, ureq::Error> {
        let Target { authority, base_path, headers, .. } = self.target;
        let mut request = self.agent.get(format!("http://{authority}{base_path}{path}"));
        for (name, value) in headers.iter().chain(header) {
            request = request.header(name, value.as_bytes());
        }
        let time = self.clock.left().unwrap_or_default();
        let (head, body) = request.config().timeout_global(Some(time)).build().call()?.into_parts();

        // Don't wait for a body that cannot be used.
        if head
            .headers
            .get("transfer-encoding")
            .is_some_and(|it| !it.as_bytes().eq_ignore_ascii_case(b"chunked"))
        {
            return Err(ureq::Error::Other("unknown transfer encoding".into()));
        }
        let most = LARGEST as u64;
        if body.content_length().is_some_and(|it| it > most) {
            return Err(ureq::Error::BodyExceedsLimit(most));
        }

        let api_version = head.headers.get("api-version").and_then(|it| it.to_str().ok());
        Ok(EngineResponse {
            status: head.status.as_u16(),
            api_version: api_version.map(str::to_owned),
            // ureq refuses a body that reaches the limit.
            body: body.into_with_config().limit(most + 1).read_to_vec()?,
        })
    }

    /// Names the cause of a failed request of `path`.
    fn explain(&self, error: ureq::Error, path: String) -> EngineErrorKind {
        let waited = self.clock.limit.saturating_sub(self.clock.left().unwrap_or_default());
        let seconds = waited.as_secs().max(1);
        match error {
            ureq::Error::Timeout(_) => EngineErrorKind::Slow { path, seconds },
            ureq::Error::Io(error) if is_timeout(&error) => EngineErrorKind::Slow { path, seconds },
            ureq::Error::Io(_) => EngineErrorKind::Closed(path),
            ureq::Error::BodyExceedsLimit(_) => EngineErrorKind::TooLarge { path, most: LARGEST },
            ureq::Error::Http(error) if error.is::<InvalidHeaderValue>() => EngineErrorKind::Header,
            ureq::Error::Other(cause) => match cause.downcast().map(|it| *it) {
                Ok(NoResponse::Failed(kind)) => kind,
                Ok(NoResponse::Closed | NoResponse::ClosedWhileIdle) => {
                    EngineErrorKind::Closed(path)
                }
                Err(_) => EngineErrorKind::Foreign(path),
            },
            _ => EngineErrorKind::Foreign(path),
        }
    }
}
