//! Inserts entries into mappings and items into lists, matching the file's existing style.

use std::fmt::Write;

use swarm_plan_core::yaml::{Node, Value};

use crate::rules::framework::edit::scalar::to_yaml_scalar;
use crate::rules::framework::edit::site::{own_entries, written};
use crate::rules::framework::edit::{Patch, YamlCursor, layout};

/// A value to insert.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum YamlFragment {
    /// One line of YAML that is inserted verbatim, such as `"true"`, `50M` or `{}`.
    Inline(String),
    List(Vec<YamlFragment>),
    Map(Vec<(String, YamlFragment)>),
}

impl YamlFragment {
    /// Creates a string value, quoted if necessary.
    pub fn text(text: &str) -> Self {
        Self::Inline(to_yaml_scalar(text))
    }

    /// Wraps `value` in a mapping for each key of `path`.
    pub(super) fn nested(path: &[&str], value: Self) -> Self {
        path.iter().rev().fold(value, |value, key| Self::Map(vec![((*key).to_owned(), value)]))
    }

    /// Renders the value on one line, in flow style.
    pub fn flow(&self) -> String {
        match self {
            Self::Inline(it) => it.clone(),
            Self::List(items) => {
                let items: Vec<_> = items.iter().map(Self::flow).collect();
                format!("[{}]", items.join(", "))
            }
            Self::Map(entries) => {
                let entry = |(key, value): &(String, Self)| pair(key, &value.flow());
                let entries: Vec<_> = entries.iter().map(entry).collect();
                format!("{{{}}}", entries.join(", "))
            }
        }
    }

    /// Appends the value to `lines` in block style, starting at column `indent` and indenting each
    /// nested level by `step`.
    fn block(&self, indent: usize, step: usize, lines: &mut Vec<String>) {
        let pad = " ".repeat(indent);
        match self {
            Self::Inline(it) => lines.push(format!("{pad}{it}")),
            Self::List(items) => {
                for item in items {
                    // The item leaves room for its dash, which then goes into its first line.
                    let first = lines.len();
                    item.block(indent + "- ".len(), step, lines);
                    if let Some(line) = lines.get_mut(first) {
                        line.replace_range(indent..=indent, "-");
                    }
                }
            }
            Self::Map(entries) => {
                for (key, value) in entries {
                    let is_nested = matches!(value, Self::List(it) if !it.is_empty())
                        || matches!(value, Self::Map(it) if !it.is_empty());
                    if is_nested {
                        lines.push(format!("{pad}{}:", to_yaml_scalar(key)));
                        value.block(indent + step, step, lines);
                    } else {
                        lines.push(format!("{pad}{}", pair(key, &value.flow())));
                    }
                }
            }
        }
    }
}

fn pair(key: &str, value: &str) -> String {
    let mut text = to_yaml_scalar(key);
    if value.is_empty() {
        text.push(':');
    } else {
        // Writing to a `String` cannot fail.
        let _ = write!(text, ": {value}");
    }
    text
}

