//! Finds the address of the Engine from options, environment variables and Docker contexts.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use swarm_plan_core::value::sha256::sha256;

use crate::remote::engine::error::{EngineErrorKind, Error};
use crate::remote::engine::headers::Headers;

/// The default address of the Engine.
const DEFAULT_HOST: &str = "unix:///var/run/docker.sock";

/// The address of an Engine, and how to connect to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    pub(super) transport: EngineTransport,
    /// The address for messages, without a password.
    name: String,
    /// The Docker context that has the address, unless that is the default one.
    pub context: Option<String>,
    /// The value of the header `Host`.
    pub(super) authority: String,
    /// The path below which a gateway forwards the API, or an empty string.
    pub(super) base_path: String,
    pub(super) headers: Headers,
    /// Whether each connection starts with an SSH login.
    pub(super) uses_ssh: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EngineTransport {
    /// A socket file.
    Unix(PathBuf),
    /// A host and a port.
    Tcp(String),
    /// The Docker CLI, with these arguments before `system dial-stdio`.
    Client(Vec<String>),
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)
    }
}

/// The environment variables with which the Docker CLI finds an Engine.
#[derive(Clone, Debug, Default)]
pub struct DockerClientEnv {
    /// `DOCKER_HOST`
    pub host: Option<String>,
    /// `DOCKER_CONTEXT`
    pub context: Option<String>,
    /// Whether `DOCKER_TLS_VERIFY` or `DOCKER_TLS` is set.
    pub tls: bool,
    /// `DOCKER_CONFIG`, or `.docker` in the home directory.
    pub folder: PathBuf,
}

impl DockerClientEnv {
    /// Reads the environment of this process.
    pub fn of_the_process() -> Self {
        let set = |name| std::env::var(name).ok().filter(|it| !it.is_empty());
        let folder = set("DOCKER_CONFIG").map(PathBuf::from);
        let home = || std::env::home_dir().unwrap_or_default().join(".docker");
        Self {
            host: set("DOCKER_HOST"),
            context: set("DOCKER_CONTEXT"),
            tls: set("DOCKER_TLS_VERIFY").or_else(|| set("DOCKER_TLS")).is_some(),
            folder: folder.unwrap_or_else(home),
        }
    }
}

/// The part of Docker's `config.json` that is read.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ClientConfig {
    current_context: String,
    #[serde(rename = "HttpHeaders")]
    http_headers: Option<BTreeMap<String, String>>,
}

