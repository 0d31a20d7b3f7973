//! What the callers of a service notice of its update. Every report takes the words from here.

use std::fmt;

/// The requests that an update loses, from the fewest to the most. A string says for how long, such as `for 12s`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Downtime {
    /// Other tasks answer a part of the requests.
    Partial(String),
    /// A port in host mode closes on one node after the other.
    OnEachNode(String),
    /// The new task needs the same port in host mode while the old one still runs.
    PortMoves,
    /// No task runs, for a time that was not simulated.
    Untimed,
    Whole(String),
}

impl Downtime {
    /// Whether all requests fail at some time, on whichever node they arrive.
    pub(super) fn is_whole(&self) -> bool {
        matches!(self, Self::Untimed | Self::Whole(_))
    }

    /// Returns the words that follow "will restart".
    pub(super) fn after_restart(&self) -> String {
        match self {
            Self::Partial(time) => format!(", and some requests will fail {time}"),
            Self::PortMoves => ", and the published port will move to another node".to_owned(),
            Self::Untimed => format!(" {self}"),
            Self::OnEachNode(_) | Self::Whole(_) => format!(" and be {self}"),
        }
    }

    /// Returns the same kind without its time, for services whose times differ.
    pub(super) fn for_a_while(&self) -> Self {
        let mut vague = self.clone();
        if let Self::Partial(time) | Self::OnEachNode(time) | Self::Whole(time) = &mut vague {
            "for a while".clone_into(time);
        }
        vague
    }
}

impl fmt::Display for Downtime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Partial(time) => write!(f, "some requests fail {time}"),
            Self::OnEachNode(time) => write!(f, "down {time} on each node"),
            Self::PortMoves => f.write_str("its port moves to another node"),
            Self::Untimed => f.write_str("with downtime"),
            Self::Whole(time) => write!(f, "down {time}"),
        }
    }
}
