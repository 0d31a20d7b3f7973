//! One round of edits that bring a YAML text closer to a tree.
//!
//! Block collections are edited child by child. Anything else that differs is written anew, and the
//! comments in it are kept above it.

use std::ops::Range;

use swarm_plan_core::yaml::{Anchor, Document, Entry, Node, Value};

use crate::deploy_tools::compose::convert::text::emit::YamlEmitter;
use crate::deploy_tools::tree;

/// Returns whether a node of the text has the wanted value, and only keys that Docker accepts.
pub(super) fn is_same(old: &Node, new: &Node) -> bool {
    old == new && has_text_keys(old)
}

fn has_text_keys(node: &Node) -> bool {
    tree::entries(node).iter().all(|it| it.key.is_text && has_text_keys(&it.node))
}

/// The lines of a child of a block collection, without the comments and blank lines after it.
type Lines = Range<usize>;

/// A key that is written in a block mapping.
struct Child<'n> {
    /// `None` for a merge key.
    entry: Option<&'n Entry>,
    lines: Lines,
}

pub(super) struct YamlEditor<'a> {
    /// It has only `\n` as line breaks, and ends with one.
    text: &'a str,
    document: &'a Document,
    emitter: &'a YamlEmitter<'a>,
    left_out: &'a [&'a str],
    /// The offsets of the aliases that must be replaced with their values.
    inlined: Vec<usize>,
    edits: Vec<(Range<usize>, String)>,
    /// The offsets of the aliases whose anchors the edits remove.
    orphans: Vec<usize>,
    /// Whether the value of an anchor has changed, so that the rest of the tree is out of date.
    is_over: bool,
}

