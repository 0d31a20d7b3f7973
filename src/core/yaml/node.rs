//! The typed tree, after aliases and merge keys are resolved. Scalars have the types that go-yaml
//! gives them, and every key and value has a location.

use crate::source::{Span, ValueLocation};

/// A value with its location.
#[derive(Clone, Debug, Default)]
pub struct Node {
    pub value: Value,
    pub place: ValueLocation,
}

/// The value of a [`Node`].
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value {
    #[default]
    Null,
    Bool(bool),
    /// An integer that fits in an `i64`.
    Int(i64),
    /// An integer above `i64::MAX`.
    Uint(u64),
    Float(f64),
    Timestamp(Box<Timestamp>),
    Text(String),
    List(Vec<Node>),
    Map(Map),
}

/// A timestamp. go-yaml reads plain scalars such as `2001-01-01` as timestamps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timestamp {
    /// The format of Go's `time.Time.String`: `2001-01-01 00:00:00 +0000 UTC`.
    pub go: String,
    /// The format that Go uses in JSON and YAML: `2001-01-01T00:00:00Z`.
    pub rfc3339: String,
}

/// The entries of a mapping in source order, followed by the merged entries.
#[derive(Clone, Debug, Default)]
pub struct Map {
    pub entries: Vec<Entry>,
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub key: Key,
    pub node: Node,
}

/// A mapping's key.
#[derive(Clone, Debug, Default)]
pub struct Key {
    pub text: String,
    /// The location of the key, including any quotes.
    pub span: Span,
    /// `false` if YAML reads the key as a number, boolean, null or timestamp. Docker refuses such
    /// keys.
    pub is_text: bool,
    /// The merge key or alias through which the entry was included.
    pub via: Option<Span>,
}

impl Key {
    /// Returns the text of `source` that starts at the tag of the key's value. Trees do not keep tags, because
    /// Docker ignores those that it does not know.
    pub fn tag<'s>(&self, source: &'s str) -> &'s str {
        let after = source.get(self.span.end()..).unwrap_or_default();
        let value =
            after.trim_start_matches(' ').strip_prefix(':').unwrap_or_default().trim_start();
        match value.strip_prefix('&') {
            Some(anchor) => anchor.trim_start_matches(|it: char| !it.is_whitespace()).trim_start(),
            None => value,
        }
    }
}

impl PartialEq for Node {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

impl PartialEq for Map {
    fn eq(&self, other: &Self) -> bool {
        self.entries.len() == other.entries.len()
            && self.entries.iter().all(|it| other.get(&it.key.text) == Some(&it.node))
    }
}

impl Map {
    /// Returns the value for `key`.
    pub fn get(&self, key: &str) -> Option<&Node> {
        self.entry(key).map(|it| &it.node)
    }

    /// Returns the entry for `key`.
    pub fn entry(&self, key: &str) -> Option<&Entry> {
        self.entries.iter().find(|it| is_same(&it.key.text, key))
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

impl Node {
    pub fn new(value: Value, place: ValueLocation) -> Self {
        Self { value, place }
    }

    pub fn span(&self) -> Span {
        self.place.span
    }

    pub fn is_null(&self) -> bool {
        self.value == Value::Null
    }

    pub fn as_text(&self) -> Option<&str> {
        if let Value::Text(text) = &self.value { Some(text) } else { None }
    }

    pub fn as_bool(&self) -> Option<bool> {
        if let Value::Bool(value) = self.value { Some(value) } else { None }
    }

    pub fn as_list(&self) -> Option<&[Node]> {
        if let Value::List(items) = &self.value { Some(items) } else { None }
    }

    pub fn as_map(&self) -> Option<&Map> {
        if let Value::Map(map) = &self.value { Some(map) } else { None }
    }

    /// Returns the value for `key` if this node is a mapping.
    pub fn get(&self, key: &str) -> Option<&Node> {
        self.as_map().and_then(|map| map.get(key))
    }
}

/// Compares two keys. Checks the first byte first, because most keys differ there.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    one.as_bytes().first() == other.as_bytes().first() && one == other
}
