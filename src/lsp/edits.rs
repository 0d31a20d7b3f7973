//! Builds LSP workspace edits.

use std::collections::BTreeMap;
use std::path::PathBuf;

use gen_lsp_types::TextEdit;
use serde_json::{Value, json};

use crate::lsp::server::Server;

/// Builds a `WorkspaceEdit` for several files. If the client supports it, the edit includes
/// document versions, so that it is not applied to a document that has changed since.
pub(super) fn workspace(server: &Server, edits: BTreeMap<PathBuf, Vec<TextEdit>>) -> Value {
    if server.client.document_changes {
        let changes = edits.into_iter().map(|(path, edits)| {
            let version = server.documents.get(&path).map(|it| it.version);
            let document = json!({ "uri": server.client.uri(&path), "version": version });
            json!({ "textDocument": document, "edits": edits })
        });
        json!({ "documentChanges": changes.collect::<Vec<_>>() })
    } else {
        let changes: serde_json::Map<String, Value> = edits
            .into_iter()
            .map(|(path, edits)| (server.client.uri(&path).0, json!(edits)))
            .collect();
        json!({ "changes": changes })
    }
}
