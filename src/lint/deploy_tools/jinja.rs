//! Finds the statements of a Jinja template, so that the rest of the file can be checked without rendering it.

use std::ops::Range;

/// The words that start a statement, with or without `end`. The log format `%{%Y}t` has none of them.
const KEYWORDS: [&str; 18] = [
    "block", "break", "call", "continue", "do", "elif", "else", "extends", "filter", "for", "from",
    "if", "import", "include", "macro", "raw", "set", "with",
];

/// A statement such as `{% if debug %}`, or a comment.
struct Tag<'t> {
    range: Range<usize>,
    /// The first word of a statement. It is empty for a comment.
    keyword: &'t str,
}

/// Returns the parts of a template that can't be read as YAML: statements, comments, macros, and all branches of a
/// condition but the first. Only one branch reaches Docker, so reading them all would show conflicts that don't exist.
pub fn unread_parts(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut tags = tags(text).into_iter().peekable();
    while let Some(first) = tags.next() {
        let Range { start, mut end } = first.range;
        let before = text[..start].trim_end_matches([' ', '\t', '\u{feff}']);
        let starts_line = before.is_empty() || before.ends_with('\n');
        // Skip a later branch or a macro up to its end tag. Tags inside a value are handled below.
        if starts_line && matches!(first.keyword, "elif" | "else" | "macro") {
            end = end_of_block(&mut tags).unwrap_or(end);
        }

        // `replicas: {% if large %}6{% else %}1{% endif %}` has one unknown value.
        let line_end = end + text[end..].lines().next().unwrap_or_default().trim_end().len();
        while let Some(next) = tags.next_if(|it| it.range.start < line_end) {
            end = next.range.end;
        }
        // A tag that starts its line takes the rest of that line with it. After a key, only the text from the first tag
        // to the last is skipped.
        parts.push(&text[start..if starts_line { end.max(line_end) } else { end }]);
    }
    parts
}

/// Whether a Jinja template has statements, and none of them seems to add or remove a key or a list item. That is
/// assumed for `raw`, and for an `if` or `for` that starts in a value and ends on the same line, as in
/// `replicas: {% if large %}6{% else %}1{% endif %}`.
pub fn is_structure_fixed(text: &str) -> bool {
    let mut statements = tags(text);
    // A tag without a keyword is a comment.
    statements.retain(|it| !it.keyword.is_empty());

    let mut open_blocks = 0_usize;
    let mut previous_line_start = 0;
    for tag in statements.iter().filter(|it| !matches!(it.keyword, "raw" | "endraw")) {
        let start = text[..tag.range.start].rfind('\n').map_or(0, |it| it + 1);
        let before = &text[start..tag.range.start];
        let is_in_value = before.contains(": ") || before.trim_start().starts_with("- ");
        let block_spans_lines = open_blocks > 0 && start != previous_line_start;
        if !is_in_value || block_spans_lines {
            return false;
        }

        previous_line_start = start;
        match tag.keyword {
            "if" | "for" => open_blocks += 1,
            "endif" | "endfor" => open_blocks = open_blocks.saturating_sub(1),
            "elif" | "else" => {}
            // Other statements are not followed. Some, such as `include`, could print anything.
            _ => return false,
        }
    }
    !statements.is_empty()
}

/// Returns the lines from the first statement to the last, in which the effect of an edit depends on the rendering.
pub fn controlled_lines(text: &str) -> Vec<&str> {
    let mut statements = tags(text);
    statements.retain(|it| !it.keyword.is_empty());
    let Some((first, last)) = statements.first().zip(statements.last()) else { return Vec::new() };
    text[first.range.start..last.range.end].lines().collect()
}

/// Skips to the tag that closes the current block, and returns the offset after it.
fn end_of_block<'t>(tags: &mut impl Iterator<Item = Tag<'t>>) -> Option<usize> {
    let mut depth = 0;
    for tag in tags {
        match tag.keyword {
            "if" | "for" | "macro" => depth += 1,
            "endif" | "endfor" | "endmacro" if depth == 0 => return Some(tag.range.end),
            "endif" | "endfor" | "endmacro" => depth -= 1,
            _ => {}
        }
    }
    None
}

/// Finds the statements (`{% … %}`) and comments (`{# … #}`) of a Jinja template, in order. A comment has an empty
/// keyword. The search ends at a tag that is never closed.
fn tags(text: &str) -> Vec<Tag<'_>> {
    let mut tags: Vec<Tag> = Vec::new();
    for (start, _) in text.match_indices('{') {
        // A brace inside the previous tag starts no new one.
        if tags.last().is_some_and(|it| start < it.range.end) {
            continue;
        }

        let rest = &text[start..];
        let (keyword, closer) = match keyword(rest) {
            Some(keyword) => (keyword, "%}"),
            // `${#list}` is shell syntax, not the start of a comment.
            None if rest.starts_with("{#") && !text[..start].ends_with('$') => ("", "#}"),
            None => continue,
        };
        let Some(length) = rest.find(closer) else { break };
        tags.push(Tag { range: start..start + length + closer.len(), keyword });
    }
    tags
}

/// Returns the keyword of the statement at the start of `text`.
fn keyword(text: &str) -> Option<&str> {
    let inside = text.strip_prefix("{%")?.trim_start_matches(['-', '+']).trim_start();
    let word = inside.split(|it: char| !it.is_ascii_lowercase()).next()?;
    KEYWORDS.contains(&word.trim_prefix("end")).then_some(word)
}
