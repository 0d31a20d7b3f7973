//! Keeps the last check of each stack, and derives the diagnostics of a file from them.
//!
//! Pushed and pulled diagnostics both come from [`Server::diagnostics`].

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gen_lsp_types::{Code, Diagnostic, DiagnosticSeverity};
use swarm_plan_core::source::{Files, SourceId};
use swarm_plan_core::stack::keys;
use swarm_plan_core::yaml;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::repository::discovery::{Completeness, UNKNOWN_BASE, with_base};
use swarm_plan_project::repository::disk::discover::{self, Kind};

use crate::lsp::check::{self, CheckSnapshot, SharedSnapshot};
use crate::lsp::files::{EditorFiles, OpenDocument};
use crate::lsp::project::{CheckJob, CheckJobKey, DocumentRole};
use crate::lsp::server::Server;
use crate::lsp::trees::ParsedStackFile;
use crate::lsp::typing::{ChangedLines, hides_change, hides_part, is_half_typed};
use crate::lsp::{diagnostics, unfinished};

/// Why the stored check of a stack is out of date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Staleness {
    /// Another stack has unsaved edits, which rarely change the findings of this one.
    Neighbor,
    /// Its own inputs can have changed, or those of a stack that it conflicts with.
    Inputs,
}

impl Server {
    /// Returns a view of the file system with the current contents of the open documents.
    pub(super) fn files(&self) -> EditorFiles {
        EditorFiles::of(self.documents.values(), &self.projects.current.disk)
    }

    /// Whether a stack has not been checked since the last change.
    pub(super) fn is_due(&self, key: &CheckJobKey) -> bool {
        self.stale.contains_key(key) || !self.snapshots.contains_key(key)
    }

    /// Whether a stack must be checked before it can give the diagnostics of the file at `path`. All stacks share the
    /// inventory and the settings, so only an open stack file follows each edit of a neighbor.
    pub(super) fn is_due_for(&self, key: &CheckJobKey, path: &Path) -> bool {
        match self.stale.get(key) {
            Some(Staleness::Neighbor) => {
                self.documents.contains_key(path) && key.files.iter().any(|it| it == path)
            }
            _ => self.is_due(key),
        }
    }

    pub(super) fn mark_all_stale(&mut self) {
        self.stale.extend(self.snapshots.keys().map(|it| (it.clone(), Staleness::Inputs)));
    }

    /// Marks the stacks after an unsaved edit to the stack file at `path`.
    pub(super) fn mark_stale_after_edit(&mut self, path: &Path) {
        let edited = self.snapshots.values().filter(|it| it.source(path).is_some());
        let conflicts: Vec<_> =
            edited.flat_map(|it| it.all_findings()).filter_map(|it| it.conflict()).collect();

        for (key, stack) in &self.snapshots {
            let staleness = self.stale.entry(key.clone()).or_insert(Staleness::Neighbor);
            // A closed file lists only errors and warnings. Many stacks can share a mild conflict, as over the name
            // `db` on one network, and an open inventory would have all of them checked at each pause.
            let listed = stack.all_findings().filter(|it| it.severity >= Severity::Warning);
            let mut own_conflicts = listed.filter_map(|it| it.conflict());
            if stack.source(path).is_some() || own_conflicts.any(|it| conflicts.contains(&it)) {
                *staleness = Staleness::Inputs;
            }
        }
    }

    /// Drops the cached results of all stacks for which `is_kept` returns false.
    pub(super) fn retain_stacks(&mut self, is_kept: impl Fn(&CheckJobKey) -> bool) {
        self.snapshots.retain(|it, _| is_kept(it));
        self.last_intact.retain(|it, _| is_kept(it));
        self.previews.cache.retain(|it, _| is_kept(it));
        self.stale.retain(|it, _| is_kept(it));
    }

    /// Whether a file of the stack has edits that are not saved.
    pub(super) fn has_unsaved_edits(&self, snapshot: &CheckSnapshot) -> bool {
        snapshot.job.key.files.iter().filter_map(|it| self.documents.get(it)).any(|it| it.is_edited)
    }

