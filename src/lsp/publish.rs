//! Schedules checks, and pushes their diagnostics by file.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Instant;

use gen_lsp_types::{Diagnostic, PublishDiagnosticsParams};
use serde_json::Value;
use swarm_plan_project::repository::discovery::SettingsFile;

use crate::lsp::diagnostics::{self, DiagnosticsByFile};
use crate::lsp::files::{EditorFiles, OpenDocument};
use crate::lsp::project::{CheckJob, CheckJobKey, DocumentRole};
use crate::lsp::server::Server;
use crate::lsp::worker::{CheckRequest, FinishedCheck};

/// The diagnostics that the client has received, and those that it waits for.
#[derive(Debug, Default)]
pub(super) struct PublishedDiagnostics {
    /// The diagnostics of the settings files.
    pub settings: DiagnosticsByFile,
    /// The stacks that the worker is checking in this round.
    pub checking: BTreeSet<CheckJobKey>,
    /// The document version and the diagnostics that were last pushed or pulled for each file.
    pub sent: BTreeMap<PathBuf, (Option<i32>, Vec<Diagnostic>)>,
}

impl Server {
    /// Starts checking the stacks that are new or stale. Called when the pause after an edit is
    /// over.
    pub(super) fn check(&mut self) -> io::Result<()> {
        self.follow_disk();
        self.deadline = None;
        self.check_started = Instant::now();

        let files = self.files();
        let jobs = self.jobs(&files);
        self.check_settings(&files);

        // A client that pulls diagnostics triggers the checks with its requests. For any other, check and push them.
        if self.client.pulls {
            self.drop_unused_stacks();
        } else {
            // Free the results of the stacks that no open document needs. `jobs` lacks the stacks that wait for a pause
            // and those of a workspace request, so keep everything at those times.
            if !self.is_typing() && self.workspace_requests.is_empty() {
                self.retain_stacks(|it| jobs.contains_key(it));
            }
            self.start_due_checks(jobs, files);
            self.publish_all()?;
        }
        self.refresh()
    }

    /// Drops the outdated stacks that read no open file, since only those files have a use for them.
    fn drop_unused_stacks(&mut self) {
        let reads_open_file = |key: &CheckJobKey| {
            self.snapshots.get(key).is_some_and(|stack| {
                stack
                    .paths()
                    .chain(stack.job.settings.as_deref())
                    .any(|it| self.documents.contains_key(it))
            })
        };
        let unused: BTreeSet<_> =
            self.stale.keys().filter(|it| !reads_open_file(it)).cloned().collect();
        self.retain_stacks(|it| !unused.contains(it));
    }

    /// Has the background thread check the `jobs` whose results an open document needs, but that are missing or out of
    /// date. Skips those that it is already checking.
    fn start_due_checks(&mut self, jobs: BTreeMap<CheckJobKey, CheckJob>, files: EditorFiles) {
        let is_due = |it: &CheckJob| {
            self.documents.keys().any(|path| self.is_due_for(&it.key, path))
                && !self.published.checking.contains(&it.key)
        };
        let jobs: Vec<CheckJob> = jobs.into_values().filter(is_due).collect();

        if self.client.wants("diagnostics") && !jobs.is_empty() {
            self.published.checking.extend(jobs.iter().map(|it| it.key.clone()));
            let projects = self.projects.clone();
            let environment = self.environment.clone();
            self.worker.check(CheckRequest {
                round: self.round,
                jobs,
                files,
                projects,
                environment,
            });
        }
    }

    /// Asks the client to refresh hints, lenses and pulled diagnostics if a dependency has changed.
    /// The client refreshes by itself only when the document itself changes.
    fn refresh(&mut self) -> io::Result<()> {
        if !std::mem::take(&mut self.dependencies_changed) {
            return Ok(());
        }
        self.refresh_hints()?;
        if self.client.pulls {
            self.send_request("refresh", "workspace/diagnostic/refresh", Value::Null)?;
        }
        Ok(())
    }

    /// Returns the jobs for the open documents, except those that wait for a pause.
    pub(super) fn jobs(&self, files: &EditorFiles) -> BTreeMap<CheckJobKey, CheckJob> {
        let documents = self.documents.values().filter(|it| !self.waits_for_pause(&it.path));
        let jobs = documents.flat_map(|it| self.projects.jobs(it, files));
        jobs.map(|it| (it.key.clone(), it)).collect()
    }

