//! Helpers that find the lines, indentation and comments that an edit must preserve.

use std::ops::Range;

/// Returns the start of the line that contains offset `at`.
pub(super) fn line_start(text: &str, at: usize) -> usize {
    let before = text.get(..at).unwrap_or(text);
    let start = memchr::memrchr(b'\n', before.as_bytes()).map_or(0, |it| it + 1);
    // A byte order mark is not part of the first line.
    if start == 0 && text.starts_with('\u{feff}') { '\u{feff}'.len_utf8().min(at) } else { start }
}

/// Returns the end of the line that contains offset `at`, before its line break.
pub(super) fn line_end(text: &str, at: usize) -> usize {
    let rest = text.get(at..).unwrap_or_default().as_bytes();
    let end = at + memchr::memchr(b'\n', rest).unwrap_or(text.len() - at);
    if at < end && text[at..end].ends_with('\r') { end - 1 } else { end }
}

/// Returns the start of the line after offset `at`, or the end of `text` on the last line.
pub(super) fn next_line(text: &str, at: usize) -> usize {
    let rest = text.get(at..).unwrap_or_default().as_bytes();
    memchr::memchr(b'\n', rest).map_or(text.len(), |it| at + it + 1)
}

/// Returns the line break that the first line uses.
pub(super) fn line_break(text: &str) -> &'static str {
    let first = text.find('\n');
    if first.is_some_and(|it| text[..it].ends_with('\r')) { "\r\n" } else { "\n" }
}

/// Returns the indentation and the trimmed content of the line that begins at `start`.
pub(super) fn line(text: &str, start: usize) -> (usize, &str) {
    let whole = text.get(start..line_end(text, start)).unwrap_or_default();
    let content = whole.trim_start_matches(' ');
    (whole.len() - content.len(), content.trim_end())
}

/// Returns the text between the start of the line and offset `at`.
pub(super) fn before(text: &str, at: usize) -> &str {
    text.get(line_start(text, at)..at).unwrap_or_default()
}

/// Returns whether only whitespace or a comment follows offset `at` on its line.
pub(super) fn is_rest_of_line_blank(text: &str, at: usize) -> bool {
    let rest = text.get(at..line_end(text, at)).unwrap_or_default();
    let content = rest.trim_start();
    content.is_empty() || (content.starts_with('#') && content.len() < rest.len())
}

/// Returns the whole lines of the element at `start..end`, which begins in `column`.
///
/// The range includes comments directly above the element in the same column, and more deeply
/// indented comments below it. Commented-out YAML above the element is not included.
pub(super) fn whole_lines(text: &str, start: usize, end: usize, column: usize) -> Range<usize> {
    let mut first = line_start(text, start);
    while let Some(above) = above(text, first) {
        let (indent, content) = line(text, above);
        if indent != column || !content.starts_with('#') || is_commented_out_yaml(content) {
            break;
        }
        first = above;
    }
    lines_below(text, first, end, column)
}

/// Returns the range from `start` through the line that contains `end`, including any following
/// comments that are indented beyond `column`.
pub(super) fn lines_below(text: &str, start: usize, end: usize, column: usize) -> Range<usize> {
    let mut last = next_line(text, end);
    let mut at = last;
    while at < text.len() {
        let (indent, content) = line(text, at);
        if content.starts_with('#') && indent > column {
            last = next_line(text, at);
        } else if !content.is_empty() {
            break;
        }
        at = next_line(text, at);
    }
    start..last
}

/// Extends `lines` over the blank lines after them, if removing `lines` alone would leave a double
/// gap or a gap at the start of the file.
pub(super) fn with_gap(text: &str, lines: Range<usize>) -> Range<usize> {
    let opens = match above(text, lines.start) {
        None => true,
        Some(above) => matches!(line(text, above), (_, "" | "---")),
    };
    let mut end = lines.end;
    while opens && end < text.len() && matches!(line(text, end), (_, "")) {
        end = next_line(text, end);
    }
    lines.start..end
}

/// Returns the start of the line before the one that begins at `start`.
fn above(text: &str, start: usize) -> Option<usize> {
    let last = start.checked_sub(1)?;
    text.get(..last).map(|_| line_start(text, last)).filter(|it| *it < start)
}

/// Returns whether a comment looks like commented-out YAML, such as `# ports:` or `# - "80:80"`.
fn is_commented_out_yaml(comment: &str) -> bool {
    let content = comment.trim_start_matches('#').trim_start();
    let key = content.split([':', ' ']).next().unwrap_or_default();
    let rest = content.get(key.len()..).unwrap_or_default();
    let is_key = !key.is_empty() && (rest == ":" || rest.starts_with(": "));
    (is_key && !content.starts_with("swarm-plan:")) || content == "-" || content.starts_with("- ")
}
