//! Handles notifications about changed documents, files, workspace folders and configuration.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use gen_lsp_types::{
    DidChangeTextDocumentParams, DidChangeWorkspaceFoldersParams, DidCloseTextDocumentParams,
    DidOpenTextDocumentParams, DidSaveTextDocumentParams,
};
use lsp_server::Response;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::lsp::actions::saving;
use crate::lsp::convert::{LineStarts, path_of};
use crate::lsp::files::OpenDocument;
use crate::lsp::server::Server;

/// The time to wait for another keystroke before diagnostics are sent.
pub(super) const PAUSE: Duration = Duration::from_millis(50);

impl Server {
    /// Handles `initialized` by registering file watchers and requesting the configuration.
    pub(super) fn initialized(&mut self) -> io::Result<()> {
        self.start_watching()?;
        self.request_configuration()
    }

    fn request_configuration(&mut self) -> io::Result<()> {
        if !self.client.sends_configuration {
            return Ok(());
        }
        let params = json!({ "items": [{ "section": "swarm-plan" }] });
        self.send_request("configuration", "workspace/configuration", params)
    }

    /// Handles `workspace/didChangeConfiguration`. Requests the new settings if the client supports
    /// that, and otherwise reads them from the notification.
    pub(super) fn configured(&mut self, params: &Value) -> io::Result<()> {
        let settings = params.get("settings").filter(|it| it.is_object());
        if !self.client.sends_configuration
            && let Some(settings) = settings
        {
            self.change_settings(settings);
        }
        self.request_configuration()
    }

    /// Handles a response from the client.
    pub(super) fn response(&mut self, it: &Response) {
        saving::finish(self, it);
        // A file can have changed between being read and being watched.
        if it.id.to_string().contains("watch-") && self.is_running() {
            self.look_soon();
        }
        if let Ok(Value::Array(items)) = &it.response_result
            && it.id.to_string().contains("configuration-")
            && let Some(section) = items.first().filter(|it| it.is_object())
        {
            self.change_settings(section);
        }
    }

    fn change_settings(&mut self, settings: &Value) {
        self.client.configure(settings);
        self.projects.nodes.clone_from(&self.client.settings.nodes);
        self.stop_typing_if_paused();
        self.all_changed();
    }

    /// Applies a notification about documents, files or folders. Unknown methods and invalid
    /// parameters are ignored.
    pub(super) fn synchronize(&mut self, method: &str, params: Value) {
        match method {
            "textDocument/didOpen" => with(params, |it| self.open(it)),
            "textDocument/didChange" => with(params, |it| self.change(&it)),
            "textDocument/didClose" => with(params, |it| self.close(&it)),
            "textDocument/didSave" => with(params, |it| self.saved(&it)),
            "workspace/didChangeWatchedFiles" => with(params, |it| self.watched(&it)),
            "workspace/didChangeWorkspaceFolders" => with(params, |it| self.folders(&it)),
            _ => {}
        }
    }

    /// Handles `textDocument/didOpen`: stores the editor's text, which from now on replaces the file on disk, and
    /// schedules a check.
    fn open(&mut self, params: DidOpenTextDocumentParams) {
        let opened = params.text_document;
        let path = path_of(&opened.uri);
        self.client.remember_uri(&path, &opened.uri);
        self.openings += 1;

        let text = Arc::new(opened.text);
        let document = OpenDocument {
            opening: self.openings,
            is_edited: false,
            is_saved: false,
            burst: None,
            path: path.clone(),
            language: serde_json::to_value(&opened.language_id)
                .ok()
                .and_then(|it| it.as_str().map(str::to_owned))
                .unwrap_or_default(),
            version: opened.version,
            lines: LineStarts::of(&text, self.client.encoding),
            checked_text: Arc::clone(&text),
            text,
        };

        // Opening a file changes no stack if discovery has listed it and its text is that on the disk. If it was open
        // already, the cached results may come from the editor's earlier text.
        let is_known = document.is_on_disk() && self.projects.has_listed(&path);
        let was_open = self.documents.insert(path.clone(), document).is_some();
        if was_open || !is_known {
            self.all_changed();
        }
        // Forget what was sent, so that the opened document gets its diagnostics even if they are unchanged.
        self.published.sent.remove(&path);
        // Also look for changes on disk before that check.
        self.watching.must_look = true;
        // The user is not typing yet, so check immediately.
        self.deadline = Some(Instant::now());
    }

