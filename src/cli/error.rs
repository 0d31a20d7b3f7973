//! Why a command could not do its work. What it finds in a stack is not an error.

use std::io;
use std::path::PathBuf;

use thiserror::Error;

use crate::deploy;
use crate::disk::decode::Undecodable;
pub(super) use crate::disk::shown;
use crate::engine;
use crate::source::without_number;

/// Completes `swarm-plan: …`.
#[derive(Debug, Error)]
pub enum Error {
    #[error("{0}")]
    Usage(String),
    #[error("cannot read {}: {}", shown(path), without_number(source))]
    Read { path: PathBuf, source: io::Error },
    #[error("cannot read {}: {source}", shown(path))]
    Decode { path: PathBuf, source: Undecodable },
    /// A file that was to be fixed.
    #[error("cannot fix {}: {}", shown(path), without_number(source))]
    Fix { path: PathBuf, source: io::Error },
    #[error("cannot write: {}", without_number(.0))]
    Write(#[from] io::Error),
    #[error("cannot write {}: {}", shown(path), without_number(source))]
    Create { path: PathBuf, source: io::Error },
    /// A swarm that was to be asked.
    #[error(transparent)]
    Engine(#[from] engine::Error),
    /// What it was stands on the terminal already.
    #[error("")]
    Told,
}

impl From<deploy::Error> for Error {
    fn from(error: deploy::Error) -> Self {
        match error {
            deploy::Error::Read { path, source } => Self::Read { path, source },
            deploy::Error::Decode { path, source } => Self::Decode { path, source },
            deploy::Error::Invalid(message) => Self::Usage(message),
        }
    }
}

impl Error {
    /// A mistake of the user.
    pub(super) fn usage(text: impl Into<String>) -> Self {
        Self::Usage(text.into())
    }
}
