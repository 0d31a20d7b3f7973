//! Who waits for the outlook of a stack, and what was found out last. What is half typed changes
//! nothing: the last sound answer stays until Docker would take the text again.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use gen_lsp_types::{Range as LspRange, TextDocumentIdentifier};
use lsp_server::{ErrorCode, RequestId};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::lsp::before::{Around, Before, Befores};
use crate::lsp::check::{Shared, Snapshot};
use crate::lsp::convert::path_of;
use crate::lsp::hints;
use crate::lsp::outlook::Outlook;
use crate::lsp::project::Key;
use crate::lsp::server::{Failure, Server};
use crate::lsp::typing::is_half_typed;
use crate::lsp::worker::{Look, Looked};

/// So long a client waits that can be told to ask again.
const PATIENCE: Duration = Duration::from_millis(40);

/// The same of one that cannot: it keeps what it gets.
const LONG_PATIENCE: Duration = Duration::from_secs(10);

/// What a request is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ask {
    /// What a deploy does, above each service.
    Lenses,
    /// Where its tasks go, behind its name.
    Hints,
}

impl Ask {
    /// What asks for it.
    pub(super) fn of(method: &str) -> Option<Self> {
        match method {
            "textDocument/codeLens" => Some(Self::Lenses),
            "textDocument/inlayHint" => Some(Self::Hints),
            _ => None,
        }
    }

    fn setting(self) -> &'static str {
        match self {
            Self::Lenses => "codeLens",
            Self::Hints => "inlayHints",
        }
    }
}

/// The part of both requests' parameters that counts.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Params {
    text_document: TextDocumentIdentifier,
    range: Option<LspRange>,
}

/// A request that is not answered yet.
#[derive(Debug)]
pub(super) struct Waiting {
    id: RequestId,
    path: PathBuf,
    ask: Ask,
    range: Option<LspRange>,
    until: Instant,
}

/// What is known of a stack.
#[derive(Debug)]
pub(super) struct Known {
    /// What was looked at last.
    seen: Shared,
    /// What the outlook is of: the last that was no half typed text.
    pub sound: Shared,
    pub outlook: Arc<Outlook>,
    /// What the stack was compared with last.
    before: Option<Arc<Before>>,
}

impl Known {
    /// Whether the text has changed since, and is half typed.
    pub(super) fn is_held(&self) -> bool {
        !Arc::ptr_eq(&self.seen, &self.sound)
    }
}

#[derive(Debug, Default)]
pub(super) struct Outlooks {
    known: BTreeMap<Key, Known>,
    waiting: Vec<Waiting>,
    befores: Arc<Befores>,
    is_busy: bool,
    /// The client was told something old.
    is_stale: bool,
    /// Files that were saved as they are: what is in them is not half typed.
    pub saved: BTreeSet<PathBuf>,
}

impl Server {
    /// Takes a request, and answers it as soon as the answer is known.
    pub(super) fn outlook_request(
        &mut self,
        id: RequestId,
        ask: Ask,
        params: Value,
    ) -> io::Result<()> {
        let params: Params = match serde_json::from_value(params) {
            Ok(params) => params,
            Err(error) => {
                let failure = Failure::new(ErrorCode::InvalidParams, error.to_string());
                return self.respond(id, Err(failure));
            }
        };
        let path = path_of(&params.text_document.uri);
        if !self.client.wants(ask.setting()) || !self.is_stack(&path) {
            return self.respond(id, Ok(json!([])));
        }
        let refreshes = self.client.refreshes;
        let is_told = if ask == Ask::Lenses { refreshes.lenses } else { refreshes.hints };
        let until = Instant::now() + if is_told { PATIENCE } else { LONG_PATIENCE };
        let request = Waiting { id, path, ask, range: params.range, until };
        self.outlooks.waiting.push(request);
        self.answer_outlooks()
    }

    /// When somebody has waited long enough.
    pub(super) fn outlook_deadline(&self) -> Option<Instant> {
        self.outlooks.waiting.iter().map(|it| it.until).min()
    }

