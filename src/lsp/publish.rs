//! Which findings are shown where: what was found in each stack, put together by file.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use gen_lsp_types::{Diagnostic, PublishDiagnosticsParams};
use serde_json::Value;

use crate::lsp::check::{self, Shared};
use crate::lsp::client::Client;
use crate::lsp::diagnostics::{self, ByFile};
use crate::lsp::files::{Document, Overlay};
use crate::lsp::project::{Job, Key, Role};
use crate::lsp::server::Server;
use crate::lsp::trees::Tree;
use crate::lsp::typing::{Changed, hides, is_half_typed};
use crate::lsp::worker::{CheckRequest, Checked};
use crate::project::SettingsFile;

/// What was found, and what the client knows of it.
#[derive(Debug, Default)]
pub(super) struct DiagnosticStore {
    stacks: BTreeMap<Key, ByFile>,
    settings: ByFile,
    /// The stacks as they were before something hid a part of them.
    sound: BTreeMap<Key, Shared>,
    /// The stacks that are being checked.
    waiting: BTreeSet<Key>,
    /// What the client was sent last.
    sent: BTreeMap<PathBuf, (Option<i32>, Vec<Diagnostic>)>,
}

impl DiagnosticStore {
    /// All findings of a file, each once.
    pub(super) fn of(&self, path: &Path) -> Vec<Diagnostic> {
        let stacks = self.stacks.values().filter_map(|it| it.get(path));
        let mut found: Vec<Diagnostic> = Vec::new();
        for it in stacks.chain(self.settings.get(path)).flatten() {
            if !found.contains(it) {
                found.push(it.clone());
            }
        }
        found.sort_by_key(|it| (it.range.start, it.range.end));
        found
    }

    /// Whatever the client was told of a file, it is to be told again.
    pub(super) fn forget(&mut self, path: &Path) {
        self.sent.remove(path);
    }

    /// Whether more is about to be known of a file.
    fn waits(&self, path: &Path) -> bool {
        self.waiting
            .iter()
            .any(|it| it.files.iter().any(|it| it == path) || it.nodes.as_deref() == Some(path))
    }

    /// Every file that something is known about.
    pub(super) fn files(&self) -> BTreeSet<PathBuf> {
        let stacks = self.stacks.values().flat_map(BTreeMap::keys);
        stacks.chain(self.settings.keys()).cloned().collect()
    }
}

impl Server {
    /// The texts of this moment.
    pub(super) fn files(&self) -> Overlay {
        Overlay::of(self.documents.values())
    }

    /// The time has come: checks what has changed.
    pub(super) fn check(&mut self) -> io::Result<()> {
        self.deadline = None;
        self.began = Instant::now();
        let files = self.files();
        let jobs = self.jobs(&files);
        self.look_at_settings(&files);
        if !self.client.pulls {
            self.keep(|it| jobs.contains_key(it));
        }
        let known = &self.snapshots;
        let is_due = |it: &Key| self.stale.contains(it) || !known.contains_key(it);
        let jobs: Vec<Job> = jobs.into_iter().filter(|it| is_due(&it.0)).map(|it| it.1).collect();
        let shows = !self.client.pulls && self.client.wants("diagnostics");
        self.diagnostic_store.waiting.clear();
        if shows && !jobs.is_empty() {
            self.diagnostic_store.waiting = jobs.iter().map(|it| it.key.clone()).collect();
            let environment = self.environment.clone();
            let projects = self.projects.clone();
            self.worker.check(CheckRequest {
                round: self.round,
                jobs,
                files,
                projects,
                environment,
            });
        }
        if shows {
            self.publish()?;
        }
        self.refresh()
    }

    /// Forgets all stacks but these.
    pub(super) fn keep(&mut self, is_kept: impl Fn(&Key) -> bool) {
        self.snapshots.retain(|it, _| is_kept(it));
        self.diagnostic_store.stacks.retain(|it, _| is_kept(it));
        self.diagnostic_store.sound.retain(|it, _| is_kept(it));
        self.stale.retain(is_kept);
    }

    /// Has the client ask again for what depends on more than the text that it is about.
    fn refresh(&mut self) -> io::Result<()> {
        if !std::mem::take(&mut self.others_changed) {
            return Ok(());
        }
        self.refresh_hints()?;
        if self.client.refreshes.diagnostics && self.client.pulls {
            self.ask("refresh", "workspace/diagnostic/refresh", Value::Null)?;
        }
        Ok(())
    }

    /// What is to be checked because of what is open.
    pub(super) fn jobs(&self, files: &Overlay) -> BTreeMap<Key, Job> {
        let jobs = self.documents.values().flat_map(|it| self.projects.jobs(it, files));
        jobs.map(|it| (it.key.clone(), it)).collect()
    }

    fn look_at_settings(&mut self, files: &Overlay) {
        let found = self.documents.keys().filter_map(|it| self.projects.settings(it, files));
        let all: BTreeMap<PathBuf, Arc<SettingsFile>> =
            found.map(|it| (it.path.clone(), it)).collect();
        let findings = |it: &SettingsFile| diagnostics::of_settings(it, files, &self.client);
        self.diagnostic_store.settings =
            all.into_iter().map(|(path, it)| (path, findings(&it))).collect();
    }

    /// A stack was checked by the worker.
    pub(super) fn checked(&mut self, it: Checked) -> io::Result<()> {
        if it.round != self.round {
            return Ok(());
        }
        self.diagnostic_store.waiting.remove(&it.key);
        // To take the old one apart takes a while, and nobody is to wait for that.
        let _replaced = if let Some(snapshot) = it.snapshot {
            self.take(snapshot)
        } else {
            self.stale.remove(&it.key);
            None
        };
        self.publish()?;
        self.took = self.began.elapsed();
        Ok(())
    }

