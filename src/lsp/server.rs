//! The server's state and the handling of incoming messages.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{self, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use lsp_server::{ErrorCode, Message, Notification, Request, RequestId, Response};
use serde::Serialize;
use serde_json::{Value, json};
use swarm_plan_core::stack::environment::Environment;

use crate::lsp::actions::saving::PasswordFixes;
use crate::lsp::check::SharedSnapshot;
use crate::lsp::client::EditorClient;
use crate::lsp::files::OpenDocument;
use crate::lsp::preview_requests::{PreviewKind, PreviewState};
use crate::lsp::project::{CheckJobKey, ProjectCache};
use crate::lsp::publish::PublishedDiagnostics;
use crate::lsp::store::Staleness;
use crate::lsp::tokens::SentTokens;
use crate::lsp::transport::{self, IncomingFrame};
use crate::lsp::trees::TreeCache;
use crate::lsp::watch::WatchedPaths;
use crate::lsp::worker::Worker;
use crate::lsp::workspace_diagnostics::WorkspaceRequest;
use crate::lsp::{Ending, Options, ServerEvent, capabilities, requests};

/// The stage of the protocol's lifecycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Lifecycle {
    /// Before `initialize`.
    New,
    Running,
    /// After `shutdown`.
    ShutDown,
}

pub(super) struct Server {
    out: Box<dyn Write>,
    stage: Lifecycle,
    pub client: EditorClient,
    pub projects: ProjectCache,
    pub environment: Environment,
    /// The open documents, by path.
    pub documents: BTreeMap<PathBuf, OpenDocument>,
    pub worker: Worker,
    /// A counter that increases with every change. Results of checks from an earlier round are
    /// discarded.
    pub round: u64,
    /// The time at which to start the next check, if one is scheduled.
    pub deadline: Option<Instant>,
    /// The time of the last edit, unless a pause or a save has followed it.
    pub last_edit: Option<Instant>,
    /// The time from which the errors about an unfinished word are shown too.
    pub reveal_deadline: Option<Instant>,
    /// The time at which the last check started.
    pub check_started: Instant,
    /// The time from the start of the last check until its diagnostics were sent.
    pub check_duration: Duration,
    pub snapshots: BTreeMap<CheckJobKey, SharedSnapshot>,
    /// The stacks whose inputs have changed since their snapshot was taken.
    pub stale: BTreeMap<CheckJobKey, Staleness>,
    /// The last snapshot of each stack in which no half-typed line hid a part of the stack.
    pub last_intact: BTreeMap<CheckJobKey, SharedSnapshot>,
    pub published: PublishedDiagnostics,
    pub watching: WatchedPaths,
    /// The number of times that a document was opened.
    pub openings: u64,
    pub previews: PreviewState,
    pub password_fixes: PasswordFixes,
    pub tree_cache: TreeCache,
    /// The semantic tokens that were last sent for each file.
    pub sent_tokens: BTreeMap<PathBuf, SentTokens>,
    /// The pending `workspace/diagnostic` requests, oldest first.
    pub workspace_requests: Vec<WorkspaceRequest>,
    /// The round in which the last `workspace/diagnostic` request started.
    pub reported_round: Option<u64>,
    /// The files that were checked for the last of these requests.
    pub reported_files: BTreeSet<PathBuf>,
    /// Whether a dependency other than the stack files has changed, such as an env file, the
    /// settings or the last commit.
    pub dependencies_changed: bool,
    /// The number of requests sent to the client, used to generate their ids.
    requests_sent: i32,
}

/// The error response to a request.
#[derive(Debug)]
pub(super) struct RequestError {
    pub code: ErrorCode,
    pub message: String,
}

impl RequestError {
    pub(super) fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        Self { code, message: message.into() }
    }
}

impl Server {
    /// Creates a server that has no documents yet, and waits for `initialize`. It writes its messages to `out`, and
    /// gives its background checks to the `worker`.
    pub(super) fn new(out: impl Write + 'static, options: Options, worker: Worker) -> Self {
        let Options { settings, environment, folder } = options;
        Self {
            out: Box::new(out),
            stage: Lifecycle::New,
            client: EditorClient::default(),
            projects: ProjectCache::new(settings, folder),
            environment,
            documents: BTreeMap::new(),
            worker,
            round: 0,
            deadline: None,
            last_edit: None,
            reveal_deadline: None,
            check_started: Instant::now(),
            check_duration: Duration::ZERO,
            snapshots: BTreeMap::new(),
            stale: BTreeMap::new(),
            last_intact: BTreeMap::new(),
            published: PublishedDiagnostics::default(),
            watching: WatchedPaths::default(),
            openings: 0,
            previews: PreviewState::default(),
            password_fixes: PasswordFixes::default(),
            tree_cache: TreeCache::default(),
            sent_tokens: BTreeMap::new(),
            workspace_requests: Vec::new(),
            reported_round: None,
            reported_files: BTreeSet::new(),
            dependencies_changed: false,
            requests_sent: 0,
        }
    }

    /// Whether the server is initialized, and not shut down.
    pub(super) fn is_running(&self) -> bool {
        self.stage == Lifecycle::Running
    }

    /// Returns the time at which the main loop must wake up even if no event arrives.
    pub(super) fn deadline(&self) -> Option<Instant> {
        let own = if self.has_workspace_request() { Some(Instant::now()) } else { self.deadline };
        [own, self.preview_deadline(), self.pause_deadline(), self.reveal_deadline]
            .into_iter()
            .flatten()
            .min()
    }

