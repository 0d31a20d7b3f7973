//! Finds the user's login for a registry in the places where the Docker CLI looks.
//!
//! The order is `DOCKER_AUTH_CONFIG`, `credHelpers`, `credsStore`, and `auths` in `config.json`.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, mpsc};
use std::time::Duration;
use std::{env, fs, thread};

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD, URL_SAFE};
use serde_json::{Value, json};

use crate::remote::registry::RegistryError;

/// The name under which Docker stores the login for Docker Hub.
const DOCKER_HUB: &str = "https://index.docker.io/v1/";

/// The user name with which a credential helper marks an identity token.
const TOKEN_USER: &str = "<token>";

/// The time limit for a credential helper.
const HELPER_TIME: Duration = Duration::from_secs(10);

/// The maximum output of a credential helper, in bytes.
const MAX_OUTPUT: u64 = 1 << 20;

/// A user name and a password or identity token. It has no `Debug`, so that it cannot be printed.
#[derive(Clone)]
pub(super) struct RegistryCredentials {
    user: String,
    secret: String,
}

impl RegistryCredentials {
    /// Returns the value of the header `Authorization` for Basic authentication.
    pub(super) fn basic(&self) -> String {
        format!("Basic {}", STANDARD.encode(format!("{}:{}", self.user, self.secret)))
    }

    /// Returns the OAuth refresh token, if the login is one.
    pub(super) fn identity_token(&self) -> Option<&str> {
        (self.user == TOKEN_USER).then_some(&self.secret)
    }
}

type Lookup = Result<Option<RegistryCredentials>, RegistryError>;

/// The user's logins. Each is looked up once, when it is first needed.
pub(crate) struct CredentialStore {
    /// The content of `DOCKER_AUTH_CONFIG`.
    variable: Value,
    /// The content of `config.json`.
    file: Value,
    found: Mutex<BTreeMap<String, Arc<OnceLock<Lookup>>>>,
}

impl CredentialStore {
    /// Reads Docker's configuration. Like Docker, it ignores a configuration that is not valid.
    pub(super) fn new(docker_directory: &Path) -> Self {
        let parse =
            |text: Option<String>| serde_json::from_str(text?.trim_start_matches('\u{feff}')).ok();
        let file = fs::read_to_string(docker_directory.join("config.json")).ok();
        Self {
            variable: parse(env::var("DOCKER_AUTH_CONFIG").ok()).unwrap_or_default(),
            file: parse(file).unwrap_or_default(),
            found: Mutex::default(),
        }
    }

    /// Returns the login for a registry, such as `docker.io`. Fails if its credential helper fails.
    pub(super) fn get(&self, domain: &str) -> Lookup {
        let mut found = self.found.lock().unwrap_or_else(PoisonError::into_inner);
        let entry = Arc::clone(found.entry(domain.to_owned()).or_default());
        drop(found);
        entry.get_or_init(|| self.find(server(domain))).clone()
    }

    /// Returns the header `X-Registry-Auth` that `--with-registry-auth` sends to the manager.
    pub(crate) fn engine_header(&self, domain: &str) -> Option<String> {
        let login = self.get(domain).ok()??;
        let mut json = match login.identity_token() {
            Some(token) => json!({ "identitytoken": token }),
            None => json!({ "username": login.user, "password": login.secret }),
        };
        json["serveraddress"] = server(domain).into();
        Some(URL_SAFE.encode(json.to_string()))
    }

    fn find(&self, server: &str) -> Lookup {
        if let Some(login) = stored(&self.variable, server) {
            return Ok(Some(login));
        }
        let helper = self.file["credHelpers"][server].as_str();
        match helper.or(self.file["credsStore"].as_str()).filter(|it| !it.is_empty()) {
            Some(helper) => ask_helper(helper, server),
            None => Ok(stored(&self.file, server)),
        }
    }
}

fn server(domain: &str) -> &str {
    if domain == "docker.io" { DOCKER_HUB } else { domain }
}

/// Returns the login under `auths`. Old versions of Docker stored it under a URL.
fn stored(config: &Value, server: &str) -> Option<RegistryCredentials> {
    let auths = config["auths"].as_object()?;
    let by_host = || auths.iter().find(|(key, _)| host(key) == host(server)).map(|(_, it)| it);
    let entry = auths.get(server).or_else(by_host)?;
    let field = |name: &str| entry[name].as_str().filter(|it| !it.is_empty());
    let login =
        |user: &str, secret: &str| RegistryCredentials { user: user.into(), secret: secret.into() };

    if let Some(token) = field("identitytoken") {
        return Some(login(TOKEN_USER, token));
    }

    let Some(encoded) = field("auth") else {
        return Some(login(field("username")?, field("password")?));
    };
    let decoded = STANDARD_NO_PAD.decode(encoded.trim().trim_end_matches('=')).ok()?;
    let (user, password) = str::from_utf8(&decoded).ok()?.split_once(':')?;
    Some(login(user, password))
}

fn host(address: &str) -> &str {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    rest.split('/').next().unwrap_or(rest)
}

fn ask_helper(name: &str, server: &str) -> Lookup {
    let failed = || RegistryError::Helper(name.to_owned());
    let output = run_helper(name, server).ok_or_else(failed)?;
    if output.contains("credentials not found") {
        return Ok(None);
    }
    let json: Value = serde_json::from_str(&output).map_err(|_| failed())?;
    let field = |name: &str| json[name].as_str().unwrap_or_default().to_owned();
    let login = RegistryCredentials { user: field("Username"), secret: field("Secret") };
    Ok(Some(login).filter(|it| !it.secret.is_empty()))
}

/// Returns the standard output of `docker-credential-NAME get`, or `None` if it fails to answer.
fn run_helper(name: &str, server: &str) -> Option<String> {
    // With a separator, the name would be a path below the current directory.
    if name.contains(['/', '\\']) {
        return None;
    }

    let mut child = Command::new(format!("docker-credential-{name}"))
        .arg("get")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .ok()?;

    let mut stdin = child.stdin.take()?;
    let stdout = child.stdout.take()?;
    let (sender, receiver) = mpsc::channel();
    let server = server.to_owned();
    let reader = thread::Builder::new().spawn(move || {
        // A helper can answer without reading its input.
        let _ = stdin.write_all(server.as_bytes());
        drop(stdin);
        let mut output = String::new();
        sender.send(stdout.take(MAX_OUTPUT).read_to_string(&mut output).ok().map(|_| output))
    });

    let output = reader.ok().and_then(|_| receiver.recv_timeout(HELPER_TIME).ok()?);
    // The helper has closed its output or used up its time.
    let _ = child.kill();
    let _ = child.wait();
    output
}
