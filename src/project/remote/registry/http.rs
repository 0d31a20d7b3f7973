//! Sends requests to registries: time limits, redirects, proxies, and plain HTTP on loopback.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use fluent_uri::UriRef;
use ureq::http::{self, Uri};
use ureq::unversioned::resolver::DefaultResolver;
use ureq::unversioned::transport::{ConnectProxyConnector, Connector, TcpConnector};
use ureq::{Agent, Proxy};

use crate::remote::registry::insecure::InsecureRegistries;
use crate::remote::registry::tls::TlsConnector;
use crate::remote::registry::{RegistryError, proxy};

/// The time limit for one request, including the connection and the body.
const REQUEST_TIME: Duration = Duration::from_secs(8);

/// The maximum size of a manifest, a config or a token, in bytes.
const MAX_BODY: u64 = 8 << 20;

const MAX_REDIRECTS: usize = 5;

/// The maximum number of open connections that are kept for each host.
const MAX_IDLE: usize = 32;

/// A request without its address.
#[derive(Clone, Copy)]
pub(super) struct RegistryRequest<'a> {
    pub(super) is_head: bool,
    pub(super) accept: &'a str,
    pub(super) authorization: Option<&'a str>,
    /// The body of a `POST` to a token service.
    pub(super) form: Option<&'a str>,
}

impl RegistryRequest<'_> {
    fn method(self) -> &'static str {
        if self.form.is_some() {
            "POST"
        } else if self.is_head {
            "HEAD"
        } else {
            "GET"
        }
    }
}

/// The parts of a response that the client uses.
pub(super) struct RegistryResponse {
    /// The address that answered.
    pub(super) url: Uri,
    /// Whether a redirect led to another scheme, host or port. Its challenge must not get the login.
    pub(super) is_foreign: bool,
    pub(super) status: u16,
    /// `Docker-Content-Digest`.
    pub(super) digest: Option<String>,
    /// The values of `WWW-Authenticate`.
    pub(super) challenges: Vec<String>,
    location: Option<String>,
    pub(super) body: Vec<u8>,
}

/// The connections to all hosts.
pub(super) struct RegistryTransport {
    /// The directories that can have `certs.d` and `daemon.json`.
    directories: Vec<PathBuf>,
    insecure: InsecureRegistries,
    hosts: Mutex<BTreeMap<String, Arc<Host>>>,
}

/// The state of one host and port.
struct Host {
    https_agent: Result<Agent, RegistryError>,
    /// Plain HTTP can have a different proxy.
    http_agent: Result<Agent, RegistryError>,
    /// The scheme that works for a registry that can use plain HTTP.
    scheme: OnceLock<&'static str>,
    /// A failure that ends all requests to the host, so that its time limit is spent only once.
    outage: OnceLock<RegistryError>,
}

impl RegistryTransport {
    pub(super) fn new(docker_directory: &Path) -> Self {
        let config_home = std::env::var_os("XDG_CONFIG_HOME").filter(|it| !it.is_empty());
        let config_home =
            config_home.map(PathBuf::from).or_else(|| Some(std::env::home_dir()?.join(".config")));

        let mut directories = vec![docker_directory.to_owned(), PathBuf::from("/etc/docker")];
        // Rootless Docker has its own directory.
        directories.extend(config_home.map(|it| it.join("docker")));

        Self {
            insecure: InsecureRegistries::new(&directories),
            directories,
            hosts: Mutex::default(),
        }
    }

    /// Sends a request with HTTPS. A registry on loopback, or one that Docker treats as insecure,
    /// can use plain HTTP instead.
    pub(super) fn send_to_registry(
        &self,
        authority: &str,
        path: &str,
        request: RegistryRequest,
    ) -> Result<RegistryResponse, RegistryError> {
        let url = |scheme: &str| {
            format!("{scheme}://{authority}{path}")
                .parse::<Uri>()
                .map_err(|_| RegistryError::Invalid)
        };
        let secure = url("https")?;
        let (preferred_scheme, fallback_scheme) = if is_loopback(&secure) {
            ("http", "https")
        } else if self.insecure.contains(authority) {
            ("https", "http")
        } else {
            return self.send(secure, request);
        };

        // Once a scheme has worked for a host, the other one is not tried.
        let host = self.host(&secure);
        if let Some(scheme) = host.scheme.get() {
            return self.send(url(scheme)?, request);
        }

        // This is the first request for an image, so it has no credentials that plain HTTP could expose. A TLS
        // server can answer plain HTTP with the status 400.
        let (scheme, response) = match self.send(url(preferred_scheme)?, request) {
            Ok(RegistryResponse { status: 400, .. })
            | Err(
                RegistryError::Invalid
                | RegistryError::Unreachable
                | RegistryError::Tls
                | RegistryError::Proxy,
            ) => (fallback_scheme, self.send(url(fallback_scheme)?, request)?),
            response => (preferred_scheme, response?),
        };
        host.scheme.get_or_init(|| scheme);
        Ok(response)
    }