    /// Handles `textDocument/didChange`: updates the text of a document, and schedules the checks that this needs.
    fn change(&mut self, params: &DidChangeTextDocumentParams) {
        let it = &params.text_document;
        let path = path_of(&it.text_document_identifier.uri);
        let Some(mut document) = self.documents.get(&path).cloned() else { return };
        let before = Arc::clone(&document.text);
        document.version = it.version;
        document.change(&params.content_changes, self.client.encoding);
        document.is_saved = false;
        // An editor also reports it as an edit if it reloads a file that another program has changed.
        document.is_edited = !document.is_on_disk();

        // The text also matches the disk again if the user deletes what they have just typed. If the checks have never
        // seen the difference, treat that as more typing, because a reload would discard all cached results.
        let undoes_typing = document.is_being_typed()
            && document.text != before
            && document.text == document.checked_text;
        let is_reloaded = !document.is_edited && !undoes_typing;
        if is_reloaded {
            self.documents.insert(path.clone(), document);
            self.now_matches_disk(&path);
        } else if document.text == before {
            // Only the version is new. The results still hold, but have to be published for it.
            self.documents.insert(path, document);
            self.deadline.get_or_insert_with(Instant::now);
        } else {
            // The user is typing. The burst tracks where the edits move the diagnostics from before the typing.
            document.burst = self.next_burst(&path);
            if let Some(burst) = &mut document.burst {
                burst.follow(&before, &document.text);
            }
            self.documents.insert(path.clone(), document);
            self.edited(&path);
        }
    }

    fn saved(&mut self, params: &DidSaveTextDocumentParams) {
        let path = path_of(&params.text_document.uri);
        if let Some(it) = self.documents.get_mut(&path) {
            it.is_edited = false;
            it.is_saved = true;
        }
        self.now_matches_disk(&path);
    }

    /// Shows all diagnostics of a document that was saved or reloaded.
    fn now_matches_disk(&mut self, path: &Path) {
        if let Some(document) = self.documents.get_mut(path) {
            document.burst = None;
        }
        self.pass_to_checks(path);
        self.stop_typing();
        self.all_changed();
    }

    /// Handles `textDocument/didClose`, after which checks read the file on disk instead of the editor's text.
    fn close(&mut self, params: &DidCloseTextDocumentParams) {
        let path = path_of(&params.text_document.uri);
        self.sent_tokens.remove(&path);
        let Some(document) = self.documents.remove(&path) else { return };
        if document.is_being_typed() {
            self.stop_typing();
        }
        // The cached results still hold if the checks have seen the text that is on disk, and discovery has listed the
        // file.
        let was_checked = document.checked_text == document.text;
        if was_checked && document.is_on_disk() && self.projects.has_listed(&path) {
            // Record the file as read from disk, so that a later change to it is noticed.
            self.projects.record(&path);
            // A closed file shows only errors and warnings, so the workspace's diagnostics must be reported again.
            self.reported_round = None;
        } else {
            self.all_changed();
        }
        self.deadline = Some(Instant::now());
    }

    fn folders(&mut self, params: &DidChangeWorkspaceFoldersParams) {
        let removed: Vec<PathBuf> =
            params.event.removed.iter().map(|it| path_of(&it.uri)).collect();
        self.client.folders.retain(|it| !removed.contains(it));
        self.client.folders.extend(params.event.added.iter().map(|it| path_of(&it.uri)));
        self.projects.folders.clone_from(&self.client.folders);
        self.all_changed();
    }

    /// Forgets all that was read, and schedules a check.
    pub(super) fn all_changed(&mut self) {
        let is_edited =
            |path: &PathBuf| self.documents.get(path).is_some_and(|document| document.is_edited);
        self.last_intact.retain(|key, _| !key.files.iter().any(is_edited));
        self.dependencies_changed |= self.round > 0 || !self.snapshots.is_empty();
        self.mark_all_stale();
        self.discover_again();
    }

    /// Schedules a new discovery, and a check of the stale stacks.
    pub(super) fn discover_again(&mut self) {
        self.projects.forget();
        self.reschedule_check();
    }

    /// Abandons the running check, whose inputs are outdated, and schedules a new one.
    pub(super) fn reschedule_check(&mut self) {
        self.published.checking.clear();
        self.round += 1;
        self.worker.abandon(self.round);
        // Start early enough for the check to finish when the pause ends, but wait at least half of
        // the pause.
        self.deadline =
            Some(Instant::now() + PAUSE.saturating_sub(self.check_duration).max(PAUSE / 2));
    }
}

fn with<T: DeserializeOwned>(params: Value, work: impl FnOnce(T)) {
    if let Ok(params) = serde_json::from_value(params) {
        work(params);
    }
}