    /// Answers who waits for what is known, or has waited long enough.
    pub(super) fn answer_outlooks(&mut self) -> io::Result<()> {
        let now = Instant::now();
        for it in std::mem::take(&mut self.outlooks.waiting) {
            let is_known = self.safely(|server| Ok(json!(server.look(&it.path))));
            let is_known = is_known.is_ok_and(|it| it == true);
            if !is_known && it.until > now {
                self.outlooks.waiting.push(it);
                continue;
            }
            self.outlooks.is_stale |= !is_known;
            let answer =
                self.safely(|server| Ok(hints::answer(server, &it.path, it.ask, it.range)));
            self.respond(it.id, answer)?;
        }
        Ok(())
    }

    /// Whether the outlook of a file's stack is known; if not, it is found out.
    fn look(&mut self, path: &Path) -> bool {
        let Some(snapshot) = self.snapshot(path) else { return true };
        let is_live = self.client.settings.is_live;
        let known = self.outlooks.known.get(&snapshot.job.key);
        // A busy worker may have read a new commit whose comparison has not arrived yet.
        if let Some(known) = known.filter(|it| Arc::ptr_eq(&it.seen, &snapshot))
            && !self.outlooks.is_busy
            && self.outlooks.befores.is_current(&snapshot, is_live, known.before.as_ref())
        {
            return true;
        }
        if !self.outlooks.is_busy {
            self.outlooks.is_busy = true;
            let workspace = self.projects.workspace(&self.files(), &self.environment);
            let around = Around { workspace, settings: self.projects.settings.clone(), is_live };
            let befores = Arc::clone(&self.outlooks.befores);
            self.worker.look(Look { snapshot, befores, around });
        }
        false
    }

    /// The worker has found out something.
    pub(super) fn looked(&mut self, it: Looked) -> io::Result<()> {
        self.outlooks.is_busy = false;
        self.outlooks.take(it);
        if let Some(failure) = self.outlooks.befores.failure() {
            let message = format!("{failure}. Lenses do not compare with the running swarm.");
            self.tell("window/logMessage", json!({ "type": 2, "message": message }))?;
        }
        self.answer_outlooks()?;
        if self.outlooks.is_busy || !std::mem::take(&mut self.outlooks.is_stale) {
            return Ok(());
        }
        self.refresh_hints()
    }

    /// What is known of the stack of a file, be it of a text that has changed since.
    pub(super) fn outlook(&mut self, path: &Path) -> Option<&Known> {
        let key = self.last_snapshot(path)?.job.key.clone();
        self.outlooks.known.get(&key)
    }

    /// Answers who waits with an error: one request, or all.
    pub(super) fn give_up_outlooks(&mut self, id: Option<&RequestId>) -> io::Result<()> {
        let is_it = |it: &mut Waiting| id.is_none_or(|id| it.id == *id);
        for it in self.outlooks.waiting.extract_if(.., is_it).collect::<Vec<_>>() {
            self.respond(it.id, Err(Failure::new(ErrorCode::RequestCanceled, "cancelled")))?;
        }
        Ok(())
    }
}

impl Outlooks {
    /// Whether somebody saved a file of a stack as it is.
    pub(super) fn is_saved(&self, snapshot: &Snapshot) -> bool {
        snapshot.job.key.files.iter().any(|it| self.saved.contains(it))
    }

    fn take(&mut self, it: Looked) {
        let Looked { snapshot, outlook, before } = it;
        let key = snapshot.job.key.clone();
        let is_saved = self.is_saved(&snapshot);
        let is_refused = outlook.as_ref().is_none_or(|it| it.is_refused);
        if let Some(known) = self.known.get_mut(&key)
            && is_refused
            && !known.outlook.is_refused
            && !is_saved
            && is_half_typed(&known.sound, &snapshot)
        {
            (known.seen, known.before) = (snapshot, before);
            return;
        }
        let (seen, sound) = (Arc::clone(&snapshot), snapshot);
        let outlook = Arc::new(outlook.unwrap_or_default());
        self.known.insert(key, Known { seen, sound, outlook, before });
    }
}