impl<'a> YamlEditor<'a> {
    pub(super) fn new(
        text: &'a str,
        document: &'a Document,
        emitter: &'a YamlEmitter<'a>,
        left_out: &'a [&'a str],
        inlined: Vec<usize>,
    ) -> Self {
        let edits = Vec::new();
        let orphans = Vec::new();
        Self { text, document, emitter, left_out, inlined, edits, orphans, is_over: false }
    }

    /// Returns the new text, and the aliases that lose their anchor in it. Fails unless the root is a block.
    pub(super) fn run(mut self, root: &Node) -> Option<(String, Vec<usize>)> {
        self.edit_mapping(&self.document.root, root, &(0..self.text.len()), &[])?;
        self.edits.sort_by_key(|(range, _)| range.start);

        let mut text = String::new();
        let mut done = 0;
        for (range, replacement) in &self.edits {
            text.extend([self.text.get(done..range.start)?, replacement]);
            done = range.end;
        }
        Some((text + &self.text[done..], self.orphans))
    }

    /// Queues the text edits that turn the block mapping `old`, which is written in the byte range `region`, into
    /// `new`. Editing key by key keeps the user's comments and layout. Returns `None` if the layout does not allow
    /// that.
    ///
    /// `path` has the keys that lead to the mapping. A *merge key* is a line such as `<<: *defaults`, through which the
    /// mapping inherits entries.
    fn edit_mapping(
        &mut self,
        old: &Node,
        new: &Node,
        region: &Lines,
        path: &[&str],
    ) -> Option<()> {
        // A key with `via` comes from a merge key or an alias, and is not written here.
        let written: Vec<&Entry> =
            tree::entries(old).iter().filter(|it| it.key.via.is_none()).collect();
        let first = written.first().map_or(old.span(), |it| it.key.span).start();
        let column = first - self.line_start(first);
        let children = self.children(&written, column, region)?;
        let end = children.last()?.lines.end;

        // An inherited entry can be overridden here, but it can't be removed, and a key such as `8080` can't get the
        // quotes that Docker needs.
        let mut inherited = tree::entries(old).iter().filter(|it| it.key.via.is_some());
        let can_inherit_all = inherited.all(|it| it.key.is_text && new.get(&it.key.text).is_some());
        // A child without an entry is a merge key. `has_inlined` says that its anchor is about to be removed.
        let loses_anchor =
            children.iter().any(|it| it.entry.is_none() && self.has_inlined(&it.lines));
        let is_merge_kept = can_inherit_all && !loses_anchor;

        for Child { entry, lines } in &children {
            match entry {
                // An edit may have changed the value of an anchor, which makes the parsed tree out of date. The rest
                // must wait until the text is parsed again.
                _ if self.is_over => return Some(()),
                Some(entry) => self.entry(entry, new.get(&entry.key.text), lines, path),
                None if is_merge_kept => {}
                None => self.replace(lines, "", None),
            }
        }

        // Append the new keys, unless the merge key brings them in with the right value.
        let is_unwritten = |entry: &&Entry| written.iter().all(|it| it.key.text != entry.key.text);
        for entry in tree::entries(new).iter().filter(is_unwritten) {
            let is_merged = is_merge_kept
                && old.get(&entry.key.text).is_some_and(|it| is_same(it, &entry.node));
            if !is_merged && !self.is_over {
                // Sections and services are separated by blank lines.
                let gap = if matches!(path, [] | ["services"]) { "\n" } else { "" };
                let lines = self.emitter.entry(&entry.key.text, "", &entry.node, column);
                self.edits.push((end..end, format!("{gap}{lines}")));
            }
        }
        Some(())
    }

    /// Splits the block mapping in the byte range `region` into the lines of each key. `own` has the entries that are
    /// written there. A merge key, `<<`, becomes a child without an entry.
    ///
    /// Returns `None` unless each key starts a line at `column`, because only then can it be edited by whole lines.
    fn children<'n>(
        &self,
        own: &[&'n Entry],
        column: usize,
        region: &Lines,
    ) -> Option<Vec<Child<'n>>> {
        let mut keys: Vec<_> = own.iter().map(|it| (it.key.span.start(), Some(*it))).collect();
        keys.extend(
            self.lines_with(region, column, "<<").into_iter().map(|it| (it + column, None)),
        );
        keys.sort_by_key(|(start, _)| *start);
        // An ordinary key that starts with `<<` was found twice, and keeps its entry.
        keys.dedup_by_key(|(start, _)| *start);

        let indent = " ".repeat(column);
        if keys.iter().any(|&(start, _)| self.text[self.line_start(start)..start] != indent) {
            return None;
        }

        let lines = self.split(keys.iter().map(|(start, _)| start - column).collect(), region);
        Some(
            keys.into_iter().zip(lines).map(|((_, entry), lines)| Child { entry, lines }).collect(),
        )
    }

    /// Queues the text edits that give the entry `old` its `new` value, or remove it. `lines` is its byte range, and
    /// `parent` the path of its mapping.
    fn entry(&mut self, old: &Entry, new: Option<&Node>, lines: &Lines, parent: &[&str]) {
        match new {
            // An equal entry stays, unless its key or a nested one needs quotes, as `8080` does, or it has an alias
            // that is about to lose its anchor, and must be replaced by its value (`inlined`).
            Some(new) if old.key.is_text && is_same(&old.node, new) && !self.has_inlined(lines) => {
                return;
            }
            Some(new) => {
                if self.edit_value(old, new, lines, parent).is_none() {
                    self.rewrite_entry(old, new, lines);
                }
            }
            None => self.remove_entry(&old.key.text, lines, parent),
        }

        // While aliases are being replaced by their values, no value changes.
        let changes_values = self.inlined.is_empty();
        // A new value under an anchor also changes its aliases, so editing stops until the text is parsed again.
        self.is_over |= changes_values && self.anchors_in(lines).any(|it| !it.uses.is_empty());
    }

    /// Queues the text edits that give the entry `old` the value `new`, keeping the comments and layout inside it.
    /// `lines` is the byte range of the entry, and `parent` the path of its mapping.
    ///
    /// Returns `None` if the caller must write the whole entry anew instead, as for `[a, b]` or an alias.
    fn edit_value(
        &mut self,
        old: &Entry,
        new: &Node,
        lines: &Lines,
        parent: &[&str],
    ) -> Option<()> {
        // A key such as `8080` needs quotes, so it must be written anew.
        if !old.key.is_text {
            return None;
        }

        let body = self.next_line(lines.start)..lines.end;
        let start = old.node.span().start();
        // Only a collection that is written on the lines below its key can be edited child by child. `via` marks an
        // alias.
        let is_block = old.node.place.via.is_none()
            && body.contains(&start)
            && !self.text[start..].starts_with(['[', '{']);

        match (&old.node.value, &new.value) {
            (Value::Map(_), Value::Map(map)) if is_block && !map.is_empty() => self.edit_mapping(
                &old.node,
                new,
                &body,
                &[parent, &[old.key.text.as_str()]].concat(),
            ),
            (Value::List(old), Value::List(new)) if is_block && !new.is_empty() => {
                self.edit_list(old, new, &body)
            }
            _ => self.scalar(&old.node, new),
        }
    }

    /// Writes an entry anew, with the anchor that it had.
    fn rewrite_entry(&mut self, old: &Entry, new: &Node, lines: &Lines) {
        let head = old.key.span.end()..old.node.span().start().min(self.next_line(lines.start));
        let anchor = self.document.anchors.iter().find(|it| head.contains(&it.span.start()));
        let name = anchor.map_or_default(|it| format!(" &{}", it.name));

        let text =
            self.emitter.entry(&old.key.text, &name, new, old.key.span.start() - lines.start);
        self.replace(lines, &text, anchor);
    }

    /// Removes an entry. Its comments stay, unless it is a service that is left out.
    fn remove_entry(&mut self, key: &str, lines: &Lines, parent: &[&str]) {
        self.replace(lines, "", None);
        let Some((range, comments)) = self.edits.last_mut() else { return };
        if parent == ["services"] && self.left_out.contains(&key) {
            comments.clear();
        }

        // A section or an object between blank lines takes one of them along.
        let has_gap_above = lines.start == 0 || self.text[..lines.start].ends_with("\n\n");
        let has_gap_below = self.text[range.end..].starts_with('\n');
        if comments.is_empty() && parent.len() < 2 && has_gap_above && has_gap_below {
            range.start = range.start.saturating_sub(1);
            range.end += usize::from(lines.start == 0);
        }
    }

    /// Queues the text edits that turn the block list `old`, which is written in the byte range `region`, into `new`.
    /// Unchanged items keep their text and comments. Returns `None` unless each item starts a line with `-` in the same
    /// column.
    ///
    /// `new` shrinks as its items are placed, and what remains is appended.
    fn edit_list(&mut self, old: &[Node], mut new: &[Node], region: &Lines) -> Option<()> {
        let first =
            self.text[region.clone()].lines().find(|it| it.trim_start().starts_with('-'))?;
        let column = first.len() - first.trim_start().len();
        let children = self.split(self.lines_with(region, column, "-"), region);
        if children.len() != old.len() {
            return None;
        }
        let end = children.last()?.end;

        let emitter = self.emitter;
        let emit_items =
            |items: &[Node]| items.iter().map(|it| emitter.item(it, column)).collect::<String>();
        for (index, (item, lines)) in old.iter().zip(&children).enumerate() {
            // An item with an alias that must be written out (`has_inlined`) cannot stay.
            if let Some(new_index) =
                new.iter().position(|it| it == item && !self.has_inlined(lines))
            {
                // The item stays, after the new ones that come before it.
                self.edits.push((lines.start..lines.start, emit_items(&new[..new_index])));
                new = &new[new_index + 1..];
            } else if let Some(next) = new.first().filter(|it| !old[index + 1..].contains(it)) {
                // The next wanted item is none of the later ones, so it takes this place.
                if self.scalar(item, next).is_none() {
                    self.replace(lines, &emit_items(&new[..1]), None);
                }
                new = &new[1..];
            } else {
                self.replace(lines, "", None);
            }
        }

        self.edits.push((end..end, emit_items(new)));
        Some(())
    }

    /// Replaces a scalar on one line with another.
    fn scalar(&mut self, old: &Node, new: &Node) -> Option<()> {
        let is_scalar =
            |it: &Node| !matches!(it.value, Value::List(_) | Value::Map(_) | Value::Null);
        let written = self.text.get(old.span().range())?;
        let is_simple =
            old.place.via.is_none() && !written.contains('\n') && !written.starts_with(['|', '>']);
        (is_simple && is_scalar(old) && is_scalar(new)).then(|| {
            self.edits.push((old.span().range(), self.emitter.line(new, false)));
        })
    }

    /// Queues an edit that replaces the byte range `lines` with `text`. Their comments move above the new text. `kept`
    /// is an anchor that the new text has too.
    fn replace(&mut self, lines: &Lines, text: &str, kept: Option<&Anchor>) {
        // Aliases outside these lines lose their anchor. Record them, so that their values are written out first.
        let removed =
            self.anchors_in(lines).filter(|it| kept.is_none_or(|kept| kept.span != it.span));
        let uses: Vec<_> = removed
            .flat_map(|it| &it.uses)
            .map(|it| it.start())
            .filter(|it| !lines.contains(it))
            .collect();
        self.orphans.extend(uses);

        let head = &self.text[lines.clone()];
        let indent = &head[..head.len() - head.trim_start_matches(' ').len()];
        let comments = self.document.comments.iter().filter(|it| lines.contains(&it.span.start()));
        let comments: String =
            comments.flat_map(|it| [indent, &self.text[it.span.range()], "\n"]).collect();
        self.edits.push((lines.clone(), comments + text));
    }

    fn anchors_in(&self, lines: &Lines) -> impl Iterator<Item = &'a Anchor> + use<'a> {
        let lines = lines.clone();
        self.document.anchors.iter().filter(move |it| lines.contains(&it.span.start()))
    }

    fn has_inlined(&self, lines: &Lines) -> bool {
        self.inlined.iter().any(|it| lines.contains(it))
    }

    /// Returns the starts of the lines that have `mark` after `column` spaces.
    fn lines_with(&self, region: &Lines, column: usize, mark: &str) -> Vec<usize> {
        let prefix = " ".repeat(column) + mark;
        let mut at = region.start;
        let mut starts = Vec::new();
        for line in self.text[region.clone()].split_inclusive('\n') {
            if line.starts_with(&prefix) {
                starts.push(at);
            }
            at += line.len();
        }
        starts
    }

    /// Returns the byte range of each child of a block collection in `region`, given the offsets at which they start. A
    /// range leaves out the comments and blank lines at its end, so that an edit of the child keeps them.
    fn split(&self, mut starts: Vec<usize>, region: &Lines) -> Vec<Lines> {
        starts.push(region.end);
        let comments = &self.document.comments;
        let trimmed = |pair: &[usize]| {
            let mut end = pair[1];
            while end > pair[0] {
                let start = self.line_start(end - 1);
                let content = self.text[start..end].trim_start();
                let is_comment = comments
                    .binary_search_by_key(&(end - content.len()), |it| it.span.start())
                    .is_ok();
                if !content.is_empty() && !is_comment {
                    break;
                }
                end = start;
            }
            pair[0]..end
        };
        starts.windows(2).map(trimmed).collect()
    }

    fn line_start(&self, at: usize) -> usize {
        self.text[..at].rfind('\n').map_or(0, |it| it + 1)
    }

    fn next_line(&self, at: usize) -> usize {
        self.text[at..].find('\n').map_or(self.text.len(), |it| at + it + 1)
    }
}
