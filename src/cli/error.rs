//! The errors that stop a command. Problems in a stack are findings, not errors.

use std::io;
use std::path::PathBuf;

use thiserror::Error;

use crate::deploy;
use crate::repository::disk::decode::Undecodable;
pub(super) use crate::repository::disk::path_for_display;
use swarm_plan_core::source::without_number;

use crate::remote::engine;

/// An error that stops a command. It is printed after `swarm-plan: `.
#[derive(Debug, Error)]
pub enum Error {
    #[error("{0}")]
    Usage(String),
    #[error("cannot read {}: {}", path_for_display(path), without_number(source))]
    Read { path: PathBuf, source: io::Error },
    #[error("cannot read {}: {source}", path_for_display(path))]
    Decode { path: PathBuf, source: Undecodable },
    /// A fixed file cannot be written.
    #[error("cannot fix {}: {}", path_for_display(path), without_number(source))]
    Fix { path: PathBuf, source: io::Error },
    #[error("cannot write: {}", without_number(.0))]
    Write(#[from] io::Error),
    #[error("cannot write {}: {}", path_for_display(path), without_number(source))]
    Create { path: PathBuf, source: io::Error },
    /// The swarm cannot be read.
    #[error(transparent)]
    Engine(#[from] engine::Error),
    /// The error has already been printed.
    #[error("")]
    Told,
}

impl From<deploy::InputError> for Error {
    fn from(error: deploy::InputError) -> Self {
        match error {
            deploy::InputError::Read { path, source } => Self::Read { path, source },
            deploy::InputError::Decode { path, source } => Self::Decode { path, source },
            deploy::InputError::Invalid { input, details } => {
                Self::Usage(format!("{input}: {details}"))
            }
            deploy::InputError::Git(message) => Self::Usage(message),
        }
    }
}

impl Error {
    /// Creates an error about the command line.
    pub(super) fn usage(text: impl Into<String>) -> Self {
        Self::Usage(text.into())
    }
}
