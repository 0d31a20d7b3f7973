//! The requests for one image, and the authorization that they need.

use serde_json::Value;

use crate::registry::auth::Challenge;
use crate::registry::http::{Request, Response};
use crate::registry::manifest::ACCEPT;
use crate::registry::{Client, Failure};
use crate::value::image::Image;
use crate::value::sha256::{digits, hashed};

/// The error codes with which a registry states that an image does not exist.
const MISSING_CODES: &[&str] = &["MANIFEST_UNKNOWN", "NAME_UNKNOWN", "NOT_FOUND"];

/// A kind of content that has a digest.
#[derive(Clone, Copy)]
pub(super) enum Content {
    Manifest,
    Blob,
}

/// One repository of a registry.
pub(super) struct Repository<'a> {
    client: &'a Client,
    /// The registry as image names spell it, such as `docker.io`.
    domain: &'a str,
    path: &'a str,
    challenge: Option<Challenge>,
    /// The value of the header `Authorization`.
    authorization: Option<String>,
    /// Whether [`Self::log_in`] was called.
    has_tried_login: bool,
    /// Whether the image could be found only with the login.
    pub(super) is_private: bool,
}

impl<'a> Repository<'a> {
    pub(super) fn new(client: &'a Client, image: &'a Image) -> Self {
        Self {
            client,
            domain: &image.domain,
            path: &image.path,
            challenge: None,
            authorization: None,
            has_tried_login: false,
            is_private: false,
        }
    }

    /// Returns the digest of an image. It first asks without the login, as a node would.
    pub(super) fn find(&mut self, image: &Image) -> Result<String, Failure> {
        let reference = image.digest.as_ref().or(image.tag.as_ref());
        let path = format!("manifests/{}", reference.map_or("latest", |it| &it.text));
        let anonymous = self.find_anonymously(&path);
        if !matches!(anonymous, Err(Failure::LoginRequired | Failure::Missing)) {
            return anonymous;
        }
        // Some registries answer 404 for a private image.
        if !self.log_in()? {
            return anonymous;
        }
        self.is_private = true;
        self.digest(&path).map_err(|failure| match failure {
            Failure::LoginRequired => Failure::LoginRefused,
            other => other,
        })
    }

    fn find_anonymously(&mut self, path: &str) -> Result<String, Failure> {
        let first = self.digest(path);
        match (&first, &self.challenge) {
            (Err(Failure::LoginRequired), Some(challenge @ Challenge::Bearer { .. })) => {
                let transport = &self.client.transport;
                self.authorization = Some(challenge.answer(transport, self.path, None)?);
                self.digest(path)
            }
            _ => first,
        }
    }

    /// Switches to the user's login. Returns `false` if the user has no login, or the registry did not
    /// ask for one.
    fn log_in(&mut self) -> Result<bool, Failure> {
        self.has_tried_login = true;
        let Some(challenge) = &self.challenge else { return Ok(false) };
        let Some(login) = self.client.logins.get(self.domain)? else { return Ok(false) };
        let answer = challenge.answer(&self.client.transport, self.path, Some(&login));
        self.authorization = Some(answer?);
        Ok(true)
    }

    /// Asks with `HEAD`, which Docker Hub does not count as a pull.
    fn digest(&mut self, path: &str) -> Result<String, Failure> {
        let head = self.send(path, true)?;
        match (head.status, head.digest.filter(|it| digits(it).is_some())) {
            (200, Some(digest)) => return Ok(digest),
            // Old registries omit the digest, and only a body has the code of an error.
            (200 | 404 | 405, _) => {}
            (status, _) => return Err(self.failure(status)),
        }
        let response = self.send(path, false)?;
        match response.status {
            200 if serde_json::from_slice::<Value>(&response.body).is_ok() => {
                let digest = hashed(&response.body);
                self.client.cache.put(&digest, &response.body);
                Ok(digest)
            }
            200 => Err(Failure::Invalid),
            404 if states_missing(&response.body) => Err(Failure::Missing),
            status => Err(self.failure(status)),
        }
    }

    /// Returns content from the cache or the registry, and verifies its digest.
    pub(super) fn content(&mut self, kind: Content, digest: &str) -> Result<Vec<u8>, Failure> {
        digits(digest).ok_or(Failure::Invalid)?;
        if let Some(content) = self.client.cache.get(digest) {
            return Ok(content);
        }
        if !self.has_tried_login {
            // An account has a higher pull limit. If the login fails, anonymous access remains.
            let _ = self.log_in();
        }
        let path = match kind {
            Content::Manifest => format!("manifests/{digest}"),
            Content::Blob => format!("blobs/{digest}"),
        };
        let response = self.send(&path, false)?;
        if response.status != 200 {
            return Err(self.failure(response.status));
        }
        if hashed(&response.body) != digest {
            return Err(Failure::Invalid);
        }
        self.client.cache.put(digest, &response.body);
        Ok(response.body)
    }

    fn send(&mut self, path: &str, is_head: bool) -> Result<Response, Failure> {
        let host = if self.domain == "docker.io" { "registry-1.docker.io" } else { self.domain };
        let authorization = self.authorization.as_deref();
        let request = Request { is_head, accept: ACCEPT, authorization, form: None };
        let path = format!("/v2/{}/{path}", self.path);
        let response = self.client.transport.send_to_registry(host, &path, request)?;
        if response.status == 401 && self.challenge.is_none() {
            let mut challenges = response.challenges.iter();
            self.challenge = challenges.find_map(|it| Challenge::parse(it, &response.url));
        }
        Ok(response)
    }

    /// A refusal without a challenge can come from a firewall, and says nothing about the image.
    fn failure(&self, status: u16) -> Failure {
        match status {
            401 | 403 if self.challenge.is_some() => Failure::LoginRequired,
            other => Failure::Status(other),
        }
    }
}

/// Returns whether a 404 comes from a registry, and not from a web server or a proxy.
fn states_missing(body: &[u8]) -> bool {
    let json: Value = serde_json::from_slice(body).unwrap_or_default();
    let errors = json["errors"].as_array().into_iter().flatten();
    errors.filter_map(|it| it["code"].as_str()).any(|it| MISSING_CODES.contains(&it))
}
