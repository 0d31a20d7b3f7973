//! Joins a completion with the text around the cursor, and adds the spaces and quotes that YAML needs.

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;

use crate::lsp::complete::item::plain;
use crate::lsp::cursor::{self, CursorContext, ExpectedElement, NestingLevel};

const QUOTES: [char; 2] = ['"', '\''];

/// The signs between the fields of a value, as in `data:/data`, `TZ=UTC` and `login@file`.
const SEPARATORS: [char; 3] = [':', '=', '@'];

/// The text that replaces the word at the cursor.
pub(super) struct Insertion {
    pub text: String,
    /// The byte offset at which the replaced text ends.
    pub end: usize,
    pub kind: CompletionItemKind,
    pub is_snippet: bool,
}

impl Insertion {
    /// Adapts this completion to the text around the cursor (`place`), so that `file` stays valid YAML: it decides how
    /// much is replaced, and adds quotes and spaces. Returns `None` if the completion cannot be written there.
    pub(super) fn fit_into_yaml(mut self, file: &str, place: &CursorContext) -> Option<Self> {
        // A rule id is in a comment, where YAML's syntax doesn't apply.
        if place.slot == ExpectedElement::Rule {
            return Some(self);
        }
        let before = &file[..place.typed.start];
        let is_key = self.kind == CompletionItemKind::Property;
        // A key or a dash cannot have one value on its line and another below it.
        if !is_key && has_value_below(file, place) {
            return None;
        }

        // Replace only the part of a value that the cursor is in.
        if self.kind == CompletionItemKind::Variable && self.text.contains("${") {
            self.replace_variable_name(file, place);
        } else if !is_key {
            self.replace_field(file, place);
        }

        match before.chars().next_back() {
            Some(quote) if place.quoted && QUOTES.contains(&quote) => {
                self.close_quote(file, quote)?;
            }
            // The word starts further inside a quoted string, whose quotes are left as they are.
            _ if place.quoted => {}
            last => {
                if self.needs_quotes(place) {
                    self.add_quotes(file, place);
                }
                // Without a space, a colon or a dash would become a part of the word.
                if matches!(last, Some(':' | '-')) {
                    self.text.insert(0, ' ');
                }
            }
        }

        if is_key && place.slot == ExpectedElement::Item {
            // Editors indent further lines like the dash, but they belong below the key.
            self.text = self.text.replace('\n', "\n  ");
        }
        if is_key && place.flow {
            self.add_space_after_bare_key();
        }
        // A comment needs a space before it.
        if !place.quoted && file[self.end..].starts_with('#') {
            self.text.push(' ');
        }
        (!self.conflicts_with_rest(file, place)).then_some(self)
    }

    /// Replaces the name of the variable at the cursor, and nothing that follows it.
    fn replace_variable_name(&mut self, file: &str, place: &CursorContext) {
        let rest = rest_of_line(file, place.typed.end);
        let letters = &rest[..name_length(rest)];
        // Without a closing brace, the letters can also be text before which the variable is inserted.
        let is_name =
            self.has_open_variable() || self.text.trim_end_matches('}').ends_with(letters);
        self.end = place.typed.end + if is_name { letters.len() } else { 0 };
    }

    /// Limits the completion to the field at the cursor, in a value whose fields are separated by `:`, `=` or `@`.
    ///
    /// With the cursor after `da` in `da:/files`, the completion `data:/data` is cut to `data`, which keeps `:/files`.
    fn replace_field(&mut self, file: &str, place: &CursorContext) {
        let rest = rest_of_line(file, self.end);
        // For a completion such as `./conf/`, its last character separates fields too, so that it only replaces one
        // step of a path.
        let is_separator =
            |it: char| SEPARATORS.contains(&it) || ("/.".contains(it) && self.text.ends_with(it));
        let ends_field =
            |it: char| is_separator(it) || !(it.is_alphanumeric() || "_-./".contains(it));
        // Also replace the part of the field that is after the cursor.
        let length = rest.find(ends_field).unwrap_or(rest.len());
        let separator = rest[length..].chars().next().filter(|it| is_separator(*it));
        self.end += length;

        // If no further field follows in the file, the whole completion is inserted.
        let Some(separator) = separator else { return };
        let earlier_fields = file[place.typed.start..self.end].matches(separator).count();
        // The colon in a placeholder such as `${1:name}` separates no fields.
        let is_in_placeholder =
            |at: usize| self.text[..at].rfind("${") > self.text[..at].rfind('}');
        let offsets = self.text.match_indices(separator).map(|(at, _)| at);
        let mut offsets = offsets.filter(|it| !is_in_placeholder(*it));
        // Keep as many fields as the replaced text has. A step of a path only loses its final `/` or `.`.
        let cut = if SEPARATORS.contains(&separator) {
            offsets.nth(earlier_fields)
        } else {
            offsets.next_back()
        };
        self.text.truncate(cut.unwrap_or(self.text.len()));
    }

    /// Closes the `quote` that the user has opened. Returns `None` if the text cannot be in quotes.
    fn close_quote(&mut self, file: &str, quote: char) -> Option<()> {
        let rest = rest_of_line(file, self.end);
        if self.kind == CompletionItemKind::Property {
            // For a key, the quote goes before the colon, and replaces a closing quote that is already there.
            self.text.insert(self.text.find(':')?, quote);
            self.end += usize::from(rest.starts_with(quote));
            return Some(());
        }
        // In quotes, a list such as `["CMD", ""]` would become a string.
        if self.kind == CompletionItemKind::EnumMember && self.text.starts_with('[') {
            return None;
        }

        // Add no quote if the line has one further on, or if the value goes on, as after a directory, `NAME=` or
        // `${NAME`.
        if !rest.contains(quote)
            && !self.text.ends_with(['/', '=', ':'])
            && !self.has_open_variable()
        {
            self.text.push(quote);
        }
        Some(())
    }

