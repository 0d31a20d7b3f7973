//! The reasons why the inputs of a deploy cannot be read.

use std::io;
use std::path::PathBuf;

use crate::repository::discovery::{Failure, Unreadable};
use crate::repository::disk::decode::Undecodable;

/// An input that cannot be read. Mistakes in a stack are findings, not errors.
#[derive(Debug)]
pub(crate) enum Error {
    /// The file cannot be read.
    Read { path: PathBuf, source: io::Error },
    /// The file is not text.
    Decode { path: PathBuf, source: Undecodable },
    /// Any other problem, as a complete message.
    Invalid(String),
}

impl From<Failure> for Error {
    fn from((path, reason): Failure) -> Self {
        match reason {
            Unreadable::Io(source) => Self::Read { path, source },
            Unreadable::Text(source) => Self::Decode { path, source },
        }
    }
}
