//! Finds the cursor's context in a YAML document.
//!
//! This uses the indentation of the surrounding lines instead of the parser, because a document is
//! rarely valid YAML while the user types.

use std::ops::Range;

use crate::lsp::flow;

/// The position of the cursor in the structure of a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CursorContext {
    /// The keys and list indexes from the root to the cursor.
    pub path: Vec<String>,
    pub slot: ExpectedElement,
    /// The byte range of the word being typed, up to the cursor.
    pub typed: Range<usize>,
    /// The byte offset of the end of the word under the cursor.
    pub end: usize,
    /// The column, in bytes, at which the word being typed starts.
    pub column: usize,
    /// Whether the cursor is inside brackets or braces.
    pub flow: bool,
    /// Whether the word starts with a quote.
    pub quoted: bool,
}

/// The kind of element that is expected at the cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExpectedElement {
    /// A key of the mapping at the path, or a new list item including its dash.
    Key,
    /// The value of the last key of the path.
    Value,
    /// The list item whose index ends the path.
    Item,
    /// A rule id in an ignore comment.
    Rule,
}

/// A dash or a key that opens a nesting level, with its column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NestingLevel {
    Dash(usize),
    Key(usize, String),
}

impl NestingLevel {
    /// Whether content at `column` is nested in this. A list item can have the column of its key.
    fn encloses(&self, column: usize, is_item: bool) -> bool {
        match self {
            Self::Key(own, _) if is_item => *own <= column,
            _ => self.column() < column,
        }
    }

    fn column(&self) -> usize {
        match self {
            Self::Dash(column) | Self::Key(column, _) => *column,
        }
    }
}

/// Returns the cursor's context, or `None` if nothing can be completed there, as in a block scalar.
///
/// It works on the text and its indentation, because a line that is being typed is often not valid YAML. After
/// `image: ng` in the service `web`, the path is `services.web.image`, a value is expected, and `ng` is typed.
pub(super) fn place(text: &str, offset: usize) -> Option<CursorContext> {
    let line_start = text.get(..offset)?.rfind('\n').map_or(0, |it| it + 1);
    let before = &text[line_start..offset];
    // In a comment, only the rule ids of an ignore comment can be completed.
    if let Some(comment) = comment(before) {
        return directive(text, line_start + comment, offset);
    }
    // Inside `[…]` or `{…}`, brackets decide the nesting instead of indentation.
    if let Some(place) = flow::place(text, offset) {
        return Some(place);
    }

    // The segments are the dashes and keys before the word at the cursor, such as `-` and `target:` in `- target: 8`.
    let (segments, word_column) = segments(before);
    let typed = &before[word_column..];
    let quoted = typed.starts_with(['"', '\'']);
    let typed_start = line_start + word_column + usize::from(quoted);

    let column = segments.first().map_or(word_column, NestingLevel::column);
    let is_item = matches!(segments.first(), Some(NestingLevel::Dash(_)));
    let mut path = parents(text, line_start, column, is_item)?;
    let slot = match segments.last() {
        None => ExpectedElement::Key,
        Some(NestingLevel::Dash(_)) => ExpectedElement::Item,
        Some(NestingLevel::Key(..)) => ExpectedElement::Value,
    };
    extend(&mut path, &segments);

    Some(CursorContext {
        path,
        slot,
        typed: typed_start..offset,
        end: word_end(text, offset, quoted),
        column: word_column,
        flow: false,
        quoted,
    })
}

/// Appends the segments of a line to `path`. A leading dash is skipped, because [`parents`] has
/// already added its index.
pub(super) fn extend(path: &mut Vec<String>, segments: &[NestingLevel]) {
    for (at, it) in segments.iter().enumerate() {
        match it {
            NestingLevel::Dash(_) if at == 0 => {}
            NestingLevel::Dash(_) => path.push("0".to_owned()),
            NestingLevel::Key(_, name) => path.push(name.clone()),
        }
    }
}

/// Returns the offset of the `#` that starts a comment, ignoring any inside quotes.
fn comment(line: &str) -> Option<usize> {
    let mut quote = None;
    let mut last = ' ';
    for (at, c) in line.char_indices() {
        match quote {
            Some(open) => quote = (open != c).then_some(open),
            None if c == '#' && last.is_whitespace() => return Some(at),
            None => quote = (['"', '\''].contains(&c) && !last.is_alphanumeric()).then_some(c),
        }
        last = c;
    }
    None
}

