//! Reads inputs that a comparison can do without. If one cannot be read, the debug log says so.

use std::io::{self, ErrorKind};
use std::path::Path;

use log::debug;
use swarm_plan_core::source::{FileKind, Files};

use crate::deploy::InputError;
use crate::repository::disk::path_for_display;

/// Replaces `Result::ok` where an error must leave a trace.
pub(super) trait OrLog<T> {
    /// Returns the value, or else logs the `consequence` of doing without it, followed by the error.
    fn or_log(self, consequence: &str) -> Option<T>;
}

impl<T> OrLog<T> for Result<T, InputError> {
    fn or_log(self, consequence: &str) -> Option<T> {
        self.inspect_err(|error| error.log(consequence)).ok()
    }
}

impl<T> OrLog<T> for io::Result<T> {
    fn or_log(self, consequence: &str) -> Option<T> {
        self.inspect_err(|error| debug!("{consequence}: {}", error.kind())).ok()
    }
}

/// Returns the content that reading `path` gave, or else logs the error and returns `None`. An absent file is not
/// logged, because it is normal that only one version of a repository has a file.
pub(super) fn if_readable(result: io::Result<Vec<u8>>, path: &Path) -> Option<Vec<u8>> {
    let log = |error: &io::Error| {
        let is_absent = matches!(
            error.kind(),
            ErrorKind::NotFound
                | ErrorKind::NotADirectory
                | ErrorKind::InvalidFilename
                | ErrorKind::InvalidInput
        );
        if !is_absent {
            debug!(
                "cannot read {}, so it counts as missing: {}",
                path_for_display(path),
                error.kind()
            );
        }
    };
    result.inspect_err(log).ok()
}

/// Returns the content of the file at an absolute `path`, unless it is missing or unreadable.
pub(super) fn bytes(tree: &dyn Files, path: &Path) -> Option<Vec<u8>> {
    if_readable(tree.read(path), path)
}

/// Like [`bytes`], for a text file. Invalid bytes are replaced.
pub(super) fn text(tree: &dyn Files, path: &Path) -> Option<String> {
    FileKind::Other
        .decode(&bytes(tree, path)?)
        .inspect_err(|_| debug!("{} is binary, so it is not analyzed", path_for_display(path)))
        .ok()
}

/// Whether two trees have different content at `path`, or only one has a file there.
pub(super) fn differs(old: &dyn Files, new: &dyn Files, path: &Path) -> bool {
    bytes(old, path) != bytes(new, path)
}