/// The `meta.json` of a Docker context.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Meta {
    endpoints: Endpoints,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Endpoints {
    docker: Endpoint,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Endpoint {
    host: String,
    #[serde(rename = "SkipTLSVerify")]
    skip_tls_verify: bool,
}

impl Target {
    /// Finds the Engine in the order of the Docker CLI: an option, `DOCKER_HOST`, `DOCKER_CONTEXT`,
    /// the context chosen with `docker context use`, and the socket of this machine.
    ///
    /// Requests get the headers in this process's `DOCKER_CUSTOM_HEADERS`, or else those in
    /// `config.json`.
    pub fn find(
        host: Option<&str>,
        context: Option<&str>,
        around: &DockerClientEnv,
    ) -> Result<Self, Error> {
        let path = around.folder.join("config.json");
        let config = match std::fs::read(&path) {
            Ok(bytes) if !bytes.trim_ascii().is_empty() => serde_json::from_slice(&bytes),
            _ => Ok(ClientConfig::default()),
        };

        let target = if let Some(name) = context {
            Self::of_context(name, around)?
        } else if let Some(host) = host.or(around.host.as_deref()) {
            Self::of_host(host, around.tls)?
        } else if let Some(name) = &around.context {
            Self::of_context(name, around)?
        } else {
            // A broken `config.json` is an error only if it has to name the context.
            let invalid =
                |error| Error::at(&shown(&path), EngineErrorKind::Config(position(error)));
            Self::of_context(&config.as_ref().map_err(invalid)?.current_context, around)?
        };

        let headers = match std::env::var("DOCKER_CUSTOM_HEADERS") {
            Ok(text) if !text.is_empty() => Headers::parse(&text)?,
            _ => {
                let configured = config.ok().and_then(|it| it.http_headers);
                Headers::new(&shown(&path), configured.unwrap_or_default())?
            }
        };
        Ok(Self { headers, ..target })
    }

    fn new(transport: EngineTransport, name: String) -> Self {
        let authority = "docker".to_owned();
        let base_path = String::new();
        let headers = Headers::default();
        Self { transport, name, context: None, authority, base_path, headers, uses_ssh: false }
    }

    /// Returns the Engine of the Docker context `name`. The Docker CLI stores a context in a directory that is named by
    /// the SHA-256 of its name. `around` has the CLI's configuration directory and environment variables.
    ///
    /// The context `default` has no files, and means `DOCKER_HOST` or the local Engine.
    fn of_context(name: &str, around: &DockerClientEnv) -> Result<Self, Error> {
        if name.is_empty() || name == "default" {
            return match &around.host {
                Some(host) => Self::of_host(host, around.tls),
                None if cfg!(unix) => Self::of_host(DEFAULT_HOST, around.tls),
                // Without Unix sockets, as on Windows, the Docker CLI connects to its own default.
                None => Ok(Self::new(EngineTransport::Client(Vec::new()), "Docker".to_owned())),
            };
        }

        let error = |kind| Error::at(&format!("context {name}"), kind);
        if !is_context_name(name) {
            return Err(error(EngineErrorKind::NoContext));
        }

        let folder = sha256(name.as_bytes());
        let meta = around.folder.join("contexts/meta").join(&folder).join("meta.json");
        let bytes = std::fs::read(&meta).map_err(|_| error(EngineErrorKind::NoContext))?;
        let meta: Meta = serde_json::from_slice(&bytes)
            .map_err(|it| error(EngineErrorKind::Config(it.to_string())))?;

        let endpoint = meta.endpoints.docker;
        let keys = around.folder.join("contexts/tls").join(&folder);
        // A context uses TLS if it has stored keys, or if it turns off their verification.
        let is_tls = keys.is_dir() || endpoint.skip_tls_verify;
        let direct = Self::of_host(&endpoint.host, is_tls).map_err(|it| error(it.kind))?;
        let direct = Self { context: Some(name.to_owned()), ..direct };

        // The Docker CLI finds the keys only through the name of the context.
        Ok(match direct.transport {
            EngineTransport::Client(_) => Self {
                transport: EngineTransport::Client(vec!["--context".to_owned(), name.to_owned()]),
                ..direct
            },
            _ => direct,
        })
    }

    /// Parses an address such as `unix:///run/docker.sock`, `tcp://10.0.0.1:2375` or
    /// `ssh://deploy@manager`.
    ///
    /// We connect to a Unix socket or plain TCP directly. SSH, named pipes, and TCP with `tls` go through the Docker
    /// CLI (`EngineTransport::Client`). Errors show the address without its password.
    fn of_host(host: &str, tls: bool) -> Result<Self, Error> {
        let name = without_password(host);
        let bad = || Error::at(&name, EngineErrorKind::Address);
        let (scheme, rest) = host.split_once("://").unwrap_or(("tcp", host));
        let client = |address: String| EngineTransport::Client(vec!["--host".to_owned(), address]);
        let is_forbidden_in_tcp = |c: char| "@?#".contains(c) || !c.is_ascii_graphic();

        match scheme {
            "unix" if rest.is_empty() => Self::of_host(DEFAULT_HOST, tls),
            "unix" if cfg!(unix) => Ok(Self::new(EngineTransport::Unix(PathBuf::from(rest)), name)),
            // A host name must never be taken for an option.
            _ if rest.starts_with('-') => Err(bad()),
            "ssh" | "npipe" => {
                Ok(Self { uses_ssh: scheme == "ssh", ..Self::new(client(host.to_owned()), name) })
            }
            "tcp" if !rest.contains(is_forbidden_in_tcp) => {
                let rest = rest.trim_end_matches('/');
                let (address, base_path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
                let authority = with_port(address);
                let transport = if tls {
                    client(format!("tcp://{rest}"))
                } else {
                    EngineTransport::Tcp(authority.clone())
                };
                Ok(Self {
                    authority,
                    base_path: base_path.to_owned(),
                    ..Self::new(transport, name)
                })
            }
            _ => Err(bad()),
        }
    }
}

fn is_context_name(name: &str) -> bool {
    let fits = |c: char| c.is_ascii_alphanumeric() || "_.+-".contains(c);
    name.starts_with(|c: char| c.is_ascii_alphanumeric()) && name.chars().all(fits)
}

/// Returns whether an address is Portainer's gateway, which hides the services, tasks, networks,
/// configs and secrets that the user has no right to see.
pub fn may_hide_objects(address: &str) -> bool {
    address.contains("/api/endpoints/")
}

/// Describes a JSON error by its position. Its own message can quote a secret value.
fn position(error: &serde_json::Error) -> String {
    format!("error at line {} column {}", error.line(), error.column())
}

/// Adds Docker's default port to a host that has no port.
fn with_port(host: &str) -> String {
    let host = if host.is_empty() { "localhost" } else { host };
    let after = host.rsplit_once(']').map_or(host, |(_, after)| after);
    match after.rsplit_once(':') {
        Some((name, "")) if host == after => format!("{name}:2375"),
        Some((_, port)) if !port.is_empty() => host.to_owned(),
        _ => format!("{}:2375", host.trim_end_matches(':')),
    }
}

fn without_password(host: &str) -> String {
    let Some((scheme, rest)) = host.split_once("://") else { return host.to_owned() };
    let Some((user, rest)) = rest.rsplit_once('@') else { return host.to_owned() };
    let user = user.split(':').next().unwrap_or_default();
    format!("{scheme}://{user}@{rest}")
}

fn shown(path: &Path) -> String {
    path.display().to_string()
}

#[cfg(test)]
mod tests {
    use super::{DockerClientEnv, EngineTransport, Target};
    use std::path::PathBuf;

    fn describe(host: Option<&str>, context: Option<&str>, around: &DockerClientEnv) -> String {
        match Target::find(host, context, around) {
            Ok(it) => match &it.transport {
                EngineTransport::Unix(path) => format!("{it}: socket {}", path.display()),
                EngineTransport::Tcp(address) => format!("{it}: tcp {address}"),
                EngineTransport::Client(args) => format!("{it}: docker {}", args.join(" ")),
            },
            Err(error) => error.to_string(),
        }
    }

    #[test]
    fn the_address_selects_the_transport() {
        let plain = DockerClientEnv::default();
        let tls = DockerClientEnv { tls: true, ..DockerClientEnv::default() };
        for (host, around, expected) in [
            ("unix:///run/d.sock", &plain, "unix:///run/d.sock: socket /run/d.sock"),
            ("unix:///run/d.sock", &tls, "unix:///run/d.sock: socket /run/d.sock"),
            ("tcp://10.0.0.1:2375", &plain, "tcp://10.0.0.1:2375: tcp 10.0.0.1:2375"),
            ("tcp://manager/", &plain, "tcp://manager/: tcp manager:2375"),
            ("tcp://[fd00::1]", &plain, "tcp://[fd00::1]: tcp [fd00::1]:2375"),
            ("tcp://[fd00::1]:99", &plain, "tcp://[fd00::1]:99: tcp [fd00::1]:99"),
            ("10.0.0.1:2375", &plain, "10.0.0.1:2375: tcp 10.0.0.1:2375"),
            ("tcp://m:2376", &tls, "tcp://m:2376: docker --host tcp://m:2376"),
            ("ssh://deploy@m", &plain, "ssh://deploy@m: docker --host ssh://deploy@m"),
            ("ssh://a:word17x@m", &plain, "ssh://a@m: docker --host ssh://a:word17x@m"),
        ] {
            assert_eq!(describe(Some(host), None, around), expected);
        }
        for host in ["ssh://-oProxyCommand=x", "http://a", "fd://", "tcp://a/b?c", "tcp://u@a"] {
            assert!(Target::find(Some(host), None, &plain).is_err(), "{host}");
        }
    }

    #[test]
    fn precedence_matches_the_docker_cli() {
        let folder = tempfile::tempdir().expect("a folder");
        let context = |name: &str, meta: &str| {
            let sum = swarm_plan_core::value::sha256::sha256(name.as_bytes());
            let at = folder.path().join("contexts/meta").join(&sum);
            std::fs::create_dir_all(&at).expect("a folder");
            std::fs::write(at.join("meta.json"), meta).expect("a file");
            sum
        };
        let meta = |host: &str| format!(r#"{{"Endpoints": {{"docker": {{"Host": "{host}"}}}}}}"#);
        context("here", &meta("unix:///run/here.sock"));
        context("far", &meta("ssh://deploy@far"));
        let keys = context("safe", &meta("tcp://safe:2376"));
        std::fs::create_dir_all(folder.path().join("contexts/tls").join(keys)).expect("a folder");
        context("broken", "{");
        let mut around =
            DockerClientEnv { folder: folder.path().to_owned(), ..DockerClientEnv::default() };
        let usual = "unix:///var/run/docker.sock: socket /var/run/docker.sock";
        assert_eq!(describe(None, None, &around), usual);
        std::fs::write(folder.path().join("config.json"), r#"{"currentContext": "here"}"#)
            .expect("a file");
        assert_eq!(describe(None, None, &around), "unix:///run/here.sock: socket /run/here.sock");
        around.context = Some("far".to_owned());
        assert_eq!(describe(None, None, &around), "ssh://deploy@far: docker --context far");
        around.host = Some("tcp://a:1".to_owned());
        assert_eq!(describe(None, None, &around), "tcp://a:1: tcp a:1");
        assert_eq!(describe(Some("b:2"), None, &around), "b:2: tcp b:2");
        assert_eq!(describe(None, Some("safe"), &around), "tcp://safe:2376: docker --context safe");
        assert_eq!(describe(None, Some("default"), &around), "tcp://a:1: tcp a:1");
        for name in ["none", "../here", "--help", "broken"] {
            let message = describe(None, Some(name), &around);
            assert!(message.starts_with(&format!("cannot use context {name}: ")), "{message}");
        }
        std::fs::write(folder.path().join("config.json"), "{").expect("a file");
        (around.context, around.host) = (None, None);
        assert!(Target::find(None, None, &around).is_err());
        assert_eq!(around.folder, PathBuf::from(folder.path()));
    }
}