    /// Stores the result of checking a stack as its current one. Returns the snapshot that it replaces, which is slow
    /// to drop, so that the caller can first send the diagnostics.
    pub(super) fn store_snapshot(&mut self, snapshot: SharedSnapshot) -> Option<SharedSnapshot> {
        // Reuse the parsed files for other requests.
        for file in &snapshot.analysis.stack.files {
            let path = snapshot.path(file.source);
            let text = &snapshot.sources.get(file.source).text;
            if let Some(document) = self.documents.get(&path).filter(|it| *it.text == *text) {
                let text = document.text.clone();
                let document = file.document.clone();
                self.tree_cache.put(ParsedStackFile { path, text, document });
            }
        }

        // The check has not compared the stack with the last commit yet, so have the worker do that.
        if snapshot.known_past().is_none() {
            self.worker.compare(&snapshot, &self.projects, &self.environment);
        }

        // Also keep it as the source of the diagnostics to restore while the user types, unless unsaved edits already
        // hide some in it. They do if the YAML is broken or services have vanished (`hides_part`), or if Docker refuses
        // a half-typed entry, which prevents the comparison with the last commit (`hides_change`).
        let key = snapshot.job.key.clone();
        let is_obscured = self.has_unsaved_edits(&snapshot)
            && self
                .last_intact
                .get(&key)
                .is_some_and(|it| hides_part(it, &snapshot) || hides_change(it, &snapshot));
        if !is_obscured {
            self.last_intact.insert(key.clone(), Arc::clone(&snapshot));
        }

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

    /// Returns the role of a file, or [`DocumentRole::Nothing`] if it is not open.
    pub(super) fn role(&self, path: &Path) -> DocumentRole {
        let Some(document) = self.documents.get(path) else { return DocumentRole::Nothing };
        self.projects.role(document, &self.files())
    }

    /// Returns whether `path` is an open stack file or a draft of one.
    pub(super) fn is_stack(&self, path: &Path) -> bool {
        matches!(self.role(path), DocumentRole::Stack | DocumentRole::Draft)
    }

    /// Returns the snapshot of a job. Checks the stack now if it is due.
    pub(super) fn current_snapshot(
        &mut self,
        job: CheckJob,
        files: &EditorFiles,
    ) -> SharedSnapshot {
        if !self.is_due(&job.key) {
            return Arc::clone(&self.snapshots[&job.key]);
        }
        let snapshot = Arc::new(check::check(job, &self.projects, &self.environment, files));
        self.store_snapshot(Arc::clone(&snapshot));
        snapshot
    }

    /// Returns the checked stack files and settings, and the other files that have findings.
    pub(super) fn checked_files(&self) -> BTreeSet<PathBuf> {
        let mut all: BTreeSet<_> = self.published.settings.keys().cloned().collect();
        for stack in self.snapshots.values() {
            let findings = stack.all_findings();
            all.extend(
                findings
                    .map(|it| it.span.source)
                    .chain(stack.files.iter().copied())
                    .map(|it| stack.path(it)),
            );
        }
        all
    }

    /// Returns the sorted diagnostics that the editor should show for a file.
    ///
    /// While the user types, no file gets a new one. After a pause, only those about an unfinished word are held back.
    pub(super) fn diagnostics(&self, path: &Path) -> Vec<Diagnostic> {
        let document = self.documents.get(path);
        // Don't complain about a document that is still empty and has not been saved.
        let is_blank = document.is_some_and(|it| !it.is_saved && it.text.trim().is_empty());
        if is_blank || !self.client.wants("diagnostics") {
            return Vec::new();
        }

        // A *burst* is a series of edits to this document without a pause. If the file `waits`, it is not checked until
        // the user pauses.
        let waits = self.waits_for_pause(path);
        let mut shown = match document.and_then(|it| Some((it, it.burst.as_ref()?))) {
            // The user is typing in this file, which is not a stack file. Keep the diagnostics whose text is unedited.
            Some((document, burst)) if !burst.has_ended && waits => burst.unedited(document),
            // The user is typing in a stack file, whose checks don't wait for a pause, so that fixed problems
            // disappear.
            Some((document, burst)) if !burst.has_ended => {
                burst.unfixed(document, self.checked_diagnostics(path))
            }
            // The user is typing in another file.
            _ if waits => self.sent_diagnostics(path).cloned().unwrap_or_default(),
            // The user has paused without saving, perhaps in the middle of a word.
            Some((document, burst)) if document.is_edited => unfinished::hold_back(
                self.checked_diagnostics(path),
                document,
                burst,
                self.role(path),
            ),
            _ => self.checked_diagnostics(path),
        };
        shown.sort_by_key(|it| (it.range.start, it.range.end));
        shown
    }

    /// Returns the diagnostics of a file from the stored checks. A stack whose check is out of date adds none.
    fn checked_diagnostics(&self, path: &Path) -> Vec<Diagnostic> {
        let document = self.documents.get(path);
        let stacks = self.snapshots.values().map(|it| &**it);
        let stacks: Vec<_> = stacks
            .filter(|it| it.source(path).is_some() && !self.is_due_for(&it.job.key, path))
            .collect();
        let mut found = diagnostics::of(path, stacks.clone(), &self.client);
        // A half-typed line can break the YAML, which must not make the other diagnostics vanish.
        self.restore_hidden_diagnostics(&mut found, path, &stacks);

        // A file that is not open gets only errors and warnings, like the report in a terminal.
        if document.is_none() {
            found.retain(|it| {
                matches!(it.severity, Some(DiagnosticSeverity::Error | DiagnosticSeverity::Warning))
            });
        }

        // Add the mistakes of a settings file, and the hint for a file that looks like a stack but is not checked.
        found.extend(self.published.settings.get(path).into_iter().flatten().cloned());
        if stacks.is_empty()
            && let Some(document) = document
        {
            found.extend(self.draft_hint(document));
        }
        found
    }

    /// Returns the hint that a *draft* is not checked, with the command that adds it as a stack. A draft is a file that
    /// looks like a stack file, but belongs to none of the stacks of the project.
    fn draft_hint(&self, document: &OpenDocument) -> Option<Diagnostic> {
        const KEY: &str = "services:";
        let OpenDocument { path, text, lines, .. } = document;
        // The hint goes on the top-level `services:`, which may follow a byte order mark.
        let starts_line = |at: usize| at == 0 || text[..at].ends_with(['\n', '\u{feff}']);
        let (start, _) = text.match_indices(KEY).find(|(at, _)| starts_line(*at))?;

        let name = path.file_name()?.to_string_lossy();
        if self.role(path) != DocumentRole::Draft {
            return None;
        }

        // Many such files are only for Docker Compose. Give the hint if a service has a `deploy` key, or if the user is
        // working on a file that is not named for Compose.
        let has_deploy_key = discover::reason_to_pass(text, Kind::Compose).is_none();
        let is_being_written = || document.is_edited || !self.files().is_tracked(path);
        let may_be_for_swarm = has_deploy_key || (!name.contains("compose") && is_being_written());
        // Files such as `.gitlab-ci.yml` have `services` of another kind.
        if !may_be_for_swarm || has_other_services(text) {
            return None;
        }

        // An override cannot be deployed alone, so the command names its base too. Its paths start at the file's
        // directory. The base is in that directory or in the one above, or else is the placeholder `UNKNOWN_BASE`.
        let directory = path.parent()?;
        let from_directory = |file: String| match Path::new(&file).strip_prefix(directory) {
            Ok(name) => name.to_string_lossy().into_owned(),
            Err(_) if file == UNKNOWN_BASE => file,
            Err(_) => format!("../{}", file.rsplit('/').next().unwrap_or_default()),
        };
        let absolute = path.to_string_lossy().replace('\\', "/");
        let stack_files = with_base(&absolute, Completeness::Unknown, &self.files());
        Some(diagnostics::gaps(
            stack_files.into_iter().map(from_directory).collect(),
            lines.range(text, start..start + KEY.len()),
        ))
    }

    /// Restores earlier diagnostics on unchanged lines, which a half-typed line may hide from the analysis.
    ///
    /// For example, an unfinished line can break the YAML of the whole file. Without this, the other diagnostics
    /// would vanish and come back while the user types.
    ///
    /// `found` has the current diagnostics of the file at `path`, from the checks in `stacks`. The earlier ones come
    /// from `last_intact`, which has the last check of each stack in which nothing was hidden.
    fn restore_hidden_diagnostics(
        &self,
        found: &mut Vec<Diagnostic>,
        path: &Path,
        stacks: &[&CheckSnapshot],
    ) {
        fn text<'a>(stack: &'a CheckSnapshot, path: &Path) -> Option<&'a str> {
            Some(&stack.sources.get(stack.source(path)?).text)
        }

