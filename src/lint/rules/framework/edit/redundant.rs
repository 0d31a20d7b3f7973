//! Removes entries that say nothing: keys without a value, and repeats of an earlier entry.

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml;

use crate::rules::framework::edit::site::own_entries;
use crate::rules::framework::edit::{Patch, YamlCursor, layout};

impl YamlCursor<'_> {
    /// Removes a key without a value, such as a `ports:` whose items are all commented out, which Docker rejects. The
    /// comments stay. Returns `None` if the key has a value.
    ///
    /// If it is the only key of its mapping, removing it would leave the parent without a value in turn. It then gets
    /// `brackets` as its value instead, which is `[]` or `{}`.
    pub(crate) fn remove_empty_key(&self, brackets: &str) -> Option<Patch> {
        let key = self.key()?.span;
        let value = self.node().span();
        if !matches!(self.as_written(), "" | "~" | "null") {
            return None;
        }

        let end = value.end().max(key.end() + ":".len());
        if own_entries(self.container()?).len() == 1 {
            let patch = Patch::edit(self.span(key.end(), end), format!(": {brackets}"));
            return Some(patch.changing(value));
        }
        // In `{a: 1, ports: }` or `- ports:`, the key doesn't have the line to itself.
        if self.is_in_flow() || !layout::before(self.text, key.start()).trim().is_empty() {
            return self.remove();
        }

        self.remove_line_of_key(key, end)
    }

    /// Removes the entry whose key is at `key`, if it has no value. A later entry replaces it in the tree, so it is read
    /// from the text.
    pub(crate) fn remove_replaced_empty_key(&self, key: Span) -> Option<Patch> {
        let after_key = self.text.get(key.end()..self.entry_lines(key)?.end())?;
        let mut lines = after_key.lines();
        let value = lines.next()?.split(" #").next()?.trim_end();

        let is_empty = matches!(value.strip_prefix(':')?.trim(), "" | "~" | "null" | "[]" | "{}")
            && lines.map(str::trim).all(|it| it.is_empty() || it.starts_with('#'));
        if is_empty { self.remove_line_of_key(key, key.end() + value.len()) } else { None }
    }

    /// Removes an entry that starts its line and has this `end`. Of `ports: # none yet`, the comment stays.
    fn remove_line_of_key(&self, key: Span, end: usize) -> Option<Patch> {
        let rest_of_line = self.text.get(end..layout::line_end(self.text, end))?;
        let removed = match rest_of_line.find('#') {
            Some(comment) => self.span(key.start(), end + comment),
            None => self.span(
                layout::line_start(self.text, key.start()),
                layout::next_line(self.text, end),
            ),
        };
        Some(Patch::edit(removed, "").changing(key))
    }

    /// Removes a duplicate of this entry, such as a second `image: nginx` in one service, if it has the same value.
    /// `repeat` is the span of its key. The tree does not contain the duplicate, so it is read from the text.
    pub(crate) fn remove_identical_repeat(&self, repeat: Span) -> Option<Patch> {
        let key = self.key()?;
        // The parser can merge the content of a later duplicate into the first entry. If a part of this value is
        // written after `repeat`, it comes from there, and would be lost.
        let mut own_entries = self.node().as_map().into_iter().flat_map(|it| &it.entries);
        let is_joined = |span: Span, via: Option<Span>| {
            key.span < repeat && via.unwrap_or(span).start() > repeat.start()
        };
        if is_joined(self.node().span(), self.node().place.via)
            || own_entries.any(|it| is_joined(it.key.span, it.key.via))
        {
            return None;
        }

        let own_end = self.written().end().max(key.span.end());
        let own_text = self.text.get(key.span.start()..own_end)?.trim_end();
        if self.is_in_flow() {
            return self.remove_flow_repeat(own_text, repeat);
        }

        let lines = self.entry_lines(repeat)?;
        let text = self.bytes(lines);
        let entry = yaml::parse(SourceId::default(), text);
        let is_identical = if entry.errors.is_empty() {
            entry.duplicates.is_empty() && entry.root.get(&key.text) == Some(self.node())
        } else {
            // An entry with an alias, such as `logging: *logging`, cannot be parsed alone.
            text.trim() == own_text
        };
        // An alias elsewhere could need an anchor in the duplicate.
        (is_identical && entry.anchors.is_empty()).then(|| Patch::edit(lines, "").changing(repeat))
    }

    /// Removes the second `a: 1` of `{a: 1, a: 1}`, with the comma before it.
    fn remove_flow_repeat(&self, entry: &str, repeat: Span) -> Option<Patch> {
        let (before, rest) = self.text.split_at_checked(repeat.start())?;
        let comma = before.trim_end().strip_suffix(',')?.len();
        let is_whole_entry = rest.strip_prefix(entry)?.trim_start().starts_with([',', '}']);
        let removed = self.span(comma, repeat.start() + entry.len());
        is_whole_entry.then(|| Patch::edit(removed, "").changing(repeat))
    }

    /// Returns the span of the whole lines of the YAML entry with this `key`, judging only by their indentation. Blank
    /// lines, and comments that are no deeper than the key, count only if more of the entry follows them.
    ///
    /// Returns `None` if the key doesn't start its line, as in `- target: 80`.
    fn entry_lines(&self, key: Span) -> Option<Span> {
        let start = layout::line_start(self.text, key.start());
        let (column, _) = layout::line(self.text, start);
        if start + column != key.start() {
            return None;
        }

        let mut end = layout::next_line(self.text, key.end());
        let mut next = end;
        while next < self.text.len() {
            let (indent, content) = layout::line(self.text, next);
            next = layout::next_line(self.text, next);
            // The dashes of a list can be in the same column as its key.
            let is_item = indent == column && (content == "-" || content.starts_with("- "));
            if content.is_empty() {
                continue;
            }
            if indent > column || is_item {
                end = next;
            } else if !content.starts_with('#') {
                break;
            }
        }
        Some(self.span(start, end))
    }
}
