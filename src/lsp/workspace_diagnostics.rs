//! The findings of a whole workspace: one stack after the other while nothing else is to be done,
//! so that nobody who types waits for it. Says how far it is.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::time::Instant;

use gen_lsp_types::WorkspaceDiagnosticParams;
use lsp_server::{ErrorCode, RequestId};
use serde_json::{Value, json};

use crate::lsp::convert::path_of;
use crate::lsp::project::{Job, Key, SETTINGS};
use crate::lsp::pull::report;
use crate::lsp::server::{Failure, Server};

/// A client without a token of its own is told of so many stacks or more.
const MANY: usize = 10;

/// A request for all findings that is not answered yet.
#[derive(Debug)]
pub(super) struct WorkspaceRequest {
    id: RequestId,
    /// What the client knows, by file.
    known: BTreeMap<PathBuf, String>,
    /// What is still to be checked; none before it begins.
    jobs: Option<Vec<Job>>,
    count: usize,
    /// Where the client wants to hear how far it is, and of findings before all are found.
    progress: Option<Value>,
    partial: Option<Value>,
}

impl Server {
    /// Takes a request for all findings.
    pub(super) fn workspace_request(&mut self, id: RequestId, params: Value) -> io::Result<()> {
        let params: WorkspaceDiagnosticParams = match serde_json::from_value(params) {
            Ok(params) => params,
            Err(error) => {
                let failure = Failure::new(ErrorCode::InvalidParams, error.to_string());
                return self.respond(id, Err(failure));
            }
        };
        let known = params.previous_result_ids.iter();
        self.workspace_requests.push(WorkspaceRequest {
            id,
            known: known.map(|it| (path_of(&it.uri), it.value.clone())).collect(),
            jobs: None,
            count: 0,
            progress: params.work_done_progress_params.work_done_token.map(|it| json!(it)),
            partial: params.partial_result_params.partial_result_token.map(|it| json!(it)),
        });
        Ok(())
    }

    /// Whether there is something to do for a request that waits, and nobody types. A client that
    /// knows everything is answered when something changes, where it would tell us of files.
    pub(super) fn has_workspace_request(&self) -> bool {
        let news = !self.client.registers_watchers || self.reported_round != Some(self.round);
        let is_due = |it: &WorkspaceRequest| news || it.jobs.is_some() || it.known.is_empty();
        self.deadline.is_none() && self.workspace_requests.first().is_some_and(is_due)
    }

    /// Nothing else is to be done: checks what has changed, or one more stack of the workspace.
    pub(super) fn idle(&mut self) -> io::Result<()> {
        if self.preview_deadline().is_some_and(|it| it <= Instant::now()) {
            return self.answer_preview_requests();
        }
        if self.deadline.is_some_and(|it| it <= Instant::now()) {
            return self.check();
        }
        if !self.has_workspace_request() {
            return Ok(());
        }
        let mut request = self.workspace_requests.remove(0);
        let Some(jobs) = &mut request.jobs else {
            self.begin(&mut request)?;
            self.workspace_requests.insert(0, request);
            return Ok(());
        };
        let Some(job) = jobs.pop() else { return self.end(request) };
        let (left, key) = (jobs.len(), job.key.clone());
        let files = self.files();
        // The hook has told what a failure was; the others are checked all the same.
        let _ = self.safely(|server| {
            server.fresh(job, &files);
            Ok(Value::Null)
        });
        let done = request.count - left;
        let value = json!({
            "kind": "report",
            "message": format!("{done} of {}", request.count),
            "percentage": done * 100 / request.count.max(1),
        });
        self.progress(request.progress.as_ref(), &value)?;
        if request.partial.is_some() {
            let waits = |path: &PathBuf| {
                let left = request.jobs.iter().flatten();
                left.into_iter().any(|it| it.key.files.contains(path))
            };
            let files: Vec<_> = key.files.into_iter().filter(|it| !waits(it)).collect();
            let items = self.items(&mut request, files);
            self.progress(request.partial.as_ref(), &json!({ "items": items }))?;
        }
        self.workspace_requests.insert(0, request);
        Ok(())
    }

    /// Looks for all stacks below the workspace's folders.
    fn begin(&mut self, request: &mut WorkspaceRequest) -> io::Result<()> {
        self.reported_round = Some(self.round);
        let files = self.files();
        let mut jobs = self.jobs(&files);
        for folder in self.client.folders.clone() {
            for job in self.projects.all(&folder.join(SETTINGS), &files) {
                let is_below = |it: &PathBuf| it.starts_with(&folder);
                if job.key.files.iter().any(is_below) {
                    jobs.entry(job.key.clone()).or_insert(job);
                }
            }
        }
        self.keep(|it| jobs.contains_key(it));
        let is_due = |it: &Key| self.stale.contains(it) || !self.snapshots.contains_key(it);
        let due = jobs.keys().filter(|it| is_due(it)).count();
        request.count = jobs.len();
        // The last is taken first.
        request.jobs = Some(jobs.into_values().rev().collect());
        if request.progress.is_none() && self.client.shows_progress && due >= MANY {
            let token = json!(format!("stacks-{}", self.round));
            let params = json!({ "token": token });
            self.ask("progress", "window/workDoneProgress/create", params)?;
            request.progress = Some(token);
        }
        let value = json!({ "kind": "begin", "title": "Checking stacks", "percentage": 0 });
        self.progress(request.progress.as_ref(), &value)
    }

    fn end(&mut self, mut request: WorkspaceRequest) -> io::Result<()> {
        self.progress(request.progress.as_ref(), &json!({ "kind": "end" }))?;
        let files = self.diagnostic_store.files();
        let mut items = self.items(&mut request, files);
        if request.partial.is_some() {
            // An answer that comes in parts is empty at last.
            let rest = std::mem::take(&mut items);
            self.progress(request.partial.as_ref(), &json!({ "items": rest }))?;
        }
        self.respond(request.id, Ok(json!({ "items": items })))
    }

    /// The reports of files, those left out that the client has had.
    fn items(
        &self,
        request: &mut WorkspaceRequest,
        files: impl IntoIterator<Item = PathBuf>,
    ) -> Vec<Value> {
        let item = |path: PathBuf| {
            let mut item = report(self, &path, request.known.get(&path).map(String::as_str));
            if request.partial.is_some() {
                let id = item["resultId"].as_str().unwrap_or_default().to_owned();
                if request.known.insert(path.clone(), id.clone()) == Some(id) {
                    return None;
                }
            }
            item["uri"] = json!(self.client.uri(&path));
            item["version"] = json!(self.documents.get(&path).map(|it| it.version));
            Some(item)
        };
        files.into_iter().filter_map(item).collect()
    }

    fn progress(&mut self, token: Option<&Value>, value: &Value) -> io::Result<()> {
        match token {
            Some(token) => self.tell("$/progress", json!({ "token": token, "value": value })),
            None => Ok(()),
        }
    }

    /// Answers requests that wait with an error: one of them, or all.
    pub(super) fn give_up(&mut self, id: Option<&RequestId>) -> io::Result<()> {
        let is_it = |it: &mut WorkspaceRequest| id.is_none_or(|id| it.id == *id);
        for it in self.workspace_requests.extract_if(.., is_it).collect::<Vec<_>>() {
            if it.jobs.is_some() {
                self.progress(it.progress.as_ref(), &json!({ "kind": "end" }))?;
            }
            self.respond(it.id, Err(Failure::new(ErrorCode::RequestCanceled, "cancelled")))?;
        }
        Ok(())
    }
}