        // Find the checks from before the typing. One counts only if the edits since then are within a single entry,
        // such as a line or a service. After a larger edit, its findings may no longer hold.
        let intact = stacks.iter().filter_map(|now| {
            self.last_intact.get(&now.job.key).filter(|it| is_half_typed(it, now))
        });
        let mut intact: Vec<&CheckSnapshot> = intact.map(Arc::as_ref).collect();
        let Some(old) = intact.first().and_then(|stack| text(stack, path)) else { return };
        let Some(new) = stacks.first().and_then(|stack| text(stack, path)) else { return };
        // Lines are mapped from one old text, so drop the checks that saw another version of the file.
        intact.retain(|stack| text(stack, path) == Some(old));
        let changed = ChangedLines::between(old, new);

        // If a part of the stack can no longer be read, any diagnostic can be hidden. Otherwise, assume that the
        // ordinary rules still run, and restore only those about the change since the last commit (`consequences`).
        let is_partial = stacks
            .iter()
            .any(|now| self.last_intact.get(&now.job.key).is_some_and(|it| hides_part(it, now)));
        let change_rule_codes = intact.iter().flat_map(|it| it.consequences());
        let change_rule_codes: Vec<_> =
            change_rule_codes.map(|it| Some(Code::String(it.rule.into()))).collect();

