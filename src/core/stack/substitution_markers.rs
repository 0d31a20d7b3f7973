//! Marks: strings in a stack file that a script replaces before the deploy, such as `__TAG__`.
//!
//! A mark is an unknown value, like a variable. Unlike a variable, it need not be valid YAML.

use std::ops::Range;

use rustc_hash::FxHashSet;

use crate::memo::{self, MultiSearchMode};
use crate::source::{SourceId, Span};
use crate::stack::check::structure_faults;
use crate::stack::environment::Environment;
use crate::yaml::{self, Document, Map, RepeatedKeys, Value};

/// Returns the byte ranges of the marks in a file, sorted and without overlaps.
pub(super) fn find(text: &str, marks: &[String]) -> Vec<Range<usize>> {
    if marks.is_empty() {
        return Vec::new();
    }
    let searcher =
        memo::searcher(marks.iter().filter(|it| !it.is_empty()), MultiSearchMode::Longest);
    searcher.iter().flat_map(|it| it.find_iter(text)).map(|it| it.range()).collect()
}

/// Whether a mark is an expression between delimiters, such as `{{ a }}`, `<%= a %>` or `#{a}#`.
fn is_enclosed(mark: &str) -> bool {
    const STARTS: [&str; 9] = ["{{", "{%", "{#", "${{", "<%", "<<", "((", "[[", "#"];
    STARTS.iter().any(|it| mark.starts_with(it))
        && mark.ends_with(|it: char| it.is_ascii_punctuation())
}

/// Whether a mark starts with a Jinja statement or comment, which renders as no text of its own.
pub(super) fn is_statement(mark: &str) -> bool {
    mark.starts_with("{%") || mark.starts_with("{#")
}

/// Returns a mark without the characters that YAML or interpolation would interpret. The length stays.
pub(super) fn masked(mark: &str) -> String {
    if is_enclosed(mark) {
        return mark.replace(|it: char| it.is_ascii() && !it.is_ascii_alphanumeric(), "_");
    }
    mark.replace(|it| "{}[]*&!|>%@`$,".contains(it), "_")
}

/// Whether a mark stands for a value, and has a name by which its stand-in can be recognized.
fn is_expression(mark: &str) -> bool {
    !is_statement(mark) && mark.contains(char::is_alphanumeric)
}

/// Whether `text` contains the stand-in for `mark`, which [`restored`] would replace.
pub fn has_stand_in(text: &str, mark: &str) -> bool {
    let stand_in = masked(mark);
    is_expression(mark)
        && stand_in != mark
        && memchr::memmem::find(text.as_bytes(), stand_in.as_bytes()).is_some()
}

/// Puts the marks back into a text from a parsed file, which has `__zone__` where the user wrote `{{zone}}`.
pub fn restored(text: &str, marks: &[String]) -> String {
    // The stand-in for `{{a}}` is a part of that for `{{ a }}`, so the longer one goes first.
    let mut expressions: Vec<_> = marks.iter().filter(|it| is_expression(it)).collect();
    expressions.sort_by_key(|it| std::cmp::Reverse(it.len()));
    expressions.into_iter().fold(text.to_owned(), |text, mark| text.replace(&masked(mark), mark))
}

/// Returns the name under which reports refer to a mark: `TAG` for `{{ TAG }}`.
pub(super) fn name(mark: &str) -> String {
    // The text between two statements can be a password.
    let mark = mark.split_once("%}").map_or(mark, |(first_statement, _)| first_statement);
    let name = mark.replace(|it: char| !it.is_ascii_alphanumeric(), "_");
    Some(name.trim_matches('_')).filter(|it| !it.is_empty()).unwrap_or("MARK").to_owned()
}

/// Returns what stands for a mark in the name of a service or another object: `NODE` for `{{ node }}`.
pub(super) fn in_object_name(mark: &str) -> String {
    if masked(mark) == mark { mark.to_owned() } else { name(mark).to_ascii_uppercase() }
}

/// Parses a stack file as if its marks were plain words. A mark that stands for whole lines, or for
/// the keys that `<<` merges, is left out, and its line is listed in [`Document::guessed`].
pub fn parse(source: SourceId, text: &str, marks: &[String]) -> Document {
    parse_with(source, text, marks, RepeatedKeys::Rejected)
}

/// Like [`parse`], with the marks and the Docker client of a deploy.
pub(crate) fn parse_for_deploy(
    source: SourceId,
    text: &str,
    environment: &Environment,
) -> Document {
    let marks = &environment.unknown().substitution_markers;
    let repeated_keys = if environment.client().accepts_repeated_keys() {
        RepeatedKeys::LastWins
    } else {
        RepeatedKeys::Rejected
    };
    parse_with(source, text, marks, repeated_keys)
}

