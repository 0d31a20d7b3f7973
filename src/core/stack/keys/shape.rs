//! The types that describe keys and their allowed values in the table of keys.

use crate::yaml::is_same;

/// A JSON type, as used by Docker's schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Type {
    Text,
    Number,
    /// A whole number, however written: `2`, `2.0`, `2e0`.
    Integer,
    Bool,
    Mapping,
    List,
    Null,
}

impl Type {
    /// Returns the name of the type in Docker's messages.
    pub const fn docker(self) -> &'static str {
        match self {
            Self::Text => "string",
            Self::Number => "number",
            Self::Integer => "integer",
            Self::Bool => "boolean",
            Self::Mapping => "mapping",
            Self::List => "list",
            Self::Null => "null",
        }
    }

    /// Whether a value of type `found` is valid if this type is expected.
    pub fn takes(self, found: Self) -> bool {
        self == found || (self == Self::Number && found == Self::Integer)
    }
}

/// The allowed form of a value.
#[derive(Debug)]
pub enum Shape {
    /// Anything at all.
    Any,
    /// A value of one of these types, in Docker's order.
    Plain(&'static [Type]),
    /// A Go duration. Before minor version `since`, any string.
    Duration { since: u8 },
    /// A short port, in one of these types.
    Port(&'static [Type]),
    /// One of these strings.
    Enum(&'static [&'static str]),
    /// A whole number that is not negative.
    Size,
    /// A list. If `unique` is set, duplicates are not allowed.
    List { item: &'static Shape, unique: bool },
    /// A mapping with user-chosen keys.
    Map(MapShape),
    /// A mapping with known keys.
    Record(&'static Record),
    /// One of these shapes, selected by the type of the value.
    OneOf(&'static [Shape]),
    /// The shape `before` until minor version `since`, and `after` from that version on.
    Changed { before: &'static Shape, since: u8, after: &'static Shape },
}

impl Shape {
    /// Returns the allowed types in Docker's order. The result is empty if any type is allowed, or
    /// if an alternative or version must be selected first.
    pub const fn types(&self) -> &'static [Type] {
        match self {
            Self::Any | Self::OneOf(_) | Self::Changed { .. } => &[],
            Self::Plain(types) | Self::Port(types) => types,
            Self::Duration { .. } | Self::Enum(_) => &[Type::Text],
            Self::Size => &[Type::Integer],
            Self::List { .. } => &[Type::List],
            Self::Map(_) => &[Type::Mapping],
            Self::Record(record) => record.types,
        }
    }
}

/// A mapping whose names the user chooses.
#[derive(Debug)]
pub struct MapShape {
    pub names: Names,
    /// The treatment of entries whose name does not match `names`.
    pub others: Others,
    pub value: &'static Shape,
}

/// The pattern that user-chosen names must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Names {
    /// Letters, digits, `.`, `_` and `-`, as for services.
    Object,
    /// Lower-case letters, as for ulimits.
    Lowercase,
    /// Any non-empty name.
    NotEmpty,
    /// Any non-empty name without a line break.
    OneLine,
}

/// The treatment of an entry whose name does not match the pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Others {
    Refused,
    /// The entry is accepted with any value.
    Unchecked,
}

impl Names {
    pub fn fits(self, name: &str) -> bool {
        match self {
            Self::Object => {
                let fits = |it: u8| it.is_ascii_alphanumeric() || b"._-".contains(&it);
                !name.is_empty() && name.bytes().all(fits)
            }
            Self::Lowercase => !name.is_empty() && name.bytes().all(|it| it.is_ascii_lowercase()),
            Self::NotEmpty => name.chars().any(|it| it != '\n'),
            Self::OneLine => !name.is_empty() && !name.contains('\n'),
        }
    }

    /// Returns the pattern as a regular expression.
    pub const fn pattern(self) -> &'static str {
        match self {
            Self::Object => "^[a-zA-Z0-9._-]+$",
            Self::Lowercase => "^[a-z]+$",
            Self::NotEmpty => ".+",
            Self::OneLine => "^.+$",
        }
    }
}

/// A mapping with known keys.
#[derive(Debug)]
pub struct Record {
    /// The keys, in display order.
    pub keys: &'static [KeyDoc],
    pub required: &'static [&'static str],
    /// The treatment of unknown keys.
    pub unknown: ExtraKeys,
    /// The allowed types in Docker's order. They include [`Type::Mapping`].
    pub types: &'static [Type],
}

/// The treatment of unknown keys in a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExtraKeys {
    Refused,
    /// Keys that begin with `x-` are accepted from this minor version on.
    Extensions(u8),
    /// Accepted and ignored from this minor version on.
    Accepted(u8),
}