    /// Sends a request and follows redirects. Credentials never go to another scheme, host or port.
    pub(super) fn send(
        &self,
        first: Uri,
        mut request: RegistryRequest,
    ) -> Result<RegistryResponse, RegistryError> {
        let origin = (first.scheme().cloned(), first.authority().cloned());
        let mut url = first;
        let mut has_left_origin = false;

        for redirects in 0..=MAX_REDIRECTS {
            let response = self.host(&url).send(&url, request);
            log_request(request, &url, redirects > 0, &response);

            let response = response?;
            match (response.status, &response.location) {
                (301..=303 | 307 | 308, Some(location)) => url = resolve(&url, location)?,
                _ => return Ok(RegistryResponse { is_foreign: has_left_origin, ..response }),
            }
            if (url.scheme().cloned(), url.authority().cloned()) != origin {
                request.authorization = None;
                request.form = None;
                has_left_origin = true;
            }
        }
        Err(RegistryError::Invalid)
    }

    /// Returns the HTTP clients and the state for the host and port of `url`, and creates them on first use. Each host
    /// has its own, because its certificates and its proxy can differ from those of others.
    fn host(&self, url: &Uri) -> Arc<Host> {
        let authority = url.authority().map_or("", http::uri::Authority::as_str);
        let mut hosts = self.hosts.lock().unwrap_or_else(PoisonError::into_inner);
        let host = hosts.entry(authority.to_owned()).or_insert_with(|| {
            let tls = TlsConnector::new(&self.directories, authority);
            let agent = |scheme| {
                // Through a proxy, `localhost` would be the proxy's machine instead of this one.
                let proxy = if is_loopback(url) { None } else { proxy::select(scheme, authority)? };
                Ok(agent(tls.clone()?, proxy))
            };
            Arc::new(Host {
                https_agent: agent("https"),
                http_agent: agent("http"),
                scheme: OnceLock::new(),
                outage: OnceLock::new(),
            })
        });
        Arc::clone(host)
    }
}

impl Host {
    fn send(&self, url: &Uri, request: RegistryRequest) -> Result<RegistryResponse, RegistryError> {
        if let Some(failure) = self.outage.get() {
            return Err(failure.clone());
        }
        let is_plain = url.scheme_str() == Some("http");
        let agent = if is_plain { &self.http_agent } else { &self.https_agent };
        let result = exchange(agent.as_ref().map_err(RegistryError::clone)?, url, request);
        if let Err(failure @ RegistryError::Timeout) = &result {
            self.outage.get_or_init(|| failure.clone());
        }
        result
    }
}

/// Logs a request without its query. The target of a redirect can also have a signature in its path.
fn log_request(
    request: RegistryRequest,
    url: &Uri,
    is_redirect: bool,
    response: &Result<RegistryResponse, RegistryError>,
) {
    let method = request.method();
    let host = url.host().unwrap_or_default();
    let path = if is_redirect { "/…" } else { url.path() };

    match response {
        Ok(response) => log::debug!("registry {host}: {method} {path}: status {}", response.status),
        Err(failure) => log::debug!("registry {host}: {method} {path}: {failure}"),
    }
}

fn agent(tls: TlsConnector, proxy: Option<Proxy>) -> Agent {
    let config = Agent::config_builder()
        .user_agent(concat!("swarm-plan/", env!("CARGO_PKG_VERSION")))
        .http_status_as_error(false)
        .max_redirects(0)
        .timeout_global(Some(REQUEST_TIME))
        .max_idle_connections(MAX_IDLE)
        .max_idle_connections_per_host(MAX_IDLE)
        .proxy(proxy)
        .build();
    let connector = ConnectProxyConnector::default();
    let connector = Connector::<()>::chain(connector, TcpConnector::default()).chain(tls);
    Agent::with_parts(config, connector, DefaultResolver::default())
}

