//! Handles pull diagnostics and requests for the contents of documents.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::time::Instant;

use gen_lsp_types::{Diagnostic, DocumentDiagnosticParams, TextDocumentContentParams};
use serde_json::{Value, json};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::rule::Rule;

use crate::lsp::convert::path_of;
use crate::lsp::diagnostics;
use crate::lsp::server::Server;

/// Handles `textDocument/diagnostic`.
pub(super) fn document(server: &mut Server, params: &DocumentDiagnosticParams) -> Value {
    let path = path_of(&params.text_document.uri);
    check_stacks_using(server, &path);
    // Schedule a check, which makes the client refresh its hints if a dependency has changed.
    server.deadline.get_or_insert_with(Instant::now);

    let found = server.diagnostics(&path);
    let answer = report(server, &path, &found, params.previous_result_id.as_deref());
    let version = server.documents.get(&path).map(|it| it.version);
    server.published.sent.insert(path, (version, found));
    answer
}

/// Brings the diagnostics of the file at `path` up to date, by checking the stacks that use it, and the settings.
pub(super) fn check_stacks_using(server: &mut Server, path: &Path) {
    // While the user types, a file other than the edited stack file keeps the diagnostics that it already has.
    if !server.client.wants("diagnostics") || server.waits_for_pause(path) {
        return;
    }

    let files = server.files();
    let projects = &server.projects;
    let mut jobs = match server.documents.get(path) {
        Some(document) => projects.jobs(document, &files),
        None => projects.stacks_with(path, &files),
    };
    // A file such as an env file has no jobs of its own. Find the stacks that read it at their last check.
    if jobs.is_empty() {
        let users = server.snapshots.values().filter(|it| it.source(path).is_some());
        jobs.extend(
            users
                .filter_map(|it| it.job.key.files.first())
                .flat_map(|it| projects.stacks_with(it, &files)),
        );
    }

    // Skip the stacks whose last check is good enough for this file. `is_due_for` ignores edits to neighboring stacks
    // if the file is closed, but a request about a stack's own file must take them into account.
    jobs.retain(|it| {
        server.is_due_for(&it.key, path) || it.key.files.iter().any(|file| file == path)
    });
    for job in jobs {
        server.current_snapshot(job, &files);
    }
    server.check_settings(&files);
}

/// Returns the diagnostic report for a file, or `unchanged` if the client already has it.
///
/// The result id also covers the document's contents. An editor drops the diagnostics in replaced
/// or reopened text, so they must be sent again even if they are the same.
pub(super) fn report(
    server: &Server,
    path: &Path,
    found: &[Diagnostic],
    known: Option<&str>,
) -> Value {
    let mut hasher = DefaultHasher::new();
    found.hash(&mut hasher);
    server.documents.get(path).map(|it| (&it.text, it.opening)).hash(&mut hasher);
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
    let entry = diagnostics::rule_of(&params.uri).and_then(rules::lookup);
    json!({ "text": entry.map_or_default(Rule::readable_page) })
}