impl Record {
    /// Creates a record that refuses unknown keys.
    pub(super) const fn closed(keys: &'static [KeyDoc]) -> Self {
        Self { keys, required: &[], unknown: ExtraKeys::Refused, types: &[Type::Mapping] }
    }

    /// Sets the treatment of unknown keys.
    pub(super) const fn with(self, unknown: ExtraKeys) -> Self {
        Self { unknown, ..self }
    }

    /// Sets the allowed types.
    pub(super) const fn or(self, types: &'static [Type]) -> Self {
        Self { types, ..self }
    }

    /// Sets the required keys.
    pub(super) const fn requiring(self, required: &'static [&'static str]) -> Self {
        Self { required, ..self }
    }

    /// Returns the entry for a key, regardless of version.
    pub fn key(&self, name: &str) -> Option<&'static KeyDoc> {
        self.keys.iter().find(|it| is_same(it.name, name))
    }

    /// Returns the keys that are allowed in version `3.minor`.
    pub fn known(&self, minor: u8) -> impl Iterator<Item = &'static KeyDoc> + use<> {
        self.keys.iter().filter(move |it| it.since <= minor && !it.is_forbidden())
    }

    /// Whether `name` is an extension key in version `3.minor`. Extensions can have any value.
    pub fn is_extension(&self, name: &str, minor: u8) -> bool {
        matches!(self.unknown, ExtraKeys::Extensions(since) if minor >= since && name.starts_with("x-"))
    }

    /// Whether any unknown key is accepted in a version.
    pub fn is_open(&self, minor: u8) -> bool {
        matches!(self.unknown, ExtraKeys::Accepted(since) if minor >= since)
    }
}

/// A key of the stack file.
#[derive(Debug)]
pub struct KeyDoc {
    pub name: &'static str,
    /// The minor version that introduced the key, such as 7 for `3.7`.
    pub since: u8,
    pub shape: &'static Shape,
    /// A short description of the key's effect in Swarm.
    pub doc: &'static str,
    pub usage: Usage,
    /// Whether Docker converts an interpolated string to the expected number or boolean.
    pub cast: bool,
}

/// The way in which a deploy treats a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Usage {
    Used,
    /// Silently ignored.
    Ignored,
    /// Ignored with a warning.
    Unsupported,
    /// Ignored with this warning.
    Deprecated(&'static str),
    /// Refused with this message.
    Forbidden(&'static str),
}

/// A key that exists since 3.0 and has an effect.
pub(super) const fn key(name: &'static str, shape: &'static Shape, doc: &'static str) -> KeyDoc {
    KeyDoc { name, since: 0, shape, doc, usage: Usage::Used, cast: false }
}

impl KeyDoc {
    pub(super) const fn since(self, minor: u8) -> Self {
        Self { since: minor, ..self }
    }

    pub(super) const fn usage(self, usage: Usage) -> Self {
        Self { usage, ..self }
    }

    /// Allows variables in a number or boolean.
    pub(super) const fn cast(self) -> Self {
        Self { cast: true, ..self }
    }

    pub const fn is_forbidden(&self) -> bool {
        matches!(self.usage, Usage::Forbidden(_))
    }
}

pub(super) const TEXT: Shape = Shape::Plain(&[Type::Text]);
pub(super) const INTEGER: Shape = Shape::Plain(&[Type::Integer]);
pub(super) const NUMBER: Shape = Shape::Plain(&[Type::Number]);
pub(super) const BOOL: Shape = Shape::Plain(&[Type::Bool]);
pub(super) const DURATION: Shape = Shape::Duration { since: 0 };
/// A list of unique strings.
pub(super) const SET: Shape = Shape::List { item: &TEXT, unique: true };
/// A list of strings.
pub(super) const TEXTS: Shape = Shape::List { item: &TEXT, unique: false };
/// A string, or a list of unique strings.
pub(super) const TEXT_OR_SET: Shape = Shape::OneOf(&[TEXT, SET]);
/// A command, as one string that is split into words or as a list of words.
pub(super) const COMMAND: Shape = Shape::OneOf(&[TEXT, TEXTS]);
/// `KEY: value` or `- KEY=value`.
pub(super) const PAIRS: Shape = Shape::OneOf(&[
    Shape::Map(MapShape {
        names: Names::NotEmpty,
        others: Others::Refused,
        value: &Shape::Plain(&[Type::Text, Type::Number, Type::Null]),
    }),
    SET,
]);
/// Options of a driver.
pub(super) const OPTIONS: Shape = Shape::Map(MapShape {
    names: Names::OneLine,
    others: Others::Unchecked,
    value: &Shape::Plain(&[Type::Text, Type::Number]),
});
