//! Finds the cursor's context inside a YAML flow collection (`[…]` or `{…}`).

use crate::lsp::cursor::{
    CursorContext, ExpectedElement, NestingLevel, extend, parents, segments, word_end,
};

/// The maximum number of lines to search backwards for the opening bracket.
const MAX_LINES: usize = 60;

/// An unclosed flow collection. A list has the index of its current item.
enum Level {
    List(usize),
    /// A mapping, with the current key if the cursor is in its value.
    Map(Option<String>),
}

/// Returns the cursor's context, or `None` if the cursor is not in a flow collection.
pub(super) fn place(text: &str, offset: usize) -> Option<CursorContext> {
    // Search upwards for the line that opens the collection.
    let mut end = offset;
    for count in 0..MAX_LINES {
        let start = text.get(..end)?.rfind('\n').map_or(0, |it| it + 1);
        let line = text.get(start..end)?;

        // An earlier line can belong to the same collection only if it ends with a comma or an
        // opening bracket.
        let content = line.split(" #").next().unwrap_or_default().trim_end();
        if count > 0 && !content.is_empty() && !content.ends_with([',', '[', '{']) {
            return None;
        }

        let (segments, rest) = segments(line);
        let value = value_start(line, rest);
        if line.get(value..).is_some_and(|it| it.starts_with(['[', '{']))
            && let Some(place) =
                context_in_collection(text, start, start + value, offset, &segments)
        {
            return Some(place);
        }
        end = start.checked_sub(1)?;
    }
    None
}

/// Returns the offset at which the value starts, after any anchors and tags.
fn value_start(line: &str, from: usize) -> usize {
    let mut at = from;
    while line.get(at..).is_some_and(|it| it.starts_with(['&', '!'])) {
        let rest = &line[at..];
        let word = rest.find(' ').unwrap_or(rest.len());
        at += word + rest[word..].len() - rest[word..].trim_start().len();
    }
    at
}

/// Returns the context at `offset` in the collection whose bracket is at `open`, or `None` if it has ended by then.
/// `line` is the offset of the bracket's line, and `segments` are the keys and dashes before the bracket.
///
/// The path joins the block keys above and before the bracket with the levels that are still open inside it. After
/// `deploy: { resources: { li`, it ends with `deploy.resources`, and a key is expected.
fn context_in_collection(
    text: &str,
    line: usize,
    open: usize,
    offset: usize,
    segments: &[NestingLevel],
) -> Option<CursorContext> {
    let Scanner { levels, word_start, quote, .. } = Scanner::run(text.get(..offset)?, open);
    let innermost = levels.last()?;

    // The indentation of the bracket's line tells which keys above enclose it.
    let column = match segments.first() {
        Some(NestingLevel::Dash(column) | NestingLevel::Key(column, _)) => *column,
        None => open - line,
    };
    let is_item = matches!(segments.first(), Some(NestingLevel::Dash(_)));
    let mut path = parents(text, line, column, is_item)?;
    extend(&mut path, segments);

    // Each open bracket is a level. A list knows the index of its current item, and a map knows its current key once
    // the colon has been typed, so a map without one still expects a key.
    let slot = match innermost {
        Level::List(_) => ExpectedElement::Item,
        Level::Map(None) => ExpectedElement::Key,
        Level::Map(Some(_)) => ExpectedElement::Value,
    };
    for level in levels {
        match level {
            Level::List(index) => path.push(index.to_string()),
            Level::Map(key) => path.extend(key),
        }
    }

    let stops_at_dot = true;
    let end = word_end(text, offset, stops_at_dot);
    Some(CursorContext {
        path,
        slot,
        typed: word_start..offset,
        end,
        column: 0,
        flow: true,
        quoted: quote.is_some(),
    })
}

/// What is still open at some point in a flow collection.
#[derive(Default)]
struct Scanner {
    levels: Vec<Level>,
    /// The offset of the last key or value, after its quote.
    word_start: usize,
    /// Whether that key or value has begun.
    in_word: bool,
    quote: Option<char>,
    in_comment: bool,
}

impl Scanner {
    /// Scans `text` from the bracket at `open`, until the text or that collection ends.
    fn run(text: &str, open: usize) -> Self {
        let mut scanner = Self { word_start: open, ..Self::default() };
        let mut last = ' ';

        for (at, c) in text.get(open..).unwrap_or_default().char_indices() {
            if scanner.in_comment {
                scanner.in_comment = c != '\n';
            } else if scanner.quote == Some(c) {
                scanner.quote = None;
            } else if scanner.quote.is_none() {
                scanner.scan_char(text, open + at, c, last);
            }

            if scanner.levels.is_empty() {
                break;
            }
            last = c;
        }
        scanner
    }

    /// Advances the scan of a YAML flow collection, such as `[a, {b: c}]`, by the character `c` at offset `at`. `last`
    /// is the character before it. The caller skips what is in quotes and comments.
    ///
    /// It keeps track of the open brackets, and of where the current key or value starts. A bracket or a quote only
    /// opens something at the start of a word, and not in `it's`.
    fn scan_char(&mut self, text: &str, at: usize, c: char, last: char) {
        let next = at + c.len_utf8();
        match c {
            '[' if !self.in_word => self.levels.push(Level::List(0)),
            '{' if !self.in_word => self.levels.push(Level::Map(None)),
            ']' | '}' => {
                self.levels.pop();
                self.in_word = true;
            }
            ',' => self.end_entry(),
            ':' if is_colon(text, next, last) => {
                self.end_key(text.get(self.word_start..at).unwrap_or_default());
            }
            '"' | '\'' if !self.in_word => {
                self.quote = Some(c);
                self.in_word = true;
                self.word_start = next;
            }
            '#' if last.is_whitespace() => self.in_comment = true,
            c if c.is_whitespace() => {}
            _ => self.in_word = true,
        }

        if !self.in_word {
            self.word_start = next;
        }
    }

    fn end_entry(&mut self) {
        match self.levels.last_mut() {
            Some(Level::List(index)) => *index += 1,
            Some(Level::Map(key)) => *key = None,
            None => {}
        }
        self.in_word = false;
    }

    fn end_key(&mut self, word: &str) {
        if let Some(Level::Map(key)) = self.levels.last_mut() {
            *key = Some(word.trim_matches(['"', '\'', ' ']).to_owned());
            self.in_word = false;
        }
    }
}

/// Returns whether the colon before offset `next` ends a key. `last` is the character before the
/// colon.
fn is_colon(text: &str, next: usize, last: char) -> bool {
    let rest = text.get(next..).unwrap_or_default();
    rest.is_empty() || rest.starts_with([' ', '\n', '\r', '\t']) || ['"', '\''].contains(&last)
}
