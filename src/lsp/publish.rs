//! Schedules checks, stores their diagnostics and publishes them by file.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use gen_lsp_types::{Diagnostic, PublishDiagnosticsParams};
use serde_json::Value;

use crate::lsp::baseline::BaselineContext;
use crate::lsp::check::{self, SharedSnapshot};
use crate::lsp::client::Client;
use crate::lsp::diagnostics::{self, ByFile};
use crate::lsp::files::{Document, Overlay};
use crate::lsp::project::{Job, Key, Role};
use crate::lsp::server::Server;
use crate::lsp::trees::Tree;
use crate::lsp::typing::{ChangedLines, hides_services, is_half_typed};
use crate::lsp::worker::{CheckRequest, Checked};
use crate::repository::project::SettingsFile;

/// The current diagnostics, and those that the client has already received.
#[derive(Debug, Default)]
pub(super) struct DiagnosticStore {
    stacks: BTreeMap<Key, ByFile>,
    settings: ByFile,
    /// The last snapshot of each stack in which no half-typed line hid a part of the stack.
    last_intact: BTreeMap<Key, SharedSnapshot>,
    /// The stacks that the worker is checking.
    checking: BTreeSet<Key>,
    /// The stacks whose last commit is being loaded.
    loading: BTreeSet<Key>,
    /// The document version and the diagnostics that were last published for each file.
    sent: BTreeMap<PathBuf, (Option<i32>, Vec<Diagnostic>)>,
}

impl DiagnosticStore {
    /// Returns the diagnostics of a file from all its stacks, sorted and without duplicates.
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

    /// Forgets what was published for `path`, so that its diagnostics are sent again.
    pub(super) fn forget(&mut self, path: &Path) {
        self.sent.remove(path);
    }

    /// Returns whether a running check includes `path`.
    fn is_checking(&self, path: &Path) -> bool {
        self.checking
            .iter()
            .any(|it| it.files.iter().any(|it| it == path) || it.nodes.as_deref() == Some(path))
    }

    /// Returns the files of a stack, and the others in which it has diagnostics.
    fn files_of(&self, key: &Key) -> BTreeSet<PathBuf> {
        let with_diagnostics = self.stacks.get(key).into_iter().flat_map(BTreeMap::keys);
        key.files.iter().chain(&key.nodes).chain(with_diagnostics).cloned().collect()
    }

    /// Returns every file that has an entry, even an empty one.
    pub(super) fn files(&self) -> BTreeSet<PathBuf> {
        let stacks = self.stacks.values().flat_map(BTreeMap::keys);
        stacks.chain(self.settings.keys()).cloned().collect()
    }
}

impl Server {
    /// Returns a view of the file system with the current contents of the open documents.
    pub(super) fn files(&self) -> Overlay {
        Overlay::of(self.documents.values())
    }

    /// Starts checking the stacks that are new or stale. Called when the pause after an edit is
    /// over.
    pub(super) fn check(&mut self) -> io::Result<()> {
        self.deadline = None;
        self.check_started = Instant::now();
        let files = self.files();
        let jobs = self.jobs(&files);
        self.check_settings(&files);
        if !self.client.pulls {
            self.retain_stacks(|it| jobs.contains_key(it));
        }
        let known = &self.snapshots;
        let is_due = |it: &Key| self.stale.contains(it) || !known.contains_key(it);
        let jobs: Vec<Job> = jobs.into_iter().filter(|it| is_due(&it.0)).map(|it| it.1).collect();
        let shows = !self.client.pulls && self.client.wants("diagnostics");
        self.diagnostic_store.checking.clear();
        if shows && !jobs.is_empty() {
            self.diagnostic_store.checking = jobs.iter().map(|it| it.key.clone()).collect();
            let environment = self.environment.clone();
            let projects = self.projects.clone();
            self.worker.check(CheckRequest {
                round: self.round,
                jobs,
                files,
                projects,
                environment,
                baselines: Arc::clone(&self.previews.baselines),
            });
        }
        if shows {
            self.publish_all()?;
        }
        self.refresh()
    }

    /// Drops the cached results of all stacks for which `is_kept` returns false.
    pub(super) fn retain_stacks(&mut self, is_kept: impl Fn(&Key) -> bool) {
        self.snapshots.retain(|it, _| is_kept(it));
        self.diagnostic_store.stacks.retain(|it, _| is_kept(it));
        self.diagnostic_store.last_intact.retain(|it, _| is_kept(it));
        self.stale.retain(is_kept);
    }

