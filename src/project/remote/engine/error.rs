//! Errors from reading a swarm, each with advice.

use std::io;

use swarm_plan_core::secret;
use thiserror::Error;

/// A failure to read a swarm. The message is meant to follow `swarm-plan: `.
#[derive(Debug, Error)]
#[error("cannot use {place}: {kind}")]
pub struct Error {
    /// The address, context or file that cannot be used.
    place: String,
    pub(super) kind: EngineErrorKind,
}

/// The cause of an error. Paths are those of the Engine API.
#[derive(Debug, Error)]
pub(super) enum EngineErrorKind {
    #[error("no such socket; start Docker, or choose an engine with `--host` or `--context`")]
    NoSocket,
    #[error(
        "permission denied; use an account in the group `docker`, or choose an engine with \
         `--host` or `--context`"
    )]
    Denied,
    #[error("connection refused; check that Docker runs there and listens on this address")]
    Refused,
    #[error("{0}")]
    Io(io::Error),
    #[error("no connection within {0}s")]
    Unreachable(u64),
    #[error("no answer to GET {path} within {seconds}s; {}", advice_on_silence(path))]
    Slow { path: String, seconds: u64 },
    #[error(
        "its swarm has lost its quorum; start more than half of the managers, or see `swarm-plan \
         explain 'The swarm does not have a leader'`"
    )]
    NoQuorum,
    #[error("the connection closed during the answer to GET {0}; try again")]
    Closed(String),
    #[error("the answer to GET {path} is larger than {} MiB", most >> 20)]
    TooLarge { path: String, most: usize },
    #[error("the answer to GET {0} is not from Docker Engine; check the address")]
    Foreign(String),
    #[error(
        "it uses version `{0}` of the Engine API, but swarm-plan supports 1.41-1.51; update the \
         older program"
    )]
    Version(String),
    #[error(
        "it requires TLS; set DOCKER_TLS_VERIFY=1 and DOCKER_CERT_PATH, or choose a context with \
         `--context`"
    )]
    Tls,
    #[error(
        "it is not in a swarm; choose a manager with `--host` or `--context`, or create a swarm \
         with `docker swarm init`"
    )]
    NoSwarm,
    #[error("it is a worker; choose a manager with `--host` or `--context`")]
    NoManager,
    /// The node belongs to a swarm, but has not connected to it. Docker does not say which role it has.
    #[error(
        "its swarm state is `{state}`{}; check the Docker daemon's log there, or choose another \
         manager with `--host` or `--context`",
        cause.as_ref().map_or_default(|it| format!(" ({it})"))
    )]
    NotActive { state: String, cause: Option<String> },
    #[error("its swarm is locked; run `docker swarm unlock` there first")]
    Locked,
    #[error("access to GET {path} is forbidden; allow it, or choose a different manager")]
    Forbidden { path: String },
    #[error("GET {path} failed with status {status}: {message}")]
    Status { path: String, status: u16, message: String },
    #[error(
        "TLS, SSH and contexts need the Docker CLI; install `docker`, or use a socket or a tcp:// \
         address with `--host`"
    )]
    NoClient,
    /// The Docker CLI could not connect, and printed this message.
    #[error("{0}")]
    Client(String),
    #[error("there is no context with this name; run `docker context ls` to list all contexts")]
    NoContext,
    /// A configuration file of the Docker CLI is invalid.
    #[error("cannot read its file ({0}); repair the file, or choose an engine with `--host`")]
    Config(String),
    #[error(
        "not a valid address; use unix:///var/run/docker.sock, tcp://10.0.0.11:2375 or \
         ssh://user@manager"
    )]
    Address,
    #[error("a custom HTTP header is not valid; give each one a name and a value of one line")]
    Header,
}

/// Returns the advice for a request that timed out. Without a quorum, a manager still answers for
/// itself, but waits for a leader before it answers for the swarm.
fn advice_on_silence(path: &str) -> &'static str {
    if path.contains("/_ping") || path.contains("/version") {
        "check Docker and the network"
    } else {
        "the swarm may have lost its quorum, so check that more than half of the managers run"
    }
}

impl Error {
    pub(super) fn at(place: &str, kind: EngineErrorKind) -> Self {
        Self { place: place.to_owned(), kind }
    }

    /// Whether the Engine was reached, and might answer in a moment, as after the election of a leader.
    pub fn may_pass(&self) -> bool {
        use EngineErrorKind::{Closed, NoQuorum, Slow, Status};
        matches!(self.kind, Slow { .. } | NoQuorum | Closed(_) | Status { status: 500.., .. })
    }

    /// Creates the error for a required API path that the Engine at `place` denies access to.
    pub fn forbids(path: &str, place: &str) -> Self {
        Self::at(place, EngineErrorKind::Forbidden { path: path.to_owned() })
    }
}

/// Prepares a message from another program for display: on one line, shortened, and with possible
/// secrets masked.
pub(super) fn quoted(words: &str) -> String {
    /// The maximum number of characters that are shown.
    const MAX_SHOWN: usize = 500;
    /// The number of characters that are scanned, enough to find the end of a secret that starts in
    /// the shown part.
    const MAX_SCANNED: usize = 20_000;

    let words: String = words.chars().take(MAX_SCANNED).collect();
    let line = words.split_whitespace().collect::<Vec<_>>().join(" ");

    let mut secrets = secret::suspects(&line);
    secrets.extend(secret::shapes(&line));
    // In `command: error`, the colon is not part of the last argument.
    secrets.extend(secret::in_commands(&line.replace(": ", "  ")));
    secrets.sort_unstable_by_key(|it| it.start);

    let mut shown = String::new();
    let mut done = 0;
    for secret in secrets.into_iter().filter(|it| !it.is_empty()) {
        // Secrets that overlap share their stars.
        if secret.start >= done {
            shown.push_str(&line[done..secret.start]);
            shown.push_str("***");
        }
        done = done.max(secret.end);
    }
    shown.push_str(&line[done..]);
    shown.chars().take(MAX_SHOWN).collect()
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn secrets_in_quoted_messages_are_masked() {
        for (words, expected) in [
            ("no such\n  service", "no such service"),
            ("login failed: password=Kx9vTq27LmW is wrong", "login failed: password=*** is wrong"),
            ("{\"token\": \"Kx9vTq27LmW\", \"a\": 1}", "{\"token\": \"***\", \"a\": 1}"),
            ("Get http://shop:Kx9vTq27LmW@db/: refused", "Get http://shop:***@db/: refused"),
            ("backup --password Kx9vTq27LmW: exit 1", "backup --password ***: exit 1"),
            ("secret shop_key not found", "secret shop_key not found"),
        ] {
            assert_eq!(quoted(words), expected);
        }
        let long = format!("{}password=Kx9vTq27LmW", "x ".repeat(243));
        assert!(!quoted(&long).contains("Kx9"), "{}", quoted(&long));
    }
}
