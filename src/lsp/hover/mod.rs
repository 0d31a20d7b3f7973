//! Hover information. It never shows the value of a secret.
//!
//! Start at `text_at`, which chooses among `anchor`, `variable`, `object` and `value` in a stack file. `schema` serves
//! inventories and settings.

mod anchor;
mod object;
mod schema;
mod value;
pub(super) mod variable;

use std::fmt::Write;
use std::path::Path;

use gen_lsp_types::{Contents, Hover, HoverParams, MarkupContent, MarkupKind};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::keys::{KeyDoc, Usage};
use swarm_plan_lint::rules;

use crate::lsp::complete::{keys, matches};
use crate::lsp::convert::path_of;
use crate::lsp::project::DocumentRole;
use crate::lsp::server::Server;
use crate::lsp::symbols::{self, SymbolCategory};
use crate::lsp::target::{NodeAtOffset, target};
use crate::lsp::{anchors, traefik};

pub(super) use value::nodes_that_meet;

/// Handles `textDocument/hover`.
pub(super) fn hover(server: &mut Server, params: &HoverParams) -> Option<Hover> {
    let position = &params.text_document_position_params;
    let path = path_of(&position.text_document.uri);
    if !server.client.wants("hover") {
        return None;
    }

    let document = server.documents.get(&path)?.clone();
    let offset = document.lines.offset(&document.text, position.position);
    let (text, span) = match server.role(&path) {
        DocumentRole::Stack | DocumentRole::Draft => text_at(server, &path, &document.text, offset),
        DocumentRole::Inventory => schema::inventory(&server.tree(&path)?.document.root, offset),
        DocumentRole::Settings => schema::settings(&document.text, offset),
        DocumentRole::Nothing => None,
    }?;

    let kind = if server.client.markdown { MarkupKind::Markdown } else { MarkupKind::PlainText };
    Some(Hover {
        contents: Contents::MarkupContent(MarkupContent { kind, value: text }),
        range: Some(document.lines.range(&document.text, span.range())),
    })
}

/// Returns the hover text at an offset of a stack file, and the span that it is about.
///
/// A rule id, an anchor, a variable or a Traefik key gets only its own text, in that order of priority. Anything
/// else combines the object that it names, the meaning of its value, and the documentation of its key.
fn text_at(server: &mut Server, path: &Path, text: &str, offset: usize) -> Option<(String, Span)> {
    if let Some(found) = rule(text, offset) {
        return Some(found);
    }

    let tree = server.tree(path)?;
    if let Some(anchor) = anchor::at(server, &tree, offset) {
        return Some(anchor);
    }
    let mut target = target(&tree.document.root, offset)?;
    target.path = anchors::effective_path(text, offset, &target.path);
    if let Some(found) = variable::at(server, path, &tree, &target, offset) {
        return Some(found);
    }
    if let Some((found, span)) = traefik::hover(server, path, text, offset) {
        return Some((masked(server, path, found), span));
    }

    let trees = server.trees(path);
    let mut parts = Vec::new();
    let mut span = target.span();
    if let Some(symbol) = symbols::at(&trees, path, offset) {
        span = Span::new(span.source, symbol.range.start, symbol.range.end);
        parts.extend(object::describe(&trees, symbol.kind, &symbol.name));
        if symbol.is_declaration && symbol.kind == SymbolCategory::Service {
            parts.extend(value::placement(server, path, &symbol.name));
        }
    }

    if !target.on_key {
        parts.extend(
            value::meaning(server, path, &target).into_iter().map(|it| masked(server, path, it)),
        );
    }

    // On a value, the general documentation of its key is only a fallback for when nothing more specific is known.
    if parts.is_empty() || target.on_key {
        parts.extend(documentation_at(target.path.clone()));
    }
    (!parts.is_empty()).then(|| (parts.join("\n\n"), span))
}

/// Returns the documentation of the key at `path`. List items use that of their list.
fn documentation_at(mut path: Vec<String>) -> Option<String> {
    let is_index = |step: &String| step.bytes().all(|it| it.is_ascii_digit());
    while path.last().is_some_and(is_index) {
        path.pop();
    }
    keys::lookup(&path).map(key_text)
}

/// Hides the secrets of the stack in a text about its values.
fn masked(server: &mut Server, path: &Path, text: String) -> String {
    server.last_snapshot(path).map(|it| it.mask().message(&text)).unwrap_or(text)
}

/// Formats the documentation of a key as Markdown.
pub(super) fn key_text(key: &KeyDoc) -> String {
    let mut text = format!("**{}**: {}", key.name, keys::kind(key.shape));
    // `since` is the minor version of the file format, and 0 for a key that every 3.x has.
    if key.since > 0 {
        // Writing to a string cannot fail.
        let _ = write!(text, ", since version 3.{}", key.since);
    }
    text.push_str("\n\n");
    text.push_str(key.doc);

    let note = match key.usage {
        // The documentation of a silently ignored key already says so.
        Usage::Used | Usage::Ignored => None,
        Usage::Unsupported => Some("Docker prints a warning and deploys the rest.".to_owned()),
        Usage::Deprecated(advice) => Some(format!("Docker prints a warning: {advice}")),
        Usage::Forbidden(advice) => Some(advice.to_owned()),
    };
    if let Some(note) = note {
        text.push_str("\n\n");
        text.push_str(&note);
    }
    text
}

/// Returns the documentation of the rule whose ID is at `offset` in a comment such as
/// `# swarm-plan: ignore[image-major-jump]`, and the span of that ID.
fn rule(text: &str, offset: usize) -> Option<(String, Span)> {
    // Find the word around the cursor. An ID consists of letters, digits and hyphens.
    let is_part = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let before = text.get(..offset)?;
    let line = before.rfind('\n').map_or(0, |it| it + 1);
    let start = before.rfind(|c| !is_part(c)).map_or(0, |it| it + 1).max(line);
    let rest = text.get(offset..)?;
    let end = offset + rest.find(|c| !is_part(c)).unwrap_or(rest.len());

    // Outside such a comment, the same word could be anything, such as the name of a service.
    let comment = text.get(line..start)?;
    if !comment.contains("swarm-plan:") {
        return None;
    }

    let entry = rules::lookup(text.get(start..end)?)?;
    Some((
        entry.readable_page(),
        Span::new(swarm_plan_core::source::SourceId::default(), start, end),
    ))
}

/// Whether the path of `target` matches `pattern`.
fn is_at(target: &NodeAtOffset, pattern: &str) -> bool {
    matches(&target.path, pattern)
}
