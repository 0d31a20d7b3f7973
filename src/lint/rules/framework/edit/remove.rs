//! Removes an entry or a list item, with its comments and lines.

use std::ops::Range;

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::Value;

use crate::rules::framework::edit::site::{own_entries, written};
use crate::rules::framework::edit::{Patch, YamlCursor, layout};

/// The depth of a service's or resource's own keys, as in `services.web.deploy`. Entries above this
/// depth have a meaning even if they are empty.
const OWN_KEY_DEPTH: usize = 3;

impl YamlCursor<'_> {
    /// Returns a patch that removes this YAML entry or list item. A setting that would become empty is removed too, as
    /// `deploy` is with its only key `replicas`.
    pub fn remove(&self) -> Option<Patch> {
        let container = self.container()?;
        let is_only_child = match &container.value {
            // `entries` includes those from a merge key (`<<`), which keep the mapping from becoming empty.
            Value::Map(map) => map.entries.len() == 1 && own_entries(container).len() == 1,
            Value::List(items) => items.len() == 1,
            _ => return None,
        };

        let patch = if is_only_child {
            let holder = self.up()?;
            // Remove the parent only if it is a setting such as `deploy`. A list item stays, and so does a service or a
            // volume, which has a meaning even if it is empty.
            if holder.depth() >= OWN_KEY_DEPTH && holder.key().is_some() {
                return holder.remove();
            }
            self.empty(&holder)?
        } else if self.is_flow(container) {
            Patch::edit(self.flow_part()?, "")
        } else {
            Patch::edit(self.block_part()?, "")
        };

        // Record which part of the tree may change: the key, or the whole list of an item.
        let changed = self.key().map_or(container.span(), |it| it.span);
        Some(patch.changing(changed))
    }

    pub(super) fn container_span(&self) -> Span {
        self.container().map_or_default(swarm_plan_core::yaml::Node::span)
    }

    /// Returns the offset at which the entry's key or the item starts.
    fn start(&self) -> usize {
        self.key().map_or(self.written().start(), |it| it.span.start())
    }

    /// Returns the offset at which the entry or item ends.
    fn end(&self) -> usize {
        let key = self.key().map_or(0, |it| it.span.end());
        written(self.node()).end().max(key)
    }

    /// Removes the only entry or item of a YAML collection, and leaves `{}` or `[]`, because a key without a value
    /// would be null. `holder` is the entry that has the collection as its value.
    fn empty(&self, holder: &YamlCursor) -> Option<Patch> {
        let container = self.container()?;
        let brackets = if self.key().is_some() { "{}" } else { "[]" };
        if self.is_flow(container) {
            return Some(Patch::edit(container.span(), brackets));
        }

        let lines = self.block_lines()?;
        let key = holder.key()?.span;
        let colon_end = key.end() + self.text.get(key.end()..)?.find(':')? + 1;
        let rest_of_line = self.text.get(colon_end..layout::line_end(self.text, colon_end))?;
        let is_blank = rest_of_line.trim().is_empty() || rest_of_line.trim_start().starts_with('#');
        // The brackets go after the colon. That needs the collection to start on a later line, with at most a comment
        // in between, and no anchor or tag.
        if !is_blank || lines.start < colon_end {
            return None;
        }

        Patch::edit(self.span(colon_end, colon_end), format!(" {brackets}"))
            .and(Patch::edit(self.span(lines.start, lines.end), ""))
    }

    /// Returns the span to remove from a flow collection, including one adjacent comma.
    fn flow_part(&self) -> Option<Span> {
        let start = self.start();
        let end = self.end();
        let before = self.text.get(..start)?;
        let after = self.text.get(end..)?;
        let lead = before.trim_end();
        // Give up if an anchor, a tag or a comment precedes the element.
        if !lead.ends_with(['{', '[', ',']) {
            return None;
        }

        let spaces = after.len() - after.trim_start().len();
        match after[spaces..].chars().next()? {
            ',' => {
                let starts_line = before[lead.len()..].contains('\n');
                self.through_comma(start, end + spaces + ",".len(), starts_line)
            }
            // The last element takes the comma before it.
            '}' | ']' => Some(self.span(lead.strip_suffix(',').map_or(start, str::len), end)),
            _ => None,
        }
    }

    /// Returns the span from `start` past a comma and the spaces after it, or the whole lines if nothing else is on them.
    fn through_comma(&self, start: usize, comma_end: usize, starts_line: bool) -> Option<Span> {
        let rest_of_line = self.text.get(comma_end..layout::line_end(self.text, comma_end))?;
        if starts_line && rest_of_line.trim().is_empty() {
            let first = layout::line_start(self.text, start);
            return Some(self.span(first, layout::next_line(self.text, comma_end)));
        }

        let gap = rest_of_line.len() - rest_of_line.trim_start_matches(' ').len();
        Some(self.span(start, comma_end + gap))
    }

    /// Returns the text to delete in order to remove this entry or item from a YAML collection without brackets.
    /// Usually, these are its whole lines. Returns `None` if its layout doesn't allow that.
    fn block_part(&self) -> Option<Span> {
        if let Some(lines) = self.block_lines() {
            let lines = layout::with_gap(self.text, lines);
            return Some(self.span(lines.start, lines.end));
        }

        // For the first key of a list item, as in `- target: 80`, move the next key up to the dash.
        let container = self.container()?;
        let [first, next, ..] = own_entries(container) else { return None };
        let start = self.key()?.span.start();
        let next = next.key.span.start();
        let prefix = layout::before(self.text, start);
        let follows_dash = prefix.contains('-') && prefix.chars().all(|c| c == ' ' || c == '-');
        // The next key must start its line, and at most a comment may follow this entry on its line.
        let can_move_up = first.key.span.start() == start
            && follows_dash
            && layout::before(self.text, next).chars().all(|c| c == ' ')
            && layout::is_rest_of_line_blank(self.text, self.end());
        can_move_up.then(|| self.span(start, next))
    }

    /// Returns the byte range of the whole lines of this YAML entry or list item, with the comments that belong to it.
    /// Returns `None` if it shares a line with something else, or if an item doesn't directly follow its dash.
    fn block_lines(&self) -> Option<Range<usize>> {
        let start = self.start();
        let end = self.end();
        let before = layout::before(self.text, start);

        // An entry starts at its key, and a list item at the dash before its value.
        let column = match self.key() {
            Some(_) => before.len(),
            None => before.strip_suffix(' ')?.trim_end_matches(' ').strip_suffix('-')?.len(),
        };
        let starts_line = before.get(..column)?.chars().all(|c| c == ' ');
        if !starts_line || !layout::is_rest_of_line_blank(self.text, end) {
            return None;
        }

        // Keep comments above the first key of a file, since they may describe the whole file.
        if self.depth() == 1 && own_entries(self.container()?).first()?.key.span.start() == start {
            let first = layout::line_start(self.text, start);
            return Some(layout::lines_below(self.text, first, end, column));
        }
        Some(layout::whole_lines(self.text, start, end, column))
    }
}
