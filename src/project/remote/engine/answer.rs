//! Interprets the responses of the Engine, or of a proxy in front of it.

use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::remote::engine::error::{EngineErrorKind, Error, quoted};
use crate::remote::engine::http::EngineHttpClient;
use crate::remote::engine::keep::{JsonSelection, pruned};

/// An HTTP response.
pub(super) struct EngineResponse {
    pub(super) status: u16,
    /// The header `Api-Version`: the newest version that the Engine supports.
    pub(super) api_version: Option<String>,
    pub(super) body: Vec<u8>,
}

/// The meaning of an unsuccessful response.
pub(super) enum UnsuccessfulResponse {
    /// Access was denied with this HTTP status.
    Forbidden(u16),
    Error(Error),
}

impl EngineResponse {
    pub(super) fn json<T: DeserializeOwned>(
        &self,
        path: &str,
        http: &EngineHttpClient,
    ) -> Result<T, Error> {
        serde_json::from_slice(&self.body)
            .map_err(|_| http.error(EngineErrorKind::Foreign(path.to_owned())))
    }

    /// Parses the body as an object, with only the fields in `keep`.
    pub(super) fn pruned(
        &self,
        path: &str,
        keep: &JsonSelection,
        http: &EngineHttpClient,
    ) -> Result<Value, Error> {
        let foreign = || http.error(EngineErrorKind::Foreign(path.to_owned()));
        let it = pruned(&self.body, keep).map_err(|_| foreign())?;
        if it.is_object() { Ok(it) } else { Err(foreign()) }
    }

    /// Parses the body as a list of Docker objects, with only the fields in `keep`. Fails unless
    /// each has an ID and a name, a spec or a service ID.
    pub(super) fn list(
        &self,
        path: &str,
        keep: &JsonSelection,
        http: &EngineHttpClient,
    ) -> Result<Vec<Value>, Error> {
        let foreign = || http.error(EngineErrorKind::Foreign(path.to_owned()));

        match pruned(&self.body, keep).map_err(|_| foreign())? {
            // Go serializes a nil slice as `null`.
            Value::Null => Ok(Vec::new()),
            Value::Array(objects) if objects.iter().all(is_docker_object) => Ok(objects),
            _ => Err(foreign()),
        }
    }

    /// Returns the error message in the body, or the whole body if it is not in the Engine's format.
    pub(super) fn message(&self) -> String {
        let json: Option<Value> = serde_json::from_slice(&self.body).ok();
        let message = json.as_ref().and_then(|it| it.get("message")?.as_str()).map(str::to_owned);
        message.unwrap_or_else(|| String::from_utf8_lossy(&self.body).into_owned())
    }

    /// Interprets a response whose status is not 200.
    pub(super) fn refused(&self, path: &str, http: &EngineHttpClient) -> UnsuccessfulResponse {
        let message = self.message();
        let status = self.status;
        let contains = |words: &str| message.contains(words);
        let kind = match status {
            _ if contains("HTTP request to an HTTPS server") => EngineErrorKind::Tls,
            _ if contains("not a swarm manager") && contains("Worker") => {
                EngineErrorKind::NoManager
            }
            _ if contains("not a swarm manager") => EngineErrorKind::NoSwarm,
            _ if contains("needs to be unlocked") => EngineErrorKind::Locked,
            _ if contains("does not have a leader") => EngineErrorKind::NoQuorum,
            401 | 403 | 405 | 407 => return UnsuccessfulResponse::Forbidden(status),
            _ => EngineErrorKind::Status {
                path: path.to_owned(),
                status,
                message: quoted(&http.mask(&message)),
            },
        };
        UnsuccessfulResponse::Error(http.error(kind))
    }
}

/// Whether a value has the fields of an object of the swarm. Only networks spell their key `Id`.
fn is_docker_object(value: &Value) -> bool {
    let has_text =
        |key: &str| value.get(key).and_then(Value::as_str).is_some_and(|it| !it.is_empty());
    let is_named = value.get("Spec").is_some_and(Value::is_object) || has_text("Name");

    (has_text("ID") && (is_named || has_text("ServiceID"))) || (has_text("Id") && is_named)
}

impl UnsuccessfulResponse {
    /// Converts to an error, for a request whose result is required.
    pub(super) fn error(self, path: &str, http: &EngineHttpClient) -> Error {
        match self {
            Self::Forbidden(_) => http.error(EngineErrorKind::Forbidden { path: path.to_owned() }),
            Self::Error(error) => error,
        }
    }
}
