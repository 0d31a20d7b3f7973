//! Dispatches requests to their handlers.

use lsp_server::ErrorCode;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::lsp::server::{RequestError, Server};
use crate::lsp::{actions, complete, format, hover, navigate, outline, pull, rename, tokens};

/// Runs the handler for `method` and returns its response.
pub(super) fn answer(
    server: &mut Server,
    method: &str,
    params: Value,
) -> Result<Value, RequestError> {
    match method {
        "textDocument/completion" => with(server, params, complete::complete),
        "completionItem/resolve" => with(server, params, complete::resolve),
        "textDocument/codeAction" => with(server, params, actions::actions),
        "workspace/executeCommand" => fallible(server, params, actions::saving::execute),
        "textDocument/hover" => with(server, params, hover::hover),
        "textDocument/definition" => with(server, params, navigate::definition),
        "textDocument/references" => with(server, params, navigate::references),
        "textDocument/documentHighlight" => with(server, params, navigate::highlight),
        "textDocument/prepareRename" => with(server, params, rename::prepare),
        "textDocument/rename" => fallible(server, params, rename::rename),
        "textDocument/documentSymbol" => with(server, params, outline::symbols),
        "textDocument/formatting" => with(server, params, format::whole),
        "textDocument/rangeFormatting" => with(server, params, format::range),
        "textDocument/semanticTokens/full" => with(server, params, tokens::full),
        "textDocument/semanticTokens/full/delta" => with(server, params, tokens::delta),
        "textDocument/semanticTokens/range" => with(server, params, tokens::range),
        "textDocument/foldingRange" => with(server, params, outline::folds),
        "textDocument/selectionRange" => with(server, params, outline::selections),
        "textDocument/documentLink" => with(server, params, outline::links),
        "swarm-plan/text" => with(server, params, pull::text),
        "workspace/symbol" => with(server, params, outline::workspace),
        "textDocument/diagnostic" => with(server, params, pull::document),
        "workspace/textDocumentContent" => with(server, params, pull::page),
        _ => Err(RequestError::new(ErrorCode::MethodNotFound, format!("no method `{method}`"))),
    }
}

fn fallible<P: DeserializeOwned>(
    server: &mut Server,
    params: Value,
    work: impl FnOnce(&mut Server, &P) -> Result<Value, RequestError>,
) -> Result<Value, RequestError> {
    let params = serde_json::from_value(params)
        .map_err(|it| RequestError::new(ErrorCode::InvalidParams, it.to_string()))?;
    work(server, &params)
}

fn with<P: DeserializeOwned, R: Serialize>(
    server: &mut Server,
    params: Value,
    work: impl FnOnce(&mut Server, &P) -> R,
) -> Result<Value, RequestError> {
    let params = serde_json::from_value(params)
        .map_err(|it| RequestError::new(ErrorCode::InvalidParams, it.to_string()))?;
    let found = work(server, &params);
    serde_json::to_value(found)
        .map_err(|it| RequestError::new(ErrorCode::InternalError, it.to_string()))
}
