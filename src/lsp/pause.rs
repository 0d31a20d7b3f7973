//! Puts off work while the user types, and catches up after a pause.
//!
//! A key in a stack file checks only the stacks of that file, so that lenses follow and fixed problems disappear. A key
//! in any other file checks nothing. Discovery and the other open stacks wait for the pause. The stacks that only an
//! open inventory or settings file needs wait for a save.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use gen_lsp_types::Diagnostic;
use serde_json::Value;
use swarm_plan_core::source::SourceId;
use swarm_plan_lint::analysis::settings;
use toml::de::DeTable;

use crate::lsp::burst::EditBurst;
use crate::lsp::files::OpenDocument;
use crate::lsp::project::DocumentRole;
use crate::lsp::pull;
use crate::lsp::server::Server;

/// The time after the last edit at which an unfinished word counts as a mistake.
const UNFINISHED_DELAY: Duration = Duration::from_secs(5);

impl Server {
    /// Whether a document was edited, and no pause or save has followed.
    pub(super) fn is_typing(&self) -> bool {
        self.last_edit.is_some()
    }

    /// Returns the time at which the user has paused, unless another edit comes first.
    pub(super) fn pause_deadline(&self) -> Option<Instant> {
        Some(self.last_edit? + self.client.settings.diagnostic_delay)
    }

    /// Whether the diagnostics of a file can be given without checking anything, because the user is typing.
    pub(super) fn waits_for_pause(&self, path: &Path) -> bool {
        match self.documents.get(path) {
            Some(document) if document.is_being_typed() => !self.is_stack(path),
            Some(_) => self.is_typing() && self.sent_diagnostics(path).is_some(),
            None => self.is_typing(),
        }
    }

    /// Returns the diagnostics that the client has for the current version of a file.
    pub(super) fn sent_diagnostics(&self, path: &Path) -> Option<&Vec<Diagnostic>> {
        let (version, sent) = self.published.sent.get(path)?;
        (*version == self.documents.get(path).map(|it| it.version)).then_some(sent)
    }

    /// Returns the burst that the next edit of a document belongs to: the running one, or a new one after a pause.
    ///
    /// A *burst* is a series of edits without a pause. It remembers the diagnostics that the editor showed before it,
    /// because no new ones are shown while the user types.
    pub(super) fn next_burst(&mut self, path: &Path) -> Option<EditBurst> {
        let sent = self.sent_diagnostics(path).cloned();
        let document = self.documents.get_mut(path)?;
        if document.is_being_typed() {
            let mut burst = document.burst.take()?;
            // More typing must not bring back a diagnostic that disappeared when its text was edited.
            if let Some(sent) = &sent {
                burst.forget_fixed(sent);
            }
            return Some(burst);
        }

        let shown = sent.unwrap_or_else(|| {
            // The client has no diagnostics for this version yet, so check its stacks first. The panic hook prints any
            // error.
            let _ = self.catch_panic(|server| {
                pull::check_stacks_using(server, path);
                Ok(Value::Null)
            });
            self.diagnostics(path)
        });
        Some(EditBurst::start(self.documents.get(path)?, shown))
    }

    /// Handles an unsaved edit to a document. The stacks of a stack file are checked again without waiting for the user
    /// to pause. An edit to any other file only reaches the checks after the pause.
    pub(super) fn edited(&mut self, path: &Path) {
        if self.is_stack(path) {
            self.pass_to_checks(path);
            self.projects.invalidate_after_edit(path);
            // `last_intact` has earlier checks, to restore the diagnostics that a half-typed line hides. Only the
            // stacks of the edited file need that.
            self.last_intact.retain(|key, _| key.files.iter().any(|it| it == path));
            self.mark_stale_after_edit(path);
        }
        self.reschedule_check();

        let now = Instant::now();
        self.last_edit = Some(now);
        // Errors about an unfinished word, such as `imag`, are held back until this time.
        self.reveal_deadline =
            Some(now + UNFINISHED_DELAY.max(self.client.settings.diagnostic_delay));
        self.stop_typing_if_paused();
    }

    /// Shows the errors that were held back, if the user has not gone on typing.
    pub(super) fn reveal_unfinished_if_due(&mut self) {
        if self.reveal_deadline.take_if(|it| *it <= Instant::now()).is_none() {
            return;
        }
        let bursts =
            self.documents.values_mut().filter_map(|it| it.burst.take_if(|burst| burst.has_ended));
        if bursts.count() > 0 {
            self.publish_again();
        }
    }

    pub(super) fn stop_typing_if_paused(&mut self) {
        if self.pause_deadline().is_some_and(|it| it <= Instant::now()) {
            self.stop_typing();
        }
    }

    /// Ends the bursts of all documents, and schedules the work that was put off.
    pub(super) fn stop_typing(&mut self) {
        self.last_edit = None;
        let typed = self.documents.values().filter(|it| it.is_being_typed());
        let typed: Vec<PathBuf> = typed.map(|it| it.path.clone()).collect();

        let mut affects_stacks = false;
        for path in &typed {
            affects_stacks |= self.end_burst(path);
        }
        if affects_stacks {
            self.discover_again();
        }
        self.publish_again();
    }

    /// Catches up after the user has paused typing in a document: lets the checks read its new text, unless that breaks
    /// the settings, and marks the stacks that it can affect as stale. Returns whether the edits can affect any stack.
    fn end_burst(&mut self, path: &Path) -> bool {
        if let Some(burst) = self.documents.get_mut(path).and_then(|it| it.burst.as_mut()) {
            burst.has_ended = true;
        }

        let before = self.files();
        let has_changed = self.pass_to_checks(path);
        let affects_stacks = match self.role(path) {
            // The stacks that read this file, or that conflict with them, become stale. Others only count as neighbors.
            DocumentRole::Stack | DocumentRole::Draft => {
                self.mark_stale_after_edit(path);
                return true;
            }
            DocumentRole::Inventory | DocumentRole::Settings => has_changed,
            // Another file, such as an env file or a script, counts if a check has read it, or if discovery has a use
            // for its old or its new text.
            DocumentRole::Nothing => {
                [before, self.files()].iter().any(|it| self.projects.depends_on(path, it))
            }
        };
        if affects_stacks {
            // Any stack can have changed, so no earlier diagnostics may be restored.
            self.last_intact.clear();
            self.mark_all_stale();
        }
        affects_stacks
    }

    /// Lets the checks read the current text of a document, unless it has broken the settings. Returns whether they
    /// now read another text.
    pub(super) fn pass_to_checks(&mut self, path: &Path) -> bool {
        let is_settings = self.projects.is_settings(path);
        let Some(document) = self.documents.get_mut(path) else { return false };
        if is_settings && breaks_settings(document) {
            return false;
        }
        std::mem::replace(&mut document.checked_text, Arc::clone(&document.text)) != document.text
    }
}

/// Whether a settings file no longer parses, or has a mistake although the text in use has none.
fn breaks_settings(document: &OpenDocument) -> bool {
    let is_valid = |text: &str| settings::parse(SourceId::default(), text).1.is_empty();
    DeTable::parse(&document.text).is_err()
        || (is_valid(&document.checked_text) && !is_valid(&document.text))
}