        let earlier = diagnostics::of(path, intact, &self.client).into_iter();
        let hidden = earlier.filter(|it| is_partial || change_rule_codes.contains(&it.code));
        // `moved` shifts a diagnostic to its current lines, and drops it if its first or last line was edited.
        for earlier in hidden.filter_map(|it| moved(it, &changed)) {
            let is_shown = found
                .iter()
                .any(|it| it.code == earlier.code && it.range.start == earlier.range.start);
            if !is_shown {
                found.push(earlier);
            }
        }
    }
}

/// Moves a diagnostic to the lines that it has after a change. Returns `None` if they changed.
fn moved(mut diagnostic: Diagnostic, changed: &ChangedLines) -> Option<Diagnostic> {
    let range = &mut diagnostic.range;
    range.start.line = changed.line(range.start.line as usize)? as u32;
    range.end.line = changed.line(range.end.line as usize)? as u32;
    Some(diagnostic)
}

/// Whether a YAML file has the `services` of a CI job, as `.gitlab-ci.yml` does, or the classes of a PHP application,
/// and not those of a stack.
fn has_other_services(text: &str) -> bool {
    let root = yaml::parse(SourceId::default(), text).root;
    let services =
        root.get("services").and_then(|it| it.as_map()).into_iter().flat_map(|it| &it.entries);
    let settings: Vec<_> =
        services.filter_map(|it| it.node.as_map()).flat_map(|it| &it.entries).collect();
    let is_of_container = |key: &str| keys::lookup(&["services", "web", key]).is_some();

    (!settings.is_empty() && !settings.iter().any(|it| is_of_container(&it.key.text)))
        || root.get("services").is_some_and(|it| it.as_list().is_some())
        || ["jobs", "pipeline", "stages", "steps"].iter().any(|it| root.get(it).is_some())
}
