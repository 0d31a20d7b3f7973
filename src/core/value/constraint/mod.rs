//! Placement constraints such as `node.labels.zone == eu`, as Swarm reads and applies them.
//!
//! This file parses a constraint, and `matching` evaluates it against a node.

mod matching;

use std::fmt;
use std::ops::Range;

pub use matching::{Address, NodeFacts, Role};

use crate::value::{Part, ValueParseError};

const NODE_LABELS: &str = "node.labels.";
const ENGINE_LABELS: &str = "engine.labels.";

/// A parsed placement constraint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constraint {
    /// The node property to compare.
    pub key: Key,
    /// The key as written.
    pub key_part: Part,
    pub operator: Operator,
    /// The value, which is never empty. It is compared as a whole, ignoring case.
    pub value: Part,
}

/// The node property that a constraint compares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Key {
    /// `node.id`
    Id,
    /// `node.hostname`
    Hostname,
    /// `node.ip`
    Ip,
    /// `node.role`
    Role,
    /// `node.platform.os`
    Os,
    /// `node.platform.arch`, which is not normalized: `x86_64` does not match `amd64`.
    Arch,
    /// `node.labels.NAME`. The name is case-sensitive.
    NodeLabel(String),
    /// `engine.labels.NAME`. The name is case-sensitive.
    EngineLabel(String),
    /// Anything else. No node meets such a constraint, not even with `!=`.
    Unknown,
}

/// The keys that Swarm supports, followed by the two label prefixes.
pub const KEYS: &[&str] = &[
    "node.id",
    "node.hostname",
    "node.ip",
    "node.role",
    "node.platform.os",
    "node.platform.arch",
    NODE_LABELS,
    ENGINE_LABELS,
];

/// The comparison operator of a constraint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Equal,
    NotEqual,
}

impl Operator {
    /// `==` or `!=`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Equal => "==",
            Self::NotEqual => "!=",
        }
    }
}

impl Constraint {
    /// Returns whether no node can match both constraints.
    pub fn contradicts(&self, other: &Self) -> bool {
        // Different subnets can overlap, so two `node.ip` constraints may both match.
        if self.key != other.key || matches!(self.key, Key::Ip | Key::Unknown) {
            return false;
        }
        let same = self.value.text.to_lowercase() == other.value.text.to_lowercase();
        match (self.operator, other.operator) {
            (Operator::Equal, Operator::Equal) => !same,
            (Operator::NotEqual, Operator::NotEqual) => false,
            _ => same,
        }
    }
}

impl fmt::Display for Constraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.key_part.text, self.operator.as_str(), self.value.text)
    }
}

/// The reason why a constraint is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// There is neither `==` nor `!=`.
    #[error("constraint expected one operator from ==, !=")]
    Operator,
    #[error("key '{key}' is invalid")]
    Key { key: String },
    #[error("value '{value}' is invalid")]
    Value { value: String },
}

/// Parses a constraint. Errors display as the manager's complete message.
pub fn read(text: &str) -> Result<Constraint, ValueParseError<Reason>> {
    // Swarm searches the whole string for `==` before it searches for `!=`.
    let split = [Operator::Equal, Operator::NotEqual]
        .into_iter()
        .find_map(|it| text.find(it.as_str()).map(|at| (it, at)));
    let Some((operator, at)) = split else {
        return Err(ValueParseError::new(Reason::Operator, 0..text.len()));
    };

    let key_part = trimmed(text, 0..at);
    if !is_key(&key_part.text) {
        return Err(ValueParseError::new(Reason::Key { key: key_part.text }, key_part.range));
    }

    let value = trimmed(text, at + 2..text.len());
    if value.text.is_empty() || !value.text.chars().all(is_value_char) {
        return Err(ValueParseError::new(Reason::Value { value: value.text }, value.range));
    }
    Ok(Constraint { key: Key::read(&key_part.text), key_part, operator, value })
}

fn trimmed(text: &str, range: Range<usize>) -> Part {
    let whole = text.get(range.clone()).unwrap_or_default();
    let start = range.start + (whole.len() - whole.trim_start().len());
    Part::of(text, start..start + whole.trim().len())
}

/// A valid key has at least two characters and starts with a letter or an underscore.
fn is_key(text: &str) -> bool {
    let mut chars = text.chars();
    let first = chars.next().is_some_and(|c| is_letter(c) || c == '_');
    let rest = |c: char| is_letter(c) || c.is_ascii_digit() || matches!(c, '-' | '_' | '.');
    first && !chars.as_str().is_empty() && chars.all(rest)
}

fn is_value_char(c: char) -> bool {
    is_letter(c)
        || c.is_ascii_digit()
        || matches!(c, '\t' | '\n' | '\x0c' | '\r' | ' ')
        || matches!(c, ':' | '-' | '_' | '.' | '*' | '(' | ')' | '?' | '+' | '[' | ']')
        || matches!(c, '\\' | '^' | '$' | '|' | '/')
}

/// Matches ASCII letters, and the two characters that Go case-folds to `s` and `k`.
fn is_letter(c: char) -> bool {
    c.is_ascii_alphabetic() || matches!(c, '\u{17f}' | '\u{212a}')
}

impl Key {
    /// Parses the left side of a placement constraint, such as `node.role` or `node.labels.zone`. As in Swarm, case is
    /// ignored, except in the name of a label, and a label needs a name.
    fn read(text: &str) -> Self {
        let label = |prefix: &str| {
            let (start, name) = text.split_at_checked(prefix.len())?;
            (equal_fold(start, prefix) && !name.is_empty()).then(|| name.to_owned())
        };
        if let Some(name) = label(NODE_LABELS) {
            return Self::NodeLabel(name);
        }
        if let Some(name) = label(ENGINE_LABELS) {
            return Self::EngineLabel(name);
        }

        match folded(text).as_str() {
            "node.id" => Self::Id,
            "node.hostname" => Self::Hostname,
            "node.ip" => Self::Ip,
            "node.role" => Self::Role,
            "node.platform.os" => Self::Os,
            "node.platform.arch" => Self::Arch,
            _ => Self::Unknown,
        }
    }
}

/// Go's `strings.EqualFold`. Exact if one string has only characters that constraints allow.
fn equal_fold(a: &str, b: &str) -> bool {
    if a.is_ascii() && b.is_ascii() {
        return a.eq_ignore_ascii_case(b);
    }
    a.chars().map(fold).eq(b.chars().map(fold))
}

fn folded(text: &str) -> String {
    text.chars().map(fold).collect()
}

fn fold(c: char) -> char {
    match c {
        '\u{17f}' => 's',
        '\u{212a}' => 'k',
        _ => c.to_ascii_lowercase(),
    }
}

#[cfg(test)]
mod tests;
