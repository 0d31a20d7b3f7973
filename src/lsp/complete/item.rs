//! Completion items and their conversion to LSP types.

use gen_lsp_types::{
    CompletionItem, CompletionItemKind, CompletionItemTag, CompletionItemTextEdit, Documentation,
    InsertTextFormat, InsertTextMode, MarkupContent, MarkupKind, TextEdit,
};
use serde_json::{Value, json};
use swarm_plan_core::stack::keys;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::framework::rule::Rule;

use crate::lsp::client::EditorClient;
use crate::lsp::complete::punctuation::Insertion;
use crate::lsp::cursor::{CursorContext, ExpectedElement};
use crate::lsp::files::OpenDocument;
use crate::lsp::hover;
use crate::lsp::project::DocumentRole;
use crate::lsp::server::Server;

/// A completion, before it is adapted to the client.
#[derive(Clone, Debug)]
pub(super) struct CompletionCandidate {
    pub label: String,
    pub kind: CompletionItemKind,
    /// The text or snippet to insert. Continuation lines are indented relative to the key.
    pub insert: String,
    pub is_snippet: bool,
    pub detail: Option<String>,
    /// The key with which `completionItem/resolve` finds the documentation.
    pub data: Value,
    /// Whether Swarm ignores the key, so that the item is shown as deprecated.
    pub is_dead: bool,
    /// Additional edits elsewhere in the file.
    pub also: Vec<Edit>,
}

impl CompletionCandidate {
    /// Creates an item that inserts its label.
    pub(super) fn word(text: &str) -> Self {
        Self {
            label: text.to_owned(),
            kind: CompletionItemKind::Value,
            insert: text.to_owned(),
            is_snippet: false,
            detail: None,
            data: Value::Null,
            is_dead: false,
            also: Vec::new(),
        }
    }

    /// Sets the kind of the item.
    pub(super) fn of_kind(self, kind: CompletionItemKind) -> Self {
        Self { kind, ..self }
    }

    pub(super) fn detail(self, text: impl Into<String>) -> Self {
        Self { detail: Some(text.into()), ..self }
    }

    /// Inserts `text` instead of the label.
    pub(super) fn inserting(self, text: impl Into<String>) -> Self {
        Self { insert: text.into(), ..self }
    }

    /// Inserts a snippet instead of the label.
    pub(super) fn snippet(self, text: impl Into<String>) -> Self {
        Self { insert: text.into(), is_snippet: true, ..self }
    }

    /// Uses the page of a rule as the documentation.
    pub(super) fn rule(self, id: &str) -> Self {
        Self { data: json!({ "rule": id }), ..self }
    }

    /// Uses an entry in the table of keys as the documentation.
    pub(super) fn key(self, path: &[String]) -> Self {
        Self { data: json!({ "key": path }), ..self }
    }
}

/// Converts items to LSP completions for one cursor position.
pub(super) struct CompletionWriter<'a> {
    pub client: &'a EditorClient,
    pub document: &'a OpenDocument,
    pub place: &'a CursorContext,
    pub role: DocumentRole,
}

