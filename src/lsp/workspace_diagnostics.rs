//! Handles `workspace/diagnostic`, with progress reports.
//!
//! Stacks are checked one at a time while the main loop is idle, so that typing stays responsive.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::time::Instant;

use gen_lsp_types::WorkspaceDiagnosticParams;
use lsp_server::{ErrorCode, RequestId};
use serde_json::{Value, json};

use crate::lsp::convert::path_of;
use crate::lsp::project::CheckJob;
use crate::lsp::pull::report;
use crate::lsp::server::{RequestError, Server};

/// The minimum number of stacks to check for which the server creates its own progress token.
const MIN_STACKS_FOR_PROGRESS: usize = 10;

/// A pending `workspace/diagnostic` request.
#[derive(Debug)]
pub(super) struct WorkspaceRequest {
    id: RequestId,
    /// The result id that the client has for each file.
    result_ids: BTreeMap<PathBuf, String>,
    /// The jobs that remain, or `None` if the request has not started.
    jobs: Option<Vec<CheckJob>>,
    count: usize,
    /// The token for progress reports.
    progress: Option<Value>,
    /// The token for partial results, if the client accepts them.
    partial: Option<Value>,
}

impl Server {
    /// Queues a `workspace/diagnostic` request, which [`Self::idle`] processes.
    pub(super) fn workspace_request(&mut self, id: RequestId, params: Value) -> io::Result<()> {
        let params: WorkspaceDiagnosticParams = match serde_json::from_value(params) {
            Ok(params) => params,
            Err(error) => {
                let failure = RequestError::new(ErrorCode::InvalidParams, error.to_string());
                return self.respond(id, Err(failure));
            }
        };

        // A client without file watchers does not report changes on disk, so look for them at each request.
        self.watching.must_look |= !self.client.registers_watchers;
        self.follow_disk();
        let result_ids = params.previous_result_ids.iter();
        self.workspace_requests.push(WorkspaceRequest {
            id,
            result_ids: result_ids.map(|it| (path_of(&it.uri), it.value.clone())).collect(),
            jobs: None,
            count: 0,
            progress: params.work_done_progress_params.work_done_token.map(|it| json!(it)),
            partial: params.partial_result_params.partial_result_token.map(|it| json!(it)),
        });
        Ok(())
    }

    /// Returns whether the oldest request can make progress, no check is scheduled, and the user is not typing.
    ///
    /// If the client watches files and already has current results, its request stays pending until
    /// something changes.
    pub(super) fn has_workspace_request(&self) -> bool {
        let may_have_changed =
            !self.client.registers_watchers || self.reported_round != Some(self.round);
        let is_due = |it: &WorkspaceRequest| {
            may_have_changed || it.jobs.is_some() || it.result_ids.is_empty()
        };
        self.deadline.is_none()
            && !self.is_typing()
            && self.workspace_requests.first().is_some_and(is_due)
    }

    /// Does one step of background work: answers overdue preview requests, starts a scheduled
    /// check, or checks the next stack of the workspace.
    pub(super) fn idle(&mut self) -> io::Result<()> {
        if self.preview_deadline().is_some_and(|it| it <= Instant::now()) {
            return self.answer_preview_requests();
        }
        self.stop_typing_if_paused();
        self.reveal_unfinished_if_due();
        if self.deadline.is_some_and(|it| it <= Instant::now()) {
            return self.check();
        }
        if self.has_workspace_request() {
            return self.advance_workspace_request();
        }
        Ok(())
    }

    /// Does one step of the oldest `workspace/diagnostic` request: begins it, checks its next stack, or answers it if
    /// no stack remains.
    fn advance_workspace_request(&mut self) -> io::Result<()> {
        let mut request = self.workspace_requests.remove(0);
        let has_begun = request.jobs.is_some();
        // Start over if a change has increased `round` since the stacks were collected, or if `reported_round` was
        // cleared to report again.
        if has_begun && self.reported_round != Some(self.round) {
            self.collect_jobs(&mut request);
        }

        match request.jobs.as_mut().map(Vec::pop) {
            None => self.begin(&mut request)?,
            Some(Some(job)) => self.check_next(&mut request, job)?,
            Some(None) => return self.end(request),
        }

        // The request keeps its place at the front of the queue until it is answered.
        self.workspace_requests.insert(0, request);
        Ok(())
    }