/// Sends one request and reads its response. The status 429, too many requests, is a failure.
fn exchange(
    agent: &Agent,
    url: &Uri,
    request: RegistryRequest,
) -> Result<RegistryResponse, RegistryError> {
    let mut builder =
        http::Request::builder().method(request.method()).uri(url).header("Accept", request.accept);
    if let Some(authorization) = request.authorization {
        builder = builder.header("Authorization", authorization);
    }

    let invalid = |_| RegistryError::Invalid;
    let result = if let Some(form) = request.form {
        let builder = builder.header("Content-Type", "application/x-www-form-urlencoded");
        agent.run(builder.body(form).map_err(invalid)?)
    } else {
        agent.run(builder.body(()).map_err(invalid)?)
    };

    let mut response = result.map_err(|it| failure(&it))?;
    let status = response.status().as_u16();
    if status == 429 {
        return Err(RegistryError::Limited);
    }

    let values = |name: &str| -> Vec<String> {
        let all = response.headers().get_all(name).iter();
        all.filter_map(|it| it.to_str().ok()).map(str::to_owned).collect()
    };
    let digest = values("Docker-Content-Digest").pop();
    let location = values("Location").pop();
    let challenges = values("WWW-Authenticate");

    let body = response.body_mut().with_config().limit(MAX_BODY).read_to_vec();
    let body = body.map_err(|it| failure(&it))?;
    Ok(RegistryResponse {
        url: url.clone(),
        is_foreign: false,
        status,
        digest,
        challenges,
        location,
        body,
    })
}

/// Converts an error of the HTTP client to the cause that is shown to the user.
fn failure(error: &ureq::Error) -> RegistryError {
    use ureq::Error;
    let tls = |error: &rustls::Error| match error {
        rustls::Error::InvalidCertificate(_) => RegistryError::Certificate,
        _ => RegistryError::Tls,
    };
    match error {
        Error::Timeout(_) => RegistryError::Timeout,
        Error::Rustls(error) => tls(error),
        Error::Tls(_) => RegistryError::Tls,
        // rustls wraps a failed handshake in an I/O error. Any other I/O error counts as one of the network.
        Error::Io(error) => {
            error.get_ref().and_then(|it| it.downcast_ref()).map_or(RegistryError::Unreachable, tls)
        }
        Error::HostNotFound | Error::ConnectionFailed => RegistryError::Unreachable,
        Error::ConnectProxyFailed(_) => RegistryError::Proxy,
        _ => RegistryError::Invalid,
    }
}

/// Resolves an address that the server at `base` has named.
///
/// Plain HTTP is allowed only if `base` uses it too, and only for the same host or within loopback.
pub(super) fn resolve(base: &Uri, location: &str) -> Result<Uri, RegistryError> {
    let url = join(base, location).ok_or(RegistryError::Invalid)?;
    let is_same_machine = url.host() == base.host() || (is_loopback(base) && is_loopback(&url));
    match url.scheme_str() {
        Some("https") => Ok(url),
        Some("http") if base.scheme_str() == Some("http") && is_same_machine => Ok(url),
        _ => Err(RegistryError::Insecure),
    }
}

/// Resolves a reference as RFC 3986 says.
fn join(base: &Uri, reference: &str) -> Option<Uri> {
    let base = fluent_uri::Uri::parse(base.to_string()).ok()?;
    UriRef::parse(reference).ok()?.resolve_against(&base).ok()?.as_str().parse().ok()
}

fn is_loopback(url: &Uri) -> bool {
    let host = url.host().unwrap_or_default().trim_matches(['[', ']']);
    host.eq_ignore_ascii_case("localhost") || host.parse().is_ok_and(|it: IpAddr| it.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::{RegistryError, Uri, resolve};

    #[test]
    fn a_location_is_relative_to_the_request() {
        let base = Uri::from_static("https://registry.example/v2/shop/blobs/sha256:1?a=b");
        let resolved = |location| resolve(&base, location).map(|it| it.to_string());
        for (location, url) in [
            ("https://cdn.example/a%2Fb?sig=c%3D~", "https://cdn.example/a%2Fb?sig=c%3D~"),
            ("//cdn.example/a", "https://cdn.example/a"),
            ("/token?to=http://a", "https://registry.example/token?to=http://a"),
            ("other", "https://registry.example/v2/shop/blobs/other"),
            ("../other", "https://registry.example/v2/shop/other"),
        ] {
            assert_eq!(resolved(location).ok().as_deref(), Some(url));
        }
        assert!(matches!(resolved("http://registry.example/"), Err(RegistryError::Insecure)));
        assert!(matches!(resolved("/a b"), Err(RegistryError::Invalid)));
    }
}
