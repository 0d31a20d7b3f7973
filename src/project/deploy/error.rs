//! The reasons why the inputs of a deploy cannot be read.

use std::io;
use std::path::PathBuf;

use swarm_plan_core::source::NotText;

use crate::repository::discovery::{Failure, Unreadable};
use crate::repository::disk::path_for_display;

/// An input that cannot be read. Mistakes in a stack are findings, not errors.
#[derive(Debug)]
pub enum InputError {
    /// The file cannot be read.
    Read { path: PathBuf, source: io::Error },
    /// The file is not text.
    Decode { path: PathBuf, source: NotText },
    /// The content of an input is invalid. The `details` can quote its values, so they are never logged.
    Invalid { input: String, details: String },
    /// Git fails or lacks something. Holds the complete message.
    Git(String),
}

impl InputError {
    /// Writes the `consequence` of ignoring this error to the debug log, followed by its cause.
    pub fn log(&self, consequence: &str) {
        match self {
            Self::Read { path, source } => {
                log::debug!(
                    "{consequence}: cannot read {}: {}",
                    path_for_display(path),
                    source.kind()
                );
            }
            Self::Decode { path, .. } => {
                log::debug!("{consequence}: {} is not text", path_for_display(path));
            }
            Self::Invalid { input, .. } => log::debug!("{consequence}: invalid input ({input})"),
            Self::Git(_) => log::debug!("{consequence}: Git cannot read a revision"),
        }
    }
}

impl From<Failure> for InputError {
    fn from((path, reason): Failure) -> Self {
        match reason {
            Unreadable::Io(source) => Self::Read { path, source },
            Unreadable::Text(source) => Self::Decode { path, source },
        }
    }
}
