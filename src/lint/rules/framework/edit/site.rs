//! Locates an entry or item in a parsed YAML file, as the starting point of an edit.

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::{Key, Node, Value};

/// A mapping entry, a list item or the root of a file, at the location where it is written.
///
/// A fix starts from a cursor, also called a *site*. Unlike a [`Node`], it knows the text and the parents of its
/// value, and can thus keep the layout. For example, `site.child("deploy")?.child("replicas")?.write("1")` turns the
/// site of a service into a patch.
///
/// A site never leads through an alias. With `deploy: *defaults`, the second `child` returns `None`. [`Self::find`]
/// finds such a value at its anchor, where an edit affects every use of the anchor.
#[derive(Clone, Debug)]
pub struct YamlCursor<'a> {
    pub(super) source: SourceId,
    pub(super) text: &'a str,
    top: &'a Node,
    /// The path from the root: each enclosing collection, with the index of the next child.
    steps: Vec<(&'a Node, usize)>,
}

impl<'a> YamlCursor<'a> {
    /// Creates the site of a file's root. The file must have parsed without errors.
    pub fn top(source: SourceId, text: &'a str, root: &'a Node) -> Self {
        Self { source, text, top: root, steps: Vec::new() }
    }

    /// Finds the descendant whose key or value has exactly this span. A value that comes from an
    /// alias or a merge key is found at its anchor.
    pub fn find(&self, span: Span) -> Option<Self> {
        if span.source != self.source {
            return None;
        }
        let mut site = self.clone();
        loop {
            let node = site.node();
            // Don't descend into an alias, whose text is at its anchor.
            if node.place.via.is_some() {
                return None;
            }

            let at = child_at(node, span)?;
            site.steps.push((node, at));
            let value = site.node();
            let is_key = site.key().is_some_and(|it| it.span == span);
            let is_alias = value.place.via.is_some();
            if is_key || (value.span() == span && !is_alias) {
                return Some(site);
            }
        }
    }

    /// Returns the value at this site.
    pub fn node(&self) -> &'a Node {
        let Some((parent, at)) = self.steps.last() else { return self.top };
        match &parent.value {
            Value::Map(map) => map.entries.get(*at).map_or(parent, |it| &it.node),
            Value::List(items) => items.get(*at).unwrap_or(parent),
            _ => parent,
        }
    }

    /// Returns the key, or `None` for a list item or the root.
    pub fn key(&self) -> Option<&'a Key> {
        let (parent, at) = self.steps.last()?;
        parent.as_map()?.entries.get(*at).map(|it| &it.key)
    }

    /// Returns the mapping or list that contains this site, or `None` for the root.
    pub fn container(&self) -> Option<&'a Node> {
        self.steps.last().map(|(parent, _)| *parent)
    }

    /// Returns the parent site, or `None` for the root.
    pub fn up(&self) -> Option<Self> {
        let mut site = self.clone();
        site.steps.pop().map(|_| site)
    }

    /// Returns the entry with this key, unless it comes from an alias or a merge key.
    pub fn child(&self, key: &str) -> Option<Self> {
        let node = self.node();
        if node.place.via.is_some() {
            return None;
        }
        let written =
            |it: &swarm_plan_core::yaml::Entry| it.key.via.is_none() && it.key.text == key;
        let at = node.as_map()?.entries.iter().position(written)?;
        let mut site = self.clone();
        site.steps.push((node, at));
        Some(site)
    }

    /// Returns the entries or items that are written in this mapping or list. An alias has none.
    pub fn children(&self) -> Vec<Self> {
        let node = self.node();
        if node.place.via.is_some() {
            return Vec::new();
        }

        let count = node.as_list().map_or_else(|| own_entries(node).len(), <[Node]>::len);
        let child = |at| {
            let mut site = self.clone();
            site.steps.push((node, at));
            site
        };
        (0..count).map(child).collect()
    }

    /// Returns the root node of the file.
    pub(super) fn root(&self) -> &'a Node {
        self.top
    }

    /// Returns the number of keys and list indexes between the root and this site.
    pub fn depth(&self) -> usize {
        self.steps.len()
    }

    /// Returns the span of the value, or of the alias if the value is written as one.
    pub fn written(&self) -> Span {
        written(self.node())
    }

    /// Returns the source text of the value, including any quotes.
    pub fn as_written(&self) -> &'a str {
        self.bytes(self.written())
    }

    /// Returns whether a mapping or list is written in flow style.
    pub(super) fn is_flow(&self, container: &Node) -> bool {
        self.bytes(container.span()).starts_with(['{', '['])
    }

    /// Returns whether this site is inside a flow collection.
    pub(super) fn is_in_flow(&self) -> bool {
        self.steps.iter().any(|(parent, _)| self.is_flow(parent))
    }

    pub(super) fn bytes(&self, span: Span) -> &'a str {
        self.text.get(span.start()..span.end()).unwrap_or_default()
    }

    pub(super) fn span(&self, start: usize, end: usize) -> Span {
        Span::new(self.source, start, end)
    }
}

/// Returns the span of a value, or of the alias if the value is written as one.
pub(super) fn written(node: &Node) -> Span {
    node.place.via.unwrap_or(node.span())
}

/// Returns the entries that are written in a mapping. They precede the merged ones.
pub(super) fn own_entries(node: &Node) -> &[swarm_plan_core::yaml::Entry] {
    let entries = node.as_map().map_or(&[][..], |it| &it.entries);
    &entries[..entries.partition_point(|it| it.key.via.is_none())]
}

/// Returns the index of the entry or item that contains `span`.
fn child_at(node: &Node, span: Span) -> Option<usize> {
    match &node.value {
        Value::Map(_) => {
            let entries = own_entries(node);
            let after = entries.partition_point(|it| it.key.span.start() <= span.start());
            let at = after.checked_sub(1)?;
            let entry = &entries[at];
            let end = entry.key.span.end().max(written(&entry.node).end());
            (span.end() <= end).then_some(at)
        }
        Value::List(items) => {
            let after = items.partition_point(|it| written(it).start() <= span.start());
            let at = after.checked_sub(1)?;
            (span.end() <= written(&items[at]).end()).then_some(at)
        }
        _ => None,
    }
}
