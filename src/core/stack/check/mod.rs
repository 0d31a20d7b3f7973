//! Validates a tree against Docker's schema, and reports every violation with Docker's own message.
//!
//! Start with `check`, which runs `walk` over the tree. Docker validates the file as JSON, so `json` and
//! `number` model that conversion. `structure` serves the search for typing slips.

mod json;
mod number;
mod structure;
#[cfg(test)]
mod tests;
mod walk;

use crate::source::{Span, ValueLocation};
use crate::stack::keys::{Names, Record, TOP, Type};
use crate::yaml::Node;

pub(crate) use json::unprintable;
pub(crate) use structure::structure_faults;
pub use structure::{slip_behind, structure_violations};

/// Validators for the string formats of the schema.
#[derive(Clone, Copy, Debug)]
pub struct Formats {
    /// Whether a string is a valid Go duration.
    pub duration: fn(&str) -> bool,
    /// Whether a string is a valid port or port range.
    pub port: fn(&str) -> bool,
    /// Whether a date without quotes counts as a string.
    pub accepts_dates: bool,
}

/// A violation of the schema.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The span of the unknown key or the invalid value.
    pub span: Span,
    pub place: ValueLocation,
    /// The path that Docker reports. For an unknown key, a missing key or a duplicate item, this is
    /// the enclosing mapping or list.
    pub path: Vec<Segment>,
    pub kind: ViolationKind,
    /// Docker's message if it reports this violation, such as `services.web Additional property x
    /// is not allowed`.
    pub docker: String,
    /// The number of dot-separated parts in the path. Like Docker, this counts dots inside names.
    pub depth: usize,
    /// Whether Docker treats this as a type error, which it prefers to other errors of equal depth.
    pub is_type: bool,
}

/// One segment of a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    Key(String),
    Index(usize),
}

/// The kind of a schema violation.
#[derive(Clone, Debug)]
pub enum ViolationKind {
    /// A key that this mapping does not allow in the file's version.
    UnknownKey {
        key: String,
        record: &'static Record,
        /// The minor version that introduced the key, if any did.
        needs: Option<u8>,
    },
    /// A user-chosen name that does not match the required pattern.
    InvalidName {
        key: String,
        names: Names,
    },
    /// A value of the wrong type.
    WrongType {
        /// All allowed types. Docker's message may name only some of them.
        expected: Vec<Type>,
        found: Type,
    },
    /// A required key is missing.
    MissingKey {
        key: &'static str,
    },
    /// A list item that repeats an earlier one.
    DuplicateItem {
        first: Span,
    },
    InvalidDuration,
    InvalidPort,
    NotInEnum {
        allowed: &'static [&'static str],
    },
    BelowMinimum,
    /// A date without quotes, where the client wants a string.
    UnquotedDate,
}

/// Returns all violations of the schema of version `3.minor`. Non-string keys are left to
/// [`unprintable`], and forbidden keys to [`forbidden`].
pub fn check(root: &Node, minor: u8, formats: &Formats) -> Vec<Violation> {
    walk::walk(root, &TOP, minor, formats)
}

/// Returns the index of the violation that Docker prints: the deepest, preferring type errors.
/// Docker breaks remaining ties at random, and this returns the first.
pub(crate) fn dockers_choice(violations: &[Violation]) -> Option<usize> {
    let weight = |it: &Violation| (it.depth, it.is_type);
    let best = violations.iter().map(weight).max()?;
    violations.iter().position(|it| weight(it) == best)
}
