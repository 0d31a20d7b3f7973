//! Finds the key or value at a byte offset of a parsed YAML document.

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Key, Node, Value};

/// The innermost key or value that contains an offset.
#[derive(Clone, Debug)]
pub(super) struct NodeAtOffset<'a> {
    /// The keys and list indexes from the root to the target, including its own key.
    pub path: Vec<String>,
    /// The key of the entry, or `None` for a list item.
    pub key: Option<&'a Key>,
    pub node: &'a Node,
    /// Whether the offset is in the key rather than the value.
    pub on_key: bool,
    /// The span of the alias, if the value is written as one.
    pub alias: Option<Span>,
}

impl NodeAtOffset<'_> {
    /// Returns the span of the key, alias or value that contains the offset.
    pub(super) fn span(&self) -> Span {
        match self.key {
            Some(key) if self.on_key => key.span,
            _ => self.alias.unwrap_or(self.node.span()),
        }
    }
}

/// Returns the key, alias or scalar at `offset`, or `None` if the offset is between them.
///
/// The result has the path to it, such as `services.web.image`. The search stops at an alias (`via`), and skips merged
/// keys, because their spans are at the anchor.
pub(super) fn target(root: &Node, offset: usize) -> Option<NodeAtOffset<'_>> {
    let mut found =
        NodeAtOffset { path: Vec::new(), key: None, node: root, on_key: false, alias: None };
    loop {
        match &found.node.value {
            Value::Map(map) => {
                let entry =
                    map.entries.iter().filter(|it| it.key.via.is_none()).find(|it| {
                        holds(it.key.span, offset) || holds(written(&it.node), offset)
                    })?;
                found.path.push(entry.key.text.clone());
                found.key = Some(&entry.key);
                found.node = &entry.node;
                found.on_key = holds(entry.key.span, offset);
            }
            Value::List(items) => {
                let index = items.iter().position(|it| holds(written(it), offset))?;
                found.path.push(index.to_string());
                found.key = None;
                found.node = &items[index];
            }
            _ => return (!found.path.is_empty()).then_some(found),
        }

        found.alias = found.node.place.via;
        if found.on_key || found.alias.is_some() {
            return Some(found);
        }
    }
}

/// Returns the span of a value, or of the alias if the value is written as one.
pub(super) fn written(node: &Node) -> Span {
    node.place.via.unwrap_or(node.span())
}

pub(super) fn holds(span: Span, offset: usize) -> bool {
    span.start() <= offset && offset <= span.end()
}
