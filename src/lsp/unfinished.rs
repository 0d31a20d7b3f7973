//! Holds back the diagnostics about the start of a valid key or choice, at which the user has paused.

use std::ops::Range;

use gen_lsp_types::{Code, Diagnostic, DiagnosticSeverity};
use serde_json::Value;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::keys::{NEWEST, Shape, shapes};
use swarm_plan_core::yaml;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::lsp::burst::{EditBurst, is_same_finding};
use crate::lsp::complete::words;
use crate::lsp::cursor::{self, CursorContext, ExpectedElement};
use crate::lsp::files::OpenDocument;
use crate::lsp::project::DocumentRole;
use crate::lsp::{anchors, diagnostics, schema, toml};

/// What an editor inserts behind the cursor.
const CLOSERS: [char; 4] = ['"', '\'', ']', '}'];

/// Removes the errors and warnings that would probably go away if the user finished the word at the cursor, such as
/// `imag` for `image`. `burst` describes the edits before the user paused, and where they left the cursor.
pub(super) fn hold_back(
    mut found: Vec<Diagnostic>,
    document: &OpenDocument,
    burst: &EditBurst,
    role: DocumentRole,
) -> Vec<Diagnostic> {
    let text = &document.text;
    let Some(word) = burst.cursor.and_then(|it| valid_start(text, it, role)) else {
        return found;
    };
    let lines: Vec<&str> = text[..word.place.typed.end].split('\n').collect();
    let earlier = burst.unedited(document);
    // `causes` only knows YAML, so in the TOML settings the position alone decides. A diagnostic that was shown before
    // the typing stays.
    let is_held_back = |diagnostic: &Diagnostic| {
        is_near_last_line(diagnostic, &lines)
            && (role == DocumentRole::Settings || word.causes(diagnostic, document))
            && !earlier.iter().any(|it| is_same_finding(it, diagnostic))
    };

    // A syntax error in the settings hides all their other mistakes. If it is held back, show the earlier ones, or the
    // file would look correct.
    let hides_others = role == DocumentRole::Settings && ::toml::de::DeTable::parse(text).is_err();
    if hides_others && found.iter().all(is_held_back) {
        return earlier;
    }
    found.retain(|it| !is_held_back(it));
    found
}

/// Returns the word before `offset`, if more typing can turn it into a valid key or choice.
fn valid_start(text: &str, offset: usize, role: DocumentRole) -> Option<WordAtCursor<'_>> {
    let mut word = WordAtCursor::at(text, offset, role)?;
    let is_valid = match role {
        DocumentRole::Stack | DocumentRole::Draft => {
            word.place.path = anchors::effective_path(text, offset, &word.place.path);
            word.fits_stack()
        }
        DocumentRole::Inventory => word.fits_schema(schema::nodes()),
        DocumentRole::Settings => word.fits_schema(schema::settings()),
        DocumentRole::Nothing => false,
    };
    is_valid.then_some(word)
}

/// A key or value that ends at the cursor.
struct WordAtCursor<'a> {
    place: CursorContext,
    text: &'a str,
    /// Whether not even a quote has been typed.
    is_absent: bool,
    /// Whether a closing quote or bracket still has to follow.
    is_unclosed: bool,
}

impl<'a> WordAtCursor<'a> {
    /// Returns the key or value that ends at the cursor, which the user may still be typing. Returns `None` if the
    /// cursor has no context, as in an ordinary comment or a block scalar, or if the entry goes on after it.
    fn at(text: &'a str, offset: usize, role: DocumentRole) -> Option<Self> {
        let place = match role {
            DocumentRole::Settings => toml::place(text, offset),
            _ => cursor::place(text, offset),
        }?;
        let word = text.get(place.typed.clone())?.trim_end();
        let rest = text[offset..].lines().next().unwrap_or_default().trim();
        // Skip the closing quotes and brackets that an editor inserts behind the cursor.
        let next = rest.trim_start_matches(|it| it == ' ' || CLOSERS.contains(&it));

        // Only a comment may follow, or the next item of a flow collection such as `[a, b]`.
        let ends_here =
            next.is_empty() || next.starts_with('#') || (place.flow && next.starts_with(','));
        ends_here.then(|| Self {
            text: word,
            // After a quote or a closing bracket, something has been typed even if the word is empty.
            is_absent: word.is_empty() && !text[..offset].ends_with(CLOSERS),
            is_unclosed: (place.flow || place.quoted) && rest.is_empty(),
            place,
        })
    }

    /// Guesses whether this unfinished word is the cause of a `diagnostic`. The caller has checked that the diagnostic
    /// is on the word's line, on a key above it, or on the next line.
    fn causes(&self, diagnostic: &Diagnostic, document: &OpenDocument) -> bool {
        let Some(Code::String(rule)) = &diagnostic.code else { return false };
        let text = document.text.as_str();
        let marked = document.lines.bytes(text, diagnostic.range);
        // Blame it for a syntax error if a quote or bracket is still open, or if finishing the word removes the error.
        if rule == rules::id::YAML_SYNTAX {
            return self.is_unclosed || self.parses_when_finished(document);
        }
        // The diagnostic marks the word itself, as "unknown key" does for `imag`.
        if self.touches(&marked, text) {
            return true;
        }

        // An unfinished value can also cause errors elsewhere: at its own key, on other lines, and anywhere on its line
        // while a quote or bracket is open.
        let name = text.get(marked.clone()).unwrap_or_default().trim_matches(['"', '\'']);
        let is_own_key = self.place.path.iter().any(|it| it == name);
        let is_on_other_line =
            document.lines.line_of(marked.start) != document.lines.line_of(self.place.typed.end);
        // A repeated key is the exception, because finishing the value does not make it unique.
        (is_own_key || is_on_other_line || self.is_unclosed)
            && !rules::id::REPEATED_KEYS.contains(&rule.as_str())
    }

