//! Builds the fix that combines two merge keys in one mapping.

use std::ops::Range;

use swarm_plan_core::source::Span;

use crate::rules::framework::edit::Patch;

/// Returns a patch that combines the merge keys at `first` and `again`, so that `<<: *a` and `<<: *b` become
/// `<<: [*b, *a]`.
///
/// Clients that accept two merge keys let the later one win. In a list the earlier alias wins, so the order is
/// reversed.
pub(super) fn join(text: &str, first: Span, again: Span) -> Option<Patch> {
    // Returns the range of a key's line, with its line break, if only indentation precedes the key.
    let line = |span: Span| {
        let start = text.get(..span.start())?.rfind('\n').map_or(0, |it| it + 1);
        let end = text.get(span.end()..)?.find('\n').map_or(text.len(), |it| span.end() + it + 1);
        text.get(start..span.start())?.chars().all(|c| c == ' ').then_some(start..end)
    };

    let second_line = line(again)?;
    let (second_place, second_aliases) = aliases(text, again, second_line.end)?;
    let (first_place, first_aliases) = aliases(text, first, line(first)?.end)?;

    let list = Patch::raw(
        Span::new(first.source, first_place.start, first_place.end),
        format!("[{second_aliases}, {first_aliases}]"),
    );
    // A comment after the second key keeps its line.
    let comment = text.get(second_place.end..second_line.end)?.find('#');
    let removed = comment.map_or(second_line, |at| again.start()..second_place.end + at);
    list.and(Patch::raw(Span::new(again.source, removed.start, removed.end), ""))
}

/// Whether only blank lines and comments separate two merge keys.
pub(super) fn are_adjacent(text: &str, first: Span, again: Span) -> bool {
    let between = text.get(first.end()..again.start()).unwrap_or_default();
    between.lines().skip(1).map(str::trim).all(|it| it.is_empty() || it.starts_with('#'))
}

/// Returns the range and text of the aliases after a merge key, or `None` if the value is anything
/// but aliases on that line.
fn aliases(text: &str, key: Span, line_end: usize) -> Option<(Range<usize>, &str)> {
    let rest = text.get(key.end()..line_end)?;
    let value = rest.strip_prefix(':')?.split(" #").next()?.trim();
    let start = key.end() + rest.find(value)?;

    let list = value.strip_circumfix('[', ']').unwrap_or(value).trim();
    let is_alias = |it: &str| it.trim().starts_with('*') && !it.contains([' ', '{', '#']);
    let known = list.split(',').map(str::trim).all(is_alias);
    known.then_some((start..start + value.len(), list))
}
