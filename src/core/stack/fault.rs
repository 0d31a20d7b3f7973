//! Reasons for which the Docker client refuses a value that passes the schema.

use crate::value::{cpus, duration, mount, restart, shlex, size};

/// The syntax error in a string value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Misread {
    #[error(transparent)]
    Duration(duration::Reason),
    #[error(transparent)]
    Size(size::Reason),
    #[error(transparent)]
    Cpus(cpus::Reason),
    #[error(transparent)]
    Mount(mount::Reason),
    #[error(transparent)]
    Command(shlex::Reason),
    #[error(transparent)]
    Restart(restart::Reason),
}

/// How Docker's decoder fails on a value that passes the schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Undecodable {
    /// A string is expected. `value` is the actual value, formatted with Go's `%v`.
    Text {
        value: String,
    },
    /// A boolean is expected. `value` is the actual value in Go syntax.
    Flag {
        value: String,
    },
    Mapping,
    Port,
    Ulimit,
    /// A timestamp with a UTC offset of 24 hours, which Go cannot write as JSON.
    TimeZone,
    Crash(Crash),
}

/// The kinds of value that make the Docker client panic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crash {
    /// A list item that is not a string.
    Item,
    /// A ulimit that is not an integer.
    Limit,
    /// A ulimit that is null.
    NoLimit,
}

/// Why a mount cannot be converted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MountFault {
    #[error("invalid tmpfs source, source must be empty")]
    SourceOfTmpfs,
    #[error("invalid {kind} source, source cannot be empty")]
    NoSource { kind: String },
    #[error("{options} options are incompatible with type {kind}")]
    Options { options: &'static str, kind: String },
    #[error("volume type must be volume, bind, tmpfs, npipe, or cluster")]
    Type,
}

/// Why the client cannot use a credential spec.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CredentialFault {
    #[error("{}", both(.0))]
    Sources(Vec<&'static str>),
    #[error("spec specifies config {config}, but no such config can be found")]
    NoConfig { config: String },
}

fn both(given: &[&str]) -> String {
    let given: Vec<_> = given.iter().map(|it| format!("\"{it}\"")).collect();
    match given.as_slice() {
        [one, two] => format!("cannot specify both {one} and {two}"),
        [first @ .., last] => format!("cannot specify both {}, and {last}", first.join(", ")),
        [] => String::new(),
    }
}
