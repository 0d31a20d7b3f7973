//! Collects and applies one round of edits to an inventory, without losing comments or anchors.

use std::cmp::Reverse;

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Document, Value};
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::framework::edit::{Patch, YamlCursor, YamlFragment};

use crate::deploy::inventory_update::{UpdateRefusal, child, spelling};

/// Whether an edit could be made safely.
pub(super) type Edited = Result<(), UpdateRefusal>;

/// The edits of one round. Those that get in each other's way are left to the next round.
pub(super) struct Editor<'a> {
    text: &'a str,
    document: &'a Document,
    writes: Vec<Edit>,
    /// These wait until nothing is left to write, because new entries are placed next to the old ones.
    removals: Vec<Edit>,
}

impl<'a> Editor<'a> {
    pub(super) fn new(text: &'a str, document: &'a Document) -> Self {
        Self { text, document, writes: Vec::new(), removals: Vec::new() }
    }

    /// Gives a key of a mapping a value, which is one line of YAML. This overrides a value from a merge key.
    pub(super) fn set(&mut self, mapping: &YamlCursor, key: &str, value: &str) -> Edited {
        if let Some(entry) = child(mapping, key) {
            return self.replace(&entry, value);
        }
        self.insert(
            mapping,
            spelling(mapping, key).unwrap_or(key),
            YamlFragment::Inline(value.to_owned()),
        )
    }

    /// Adds an entry to a mapping. Some layouts are only prepared for it, and get the entry in the next round of edits.
    pub(super) fn insert(
        &mut self,
        mapping: &YamlCursor,
        key: &str,
        value: YamlFragment,
    ) -> Edited {
        match &mapping.node().value {
            // An alias cannot take entries, so `*defaults` first becomes `{<<: *defaults}`.
            _ if mapping.node().place.via.is_some() => {
                self.replace(mapping, &format!("{{<<: {}}}", mapping.as_written()))
            }
            Value::Map(map) if !map.is_empty() => {
                self.write(mapping, mapping.insert_entry(key, value))
            }
            // A top-level section is easier to read with one line for each entry, so its `{}` is first removed.
            Value::Map(_) if self.is_section_on_own_line(mapping) => self.replace(mapping, ""),
            // A key with nothing after its colon gets the entry on the line below.
            Value::Null if mapping.insert_entry(key, value.clone()).is_some() => {
                self.write(mapping, mapping.insert_entry(key, value))
            }
            // Any other empty value, such as `~` or a nested `{}`, becomes `{key: value}`.
            _ => self.replace(mapping, &YamlFragment::Map(vec![(key.to_owned(), value)]).flow()),
        }
    }

    /// Adds items to a list.
    pub(super) fn append(&mut self, list: &YamlCursor, items: Vec<YamlFragment>) -> Edited {
        if items.is_empty() {
            return Ok(());
        }
        if !list.children().is_empty() {
            return self.write(list, list.append_all(items));
        }

        // An empty list is replaced. In a top-level section, mappings get one line each, and anything else is written
        // as `[a, b]`.
        let has_mappings = items.iter().any(|it| it.flow().starts_with('{'));
        if has_mappings && self.is_section_on_own_line(list) {
            let start = if self.text.contains("\r\n") { "\r\n  - " } else { "\n  - " };
            let lines: Vec<_> = items.iter().map(YamlFragment::flow).collect();
            return self.replace(list, &format!("{start}{}", lines.join(start)));
        }
        self.replace(list, &YamlFragment::List(items).flow())
    }

    /// Replaces a whole value. Fails if that would lose a comment or an anchor.
    pub(super) fn replace(&mut self, at: &YamlCursor, value: &str) -> Edited {
        let mut span = at.written();
        let mut replacement = value.to_owned();
        // Start at the colon, since the old value can be empty or on the lines below.
        let before = self.text[..span.start()].trim_end();
        if at.key().is_some() && before.ends_with(':') {
            span = Span::new(span.source, before.len(), span.end());
            if value.starts_with(|it: char| !it.is_whitespace()) {
                replacement.insert(0, ' ');
            }
        }

        if self.document.comments.iter().any(|it| span.contains(it.span))
            || self.has_used_anchor(span)
        {
            return Err(refusal(at));
        }
        // Several new keys can each ask to replace the same empty value.
        if self.writes.last().is_none_or(|it| it.span != span) {
            self.writes.push(Edit { span, replacement });
        }
        Ok(())
    }

