//! Reads `version`, which selects the schema for a file.

use crate::source::ValueLocation;
use crate::stack::fact::StackProblemDetails;
use crate::stack::problem::{FileStep, RefusingStep, StackProblem};
use crate::value::release::Release;
use crate::yaml::{Node, Value};

use crate::stack::keys::NEWEST;

/// A file's version, as Docker reads it.
#[derive(Clone, Debug)]
pub(super) struct FileFormatVersion {
    /// The version as Docker prints it. A missing or empty version, and `3`, become the newest.
    pub text: String,
    /// The minor version, or `None` if Docker does not support the version.
    pub minor: Option<u8>,
    place: ValueLocation,
}

/// Returns the version of a file. Docker reads it before interpolation.
pub(super) fn of(root: &Node) -> FileFormatVersion {
    let node = root.get("version");
    let text = node.map_or(String::new(), |it| crate::stack::decode::go_value(&it.value));
    let newest = node.is_none() || text.is_empty() || text == "3";
    let newest = newest && !matches!(node.map(|it| &it.value), Some(Value::Null));
    let text = if newest { format!("3.{NEWEST}") } else { text };
    let minor = text.strip_prefix("3.").and_then(known);
    FileFormatVersion { text, minor, place: node.map_or(root.place, |it| it.place) }
}

/// Parses a supported minor version. Docker compares strings, so `3.08` is not supported.
fn known(minor: &str) -> Option<u8> {
    let number: u8 = minor.parse().ok()?;
    (number <= NEWEST && number.to_string() == minor).then_some(number)
}

impl FileFormatVersion {
    pub(super) fn mismatch(&self, first: &Self, file: usize, release: Release) -> StackProblem {
        let first = first.text.clone();
        let found = self.text.clone();
        StackProblem::new(StackProblemDetails::VersionMismatch { first, found }, self.place)
            .refused(release, RefusingStep::File(file, FileStep::Version))
    }

    pub(super) fn unsupported(&self, file: usize, release: Release) -> Option<StackProblem> {
        if self.minor.is_some() {
            return None;
        }
        let fact = StackProblemDetails::UnsupportedVersion { found: self.text.clone() };
        let step = RefusingStep::File(file, FileStep::Encode);
        Some(StackProblem::new(fact, self.place).refused(release, step).weighing(1))
    }
}
