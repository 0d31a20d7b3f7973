//! Asks a manager what its registry reports for an image, as `docker stack deploy` does.

use serde::Deserialize;
use swarm_plan_core::image::facts::ImagePlatform;
use swarm_plan_core::value::digest;

use crate::remote::engine::error::{EngineErrorKind, Error};
use crate::remote::engine::http::EngineHttpClient;
use crate::remote::engine::target::EngineTransport;
use crate::remote::engine::{EngineClient, RequestDeadline, Target, negotiate};

/// Messages with which a registry states that an image does not exist.
const MISSING: &[&str] = &["manifest unknown", "name unknown", "manifest_unknown", "name_unknown"];

/// The beginnings of Harbor's messages for a missing image, which end in "not found". Docker does not
/// know their code, so the manager answers with status 500.
const MISSING_IN_HARBOR: &[&str] =
    &["unknown: artifact ", "unknown: repository ", "unknown: resource not found"];

/// Messages with which a registry refuses a client. They distinguish this from a proxy that denies
/// access to the manager.
const DENIED: &[&str] = &[
    "no basic auth credentials",
    "pull access denied",
    "denied: requested access",
    "denied: access forbidden",
    "unauthorized: authentication required",
    "unauthorized: access to the requested resource",
    "unauthorized: unauthorized to access repository",
    "\": unauthorized",
    "\": denied",
];

/// The manager's answer for one image.
pub enum ImageResolution {
    Found {
        digest: String,
        platforms: Vec<ImagePlatform>,
    },
    /// The registry does not have the image.
    Missing,
    /// The registry refuses the manager, because the image is private or does not exist.
    Denied,
    /// The manager did not answer in time.
    Slow,
    /// The request failed with this HTTP status, for example because the registry is down.
    Failed(u16),
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Inspected {
    descriptor: Descriptor,
    platforms: Option<Vec<ImagePlatform>>,
}

#[derive(Deserialize)]
struct Descriptor {
    #[serde(alias = "Digest")]
    digest: String,
}

/// A connection to a manager for looking up images.
pub struct ImageResolver<'a> {
    engine: EngineClient<'a>,
}

impl<'a> ImageResolver<'a> {
    /// Returns how many connections to open at the same time. Each one over SSH is a login.
    pub(crate) fn max_connections(target: &Target) -> usize {
        if matches!(target.transport, EngineTransport::Client(_)) { 4 } else { 16 }
    }

    /// Connects to the manager.
    pub fn open(target: &'a Target) -> Result<Self, Error> {
        let mut http = EngineHttpClient::new(target, RequestDeadline::start());
        let version = negotiate(&mut http)?;
        Ok(Self { engine: EngineClient { http, version, unknown: Vec::new() } })
    }

    /// Asks the manager to look up `image` in its registry, as `docker stack deploy` does to pin a tag to a digest.
    ///
    /// `image` must be a valid reference, since it becomes part of the URL. `login` is the value of the header
    /// `X-Registry-Auth`. A missing image, a refused login and a timeout are results, not errors.
    pub fn resolve(&mut self, image: &str, login: Option<&str>) -> Result<ImageResolution, Error> {
        let EngineClient { http, version, .. } = &mut self.engine;
        http.renew(RequestDeadline::start());
        let header = login.map(|it| ("X-Registry-Auth", it));
        let path = format!("/v{version}/distribution/{image}/json");
        let answer = match http.get_with(&path, header) {
            Err(error) if matches!(error.kind, EngineErrorKind::Slow { .. }) => {
                return Ok(ImageResolution::Slow);
            }
            answer => answer?,
        };

        if answer.status == 200 {
            let Inspected { descriptor, platforms } = answer.json(&path, http)?;
            // An invalid digest suggests that something other than a Docker Engine has answered.
            digest::verify(&descriptor.digest)
                .map_err(|_| http.error(EngineErrorKind::Foreign(path)))?;
            let platforms = platforms.unwrap_or_default();
            return Ok(ImageResolution::Found { digest: descriptor.digest, platforms });
        }

        // The Engine passes on the registry's error, and registries differ. The status alone doesn't tell a missing
        // image from a refused login.
        let message = answer.message().to_lowercase();
        let contains_any = |phrases: &[&str]| phrases.iter().any(|it| message.contains(it));
        Ok(match answer.status {
            _ if contains_any(DENIED) => ImageResolution::Denied,
            404 if contains_any(MISSING) => ImageResolution::Missing,
            404 | 500 if contains_any(MISSING_IN_HARBOR) && message.contains("not found") => {
                ImageResolution::Missing
            }
            status => ImageResolution::Failed(status),
        })
    }

    /// Returns whether the manager has the image in its own store, so that it needs no pull there.
    pub(crate) fn has_locally(&mut self, image: &str) -> bool {
        self.engine.http.renew(RequestDeadline::start());
        self.engine.get(&format!("/images/{image}/json")).is_ok_and(|it| it.status == 200)
    }
}
