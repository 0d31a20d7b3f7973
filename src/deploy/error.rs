//! The reasons why the inputs of a deploy cannot be read.

use std::io;
use std::path::PathBuf;

use crate::repository::discovery::{Failure, Unreadable};
use crate::repository::disk::decode::Undecodable;
use crate::repository::disk::shown;

/// An input that cannot be read. Mistakes in a stack are findings, not errors.
#[derive(Debug)]
pub(crate) enum InputError {
    /// The file cannot be read.
    Read { path: PathBuf, source: io::Error },
    /// The file is not text.
    Decode { path: PathBuf, source: Undecodable },
    /// Any other problem, as a complete message.
    Invalid(String),
}

impl InputError {
    /// Writes the `consequence` of ignoring this error to the debug log, followed by its cause.
    pub(crate) fn log(&self, consequence: &str) {
        match self {
            Self::Read { path, source } => {
                log::debug!("{consequence}: cannot read {}: {}", shown(path), source.kind());
            }
            Self::Decode { path, .. } => log::debug!("{consequence}: {} is not text", shown(path)),
            // The first part of such a message names the input. The details can quote its values.
            Self::Invalid(message) => log::debug!(
                "{consequence}: invalid input ({})",
                message.split(": ").next().unwrap_or_default()
            ),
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
