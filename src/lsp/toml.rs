//! Finds the cursor's context in a settings file.
//!
//! This scans the text before the cursor instead of parsing it, because the file is rarely valid
//! TOML while the user types.

use crate::lsp::cursor::{CursorContext, ExpectedElement, word_end};

/// An unclosed array or inline table. An array has the index of its current item.
enum Level {
    List(usize),
    /// An inline table, with the current key if the cursor is in its value.
    Table(Option<String>),
}

/// The state of the scan.
#[derive(Default)]
struct Reader {
    /// The keys of the last `[header]`.
    section: Vec<String>,
    /// The offset of an unclosed header, if the scan is inside one.
    header: Option<usize>,
    key: Option<String>,
    open: Vec<Level>,
    /// The offset at which the current word starts.
    word: usize,
    quote: Option<char>,
    comment: bool,
}

/// Returns the cursor's context, or `None` if the cursor is in a comment.
///
/// It scans only the text before the cursor, so the file need not be valid TOML. The path consists of the current
/// table, the key of the line, and the arrays and inline tables that are still open.
pub(super) fn place(text: &str, offset: usize) -> Option<CursorContext> {
    let mut reader = Reader::default();
    let before = text.get(..offset)?;
    for (at, c) in before.char_indices() {
        reader.scan_char(before, at, c);
    }
    let Reader { mut section, header, key, open, word, quote, comment } = reader;
    if comment {
        return None;
    }

    let flow = !open.is_empty();
    let mut slot = if key.is_some() { ExpectedElement::Value } else { ExpectedElement::Key };
    // A header starts at the top level, not in the table above it.
    if header.is_some() {
        section.clear();
    }
    section.extend(key.into_iter().flat_map(|it| steps(&it)));

    // Each open bracket extends the path, and the innermost one decides the slot.
    for level in open {
        slot = match level {
            Level::List(index) => {
                section.push(index.to_string());
                ExpectedElement::Item
            }
            Level::Table(None) => ExpectedElement::Key,
            Level::Table(Some(key)) => {
                section.extend(steps(&key));
                ExpectedElement::Value
            }
        };
    }

    Some(CursorContext {
        path: section,
        slot,
        typed: word..offset,
        // Outside quotes, a dot separates two keys, so it ends the word.
        end: word_end(text, offset, quote.is_none()),
        // This is not the real column. Completion takes 0 to mean that the cursor is in a header such as `[rules]`.
        column: usize::from(header.is_none()),
        flow,
        quoted: quote.is_some(),
    })
}

/// Returns the keys in the section that contains `offset`, except on the cursor's own line.
pub(super) fn present(text: &str, offset: usize) -> Vec<String> {
    let is_header = |it: &&str| it.starts_with('[');
    let (before, after) = text.split_at(offset.min(text.len()));
    let above = before.lines().rev().skip(1).take_while(|it| !is_header(it));
    let below = after.lines().skip(1).take_while(|it| !is_header(it));
    let key =
        |line: &str| line.split_once('=').map(|(key, _)| key.trim().trim_matches('"').to_owned());
    above.chain(below).filter_map(key).collect()
}

/// Splits a dotted key such as `a."b c".d`. Dots inside quotes are rare and are not handled.
fn steps(key: &str) -> Vec<String> {
    let bare = |it: &str| it.trim().trim_matches(['"', '\'']).to_owned();
    key.split('.').map(bare).collect()
}

