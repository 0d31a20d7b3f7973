//! Answers code lens and inlay hint requests from a cache of deploy previews.
//!
//! Computing a [`DeployPreview`] can involve git or a swarm, so it runs on a background thread, for
//! one stack at a time. A request stays pending until its preview is current or its deadline has
//! passed.
//!
//! # States of a stack
//!
//! - **Missing**: the cache has no entry. A request starts a computation and waits.
//! - **Outdated**: the entry was computed for an older snapshot or swarm. A request starts a
//!   computation and waits. At its deadline, it is answered from the old entry.
//! - **Current**: the entry matches the snapshot and the swarm. A request is answered
//!   immediately.
//!
//! An entry can also be **held**: the latest snapshot has a half-typed entry that Docker would
//! refuse, so the previous preview stays in use. This keeps the lenses from flickering while the
//! user types. The hold ends when Docker accepts the stack again, when the user saves one of its
//! files, or when the edit grows beyond one entry.
//!
//! # Why no request is lost
//!
//! The main loop wakes up at the earliest deadline, so every request gets a response. A request
//! that finds the background thread busy needs no queue of its own: each result causes all pending
//! requests to be examined again, and the first one without a current preview starts the next
//! computation. If a request was answered at its deadline, the client is asked to refresh as soon
//! as no computation is running, which replaces the outdated response.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use gen_lsp_types::{MessageType, Range as LspRange, TextDocumentIdentifier};
use lsp_server::{ErrorCode, RequestId};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::lsp::check::SharedSnapshot;
use crate::lsp::convert::path_of;
use crate::lsp::hints;
use crate::lsp::preview::DeployPreview;
use crate::lsp::project::CheckJobKey;
use crate::lsp::server::{RequestError, Server};
use crate::lsp::swarm::{RunningSwarm, SwarmCache};
use crate::lsp::typing::is_half_typed;
use crate::lsp::worker::{PreviewRequest, PreviewResult};

/// The maximum wait if the client supports refresh requests. It is short because an outdated
/// response can be corrected later.
const TIMEOUT_WITH_REFRESH: Duration = Duration::from_millis(40);

/// The maximum wait if the client does not support refresh requests, and so keeps its response.
const TIMEOUT_WITHOUT_REFRESH: Duration = Duration::from_secs(10);

/// The part of a preview that the client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PreviewKind {
    /// Code lenses above each service, which show the effect of a deploy.
    Lenses,
    /// Inlay hints after each service name, which show the nodes that get its tasks.
    Hints,
}

impl PreviewKind {
    /// Returns the kind that an LSP method requests, or `None` if the method needs no preview.
    pub(super) fn from_method(method: &str) -> Option<Self> {
        match method {
            "textDocument/codeLens" => Some(Self::Lenses),
            "textDocument/inlayHint" => Some(Self::Hints),
            _ => None,
        }
    }

    /// Returns the name of the client setting that disables this feature.
    fn setting(self) -> &'static str {
        match self {
            Self::Lenses => "codeLens",
            Self::Hints => "inlayHints",
        }
    }
}

/// The parameters of a code lens or inlay hint request. Only the latter has a range.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Params {
    text_document: TextDocumentIdentifier,
    range: Option<LspRange>,
}

/// A client request that is waiting for a preview.
#[derive(Debug)]
struct PendingRequest {
    id: RequestId,
    path: PathBuf,
    kind: PreviewKind,
    range: Option<LspRange>,
    /// The time at which the request is answered even if the preview is not current.
    deadline: Instant,
}

/// The preview of a stack, with the inputs that determine whether it is still current.
#[derive(Debug)]
pub(super) struct CachedPreview {
    /// The snapshot of the most recent computation, even if its preview was discarded.
    latest: SharedSnapshot,
    /// The snapshots of the other stacks of the file in that computation.
    others: Vec<SharedSnapshot>,
    /// The snapshot that `preview` describes. It differs from `latest` while the entry is held.
    pub previewed: SharedSnapshot,
    pub preview: Arc<DeployPreview>,
    /// The running swarm that `latest` was compared with.
    running: Option<Arc<RunningSwarm>>,
}

