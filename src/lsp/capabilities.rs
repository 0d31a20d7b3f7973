//! The capabilities that the server announces to the client.

use serde_json::{Value, json};

use crate::lsp::actions::saving;
use crate::lsp::client::EditorClient;
use crate::lsp::tokens;

/// Builds the response to `initialize`.
pub(super) fn of(client: &EditorClient) -> Value {
    let mut capabilities = json!({
        "positionEncoding": client.encoding.name(),
        // The value 2 asks for incremental changes instead of the whole text.
        "textDocumentSync": { "openClose": true, "change": 2, "save": true },
        "completionProvider": {
            "triggerCharacters": [":", " ", "$", "{", "*", "/", "=", "[", ","],
            "resolveProvider": true,
        },
        "codeActionProvider": code_actions(client),
        "executeCommandProvider": { "commands": [saving::COMMAND] },
        "inlayHintProvider": true,
        "codeLensProvider": {},
        "hoverProvider": true,
        "definitionProvider": true,
        "referencesProvider": true,
        "documentHighlightProvider": true,
        "documentSymbolProvider": true,
        "documentFormattingProvider": true,
        "documentRangeFormattingProvider": true,
        "semanticTokensProvider": {
            "legend": { "tokenTypes": tokens::KINDS, "tokenModifiers": [] },
            "full": { "delta": true },
            "range": true,
        },
        "foldingRangeProvider": true,
        "selectionRangeProvider": true,
        "documentLinkProvider": {},
        "workspaceSymbolProvider": true,
        "renameProvider": { "prepareProvider": true },
        "workspace": {
            "workspaceFolders": { "supported": true, "changeNotifications": true },
        },
    });

    // A client that does not request diagnostics gets them pushed, which needs no capability.
    if client.pulls {
        capabilities["diagnosticProvider"] = json!({
            "identifier": "swarm-plan",
            "interFileDependencies": true,
            "workspaceDiagnostics": true,
        });
    }
    // The server can supply the page of a rule as a document with a `swarm-plan:` URI.
    if client.reads_pages {
        capabilities["workspace"]["textDocumentContent"] = json!({ "schemes": ["swarm-plan"] });
    }

    json!({
        "capabilities": capabilities,
        "serverInfo": { "name": "swarm-plan", "version": env!("CARGO_PKG_VERSION") },
    })
}

/// Offers code actions only to a client that can apply their edits. To any other, a server may send nothing but commands.
fn code_actions(client: &EditorClient) -> Value {
    if !client.takes_action_literals {
        return json!(false);
    }
    json!({ "codeActionKinds": ["quickfix", "refactor.rewrite", "source.fixAll.swarm-plan"] })
}
