//! Handles pull diagnostics and requests for the contents of documents.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::time::Instant;

use gen_lsp_types::{DocumentDiagnosticParams, TextDocumentContentParams};
use serde_json::{Value, json};

use crate::lsp::convert::path_of;
use crate::lsp::diagnostics;
use crate::lsp::server::Server;
use crate::rules;

/// Handles `textDocument/diagnostic`.
pub(super) fn document(server: &mut Server, params: &DocumentDiagnosticParams) -> Value {
    let path = path_of(&params.text_document.uri);
    server.refresh_diagnostics(&path);
    // Schedule a check, which makes the client refresh its hints if a dependency has changed.
    server.deadline.get_or_insert_with(Instant::now);
    report(server, &path, params.previous_result_id.as_deref())
}

/// Returns the diagnostic report for a file, or `unchanged` if the client already has it.
///
/// The result id also covers the document's contents. An editor drops the diagnostics in replaced
/// text, so they must be sent again after an edit even if they are the same.
pub(super) fn report(server: &Server, path: &Path, known: Option<&str>) -> Value {
    let found = server.diagnostic_store.of(path);
    let mut hasher = DefaultHasher::new();
    found.hash(&mut hasher);
    server.documents.get(path).map(|it| &it.text).hash(&mut hasher);
    let id = format!("{:016x}", hasher.finish());
    if known == Some(id.as_str()) {
        json!({ "kind": "unchanged", "resultId": id })
    } else {
        json!({ "kind": "full", "resultId": id, "items": found })
    }
}

/// Handles `swarm-plan/text`, which returns the server's copy of a document for debugging
/// synchronization.
pub(super) fn text(server: &mut Server, params: &DocumentDiagnosticParams) -> Value {
    let document = server.documents.get(&path_of(&params.text_document.uri));
    json!(document.map(|it| it.text.as_str()))
}

/// Handles `workspace/textDocumentContent`, which returns a rule's page.
pub(super) fn page(_: &mut Server, params: &TextDocumentContentParams) -> Value {
    let entry = diagnostics::rule_of(&params.uri).and_then(rules::find);
    json!({ "text": entry.map(rules::Entry::documentation).unwrap_or_default() })
}
