//! Formats a document or a range of it with [`swarm_plan_core::yaml::format`].

use std::path::Path;

use gen_lsp_types::{DocumentFormattingParams, DocumentRangeFormattingParams, TextEdit};
use swarm_plan_core::yaml::format::format;

use crate::lsp::convert::path_of;
use crate::lsp::files::OpenDocument;
use crate::lsp::project::DocumentRole;
use crate::lsp::server::Server;

/// Handles `textDocument/formatting`.
pub(super) fn whole(server: &mut Server, params: &DocumentFormattingParams) -> Vec<TextEdit> {
    let Some(it) = formattable(server, &path_of(&params.text_document.uri)) else {
        return Vec::new();
    };
    edits(it, 0..it.text.len())
}

/// Handles `textDocument/rangeFormatting`.
pub(super) fn range(server: &mut Server, params: &DocumentRangeFormattingParams) -> Vec<TextEdit> {
    let Some(it) = formattable(server, &path_of(&params.text_document.uri)) else {
        return Vec::new();
    };
    edits(it, it.lines.bytes(&it.text, params.range))
}

/// Returns the document if it is a stack file or an inventory and formatting is enabled.
fn formattable<'a>(server: &'a Server, path: &Path) -> Option<&'a OpenDocument> {
    let is_ours = matches!(
        server.role(path),
        DocumentRole::Stack | DocumentRole::Draft | DocumentRole::Inventory
    );
    if is_ours && server.client.wants("formatting") { server.documents.get(path) } else { None }
}

fn edits(it: &OpenDocument, range: std::ops::Range<usize>) -> Vec<TextEdit> {
    let changes = format(&it.text, range).into_iter();
    changes.map(|own| TextEdit::new(it.lines.range(&it.text, own.range), own.new)).collect()
}
