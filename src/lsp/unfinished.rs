//! Holds back the diagnostics about a line that the user is still typing.

use gen_lsp_types::{Code, Diagnostic, DiagnosticSeverity};
use swarm_plan_core::stack::keys::{NEWEST, Shape, shapes};

use crate::lsp::cursor::{self, CursorContext, ExpectedElement};
use crate::lsp::files::OpenDocument;
use crate::lsp::project::DocumentRole;
use crate::lsp::schema;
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
    fn is_valid_start(self, text: &str, role: DocumentRole) -> bool {
        let before = &text[..self.offset];
        // Without its space, a colon or a dash is still a part of a word.
        let space = if before.ends_with(':') || before.ends_with(" -") { " " } else { "" };
        let before = format!("{before}{space}");
        let Some(place) = cursor::place(&before, before.len()) else { return self.goes_on };
        let word = before.get(place.typed.clone()).unwrap_or_default();
        let is_nothing_typed = word.is_empty() && !before.ends_with(CLOSERS);

        match role {
            DocumentRole::Stack | DocumentRole::Draft => {
                self.fits_stack(&place, word, is_nothing_typed)
            }
            DocumentRole::Inventory => self.fits_inventory(&place, word, is_nothing_typed),
            DocumentRole::Settings | DocumentRole::Nothing => false,
        }
    }

    /// Whether `word` can become something that an inventory allows at `place`.
    fn fits_inventory(self, place: &CursorContext, word: &str, is_nothing_typed: bool) -> bool {
        schema::at(schema::nodes(), &place.path).into_iter().any(|shape| {
            let choices = schema::enum_values(shape);
            if is_nothing_typed {
                true
            } else if may_be_key(place) && schema::accepts(shape, "object") {
                let mut keys = shape["properties"].as_object().into_iter().flat_map(|it| it.keys());
                // The names of nodes and labels are the user's choice.
                keys.any(|it| it.starts_with(word)) || shape["additionalProperties"].is_object()
            } else if choices.is_empty() {
                self.goes_on
            } else {
                starts_choice(word, &choices, place)
            }
        })
    }

    /// Whether `word` can become something that a stack file allows at `place`.
    fn fits_stack(self, place: &CursorContext, word: &str, is_nothing_typed: bool) -> bool {
        let path: Vec<&str> = place.path.iter().map(String::as_str).collect();
        let is_variable_or_alias = word.starts_with(['$', '*']);

        shapes(&path, NEWEST).into_iter().any(|shape| match shape {
            _ if is_nothing_typed => true,
            Shape::Record(record) if may_be_key(place) => {
                let is_special = |it: &&str| word.starts_with(it) || it.starts_with(word);
                record.known(NEWEST).any(|it| it.name.starts_with(word))
                    || ["x-", "<<"].iter().any(is_special)
            }
            Shape::Map(_) if place.slot == ExpectedElement::Key => true,
            Shape::Enum(words) if !is_variable_or_alias => starts_choice(word, words, place),
            _ => self.goes_on,
        })
    }
}

/// Whether a key can start at the cursor, as it also can after the dash of a list item.
fn may_be_key(place: &CursorContext) -> bool {
    place.slot == ExpectedElement::Key || place.slot == ExpectedElement::Item && !place.flow
}

/// Whether `word` is the start of one of the `choices`, and more has to follow: its rest, or a closing bracket.
fn starts_choice(word: &str, choices: &[&str], place: &CursorContext) -> bool {
    choices.iter().any(|it| it.starts_with(word) && (place.flow || *it != word))
}

/// Returns the size in bytes of the characters with which both start.
fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

/// Removes the errors and warnings on an unfinished line, and the errors that it causes around it.
pub(super) fn hold_back(found: &mut Vec<Diagnostic>, document: &OpenDocument, role: DocumentRole) {
    let Some(typed) = document.typed.filter(|it| it.is_valid_start(&document.text, role)) else {
        return;
    };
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
            (rules::is_refusal(rule, Severity::Error) || rule == rules::id::INVALID_INVENTORY)
                && is_parent_of(lines[line], &lines[line + 1..])
        }
        _ => {
            let reports_syntax =
                [rules::id::YAML_SYNTAX, rules::id::INVALID_INVENTORY].contains(&rule.as_str());
            let is_syntax_error_below = line == last + 1 && reports_syntax;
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