    /// Replaces the comment that follows a value on its line, if its text is `old`.
    pub(super) fn replace_comment(&mut self, at: &YamlCursor, old: &str, new: &str) {
        let end = at.written().end();
        let next = self.document.comments.iter().map(|it| it.span).find(|it| it.start() >= end);
        if let Some(span) =
            next.filter(|it| self.text[end..it.end()].trim_matches([' ', '#']) == old)
        {
            self.writes.push(Edit { span, replacement: format!("# {new}") });
        }
    }

    /// Removes an entry or an item. The comments above it stay, because they can be about its neighbors too.
    pub(super) fn remove(&mut self, at: &YamlCursor) -> Edited {
        let start = at.key().map_or(at.written(), |it| it.span).start();
        for mut edit in at.remove().ok_or_else(|| refusal(at))?.edits {
            let span = edit.span;
            if self.has_used_anchor(span) {
                return Err(refusal(at));
            }

            // The edit can also delete the comments above the entry, so put back those that have a line to themselves.
            let above = self.document.comments.iter().map(|it| it.span);
            for comment in above.filter(|it| span.contains(*it) && it.end() <= start) {
                let line_start = self.text[..comment.start()].rfind('\n').map_or(0, |it| it + 1);
                let line = self.text[line_start..].split_inclusive('\n').next();
                edit.replacement.extend(line.filter(|it| it.trim_start().starts_with('#')));
            }
            self.removals.push(edit);
        }
        Ok(())
    }

    /// Applies one round of edits and returns the new text, or `None` if there are no edits.
    pub(super) fn finish(self) -> Option<String> {
        // Removals wait for a round without writes, because new entries are placed next to the old ones.
        let mut edits = if self.writes.is_empty() { self.removals } else { self.writes };
        if edits.is_empty() {
            return None;
        }
        // Where several mappings end on one line, the innermost must get its new entries first. A list item can be
        // indented like its key, so at the same indentation it counts as deeper.
        edits.sort_by_key(|it| {
            let is_item = it.replacement.trim_start().starts_with("- ");
            (it.span.start(), Reverse((indentation(&it.replacement), is_item)))
        });

        let mut text = String::new();
        let mut copied = 0;
        for edit in edits {
            // An edit that overlaps an earlier one is left to the next round.
            if edit.span.start() >= copied {
                text.push_str(&self.text[copied..edit.span.start()]);
                text.push_str(&edit.replacement);
                copied = edit.span.end();
            }
        }
        text.push_str(&self.text[copied..]);
        Some(text)
    }

    /// Adds the edits of a patch that inserts entries or items.
    fn write(&mut self, at: &YamlCursor, patch: Option<Patch>) -> Edited {
        for mut edit in patch.ok_or_else(|| refusal(at))?.edits {
            if edit.replacement.ends_with('\n') {
                // Comments that are indented more than the new lines belong to the previous entry.
                let column = indentation(&edit.replacement);
                let lines = self.text[edit.span.start()..].split_inclusive('\n');
                let comments = lines
                    .take_while(|it| it.trim_start().starts_with('#') && indentation(it) > column);
                let start = edit.span.start() + comments.map(str::len).sum::<usize>();
                edit.span = Span::new(edit.span.source, start, start);
            }
            self.writes.push(edit);
        }
        Ok(())
    }

    fn has_used_anchor(&self, span: Span) -> bool {
        let mut inside = self.document.anchors.iter().filter(|it| span.contains(it.span));
        inside.any(|anchor| anchor.uses.iter().any(|it| !span.contains(*it)))
    }

    fn is_section_on_own_line(&self, at: &YamlCursor) -> bool {
        let before_key = at.key().map(|it| &self.text[..it.span.start()]);
        at.depth() == 1 && before_key.is_some_and(|it| it.is_empty() || it.ends_with('\n'))
    }
}

/// Returns the indentation of the first line that is not empty.
fn indentation(lines: &str) -> usize {
    lines.trim_start_matches(['\r', '\n']).chars().take_while(|it| *it == ' ').count()
}

/// Returns the error for a place that cannot be edited. It names the keys, since earlier rounds have moved the lines.
pub(super) fn refusal(at: &YamlCursor) -> UpdateRefusal {
    let ancestors = std::iter::successors(Some(at.clone()), YamlCursor::up);
    let mut keys: Vec<_> = ancestors.filter_map(|it| Some(it.key()?.text.as_str())).collect();
    keys.reverse();
    UpdateRefusal::Layout(if keys.is_empty() { "nodes".to_owned() } else { keys.join(".") })
}