    /// Puts a stack that was checked in the place of what was known of it, which comes back.
    fn take(&mut self, snapshot: Shared) -> Option<Shared> {
        // What was read for the findings serves all else.
        for it in &snapshot.analysis.stack.files {
            let path = snapshot.path(it.source);
            if let Some(document) = self.documents.get(&path) {
                let (text, document) = (document.text.clone(), it.document.clone());
                self.tree_cache.put(Tree { path, text, document });
            }
        }
        let key = snapshot.job.key.clone();
        let mut found = diagnostics::of(&snapshot, &self.client);
        let is_saved = self.previews.is_saved(&snapshot);
        let sound = self.diagnostic_store.sound.get(&key);
        match sound
            .filter(|it| snapshot.analysis.stack.is_broken() || !is_saved && hides(it, &snapshot))
        {
            Some(sound) if is_half_typed(sound, &snapshot) => {
                add_hidden(&mut found, sound, &snapshot, &self.client);
            }
            Some(_) => {}
            None => {
                self.diagnostic_store.sound.insert(key.clone(), Arc::clone(&snapshot));
            }
        }
        self.diagnostic_store.stacks.insert(key.clone(), found);
        self.stale.remove(&key);
        self.snapshots.insert(key, snapshot)
    }

    /// What is known of the stack that a file belongs to: of the first, where there are several.
    pub(super) fn snapshot(&mut self, path: &Path) -> Option<Shared> {
        let document = self.documents.get(path)?;
        let files = self.files();
        let jobs = self.projects.jobs(document, &files);
        let job = jobs.into_iter().find(|it| !it.key.files.is_empty())?;
        Some(self.fresh(job, &files))
    }

    /// The same, where it was known before, be it of a text that has changed since.
    pub(super) fn last_snapshot(&mut self, path: &Path) -> Option<Shared> {
        let files = self.files();
        let job = self.projects.stacks_of(path, &files).into_iter().next()?;
        match self.snapshots.get(&job.key) {
            Some(known) => Some(Arc::clone(known)),
            None => Some(self.fresh(job, &files)),
        }
    }

    /// What a file is to us; nothing where it is not open.
    pub(super) fn role(&self, path: &Path) -> Role {
        let Some(document) = self.documents.get(path) else { return Role::Nothing };
        self.projects.role(document, &self.files())
    }

    /// Whether a file is open and a stack, or may become one.
    pub(super) fn is_stack(&self, path: &Path) -> bool {
        matches!(self.role(path), Role::Stack | Role::Draft)
    }

    /// Everything that is known of what an open file belongs to.
    pub(super) fn all_fresh(&mut self, path: &Path) {
        let files = self.files();
        let jobs = self.documents.get(path).map(|it| self.projects.jobs(it, &files));
        for job in jobs.into_iter().flatten() {
            self.fresh(job, &files);
        }
        self.look_at_settings(&files);
    }

    pub(super) fn fresh(&mut self, job: Job, files: &Overlay) -> Shared {
        if !self.stale.contains(&job.key)
            && let Some(known) = self.snapshots.get(&job.key)
        {
            return Arc::clone(known);
        }
        let snapshot = check::check(job, &self.projects, &self.environment, files);
        let snapshot = Arc::new(snapshot);
        self.take(Arc::clone(&snapshot));
        snapshot
    }

    /// Sends what the client does not know yet, but for files that are being checked.
    fn publish(&mut self) -> io::Result<()> {
        let mut files = self.diagnostic_store.files();
        files.extend(self.diagnostic_store.sent.keys().cloned());
        let texts = self.files();
        let is_ours = |it: &Document| self.projects.role(it, &texts) != Role::Nothing;
        let open = self.documents.values().filter(|it| is_ours(it));
        files.extend(open.map(|it| it.path.clone()));
        for path in files {
            if self.diagnostic_store.waits(&path) {
                continue;
            }
            let version = self.documents.get(&path).map(|it| it.version);
            let now = (version, self.diagnostic_store.of(&path));
            let news = match self.diagnostic_store.sent.get(&path) {
                Some(known) => *known != now,
                None => version.is_some() || !now.1.is_empty(),
            };
            if news {
                let uri = self.client.uri(&path);
                let (version, diagnostics) = now.clone();
                let params = PublishDiagnosticsParams { uri, version, diagnostics };
                self.tell("textDocument/publishDiagnostics", params)?;
            }
            if version.is_none() && now.1.is_empty() {
                self.diagnostic_store.sent.remove(&path);
            } else {
                self.diagnostic_store.sent.insert(path, now);
            }
        }
        Ok(())
    }
}

/// Adds what was found before a line was broken and stands elsewhere: the line may hide it.
fn add_hidden(found: &mut ByFile, sound: &Shared, now: &Shared, client: &Client) {
    for (path, before) in diagnostics::of(sound, client) {
        let (Some(old), Some(new)) = (sound.source(&path), now.source(&path)) else { continue };
        let (old, new) = (&sound.sources.get(old).text, &now.sources.get(new).text);
        let changed = Changed::between(old, new);
        let own = found.entry(path).or_default();
        for mut it in before {
            let lines = [it.range.start.line, it.range.end.line];
            let [Some(start), Some(end)] = lines.map(|it| changed.line(it as usize)) else {
                continue;
            };
            (it.range.start.line, it.range.end.line) = (start as u32, end as u32);
            if !own.iter().any(|own| own.code == it.code && own.range.start == it.range.start) {
                own.push(it);
            }
        }
    }
}
