//! Holds back the diagnostics about a line that the user is still typing.

use gen_lsp_types::{Code, Diagnostic, DiagnosticSeverity};
use swarm_plan_core::stack::keys::{NEWEST, Shape, shapes};

use crate::lsp::cursor::{self, ExpectedElement};
use crate::lsp::files::OpenDocument;
use crate::rules;
use crate::rules::framework::diagnostic::Severity;

/// What an editor inserts behind the cursor.
const CLOSERS: [char; 4] = ['"', '\'', ']', '}'];

/// An edit at the end of one line.
#[derive(Clone, Copy, Debug)]
pub(super) struct TypedEdit {
    /// The byte offset at which the edit ends.
    offset: usize,
    /// Whether it was a single key, and no pause has followed.
    pub goes_on: bool,
}

impl TypedEdit {
    /// Returns the edit that turns `old` into `new`, if it is of this kind.
    pub(super) fn between(old: &str, new: &str) -> Option<Self> {
        let start = common_length(old.chars(), new.chars());
        let after = common_length(old[start..].chars().rev(), new[start..].chars().rev());
        let [removed, added] = [old, new].map(|it| &it[start..it.len() - after]);

        let is_key = |it: &str| it.trim().trim_end_matches(CLOSERS).chars().count() <= 1;
        let goes_on = is_key(removed) && is_key(added) && (removed.is_empty() || added.is_empty());

        let added =
            if added.trim().is_empty() { added } else { added.trim_end_matches(['\r', '\n']) };
        let mut offset = start + added.len();
        if removed.is_empty() && added.trim().is_empty() && added.contains('\n') {
            // The texts differ only after the next line's indentation, but the cursor is on the new line before it.
            offset = new.len() - common_length(old.chars().rev(), new.chars().rev());
        }

        let rest = new[offset..].lines().next().unwrap_or_default();
        let is_at_end = rest.trim().trim_matches(CLOSERS).is_empty();
        let is_one_line = !removed.contains('\n') && !added.trim().contains('\n');
        (old != new && is_one_line && is_at_end).then_some(Self { offset, goes_on })
    }

    /// Whether more typing can turn the line into a valid key or value.
    fn is_valid_start(self, text: &str) -> bool {
        let before = &text[..self.offset];
        // Without its space, a colon or a dash is still a part of a word.
        let space = if before.ends_with(':') || before.ends_with(" -") { " " } else { "" };
        let before = format!("{before}{space}");
        let Some(place) = cursor::place(&before, before.len()) else { return self.goes_on };
        let word = before.get(place.typed).unwrap_or_default();
        let path: Vec<&str> = place.path.iter().map(String::as_str).collect();

        let is_block_item = place.slot == ExpectedElement::Item && !place.flow;
        let is_key = place.slot == ExpectedElement::Key || is_block_item;
        let is_nothing_typed = word.is_empty() && !before.ends_with(CLOSERS);
        let is_variable_or_alias = word.starts_with(['$', '*']);

        shapes(&path, NEWEST).into_iter().any(|shape| match shape {
            _ if is_nothing_typed => true,
            Shape::Record(record) if is_key => {
                let is_special = |it: &&str| word.starts_with(it) || it.starts_with(word);
                record.known(NEWEST).any(|it| it.name.starts_with(word))
                    || ["x-", "<<"].iter().any(is_special)
            }
            Shape::Map(_) if place.slot == ExpectedElement::Key => true,
            Shape::Enum(words) if !is_variable_or_alias => {
                words.iter().any(|it| it.starts_with(word) && (place.flow || *it != word))
            }
            _ => self.goes_on,
        })
    }
}

/// Returns the size in bytes of the characters with which both start.
fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

/// Removes the errors and warnings on an unfinished line, and the errors that it causes around it.
pub(super) fn hold_back(found: &mut Vec<Diagnostic>, document: &OpenDocument) {
    let Some(typed) = document.typed.filter(|it| it.is_valid_start(&document.text)) else { return };
    let lines: Vec<&str> = document.text[..typed.offset].split('\n').collect();
    found.retain(|diagnostic| !is_caused_by_last_line(diagnostic, &lines));
}

/// Whether a diagnostic is about the last of `lines`, which is unfinished, or follows from it.
fn is_caused_by_last_line(diagnostic: &Diagnostic, lines: &[&str]) -> bool {
    let Some(Code::String(rule)) = &diagnostic.code else { return false };
    let line = diagnostic.range.start.line as usize;
    let last = lines.len() - 1;

    match diagnostic.severity {
        Some(DiagnosticSeverity::Error | DiagnosticSeverity::Warning) if line == last => true,
        Some(DiagnosticSeverity::Error) if line < last => {
            rules::is_refusal(rule, Severity::Error)
                && is_parent_of(lines[line], &lines[line + 1..])
        }
        _ => {
            let is_syntax_error_below = line == last + 1 && rule == rules::id::YAML_SYNTAX;
            is_syntax_error_below && !lines[last].trim().is_empty()
        }
    }
}

/// Whether `line` is a key under which all the lines `below` are nested.
fn is_parent_of(line: &str, below: &[&str]) -> bool {
    let indent = |line: &str| line.len() - line.trim_start_matches([' ', '-']).len();
    let mut below = below.iter().filter(|it| !it.trim().is_empty());
    line.trim_end().ends_with(':') && below.all(|it| indent(it) > indent(line))
}