    /// Checks one stack of a `workspace/diagnostic` request, and reports the progress. The caller has already taken the
    /// `job` from the request.
    ///
    /// If the client accepts `partial` results, it also gets the diagnostics of the files that are now done.
    fn check_next(&mut self, request: &mut WorkspaceRequest, job: CheckJob) -> io::Result<()> {
        let key = job.key.clone();
        let files = self.files();
        // The panic hook has already printed any error. Continue with the other stacks.
        let _ = self.catch_panic(|server| {
            server.current_snapshot(job, &files);
            Ok(Value::Null)
        });

        let remaining_jobs = request.jobs.as_deref().unwrap_or_default();
        let done = request.count - remaining_jobs.len();
        let value = json!({
            "kind": "report",
            "message": format!("{done} of {}", request.count),
            "percentage": done * 100 / request.count.max(1),
        });
        self.progress(request.progress.as_ref(), &value)?;

        // A file is done once no remaining stack uses it.
        if request.partial.is_some() {
            let is_still_needed =
                |path: &PathBuf| remaining_jobs.iter().any(|it| it.key.files.contains(path));
            let files: Vec<_> = key.files.into_iter().filter(|it| !is_still_needed(it)).collect();
            let items = self.items(request, files);
            self.progress(request.partial.as_ref(), &json!({ "items": items }))?;
        }
        Ok(())
    }

    /// Fills a `workspace/diagnostic` request with the stacks to report: those of the open documents and of the
    /// workspace folders. Returns how many of them have no current result, and so need a check.
    fn collect_jobs(&mut self, request: &mut WorkspaceRequest) -> usize {
        // Remember the state of the files, so that a later change makes the request start over.
        self.reported_round = Some(self.round);
        let files = self.files();
        let mut jobs = self.jobs(&files);
        for job in self.client.folders.iter().flat_map(|it| self.projects.below(it, &files)) {
            jobs.entry(job.key.clone()).or_insert(job);
        }

        // Free the results of the stacks that are gone.
        self.retain_stacks(|it| jobs.contains_key(it));
        if !self.client.wants("diagnostics") {
            jobs.clear();
        }

        let due = jobs.keys().filter(|it| self.is_due(it)).count();
        request.count = jobs.len();
        // Reverse the jobs, because they are popped from the end.
        request.jobs = Some(jobs.into_values().rev().collect());
        due
    }

    fn begin(&mut self, request: &mut WorkspaceRequest) -> io::Result<()> {
        let due = self.collect_jobs(request);
        if request.progress.is_none()
            && self.client.shows_progress
            && due >= MIN_STACKS_FOR_PROGRESS
        {
            let token = json!(format!("stacks-{}", self.round));
            let params = json!({ "token": token });
            self.send_request("progress", "window/workDoneProgress/create", params)?;
            request.progress = Some(token);
        }
        let value = json!({ "kind": "begin", "title": "Checking stacks", "percentage": 0 });
        self.progress(request.progress.as_ref(), &value)
    }

    fn end(&mut self, mut request: WorkspaceRequest) -> io::Result<()> {
        self.progress(request.progress.as_ref(), &json!({ "kind": "end" }))?;

        // A file that has left all stacks needs an empty report.
        let checked = self.checked_files();
        let mut files = std::mem::replace(&mut self.reported_files, checked.clone());
        files.extend(checked.into_iter().chain(request.result_ids.keys().cloned()));
        let mut items = self.items(&mut request, files);

        if request.partial.is_some() {
            // With partial results, the protocol requires the final response to be empty.
            let rest = std::mem::take(&mut items);
            self.progress(request.partial.as_ref(), &json!({ "items": rest }))?;
        }
        self.respond(request.id, Ok(json!({ "items": items })))
    }

    /// Returns the reports for `files`. With partial results, omits those that the client already
    /// has.
    fn items(
        &self,
        request: &mut WorkspaceRequest,
        files: impl IntoIterator<Item = PathBuf>,
    ) -> Vec<Value> {
        let item = |path: PathBuf| {
            let known = request.result_ids.get(&path).map(String::as_str);
            let mut item = report(self, &path, &self.diagnostics(&path), known);
            if request.partial.is_some() {
                let id = item["resultId"].as_str().unwrap_or_default().to_owned();
                // Record what is sent, because a file can come up again in a later partial result.
                if request.result_ids.insert(path.clone(), id.clone()) == Some(id) {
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
            Some(token) => self.notify("$/progress", json!({ "token": token, "value": value })),
            None => Ok(()),
        }
    }

    /// Cancels the pending request with this `id`, or all pending requests if `id` is `None`.
    pub(super) fn cancel_workspace_requests(&mut self, id: Option<&RequestId>) -> io::Result<()> {
        let is_cancelled = |it: &mut WorkspaceRequest| id.is_none_or(|id| it.id == *id);
        for it in self.workspace_requests.extract_if(.., is_cancelled).collect::<Vec<_>>() {
            if it.jobs.is_some() {
                self.progress(it.progress.as_ref(), &json!({ "kind": "end" }))?;
            }
            self.respond(it.id, Err(RequestError::new(ErrorCode::RequestCanceled, "cancelled")))?;
        }
        Ok(())
    }
}