impl CachedPreview {
    /// Returns whether the preview describes an older snapshot because the latest is half typed.
    pub(super) fn is_held(&self) -> bool {
        !Arc::ptr_eq(&self.latest, &self.previewed)
    }
}

/// The cached previews and the requests that wait for them. Only the main loop changes this state;
/// the background thread shares just the running swarm.
#[derive(Debug, Default)]
pub(super) struct PreviewState {
    pub cache: BTreeMap<CheckJobKey, CachedPreview>,
    pending: Vec<PendingRequest>,
    swarm: Arc<SwarmCache>,
    /// Whether a computation has started whose result the main loop has not handled yet.
    is_computing: bool,
    /// Whether a request was answered without a current preview, so the client must refresh.
    needs_refresh: bool,
}

impl Server {
    /// Handles a code lens or inlay hint request. Responds immediately if the preview is current,
    /// and otherwise leaves the request pending.
    pub(super) fn handle_preview_request(
        &mut self,
        id: RequestId,
        kind: PreviewKind,
        params: Value,
    ) -> io::Result<()> {
        let params: Params = match serde_json::from_value(params) {
            Ok(params) => params,
            Err(error) => {
                let failure = RequestError::new(ErrorCode::InvalidParams, error.to_string());
                return self.respond(id, Err(failure));
            }
        };

        let path = path_of(&params.text_document.uri);
        if !self.client.wants(kind.setting()) || !self.is_stack(&path) {
            return self.respond(id, Ok(json!([])));
        }

        // A client that supports refreshes can be told to ask again, so it need not wait as long for a current
        // preview.
        let refreshes = self.client.refreshes;
        let can_refresh =
            if kind == PreviewKind::Lenses { refreshes.lenses } else { refreshes.hints };
        let timeout = if can_refresh { TIMEOUT_WITH_REFRESH } else { TIMEOUT_WITHOUT_REFRESH };
        let deadline = Instant::now() + timeout;
        let request = PendingRequest { id, path, kind, range: params.range, deadline };
        self.previews.pending.push(request);
        self.answer_preview_requests()
    }

    /// Returns the earliest deadline of the pending requests.
    pub(super) fn preview_deadline(&self) -> Option<Instant> {
        self.previews.pending.iter().map(|it| it.deadline).min()
    }

    /// Responds to the pending requests for code lenses and inlay hints whose preview is current or whose deadline has
    /// passed.
    pub(super) fn answer_preview_requests(&mut self) -> io::Result<()> {
        let now = Instant::now();
        for request in std::mem::take(&mut self.previews.pending) {
            // `catch_panic` can only return JSON. After a panic, the preview counts as outdated.
            let is_current =
                self.catch_panic(|server| Ok(json!(server.poll_preview(&request.path))));
            let is_current = is_current.is_ok_and(|it| it == true);
            if !is_current && request.deadline > now {
                self.previews.pending.push(request);
                continue;
            }

            // An outdated answer is corrected later, if the client can be asked to refresh.
            self.previews.needs_refresh |= !is_current;
            let answer = self.catch_panic(|server| {
                Ok(hints::answer(server, &request.path, request.kind, request.range))
            });
            self.respond(request.id, answer)?;
        }
        Ok(())
    }

    /// Whether the cached preview was computed from these very snapshots, and from the current swarm if it is live.
    fn has_current_preview(&self, snapshot: &SharedSnapshot, others: &[SharedSnapshot]) -> bool {
        let Some(cached) = self.previews.cache.get(&snapshot.job.key) else { return false };
        let has_same_snapshots = Arc::ptr_eq(&cached.latest, snapshot)
            && cached.others.iter().map(Arc::as_ptr).eq(others.iter().map(Arc::as_ptr));
        if !has_same_snapshots {
            return false;
        }
        !self.client.settings.is_live || self.previews.swarm.is_current(cached.running.as_ref())
    }