/// Returns the context if the cursor at `offset` is in the rule list of a comment such as `# swarm-plan: ignore[a, b`.
/// The comment begins at `start`.
fn directive(text: &str, start: usize, offset: usize) -> Option<CursorContext> {
    let comment = text.get(start..offset)?;
    let names = comment.find("swarm-plan:")?;
    let open = comment[names..].find('[')? + names;
    // The rule id that is being typed starts after the bracket, or after the last comma or space in the list.
    let typed = comment.rfind(['[', ',', ' ']).filter(|it| *it >= open)? + 1;
    (!comment[open..].contains(']')).then(|| CursorContext {
        path: Vec::new(),
        slot: ExpectedElement::Rule,
        typed: start + typed..offset,
        end: word_end(text, offset, true),
        column: 0,
        flow: false,
        // As in a string, the text here is not YAML syntax.
        quoted: true,
    })
}

/// Returns the end of the word at `offset`. If `narrow` is set, a dot also ends the word.
pub(super) fn word_end(text: &str, offset: usize, narrow: bool) -> usize {
    let rest = text.get(offset..).unwrap_or_default();
    let is_part = |c: char| c.is_alphanumeric() || c == '_' || c == '-' || (!narrow && c == '.');
    offset + rest.find(|c| !is_part(c)).unwrap_or(rest.len())
}

/// Returns the dashes and the key that start a line, and the offset of the rest of the line.
pub(super) fn segments(line: &str) -> (Vec<NestingLevel>, usize) {
    let mut found = Vec::new();
    let mut at = skip_whitespace(line, 0);
    while let Some(rest) = line.get(at..) {
        if rest == "-" || rest.starts_with("- ") {
            found.push(NestingLevel::Dash(at));
            at = skip_whitespace(line, at + 1);
            continue;
        }
        if let Some((name, end)) = leading_key(rest) {
            found.push(NestingLevel::Key(at, name));
            at = skip_whitespace(line, at + end);
        }
        break;
    }
    (found, at)
}

fn skip_whitespace(line: &str, from: usize) -> usize {
    let rest = line.get(from..).unwrap_or_default();
    from + rest.len() - rest.trim_start_matches([' ', '\t']).len()
}

/// Returns the YAML key at the start of `text`, without quotes, and the offset after its colon. Returns `None` if the
/// text does not start with a key, as in `nginx:1.27`, whose colon no blank follows.
fn leading_key(text: &str) -> Option<(String, usize)> {
    if let Some(quote) = text.chars().next().filter(|it| ['"', '\''].contains(it)) {
        let end = text[1..].find(quote)? + 1;
        let rest = text[end + 1..].trim_start_matches(' ');
        let after = rest.strip_prefix(':')?;
        let has_blank_after_colon = after.is_empty() || after.starts_with([' ', '\r']);
        return has_blank_after_colon.then(|| (text[1..end].to_owned(), text.len() - after.len()));
    }

    let starts_with_indicator =
        text.starts_with(['#', '[', '{', '|', '>', '!', '&', '*', '%', '@', '`']);
    if starts_with_indicator {
        return None;
    }

    // A plain key ends at the first colon before a blank, unless a comment starts earlier.
    let bytes = text.as_bytes();
    for (at, byte) in bytes.iter().enumerate() {
        match byte {
            b':' if matches!(bytes.get(at + 1), None | Some(b' ' | b'\t' | b'\r')) => {
                return Some((text[..at].trim_end().to_owned(), at + 1));
            }
            b'#' if at > 0 && bytes[at - 1] == b' ' => return None,
            _ => {}
        }
    }
    None
}

/// Returns the keys and list indexes that enclose the line at offset `start`, whose content begins
/// at `column`. Returns `None` inside a block scalar, or if the parent key already has a value on
/// its own line.
///
/// For a line under `deploy:` in the service `web`, the result is `services`, `web` and `deploy`. If the line `is_item`
/// of a list, because it starts with a dash, the path ends with its index.
pub(super) fn parents(
    text: &str,
    start: usize,
    column: usize,
    is_item: bool,
) -> Option<Vec<String>> {
    let mut path = Vec::new();
    let mut column = column;
    // The walk looks for the parent of whatever starts at `column`, and then goes on from that parent's line. While it
    // looks for the parent of a list item, `earlier_items` counts the items above, which gives the index. It is `None`
    // while it looks for the parent of a key.
    let mut earlier_items = is_item.then_some(0_usize);

    // Walk upwards, which finds the path from its end.
    for line in text.get(..start)?.lines().rev() {
        // A key in column 0 has no parent. A dash there does, because a list need not be indented below its key.
        let is_top_level = column == 0 && earlier_items.is_none();
        if is_top_level {
            break;
        }
        if is_blank_or_deeper(line, column) {
            continue;
        }

        // One line can open several levels, as the dash and the key in `- target: 80` do.
        let (segments, value_start) = segments(line);
        if let Some(count) = &mut earlier_items
            && segments.first() == Some(&NestingLevel::Dash(column))
        {
            *count += 1;
            continue;
        }

        // The parent is the innermost key or dash of this line that encloses `column`. A sibling's line has none.
        let parent = segments.iter().rposition(|it| it.encloses(column, earlier_items.is_some()));
        let Some(parent) = parent else { continue };
        // Nothing can be nested below `image: nginx`, or parsed as YAML below `command: |`.
        let is_last_on_line = parent + 1 == segments.len();
        if is_last_on_line && !opens(line.get(value_start..).unwrap_or_default()) {
            return None;
        }

        // The path is built backwards: first the index within this parent, then the line's segments from right to left.
        path.extend(earlier_items.take().map(|count| count.to_string()));
        for (index, segment) in segments[..=parent].iter().enumerate().rev() {
            match segment {
                NestingLevel::Key(_, name) => path.push(name.clone()),
                // A dash within a line starts its list. Only a leading one can have items above it.
                NestingLevel::Dash(_) if index > 0 => path.push("0".to_owned()),
                NestingLevel::Dash(_) => earlier_items = Some(0),
            }
        }
        column = segments[0].column();
    }

    path.extend(earlier_items.map(|count| count.to_string()));
    path.reverse();
    Some(path)
}

