//! Parsers for scalars that have their own syntax, such as ports and durations. They work on plain
//! strings, and their errors match Docker's messages.
//!
//! A typical module covers one syntax, with a function named `read`. `restart` is a short example
//! to start with. A [`ValueParseError`] has the reason for an error and its byte range in the string, which the caller
//! maps to the file. `number` and `quote` imitate Go's standard library for the others.

use std::fmt;
use std::ops::Range;

pub mod capability;
pub mod cast;
pub(crate) mod cidr;
pub mod client;
pub mod constraint;
pub mod cpus;
pub mod day;
pub mod digest;
pub mod duration;
pub mod env_file;
pub mod extra_host;
pub mod file_system;
pub mod image;
pub mod interpolation;
pub mod inventory_facts;
pub mod keyword;
pub mod mount;
pub mod name;
pub mod namespace;
pub mod number;
pub mod path;
pub mod port;
pub mod quote;
pub mod release;
pub mod restart;
pub mod sha256;
pub mod shared_paths;
pub mod shell;
pub mod shlex;
pub mod signal;
pub mod size;
pub mod template;

#[cfg(test)]
mod tests;

/// A parse error with a typed reason. It displays as Docker's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueParseError<R> {
    pub reason: R,
    /// The byte range of the invalid part of the input.
    pub range: Range<usize>,
}

impl<R> ValueParseError<R> {
    pub(crate) fn new(reason: R, range: Range<usize>) -> Self {
        Self { reason, range }
    }

    /// Converts the reason and keeps the range.
    pub(crate) fn map<T>(self, into: impl FnOnce(R) -> T) -> ValueParseError<T> {
        ValueParseError::new(into(self.reason), self.range)
    }
}

impl<R: fmt::Display> fmt::Display for ValueParseError<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.reason.fmt(f)
    }
}

impl<R: fmt::Debug + fmt::Display> std::error::Error for ValueParseError<R> {}

/// A parse error that holds only Docker's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub message: String,
    /// The byte range of the invalid part of the input.
    pub range: Range<usize>,
}

impl<R: fmt::Display> From<ValueParseError<R>> for Refusal {
    fn from(misfit: ValueParseError<R>) -> Self {
        Self { message: misfit.reason.to_string(), range: misfit.range }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Refusal {}

/// A substring with its byte range in the input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    pub text: String,
    pub range: Range<usize>,
}

impl Part {
    /// Copies `text[range]`. The result is empty if the range is not on character boundaries.
    pub(crate) fn of(text: &str, range: Range<usize>) -> Self {
        Self { text: text.get(range.clone()).unwrap_or_default().to_owned(), range }
    }
}
