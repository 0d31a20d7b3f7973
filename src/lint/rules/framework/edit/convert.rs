//! Edits that restructure YAML: moving an entry, and collapsing or converting a collection.

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::{self, Entry, Node, Value};

use crate::rules::framework::diagnostic::Edit;
use crate::rules::framework::edit::site::{own_entries, written};
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment, layout};

impl YamlCursor<'_> {
    /// Like [`YamlCursor::move_to`], but writes `value` at the new location.
    pub(crate) fn move_as(&self, path: &[&str], value: YamlFragment) -> Option<Patch> {
        self.moved(self.remove()?, self.up()?.insert(path, value)?, path.last()?)
    }

    /// Combines the `removal` of this YAML entry with its `insertion` under another `key`, and carries over the
    /// comments above the entry and at the end of its line.
    ///
    /// Returns `None` if the patches overlap, or if the comments have no room, as when the new key is in braces.
    fn moved(&self, removal: Patch, mut insertion: Patch, key: &str) -> Option<Patch> {
        let removed: String = removal.edits.iter().map(|it| self.bytes(it.span)).collect();
        let comments_above: Vec<_> =
            removed.lines().map(str::trim).filter(|it| it.starts_with('#')).collect();
        let end = written(self.node()).end();
        let rest_of_line = self.text.get(end..layout::line_end(self.text, end)).unwrap_or_default();
        let has_trailing_comment =
            rest_of_line.trim_start().starts_with('#') && removed.contains(rest_of_line);
        if comments_above.is_empty() && !has_trailing_comment {
            return removal.and(insertion);
        }

        let text = &mut insertion.edits.first_mut()?.replacement;
        // Comments need the new key to start a line of its own.
        let start = text
            .rfind(&format!("{key}:"))
            .filter(|it| text.contains('\n') && layout::before(text, *it).trim().is_empty())?;
        if has_trailing_comment {
            text.insert_str(layout::line_end(text, start), rest_of_line);
        }
        // Each comment gets the indentation of the key.
        let separator = [layout::line_break(self.text), layout::before(text, start)].concat();
        let comments: String =
            comments_above.iter().flat_map(|it| [*it, separator.as_str()]).collect();
        text.insert_str(start, &comments);
        removal.and(insertion)
    }

    /// Moves the entry to `path` below `base`, a mapping that contains it. The last key of the path is its new name.
    pub(crate) fn move_into(&self, base: &YamlCursor, path: &[&str]) -> Option<Patch> {
        // The value is written again, which would lose its comments and its anchor.
        if self.as_written().contains(['#', '&']) || self.has_anchor() {
            return None;
        }
        let value = self.copy_of(self.node())?;
        let (first, rest) = path.split_first()?;

        if base.depth() + 1 == self.depth() && base.node().get(first).is_none() {
            return self.replace_entry(first, YamlFragment::nested(rest, value));
        }
        // Removing the only entry of a mapping also removes its parents, which could include `base`.
        let has_siblings = own_entries(self.container()?).len() > 1;
        self.moved(self.remove().filter(|_| has_siblings)?, base.insert(path, value)?, path.last()?)
    }

    /// Copies a YAML value for inserting it elsewhere in the file. Block lists and mappings are taken apart, so that
    /// they can get another indentation. Scalars, aliases and values in brackets keep their text.
    ///
    /// Returns `None` if such a text has several lines.
    fn copy_of(&self, node: &Node) -> Option<YamlFragment> {
        let text = self.bytes(written(node));
        let is_alias = node.place.via.is_some();
        let is_block = !is_alias && !self.is_flow(node);
        match &node.value {
            Value::List(items) if is_block => items
                .iter()
                .map(|it| self.copy_of(it))
                .collect::<Option<_>>()
                .map(YamlFragment::List),
            Value::Map(map) if is_block => {
                let copy = |it: &Entry| Some((it.key.text.clone(), self.copy_of(&it.node)?));
                map.entries.iter().map(copy).collect::<Option<_>>().map(YamlFragment::Map)
            }
            _ => (!text.contains('\n')).then(|| YamlFragment::Inline(text.to_owned())),
        }
    }

    /// Whether the value of the entry has an anchor, as in `key: &name`.
    pub fn has_anchor(&self) -> bool {
        let after_key = self.key().and_then(|it| self.text.get(it.span.end()..));
        after_key.is_some_and(|it| it.trim_start_matches([':', ' ']).starts_with('&'))
    }

    /// Returns whether the value is written on a single line.
    pub(crate) fn is_single(&self) -> bool {
        let text = self.bytes(self.written());
        !text.is_empty() && !text.contains('\n') && !text.starts_with(['|', '>'])
    }

    /// Replaces a mapping or list with one line of YAML.
    ///
    /// For example, `external:` with `name: x` below it becomes `external: true`. Returns `None` for a scalar, an
    /// alias, or a block that doesn't start below its key.
    pub(crate) fn collapse(&self, yaml: &str) -> Option<Patch> {
        let node = self.node();
        let is_nested = node.as_map().is_some() || node.as_list().is_some();
        if node.place.via.is_some() || !is_nested {
            return None;
        }
        if self.is_flow(node) {
            return Some(Patch::raw(node.span(), yaml));
        }

        let key = self.key()?.span;
        let colon_end = self.colon_end(key)?;
        let below = layout::next_line(self.text, colon_end);
        let starts_below_key =
            layout::is_rest_of_line_blank(self.text, colon_end) && below <= node.span().start();
        if !starts_below_key {
            return None;
        }

        // The new value goes after the colon, and the lines of the old one are removed.
        let column = layout::before(self.text, key.start()).len();
        let lines = layout::lines_below(self.text, below, node.span().end(), column);
        let value = Patch::edit(self.span(colon_end, colon_end), format!(" {yaml}"));
        let patch = value.and(Patch::edit(self.span(lines.start, lines.end), ""))?;
        Some(patch.changing(node.span()))
    }

    /// Moves the only entry of a mapping up one level with its comments, and writes `yaml` in place of the mapping.
    ///
    /// For example, `external:` with `name: x` below it becomes `external: true`, followed by `name: x`. Returns `None`
    /// if that can't be done safely, as when the mapping has other entries or the value has several lines.
    pub(crate) fn hoist(&self, yaml: &str) -> Option<Patch> {
        let parent = self.up()?;
        let key = self.key()?;
        if parent.node().as_map()?.entries.len() != 1 || !self.is_single() {
            return None;
        }

        // `external: {name: x}` is replaced as a whole, so give up if that would lose a comment between the braces.
        if self.is_in_flow() {
            let value = YamlFragment::Inline(self.as_written().to_owned());
            let collapsed = parent.collapse(yaml).filter(|_| !parent.as_written().contains('#'))?;
            return collapsed.and(parent.up()?.insert(&[&key.text], value)?);
        }

        let parent_key = parent.key()?.span;
        let colon_end = self.colon_end(parent_key)?;
        // The key must not exist one level up, and `yaml` needs the place after the parent's colon.
        let is_taken = parent.container()?.get(&key.text).is_some();
        if is_taken || !layout::is_rest_of_line_blank(self.text, colon_end) {
            return None;
        }

        let column = layout::before(self.text, parent_key.start()).len();
        let step = layout::before(self.text, key.span.start()).len().checked_sub(column)?;
        let below = layout::next_line(self.text, colon_end);
        let lines = layout::lines_below(self.text, below, self.written().end(), column);

        // Remove one level of indentation from the entry and its comments.
        let indent = " ".repeat(step);
        let moved = self.text.get(lines.clone())?.split_inclusive('\n');
        let moved: String = moved.map(|it| it.strip_prefix(&indent).unwrap_or(it)).collect();
        let value = Patch::edit(self.span(colon_end, colon_end), format!(" {yaml}"));
        let patch = value.and(Patch::edit(self.span(lines.start, lines.end), moved))?;
        Some(patch.changing(parent.node().span()).adding(parent.container_span(), &key.text))
    }

    /// Converts a mapping to the list of its keys, as `depends_on: {db: {condition: service_started}}` to
    /// `depends_on: [db]`.
    pub(crate) fn keys_to_list(&self) -> Option<Patch> {
        let node = self.node();
        let entries = own_entries(node);
        // All entries must be written here, and not come from an alias or a merge key (`<<`).
        if node.place.via.is_some()
            || entries.is_empty()
            || entries.len() != node.as_map()?.entries.len()
        {
            return None;
        }

        if self.is_flow(node) {
            let keys: Vec<_> = entries.iter().map(|it| self.bytes(it.key.span)).collect();
            return Some(Patch::raw(node.span(), format!("[{}]", keys.join(", "))));
        }

        let mut edits = Vec::new();
        for entry in entries {
            self.key_to_item(entry, &mut edits)?;
        }
        Some(Patch { edits, changes: Vec::new() }.changing(node.span()))
    }

    /// Adds the edits that turn one entry of a block mapping into a list item with just its key. For example,
    /// `db: {condition: service_started}` under `depends_on` becomes `- db`. Comments in the value stay below the item.
    ///
    /// Returns `None` if the entry's layout doesn't allow that. `edits` may then be incomplete, and must be discarded.
    fn key_to_item(&self, entry: &Entry, edits: &mut Vec<Edit>) -> Option<()> {
        let key = entry.key.span;
        let indent = layout::before(self.text, key.start());
        let colon_end = self.colon_end(key)?;
        // Only indentation may precede the key on its line.
        if !indent.chars().all(|c| c == ' ') {
            return None;
        }

        let mut replace = |start, end, text: &str| {
            edits.push(Edit { span: self.span(start, end), replacement: text.to_owned() });
        };
        replace(key.start(), key.start(), "- ");

        // The value must be entirely on the line of its key, or entirely below it.
        let end = written(&entry.node).end().max(colon_end);
        if end <= layout::line_end(self.text, key.end()) {
            replace(key.end(), end, "");
        } else if layout::is_rest_of_line_blank(self.text, colon_end) {
            let below = layout::next_line(self.text, key.end());
            let lines = layout::lines_below(self.text, below, end, indent.len());
            replace(key.end(), colon_end, "");
            replace(lines.start, lines.end, &self.only_comments(self.text.get(lines.clone())?));
        } else {
            return None;
        }
        Some(())
    }

    /// Returns the comments of some whole `lines`, each on a line of its own with the indentation that its line had.
    fn only_comments(&self, lines: &str) -> String {
        let line_break = layout::line_break(self.text);
        let mut kept = String::new();
        for comment in yaml::parse(SourceId::default(), lines).comments {
            let (indent, _) = layout::line(lines, layout::line_start(lines, comment.span.start()));
            kept.extend([&*" ".repeat(indent), lines[comment.span.range()].trim_end(), line_break]);
        }
        kept
    }

    /// Returns the offset after the colon of a key, if only spaces are between them.
    fn colon_end(&self, key: Span) -> Option<usize> {
        let rest = self.text.get(key.end()..)?.trim_start_matches(' ').strip_prefix(':')?;
        Some(self.text.len() - rest.len())
    }
}
