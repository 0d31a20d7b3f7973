//! Prepares source lines for display: cuts them to a width, escapes control characters and masks
//! secrets.

use std::ops::Range;

use swarm_plan_core::source::{Source, Span};
use swarm_plan_lint::masking::escape;
use swarm_plan_lint::masking::mask::stream;
use unicode_width::UnicodeWidthChar;

/// A source line that is ready to be printed.
#[derive(Debug)]
pub(super) struct ExcerptLine {
    /// The line number, counted from one.
    pub number: usize,
    pub text: String,
    /// The spans on this line, sorted by index: the caller's index of each, and its byte range in
    /// `text`.
    pub places: Vec<(usize, Range<usize>)>,
}

/// A span in bytes of the source, cut off at the end of its first line.
struct LineSpan {
    index: usize,
    line: usize,
    range: Range<usize>,
}

/// Returns the source lines that a finding quotes: those on which its spans start, in order, at most `max_width`
/// columns wide, and with stars in place of the `hidden` secrets.
///
/// Each of the `places` has an index, by which the caller finds its label again. All spans must be in `source`, and
/// `hidden` must be sorted.
pub(super) fn lines(
    source: &Source,
    places: &[(usize, Span)],
    hidden: &[Span],
    max_width: usize,
) -> Vec<ExcerptLine> {
    let line_spans = places.iter().map(|(index, span)| {
        let line = source.line_of(span.start());
        let range = source.line_range(line);
        // Cut the span off at the end of its first line, on character boundaries.
        let start = source.text.floor_char_boundary(span.start().clamp(range.start, range.end));
        let end = source.text.floor_char_boundary(span.end().clamp(start, range.end));
        LineSpan { index: *index, line, range: start..end }
    });
    let mut line_spans: Vec<_> = line_spans.collect();
    line_spans.sort_by_key(|it| (it.line, it.index));

    // A file outside the repository must not be printed, so all of it counts as hidden.
    let mut whole_file = None;
    if let Some((_, span)) = places.first()
        && stream::is_outside(&source.text)
    {
        // Record that something was left out of the output.
        stream::note_hidden();
        whole_file = Some(Span::new(span.source, 0, source.text.len()));
    }
    let hidden = if whole_file.is_some() { whole_file.as_slice() } else { hidden };

    let by_line = line_spans.chunk_by(|one, other| one.line == other.line);
    by_line.map(|it| line(source, it, hidden, max_width)).collect()
}

/// Returns those of the sorted `spans` that overlap a `range`.
fn overlapping<'a>(spans: &'a [Span], range: &Range<usize>) -> &'a [Span] {
    let from_first = &spans[spans.partition_point(|span| span.end() <= range.start)..];
    &from_first[..from_first.partition_point(|span| span.start() < range.end)]
}

/// Prepares one source line for printing: cuts it to `max_width` around the first of its `spans`, and puts stars for
/// the `hidden` secrets.
///
/// Cutting, and escaping tabs and control characters, move the text. The result therefore has the new range of each
/// span, for its underline.
fn line(source: &Source, spans: &[LineSpan], hidden: &[Span], max_width: usize) -> ExcerptLine {
    let whole = source.line_range(spans[0].line);
    let cut = window(&source.text, &whole, spans[0].range.start, max_width);
    let hidden = overlapping(hidden, &cut);

    let mut text = String::new();
    if cut.start > whole.start {
        text.push('…');
    }
    // Maps the byte offset of each character in the source to its offset in `text`.
    let mut offsets: Vec<(usize, usize)> = vec![(cut.start, text.len())];
    for (at, c) in source.text[cut.clone()].char_indices() {
        let at = cut.start + at;
        let is_hidden = hidden.iter().any(|it| it.range().contains(&at));
        push(&mut text, if is_hidden { '*' } else { c });
        offsets.push((at + c.len_utf8(), text.len()));
    }
    if cut.end < whole.end {
        text.push('…');
    }

    let offset = |at: usize| {
        let next = offsets.partition_point(|(in_source, _)| *in_source <= at);
        let (_, in_text) = offsets[next.saturating_sub(1)];
        in_text
    };
    let places = spans.iter().map(|it| (it.index, offset(it.range.start)..offset(it.range.end)));
    ExcerptLine { number: spans[0].line + 1, places: places.collect(), text }
}

/// Returns the byte range to show of a line: all of it if it fits, otherwise the part around `at`.
fn window(text: &str, line: &Range<usize>, at: usize, most: usize) -> Range<usize> {
    let (fitting_bytes, _) = fitting(text[line.clone()].chars(), most);
    if fitting_bytes == line.len() {
        return line.clone();
    }

    // Reserve a column for `…` at each end.
    let room = most.saturating_sub(2);
    let before = &text[line.start..at];
    let after = &text[at..line.end];
    let (_, used) = fitting(after.chars(), room - room / 3);
    let (back, used) = fitting(before.chars().rev(), room - used);
    let (on, _) = fitting(after.chars(), room - used);
    at - back..at + on
}

/// Returns the length in bytes and the width of the longest prefix that fits in `most` columns.
fn fitting(chars: impl Iterator<Item = char>, most: usize) -> (usize, usize) {
    let mut bytes = 0;
    let mut columns = 0;
    let mut shown = String::new();
    for c in chars {
        shown.clear();
        let width = push(&mut shown, c);
        if columns + width > most {
            break;
        }
        bytes += c.len_utf8();
        columns += width;
    }
    (bytes, columns)
}

/// Appends a character, with tabs expanded and control characters escaped. Returns its width in
/// columns.
fn push(text: &mut String, c: char) -> usize {
    if c == '\t' {
        text.push_str("    ");
        return 4;
    }
    let before = text.len();
    escape::push(text, c);
    let length = text.len() - before;
    if length == c.len_utf8() { c.width().unwrap_or(0) } else { length }
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::source::{Sources, Span};

    use super::lines;

    /// Returns the displayed line and its underlined part.
    fn shown(text: &str, word: &str, most: usize) -> (String, String) {
        let mut sources = Sources::default();
        let id = sources.add("stack.yml", text);
        let at = text.find(word).expect("the word stands in the text");
        let place = Span::new(id, at, at + word.len());
        let line = lines(sources.get(id), &[(0, place)], &[], most).remove(0);
        let under = line.text[line.places[0].1.clone()].to_owned();
        (line.text, under)
    }

    #[test]
    fn long_line_is_cut_around_the_span() {
        let long = format!("{} here {}", "x".repeat(100), "y".repeat(100));
        let (text, under) = shown(&long, "here", 40);
        assert_eq!(under, "here");
        assert!(text.starts_with('…') && text.ends_with('…'), "{text}");
        assert_eq!(text.chars().count(), 40);
        let (text, _) = shown(&long, "x", 40);
        assert_eq!((text.chars().count(), text.starts_with("xx")), (39, true));
        assert_eq!(shown("a: b", "b", 40).0, "a: b");
    }
}
