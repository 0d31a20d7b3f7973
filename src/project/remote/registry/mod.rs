//! A read-only client for image registries. It reads manifests and configs, and never a layer.
//!
//! Start with `RegistryClient::read`. `repository` finds the digest of an image, using `auth` and `login` if the
//! registry requires that. `manifest` then reads its platforms and config, which `cache` keeps. Requests go through
//! `http`, and `proxy`, `insecure`, `tls` and `trust` decide how it connects.

mod auth;
mod cache;
mod http;
mod insecure;
mod login;
mod manifest;
mod proxy;
mod repository;
mod tls;
mod trust;

pub(crate) use login::CredentialStore;
pub(crate) use manifest::real_platforms;

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::value::image::Image;
use thiserror::Error;

use crate::remote::registry::cache::RegistryCache;
use crate::remote::registry::http::RegistryTransport;
use crate::remote::registry::repository::ImageRepository;

/// A client for all registries. Threads can share it.
pub(crate) struct RegistryClient {
    transport: RegistryTransport,
    cache: RegistryCache,
    pub logins: CredentialStore,
    /// The registries that limit requests even with the login, if there is one. They are not asked again.
    limited: Mutex<BTreeSet<String>>,
}

/// The reason why an image could not be read. No message contains text from a server.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
enum RegistryError {
    #[error("the registry does not have the image")]
    Missing,
    #[error("the repository does not exist or is private; run `docker login`")]
    NoRepository,
    #[error("the registry requires a login; run `docker login`")]
    LoginRequired,
    #[error("the registry refuses your login for this image; run `docker login`")]
    LoginRefused,
    #[error("the credential helper `docker-credential-{0}` failed; check Docker's config.json")]
    Helper(String),
    #[error("the registry limits the number of requests (status 429); log in, or try again later")]
    Limited,
    #[error("the registry did not answer in time; try again, or use --images=false")]
    Timeout,
    #[error("cannot connect to the registry; check its name and the network")]
    Unreachable,
    #[error("the proxy does not connect to the registry; check HTTPS_PROXY and NO_PROXY")]
    Proxy,
    #[error("the configured proxy is not an HTTP proxy; change HTTPS_PROXY, or set NO_PROXY")]
    UnsupportedProxy,
    #[error("the certificate of the registry is not trusted; add it to Docker's `certs.d`")]
    Certificate,
    #[error("the TLS connection to the registry failed")]
    Tls,
    #[error("the registry refers to an address without TLS")]
    Insecure,
    #[error("the registry answered with status {0}")]
    Status(u16),
    #[error("the answer of the registry is not valid")]
    Invalid,
}

impl RegistryClient {
    /// Creates a client that uses the logins and certificates in Docker's configuration directory.
    pub(crate) fn new(docker_directory: &Path) -> Self {
        Self {
            transport: RegistryTransport::new(docker_directory),
            cache: RegistryCache::for_user(),
            logins: CredentialStore::new(docker_directory),
            limited: Mutex::default(),
        }
    }

    /// Reads the digest, the platforms and the config of an image from its registry, and finds out whether it needs a
    /// login. A failure is recorded in the result.
    ///
    /// Once a registry has reported its rate limit, it is added to `self.limited`, and not asked again.
    pub(crate) fn read(&self, image: &Image) -> ImageFacts {
        let limited = || self.limited.lock().unwrap_or_else(PoisonError::into_inner);
        if limited().contains(&image.domain) {
            return ImageFacts::unknown(RegistryError::Limited.to_string());
        }

        // Only `Missing` and `LoginRequired` say something about the image. Any other failure leaves its access
        // unknown.
        let mut repository = ImageRepository::new(self, image);
        let digest = match repository.find(image) {
            Ok(digest) => digest,
            Err(RegistryError::Missing) => {
                return ImageFacts { access: Access::Missing, ..ImageFacts::default() };
            }
            Err(failure @ RegistryError::LoginRequired) => {
                let unknown = ImageFacts::unknown(failure.to_string());
                return ImageFacts { access: Access::Denied, ..unknown };
            }
            Err(failure @ RegistryError::Limited) => {
                limited().insert(image.domain.clone());
                return ImageFacts::unknown(failure.to_string());
            }
            Err(failure) => return ImageFacts::unknown(failure.to_string()),
        };

        let access = if repository.is_private { Access::Private } else { Access::Readable };
        let mut facts = ImageFacts { access, ..ImageFacts::default() };
        if let Err(failure) = manifest::read(&mut repository, &digest, &mut facts) {
            facts.problem = Some(failure.to_string());
        }
        ImageFacts { digest: Some(digest), ..facts }
    }
}