    /// Updates the diagnostics of the settings that apply to the open documents.
    pub(super) fn check_settings(&mut self, files: &EditorFiles) {
        let mut all = BTreeMap::new();
        for document in self.documents.keys() {
            let Some(settings) = self.projects.settings(document, files) else { continue };
            all.entry(settings.path.clone()).or_insert_with(|| {
                let project = self.projects.project_at(&self.projects.folder_of(document), files);
                // While an edit breaks the settings, the stacks keep using the last valid text. Report the mistakes of
                // the text that the editor shows.
                let current = files.with_current_text(&settings.path);
                let current =
                    current.and_then(|it| SettingsFile::read(settings.path.clone(), &it).ok());
                diagnostics::of_settings(
                    current.as_ref().unwrap_or(&settings),
                    &project,
                    files,
                    &self.client,
                )
            });
        }
        self.published.settings = all;
    }

    /// Stores a result from the background thread and publishes its diagnostics. Discards it if anything has changed
    /// since the check started, which increases `round`.
    pub(super) fn checked(&mut self, result: FinishedCheck) -> io::Result<()> {
        if result.round != self.round {
            return Ok(());
        }

        self.published.checking.remove(&result.key);
        // Include the files of the previous check, to clear the diagnostics of one that the stack has stopped using.
        let checks = self.snapshots.get(&result.key).into_iter().chain(&result.snapshot);
        let mut files: BTreeSet<_> = checks.flat_map(|it| it.paths()).map(Path::to_owned).collect();

        // A request can have checked the stack meanwhile.
        let snapshot = result.snapshot.filter(|it| self.is_due(&it.job.key));
        // Dropping the old snapshot is slow, so keep it until the diagnostics have been sent.
        let _replaced = snapshot.and_then(|it| self.store_snapshot(it));
        files.extend(result.key.files);
        self.publish(files)?;
        self.check_duration = self.check_started.elapsed();
        Ok(())
    }

    /// Sends the diagnostics again, because there are more, as after the comparison with the last commit.
    pub(super) fn publish_again(&mut self) {
        self.dependencies_changed = true;
        self.reported_round = None;
        self.deadline.get_or_insert_with(Instant::now);
    }

    /// Returns whether a running check includes `path`.
    fn is_checking(&self, path: &Path) -> bool {
        let checking = &self.published.checking;
        let names_it = |key: &CheckJobKey| {
            key.files.iter().chain(&key.nodes).any(|it| it.as_os_str() == path.as_os_str())
        };
        checking.iter().any(names_it)
            || self
                .snapshots
                .iter()
                .any(|(key, stack)| stack.source(path).is_some() && checking.contains(key))
    }

    /// Like [`Self::publish`], for every file that has or had diagnostics or is open.
    fn publish_all(&mut self) -> io::Result<()> {
        let mut files = self.checked_files();
        files.extend(self.published.sent.keys().cloned());
        let texts = self.files();
        let is_ours = |it: &OpenDocument| self.projects.role(it, &texts) != DocumentRole::Nothing;
        let open = self.documents.values().filter(|it| is_ours(it));
        files.extend(open.map(|it| it.path.clone()));
        self.publish(files)
    }

    /// Pushes the diagnostics of the `files` to the client, if they or the document's version differ from what it last
    /// got. A file that is still being checked is skipped, and is published when that check ends.
    fn publish(&mut self, files: BTreeSet<PathBuf>) -> io::Result<()> {
        for path in files {
            if self.is_checking(&path) {
                continue;
            }

            let version = self.documents.get(&path).map(|it| it.version);
            let diagnostics = self.diagnostics(&path);
            let is_closed_and_clean = version.is_none() && diagnostics.is_empty();
            let current = (version, diagnostics);

            let has_changed = match self.published.sent.get(&path) {
                Some(last_sent) => *last_sent != current,
                // With diagnostics turned off, only a file that was published before needs a message, which clears
                // them.
                None if !self.client.wants("diagnostics") => continue,
                None => !is_closed_and_clean,
            };
            if has_changed {
                let uri = self.client.uri(&path);
                let (version, diagnostics) = current.clone();
                let params = PublishDiagnosticsParams { uri, version, diagnostics };
                self.notify("textDocument/publishDiagnostics", params)?;
            }

            // The client now shows nothing for this file, so there is nothing to clear later.
            if is_closed_and_clean {
                self.published.sent.remove(&path);
            } else {
                self.published.sent.insert(path, current);
            }
        }
        Ok(())
    }
}