    /// Handles a message from the client. Returns `Some` if the server should exit.
    pub(super) fn incoming(&mut self, it: IncomingFrame) -> io::Result<Option<Ending>> {
        match it {
            IncomingFrame::Message(Message::Request(it)) => self.request(it)?,
            IncomingFrame::Message(Message::Notification(it)) if it.method == "exit" => {
                let orderly = self.stage == Lifecycle::ShutDown;
                return Ok(Some(if orderly { Ending::Orderly } else { Ending::Abrupt }));
            }
            IncomingFrame::Message(Message::Notification(it)) => self.notification(it)?,
            IncomingFrame::Message(Message::Response(it)) => self.response(&it),
            IncomingFrame::Invalid => {
                // This is the JSON-RPC code for a parse error.
                let error = json!({ "code": -32700, "message": "this is not a valid message" });
                self.write(&json!({ "id": null, "error": error }))?;
            }
        }
        Ok(None)
    }

    /// Answers a request, or refuses it before `initialize` and after `shutdown`.
    fn request(&mut self, request: Request) -> io::Result<()> {
        let Request { id, method, params } = request;
        if self.is_running() {
            // First drop the cached results if another commit is checked out, or if a change on disk is noticed.
            self.follow_disk();

            // These may be answered later.
            if method == "workspace/diagnostic" {
                return self.workspace_request(id, params);
            }
            if let Some(kind) = PreviewKind::from_method(&method) {
                return self.handle_preview_request(id, kind, params);
            }
        }

        let answer = match (self.stage, method.as_str()) {
            (Lifecycle::New, "initialize") => Ok(self.initialize(&params)),
            (Lifecycle::New, _) => {
                let text = "send `initialize` first";
                Err(RequestError::new(ErrorCode::ServerNotInitialized, text))
            }
            (Lifecycle::Running, "initialize") => {
                Err(RequestError::new(ErrorCode::InvalidRequest, "send `initialize` only once"))
            }
            (Lifecycle::Running, "shutdown") => {
                self.shut_down()?;
                Ok(Value::Null)
            }
            (Lifecycle::Running, _) => self.catch_panic(|it| requests::answer(it, &method, params)),
            (Lifecycle::ShutDown, _) => {
                Err(RequestError::new(ErrorCode::InvalidRequest, "the server was shut down"))
            }
        };
        self.respond(id, answer)
    }

    /// Takes the client's capabilities and settings, and returns the server's capabilities.
    fn initialize(&mut self, params: &Value) -> Value {
        self.client = EditorClient::of(params);
        self.projects.folders.clone_from(&self.client.folders);
        self.projects.nodes.clone_from(&self.client.settings.nodes);
        self.stage = Lifecycle::Running;
        capabilities::of(&self.client)
    }

    /// Stops all work, and cancels the requests that wait for it.
    fn shut_down(&mut self) -> io::Result<()> {
        self.stage = Lifecycle::ShutDown;
        self.deadline = None;
        self.last_edit = None;
        self.reveal_deadline = None;
        self.worker.abandon(u64::MAX);

        self.cancel_workspace_requests(None)?;
        self.cancel_preview_requests(None)
    }

    /// Runs a handler and turns a panic into an error response, so that one bug does not stop the
    /// server.
    pub(super) fn catch_panic(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<Value, RequestError>,
    ) -> Result<Value, RequestError> {
        catch_unwind(AssertUnwindSafe(|| work(self))).unwrap_or_else(|_| {
            Err(RequestError::new(
                ErrorCode::InternalError,
                "internal error, a bug in swarm-plan; see the output of the server",
            ))
        })
    }

    pub(super) fn respond(
        &mut self,
        id: RequestId,
        answer: Result<Value, RequestError>,
    ) -> io::Result<()> {
        let response = match answer {
            Ok(value) => Response::new_ok(id, value),
            Err(it) => Response::new_err(id, it.code as i32, it.message),
        };
        self.write(&response)
    }

    fn notification(&mut self, it: Notification) -> io::Result<()> {
        if self.stage != Lifecycle::Running {
            return Ok(());
        }
        match it.method.as_str() {
            "initialized" => self.initialized(),
            "workspace/didChangeConfiguration" => self.configured(&it.params),
            method => {
                self.synchronize(method, it.params);
                Ok(())
            }
        }
    }

    /// Handles `$/cancelRequest` for a request that is still queued or pending.
    pub(super) fn cancel(
        &mut self,
        it: &Notification,
        queue: &mut VecDeque<ServerEvent>,
    ) -> io::Result<()> {
        let id = it.params.get("id").cloned().unwrap_or_default();
        let Ok(id) = serde_json::from_value::<RequestId>(id) else { return Ok(()) };

        let is_cancelled = |event: &ServerEvent| match event {
            ServerEvent::Incoming(IncomingFrame::Message(Message::Request(request))) => {
                request.id == id
            }
            _ => false,
        };
        let Some(at) = queue.iter().position(is_cancelled) else {
            self.cancel_preview_requests(Some(&id))?;
            return self.cancel_workspace_requests(Some(&id));
        };
        queue.remove(at);
        self.respond(id, Err(RequestError::new(ErrorCode::RequestCanceled, "cancelled")))
    }

    /// Sends a request to the client, with an id that starts with `kind`.
    pub(super) fn send_request(
        &mut self,
        kind: &str,
        method: &str,
        params: Value,
    ) -> io::Result<()> {
        self.requests_sent = self.requests_sent.wrapping_add(1);
        let id = RequestId::from(format!("{kind}-{}", self.requests_sent));
        self.write(&Request { id, method: method.to_owned(), params })
    }

    pub(super) fn notify(&mut self, method: &str, params: impl Serialize) -> io::Result<()> {
        let params = serde_json::to_value(params)?;
        self.write(&Notification { method: method.to_owned(), params })
    }

    fn write(&mut self, message: &impl Serialize) -> io::Result<()> {
        transport::write(&mut self.out, message)
    }
}
