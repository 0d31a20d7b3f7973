//! Normalizes the whitespace around lines and comments.

use crate::yaml::format::Change;
use crate::yaml::format::line::{DocumentLine, LineRole};
use crate::yaml::piece::{CommentRange, ScalarStyle, YamlPiece, YamlPieceKind};

/// The number of preceding lines to search for the line to which a comment belongs.
const MAX_LINES_ABOVE: usize = 200;

/// Moves each comment with its line: the next content line if it has the same indentation, and
/// otherwise a preceding one.
pub(super) fn move_comments(lines: &mut [DocumentLine]) {
    let mut below = None;
    for at in (0..lines.len()).rev() {
        match lines[at].role {
            LineRole::Content => below = Some(at),
            LineRole::Comment => lines[at].shift = comment_shift(lines, at, below),
            LineRole::Blank | LineRole::Inner => {}
        }
    }
}

/// Returns the shift of the line to which the comment on line `at` belongs.
fn comment_shift(lines: &[DocumentLine], at: usize, below: Option<usize>) -> isize {
    let column = lines[at].indent;
    let below = below.and_then(|it| lines.get(it)).filter(|it| it.indent == column);
    let above = lines[..at].iter().rev().take(MAX_LINES_ABOVE);
    let mut above = above.filter(|it| it.role == LineRole::Content);
    let nearest = above.clone().next();
    let same_column = || above.find(|it| it.indent <= column).filter(|it| it.indent == column);
    below.or_else(same_column).or(nearest).map_or(0, |it| it.shift)
}

/// Adds the edits that move each line by its `shift`, remove trailing whitespace, and collapse runs of empty lines.
pub(super) fn tidy(text: &str, lines: &[&DocumentLine], changes: &mut Vec<Change>) {
    for line in lines {
        let content = text.get(line.start..line.end).unwrap_or_default();
        let is_blank = content.trim_end_matches([' ', '\t']).is_empty();
        let (must_move, old) = if line.role == LineRole::Inner {
            // The line continues a scalar, such as a `|` block. Its whitespace can be part of the value, so it moves
            // even if it has nothing else, and only its spaces count as indentation.
            (!content.is_empty(), content.len() - content.trim_start_matches(' ').len())
        } else {
            (!is_blank, line.indent)
        };
        if line.shift != 0 && must_move {
            let new = old.saturating_add_signed(line.shift);
            changes.push(Change { range: line.start..line.start + old, new: " ".repeat(new) });
        }

        // `is_open` means that the end of the line is inside a scalar. Blank lines are handled below.
        if !line.is_open && !is_blank {
            let end = line.start + content.trim_end_matches([' ', '\t']).len();
            changes.push(Change { range: end..line.end, new: String::new() });
        }
    }

    collapse_empty_lines(text, lines, changes);
}

/// Keeps only the first of a run of empty lines, and none at the start of the file.
fn collapse_empty_lines(text: &str, lines: &[&DocumentLine], changes: &mut Vec<Change>) {
    let first = lines.first().map_or(0, |it| it.start);
    let mut follows_text = !text[..first].trim_start_matches('\u{feff}').is_empty();
    for line in lines {
        let is_blank = line.role == LineRole::Blank;
        if is_blank {
            let end = if follows_text { line.end } else { line.next };
            changes.push(Change { range: line.start..end, new: String::new() });
        }
        follows_text = !is_blank;
    }
}

/// Turns `#note` into `# note` on the given `lines`. `comments` has all comments of the document, sorted by position.
///
/// Consecutive comment lines are changed together or not at all, because they may be commented-out YAML.
pub(super) fn add_space_after_hashes(
    text: &str,
    lines: &[&DocumentLine],
    comments: &[CommentRange],
    changes: &mut Vec<Change>,
) {
    let comment_start = |line: &DocumentLine| {
        let from = comments.partition_point(|it| (it.start as usize) < line.start);
        comments.get(from).filter(|it| it.start as usize <= line.end).map(|it| it.start as usize)
    };
    // Only a word needs the space. `#!` and a rule such as `#----` stay as they are.
    let lacks_space = |at: usize| {
        let rest = text.get(at + 1..).unwrap_or_default();
        rest.starts_with(|c: char| c.is_alphanumeric())
    };
    let is_comment = |it: &DocumentLine| it.role == LineRole::Comment;

    for block in lines.chunk_by(|a, b| is_comment(a) && is_comment(b)) {
        let places: Vec<usize> = block.iter().filter_map(|it| comment_start(it)).collect();
        if places.iter().all(|it| lacks_space(*it)) {
            let behind = places.iter().map(|it| it + 1);
            changes.extend(behind.map(|it| Change { range: it..it, new: " ".to_owned() }));
        }
    }
}

/// Adds a missing final line break and removes the blank lines at the end, if the selected `lines` include the last one
/// of the file. `pieces` are the tokens of the file.
pub(super) fn end_with_one_break(
    text: &str,
    pieces: &[YamlPiece],
    lines: &[&DocumentLine],
    changes: &mut Vec<Change>,
) {
    let Some(last) = lines.last().filter(|it| it.next == text.len()) else { return };
    let last_token = pieces.iter().rfind(|it| it.is_written());
    let is_block_scalar = |it: &YamlPiece| {
        matches!(it.kind, YamlPieceKind::Scalar(ScalarStyle::Literal | ScalarStyle::Folded))
    };
    // If the last line continues a `|` or `>` scalar, a new line break could become part of its value.
    let ends_in_scalar = last.role == LineRole::Inner && last_token.is_some_and(is_block_scalar);
    let lacks_break = last.end == last.next;
    if lacks_break && !ends_in_scalar && last.role != LineRole::Blank {
        let new = if text.contains("\r\n") { "\r\n" } else { "\n" };
        changes.push(Change { range: text.len()..text.len(), new: new.to_owned() });
    }

    // Remove all blank lines at the end. Other edits of them are dropped, because edits must not overlap.
    let blank = lines.iter().rev().take_while(|it| it.role == LineRole::Blank).last();
    if let Some(first) = blank {
        changes.retain(|it| it.range.start < first.start);
        changes.push(Change { range: first.start..text.len(), new: String::new() });
    }
}
