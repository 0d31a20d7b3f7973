//! Placement preferences: the labels over whose values tasks are spread.
//!
//! `SwarmKit`: `manager/scheduler/nodeset.go`.

use crate::cluster::Node;
use std::fmt;

/// A property of nodes over whose values tasks are spread.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preference<'a> {
    NodeLabel(&'a str),
    EngineLabel(&'a str),
}

impl<'a> Preference<'a> {
    /// Parses a descriptor such as `node.labels.zone`. The prefix is case-insensitive. Returns
    /// `None` for anything other than a node or engine label, which Swarm ignores.
    pub fn read(descriptor: &'a str) -> Option<Self> {
        let label = |prefix: &str| {
            let (start, name) = descriptor.split_at_checked(prefix.len())?;
            (equal_fold(start, prefix) && !name.is_empty()).then_some(name)
        };
        label("node.labels.")
            .map(Self::NodeLabel)
            .or_else(|| label("engine.labels.").map(Self::EngineLabel))
    }

    /// Returns the node's value for the label. Nodes without the label get the empty string, and so
    /// form their own branch.
    pub fn value_of<'n>(&self, node: &'n Node) -> &'n str {
        let (labels, name) = match *self {
            Self::NodeLabel(name) => (&node.labels, name),
            Self::EngineLabel(name) => (&node.engine_labels, name),
        };
        labels.get(name).map_or("", String::as_str)
    }
}

impl fmt::Display for Preference<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NodeLabel(name) => write!(f, "node.labels.{name}"),
            Self::EngineLabel(name) => write!(f, "engine.labels.{name}"),
        }
    }
}

/// Go's `strings.EqualFold` for a lowercase prefix `b`. The only letter of the prefixes with a
/// non-ASCII case variant is `s`.
fn equal_fold(a: &str, b: &str) -> bool {
    let fold = |c: char| if c == '\u{17f}' { 's' } else { c.to_ascii_lowercase() };
    a.chars().map(fold).eq(b.chars())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_labels_are_spread_over() {
        assert_eq!(Preference::read("node.labels.zone"), Some(Preference::NodeLabel("zone")));
        assert_eq!(Preference::read("Node.LABELS.Zone"), Some(Preference::NodeLabel("Zone")));
        assert_eq!(Preference::read("engine.labels.a.b"), Some(Preference::EngineLabel("a.b")));
        for text in ["", "node.labels.", "node.hostname", "node.id", "labels.x", "node.labelsx"] {
            assert_eq!(Preference::read(text), None, "{text}");
        }
    }
}