    /// Asks the client to refresh hints, lenses and pulled diagnostics if a dependency has changed.
    /// The client refreshes by itself only when the document itself changes.
    fn refresh(&mut self) -> io::Result<()> {
        if !std::mem::take(&mut self.dependencies_changed) {
            return Ok(());
        }
        self.refresh_hints()?;
        if self.client.refreshes.diagnostics && self.client.pulls {
            self.send_request("refresh", "workspace/diagnostic/refresh", Value::Null)?;
        }
        Ok(())
    }

    /// Returns the jobs for all open documents.
    pub(super) fn jobs(&self, files: &Overlay) -> BTreeMap<Key, Job> {
        let jobs = self.documents.values().flat_map(|it| self.projects.jobs(it, files));
        jobs.map(|it| (it.key.clone(), it)).collect()
    }

    fn check_settings(&mut self, files: &Overlay) {
        let found = self.documents.keys().filter_map(|it| self.projects.settings(it, files));
        let all: BTreeMap<PathBuf, Arc<SettingsFile>> =
            found.map(|it| (it.path.clone(), it)).collect();
        let findings = |it: &SettingsFile| diagnostics::of_settings(it, files, &self.client);
        self.diagnostic_store.settings =
            all.into_iter().map(|(path, it)| (path, findings(&it))).collect();
    }

    /// Stores and publishes a result from the worker, unless its round is outdated.
    pub(super) fn checked(&mut self, it: Checked) -> io::Result<()> {
        if it.round != self.round {
            return Ok(());
        }
        self.diagnostic_store.checking.remove(&it.key);
        let mut files = self.diagnostic_store.files_of(&it.key);
        // Dropping the old snapshot is slow, so keep it until the diagnostics have been sent.
        let _replaced = if let Some(snapshot) = it.snapshot {
            self.store_snapshot(snapshot)
        } else {
            self.stale.remove(&it.key);
            None
        };
        files.extend(self.diagnostic_store.files_of(&it.key));
        self.publish(files)?;
        self.check_duration = self.check_started.elapsed();
        Ok(())
    }

    /// Checks a stack again after its last commit was loaded, if it `has_findings` about its change or was edited
    /// meanwhile.
    pub(super) fn commit_loaded(
        &mut self,
        snapshot: &SharedSnapshot,
        has_findings: bool,
    ) -> io::Result<()> {
        let key = &snapshot.job.key;
        self.diagnostic_store.loading.remove(key);
        let Some(latest) = self.snapshots.get(key) else { return Ok(()) };
        let baseline = self.previews.baselines.loaded_commit(latest).flatten();
        let is_edited = !Arc::ptr_eq(latest, snapshot);
        if has_findings
            || is_edited && baseline.is_some_and(|it| !latest.changes_since(&it).is_empty())
        {
            self.stale.insert(key.clone());
            self.dependencies_changed = true;
            return self.check();
        }
        Ok(())
    }

    /// Stores a snapshot and its diagnostics. Returns the snapshot that it replaces.
    fn store_snapshot(&mut self, snapshot: SharedSnapshot) -> Option<SharedSnapshot> {
        // Reuse the parsed files for other requests.
        for it in &snapshot.analysis.stack.files {
            let path = snapshot.path(it.source);
            if let Some(document) = self.documents.get(&path) {
                let (text, document) = (document.text.clone(), it.document.clone());
                self.tree_cache.put(Tree { path, text, document });
            }
        }
        let key = snapshot.job.key.clone();
        if self.previews.baselines.loaded_commit(&snapshot).is_none()
            && self.diagnostic_store.loading.insert(key.clone())
        {
            let workspace = self.projects.workspace(&self.files(), &self.environment);
            let context = BaselineContext {
                workspace,
                settings: self.projects.settings.clone(),
                is_live: false,
            };
            self.worker.load_commit(
                Arc::clone(&snapshot),
                Arc::clone(&self.previews.baselines),
                context,
            );
        }
        let mut found = diagnostics::of(&snapshot, &self.client);
        let is_saved = self.previews.is_saved(&snapshot);
        let last_intact = self.diagnostic_store.last_intact.get(&key);
        match last_intact.filter(|it| {
            snapshot.analysis.stack.is_broken() || !is_saved && hides_services(it, &snapshot)
        }) {
            Some(last_intact) if is_half_typed(last_intact, &snapshot) => {
                add_hidden(&mut found, last_intact, &snapshot, &self.client);
            }
            Some(_) => {}
            None => {
                self.diagnostic_store.last_intact.insert(key.clone(), Arc::clone(&snapshot));
            }
        }
        self.diagnostic_store.stacks.insert(key.clone(), found);
        self.stale.remove(&key);
        self.snapshots.insert(key, snapshot)
    }