/// Whether a line is empty, has only a comment, or is indented beyond `column`.
pub(super) fn is_blank_or_deeper(line: &str, column: usize) -> bool {
    let content = line.trim_start_matches(' ');
    let indent = line.len() - content.len();
    content.trim_end().is_empty() || content.starts_with('#') || indent > column
}

/// Returns whether the text after a key or dash has no value yet, so that one can follow on the
/// next lines.
fn opens(rest: &str) -> bool {
    let mut rest = rest.trim();
    while rest.starts_with(['&', '!']) {
        rest = rest.split_once(' ').map_or("", |(_, after)| after).trim_start();
    }
    rest.is_empty() || rest.starts_with('#')
}

#[cfg(test)]
mod tests {
    use super::{CursorContext, ExpectedElement, place};

    /// Returns the path, the slot and the typed prefix at the `‸` in `text`.
    fn at(text: &str) -> Option<(String, ExpectedElement, String)> {
        let offset = text.find('‸')?;
        let text = text.replace('‸', "");
        let CursorContext { path, slot, typed, .. } = place(&text, offset)?;
        Some((path.join("."), slot, text[typed].to_owned()))
    }

    #[test]
    fn finds_the_path_slot_and_prefix_at_the_cursor() {
        for (text, path, slot, typed) in [
            ("‸", "", ExpectedElement::Key, ""),
            ("ser‸", "", ExpectedElement::Key, "ser"),
            ("services:\n  web:\n    im‸", "services.web", ExpectedElement::Key, "im"),
            (
                "services:\n  web:\n    image: x\n\n    ‸\n  db:\n",
                "services.web",
                ExpectedElement::Key,
                "",
            ),
            ("services:\n  web:\n    image: x\n  ‸", "services", ExpectedElement::Key, ""),
            ("a:\n  b:\n  - c: 1\n  - d: 2\n    e‸", "a.b.1", ExpectedElement::Key, "e"),
            ("a:\n  - ‸", "a.0", ExpectedElement::Item, ""),
            ("a:\n- x\n- y‸", "a.1", ExpectedElement::Item, "y"),
            ("a:\n  - t: 8‸", "a.0.t", ExpectedElement::Value, "8"),
            ("a:\n  b: \"x‸", "a.b", ExpectedElement::Value, "x"),
            ("a:\n  'b c': ‸", "a.b c", ExpectedElement::Value, ""),
            ("a: &x\n  ‸", "a", ExpectedElement::Key, ""),
            ("a: {b: 1, c‸", "a", ExpectedElement::Key, "c"),
            ("a: {b: 1, c: [d, ‸", "a.c.1", ExpectedElement::Item, ""),
            ("a:\n  - {t: 1, p: ‸}", "a.0.p", ExpectedElement::Value, ""),
            ("a: [\n  x,\n  y‸\n]", "a.1", ExpectedElement::Item, "y"),
            ("a: b # swarm-plan: ignore[x, im‸", "", ExpectedElement::Rule, "im"),
        ] {
            let found = at(text);
            assert_eq!(found, Some((path.to_owned(), slot, typed.to_owned())), "{text}");
        }
    }

    #[test]
    fn has_no_context_in_scalars_and_comments() {
        for text in ["a: | \n  b‸", "a: b\n  c‸", "a: b # c‸", "a: >\n  x\n\n  y: ‸", "a: [b]\n  ‸"]
        {
            assert_eq!(at(text), None, "{text}");
        }
    }
}