/// Parses a stack file that can have `marks`: texts that a script or a template engine replaces before the deploy, such
/// as `__TAG__` or `{{ node }}`. `repeated_keys` says what happens to a key that occurs twice.
pub(super) fn parse_with(
    source: SourceId,
    text: &str,
    marks: &[String],
    repeated_keys: RepeatedKeys,
) -> Document {
    let mut document = parse_masked(source, text, marks, repeated_keys);
    if marks.iter().any(|it| is_statement(it)) {
        // With a Jinja statement between them, two equal keys may be in the branches of an `{% if %}`, of which Docker
        // gets only one.
        document.duplicates.retain(|it| {
            text.get(it.first.end()..it.again.start()).is_none_or(|between| !between.contains("{%"))
        });
    }

    // A service, network or other object with a mark in its key needs a readable name for reports: `web-{{ node }}`
    // becomes `web-NODE`. The keys under an `x-` extension are not objects.
    if !marks.is_empty()
        && let Value::Map(sections) = &mut document.root.value
    {
        for section in sections.entries.iter_mut().filter(|it| !it.key.text.starts_with("x-")) {
            if let Value::Map(objects) = &mut section.node.value {
                name_objects(objects, text, marks);
            }
        }
    }
    document
}

/// Gives readable names to the objects whose keys have marks in the file's `text`.
fn name_objects(objects: &mut Map, text: &str, marks: &[String]) {
    let mut taken: FxHashSet<_> = objects.entries.iter().map(|it| it.key.text.clone()).collect();
    for key in objects.entries.iter_mut().map(|it| &mut it.key) {
        let written = text.get(key.span.range()).unwrap_or_default();
        let mut readable = key.text.clone();
        for mark in find(written, marks).into_iter().map(|it| &written[it]) {
            readable = readable.replacen(&masked(mark), &in_object_name(mark), 1);
        }

        if taken.insert(readable.clone()) {
            key.text = readable;
        }
    }
}

/// Parses a file with *marks*: text that a script replaces before the deploy, and that need not be valid YAML, as in
/// `image: {{ registry }}/web`.
///
/// Each mark is *masked*: replaced by harmless text of the same length, so that spans still fit the original. If the
/// result is still invalid, a second attempt blanks the lines that consist of one mark. Lines whose effect on the tree
/// is lost are listed in [`Document::guessed`].
fn parse_masked(
    source: SourceId,
    text: &str,
    marks: &[String],
    repeated_keys: RepeatedKeys,
) -> Document {
    let parse_yaml =
        |text: &str| yaml::parse_with(source, text, repeated_keys, Some(&structure_faults));

    let mut ranges = find(text, marks);
    // Keep the marks that need masking. One with `: `, such as the `replicas: 1` that `sed` rewrites, is valid YAML,
    // and is left as it is. That exception doesn't apply to a template expression, such as `{{ f(a: 1) }}`.
    ranges.retain(|range| {
        let mark = &text[range.clone()];
        mark.starts_with("{{") || is_statement(mark) || is_enclosed(mark) || !mark.contains(": ")
    });
    if ranges.is_empty() {
        return parse_yaml(text);
    }

    let mut masked_text = text.to_owned();
    let mut guessed = Vec::new();
    for range in &ranges {
        let line = line_around(text, range);
        let follows_merge_key = text[line.clone()].trim_start().starts_with("<<");
        let mark = &text[range.clone()];
        let is_alone = text[line.clone()].trim_start_matches('\u{feff}').trim() == mark;
        // A Jinja comment, or a line such as `{% if debug %}`, renders as nothing, so it becomes spaces. A statement
        // can also change which lines Docker gets, so its line counts as guessed.
        if is_statement(mark) && (is_alone || mark.starts_with("{#")) {
            masked_text.replace_range(range.clone(), &" ".repeat(range.len()));
            if mark.contains("{%") {
                guessed.push(Span::new(source, line.start, line.end));
            }
        } else if follows_merge_key && range.len() > 1 {
            // `<<: {{ defaults }}` needs a mapping, not a word. `{}` merges nothing, and is padded with spaces to the
            // length of the mark, which must have room for both braces.
            masked_text.replace_range(range.clone(), &format!("{:1$}", "{}", range.len()));
            guessed.push(Span::new(source, line.start, line.end));
        } else {
            // Any other mark becomes a plain word, with `_` for the characters that YAML would interpret.
            masked_text.replace_range(range.clone(), &masked(mark));
        }
    }

    let mut document = parse_yaml(&masked_text);
    if document.errors.is_empty() {
        return Document { guessed, ..document };
    }
    document.guessed.extend(&guessed);
    document.guessed.sort_unstable();

    // Second attempt: a mark that is alone on its line may stand for whole entries, where a plain word is invalid.
    // Blank those lines.
    for range in &ranges {
        let line = line_around(text, range);
        if text[line.clone()].trim() == &text[range.clone()] {
            masked_text.replace_range(line.clone(), &" ".repeat(line.len()));
            guessed.push(Span::new(source, line.start, line.end));
        }
    }
    guessed.sort_unstable();
    guessed.dedup();

    let without_lines = parse_yaml(&masked_text);
    // If dropping those lines doesn't make the file valid, keep the first attempt, which has more of its content.
    if without_lines.errors.is_empty() { Document { guessed, ..without_lines } } else { document }
}

/// Extends a byte range to whole lines, without the last line break.
fn line_around(text: &str, range: &Range<usize>) -> Range<usize> {
    let start = text[..range.start].rfind('\n').map_or(0, |it| it + 1);
    let end = text[range.end..].find('\n').map_or(text.len(), |it| range.end + it);
    start..end
}