impl CompletionWriter<'_> {
    /// Whether the word at the cursor already has a `:` or `=` after it, as a key of YAML or TOML does.
    fn is_word_followed_by_value(&self) -> bool {
        let rest = self.document.text.get(self.place.end..).unwrap_or_default();
        rest.trim_start_matches([' ', '"', '\'']).starts_with([':', '='])
    }

    /// Converts an item to its LSP form. `rank` is its position in the list that the user sees. Returns `None`
    /// if the item does not fit the text around the cursor.
    pub(super) fn write(&self, rank: usize, item: CompletionCandidate) -> Option<CompletionItem> {
        let text = &self.document.text;
        // A key is normally inserted with its colon. If the user corrects `imag: nginx`, only the name is replaced.
        let replaces_key_name =
            item.kind == CompletionItemKind::Property && self.is_word_followed_by_value();

        // A snippet has placeholders such as `${1:name}`. A client without snippets gets plain text.
        let keeps_snippet = item.is_snippet && self.client.snippets;
        let new_text = if replaces_key_name {
            item.label.clone()
        } else if item.is_snippet && !keeps_snippet {
            plain(&item.insert)
        } else {
            item.insert
        };
        // Remove what this client cannot insert, such as further lines.
        let new_text = self.adapt(new_text, keeps_snippet);

        // A key, a list item or a choice replaces the whole word under the cursor. For any other value,
        // `fit_into_yaml` decides how much of the text after the cursor (`typed.end`) stays.
        let is_choice =
            matches!(item.kind, CompletionItemKind::EnumMember | CompletionItemKind::Unit);
        let end = if replaces_key_name || is_choice || self.place.slot != ExpectedElement::Value {
            self.place.end
        } else {
            text.len().min(self.place.typed.end)
        };
        // Mark the text as a snippet only if it still has a `$`. Without one, it has no placeholder.
        let is_snippet = keeps_snippet && !replaces_key_name && new_text.contains('$');
        let is_multiline = new_text.contains('\n');

        // Filter variables by the inserted text. The typed prefix includes the `$`, and Neovim 0.11
        // matches only against that.
        let is_variable = item.kind == CompletionItemKind::Variable;
        let filter = if is_variable { new_text.clone() } else { item.label.clone() };

        let mut insertion = Insertion { text: new_text, end, kind: item.kind, is_snippet };
        // The settings file is TOML, and a replaced name keeps the punctuation around it.
        if self.role != DocumentRole::Settings && !replaces_key_name {
            insertion = insertion.fit_into_yaml(text, self.place)?;
        }
        let range = self.document.lines.range(text, self.place.typed.start..insertion.end);

        // Edits elsewhere in the file, such as the declaration of a new network.
        let also = item.also.into_iter();
        let also = also.map(|edit| {
            TextEdit::new(self.document.lines.range(text, edit.span.range()), edit.replacement)
        });
        let also: Vec<TextEdit> = also.collect();

        Some(CompletionItem {
            label: item.label,
            kind: Some(item.kind),
            // Editors strike through a deprecated item, which suits a key that Swarm ignores.
            tags: item.is_dead.then(|| vec![CompletionItemTag::Deprecated]),
            detail: item.detail,
            filter_text: Some(filter),
            // Clients sort by this text, so the zeros keep rank 10 after rank 9.
            sort_text: Some(format!("{rank:04}")),
            insert_text_format: is_snippet.then_some(InsertTextFormat::Snippet),
            insert_text_mode: is_multiline.then_some(InsertTextMode::AdjustIndentation),
            text_edit: Some(CompletionItemTextEdit::TextEdit(TextEdit::new(range, insertion.text))),
            additional_text_edits: (!also.is_empty()).then_some(also),
            data: (!item.data.is_null()).then_some(item.data),
            ..CompletionItem::default()
        })
    }

    /// Removes what the client cannot insert.
    fn adapt(&self, mut text: String, is_snippet: bool) -> String {
        let begins_list = self.place.slot == ExpectedElement::Key && text.starts_with("- ");
        if begins_list && !is_snippet {
            text = plain(&text);
        }
        if !self.client.snippets {
            // Neovim before 0.10 inserts a NUL byte instead of a line break.
            text.truncate(text.find('\n').unwrap_or(text.len()));
        }
        text
    }
}

/// Converts a snippet to plain text. Each placeholder becomes its default or its first choice.
pub(super) fn plain(snippet: &str) -> String {
    let mut text = String::new();
    let mut rest = snippet;
    while let Some(at) = rest.find('$') {
        text.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        if let Some(inner) = rest.strip_prefix('{') {
            let end = inner.find('}').unwrap_or(inner.len());
            let body = &inner[..end];
            if let Some((_, default)) = body.split_once(':') {
                text.push_str(default);
            } else if let Some((_, choices)) = body.split_once('|') {
                text.push_str(choices.split([',', '|']).next().unwrap_or_default());
            }
            rest = inner.get(end + 1..).unwrap_or_default();
        } else {
            rest = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        }
    }
    text.push_str(rest);
    text.trim_end_matches('\n').to_owned()
}

/// Handles `completionItem/resolve` by adding the documentation to an item.
pub(in crate::lsp) fn resolve(server: &mut Server, item: &CompletionItem) -> Value {
    let mut item = item.clone();
    let data = item.data.clone().unwrap_or_default();
    let text = if let Some(rule) = data.get("rule").and_then(Value::as_str) {
        rules::lookup(rule).map(Rule::readable_page)
    } else {
        let path = data.get("key").and_then(Value::as_array);
        let path: Option<Vec<&str>> = path.map(|it| it.iter().filter_map(Value::as_str).collect());
        path.and_then(|it| keys::lookup(&it).map(hover::key_text))
    };

    if let Some(text) = text {
        let kind =
            if server.client.markdown { MarkupKind::Markdown } else { MarkupKind::PlainText };
        item.documentation =
            Some(Documentation::MarkupContent(MarkupContent { kind, value: text }));
    }
    serde_json::to_value(item).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::plain;

    #[test]
    fn clients_without_snippet_support_get_plain_text() {
        assert_eq!(plain("image: $0"), "image: ");
        assert_eq!(plain("mode: ${1|a,b|}"), "mode: a");
        assert_eq!(plain("${1:name}:\n  $0"), "name:\n  ");
        assert_eq!(plain("a"), "a");
    }
}
