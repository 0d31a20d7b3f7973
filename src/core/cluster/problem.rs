//! The problems found while reading an inventory. Rules turn them into findings.

use crate::cluster::drift::Drift;
use crate::sentence::Sentence;
use crate::source::Span;

/// An invalid part of an inventory. The rest of the inventory is still read.
#[derive(Clone, Debug)]
pub struct Problem {
    pub kind: Kind,
    pub span: Span,
    /// A one-line description of the problem.
    pub message: String,
}

/// The kind of a problem, with the details for its message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The file is not valid YAML, or is not an inventory.
    Syntax,
    /// A key written twice in the same mapping.
    DuplicateKey { key: String, first: Span },
    /// An unknown key.
    UnknownKey { key: String, known: Vec<&'static str> },
    /// A value of the wrong type.
    WrongType { key: String, wanted: &'static str, found: &'static str },
    /// An invalid value, such as a number out of range or a malformed address.
    BadValue { key: String, text: String },
    /// An unknown keyword.
    UnknownWord { key: String, word: String, known: Vec<&'static str> },
    /// A required key is missing.
    MissingKey { key: &'static str },
    /// Two nodes have the same name, ID or address.
    DuplicateNode { what: Twice, value: String, first: Span },
    /// A task refers to a node that does not exist.
    UnknownNode { name: String },
    /// A task refers to a service that does not exist.
    UnknownService { name: String },
    /// A service in the Engine API's format is invalid.
    BadSpec,
    /// The inventory differs from the running swarm.
    Drift(Box<Drift>),
}

/// The property that two nodes share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Twice {
    Name,
    Id,
    Address,
}

impl Twice {
    /// Returns `name`, `id` or `address`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Name => "name",
            Self::Id => "id",
            Self::Address => "address",
        }
    }
}

impl Kind {
    /// Whether the inventory says something that was not understood.
    pub fn loses_value(&self) -> bool {
        self.is_unreadable() || matches!(self, Self::UnknownKey { .. })
    }

    /// Whether a value was lost. A plan would assume a default or unlimited resources instead, and
    /// could be wrong.
    pub fn is_unreadable(&self) -> bool {
        matches!(
            self,
            Self::Syntax
                | Self::BadSpec
                | Self::WrongType { .. }
                | Self::BadValue { .. }
                | Self::UnknownWord { .. }
                | Self::MissingKey { .. }
        )
    }
}

impl Problem {
    pub(crate) fn new(kind: Kind, span: Span) -> Self {
        let message = kind.to_string();
        Self { kind, span, message }
    }

    /// Replaces the message.
    pub(crate) fn with_message(self, message: impl Into<String>) -> Self {
        Self { message: message.into(), ..self }
    }

    /// Returns a one-line description of the problem.
    pub fn message(&self) -> &Sentence {
        Sentence::of(&self.message)
    }
}

impl std::fmt::Display for Kind {
    /// Writes the one-line message for a mistake in an inventory, such as an unknown key in `nodes.yml`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Syntax => write!(f, "invalid YAML"),
            Self::DuplicateKey { key, .. } => write!(f, "`{key}` is defined twice"),
            Self::UnknownKey { key, .. } => write!(f, "unknown key `{key}`"),
            Self::WrongType { key, wanted, found } => {
                write!(f, "`{key}` must be {wanted}, not {found}")
            }
            Self::BadValue { key, text } => write!(f, "`{key}` cannot be `{text}`"),
            Self::UnknownWord { key, word, known } => {
                write!(f, "`{key}` cannot be `{word}`, only {}", known.join(", "))
            }
            Self::MissingKey { key } => write!(f, "`{key}` is missing"),
            Self::DuplicateNode { what, value, .. } => {
                write!(f, "2 nodes have the {} `{value}`", what.word())
            }
            Self::UnknownNode { name } => write!(f, "node `{name}` does not exist"),
            Self::UnknownService { name } => write!(f, "service `{name}` does not exist"),
            Self::Drift(it) => it.fmt(f),
            Self::BadSpec => write!(f, "not a service in the format of the Engine API"),
        }
    }
}
