//! What the callers of a service notice of its update. Every report takes the words from here.

use std::fmt;

/// The requests that an update loses, from the fewest to the most. A string says for how long, such as `for 12s`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Downtime {
    /// Requests fail although a task is running.
    Partial(String),
    /// A port in host mode closes on one node after the other.
    OnEachNode(String),
    /// The new task needs the same port in host mode while the old one still runs.
    PortMoves,
    /// No task runs, for a time that was not simulated.
    Untimed,
    Whole(String),
}

impl fmt::Display for Downtime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Partial(time) => write!(f, "requests can fail {time}"),
            Self::OnEachNode(time) => write!(f, "down {time} on each node"),
            Self::PortMoves => f.write_str("its port moves to another node"),
            Self::Untimed => f.write_str("with downtime"),
            Self::Whole(time) => write!(f, "down {time}"),
        }
    }
}