impl Reader {
    /// Advances the scan of a TOML text by the character `c` at offset `at`. It keeps track of the current table, the
    /// key of the line, the open brackets, and the offset at which the current `word` starts.
    fn scan_char(&mut self, text: &str, at: usize, c: char) {
        let next = at + c.len_utf8();
        if c == '\n' {
            self.end_line(next);
            return;
        }
        if self.comment {
            return;
        }
        if let Some(quote) = self.quote {
            self.quote = (c != quote).then_some(quote);
            return;
        }

        let word = text.get(self.word..at).unwrap_or_default();
        let is_at_word_start = word.trim().is_empty();
        match c {
            '"' | '\'' if is_at_word_start => {
                self.quote = Some(c);
                self.word = next;
            }
            '#' => self.comment = true,
            // Outside a value, a bracket starts a header. For `[[stacks]]`, the first bracket is remembered.
            '[' if self.key.is_none() && self.open.is_empty() => {
                self.header.get_or_insert(at);
                self.word = next;
            }
            ']' if self.header.is_some() => self.close_header(text, at),
            '[' => self.begin(Level::List(0), next),
            '{' => self.begin(Level::Table(None), next),
            ']' | '}' => drop(self.open.pop()),
            ',' => self.end_entry(next),
            '=' => self.end_key(word, next),
            c if c.is_whitespace() && is_at_word_start => self.word = next,
            _ => {}
        }
    }

    fn end_line(&mut self, next: usize) {
        self.comment = false;
        self.quote = None;
        self.header = None;
        if self.open.is_empty() {
            self.key = None;
        }
        self.word = next;
    }

    fn end_entry(&mut self, next: usize) {
        match self.open.last_mut() {
            Some(Level::List(at)) => *at += 1,
            Some(Level::Table(key)) => *key = None,
            None => {}
        }
        self.word = next;
    }

    fn end_key(&mut self, word: &str, next: usize) {
        let key = word.trim().trim_matches('"').to_owned();
        match self.open.last_mut() {
            Some(Level::Table(own)) => *own = Some(key),
            Some(Level::List(_)) => {}
            None => self.key = Some(key),
        }
        self.word = next;
    }

    fn begin(&mut self, level: Level, next: usize) {
        self.open.push(level);
        self.word = next;
    }

    fn close_header(&mut self, text: &str, at: usize) {
        let Some(start) = self.header.take() else { return };
        let name = text.get(start..at).unwrap_or_default();
        self.section = steps(name.trim_start_matches('['));
        if name.starts_with("[[") {
            self.section.push("0".to_owned());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::place;
    use crate::lsp::cursor::ExpectedElement;

    /// Returns the path, the slot and the typed prefix at the `‸` in `text`.
    fn at(text: &str) -> Option<(String, ExpectedElement, String)> {
        let offset = text.find('‸')?;
        let text = text.replace('‸', "");
        let place = place(&text, offset)?;
        Some((place.path.join("/"), place.slot, text[place.typed].to_owned()))
    }

    #[test]
    fn finds_the_section_and_key_at_the_cursor() {
        for (text, path, slot, typed) in [
            ("‸", "", ExpectedElement::Key, ""),
            ("pre‸", "", ExpectedElement::Key, "pre"),
            ("preset = ‸", "preset", ExpectedElement::Value, ""),
            ("preset = \"al‸\"", "preset", ExpectedElement::Value, "al"),
            ("a = 1\n[ru‸", "", ExpectedElement::Key, "ru"),
            ("[rules]\nimage-‸", "rules", ExpectedElement::Key, "image-"),
            ("[rules]\nx = { ‸", "rules/x", ExpectedElement::Key, ""),
            ("[rules]\nx = { level = \"‸", "rules/x/level", ExpectedElement::Value, ""),
            ("[rules.x]\nlevel = ‸", "rules/x/level", ExpectedElement::Value, ""),
            (
                "[[stacks]]\nfiles = [\"a.yml\", \"‸\"]",
                "stacks/0/files/1",
                ExpectedElement::Item,
                "",
            ),
            (
                "[[stacks]]\nfiles = [\n  \"a.yml\",\n  ‸\n]",
                "stacks/0/files/1",
                ExpectedElement::Item,
                "",
            ),
            ("[[stacks]]\nfiles = [\"a\"] # x\nn‸", "stacks/0", ExpectedElement::Key, "n"),
        ] {
            assert_eq!(at(text), Some((path.to_owned(), slot, typed.to_owned())), "{text}");
        }
        assert_eq!(at("# ‸"), None);
    }
}
