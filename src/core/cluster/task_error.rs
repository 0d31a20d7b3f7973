//! The meaning of a task's error text, which is either Swarm's message or a conclusion of ours.

use std::fmt;

const BETWEEN_CRASHES: &str = "each task crashes soon after its start";
const FORGOTTEN: &str = "pending since before the last deploy, so Swarm may have forgotten it";
const NODE_DOWN: &str = "its node is down";

/// Parts of the messages with which a node reports that it could not pull an image.
const PULL_ERRORS: [&str; 4] =
    ["No such image", "pull access denied", "manifest unknown", "failed to resolve"];

/// Why a task is pending or has failed. `Display` writes the text that reports print.
///
/// A task owns the texts. Its questions are answered by the [borrowed](TaskError::borrowed) form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskError<Text = String> {
    None,
    /// Swarm has recorded an error.
    Reported {
        message: Text,
        /// The database that was down when the task crashed, if it is running again.
        missed_database: Option<Text>,
    },
    /// The tasks before this one have crashed, and it has not outlived them yet.
    BetweenCrashes,
    /// The task was pending when its service was deployed again. The scheduler tries such a task only once more, so
    /// Swarm's own message can be stale.
    Forgotten,
    /// Swarm still wants the task, but its node is down.
    NodeDown,
}

impl<Text> TaskError<Text> {
    /// Returns the same error with its texts converted.
    pub(crate) fn map<'a, Other>(
        &'a self,
        convert: impl Fn(&'a Text) -> Other,
    ) -> TaskError<Other> {
        match self {
            Self::None => TaskError::None,
            Self::Reported { message, missed_database } => TaskError::Reported {
                message: convert(message),
                missed_database: missed_database.as_ref().map(convert),
            },
            Self::BetweenCrashes => TaskError::BetweenCrashes,
            Self::Forgotten => TaskError::Forgotten,
            Self::NodeDown => TaskError::NodeDown,
        }
    }
}

impl TaskError {
    /// Returns the error without owning its texts.
    pub(crate) fn borrowed(&self) -> TaskError<&str> {
        self.map(String::as_str)
    }
}

impl<'a> TaskError<&'a str> {
    /// Wraps the `Status.Err` of a task, which can be empty.
    pub fn reported(message: &'a str, missed_database: Option<&'a str>) -> Self {
        if message.is_empty() { Self::None } else { Self::Reported { message, missed_database } }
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

impl fmt::Display for TaskError<&str> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.message())?;
        if let Self::Reported { missed_database: Some(database), .. } = self {
            write!(f, ", while its database {database} was down")?;
        }
        Ok(())
    }
}
