//! The requests for one image, and the authorization that they need.

use serde_json::Value;
use swarm_plan_core::value::image::Image;
use swarm_plan_core::value::sha256::{digits, hashed};

use crate::remote::registry::auth::Challenge;
use crate::remote::registry::http::{RegistryRequest, RegistryResponse};
use crate::remote::registry::manifest::ACCEPT;
use crate::remote::registry::{RegistryClient, RegistryError};

/// A kind of content that has a digest.
#[derive(Clone, Copy)]
pub(super) enum RegistryContent {
    Manifest,
    Blob,
}

/// One repository of a registry.
pub(super) struct ImageRepository<'a> {
    client: &'a RegistryClient,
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

/// Whether an anonymous request with this failure could succeed with a login. Some registries answer 404 for a private
/// image, and an account has a higher limit.
fn login_may_help(failure: &RegistryError) -> bool {
    matches!(
        failure,
        RegistryError::LoginRequired
            | RegistryError::Missing
            | RegistryError::NoRepository
            | RegistryError::Limited
    )
}

impl<'a> ImageRepository<'a> {
    pub(super) fn new(client: &'a RegistryClient, image: &'a Image) -> Self {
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
    ///
    /// If only the request with the login succeeds, the image is private, and a deploy needs `--with-registry-auth`.
    ///
    /// Registries answer 404 in two ways. `Missing` is for an unknown tag or digest. `NoRepository` is for an unknown
    /// name, but some registries also hide a private repository behind it. The latter becomes `Missing` once a login is
    /// ruled out as the cause.
    pub(super) fn find(&mut self, image: &Image) -> Result<String, RegistryError> {
        let reference = image.digest.as_ref().or(image.tag.as_ref());
        let path = format!("manifests/{}", reference.map_or("latest", |it| &it.text));
        let anonymous_failure = match self.find_anonymously(&path) {
            Err(failure) if login_may_help(&failure) => failure,
            answer => return answer,
        };

        // An account has a higher pull limit, so a login can also help with `Limited`. It needs a *challenge*, the
        // `WWW-Authenticate` header that says how to log in, which a rate-limited answer may lack.
        if anonymous_failure == RegistryError::Limited && self.challenge.is_none() {
            // Docker starts with this request. If it fails too, there is no challenge to answer.
            let _ = self.send_to("/v2/", false);
        }

        // `log_in` returns `false` if the user has no login, or the registry has sent no challenge.
        let with_login = match self.log_in() {
            Ok(true) => self.digest(&path),
            // The registry asks for no login, so it does not hide the repository either.
            Ok(false)
                if anonymous_failure == RegistryError::NoRepository && self.challenge.is_none() =>
            {
                return Err(RegistryError::Missing);
            }
            Ok(false) => return Err(anonymous_failure),
            Err(failure) => Err(failure),
        };

        // If only the pull limit called for the login, nothing shows that the image is private.
        self.is_private = anonymous_failure != RegistryError::Limited;
        with_login.map_err(|failure| match failure {
            // Not even the login shows the repository, so it is taken not to exist.
            RegistryError::NoRepository => RegistryError::Missing,
            // The anonymous request has already shown that the tag is missing. A failure with the login does not change
            // that.
            _ if anonymous_failure == RegistryError::Missing => RegistryError::Missing,
            // The user has a login, so it is wrong or lacks access.
            RegistryError::LoginRequired => RegistryError::LoginRefused,
            other => other,
        })
    }

    fn find_anonymously(&mut self, path: &str) -> Result<String, RegistryError> {
        let first = self.digest(path);
        match (&first, &self.challenge) {
            (Err(RegistryError::LoginRequired), Some(challenge @ Challenge::Bearer { .. })) => {
                let transport = &self.client.transport;
                self.authorization = Some(challenge.answer(transport, self.path, None)?);
                self.digest(path)
            }
            _ => first,
        }
    }

    /// Switches to the user's login. Returns `false` if the user has no login, or the registry did not
    /// ask for one.
    fn log_in(&mut self) -> Result<bool, RegistryError> {
        self.has_tried_login = true;
        let Some(challenge) = &self.challenge else { return Ok(false) };
        let Some(login) = self.client.logins.get(self.domain)? else { return Ok(false) };
        let answer = challenge.answer(&self.client.transport, self.path, Some(&login));
        self.authorization = Some(answer?);
        Ok(true)
    }

    /// Returns the digest of the manifest at `path`, such as `manifests/1.27`. It first asks with `HEAD`, which Docker
    /// Hub does not count as a pull, and only downloads the manifest if that gives no answer.
    fn digest(&mut self, path: &str) -> Result<String, RegistryError> {
        let head = self.send(path, true)?;
        let well_formed_digest = head.digest.filter(|it| digits(it).is_some());
        match (head.status, well_formed_digest) {
            (200, Some(digest)) => return Ok(digest),
            // Old registries omit the digest, only the body of a 404 says what is missing, and 405 rejects `HEAD`.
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
            200 => Err(RegistryError::Invalid),
            404 => Err(not_found(&response.body)),
            status => Err(self.failure(status)),
        }
    }

    /// Returns content from the cache or the registry, and verifies its digest.
    pub(super) fn content(
        &mut self,
        kind: RegistryContent,
        digest: &str,
    ) -> Result<Vec<u8>, RegistryError> {
        // The digest can come from the registry's answer, and is used for the cache and in a URL, so check its form
        // first.
        digits(digest).ok_or(RegistryError::Invalid)?;
        if let Some(content) = self.client.cache.get(digest) {
            return Ok(content);
        }

        if !self.has_tried_login {
            // An account has a higher pull limit. If the login fails, anonymous access remains.
            let _ = self.log_in();
        }

        let path = match kind {
            RegistryContent::Manifest => format!("manifests/{digest}"),
            RegistryContent::Blob => format!("blobs/{digest}"),
        };
        let response = self.send(&path, false)?;
        if response.status != 200 {
            return Err(self.failure(response.status));
        }

        if hashed(&response.body) != digest {
            return Err(RegistryError::Invalid);
        }
        self.client.cache.put(digest, &response.body);
        Ok(response.body)
    }

    fn send(&mut self, path: &str, is_head: bool) -> Result<RegistryResponse, RegistryError> {
        self.send_to(&format!("/v2/{}/{path}", self.path), is_head)
    }

    fn send_to(&mut self, path: &str, is_head: bool) -> Result<RegistryResponse, RegistryError> {
        let host = if self.domain == "docker.io" { "registry-1.docker.io" } else { self.domain };
        let authorization = self.authorization.as_deref();
        let request = RegistryRequest { is_head, accept: ACCEPT, authorization, form: None };
        let response = self.client.transport.send_to_registry(host, path, request)?;
        if response.is_foreign {
            return self.follow(response, request);
        }
        if self.challenge.is_none() {
            self.challenge = challenge(&response);
        }
        Ok(response)
    }

    /// Handles the `response` of another host to which the registry has redirected a `request`. If that host asks for a
    /// token, the request is repeated with an anonymous one, because the user's login must not go there.
    fn follow(
        &self,
        mut response: RegistryResponse,
        request: RegistryRequest,
    ) -> Result<RegistryResponse, RegistryError> {
        let transport = &self.client.transport;
        if let Some(challenge) = challenge(&response)
            && let Ok(token) =
                challenge.answer(transport, challenge.repository().unwrap_or(self.path), None)
        {
            let request = RegistryRequest { authorization: Some(&token), ..request };
            response = transport.send(response.url, request)?;
        }
        match response.status {
            // The caller could take these for a private image, but another host's refusal doesn't show that.
            status @ (401 | 403) => Err(RegistryError::Status(status)),
            _ => Ok(response),
        }
    }

    /// A refusal without a challenge can come from a firewall, and says nothing about the image.
    fn failure(&self, status: u16) -> RegistryError {
        match status {
            401 | 403 if self.challenge.is_some() => RegistryError::LoginRequired,
            other => RegistryError::Status(other),
        }
    }
}

fn challenge(response: &RegistryResponse) -> Option<Challenge> {
    if response.status != 401 {
        return None;
    }
    Challenge::choose(&response.challenges, &response.url)
}

/// Returns the meaning of a 404. Without the code of a registry, it comes from a web server or a proxy.
fn not_found(body: &[u8]) -> RegistryError {
    let json: Value = serde_json::from_slice(body).unwrap_or_default();
    let mut errors = json["errors"].as_array().into_iter().flatten();
    let failure = errors.find_map(|it| match it["code"].as_str()? {
        "MANIFEST_UNKNOWN" | "NOT_FOUND" => Some(RegistryError::Missing),
        "NAME_UNKNOWN" => Some(RegistryError::NoRepository),
        _ => None,
    });
    failure.unwrap_or(RegistryError::Status(404))
}
