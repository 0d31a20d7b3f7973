//! The meaning of a task's error text, which is either Swarm's message or a conclusion of ours.

use std::fmt;

const BETWEEN_CRASHES: &str = "each task crashes soon after its start";
const FORGOTTEN: &str = "pending since before the last deploy, so Swarm may have forgotten it";
const NODE_DOWN: &str = "its node is down";

// The words around the name of a database, after Swarm's message.
const BEFORE_DATABASE: &str = ", while its database ";
const AFTER_DATABASE: &str = " was down";

/// Parts of the messages with which a node reports that it could not pull an image.
const PULL_ERRORS: [&str; 4] =
    ["No such image", "pull access denied", "manifest unknown", "failed to resolve"];

/// Why a task is pending or has failed. `Display` writes the text that tasks store and reports print.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskError<'a> {
    None,
    /// Swarm has recorded an error.
    Reported {
        message: &'a str,
        /// The database that was down when the task crashed, if it is running again.
        missed_database: Option<&'a str>,
    },
    /// The tasks before this one have crashed, and it has not outlived them yet.
    BetweenCrashes,
    /// The task was pending when its service was deployed again. The scheduler tries such a task only once more, so
    /// Swarm's own message can be stale.
    Forgotten,
    /// Swarm still wants the task, but its node is down.
    NodeDown,
}

impl<'a> TaskError<'a> {
    /// Wraps the `Status.Err` of a task, which can be empty.
    pub(crate) fn reported(message: &'a str, missed_database: Option<&'a str>) -> Self {
        if message.is_empty() { Self::None } else { Self::Reported { message, missed_database } }
    }

    /// Reads a message of Swarm, or a text that `Display` has written.
    pub fn read(text: &'a str) -> Self {
        match text {
            BETWEEN_CRASHES => Self::BetweenCrashes,
            FORGOTTEN => Self::Forgotten,
            NODE_DOWN => Self::NodeDown,
            _ => match text
                .strip_suffix(AFTER_DATABASE)
                .and_then(|it| it.rsplit_once(BEFORE_DATABASE))
            {
                Some((message, database)) => Self::reported(message, Some(database)),
                None => Self::reported(text, None),
            },
        }
    }

    /// Returns the text without the missed database.
    pub(crate) fn message(self) -> &'a str {
        match self {
            Self::None => "",
            Self::Reported { message, .. } => message,
            Self::BetweenCrashes => BETWEEN_CRASHES,
            Self::Forgotten => FORGOTTEN,
            Self::NodeDown => NODE_DOWN,
        }
    }

    /// Whether it says why this task does not run. A task between two crashes has not failed yet.
    pub(crate) fn explains_absence(self) -> bool {
        !matches!(self, Self::None | Self::BetweenCrashes)
    }

    /// Whether the task failed its health check.
    pub fn is_unhealthy(self) -> bool {
        self.message().contains("unhealthy container")
    }

    /// Whether the program of the task exited with a code other than 0.
    pub fn is_nonzero_exit(self) -> bool {
        self.message().starts_with("task: non-zero exit")
    }

    /// Whether Swarm took the task off a node that no longer meets its constraints. Another task follows.
    pub(crate) fn is_reassignment(self) -> bool {
        self.message().contains("assigned node no longer meets constraints")
    }

    /// Whether the task stopped normally, but could not leave its network.
    pub(crate) fn is_network_cleanup(self) -> bool {
        self.message().contains("error while removing network")
    }

    /// Whether the node has another network with the same subnet.
    pub(crate) fn is_subnet_overlap(self) -> bool {
        self.message().contains("Pool overlaps")
    }

    /// Whether the message is one of those for an image that could not be pulled.
    pub(crate) fn is_pull_error(self) -> bool {
        PULL_ERRORS.iter().any(|it| self.message().contains(it))
    }
}

impl fmt::Display for TaskError<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.message())?;
        if let Self::Reported { missed_database: Some(database), .. } = self {
            write!(f, "{BEFORE_DATABASE}{database}{AFTER_DATABASE}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::TaskError;

    #[test]
    fn each_variant_survives_writing_and_reading() {
        let message = "task: non-zero exit (1)";
        for error in [
            TaskError::None,
            TaskError::Reported { message, missed_database: None },
            TaskError::Reported { message, missed_database: Some("shop_db") },
            TaskError::Reported { message: "the link was down", missed_database: None },
            TaskError::BetweenCrashes,
            TaskError::Forgotten,
            TaskError::NodeDown,
        ] {
            assert_eq!(TaskError::read(&error.to_string()), error);
        }
    }
}