    /// Whether the `marked` bytes overlap it, or only punctuation is between them.
    fn touches(&self, marked: &Range<usize>, text: &str) -> bool {
        let typed = &self.place.typed;
        let gap = text.get(marked.end..typed.start).or_else(|| text.get(typed.end..marked.start));
        gap.is_none_or(|it| {
            !it.contains(|sign: char| sign.is_alphanumeric() || ",:".contains(sign))
        })
    }

    /// Whether its line and the next have no syntax error once it is a whole key or value.
    fn parses_when_finished(&self, document: &OpenDocument) -> bool {
        let cursor = self.place.typed.end;
        let (before, after) = document.text.split_at(cursor);
        let (quote, after) = after.split_at(usize::from(after.starts_with(['"', '\''])));
        let line = document.lines.line_of(cursor);

        ["", ": "].iter().any(|colon| {
            let finished = format!("{before}x{quote}{colon}{after}");
            let errors = yaml::parse(SourceId::default(), &finished).errors;
            let mut starts = errors.iter().filter_map(|it| finished.get(..it.span.start()));
            !starts.any(|above| (line..=line + 1).contains(&above.matches('\n').count()))
        })
    }

    /// Whether it can become a key that the user chooses. `DEBUG=1` and `TZ:UTC` are whole entries in a wrong syntax.
    fn starts_name(&self) -> bool {
        "<<".starts_with(self.text)
            || self.text.chars().all(|it| it.is_alphanumeric() || "_-./[]".contains(it))
    }

    /// Whether it can become something that the JSON schema `root` allows here.
    fn fits_schema(&self, root: &Value) -> bool {
        schema::at(root, &self.place.path).into_iter().any(|shape| {
            if self.is_absent {
                true
            } else if self.may_be_key() && schema::accepts(shape, "object") {
                self.starts_key_of(shape)
            } else if schema::accepts(shape, "boolean") {
                self.starts_choice(&["true", "false"])
            } else {
                self.starts_choice(&schema::enum_values(shape))
            }
        })
    }

    fn starts_key_of(&self, object: &Value) -> bool {
        if schema::has_rules_as_keys(object) {
            return rules::BUILT_IN.iter().any(|it| it.id.starts_with(self.text));
        }
        let mut keys = object["properties"].as_object().into_iter().flat_map(|it| it.keys());
        // The names of nodes and labels are the user's choice.
        keys.any(|it| it.starts_with(self.text))
            || (object["additionalProperties"].is_object() && self.starts_name())
    }

    /// Whether more typing can turn this word into a key or a known choice that a stack file allows here, as `imag` can
    /// become `image`.
    fn fits_stack(&self) -> bool {
        let path: Vec<&str> = self.place.path.iter().map(String::as_str).collect();
        let word = self.text;

        shapes(&path, NEWEST).into_iter().any(|shape| match shape {
            // Nothing has been typed yet, so anything can follow.
            _ if self.is_absent => true,
            Shape::Record(record) if self.may_be_key() => {
                // Besides the known keys, there are extensions such as `x-logging` and the merge key `<<`.
                let is_special = |it: &&str| word.starts_with(it) || it.starts_with(word);
                record.known(NEWEST).any(|it| it.name.starts_with(word))
                    || (["x-", "<<"].iter().any(is_special) && self.starts_name())
            }
            // The user chooses these keys, such as the names of services.
            Shape::Map(_) if self.place.slot == ExpectedElement::Key => self.starts_name(),
            Shape::Enum(choices) => self.starts_choice(choices),
            // For other values, only the usual words that completion offers count. A number is a whole value, even if
            // it starts like the suggestion `128M`.
            _ => {
                word.starts_with(char::is_alphabetic)
                    && words::common_at(&self.place.path).is_some_and(|it| self.starts_choice(it))
            }
        })
    }

    /// Whether a key can start here, as it also can after the dash of a list item.
    fn may_be_key(&self) -> bool {
        let CursorContext { slot, flow, .. } = self.place;
        slot == ExpectedElement::Key || (slot == ExpectedElement::Item && !flow)
    }

    /// Whether it is the start of one of the `choices`, and more has to follow.
    fn starts_choice(&self, choices: &[&str]) -> bool {
        let is_finished = choices.contains(&self.text) && !self.is_unclosed;
        !is_finished && choices.iter().any(|it| it.starts_with(self.text))
    }
}

/// Whether a diagnostic is at a place where an unfinished line can cause one. `lines` are those of the document up to
/// the cursor, so the last is the one being typed.
fn is_near_last_line(diagnostic: &Diagnostic, lines: &[&str]) -> bool {
    let Some(Code::String(rule)) = &diagnostic.code else { return false };
    let line = diagnostic.range.start.line as usize;
    let last = lines.len() - 1;

    match diagnostic.severity {
        Some(DiagnosticSeverity::Error | DiagnosticSeverity::Warning) if line == last => true,
        // A table in the settings lacks its required keys until they are typed, which is reported at its `[header]`.
        Some(DiagnosticSeverity::Error) if rule == diagnostics::SETTINGS_CODE => {
            lines.iter().rposition(|it| it.starts_with('[')) == Some(line)
        }
        // A key above can be invalid until its value is typed, as `ports:` is with only a blank line below it.
        Some(DiagnosticSeverity::Error) if line < last => {
            (rules::is_refusal(rule, Severity::Error) || rule == rules::id::INVALID_INVENTORY)
                && is_parent_of(lines[line], &lines[line + 1..])
        }
        // The parser may only notice a missing `:` or quote on the next line. A blank line cannot be the cause.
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
