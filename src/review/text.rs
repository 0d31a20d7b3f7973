//! Line wrapping, and lists in English.

use swarm_plan_core::plural::{NAMED, joined};
pub(crate) use swarm_plan_core::plural::{comma_list_at_most, join_abbreviated, join_at_most};
use textwrap::core::Word;
use textwrap::{Options, WordSeparator, WordSplitter};

use swarm_plan_lint::masking::escape::escape_control_chars;

/// The minimum and maximum width to which prose is wrapped.
const MIN_PROSE_WIDTH: usize = 40;
pub(crate) const MAX_PROSE_WIDTH: usize = 100;

/// Returns the width of prose in a terminal of `width` columns. `usize::MAX` means no limit.
pub(crate) fn prose_width(width: usize) -> usize {
    if width == usize::MAX { width } else { width.clamp(MIN_PROSE_WIDTH, MAX_PROSE_WIDTH) }
}

/// Splits text at spaces into the words between which a line may wrap. A code span in backticks counts as one word,
/// because it can be a command to copy.
fn words(text: &str) -> Box<dyn Iterator<Item = Word<'_>> + '_> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut at = 0;
    while let Some(found) = text[at..].find([' ', '`']) {
        let rest = &text[at + found..];
        // This is the run of backticks that opens a code span, or is empty if a space was found.
        let backticks = &rest[..rest.len() - rest.trim_start_matches('`').len()];
        at += found + backticks.len().max(1);
        if backticks.is_empty() {
            words.push(&text[start..at]);
            start = at;
        } else if let Some(end) = text[at..].find(backticks) {
            // Skip to the end of the span. Backticks that are never closed are ordinary text.
            at += end + backticks.len();
        }
    }

    words.push(&text[start..]);
    Box::new(words.into_iter().map(Word::from))
}

/// Wraps text between words to `most` columns. The first line begins at `column`, and the others
/// after `indent` spaces.
pub(crate) fn wrap_to(text: &str, column: usize, indent: usize, most: usize) -> String {
    let (lead, margin) = (" ".repeat(column), " ".repeat(indent));
    let options = Options::new(most)
        .initial_indent(&lead)
        .subsequent_indent(&margin)
        .word_separator(WordSeparator::Custom(words))
        .word_splitter(WordSplitter::NoHyphenation)
        .break_words(false);
    // The caller has already written the start of the first line.
    textwrap::wrap(text, options).join("\n").split_off(column)
}

/// Escapes `text` and wraps it to `most` columns. `lead` begins the first line and sets the
/// indentation of the others.
pub(crate) fn wrapped(lead: &str, text: &str, most: usize) -> String {
    let indent = lead.chars().count();
    format!("{lead}{}", wrap_to(&escape_control_chars(text), indent, indent, most))
}

/// Pads text with spaces to `width` characters.
pub(crate) fn padded(text: &str, width: usize) -> String {
    let missing = width.saturating_sub(text.chars().count());
    format!("{text}{}", " ".repeat(missing))
}

/// Joins items as `a`, `a and b`, or `a, b and c`.
pub(crate) fn join_with_and(items: &[impl AsRef<str>]) -> String {
    joined(items, "and")
}

/// Like [`join_abbreviated`], but for alternatives, such as `w1, w2 or w3`.
pub(crate) fn join_abbreviated_with_or(names: &[impl AsRef<str>]) -> String {
    join_at_most(names, NAMED, "or")
}

/// Like [`join_abbreviated`], but for a table cell: a complete list has only commas, such as `w1, w2, w3`.
pub(crate) fn comma_list_abbreviated(names: &[impl AsRef<str>]) -> String {
    comma_list_at_most(names, NAMED)
}

#[cfg(test)]
mod tests {
    use super::{
        comma_list_abbreviated, join_abbreviated, join_abbreviated_with_or, join_with_and, wrap_to,
        wrapped,
    };

    #[test]
    fn continuation_lines_align_with_the_text() {
        assert_eq!(wrapped("help: ", "use a b", 11), "help: use a\n      b");
        assert_eq!(wrapped("help: ", "use a b", usize::MAX), "help: use a b");
    }

    #[test]
    fn long_texts_are_broken_between_words() {
        let text = ["word"; 30].join(" ");
        let wrapped = wrap_to(&text, 10, 4, 80);
        let lines: Vec<_> = wrapped.lines().collect();
        assert_eq!(lines.len(), 3);
        assert!(lines[0].len() <= 70 && lines[1].starts_with("    word"), "{wrapped}");
        assert!(lines.iter().all(|it| it.len() <= 80), "{wrapped}");
        assert_eq!(wrapped.split_whitespace().count(), 30);
    }

    #[test]
    fn wide_characters_take_two_columns() {
        assert_eq!(wrap_to("日本 語", 0, 0, 6), "日本\n語");
        assert_eq!(wrap_to("✓ a → b", 0, 0, 7), "✓ a → b");
    }

    #[test]
    fn a_word_is_never_broken() {
        assert_eq!(wrap_to("read-only-root a", 9, 1, 5), "read-only-root\n a");
        assert_eq!(wrap_to("", 4, 2, 20), "");
    }

    #[test]
    fn a_command_stays_in_one_line() {
        let text = "run `docker node update w1`, or wait";
        assert_eq!(wrap_to(text, 0, 2, 20), "run\n  `docker node update w1`,\n  or wait");
        assert_eq!(wrap_to("a ``b ` c`` d ` e f", 0, 0, 5), "a\n``b ` c``\nd ` e\nf");
    }

    #[test]
    fn lists_read_as_sentences() {
        assert_eq!(join_with_and(&["a", "b", "c"]), "a, b and c");
        assert_eq!(join_with_and(&["a"]), "a");
        assert_eq!(join_abbreviated(&["a", "b", "c"]), "a, b and c");
        assert_eq!(join_abbreviated(&["a", "b", "c", "d", "e"]), "a, b, c, d and e");
        assert_eq!(join_abbreviated(&["a", "b", "c", "delta", "echo"]), "a, b, c and 2 more");
        assert_eq!(join_abbreviated_with_or(&["a", "b"]), "a or b");
        assert_eq!(comma_list_abbreviated(&["a", "b", "c"]), "a, b, c");
        assert_eq!(comma_list_abbreviated(&["a", "b", "c", "d"]), "a, b, c, d");
    }
}
