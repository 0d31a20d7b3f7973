//! A formatter that changes only insignificant whitespace. The parsed values and all comments stay
//! the same.
//!
//! `line` and `block` describe the document as it is. `column` then decides the new indentation, and
//! `whitespace` tidies the space around lines and comments.

mod block;
mod column;
mod line;
mod whitespace;

use std::ops::Range;

use crate::source::SourceId;
use crate::yaml::format::line::{DocumentLine, lines};
use crate::yaml::outline::{OutlineExtent, YamlOutline};
use crate::yaml::{Document, parse};

/// Replaces the whitespace in a byte range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub range: Range<usize>,
    pub new: String,
}

/// Returns the changes that format the lines touched by `range`, sorted by position.
///
/// Formatting covers indentation, the space after `:`, `-`, `,` and `#`, trailing whitespace, empty
/// lines and the final line break. Returns no changes if the document has errors.
pub fn format(text: &str, range: Range<usize>) -> Vec<Change> {
    let (changes, is_same) = layout(text, range);
    if is_same { changes } else { Vec::new() }
}

/// Returns the whitespace edits that format the lines touched by the byte `range`, and whether the document has the
/// same values and comments after them. A document with errors gets no edits.
pub(super) fn layout(text: &str, range: Range<usize>) -> (Vec<Change>, bool) {
    let before = parse(SourceId::default(), text);
    if !before.errors.is_empty() {
        return (Vec::new(), true);
    }

    // A second document is not parsed, so changes to it could not be verified.
    let end = before.second_document.map_or(range.end, |it| it.start().min(range.end));
    let changes = changes(text, range.start.min(end)..end).unwrap_or_default();
    if changes.is_empty() {
        return (changes, true);
    }

    let new = apply(text, &changes);
    let after = parse(SourceId::default(), &new);
    let is_same = is_same(text, &before, &new, &after);
    (changes, is_same)
}

/// Applies sorted, non-overlapping `changes` to `text`.
pub fn apply(text: &str, changes: &[Change]) -> String {
    let mut found = String::with_capacity(text.len());
    let mut at = 0;
    for change in changes {
        found.push_str(text.get(at..change.range.start).unwrap_or_default());
        found.push_str(&change.new);
        at = change.range.end;
    }
    found.push_str(text.get(at..).unwrap_or_default());
    found
}

/// Returns the whitespace edits that format the lines touched by the byte `range`, sorted by position. Returns `None`
/// if the text can't be split into tokens, or has no such lines.
fn changes(text: &str, range: Range<usize>) -> Option<Vec<Change>> {
    let is_json = false;
    let YamlOutline { pieces, comments, failure: None, .. } =
        YamlOutline::of(text, OutlineExtent::Everything, is_json)
    else {
        return None;
    };

    let mut lines = lines(text);
    let line_of = |at: usize| lines.partition_point(|it| it.start <= at).saturating_sub(1);
    // The end of the range is exclusive, but an empty range still selects its line.
    let last = line_of(range.end.max(range.start + 1) - 1);
    let wanted = line_of(range.start)..last + 1;

    // First decide how far each line and comment moves. Then edit the selected lines.
    let mut changes = column::place(text, &mut lines, wanted.clone(), &pieces);
    whitespace::move_comments(&mut lines);
    let wanted: Vec<&DocumentLine> = lines.get(wanted)?.iter().collect();
    whitespace::tidy(text, &wanted, &mut changes);
    whitespace::add_space_after_hashes(text, &wanted, &comments, &mut changes);
    whitespace::end_with_one_break(text, &pieces, &wanted, &mut changes);

    // The steps above also propose edits for whitespace that is already right.
    changes.retain(|it| text.get(it.range.clone()) != Some(&it.new));
    changes.sort_by_key(|it| (it.range.start, it.range.end));
    Some(changes)
}

/// Whether two documents have the same values and comments.
fn is_same(old: &str, before: &Document, new: &str, after: &Document) -> bool {
    let comments = |text: &str, it: &Document| -> Vec<(bool, String)> {
        let content = |comment: &crate::yaml::Comment| {
            let text = text.get(comment.span.range()).unwrap_or_default();
            (comment.own_line, text.trim_start_matches('#').trim().to_owned())
        };
        it.comments.iter().map(content).collect()
    };
    after.errors.is_empty()
        && before.root == after.root
        && before.anchors.len() == after.anchors.len()
        && comments(old, before) == comments(new, after)
}