    /// Returns whether a request for `path` can be answered now, because the preview is current or
    /// the file has no stack. If not, starts a computation unless one is already running.
    fn poll_preview(&mut self, path: &Path) -> bool {
        let Some(snapshot) = self.snapshot(path) else { return true };
        let others = self.other_snapshots(path);

        if self.has_current_preview(&snapshot, &others) {
            return true;
        }

        if !self.previews.is_computing {
            self.previews.is_computing = true;
            let projects = self.projects.clone();
            let environment = self.environment.clone();
            let swarm = Arc::clone(&self.previews.swarm);
            self.worker.compute_preview(PreviewRequest {
                snapshot,
                others,
                projects,
                environment,
                swarm,
                is_live: self.client.settings.is_live,
            });
        }
        false
    }

    /// Stores a result from the background thread and responds to the requests that it satisfies.
    pub(super) fn handle_preview_result(&mut self, result: PreviewResult) -> io::Result<()> {
        self.previews.is_computing = false;
        let has_unsaved_edits = self.has_unsaved_edits(&result.snapshot);
        self.previews.store(result, has_unsaved_edits);

        if let Some(failure) = self.previews.swarm.take_failure() {
            let message = format!("{failure}. Lenses do not compare with the running swarm.");
            let params = json!({ "type": MessageType::Warning, "message": message });
            self.notify("window/logMessage", params)?;
        }

        self.answer_preview_requests()?;
        // The client must refresh if it has got an outdated answer. If the pending requests have started another
        // computation, `needs_refresh` stays set until its result arrives.
        if self.previews.is_computing || !std::mem::take(&mut self.previews.needs_refresh) {
            return Ok(());
        }
        self.refresh_hints()
    }

    /// Returns the cached preview of the stack that contains `path`, even if it is outdated.
    pub(super) fn cached_preview(&mut self, path: &Path) -> Option<&CachedPreview> {
        let key = self.last_snapshot(path)?.job.key.clone();
        self.previews.cache.get(&key)
    }

    /// Cancels the pending request with this `id`, or all pending requests if `id` is `None`.
    pub(super) fn cancel_preview_requests(&mut self, id: Option<&RequestId>) -> io::Result<()> {
        let is_cancelled = |it: &mut PendingRequest| id.is_none_or(|id| it.id == *id);
        for request in self.previews.pending.extract_if(.., is_cancelled).collect::<Vec<_>>() {
            self.respond(
                request.id,
                Err(RequestError::new(ErrorCode::RequestCanceled, "cancelled")),
            )?;
        }
        Ok(())
    }
}

impl PreviewState {
    /// Caches a result, or holds the previous preview if a half-typed entry has broken the stack.
    ///
    /// A held entry still records the new snapshot and swarm. It therefore counts as current,
    /// and the same preview is not computed again. A computation that panicked is treated like a
    /// refused stack, with an empty preview.
    fn store(&mut self, result: PreviewResult, has_unsaved_edits: bool) {
        let PreviewResult { snapshot, others, preview, running } = result;
        let key = snapshot.job.key.clone();
        let is_refused = preview.as_ref().is_none_or(|it| it.is_refused);
        // Keep the lenses from flickering: hold the last accepted preview if Docker refuses the stack only since an
        // unsaved edit within one entry, which the user is probably still typing.
        if let Some(cached) = self.cache.get_mut(&key)
            && is_refused
            && !cached.preview.is_refused
            && has_unsaved_edits
            && is_half_typed(&cached.previewed, &snapshot)
        {
            cached.latest = snapshot;
            cached.others = others;
            cached.running = running;
            return;
        }

        let latest = Arc::clone(&snapshot);
        let previewed = snapshot;
        let preview = Arc::new(preview.unwrap_or_default());
        self.cache.insert(key, CachedPreview { latest, others, previewed, preview, running });
    }
}
