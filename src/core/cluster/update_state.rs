//! The state of a service's update, in a running swarm or in a simulation.

use std::fmt;

/// Swarm's states of an update.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum UpdateState {
    /// No update has started since the service was last changed.
    #[default]
    None,
    Updating,
    Paused,
    Completed,
    RollbackStarted,
    RollbackPaused,
    RollbackCompleted,
    /// A word that a later version of Docker has added.
    Unknown,
}

impl UpdateState {
    /// Reads `UpdateStatus.State` of the Engine API, which is empty without an update.
    pub(crate) fn read(word: &str) -> Self {
        match word {
            "" => Self::None,
            "updating" => Self::Updating,
            "paused" => Self::Paused,
            "completed" => Self::Completed,
            "rollback_started" => Self::RollbackStarted,
            "rollback_paused" => Self::RollbackPaused,
            "rollback_completed" => Self::RollbackCompleted,
            _ => Self::Unknown,
        }
    }

    /// Whether Swarm has paused the update or its rollback.
    pub fn is_paused(self) -> bool {
        matches!(self, Self::Paused | Self::RollbackPaused)
    }

    /// Whether a rollback has started, even if it has since paused or completed.
    pub fn is_rollback(self) -> bool {
        matches!(self, Self::RollbackStarted | Self::RollbackPaused | Self::RollbackCompleted)
    }

    /// Whether Swarm does nothing more until the service is changed again.
    pub fn is_over(self) -> bool {
        !matches!(self, Self::None | Self::Updating | Self::RollbackStarted)
    }
}

impl fmt::Display for UpdateState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::None => "",
            Self::Updating => "UPDATING",
            Self::Paused => "PAUSED",
            Self::Completed => "COMPLETED",
            Self::RollbackStarted => "ROLLBACK_STARTED",
            Self::RollbackPaused => "ROLLBACK_PAUSED",
            Self::RollbackCompleted => "ROLLBACK_COMPLETED",
            Self::Unknown => "UNKNOWN",
        })
    }
}
