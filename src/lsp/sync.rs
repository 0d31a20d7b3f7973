//! Handles notifications about changed documents, files, workspace folders and configuration.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use gen_lsp_types::{
    DidChangeTextDocumentParams, DidChangeWatchedFilesParams, DidChangeWorkspaceFoldersParams,
    DidCloseTextDocumentParams, DidOpenTextDocumentParams, DidSaveTextDocumentParams,
};
use lsp_server::Response;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::lsp::client::ClientSettings;
use crate::lsp::convert::{Lines, path_of};
use crate::lsp::files::Document;
use crate::lsp::project::SETTINGS;
use crate::lsp::server::Server;

/// The time to wait for another keystroke before diagnostics are sent.
const PAUSE: Duration = Duration::from_millis(50);

/// The files that the client is asked to watch. The actual dependencies of a stack are recorded
/// while it is checked.
const WATCHED: &[&str] = &[
    "**/swarm-plan.toml",
    "**/*.{yml,yaml}",
    "**/*.env",
    "**/.env*",
    "**/*.{conf,cfg,ini,json}",
    COMMITS,
];

/// The reflog, which git updates on every commit. Code lenses compare with the last commit.
const COMMITS: &str = "**/.git/logs/HEAD";

impl Server {
    /// Handles `initialized` by registering file watchers and requesting the configuration.
    pub(super) fn initialized(&mut self) -> io::Result<()> {
        if self.client.registers_watchers {
            let watchers: Vec<_> = WATCHED.iter().map(|it| json!({ "globPattern": it })).collect();
            let method = "workspace/didChangeWatchedFiles";
            let options = json!({ "watchers": watchers });
            let registration =
                json!({ "id": "files", "method": method, "registerOptions": options });
            let params = json!({ "registrations": [registration] });
            self.send_request("watch", "client/registerCapability", params)?;
        }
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
        if let Some(settings) = settings.filter(|_| !self.client.sends_configuration) {
            self.change_settings(ClientSettings::of(settings));
        }
        self.request_configuration()
    }

    /// Handles a response from the client. Only configuration responses are used.
    pub(super) fn response(&mut self, it: &Response) {
        if let Ok(Value::Array(items)) = &it.response_result
            && it.id.to_string().contains("configuration-")
            && let Some(section) = items.first().filter(|it| it.is_object())
        {
            self.change_settings(ClientSettings::of(section));
        }
    }

    fn change_settings(&mut self, settings: ClientSettings) {
        self.projects.nodes.clone_from(&settings.nodes);
        self.client.settings = settings;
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

    fn open(&mut self, params: DidOpenTextDocumentParams) {
        let it = params.text_document;
        let path = path_of(&it.uri);
        self.client.remember_uri(&path, &it.uri);
        let document = Document {
            path: path.clone(),
            language: serde_json::to_value(&it.language_id)
                .ok()
                .and_then(|it| it.as_str().map(str::to_owned))
                .unwrap_or_default(),
            version: it.version,
            lines: Lines::of(&it.text, self.client.encoding),
            text: Arc::new(it.text),
        };
        self.documents.insert(path.clone(), document);
        self.diagnostic_store.forget(&path);
        self.changed(&path);
        // The user is not typing yet, so check immediately.
        self.deadline = Some(Instant::now());
    }

    fn change(&mut self, params: &DidChangeTextDocumentParams) {
        let it = &params.text_document;
        let path = path_of(&it.text_document_identifier.uri);
        let encoding = self.client.encoding;
        let Some(document) = self.documents.get_mut(&path) else { return };
        self.previews.saved.remove(&path);
        document.version = it.version;
        document.change(&params.content_changes, encoding);
        self.changed(&path);
    }

    fn saved(&mut self, params: &DidSaveTextDocumentParams) {
        self.previews.saved.insert(path_of(&params.text_document.uri));
        self.all_changed();
    }

    fn close(&mut self, params: &DidCloseTextDocumentParams) {
        let path = path_of(&params.text_document.uri);
        self.sent_tokens.remove(&path);
        if self.documents.remove(&path).is_some() {
            // The file on disk applies again, and may differ from the closed document.
            self.changed(&path);
            self.deadline = Some(Instant::now());
        }
    }

    fn watched(&mut self, params: &DidChangeWatchedFilesParams) {
        // A change on disk can add or remove stacks.
        self.projects.forget();
        for it in &params.changes {
            let path = path_of(&it.uri);
            self.dependencies_changed |= path.ends_with(".git/logs/HEAD");
            self.changed(&path);
        }
    }

    fn folders(&mut self, params: &DidChangeWorkspaceFoldersParams) {
        let removed: Vec<PathBuf> =
            params.event.removed.iter().map(|it| path_of(&it.uri)).collect();
        self.client.folders.retain(|it| !removed.contains(it));
        self.client.folders.extend(params.event.added.iter().map(|it| path_of(&it.uri)));
        self.projects.folders.clone_from(&self.client.folders);
        self.all_changed();
    }

    /// Marks the stacks that depend on `path` as stale and schedules a check.
    fn changed(&mut self, path: &Path) {
        self.projects.invalidate_after_edit(path);
        let everywhere = path.file_name().is_some_and(|it| it == SETTINGS)
            || Some(path) == self.projects.settings.as_deref();
        for (key, it) in &self.snapshots {
            if everywhere || it.depends_on(path) {
                self.dependencies_changed |= !key.files.iter().any(|it| it == path);
                self.stale.insert(key.clone());
            }
        }
        self.reschedule_check();
    }

    /// Marks all stacks as stale and schedules a check.
    fn all_changed(&mut self) {
        self.projects.forget();
        self.stale.extend(self.snapshots.keys().cloned());
        self.dependencies_changed = true;
        self.reschedule_check();
    }

    /// Abandons the running check, whose inputs are outdated, and schedules a new one.
    fn reschedule_check(&mut self) {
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