impl YamlCursor<'_> {
    /// Inserts `value` at `path` below this mapping, creating any missing parent keys. Returns
    /// `None` if the whole path already exists or cannot be edited safely.
    pub fn insert(&self, path: &[&str], value: YamlFragment) -> Option<Patch> {
        let mut site = self.clone();
        for (at, key) in path.iter().enumerate() {
            if let Some(child) = site.child(key) {
                site = child;
                continue;
            }
            // The key comes from a merge key. Writing it here would override the merged value.
            if site.node().get(key).is_some() {
                return None;
            }

            return site.insert_entry(key, YamlFragment::nested(path.get(at + 1..)?, value));
        }
        None
    }

    /// Appends an item to this list.
    pub fn append(&self, value: YamlFragment) -> Option<Patch> {
        self.append_all(vec![value])
    }

    /// Returns a patch that appends items to this YAML list, in its own style: in brackets, or on lines with dashes.
    pub fn append_all(&self, values: Vec<YamlFragment>) -> Option<Patch> {
        let node = self.node();
        let items = node.as_list()?;
        // The items of an alias are written at its anchor.
        if node.place.via.is_some() {
            return None;
        }

        if self.is_flow(node) {
            let last = items.last().map(|it| written(it).end());
            let texts: Vec<_> = values.iter().map(YamlFragment::flow).collect();
            return Some(self.insert_in_flow(node, last, &texts.join(", ")).changing(node.span()));
        }

        // The new items are aligned with the first dash, so give up if the list's text starts with something else.
        let starts_with_dash = self.text.get(node.span().start()..)?.starts_with('-');
        let column = layout::before(self.text, node.span().start()).len();
        let lines = self.lines(&YamlFragment::List(values), column);
        starts_with_dash.then(|| self.insert_below(node.span().end(), &lines).changing(node.span()))
    }

    /// Replaces this entry with one that has another key.
    pub(super) fn replace_entry(&self, key: &str, value: YamlFragment) -> Option<Patch> {
        let old_key = self.key()?.span;
        let entry = YamlFragment::Map(vec![(key.to_owned(), value)]);
        let text = if self.is_in_flow() {
            entry.flow().strip_circumfix('{', '}')?.to_owned()
        } else {
            let lines = self.lines(&entry, self.key_column(old_key.start())?);
            lines.join(layout::line_break(self.text)).trim_start().to_owned()
        };

        let old = self.span(old_key.start(), self.written().end().max(old_key.end()));
        Some(Patch::edit(old, text).changing(old_key).adding(self.container_span(), key))
    }

    /// Adds `key: value` at the end of this mapping, in the mapping's own style. Returns `None` for an alias, whose
    /// text is elsewhere, and for a value that is neither a mapping nor empty.
    pub fn insert_entry(&self, key: &str, value: YamlFragment) -> Option<Patch> {
        let node = self.node();
        if node.place.via.is_some() {
            return None;
        }

        let entry = YamlFragment::Map(vec![(key.to_owned(), value)]);
        match &node.value {
            Value::Map(_) if self.is_flow(node) => {
                let last_entry = own_entries(node).last();
                let last_entry =
                    last_entry.map(|it| written(&it.node).end().max(it.key.span.end()));
                // The entry goes between the braces that are already there, so it drops its own.
                let text = entry.flow();
                let text = text.strip_circumfix('{', '}')?;
                Some(self.insert_in_flow(node, last_entry, text).adding(node.span(), key))
            }
            Value::Map(_) => {
                let column = self.key_column(node.span().start())?;
                let mut lines = self.lines(&entry, column);
                // If blank lines separate the top-level sections, the new one gets one too.
                if self.depth() == 0 && self.has_gaps() {
                    lines.insert(0, String::new());
                }
                Some(self.insert_below(node.span().end(), &lines).adding(node.span(), key))
            }
            // A key with nothing after its colon gets its first entry.
            Value::Null if node.span().start() == node.span().end() && !self.is_in_flow() => {
                let column = self.key_column(self.key()?.span.start())?;
                if !layout::is_rest_of_line_blank(self.text, node.span().end()) {
                    return None;
                }
                let lines = self.lines(&entry, column + self.step());
                Some(self.insert_below(node.span().end(), &lines).changing(node.span()))
            }
            _ => None,
        }
    }

    /// Returns the column of the key at offset `at`, if only spaces and dashes precede it on its line.
    fn key_column(&self, at: usize) -> Option<usize> {
        let before = layout::before(self.text, at);
        before.chars().all(|c| c == ' ' || c == '-').then_some(before.len())
    }

    fn insert_in_flow(&self, node: &Node, last: Option<usize>, new: &str) -> Patch {
        let open = node.span().start() + 1;
        let is_empty = self.bytes(node.span()).trim_matches(['{', '}', '[', ']', ' ']).is_empty();
        match last {
            Some(last) => Patch::edit(self.span(last, last), format!(", {new}")),
            None if is_empty => Patch::edit(self.span(open, open), new),
            None => Patch::edit(self.span(open, open), format!("{new}, ")),
        }
    }

    /// Inserts `lines` after the line that contains offset `at`.
    fn insert_below(&self, at: usize, lines: &[String]) -> Patch {
        let line_break = layout::line_break(self.text);
        let next = layout::next_line(self.text, at);
        let mut text = lines.join(line_break);
        if self.text.get(..next).is_some_and(|it| it.ends_with('\n')) {
            text.push_str(line_break);
        } else {
            text.insert_str(0, line_break);
        }
        Patch::edit(self.span(next, next), text)
    }

    /// Returns whether a blank line precedes the last key of this mapping.
    fn has_gaps(&self) -> bool {
        let last = own_entries(self.node()).last().map_or(0, |it| it.key.span.start());
        let above = self.text.get(..layout::line_start(self.text, last)).unwrap_or_default();
        above.lines().next_back().is_some_and(|it| it.trim().is_empty())
    }

    fn lines(&self, new: &YamlFragment, column: usize) -> Vec<String> {
        let mut lines = Vec::new();
        new.block(column, self.step(), &mut lines);
        lines
    }

    /// Returns the file's indentation width, taken from its first nested mapping. Defaults to 2.
    fn step(&self) -> usize {
        let column = |at: usize| layout::before(self.text, at).len();
        let own = own_entries(self.root());
        let nested =
            own.iter().filter_map(|it| Some((it.key.span.start(), nested_start(&it.node)?)));
        let blank = |at: usize| layout::before(self.text, at).chars().all(|c| c == ' ');
        let steps = nested
            .filter(|(_, value)| blank(*value))
            .map(|(key, value)| column(value).saturating_sub(column(key)));
        steps.filter(|it| *it > 0).find(|it| *it <= 8).unwrap_or(2)
    }
}

/// Returns the offset of the first key of a nested mapping.
fn nested_start(node: &Node) -> Option<usize> {
    if node.place.via.is_some() {
        return None;
    }
    own_entries(node).first().map(|it| it.key.span.start())
}