    /// Whether YAML would take a part of the text for syntax, as it does with the braces in `[${TAG}]`.
    fn needs_quotes(&self, place: &CursorContext) -> bool {
        use CompletionItemKind::{File, Folder, Variable};

        let has_comment_or_key = || self.text.contains(" #") || self.text.contains(": ");
        let has_flow_syntax = || place.flow && self.text.contains([',', '[', ']', '{', '}']);
        matches!(self.kind, File | Folder | Variable) && (has_comment_or_key() || has_flow_syntax())
    }

    /// Quotes the text, together with the rest of the value that it is a part of.
    fn add_quotes(&mut self, file: &str, place: &CursorContext) {
        let brace = closing_brace(&file[self.end..]).filter(|_| self.has_open_variable());
        let end = scalar_end(file, place, self.end + brace.map_or(0, |it| it + 1));
        let value = format!("{}{}", self.text, &file[self.end..end]);
        // A JSON string is also a YAML string.
        self.text = serde_json::Value::from(value).to_string();
        self.end = end;
    }

    /// Whether the text ends with `${NAME`, because the file already has the closing brace.
    fn has_open_variable(&self) -> bool {
        self.kind == CompletionItemKind::Variable && self.text.rfind("${") > self.text.rfind('}')
    }

    /// In `{edge:}`, the colon would be a part of the name.
    fn add_space_after_bare_key(&mut self) {
        let key = self.text.trim_end_matches("$0");
        if key.ends_with(':') {
            self.text.insert(key.len(), ' ');
        }
    }

    /// Whether this completion would turn the cursor's line from valid into invalid YAML, because of the text after it.
    /// For example, `["NONE"]` cannot replace the `curl` in `test: curl localhost`.
    fn conflicts_with_rest(&self, file: &str, place: &CursorContext) -> bool {
        let before = start_of_line(file, place.typed.start);
        let rest = rest_of_line(file, self.end);
        if rest.trim().is_empty() {
            return false;
        }

        let is_valid = |word: &str| {
            // The anchor of an alias is not on this line.
            let word = if word.starts_with('*') { "{}" } else { word };
            let line = format!("{}{word}{rest}", before.trim_start());
            yaml::parse(SourceId::default(), &line).errors.is_empty()
        };
        let text = if self.is_snippet { plain(&self.text) } else { self.text.clone() };
        !is_valid(&text) && is_valid(&file[place.typed.start..self.end])
    }
}

/// Returns the offset of the brace that closes a variable. `rest` starts within its name, as `AG:-1.4}` does.
pub(super) fn closing_brace(rest: &str) -> Option<usize> {
    let rest = rest_of_line(rest, 0);
    let after_name = &rest[name_length(rest)..];
    if !after_name.trim_start_matches(':').starts_with(['}', '-', '?', '+']) {
        return None;
    }

    // A default can have variables of its own.
    let mut braces = rest.match_indices('}').map(|(at, _)| at).enumerate();
    braces.find(|(closed, at)| rest[..*at].matches('{').count() == *closed).map(|(_, at)| at)
}

/// Returns how many bytes at the start of a text can belong to the name of a variable.
fn name_length(text: &str) -> usize {
    text.bytes().take_while(|it| it.is_ascii_alphanumeric() || *it == b'_').count()
}

/// Returns the offset at which the value at `place` ends on its line, searching from `offset`.
pub(super) fn scalar_end(file: &str, place: &CursorContext, offset: usize) -> usize {
    let rest = rest_of_line(file, offset);
    let ends_value = |it| it == '#' || QUOTES.contains(&it) || (place.flow && ",]}".contains(it));
    offset + rest.split(ends_value).next().unwrap_or_default().trim_end().len()
}

/// Whether the cursor is after a key or a dash whose value is on the following lines.
fn has_value_below(file: &str, place: &CursorContext) -> bool {
    // Indentation means nothing inside brackets, and a typed word is already the value on this line.
    if place.flow || !place.typed.is_empty() {
        return false;
    }
    let mut below = file[place.end..].lines().skip(1);
    let next = below.find(|it| !it.trim().is_empty() && !it.trim_start().starts_with('#'));
    let next_starts_with = |column: usize, starts: &[char]| {
        next.and_then(|it| it.strip_prefix(&" ".repeat(column)))
            .is_some_and(|it| it.starts_with(starts))
    };

    let (levels, word_column) = cursor::segments(start_of_line(file, place.typed.end));
    match levels.last() {
        // A list need not be indented below its key.
        Some(NestingLevel::Key(column, _)) => next_starts_with(*column, &[' ', '-']),
        Some(NestingLevel::Dash(column)) => next_starts_with(*column, &[' ']),
        None => next_starts_with(word_column, &[' ']),
    }
}

fn start_of_line(file: &str, offset: usize) -> &str {
    file[..offset].rsplit('\n').next().unwrap_or_default()
}

fn rest_of_line(file: &str, offset: usize) -> &str {
    file[offset..].lines().next().unwrap_or_default()
}