    /// Returns a current snapshot of the first stack that includes the open document at `path`.
    /// Checks the stack now if necessary.
    pub(super) fn snapshot(&mut self, path: &Path) -> Option<SharedSnapshot> {
        let document = self.documents.get(path)?;
        let files = self.files();
        let jobs = self.projects.jobs(document, &files);
        let job = jobs.into_iter().find(|it| !it.key.files.is_empty())?;
        Some(self.current_snapshot(job, &files))
    }

    /// Returns current snapshots of the stacks after the first that include the document at `path`.
    pub(super) fn other_snapshots(&mut self, path: &Path) -> Vec<SharedSnapshot> {
        let files = self.files();
        let jobs = self.documents.get(path).map(|it| self.projects.jobs(it, &files));
        let jobs = jobs.into_iter().flatten().filter(|it| !it.key.files.is_empty()).skip(1);
        jobs.map(|job| self.current_snapshot(job, &files)).collect()
    }

    /// Like [`Self::snapshot`], but accepts a stale snapshot if one is cached.
    pub(super) fn last_snapshot(&mut self, path: &Path) -> Option<SharedSnapshot> {
        let files = self.files();
        let job = self.projects.stacks_of(path, &files).into_iter().next()?;
        match self.snapshots.get(&job.key) {
            Some(known) => Some(Arc::clone(known)),
            None => Some(self.current_snapshot(job, &files)),
        }
    }

    /// Returns the role of a file, or [`Role::Nothing`] if it is not open.
    pub(super) fn role(&self, path: &Path) -> Role {
        let Some(document) = self.documents.get(path) else { return Role::Nothing };
        self.projects.role(document, &self.files())
    }

    /// Returns whether `path` is an open stack file or a draft of one.
    pub(super) fn is_stack(&self, path: &Path) -> bool {
        matches!(self.role(path), Role::Stack | Role::Draft)
    }

    /// Updates the diagnostics of all jobs of an open document, and those of the settings files.
    pub(super) fn refresh_diagnostics(&mut self, path: &Path) {
        let files = self.files();
        let jobs = self.documents.get(path).map(|it| self.projects.jobs(it, &files));
        for job in jobs.into_iter().flatten() {
            self.current_snapshot(job, &files);
        }
        self.check_settings(&files);
    }

    pub(super) fn current_snapshot(&mut self, job: Job, files: &Overlay) -> SharedSnapshot {
        if !self.stale.contains(&job.key)
            && let Some(known) = self.snapshots.get(&job.key)
        {
            return Arc::clone(known);
        }
        let snapshot = check::check(job, &self.projects, &self.environment, files);
        let snapshot = Arc::new(snapshot.compared_with(&self.previews.baselines));
        self.store_snapshot(Arc::clone(&snapshot));
        snapshot
    }

    /// Like [`Self::publish`], for every file that has or had diagnostics or is open.
    fn publish_all(&mut self) -> io::Result<()> {
        let mut files = self.diagnostic_store.files();
        files.extend(self.diagnostic_store.sent.keys().cloned());
        let texts = self.files();
        let is_ours = |it: &Document| self.projects.role(it, &texts) != Role::Nothing;
        let open = self.documents.values().filter(|it| is_ours(it));
        files.extend(open.map(|it| it.path.clone()));
        self.publish(files)
    }

    /// Publishes the diagnostics of files if they have changed, except for those that are still being checked.
    fn publish(&mut self, files: BTreeSet<PathBuf>) -> io::Result<()> {
        for path in files {
            if self.diagnostic_store.is_checking(&path) {
                continue;
            }
            let version = self.documents.get(&path).map(|it| it.version);
            let now = (version, self.diagnostic_store.of(&path));
            let has_changed = match self.diagnostic_store.sent.get(&path) {
                Some(known) => *known != now,
                None => version.is_some() || !now.1.is_empty(),
            };
            if has_changed {
                let uri = self.client.uri(&path);
                let (version, diagnostics) = now.clone();
                let params = PublishDiagnosticsParams { uri, version, diagnostics };
                self.notify("textDocument/publishDiagnostics", params)?;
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

/// Restores earlier diagnostics on unchanged lines, which a half-typed line may hide from the
/// analysis.
fn add_hidden(
    found: &mut ByFile,
    last_intact: &SharedSnapshot,
    now: &SharedSnapshot,
    client: &Client,
) {
    for (path, before) in diagnostics::of(last_intact, client) {
        let (Some(old), Some(new)) = (last_intact.source(&path), now.source(&path)) else {
            continue;
        };
        let (old, new) = (&last_intact.sources.get(old).text, &now.sources.get(new).text);
        let changed = ChangedLines::between(old, new);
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
